//! Estimates turnout while ballot boxes hold envelopes that nobody has recorded. The estimate is
//! the recorded turnout plus the [ticked](crate::voting::doors::ticks) voters who are not in it.

use std::collections::{BTreeSet, HashMap, HashSet};

use yepiao_election::weight::{Weight, checked_sum};
use yepiao_store::voting::box_tick;
use yepiao_store::voting::{paper, voter};
use yepiao_store::{Timestamp, text_enum};

use crate::voting::casting::turnout::{self, Turnout};
use crate::voting::doors::flats::Stairwell;
use crate::voting::doors::ticks::{self, Envelopes, TickStage};
use crate::voting::polls::Poll;
use crate::{Context, Result};

text_enum! {
    pub enum Coverage { Unknown, Partial, Complete }
}

impl Coverage {
    /// Decides what a figure is worth if the boxes could hold `unseen` more votes.
    fn judge(poll: &Poll, known: Turnout, unseen: u64, has_entries: bool) -> Self {
        let is_blind = poll.is_paper_only() && !has_entries;

        if unseen == 0 {
            Self::Complete
        } else if !known.has_quorum() && (is_blind || unseen > known.took_part.people) {
            Self::Unknown
        } else {
            Self::Partial
        }
    }
}

#[derive(Debug)]
pub struct Estimate {
    pub coverage: Coverage,
    /// The recorded turnout plus [`Self::in_boxes`].
    pub took_part: Weight,
    /// The stairwells that could have envelopes in a box, but whose ticks were never entered.
    pub awaited: BTreeSet<Stairwell>,
    /// The number of voters there who could have used a box.
    pub unseen: u64,
    /// The oldest of the stairwells' latest entries. Envelopes that came later may be left out.
    pub as_of: Option<Timestamp>,
    /// When a stairwell was last entered for the first time. Such an entry catches up on earlier
    /// days, so it says nothing about the pace of voting.
    pub caught_up_at: Option<Timestamp>,
    pub in_boxes: Vec<TickedVoter>,
}

/// A ticked voter who has neither a vote nor a recorded envelope.
#[derive(Debug)]
pub struct TickedVoter {
    pub number: i64,
    pub stairwell: Stairwell,
    pub weight: Weight,
    pub entered_at: Timestamp,
}

fn are_boxes_full(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    Ok(matches!(ticks::find_stage(ctx, poll)?, TickStage::Entering | TickStage::BoxesOpened))
}

/// Returns `None` if the recorded turnout is the real one, because no box can hold a further vote.
pub fn find(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Estimate>> {
    if !are_boxes_full(ctx, poll)? {
        return Ok(None);
    }

    let id = &poll.row.id;
    let ticks = ticks::load(ctx, id)?;
    let envelopes = Envelopes::load(ctx, id)?;
    let voted = turnout::voted_credentials(ctx, id)?;
    let mut turnout = turnout::total(ctx, id)?;

    let mut in_boxes = Vec::new();
    let mut unticked_by_stairwell: HashMap<Stairwell, u64> = HashMap::new();
    for voter in voter::summaries(ctx.conn, id, 0, i64::MAX)? {
        let number = voter.number;
        if envelopes.recorded.contains(&number)
            || voter.point.is_some_and(|point| voted.contains(&point))
        {
            continue;
        }

        let stairwell = (voter.building, voter.stair);
        if let Some(&entered_at) = ticks.get(&number) {
            let weight = Weight { people: 1, area: u64::try_from(voter.area)? };
            turnout.took_part = turnout::add_weight(turnout.took_part, weight)?;
            in_boxes.push(TickedVoter { number, stairwell, weight, entered_at });
        } else if envelopes.outstanding.contains(&number) {
            let count = unticked_by_stairwell.entry(stairwell).or_default();
            *count = count.saturating_add(1);
        }
    }
    if in_boxes.is_empty() && unticked_by_stairwell.is_empty() {
        return Ok(None);
    }

    let entries = box_tick::list_stairs(ctx.conn, id)?;
    let mut entry_times = Vec::new();
    for entry in &entries {
        // A stairwell in which everybody has voted cannot be out of date.
        if unticked_by_stairwell.remove(&(entry.building.clone(), entry.stair.clone())).is_some() {
            entry_times.push(entry.last_entered_at);
        }
    }

    let unseen = checked_sum(unticked_by_stairwell.values().copied())?;
    Ok(Some(Estimate {
        coverage: Coverage::judge(poll, turnout, unseen, !entries.is_empty()),
        took_part: turnout.took_part,
        awaited: unticked_by_stairwell.into_keys().collect(),
        unseen,
        as_of: entry_times.into_iter().min(),
        caught_up_at: entries.iter().map(|entry| entry.first_entered_at).max(),
        in_boxes,
    }))
}

/// Judges the recorded turnout alone, and returns `None` if it is the real one. The public gets no
/// estimate, because one staff member could tell owners that their votes are no longer needed.
pub fn judge_recorded(
    ctx: &mut Context<'_>,
    poll: &Poll,
    recorded: Turnout,
) -> Result<Option<Coverage>> {
    if !are_boxes_full(ctx, poll)? {
        return Ok(None);
    }

    let unseen = u64::try_from(paper::count_outstanding(ctx.conn, &poll.row.id)?)?;
    Ok((unseen > 0).then(|| Coverage::judge(poll, recorded, unseen, false)))
}

/// Returns the voters who need no further visit, or `None` if the poll has no closed boxes.
///
/// If owners can also vote online, this shows only the ticks, which staff know anyway. Whoever made
/// the credentials could otherwise vote for the owners who have not.
pub fn find_returned(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<HashSet<i64>>> {
    if ticks::find_stage(ctx, poll)? != TickStage::Entering {
        return Ok(None);
    }

    let id = &poll.row.id;
    if !poll.is_paper_only() {
        return Ok(Some(ticks::load(ctx, id)?.into_keys().collect()));
    }

    let voted = turnout::voted_credentials(ctx, id)?;
    let mut returned = ticks::find_unmatched(ctx, id)?;
    let voters = voter::credentials(ctx.conn, id)?.into_iter();
    returned.extend(voters.filter(|(point, _)| voted.contains(point)).map(|(_, number)| number));
    Ok(Some(returned))
}
