//! Turnout: how many people took part, and with how much area. The total is public if the rule set
//! allows it. Staff who go from door to door can see it by building and stairwell. It never
//! includes the voters' choices, which the service cannot know.

use yepiao_election::log::leaf::{Entry, Leaf};
use yepiao_election::outcome::least_participation;
use yepiao_election::rules::{LiveTurnout, RuleSet};
use yepiao_store::voting::log::{self, TurnoutRow};
use yepiao_store::voting::{home, voter};

use crate::voting::balloting::casting::estimate::{self, Estimate};
use crate::voting::balloting::casting::insight::Insight;
use crate::voting::balloting::casting::{CastingPoll, load_opened_poll};
use crate::voting::balloting::doors::flats::Stairwell;
use crate::voting::convening::prelude::*;

/// Number of leaves or voters read per query.
const BATCH_SIZE: i64 = 2000;
/// The public turnout's area moves in steps of a twentieth of the roll.
const AREA_STEPS: u64 = 20;

/// The turnout by number of people and by area (in 0.01 m²).
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Turnout {
    /// The total weight of the voters who have a valid electronic or paper ballot.
    pub took_part: Weight,
    /// The total weight of all eligible voters.
    pub entitled: Weight,
}

/// Turnout of one stairwell, for staff who go from door to door.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct StairTurnout {
    pub turnout: Turnout,
    /// The number of voters in this stairwell who were handed a valid slip or a paper ballot.
    pub delivered_count: u64,
    /// The turnout including the boxes, if the poll has an estimate.
    pub estimated: Option<Weight>,
}

impl Turnout {
    pub(crate) fn from_row(row: &TurnoutRow) -> Result<Self> {
        let entitled = row.entitled_people.zip(row.entitled_area);
        let (people, area) = entitled.or_inconsistent(&row.poll_id, "has no voter list")?;

        Ok(Self { took_part: to_weight(row.people, row.area)?, entitled: to_weight(people, area)? })
    }

    pub fn has_quorum(self) -> bool {
        least_participation(self.entitled).within(self.took_part)
    }

    /// Rounds the participants' area down to 5% of the roll. Each increase of the exact area would
    /// identify a flat, and so link it to the ballot that was logged at that time.
    #[must_use]
    pub fn with_rounded_area(self) -> Self {
        let Self { took_part, entitled } = self;
        let steps = took_part.area.saturating_mul(AREA_STEPS).checked_div(entitled.area);
        let area = steps.unwrap_or(0).saturating_mul(entitled.area).div_ceil(AREA_STEPS);
        Self { took_part: Weight { area, ..took_part }, entitled }
    }

    /// Like [`Self::with_rounded_area`], but an area that has reached the quorum stays there.
    pub(crate) fn blurred(self) -> Self {
        let needed = least_participation(self.entitled).area;
        let mut rounded = self.with_rounded_area();
        if self.took_part.area >= needed {
            rounded.took_part.area = rounded.took_part.area.max(needed);
        }
        rounded
    }
}

pub(super) fn to_weight(people: i64, area: i64) -> Result<Weight> {
    Ok(Weight { people: u64::try_from(people)?, area: u64::try_from(area)? })
}

pub(super) fn add_weight(sum: Weight, weight: Weight) -> Result<Weight> {
    Ok(sum.plus(weight).ok_or(InternalError::Bug("the turnout exceeds the maximum weight"))?)
}

/// Credentials of the voters who took part.
pub(crate) fn voted_credentials(ctx: &mut Context<'_>, poll: &PollId) -> Result<HashSet<String>> {
    Ok(log::voted_credentials(ctx.conn, poll)?.into_iter().collect())
}

pub(super) fn is_public_during_voting(rules: &RuleSet) -> bool {
    rules.rules().live_turnout.value != LiveTurnout::Nothing
}

/// Returns the turnout of the whole poll, or `None` if the rule set hides it until voting has
/// ended.
pub fn public_turnout(
    ctx: &mut Context<'_>,
    poll: &CastingPoll,
    has_ended: bool,
) -> Result<Option<Turnout>> {
    if !is_public_during_voting(&poll.rules) && !has_ended {
        return Ok(None);
    }
    Ok(Some(total(ctx, poll.poll_id())?))
}

