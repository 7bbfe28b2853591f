//! Polls that are open for voting, and their voters.

use chacha20::ChaCha20Rng;
use jiff::Timestamp;
use rand_core::SeedableRng as _;
use serde_json::{Value, json};
use yepiao::crypto::group::{Encoding, Point, Scalar};
use yepiao::crypto::hash::Digest;
use yepiao::crypto::seed::Seed;
use yepiao::election::ballot::hints::Hints;
use yepiao::election::ballot::make::{Sealer, Selection};
use yepiao::election::credential::PrivateCredential;
use yepiao::election::json::to_canonical;
use yepiao::election::log::checkpoint::Checkpoint;
use yepiao::election::log::note::Note;
use yepiao::election::log::opening::Opening;
use yepiao::election::log::receipt::Receipt;
use yepiao::election::parameters::Election;
use yepiao::election::possession::Possession;
use zeroize::Zeroizing;

use super::drafts::endless_calendar;
use super::trustees::Program;
use super::{Announced, DAY, agenda, create_community, make_key, roll};
use crate::support::server::{Answer, PASSWORD, Person, Server};
use crate::support::wait::wait_for;

/// The test service's public URL.
pub(crate) const ORIGIN: &str = "https://vote.example.cn";

/// A poll that is open for voting.
pub(crate) struct Open<'s> {
    pub(crate) server: &'s Server,
    pub(crate) poll: Announced<'s>,
    pub(crate) election: Election,
    pub(crate) opening: Opening,
    /// The voters, in the order of their slips.
    pub(crate) voters: Vec<Voter>,
    /// The three trustees' clients, any two of which can decrypt.
    pub(crate) trustees: Vec<Program>,
}

/// An open poll that is detached from its server, so that the server can be restarted.
pub(crate) struct DetachedPoll {
    community: String,
    poll: String,
    path: String,
    chair: String,
    waited: u32,
    election: Election,
    opening: Opening,
    pub(crate) voters: Vec<Voter>,
    trustees: Vec<Program>,
}

impl DetachedPoll {
    /// Attaches the poll to a restarted server, `later` seconds on, and signs the chair in.
    pub(crate) fn on<'s>(self, server: &'s Server, later: u32) -> Open<'s> {
        let waited = self.waited + later;
        server.catch_up(waited);
        let chair = server.sign_in(&self.chair, PASSWORD);
        let poll = Announced {
            chair,
            community: self.community,
            poll: self.poll,
            path: self.path,
            waited,
        };
        let Self { election, opening, voters, trustees, .. } = self;
        Open { server, poll, election, opening, voters, trustees }
    }
}

/// A voter's slip.
pub(crate) struct Voter {
    pub(crate) secret: Zeroizing<Scalar>,
    pub(crate) credential: Encoding,
    pub(crate) serial: String,
    pub(crate) number: i64,
    /// The slip's link.
    pub(crate) link: String,
}

/// The session state that the voting page holds.
pub(crate) struct Page {
    pub(crate) session: String,
    pub(crate) pairing: String,
}

impl<'s> Open<'s> {
    pub(crate) fn new(server: &'s Server, voters: u32) -> Self {
        Self::asking(server, voters, &agenda())
    }

    /// Opens a poll with the given agenda items.
    pub(crate) fn asking(server: &'s Server, voters: u32, items: &Value) -> Self {
        Self::ruled(server, voters, items, &[])
    }

    /// Opens a poll with the given agenda items and rule changes.
    pub(crate) fn ruled(server: &'s Server, voters: u32, items: &Value, changes: &[Value]) -> Self {
        Self::of(server, Announced::ruled(server, &roll(voters), items, changes))
    }

    /// Opens a poll in a new community of an existing operator. The server's clock is already
    /// `waited` seconds ahead.
    pub(crate) fn by(server: &'s Server, operator: &Person<'s>, waited: u32, voters: u32) -> Self {
        let calendar = endless_calendar();
        Self::of(
            server,
            Announced::by(server, operator, waited, &roll(voters), &agenda(), &[calendar]),
        )
    }

    pub(crate) fn of(server: &'s Server, poll: Announced<'s>) -> Self {
        Self::with_plan(server, poll, &json!({}))
    }

