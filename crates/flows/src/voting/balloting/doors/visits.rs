//! Records and withdraws home visits.
//!
//! A phone uploads a visit when it is online, possibly days later, and retries until it gets a
//! response. So the phone generates the id, and both operations are idempotent. If two phones
//! report the same slip, the first report is recorded as the delivery. The second is marked as a
//! conflict until one of the two is withdrawn.

pub use yepiao_store::voting::visit::Outcome;
use yepiao_store::voting::visit::{self as rows, Visit};
use yepiao_store::voting::{paper, reminder, slip, voter};

use crate::Permission;
use crate::base::files::{SanitisedFile, room};
use crate::voting::balloting::casting::reminders;
use crate::voting::balloting::casting::requests::{self, RequestKind};
use crate::voting::balloting::doors::{Household, load, photos};
use crate::voting::balloting::opening::deliveries::{self, CorrectionReason};
use crate::voting::convening::prelude::*;

const RECIPIENT_COLUMN: &str = "door_visits.recipient";
const MAX_HOUSEHOLD_VISITS: i64 = 100;
/// Maximum length of the recipient's name or relation to the owner, in characters.
const MAX_NAME_LEN: usize = 40;
/// Maximum length of a signature's SVG path, in characters.
const MAX_SIGNATURE_LEN: usize = 16_000;

/// The person who received a slip.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Recipient {
    pub name: Option<String>,
    /// The recipient's relation to the owner.
    pub relation: Option<String>,
    /// Whether the recipient signed the slip's tear-off stub.
    pub signed_stub: bool,
    /// The signature drawn on the screen, as an SVG path of straight lines in a 600 × 300 box.
    pub signature: Option<String>,
}

impl Recipient {
    /// Whether the recipient signed, either on the stub or on the screen.
    pub const fn has_signed(&self) -> bool {
        self.signed_stub || self.signature.is_some()
    }

    fn seal(&self, ctx: &mut Context<'_>, visit: &VisitId) -> Result<String> {
        let line = |field, text: &Option<String>| {
            text.as_ref().map(|text| fields::line(field, text, MAX_NAME_LEN)).transpose()
        };
        let name = line("recipient/name", &self.name)?;
        let relation = line("recipient/relation", &self.relation)?;
        if let Some(path) = &self.signature {
            check_signature("recipient/signature", path)?;
            room::check_disk(ctx, path.len())?;
        }

        let location = StorageLocation(RECIPIENT_COLUMN, visit);
        Ok(ctx.vault.seal_json(ctx.rng, location, &Self { name, relation, ..self.clone() })?)
    }

    pub(super) fn decrypt(ctx: &Context<'_>, visit: &Visit) -> Result<Self> {
        let Some(sealed) = &visit.recipient else { return Ok(Self::default()) };
        Ok(ctx.vault.open_json(StorageLocation(RECIPIENT_COLUMN, &visit.id), sealed)?)
    }
}

/// Checks a signature that was drawn on a screen.
pub fn check_signature(field: &'static str, path: &str) -> Result<(), Refusal> {
    ensure(path.len() <= MAX_SIGNATURE_LEN, field, FieldError::Long)?;
    let is_valid_path = path.starts_with('M')
        && path.bytes().all(|byte| matches!(byte, b'M' | b'L' | b' ' | b'0'..=b'9'));
    ensure(is_valid_path, field, FieldError::Characters)?;
    ensure(path.split('M').any(has_stroke), field, FieldError::Empty)
}

/// Whether the pen moved between being put down and lifted. A tap does not count as a signature.
fn has_stroke(subpath: &str) -> bool {
    let numbers: Vec<u32> =
        subpath.split(['L', ' ']).filter_map(|number| number.parse().ok()).collect();
    let mut points = numbers.as_chunks::<2>().0.iter();
    points.next().is_some_and(|first| points.any(|point| point != first))
}

/// A visit to be recorded.
pub struct VisitReport {
    /// The visit's id: 32 hexadecimal digits, generated on the phone.
    pub id: VisitId,
    /// The voter's number.
    pub number: i64,
    pub outcome: Outcome,
    /// The time of the visit, by the phone's clock.
    pub at: Timestamp,
    /// For a delivery: the slip's id.
    pub slip: Option<SlipId>,
    /// For a delivery: the person who received the slip.
    pub recipient: Option<Recipient>,
    /// For [`Outcome::ComeBack`]: the time of the next visit.
    pub come_back_at: Option<Timestamp>,
}

