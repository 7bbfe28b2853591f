//! The value types used in a rule set. Variant names are written in snake case in TOML.

use serde::{Deserialize, Serialize};

/// How reliable the value's source is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Basis {
    /// Taken directly from a statute or judicial interpretation.
    L,
    /// Found in a secondary source.
    S,
    /// An assumption, which must never be presented as law.
    A,
}

/// A value and its source.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Ruled<T> {
    /// The value.
    pub value: T,
    /// How reliable the value's source is.
    pub basis: Basis,
    /// The statute and article, the local rule, or the reason for an assumption.
    pub source: String,
}

#[cfg(feature = "service")]
impl<T> Ruled<T> {
    /// Wraps a derived value with the same basis and source.
    pub fn with_value<U>(&self, value: U) -> Ruled<U> {
        Ruled { value, basis: self.basis, source: self.source.clone() }
    }
}

/// The body that provides the chair of the preparatory group (筹备组).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ChairBody {
    /// Either the residents' committee or the subdistrict office.
    CommunityOrSubdistrict,
    /// The residents' committee (社区居委会).
    Community,
    /// The subdistrict office (街道).
    Subdistrict,
    /// Anyone appointed by the subdistrict office.
    NamedBySubdistrict,
}

/// The unit of a period.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DayUnit {
    /// Calendar days (日).
    Days,
    /// Working days (工作日).
    WorkingDays,
}

/// A number of days.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Period {
    /// The number of days.
    pub count: u16,
    /// Calendar days or working days.
    pub unit: DayUnit,
}

/// The minimum and maximum number of days.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Window {
    /// The minimum, inclusive.
    pub min: u16,
    /// The maximum, inclusive.
    pub max: u16,
}

/// The rule for extending the voting period. It can be extended once, before the deadline.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Extension {
    /// The maximum extension in days, or 0 if extensions are not allowed.
    pub max_days: u16,
    /// Whether the election of a committee may be extended.
    pub elections: bool,
}

impl Extension {
    /// Returns the maximum extension in days, or `None` if none is allowed. `election` is true if
    /// the poll elects a committee.
    pub const fn days(self, election: bool) -> Option<u16> {
        if self.max_days > 0 && (self.elections || !election) { Some(self.max_days) } else { None }
    }
}

/// Seats of the committee 业委会.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Seats {
    /// The minimum, an odd number. No committee is formed if fewer members are elected.
    pub min: u16,
    /// The maximum, an odd number.
    pub max: u16,
    /// The maximum number of households for `small_seats` to apply, or 0 if it never applies.
    pub small_households: u16,
    /// The odd number of seats allowed in a small community, or 0 if there is no such exception.
    pub small_seats: u16,
}

/// How many alternates 候补委员 there may be.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Alternates {
    /// None.
    None,
    /// At most half of the seats, rounded down.
    HalfOfSeats,
    /// Up to one alternate per seat.
    AsManyAsSeats,
}

impl Alternates {
    /// The maximum number of alternates for this number of seats.
    pub const fn most(self, seats: usize) -> usize {
        match self {
            Self::None => 0,
            Self::HalfOfSeats => seats.div_euclid(2),
            Self::AsManyAsSeats => seats,
        }
    }
}

/// The order among candidates who have both majorities.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Ranking {
    /// By people, then area.
    PeopleThenArea,
    /// By area, then people.
    AreaThenPeople,
    /// By the sum of the vote shares for people and area.
    SumOfRatios,
}

/// How a tie at the last seat is decided. The outcome only reports it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TieRule {
    /// A run-off between the tied candidates.
    Revote,
    /// A random draw that anyone can reproduce from a published seed.
    Lot,
}

/// How to count voters who received a ballot but did not vote.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum NonResponse {
    /// They did not take part.
    NotParticipating,
    /// A separate, labelled tally counts them with the majority. This requires a provision in the
    /// rules of procedure (议事规则), proof of delivery and a warning on the ballot.
    FollowsMajority,
}

/// Whether blank and invalid ballots count towards turnout. The alternative result is published
/// too.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BlankBallots {
    /// They count towards turnout, but not for any answer.
    Participates,
    /// They do not count towards turnout.
    DoesNotParticipate,
}

impl BlankBallots {
    /// The opposite rule, under which a result is also read for comparison.
    pub(crate) const fn other(self) -> Self {
        match self {
            Self::Participates => Self::DoesNotParticipate,
            Self::DoesNotParticipate => Self::Participates,
        }
    }
}

/// How right holders are grouped into voters.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MergeOwner {
    /// Identical sets of right holders are one voter; partial overlaps are listed.
    IdenticalSets,
}

/// Where votes may be cast.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Channel {
    /// Electronically through this service, and on paper.
    ElectronicAndPaper,
    /// Electronic votes must use the government platform, and its result is imported. This service
    /// handles the roll, paper ballots and audit.
    OfficialOnly,
}

/// Which ballot counts if a voter used both channels. The electronic ballot can never override
/// paper, because an opened paper ballot cannot be withdrawn.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Conflict {
    /// If the voter already has a valid ballot, the envelope stays sealed and is not logged.
    FirstValid,
    /// A paper ballot supersedes all of the voter's electronic ballots.
    Paper,
}

/// Whether a voter may vote electronically again. The last ballot counts. Voided ballots are not
/// included.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Revote {
    /// A ballot cannot be replaced.
    No,
    /// A ballot can be replaced once.
    Once,
    /// A ballot can be replaced any number of times until voting closes.
    UntilClose,
}

/// Who may not be a proxy.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ProxyBan {
    /// Staff of the property company.
    PropertyStaff,
    /// Nobody is banned.
    Nobody,
}

/// How voters can prove their identity, in addition to holding a slip.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Identification {
    /// A code sent to the phone on the roll.
    Sms,
    /// A staff member checks an ID card.
    Witness,
    /// An official real-name service.
    Official,
    /// The last four digits of the ID number. This method is labelled as weak.
    Digits,
    /// A reviewer has approved a photo of the ID card with a handwritten note.
    Photo,
    /// Two staff members have each checked the owner live, so she needs no slip.
    TwoWitnesses,
}

/// The turnout information shown during voting. Partial results are never shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LiveTurnout {
    /// People and area that took part.
    PeopleAndArea,
    /// Nothing.
    Nothing,
}

/// How long the record is kept. The longer of the two periods applies.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Retention {
    /// Years after the committee's term.
    pub after_term: u16,
    /// Years after the result.
    pub after_result: u16,
}
