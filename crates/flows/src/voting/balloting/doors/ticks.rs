//! Whoever minds a ballot box ticks the flats that use it (打勾), and staff enter those ticks.
//!
//! A tick is one person's word, so it never affects a ballot or the count. It only feeds the
//! [estimate](crate::voting::balloting::casting::estimate), and shows afterwards whose envelope is
//! missing. Ticks are not stored as visits, because the filed register of deliveries lists those,
//! and must not show who voted on paper.

use yepiao_election::disclosure::Addendum;
use yepiao_store::voting::box_tick::{self, Tick};
use yepiao_store::voting::{home, voter};

use crate::owners::rolls::unknown;
use crate::voting::balloting::casting::insight::Insight;
use crate::voting::balloting::doors::flats::{self, Flat};
use crate::voting::balloting::opening;
use crate::voting::balloting::paper::balance::{self, BoxState};
use crate::voting::balloting::paper::{closing, seals};
use crate::voting::convening::prelude::*;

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

/// Whether a tick was entered during voting, and voting has ended. A box can be opened before the
/// service is told, so whoever took an envelope out could otherwise remove its tick.
pub fn is_locked(poll: &Poll, entered_at: Timestamp) -> bool {
    poll.phase() > Phase::Open && poll.ends_at().is_some_and(|end| entered_at < end)
}

/// Returns the ticked voters for whom no envelope has been recorded.
pub(crate) fn find_unmatched(ctx: &mut Context<'_>, poll: &PollId) -> Result<HashSet<i64>> {
    Ok(home::list_ticked(ctx.conn, poll)?.into_iter().map(|voter| voter.number).collect())
}

/// Lists the main flat of each ticked voter for whom no envelope has been recorded.
pub fn list_unmatched_flats(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Vec<Flat>> {
    Insight::of(ctx, access, poll)?.check_sees_details()?;
    let unmatched = find_unmatched(ctx, &poll.row.id)?;
    if unmatched.is_empty() {
        return Ok(Vec::new());
    }

    let mut flats = flats::list(ctx, &poll.row.id)?;
    flats.retain(|flat| flat.is_main && unmatched.contains(&flat.number));
    Ok(flats)
}

/// The voters are not weighed, because one person could otherwise put a result in doubt.
pub(crate) fn list_addenda(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Addendum>> {
    let count = u32::try_from(find_unmatched(ctx, &poll.row.id)?.len())?;
    Ok(Vec::from_iter((count > 0).then_some(Addendum::TicksUnmatched { count })))
}

/// Changes to one stairwell's ticks. Each box has its own list, so other ticks stay as they are.
pub struct TickEntry {
    pub building: String,
    pub stair: String,
    /// The numbers of the voters to tick.
    pub tick: BTreeSet<i64>,
    pub untick: BTreeSet<i64>,
}

pub fn enter(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    entry: TickEntry,
) -> Result<()> {
    if find_stage(ctx, poll)? != TickStage::Entering {
        return Err(Refusal::TicksClosed.into());
    }
    access.check_building(&entry.building)?;
    polls::check_no_conflict(ctx, poll, &access.caller().account)?;
    Insight::of(ctx, access, poll)?.check_sees_details()?;
    let ticks = load_ticks(ctx, poll, &entry)?;

    let id = &poll.row.id;
    let mut entry_times = entry.untick.iter().filter_map(|number| ticks.get(number));
    if entry_times.any(|entered_at| is_locked(poll, *entered_at)) {
        return Err(Refusal::TickLocked.into());
    }

    let now = ctx.now;
    let removed: Vec<i64> =
        entry.untick.into_iter().filter(|number| ticks.contains_key(number)).collect();
    let new_numbers = entry.tick.into_iter().filter(|number| !ticks.contains_key(number));
    let added: Vec<Tick> =
        new_numbers.map(|number| Tick { poll_id: id.clone(), number, entered_at: now }).collect();
    box_tick::remove(ctx.conn, id, &removed)?;
    box_tick::add(ctx.conn, &added)?;

    // Auditors may not learn who voted on paper, so the log names only the withdrawn ticks.
    let details = [
        ("building", entry.building.as_str().into()),
        ("stair", entry.stair.as_str().into()),
        ("ticked", added.len().into()),
        ("unticked", removed.into()),
    ];
    audit::record_in_community(ctx, access, Action::TicksEntered, id, &details)
}

/// Returns when each of the entry's voters was ticked. Each must have a flat in its stairwell, and
/// be named only once.
fn load_ticks(
    ctx: &mut Context<'_>,
    poll: &Poll,
    entry: &TickEntry,
) -> Result<HashMap<i64, Timestamp>> {
    let id = &poll.row.id;
    let refuse = |field| Refusal::Field { field, reason: FieldError::Unknown };
    if !entry.untick.is_disjoint(&entry.tick) {
        return Err(refuse("untick").into());
    }

    let mut ticks = HashMap::new();
    for (field, numbers) in [("tick", &entry.tick), ("untick", &entry.untick)] {
        for &number in numbers {
            let voter = voter::by_number(ctx.conn, id, number)?.ok_or(refuse(field))?;
            let others: Vec<UnitAddress> =
                column::from_json("poll_voters.other_units", &voter.other_units)?;
            let mut units = others.into_iter().chain([opening::to_address(&voter)]);
            if !units.any(|unit| unit.building == entry.building && unit.stair == entry.stair) {
                return Err(refuse(field).into());
            }
            // Nobody could have been given this flat's ballot.
            if entry.tick.contains(&number) && unknown::LABELS.contains(&voter.masked_name.as_str())
            {
                return Err(Refusal::OwnerUnknown.into());
            }
            ticks.extend(box_tick::find(ctx.conn, id, number)?.map(|at| (number, at)));
        }
    }
    Ok(ticks)
}
