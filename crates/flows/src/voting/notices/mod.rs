//! Notices (公告). A notice is drafted from the poll's data, frozen, posted on boards and
//! photographed there.
//!
//! Only staff can see a draft. A frozen notice is public, is identified by its digest, and never
//! changes; a mistake is corrected by another notice that refers to it. Before a notice is frozen,
//! its digests and voting dates are compared with the poll's, so that no outdated notice is posted.

mod annex;
mod candidates;
mod credential_maker;
mod current;
mod disclosed;
mod duties;
mod meaning;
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
pub(crate) use current::{CurrentNotice, find_current_notice, load_meeting_notices};
pub(crate) use disclosed::find_notice_without_ruling;
pub use disclosed::is_superseded;
pub use duties::{PostingStatus, list_companions};
pub(crate) use duties::{
    RequiredNotice, find_meeting_posting, find_nomination_dates, list_required_notices,
    list_unposted_corrections,
};
pub(crate) use places::find_latest_places;
pub use places::{Board, Boards, DroppedPlace, drop_place, plan_boards, restore_place};
pub use posting::{PostingCheck, list_postings, open_photo, posting_summary, record_posting_check};
pub(crate) use seats::find_outdated_seats;
pub use write::{
    DraftRequest, DraftUpdate, create, discard, freeze, list_draft_faults, update, warnings,
};
use yepiao_assembly::notice;
use yepiao_assembly::relay::{Body, Enterer, list_signers};
use yepiao_crypto::hash::Digest;
use yepiao_store::accounts::community::{self, Community};
use yepiao_store::ids::{AccountId, NoticeId, PollId};
use yepiao_store::voting::{notice as rows, poll as poll_rows, poll_origin};

use crate::accounts::relay;
use crate::base::column;
use crate::voting::polls::{self, Poll};
use crate::{CommunityAccess, Context, Error, Result, ResultExt as _};

/// A notice with its parsed columns.
#[derive(Debug)]
pub struct Notice {
    pub row: rows::Notice,
    /// The notice's text, which is either a draft or frozen.
    pub text: notice::Notice,
    /// The places where the notice must be posted, without those that were dropped.
    pub places: Vec<String>,
    /// Digests of the frozen notices that correct this notice.
    pub corrected_by: Vec<String>,
    meaning: meaning::NoticeMeaning,
}

impl Notice {
    fn from_row(ctx: &mut Context<'_>, row: rows::Notice) -> Result<Self> {
        let corrected_by = match &row.digest {
            Some(digest) => rows::corrections(ctx.conn, digest)?,
            None => Vec::new(),
        };
        Ok(Self { corrected_by, ..Self::parse_row(row)? })
    }

    /// Parses a notice without loading its corrections, which are stored in other rows.
    fn parse_row(row: rows::Notice) -> Result<Self> {
        let text = column::from_json("notices.text", &row.text)?;
        let meaning: meaning::NoticeMeaning = column::from_json("notices.meaning", &row.meaning)?;

        let mut places: Vec<String> = column::from_json("notices.places", &row.places)?;
        places.retain(|place| meaning.dropped_places.iter().all(|entry| entry.place != *place));

        Ok(Self { row, text, places, corrected_by: Vec::new(), meaning })
    }

    /// Returns the text of one part, or an empty string if the notice has no such part.
    pub(crate) fn part_text(&self, part: notice::Part) -> &str {
        self.text.parts.iter().find(|entry| entry.part == part).map_or("", |entry| &entry.text)
    }

    /// The "entered on behalf" mark (代录) on the signature. It is not part of the frozen text.
    pub fn find_mark(&self, ctx: &mut Context<'_>) -> Result<Option<Enterer>> {
        if self.row.digest.is_none() {
            // Only a chair can freeze a draft, so preview the mark that a chair would get.
            let has_seat = |mark| matches!(mark, Enterer::Director | Enterer::CommitteeMember);
            let mark = self.decide_mark(ctx, &self.row.created_by)?;
            return Ok(
                mark.map(|mark| if has_seat(mark) { Enterer::Director } else { Enterer::Chair })
            );
        }
        if self.row.relayed_by.is_some() {
            return Ok(self.row.relayed_by);
        }

        // Version 0.3.0 stored no mark.
        let signers = list_signers(&self.text, &self.load_community(ctx)?.name);
        Ok(signers.into_iter().find_map(|body| Enterer::Staff.mark_for(body, false)))
    }

    /// Returns the "entered on behalf" mark that the notice would get if this account froze it.
    fn decide_mark(&self, ctx: &mut Context<'_>, account: &AccountId) -> Result<Option<Enterer>> {
        let community = self.load_community(ctx)?;
        let origin = poll_origin::get(ctx.conn, &self.row.poll_id)?;
        for body in list_signers(&self.text, &community.name) {
            let poll_mark = origin.relayed_by.filter(|_| body == Body::from(origin.convener));
            if let Some(mark) =
                relay::find_in_poll(ctx, &community.id, account, body)?.or(poll_mark)
            {
                return Ok(Some(mark));
            }
        }
        Ok(None)
    }

    fn load_community(&self, ctx: &mut Context<'_>) -> Result<Community> {
        let poll = poll_rows::by_id(ctx.conn, &self.row.poll_id)?.ok_or(Error::NotFound)?;
        community::by_id(ctx.conn, &poll.community_id)?.ok_or(Error::NotFound)
    }

    /// Returns the text for printing, with any "entered on behalf" mark after the signature.
    pub fn to_marked_text(&self, ctx: &mut Context<'_>) -> Result<notice::Notice> {
        let mut text = self.text.clone();
        let remark = Enterer::remark(self.find_mark(ctx)?);
        for part in text.parts.iter_mut().filter(|part| part.part == notice::Part::Signature) {
            part.text.push_str(&remark);
        }
        Ok(text)
    }

    /// SHA-256 of the frozen text.
    fn digest(&self) -> Result<Option<Digest>> {
        let digest = self.row.digest.as_deref().map(str::parse);
        Ok(digest.transpose().or_internal("invalid digest")?)
    }
}

/// A page of a poll's notices, oldest first.
pub fn page(ctx: &mut Context<'_>, poll: &Poll, after: &str, limit: i64) -> Result<Vec<Notice>> {
    let page_rows = rows::page(ctx.conn, &poll.row.id, false, after, limit)?;
    page_rows.into_iter().map(|row| Notice::from_row(ctx, row)).collect()
}

pub fn load(ctx: &mut Context<'_>, poll: &Poll, id: &NoticeId) -> Result<Notice> {
    let row = rows::by_id(ctx.conn, &poll.row.id, id)?.ok_or(Error::NotFound)?;
    Notice::from_row(ctx, row)
}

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