const fn ensure(condition: bool, field: &'static str, reason: FieldError) -> Result<(), Refusal> {
    if condition { Ok(()) } else { Err(Refusal::Field { field, reason }) }
}

impl VisitReport {
    fn check(&self) -> Result<(), Refusal> {
        let is_valid_id = self.id.len() == 32
            && self.id.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'));
        ensure(is_valid_id, "id", FieldError::Characters)?;

        let is_delivery = self.outcome.delivery().is_some();
        let needs_next_visit = self.outcome == Outcome::ComeBack;
        let fault = |is_required| if is_required { FieldError::Empty } else { FieldError::Unknown };
        ensure(self.slip.is_some() == is_delivery, "slip", fault(is_delivery))?;
        let is_consistent = self.come_back_at.is_some() == needs_next_visit;
        ensure(is_consistent, "come_back_at", fault(needs_next_visit))?;
        ensure(self.recipient.is_none() || is_delivery, "recipient", FieldError::Unknown)
    }
}

/// Records a visit, unless it is already recorded. Returns the updated household.
pub fn record(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    report: &VisitReport,
    photo: Option<&SanitisedFile>,
) -> Result<Household> {
    report.check()?;
    let id = &poll.row.id;
    let number = report.number;
    let account_id = &access.caller().account;
    let household = load(ctx, access, poll, number)?;

    if let Some(existing) = rows::by_id(ctx.conn, &report.id)? {
        let is_same_visit =
            (&existing.poll_id, existing.number, &existing.visited_by) == (id, number, account_id);
        ensure(is_same_visit && existing.outcome == report.outcome, "id", FieldError::Taken)?;
        return Ok(household);
    }

    deliveries::check_delivery_phase(poll)?;
    polls::check_no_conflict(ctx, poll, account_id)?;
    let position = i64::try_from(rows::list_in_range(ctx.conn, id, number, number)?.len())
        .unwrap_or(MAX_HOUSEHOLD_VISITS);
    if position >= MAX_HOUSEHOLD_VISITS {
        return Err(Refusal::DeliveriesFull.into());
    }

    let earliest_at =
        voter::find_voter_list(ctx.conn, id)?.ok_or(Refusal::VotersNotFrozen)?.frozen_at;
    let mut row = Visit {
        id: report.id.clone(),
        poll_id: id.clone(),
        number,
        place: position,
        outcome: report.outcome,
        slip_id: report.slip.clone(),
        delivery_id: None,
        recipient: report
            .recipient
            .as_ref()
            .map(|recipient| recipient.seal(ctx, &report.id))
            .transpose()?,
        has_photo: photo.is_some(),
        come_back_at: report.come_back_at,
        visited_by: account_id.clone(),
        // The time is clamped, not refused, so that no visits are lost when a phone's clock is
        // wrong.
        visited_at: report.at.max(earliest_at).min(ctx.now),
        recorded_at: ctx.now,
        withdrawn_at: None,
    };

    // Every upload locks the community's storage counter before its audit log. A delivery writes to
    // that log, so the photo must come first.
    let photo =
        photo.map(|photo| photos::seal(ctx, access.community(), &row.id, photo)).transpose()?;
    row.delivery_id = record_delivery_if_missing(ctx, access, poll, &household, &row)?;
    rows::add(ctx.conn, &row, photo.as_deref())?;

    if report.outcome == Outcome::RequestFulfilled {
        requests::close_after_visit(ctx, id, number, RequestKind::Paper, row.visited_at)?;
    }
    if report.outcome == Outcome::WantsReminder {
        reminders::schedule_reminder(ctx, poll, number)?.ok_or(Refusal::ReminderTooLate)?;
    }

    let details = [
        ("voter", number.into()),
        ("visit", row.id.as_str().into()),
        ("outcome", row.outcome.as_str().into()),
    ];
    audit::record_in_community(ctx, access, Action::DoorVisited, id, &details)?;
    load(ctx, access, poll, number)
}

