//! Whoever minds a ballot box ticks the flats that use it (打勾), and staff enter those ticks.
//!
//! A tick is one person's word, so it never affects a ballot or the count. It only feeds the
//! [estimate](crate::voting::casting::estimate), and shows afterwards whose envelope is missing.
//! Ticks are not stored as visits, because the filed register of deliveries lists those, and must
//! not show who voted on paper.

use std::collections::{BTreeSet, HashMap, HashSet};

use yepiao_assembly::course::Phase;
use yepiao_election::disclosure::Addendum;
use yepiao_store::ids::PollId;
use yepiao_store::voting::box_tick::{self, Tick, TickedStair};
use yepiao_store::voting::paper;
use yepiao_store::{Timestamp, text_enum};

use crate::accounts::audit::{self, Action};
use crate::voting::disclosure::Scales;
use crate::voting::doors::flats::{self, Flat};
use crate::voting::paper::balance::{self, BoxState};
use crate::voting::paper::{closing, seals};
use crate::voting::polls::{self, LockedPoll, Poll};
use crate::{CommunityAccess, Context, Error, FieldError, Refusal, Result};

text_enum! {
    pub enum TickStage { NoBoxes, BeforeVoting, Entering, BoxesOpened, BoxesEmptied }
}

/// Returns how far the poll's boxes have got. Ticks can change only while they are closed.
pub fn find_stage(ctx: &mut Context<'_>, poll: &Poll) -> Result<TickStage> {
    if !seals::uses_ballot_boxes(ctx, poll)? {
        return Ok(TickStage::NoBoxes);
    }
    if poll.phase() < Phase::Open {
        return Ok(TickStage::BeforeVoting);
    }
    if poll.phase() == Phase::Open {
        return Ok(TickStage::Entering);
    }
    if closing::envelope_deadline(ctx, poll)?.is_none() {
        return Ok(TickStage::BoxesEmptied);
    }

    let boxes = balance::list(ctx, poll)?;
    Ok(if boxes.iter().all(|one| one.ballot_box.latest().is_none()) {
        TickStage::Entering
    } else if boxes.iter().all(|one| one.state() == BoxState::Balanced) {
        TickStage::BoxesEmptied
    } else {
        TickStage::BoxesOpened
    })
}

/// Maps each ticked voter's number to the time at which the tick was entered.
pub fn load(ctx: &mut Context<'_>, poll: &PollId) -> Result<HashMap<i64, Timestamp>> {
    Ok(box_tick::list(ctx.conn, poll)?.into_iter().collect())
}

/// Whether a tick was entered during voting, and voting has ended. A box can be opened before the
/// service is told, so whoever took an envelope out could otherwise remove its tick.
pub fn is_locked(poll: &Poll, entered_at: Timestamp) -> bool {
    poll.phase() > Phase::Open && poll.ends_at().is_some_and(|end| entered_at < end)
}

/// The voters who were issued a paper ballot, by whether its envelope has been recorded.
pub(crate) struct Envelopes {
    pub(crate) outstanding: HashSet<i64>,
    /// This includes rejected envelopes, unless the voter was issued another ballot afterwards.
    pub(crate) recorded: HashSet<i64>,
}

impl Envelopes {
    pub(crate) fn load(ctx: &mut Context<'_>, poll: &PollId) -> Result<Self> {
        let mut latest: HashMap<i64, (Option<Timestamp>, Option<Timestamp>)> = HashMap::new();
        for (number, issued_at, returned_at) in paper::list_times(ctx.conn, poll)? {
            let (last_issue, last_return) = latest.entry(number).or_default();
            *last_issue = issued_at.max(*last_issue);
            *last_return = returned_at.max(*last_return);
        }

        let mut envelopes = Self { outstanding: HashSet::new(), recorded: HashSet::new() };
        for (number, (last_issue, last_return)) in latest {
            if last_return.is_some() && last_return >= last_issue {
                envelopes.recorded.insert(number);
            } else {
                envelopes.outstanding.insert(number);
            }
        }
        Ok(envelopes)
    }
}

/// Returns the ticked voters for whom no envelope has been recorded.
pub(crate) fn find_unmatched(ctx: &mut Context<'_>, poll: &PollId) -> Result<HashSet<i64>> {
    let mut ticked: HashSet<i64> = load(ctx, poll)?.into_keys().collect();
    if !ticked.is_empty() {
        let recorded = Envelopes::load(ctx, poll)?.recorded;
        ticked.retain(|number| !recorded.contains(number));
    }
    Ok(ticked)
}

