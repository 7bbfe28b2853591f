//! Structured metadata about a poll and its items, independent of their wording.
//!
//! None of this is in the signed package.

use serde::{Deserialize, Serialize};
use yepiao_election::outcome::Subject;
use yepiao_election::package::{AgendaItem, Annex};

use crate::ballot_kind::BallotKind;
use crate::duties::CompanyDecision;
use crate::fund::{ShareBasis, is_shared};

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct PollMeaning {
    /// Whether the poll is the community's first meeting, to which some local articles are limited.
    pub is_first_meeting: Option<bool>,
    /// The number that was appended to make the title unique, as in `（第2次）`. 1 if there is none.
    pub title_number: Option<u32>,
    /// Whether owners vote only on paper.
    pub is_paper_only: Option<bool>,
    /// Whether paper ballots carry the owner's signature. `None` means that they are secret.
    pub ballot: Option<BallotKind>,
    /// Whether the announced package promises to post each flat's choice. `None` if an earlier
    /// version announced it, and meaningless before the announcement.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub posts_choices: Option<bool>,
    /// Whether the announced package says that staff see which homes have taken part.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub shows_participation: bool,
    /// Whether staff chose phone votes after the warning that local law prescribes its own platform.
    pub is_warned_of_platform: bool,
    /// The local limit on voting, including any extension, when the roll was published.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_voting_days: Option<u16>,
    /// Each item's metadata, in ballot order. May be shorter than the agenda.
    pub items: Vec<ItemMeaning>,
}

impl PollMeaning {
    /// The explicit metadata for the item at this index.
    pub fn of_item(&self, position: usize) -> &ItemMeaning {
        static UNSTATED: ItemMeaning =
            ItemMeaning { company_decision: None, share_basis: None, recalled_member: None };
        self.items.get(position).unwrap_or(&UNSTATED)
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ItemMeaning {
    /// The effect of passing an item about the property company.
    pub company_decision: Option<CompanyDecision>,
    /// How the cost is split, if owners pay for the item.
    pub share_basis: Option<ShareBasis>,
    /// The member's id, if the item is a recall.
    pub recalled_member: Option<String>,
}

impl ItemMeaning {
    /// Removes the fields that do not apply to this subject.
    #[must_use]
    pub fn limit_to(self, subject: Subject) -> Self {
        Self {
            company_decision: self.company_decision.filter(|_| subject == Subject::PropertyCompany),
            share_basis: self.share_basis.filter(|_| is_shared(subject)),
            recalled_member: self.recalled_member.filter(|_| subject == Subject::Committee),
        }
    }

    /// Fills in the missing fields from `other`.
    #[must_use]
    pub fn or(self, other: Self) -> Self {
        Self {
            company_decision: self.company_decision.or(other.company_decision),
            share_basis: self.share_basis.or(other.share_basis),
            recalled_member: self.recalled_member.or(other.recalled_member),
        }
    }

    /// Fills in the fields that a stored item lacks. Its ballots and notices were printed with what
    /// its wording suggested.
    #[must_use]
    pub fn resolve(&self, item: &AgendaItem) -> Self {
        let decision = match item {
            AgendaItem::Matter(matter) => CompanyDecision::of_question(&matter.title),
            AgendaItem::Choice(_) => CompanyDecision::Hire,
            AgendaItem::Committee(_) => return Self::default(),
        };
        let has_agreement = list_annexes(item).iter().any(|annex| annex.title.contains("约定分摊"));
        let basis = if has_agreement { ShareBasis::Agreement } else { ShareBasis::Area };

        let worded = Self {
            company_decision: Some(decision),
            share_basis: Some(basis),
            recalled_member: None,
        };
        self.clone().or(worded.limit_to(item.subject()))
    }
}

/// An item's own attachments, without those of its offers.
pub fn list_annexes(item: &AgendaItem) -> &[Annex] {
    match item {
        AgendaItem::Matter(matter) => &matter.annexes,
        AgendaItem::Choice(choice) => &choice.annexes,
        AgendaItem::Committee(_) => &[],
    }
}