/// Returns the turnout of the whole poll, for staff. It reads two stored totals. The total of all
/// voters is saved when the list is frozen, and the total of participants is updated by the log
/// writer.
pub fn total(ctx: &mut Context<'_>, poll: &PollId) -> Result<Turnout> {
    let list = voter::get_voter_list(ctx.conn, poll)?;
    let (people, area) = log::turnout(ctx.conn, poll)?.or_inconsistent(poll, "has no log")?;
    Ok(Turnout {
        took_part: to_weight(people, area)?,
        entitled: to_weight(list.people, list.area)?,
    })
}

/// Returns the whole poll's turnout and estimate. Only those who may see every home get the exact
/// areas, because each increase would identify a flat.
pub fn total_for(
    ctx: &mut Context<'_>,
    poll: &Poll,
    insight: Insight,
) -> Result<(Turnout, Option<Estimate>)> {
    let recorded = total(ctx, &poll.row.id)?;
    let estimate = estimate::find(ctx, poll, recorded)?;
    if insight == Insight::AllHomes {
        return Ok((recorded, estimate));
    }

    let blur = |took_part| Turnout { took_part, ..recorded }.blurred().took_part;
    let estimate = estimate.map(|one| Estimate { took_part: blur(one.took_part), ..one });
    Ok((recorded.blurred(), estimate))
}

/// Returns the turnout by building and stairwell, with the whole poll's estimate. A canvasser sees
/// only their assigned buildings.
pub fn by_stair(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
) -> Result<(BTreeMap<Stairwell, StairTurnout>, Option<Estimate>)> {
    let opened = load_opened_poll(ctx, access, poll)?;
    let insight = Insight::of(ctx, access, &opened)?;
    insight.check_sees_details()?;
    let (_, estimate) = total_for(ctx, &opened, insight)?;

    let mut stairs: BTreeMap<Stairwell, StairTurnout> = BTreeMap::new();
    for group in home::group_by_stairwell(ctx.conn, poll)? {
        if !access.may_work_in(&group.building) {
            continue;
        }

        let weight = to_weight(group.people, group.area)?;
        let add_if = |sum, applies| if applies { add_weight(sum, weight) } else { Ok(sum) };
        let stair = stairs.entry((group.building, group.stair)).or_default();
        stair.turnout.entitled = add_weight(stair.turnout.entitled, weight)?;
        stair.turnout.took_part = add_if(stair.turnout.took_part, group.has_voted)?;
        if estimate.is_some() {
            let sum = stair.estimated.unwrap_or_default();
            stair.estimated = Some(add_if(sum, group.has_voted || group.is_ticked)?);
        }
        if group.is_delivered {
            stair.delivered_count = stair.delivered_count.saturating_add(weight.people);
        }
    }
    Ok((stairs, estimate))
}

/// The cumulative turnout for each day.
pub struct DailyTurnout {
    /// One entry for each day of the voting so far.
    pub days: Vec<DayTurnout>,
    /// The total weight of all eligible voters.
    pub entitled: Weight,
}

pub struct DayTurnout {
    pub day: Date,
    /// The total weight of the voters who had voted by the end of the day.
    pub took_part: Weight,
    /// The same, plus the ticks that had been entered by then, if the poll has an estimate.
    pub estimated: Option<Weight>,
}

