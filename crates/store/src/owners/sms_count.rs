//! Counts the SMS that were sent, by day, community and part of the budget.

use diesel::dsl::sql;
use diesel::sql_types::BigInt;

use self::sms_counts::dsl;
use crate::base::budget_limit::SERVICE_SCOPE;
use crate::base::prelude::*;
use crate::column_plus;

column_enum! {
    /// An allocation within the SMS budget. A message can use only its own allocation.
    pub enum Share {
        /// Codes for voters who have shown their slip.
        VotingCodes,
        /// Tells people what was done in their name, such as a ballot or a changed phone number.
        Warnings,
        /// Slips, reminders, decisions and tests, and all messages of a rehearsal.
        Notices,
        /// Codes for visitors who name a person on the roll.
        OwnerCodes,
        /// Petition codes and notices sent to numbers already on file.
        Petitions,
        /// Petition codes sent to numbers that a visitor entered.
        TypedCodes,
        /// Codes for the staff's accounts.
        SignIn,
        /// The operator's alerts and tests.
        Operator,
    }
}

/// The shares whose counts are never shown for one community.
pub const PETITION_SHARES: [Share; 2] = [Share::Petitions, Share::TypedCodes];

table! {
    pub struct SmsCount in sms_counts (day, scope, share) {
        /// Days since 1970, in China.
        pub day: i64,
        /// A community's id, or [`SERVICE_SCOPE`].
        pub scope: String,
        pub share: Share,
        pub sent: i64,
    }
}

/// Adds to a counter and locks it. Returns whether it was created, or `StoreError::Duplicate` if
/// two transactions create it at once.
pub fn add(conn: &mut Connection, day: i64, scope: &str, share: Share, sent: i64) -> Result<bool> {
    let row = sms_counts::table
        .filter(dsl::day.eq(day))
        .filter(dsl::scope.eq(scope))
        .filter(dsl::share.eq(share));
    if diesel::update(row).set(dsl::sent.eq(column_plus(dsl::sent, sent))).execute(conn)? == 1 {
        return Ok(false);
    }

    diesel::insert_into(sms_counts::table)
        .values(SmsCount { day, scope: scope.to_owned(), share, sent })
        .execute(conn)?;
    Ok(true)
}

/// The counts of one day for a community or for the service.
pub fn list_for(conn: &mut Connection, day: i64, scope: &str) -> Result<Vec<SmsCount>> {
    let rows = sms_counts::table.filter(dsl::day.eq(day)).filter(dsl::scope.eq(scope));
    rows.load(conn)
}

/// The counts of one day that have reached `min_sent`.
pub fn list_large(conn: &mut Connection, day: i64, min_sent: i64) -> Result<Vec<SmsCount>> {
    let rows = sms_counts::table.filter(dsl::day.eq(day)).filter(dsl::sent.ge(min_sent));
    rows.load(conn)
}

/// Counts all messages sent from day `first` to day `last`, inclusive.
pub fn sum_service(conn: &mut Connection, first: i64, last: i64) -> Result<i64> {
    let rows = sms_counts::table
        .filter(dsl::scope.eq(SERVICE_SCOPE))
        .filter(dsl::day.ge(first))
        .filter(dsl::day.le(last));
    rows.select(sql::<BigInt>("CAST(coalesce(sum(sent), 0) AS BIGINT)")).get_result(conn)
}

/// Counts each community's messages from day `first` to day `last`, excluding petition messages.
pub fn sum_by_community(
    conn: &mut Connection,
    communities: &[&CommunityId],
    first: i64,
    last: i64,
) -> Result<Vec<(CommunityId, i64)>> {
    let rows = sms_counts::table
        .filter(dsl::scope.eq_any(communities))
        .filter(dsl::day.ge(first))
        .filter(dsl::day.le(last));
    let rows = rows.filter(dsl::share.ne_all(PETITION_SHARES)).group_by(dsl::scope);
    rows.select((dsl::scope, sql::<BigInt>("CAST(sum(sent) AS BIGINT)"))).load(conn)
}

/// Deletes the per-community counts of petition messages before the given day.
pub fn delete_petition_counts(conn: &mut Connection, before: i64) -> Result<()> {
    let rows = sms_counts::table.filter(dsl::day.lt(before)).filter(dsl::scope.ne(SERVICE_SCOPE));
    diesel::delete(rows.filter(dsl::share.eq_any(PETITION_SHARES))).run(conn)
}
