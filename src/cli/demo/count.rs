//! Closes the poll, counts the paper ballots, decrypts the tally and publishes the result. Each
//! step first checks what is left to do, because a visitor may have done part of it.

use std::io::Cursor;

use chacha20::ChaCha20Rng;
use serde_json::{Value, json};
use yepiao_assembly::course::Phase;
use yepiao_election::json::to_canonical;
use yepiao_election::log::closing::Closing;
use yepiao_election::outcome::reading_label;
use yepiao_election::participants::custody::Custody;
use yepiao_election::record::{Record, audit, files};
use yepiao_election::rules::BlankBallots;

use super::folder::Trustee;
use super::people::{list, number, secret, text};
use super::stage::Stage;
use super::trustees::to_error;
use super::{objections, paper, timeline};
use crate::cli::CommandError;
use crate::cli::client::RequestError;

/// The numbers of the two trustees who take part, which is enough to decrypt.
const ATTENDING_TRUSTEES: [u64; 2] = [1, 3];

/// Downloads the public record.
pub(super) fn record(stage: &Stage<'_>) -> Result<Vec<u8>, CommandError> {
    Ok(stage.client.request("GET", &stage.public("record"), &[], None)?.body)
}

/// Downloads the full record through a trustee's link.
fn open_full_record(
    stage: &Stage<'_>,
    trustee: &mut Trustee,
    place: u64,
) -> Result<Record<Cursor<Vec<u8>>>, CommandError> {
    let answer = use_link(stage, trustee, place, |secret| {
        let headers = [("Yepiao-Secret", secret)];
        stage.client.request("GET", "api/v1/public/trustee/record", &headers, None)
    })?;
    Record::open(Cursor::new(answer.body)).map_err(|fault| to_error(&fault))
}

/// Advances the clock to the current voting deadline and waits for the poll to close.
pub(super) fn close(stage: &Stage<'_>) -> Result<(), CommandError> {
    stage.reinstate("chair")?;
    if stage.fetch_poll()?.1 > Phase::Open {
        return Ok(());
    }

    stage.wait_for(|| {
        let (poll, phase) = stage.fetch_poll()?;
        let voting =
            list(&poll, "periods").iter().find(|period| text(period, "period") == "vote_window");
        let ends = voting.and_then(|period| text(period, "ends").parse().ok());
        stage.advance_clock_to(ends.map_or(0, jiff::Timestamp::as_millisecond))?;
        Ok((phase > Phase::Open).then_some(()))
    })?;
    stage.report_event("投票结束，票箱封存", "voting closes and the ballot box is sealed")
}

/// Waits for the encrypted tally, and returns the status of the count.
fn wait_for_encrypted_tally(stage: &Stage<'_>) -> Result<Value, CommandError> {
    stage.wait_for(|| {
        stage.fetch_poll()?;
        let count: Value =
            serde_json::from_str(&stage.client.get(&stage.public("count"))?).unwrap_or_default();
        Ok(count.get("statement").is_some().then_some(count))
    })
}

/// Sends a request with a trustee's secret. Uses a new link if a visitor has replaced the old one.
fn use_link<T>(
    stage: &Stage<'_>,
    trustee: &mut Trustee,
    place: u64,
    send: impl Fn(&str) -> Result<T, RequestError>,
) -> Result<T, CommandError> {
    match send(&trustee.secret) {
        Err(refused) if refused.code == "trustee_link_worthless" => {
            let link = stage.path(&format!("trustees/{place}/link"));
            let renewed = stage.chair()?.request("POST", &link, "", None)?;
            trustee.secret = secret(&stage.client.json(&renewed)?);
            Ok(send(&trustee.secret)?)
        }
        sent => Ok(sent?),
    }
}

/// Submits a trustee's `signature` or `share`.
fn submit(
    stage: &Stage<'_>,
    trustee: &mut Trustee,
    place: u64,
    kind: &str,
    bytes: &[u8],
) -> Result<(), CommandError> {
    let path = format!("api/v1/public/trustee/{kind}");
    use_link(stage, trustee, place, |secret| {
        let body = json!({ "secret": secret, kind: String::from_utf8_lossy(bytes) });
        stage.client.post(&path, &body, None).map(drop)
    })
}

