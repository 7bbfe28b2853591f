//! How long the draft of a recall (罢免) binds the member whom it names.
//!
//! It has to bind for a while, so that a caretaker can be brought in to publish it. But any member
//! can write one, and the owners do not see it, so it must not bind for good.

use jiff::ToSpan as _;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::term::{Term, day};

/// The number of days for which a draft binds.
const DRAFT_BINDS_DAYS: i64 = 30;

/// One member's recall in one draft.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct RecallDraft {
    poll: String,
    /// The id of the member who is to be recalled.
    member: String,
    /// The account that wrote it.
    by: String,
    /// The first day on which it binds.
    #[serde(with = "day")]
    since: Date,
}

impl Term {
    fn find_recall_draft(&self, poll: &str, member: &str) -> Option<&RecallDraft> {
        self.recall_drafts.iter().find(|draft| draft.poll == poll && draft.member == member)
    }

    /// Notes that a draft names a member, and returns whether that is new. The author's further
    /// drafts against the same member within a year share the days of the first.
    pub fn note_recall_draft(&mut self, poll: &str, member: &str, by: &str, today: Date) -> bool {
        if self.find_recall_draft(poll, member).is_some() {
            return false;
        }

        let year_ago = today.saturating_sub(1.year());
        let earlier = self
            .recall_drafts
            .iter()
            .find(|draft| draft.by == by && draft.member == member && draft.since > year_ago);
        let since = earlier.map_or(today, |draft| draft.since);

        self.recall_drafts.push(RecallDraft {
            poll: poll.to_owned(),
            member: member.to_owned(),
            by: by.to_owned(),
            since,
        });
        true
    }

    /// Whether a draft binds a member today. A draft that was never noted counts from `created_on`,
    /// the day on which its poll was created.
    pub fn is_bound_by_draft(
        &self,
        (poll, created_on): (&str, Date),
        member: &str,
        today: Date,
    ) -> bool {
        let since = self.find_recall_draft(poll, member).map_or(created_on, |draft| draft.since);
        today < since.saturating_add(DRAFT_BINDS_DAYS.days())
    }
}
