//! Public texts that were taken down, each with its encrypted copy.

use yepiao_assembly::relay::Enterer;

use crate::base::prelude::*;
use crate::load_where_in;

column_enum! {
    /// The kind of a public text.
    pub enum Subject {
        /// An entry of the board.
        Entry,
        /// A survey, a draft for comments or a recorded vote.
        List,
        /// A published comment on a draft, with its answer.
        Comment,
        Petition,
        /// An issue's summary, or a reply to it.
        Issue,
    }
}

column_enum! {
    /// How much was taken down.
    pub enum Scope {
        /// Only the attachments.
        Files,
        /// The text and the attachments.
        Text,
        /// A list's title, questions and options too.
        Everything,
        /// The text was replaced by a new one.
        Replaced,
    }
}

column_enum! {
    /// The public reason. It is a fixed choice, because free text could itself need taking down.
    pub enum Ground { PersonalData, Abuse, Other }
}

table! {
    /// A take-down without its copy.
    #[derive(Debug, Clone)]
    pub struct TakeDownRow in take_downs (id) {
        /// UUIDv7.
        pub id: TakeDownId,
        pub community_id: CommunityId,
        pub subject: Subject,
        pub subject_id: String,
        /// The number of a comment or a reply. 0 for the subject itself.
        pub part: i64,
        /// The sequence number within the subject, starting at 1.
        pub number: i64,
        pub scope: Scope,
        pub ground: Option<Ground>,
        pub taken_by: Enterer,
        /// `None` if it was taken down before copies were kept.
        pub account_id: Option<AccountId>,
        pub taken_at: Timestamp,
        /// The digests of the attachments that are kept with the copy, separated by spaces.
        pub files: String,
        /// When the copy is erased. `None` if there is no copy.
        pub erase_at: Option<Timestamp>,
        /// When the text was put back, and in which role.
        pub undone_at: Option<Timestamp>,
        pub undone_by: Option<Enterer>,
    }
    other columns {
        sealed: Option<String>,
    }
}

pub fn add(conn: &mut Connection, row: &TakeDownRow) -> Result<()> {
    diesel::insert_into(take_downs::table).values(row).run(conn)
}

pub fn set_copy(conn: &mut Connection, id: &TakeDownId, sealed_copy: &str) -> Result<()> {
    diesel::update(take_downs::table.find(id)).set(take_downs::sealed.eq(sealed_copy)).run(conn)
}

pub fn mark_undone(
    conn: &mut Connection,
    id: &TakeDownId,
    at: Timestamp,
    by: Enterer,
) -> Result<()> {
    diesel::update(take_downs::table.find(id))
        .set((take_downs::undone_at.eq(at), take_downs::undone_by.eq(by)))
        .run(conn)
}

pub fn find_copy(conn: &mut Connection, id: &TakeDownId) -> Result<Option<String>> {
    Ok(take_downs::table
        .find(id)
        .select(take_downs::sealed)
        .first_optional::<Option<String>>(conn)?
        .flatten())
}

pub fn by_id(
    conn: &mut Connection,
    community: &CommunityId,
    id: &TakeDownId,
) -> Result<Option<TakeDownRow>> {
    let row = take_downs::table.find(id).filter(take_downs::community_id.eq(community));
    row.select(TakeDownRow::as_select()).first_optional(conn)
}

/// The take-downs of a subject and its parts, oldest first.
pub fn list_by_subject(conn: &mut Connection, subject_id: &str) -> Result<Vec<TakeDownRow>> {
    let rows = take_downs::table.filter(take_downs::subject_id.eq(subject_id));
    rows.order(take_downs::number).select(TakeDownRow::as_select()).load(conn)
}

/// The take-downs of these subjects that are not undone.
pub fn list_in_effect(conn: &mut Connection, subject_ids: &[&str]) -> Result<Vec<TakeDownRow>> {
    let rows =
        take_downs::table.filter(take_downs::undone_at.is_null()).select(TakeDownRow::as_select());
    load_where_in!(conn, rows, take_downs::subject_id, subject_ids)
}

/// One page of a community's take-downs of these subjects, with ids below `before`, newest first.
pub fn page(
    conn: &mut Connection,
    community: &CommunityId,
    subjects: &[Subject],
    before: &str,
    limit: i64,
) -> Result<Vec<TakeDownRow>> {
    let rows = take_downs::table
        .filter(take_downs::community_id.eq(community))
        .filter(take_downs::subject.eq_any(subjects))
        .filter(take_downs::id.lt(before));
    rows.order(take_downs::id.desc()).limit(limit).select(TakeDownRow::as_select()).load(conn)
}

/// Returns the take-downs that still retain attachments.
pub fn list_with_files(conn: &mut Connection, community: &CommunityId) -> Result<Vec<TakeDownRow>> {
    let rows = take_downs::table
        .filter(take_downs::community_id.eq(community))
        .filter(take_downs::files.ne(""));
    rows.select(TakeDownRow::as_select()).load(conn)
}

/// The ids of the copies that expire by `until`.
pub fn list_expiring(
    conn: &mut Connection,
    community: &CommunityId,
    until: Timestamp,
) -> Result<Vec<TakeDownId>> {
    let rows = take_downs::table
        .filter(take_downs::community_id.eq(community))
        .filter(take_downs::erase_at.le(until));
    rows.select(take_downs::id).load(conn)
}

pub fn postpone_erasure(conn: &mut Connection, id: &TakeDownId, until: Timestamp) -> Result<()> {
    diesel::update(take_downs::table.find(id)).set(take_downs::erase_at.eq(until)).run(conn)
}

/// Deletes the copy and releases its attachments. The row stays, because the public notice is made
/// from it.
pub fn erase_copy(conn: &mut Connection, id: &TakeDownId) -> Result<()> {
    let change = (
        take_downs::sealed.eq(None::<String>),
        take_downs::files.eq(""),
        take_downs::erase_at.eq(None::<Timestamp>),
    );
    diesel::update(take_downs::table.find(id)).set(change).run(conn)
}
