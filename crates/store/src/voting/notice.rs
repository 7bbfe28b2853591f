//! Notices, and records of where they were posted.

use yepiao_assembly::notice::Kind as NoticeKind;
use yepiao_assembly::notice::posting::Seen;
use yepiao_assembly::relay::Enterer;

use crate::base::prelude::*;
use crate::plus_one;
use crate::voting::poll::polls;

table! {
    #[derive(Debug)]
    pub struct Notice in notices (id) {
        /// UUIDv7.
        pub id: NoticeId,
        pub poll_id: PollId,
        /// Row version, incremented on every update.
        pub version: i64,
        pub kind: NoticeKind,
        /// The text as JSON; canonical JSON once the notice is frozen.
        pub text: String,
        /// JSON array of the places where it must be posted.
        pub places: String,
        /// SHA-256 of the frozen text, hexadecimal.
        pub digest: Option<String>,
        /// Digest of the notice that this one corrects.
        pub corrects: Option<String>,
        pub created_at: Timestamp,
        pub created_by: AccountId,
        pub frozen_at: Option<Timestamp>,
        /// The account that froze it.
        pub frozen_by: Option<AccountId>,
        /// The role that froze the notice, if it did so on behalf of the issuing body (代录).
        pub relayed_by: Option<Enterer>,
        /// Structured data about the notice's content, as JSON.
        pub meaning: String,
    }
}

table! {
    /// The result of checking whether a notice is posted at a location. Rows are never changed
    /// ([`crate::base::guards`]).
    #[derive(Debug)]
    pub struct Posting in postings (id) {
        /// UUIDv7.
        pub id: PostingId,
        pub notice_id: NoticeId,
        /// The location that was checked.
        pub place: String,
        /// Whether the notice was found at this location.
        pub seen: Seen,
        /// When the location was checked.
        pub at: Timestamp,
        pub recorded_at: Timestamp,
        pub recorded_by: AccountId,
        /// The photo's file id.
        pub photo_id: FileId,
        /// SHA-256 of the photo, hexadecimal.
        pub photo_digest: String,
    }
}

diesel::allow_tables_to_appear_in_same_query!(notices, postings);
diesel::allow_tables_to_appear_in_same_query!(notices, polls);

pub fn add(conn: &mut Connection, notice: &Notice) -> Result<()> {
    diesel::insert_into(notices::table).values(notice).run(conn)
}

pub fn by_id(conn: &mut Connection, poll: &PollId, id: &NoticeId) -> Result<Option<Notice>> {
    let row = notices::table.find(id).filter(notices::poll_id.eq(poll));
    row.first_optional(conn)
}

/// The frozen notice with this digest.
pub fn by_digest(conn: &mut Connection, digest: &str) -> Result<Option<Notice>> {
    let row = notices::table.filter(notices::digest.eq(digest));
    row.first_optional(conn)
}

/// Returns a page of a poll's notices with an id greater than `after`, oldest first. `only_frozen`
/// excludes drafts.
pub fn page(
    conn: &mut Connection,
    poll: &PollId,
    only_frozen: bool,
    after: &str,
    limit: i64,
) -> Result<Vec<Notice>> {
    let rows = notices::table.filter(notices::poll_id.eq(poll)).filter(notices::id.gt(after));
    let rows = rows.order(notices::id).limit(limit);
    if only_frozen {
        rows.filter(notices::digest.is_not_null()).load(conn)
    } else {
        rows.load(conn)
    }
}

/// The frozen notices of one kind in these polls, and all their postings, oldest first.
pub fn list_frozen_with_postings(
    conn: &mut Connection,
    polls: &[&PollId],
    kind: NoticeKind,
) -> Result<(Vec<Notice>, Vec<Posting>)> {
    let frozen = || {
        notices::table
            .filter(notices::poll_id.eq_any(polls))
            .filter(notices::kind.eq(kind))
            .filter(notices::digest.is_not_null())
    };
    let rows = postings::table
        .filter(postings::notice_id.eq_any(frozen().select(notices::id)))
        .order(postings::id);
    Ok((frozen().load(conn)?, rows.load(conn)?))
}

/// A frozen notice without its text.
#[derive(Queryable)]
pub struct FrozenNotice {
    pub id: NoticeId,
    pub poll_id: PollId,
    pub digest: String,
    pub frozen_at: Timestamp,
    /// When its poll became public.
    pub public_since: Option<Timestamp>,
    pub poll_title: String,
    pub kind: NoticeKind,
    /// Digest of the notice that this one corrects.
    pub corrects: Option<String>,
}

