//! Builds a poll's timeline, which shows the states it has reached, the next step, what blocks that
//! step and when it can be taken.

use yepiao_assembly::plan::Voting;
use yepiao_election::outcome::least_participation;
use yepiao_store::voting::poll_step::StepAction;

use crate::base::prelude::*;
use crate::voting::balloting::casting::estimate::Estimate;
use crate::voting::balloting::casting::insight::Insight;
use crate::voting::balloting::casting::turnout::{self, Turnout};
use crate::voting::convening::polls::{
    self, AnnouncementDay, CalendarPlan, Milestone, Poll, list_milestones,
};
use crate::voting::guidance::obligations::{CountProgress, Obligations, UpcomingStep};
use crate::voting::guidance::review::{self, Concern, ReviewOptions};
use crate::{CommunityAccess, Permission};

#[derive(Debug)]
pub struct VotingProgress {
    /// The turnout so far.
    pub turnout: Turnout,
    /// The minimum turnout, by people and by area, that makes the vote valid.
    pub required_turnout: Weight,
    pub estimate: Option<Estimate>,
    /// Whether the areas that took part are rounded down, because the caller may not see every home.
    pub is_area_rounded: bool,
}

#[derive(Debug)]
pub struct Timeline {
    /// The states of the poll in order, with the time at which each was reached.
    pub milestones: Vec<Milestone>,
    /// The next step. `None` if nothing follows, or if it happens automatically and nothing can
    /// block it.
    pub next: Option<UpcomingStep>,
    /// `None` unless voting is open, or if the caller is an auditor.
    pub voting: Option<VotingProgress>,
    /// `None` unless the votes are being counted, or if the caller is an auditor.
    pub count: Option<CountProgress>,
    pub plan: CalendarPlan,
    /// Empty if the caller may not see them.
    pub warnings: Vec<Concern>,
}

/// Returns a poll's timeline and what blocks its next step. `intended` matters only while that step
/// is the announcement. By default, the plan expects it today unless something blocks it. `origin`
/// is the service's public address.
pub fn load_timeline(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    intended: Option<AnnouncementDay>,
    origin: &str,
) -> Result<Timeline> {
    let mut obligations = Obligations::load(ctx, poll)?;
    let mut warnings = Vec::new();
    if access.has_permission(Permission::SeeFiling) {
        obligations.add_notices(ctx, poll)?;
        let options = ReviewOptions { meeting: None, origin: Some(origin), reader: Some(access) };
        warnings = review::list_concerns(ctx, poll, &obligations, options)?;
    }

    Ok(Timeline {
        milestones: list_milestones(ctx, poll)?,
        plan: plan_after(ctx, poll, obligations.next.as_ref(), intended)?,
        next: obligations.next,
        voting: load_voting_progress(ctx, access, poll)?,
        count: obligations.count.filter(|_| access.has_permission(Permission::SeeTurnout)),
        warnings,
    })
}

/// Plans the calendar from the next step onwards.
fn plan_after(
    ctx: &mut Context<'_>,
    poll: &Poll,
    next: Option<&UpcomingStep>,
    intended: Option<AnnouncementDay>,
) -> Result<CalendarPlan> {
    let announcement = next.filter(|next| next.action == StepAction::Announce);
    let day = match (announcement, intended) {
        (Some(_), Some(day)) => day,
        (Some(step), None) if step.obstacles.is_empty() => AnnouncementDay::Today,
        _ => AnnouncementDay::AfterNotices,
    };
    let plan = polls::plan_calendar_with(ctx, poll, day)?;

    // A rehearsal has no calendar, and votes as soon as it can.
    let soonest = next
        .and_then(|next| next.voting_window)
        .map(|(opens, closes)| Voting { opens: opens.as_millis(), closes: closes.as_millis() });
    Ok(CalendarPlan { voting: plan.voting.or(soonest), ..plan })
}

/// Lists the extension limits that can be chosen when preparing an announced poll's opening, in
/// steps of one day.
pub fn list_extension_ends(poll: &Poll) -> Vec<Timestamp> {
    let ends = poll.ends_at().filter(|_| poll.phase() == Phase::Announced);
    let Some((ends, limit)) = ends.zip(poll.find_latest_lawful_end()) else { return Vec::new() };

    let daily_ends = (1..=u16::MAX).map(|days| ends + TimeDelta::days(days.into()));
    daily_ends.take_while(|end| *end <= limit).collect()
}

/// Returns the turnout while voting is open, if the caller may see it.
pub(crate) fn load_voting_progress(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Option<VotingProgress>> {
    if poll.phase() != Phase::Open || !access.has_permission(Permission::SeeTurnout) {
        return Ok(None);
    }

    let insight = Insight::of(ctx, access, poll)?;
    let (turnout, estimate) = turnout::total_for(ctx, poll, insight)?;
    Ok(Some(VotingProgress {
        turnout,
        required_turnout: least_participation(turnout.entitled),
        estimate,
        is_area_rounded: insight != Insight::AllHomes,
    }))
}