/// Records the delivery reported by a visit, unless the slip already has a delivery record. Returns
/// the new record's id.
fn record_delivery_if_missing(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    household: &Household,
    visit: &Visit,
) -> Result<Option<DeliveryId>> {
    let Some(method) = visit.outcome.delivery() else { return Ok(None) };
    // In a paper-only poll, a slip delivery would make the flat appear to have its ballot, even
    // though its ballot only counts once a teller records it.
    poll.check_uses_slips()?;

    let mut slips = slip::list_by_voter(ctx.conn, &visit.poll_id, visit.number)?.into_iter();
    let slip = slips
        .find(|slip| visit.slip_id.as_ref() == Some(&slip.id) && slip.sent.is_none())
        .ok_or(Refusal::SlipUnknown)?;
    if household
        .summary
        .records
        .iter()
        .any(|record| record.row.slip_id == slip.id && record.retraction_reason.is_none())
    {
        return Ok(None);
    }

    let at = visit.visited_at.max(slip.issued_at);
    Ok(Some(deliveries::save_delivery(ctx, access, slip, method, visit.visited_by.clone(), at)?.id))
}

/// Withdraws a visit and its delivery, and returns the updated household. Only the person who made
/// the visit and the chair may do this.
pub fn withdraw(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    visit: &VisitId,
) -> Result<Household> {
    let id = &poll.row.id;
    let row =
        rows::by_id(ctx.conn, visit)?.filter(|row| row.poll_id == *id).ok_or(Error::NotFound)?;
    let household = load(ctx, access, poll, row.number)?;
    if row.visited_by != access.caller().account && !access.has_permission(Permission::Conduct) {
        return Err(Refusal::Forbidden.into());
    }
    if household.visits.iter().all(|entry| entry.row.id != *visit) {
        return Ok(household);
    }

    deliveries::check_delivery_phase(poll)?;
    rows::withdraw(ctx.conn, visit, ctx.now)?;
    if row.outcome == Outcome::RequestFulfilled {
        requests::reopen(ctx, id, row.number, RequestKind::Paper, row.recorded_at)?;
    }
    let details = [("voter", row.number.into()), ("visit", visit.as_str().into())];
    audit::record_in_community(ctx, access, Action::VisitTakenBack, id, &details)?;

    let reminder_requests =
        household.visits.iter().filter(|entry| entry.outcome == Outcome::WantsReminder);
    if reminder_requests.map(|entry| &entry.row.id).eq([visit]) {
        reminder::cancel(ctx.conn, id, row.number)?;
    }
    if let Some(delivery) = &row.delivery_id {
        withdraw_delivery(ctx, access, poll, delivery, CorrectionReason::Other)?;
    }

    load(ctx, access, poll, row.number)
}

/// Marks a delivery as wrong. If another phone reported the same slip, its report replaces this
/// one.
pub fn withdraw_delivery(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    delivery: &DeliveryId,
    reason: CorrectionReason,
) -> Result<()> {
    let number = deliveries::retract(ctx, access, poll, delivery, reason)?;
    let household = load(ctx, access, poll, number)?;
    if let Some(conflicting) = household.visits.iter().find(|entry| entry.has_conflict)
        && let Some(delivery) =
            record_delivery_if_missing(ctx, access, poll, &household, &conflicting.row)?
    {
        rows::link_delivery(ctx.conn, &conflicting.row.id, &delivery)?;
    }
    Ok(())
}

/// Returns when each open request for a paper or for help was made during a visit. Canvassers see
/// only their own buildings.
pub(crate) fn pending_request_times(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
) -> Result<Vec<Timestamp>> {
    let outcomes = [Outcome::WantsPaper, Outcome::WantsHelp, Outcome::RequestFulfilled];
    let visits = rows::list_by_outcomes(ctx.conn, poll, &outcomes)?;
    let latest: BTreeMap<i64, Visit> = visits.into_iter().map(|row| (row.number, row)).collect();

    let mut request_times = Vec::new();
    for (number, visit) in latest {
        let is_fulfilled = match visit.outcome {
            Outcome::WantsPaper => paper::list_by_voter(ctx.conn, poll, number)?
                .iter()
                .any(|paper| paper.handed_at >= Some(visit.visited_at)),
            outcome => outcome == Outcome::RequestFulfilled,
        };
        if !is_fulfilled
            && voter::by_number(ctx.conn, poll, number)?
                .is_some_and(|voter| access.may_work_in(&voter.building))
        {
            request_times.push(visit.visited_at);
        }
    }

    Ok(request_times)
}
