//! Tests that a team which made no mistake, or only small ones, gets no false alarm.

use std::ops::Range;

use yepiao::election::log::opening::Opening;
use yepiao::election::parameters::Election;

use crate::builders::committee_elections::{OWNERS, phone, publish_candidates};
use crate::builders::drafts::time;
use crate::builders::nominations::id_number;
use crate::builders::polls::publish_poll;
use crate::builders::tellers::Desk;
use crate::builders::{make_key, read_disclosure, read_sheet, rfc3339, verify_record};
use crate::prelude::*;
use crate::support::assertions::assert_contains;

const BOX: &str = "北门";
const FLATS: usize = 25;
/// This is a turnout of 72%.
const VOTERS: usize = 18;
const ALARMS: [&str; 6] = ["可能改变", "有疑问", "注意：", "请先看", "事后补录", "按已计入的票"];

/// The last of five seats is won by 10 votes to 8.
fn list_marks(voter: usize) -> [usize; 5] {
    [0, 1, 2, 3, if voter < 10 { 4 } else { 5 }]
}

/// A poll whose two tellers were named in the meeting notice.
struct Meeting<'s> {
    open: Open<'s>,
    logins: [String; 2],
    /// When voting ends.
    end: i64,
}

impl<'s> Meeting<'s> {
    fn open(server: &'s Server, mut poll: Announced<'s>) -> Self {
        poll.wait(server, 8 * DAY);
        let logins = [0, 1].map(|_| poll.appoints("teller").login);
        let announced = poll.announce();
        let end = time(announced["meeting"]["closes"].as_str().unwrap());
        if announced["paper_only"] != true {
            return Self { open: Open::of(server, poll), logins, end };
        }

        poll.create_voters("只用纸质选票");
        let trustees = make_key(server, &poll);
        poll.prepares();
        // The laptop is switched on an hour after voting begins.
        poll.wait(server, 21 * DAY + 3600);
        poll.comes_to("open");

        let election = Election::parse(poll.files(server, "election.json").as_bytes()).unwrap();
        let opening = Opening::parse(poll.files(server, "opening.json").as_bytes()).unwrap();
        let open = Open { server, poll, election, opening, voters: Vec::new(), trustees };
        Self { open, logins, end }
    }

    fn sign_in(&self) -> [Person<'s>; 2] {
        self.logins.each_ref().map(|login| self.open.server.sign_in(login, PASSWORD))
    }

    fn path(&self, rest: &str) -> String {
        format!("{}/papers{rest}", self.open.poll.path)
    }

    /// Gives every flat a ballot, but records only the first stairwell's list. Returns the serials.
    fn hand_out(&self) -> Vec<Value> {
        let [teller, _] = self.sign_in();
        teller.post(&self.path(""), &json!({ "count": 60 })).ok(201);
        let request = json!({ "building": "1", "box_names": [BOX] });
        let issued = teller.post(&self.path("/issue"), &request).ok(200);
        teller.post(&self.path("/hand-outs"), &json!({ "building": "1", "stair": "1" })).ok(201);
        issued["papers"].as_array().unwrap().iter().map(|paper| paper["serial"].clone()).collect()
    }

    fn vote_by_phone(&self, voters: Range<usize>) {
        let open = &self.open;
        let [_, witness] = self.sign_in();
        for position in voters {
            let voter = &open.voters[position];
            let ballot = open.mark(voter, &list_marks(position), 1);
            open.cast(&open.token(&witness, voter), &ballot, None).ok(201);
        }
    }

    fn end_voting(&mut self) {
        self.open.poll.wait(self.open.server, 10 * DAY + 600);
        self.open.poll.comes_to("closed");
    }

    fn confirm_box(&self, envelopes: usize, reason: Option<&str>) {
        let seal = json!({
            "box": BOX, "sealed_at": rfc3339(self.end), "envelopes": envelopes, "reason": reason
        });
        for teller in self.sign_in() {
            teller.post(&self.path("/boxes/seals"), &seal).ok(204);
        }
    }

    fn scan(&self, serials: &[Value], envelope: &str) {
        let [_, teller] = self.sign_in();
        for serial in serials {
            let body = json!({ "serial": serial, "envelope": envelope, "box": BOX });
            teller.post(&self.path("/return"), &body).ok(200);
        }
    }

    fn count_papers(&mut self, votes: &[u64]) {
        let opening = json!({
            "opened_at": rfc3339(self.end),
            "place": "活动室",
            "boxes": BOX,
            "witnesses": ["见证甲", "见证乙"],
            "seals_intact": true,
            "remark": ""
        });
        let desk = Desk { tellers: self.sign_in(), path: self.path("") };
        desk.tellers[0].post(&self.path("/boxes"), &opening).ok(204);
        desk.enter_totals(votes, 0);
        desk.seal_and_decrypt(&mut self.open);
    }
}

/// The flats from `second_stairwell` onwards are in a stairwell of their own.
fn write_roll(flats: usize, second_stairwell: usize) -> String {
    let mut roll = String::from("楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号\n");
    for index in 0..flats {
        let other =
            format!("林{}", char::from_u32(0x4e59 + u32::try_from(index).unwrap()).unwrap());
        let name = OWNERS.get(index).copied().unwrap_or(&other);
        let stair = if index < second_stairwell { 1 } else { 2 };
        let room = 101 + index;
        let phone = phone(index);
        roll.push_str(&format!("1,{stair},{room},80.00,{name},{},{phone}\n", id_number(room)));
    }
    roll
}

