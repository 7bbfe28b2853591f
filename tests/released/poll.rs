//! Helpers that advance the stored poll through its stages.

use std::fs;
use std::io::{BufRead as _, BufReader, Read as _};
use std::path::Path;
use std::process::Stdio;

use serde_json::{Value, json};
use yepiao::crypto::group::Point;
use yepiao::election::credential::PrivateCredential;

use super::service::{Person, Service, program, waits, yepiao};

/// Used as the photo of both the notice board and the signed tally sheet.
pub(crate) const PHOTO: &[u8] = include_bytes!("../../src/cli/demo/assets/board.png");
const PASSPHRASE: &str = "a passphrase for this test";

/// The public half of the credential in a slip's link, as hexadecimal digits.
pub(crate) fn public_half(link: &str) -> String {
    let (page, secret) = link.split_once('#').unwrap();
    let (_, poll) = page.rsplit_once('/').unwrap();
    let credential = PrivateCredential::parse(secret.split_once('.').unwrap().0).unwrap();
    Point::generator_times(&credential.secret(poll)).encode().to_string()
}

/// A trustee who helps to decrypt the totals.
pub(crate) struct Trustee {
    /// The trustee's position, starting at 1.
    pub(crate) place: usize,
    /// The folder with `my.key` and `passphrase`.
    pub(crate) key: String,
}

/// The only poll of the only community.
pub(crate) struct Poll<'s> {
    service: &'s Service,
    folder: &'s Path,
    pub(crate) id: String,
    path: String,
    pub(crate) chair: Chair<'s>,
    pub(crate) tellers: [Person<'s>; 2],
}

/// The chair, with a helper for requests that need the poll's ETag.
pub(crate) struct Chair<'s> {
    person: Person<'s>,
    poll: String,
}

impl<'s> std::ops::Deref for Chair<'s> {
    type Target = Person<'s>;

    fn deref(&self) -> &Person<'s> {
        &self.person
    }
}

impl Chair<'_> {
    /// Sends a request with the poll's current ETag.
    #[track_caller]
    pub(crate) fn change(&self, method: &str, path: &str, body: &Value) {
        let (_, etag) = self.request("GET", &self.poll, &[], b"");
        let body = if body.is_null() { String::new() } else { body.to_string() };
        self.request(method, path, &[("If-Match", &etag.unwrap())], body.as_bytes());
    }
}

impl<'s> Poll<'s> {
    pub(crate) fn new(service: &'s Service, folder: &'s Path) -> Self {
        let person = Person::new(service, "zuzhang");
        let only = |path: &str| person.get(path)["items"][0]["id"].as_str().unwrap().to_owned();
        let community = only("/api/v1/communities");
        let polls = format!("/api/v1/communities/{community}/polls");
        let id = only(&polls);
        let path = format!("{polls}/{id}");
        let tellers = ["jianpiao1", "jianpiao2"].map(|login| Person::new(service, login));
        Self { service, folder, id, chair: Chair { person, poll: path.clone() }, path, tellers }
    }

    /// Returns a staff path under the poll.
    pub(crate) fn path(&self, rest: &str) -> String {
        if rest.is_empty() { self.path.clone() } else { format!("{}/{rest}", self.path) }
    }

    /// Returns a staff path under the poll's community.
    pub(crate) fn community_path(&self, rest: &str) -> String {
        let (community, _) = self.path.split_once("/polls/").unwrap();
        format!("{community}/{rest}")
    }

    /// Fetches a public resource under the poll.
    pub(crate) fn public(&self, rest: &str) -> Vec<u8> {
        self.service.get(&format!("/api/v1/public/polls/{}/{rest}", self.id))
    }

    pub(crate) fn json(&self, rest: &str) -> Value {
        serde_json::from_slice(&self.public(rest)).unwrap()
    }

    pub(crate) fn state(&self) -> String {
        self.chair.get(&self.path)["state"].as_str().unwrap().to_owned()
    }

    /// Waits until the scheduler has moved the poll to `state`.
    #[track_caller]
    pub(crate) fn comes_to(&self, state: &str) {
        waits(state, || (self.state() == state).then_some(()));
    }

    /// The number of voters who took part.
    pub(crate) fn turnout(&self) -> u64 {
        self.json("turnout")["turnout"]["took_part"]["people"].as_u64().unwrap()
    }

