//! A claim as its claimant sees it.

use yepiao_flows::owners::claims::{self, PersonalData, Proof, photo};
use yepiao_flows::voting::balloting::enrolments::own;
use yepiao_flows::voting::balloting::enrolments::standing::{self, Stage, Standing};
use yepiao_flows::voting::balloting::late_owners;
use yepiao_server::prelude::*;
use yepiao_server::views::claims::to_claimed_unit;
use yepiao_server::views::identity_checks::AdvanceCheck;
use yepiao_server::views::rolls::Unit;
use yepiao_store::owners::claim::{Claim, ClaimStatus, RejectionReason};
use yepiao_store::owners::enrolment::Way;
use yepiao_store::voting::late_owner::LateOwnerState;

use crate::owners::claims::StoredFile;

/// The state of a claim.
#[response]
pub(super) struct ClaimState {
    number: String,
    state: ClaimStatus,
    unit: Unit,
    /// Whether the claim only requests a phone number change.
    is_phone_change: bool,
    /// The deadline for staff to answer. Present only for a pending phone number change.
    #[schema(format = Date)]
    due_on: Option<String>,
    created_at: Rfc3339,
    decided_at: Option<Rfc3339>,
    /// Reason for a rejection.
    reason: Option<RejectionReason>,
    /// Whether the claimant may vote in a running poll that was announced before the claim.
    second_review: Option<LateOwnerState>,
    /// Present and true if the unit has no vote in a running poll, because that poll's roll was
    /// frozen without it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    left_out: bool,
    /// The preparatory group's answer.
    answer: Option<Zeroizing<String>>,
    /// The documents. For a claim that enrols a phone, only its key lists them.
    files: Vec<StoredFile>,
    /// Present if the claim enrols a phone.
    enrolment: Option<EnrolmentState>,
}

/// What a registration is waiting for. `ended` means that it was withdrawn, or that its approvals
/// have expired or were replaced or revoked. `moved` is shown only to the phone that it has left.
#[derive(Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(super) enum RegistrationStage {
    NeedsPhoto,
    InReview,
    NeedsLiveCheck,
    Rejected,
    Enrolled,
    Ended,
    Moved,
}

impl From<Stage> for RegistrationStage {
    fn from(stage: Stage) -> Self {
        match stage {
            Stage::NeedsPhoto => Self::NeedsPhoto,
            Stage::InReview => Self::InReview,
            Stage::NeedsLiveCheck => Self::NeedsLiveCheck,
            Stage::Rejected => Self::Rejected,
            Stage::Enrolled => Self::Enrolled,
            Stage::Ended => Self::Ended,
        }
    }
}

/// How far the enrolment of a phone has come.
#[response]
struct EnrolmentState {
    /// The id of the community.
    community: String,
    way: Way,
    stage: RegistrationStage,
    has_photo: bool,
    /// How many people have approved this phone live. With two, it needs no slip.
    live_approvals: usize,
    /// Present only if you send the key.
    own: Option<OwnEnrolment>,
}

/// What only the enrolled phone may see.
#[response]
struct OwnEnrolment {
    /// The name as it was entered. Empty once erased.
    name: Zeroizing<String>,
    /// The six digits for the handwritten note. They can move the registration, so they are missing
    /// once it takes no more photos.
    code: Option<Zeroizing<String>>,
    /// Whether `POST …/owner/registered-pass` would sign this phone in to My Home.
    opens_home: bool,
    /// Its approvals, newest first.
    checks: Vec<AdvanceCheck>,
}

impl EnrolmentState {
    fn new(
        ctx: &mut Context<'_>,
        standing: Standing,
        person: Option<&PersonalData>,
        proof: Proof,
    ) -> Result<Option<Self>> {
        let Some(way) = standing.enrolment.way else { return Ok(None) };
        let claim = &standing.claim;
        let mut state = Self {
            community: claim.community_id.to_string(),
            way,
            stage: if proof == Proof::OldKey {
                RegistrationStage::Moved
            } else {
                standing.stage().into()
            },
            has_photo: photo::find(ctx, &claim.id)?.is_some(),
            live_approvals: standing.count_live_approvals(),
            own: None,
        };

        if proof == Proof::Key {
            let code = person.and_then(|person| person.code.clone());
            let can_change = claim.state == ClaimStatus::Open || claims::can_reopen(ctx, claim)?;
            state.own = Some(OwnEnrolment {
                name: person.map_or_default(|person| person.name.clone()),
                code: code.filter(|_| can_change),
                opens_home: own::find_check_for_home(ctx, &standing)?.is_ok(),
                checks: standing.checks.into_iter().map(AdvanceCheck::from).collect(),
            });
        }
        Ok(Some(state))
    }
}

impl ClaimState {
    pub(super) fn load(ctx: &mut Context<'_>, claim: Claim, proof: Proof) -> Result<Self> {
        let (person, mut files) = claims::load_private_data(ctx, &claim)?;
        let standing = standing::load(ctx, &claim)?;
        let reason = standing.rejection();
        let enrolment = EnrolmentState::new(ctx, standing, person.as_ref(), proof)?;
        if enrolment.is_some() && proof != Proof::Key {
            files.clear();
        }

        let reviews = late_owners::list_reviews(ctx, &claim)?;
        Ok(Self {
            second_review: reviews.first().map(|change| change.row.state),
            left_out: late_owners::is_left_out(ctx, &claim)?,
            due_on: claims::find_due_day(&claim).map(|day| day.to_string()),
            unit: to_claimed_unit(&claim),
            number: claim.number,
            is_phone_change: claim.is_phone_change,
            state: claim.state,
            created_at: to_rfc3339(claim.created_at),
            decided_at: claim.decided_at.map(to_rfc3339),
            reason,
            answer: person.and_then(|person| person.answer),
            files: files.into_iter().map(StoredFile::from).collect(),
            enrolment,
        })
    }
}
