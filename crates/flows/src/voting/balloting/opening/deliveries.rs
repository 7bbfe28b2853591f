//! Delivery of slips (送达): who handed a slip to whom, how and when. These records decide who must
//! not confirm a voter's identity.
//!
//! Whoever delivers a slip may have read its credential, so they must not also confirm the voter
//! (protocol.md Part I section 11). Records are therefore never deleted. If a wrong record is
//! retracted, the slip counts as not delivered, but everybody named in the record still must not
//! confirm the voter. Otherwise somebody could retract their record just before confirming.

use yepiao_store::StoreError;
use yepiao_store::accounts::membership;
use yepiao_store::owners::message;
use yepiao_store::voting::slip::{self, Slip, ValidSlip};
use yepiao_store::voting::slip_delivery::{self as rows, Delivery, Retraction};
pub use yepiao_store::voting::slip_delivery::{CorrectionReason, DeliveryMethod};
use yepiao_store::voting::voter::{self, Voter, VoterSummary};

use crate::Permission;
use crate::accounts::roles;
use crate::voting::balloting::casting::requests::{self, RequestKind};
use crate::voting::balloting::opening::slips;
use crate::voting::convening::prelude::*;

/// How far the deliverer's clock may be ahead of the server's.
const MAX_CLOCK_SKEW: TimeDelta = TimeDelta::minutes(5);
/// Number of voters read in one batch.
const BATCH_SIZE: i64 = 1000;
/// Maximum number of records for one voter. There is a limit because identifying the voter reads
/// all of them in one request.
const MAX_RECORDS_PER_VOTER: usize = 50;
const MAX_VOTERS_PER_REQUEST: usize = 200;

/// A delivery to be recorded.
pub struct DeliveryReport {
    /// The slip's serial, as typed.
    pub serial: String,
    /// How the slip was delivered.
    pub method: DeliveryMethod,
    /// The time of delivery; `None` means now.
    pub at: Option<Timestamp>,
    /// The account of the person who delivered the slip; `None` means the caller.
    pub delivered_by: Option<AccountId>,
}

/// Records a delivery. Returns the record and the slip's voter.
pub fn record_delivery(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    report: DeliveryReport,
) -> Result<(Delivery, Voter)> {
    poll.check_uses_slips()?;
    check_delivery_phase(poll)?;

    let id = &poll.row.id;
    let slip = slips::load_by_serial(ctx, id, &report.serial)?;
    let voter = voter::get(ctx.conn, id, slip.number)?;
    access.check_building(&voter.building)?;

    let handed_by = find_deliverer(ctx, access, poll, report.delivered_by)?;
    let at = report.at.unwrap_or(ctx.now);
    if at < slip.issued_at || at > ctx.now + MAX_CLOCK_SKEW {
        return Err(Refusal::Field { field: "at", reason: FieldError::Unknown }.into());
    }

    Ok((save_delivery(ctx, access, slip, report.method, handed_by, at)?, voter))
}

/// Records that these voters have just received their slips. It skips those who have no printed slip
/// that is still to be delivered, so that a stale list records nothing twice.
pub fn record_for_voters(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    numbers: &[i64],
    method: DeliveryMethod,
    delivered_by: Option<AccountId>,
) -> Result<Vec<Delivery>> {
    poll.check_uses_slips()?;
    check_delivery_phase(poll)?;
    let refuse = |reason| Refusal::Field { field: "voters", reason };
    if numbers.is_empty() || numbers.len() > MAX_VOTERS_PER_REQUEST {
        return Err(
            refuse(if numbers.is_empty() { FieldError::Empty } else { FieldError::Large }).into()
        );
    }
    let handed_by = find_deliverer(ctx, access, poll, delivered_by)?;

    let mut recorded = Vec::new();
    for &number in numbers {
        let summary =
            find_by_voter(ctx, access, poll, number)?.ok_or(refuse(FieldError::Unknown))?;
        let mut slips = slip::list_by_voter(ctx.conn, &poll.row.id, number)?.into_iter();
        if summary.state == State::Waiting
            && let Some(slip) = slips.find(|slip| slip.void_at.is_none())
        {
            recorded.push(save_delivery(ctx, access, slip, method, handed_by.clone(), ctx.now)?);
        }
    }
    Ok(recorded)
}

