//! Announced and finished erasures, and the legal holds that block them.

use crate::base::prelude::*;

column_enum! {
    /// The kinds of data to erase, in the order in which they must be erased.
    #[derive(PartialOrd, Ord)]
    pub enum Kind {
        Poll,
        /// The personal data in a named list or a petition.
        List,
        Roll,
        Import,
        Claim,
        Issue,
    }
}

table! {
    /// An announced or completed erasure of a poll's or a named list's personal data, of a roll
    /// version, or of an import.
    #[derive(Debug, PartialEq, Eq)]
    pub struct Erasure in erasures (subject) {
        /// The id of the poll, list, roll or import to erase.
        pub subject: String,
        pub community_id: CommunityId,
        pub kind: Kind,
        pub due_at: Timestamp,
        pub done_at: Option<Timestamp>,
    }
}

table! {
    /// A legal hold: during a dispute, none of the community's data is erased.
    pub struct LegalHold in erasure_holds (id) {
        /// The community's id.
        pub id: CommunityId,
        /// The reason for the hold, encrypted.
        pub reason: String,
        pub placed_at: Timestamp,
        /// Whether a supervisor placed the hold or took it over. The committee can then neither
        /// change nor lift it.
        pub by_supervisor: bool,
    }
}

/// Records that an erasure has been announced.
pub fn add(conn: &mut Connection, erasure: &Erasure) -> Result<()> {
    diesel::insert_into(erasures::table).values(erasure).run(conn)
}

/// All erasures of a community, the earliest first.
pub fn list(conn: &mut Connection, community: &CommunityId) -> Result<Vec<Erasure>> {
    let rows = erasures::table
        .filter(erasures::community_id.eq(community))
        .order((erasures::due_at, erasures::subject));
    rows.load(conn)
}

/// Whether this poll, list, roll version or import was erased.
pub fn is_erased(conn: &mut Connection, subject: &str) -> Result<bool> {
    Ok(erasures::table
        .find(subject)
        .filter(erasures::done_at.is_not_null())
        .count()
        .get_result::<i64>(conn)?
        > 0)
}

/// Marks an erasure as done.
pub fn finish(conn: &mut Connection, subject: &str, now: Timestamp) -> Result<()> {
    diesel::update(erasures::table.find(subject)).set(erasures::done_at.eq(now)).run(conn)
}

/// Cancels an announced erasure that is not done yet.
pub fn cancel(conn: &mut Connection, subject: &str) -> Result<()> {
    diesel::delete(erasures::table.find(subject).filter(erasures::done_at.is_null())).run(conn)
}

/// Cancels the announced erasures of all communities.
pub(crate) fn cancel_all(conn: &mut Connection) -> Result<()> {
    diesel::delete(erasures::table.filter(erasures::done_at.is_null())).run(conn)
}

pub fn find_hold(conn: &mut Connection, community: &CommunityId) -> Result<Option<LegalHold>> {
    erasure_holds::table.find(community).first_optional(conn)
}

pub fn add_hold(conn: &mut Connection, hold: &LegalHold) -> Result<()> {
    diesel::insert_into(erasure_holds::table).values(hold).run(conn)
}

/// Removes a legal hold. Returns whether it existed.
pub fn remove_hold(conn: &mut Connection, community: &CommunityId) -> Result<bool> {
    Ok(diesel::delete(erasure_holds::table.find(community)).execute(conn)? == 1)
}
