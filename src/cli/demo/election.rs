//! Takes the neighbouring community's election from the visitor's nomination to the day on which
//! the visitor votes. Every step can be repeated, so an interrupted attempt can be resumed.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;
use yepiao_api::state::clock::parse_rfc3339;
use yepiao_api::state::shortcut::{SkipRequest, SkipTarget};
use yepiao_assembly::course::Phase;
use yepiao_election::time::HOUR_MS;

use super::folder::Neighbour;
use super::people::{list, text};
use super::skip::{Skip, UNTIL_MORNING_MS};
use super::stage::Stage;
use super::voting::{self, Slip};
use super::{deliveries, neighbour, paperwork, timeline};
use crate::cli::{CommandError, random};

/// The percentage of owners who support each winner, starting with the visitor.
const WINNER_SUPPORT: [u32; 5] = [94, 84, 80, 77, 74];
/// The percentage of owners who support each of the other candidates.
const LOSER_SUPPORT: u32 = 20;
/// Every nth owner does not vote, which leaves spare slips for visitors.
const ABSTAINING: u64 = 9;
/// How long after the start of voting the visitor arrives.
const UNTIL_EVENING_MS: i64 = 10 * HOUR_MS;

/// Opens voting, and casts the simulated owners' ballots. `saved` receives the trustees' keys, even
/// if a later step fails, and finally the unused slips.
pub(super) fn open(
    stage: &Stage<'_>,
    local_url: &str,
    origin: &str,
    saved: &mut Neighbour,
) -> Result<(), CommandError> {
    let mut skip_to = |to: SkipTarget| {
        let request = SkipRequest { to, poll: None, neighbours: false };
        Skip::new(stage, local_url, &request, &mut saved.trustees).run()
    };

    // The main community's tellers help out. If they joined after the announcement, the result
    // would carry a warning.
    stage.reinstate("teller")?;
    stage.appoint("teller")?;

    paperwork::clear_obstacles(stage)?;
    skip_to(SkipTarget::Reviewed)?;
    skip_nomination_period(stage)?;
    skip_to(SkipTarget::Open)?;

    let (poll, phase) = stage.fetch_poll()?;
    if phase != Phase::Open || saved.trustees.is_empty() {
        let advice = stage.lang.pick(
            "这次选举已经由您接手，演示不能再代办；请在工作台继续，或者重新开始演示",
            "you have taken over this election; continue in the staff console, or start over",
        );
        return Err(CommandError(advice.into()));
    }

    if !timeline::has_notice(stage, "counting")? {
        timeline::announce_count(stage)?;
    }
    paperwork::tick_duties(stage)?;

    let slips = voting::slips(stage)?;
    slips.iter().try_for_each(|slip| deliveries::hand_over(stage, slip))?;
    stage.advance_clock_to(stage.now()?.saturating_add(UNTIL_EVENING_MS))?;

    let visitors = list_visitor_flats(stage)?;
    let (own, others): (Vec<&Slip>, Vec<&Slip>) =
        slips.iter().partition(|slip| visitors.contains(&slip.room));
    let (spare, voters): (Vec<&Slip>, Vec<&Slip>) =
        others.into_iter().partition(|slip| slip.number.is_multiple_of(ABSTAINING));
    vote(stage, origin, &poll, &voters)?;

    saved.slips = own.into_iter().chain(spare).map(Slip::to_saved).collect();
    Ok(())
}

pub(super) fn skip_nomination_period(stage: &Stage<'_>) -> Result<(), CommandError> {
    let (poll, _) = stage.chair()?.get(&format!("api/v1/public/polls/{}", stage.poll))?;
    let Some(end) = parse_rfc3339(&text(&poll, "nomination_ends")) else { return Ok(()) };

    stage.advance_clock_to(end.as_millis().saturating_add(UNTIL_MORNING_MS))
}

/// Lists the flats that visitors have registered for, written as on a slip.
fn list_visitor_flats(stage: &Stage<'_>) -> Result<BTreeSet<String>, CommandError> {
    let claims = stage.chair()?.all(&format!("{}/claims", stage.community))?;
    let format_flat = |unit: &Value| {
        let parts = ["building", "stair", "room"].map(|part| text(unit, part));
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("-")
    };

    Ok(claims.iter().filter_map(|claim| claim.get("unit")).map(format_flat).collect())
}

fn vote(
    stage: &Stage<'_>,
    origin: &str,
    poll: &Value,
    voters: &[&Slip],
) -> Result<(), CommandError> {
    let election = voting::election(stage)?;
    let support = plan_support(poll);
    let mut ballots = voting::seal(&election, voters, &support, &mut random(stage.lang)?)?;
    voting::cast(stage, origin, &election, voters, &BTreeMap::new(), &mut ballots)?;

    Ok(())
}

/// Returns the percentage of owners who support each candidate, in ballot order.
fn plan_support(poll: &Value) -> Vec<u32> {
    let candidates = list(poll, "items").iter().flat_map(|item| list(item, "candidates"));
    let mut ranking: Vec<(usize, &Value)> = candidates.enumerate().collect();
    ranking.sort_by_key(|(_, candidate)| neighbour::is_rival(&text(candidate, "name")));

    let positions = ranking.into_iter().map(|(position, _)| position);
    let percentages = WINNER_SUPPORT.into_iter().chain(std::iter::repeat(LOSER_SUPPORT));
    let by_position: BTreeMap<usize, u32> = positions.zip(percentages).collect();

    by_position.into_values().collect()
}
