//! The outcomes of recent send attempts, across all communities.

use diesel::dsl::min;

use crate::base::prelude::*;

column_enum! {
    /// The stage of a message's journey: submission to the provider, or delivery by the carrier.
    pub enum Leg { Sending, Delivery }
}

column_enum! {
    pub enum LegOutcome {
        /// It was accepted, or delivered.
        Passed,
        /// It was refused, or reported as undelivered.
        Failed,
        /// The provider or gateway was unreachable or had an internal error.
        Unanswered,
    }
}

table! {
    #[derive(Debug)]
    pub struct SmsResult in sms_results (id) {
        /// The message's id if the provider accepted it, so that the report finds this row.
        pub id: String,
        pub leg: Leg,
        pub at: Timestamp,
        pub outcome: LegOutcome,
        /// The provider's or the carrier's error code. It can be empty.
        pub code: String,
        /// One byte of a keyed digest: enough to tell a few phones apart, and too little to find
        /// one.
        pub phone_tag: String,
        /// Whether a failure may be due to the number alone, which a visitor can choose.
        pub concerns_number: bool,
        /// Whether anybody may know that the message was sent.
        pub is_public: bool,
    }
}

pub fn add(conn: &mut Connection, result: &SmsResult) -> Result<()> {
    diesel::insert_into(sms_results::table).values(result).run(conn)
}

pub fn find_phone_tag(conn: &mut Connection, id: &MessageId) -> Result<Option<String>> {
    sms_results::table.find(id).select(sms_results::phone_tag).first_optional(conn)
}

/// Returns up to `limit` results after `cutoff`, the newest first.
pub fn list_latest(
    conn: &mut Connection,
    leg: Leg,
    cutoff: Timestamp,
    limit: i64,
    only_public: bool,
) -> Result<Vec<SmsResult>> {
    let rows =
        sms_results::table.filter(sms_results::leg.eq(leg)).filter(sms_results::at.gt(cutoff));
    let rows = rows.filter(sms_results::is_public.eq_any([true, only_public]));
    rows.order(sms_results::at.desc()).limit(limit).load(conn)
}

/// Returns when the current run of unanswered attempts began, or `None` if the latest attempt got a
/// response.
pub fn find_unresponsive_since(conn: &mut Connection) -> Result<Option<Timestamp>> {
    let attempts = sms_results::table.filter(sms_results::leg.eq(Leg::Sending));
    let answered = attempts.filter(sms_results::outcome.ne(LegOutcome::Unanswered));
    let answered_at: Option<Timestamp> =
        answered.order(sms_results::at.desc()).select(sms_results::at).first_optional(conn)?;
    attempts
        .filter(sms_results::at.gt(answered_at.unwrap_or(Timestamp::EPOCH)))
        .select(min(sms_results::at))
        .first(conn)
}

/// Deletes the results up to `cutoff`.
pub fn delete_old(conn: &mut Connection, cutoff: Timestamp) -> Result<()> {
    let rows = sms_results::table.filter(sms_results::leg.eq_any([Leg::Sending, Leg::Delivery]));
    diesel::delete(rows.filter(sms_results::at.le(cutoff))).run(conn)
}

/// Deletes the attempts in which a message was not accepted.
pub fn delete_failed_attempts(conn: &mut Connection) -> Result<()> {
    let rows = sms_results::table.filter(sms_results::leg.eq(Leg::Sending));
    diesel::delete(rows.filter(sms_results::outcome.ne(LegOutcome::Passed))).run(conn)
}
