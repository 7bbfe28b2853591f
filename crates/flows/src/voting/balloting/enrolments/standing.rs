//! Works out where a registration stands. Nothing of this is stored, so an approval stops counting
//! as soon as its approver handles the owner's slip or becomes a candidate.

use yepiao_election::channels::approval::Method;
use yepiao_store::owners::claim::{self, Claim, ClaimStatus, RejectionReason};
use yepiao_store::owners::enrolment::{self, Enrolment, Way};

use crate::base::prelude::*;
use crate::owners::identity_checks::{self, Check};
use crate::voting::balloting::casting::ballot_access;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stage {
    NeedsPhoto,
    /// It is in the reviewers' queue.
    InReview,
    NeedsLiveCheck,
    Rejected,
    Enrolled,
    /// It was withdrawn, or its approvals have expired or were replaced or revoked.
    Ended,
}

pub struct Standing {
    pub claim: Claim,
    pub enrolment: Enrolment,
    /// Every approval that it has had, newest first.
    pub checks: Vec<Check>,
}

fn is_hindered_by(check: &Check, refusal: Refusal) -> bool {
    check.ballots.iter().any(|ballot| !ballot.is_later && ballot.hindrance == Some(refusal))
}

impl Standing {
    /// Lists the approvals that count in the polls that come next. Whether the owner has a vote there is
    /// another matter, which a further approval would not change.
    fn list_usable(&self) -> impl Iterator<Item = &Check> {
        self.checks.iter().filter(|check| {
            check.is_valid()
                && !is_hindered_by(check, Refusal::CheckWitnessBarred)
                && !is_hindered_by(check, Refusal::CheckMethodBarred)
        })
    }

    pub(super) fn is_approved_by_other_than(&self, account: &AccountId) -> bool {
        self.list_usable().any(|check| check.row.witness_id != *account)
    }

    /// Counts the people whose approvals help to replace the slip.
    pub fn count_live_approvals(&self) -> usize {
        let live = self.list_usable().filter(|check| check.row.can_replace_slip());
        live.map(|check| &check.row.witness_id).collect::<BTreeSet<_>>().len()
    }

    /// Whether the photo of a confirmed registration needs another reviewer. Either the first one no
    /// longer counts, or she could only put the owner on the roll.
    pub(super) fn has_returned(&self) -> bool {
        if !self.has_reviewable_photo() {
            return false;
        }
        if self.checks.is_empty() {
            return self.enrolment.way == Some(Way::Photo);
        }

        let needs_other_reviewer = |check: &Check| {
            check.is_valid()
                && check.row.method == Method::Photo
                && !is_hindered_by(check, Refusal::CheckMethodBarred)
        };
        self.list_usable().next().is_none()
            && (self.checks.iter().any(needs_other_reviewer) || self.has_lost_photo_approval())
    }

    /// One person can revoke an approval, even after photos have closed. So that she cannot keep the
    /// owner from voting, the photo may then be approved again. That includes its first reviewer, or
    /// a few revocations would use up all reviewers. Barring her would stop no fraud either, because
    /// she could approve a new registration instead.
    fn has_lost_photo_approval(&self) -> bool {
        self.has_reviewable_photo()
            && self.checks.first().is_some_and(|check| check.row.is_revoked_photo())
    }

    fn has_reviewable_photo(&self) -> bool {
        let Enrolment { sent_at, photo_erase_at, .. } = self.enrolment;
        self.claim.state == ClaimStatus::Confirmed && sent_at.is_some() && photo_erase_at.is_some()
    }

    pub fn rejection(&self) -> Option<RejectionReason> {
        self.claim.reason.or(self.enrolment.late_rejection)
    }

    pub fn stage(&self) -> Stage {
        let Enrolment { way, sent_at, late_rejection, .. } = self.enrolment;
        match self.claim.state {
            ClaimStatus::Withdrawn => return Stage::Ended,
            ClaimStatus::Rejected => return Stage::Rejected,
            ClaimStatus::Open if way.is_none() || sent_at.is_some() => return Stage::InReview,
            ClaimStatus::Open if way == Some(Way::Photo) => return Stage::NeedsPhoto,
            ClaimStatus::Confirmed if late_rejection.is_some() => {
                return if self.has_reviewable_photo() { Stage::Rejected } else { Stage::Ended };
            }
            ClaimStatus::Open | ClaimStatus::Confirmed => {}
        }

        let is_enrolled = match way {
            Some(Way::NoSlip) => self.count_live_approvals() >= 2,
            _ => self.list_usable().next().is_some(),
        };
        let has_ended = self.claim.state == ClaimStatus::Confirmed
            && if self.checks.is_empty() {
                // It put the owner on the roll, and was then withdrawn or lost its photo.
                sent_at.is_none() || (way == Some(Way::Photo) && !self.has_reviewable_photo())
            } else {
                !self.checks.iter().any(Check::is_valid) && !self.has_lost_photo_approval()
            };

        if is_enrolled {
            Stage::Enrolled
        } else if has_ended {
            Stage::Ended
        } else if way != Some(Way::NoSlip) && self.has_returned() {
            Stage::InReview
        } else {
            Stage::NeedsLiveCheck
        }
    }
}

pub fn load(ctx: &mut Context<'_>, claim: &Claim) -> Result<Standing> {
    let enrolment = enrolment::get(ctx.conn, &claim.id)?;
    let standings = load_all(ctx, &claim.community_id, vec![(claim.clone(), enrolment)]);
    standings?.pop().or_inconsistent(&claim.id, "has no standing")
}

pub(crate) fn load_with_claims(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    rows: Vec<Enrolment>,
) -> Result<Vec<Standing>> {
    let mut enrolments: HashMap<ClaimId, Enrolment> =
        rows.into_iter().map(|row| (row.id.clone(), row)).collect();

    let claims = claim::by_ids(ctx.conn, &Vec::from_iter(enrolments.keys()))?;
    let pairs = claims.into_iter().filter_map(|claim| {
        let enrolment = enrolments.remove(&claim.id)?;
        Some((claim, enrolment))
    });
    load_all(ctx, community, pairs.collect())
}

/// Loads any number of a community's registrations with shared queries.
fn load_all(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    claims: Vec<(Claim, Enrolment)>,
) -> Result<Vec<Standing>> {
    let ids: Vec<&ClaimId> = claims.iter().map(|(claim, _)| &claim.id).collect();
    let mut checks = identity_checks::list_by_claims(ctx, community, &ids)?;
    ballot_access::add_to_checks(ctx, community, &mut checks)?;

    let mut by_claim: HashMap<Option<ClaimId>, Vec<Check>> = HashMap::new();
    for check in checks {
        by_claim.entry(check.row.claim_id.clone()).or_default().push(check);
    }

    let to_standing = |(claim, enrolment): (Claim, Enrolment)| {
        let checks = by_claim.remove(&Some(claim.id.clone())).unwrap_or_default();
        Standing { claim, enrolment, checks }
    };
    Ok(claims.into_iter().map(to_standing).collect())
}
