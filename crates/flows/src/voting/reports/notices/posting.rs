//! The posting log: photos that show where a notice was posted and where it was found missing.

use yepiao_assembly::notice::posting;
use yepiao_assembly::pasted::clean_line;
use yepiao_store::base::file::StoredMediaType;
use yepiao_store::voting::notice as rows;

use crate::accounts::audit::Action as Entry;
use crate::base::clock;
use crate::base::files::{self, Kind as FileKind, Owner, SanitisedFile};
use crate::voting::convening::notice_records::Notice;
use crate::voting::convening::prelude::*;

/// How far the photographer's clock may be ahead of the server's.
const MAX_CLOCK_SKEW: TimeDelta = TimeDelta::minutes(5);

const CLOCK_BEHIND: Text = [
    "电脑的时间比这份公告定稿的时间还早。请核对电脑的时间；如果是定稿时电脑的时间错了，请重新写一份公告",
    "The computer's clock is earlier than the time at which this notice was finalised. Check the clock. If it was wrong when you finalised the notice, write a new one",
];

/// A check of whether the notice is posted at one place.
pub struct PostingCheck {
    /// One of the notice's places.
    pub place: String,
    /// Whether the notice was there or had disappeared.
    pub seen: posting::Seen,
    /// The time of the check.
    pub at: Timestamp,
}

/// Records, with a photo, that a notice was posted or found missing at a place.
pub fn record_posting_check(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    notice: &Notice,
    observation: PostingCheck,
    photo: &SanitisedFile,
) -> Result<rows::Posting> {
    clock::check(ctx)?;

    let frozen_at = notice.row.frozen_at.ok_or(Refusal::NoticeNotFrozen)?;
    let fault = |field, reason| Refusal::Field { field, reason };
    let is_same_place =
        |place: &&String| **place == observation.place || **place == clean_line(&observation.place);
    let place = notice.places.iter().find(is_same_place);
    let place = place.ok_or(fault("place", FieldError::Unknown))?.clone();
    if ctx.now < frozen_at && observation.at < frozen_at {
        return Err(fields::invalid_field("at", "unknown", CLOCK_BEHIND));
    }
    if observation.at < frozen_at || observation.at > ctx.now + MAX_CLOCK_SKEW {
        return Err(fault("at", FieldError::Unknown).into());
    }

    let id: PostingId = ctx.new_id();
    let file = files::save(ctx, access.community(), Owner(FileKind::Posting, &id), photo, None)?;
    let row = rows::Posting {
        id,
        notice_id: notice.row.id.clone(),
        place,
        seen: observation.seen,
        at: observation.at,
        recorded_at: ctx.now,
        recorded_by: access.caller().account.clone(),
        photo_id: file.id,
        photo_digest: file.digest,
    };
    rows::add_posting(ctx.conn, &row)?;

    let details = [("notice", notice.row.id.as_str().into()), ("seen", row.seen.word().into())];
    audit::record_in_community(ctx, access, Entry::NoticePosted, &row.id, &details)?;

    follow_posting_change(ctx, access, notice)?;
    Ok(row)
}

/// Updates whatever depends on the time since which the notice has been posted everywhere.
pub(super) fn follow_posting_change(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    notice: &Notice,
) -> Result<()> {
    let poll = polls::load(ctx, access, &notice.row.poll_id)?;
    super::resets::record_if_posted(ctx, &poll, notice)?;
    polls::postpone_finalization(ctx, &poll)?;
    polls::retry_refused_steps(ctx, &poll.row.id)
}

/// Returns a page of a notice's posting log, oldest entry first.
pub fn list_postings(
    ctx: &mut Context<'_>,
    notice: &Notice,
    after: &str,
    limit: i64,
) -> Result<Vec<rows::Posting>> {
    Ok(rows::postings(ctx.conn, &notice.row.id, after, limit)?)
}

/// Returns the photo of a posting check. The access is recorded in the audit log, as the photo may
/// show more than the notice.
pub fn open_photo(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    notice: &Notice,
    posting: &PostingId,
) -> Result<(StoredMediaType, Zeroizing<Vec<u8>>)> {
    let entry = rows::posting(ctx.conn, &notice.row.id, posting)?.ok_or(Error::NotFound)?;
    let details = [("notice", notice.row.id.as_str().into())];
    audit::record_in_community(ctx, access, Entry::LookedAtPosting, &entry.id, &details)?;
    let (file, bytes) = files::open(ctx, Owner(FileKind::Posting, &entry.id), &entry.photo_id)?;
    Ok((file.media, bytes))
}