    /// Opens a poll whose tellers were invited before the meeting notice, so that its result has no
    /// warning about their accounts.
    pub(crate) fn with_early_tellers<const COUNT: usize>(
        server: &'s Server,
        roll: &str,
        items: &Value,
    ) -> (Self, [Person<'s>; COUNT]) {
        let (community, chair) = create_community(server);
        let logins = [(); COUNT].map(|()| chair.add_staff(&community, "teller").login);
        let imported = chair.import_roll(&community, roll.as_bytes());
        let version = imported["id"].as_str().unwrap();
        let open =
            Self::of(server, Announced::of(server, chair, community, version, 0, items, &[]));

        let tellers = logins.map(|login| server.sign_in(&login, PASSWORD));
        for teller in &tellers {
            open.poll.office("PUT", teller, "teller").ok(204);
        }
        (open, tellers)
    }

    /// Opens an announced poll with the given opening settings.
    pub(crate) fn with_plan(server: &'s Server, poll: Announced<'s>, plan: &Value) -> Self {
        poll.create_voters("业主同意由系统制作");
        let trustees = make_key(server, &poll);
        poll.prepare_with(plan);
        Self::after(server, poll, trustees, 21 * DAY)
    }

    /// Prints a prepared poll's slips, advances the clock by `seconds` and waits for it to open.
    pub(crate) fn after(
        server: &'s Server,
        mut poll: Announced<'s>,
        trustees: Vec<Program>,
        seconds: u32,
    ) -> Self {
        let printed = poll.chair.post(&format!("{}/slips/print", poll.path), &json!({})).ok(200);
        let voters = printed["slips"]
            .as_array()
            .unwrap()
            .iter()
            .map(|slip| Voter::of(slip, &poll.poll))
            .collect();

        poll.wait(server, seconds);
        Self { voters, ..Self::without_slips(server, poll, trustees) }
    }

    /// Waits for a prepared poll to open, once its time has come.
    pub(crate) fn without_slips(
        server: &'s Server,
        poll: Announced<'s>,
        trustees: Vec<Program>,
    ) -> Self {
        poll.comes_to("open");
        let election = Election::parse(poll.files(server, "election.json").as_bytes()).unwrap();
        let opening = Opening::parse(poll.files(server, "opening.json").as_bytes()).unwrap();
        Self { server, poll, election, opening, voters: Vec::new(), trustees }
    }

    /// Detaches the poll from its server.
    pub(crate) fn put_away(self) -> DetachedPoll {
        let Announced { chair, community, poll, path, waited } = self.poll;
        let Self { election, opening, voters, trustees, .. } = self;
        DetachedPoll {
            community,
            poll,
            path,
            chair: chair.login,
            waited,
            election,
            opening,
            voters,
            trustees,
        }
    }

    /// Returns a path under the poll's public API.
    pub(crate) fn path(&self, rest: &str) -> String {
        format!("/api/v1/public/polls/{}/{rest}", self.poll.poll)
    }

    pub(crate) fn nonce(&self) -> String {
        let made = self.server.request("POST", &self.path("challenges")).send().ok(201);
        made["nonce"].as_str().unwrap().to_owned()
    }

    /// Builds the proof that the voter holds their credential.
    pub(crate) fn proof(&self, voter: &Voter, nonce: &str, weborigin: &str) -> Value {
        let possession = Possession {
            weborigin,
            phi: self.election.phi(),
            credential: &voter.credential,
            nonce,
        };
        let proof = possession.prove(&voter.secret, &Zeroizing::new(Scalar::random(&mut rng())));
        json!({ "challenge": proof.challenge.to_string(), "response": proof.response.to_string() })
    }

    /// Begins a session.
    pub(crate) fn begin(&self, voter: &Voter) -> Answer {
        let nonce = self.nonce();
        let body = json!({ "credential": voter.credential.to_string(), "serial": voter.serial, "nonce": nonce,
            "proof": self.proof(voter, &nonce, ORIGIN) });
        self.server.post(&self.path("cast-sessions"), &body)
    }

    pub(crate) fn page(&self, voter: &Voter) -> Page {
        let begun = self.begin(voter).ok(201);
        let text = |name: &str| begun[name].as_str().unwrap().to_owned();
        Page { session: text("session"), pairing: text("pairing") }
    }

    /// Confirms the voter's identity as a staff member who has checked their ID.
    pub(crate) fn attest(&self, staff: &Person<'_>, voter: &Voter, pairing: &str) -> Answer {
        staff.post(
            &format!("{}/attestations", self.poll.path),
            &json!({ "serial": voter.serial, "pairing": pairing }),
        )
    }

    /// Requests a casting token with a fresh proof.
    pub(crate) fn renew(&self, voter: &Voter, page: &Page) -> Answer {
        let nonce = self.nonce();
        let body = json!({ "session": page.session, "credential": voter.credential.to_string(), "nonce": nonce,
            "proof": self.proof(voter, &nonce, ORIGIN) });
        self.server.post(&self.path("cast-sessions/token"), &body)
    }

    /// Starts a session, has the witness confirm it, and returns the casting token.
    pub(crate) fn token(&self, witness: &Person<'_>, voter: &Voter) -> String {
        let page = self.page(voter);
        self.attest(witness, voter, &page.pairing).ok(204);
        self.renew(voter, &page).ok(200)["access_token"].as_str().unwrap().to_owned()
    }

    /// Builds a signed ballot. Different seeds give different ciphertexts.
    pub(crate) fn ballot(&self, voter: &Voter, choice: usize, seed: u8) -> String {
        self.mark(voter, &[choice], seed)
    }

    /// Builds a signed ballot that has these answers marked in every question.
    pub(crate) fn mark(&self, voter: &Voter, marks: &[usize], seed: u8) -> String {
        let select = |count: usize| {
            Selection::Answers((0..count).map(|answer| marks.contains(&answer)).collect())
        };
        let questions = &self.election.parameters().questions;
        let selections: Vec<Selection> =
            questions.iter().map(|question| select(question.answers.len())).collect();
        self.seal_ballot(voter, &selections, seed)
    }

    /// Builds a signed ballot with one selection for each question.
    pub(crate) fn seal_ballot(&self, voter: &Voter, selections: &[Selection], seed: u8) -> String {
        let point = voter.credential.decode().unwrap();
        let sealed =
            Sealer::new(&self.election).seal(&point, selections, Seed::new([seed; 32])).unwrap();
        let ballot = sealed.sign(&voter.secret, &mut rng()).unwrap();
        String::from_utf8(to_canonical(&ballot).unwrap()).unwrap()
    }

    pub(crate) fn hints(&self, ballot: &str) -> String {
        Hints::of_ballot(&self.election, ballot.as_bytes()).unwrap().to_text()
    }

    pub(crate) fn cast_at(
        &self,
        server: &Server,
        token: &str,
        ballot: &str,
        hints: Option<&str>,
    ) -> Answer {
        let body = json!({ "ballot": ballot, "hints": hints });
        server
            .request("POST", &self.path("ballots"))
            .header("Authorization", &format!("Bearer {token}"))
            .json(&body)
            .send()
    }

    pub(crate) fn cast(&self, token: &str, ballot: &str, hints: Option<&str>) -> Answer {
        self.cast_at(self.server, token, ballot, hints)
    }

    /// Parses a receipt and verifies its signature.
    #[track_caller]
    pub(crate) fn promise(&self, receipt: &Value) -> Receipt {
        let note = Note::parse(receipt["receipt"].as_str().unwrap().as_bytes()).unwrap();
        Receipt::open(&note, &self.opening.receipt_key().unwrap(), self.election.phi()).unwrap()
    }

    /// Returns the public headcount, asserting that the running totals match a recount by
    /// stairwell.
    #[track_caller]
    pub(crate) fn turnout(&self) -> u64 {
        let public = self.server.get(&self.path("turnout")).ok(200);
        let [took_part, entitled] = self.sum_stairwells();
        assert_eq!(public["turnout"]["entitled"], entitled);
        assert_eq!(public["turnout"]["took_part"]["people"], took_part["people"]);

        // While the public area is rounded, staff find the running total on the timeline.
        if public["area_is_rounded"] == false {
            assert_eq!(public["turnout"]["took_part"], took_part);
        } else if let Some(voting) =
            self.poll.chair.get(&format!("{}/road", self.poll.path)).ok(200).get("voting")
        {
            assert_eq!(voting["took_part"], took_part);
        }
        took_part["people"].as_u64().unwrap()
    }

    /// Returns the exact weights of the participants and of all voters, as staff can add them up.
    #[track_caller]
    pub(crate) fn sum_stairwells(&self) -> [Value; 2] {
        let stairs = self.poll.chair.get(&format!("{}/turnout", self.poll.path)).ok(200);
        let sum = |total: &str, part: &str| -> u64 {
            let of_stair = |stair: &Value| stair["turnout"][total][part].as_u64().unwrap();
            stairs["stairs"].as_array().unwrap().iter().map(of_stair).sum()
        };
        ["took_part", "entitled"]
            .map(|total| json!({ "people": sum(total, "people"), "area": sum(total, "area") }))
    }

    /// Fetches and verifies the log's current checkpoint.
    #[track_caller]
    pub(crate) fn checkpoint(&self) -> Checkpoint {
        let answer = self.server.get(&self.path("log/checkpoint"));
        assert_eq!(answer.status, 200, "{}", answer.text);
        let note = Note::parse(answer.text.as_bytes()).unwrap();
        Checkpoint::open(&note, &self.opening.log_key().unwrap(), &[]).unwrap().0
    }

    /// Asserts that the receipt's entry is in the log, using an inclusion proof.
    #[track_caller]
    pub(crate) fn keeps(&self, promise: &Receipt) {
        let checkpoint = self.checkpoint();
        let place = format!("log/inclusion?index={}&size={}", promise.leaf.index, checkpoint.size);
        let proof = self.server.get(&self.path(&place)).ok(200);
        promise.verify_in(&checkpoint, &digests(&proof["proof"])).unwrap();
    }

    /// Counts the public log entries that contain the given text.
    pub(crate) fn count_log_entries(&self, what: &str) -> usize {
        let entries = self.server.get(&self.path("log/entries?limit=200")).ok(200)["items"].clone();
        let contains_text =
            |entry: &Value| entry["entry"].as_str().is_some_and(|entry| entry.contains(what));
        entries.as_array().unwrap().iter().filter(|entry| contains_text(entry)).count()
    }
}

pub(crate) fn digests(list: &Value) -> Vec<Digest> {
    list.as_array().unwrap().iter().map(|text| text.as_str().unwrap().parse().unwrap()).collect()
}

/// Returns a freshly seeded random number generator.
pub(crate) fn rng() -> ChaCha20Rng {
    let mut seed = [0; 32];
    getrandom::fill(&mut seed).unwrap();
    ChaCha20Rng::from_seed(seed)
}

impl Voter {
    pub(crate) fn of(slip: &Value, poll: &str) -> Self {
        Self::with(slip["link"].as_str().unwrap(), slip["number"].as_i64().unwrap(), poll)
    }

