//! One-time codes, and counters that limit how many are sent.

use self::code_limits::dsl as limits;
use self::codes::dsl;
use crate::base::clock::latest_credible;
use crate::base::prelude::*;
use crate::{StoreError, TimeDelta, plus_one};

column_enum! {
    /// The action that a code authorises.
    pub enum Purpose {
        /// An owner on the roll nominates themselves.
        SelfNomination,
        /// A recommended person accepts the nomination.
        Consent,
        /// An owner opens, signs or returns to a petition.
        Petition,
        /// A voter casts a ballot using a printed slip.
        Cast,
        /// A voter who received the slip by SMS fetches the credential.
        Release,
        /// An owner requests a poll's record that is no longer public.
        Record,
        /// An owner acts on the community's page.
        Owner,
    }
}

table! {
    /// A request for a one-time code. All digests are computed with a secret key.
    pub struct OneTimeCode in codes (id) {
        /// Digest of the secret that identifies this request. The secret is returned to the client
        /// that asked for the code.
        pub id: String,
        pub community_id: CommunityId,
        /// The action that the code authorises.
        pub purpose: Purpose,
        /// Digest that identifies the person or object that the code is for.
        pub subject_digest: String,
        pub digest: String,
        /// Digest of the second code, if one was sent.
        pub again_digest: Option<String>,
        /// Number of attempts to enter the code.
        pub attempts: i64,
        /// When the last code was sent.
        pub sent_at: Timestamp,
        pub expires_at: Timestamp,
        pub used_at: Option<Timestamp>,
        /// The key of the phone's counter of entered codes. `None` if nothing was sent.
        pub entered_key: Option<String>,
    }
}

diesel::table! {
    code_limits (key) {
        key -> Text,
        began_at -> BigInt,
        sent -> BigInt,
        last_at -> BigInt,
        turns -> Nullable<Text>,
    }
}

pub fn add(conn: &mut Connection, code: &OneTimeCode) -> Result<()> {
    diesel::insert_into(codes::table).values(code).run(conn)
}

pub fn by_id(conn: &mut Connection, id: &str) -> Result<Option<OneTimeCode>> {
    codes::table.find(id).first_optional(conn)
}

/// Returns the ids of the unused, unexpired codes for the given `subject_digest`, newest first.
pub fn valid_ids(
    conn: &mut Connection,
    subject_digest: &str,
    now: Timestamp,
) -> Result<Vec<String>> {
    let rows =
        codes::table.filter(dsl::subject_digest.eq(subject_digest)).filter(dsl::used_at.is_null());
    rows.filter(dsl::expires_at.gt(now))
        .order((dsl::sent_at.desc(), dsl::id))
        .select(dsl::id)
        .load(conn)
}

/// Adds a second code, if there is none yet and the first code was sent before `cutoff`. Returns
/// the expiry time of both codes, or `None` if no code was added.
pub fn add_second_code(
    conn: &mut Connection,
    id: &str,
    now: Timestamp,
    cutoff: Timestamp,
    digest: &str,
) -> Result<Option<Timestamp>> {
    let row =
        dsl::codes.find(id).filter(dsl::again_digest.is_null()).filter(dsl::sent_at.le(cutoff));
    let row = row.filter(dsl::used_at.is_null()).filter(dsl::expires_at.gt(now));
    let change = (dsl::again_digest.eq(digest), dsl::sent_at.eq(now));
    diesel::update(row).set(change).returning(dsl::expires_at).get_optional(conn)
}

/// Increments the attempt counter before the entered code is checked. Returns `None` if no attempts
/// are left.
pub fn increment_attempts(
    conn: &mut Connection,
    id: &str,
    now: Timestamp,
    max: i64,
) -> Result<Option<OneTimeCode>> {
    let row = dsl::codes.find(id).filter(dsl::attempts.lt(max)).filter(dsl::used_at.is_null());
    let row = row.filter(dsl::expires_at.gt(now));
    let update = diesel::update(row)
        .set(dsl::attempts.eq(plus_one(dsl::attempts)))
        .returning(codes::all_columns);
    update.get_optional(conn)
}

/// Marks a code as used. If calls run concurrently, only one returns true.
pub fn mark_used(conn: &mut Connection, id: &str, now: Timestamp) -> Result<bool> {
    let row = dsl::codes.find(id).filter(dsl::used_at.is_null());
    Ok(diesel::update(row).set(dsl::used_at.eq(now)).execute(conn)? == 1)
}

pub fn delete_expired(conn: &mut Connection, cutoff: Timestamp) -> Result<()> {
    diesel::delete(dsl::codes.filter(dsl::expires_at.lt(cutoff))).run(conn)
}

#[derive(Debug, Clone, Copy)]
pub struct RateLimit {
    /// Maximum number of uses within the period.
    pub max: i64,
    pub period: TimeDelta,
    /// Minimum time between two uses.
    pub min_interval: TimeDelta,
}