/// Returns the turnout per day (in the community's time zone) until today or the end of voting. A
/// voter is counted from their first vote that is not void. Envelopes entered after the end count
/// for the last day. A canvasser sees only their buildings.
pub fn daily_turnout(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
) -> Result<DailyTurnout> {
    let opened = load_opened_poll(ctx, access, poll)?;
    Insight::of(ctx, access, &opened)?.check_sees_details()?;
    let (_, estimate) = total_for(ctx, &opened, Insight::AllHomes)?;
    let community = communities::get(ctx, access)?;
    let local_date = |time| communities::local_date(&community, time);

    let log_row = log::get(ctx.conn, poll)?;
    let first_day = local_date(leaf_time(&crate::voting::convening::log::leaf(ctx, poll, 0)?)?)?;
    let last_day = local_date(log_row.closed_at.unwrap_or(ctx.now))?.max(first_day);
    let vote_times = first_vote_times(ctx, poll, log_row.size)?;

    let mut entitled = Weight::ZERO;
    let mut added_by_day = HashMap::<Date, Weight>::new();
    let mut after = 0;
    loop {
        let voters = voter::summaries(ctx.conn, poll, after, BATCH_SIZE)?;
        let Some(last_voter) = voters.last() else { break };
        after = last_voter.number;
        for voter in voters.into_iter().filter(|voter| access.may_work_in(&voter.building)) {
            let weight = to_weight(1, voter.area)?;
            entitled = add_weight(entitled, weight)?;
            if let Some(time) = voter.point.and_then(|point| vote_times.get(&point)) {
                let day = local_date(*time)?.clamp(first_day, last_day);
                let sum = added_by_day.entry(day).or_default();
                *sum = add_weight(*sum, weight)?;
            }
        }
    }

    let mut ticked_by_day = HashMap::<Date, Weight>::new();
    let ticked_voters =
        if estimate.is_some() { home::list_ticked(ctx.conn, poll)? } else { Vec::new() };
    for voter in ticked_voters {
        if !voter.has_voted && access.may_work_in(&voter.building) {
            let day = local_date(voter.entered_at)?.clamp(first_day, last_day);
            let sum = ticked_by_day.entry(day).or_default();
            *sum = add_weight(*sum, to_weight(1, voter.area)?)?;
        }
    }

    let mut days = Vec::new();
    let mut took_part = Weight::ZERO;
    let mut ticked = Weight::ZERO;
    for day in std::iter::successors(Some(first_day), |day| day.tomorrow().ok())
        .take_while(|day| *day <= last_day)
    {
        took_part = add_weight(took_part, added_by_day.remove(&day).unwrap_or_default())?;
        ticked = add_weight(ticked, ticked_by_day.remove(&day).unwrap_or_default())?;

        let estimated = estimate.is_some().then_some(add_weight(took_part, ticked)?);
        days.push(DayTurnout { day, took_part, estimated });
    }

    Ok(DailyTurnout { days, entitled })
}

fn leaf_time(leaf: &Leaf) -> Result<Timestamp, InternalError> {
    Ok(Timestamp::try_from(leaf.time)?)
}

/// Maps each credential to the time of its first vote that was not voided. Reads the first `size`
/// leaves of the log.
fn first_vote_times(
    ctx: &mut Context<'_>,
    poll: &PollId,
    size: i64,
) -> Result<HashMap<String, Timestamp>> {
    let mut votes = BTreeMap::new();
    let mut from = 0;
    while from < size {
        let to = from.saturating_add(BATCH_SIZE).min(size);
        for row in log::leaves(ctx.conn, poll, from..to)? {
            let leaf = Leaf::parse(row.leaf.as_bytes()).or_corrupt("log_leaves.leaf")?;
            let time = leaf_time(&leaf)?;
            match leaf.entry {
                Entry::Ballot { credential, .. } | Entry::Paper { credential } => {
                    votes.insert(leaf.index, (credential, time))
                }
                Entry::Void { voided, .. } => votes.remove(&voided),
                _ => None,
            };
        }
        from = to;
    }

    // Iterate in reverse, so that a credential's earliest vote is inserted last and stays in the
    // map.
    Ok(votes.into_values().rev().map(|(credential, time)| (credential.to_string(), time)).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn round(area: u64, entitled: u64) -> u64 {
        let turnout = Turnout {
            took_part: Weight { people: 1, area },
            entitled: Weight { people: 9, area: entitled },
        };
        turnout.with_rounded_area().took_part.area
    }

    #[test]
    fn rounds_the_area_down_to_a_twentieth_of_the_roll() {
        let rounded = [0, 99, 100, 199, 1999, 2000].map(|area| round(area, 2000));
        assert_eq!(rounded, [0, 0, 100, 100, 1900, 2000]);
        assert_eq!(round(0, 0), 0);
    }

    #[test]
    fn a_rounded_area_is_a_lower_bound_with_only_twenty_one_values() {
        let entitled = 1237;
        let mut values: Vec<u64> = (0..=entitled).map(|area| round(area, entitled)).collect();
        assert!((0..).zip(&values).all(|(area, rounded)| *rounded <= area));

        values.dedup();
        assert_eq!(values.len(), 21);
    }
}
