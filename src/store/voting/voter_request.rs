//! Requests for a paper ballot or a new slip.

use crate::store::base::prelude::*;
use crate::store::base::schema::{poll_voters, voter_requests};
use crate::store::voting::voter::VoterSummary;
use crate::store::{Connection, Millis, Result, text_enum};

text_enum! {
    /// What a voter asks for.
    pub(crate) enum RequestKind {
        /// A paper ballot.
        Paper,
        /// A new slip.
        Slip,
    }
}

#[derive(Queryable, Selectable, Insertable)]
#[diesel(table_name = voter_requests, treat_none_as_default_value = false)]
pub(crate) struct VoterRequest {
    /// UUIDv7.
    pub(crate) id: String,
    pub(crate) poll_id: String,
    pub(crate) number: i64,
    pub(crate) wants: RequestKind,
    /// Whether the voter used their slip to make the request.
    pub(crate) with_slip: bool,
    /// Whether the request is hidden once the voter has voted.
    pub(crate) ends_with_vote: bool,
    /// When the voter first made the request.
    pub(crate) asked_at: Millis,
    /// When it was fulfilled or marked as done.
    pub(crate) ended_at: Option<Millis>,
}

/// Inserts a request. Returns `StoreError::Duplicate` if the voter already has an open request of this kind.
pub(crate) fn add(conn: &mut Connection, request: &VoterRequest) -> Result<()> {
    diesel::insert_into(voter_requests::table).values(request).execute(conn)?;
    Ok(())
}

pub(crate) fn by_id(conn: &mut Connection, poll: &str, id: &str) -> Result<Option<VoterRequest>> {
    let row = voter_requests::table.find(id).filter(voter_requests::poll_id.eq(poll));
    Ok(row.select(VoterRequest::as_select()).first(conn).optional()?)
}

/// Finds a voter's open request of this kind.
pub(crate) fn find_open_request(
    conn: &mut Connection,
    (poll, number): (&str, i64),
    kind: RequestKind,
) -> Result<Option<VoterRequest>> {
    let rows = voter_requests::table.filter(voter_requests::poll_id.eq(poll)).filter(voter_requests::number.eq(number));
    let row = rows.filter(voter_requests::wants.eq(kind)).filter(voter_requests::ended_at.is_null());
    Ok(row.select(VoterRequest::as_select()).first(conn).optional()?)
}

/// Updates an open request when the voter repeats it.
pub(crate) fn renew(conn: &mut Connection, id: &str, with_slip: bool, ends_with_vote: bool) -> Result<()> {
    let change = (voter_requests::with_slip.eq(with_slip), voter_requests::ends_with_vote.eq(ends_with_vote));
    diesel::update(voter_requests::table.find(id)).set(change).execute(conn)?;
    Ok(())
}

pub(crate) fn end(conn: &mut Connection, (poll, number): (&str, i64), kind: RequestKind, now: Millis) -> Result<()> {
    let rows = voter_requests::table.filter(voter_requests::poll_id.eq(poll)).filter(voter_requests::number.eq(number));
    let row = rows.filter(voter_requests::wants.eq(kind)).filter(voter_requests::ended_at.is_null());
    diesel::update(row).set(voter_requests::ended_at.eq(now)).execute(conn)?;
    Ok(())
}

/// The requests of a poll that have not ended, with their voters, oldest first.
pub(crate) fn list_open_requests(conn: &mut Connection, poll: &str) -> Result<Vec<(VoterRequest, VoterSummary)>> {
    let same_voter = poll_voters::poll_id.eq(voter_requests::poll_id).and(poll_voters::number.eq(voter_requests::number));
    let rows = voter_requests::table.inner_join(poll_voters::table.on(same_voter));
    let rows = rows.filter(voter_requests::poll_id.eq(poll)).filter(voter_requests::ended_at.is_null());
    Ok(rows.order(voter_requests::id).select((VoterRequest::as_select(), VoterSummary::as_select())).load(conn)?)
}
