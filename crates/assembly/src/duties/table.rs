//! Legal duties, the events that trigger them, and their deadlines.

use jiff::Span;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use yepiao_enums::text_enum;

text_enum! {
    /// An obligation with a deadline.
    #[derive(PartialOrd, Ord)]
    pub enum Duty {
        /// Publish a poll's result, within the period set by its rules.
        PostResult,
        /// File a poll's result with the subdistrict office, within the period set by its rules.
        FileResult,
        /// Report an assembly decision to the subdistrict office.
        ReportDecision,
        /// Hold a new committee's first meeting and elect its officers.
        FirstMeeting,
        /// Transfer seals, documents and funds from the outgoing body.
        HandOver,
        /// Return the documents and property held by a departing member.
        ReturnPapers,
        /// Let an alternate step in, or call a by-election.
        FillSeat,
        /// File a membership change with the subdistrict office.
        FileChange,
        /// Elect a new committee, because too few members remain.
        ElectAnew,
        /// Begin the election of the next committee 换届.
        BeginRenewal,
        /// Post the agenda of a meeting of the committee.
        PostAgenda,
        /// Send the meeting agenda to the residents' committee.
        TellResidents,
        /// Post what the meeting has resolved.
        PostResolutions,
        /// Hold the next regular meeting.
        RegularMeeting,
        /// Hold the meeting that members have demanded.
        DemandedMeeting,
        /// Let the owners decide on the property company before its contract ends.
        VoteOnContract,
        /// The subdistrict office must form a preparatory group.
        FormGroup,
        /// Call the assembly that a petition asks for.
        AnswerPetition,
        /// Post the accounts for common income (公共收益).
        PostAccounts,
        /// Answer an issue that an owner has raised.
        AnswerIssue,
        /// Record the officers elected at a new committee's first meeting.
        EnterOffices,
        /// Sign the contract with the company that the owners chose or kept, and post it.
        SignContract,
        /// Revoke the outgoing company's access and invite the new one.
        ChangeCompanyAccount,
        /// Tell the company in writing that the owners have dismissed it (民法典 946).
        NotifyCompany,
        /// Let the owners choose a company, after they dismissed one or settled how to choose.
        ChooseCompany,
        /// Post the rules that the owners have adopted.
        PostRules,
        /// Post the final cost of work paid for by the maintenance fund.
        PostSettlement,
        /// Carry out an unclassified decision about the property company.
        FollowDecision,
    }
}

impl Duty {
    /// Whether the duty arises from an owners' petition.
    pub const fn is_about_petition(self) -> bool {
        matches!(self, Self::FormGroup | Self::AnswerPetition)
    }
}

/// The event from which a duty's deadline is counted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Event {
    /// A poll is counted.
    Decided,
    /// A term begins. The first meeting's deadline runs from the day of the count instead.
    TermBegan,
    SeatEnded,
    MembersChanged,
    TooFewLeft,
    TermEnds,
    /// A meeting of the committee, held or planned.
    Meeting,
    /// The committee's newest meeting, or the beginning of its term.
    LastMeeting,
    /// Members of the committee demand a meeting.
    MembersAsked,
    /// The last day of the property company's contract.
    ContractEnds,
    /// A petition for a first assembly is handed in.
    FirstMeetingAsked,
    /// Another petition is handed in.
    MeetingAsked,
    /// The longest allowed accounting period has ended.
    PeriodEnded,
    IssueRaised,
}

/// A time after an event or, if negative, before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Offset {
    Days(i16),
    /// Months, clamped to the last day of a shorter month (民法典 202).
    Months(i16),
}

impl Offset {
    /// The result is not adjusted for non-working days, because most of these dates lie beyond the
    /// holiday table.
    pub fn add_to(self, day: Date) -> Option<Date> {
        let span = match self {
            Self::Days(days) => Span::new().try_days(days),
            Self::Months(months) => Span::new().try_months(months),
        };
        day.checked_add(span.ok()?).ok()
    }
}

/// The first and last days of each completed period of `months` months, counting from `first_day`.
pub fn list_ended_periods(first_day: Date, months: u8, today: Date) -> Vec<(Date, Date)> {
    // Each is counted from the first day, so that a short month does not move the later ones.
    let begin = |number: i16| {
        Offset::Months(number.checked_mul(i16::from(months.max(1)))?).add_to(first_day)
    };
    let period =
        |number: i16| Some((begin(number)?, begin(number.checked_add(1)?)?.yesterday().ok()?));
    (0..i16::MAX).map_while(period).take_while(|(_, until)| *until < today).collect()
}

/// When a duty is due.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Deadline {
    pub event: Event,
    pub offset: Offset,
}
