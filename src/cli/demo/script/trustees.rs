//! Three trustees generate the election key and decrypt the totals, each through their own link.
//! Real trustees would each do this on their own device.

use std::fmt::Display;
use std::io::Cursor;

use chacha20::ChaCha20Rng;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use yepiao_assembly::course::Phase;
use yepiao_election::json::to_canonical;
use yepiao_election::language::Text;
use yepiao_election::log::closing::Closing;
use yepiao_election::participants::ceremony::Shape;
use yepiao_election::participants::custody::{Custody, Step, Table};
use yepiao_election::record::{Record, audit, files};

use super::api::{flag, list, number, object, secret_of, text, tolerate};
use super::result::download_record;
use super::stage::Stage;
use crate::cli::client::RequestError;
use crate::cli::{CommandError, random};

const NAMES: [Text; 3] = [
    ["街道办事处", "Subdistrict office"],
    ["社区居民委员会", "Residents' committee"],
    ["业主代表", "Owners' representative"],
];
/// The number of trustees needed to decrypt.
const THRESHOLD: u32 = 2;
/// The numbers of the trustees who attend the count.
const ATTENDING: [u64; 2] = [1, 3];

/// What a trustee keeps until the count. The demo stores it in `demo.json`.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Trustee {
    name: String,
    /// The fragment of the trustee's link.
    secret: String,
    /// The key, in the format that `yepiao trustee` stores.
    custody: String,
}

fn to_error(fault: impl Display) -> CommandError {
    CommandError(format!("trustees: {fault}"))
}

/// Appoints the trustees and runs the key ceremony.
pub(super) fn make_key(stage: &Stage) -> Result<Vec<Trustee>, CommandError> {
    let rng = &mut random(stage.lang)?;
    let team = json!({ "members": NAMES.map(|name| stage.write(name)), "threshold": THRESHOLD });
    let created = stage.chair.post(&stage.in_poll("trustees"), &team)?;

    let shape = Shape::new(NAMES.len(), THRESHOLD).map_err(to_error)?;
    let mut members = Vec::new();
    for (link, place) in list(&created, "links").iter().zip(1..) {
        let custody = Custody::member("", shape, place, rng).map_err(to_error)?;
        members.push((text(link, "name"), secret_of(&text(link, "link")), custody));
    }

    // Each round needs everyone's previous message. One extra round gives them all the joint key.
    for _ in 0..=Step::ALL.len() {
        for (_, secret, custody) in &mut members {
            advance_ceremony(stage, secret, custody, rng)?;
        }
    }
    stage
        .report(["三位钥匙保管人共同做好了钥匙。", "Three trustees generated the election key."])?;

    let to_trustee = |(name, secret, custody): (String, String, Custody)| {
        let key = custody.to_json().map_err(to_error)?;
        Ok(Trustee { name, secret, custody: String::from_utf8_lossy(&key).into_owned() })
    };
    members.into_iter().map(to_trustee).collect()
}

/// Fetches the ceremony's messages and submits this trustee's next ones.
fn advance_ceremony(
    stage: &Stage,
    secret: &str,
    custody: &mut Custody,
    rng: &mut ChaCha20Rng,
) -> Result<(), CommandError> {
    let seen = stage.post("api/v1/public/trustee/table", &json!({ "secret": secret }))?;

    let mut table = Table::default();
    for message in list(object(&seen, "table"), "messages") {
        let field = |name| usize::try_from(number(message, name)).unwrap_or_default();
        if let Some(step) = Step::ALL.into_iter().find(|step| step.number() == field("step")) {
            table.put(step, field("place"), text(message, "message").into_bytes());
        }
    }

    let Some(progress) = custody.advance(&table, rng) else { return Ok(()) };
    for (step, message) in progress.map_err(to_error)?.publish {
        let body = json!({ "secret": secret, "step": step.number(), "message": message });
        stage.post("api/v1/public/trustee/messages", &body)?;
    }
    Ok(())
}

