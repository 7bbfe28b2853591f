//! Finds the optional parts that an evidence file leaves out.
//!
//! An honest service omits text that was taken down. A dishonest one can omit the same text to skip
//! the checks that would expose it, and a verifier cannot tell the two apart.

use super::{CheckedBoard, Evidence};
use crate::evidence::file::Form;

/// The kinds of post that never carry a vote's outcome. The kind is part of the board's leaf, so
/// relabelling a decision contradicts every checkpoint printed since.
const PLAIN_KINDS: [&str; 5] = ["notice", "service_contract", "contract", "expenses", "accounts"];

/// A part that a file leaves out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Omission {
    /// The post's text, which is all that ties a signed tally to the board.
    Entry,
    /// The consultation's title, questions and options.
    Wording,
    /// The consultation whose result the post announces.
    List,
    /// A file that the post names.
    Attachments,
}

impl Evidence {
    /// Whether a missing part could concern a vote, which makes the verdict `incomplete`.
    pub fn is_incomplete(&self) -> bool {
        !self.list_omissions().is_empty() && !self.is_plain_post_without_text()
    }

    /// Whether the file only shows that a plain post was published, as it does after a take-down.
    ///
    /// The results of surveys and cancelled votes are notices too, so the file must have no list.
    /// It then contains no text or figure that could have been forged.
    pub fn is_plain_post_without_text(&self) -> bool {
        let Some(board) = &self.board else { return false };

        self.list.is_none() && board.entry.is_none() && PLAIN_KINDS.contains(&board.kind.as_str())
    }

    /// Lists the parts whose checks could not run.
    pub fn list_omissions(&self) -> Vec<Omission> {
        let of_board = self.board.as_ref().and_then(|board| self.find_board_omission(board));
        let lacks_wording = self.list.as_ref().is_some_and(|list| list.wording.is_none());

        of_board.into_iter().chain(lacks_wording.then_some(Omission::Wording)).collect()
    }

    fn find_board_omission(&self, board: &CheckedBoard) -> Option<Omission> {
        let Some(entry) = &board.entry else { return Some(Omission::Entry) };
        if self.list.is_some() {
            return None;
        }

        // A result that was posted before the board's log began has no signed tally.
        let is_result = entry.link.as_str().is_some_and(|link| link.starts_with("lists/"));
        if is_result && !board.is_joined {
            return Some(Omission::List);
        }

        (self.form == Form::Full && !entry.has_every_attachment).then_some(Omission::Attachments)
    }
}