    /// Builds a voter from the link on their slip.
    pub(crate) fn with(link: &str, number: i64, poll: &str) -> Self {
        let (_, fragment) = link.split_once('#').unwrap();
        let (credential, serial) = fragment.split_once('.').unwrap();
        let secret = PrivateCredential::parse(credential).unwrap().secret(poll);
        let credential = Point::generator_times(&secret).encode();
        Self { secret, credential, serial: serial.to_owned(), number, link: link.to_owned() }
    }
}

/// Returns the voter who owns the given flat.
pub(crate) fn find_voter_by_room<'o>(open: &'o Open<'_>, room: &str) -> &'o Voter {
    let printed =
        open.poll.chair.post(&format!("{}/slips/print", open.poll.path), &json!({})).ok(200);
    let slips = printed["slips"].as_array().unwrap();
    let number = slips.iter().find(|slip| slip["room"] == room).unwrap()["number"].clone();
    open.voters.iter().find(|voter| json!(voter.number) == number).unwrap()
}

/// Stops the server, restores its backup and resumes with the latest checkpoint.
pub(crate) fn restore(open: &Open<'_>, now: Timestamp) {
    let server = open.server;
    let [backup, checkpoint] =
        ["backup", "checkpoint"].map(|name| server.folder().join(name).display().to_string());
    std::fs::write(&checkpoint, server.get(&open.path("log/checkpoint")).bytes).unwrap();

    server.kill();
    wait_for("the end of the server", || {
        server.request("GET", "/health/live").try_send().is_none()
    });
    server.command_at(now, &["restore", "--replace", &backup]).ok();
    server.command_at(now, &["admin", "resume", "--accept-loss", &checkpoint]).ok();
}