/// The frozen notices of all polls of a community.
pub fn list_frozen(conn: &mut Connection, community: &CommunityId) -> Result<Vec<FrozenNotice>> {
    let rows = notices::table.inner_join(polls::table.on(polls::id.eq(notices::poll_id)));
    let rows = rows.filter(polls::community_id.eq(community)).filter(notices::digest.is_not_null());
    let digest = notices::digest.assume_not_null();
    let frozen_at = notices::frozen_at.assume_not_null();
    let columns = (
        notices::id,
        notices::poll_id,
        digest,
        frozen_at,
        polls::public_since,
        polls::title,
        notices::kind,
        notices::corrects,
    );
    rows.select(columns).load(conn)
}

/// Whether another poll of the community has a frozen notice of this kind.
pub fn is_frozen_in_other_poll(
    conn: &mut Connection,
    community: &CommunityId,
    poll: &PollId,
    kind: NoticeKind,
) -> Result<bool> {
    let other_polls = polls::table
        .filter(polls::community_id.eq(community))
        .filter(polls::id.ne(poll))
        .select(polls::id);
    let rows =
        notices::table.filter(notices::poll_id.eq_any(other_polls)).filter(notices::kind.eq(kind));
    diesel::select(diesel::dsl::exists(rows.filter(notices::digest.is_not_null()))).get_result(conn)
}

/// A poll's newest notice.
pub fn latest(conn: &mut Connection, poll: &PollId) -> Result<Option<Notice>> {
    let rows = notices::table.filter(notices::poll_id.eq(poll)).order(notices::id.desc());
    rows.first_optional(conn)
}

/// Digests of the frozen notices that correct this one.
pub fn corrections(conn: &mut Connection, digest: &str) -> Result<Vec<String>> {
    let rows = notices::table.filter(notices::corrects.eq(digest)).order(notices::id);
    rows.filter(notices::digest.is_not_null()).select(notices::digest.assume_not_null()).load(conn)
}

#[diesel::dsl::auto_type]
fn unchanged_draft<'n>(id: &'n NoticeId, version: i64) -> _ {
    notices::table.find(id).filter(notices::version.eq(version)).filter(notices::digest.is_null())
}

/// Updates a draft's text and locations, unless it was changed since `notice.version`. Returns
/// whether it was updated.
pub fn update(conn: &mut Connection, notice: &Notice) -> Result<bool> {
    let row = unchanged_draft(&notice.id, notice.version);
    let change = (
        notices::text.eq(&notice.text),
        notices::places.eq(&notice.places),
        notices::version.eq(plus_one(notices::version)),
    );
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}

/// Updates a notice's metadata, unless it was changed since `notice.version`. Returns whether it was
/// updated.
pub fn update_meaning(conn: &mut Connection, notice: &Notice) -> Result<bool> {
    let row = notices::table.find(&notice.id).filter(notices::version.eq(notice.version));
    let change =
        (notices::meaning.eq(&notice.meaning), notices::version.eq(plus_one(notices::version)));
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}

/// Freezes a draft with its text and mark, unless the row was changed since `notice.version`.
/// Returns whether it was frozen.
pub fn freeze(
    conn: &mut Connection,
    notice: &Notice,
    digest: &str,
    at: Timestamp,
    account: &AccountId,
) -> Result<bool> {
    let row = unchanged_draft(&notice.id, notice.version);
    let change = (
        notices::text.eq(&notice.text),
        notices::meaning.eq(&notice.meaning),
        notices::digest.eq(digest),
        notices::frozen_at.eq(at),
        notices::frozen_by.eq(account),
        notices::relayed_by.eq(notice.relayed_by),
        notices::version.eq(plus_one(notices::version)),
    );
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}

/// Deletes a draft, unless it was changed since `version`. Returns whether it was deleted.
pub fn discard(conn: &mut Connection, id: &NoticeId, version: i64) -> Result<bool> {
    let row = unchanged_draft(id, version);
    Ok(diesel::delete(row).execute(conn)? == 1)
}

pub fn add_posting(conn: &mut Connection, posting: &Posting) -> Result<()> {
    diesel::insert_into(postings::table).values(posting).run(conn)
}

/// Returns a page of a notice's postings with an id greater than `after`, oldest first.
pub fn postings(
    conn: &mut Connection,
    notice: &NoticeId,
    after: &str,
    limit: i64,
) -> Result<Vec<Posting>> {
    let rows =
        postings::table.filter(postings::notice_id.eq(notice)).filter(postings::id.gt(after));
    rows.order(postings::id).limit(limit).load(conn)
}

pub fn posting(
    conn: &mut Connection,
    notice: &NoticeId,
    id: &PostingId,
) -> Result<Option<Posting>> {
    let row = postings::table.find(id).filter(postings::notice_id.eq(notice));
    row.first_optional(conn)
}
