//! Mandates: proxies, guardians and helpers.

use crate::base::prelude::*;
use crate::voting::voter::poll_voters;

column_enum! {
    /// The kind of mandate: proxy (委托), guardian (监护) or help (帮扶).
    pub enum MandateKind { Proxy, Guardian, Help }
}

table! {
    /// Permission for somebody to vote on behalf of a voter, or to help the voter vote.
    pub struct Mandate in mandates (id) {
        /// UUIDv7.
        pub id: MandateId,
        pub poll_id: PollId,
        /// The voter's number.
        pub number: i64,
        pub kind: MandateKind,
        /// Keyed digest of the ID number of the person who acts for the voter.
        pub agent: Option<String>,
        /// The terms of the mandate, as encrypted JSON.
        pub terms: String,
        pub recorded_by: AccountId,
        pub recorded_at: Timestamp,
        /// When it was used to vote.
        pub used_at: Option<Timestamp>,
        pub withdrawn_at: Option<Timestamp>,
    }
}

diesel::allow_tables_to_appear_in_same_query!(mandates, poll_voters);

pub fn add(conn: &mut Connection, mandate: &Mandate) -> Result<()> {
    diesel::insert_into(mandates::table).values(mandate).run(conn)
}

#[diesel::dsl::auto_type]
fn join_voters() -> _ {
    mandates::table.inner_join(poll_voters::table.on(
        poll_voters::poll_id.eq(mandates::poll_id).and(poll_voters::number.eq(mandates::number)),
    ))
}

/// A poll's mandates with an id greater than `after`, each with its voter's building.
pub fn list(conn: &mut Connection, poll: &PollId, after: &str) -> Result<Vec<(String, Mandate)>> {
    let rows = join_voters().filter(mandates::poll_id.eq(poll)).filter(mandates::id.gt(after));
    rows.order(mandates::id).select((poll_voters::building, Mandate::as_select())).load(conn)
}

/// Returns the active `help` mandates of the voters with these credentials, as pairs of credential
/// and mandate.
pub fn list_help_mandates(
    conn: &mut Connection,
    poll: &PollId,
    credentials: &[String],
) -> Result<Vec<(String, Mandate)>> {
    if credentials.is_empty() {
        return Ok(Vec::new());
    }
    let help_mandates = join_voters()
        .filter(mandates::poll_id.eq(poll))
        .filter(mandates::kind.eq(MandateKind::Help));
    let rows = help_mandates
        .filter(mandates::withdrawn_at.is_null())
        .filter(poll_voters::point.eq_any(credentials));
    rows.select((poll_voters::point.assume_not_null(), Mandate::as_select())).load(conn)
}

pub fn by_id(conn: &mut Connection, poll: &PollId, id: &MandateId) -> Result<Option<Mandate>> {
    let row = mandates::table.find(id).filter(mandates::poll_id.eq(poll));
    row.first_optional(conn)
}

/// A voter's mandate that is not withdrawn.
pub fn find_by_voter(conn: &mut Connection, poll: &PollId, number: i64) -> Result<Option<Mandate>> {
    let row =
        mandates::table.filter(mandates::poll_id.eq(poll)).filter(mandates::number.eq(number));
    row.filter(mandates::withdrawn_at.is_null()).first_optional(conn)
}

/// Returns a poll's mandates of this kind, except those that were withdrawn.
pub fn list_by_kind(
    conn: &mut Connection,
    poll: &PollId,
    kind: MandateKind,
) -> Result<Vec<Mandate>> {
    let rows = mandates::table.filter(mandates::poll_id.eq(poll)).filter(mandates::kind.eq(kind));
    rows.filter(mandates::withdrawn_at.is_null()).load(conn)
}

/// Records that a mandate was used to vote.
pub fn mark_used(conn: &mut Connection, id: &MandateId, now: Timestamp) -> Result<()> {
    diesel::update(mandates::table.find(id)).set(mandates::used_at.eq(now)).run(conn)
}

/// Withdraws a mandate. Returns false if it was already used or withdrawn.
pub fn withdraw(conn: &mut Connection, id: &MandateId, now: Timestamp) -> Result<bool> {
    let row = mandates::table
        .find(id)
        .filter(mandates::used_at.is_null())
        .filter(mandates::withdrawn_at.is_null());
    Ok(diesel::update(row).set(mandates::withdrawn_at.eq(now)).execute(conn)? == 1)
}
