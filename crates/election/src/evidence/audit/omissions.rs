//! Finds the optional parts that an evidence file leaves out.
//!
//! An honest service omits text that was taken down. A dishonest one can omit the same text to skip
//! the checks that would expose it, and a verifier cannot tell the two apart.

use super::{CheckedBoard, Evidence};
use crate::evidence::file::Form;

/// A missing part that makes the verdict on a file `incomplete`.
#[doc(hidden)]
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
    /// Lists the parts whose checks could not run. Do not rely on the file unless there are none.
    #[doc(hidden)]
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
