//! Turnout: how many people with how much area took part. Public for the whole poll where the rule set allows it; by building and
//! stair for staff who go from door to door. Never includes choices, which the service cannot know.

use std::collections::{BTreeMap, HashSet};

use super::super::access::CommunityAccess;
use super::super::opening::deliveries::{self, State};
use super::super::{Context, Error, Fault};
use super::{Ready, begun_within};
use crate::election::rules::LiveTurnout;
use crate::election::weight::Weight;
use crate::store::{log, voter};

/// Turnout in people and area (0.01 m²).
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Turnout {
    /// Voters with a ballot that counts, electronic or on paper.
    pub(crate) took_part: Weight,
    /// All voters.
    pub(crate) entitled: Weight,
}

/// Turnout of one stair, for staff who go from door to door.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Stair {
    /// Its turnout.
    pub(crate) turnout: Turnout,
    /// How many of its voters were handed a valid slip.
    pub(crate) handed_over: u64,
}

impl Turnout {
    fn add(&mut self, area: u64, voted: bool) -> Result<(), Error> {
        let too_much = Fault::Impossible("areas above 2^53");
        let one = Weight { people: 1, area };
        self.entitled = self.entitled.plus(one).ok_or(Fault::Impossible("areas above 2^53"))?;
        if voted {
            self.took_part = self.took_part.plus(one).ok_or(too_much)?;
        }
        Ok(())
    }
}

/// Credentials of the voters who took part.
pub(in super::super) fn voted(work: &mut Context<'_>, poll: &str) -> Result<HashSet<String>, Error> {
    Ok(log::voted(work.conn, poll)?.into_iter().collect())
}

/// Turnout of the whole poll. `None` while the voting runs if the rule set hides it until the end.
pub(crate) fn public(work: &mut Context<'_>, ready: &Ready, ended: bool) -> Result<Option<Turnout>, Error> {
    if ready.rules.rules().live_turnout.value == LiveTurnout::Nothing && !ended {
        return Ok(None);
    }
    Ok(Some(total(work, ready.poll())?))
}

/// Turnout of the whole poll, for staff. Both totals are kept: that of all voters since the list was frozen, the other by the log's
/// writer.
pub(crate) fn total(work: &mut Context<'_>, poll: &str) -> Result<Turnout, Error> {
    let weight = |people: i64, area: i64| {
        let number = |total| u64::try_from(total).map_err(|_| Fault::Impossible("a negative turnout"));
        Ok::<_, Error>(Weight { people: number(people)?, area: number(area)? })
    };
    let list = voter::list(work.conn, poll)?.ok_or(Fault::Impossible("an open poll without voters"))?;
    let (people, area) = log::turnout(work.conn, poll)?.ok_or(Fault::Impossible("an open poll without a log"))?;
    Ok(Turnout { took_part: weight(people, area)?, entitled: weight(list.people, list.area)? })
}

/// Turnout by building and stair, counted voter by voter. A canvasser gets only the assigned buildings.
pub(crate) fn by_stair(
    work: &mut Context<'_>,
    within: &CommunityAccess,
    poll: &str,
) -> Result<BTreeMap<(String, String), Stair>, Error> {
    begun_within(work, within, poll)?;
    let voted = voted(work, poll)?;
    let mut stairs: BTreeMap<(String, String), Stair> = BTreeMap::new();
    deliveries::each(work, within, poll, |home, slip| {
        let area = u64::try_from(home.area).map_err(|_| Fault::Impossible("a negative area"))?;
        let stair = stairs.entry((home.building, home.stair)).or_default();
        stair.turnout.add(area, home.point.is_some_and(|point| voted.contains(&point)))?;
        stair.handed_over = stair.handed_over.saturating_add(u64::from(matches!(slip, State::HandedOver(_))));
        Ok(())
    })?;
    Ok(stairs)
}
