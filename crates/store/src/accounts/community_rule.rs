//! The rules that a community has adopted.

use crate::base::prelude::*;

diesel::table! {
    community_rules (community_id) {
        community_id -> Text,
        changes -> Text,
    }
}

/// The saved changes as JSON; `None` if the community never saved any.
pub fn find(conn: &mut Connection, community: &CommunityId) -> Result<Option<String>> {
    community_rules::table.find(community).select(community_rules::changes).first_optional(conn)
}

/// Sets or replaces the changes. The caller must have locked the community.
pub fn set(conn: &mut Connection, community: &CommunityId, changes: &str) -> Result<()> {
    diesel::delete(community_rules::table.find(community)).run(conn)?;
    let row = (community_rules::community_id.eq(community), community_rules::changes.eq(changes));
    diesel::insert_into(community_rules::table).values(row).run(conn)
}
