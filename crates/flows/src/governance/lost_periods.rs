//! The periods from which a restore may have lost data. They are the same for all communities, so
//! they reveal nothing about petitions.

use yepiao_store::voting::restoration;

use crate::base::prelude::*;

/// How long the community's page mentions a restore.
const RECENT: TimeDelta = TimeDelta::days(30);
/// How long affected lists and petitions can mention a restore. None of them runs for longer.
const RETENTION: TimeDelta = TimeDelta::days(366);

/// The time between a backup and its restore.
pub struct LostPeriod {
    pub from: Timestamp,
    pub until: Timestamp,
    pub is_recent: bool,
}

/// Lists the lost periods that affect a community created at `created_at`, oldest first.
pub fn list(ctx: &mut Context<'_>, created_at: Timestamp) -> Result<Vec<LostPeriod>> {
    let mut periods: Vec<LostPeriod> = Vec::new();
    for (kept_until, restored_at) in restoration::list_times(ctx.conn)? {
        let Some(from) = kept_until.filter(|from| created_at <= *from) else { continue };
        // `yepiao restore` uses its machine's clock, which may differ from the service's.
        let until = restored_at.min(ctx.now).max(from);
        let age = ctx.now - until;

        // The service and `yepiao restore` may both have noted the same restore.
        periods.retain(|earlier| earlier.from != from);
        if age < RETENTION {
            periods.push(LostPeriod { from, until, is_recent: age < RECENT });
        }
    }
    Ok(periods)
}