    /// All slips, as they are printed.
    pub(crate) fn slips(&self) -> Vec<Value> {
        self.chair.post(&self.path("slips/print"), &json!({}))["slips"].as_array().unwrap().clone()
    }

    /// Appoints trustees and generates a key for each. All of them are needed to decrypt.
    pub(crate) fn makes_keys(&self, names: &[&str]) -> Vec<Trustee> {
        let made = self.chair.post(&self.path("trustees"), &json!({ "singles": names }));
        for (name, link) in names.iter().zip(made["links"].as_array().unwrap()) {
            let [key, public, passphrase] =
                ["my.key", "public.json", "passphrase"].map(|file| format!("{name}/{file}"));
            fs::create_dir(self.folder.join(name)).unwrap();
            fs::write(self.folder.join(&passphrase), PASSPHRASE).unwrap();
            yepiao_platform::private::restrict(&self.folder.join(&passphrase)).unwrap();

            let more = ["--name", name, "--passphrase-file", &passphrase, "--work-factor", "4"];
            yepiao(
                self.folder,
                &[&["trustee", "keygen", "--key", &key, "--out", &public], more.as_slice()]
                    .concat(),
            );

            let message = fs::read_to_string(self.folder.join(public)).unwrap();
            let body = json!({ "secret": secret(link), "step": 1, "message": message });
            self.service.post("/api/v1/public/trustee/messages", &body);
        }
        names
            .iter()
            .zip(1..)
            .map(|(name, place)| Trustee { place, key: (*name).to_owned() })
            .collect()
    }

    pub(crate) fn hangs_out_notice(&self) {
        self.post_notice("meeting");
    }

    /// Posts a notice, with a photo of every notice board.
    pub(crate) fn post_notice(&self, kind: &str) {
        let mut draft = self.chair.post(&self.path("notices"), &json!({ "kind": kind }));
        let notice = self.path(&format!("notices/{}", draft["id"].as_str().unwrap()));
        for part in draft["parts"].as_array_mut().unwrap() {
            part["text"] =
                part["text"].as_str().unwrap().replace("【请填写】", "北门活动室").into();
        }

        let body = json!({
            "parts": draft["parts"],
            "places": draft["places"],
            "window": draft["window"]
        });
        self.chair.request("PUT", &notice, &[("If-Match", "\"1\"")], body.to_string().as_bytes());
        self.chair.request("POST", &format!("{notice}/freeze"), &[("If-Match", "\"2\"")], b"");
        for place in draft["places"].as_array().unwrap() {
            let place: String =
                place.as_str().unwrap().bytes().map(|byte| format!("%{byte:02X}")).collect();
            self.chair.request(
                "POST",
                &format!("{notice}/postings?seen=hangs&place={place}"),
                &[],
                PHOTO,
            );
        }
    }

    /// Votes for the first options with `yepiao vote`, while a teller confirms the voter's
    /// identity.
    pub(crate) fn votes(&self, link: &str, receipt: &str) {
        let election = self.json("opening/election.json");
        let chosen = |question: &Value| {
            let blank = usize::from(question["blank"] == true);
            let answers = question["answers"].as_array().unwrap().len() + blank;
            (0..answers).map(|answer| u8::from(answer == 0)).collect::<Vec<u8>>()
        };
        let choices: Vec<Vec<u8>> =
            election["questions"].as_array().unwrap().iter().map(chosen).collect();
        fs::write(self.folder.join("choices"), json!(choices).to_string()).unwrap();

        let line = [
            "vote",
            link,
            "--server",
            self.service.url(),
            "--witness",
            "--choices",
            "choices",
            "--receipt",
            receipt,
        ];
        let mut voter = program(self.folder, &line)
            .stdout(Stdio::null())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();

        let mut said = BufReader::new(voter.stderr.take().unwrap());
        let mut line = String::new();
        said.read_line(&mut line).unwrap();
        let (_, pairing) = line.split_once("these digits: ").unwrap_or_else(|| panic!("{line}"));
        let serial = link.rsplit_once('.').unwrap().1;
        self.tellers[0].post(
            &self.path("attestations"),
            &json!({ "serial": serial, "pairing": pairing.trim() }),
        );
        said.read_to_string(&mut line).unwrap();
        assert!(voter.wait().unwrap().success(), "{line}");
    }

