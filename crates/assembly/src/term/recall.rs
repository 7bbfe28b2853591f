//! How long a draft recall (罢免) restricts the member it names.
//!
//! The restriction must last long enough to appoint a caretaker who can publish the draft. It must
//! also expire, because any member can write a draft and owners cannot see it.

use jiff::ToSpan as _;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::day;
use crate::term::Term;

/// The number of days for which a draft restricts the member.
const DRAFT_BINDS_DAYS: i64 = 30;

/// One member's recall in one draft.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct RecallDraft {
    poll: String,
    /// The id of the member who is to be recalled.
    member: String,
    /// The account that wrote it.
    by: String,
    /// The first day of the restriction.
    #[serde(with = "day")]
    since: Date,
}

impl Term {
    fn find_recall_draft(&self, poll: &str, member: &str) -> Option<&RecallDraft> {
        self.recall_drafts.iter().find(|draft| draft.poll == poll && draft.member == member)
    }

    /// Records that a draft proposes recalling a member, and returns whether this is the first such
    /// record. Further drafts by the same author within a year do not restart the period.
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

    /// Whether a draft restricts a member today. An unrecorded draft counts from `created_on`, its
    /// poll's creation date.
    pub fn is_bound_by_draft(
        &self,
        poll: &str,
        created_on: Date,
        member: &str,
        today: Date,
    ) -> bool {
        let since = self.find_recall_draft(poll, member).map_or(created_on, |draft| draft.since);
        today < since.saturating_add(DRAFT_BINDS_DAYS.days())
    }
}
