//! Works out a home's state and next action. Neither is stored.

use crate::base::prelude::*;
use crate::voting::balloting::casting::request_states::RequestState;
use crate::voting::balloting::casting::requests::RequestKind;
use crate::voting::balloting::doors::homes::Home;
use crate::voting::balloting::doors::visits::Outcome;
use crate::voting::balloting::enrolments::standing::Stage;
use crate::voting::balloting::opening::deliveries::State as SlipState;

text_enum! {
    /// How far a home has got. The first one that applies wins.
    pub enum HomeState {
        TookPart,
        SeenAtBox,
        /// It has asked for a paper ballot since it last received one.
        WantsPaper,
        HasPaper,
        /// A registration is waiting for review.
        InReview,
        Registered,
        /// A registration is waiting for a live check.
        NeedsCall,
        PhotoRejected,
        /// Its slip has been delivered or sent.
        Delivered,
        Waiting,
    }
}

impl HomeState {
    pub const fn label(self) -> Text {
        match self {
            Self::TookPart => ["已参加", "Has taken part"],
            Self::SeenAtBox => ["已投箱", "Seen at a box"],
            Self::WantsPaper => ["要纸质选票", "Wants paper"],
            Self::HasPaper => ["已领纸质选票", "Has a paper ballot"],
            Self::InReview => ["等核对", "Waiting for review"],
            Self::Registered => ["已登记", "Registered"],
            Self::NeedsCall => ["等电话核对", "Waiting for a call"],
            Self::PhotoRejected => ["照片退回", "Photo rejected"],
            Self::Delivered => ["已送通知单", "Slip delivered"],
            Self::Waiting => ["还没送到", "Nothing delivered yet"],
        }
    }

    /// Whether staff need not go there again.
    pub const fn is_done(self) -> bool {
        matches!(self, Self::TookPart | Self::SeenAtBox)
    }
}

text_enum! {
    /// What staff should do next for a home.
    pub enum NextAction {
        DeliverSlip,
        /// Only the chair can issue a new slip.
        ReplaceSlip,
        PrintPaper,
        /// It has had a paper ballot before, which a teller must replace.
        ReplacePaper,
        /// Its paper ballot is printed, and must be handed over or posted.
        HandOverPaper,
        /// Mark it once it has been seen at a ballot box.
        Tick,
        /// Call the number that was left with a request, or close a request that is outdated.
        AnswerRequest,
        Review,
        Call,
        Remind,
        Visit,
    }
}

impl NextAction {
    pub const fn label(self) -> Text {
        match self {
            Self::DeliverSlip => ["送通知单", "Deliver the slip"],
            Self::ReplaceSlip => ["补发通知单", "Replace the slip"],
            Self::PrintPaper => ["打印选票", "Print a ballot"],
            Self::ReplacePaper => ["补发选票", "Replace the ballot"],
            Self::HandOverPaper => ["送选票", "Hand over the ballot"],
            Self::Tick => ["记已投箱", "Mark as seen at a box"],
            Self::AnswerRequest => ["答复申请", "Answer the request"],
            Self::Review => ["核对", "Review"],
            Self::Call => ["打电话", "Call"],
            Self::Remind => ["提醒", "Remind"],
            Self::Visit => ["上门", "Visit"],
        }
    }
}

text_enum! {
    /// Something that can be true of a home in any state.
    pub enum Mark {
        /// The owner lives elsewhere.
        Away,
        /// Neither a slip, a paper ballot nor a public notice has reached it.
        Undelivered,
        /// A request that was made online is waiting for staff.
        Requested,
        /// It asked for a paper ballot or for help during a visit.
        Wished,
        /// The owner's approvals do not open this poll's ballot.
        Hindered,
        /// Its envelope was rejected, and it has not voted in another way.
        VoidPaper,
    }
}

/// What has become of a home's newest paper ballot.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Paper {
    None,
    Printed,
    HandedOver,
    Returned,
    /// Its envelope came back and was rejected.
    Void,
}

impl Paper {
    const fn is_back(self) -> bool {
        matches!(self, Self::Returned | Self::Void)
    }
}

impl Home {
    pub fn state(&self) -> HomeState {
        let stage = self.registration.as_ref().map(|registration| registration.stage);
        let wants_paper = self.household.find_request(RequestKind::Paper).is_some()
            || self.wish() == Some(Outcome::WantsPaper);

        match stage {
            _ if self.has_voted => HomeState::TookPart,
            _ if self.ticked_at.is_some() && !self.paper.is_back() => HomeState::SeenAtBox,
            _ if wants_paper => HomeState::WantsPaper,
            _ if self.household.has_paper => HomeState::HasPaper,
            Some(Stage::InReview) => HomeState::InReview,
            Some(Stage::Enrolled) => HomeState::Registered,
            Some(Stage::NeedsLiveCheck) => HomeState::NeedsCall,
            Some(Stage::Rejected) => HomeState::PhotoRejected,
            _ if self.household.state.needs_delivery() => HomeState::Waiting,
            _ => HomeState::Delivered,
        }
    }

