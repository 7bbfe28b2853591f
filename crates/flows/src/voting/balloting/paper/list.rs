//! Lists a poll's paper ballots, each with its state.

use yepiao_store::voting::paper::{self, InvalidReason, PaperStatus};
use yepiao_store::voting::voter;

use crate::voting::balloting::opening;
use crate::voting::balloting::paper::{check_teller, decrypt_serial};
use crate::voting::convening::prelude::*;

text_enum! {
    pub enum PaperState { Unused, Issued, HandedOver, Valid, Void, Duplicate }
}

/// A paper in the list.
pub struct PaperSummary {
    /// The paper's id, used as the pagination cursor.
    pub id: PaperId,
    /// The serial: `ABCD-EFGH`.
    pub serial: String,
    /// The voter's number and address, once the paper is issued.
    pub voter: Option<(i64, UnitAddress)>,
    pub state: PaperState,
    /// Why the paper is not valid.
    pub reason: Option<InvalidReason>,
}

/// Returns a page of papers in the order in which they were printed. Only the poll's tellers may
/// call this.
pub fn list(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    after: &str,
    limit: i64,
) -> Result<Vec<PaperSummary>> {
    check_teller(ctx, access, poll)?;
    let rows = paper::page(ctx.conn, &poll.row.id, after, limit)?;
    rows.into_iter().map(|row| summarize_paper(ctx, row)).collect()
}

/// Returns the total number of paper ballots in [`list`].
pub fn count_printed(ctx: &mut Context<'_>, poll: &Poll) -> Result<i64> {
    Ok(paper::count(ctx.conn, &poll.row.id)?)
}

/// Lists a voter's papers, oldest first. Only the poll's tellers may call this.
pub fn list_by_voter(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    number: i64,
) -> Result<Vec<PaperSummary>> {
    check_teller(ctx, access, poll)?;
    let rows = paper::list_by_voter(ctx.conn, &poll.row.id, number)?;
    rows.into_iter().map(|row| summarize_paper(ctx, row)).collect()
}

fn summarize_paper(ctx: &mut Context<'_>, row: paper::Paper) -> Result<PaperSummary> {
    let voter = row.number.map(|number| voter::get(ctx.conn, &row.poll_id, number)).transpose()?;

    let state = match (row.fate, row.handed_at, row.issued_at) {
        (Some(PaperStatus::Valid), ..) => PaperState::Valid,
        (Some(PaperStatus::Void), ..) => PaperState::Void,
        (Some(PaperStatus::Duplicate), ..) => PaperState::Duplicate,

        (None, Some(_), _) => PaperState::HandedOver,
        (None, None, Some(_)) => PaperState::Issued,
        (None, None, None) => PaperState::Unused,
    };

    Ok(PaperSummary {
        serial: decrypt_serial(ctx, &row)?.grouped(),
        voter: voter.map(|voter| (voter.number, opening::to_address(&voter))),
        state,
        reason: row.because,
        id: row.id,
    })
}
