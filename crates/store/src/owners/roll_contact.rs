//! Phone numbers of right holders.

use crate::base::prelude::*;
use crate::{BATCH_SIZE, insert_many};

table! {
    /// The phone numbers of a right holder.
    pub struct Contact in roll_contacts (id) {
        /// UUIDv7.
        pub id: String,
        pub community_id: CommunityId,
        /// The lookup key that identifies the right holder.
        pub holder: OwnerId,
        /// The encrypted phone numbers.
        pub phones: String,
        /// When the contact was last changed.
        pub changed_at: Timestamp,
        /// Incremented when the SMS number changes or the owner signs out everywhere. This
        /// invalidates their tokens.
        pub number_version: i64,
        /// When staff last set or changed the SMS number.
        pub number_changed_at: Option<Timestamp>,
        /// JSON with keyed digests of the earlier numbers.
        pub number_history: Option<String>,
    }
}

pub fn add(conn: &mut Connection, contacts: &[Contact]) -> Result<()> {
    insert_many!(conn, roll_contacts::table, contacts);
    Ok(())
}

pub fn delete(conn: &mut Connection, ids: &[String]) -> Result<()> {
    for ids in ids.chunks(BATCH_SIZE) {
        diesel::delete(roll_contacts::table.filter(roll_contacts::id.eq_any(ids))).run(conn)?;
    }
    Ok(())
}

pub fn increment_number_version(
    conn: &mut Connection,
    community: &CommunityId,
    holder: &OwnerId,
) -> Result<()> {
    let Some(Contact { id, number_version, .. }) = find(conn, community, holder)? else {
        return Ok(());
    };
    let next = roll_contacts::number_version.eq(number_version.saturating_add(1));
    diesel::update(roll_contacts::table.find(&id)).set(next).run(conn)
}

/// The phone numbers of one right holder.
pub fn find(
    conn: &mut Connection,
    community: &CommunityId,
    holder: &OwnerId,
) -> Result<Option<Contact>> {
    let rows = roll_contacts::table
        .filter(roll_contacts::community_id.eq(community))
        .filter(roll_contacts::holder.eq(holder));
    rows.first_optional(conn)
}

/// Returns the phone numbers of the given right holders.
pub fn list_by_holders(
    conn: &mut Connection,
    community: &CommunityId,
    holders: &[OwnerId],
) -> Result<Vec<Contact>> {
    let rows = roll_contacts::table.filter(roll_contacts::community_id.eq(community));
    rows.filter(roll_contacts::holder.eq_any(holders)).load(conn)
}

/// The id and right holder of each contact of a community.
pub fn holders(conn: &mut Connection, community: &CommunityId) -> Result<Vec<(String, OwnerId)>> {
    let rows = roll_contacts::table.filter(roll_contacts::community_id.eq(community));
    rows.select((roll_contacts::id, roll_contacts::holder)).load(conn)
}

/// Returns the right holders whose SMS number changed at or after `since`, with the time of the
/// last change.
pub fn list_changed_since(
    conn: &mut Connection,
    community: &CommunityId,
    since: Timestamp,
) -> Result<Vec<(OwnerId, Timestamp)>> {
    let rows = roll_contacts::table.filter(roll_contacts::community_id.eq(community));
    let rows = rows.filter(roll_contacts::number_changed_at.ge(since));
    rows.select((roll_contacts::holder, roll_contacts::number_changed_at.assume_not_null()))
        .load(conn)
}
