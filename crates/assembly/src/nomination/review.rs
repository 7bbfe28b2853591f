//! The review of a nomination 资格审查: two people of the preparatory group accept or reject it,
//! with codes as reasons.
//!
//! A single reviewer could decide the election by choosing who may stand, so two must agree, and a
//! third breaks a tie. Reason codes make rejections consistent and open to challenge. Nobody
//! reviews their own nomination or one that they recommended.

use serde::{Deserialize, Serialize};
use yepiao_election::text::check_text;

use crate::role::Role;

/// The maximum length of a note.
const MAX_NOTE_CHARS: usize = 1_000;

/// A staff account's identifier.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Person(pub String);

/// A reason for rejecting a nomination. Eligibility is defined by 指导规则 31, local rules and the
/// rules of procedure (议事规则).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Reason {
    /// The nominee is not an owner in this community.
    NotAnOwner,
    /// The nominee does not have full legal capacity.
    NoFullCapacity,
    /// The nominee works for the community's property company.
    ServesPropertyCompany,
    /// The nominee owes property fees.
    OwesPropertyFee,
    /// The nominee owes maintenance fund contributions.
    OwesMaintenanceFund,
    /// The nominee has not removed an illegal structure.
    IllegalBuilding,
    /// The nominee is a listed debt defaulter, or has a conviction covered by local rules.
    DishonestOrConvicted,
    /// A statement was found untrue.
    UntrueStatement,
    /// The person is still in the preparatory group, or counts votes in this poll.
    ConflictOfOffice,
    /// An objection to the published candidate was upheld.
    ObjectionUpheld,
    /// A local rule or the rules of procedure disqualify the nominee. The note cites the article.
    LocalRule,
}

impl Reason {
    /// Whether the reason needs a note that says what was found.
    const fn needs_note(self) -> bool {
        matches!(self, Self::UntrueStatement | Self::ObjectionUpheld | Self::LocalRule)
    }
}

/// A reviewer's verdict.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// The nominee is eligible.
    Accept,
    /// The nominee is ineligible for these reasons.
    Reject(Vec<Reason>),
}

/// One review.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Review {
    /// The reviewer.
    pub by: Person,
    /// The reviewer's role.
    pub role: Role,
    /// The time of the review, in UTC milliseconds.
    pub at: i64,
    /// The reviewer's decision.
    pub verdict: Verdict,
    /// Notes, or empty.
    pub note: String,
}

/// The result of the reviews so far.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReviewOutcome {
    /// This many more reviews are needed.
    Waiting(usize),
    /// Two reviewers accepted the nomination.
    Accepted,
    /// Two reviewers rejected the nomination.
    Rejected,
}

/// Why a review is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReviewRefusal {
    /// Only chair and members of the preparatory group review.
    NotInGroup,
    /// The person reviewed this nomination already.
    Twice,
    /// The reviewer is a candidate or recommended the nominee.
    Partial,
    /// The nomination has already been accepted or rejected.
    Decided,
    /// A rejection without a reason, or with the same one twice.
    Reasons,
    /// The reason needs a note that says what was found; or the note cannot be printed.
    Note,
}

impl ReviewRefusal {
    /// The error message in Chinese and English.
    pub const fn words(self) -> [&'static str; 2] {
        match self {
            Self::NotInGroup => [
                "只有负责人和成员审查；请他们来审",
                "Only the chair and members can review nominations",
            ],
            Self::Twice => [
                "您已经审查过这份报名；还要另一位成员审查",
                "You have already reviewed this nomination. A second member must review it too",
            ],
            Self::Partial => [
                "参选人和推荐人不参加审查；请另一位成员来审",
                "You cannot review this nomination if you are a candidate or recommended the nominee. Ask another member",
            ],
            Self::Decided => ["审查已经有结论，不用再审", "This review is already complete"],
            Self::Reasons => [
                "不通过要写明理由，同一理由只写一次",
                "Give at least one reason for the rejection, with no duplicates",
            ],
            Self::Note => ["这个理由要写明查到了什么", "Add a note explaining what you found"],
        }
    }

    /// The stable code.
    pub const fn code(self) -> &'static str {
        match self {
            Self::NotInGroup => "not_in_group",
            Self::Twice => "reviewed_twice",
            Self::Partial => "reviewer_partial",
            Self::Decided => "review_decided",
            Self::Reasons => "reasons",
            Self::Note => "note",
        }
    }
}

/// Decides from the reviews so far: two equal verdicts are needed.
pub fn outcome(reviews: &[Review]) -> ReviewOutcome {
    let accepted = reviews.iter().filter(|review| review.verdict == Verdict::Accept).count();
    let rejected = reviews.len().saturating_sub(accepted);
    match (accepted, rejected) {
        (2.., _) => ReviewOutcome::Accepted,
        (_, 2..) => ReviewOutcome::Rejected,
        _ => ReviewOutcome::Waiting(2_usize.saturating_sub(accepted.max(rejected))),
    }
}

/// Checks that `review` may be added. `interested` lists the poll's nominees and this nominee's
/// recommenders.
pub(super) fn admit(
    reviews: &[Review],
    review: &Review,
    interested: &[Person],
) -> Result<(), ReviewRefusal> {
    let ensure = |condition, refusal| if condition { Ok(()) } else { Err(refusal) };
    ensure(matches!(review.role, Role::Chair | Role::Member), ReviewRefusal::NotInGroup)?;
    ensure(matches!(outcome(reviews), ReviewOutcome::Waiting(_)), ReviewRefusal::Decided)?;
    ensure(reviews.iter().all(|other| other.by != review.by), ReviewRefusal::Twice)?;
    ensure(!interested.contains(&review.by), ReviewRefusal::Partial)?;
    ensure(check_text(&review.note, MAX_NOTE_CHARS).is_ok(), ReviewRefusal::Note)?;

    if let Verdict::Reject(reasons) = &review.verdict {
        let repeated = reasons
            .iter()
            .enumerate()
            .any(|(index, reason)| reasons.iter().take(index).any(|other| other == reason));
        ensure(!reasons.is_empty() && !repeated, ReviewRefusal::Reasons)?;

        let noted = !review.note.is_empty() || !reasons.iter().any(|reason| reason.needs_note());
        ensure(noted, ReviewRefusal::Note)?;
    }
    Ok(())
}