/// Runs a faultless election in which this many of the voters use their phones.
fn check_faultless_election(server: &Server, by_phone: usize) {
    let item = json!({
        "type": "committee", "title": "选举委员", "scope": "whole", "seats": 5, "alternates": 0
    });
    let body = json!({ "title": "业主大会", "items": [item], "paper_only": by_phone == 0 });
    let mut poll = publish_poll(server, &write_roll(FLATS, FLATS), &body);
    publish_candidates(server, &mut poll);
    let mut meeting = Meeting::open(server, poll);

    if by_phone == VOTERS {
        meeting.vote_by_phone(0..VOTERS);
        meeting.open.ends(None);
        meeting.open.opens();
    } else {
        let serials = meeting.hand_out();
        meeting.vote_by_phone(0..by_phone);
        meeting.end_voting();
        meeting.confirm_box(VOTERS - by_phone, None);
        meeting.scan(&serials[by_phone..VOTERS], "sound");

        let mut votes = [0; 7];
        (by_phone..VOTERS).flat_map(list_marks).for_each(|candidate| votes[candidate] += 1);
        meeting.count_papers(&votes);
    }

    let open = &meeting.open;
    open.step("publish-result").ok(200);
    let verified = verify_record(open);
    assert_eq!(verified["items"][0]["margin"]["votes"]["people"], 10);
    for disclosure in [read_disclosure(open), verified] {
        assert_eq!(disclosure["clean"], true, "{disclosure}");
    }
    assert_eq!(read_disclosure(open)["could_change"], false);

    let record = server.folder().join("record.zip");
    let verify = |flag| program(&["verify", "--lang", "zh", flag, record.to_str().unwrap()]).ok();
    let report: Value = serde_json::from_str(&verify("--json")).unwrap();
    assert_eq!([&report["warnings"], &report["notes"]], [&json!([]); 2]);

    let poster = read_sheet(open, "poster");
    assert_contains(&poster, &["表决有效"]);
    assert_eq!(poster.matches("没有交回：7 人").count(), usize::from(by_phone < VOTERS));

    let sheets = ["members", "summary", "minutes"].map(|name| read_sheet(open, name));
    for text in sheets.iter().chain([&poster, &verify("--verbose")]) {
        // Every result says whom to ask about the area. That is an offer, and not a doubt.
        let text = text.replace("有疑问的，可以请街道", "");
        for alarm in ALARMS {
            assert!(!text.contains(alarm), "{alarm} in {text}");
        }
    }

    // The browser's verifier is tested with this record.
    if std::env::var("YEPIAO_VECTORS").as_deref() == Ok("write") && by_phone == 3 {
        let vectors = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/vectors");
        std::fs::copy(record, format!("{vectors}/record-faultless.zip")).unwrap();
    }
}

fn a_faultless_paper_election_is_clean(server: &Server) {
    check_faultless_election(server, 0);
}

fn a_faultless_mixed_election_is_clean(server: &Server) {
    check_faultless_election(server, 3);
}

fn a_faultless_phone_election_is_clean(server: &Server) {
    check_faultless_election(server, VOTERS);
}

/// Ends a vote among 56 flats that needs three quarters. Nobody records the hand-out of the last
/// three ballots, whose serials come first in the returned list.
fn forget_a_stairwell(server: &Server) -> (Meeting<'_>, Vec<Value>) {
    let item = json!({ "type": "matter", "subject": "raising_of_fund", "title": "续筹维修资金" });
    let body = json!({ "title": "业主大会", "items": [item], "paper_only": true });
    let poll = publish_poll(server, &write_roll(56, 53), &body);

    let mut meeting = Meeting::open(server, poll);
    let mut serials = meeting.hand_out();
    serials.reverse();
    meeting.end_voting();
    (meeting, serials)
}

/// Asserts that the result and the verifier have no warning, and one note for each phrase.
#[track_caller]
fn assert_only_notes(open: &Open<'_>, phrases: &[&str]) {
    assert_eq!(read_disclosure(open)["could_change"], false);
    for disclosure in [read_disclosure(open), verify_record(open)] {
        assert_eq!(disclosure["level"], "note", "{disclosure}");
        assert_eq!(disclosure["clean"], false);

        let lines = disclosure["lines"].as_array().unwrap();
        let notes: Vec<&Value> = lines.iter().filter(|line| line["level"] == "note").collect();
        assert_eq!(notes.len(), phrases.len(), "{disclosure}");
        assert_contains(&json!(notes).to_string(), phrases);
    }

    let poster = read_sheet(open, "poster");
    assert_contains(&poster, &["表决有效"]);
    assert_contains(&poster, phrases);
}

fn a_forgotten_hand_out_list_is_one_note(server: &Server) {
    let (mut meeting, serials) = forget_a_stairwell(server);
    meeting.confirm_box(43, None);
    meeting.scan(&serials[..43], "sound");
    meeting.count_papers(&[40, 3, 0]);

    assert_only_notes(&meeting.open, &["漏登了发放"]);
}

fn three_small_slips_give_three_notes(server: &Server) {
    let (mut meeting, serials) = forget_a_stairwell(server);
    meeting.confirm_box(43, None);
    meeting.scan(&serials[..43], "sound");
    meeting.confirm_box(44, Some("少数了一个"));
    meeting.scan(&serials[43..44], "unsigned");
    meeting.count_papers(&[40, 3, 0]);

    assert_only_notes(&meeting.open, &["漏登了发放", "少数了一个", "不合要求"]);
}

stories!(
    a_faultless_paper_election_is_clean,
    a_faultless_mixed_election_is_clean,
    a_faultless_phone_election_is_clean,
    a_forgotten_hand_out_list_is_one_note,
    three_small_slips_give_three_notes,
);
