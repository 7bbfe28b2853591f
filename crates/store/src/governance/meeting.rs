//! The meetings of owners' committees.

use crate::StoredDate;
use crate::base::prelude::*;

column_enum! {
    pub enum MeetingState {
        Draft,
        /// The agenda is posted on the board.
        Called,
        /// The minutes are entered, and can still be corrected.
        Held,
        /// The resolutions are posted on the board.
        Posted,
        Cancelled,
    }
}

table! {
    #[derive(AsChangeset)]
    pub struct MeetingRow in meetings (id) {
        /// UUIDv7.
        pub id: MeetingId,
        #[diesel(skip_update)]
        pub community_id: CommunityId,
        #[diesel(skip_update)]
        pub term_id: TermId,
        pub version: i64,
        pub state: MeetingState,
        pub day: StoredDate,
        /// Time, place and agenda, as JSON.
        pub plan: String,
        /// The minutes, as encrypted JSON.
        pub minutes: Option<String>,
        /// The day on which the agenda was posted.
        pub called_on: Option<StoredDate>,
        pub agenda_entry: Option<BoardEntryId>,
        /// The id of the board entry that announces the resolutions or the cancellation.
        pub notice_entry: Option<BoardEntryId>,
        #[diesel(skip_update)]
        pub created_at: Timestamp,
    }
}

pub fn add(conn: &mut Connection, row: &MeetingRow) -> Result<()> {
    diesel::insert_into(meetings::table).values(row).run(conn)
}

pub fn find(
    conn: &mut Connection,
    community: &CommunityId,
    id: &MeetingId,
) -> Result<Option<MeetingRow>> {
    let row = meetings::table.find(id).filter(meetings::community_id.eq(community));
    row.first_optional(conn)
}

/// One page of a community's meetings, latest first. The page starts after the meeting with this
/// day and id.
pub fn page(
    conn: &mut Connection,
    community: &CommunityId,
    day: &str,
    id: &str,
    limit: i64,
) -> Result<Vec<MeetingRow>> {
    let is_earlier = meetings::day.lt(day).or(meetings::day.eq(day).and(meetings::id.lt(id)));
    let rows = meetings::table.filter(meetings::community_id.eq(community)).filter(is_earlier);
    rows.order((meetings::day.desc(), meetings::id.desc())).limit(limit).load(conn)
}

pub fn count(conn: &mut Connection, community: &CommunityId, term: &TermId) -> Result<i64> {
    let rows = meetings::table
        .filter(meetings::community_id.eq(community))
        .filter(meetings::term_id.eq(term));
    rows.count().get_result(conn)
}

/// The meetings of a term that have minutes and took place after the date `after`.
pub fn list_held(
    conn: &mut Connection,
    community: &CommunityId,
    term: &TermId,
    after: StoredDate,
) -> Result<Vec<MeetingRow>> {
    let rows = meetings::table
        .filter(meetings::community_id.eq(community))
        .filter(meetings::term_id.eq(term));
    let rows = rows.filter(meetings::minutes.is_not_null()).filter(meetings::day.gt(after));
    rows.load(conn)
}

/// Saves a changed meeting. The community must be locked.
pub fn update(conn: &mut Connection, row: &MeetingRow) -> Result<()> {
    diesel::update(meetings::table.find(&row.id)).set(row).run(conn)
}

pub fn remove(conn: &mut Connection, id: &MeetingId) -> Result<()> {
    diesel::delete(meetings::table.find(id)).run(conn)
}
