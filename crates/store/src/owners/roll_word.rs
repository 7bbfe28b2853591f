//! Saved replacements for words in a community's roll files.

use crate::base::prelude::*;

table! {
    /// A saved rule that replaces a word in imported roll files.
    pub struct WordReplacement in roll_words (id) {
        /// The id (UUIDv7) of the import decision that created this replacement.
        pub id: String,
        pub community_id: CommunityId,
        /// The import in which the replacement was chosen.
        pub import_id: ImportId,
        /// The name of the roll field to which the replacement applies.
        pub field: String,
        /// The word as written in the file.
        pub word: String,
        /// The replacement text.
        pub meaning: String,
    }
}

/// The saved replacements of a community, oldest first.
pub fn all(conn: &mut Connection, community: &CommunityId) -> Result<Vec<WordReplacement>> {
    let rows = roll_words::table.filter(roll_words::community_id.eq(community));
    rows.order(roll_words::id).load(conn)
}

pub fn add(conn: &mut Connection, replacement: &WordReplacement) -> Result<()> {
    diesel::insert_into(roll_words::table).values(replacement).run(conn)
}

/// Deletes a replacement. Returns whether it existed.
pub fn delete(conn: &mut Connection, community: &CommunityId, id: &str) -> Result<bool> {
    Ok(diesel::delete(roll_words::table.find(id).filter(roll_words::community_id.eq(community)))
        .execute(conn)?
        == 1)
}
