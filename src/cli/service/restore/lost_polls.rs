//! Finds polls that opened after the backup was made. The restored database has no log for them, so
//! only their saved checkpoints show that anything is missing.

use std::collections::BTreeMap;

use yepiao_election::log::note::Note;
use yepiao_store::ids::PollId;
use yepiao_store::voting::{log, poll, restoration};
use yepiao_store::{Connection, StoreError};

use crate::cli::prelude::*;

#[derive(Default)]
pub(in crate::cli) struct LostPolls {
    /// The titles, by ID, of the polls that are still being prepared in the restored database.
    unopened: BTreeMap<PollId, String>,
    /// Polls that the database does not have. They may have been deleted on purpose.
    unknown: Vec<PollId>,
}

impl LostPolls {
    /// Looks up the polls in the backup folder, and those of the checkpoints that the user named.
    pub(in crate::cli) fn find(
        conn: &mut Connection,
        saved_polls: &[PollId],
        named: &[Note],
    ) -> Result<Self, StoreError> {
        let mut lost = Self::default();
        if restoration::oldest_pending_time(conn)?.is_none() {
            return Ok(lost);
        }

        let waiting = restoration::waiting_polls(conn)?;
        for id in saved_polls.iter().cloned().chain(named.iter().map(read_poll_id)) {
            if waiting.contains(&id) || log::by_poll(conn, &id)?.is_some() {
                continue;
            }

            if let Some(poll) = poll::by_id(conn, &id)? {
                lost.unopened.insert(id, poll.title);
            } else if saved_polls.contains(&id) {
                lost.unknown.push(id);
            }
        }

        Ok(lost)
    }

    /// Whether this checkpoint belongs to a lost poll, and so has no log to be compared with.
    pub(in crate::cli) fn includes(&self, note: &Note) -> bool {
        let id = read_poll_id(note);

        self.unopened.contains_key(&id) || self.unknown.contains(&id)
    }

    pub(in crate::cli) fn is_empty(&self) -> bool {
        self.unopened.is_empty() && self.unknown.is_empty()
    }

    /// Whether a poll's log was certainly lost.
    pub(in crate::cli) fn is_certain(&self) -> bool {
        !self.unopened.is_empty()
    }

    pub(in crate::cli) fn describe(&self, lang: Language) -> String {
        let mut text = String::new();
        for (id, title) in &self.unopened {
            let title = printable(title, 60);
            text.push_str(&lang.select([
                format!("{id}: “{title}”在备份以后才开始投票，它的选票全部不在这份备份里。\n"),
                format!(
                    "{id}: “{title}” opened after this backup, so all its ballots are missing.\n"
                ),
            ]));
        }

        let warning = lang.pick(
            "注意：有这次表决的检查点，备份里却没有它。除非是以前删除的（例如彩排），否则它已经丢失，请找更新的备份。",
            "Warning: this poll has a checkpoint, but is not in the backup. Unless it was deleted, \
             as rehearsals are, it has been lost. Look for a newer backup.",
        );
        text.extend(self.unknown.iter().map(|id| format!("{}: {warning}\n", printable(id, 60))));
        text
    }
}

/// A checkpoint's first line is the log's name, which ends with the poll's ID.
fn read_poll_id(note: &Note) -> PollId {
    let origin = note.text().lines().next().unwrap_or_default();

    PollId::new(origin.rsplit('/').next().unwrap_or_default())
}
