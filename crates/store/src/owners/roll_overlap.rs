//! Decisions about voters who have some, but not all, of their right holders in common.

use crate::base::prelude::*;

table! {
    /// A decision about two voters who have right holders in common. Only the latest decision for a
    /// pair applies.
    pub struct OverlapDecisionRow in roll_overlaps (id) {
        /// UUIDv7.
        pub id: String,
        pub community_id: CommunityId,
        /// Identifies the pair of voters. It is a digest of the right holders of both voters.
        pub pair: String,
        /// The reason why the two voters stay separate. It is encrypted.
        pub reason: String,
        /// The account that decided it.
        pub decided_by: AccountId,
        pub decided_at: Timestamp,
    }
}

pub fn add(conn: &mut Connection, decision: &OverlapDecisionRow) -> Result<()> {
    diesel::insert_into(roll_overlaps::table).values(decision).run(conn)
}

/// All decisions of a community, oldest first.
pub fn all(conn: &mut Connection, community: &CommunityId) -> Result<Vec<OverlapDecisionRow>> {
    let rows = roll_overlaps::table
        .filter(roll_overlaps::community_id.eq(community))
        .order(roll_overlaps::id);
    rows.load(conn)
}
