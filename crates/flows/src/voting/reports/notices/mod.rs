//! Notices (公告). A notice is drafted from the poll's data, frozen, posted on boards and
//! photographed there.
//!
//! Only staff can see a draft. A frozen notice is public, is identified by its digest, and never
//! changes; a mistake is corrected by another notice that refers to it. Before a notice is frozen,
//! its digests and voting dates are compared with the poll's, so that no outdated notice is posted.

mod annex;
mod credential_maker;
mod delivery;
mod disclosed;
mod duties;
mod participation;
mod places;
mod posting;
mod prefill;
mod resets;
mod result_changes;
mod result_text;
mod roll_notes;
mod seats;
mod staff_list;
mod write;

pub use annex::{Annex, Audience, ResultFigures, list_annexes, read_exact_result, read_result};
pub use credential_maker::state_credential_maker;
pub use delivery::draft_delivery_notice;
pub(crate) use disclosed::find_notice_without_ruling;
pub use disclosed::is_superseded;
pub use duties::{PostingStatus, list_companions};
pub(crate) use duties::{RequiredNotice, list_required_notices, list_unposted_corrections};
pub use places::{Board, Boards, drop_place, plan_boards, restore_place};
pub use posting::{PostingCheck, list_postings, open_photo, record_posting_check};
pub(crate) use seats::find_outdated_seats;
pub use write::{
    DraftRequest, DraftUpdate, create, discard, freeze, list_draft_faults, update, warnings,
};
use yepiao_assembly::notice;
use yepiao_store::voting::{notice as rows, poll as poll_rows};

use crate::voting::convening::notice_records::Notice;
use crate::voting::convening::prelude::*;

/// Returns a page of a poll's frozen notices, oldest first. Fails with [`Error::NotFound`] for a
/// draft poll that has none.
pub fn public_page(
    ctx: &mut Context<'_>,
    poll: &PollId,
    after: &str,
    limit: i64,
) -> Result<Vec<Notice>> {
    let poll = poll_rows::by_id(ctx.conn, poll)?.ok_or(Error::NotFound)?;
    if poll.public_since.is_none() && rows::page(ctx.conn, &poll.id, true, "", 1)?.is_empty() {
        return Err(Error::NotFound);
    }
    let page_rows = rows::page(ctx.conn, &poll.id, true, after, limit)?;
    page_rows.into_iter().map(|row| Notice::from_row(ctx, row)).collect()
}

/// Loads a frozen notice by its digest. This works even for a cancelled poll, because the printed
/// notice may still be on a board.
pub fn load_public(ctx: &mut Context<'_>, digest: &str) -> Result<Notice> {
    let row = rows::by_digest(ctx.conn, digest)?.ok_or(Error::NotFound)?;
    if row.kind == notice::Kind::Candidates {
        let poll = polls::load_as_system(ctx, &row.poll_id)?;
        polls::check_candidates_public(ctx, &poll)?;
    }
    Notice::from_row(ctx, row)
}
