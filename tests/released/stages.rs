//! Takes a poll from whichever stage a release left it at to an elected committee.

use serde_json::{Value, json};

use super::poll::{Poll, Trustee};
use super::service::{DAY, Person, Service, waits, yepiao};
use super::stored::Stored;
use super::upgrade::opened;

/// The candidates of `make-poll` and their rooms, in ballot order. The first five win.
const CANDIDATES: [(&str, &str); 6] = [
    ("丁文华", "101"),
    ("王文华", "102"),
    ("叶文华", "201"),
    ("刘文华", "202"),
    ("李文华", "301"),
    ("陈文华", "302"),
];

fn take_step(poll: &Poll<'_>, step: &str, body: &Value) {
    poll.chair.change("POST", &poll.path(step), body);
}

fn nominate(service: &Service, poll: &Poll<'_>) {
    let member = Person::new(service, "chengyuan1");
    let form = json!({
        "sex": "female",
        "birth": { "year": 1960, "month": 5 },
        "resume": "2016年入住。",
        "plans": "公共收益每季度公布。",
        "pledged": true,
        "publishable": true,
        "statements": {
            "serves_property_company": false,
            "owes_property_fee": false,
            "owes_maintenance_fund": false,
            "illegal_building": false,
            "dishonest_or_convicted": false
        }
    });

    for (name, room) in CANDIDATES {
        let origin = json!({ "type": "self_nominated" });
        let unit = json!({ "building": "1", "stair": "1", "room": room });
        let body = json!({ "origin": origin, "unit": unit, "name": name, "form": form });
        let created = poll.chair.post(&poll.path("nominations"), &body);

        let path = poll.path(&format!("nominations/{}", created["id"].as_str().unwrap()));
        let accept = br#"{"verdict":"accept"}"#;
        member.send("POST", &format!("{path}/identify"), &[("If-Match", "\"1\"")], b"{}");
        member.send("POST", &format!("{path}/reviews"), &[("If-Match", "\"2\"")], accept);
        poll.chair.send("POST", &format!("{path}/reviews"), &[("If-Match", "\"3\"")], accept);
    }
}

fn announce(service: &Service, poll: &Poll<'_>) -> Vec<Trustee> {
    service.wait(10 * DAY);
    let [opens, closes] = [17, 25]
        .map(|days| (service.now() + jiff::SignedDuration::from_secs(days * DAY)).to_string());
    take_step(poll, "announce", &json!({ "opens": opens, "closes": closes }));

    let credentials = json!({ "made_by": "service", "because": "业主同意由系统制作" });
    poll.chair.post(&poll.path("voters"), &credentials);
    let trustees = poll.makes_keys(&["街道办事处", "社区居民委员会"]);
    poll.hangs_out_notice();
    poll.chair.post(&poll.path("opening"), &json!({}));
    trustees
}

/// One owner votes online, and the others on paper.
pub(crate) fn vote(poll: &Poll<'_>, slips: &[Value], turnout: u64) {
    poll.votes(slips[0]["link"].as_str().unwrap(), "new-receipt");
    let on_paper = &slips[1..usize::try_from(turnout).unwrap()];
    let area =
        poll.returns_papers(&on_paper.iter().map(|slip| (slip, "valid")).collect::<Vec<_>>());
    poll.closes();
    poll.counts_papers(turnout - 1, area);
}

pub(crate) fn run_until_filed(service: &Service, poll: &Poll<'_>, turnout: u64) {
    let mut trustees =
        Vec::from([1, 3].map(|place| Trustee { place, key: format!("keys/trustee{place}") }));
    loop {
        match poll.state().as_str() {
            "draft" => {
                let next = &poll.chair.get(&poll.path("road"))["next"];
                take_step(poll, "publish-roll", &json!({ "roll_version": next["roll_version"] }));
            }
            "roll_published" => {
                service.wait(10 * DAY);
                take_step(poll, "open-nomination", &json!({}));
                nominate(service, poll);
            }
            "nominating" => take_step(poll, "publish-candidates", &json!({ "rule": "strokes" })),
            "candidates_published" => trustees = announce(service, poll),
            "announced" => {
                let slips = poll.slips();
                service.wait(17 * DAY + 60);
                poll.comes_to("open");
                vote(poll, &slips, turnout);
            }
            "closed" => poll.opens_sums(&trustees),
            "counted" => take_step(poll, "publish-result", &json!({})),
            "published" => {
                take_step(
                    poll,
                    "make-final",
                    &json!({ "override_reason": "全体业主都已确认结果" }),
                );
            }
            "final" => take_step(poll, "file", &Value::Null),
            "filed" => return,
            state => panic!("unexpected state: {state}"),
        }
    }
}

pub(crate) fn the_poll_elects_its_committee(stored: &Stored) {
    let service = opened(stored);
    let poll = Poll::new(&service, stored.folder());
    // Every stored poll that had closed had also logged its tally sheet.
    let has_sheet = ["closed", "counted", "published", "final"].contains(&poll.state().as_str());

    assert_elects_committee(stored, &service, &poll);
    poll.assert_public_edition(if has_sheet { "full" } else { "public" });
}

/// Runs the poll to its end, and checks its record and the new committee.
pub(crate) fn assert_elects_committee(stored: &Stored, service: &Service, poll: &Poll<'_>) {
    run_until_filed(service, poll, stored.release.turnout);

    assert_eq!(poll.turnout(), stored.release.turnout);
    poll.downloads_record("result.zip");
    yepiao(stored.folder(), &["verify", "result.zip"]);

    let terms = poll.community_path("terms");
    let term = waits("the term", || poll.chair.get(&terms)["items"].get(0).cloned());
    let members = term["members"].as_array().unwrap();
    assert_eq!(members.len(), 5, "{term}");
    for (member, (name, room)) in members.iter().zip(CANDIDATES) {
        assert_eq!(member["name"], name);
        assert_eq!(member["unit"]["room"], room);
        assert_eq!(member["in_doubt"], false);
    }
}
