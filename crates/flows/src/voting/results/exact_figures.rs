//! Controls which staff see the exact areas of a secret ballot, which can reveal a home's choice.

use yepiao_election::record::Edition;
use yepiao_store::accounts::audit as audit_rows;
use yepiao_store::voting::objection::Objection;

use crate::Permission;
use crate::voting::convening::prelude::*;
use crate::voting::results::{counting, paper_count, rulings};

/// How long one audit entry covers a person's further looks at a result. The console reloads the
/// result often, and an entry for each request would bury everything else.
const LOOK_PERIOD: TimeDelta = TimeDelta::hours(1);

/// Whether the audit log already covers a look at the exact result by the caller.
pub fn is_look_logged(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<bool> {
    let actions = [Action::LookedAtExactResult.as_str()];
    let since = ctx.now - LOOK_PERIOD;
    let readers =
        audit_rows::list_actors(ctx.conn, access.community(), &actions, &poll.row.id, since)?;
    Ok(readers.contains(&access.caller().account))
}

/// Logs that the caller looks at the exact result, unless a recent entry says so.
pub fn log_look(ctx: &mut Context<'_>, access: &CommunityAccess, poll: &Poll) -> Result<()> {
    if is_look_logged(ctx, access, poll)? {
        return Ok(());
    }
    audit::record_in_community(ctx, access, Action::LookedAtExactResult, &poll.row.id, &[])
}

/// Refuses a document with the exact figures, unless they are public or the caller may see them.
pub fn check_may_see_totals(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<()> {
    if may_see_totals(ctx, access, poll)? { Ok(()) } else { Err(Refusal::Forbidden.into()) }
}

fn may_see_totals(ctx: &mut Context<'_>, access: &CommunityAccess, poll: &Poll) -> Result<bool> {
    Ok(access.has_permission(Permission::SeeExactFigures)
        || counting::public_edition(ctx, poll)? == Edition::Full)
}

/// Whether a caller with [`Permission::SeePapers`] may also see the paper totals, the tally sheet
/// and its scan.
pub fn may_see_paper_totals(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<bool> {
    let is_serving_teller = access.has_permission(Permission::SeePaperTotals) && !poll.has_ended();
    if is_serving_teller || may_see_totals(ctx, access, poll)? {
        return Ok(true);
    }

    // Whoever takes part in a recount has to check and sign its sheet.
    Ok(rulings::is_recount_running(ctx, poll)?
        && paper_count::find_own_step(ctx, access, poll)?.is_some())
}

/// Refuses the caller unless [`may_see_paper_totals`] is true.
pub fn check_may_see_paper_totals(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<()> {
    if may_see_paper_totals(ctx, access, poll)? { Ok(()) } else { Err(Refusal::Forbidden.into()) }
}

/// Removes the area that an objection disputes, unless the caller may see it.
pub fn redact_objection(access: &CommunityAccess, objection: Objection) -> Objection {
    if access.has_permission(Permission::SeeExactFigures) {
        objection
    } else {
        Objection { disputed_area: None, ..objection }
    }
}