    pub(crate) fn assert_receipt_verifies(&self, receipt: &str, more: &[&str]) {
        let page = format!("{}/p/{}", self.service.url(), self.id);
        let said = yepiao(self.folder, &[&["receipt", receipt, "--poll", &page], more].concat());
        assert!(said.contains("its ballot stands in the log"), "{said}");
    }

    /// Issues and receives paper ballots, asserting each outcome. Returns the total area of the
    /// valid ones.
    pub(crate) fn returns_papers(&self, voters: &[(&Value, &str)]) -> u64 {
        let [hands_out, takes_in] = &self.tellers;
        hands_out.post(&self.path("papers"), &json!({ "count": voters.len() }));
        let numbers: Vec<Value> =
            voters.iter().map(|(slip, _)| json!({ "number": slip["number"] })).collect();
        let issued = hands_out
            .post(&self.path("papers/issue"), &json!({ "voters": numbers, "handed": true }));

        let mut area = 0;
        for (paper, (_, fate)) in issued["papers"].as_array().unwrap().iter().zip(voters) {
            let envelope = json!({ "serial": paper["serial"], "envelope": "sound" });
            let back = takes_in.post(&self.path("papers/return"), &envelope);
            assert_eq!(back["fate"], *fate, "{back}");
            if *fate == "valid" {
                area += paper["area"].as_u64().unwrap();
            }
        }
        area
    }

    /// Advances the clock until voting closes.
    pub(crate) fn closes(&self) {
        let opening = self.chair.get(&self.path("opening"));
        let close =
            opening["due"].as_array().unwrap().iter().find(|due| due["action"] == "close").unwrap();
        let ends: jiff::Timestamp = close["at"].as_str().unwrap().parse().unwrap();
        self.service.wait(ends.as_second() - self.service.now().as_second() + 1);
        self.comes_to("closed");

        if self.chair.get(&self.path("papers/boxes"))["takes_entries"] == true {
            self.open_empty_box();
        }
    }

    /// Confirms that the ballots which have not come back are in no box either.
    pub(crate) fn open_empty_box(&self) {
        let sealed_at = &self.chair.get(&self.path)["meeting"]["closes"];
        let boxes = self.chair.get(&self.path("papers/boxes"));
        let named = boxes["boxes"].as_array().unwrap().iter();
        let mut names: Vec<&str> = named.map(|one| one["box"].as_str().unwrap()).collect();
        if names.is_empty() {
            names.push("1号箱");
        }

        for name in names {
            let seal = json!({ "box": name, "sealed_at": sealed_at, "envelopes": 0 });
            for teller in &self.tellers {
                teller.post(&self.path("papers/boxes/seals"), &seal);
            }
        }

        let opening = json!({
            "opened_at": self.service.now().to_string(),
            "place": "活动室",
            "boxes": "1号箱",
            "witnesses": ["见证甲", "见证乙"],
            "seals_intact": true,
            "remark": ""
        });
        self.tellers[0].post(&self.path("papers/boxes"), &opening);
    }

    /// Both tellers enter a tally in which every paper ballot chose the first options, and seal the
    /// tally sheet.
    pub(crate) fn counts_papers(&self, people: u64, area: u64) {
        let balance = self.tellers[0].get(&self.path("papers"))["balance"].clone();
        let pile = json!({
            "unused": balance["unused"],
            "valid": people,
            "void": balance["void"],
            "duplicate": balance["duplicate"]
        });

        let all = json!({ "people": people, "area": area });
        let none = json!({ "people": 0, "area": 0 });
        let counted = |question: &Value| {
            let answers = 0..question["answers"].as_array().unwrap().len();
            let marks = usize::try_from(question["max"].as_u64().unwrap()).unwrap();
            let options: Vec<&Value> =
                answers.map(|answer| if answer < marks { &all } else { &none }).collect();
            json!({ "options": options, "valid": all, "blank": none, "invalid": none })
        };

        let election = self.json("opening/election.json");
        let questions: Vec<Value> =
            election["questions"].as_array().unwrap().iter().map(counted).collect();
        for teller in &self.tellers {
            teller
                .post(&self.path("papers/tally"), &json!({ "pile": pile, "questions": questions }));
        }

        self.seal_sheet(self.tellers.each_ref());
    }

