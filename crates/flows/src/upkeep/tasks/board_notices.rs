//! Finds the entries of the board that tell the owners of a change in a poll. Such an entry has a
//! word for the change, and the poll's title in 《》. The desk's form sees to both.

use yepiao_assembly::board::Content;
use yepiao_store::Millis;
use yepiao_store::upkeep::task as rows;

use crate::base::column;
use crate::{Context, Result};

pub(super) struct BoardNotice {
    pub(super) number: u32,
    pub(super) posted_at: Millis,
    /// Its title and text.
    words: String,
}

impl BoardNotice {
    pub(super) fn names_poll(&self, title: &str) -> bool {
        self.words.contains(&format!("《{title}》"))
    }
}

/// The entries with this word that the staff have written since then, oldest first.
pub(super) fn list_notices(
    ctx: &mut Context<'_>,
    community: &str,
    since: Millis,
    word: &str,
) -> Result<Vec<BoardNotice>> {
    let mut notices = Vec::new();
    for (json, posted_at) in rows::list_typed_entries(ctx.conn, community, since)? {
        let Content { number, title, text, .. } =
            column::from_json("board_entries.content", &json)?;
        let words = format!("{title}\n{text}");
        if words.contains(word) {
            notices.push(BoardNotice { number, posted_at, words });
        }
    }
    Ok(notices)
}
