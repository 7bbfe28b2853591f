//! Supersedes a signed tally. The log, the archives and the decrypted totals stay as they are.

use yepiao_election::package::Agenda;
use yepiao_election::paper::Sheet;
use yepiao_election::ruling::{self, Basis, Ruling as Correction};
use yepiao_election::strike::Strike;
use yepiao_store::voting::count::{self, Outcome};
use yepiao_store::voting::{log as log_rows, opening as opening_rows};

use crate::voting::balloting::opening;
use crate::voting::convening::log;
use crate::voting::convening::prelude::*;
use crate::voting::convening::time_stamps::{self, Subject};
use crate::voting::results::counting::editions::{PublishingKeys, load_turnout};
use crate::voting::results::counting::{RecordStage, current_record_stage, parse_results};

const CORRECTIONS_COLUMN: &str = "results.corrections";

/// Which version of a result or record to return. They differ after a correction, and the records
/// also after any new disclosure.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Version {
    Current,
    Original,
}

pub(super) fn parse_corrections(outcome: &Outcome) -> Result<Vec<Correction>> {
    let Some(text) = &outcome.corrections else { return Ok(Vec::new()) };
    Ok(ruling::parse(text.as_bytes()).or_corrupt(CORRECTIONS_COLUMN)?)
}

/// Lists the rulings that changed a poll's signed tally, oldest first.
pub(crate) fn list_corrections(ctx: &mut Context<'_>, poll: &PollId) -> Result<Vec<Correction>> {
    count::outcome(ctx.conn, poll)?.as_ref().map_or(Ok(Vec::new()), parse_corrections)
}

pub(super) fn read_original_certificate(outcome: &Outcome) -> Result<String> {
    let first = parse_corrections(outcome)?.into_iter().next();
    Ok(first.map_or_else(|| outcome.certificate.clone(), |first| first.superseded))
}

/// Lists the candidate removals that the result reflects: those logged before the tally sheet.
pub(crate) fn list_effective_strikes(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Strike>> {
    let sheet_index = log_rows::by_poll(ctx.conn, &poll.row.id)?.and_then(|log| log.sheet_at);
    let removals = poll.removed_candidates.iter();
    Ok(removals
        .filter(|removal| removal.log_index.is_some() && removal.log_index < sheet_index)
        .map(|removal| removal.strike.clone())
        .collect())
}

/// Signs and stores the certificate that follows from a correction, and returns the result code.
///
/// Writing a large record would block other writers, so a background job does that afterwards and
/// calls [`save_corrected_record`].
pub(crate) fn add_correction(
    ctx: &mut Context<'_>,
    poll: &LockedPoll,
    correction: Correction,
) -> Result<Digest> {
    let id = &poll.row.id;
    log::check_may_sign(ctx, id)?;
    let outcome = count::outcome(ctx.conn, id)?.ok_or(Refusal::NotCounted)?;
    let mut corrections = parse_corrections(&outcome)?;
    if corrections.len() >= ruling::MAX_RULINGS {
        return Err(Refusal::RulingNotPossible.into());
    }
    corrections.push(correction);

    let opened = opening::load_active_opening(ctx, poll)?;
    let package = opening_rows::get_package(ctx.conn, id)?;
    let first_sheet = count::find(ctx.conn, id)?.ok_or(Refusal::NotCounted)?.sheet;
    let [people, area] = parse_results(&outcome)?;
    let strikes = list_effective_strikes(ctx, poll)?;
    let basis = Basis {
        opening: &opened.opening,
        election: &opened.election,
        agenda: &Agenda::parse(package.as_bytes()).or_corrupt("announced_packages.package")?,
        rules: &poll.rules,
        strikes: &strikes,
        people: &people,
        area: &area,
        sheet: &Sheet::open(first_sheet.as_bytes(), &opened.opening.keys.paper)
            .or_corrupt("counts.sheet")?,
    };
    let key = log::signing_key(ctx, id, log::Purpose::Certificate)?;
    let certificate = ruling::certify(&basis, &corrections, &key)
        .or_internal("a ruling that cannot be certified")?;

    let public = match PublishingKeys::find(ctx, id)? {
        Some(keys) => {
            let turnout = load_turnout(ctx, id)?;
            let rules = poll.rules.rules();
            let files =
                keys.publisher().result(&certificate, &corrections, &turnout, rules, &strikes)?;
            Some(files.certificate)
        }
        None => None,
    };

    let bytes = ruling::to_bytes(&corrections).or_corrupt(CORRECTIONS_COLUMN)?;
    let text = String::from_utf8(bytes).or_corrupt(CORRECTIONS_COLUMN)?;
    count::supersede(ctx.conn, id, &certificate, public.as_deref(), &text)?;

    let published = public.unwrap_or(certificate);
    let subject = Subject::Certificate { poll: id };
    time_stamps::request(ctx, &poll.row.community_id, subject, &published)?;
    Ok(Digest::of(published.as_bytes()))
}

/// Stores the digest of the record that was written for `stage`. Returns false if the result has
/// been corrected again in the meantime.
pub fn save_corrected_record(
    ctx: &mut Context<'_>,
    id: &PollId,
    stage: RecordStage,
    record: Digest,
) -> Result<bool> {
    polls::lock_as_system(ctx, id)?;
    if current_record_stage(ctx, id, Version::Current)? != stage {
        return Ok(false);
    }

    count::save_corrected_record(ctx.conn, id, &record.to_string())?;
    Ok(true)
}