/// Checks the caller and the person who made a delivery, who is the caller by default.
fn find_deliverer(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    named: Option<AccountId>,
) -> Result<AccountId> {
    let caller = &access.caller().account;
    polls::check_no_conflict(ctx, poll, caller)?;

    let deliverer = named.unwrap_or_else(|| caller.clone());
    if deliverer != *caller {
        let held = membership::list_in_community(ctx.conn, access.community(), &deliverer)?;
        if !held.iter().any(|row| roles::has_permission(row.role, Permission::DeliverSlips)) {
            return Err(Refusal::Field { field: "by", reason: FieldError::Unknown }.into());
        }
        polls::check_no_conflict(ctx, poll, &deliverer)?;
    }
    Ok(deliverer)
}

/// Stores the delivery of a slip. The caller must already have checked the poll's state, the people
/// involved and the time.
pub(crate) fn save_delivery(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    slip: Slip,
    method: DeliveryMethod,
    handed_by: AccountId,
    at: Timestamp,
) -> Result<Delivery> {
    let id = &slip.poll_id;
    let caller_id = &access.caller().account;
    // A delivery made before the slip was voided can still be recorded, because the record shows
    // who has handled the slip.
    if slip.void_at.is_some_and(|void_at| at >= void_at) {
        return Err(Refusal::SlipVoid.into());
    }
    if rows::list_by_voter(ctx.conn, id, slip.number)?.len() >= MAX_RECORDS_PER_VOTER {
        return Err(Refusal::DeliveriesFull.into());
    }

    let row = Delivery {
        id: ctx.new_id(),
        poll_id: id.to_owned(),
        number: slip.number,
        slip_id: slip.id,
        how: method,
        handed_by,
        handed_at: at,
        recorded_by: caller_id.clone(),
        recorded_at: ctx.now,
    };
    rows::add(ctx.conn, &row)?;
    if slip.void_at.is_none() {
        requests::close_after_visit(ctx, id, slip.number, RequestKind::Slip, at)?;
    }

    let details = [
        ("voter", row.number.into()),
        ("delivery", row.id.as_str().into()),
        ("how", row.how.as_str().into()),
        ("by", row.handed_by.as_str().into()),
    ];
    audit::record_in_community(ctx, access, Action::SlipDelivered, id, &details)?;
    Ok(row)
}

/// Marks a delivery record as wrong, without deleting it. Only the chair and the people who made or
/// recorded the delivery may do this. Returns the voter's number.
pub(crate) fn retract(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    delivery: &DeliveryId,
    reason: CorrectionReason,
) -> Result<i64> {
    check_delivery_phase(poll)?;
    let id = &poll.row.id;
    let row = rows::by_id(ctx.conn, id, delivery)?.ok_or(Error::NotFound)?;
    let voter = voter::get(ctx.conn, id, row.number)?;
    access.check_building(&voter.building)?;

    let caller_id = &access.caller().account;
    if *caller_id != row.handed_by
        && *caller_id != row.recorded_by
        && !access.has_permission(Permission::Conduct)
    {
        return Err(Refusal::Forbidden.into());
    }

    let retraction = Retraction {
        delivery_id: row.id,
        poll_id: row.poll_id,
        because: reason,
        recorded_by: caller_id.clone(),
        recorded_at: ctx.now,
    };
    rows::retract(ctx.conn, &retraction).map_err(|error| match error {
        StoreError::Duplicate => Error::Refused(Refusal::DeliveryTakenBack),
        other => other.into(),
    })?;
    requests::reopen(ctx, id, row.number, RequestKind::Slip, row.recorded_at)?;

    let details = [
        ("voter", row.number.into()),
        ("delivery", delivery.as_str().into()),
        ("because", reason.as_str().into()),
    ];
    audit::record_in_community(ctx, access, Action::SlipDeliveryTakenBack, id, &details)?;
    Ok(row.number)
}

/// Checks that deliveries can be recorded now. This is allowed from the announcement until the
/// result is counted, because canvassers often keep lists on paper and enter them later.
pub(crate) fn check_delivery_phase(poll: &Poll) -> Result<()> {
    poll.check_phase(Phase::Announced..=Phase::Closed)
}

/// The slips and delivery records of a range of voters.
struct SlipBatch {
    /// Valid slips by voter.
    valid_slips: HashMap<i64, ValidSlip>,
    /// Ids of the failed SMS messages that contained a slip's serial ([`super::remote`]).
    failed_message_ids: HashSet<MessageId>,
    /// Delivery records by voter, oldest first.
    records: HashMap<i64, Vec<Delivery>>,
    /// The reason for each retracted record, by record id.
    retraction_reasons: HashMap<DeliveryId, CorrectionReason>,
}

