//! What a poll publishes. The masked roll is public for a limited time, and the announced package
//! is public permanently.

use crate::base::prelude::*;

table! {
    /// The masked roll of a poll.
    #[derive(Debug)]
    pub struct PublishedRoll in published_rolls (poll_id) {
        pub poll_id: PollId,
        /// The masked roll, as canonical JSON.
        pub masked: String,
        pub published_at: Timestamp,
        /// When the roll stops being public; `None` if it stays public until the poll leaves its
        /// current state.
        pub shown_until: Option<Timestamp>,
    }
}

table! {
    #[derive(Debug)]
    pub struct AnnouncedPackage in announced_packages (poll_id) {
        pub poll_id: PollId,
        /// SHA-256 of the package, hexadecimal.
        pub digest: String,
        /// The announced package, as canonical JSON.
        pub package: String,
    }
}

/// Publishes a roll. Replaces an earlier one.
pub fn publish_roll(conn: &mut Connection, roll: &PublishedRoll) -> Result<()> {
    unpublish_roll(conn, &roll.poll_id)?;
    diesel::insert_into(published_rolls::table).values(roll).run(conn)
}

/// Replaces the published roll with a corrected one. The end of the publication period does not
/// change.
pub fn correct_roll(conn: &mut Connection, poll: &PollId, masked: &str) -> Result<()> {
    diesel::update(published_rolls::table.find(poll))
        .set(published_rolls::masked.eq(masked))
        .run(conn)
}

/// When a poll's roll was published, and until when it is public. Does not load the roll, which is
/// megabytes long.
pub fn roll_publication_period(
    conn: &mut Connection,
    poll: &PollId,
) -> Result<Option<(Timestamp, Option<Timestamp>)>> {
    let row = published_rolls::table
        .find(poll)
        .select((published_rolls::published_at, published_rolls::shown_until));
    row.first_optional(conn)
}

/// The published roll as canonical JSON.
pub fn roll(conn: &mut Connection, poll: &PollId) -> Result<Option<String>> {
    published_rolls::table.find(poll).select(published_rolls::masked).first_optional(conn)
}

/// Ends the publication of the roll, if there is one.
pub fn unpublish_roll(conn: &mut Connection, poll: &PollId) -> Result<()> {
    diesel::delete(published_rolls::table.find(poll)).run(conn)
}

/// Stores the announced package. Each poll has only one.
pub fn save_package(conn: &mut Connection, package: &AnnouncedPackage) -> Result<()> {
    diesel::insert_into(announced_packages::table).values(package).run(conn)
}

pub fn package(conn: &mut Connection, poll: &PollId) -> Result<Option<AnnouncedPackage>> {
    announced_packages::table.find(poll).first_optional(conn)
}
