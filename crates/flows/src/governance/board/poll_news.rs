//! Records that a board entry tells the owners about a cancelled or delayed poll.

use yepiao_store::voting::poll;

use crate::base::prelude::*;

const MAX_POLLS: usize = 20;

text_enum! {
    /// The kind of change to a poll that an entry announces.
    pub enum PollChange { Cancelled, Delayed }
}

#[derive(Debug, Serialize, Deserialize)]
pub struct PollNews {
    /// The poll's id.
    pub poll: PollId,
    pub change: PollChange,
}

/// Checks that the news is about the community's own polls, and serializes it.
pub(super) fn to_column(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    news: &[PollNews],
) -> Result<String> {
    if news.len() > MAX_POLLS {
        return Err(Refusal::Field { field: "poll_news", reason: FieldError::Long }.into());
    }

    for (index, item) in news.iter().enumerate() {
        // PostgreSQL cannot look up a text that contains NUL.
        let row = if item.poll.contains('\0') { None } else { poll::by_id(ctx.conn, &item.poll)? };
        if row.is_none_or(|row| row.community_id != *community) {
            let messages = [
                "本小区没有这次表决，请核对表决的编号",
                "This community has no such poll. Check the poll's ID",
            ];
            return Err(Error::field(format!("/poll_news/{index}/poll"), "unknown", messages));
        }
    }

    Ok(column::to_json("board_entries.poll_news", news)?)
}
