//! Nominations (自荐、推荐).

use crate::base::prelude::*;
use crate::plus_one;
use crate::voting::poll::polls;

column_enum! {
    pub enum NominationStatus { AwaitsConsent, InReview, Accepted, Rejected, Withdrawn }
}

column_enum! {
    /// Who made a nomination.
    pub enum OriginKind { SelfNominated, Owners, Body }
}

column_enum! {
    /// The review queue for a form. `Bulk` is for IP addresses that send many forms.
    pub enum FormQueue { Ordinary, Bulk }
}

table! {
    #[derive(Clone)]
    pub struct Nomination in nominations (id) {
        /// UUIDv7.
        pub id: NominationId,
        pub poll_id: PollId,
        /// Row version, incremented on every update.
        pub version: i64,
        /// The nomination number. It has 8 characters, and the last one is a check character.
        pub number: String,
        /// SHA-256 of the secret that gives access to the nomination, hexadecimal.
        pub secret_digest: String,
        /// The lookup key that identifies the nominee as a right holder on the roll.
        pub holder: OwnerId,
        /// The staff account that has the same phone number as the nominee, if there is one.
        pub account_id: Option<AccountId>,
        /// Who made the nomination.
        pub origin: OriginKind,
        pub standing: NominationStatus,
        /// The nomination's content as encrypted JSON. `None` once it has been erased.
        pub content: Option<String>,
        /// When it arrived.
        pub created_at: Timestamp,
        /// Set until staff have checked who submitted the form. Until then, `holder` is empty.
        pub form_queue: Option<FormQueue>,
    }
}

/// Inserts a nomination. Returns `StoreError::Duplicate` if its number is already taken.
pub fn add(conn: &mut Connection, nomination: &Nomination) -> Result<()> {
    diesel::insert_into(nominations::table).values(nomination).run(conn)
}

pub fn by_id(
    conn: &mut Connection,
    poll: &PollId,
    id: &NominationId,
) -> Result<Option<Nomination>> {
    let row = nominations::table.find(id).filter(nominations::poll_id.eq(poll));
    row.first_optional(conn)
}

/// Finds a nomination by number and digest of the secret. Both have to match.
pub fn by_secret(conn: &mut Connection, number: &str, digest: &str) -> Result<Option<Nomination>> {
    let row = nominations::table
        .filter(nominations::number.eq(number))
        .filter(nominations::secret_digest.eq(digest));
    row.first_optional(conn)
}

/// Lists the later copies of a nomination, newest first. They share its secret.
pub fn list_copies(conn: &mut Connection, original: &Nomination) -> Result<Vec<Nomination>> {
    let rows = nominations::table
        .filter(nominations::secret_digest.eq(&original.secret_digest))
        .filter(nominations::id.gt(&original.id))
        .order(nominations::id.desc());
    rows.load(conn)
}

pub fn by_number(conn: &mut Connection, number: &str) -> Result<Option<Nomination>> {
    nominations::table.filter(nominations::number.eq(number)).first_optional(conn)
}

/// A right holder's nominations in a community's public polls, newest first, each with its poll's
/// title.
pub fn list_public_by_holder(
    conn: &mut Connection,
    community: &CommunityId,
    holder: &OwnerId,
) -> Result<Vec<(Nomination, String)>> {
    let rows =
        nominations::table.filter(nominations::holder.eq(holder)).order(nominations::id.desc());
    let rows: Vec<Nomination> = rows.load(conn)?;
    if rows.is_empty() {
        return Ok(Vec::new());
    }

    let public_polls = polls::table
        .filter(polls::community_id.eq(community))
        .filter(polls::public_since.is_not_null());
    let titles: Vec<(PollId, String)> =
        public_polls.select((polls::id, polls::title)).load(conn)?;

    let add_title = |row: Nomination| {
        titles.iter().find(|(id, _)| *id == row.poll_id).map(|(_, title)| (row, title.clone()))
    };
    Ok(rows.into_iter().filter_map(add_title).collect())
}

/// Updates a nomination, unless it was changed since `nomination.version`. Returns whether it was
/// updated.
pub fn update(conn: &mut Connection, nomination: &Nomination) -> Result<bool> {
    let row =
        nominations::table.find(&nomination.id).filter(nominations::version.eq(nomination.version));
    let change = (
        nominations::secret_digest.eq(&nomination.secret_digest),
        nominations::holder.eq(&nomination.holder),
        nominations::account_id.eq(&nomination.account_id),
        nominations::standing.eq(&nomination.standing),
        nominations::content.eq(&nomination.content),
        nominations::form_queue.eq(&nomination.form_queue),
        nominations::version.eq(plus_one(nominations::version)),
    );
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}

/// All nominations of a poll, oldest first. Like [`page`], it leaves out unchecked forms.
pub fn all(conn: &mut Connection, poll: &PollId) -> Result<Vec<Nomination>> {
    page(conn, poll, "", i64::MAX)
}

/// Up to `limit` nominations of a poll with an id greater than `after`, ordered by id.
pub fn page(
    conn: &mut Connection,
    poll: &PollId,
    after: &str,
    limit: i64,
) -> Result<Vec<Nomination>> {
    let rows = nominations::table
        .filter(nominations::poll_id.eq(poll))
        .filter(nominations::form_queue.is_null())
        .filter(nominations::id.gt(after));
    rows.order(nominations::id).limit(limit).load(conn)
}

/// Like [`page`], for the unchecked forms that were not withdrawn.
pub fn page_forms(
    conn: &mut Connection,
    poll: &PollId,
    after: &str,
    limit: i64,
) -> Result<Vec<Nomination>> {
    let rows = nominations::table
        .filter(nominations::poll_id.eq(poll))
        .filter(nominations::form_queue.is_not_null())
        .filter(nominations::content.is_not_null())
        .filter(nominations::id.gt(after));
    rows.order(nominations::id).limit(limit).load(conn)
}

/// Counts a poll's unchecked forms with this status.
pub fn count_forms(conn: &mut Connection, poll: &PollId, status: NominationStatus) -> Result<i64> {
    let rows = nominations::table
        .filter(nominations::poll_id.eq(poll))
        .filter(nominations::form_queue.is_not_null())
        .filter(nominations::standing.eq(status));
    rows.count().get_result(conn)
}

pub fn by_ids(conn: &mut Connection, ids: &[&NominationId]) -> Result<Vec<Nomination>> {
    nominations::table.filter(nominations::id.eq_any(ids.iter().copied())).load(conn)
}
