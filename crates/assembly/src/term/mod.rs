//! The term (任期) of an owners' committee: its dates, people and facts. Who holds a seat is
//! computed from those facts by [`seats`](crate::seats).

mod changes;
mod duties;
pub mod length;
pub mod notices;
pub mod ownership;
pub mod proposal;
mod recall;
mod stored;

#[cfg(test)]
mod tests;

pub use duties::TermDuty;
use std::collections::BTreeMap;

use jiff::Span;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::day;
use crate::role::Role;
use crate::seats::{Dated, Fact, Place, Seating, replay};
pub use crate::seats::{Event, EventKind};
use crate::term::ownership::Holding;
use crate::term::proposal::{Proposal, Side, Typist};
use crate::term::recall::RecallDraft;

/// The usual minimum size of a committee (业主大会和业主委员会指导规则 31).
const DEFAULT_MIN_MEMBERS: usize = 5;

/// A member's position. The committee elects its own officers.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Office {
    /// The committee director (主任).
    Director,
    /// A deputy director (副主任).
    Deputy,
    /// An ordinary member (委员).
    #[default]
    Member,
}

impl Office {
    pub const fn title(self) -> &'static str {
        match self {
            Self::Director => "主任",
            Self::Deputy => "副主任",
            Self::Member => "委员",
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Standing {
    Sitting,
    /// An alternate member (候补委员).
    Alternate,
    Left,
}

/// A reference to a member's entry on a ballot.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Candidacy {
    pub poll: String,
    /// The position in the published list.
    pub position: usize,
    /// The digest of the published photo.
    pub photo: Option<String>,
}

/// A current or former member or alternate.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Member {
    pub id: String,
    /// The name, with namesakes distinguished as on the ballot.
    pub name: String,
    pub office: Office,
    pub candidacy: Option<Candidacy>,
    /// `None` if the member was not found on the roll, or if a later committee exists.
    pub holding: Option<Holding>,
    pub account: Option<String>,
    /// The id of the member's pending invitation.
    pub invitation: Option<String>,
    /// Whether a chair made that invitation.
    pub is_invited_by_chair: bool,
    /// Accounts that were renamed from this member's name while the seat had no linked account.
    /// Recall restrictions still apply to them.
    #[serde(default)]
    pub former_namesakes: Vec<String>,
    #[serde(skip)]
    place: Place,
}

impl Member {
    pub fn new(id: String, name: String, holding: Option<Holding>) -> Self {
        Self { id, name, holding, ..Self::default() }
    }

    pub const fn standing(&self) -> Standing {
        self.place.standing()
    }

    /// When the member took their seat, or `None` for an alternate.
    pub const fn seated_on(&self) -> Option<Date> {
        self.place.seated_on
    }

    /// The first day without the seat.
    pub const fn left_on(&self) -> Option<Date> {
        self.place.left_on
    }

    /// The question of a recall (罢免).
    pub fn recall_title(&self) -> String {
        format!("是否罢免{}的业主委员会委员职务", self.name)
    }

    /// Whether `renamed` is plausibly a correction of this member's name, rather than a different
    /// person.
    pub fn may_be_same_person(&self, renamed: &Self) -> bool {
        match (&self.holding, &renamed.holding) {
            (Some(old), Some(new)) => {
                let is_respelled = old.is_in_doubt
                    && old.unit == new.unit
                    && old.holder.may_be_respelled_as(&new.holder);
                old.holder.resembles(&new.holder) || is_respelled
            }
            (Some(_), None) => false,
            (None, _) => self.name.chars().any(|character| renamed.name.contains(character)),
        }
    }

    /// Whether a roll change requires someone to confirm that this member is still an owner.
    pub fn is_in_doubt(&self) -> bool {
        self.left_on().is_none() && self.holding.as_ref().is_some_and(|holding| holding.is_in_doubt)
    }
}

/// Someone who runs the staff console when the committee cannot, such as the head of the 换届小组.
#[derive(Clone, Serialize, Deserialize)]
pub struct Caretaker {
    /// The id of the invitation.
    pub invitation: String,
    pub account: Option<String>,
}

/// A hand-over (交接) that ended somebody's role.
#[derive(Clone, Serialize, Deserialize)]
pub struct HandOver {
    #[serde(with = "day")]
    pub day: Date,
    /// The accounts that lost their roles.
    pub givers: Vec<String>,
    /// The account of the chair who took over.
    pub taker: String,
}

/// A staff role that is given back if the annulment is revoked.
#[derive(Clone, Serialize, Deserialize)]
pub struct SuspendedRole {
    pub account: String,
    pub role: Role,
    /// The buildings of a canvasser.
    #[serde(default)]
    pub buildings: Vec<String>,
    pub is_property_staff: bool,
    pub granted_by: Option<String>,
    /// In Unix milliseconds.
    pub granted_at: i64,
}

