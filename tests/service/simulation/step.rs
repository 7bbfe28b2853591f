//! The named steps before which a plan can disturb an election.

use super::names::named_enum;

named_enum! {
    /// The steps up to [`Step::Rest`] are in the order in which staff normally take them. The
    /// others are detours, which many elections never take.
    Step {
        Draft = "draft",
        PublishRoll = "publish-roll",
        OpenNomination = "open-nomination",
        Review = "review",
        SecondReview = "second-review",
        PublishCandidates = "publish-candidates",
        Announce = "announce",
        LockVoters = "lock-voters",
        LockOpening = "lock-opening",
        Open = "open",
        EarlyVotes = "early-votes",
        MidVote = "mid-vote",
        LateVotes = "late-votes",
        Close = "close",
        StateBox = "state-box",
        ConfirmBox = "confirm-box",
        Scan = "scan",
        ScanMore = "scan-more",
        ReviewEnvelopes = "review-envelopes",
        RecordOpening = "record-opening",
        Totals = "totals",
        SecondTotals = "second-totals",
        Seal = "seal",
        Sign = "sign",
        Decrypt = "decrypt",
        PublishResult = "publish-result",
        EarlyObjections = "early-objections",
        LateObjections = "late-objections",
        Finality = "finality",
        TakeOffice = "take-office",
        File = "file",
        HandOver = "hand-over",
        /// Nothing is left to do. Staff finish their work again after each disturbance here.
        Rest = "rest",
        ConfirmClaim = "confirm-claim",
        AnswerObjection = "answer-objection",
        ConfirmRuling = "confirm-ruling",
        Recount = "recount",
        SealRecount = "seal-recount",
        /// The vote of a repeat, re-vote, run-off or by-election that follows the first poll.
        VoteAgain = "vote-again",
    }
}

impl Step {
    pub(super) fn is_detour(self) -> bool {
        self > Self::Rest
    }

    /// Whether something that was planned before this step is due before `next`. An election can
    /// skip steps, as one without paper does.
    pub(super) fn is_due_before(self, next: Self) -> bool {
        self == next || (self < next && !next.is_detour())
    }
}
