//! Holds the same poll twice, with the ballots in different homes. If anything public differed, it
//! would say something about who cast which ballot.

use std::collections::{BTreeMap, BTreeSet};

use jiff::SignedDuration;
use yepiao::election::ballot::make::Selection;

use super::public_routes::Visitor;
use crate::builders::committee_elections::{OWNERS, election, phone, publish_candidates};
use crate::builders::nominations::id_number;
use crate::builders::papers::weight;
use crate::builders::rulings::{recount, sign_in_members};
use crate::builders::{Desk, freeze_notice, record_posting, with_code};
use crate::prelude::*;
use crate::support::masking::unpack;
use crate::support::values::text;

const HOMES: usize = 16;
/// The first homes take part in both polls. One of the others gets a paper but keeps it.
const BALLOTS: usize = 14;
const PAPERS: [usize; 4] = [0, 1, 12, BLANK];
const BLANK: usize = 13;
/// Nobody records that this paper was handed out.
const UNRECORDED: usize = 0;
/// The first count takes this paper for a vote in favour.
const MISCOUNTED: usize = 12;
const OPPONENTS: [usize; 3] = [10, 11, MISCOUNTED];
const CANDIDATES: usize = 7;
const STOCK: usize = 5;
const POSTED_SHEETS: [&str; 3] = ["poster", "minutes", "members"];

/// The areas all differ, but so little that the head counts decide every verdict and rank.
const fn area_of(home: usize) -> usize {
    8000 + 3 * home * home + home
}

fn write_roll() -> String {
    let names = OWNERS.into_iter().chain(["陈竹", "褚菊", "卫松", "蒋柏"]);
    let rows = names.enumerate().map(|(home, name)| {
        let (room, area) = (101 + home, area_of(home));
        let area = format!("{}.{:02}", area / 100, area % 100);
        format!("1,1,{room},{area},{name},{},{}\n", id_number(room), phone(home))
    });
    format!("楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号\n{}", String::from_iter(rows))
}

/// The candidates get 13, 12, 11, 10, 9, 3 and 2 votes.
const fn supports(ballot: usize, candidate: usize) -> bool {
    match candidate {
        _ if ballot == BLANK => false,
        0..5 => ballot + candidate < BLANK,
        _ => ballot >= candidate + 5,
    }
}

/// One of the two polls, and what its public has seen so far.
struct Run<'s> {
    desk: Desk<'s>,
    /// How many homes further on each ballot is.
    shift: usize,
    tracker: String,
    seen: BTreeMap<String, String>,
}

impl<'s> Run<'s> {
    fn open(server: &'s Server, shift: usize) -> Self {
        let second_tally = json!({
            "key": "non_response", "value": "follows_majority", "basis": "S", "source": "议事规则"
        });
        let items = [election(), matter("是否选聘绿园物业")];
        let mut poll = PollBuilder::new(server)
            .place("national")
            .roll(&write_roll())
            .body(&json!({ "title": "业主大会", "items": items, "paper_only": false }))
            .rule_changes(&[second_tally])
            .publish_roll();
        publish_candidates(server, &mut poll);

        poll.wait(server, 16 * DAY);
        let logins = [0, 1].map(|_| poll.appoints("teller").login);
        let [opens, closes] =
            [21, 31].map(|days| (server.now() + SignedDuration::from_hours(24 * days)).to_string());
        poll.step("announce", &json!({ "opens": opens, "closes": closes }));

        let open = Open::of(server, poll);
        let tellers = logins.map(|login| server.sign_in(&login, PASSWORD));
        let desk = Desk { server, open, tellers };
        desk.does(0, "", &json!({ "count": STOCK })).ok(201);
        Self { desk, shift, tracker: String::new(), seen: BTreeMap::new() }
    }

    const fn home_of(&self, ballot: usize) -> usize {
        (ballot + self.shift) % BALLOTS
    }

    fn vote(&mut self) {
        for ballot in 0..BALLOTS {
            let home = self.home_of(ballot);
            if ballot == UNRECORDED {
                let voters = json!([{ "number": self.desk.open.voters[home].number }]);
                let issued = self.desk.does(0, "issue", &json!({ "voters": voters })).ok(200);
                self.desk.takes(text(&issued["papers"][0]["serial"]), "sound").ok(200);
            } else if PAPERS.contains(&ballot) {
                self.desk.votes(home);
            } else {
                self.tracker = self.vote_by_phone(ballot);
            }
        }
        self.desk.gives(BALLOTS + self.shift % (HOMES - BALLOTS));
    }