/// Why a change is impossible.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TermError {
    /// The person is not on the committee, or has the wrong status for this change.
    NotSitting,
    NoVacancy,
    /// Another alternate ranks higher.
    NotNext,
    /// The date is outside the term, or before the member was seated or the seat became vacant.
    Day,
    /// A poll decided the event, or a later event depends on it.
    EventStands,
}

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(remote = "Self")]
pub struct Term {
    #[serde(with = "day")]
    pub starts_on: Date,
    /// The last day, unless the election is annulled.
    #[serde(rename = "ends_on", with = "day")]
    planned_end: Date,
    /// In the order recorded. Versions up to 0.7.0 did not store them.
    #[serde(default)]
    facts: Vec<Dated>,
    #[serde(skip)]
    seating: Seating,
    /// The people who have a place in the seating, in its order.
    pub members: Vec<Member>,
    /// The other people whom the facts name, because they may have counted at a past meeting.
    #[serde(default)]
    unplaced: Vec<Member>,
    /// The election. `None` if the committee was elected elsewhere.
    pub poll: Option<String>,
    /// When the term was recorded. Roles cannot be handed over before this day.
    #[serde(with = "day::optional")]
    pub recorded_on: Option<Date>,
    #[serde(with = "day::optional")]
    pub handed_over_on: Option<Date>,
    /// The hand-overs, oldest first. Earlier versions did not store them.
    #[serde(default)]
    pub hand_overs: Vec<HandOver>,
    pub caretaker: Option<Caretaker>,
    /// The id of the newest notice that lists the members.
    pub notice: Option<String>,
    /// All caretaker accounts, including those from earlier terms.
    #[serde(default)]
    pub caretakers: Vec<String>,
    /// The side that entered the term manually. `None` if it came from a poll or an earlier
    /// version.
    #[serde(default)]
    pub entered_by: Option<Side>,
    #[serde(default)]
    pub typist: Option<Typist>,
    /// Whether the committee entered this term, extended it or added a member without a
    /// supervisor's confirmation.
    #[serde(default)]
    pub is_unconfirmed: bool,
    #[serde(default)]
    pub proposals: Vec<Proposal>,
    #[serde(default)]
    recall_drafts: Vec<RecallDraft>,
    /// The roles that were taken away because the election is annulled. `None` until that is done.
    #[serde(default)]
    pub suspended_roles: Option<Vec<SuspendedRole>>,
    /// The roles and invitations that are older than the annulment, and were not suspended. Each has
    /// the id of its account or invitation.
    #[serde(default)]
    pub spared_roles: Vec<(String, Role)>,
    /// The id of the notice that announced an election's annulment, by the id of its poll.
    #[serde(default)]
    pub annulment_notices: BTreeMap<String, String>,
    /// How many members the election's rules require to form a committee. `None` if the term was
    /// entered manually or by an earlier version.
    #[serde(default)]
    pub min_members: Option<usize>,
}

/// The last day of a term lasting `years`, clamped to the end of a shorter month (民法典 202).
pub fn add_years(starts_on: Date, years: u8) -> Option<Date> {
    starts_on.checked_add(Span::new().try_years(years).ok()?).ok()
}

impl Term {
    /// Begins a term. The first `seated` of the `members` take seats, and the rest are alternates.
    pub fn new(
        [starts_on, planned_end]: [Date; 2],
        seats: u16,
        poll: Option<String>,
        members: Vec<Member>,
        seated: usize,
    ) -> Self {
        let ids = || members.iter().map(|member| member.id.clone());
        let facts = [
            Fact::SeatsAdded { poll: None, count: seats },
            Fact::Listed { poll: poll.clone(), members: ids().collect(), ranks_first: false },
            Fact::Founded(ids().take(seated).collect()),
        ];
        let facts = facts.map(|fact| Dated::new(fact, None)).into();

        let mut term = Self { starts_on, planned_end, facts, members, poll, ..Self::default() };
        term.refresh();
        term
    }

    pub const fn seating(&self) -> &Seating {
        &self.seating
    }

    pub const fn seats(&self) -> u16 {
        self.seating.seats
    }

    pub fn events(&self) -> &[Event] {
        &self.seating.events
    }

    /// The last day.
    pub fn ends_on(&self) -> Date {
        let eve = self.seating.annulled_on.and_then(|day| day.yesterday().ok());
        eve.map_or(self.planned_end, |eve| eve.min(self.planned_end))
    }

