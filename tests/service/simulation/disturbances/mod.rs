//! Everything that a plan can make happen. To add a disturbance, list it in one of the tables.

mod ballots;
mod computer;
mod disputes;
mod impostor;
mod insider;
mod owners;
mod procedure;
mod registrations;
mod seats;
mod staff;

use std::ops::RangeInclusive;

pub(super) use self::computer::Backup;
pub(super) use self::insider::ALL as FRAUDS;
use super::plan::Setting;
use super::run::Run;
use super::step::Step;
use super::world::Room;

/// Takes the entry's value. Returns `None` if it was refused or physically impossible.
type Act = fn(&mut Run<'_>, usize) -> Option<()>;
pub(super) type Span = RangeInclusive<Step>;

const ANY_TIME: &[Span] = &[Step::PublishRoll..=Step::VoteAgain];
const VOTING: &[Span] = &[Step::EarlyVotes..=Step::Close];
pub(super) const IN_OFFICE: Span = Step::TakeOffice..=Step::Rest;
/// The flats of everybody who may vote.
const ROOMS: &[Room] = &[101, 102, 103, 104, 105, 106, 107, 108, 109, 110, 111];

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Nature {
    /// Part of any election, and no reason for a warning.
    Ordinary,
    /// A mistake that must leave no mark on the result once it has been corrected.
    Slip,
    /// Something that may rightly lead to a warning.
    Trouble,
}

pub(super) struct Disturbance {
    pub(super) name: &'static str,
    pub(super) nature: Nature,
    /// The steps before which it is drawn.
    pub(super) spans: &'static [Span],
    pub(super) values: &'static [usize],
    pub(super) is_possible: fn(Setting) -> bool,
    pub(super) begin: Act,
    pub(super) ending: Option<Ending>,
}

pub(super) struct Ending {
    /// `None` stands for the span in which the disturbance began.
    pub(super) span: Option<Span>,
    pub(super) is_optional: bool,
    pub(super) act: Act,
}

impl Disturbance {
    const fn new(name: &'static str, nature: Nature, spans: &'static [Span], begin: Act) -> Self {
        Self { name, nature, spans, values: &[0], is_possible: |_| true, begin, ending: None }
    }

    const fn with_values(self, values: &'static [usize]) -> Self {
        Self { values, ..self }
    }

    const fn only_if(self, is_possible: fn(Setting) -> bool) -> Self {
        Self { is_possible, ..self }
    }

    const fn ends(self, act: Act) -> Self {
        Self { ending: Some(Ending { span: None, is_optional: false, act }), ..self }
    }

    const fn ends_within(self, span: Span, act: Act) -> Self {
        Self { ending: Some(Ending { span: Some(span), is_optional: false, act }), ..self }
    }

    const fn may_end_within(self, span: Span, act: Act) -> Self {
        Self { ending: Some(Ending { span: Some(span), is_optional: true, act }), ..self }
    }
}

pub(super) fn all() -> impl Iterator<Item = &'static Disturbance> {
    [
        owners::ALL,
        seats::ALL,
        registrations::ALL,
        ballots::ALL,
        staff::ALL,
        procedure::ALL,
        disputes::ALL,
        insider::ALL,
        computer::ALL,
    ]
    .into_iter()
    .flatten()
}

pub(super) fn find(name: &str) -> &'static Disturbance {
    let found = all().find(|known| known.name == name);

    found.unwrap_or_else(|| panic!("`{name}` is not a disturbance"))
}

/// A way in which people depart from their routine when they get to it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Quirk {
    NoticeForgotten,
    HandOutUnrecorded,
    DeskClosed,
    DeskEmptiedIntoBox,
    Unsigned(Room),
    VotesBothWays(Room),
    /// The owner lives elsewhere, and comes for her slip only if nothing else works.
    Absent(Room),
    /// The owner does not vote again after losing a ballot.
    VotesOnlyOnce(Room),
    SignatureOverlooked(Room),
    /// The tellers notice a missing signature only after they have scanned the envelope.
    FaultOverlooked(Room),
    /// The tellers take the first box for a late one, whatever its seal says.
    SealReadAsLate,
    /// They take it for a timely one. Envelopes that they then accept stay in the count.
    SealReadAsTimely,
    BoxMiscounted,
    /// One counter reads the ballots aloud while the other types them.
    ReadAloud,
    /// The next counter enters wrong totals.
    Typo,
    /// Both counters enter the same wrong totals.
    Miscount,
    /// Owners watch the count, and object without waiting for its publication.
    Watchful,
    /// The team lets a miscounted result stand.
    Lenient,
    /// The team annuls a doubtful result.
    Strict,
    /// The roll has a stranger in place of this flat's owner.
    Mistyped(Room),
    /// The chair leaves a tie alone until another poll has been held.
    TiePostponed,
}

impl Run<'_> {
    fn adopt(&mut self, quirk: Quirk) -> Option<()> {
        self.quirks.insert(quirk).then_some(())
    }

    fn abandon(&mut self, quirk: Quirk) -> Option<()> {
        self.quirks.remove(&quirk).then_some(())
    }
}