    /// Returns the ballot's tracker.
    fn vote_by_phone(&self, ballot: usize) -> String {
        let Desk { open, tellers, .. } = &self.desk;
        let voter = &open.voters[self.home_of(ballot)];
        let is_against = OPPONENTS.contains(&ballot);
        let selections = [
            Selection::Answers((0..CANDIDATES).map(|one| supports(ballot, one)).collect()),
            Selection::Answers(vec![!is_against, is_against, false]),
        ];

        let sealed = open.seal_ballot(voter, &selections, u8::try_from(ballot).unwrap());
        let receipt = open.cast(&open.token(&tellers[0], voter), &sealed, None).ok(201);
        text(&receipt["tracker"]).to_owned()
    }

    fn weigh_papers(&self, is_included: impl Fn(usize) -> bool) -> Value {
        let papers = PAPERS.into_iter().filter(|ballot| is_included(*ballot));
        let areas: Vec<u64> =
            papers.map(|ballot| u64::try_from(area_of(self.home_of(ballot))).unwrap()).collect();
        weight(u64::try_from(areas.len()).unwrap(), areas.iter().sum())
    }

    /// Has two people count the papers, and read these ones as votes against.
    fn count_papers(&self, counters: [&Person<'_>; 2], against: &[usize]) {
        for counter in counters {
            self.desk.server.tick_if_simulated();
            self.desk.open.enter_totals(counter, &self.add_up_papers(against)).ok(200);
        }
        self.desk.open.seal_sheet(counters);
    }

    fn add_up_papers(&self, against: &[usize]) -> Value {
        let question = |options: Vec<Value>| {
            json!({
                "options": options,
                "valid": self.weigh_papers(|ballot| ballot != BLANK),
                "blank": self.weigh_papers(|ballot| ballot == BLANK),
                "invalid": weight(0, 0),
            })
        };
        let candidates =
            (0..CANDIDATES).map(|one| self.weigh_papers(|ballot| supports(ballot, one))).collect();
        let answers = vec![
            self.weigh_papers(|ballot| ballot != BLANK && !against.contains(&ballot)),
            self.weigh_papers(|ballot| against.contains(&ballot)),
            weight(0, 0),
        ];

        json!({
            "pile": { "unused": 0, "valid": PAPERS.len(), "void": 0, "duplicate": 0 },
            "questions": [question(candidates), question(answers)],
        })
    }

    fn post_result_notice(&self) {
        self.desk.server.tick_if_simulated();
        let Announced { chair, path, .. } = &self.desk.open.poll;
        record_posting(chair, &freeze_notice(chair, path, "result"));
    }

    fn recount(&self) {
        let Desk { server, open, tellers } = &self.desk;
        let disputed = json!({ "people": 1, "area_centi_m2": area_of(self.home_of(MISCOUNTED)) });
        let answer = json!({ "miscount": true, "disputed": disputed });
        open.answer_with(open.raise_objection("result"), &answer).ok(200);

        let members = sign_in_members(server);
        open.rule(members.each_ref(), &recount());
        self.count_papers([&tellers[0], &members[0]], &[MISCOUNTED]);
    }

    /// Signs in the owner of the first home, who has another ballot and channel in each poll.
    fn sign_in_owner(&self) -> String {
        let Desk { server, open, .. } = &self.desk;
        let path = format!("/api/v1/public/communities/{}/owner", open.poll.community);
        let unit = json!({ "building": "1", "stair": "1", "room": "101" });
        let owner = json!({ "unit": unit, "name": OWNERS[0] });

        let proof = with_code(server, &format!("{path}/code"), &owner, &phone(0), owner.clone());
        text(&server.post(&format!("{path}/pass"), &proof).ok(201)["secret"]).to_owned()
    }

    /// Keeps everything that the public can read now.
    fn look(&mut self, stage: &str, secret: &str) {
        let Desk { server, open, .. } = &self.desk;
        server.run_jobs();

        let mut answers = Visitor { open, secret, tracker: &self.tracker }.read_everything();
        for sheet in POSTED_SHEETS {
            let answer = open.poll.chair.get(&format!("{}/sheets/{sheet}", open.poll.path));
            answers.push((sheet.to_owned(), answer));
        }

        for (name, answer) in answers {
            let name = format!("{stage}: {name} -> {}", answer.status);
            self.seen.extend(unpack(&name, &answer.bytes));
        }
    }

    fn hold(server: &'s Server, shift: usize) -> Self {
        let mut run = Self::open(server, shift);
        run.vote();
        run.desk.closes();
        let secret = run.sign_in_owner();
        run.look("closed", &secret);

        run.count_papers(run.desk.tellers.each_ref(), &[]);
        run.desk.open.count_comes_to("signing");
        run.look("signing", &secret);

        run.desk.open.opens();
        run.desk.open.step("publish-result").ok(200);
        run.post_result_notice();
        run.look("published", &secret);

        run.recount();
        run.post_result_notice();
        run.look("recounted", &secret);

        run.desk.open.try_finalize().ok(200);
        run.look("final", &secret);
        run
    }

    /// Verifies the full record, and returns the exact figures in it.
    fn verify_full_record(&self) -> Value {
        let Desk { server, open, .. } = &self.desk;
        let file = server.folder().join("full-record.zip");
        let record = open.poll.chair.get(&format!("{}/record", open.poll.path));
        std::fs::write(&file, record.bytes).unwrap();

        let report = program(&["verify", "--json", file.to_str().unwrap()]).ok();
        let mut report: Value = serde_json::from_str(&report).unwrap();
        assert_eq!(report["edition"], "full");
        report["items"].take()
    }

    /// Guards against comparing only error pages, or a poll in which nothing happened.
    fn assert_saw_the_whole_story(&self) {
        let poll = "/api/v1/public/polls/{poll}";
        let expected = [
            (format!("final: {poll}/result original#0 -> 200"), "second_tally"),
            (format!("final: {poll}/result original#1 -> 200"), "superseded_by"),
            (format!("final: {poll}/record original#0 -> 200 rulings.jsonl"), "unrecorded"),
            (format!("final: {poll}/certificate.jws original#0 exact#0 -> 200"), "area_range"),
            (format!("final: {poll}/receipts/{{tracker}} -> 200"), "receipt"),
            (format!("final: {poll}/objections -> 200"), "disputed"),
            (format!("final: {poll}/log/entries -> 200"), "unreturned"),
            (format!("signing: {poll}/record original#0 -> 200 paper.json"), "blank"),
            ("final: /api/v1/public/communities/{community}/owner/home -> 200".to_owned(), "units"),
            (
                "final: /api/v1/public/notices/{digest}/print digest#0 annexes#0 -> 200".to_owned(),
                "业主",
            ),
        ];
        let sheets = POSTED_SHEETS.map(|sheet| (format!("final: {sheet} -> 200"), OWNERS[0]));

        for (name, content) in expected.into_iter().chain(sheets) {
            let seen = self.seen.get(&name).unwrap_or_else(|| panic!("{name} was not seen"));
            assert!(seen.contains(content), "{name} lacks {content}: {seen}");
        }
    }
}

/// Quotes both texts around the first place where they differ.
fn describe_difference(texts: [Option<&String>; 2]) -> String {
    let [Some(first), Some(second)] = texts else { return "only one poll has this".to_owned() };
    let shared = first.chars().zip(second.chars()).take_while(|(one, other)| one == other).count();

    let quote =
        |text: &String| String::from_iter(text.chars().skip(shared.saturating_sub(60)).take(100));
    format!("\n    {:?}\n    {:?}", quote(first), quote(second))
}

#[test]
fn shuffling_ballots_between_homes_changes_nothing_public() {
    // A simulated clock stands still, so both polls have the same times.
    let servers = [0, 1].map(|_| Server::simulated(&[]));
    let runs = [Run::hold(&servers[0], 0), Run::hold(&servers[1], 5)];

    let names: BTreeSet<&String> = runs.iter().flat_map(|run| run.seen.keys()).collect();
    let mut leaks = Vec::new();
    for name in names {
        let texts = runs.each_ref().map(|run| run.seen.get(name));
        if texts[0] != texts[1] {
            leaks.push(format!("{name}: {}", describe_difference(texts)));
        }
    }
    assert!(leaks.is_empty(), "{}", leaks.join("\n"));

    runs[0].assert_saw_the_whole_story();
    assert_ne!(runs[0].verify_full_record(), runs[1].verify_full_record());
}