/// Gets the totals decrypted, and waits until the poll is counted.
pub(super) fn decrypt(stage: &Stage, trustees: &mut [Trustee]) -> Result<(), CommandError> {
    if flag(&stage.chair.get(&stage.in_poll("opening"))?, "service_key") {
        return stage.wait_for_phase(Phase::Counted);
    }
    if trustees.is_empty() {
        return Err(stage.error([
            "保管人是您自己指定的，请用 yepiao trustee 解密",
            "You appointed the trustees yourself, so decrypt with yepiao trustee",
        ]));
    }

    let count = stage.wait_for(|| {
        // This ends the wait if the poll is cancelled.
        stage.fetch_phase()?;
        let count = stage.get(&stage.in_public_poll("count"))?;
        Ok(count.get("statement").is_some().then_some(count))
    })?;

    if matches!(text(&count, "stage").as_str(), "signing" | "decrypting") {
        sign_and_share(stage, trustees, &count)?;
        stage.report([
            "两位保管人核对了档案，解密了总数。",
            "Two trustees checked the record and decrypted the totals.",
        ])?;
    }
    stage.wait_for_phase(Phase::Counted)
}

/// Has two trustees verify the record, sign it and submit their partial decryptions. `count` says
/// what they did in an earlier attempt.
fn sign_and_share(
    stage: &Stage,
    trustees: &mut [Trustee],
    count: &Value,
) -> Result<(), CommandError> {
    let rng = &mut random(stage.lang)?;
    let has_done = |attendee: &Attendee<'_>, action: &str| {
        let is_own = |row: &&Value| number(row, "place") == attendee.place;
        list(count, "trustees").iter().filter(is_own).any(|row| row.get(action).is_some())
    };

    let mut attendees = Vec::new();
    for (trustee, place) in trustees.iter_mut().zip(1..).filter(|(_, at)| ATTENDING.contains(at)) {
        let custody = Custody::parse(trustee.custody.as_bytes()).map_err(to_error)?;
        attendees.push(Attendee { place, secret: &mut trustee.secret, custody });
    }

    let first = attendees.first_mut().ok_or_else(|| to_error("no trustee"))?;
    let record = Record::open(Cursor::new(first.download_full_record(stage)?)).map_err(to_error)?;
    let request = audit(&record, &mut |_| {}).decryption;
    let request = request.ok_or_else(|| to_error("full-record.zip"))?;

    for attendee in &mut attendees {
        attendee.custody.lock(&request.statement).map_err(to_error)?;
        if !has_done(attendee, "signed_at") {
            let signature = attendee.custody.sign(&request, rng).map_err(to_error)?;
            attendee.submit(stage, "signature", &to_canonical(&signature).map_err(to_error)?)?;
        }
    }

    // The ballots need no second audit. Only the signatures are new, and `decrypt` verifies them.
    let signed = Record::open(Cursor::new(download_record(stage)?)).map_err(to_error)?;
    let closing = signed.file(files::CLOSING).map_err(to_error)?;
    let closing = closing.ok_or_else(|| to_error(files::CLOSING))?;
    let closing = Closing::parse(&closing.bytes).map_err(to_error)?;

    for attendee in attendees.iter_mut().filter(|attendee| !has_done(attendee, "shared_at")) {
        let share = attendee.custody.decrypt(&request, &closing, rng).map_err(to_error)?;
        attendee.submit(stage, "share", &share)?;
    }
    Ok(())
}

/// A trustee at the count.
struct Attendee<'t> {
    place: u64,
    secret: &'t mut String,
    custody: Custody,
}

impl Attendee<'_> {
    /// Sends a request with the trustee's secret. Gets a new link if a visitor has replaced it.
    fn use_link<T>(
        &mut self,
        stage: &Stage,
        send: impl Fn(&str) -> Result<T, RequestError>,
    ) -> Result<T, RequestError> {
        if let Some(response) = tolerate(&["trustee_link_worthless"], send(self.secret))? {
            return Ok(response);
        }

        let path = stage.in_poll(&format!("trustees/{}/link", self.place));
        let renewed = stage.client.json(&stage.chair.request("POST", &path, "", None)?)?;
        *self.secret = secret_of(&text(&renewed, "link"));
        send(self.secret)
    }

    fn download_full_record(&mut self, stage: &Stage) -> Result<Vec<u8>, RequestError> {
        self.use_link(stage, |secret| {
            let headers = [("Yepiao-Secret", secret)];
            Ok(stage.client.request("GET", "api/v1/public/trustee/record", &headers, None)?.body)
        })
    }

    /// Submits a `signature` or a `share`.
    fn submit(&mut self, stage: &Stage, kind: &str, bytes: &[u8]) -> Result<(), RequestError> {
        self.use_link(stage, |secret| {
            let body = json!({ "secret": secret, kind: String::from_utf8_lossy(bytes) });
            stage.post(&format!("api/v1/public/trustee/{kind}"), &body).map(drop)
        })
    }
}
