//! Named lists (签名册) with their lines, comments and final tables. A line is one response of one
//! voter, and is never updated.

use diesel::dsl::{count_star, max, min};
use yepiao_assembly::list::Purpose;

use crate::base::prelude::*;
use crate::upkeep::task::Backlog;
use crate::{load_in_batches, load_where_in};

column_enum! {
    /// The state of a list in the database. There is no `Open`: a published list is open from
    /// `opens_at`, without any write.
    pub enum StoredListState { Draft, Published, Closed, Cancelled }
}

table! {
    #[derive(AsChangeset)]
    pub struct ListRow in named_lists (id) {
        /// UUIDv7.
        pub id: NamedListId,
        #[diesel(skip_update)]
        pub community_id: CommunityId,
        /// Row version, incremented on every update.
        pub version: i64,
        pub purpose: Purpose,
        pub state: StoredListState,
        /// Title, text, questions and other settings, as JSON.
        pub content: String,
        /// The roll version at the time of publication. After closing, the version that was used
        /// for the count.
        pub roll_id: Option<RollId>,
        pub opens_at: Option<Timestamp>,
        /// The deadline for responses. A response at exactly this time is too late.
        pub closes_at: Option<Timestamp>,
        /// The staff account that created the list. `None` for a petition, which an owner opens.
        #[diesel(skip_update)]
        pub created_by: Option<AccountId>,
        #[diesel(skip_update)]
        pub created_at: Timestamp,
        pub published_at: Option<Timestamp>,
        /// When the list was closed or cancelled.
        pub ended_at: Option<Timestamp>,
        /// The published totals, as JSON.
        pub figures: Option<String>,
        pub cancel_reason: Option<String>,
        /// When late entry ends and the list closes automatically. It is `None` for drafts and
        /// petitions. For a list published by an older release, it is 0 until the service sets it.
        pub entry_ends_at: Option<Timestamp>,
    }
}

table! {
    /// One response of one voter. The evidence column is left out because it is large.
    #[derive(Clone)]
    pub struct LineRow in list_lines (id) {
        pub id: ListLineId,
        pub list_id: NamedListId,
        /// The response's number in its list, from 1, in order of arrival.
        pub number: i64,
        /// The voter's key at the time when the response arrived.
        pub voter: String,
        /// The voter's names, flats and answers, as encrypted JSON.
        pub content: String,
        /// The staff account that entered the response. `None` if an owner or a petition's
        /// initiator sent it.
        pub entered_by: Option<AccountId>,
        pub signed_at: Timestamp,
        pub recorded_at: Timestamp,
    }
    other columns {
        evidence: String,
    }
}

table! {
    /// A comment on a draft. It has the same id and number as the response that contains its text.
    pub struct CommentRow in list_comments (id) {
        pub id: ListLineId,
        pub list_id: NamedListId,
        pub community_id: CommunityId,
        pub number: i64,
        pub paragraph: Option<i64>,
        pub created_at: Timestamp,
        /// The staff's answer, as JSON.
        pub answer: Option<String>,
    }
}

diesel::table! {
    list_tables (id) {
        id -> Text,
        sealed -> Text,
    }
}

pub fn add(conn: &mut Connection, list: &ListRow) -> Result<()> {
    diesel::insert_into(named_lists::table).values(list).run(conn)
}

pub fn by_id(
    conn: &mut Connection,
    community: &CommunityId,
    id: &NamedListId,
) -> Result<Option<ListRow>> {
    let row = named_lists::table.find(id).filter(named_lists::community_id.eq(community));
    row.first_optional(conn)
}

pub fn list_by_ids(conn: &mut Connection, ids: &[&NamedListId]) -> Result<Vec<ListRow>> {
    load_where_in!(conn, named_lists::table, named_lists::id, ids)
}

/// Locks a list until the transaction ends.
pub fn lock(conn: &mut Connection, community: &CommunityId, id: &NamedListId) -> Result<()> {
    let row = named_lists::table.find(id).filter(named_lists::community_id.eq(community));
    diesel::update(row).set(named_lists::version.eq(named_lists::version)).run(conn)
}

