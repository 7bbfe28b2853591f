//! The rows of the table of duties: what has to be done, after or before which event, and by when.

use jiff::Span;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

/// Something that has to be done by a day.
#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    strum::IntoStaticStr,
    strum::VariantArray,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum Duty {
    /// Publish the result of a poll. The period is that of the poll's own rules.
    PostResult,
    /// File the result of a poll with the 街道. The period is that of the poll's own rules.
    FileResult,
    /// Send a decision of the assembly to the 街道.
    ReportDecision,
    /// A new committee meets and chooses its offices.
    FirstMeeting,
    /// The earlier body hands seals, papers and money over.
    HandOver,
    /// A member whose seat has ended returns what they kept.
    ReturnPapers,
    /// Let an alternate step in, or call a by-election.
    FillSeat,
    /// File a change of members with the 街道.
    FileChange,
    /// Elect a whole committee, because too few are left.
    ElectAnew,
    /// Begin the election of the next committee 换届.
    BeginRenewal,
    /// Post the agenda of a meeting of the committee.
    PostAgenda,
    /// Tell the 居委会 that agenda.
    TellResidents,
    /// Post what the meeting has resolved.
    PostResolutions,
    /// Hold the next regular meeting.
    RegularMeeting,
    /// Hold the meeting that members have demanded.
    DemandedMeeting,
    /// Let the owners decide on the property company before its contract ends.
    VoteOnContract,
    /// The 街道 forms a preparatory group.
    FormGroup,
    /// Call the assembly that a petition asks for.
    AnswerPetition,
    /// Post the accounts of 公共收益.
    PostAccounts,
    /// Answer an issue that an owner has raised.
    AnswerIssue,
    /// Enter the offices that a new committee has chosen at its first meeting.
    EnterOffices,
    /// Sign the contract with the company that the owners chose or kept, and post it.
    SignContract,
    /// End the access of the earlier company, and invite the chosen one.
    ChangeCompanyAccount,
    /// Tell the company in writing that the owners have dismissed it (民法典 946).
    NotifyCompany,
    /// Let the owners choose a company, after they dismissed one or settled how to choose.
    ChooseCompany,
    /// Post the rules that the owners have adopted.
    PostRules,
    /// Post what a work that the fund pays has finally cost.
    PostSettlement,
    /// Carry out a decision about the company of which the service does not know the meaning.
    FollowDecision,
}

impl Duty {
    /// Whether the duty arises from an owners' petition.
    pub const fn is_about_petition(self) -> bool {
        matches!(self, Self::FormGroup | Self::AnswerPetition)
    }
}

/// What the period of a duty is counted from.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Event {
    /// A poll is counted.
    Decided,
    /// A term begins. For the first meeting, the day of the election's count.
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
    /// The longest period of accounts is over.
    PeriodEnded,
    IssueRaised,
}

/// A time after an event or, if negative, before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Offset {
    Days(i16),
    /// To the same day of the month, or to its last one (民法典 202).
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
