//! The list of homes (各户), with each voter's state and next action. The console, the canvassers'
//! phones, the printout and the spreadsheet all read it.

mod registrations;
mod state;
pub mod summary;

pub use registrations::Registration;
use state::Paper;
pub use state::{HomeState, Mark, NextAction};
use yepiao_store::accounts::account;
use yepiao_store::voting::paper::PaperStatus;
use yepiao_store::voting::{home, paper, voter};

use crate::Permission;
use crate::owners::rolls::unknown;
use crate::voting::balloting::casting::insight::Insight;
use crate::voting::balloting::check_offer;
use crate::voting::balloting::doors::ticks::{self, TickStage};
use crate::voting::balloting::doors::unreachable::DeliveryNotices;
use crate::voting::balloting::doors::{self, Household};
use crate::voting::balloting::opening::deliveries::{self, Filter};
use crate::voting::convening::prelude::*;

/// Number of homes read at once while looking for matches.
const BATCH_SIZE: i64 = 1000;

/// A voter, as far as the caller may know about them.
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts")]
pub struct Home {
    pub household: Household,
    /// The voter's flats apart from the one that gets the slip.
    pub other_flats: Vec<UnitAddress>,
    pub registration: Option<Registration>,
    /// Whether the tick was entered during voting, which has ended.
    pub is_tick_locked: bool,
    holders: Vec<OwnerId>,
    has_voted: bool,
    ticked_at: Option<Timestamp>,
    paper: Paper,
    /// Whether a posted public notice has replaced its delivery.
    is_notified: bool,
    is_paper_only: bool,
    can_still_vote: bool,
    can_tick: bool,
}

impl Home {
    pub fn list_flats(&self) -> impl Iterator<Item = &UnitAddress> {
        std::iter::once(&self.household.summary.unit).chain(&self.other_flats)
    }

    /// Whether an unknown owner or an heir has to register before it can vote.
    pub fn is_owner_unknown(&self) -> bool {
        unknown::LABELS.contains(&self.household.summary.name.as_str())
    }
}

/// Selects homes. Each part that is set must match.
#[derive(Clone, Copy, Default)]
pub struct Selection<'s> {
    pub place: Filter<'s>,
    pub action: Option<NextAction>,
    pub mark: Option<Mark>,
}

/// Reads homes for one caller.
pub struct HomeReader<'r> {
    access: &'r CommunityAccess,
    poll: &'r Poll,
    insight: Insight,
    tick_stage: TickStage,
    notices: DeliveryNotices,
    has_registrations: bool,
}

impl<'r> HomeReader<'r> {
    pub fn new(ctx: &mut Context<'_>, access: &'r CommunityAccess, poll: &'r Poll) -> Result<Self> {
        Ok(Self {
            access,
            poll,
            insight: Insight::of(ctx, access, poll)?,
            tick_stage: ticks::find_stage(ctx, poll)?,
            notices: DeliveryNotices::read(ctx, poll)?,
            has_registrations: poll.phase() <= Phase::Open
                && check_offer::accepts_checks(ctx, poll)?,
        })
    }

    /// Returns up to `limit` homes after a voter's number, in the order of the roll. A canvasser
    /// gets only her own buildings.
    pub fn page(
        &self,
        ctx: &mut Context<'_>,
        selection: Selection<'_>,
        mut after: i64,
        limit: i64,
    ) -> Result<Vec<Home>> {
        let Selection { place, action, mark } = selection;
        let is_selected = |home: &Home| {
            action.is_none_or(|action| home.action() == Some(action))
                && mark.is_none_or(|mark| home.has_mark(mark))
        };

        let max = usize::try_from(limit).unwrap_or(usize::MAX);
        let mut batch_size = limit.min(BATCH_SIZE);
        let mut homes = Vec::new();
        while homes.len() < max {
            let voters = deliveries::list(ctx, self.access, self.poll, place, after, batch_size)?;
            let Some(last) = voters.last() else { break };
            after = last.number;
            batch_size = BATCH_SIZE;

            let households = doors::load_households(ctx, self.poll, voters)?;
            homes.extend(self.complete(ctx, households)?.into_iter().filter(is_selected));
        }
        homes.truncate(max);
        Ok(homes)
    }