/// All lists of a community, including petitions, newest first.
pub fn list_by_community(conn: &mut Connection, community: &CommunityId) -> Result<Vec<ListRow>> {
    let rows = named_lists::table.filter(named_lists::community_id.eq(community));
    rows.order(named_lists::id.desc()).load(conn)
}

/// Saves all columns that can change. The list must be locked.
pub fn save(conn: &mut Connection, list: &ListRow) -> Result<()> {
    diesel::update(named_lists::table.find(&list.id)).set(list).run(conn)
}

/// Deletes a list. It must have no responses: it is a draft, or its responses were erased.
pub fn remove(conn: &mut Connection, id: &NamedListId) -> Result<()> {
    diesel::delete(named_lists::table.find(id)).run(conn)
}

/// The community and id of each published list, of all communities, whose late entry has ended.
pub fn list_due(conn: &mut Connection, now: Timestamp) -> Result<Vec<(CommunityId, NamedListId)>> {
    let rows = named_lists::table
        .filter(named_lists::state.eq(StoredListState::Published))
        .filter(named_lists::entry_ends_at.le(now));
    rows.order(named_lists::entry_ends_at)
        .select((named_lists::community_id, named_lists::id))
        .load(conn)
}

/// Counts the lists that are past their deadline but not closed yet. Petitions are excluded.
pub fn load_overdue_backlog(
    conn: &mut Connection,
    community: &CommunityId,
    now: Timestamp,
) -> Result<Backlog> {
    let rows = named_lists::table
        .filter(named_lists::community_id.eq(community))
        .filter(named_lists::purpose.ne(Purpose::Petition))
        .filter(named_lists::state.eq(StoredListState::Published))
        .filter(named_lists::closes_at.le(now));
    rows.select((count_star(), min(named_lists::closes_at))).first(conn)
}

pub fn add_response(conn: &mut Connection, line: &LineRow, sealed_evidence: &str) -> Result<()> {
    let values = (line, list_lines::evidence.eq(sealed_evidence));
    diesel::insert_into(list_lines::table).values(values).run(conn)
}

pub fn has_response(conn: &mut Connection, id: &ListLineId) -> Result<bool> {
    Ok(list_lines::table.find(id).count().get_result::<i64>(conn)? > 0)
}

/// Lines are numbered without gaps, so this needs only the last one.
pub fn count_lines(conn: &mut Connection, list: &NamedListId) -> Result<i64> {
    let rows = list_lines::table.filter(list_lines::list_id.eq(list));
    Ok(rows.select(max(list_lines::number)).first::<Option<i64>>(conn)?.unwrap_or(0))
}

pub fn find_line(
    conn: &mut Connection,
    list: &NamedListId,
    id: &ListLineId,
) -> Result<Option<LineRow>> {
    let row = list_lines::table.find(id).filter(list_lines::list_id.eq(list));
    row.select(LineRow::as_select()).first_optional(conn)
}

pub fn find_response_by_number(
    conn: &mut Connection,
    list: &NamedListId,
    number: i64,
) -> Result<Option<LineRow>> {
    let row = list_lines::table
        .filter(list_lines::list_id.eq(list))
        .filter(list_lines::number.eq(number));
    row.select(LineRow::as_select()).first_optional(conn)
}

/// The responses that were stored under these voters' keys, in the order of arrival.
pub fn list_responses_by_voters(
    conn: &mut Connection,
    list: &NamedListId,
    voters: &[&str],
) -> Result<Vec<LineRow>> {
    let mut lines: Vec<LineRow> = load_in_batches(voters, |voters| {
        let rows =
            list_lines::table.filter(list_lines::list_id.eq(list)).select(LineRow::as_select());
        load_where_in!(conn, rows, list_lines::voter, voters)
    })?;
    // Sort here, because `ORDER BY` might make the database scan the whole list.
    lines.sort_by_key(|line| line.number);
    Ok(lines)
}

