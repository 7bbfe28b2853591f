//! Ballot boxes that are sealed (封箱) when voting ends and are emptied afterwards.
//!
//! Two people confirm when a box was sealed and how many envelopes it held. One of them can then
//! scan exactly that many envelopes. The log's `close` entry waits for this ([`super::boxes`]).

use yepiao_assembly::pasted::clean_line;
use yepiao_election::channels::line::{MAX_NAME, minute};
use yepiao_election::envelope::LaterEntry;
use yepiao_store::voting::envelope::{self, BoxScan};
use yepiao_store::voting::log as logs;
use yepiao_store::voting::memo::MemoKind;

use crate::accounts::two_people::TwoPeople;
use crate::voting::balloting::paper::receive::{
    DelayedRecord, Envelope, EnvelopeVerdict, ReceivedPaper, Verdict, record_return,
};
use crate::voting::balloting::paper::{MAX_ACTS, box_corrections, check_teller_or_chair, pending};
use crate::voting::balloting::team::pairs::Act;
use crate::voting::convening::log;
use crate::voting::convening::memos::{self, MemoContent};
use crate::voting::convening::prelude::*;

const MAX_BOXES: usize = 100;
/// Maximum length of the reason for a correction, in characters.
const MAX_REASON_LEN: usize = 100;
/// Tellers need time to walk from box to box, but cannot vouch for one that stood open this long.
const SEALING_LIMIT: TimeDelta = TimeDelta::hours(1);

/// A memo which records the boxes for which papers were issued. Stored polls may have no names.
#[derive(Serialize, Deserialize)]
struct BoxesInUse {
    #[serde(default)]
    names: Vec<String>,
}

impl MemoContent for BoxesInUse {
    const KIND: MemoKind = MemoKind::BoxesInUse;
    const ACTION: Action = Action::BoxesInUse;
}

/// What somebody states about a box.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BoxSeal {
    /// The box's name. It is published.
    pub name: String,
    pub sealed_at: Timestamp,
    pub envelopes: u32,
    /// Whether the box, although sealed late, took no ballots after voting ended.
    #[serde(default)]
    pub no_late_ballots: bool,
    /// The published reason for changing a box that was already confirmed.
    #[serde(default)]
    pub reason: Option<String>,
}

impl BoxSeal {
    /// How long after the end of voting the box was sealed. It is zero for a punctual box.
    pub(super) fn delay(&self, poll: &Poll) -> TimeDelta {
        poll.ends_at()
            .map_or(TimeDelta::millis(i64::MAX), |end| (self.sealed_at - end).max(TimeDelta::ZERO))
    }

    /// Whether the box could hold late envelopes, so that none of its envelopes count.
    pub fn is_excluded(&self, poll: &Poll) -> bool {
        self.delay(poll) > TimeDelta::ZERO && !self.no_late_ballots
    }

    pub(super) fn has_same_timing(&self, other: &Self) -> bool {
        self.sealed_at == other.sealed_at && self.no_late_ballots == other.no_late_ballots
    }
}

#[derive(Serialize, Deserialize)]
struct SealMemo {
    account: AccountId,
    teller: String,
    seal: BoxSeal,
}

impl MemoContent for SealMemo {
    const KIND: MemoKind = MemoKind::BoxSeal;
    const ACTION: Action = Action::BoxSealConfirmed;
    const LIMIT: usize = MAX_ACTS;
}

/// A box's details, with the one or two people who stated them.
pub struct Statement {
    pub seal: BoxSeal,
    pub tellers: Vec<String>,
    /// The account that stated the details first.
    pub account: AccountId,
    pub(super) stated_at: Timestamp,
    /// The second person's confirmation.
    pub(super) seconded: Option<Act>,
}

