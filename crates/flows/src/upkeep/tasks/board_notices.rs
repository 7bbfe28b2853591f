//! Finds the board entries that tell the owners about a change to a poll.

use yepiao_assembly::board::Content;
use yepiao_store::upkeep::task as rows;

use crate::base::prelude::*;
use crate::governance::board::{PollChange, PollNews};

pub(super) struct BoardNotice {
    pub(super) number: u32,
    pub(super) posted_at: Timestamp,
    topic: Topic,
}

enum Topic {
    Stated(Vec<PollNews>),
    /// The title and text of an entry whose author did not say what it announces.
    Unstated(String),
}

impl BoardNotice {
    /// If the entry announces this change, returns the id or title by which it refers to the poll.
    pub(super) fn find_reference<'p>(
        &self,
        change: PollChange,
        id: &'p PollId,
        title: &'p str,
    ) -> Option<&'p str> {
        match &self.topic {
            Topic::Stated(news) => news
                .iter()
                .any(|item| item.poll == *id && item.change == change)
                .then_some(id.as_str()),
            Topic::Unstated(text) => {
                let word = match change {
                    PollChange::Cancelled => "取消",
                    PollChange::Delayed => "推迟",
                };
                (text.contains(word) && text.contains(&format!("《{title}》"))).then_some(title)
            }
        }
    }
}

/// Lists the entries that staff have posted since the given time, oldest first.
pub(super) fn list_notices(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    since: Timestamp,
) -> Result<Vec<BoardNotice>> {
    let mut notices = Vec::new();
    for (json, posted_at, news) in rows::list_manual_entries(ctx.conn, community, since)? {
        let Content { number, title, text, .. } =
            column::from_json("board_entries.content", &json)?;
        let topic = match news {
            Some(news) => Topic::Stated(column::from_json("board_entries.poll_news", &news)?),
            None => Topic::Unstated(format!("{title}\n{text}")),
        };
        notices.push(BoardNotice { number, posted_at, topic });
    }
    Ok(notices)
}