/// All responses of a list, in the order of arrival.
pub fn list_responses_in_order(conn: &mut Connection, list: &NamedListId) -> Result<Vec<LineRow>> {
    let rows = list_lines::table.filter(list_lines::list_id.eq(list));
    rows.order(list_lines::number).select(LineRow::as_select()).load(conn)
}

/// The id and the encrypted evidence of each response of a list.
pub fn list_evidence(
    conn: &mut Connection,
    list: &NamedListId,
) -> Result<Vec<(ListLineId, String)>> {
    list_lines::table
        .filter(list_lines::list_id.eq(list))
        .select((list_lines::id, list_lines::evidence))
        .load(conn)
}

/// Like [`list_evidence`], for the responses with these ids.
pub fn list_response_evidence(
    conn: &mut Connection,
    ids: &[&ListLineId],
) -> Result<Vec<(ListLineId, String)>> {
    let rows = list_lines::table.select((list_lines::id, list_lines::evidence));
    load_where_in!(conn, rows, list_lines::id, ids)
}

pub fn add_comment(conn: &mut Connection, comment: &CommentRow) -> Result<()> {
    diesel::insert_into(list_comments::table).values(comment).run(conn)
}

/// All comments on a draft, in the order of arrival.
pub fn list_comments_in_order(
    conn: &mut Connection,
    list: &NamedListId,
) -> Result<Vec<CommentRow>> {
    let rows = list_comments::table.filter(list_comments::list_id.eq(list));
    rows.order(list_comments::number).load(conn)
}

pub fn find_comment(
    conn: &mut Connection,
    list: &NamedListId,
    number: i64,
) -> Result<Option<CommentRow>> {
    let row = list_comments::table
        .filter(list_comments::list_id.eq(list))
        .filter(list_comments::number.eq(number));
    row.first_optional(conn)
}

/// The comments that have an answer, in the order of arrival.
pub fn list_answered_comments(
    conn: &mut Connection,
    list: &NamedListId,
) -> Result<Vec<CommentRow>> {
    let rows = list_comments::table
        .filter(list_comments::list_id.eq(list))
        .filter(list_comments::answer.is_not_null());
    rows.order(list_comments::number).load(conn)
}

pub fn set_answer(conn: &mut Connection, comment: &ListLineId, answer: &str) -> Result<()> {
    diesel::update(list_comments::table.find(comment))
        .set(list_comments::answer.eq(answer))
        .run(conn)
}

/// Counts the unanswered comments, except on cancelled lists.
pub fn load_comment_backlog(conn: &mut Connection, community: &CommunityId) -> Result<Backlog> {
    let cancelled_ids: Vec<NamedListId> = named_lists::table
        .filter(named_lists::community_id.eq(community))
        .filter(named_lists::state.eq(StoredListState::Cancelled))
        .select(named_lists::id)
        .load(conn)?;
    let rows = list_comments::table
        .filter(list_comments::community_id.eq(community))
        .filter(list_comments::answer.is_null())
        .filter(list_comments::list_id.ne_all(cancelled_ids));
    rows.select((count_star(), min(list_comments::created_at))).first(conn)
}

pub fn add_table(conn: &mut Connection, list: &NamedListId, sealed_table: &str) -> Result<()> {
    diesel::insert_into(list_tables::table)
        .values((list_tables::id.eq(list), list_tables::sealed.eq(sealed_table)))
        .run(conn)
}

pub fn find_table(conn: &mut Connection, list: &NamedListId) -> Result<Option<String>> {
    list_tables::table.find(list).select(list_tables::sealed).first_optional(conn)
}

/// Deletes a list's responses, its table, and the comments that were never published.
pub fn erase_names(conn: &mut Connection, list: &NamedListId) -> Result<()> {
    let unanswered_comments = list_comments::table
        .filter(list_comments::list_id.eq(list))
        .filter(list_comments::answer.is_null());
    diesel::delete(unanswered_comments).run(conn)?;
    diesel::delete(list_lines::table.filter(list_lines::list_id.eq(list))).run(conn)?;
    diesel::delete(list_tables::table.find(list)).run(conn)
}
