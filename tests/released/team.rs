//! Continues a poll that a team of three began without SMS.

use chacha20::ChaCha20Rng;
use rand_core::SeedableRng as _;
use serde_json::{Value, json};
use yepiao::crypto::group::{Point, Scalar};
use yepiao::crypto::hash::Digest;
use yepiao::election::credential::PrivateCredential;
use yepiao::election::parameters::Election;
use yepiao::election::possession::Possession;
use zeroize::Zeroizing;

use super::poll::{Poll, Trustee};
use super::service::{PASSWORD, Person, Service};
use super::stages::{assert_elects_committee, vote};
use super::stored::{ORIGIN, Stored};
use super::upgrade::opened_with;

const WITHOUT_SMS: [&str; 2] = ["--test-without", "sms"];

/// Returns one field of each element of a JSON array.
fn pluck(items: &Value, field: &str) -> Vec<Value> {
    items.as_array().unwrap().iter().map(|item| item[field].clone()).collect()
}

fn get_with_header(service: &Service, path: &str, header: (&str, &str)) -> Value {
    let response = service.send("GET", path, &[header], b"");
    assert_eq!(response.status_code, 200, "{path}: {}", response.as_str().unwrap());
    serde_json::from_slice(response.as_bytes()).unwrap()
}

fn read_own_form(service: &Service, receipt: &Value) -> Value {
    let path = format!("/api/v1/public/nominations/{}", receipt["number"].as_str().unwrap());
    get_with_header(service, &path, ("Yepiao-Secret", receipt["secret"].as_str().unwrap()))
}

fn accept_form(poll: &Poll<'_>, reviewer: &Person<'_>, receipt: &Value) {
    let path = poll.path(&format!("nominations/{}", receipt["id"].as_str().unwrap()));
    let (_, etag) = reviewer.request("POST", &format!("{path}/look"), &[], b"");

    let review = br#"{"verdict":"accept","saw_document":true}"#;
    reviewer.send("POST", &format!("{path}/reviews"), &[("If-Match", &etag.unwrap())], review);
}

/// The last colleague joins with the release's invitation. One form already has its first review,
/// five have none, and one was dismissed.
pub(crate) fn the_team_reviews_waiting_nomination_forms(stored: &Stored) {
    let service = opened_with(stored, &WITHOUT_SMS);
    let poll = Poll::new(&service, stored.folder());
    let read_team = |field| pluck(&poll.chair.get(&poll.path("team"))["members"], field);
    assert_eq!(read_team("name"), ["周组长", "冯监票", "何监票"]);
    assert_eq!(read_team("state"), ["joined", "joined", "invited"]);

    let account = json!({
        "secret": stored.text("team/invitation").split_once('#').unwrap().1,
        "login": "jianpiao2",
        "name": "何监票",
        "password": PASSWORD
    });
    service.post("/api/v1/invitations/accept", &account);
    assert_eq!(read_team("state"), ["joined"; 3]);

    for (state, count) in [("ready", 5), ("dismissed", 1)] {
        let path = poll.path(&format!("nominations/forms?state={state}&count=true"));
        assert_eq!(poll.chair.get(&path)["count"], count, "{state}");
    }

    let receipts: Vec<Value> = serde_json::from_str(&stored.text("team/forms.json")).unwrap();
    let forms: Value = receipts.iter().map(|receipt| read_own_form(&service, receipt)).collect();
    assert_eq!(pluck(&forms, "id_checks_needed"), [1, 2, 2, 2, 2, 2]);

    for receipt in &receipts[1..] {
        accept_form(&poll, &poll.tellers[0], receipt);
    }
    for receipt in &receipts {
        accept_form(&poll, &poll.tellers[1], receipt);
        assert_eq!(read_own_form(&service, receipt)["standing"], "accepted");
    }
    assert_elects_committee(stored, &service, &poll);

    let photo = forms[1]["form"]["photo"].as_str().unwrap();
    assert_eq!(Digest::of(&poll.public(&format!("candidates/photos/{photo}"))).to_string(), photo);
}

/// Opens a slip as the voting page does, and exchanges an owner token for a voting token.
fn get_voting_token(service: &Service, poll: &Poll<'_>, link: &str, owner_token: &Value) -> Value {
    let path = |rest: &str| format!("/api/v1/public/polls/{}/{rest}", poll.id);
    let (private, serial) = link.split_once('#').unwrap().1.split_once('.').unwrap();
    let key = PrivateCredential::parse(private).unwrap().secret(&poll.id);
    let credential = Point::generator_times(&key).encode();

    let election = Election::parse(&poll.public("opening/election.json")).unwrap();
    let challenge = service.send("POST", &path("challenges"), &[], b"");
    let challenge: Value = serde_json::from_slice(challenge.as_bytes()).unwrap();
    let nonce = challenge["nonce"].as_str().unwrap();
    let possession =
        Possession { weborigin: ORIGIN, phi: election.phi(), credential: &credential, nonce };
    let randomness = Scalar::random(&mut ChaCha20Rng::seed_from_u64(1));
    let proof = possession.prove(&key, &Zeroizing::new(randomness));

    let body = json!({
        "credential": credential.to_string(),
        "serial": serial,
        "nonce": nonce,
        "proof": {
            "challenge": proof.challenge.to_string(),
            "response": proof.response.to_string()
        }
    });
    let session = service.post(&path("cast-sessions"), &body);

    let body = json!({ "session": session["session"], "passes": [owner_token] });
    service.post(&path("cast-sessions/check"), &body)
}

/// One owner has a valid check, another's was revoked, and a third is waiting for a teller.
fn assert_checks_continue(stored: &Stored, service: &Service, poll: &Poll<'_>) {
    let owner_path = poll.community_path("owner").replace("/v1/", "/v1/public/");
    let resume = |cookie: &str| {
        get_with_header(service, &format!("{owner_path}/resume"), ("Cookie", &stored.text(cookie)))
    };

    let checked = &resume("cookies/checked")["owners"][0];
    let token = get_voting_token(service, poll, &stored.text("team/slip"), &checked["secret"]);
    assert_eq!(token["level"], "witness");

    let revoked = resume("cookies/revoked");
    assert_eq!(revoked["owners"], json!([]));
    assert_eq!(pluck(&revoked["ended"], "name"), ["黄秀兰"]);

    let request: Value = serde_json::from_str(&stored.text("team/check-request.json")).unwrap();
    let serial = json!({ "serial": request["serial"] });
    let confirm = poll.community_path("check-requests/confirm");
    let confirmed = poll.tellers[1].post(&confirm, &serial);
    assert_eq!(confirmed["name"], "董秀兰");

    let body = json!({ "secret": request["secret"] });
    let collected = service.post(&format!("{owner_path}/check-requests/collect"), &body);
    assert!(!collected["owner"].is_null(), "{collected}");
}

pub(crate) fn advance_checks_and_the_teams_keys_still_work(stored: &Stored) {
    let service = opened_with(stored, &WITHOUT_SMS);
    let poll = Poll::new(&service, stored.folder());
    assert_eq!(poll.state(), "open");
    assert_checks_continue(stored, &service, &poll);

    vote(&poll, &poll.slips(), stored.release.turnout);

    let trustees = [2, 3].map(|place| Trustee { place, key: format!("team/trustee{place}") });
    poll.decrypt(&trustees, &poll.tellers.each_ref().map(|teller| poll.own_trustee_secret(teller)));
    assert_elects_committee(stored, &service, &poll);
}
