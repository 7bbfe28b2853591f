//! Decides between a lost ballot and the replacement that was handed out for it.
//!
//! Anybody could have found the lost ballot, so the replacement wins if both come back. But a
//! hand-out is only one person's word. It therefore voids nothing by itself, it cannot displace an
//! envelope that was already recorded, and two people can overrule it ([`super::doubles`]).

use yepiao_store::voting::envelope;
use yepiao_store::voting::paper::{self, InvalidReason, Paper};

use crate::voting::balloting::paper::doubles::is_second_envelope;
use crate::voting::balloting::paper::list_replacements;
use crate::voting::balloting::paper::receive::Envelope;
use crate::voting::convening::prelude::*;

/// How a second valid envelope relates to the one that is logged for its voter.
pub(super) enum Rival {
    /// It replaces this logged envelope.
    Replacement(Box<Paper>),
    /// The logged envelope replaced it.
    Original,
    /// Only two people can decide between them.
    Duplicate,
}

pub(super) fn classify(ctx: &mut Context<'_>, poll: &Poll, second: &Envelope) -> Result<Rival> {
    let id = &poll.row.id;
    let papers = paper::list_by_voter(ctx.conn, id, second.number)?;

    // One person's word must not undo what two people have decided or still have to decide.
    let is_disputed = papers.iter().any(is_second_envelope)
        || list_replacements(ctx, id)?.iter().any(|disowned| disowned.voter == second.number);
    let logged = papers.into_iter().find(|row| row.log_idx.is_some());
    let Some(logged) = logged.filter(|_| !is_disputed) else { return Ok(Rival::Duplicate) };

    Ok(if replaces(ctx, &second.row, &logged)? {
        Rival::Replacement(Box::new(logged))
    } else if replaces(ctx, &logged, &second.row)? {
        Rival::Original
    } else {
        Rival::Duplicate
    })
}

/// Whether any of a voter's `papers` was handed out to replace this one.
pub(super) fn was_replaced(ctx: &mut Context<'_>, row: &Paper, papers: &[Paper]) -> Result<bool> {
    for other in papers {
        if replaces(ctx, other, row)? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether this envelope is void because its replacement counts.
pub(crate) fn is_superseded(row: &Paper) -> bool {
    row.because == Some(InvalidReason::Replaced)
}

fn replaces(ctx: &mut Context<'_>, new: &Paper, old: &Paper) -> Result<bool> {
    let is_newer = (new.issued_at, &new.id) > (old.issued_at, &old.id);
    let Some(handed_at) = new.handed_at.filter(|_| is_newer) else { return Ok(false) };

    // An envelope from a box is dated by the seal, but nobody knew of it until it was scanned.
    let scan = envelope::find_scan(ctx.conn, &old.id)?.filter(|scan| !scan.was_recorded);
    let recorded_at = scan.map(|scan| scan.scanned_at).or(old.returned_at);
    Ok(recorded_at.is_none_or(|at| handed_at < at))
}
