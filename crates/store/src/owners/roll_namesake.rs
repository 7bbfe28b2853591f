//! Records staff answers about whether owners with the same name are the same person.

use crate::BATCH_SIZE;
use crate::base::prelude::*;

diesel::table! {
    roll_namesakes (community_id, holder) {
        community_id -> Text,
        holder -> Text,
        answer_id -> Text,
    }
}

/// Records that an answer covers this right holder.
pub fn add(
    conn: &mut Connection,
    community: &CommunityId,
    holder: &OwnerId,
    answer: &str,
) -> Result<()> {
    let row = (
        roll_namesakes::community_id.eq(community),
        roll_namesakes::holder.eq(holder),
        roll_namesakes::answer_id.eq(answer),
    );
    diesel::insert_into(roll_namesakes::table).values(row).run(conn)
}

/// Returns the key of each right holder whom an answer covers, with the answer's id.
pub fn list(conn: &mut Connection, community: &CommunityId) -> Result<Vec<(OwnerId, String)>> {
    let rows = roll_namesakes::table.filter(roll_namesakes::community_id.eq(community));
    rows.select((roll_namesakes::holder, roll_namesakes::answer_id)).load(conn)
}

/// Forgets the answers about these right holders.
pub fn delete(conn: &mut Connection, community: &CommunityId, holders: &[&OwnerId]) -> Result<()> {
    for batch in holders.chunks(BATCH_SIZE) {
        let rows = roll_namesakes::table
            .filter(roll_namesakes::community_id.eq(community))
            .filter(roll_namesakes::holder.eq_any(batch));
        diesel::delete(rows).run(conn)?;
    }
    Ok(())
}