    /// Returns the outcome of the visit at which it asked for something that it has not got yet.
    pub fn wish(&self) -> Option<Outcome> {
        let is_about_wish = |outcome| {
            matches!(outcome, Outcome::WantsPaper | Outcome::WantsHelp | Outcome::RequestFulfilled)
        };
        let last = self.household.visits.iter().rfind(|visit| is_about_wish(visit.outcome))?;
        (last.outcome != Outcome::RequestFulfilled && !last.got_paper).then_some(last.outcome)
    }

    pub fn has_mark(&self, mark: Mark) -> bool {
        let household = &self.household;
        match mark {
            Mark::Away => {
                let is_telling = |outcome| matches!(outcome, Outcome::Away | Outcome::InPerson);
                let last = household.visits.iter().rfind(|visit| is_telling(visit.outcome));
                last.is_some_and(|visit| visit.outcome == Outcome::Away)
                    || household.requests.iter().any(|request| request.is_remote)
                    || household.has_postal_ballot
                    || self.registration.as_ref().is_some_and(|one| one.has_no_slip)
            }
            Mark::Undelivered => {
                household.state.needs_delivery()
                    && !household.has_paper
                    && !self.is_notified
                    && !self.has_voted
                    && !(self.is_paper_only && self.is_owner_unknown())
            }
            Mark::Requested => {
                household.requests.iter().any(|request| request.state == RequestState::Waiting)
            }
            Mark::VoidPaper => self.paper == Paper::Void && !self.has_voted,
            Mark::Wished => self.wish().is_some(),
            Mark::Hindered => self.registration.as_ref().is_some_and(|one| one.hindrance.is_some()),
        }
    }

    pub fn action(&self) -> Option<NextAction> {
        if !self.can_still_vote {
            return None;
        }

        let state = self.state();
        if state.is_done() {
            // An owner who was promised an answer gets it, because the vote may not have been hers.
            let is_waiting = self.has_mark(Mark::Requested) || self.has_mark(Mark::Wished);
            return is_waiting.then_some(NextAction::AnswerRequest);
        }

        Some(match state {
            _ if self.is_paper_only && self.is_owner_unknown() => NextAction::Visit,
            HomeState::WantsPaper => self.find_paper_action(),
            HomeState::Waiting if self.is_paper_only => self.find_paper_action(),
            _ if let Some(action) = self.find_slip_action() => action,
            _ if self.wish().is_some() => NextAction::Visit,
            _ if self.paper == Paper::Printed && self.registration.is_none() => {
                NextAction::HandOverPaper
            }
            HomeState::HasPaper if self.paper == Paper::Void => NextAction::ReplacePaper,
            HomeState::HasPaper if self.can_reach_box() => NextAction::Tick,
            HomeState::InReview => NextAction::Review,
            HomeState::NeedsCall | HomeState::PhotoRejected => NextAction::Call,
            _ if self.has_declined() => return None,
            HomeState::Registered if self.has_mark(Mark::Hindered) => NextAction::Call,
            HomeState::Registered => NextAction::Remind,
            _ if self.has_mark(Mark::Away) => NextAction::Call,
            _ => NextAction::Visit,
        })
    }

    fn can_reach_box(&self) -> bool {
        self.can_tick && !self.paper.is_back() && !self.household.has_postal_ballot
    }

    /// Staff must not keep pressing an owner who has said no.
    fn has_declined(&self) -> bool {
        self.household.visits.last().is_some_and(|visit| visit.outcome == Outcome::Declined)
    }

    fn find_paper_action(&self) -> NextAction {
        let request = self.household.find_request(RequestKind::Paper);
        match self.paper {
            _ if self.is_owner_unknown() => NextAction::Visit,
            _ if request.is_some_and(|one| one.is_remote && !one.has_approved_address) => {
                NextAction::AnswerRequest
            }
            Paper::None => NextAction::PrintPaper,
            Paper::Printed => NextAction::HandOverPaper,
            Paper::HandedOver | Paper::Returned | Paper::Void => NextAction::ReplacePaper,
        }
    }

    /// An undelivered slip, or a request for a new one, comes before the state's own action.
    fn find_slip_action(&self) -> Option<NextAction> {
        let request = self.household.find_request(RequestKind::Slip);
        let is_due = request.is_some() || self.has_mark(Mark::Undelivered);
        if self.is_paper_only || !is_due {
            return None;
        }

        // An owner without a slip is waiting for her live check, which a delivery would not replace.
        let needs_no_slip = self.registration.as_ref().is_some_and(|one| one.has_no_slip);
        match request {
            None if needs_no_slip => None,
            Some(one) if one.is_remote && one.state == RequestState::Waiting => {
                Some(NextAction::AnswerRequest)
            }
            _ if self.household.state == SlipState::Waiting => Some(NextAction::DeliverSlip),
            _ => Some(NextAction::ReplaceSlip),
        }
    }
}