impl Statement {
    /// Returns the proof that the box's envelopes had arrived by the time it stopped taking them.
    pub(super) fn to_record(&self, poll: &Poll) -> DelayedRecord {
        let vouched_end = poll.ends_at().filter(|_| self.seal.no_late_ballots);
        let received = vouched_end.unwrap_or(self.seal.sealed_at).as_millis().unsigned_abs();
        DelayedRecord {
            entry: LaterEntry { received, tellers: self.tellers.clone() },
            ballot_box: Some(self.seal.name.clone()),
        }
    }

    fn is_seconded_by(&self, account: &AccountId, seal: &BoxSeal) -> bool {
        self.seal == *seal && self.account != *account
    }
}

pub struct BallotBox {
    pub name: String,
    /// What two people confirmed, followed by their corrections.
    pub confirmed: Vec<Statement>,
    /// A statement that is waiting for a second person.
    pub proposal: Option<Statement>,
}

impl BallotBox {
    const fn new(name: String) -> Self {
        Self { name, confirmed: Vec::new(), proposal: None }
    }

    /// The confirmed details, or else the proposed ones.
    pub fn latest(&self) -> Option<&Statement> {
        self.confirmed.last().or(self.proposal.as_ref())
    }

    /// Returns the confirmed statement if it keeps the box out of the count.
    pub(super) fn find_exclusion(&self, poll: &Poll) -> Option<&Statement> {
        self.confirmed.last().filter(|last| last.seal.is_excluded(poll))
    }

    fn apply(&mut self, SealMemo { account, mut teller, seal }: SealMemo, stated_at: Timestamp) {
        let Some(mut agreed) = self.proposal.take_if(|first| first.is_seconded_by(&account, &seal))
        else {
            self.proposal =
                Some(Statement { seal, tellers: vec![teller], account, stated_at, seconded: None });
            return;
        };

        // Releases up to 0.5.0 stored namesakes without telling them apart.
        if agreed.tellers.contains(&teller) {
            teller.push_str("（二）");
        }
        agreed.tellers.push(teller);
        agreed.seconded = Some(Act::new(&account, stated_at));
        self.confirmed.push(agreed);
    }
}

/// Records the boxes that are printed on the papers being issued: those in the contact details and
/// `further_names`. They must be emptied even if the contact details change.
pub fn record_names(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    further_names: &[String],
) -> Result<()> {
    let mut names = list_names(ctx, poll)?;
    for name in further_names {
        let name = fields::line("box_names", name, MAX_NAME)?;
        if names.contains(&name) {
            continue;
        }
        if names.len() >= MAX_BOXES {
            return Err(Refusal::Field { field: "box_names", reason: FieldError::Large }.into());
        }
        names.push(name);
    }

    let recorded = list_recorded_names(ctx, poll)?;
    names.retain(|name| !recorded.contains(name));
    if names.is_empty() {
        return Ok(());
    }
    memos::add(ctx, access, poll, &BoxesInUse { names })
}

/// Whether papers were issued for ballot boxes, or a box was sealed.
pub fn uses_ballot_boxes(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    Ok(!memos::read::<BoxesInUse>(ctx, poll)?.is_empty() || has_seals(ctx, poll)?)
}

/// Whether anybody has stated that a box was sealed.
pub(crate) fn has_seals(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    Ok(!memos::read::<SealMemo>(ctx, poll)?.is_empty())
}

