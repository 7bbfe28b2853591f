//! Requests for a paper ballot or a new slip.

use diesel::dsl::sql;
use diesel::sql_types::Bool;

use crate::base::prelude::*;
use crate::voting::slip_delivery::is_delivered_sql;
use crate::voting::voter::{VoterSummary, poll_voters};

column_enum! {
    /// What a voter asks for.
    pub enum RequestKind {
        /// A paper ballot.
        Paper,
        /// A new slip.
        Slip,
    }
}

table! {
    pub struct VoterRequest in voter_requests (id) {
        /// UUIDv7.
        pub id: VoterRequestId,
        pub poll_id: PollId,
        pub number: i64,
        pub wants: RequestKind,
        /// Whether the voter used their slip to make the request.
        pub with_slip: bool,
        /// Unused, because closing a request on a vote would reveal who voted. It is written as
        /// false, since the column is `NOT NULL` without a default.
        pub ends_with_vote: bool,
        /// When the voter first made the request.
        pub asked_at: Timestamp,
        /// When it was fulfilled or marked as done.
        pub ended_at: Option<Timestamp>,
        /// Callback numbers left by absent owners, as encrypted JSON.
        pub callbacks: Option<String>,
        /// Whether the request came only from owners who are away.
        pub is_remote: bool,
    }
}

diesel::allow_tables_to_appear_in_same_query!(voter_requests, poll_voters);

/// Inserts a request. Returns `StoreError::Duplicate` if the voter already has an open request of
/// this kind.
pub fn add(conn: &mut Connection, request: &VoterRequest) -> Result<()> {
    diesel::insert_into(voter_requests::table).values(request).run(conn)
}

pub fn by_id(
    conn: &mut Connection,
    poll: &PollId,
    id: &VoterRequestId,
) -> Result<Option<VoterRequest>> {
    let row = voter_requests::table.find(id).filter(voter_requests::poll_id.eq(poll));
    row.first_optional(conn)
}

/// Finds a voter's open request of this kind.
pub fn find_open_request(
    conn: &mut Connection,
    poll: &PollId,
    number: i64,
    kind: RequestKind,
) -> Result<Option<VoterRequest>> {
    let rows = voter_requests::table
        .filter(voter_requests::poll_id.eq(poll))
        .filter(voter_requests::number.eq(number));
    let row =
        rows.filter(voter_requests::wants.eq(kind)).filter(voter_requests::ended_at.is_null());
    row.first_optional(conn)
}

/// Updates an open request when the voter repeats it.
pub fn renew(conn: &mut Connection, request: &VoterRequest) -> Result<()> {
    let change = (
        voter_requests::with_slip.eq(request.with_slip),
        voter_requests::callbacks.eq(request.callbacks.as_deref()),
        voter_requests::is_remote.eq(request.is_remote),
    );
    diesel::update(voter_requests::table.find(&request.id)).set(change).run(conn)
}

/// Closes a request, or reopens it if `ended_at` is `None`.
pub fn set_end(
    conn: &mut Connection,
    id: &VoterRequestId,
    ended_at: Option<Timestamp>,
) -> Result<()> {
    diesel::update(voter_requests::table.find(id))
        .set(voter_requests::ended_at.eq(ended_at))
        .run(conn)
}

pub fn erase_callbacks(conn: &mut Connection, poll: &PollId) -> Result<()> {
    let rows = voter_requests::table.filter(voter_requests::poll_id.eq(poll));
    diesel::update(rows).set(voter_requests::callbacks.eq(None::<String>)).run(conn)
}

/// The requests of the voters with numbers in `from..=to`, oldest first.
pub fn list_in_range(
    conn: &mut Connection,
    poll: &PollId,
    from: i64,
    to: i64,
) -> Result<Vec<VoterRequest>> {
    let rows = voter_requests::table.filter(voter_requests::poll_id.eq(poll));
    let rows = rows.filter(voter_requests::number.ge(from)).filter(voter_requests::number.le(to));
    rows.order((voter_requests::asked_at, voter_requests::id)).load(conn)
}

/// Returns the number and holders of each voter who has a request and matches `holder`. Only voters
/// with requests are scanned.
pub fn list_requesters(
    conn: &mut Connection,
    poll: &PollId,
    holder: &OwnerId,
) -> Result<Vec<(i64, String)>> {
    let numbers = voter_requests::table
        .filter(voter_requests::poll_id.eq(poll))
        .select(voter_requests::number);
    let rows = poll_voters::table
        .filter(poll_voters::poll_id.eq(poll))
        .filter(poll_voters::number.eq_any(numbers));
    let rows = rows.filter(poll_voters::holders.like(format!("%{holder}%")));
    rows.select((poll_voters::number, poll_voters::holders)).load(conn)
}

#[diesel::dsl::auto_type]
fn join_voters() -> _ {
    let same_poll = poll_voters::poll_id.eq(voter_requests::poll_id);
    let same_voter = same_poll.and(poll_voters::number.eq(voter_requests::number));
    voter_requests::table.inner_join(poll_voters::table.on(same_voter))
}

/// The requests of a poll that have not ended, with their voters, oldest first.
pub fn list_open_requests(
    conn: &mut Connection,
    poll: &PollId,
) -> Result<Vec<(VoterRequest, VoterSummary)>> {
    let rows = join_voters()
        .filter(voter_requests::poll_id.eq(poll))
        .filter(voter_requests::ended_at.is_null());
    rows.order(voter_requests::id)
        .select((VoterRequest::as_select(), VoterSummary::as_select()))
        .load(conn)
}

/// Matches a voter's latest slip request if its replacement slip was printed but not yet delivered.
const AWAITS_DELIVERY_SQL: &str = concat!(
    "(EXISTS (
    SELECT 1 FROM slips slip
    WHERE slip.poll_id = voter_requests.poll_id AND slip.number = voter_requests.number AND slip.void_at IS NULL
    AND slip.sent IS NULL AND slip.issued_at >= voter_requests.ended_at AND NOT ",
    is_delivered_sql!(),
    ") AND NOT EXISTS (
    SELECT 1 FROM voter_requests later
    WHERE later.poll_id = voter_requests.poll_id AND later.number = voter_requests.number
    AND later.wants = voter_requests.wants AND later.asked_at > voter_requests.asked_at
))"
);

/// Lists the closed requests whose new slip may still need delivering, with each voter's building,
/// oldest first.
pub fn list_awaiting_delivery(
    conn: &mut Connection,
    poll: &PollId,
) -> Result<Vec<(VoterRequest, String)>> {
    let rows = join_voters()
        .filter(voter_requests::poll_id.eq(poll))
        .filter(voter_requests::wants.eq(RequestKind::Slip));
    let rows = rows.filter(sql::<Bool>(AWAITS_DELIVERY_SQL)).order(voter_requests::asked_at);
    rows.select((VoterRequest::as_select(), poll_voters::building)).load(conn)
}