    /// Returns the number of selected homes, if it is known without reading them.
    pub fn find_total(
        &self,
        ctx: &mut Context<'_>,
        selection: Selection<'_>,
    ) -> Result<Option<i64>> {
        let Selection { place, action, mark } = selection;
        let is_whole_roll = place.building.is_none()
            && action.is_none()
            && mark.is_none()
            && self.access.allowed_buildings().is_none();
        let list = voter::find_voter_list(ctx.conn, &self.poll.row.id)?;
        Ok(list.filter(|_| is_whole_roll).map(|list| list.people))
    }

    /// Adds to a household what the list shows about it.
    pub fn describe(&self, ctx: &mut Context<'_>, household: Household) -> Result<Home> {
        self.complete(ctx, vec![household])?
            .pop()
            .or_inconsistent(&self.poll.row.id, "lacks a voter")
    }

    /// `households` must be in the order of the roll.
    fn complete(&self, ctx: &mut Context<'_>, households: Vec<Household>) -> Result<Vec<Home>> {
        let (Some(first), Some(last)) = (households.first(), households.last()) else {
            return Ok(Vec::new());
        };
        let id = &self.poll.row.id;
        let (from, to) = (first.summary.number, last.summary.number);
        let mut progress: HashMap<i64, home::Progress> =
            home::list_in_range(ctx.conn, id, from, to)?
                .into_iter()
                .map(|row| (row.number, row))
                .collect();
        // The papers come in the order of their issue, so each voter keeps her newest.
        let newest_papers: HashMap<i64, (bool, Option<PaperStatus>)> =
            paper::list_issued_in_range(ctx.conn, id, from, to)?
                .into_iter()
                .map(|(number, is_handed_over, status)| (number, (is_handed_over, status)))
                .collect();

        let sees_participation = self.insight.sees_participation(self.poll);
        let mut homes = Vec::new();
        for household in households {
            let number = household.summary.number;
            let row = progress.remove(&number).or_inconsistent(id, "lacks a voter")?;
            let ticked_at = row.ticked_at.filter(|_| self.insight.sees_ticks());
            let paper = match newest_papers.get(&number) {
                None => Paper::None,
                Some((_, Some(PaperStatus::Void))) if sees_participation => Paper::Void,
                Some(_) if sees_participation && row.has_envelope => Paper::Returned,
                Some((true, _)) => Paper::HandedOver,
                Some((false, _)) => Paper::Printed,
            };

            homes.push(Home {
                other_flats: column::from_json("poll_voters.other_units", &row.other_units)?,
                registration: None,
                is_tick_locked: ticked_at.is_some_and(|at| ticks::is_locked(self.poll, at)),
                holders: column::from_json("poll_voters.holders", &row.holders)?,
                has_voted: sees_participation && row.has_voted,
                ticked_at,
                paper,
                is_notified: self.notices.posted_since(&household.summary.unit).is_some(),
                is_paper_only: self.poll.is_paper_only(),
                can_still_vote: self.poll.phase() <= Phase::Open,
                can_tick: self.tick_stage == TickStage::Entering && self.insight.sees_ticks(),
                household,
            });
        }

        if self.has_registrations {
            registrations::add_to_homes(ctx, self.poll, &mut homes)?;
        }
        Ok(homes)
    }
}

/// Returns the name that a printout or spreadsheet bears, so that a leaked one can be traced.
pub fn name_exporter(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<String> {
    if !access.has_permission(Permission::ExportHomes) {
        return Err(Refusal::Forbidden.into());
    }
    let account = &access.caller().account;
    Ok(account::by_id(ctx.conn, account)?.or_inconsistent(account, "does not exist")?.name)
}

/// Returns the roll's numbers for a home that the list asks staff to call. The access is logged.
pub fn look_up_numbers(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    number: i64,
) -> Result<Vec<Zeroizing<String>>> {
    polls::check_no_conflict(ctx, poll, &access.caller().account)?;
    let household = doors::load(ctx, access, poll, number)?;
    let home = HomeReader::new(ctx, access, poll)?.describe(ctx, household)?;
    if home.action() != Some(NextAction::Call) {
        return Err(Refusal::NoCallDue.into());
    }

    let details = [("voter", number.into())];
    audit::record_in_community(ctx, access, Action::LookedAtNumberToCall, &poll.row.id, &details)?;
    rolls::list_numbers_to_call(ctx, access.community(), &home.holders)
}