    /// The first counter uploads the signed tally sheet, and the second checks and seals it.
    pub(crate) fn seal_sheet(&self, [first, second]: [&Person<'_>; 2]) {
        let kept = first.request("PUT", &self.path("papers/scan"), &[], PHOTO).0;
        second.request("GET", &self.path("papers/scan"), &[], b"");
        second.post(&self.path("papers/seal"), &json!({ "scan": kept["scan"] }));
    }

    fn count_comes_to(&self, stage: &str) {
        waits(stage, || (self.json("count")["stage"] == stage).then_some(()));
    }

    pub(crate) fn downloads_record(&self, name: &str) {
        fs::write(self.folder.join(name), self.public("record")).unwrap();
    }

    /// Verifies the record, and returns the report.
    #[track_caller]
    pub(crate) fn verify_record(&self) -> Value {
        self.downloads_record("result.zip");

        serde_json::from_str(&yepiao(self.folder, &["verify", "result.zip", "--json"])).unwrap()
    }

    /// Asserts which edition the public gets, and that the chair's full record verifies too.
    #[track_caller]
    pub(crate) fn assert_public_edition(&self, edition: &str) {
        assert_eq!(self.verify_record()["edition"], edition);

        fs::write(self.folder.join("full.zip"), self.chair.download(&self.path("record"))).unwrap();
        let report = yepiao(self.folder, &["verify", "full.zip", "--json"]);
        assert_eq!(serde_json::from_str::<Value>(&report).unwrap()["edition"], "full");
    }

    /// Each trustee gets a new link, checks and signs the record, and submits a partial decryption.
    pub(crate) fn opens_sums(&self, trustees: &[Trustee]) {
        let links: Vec<String> = trustees
            .iter()
            .map(|trustee| {
                secret(
                    &self
                        .chair
                        .post(&self.path(&format!("trustees/{}/link", trustee.place)), &json!({})),
                )
            })
            .collect();
        self.decrypt(trustees, &links);
    }

    /// Requests a team member's own trustee link and returns its secret.
    pub(crate) fn own_trustee_secret(&self, member: &Person<'_>) -> String {
        secret(&member.request("POST", &self.path("team/trustee-link"), &[], b"").0)
    }

    /// Like [`Self::opens_sums`], for trustees who already have the secrets of their links.
    pub(crate) fn decrypt(&self, trustees: &[Trustee], links: &[String]) {
        self.submit_decryptions(trustees, links);
        self.comes_to("counted");
    }

    pub(crate) fn submit_decryptions(&self, trustees: &[Trustee], links: &[String]) {
        self.count_comes_to("signing");
        for (command, more, out, sent) in [
            ("sign", Some("--not-compared"), "signature", "signature"),
            ("decrypt", None, "part", "share"),
        ] {
            let secret = [("Yepiao-Secret", links[0].as_str())];
            let record = self.service.send("GET", "/api/v1/public/trustee/record", &secret, b"");
            assert_eq!(record.status_code, 200, "{}", String::from_utf8_lossy(record.as_bytes()));
            fs::write(self.folder.join("record-to-open.zip"), record.as_bytes()).unwrap();

            for (trustee, link) in trustees.iter().zip(links) {
                let [key, passphrase, out] =
                    ["my.key", "passphrase", out].map(|file| format!("{}/{file}", trustee.key));
                let mut line = vec![
                    "trustee",
                    command,
                    "record-to-open.zip",
                    "--key",
                    &key,
                    "--passphrase-file",
                    &passphrase,
                ];
                line.extend(["--out", &out]);
                line.extend(more);
                yepiao(self.folder, &line);

                let made = fs::read_to_string(self.folder.join(&out)).unwrap();
                self.service.post(
                    &format!("/api/v1/public/trustee/{sent}"),
                    &json!({ "secret": link, sent: made }),
                );
            }
            if command == "sign" {
                self.count_comes_to("decrypting");
            }
        }
    }
}

/// Extracts the secret from a trustee's link.
fn secret(made: &Value) -> String {
    made["link"].as_str().unwrap().split_once('#').unwrap().1.to_owned()
}