impl SlipBatch {
    /// Reads the slips of a range of voter numbers.
    fn load(ctx: &mut Context<'_>, poll: &PollId, from: i64, to: i64) -> Result<Self> {
        let slips = slip::list_valid_in_range(ctx.conn, poll, from, to)?;
        let messages: Vec<&MessageId> =
            slips.iter().filter_map(|slip| slip.message.as_ref()).collect();
        let failed_message_ids = message::failed_ids(ctx.conn, &messages)?.into_iter().collect();
        let valid = slips.into_iter().map(|slip| (slip.number, slip)).collect();

        let rows = rows::list_in_range(ctx.conn, poll, from, to)?;
        let ids: Vec<&DeliveryId> = rows.iter().map(|row| &row.id).collect();
        let retraction_reasons = rows::retractions(ctx.conn, &ids)?
            .into_iter()
            .map(|row| (row.delivery_id, row.because))
            .collect();

        let mut records: HashMap<i64, Vec<Delivery>> = HashMap::new();
        for row in rows {
            records.entry(row.number).or_default().push(row);
        }
        Ok(Self { valid_slips: valid, failed_message_ids, records, retraction_reasons })
    }

    /// The state of a voter's slip. The delivery method comes from the latest record that was not
    /// retracted. [`unreached`](yepiao_store::voting::unreached) counts by the same rule.
    fn state(&self, number: i64) -> State {
        let Some(slip) = self.valid_slips.get(&number) else { return State::Void };
        let mut records = self.records.get(&number).into_iter().flatten().rev();
        if let Some(row) = records
            .find(|row| row.slip_id == slip.id && !self.retraction_reasons.contains_key(&row.id))
        {
            return State::HandedOver(row.how);
        }

        let sms_failed =
            slip.message.as_ref().is_some_and(|message| self.failed_message_ids.contains(message));
        match (&slip.sent, sms_failed) {
            (None, _) => State::Waiting,
            (Some(_), false) => State::Sent,
            (Some(_), true) => State::NotSent,
        }
    }

    /// Builds a voter's summary, with the state of their slip and all delivery records.
    fn summary(&mut self, voter: VoterSummary) -> SlipSummary {
        let state = self.state(voter.number);
        let valid_slip_id = self.valid_slips.get(&voter.number).map(|slip| &slip.id);
        let records =
            self.records.remove(&voter.number).unwrap_or_default().into_iter().map(|record| {
                DeliveryRecord {
                    is_for_valid_slip: valid_slip_id == Some(&record.slip_id),
                    retraction_reason: self.retraction_reasons.get(&record.id).copied(),
                    row: record,
                }
            });

        let VoterSummary { number, area, building, stair, room, masked_name: name, .. } = voter;
        let unit = UnitAddress { building, stair, room };
        SlipSummary { number, area, unit, name, state, records: records.collect() }
    }
}

/// The number of voters in one stairwell, grouped by the state of their slip.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct StairCounts {
    /// The number of voters who received their slip in person.
    pub in_person: u64,
    /// The number of voters whose slip was delivered to a member of their household.
    pub household: u64,
    /// The number of voters whose slip was put into their letterbox.
    pub letterbox: u64,
    /// The number of voters whose slip was sent by post.
    pub post: u64,
    /// The number of voters whose slip was sent by SMS.
    pub sent: u64,
    /// The number of voters who have no slip because their SMS could not be sent.
    pub send_failed: u64,
    /// The number of voters whose slip has not been delivered yet.
    pub waiting: u64,
    /// The number of voters whose slip was voided and not replaced.
    pub voided: u64,
}

/// Counts slips by state for each building and stairwell. A canvasser sees only their assigned
/// buildings.
pub fn count_slips_by_stairwell(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<BTreeMap<(String, String), StairCounts>> {
    let id = &poll.row.id;
    voter::find_voter_list(ctx.conn, id)?.ok_or(Refusal::VotersNotFrozen)?;

    let mut stairs: BTreeMap<(String, String), StairCounts> = BTreeMap::new();
    let mut after = 0;
    loop {
        let voters = voter::summaries(ctx.conn, id, after, BATCH_SIZE)?;
        let (Some(first), Some(last)) = (voters.first(), voters.last()) else { return Ok(stairs) };
        let batch = SlipBatch::load(ctx, id, first.number, last.number)?;
        after = last.number;

        for voter in voters.into_iter().filter(|voter| access.may_work_in(&voter.building)) {
            let stair = stairs.entry((voter.building, voter.stair)).or_default();
            let counter = match batch.state(voter.number) {
                State::HandedOver(DeliveryMethod::InPerson) => &mut stair.in_person,
                State::HandedOver(DeliveryMethod::Household) => &mut stair.household,
                State::HandedOver(DeliveryMethod::Letterbox) => &mut stair.letterbox,
                State::HandedOver(DeliveryMethod::Post) => &mut stair.post,
                State::Sent => &mut stair.sent,
                State::NotSent => &mut stair.send_failed,
                State::Waiting => &mut stair.waiting,
                State::Void => &mut stair.voided,
            };
            *counter = counter.saturating_add(1);
        }
    }
}

/// A delivery record as it is shown in the list of slips.
pub struct DeliveryRecord {
    /// The stored row.
    pub row: Delivery,
    /// Whether the record refers to the voter's valid slip.
    pub is_for_valid_slip: bool,
    /// Why the record was retracted, if it was.
    pub retraction_reason: Option<CorrectionReason>,
}

/// The state of a voter's slip.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, strum::IntoStaticStr, strum::VariantNames,
)]
#[serde(into = "&str")]
#[strum(serialize_all = "snake_case")]
pub enum State {
    /// The slip was delivered by this method.
    HandedOver(DeliveryMethod),
    /// The slip was sent by SMS.
    Sent,
    /// The SMS could not be sent. The chair must send another one or have a slip printed.
    NotSent,
    /// The slip is valid and has not been delivered yet.
    Waiting,
    /// The slip was voided and not replaced.
    Void,
}