    /// Whether the election that began this term is annulled.
    pub const fn is_annulled(&self) -> bool {
        self.seating.annulled_on.is_some()
    }

    /// Whether the term is annulled, but its members still have their roles.
    pub const fn awaits_suspension(&self) -> bool {
        self.is_annulled() && self.suspended_roles.is_none()
    }

    /// Whether the result of this poll's election is on record.
    pub fn includes_election(&self, poll: &str) -> bool {
        self.poll.as_deref() == Some(poll) || self.has_fact(|fact| fact.election() == Some(poll))
    }

    /// Whether such a fact is on record, even if it has no effect.
    pub fn has_fact(&self, is_wanted: impl Fn(&Fact) -> bool) -> bool {
        self.facts.iter().any(|dated| dated.withdrawn_on.is_none() && is_wanted(&dated.fact))
    }

    pub fn has_ended(&self, today: Date) -> bool {
        today > self.ends_on()
    }

    pub fn find_member(&self, id: &str) -> Option<&Member> {
        self.members.iter().find(|member| member.id == id)
    }

    pub fn find_member_mut(&mut self, id: &str) -> Option<&mut Member> {
        self.members.iter_mut().chain(&mut self.unplaced).find(|member| member.id == id)
    }

    /// The current members.
    pub fn sitting(&self) -> impl Iterator<Item = &Member> {
        self.members.iter().filter(|member| member.standing() == Standing::Sitting)
    }

    /// The members who count at a meeting on this day. Changes and their withdrawals apply only
    /// once posted, so that nobody can create or destroy a quorum retroactively.
    pub fn deciding_on(&self, day: Date) -> Vec<&Member> {
        let seating = replay(&self.facts, self.starts_on, day);
        let people = self.members.iter().chain(&self.unplaced);
        people.filter(|member| seating.is_sitting(&member.id)).collect()
    }

    /// The sitting member who is linked to this account.
    pub fn find_seat(&self, account: &str) -> Option<&Member> {
        self.sitting().find(|member| member.account.as_deref() == Some(account))
    }

    /// Whether a supervisor appointed this account as chair, and it has not since become the
    /// committee director's.
    pub fn is_caretaker(&self, account: &str) -> bool {
        let newest = self.caretaker.iter().filter_map(|caretaker| caretaker.account.as_ref());
        self.caretakers.iter().chain(newest).any(|caretaker| caretaker == account)
            && self.find_seat(account).is_none_or(|member| member.office != Office::Director)
    }

    /// The alternates, by rank.
    pub fn alternates(&self) -> impl Iterator<Item = &Member> {
        self.members.iter().filter(|member| member.standing() == Standing::Alternate)
    }

    pub fn director(&self) -> Option<&Member> {
        self.sitting().find(|member| member.office == Office::Director)
    }

    /// The number of empty seats, apart from those that wait for a tie to be resolved.
    pub fn count_vacancies(&self) -> usize {
        self.seating.count_vacancies().into()
    }

    /// The alternate who can take a vacant seat.
    pub fn next_alternate(&self) -> Option<&Member> {
        self.alternates().next().filter(|_| self.count_vacancies() > 0)
    }

    /// Whether a tie has so far kept the committee from reaching its legal minimum size. Members
    /// who leave later merely cause vacancies.
    pub fn is_below_minimum(&self) -> bool {
        let minimum = self.min_members.unwrap_or(DEFAULT_MIN_MEMBERS).min(self.seats().into());
        self.poll.is_some() && usize::from(self.seating.count_most_members()) < minimum
    }

    /// Assigns the committee director and deputies. Everyone else becomes an ordinary member.
    pub fn set_offices(
        &mut self,
        director: Option<&str>,
        deputies: &[String],
    ) -> Result<(), TermError> {
        let mut named = director.into_iter().chain(deputies.iter().map(String::as_str));
        if !named.all(|id| self.sitting().any(|member| member.id == id)) {
            return Err(TermError::NotSitting);
        }

        for member in
            self.members.iter_mut().filter(|member| member.standing() == Standing::Sitting)
        {
            member.office = match &member.id {
                id if director == Some(id.as_str()) => Office::Director,
                id if deputies.contains(id) => Office::Deputy,
                _ => Office::Member,
            };
        }
        Ok(())
    }

    /// Changes the term's dates, and moves the original members' start dates to match.
    pub fn set_dates(&mut self, starts_on: Date, ends_on: Date) -> Result<(), TermError> {
        if self.events().iter().any(|event| !(starts_on..=ends_on).contains(&event.day)) {
            return Err(TermError::Day);
        }

        self.starts_on = starts_on;
        self.planned_end = ends_on;
        self.refresh();
        Ok(())
    }
}
