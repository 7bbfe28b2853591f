//! Extra details for filling in drafts, which the service has but a library caller may not.

use super::draft::GAP;
use crate::ballot_kind::BallotKind;
use crate::convener::Convener;

/// How owners can reach the service.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum OwnerAccess {
    /// From their phones, with codes by SMS.
    #[default]
    Full,
    /// From their phones, but staff have to check who they are.
    WithoutSms,
    /// Only through staff, because the service has no public address.
    Offline,
}

/// Additional details of a poll. Each missing one leaves a gap in the draft.
#[derive(Debug, Clone, Default)]
pub struct Known {
    /// Who signs the notice and takes objections.
    pub convener: Convener,
    /// The ways of taking part that the notice may offer.
    pub access: OwnerAccess,
    /// Whether owners vote only on paper.
    pub is_paper_only: bool,
    /// Whether paper ballots are secret or signed.
    pub ballot: BallotKind,
    /// How many owners must count the paper ballots, if local law says so.
    pub min_tellers: Option<u8>,
    /// Whether each flat's choice will be posted with the result.
    pub posts_choices: bool,
    /// Whether the poll is the community's first meeting.
    pub is_first_meeting: bool,
    /// How many winners make a committee.
    pub formation: yepiao_election::rules::Formation,
    /// The day on which the preparatory group was formed.
    pub formed: Option<jiff::civil::Date>,
    /// The owners' contact person. This and the next two fields are empty until one is named.
    pub name: String,
    /// Their phone number.
    pub phone: String,
    /// The office's address.
    pub place: String,
    /// Places of the ballot boxes.
    pub boxes: Vec<String>,
    /// The members of the preparatory group: the chairs, and the others.
    pub group: [Vec<String>; 2],
    /// The title of the first round, if the poll is a run-off.
    pub first_round: String,
    /// For a repeat vote, the earlier poll's title and the numbers of the repeated items in this
    /// poll.
    pub repeated: Option<(String, Vec<usize>)>,
    /// Whether nominations were copied from an earlier attempt.
    pub has_copied_nominations: bool,
    /// The tellers of the poll.
    pub tellers: Vec<String>,
    /// What was decided, as the result notice states it.
    pub result: String,
    /// When the result was filed with the authority, UTC milliseconds.
    pub filed: Option<i64>,
}

/// The text, or a gap if it is empty.
pub(super) const fn or_gap(text: &str) -> &str {
    if text.is_empty() { GAP } else { text }
}

impl Known {
    /// Says which of the poll's `item_count` items are asked again. Empty if none is.
    pub(super) fn explain_repeat(&self, item_count: usize) -> String {
        let Some((last, numbers)) = &self.repeated else { return String::new() };
        let numbers: Vec<String> = numbers.iter().map(usize::to_string).collect();
        let items = if numbers.len() == item_count {
            "事项".to_owned()
        } else {
            format!("第 {} 项", numbers.join("、"))
        };
        format!("下列{items}在“{last}”上没有形成决定，现在重新表决；上次投过票的，也请再投一次。")
    }
}

/// Joins names into a list, or returns a placeholder if there are none.
pub(super) fn listed(names: &[String]) -> String {
    if names.is_empty() { GAP.into() } else { names.join("、") }
}
