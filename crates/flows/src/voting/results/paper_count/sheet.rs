//! The count sheet of the paper ballots (纸质选票计票单). Both tellers sign it by hand; it is then
//! sealed and logged.

use yepiao_election::log::leaf::Entry;
use yepiao_election::paper::{Counting, QuestionTotals, Serials, Sheet, Teller};
use yepiao_election::parameters::Question;
use yepiao_store::base::file::{File, StoredMediaType};
use yepiao_store::voting::log as logs;
use yepiao_store::voting::paper::{self, Count, CountMethod};

use crate::accounts::two_people::{Person, TwoPeople};
use crate::base::files::{self, Kind, Owner, SanitisedFile};
use crate::voting::balloting::opening;
use crate::voting::convening::log;
use crate::voting::convening::prelude::*;
use crate::voting::results::paper_count::count::{find_method, parse_totals};
use crate::voting::results::paper_count::state::{count_papers_by_state, to_teller};
use crate::voting::results::paper_count::{drafts, recount};
use crate::voting::results::{counting, disclosure, rulings};

/// The count on which both tellers agree, and their entries.
fn load_agreed_count(ctx: &mut Context<'_>, poll: &Poll) -> Result<(Count, Vec<paper::Tally>)> {
    let count = paper::find_count(ctx.conn, &poll.row.id)?
        .filter(|count| count.agreed)
        .ok_or(Refusal::PapersNotAgreed)?;
    let tallies = paper::tallies(ctx.conn, &poll.row.id, count.round)?;
    Ok((count, tallies))
}

