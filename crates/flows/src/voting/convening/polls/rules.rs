//! The rules of one poll: the rule set of its region, with variants chosen before the roll is
//! published.

use yepiao_assembly::course::CourseRefusal;
use yepiao_election::package::AgendaFault;
use yepiao_election::rules::{Adjustment, widen_rules};

use crate::accounts::audit::Action as Entry;
use crate::accounts::community_rules::{apply_changes, parse_rules, rules_for_region};
use crate::accounts::prelude::*;
use crate::voting::convening::polls::{
    CommunityAccess, Context, Error, LockedPoll, Poll, Refusal, save,
};

impl Poll {
    /// Rewrites the rules in the newest schema. The law that they state stays the same, so this is
    /// allowed after the roll has been published.
    pub(super) fn widen_rules(&mut self) -> Result<()> {
        self.row.rules = widen_rules(&self.row.rules);
        self.rules = parse_rules(&self.row.rules)?;

        self.course.replace_rules(self.rules.digest());
        self.row.course = super::serialize_course(&self.course)?;
        Ok(())
    }

    /// Returns the largest committee that the law allows. An older poll's rule set may stop at 11
    /// seats, but a by-election can enlarge a committee beyond that.
    pub(crate) fn find_max_seats(&self) -> Result<u16> {
        Ok(parse_rules(&widen_rules(&self.row.rules))?.rules().seats.value.max)
    }
}

/// Sets the poll's rule variants, replacing any earlier choice. All other rules are reset to the
/// region's defaults.
pub fn choose_variants(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    changes: &[Adjustment],
) -> Result<()> {
    if poll.phase() != Phase::Draft {
        return Err(Refusal::Course(CourseRefusal::OtherRules).into());
    }

    let base_rules = rules_for_region(ctx, &poll.rules.rules().id)?;
    poll.row.rules = apply_changes(&base_rules, changes)?;
    poll.widen_rules()?;
    poll.set_voting_method();

    let community = communities::get(ctx, access)?;
    // The existing questions must also be valid under the new rules.
    poll.draft_package(&community).check_draft(&poll.rules).map_err(|fault| match fault {
        AgendaFault::At { problem, .. } => {
            Error::field("/changes", problem.code(), problem.words())
        }
        AgendaFault::Json(_) => {
            inconsistent(&*poll, "has a package that cannot be written as JSON")
        }
    })?;

    save(ctx, poll)?;
    let keys: Vec<&str> = changes.iter().map(|change| change.key.as_str()).collect();
    let details = [("rules", poll.rules.digest().to_string().into()), ("chosen", keys.into())];
    audit::record_in_community(ctx, access, Entry::RulesChosen, &poll.row.id, &details)
}
