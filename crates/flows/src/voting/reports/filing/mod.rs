//! Filing a result (备案): the checklist, the minutes, and the communication between staff and the
//! filing office.

pub mod counts;
pub mod figures;
pub mod remarks;
mod revisions;

pub use revisions::Revisions;
use yepiao_assembly::course::{self, LegalPeriod};
use yepiao_assembly::filing::PLATFORM_FOLDER;
use yepiao_assembly::filing::list_papers;
use yepiao_election::outcome::Subject;
use yepiao_election::package::AgendaItem;
use yepiao_store::voting::memo::MemoKind;
use yepiao_store::voting::{count, memo};

use crate::accounts::prelude::*;
use crate::voting::balloting::paper;
use crate::voting::convening::memos::{self, Memo, MemoContent};
use crate::voting::convening::polls::{self, LockedPoll, Poll, WaiverReasons};
use crate::voting::convening::{chronology, documents};
use crate::voting::reports::folders;
use crate::voting::results::paper_count;

/// The folder with the office's written answers.
pub const ANSWER_FOLDER: &str = "answer";

/// The parts of the minutes that staff enter by hand.
#[derive(Default, Serialize, Deserialize)]
pub struct Minutes {
    /// Who chaired the meeting.
    pub host: String,
    /// Who wrote the minutes.
    pub recorder: String,
    /// The guests who attended on behalf of the subdistrict office, the community and other bodies.
    pub guests: String,
    pub remarks: String,
}

impl MemoContent for Minutes {
    const KIND: MemoKind = MemoKind::Minutes;
    const ACTION: Action = Action::MinutesWritten;
}

/// The kind of interaction with the filing office.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OfficeEvent {
    /// The office asks for another document, which is added to the checklist.
    Asked,
    HandedIn,
    /// The office returned the filing for correction (退回补正).
    Returned,
    Accepted,
    Refused,
}

/// One interaction with the filing office: a request from the office, a submission to it, or its
/// decision.
#[derive(Serialize, Deserialize)]
pub struct OfficeExchange {
    pub event: OfficeEvent,
    pub at: Timestamp,
    pub office: String,
    /// Depending on the event: the requested document, the office's reason, or the number of the
    /// office's receipt.
    pub text: String,
}

impl OfficeExchange {
    /// Whether the exchange claims that the office had the documents before the day of the count,
    /// which is impossible.
    pub fn predates(&self, counted_at: Timestamp) -> bool {
        matches!(self.event, OfficeEvent::HandedIn | OfficeEvent::Accepted)
            && self.at <= counted_at - TimeDelta::days(1)
    }
}

impl MemoContent for OfficeExchange {
    const KIND: MemoKind = MemoKind::Office;
    const ACTION: Action = Action::DealingRecorded;
}

pub struct ChecklistItem {
    /// The folder to which the document is uploaded.
    pub folder: String,
    /// The document's name in Chinese and English.
    pub name: Text<String>,
}