/// Counts one request against the rate limit for `key`. Returns `None` if it is allowed, otherwise
/// the time when it will be. If two requests create the counter concurrently, one fails with
/// [`StoreError::Duplicate`] and can retry.
pub fn consume_rate_limit(
    conn: &mut Connection,
    key: &str,
    now: Timestamp,
    limit: RateLimit,
) -> Result<Option<Timestamp>> {
    let period_start = now - limit.period;
    let interval_start = now - limit.min_interval;
    // A clock that was put back ends the interval but keeps the count, so that two instances with
    // different clocks cannot reset it for each other.
    let has_waited =
        limits::last_at.le(interval_start).or(limits::last_at.gt(latest_credible(now)));
    let row = limits::code_limits.find(key).filter(has_waited);

    let row_below_limit =
        row.filter(limits::began_at.gt(period_start)).filter(limits::sent.lt(limit.max));
    let increment = diesel::update(row_below_limit)
        .set((limits::sent.eq(plus_one(limits::sent)), limits::last_at.eq(now)));
    if increment.execute(conn)? == 1 {
        return Ok(None);
    }

    let reset = diesel::update(row.filter(limits::began_at.le(period_start)));
    let reset = reset.set((limits::began_at.eq(now), limits::sent.eq(1), limits::last_at.eq(now)));
    if reset.execute(conn)? == 1 {
        return Ok(None);
    }

    let counter =
        limits::code_limits.find(key).select((limits::began_at, limits::sent, limits::last_at));
    let counter: Option<(Timestamp, i64, Timestamp)> = counter.first_optional(conn)?;
    let Some((began_at, sent, last)) = counter else {
        let first = (
            limits::key.eq(key),
            limits::began_at.eq(now),
            limits::sent.eq(1),
            limits::last_at.eq(now),
        );
        diesel::insert_into(limits::code_limits).values(first).run(conn)?;
        return Ok(None);
    };

    let is_last_credible = last <= latest_credible(now);
    let next_allowed_at = if is_last_credible { last + limit.min_interval } else { now };
    Ok(Some(if sent < limit.max {
        next_allowed_at
    } else {
        next_allowed_at.max(began_at + limit.period)
    }))
}

/// If `key` has reached its limit, returns when the period ends. Does not count as a request.
pub fn find_rate_limit_end(
    conn: &mut Connection,
    key: &str,
    now: Timestamp,
    limit: RateLimit,
) -> Result<Option<Timestamp>> {
    let row =
        limits::code_limits.find(key).filter(limits::sent.ge(limit.max)).select(limits::began_at);
    let began_at: Option<Timestamp> = row.first_optional(conn)?;
    Ok(began_at.map(|began_at| began_at + limit.period).filter(|end| *end > now))
}

/// The counter of codes sent to one phone.
#[derive(Queryable)]
pub struct PhoneCodeCounter {
    pub sent: i64,
    /// The send time of the latest code. It is in the future if that code is scheduled but not sent
    /// yet.
    pub last_at: Timestamp,
    /// JSON array of the latest send times. `None` in rows written by older versions, which stored
    /// only the count.
    pub turns: Option<String>,
}

/// The counter of the phone with this keyed digest.
pub fn find_phone_counter(conn: &mut Connection, key: &str) -> Result<Option<PhoneCodeCounter>> {
    let row = limits::code_limits.find(key).select((limits::sent, limits::last_at, limits::turns));
    row.first_optional(conn)
}

/// Reserves a phone's next send time. Fails if the row changed since `previous` was read; the
/// caller can then retry.
pub fn reserve_slot(
    conn: &mut Connection,
    key: &str,
    previous: Option<&PhoneCodeCounter>,
    send_at: Timestamp,
    slots: &str,
) -> Result<()> {
    let times =
        (limits::began_at.eq(send_at), limits::last_at.eq(send_at), limits::turns.eq(slots));
    let Some(previous) = previous else {
        let (began_at, last_at, slots) = times;
        let first = (limits::key.eq(key), limits::sent.eq(1), began_at, last_at, slots);
        diesel::insert_into(limits::code_limits).values(first).run(conn)?;
        return Ok(());
    };

    let row = limits::code_limits
        .find(key)
        .filter(limits::sent.eq(previous.sent))
        .filter(limits::last_at.eq(previous.last_at));
    let updated = diesel::update(row)
        .set((limits::sent.eq(previous.sent.saturating_add(1)), times))
        .execute(conn)?;
    if updated == 1 { Ok(()) } else { Err(StoreError::Conflict) }
}

/// Deletes the counters whose period began before `cutoff`.
pub fn delete_old_counters(conn: &mut Connection, cutoff: Timestamp) -> Result<()> {
    diesel::delete(limits::code_limits.filter(limits::began_at.lt(cutoff))).run(conn)
}

/// Restarts the periods that began before the clock was put back, which would otherwise last until
/// the wrong date. A refused request cannot do this, because its transaction is rolled back.
pub fn restart_future_periods(conn: &mut Connection, now: Timestamp) -> Result<()> {
    let rows = limits::code_limits.filter(limits::began_at.gt(latest_credible(now)));
    diesel::update(rows).set(limits::began_at.eq(now)).run(conn)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn hour(count: i64) -> Timestamp {
        Timestamp::EPOCH + TimeDelta::hours(count)
    }

    #[test]
    fn a_limit_reached_by_a_fast_clock_lasts_one_period_after_the_correction() {
        let conn = &mut Connection::open("sqlite::memory:").unwrap();
        crate::migrate(conn).unwrap();
        let limit =
            RateLimit { max: 1, period: TimeDelta::hours(1), min_interval: TimeDelta::ZERO };
        assert_eq!(consume_rate_limit(conn, "key", hour(1000), limit).unwrap(), None);

        restart_future_periods(conn, hour(1)).unwrap();

        assert_eq!(consume_rate_limit(conn, "key", hour(1), limit).unwrap(), Some(hour(2)));
        assert_eq!(consume_rate_limit(conn, "key", hour(2), limit).unwrap(), None);
    }
}