/// Has two trustees verify the record, sign it and submit their partial decryptions.
pub(super) fn decrypt(
    stage: &Stage<'_>,
    trustees: &mut [Trustee],
    rng: &mut ChaCha20Rng,
) -> Result<(), CommandError> {
    let progress = wait_for_encrypted_tally(stage)?;
    let has = |place: u64, done: &str| {
        list(&progress, "trustees")
            .iter()
            .any(|seat| number(seat, "place") == place && seat.get(done).is_some())
    };
    if !matches!(text(&progress, "stage").as_str(), "signing" | "decrypting") {
        return Ok(());
    }

    let first = trustees.first_mut().ok_or_else(|| to_error(&"no trustee"))?;
    let request = audit(&open_full_record(stage, first, 1)?, &mut |_| {})
        .decryption
        .ok_or_else(|| to_error(&"full-record.zip"))?;
    let mut present = Vec::with_capacity(ATTENDING_TRUSTEES.len());
    for (trustee, place) in
        trustees.iter_mut().zip(1..).filter(|(_, place)| ATTENDING_TRUSTEES.contains(place))
    {
        let mut custody =
            Custody::parse(trustee.custody.as_bytes()).map_err(|fault| to_error(&fault))?;
        custody.lock(&request.statement).map_err(|fault| to_error(&fault))?;
        if !has(place, "signed_at") {
            let signed = custody.sign(&request, rng).map_err(|fault| to_error(&fault))?;
            submit(
                stage,
                trustee,
                place,
                "signature",
                &to_canonical(&signed).map_err(|fault| to_error(&fault))?,
            )?;
        }
        present.push((trustee, place, custody));
    }

    // The ballots need no second audit. Only the signatures are new, and `decrypt` verifies them.
    let signed = Record::open(Cursor::new(record(stage)?)).map_err(|fault| to_error(&fault))?;
    let closing = signed.file(files::CLOSING).map_err(|fault| to_error(&fault))?;
    let closing = Closing::parse(&closing.ok_or_else(|| to_error(&files::CLOSING))?.bytes)
        .map_err(|fault| to_error(&fault))?;
    for (trustee, place, mut custody) in
        present.into_iter().filter(|(_, place, _)| !has(*place, "shared_at"))
    {
        let share = custody.decrypt(&request, &closing, rng).map_err(|fault| to_error(&fault))?;
        submit(stage, trustee, place, "share", &share)?;
    }

    stage.report_event(
        "两位保管人各自核对完整档案，签名后提交解密份额",
        "two trustees each check the full record, sign it and submit their partial decryptions",
    )
}

/// Runs all remaining steps until the result is published.
pub(super) fn count(
    stage: &Stage<'_>,
    trustees: &mut [Trustee],
    rng: &mut ChaCha20Rng,
) -> Result<(), CommandError> {
    close(stage)?;
    if stage.fetch_poll()?.1 == Phase::Closed {
        paper::count(stage)?;
        decrypt(stage, trustees, rng)?;
        stage.wait_for_phase(Phase::Counted)?;
    }

    if stage.fetch_poll()?.1 == Phase::Counted {
        objections::answer_all(stage)?;
        stage.step("publish-result", &Value::Null)?;
        timeline::notice(stage, "result", &[])?;
        stage.report_event(
            "开票；异议都已答复，结果公示",
            "the totals are decrypted, all objections are answered and the result is published",
        )?;
    }
    Ok(())
}

/// The distinct sentences of the result, leaving out alternative readings of the rules.
pub(super) fn sentences(stage: &Stage<'_>) -> Result<Vec<String>, CommandError> {
    let result: Value =
        serde_json::from_str(&stage.client.get(&stage.public("result"))?).unwrap_or_default();
    let language = stage.lang;
    let name = stage.lang.pick("zh", "en");
    let other = [Some(BlankBallots::Participates), Some(BlankBallots::DoesNotParticipate), None];
    let other = other.map(|blank| reading_label(language, blank));

    let mut unique_sentences: Vec<String> = Vec::new();
    let items = list(result.get("certified").unwrap_or(&Value::Null), "items");
    for sentence in
        items.iter().flat_map(|item| list(item, "sentences")).map(|sentence| text(sentence, name))
    {
        if !other.iter().any(|label| sentence.starts_with(label))
            && !unique_sentences.contains(&sentence)
        {
            unique_sentences.push(sentence);
        }
    }
    Ok(unique_sentences)
}