/// Lists the main flat of each ticked voter for whom no envelope has been recorded.
pub fn list_unmatched_flats(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Flat>> {
    let unmatched = find_unmatched(ctx, &poll.row.id)?;
    if unmatched.is_empty() {
        return Ok(Vec::new());
    }

    let mut flats = flats::list(ctx, &poll.row.id)?;
    flats.retain(|flat| flat.is_main && unmatched.contains(&flat.number));
    Ok(flats)
}

/// The voters are not weighed, because one person could otherwise put a result in doubt.
pub(crate) fn list_addenda(
    ctx: &mut Context<'_>,
    poll: &Poll,
    _: &mut Scales,
) -> Result<Vec<Addendum>> {
    let count = u32::try_from(find_unmatched(ctx, &poll.row.id)?.len())?;
    Ok(Vec::from_iter((count > 0).then_some(Addendum::TicksUnmatched { count })))
}

pub fn list_entered_stairs(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<TickedStair>> {
    Ok(box_tick::list_stairs(ctx.conn, &poll.row.id)?)
}

/// Changes to one stairwell's ticks. Each box has its own list, so other ticks stay as they are.
pub struct TickEntry {
    pub building: String,
    pub stair: String,
    /// The numbers of the voters to tick.
    pub tick: BTreeSet<i64>,
    pub untick: BTreeSet<i64>,
}

/// Applies the changes and marks the stairwell as entered.
pub fn enter(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    entry: TickEntry,
) -> Result<()> {
    if find_stage(ctx, poll)? != TickStage::Entering {
        return Err(Refusal::TicksClosed.into());
    }
    if !access.may_work_in(&entry.building) {
        return Err(Refusal::OtherBuilding.into());
    }
    polls::check_no_conflict(ctx, poll, &access.caller().account)?;
    check_voters(ctx, poll, &entry)?;

    let id = &poll.row.id;
    let ticks = load(ctx, id)?;
    let mut entry_times = entry.untick.iter().filter_map(|number| ticks.get(number));
    if entry_times.any(|entered_at| is_locked(poll, *entered_at)) {
        return Err(Refusal::TickLocked.into());
    }

    let now = ctx.now;
    let removed: Vec<i64> =
        entry.untick.into_iter().filter(|number| ticks.contains_key(number)).collect();
    let added: Vec<Tick> = entry
        .tick
        .into_iter()
        .filter(|number| !ticks.contains_key(number))
        .map(|number| Tick { poll_id: id.clone(), number, entered_at: now })
        .collect();
    box_tick::remove(ctx.conn, id, &removed)?;
    box_tick::add(ctx.conn, &added)?;

    // Auditors may not learn who voted on paper, so the log names only the withdrawn ticks.
    let details = [
        ("building", entry.building.as_str().into()),
        ("stair", entry.stair.as_str().into()),
        ("ticked", added.len().into()),
        ("unticked", removed.into()),
    ];
    audit::record_in_community(ctx, access, Action::TicksEntered, id, &details)?;

    let stair = TickedStair {
        poll_id: id.clone(),
        building: entry.building,
        stair: entry.stair,
        first_entered_at: now,
        last_entered_at: now,
    };
    Ok(box_tick::save_stair(ctx.conn, &stair)?)
}

/// Checks that every voter in the entry has a flat in its stairwell, and is named only once.
fn check_voters(ctx: &mut Context<'_>, poll: &Poll, entry: &TickEntry) -> Result<()> {
    let voters: BTreeSet<i64> = flats::list(ctx, &poll.row.id)?
        .into_iter()
        .filter(|flat| flat.unit.building == entry.building && flat.unit.stair == entry.stair)
        .map(|flat| flat.number)
        .collect();
    if voters.is_empty() {
        return Err(Error::NotFound);
    }

    let refuse = |field| Err(Refusal::Field { field, reason: FieldError::Unknown }.into());
    if !entry.tick.is_subset(&voters) {
        return refuse("tick");
    }
    if !entry.untick.is_subset(&voters) || !entry.untick.is_disjoint(&entry.tick) {
        return refuse("untick");
    }
    Ok(())
}