/// Checks that the caller is one of the two tellers who counted, and that the sheet is not sealed
/// yet.
fn check_counted_by_caller(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<(Person, Count)> {
    let caller = recount::check_counter(ctx, access, poll)?;

    let (count, tallies) = load_agreed_count(ctx, poll)?;
    if count.sheet.is_some() {
        return Err(Refusal::PapersCounted.into());
    }
    if !tallies.iter().any(|tally| tally.account_id == *caller.account()) {
        return Err(Refusal::CountedByOthers.into());
    }
    Ok((caller, count))
}

/// The data of the sheet to be printed and signed.
pub struct SheetData {
    /// The number of papers in each state.
    pub serials: Serials,
    /// The tellers who counted.
    pub tellers: Vec<Teller>,
    pub method: CountMethod,
    pub ballot_questions: Vec<Question>,
    pub questions: Vec<QuestionTotals>,
}

/// Returns the totals, or [`Refusal::PapersNotAgreed`] if the two tellers do not agree yet.
pub fn totals(ctx: &mut Context<'_>, poll: &Poll) -> Result<SheetData> {
    let (_, tallies) = load_agreed_count(ctx, poll)?;
    let first = tallies.first().or_inconsistent(poll, "is being counted but has no tallies")?;
    let opened = opening::load_active_opening(ctx, poll)?;
    Ok(SheetData {
        ballot_questions: opened.election.parameters().questions.clone(),
        serials: count_papers_by_state(ctx, &poll.row.id)?,
        tellers: tallies.iter().map(to_teller).collect::<Result<_>>()?,
        method: find_method(&tallies).unwrap_or(first.method),
        questions: parse_totals(&first.content)?,
    })
}

/// Stores or replaces the scan of the signed sheet and returns its digest. Only the two tellers who
/// counted may do this.
pub fn save_scan(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    scan: &SanitisedFile,
) -> Result<String> {
    let (caller, mut count) = check_counted_by_caller(ctx, access, poll)?;
    let owner = Owner(Kind::PaperSheet, &poll.row.id);
    recount::delete_unsealed_scan(ctx, poll)?;
    let file = files::save(ctx, access.community(), owner, scan, None)?;

    count.scan = Some(file.digest.clone());
    count.scan_by = Some(caller.account().to_owned());
    paper::save_count(ctx.conn, &count, true)?;

    let details = [("scan", file.digest.as_str().into())];
    audit::record_in_community(ctx, access, Action::PaperSheetScanned, &poll.row.id, &details)?;
    Ok(file.digest)
}

fn find_latest_scan(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<File>> {
    let digest = paper::find_count(ctx.conn, &poll.row.id)?.and_then(|count| count.scan);
    let scans = files::list(ctx, Owner(Kind::PaperSheet, &poll.row.id))?;
    Ok(scans.into_iter().rfind(|file| Some(&file.digest) == digest.as_ref()))
}

/// The scan of the latest sheet, with its MIME type.
pub fn scan(ctx: &mut Context<'_>, poll: &Poll) -> Result<(StoredMediaType, Zeroizing<Vec<u8>>)> {
    let owner = Owner(Kind::PaperSheet, &poll.row.id);
    let file = find_latest_scan(ctx, poll)?.ok_or(Error::NotFound)?;
    let (row, bytes) = files::open(ctx, owner, &file.id)?;
    Ok((row.media, bytes))
}

/// The scan of the sheet that a recount replaces, if there is one.
pub fn find_earlier_scan(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<Option<(StoredMediaType, Zeroizing<Vec<u8>>)>> {
    let owner = Owner(Kind::PaperSheet, &poll.row.id);
    let latest = paper::find_count(ctx.conn, &poll.row.id)?.and_then(|count| count.scan);
    let scans = files::list(ctx, owner)?;
    let Some(file) = scans.iter().find(|file| Some(&file.digest) != latest.as_ref()) else {
        return Ok(None);
    };

    let (row, bytes) = files::open(ctx, owner, &file.id)?;
    Ok(Some((row.media, bytes)))
}

/// Seals the sheet by signing it with the poll's key and logging it. Only the teller who did not
/// upload the scan may do this. `scan_digest` is the digest of the scan that this teller checked.
///
/// Sealing the sheet of a recount corrects the result.
pub fn seal(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    scan_digest: &str,
) -> Result<Digest> {
    let (caller, count) = check_counted_by_caller(ctx, access, poll)?;
    let scan = find_latest_scan(ctx, poll)?.ok_or(Refusal::ScanMissing)?;
    if scan.digest != scan_digest {
        return Err(Refusal::Stale.into());
    }

    let uploaded_by = count.scan_by.ok_or(Refusal::ScanMissing)?;
    let uploader = poll.identify_at(ctx, &uploaded_by, scan.created_at)?;
    let people = TwoPeople::new(uploader, caller, Refusal::PaperSameHand)?;
    seal_reviewed_sheet(ctx, access, poll, &people, scan.digest)
}

/// `people` are the teller who uploaded the scan and the one who reviewed it.
fn seal_reviewed_sheet(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    people: &TwoPeople,
    scan: String,
) -> Result<Digest> {
    let (mut count, tallies) = load_agreed_count(ctx, poll)?;
    let [first, second] = tallies.as_slice() else {
        return Err(inconsistent(&*poll, "does not have exactly two tallies"));
    };

    // Releases up to 0.6.0 could date totals before the log's `close` entry.
    let closed_at = logs::by_poll(ctx.conn, &poll.row.id)?.and_then(|log| log.closed_at);
    let mut tellers = [to_teller(first)?, to_teller(second)?];
    for teller in &mut tellers {
        teller.entered =
            teller.entered.max(closed_at.unwrap_or(Timestamp::EPOCH).as_millis().unsigned_abs());
    }

    let opened = opening::load_active_opening(ctx, poll)?;
    let sheet = Sheet {
        phi: opened.election.phi().to_owned(),
        serials: count_papers_by_state(ctx, &poll.row.id)?,
        counting: Some(Counting { tellers, scan: scan.parse().or_internal("invalid digest")? }),
        questions: parse_totals(&first.content)?,
    };
    let digest = if poll.phase() == Phase::Closed {
        log_sheet(ctx, poll, &mut count, &sheet)?
    } else {
        let text = store_sheet(ctx, poll, &mut count, &sheet)?;
        let digest = counting::digest_sheet(ctx, &poll.row.id, &text)?;
        rulings::finish_recount(ctx, poll, text)?;
        digest
    };

    let details = [
        ("sheet", digest.to_string().into()),
        ("scan", scan.into()),
        ("uploaded_by", people.first().account().as_str().into()),
    ];
    audit::record_in_community(ctx, access, Action::PaperSheetSealed, &poll.row.id, &details)?;
    Ok(digest)
}

/// Signs, logs and stores a sheet.
fn log_sheet(
    ctx: &mut Context<'_>,
    poll: &LockedPoll,
    count: &mut Count,
    sheet: &Sheet,
) -> Result<Digest> {
    let id = &poll.row.id;
    let text = store_sheet(ctx, poll, count, sheet)?;
    let digest = counting::digest_sheet(ctx, id, &text)?;

    disclosure::log_before_sheet(ctx, poll)?;
    log::append(ctx, id, Entry::Sheet { sha256: digest })?;
    Ok(digest)
}

/// Signs and stores a sheet, and returns its text.
fn store_sheet(
    ctx: &mut Context<'_>,
    poll: &LockedPoll,
    count: &mut Count,
    sheet: &Sheet,
) -> Result<String> {
    let id = &poll.row.id;
    let text = counting::sign_sheet(ctx, poll, sheet)?;

    count.sheet = Some(text.clone());
    count.sealed_at = Some(polls::take_time(ctx, poll)?);
    let exists = paper::find_count(ctx.conn, id)?.is_some();
    paper::save_count(ctx.conn, count, exists)?;
    drafts::delete_keys(ctx, poll)?;
    Ok(text)
}

/// Whether [`sheet`] can return a sheet: the tellers have sealed it, or no envelope was returned.
pub fn is_ready(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    let sealed =
        paper::find_count(ctx.conn, &poll.row.id)?.is_some_and(|count| count.sheet.is_some());
    Ok(sealed || count_papers_by_state(ctx, &poll.row.id)?.returned == 0)
}

/// Loads the logged sheet, with exact areas.
pub(crate) fn load_logged_sheet(ctx: &mut Context<'_>, id: &PollId) -> Result<String> {
    let sheet = paper::find_count(ctx.conn, id)?.and_then(|count| count.sheet);
    sheet.or_inconsistent(id, "has a logged tally sheet that is not stored")
}

/// Returns a closed poll's exact sheet. It is logged before the electronic count, so that nobody
/// can adjust one count after seeing the other. If no envelope was returned, the first call creates
/// the sheet. Otherwise this fails with [`Refusal::PapersNotAgreed`] until the tellers seal it.
pub fn sheet(ctx: &mut Context<'_>, poll: &LockedPoll) -> Result<Vec<u8>> {
    let id = &poll.row.id;
    let stored = paper::find_count(ctx.conn, id)?;
    if let Some(sheet) = stored.as_ref().and_then(|count| count.sheet.clone()) {
        return Ok(sheet.into_bytes());
    }

    poll.check_is_in(Phase::Closed)?;
    let recorded = count_papers_by_state(ctx, id)?;
    if recorded.returned > 0 {
        return Err(Refusal::PapersNotAgreed.into());
    }

    let opened = opening::load_active_opening(ctx, poll)?;
    let questions =
        opened.election.parameters().questions.iter().map(|question| question.answers.len());
    let mut sheet = Sheet::empty(opened.election.phi(), questions);
    sheet.serials = recorded;

    let mut count = super::count::new_paper_count(id);
    log_sheet(ctx, poll, &mut count, &sheet)?;
    Ok(count.sheet.unwrap_or_default().into_bytes())
}