/// The checklist: the documents that the items and the rule set require, then those that the office
/// asked for.
pub fn checklist(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<ChecklistItem>> {
    let is_needed = |item: &&AgendaItem| {
        poll.omits_platform_votes()
            || !(poll.has_elected_nobody() && matches!(item, AgendaItem::Committee(_)))
    };
    let items: Vec<AgendaItem> = poll.items.iter().filter(is_needed).cloned().collect();
    let mut needed = list_papers(&items, poll.rules.rules());
    needed.retain(|paper| match paper.key {
        PLATFORM_FOLDER => poll.omits_platform_votes(),
        // The votes on the platform may have adopted what the paper ballots did not.
        _ if poll.omits_platform_votes() => true,
        "procedure" => !poll.has_failed_to_pass(Subject::RulesOfProcedure),
        "covenant" => !poll.has_failed_to_pass(Subject::ManagementRules),
        _ => true,
    });

    let mut standard_docs = Vec::new();
    for paper in list_papers(&poll.items, poll.rules.rules()) {
        // A document that the result made unnecessary stays on the list if it was uploaded.
        if needed.iter().any(|other| other.key == paper.key)
            || documents::has_files(ctx, &poll.row.id, paper.key)?
            || documents::list_folders_of(ctx, poll, paper.key)?.len() > 1
        {
            standard_docs.push(paper);
        }
    }
    let standard_docs = standard_docs.into_iter().map(|paper| ChecklistItem {
        folder: paper.key.to_owned(),
        name: paper.name.map(str::to_owned),
    });

    let office_requests = list_office_exchanges(ctx, poll)?
        .into_iter()
        .filter(|memo| memo.content.event == OfficeEvent::Asked);
    let requested_items = office_requests.map(|memo| ChecklistItem {
        folder: memo.id.into(),
        name: [memo.content.text.clone(), memo.content.text],
    });

    Ok(standard_docs.chain(requested_items).collect())
}

/// Whether photos of the ballot box opening are required, missing and can still be added.
pub fn lacks_box_photos(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    Ok((Phase::Closed..Phase::Filed).contains(&poll.phase())
        && !paper::boxes::list(ctx, poll)?.is_empty()
        && !documents::has_files(ctx, &poll.row.id, documents::BALLOT_BOX_FOLDER)?
        && paper_count::state(ctx, poll)?.serials.returned > 0)
}

/// The latest version of the minutes.
pub fn read_minutes(ctx: &mut Context<'_>, poll: &Poll) -> Result<Minutes> {
    Ok(memos::list(ctx, poll)?.pop().map_or_default(|memo| memo.content))
}

/// The version of the minutes, which is 1 until they are first saved.
pub fn find_minutes_version(ctx: &mut Context<'_>, poll: &Poll) -> Result<i64> {
    let saved: Vec<Memo<Minutes>> = memos::list(ctx, poll)?;
    Ok(i64::try_from(saved.len())?.saturating_add(1))
}

/// Stores the minutes, unless somebody else changed them since `version`. Earlier versions are kept.
pub fn write_minutes(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    version: i64,
    new: &Minutes,
) -> Result<()> {
    if find_minutes_version(ctx, poll)? != version {
        return Err(Refusal::Stale.into());
    }

    let host = fields::line("host", &new.host, fields::MAX_NAME_LEN);
    let recorder = fields::line("recorder", &new.recorder, fields::MAX_NAME_LEN);
    let guests = fields::text_or_empty("guests", &new.guests, 500);
    let remarks = fields::text_or_empty("remarks", &new.remarks, 4_000);
    fields::accept_all!(host, recorder, guests, remarks);
    memos::add(ctx, access, poll, &Minutes { host, recorder, guests, remarks })
}

/// Lists the exchanges with the filing office, in the order in which they were recorded.
pub fn list_office_exchanges(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<Vec<Memo<OfficeExchange>>> {
    memos::list(ctx, poll)
}

/// The history of exchanges between a poll's staff and the filing office.
pub(crate) struct FilingHistory {
    exchanges: Vec<OfficeExchange>,
    /// The next thing that the filing needs. `None` if the office has only requested documents and
    /// they have all been uploaded.
    pub(crate) wait: Option<FilingWait>,
}

impl FilingHistory {
    /// Returns when the documents first reached the office, ignoring dates before the count.
    ///
    /// The first submission meets the deadline, however long the office takes and whatever
    /// corrections it requests. Only a refusal makes a new filing necessary.
    pub(crate) fn find_submission_time(&self, counted_at: Timestamp) -> Option<Timestamp> {
        let newest_first = self.exchanges.iter().rev();
        let since_last_refusal =
            newest_first.take_while(|exchange| exchange.event != OfficeEvent::Refused);
        let received = since_last_refusal.filter(|exchange| {
            matches!(exchange.event, OfficeEvent::HandedIn | OfficeEvent::Accepted)
        });
        received.filter(|exchange| !exchange.predates(counted_at)).map(|exchange| exchange.at).min()
    }
}

/// Loads the filing histories, keyed by poll id, in at most two queries. Polls without a history
/// are omitted.
pub(crate) fn load_histories(
    ctx: &mut Context<'_>,
    polls: &[&PollId],
) -> Result<HashMap<PollId, FilingHistory>> {
    let memos = memos::read_for_polls::<OfficeExchange>(ctx, polls)?;
    let requests = memos.iter().filter(|(.., exchange)| exchange.event == OfficeEvent::Asked);
    let uploaded =
        documents::list_folders_with_files(ctx, requests.map(|(poll, id, _)| (poll, id.as_str())))?;
    let uploaded: HashSet<String> = uploaded.into_iter().map(|(_, id)| id.to_owned()).collect();

    let mut histories = HashMap::new();
    for (poll, id, exchange) in memos {
        let history =
            histories.entry(poll).or_insert(FilingHistory { exchanges: Vec::new(), wait: None });
        history.wait = match exchange.event {
            OfficeEvent::HandedIn => Some(FilingWait::Answer),
            OfficeEvent::Accepted => Some(FilingWait::LastStep),
            OfficeEvent::Asked if uploaded.contains(id.as_str()) => history.wait,
            OfficeEvent::Asked | OfficeEvent::Returned | OfficeEvent::Refused => {
                Some(FilingWait::Correction)
            }
        };
        history.exchanges.push(exchange);
    }
    Ok(histories)
}

/// Returns when the poll was counted, which starts the filing period.
pub fn find_counted_at(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Timestamp>> {
    Ok(count::find_counted_at(ctx.conn, &poll.row.id)?)
}

/// What a filing is waiting for after the office has received it.
#[derive(Clone, Copy)]
pub(crate) enum FilingWait {
    Answer,
    Correction,
    /// The result was corrected after the office had received it.
    Resubmission,
    /// The office has accepted the filing, and the chair still has to announce this.
    LastStep,
}

/// Returns when a poll's documents were submitted and what has to happen next, or `None` if they
/// have not been submitted.
pub(crate) fn find_progress(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<Option<(Timestamp, FilingWait)>> {
    let id = &poll.row.id;
    let Some(counted_at) = find_counted_at(ctx, poll)? else { return Ok(None) };
    let history = load_histories(ctx, &[id])?.remove(id);
    let progress =
        history.and_then(|history| history.find_submission_time(counted_at).zip(history.wait));
    let Some((submitted_at, wait)) = progress else { return Ok(None) };

    let wait = if needs_resubmission(ctx, poll)? { FilingWait::Resubmission } else { wait };
    Ok(Some((submitted_at, wait)))
}

fn needs_resubmission(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    let revisions = Revisions::load(ctx, poll)?;
    let exchanges = list_office_exchanges(ctx, poll)?;
    let latest = exchanges.iter().rfind(|memo| memo.content.event != OfficeEvent::Asked);
    Ok(latest.is_some_and(|memo| revisions.is_exchange_outdated(memo)))
}

/// Records an exchange with the filing office. This is also allowed after filing, because the
/// office can revoke a filing. Before the poll has a result, only requests for documents can be
/// recorded.
pub fn record_office_exchange(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    new: &OfficeExchange,
) -> Result<()> {
    let office = fields::line("office", &new.office, 100);
    let text = match new.event {
        OfficeEvent::Asked => fields::line("text", &new.text, 60),
        OfficeEvent::Returned | OfficeEvent::Refused => fields::text("text", &new.text, 1_000),
        OfficeEvent::HandedIn | OfficeEvent::Accepted => {
            fields::text_or_empty("text", &new.text, 1_000)
        }
    };
    fields::accept_all!(office, text);

    if !(Timestamp::EPOCH..=ctx.now).contains(&new.at) {
        let messages = ["请填今天或以前的日期", "This must be today or an earlier day"];
        return Err(fields::invalid_field("at", "unknown", messages));
    }
    if new.event != OfficeEvent::Asked && find_counted_at(ctx, poll)?.is_none() {
        return Err(Refusal::NotCounted.into());
    }

    memos::add(ctx, access, poll, &OfficeExchange { office, text, ..*new })
}

/// Deletes a wrongly recorded exchange with the filing office, and its uploads. Once the result is
/// filed, only later exchanges can be deleted.
pub fn remove_office_exchange(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    id: &MemoId,
) -> Result<()> {
    list_office_exchanges(ctx, poll)?.iter().find(|memo| memo.id == *id).ok_or(Error::NotFound)?;
    let is_after_filing = chronology::list_added_after_filing(ctx, poll)?.contains(id.as_str());
    if poll.phase() == Phase::Filed && !is_after_filing {
        return Err(Refusal::DocumentsFixed.into());
    }

    for file in folders::list(ctx, poll, id)? {
        folders::remove(ctx, access, poll, id, &file.id)?;
    }
    memo::remove(ctx.conn, id)?;

    let details = [("memo", id.as_str().into())];
    audit::record_in_community(ctx, access, Action::DealingRemoved, &poll.row.id, &details)
}

/// Records that the result was filed with the authority (备案).
pub fn record_filing(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
) -> Result<()> {
    polls::apply(ctx, access, poll, course::Action::File, WaiverReasons::default())?;
    if poll.course.late().iter().any(|late| late.period == LegalPeriod::Filing)
        && let Some((handed_in, _)) = find_progress(ctx, poll)?
    {
        poll.course.date_filing(handed_in.as_millis());
        poll.row.course = polls::serialize_course(&poll.course)?;
        polls::save(ctx, poll)?;
    }
    Ok(())
}