fn list_recorded_names(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<String>> {
    Ok(memos::read::<BoxesInUse>(ctx, poll)?.into_iter().flat_map(|memo| memo.names).collect())
}

/// Lists the boxes that owners were told of, on their papers or in the contact details.
pub fn list_names(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<String>> {
    let mut names = list_recorded_names(ctx, poll)?;

    // The contact details can still be edited when no box can be emptied any more.
    if logs::by_poll(ctx.conn, &poll.row.id)?.is_some_and(|log| log.closed_at.is_some()) {
        return Ok(names);
    }

    for name in poll.contact.iter().flat_map(|contact| &contact.boxes) {
        if !names.contains(name) {
            names.push(name.clone());
        }
    }
    Ok(names)
}

/// Lists the boxes in the order in which they were first mentioned.
pub(super) fn list(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<BallotBox>> {
    let mut boxes: Vec<BallotBox> =
        list_names(ctx, poll)?.into_iter().map(BallotBox::new).collect();
    for memo in memos::list::<SealMemo>(ctx, poll)? {
        let name = memo.content.seal.name.clone();
        if let Some(known) = boxes.iter_mut().find(|known| known.name == name) {
            known.apply(memo.content, memo.recorded_at);
        } else {
            let mut added = BallotBox::new(name);
            added.apply(memo.content, memo.recorded_at);
            boxes.push(added);
        }
    }
    Ok(boxes)
}

fn find_box(ctx: &mut Context<'_>, poll: &Poll, name: &str) -> Result<Option<BallotBox>> {
    Ok(list(ctx, poll)?.into_iter().find(|ballot_box| ballot_box.name == name))
}

pub(super) fn count_scanned(ctx: &mut Context<'_>, poll: &Poll, name: &str) -> Result<u32> {
    Ok(u32::try_from(envelope::count_scans(ctx.conn, &poll.row.id, name)?)?)
}

/// Records a statement about a box. If it matches somebody else's proposal, the box is confirmed or
/// corrected. Otherwise it replaces the proposal. By repeating the confirmed details, two people
/// reject a proposed correction and the box's [`pending`] envelopes.
///
/// A time that would exclude the box is taken for a typing mistake unless `admits_late`.
pub fn confirm(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    stated: &BoxSeal,
    admits_late: bool,
) -> Result<()> {
    check_boxes_awaited(ctx, poll)?;
    let caller = check_teller_or_chair(ctx, access, poll)?;

    let name = fields::line("box", &stated.name, MAX_NAME)?;
    let no_late_ballots =
        stated.no_late_ballots && !admits_late && stated.delay(poll) > TimeDelta::ZERO;
    let stated = &BoxSeal { no_late_ballots, ..stated.clone() };
    check_sealing_time(ctx, poll, stated, admits_late)?;

    let ballot_box = find_box(ctx, poll, &name)?.unwrap_or_else(|| BallotBox::new(name.clone()));
    let current = ballot_box.confirmed.last();
    let is_repeated = current.is_some_and(|current| {
        current.seal.has_same_timing(stated) && current.seal.envelopes == stated.envelopes
    });
    if is_repeated
        && ballot_box.proposal.is_none()
        && pending::list_for_box(ctx, poll, &name)?.is_empty()
    {
        return Err(Refusal::BoxConfirmed.into());
    }
    let reason = current.map(|_| validate_reason(stated)).transpose()?;

    if stated.envelopes < count_scanned(ctx, poll, &name)? {
        let messages = [
            "不能少于这个票箱已经扫过的个数",
            "This cannot be less than the number already scanned from this box",
        ];
        return Err(fields::invalid_field("envelopes", "unknown", messages));
    }

    let seal = BoxSeal { name: name.clone(), reason, ..*stated };
    let account = caller.account().to_owned();
    let teller = match ballot_box.proposal.filter(|first| first.is_seconded_by(&account, &seal)) {
        Some(first) => {
            let proposer = poll.identify_at(ctx, &first.account, first.stated_at)?;
            let [_, second] = TwoPeople::new(proposer, caller, Refusal::SamePerson)?.names();
            second
        }
        None => caller.name().to_owned(),
    };
    memos::add(ctx, access, poll, &SealMemo { account, teller, seal })?;

    match find_box(ctx, poll, &name)?.filter(|updated| updated.proposal.is_none()) {
        Some(_) if is_repeated => pending::discard(ctx, access, poll, &name),
        Some(confirmed) => box_corrections::follow(ctx, access, poll, &confirmed),
        None => Ok(()),
    }
}

fn check_sealing_time(
    ctx: &mut Context<'_>,
    poll: &Poll,
    seal: &BoxSeal,
    admits_late: bool,
) -> Result<()> {
    if seal.delay(poll) >= SEALING_LIMIT && !admits_late {
        let messages = [
            "封箱比投票截止晚了一小时以上，分不清哪些票是按时投的，都不能计入。时间填错了，请照封条改正",
            "This box was sealed an hour or more after voting ended, so none of its ballots can \
             be counted. If you mistyped the time, correct it",
        ];
        return Err(fields::invalid_field("sealed_at", "late", messages));
    }
    if seal.is_excluded(poll) && !admits_late {
        let messages = [
            "封箱晚于投票截止。两人都确认截止以后没有人再投票的（no_late_ballots），这一箱照常计入；不能确认的（late），不计入",
            "This box was sealed after voting ended. It counts if two people confirm that it took \
             no ballots after that (no_late_ballots). Otherwise, exclude it (late)",
        ];
        return Err(fields::invalid_field("sealed_at", "late", messages));
    }

    let opened_at = Timestamp::try_from(minute(log::leaf(ctx, &poll.row.id, 0)?.time))?;
    if !(opened_at..=ctx.now).contains(&seal.sealed_at) {
        let messages = [
            "封箱时间应在投票开始以后，现在以前",
            "This must be after voting began, and not in the future",
        ];
        return Err(fields::invalid_field("sealed_at", "unknown", messages));
    }
    Ok(())
}

fn validate_reason(correction: &BoxSeal) -> Result<String, Refusal> {
    let reason = correction.reason.as_deref().ok_or(Refusal::BoxConfirmed)?;
    fields::line("reason", reason, MAX_REASON_LEN)
}

/// Records an envelope from a confirmed box. An envelope that was recorded during voting keeps its
/// verdict.
///
/// A full box is returned as `Ok(Err(_))`, so that the transaction stores the [`pending`] envelope.
pub fn receive(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    name: &str,
    serial_text: &str,
    condition: EnvelopeVerdict,
) -> Result<Result<ReceivedPaper, Refusal>> {
    let caller = check_teller_or_chair(ctx, access, poll)?;
    check_boxes_awaited(ctx, poll)?;
    let name = clean_line(name);
    let statement = find_box(ctx, poll, &name)?
        .and_then(|mut ballot_box| ballot_box.confirmed.pop())
        .ok_or(Refusal::BoxUnconfirmed)?;

    let paper = Envelope::find(ctx, poll, serial_text)?;
    if envelope::find_scan(ctx.conn, &paper.row.id)?.is_some() {
        return Err(Refusal::PaperReturned.into());
    }
    let scanned = count_scanned(ctx, poll, &name)?;
    if scanned >= statement.seal.envelopes {
        if paper.row.returned_at.is_none() {
            pending::add(ctx, access, &caller, &paper, condition, name)?;
        }
        return Ok(Err(Refusal::BoxEmpty));
    }

    let scan = BoxScan {
        paper_id: paper.row.id.clone(),
        poll_id: poll.row.id.clone(),
        box_name: name,
        was_recorded: paper.row.returned_at.is_some(),
        scanned_at: ctx.now,
    };
    envelope::add_scan(ctx.conn, &scan)?;

    let received = if scan.was_recorded {
        let details = [("voter", paper.number.into())];
        audit::record_in_community(ctx, access, Action::EnvelopeFound, &poll.row.id, &details)?;
        paper.describe(ctx, poll, Verdict::RecordedBefore(paper.row.because))?
    } else {
        let people = paper.check_receiver(ctx, poll, caller)?;
        let record = statement.to_record(poll);
        record_return(ctx, access, poll, &people, &paper, condition, Some(record))?
    };

    if matches!(received.verdict, Verdict::Invalid(_)) {
        box_corrections::remember_signer(ctx, access, poll, &paper.row.id, condition)?;
    }
    Ok(Ok(ReceivedPaper { scanned: Some(scanned.saturating_add(1)), ..received }))
}

/// Checks that voting has ended and the log still waits for envelopes.
fn check_boxes_awaited(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    if poll.awaits_envelopes(ctx)? { Ok(()) } else { Err(Refusal::BoxesNotAwaited.into()) }
}