impl State {
    /// Whether the voter has no slip that they can use.
    pub(crate) const fn needs_delivery(self) -> bool {
        matches!(self, Self::Waiting | Self::NotSent | Self::Void)
    }
}

/// A voter with the state of their slip.
pub struct SlipSummary {
    /// The voter's number.
    pub number: i64,
    /// Area in 0.01 m².
    pub area: i64,
    /// The address to which the slip is delivered.
    pub unit: UnitAddress,
    /// The masked name: `王**`.
    pub name: String,
    pub state: State,
    /// All delivery records, oldest first.
    pub records: Vec<DeliveryRecord>,
}

impl SlipSummary {
    /// The delivery record that applies to the voter's valid slip.
    pub fn delivery(&self) -> Option<&DeliveryRecord> {
        self.records
            .iter()
            .rfind(|record| record.is_for_valid_slip && record.retraction_reason.is_none())
    }
}

#[derive(Debug, Clone, Copy, Default)]
pub struct Filter<'a> {
    /// Selects only the voters in this building. Any spelling of its name is accepted.
    pub building: Option<&'a str>,
    /// Selects only the voters in this stairwell of that building.
    pub stair: Option<&'a str>,
}

/// Returns a voter's slip with its delivery records. Returns `None` if the caller is a canvasser
/// for other buildings.
pub(crate) fn find_by_voter(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    number: i64,
) -> Result<Option<SlipSummary>> {
    let id = &poll.row.id;
    voter::find_voter_list(ctx.conn, id)?.ok_or(Refusal::VotersNotFrozen)?;
    let voter = voter::summaries(ctx.conn, id, number.saturating_sub(1), 1)?.pop();
    let Some(voter) =
        voter.filter(|voter| voter.number == number && access.may_work_in(&voter.building))
    else {
        return Ok(None);
    };

    let mut batch = SlipBatch::load(ctx, id, number, number)?;
    Ok(Some(batch.summary(voter)))
}

/// Returns a page of voters with their slips and delivery records, in the order of the roll,
/// starting after the given voter number. A canvasser sees only their assigned buildings.
pub(crate) fn list(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    filter: Filter<'_>,
    after: i64,
    limit: i64,
) -> Result<Vec<SlipSummary>> {
    let id = &poll.row.id;
    voter::find_voter_list(ctx.conn, id)?.ok_or(Refusal::VotersNotFrozen)?;

    let voters = match (filter.building, access.allowed_buildings()) {
        (None, None) => voter::summaries(ctx.conn, id, after, limit)?,
        (None, Some(buildings)) => {
            voter::summaries_in(ctx.conn, id, buildings, None, after, limit)?
        }
        (Some(building), _) => {
            let stair = filter.stair.unwrap_or_default().to_owned();
            let typed = UnitAddress { building: building.to_owned(), stair, room: String::new() };
            let address = rolls::normalize_address(ctx, access.community(), &typed)?;
            if !access.may_work_in(&address.building) {
                return Ok(Vec::new());
            }
            let stair = filter.stair.map(|_| address.stair.as_str());
            let buildings = std::slice::from_ref(&address.building);
            voter::summaries_in(ctx.conn, id, buildings, stair, after, limit)?
        }
    };

    let (Some(first), Some(last)) = (voters.first(), voters.last()) else { return Ok(Vec::new()) };
    let mut batch = SlipBatch::load(ctx, id, first.number, last.number)?;
    Ok(voters.into_iter().map(|voter| batch.summary(voter)).collect())
}
