//! Computes the retention deadlines for a finished poll's record, candidate details and personal
//! data.

use yepiao_store::accounts::community;
use yepiao_store::voting::poll_step;

use crate::accounts::community_rules::find_retention_years;
use crate::base::expiry::{MAX_TERM_YEARS, RECORD_PUBLIC_DAYS, add_days, add_years};
use crate::voting::convening::prelude::*;

/// The times at which the data of a poll expire.
#[derive(Debug, Clone, Copy)]
pub struct RetentionDeadlines {
    /// When the record stops being public.
    pub record_until: Timestamp,
    /// After this time, the candidates' details are hidden and only their names stay public.
    candidates_until: Timestamp,
    /// When the personal data are erased.
    pub erase_at: Timestamp,
}

/// Computes when a poll's data expire. `None` until the poll is final or cancelled.
pub fn retention_deadlines(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<Option<RetentionDeadlines>> {
    if !poll.has_ended() {
        return Ok(None);
    }
    let Some(ended_at) = poll_step::ended_at(ctx.conn, &poll.row.id)? else { return Ok(None) };

    let years = poll.rules.rules().retention_years.value;
    // A poll's own rules are frozen, and may be older than what is known about its place.
    let place = community::get(ctx.conn, &poll.row.community_id)?.rules;
    let after_result = i64::from(years.after_result)
        .max(find_retention_years(&poll.rules.rules().id)?)
        .max(find_retention_years(&place)?);

    let record = add_days(ended_at, RECORD_PUBLIC_DAYS);
    let mut erasure = add_years(ended_at, after_result);
    let mut candidates = record;
    if poll.election().is_some() && poll.phase() != Phase::Cancelled {
        candidates = add_years(ended_at, MAX_TERM_YEARS);
        erasure = erasure.max(add_years(candidates, years.after_term.into()));
    }

    Ok(Some(RetentionDeadlines {
        record_until: record,
        candidates_until: candidates,
        erase_at: erasure,
    }))
}

/// Whether the poll has candidates and only their names are still public.
pub fn hides_candidate_details(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    Ok(poll.row.candidates.is_some()
        && retention_deadlines(ctx, poll)?.is_some_and(|limits| limits.candidates_until <= ctx.now))
}

/// Refuses if the candidates' details are no longer public.
pub fn check_candidates_public(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    if hides_candidate_details(ctx, poll)? {
        Err(Refusal::CandidatesTakenDown.into())
    } else {
        Ok(())
    }
}
