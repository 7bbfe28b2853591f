//! The term (任期) of an owners' committee: its seats, members and alternates, and the dated events
//! that change them.

mod annulment;
pub(super) mod day;
mod duties;
pub mod length;
pub mod notices;
pub mod ownership;
pub mod proposal;
mod recall;
mod size;

#[cfg(test)]
mod tests;

pub use annulment::SuspendedRole;
pub use duties::TermDuty;
use std::collections::BTreeMap;

use jiff::Span;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::role::Role;
use crate::term::ownership::Holding;
use crate::term::proposal::{Proposal, Side, Typist};
use crate::term::recall::RecallDraft;
use crate::term::size::AddedSeats;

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
    /// When the member took their seat, or `None` for an alternate.
    #[serde(with = "day::optional")]
    pub seated_on: Option<Date>,
    /// The first day without the seat.
    #[serde(with = "day::optional")]
    pub left_on: Option<Date>,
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
}

impl Member {
    pub const fn standing(&self) -> Standing {
        match (self.seated_on, self.left_on) {
            (_, Some(_)) => Standing::Left,
            (Some(_), None) => Standing::Sitting,
            (None, None) => Standing::Alternate,
        }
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
        self.left_on.is_none() && self.holding.as_ref().is_some_and(|holding| holding.is_in_doubt)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, strum::IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum EventKind {
    Resigned,
    SoldFlat,
    /// Death, or loss of legal capacity.
    Incapacity,
    /// The owners recalled the member (罢免).
    Recalled,
    /// 递补: an alternate takes a vacant seat.
    SteppedIn,
    /// 补选: the assembly fills a vacant seat.
    Elected,
}

impl EventKind {
    pub const fn is_departure(self) -> bool {
        !matches!(self, Self::SteppedIn | Self::Elected)
    }
}

/// A change in membership.
#[derive(Clone, Serialize, Deserialize)]
pub struct Event {
    pub id: String,
    pub kind: EventKind,
    /// The member's id.
    pub member: String,
    #[serde(with = "day")]
    pub day: Date,
    /// The poll that decided it.
    pub poll: Option<String>,
    /// The id of its notice on the community's board.
    pub notice: Option<String>,
    /// The day on which that notice was posted. Older versions did not store it.
    #[serde(default, with = "day::optional")]
    pub posted_on: Option<Date>,
}

/// Seats awaiting a re-vote or a drawing of lots.
#[derive(Clone, Serialize, Deserialize)]
pub struct TiedSeats {
    pub poll: String,
    pub count: u16,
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

#[derive(Clone, Serialize, Deserialize)]
pub struct Term {
    #[serde(with = "day")]
    pub starts_on: Date,
    /// The last day.
    #[serde(with = "day")]
    pub ends_on: Date,
    pub seats: u16,
    /// Alternates are in rank order.
    pub members: Vec<Member>,
    /// The membership changes, in the order recorded.
    pub events: Vec<Event>,
    /// The election. `None` if the committee was elected elsewhere.
    pub poll: Option<String>,
    pub tied_seats: Option<TiedSeats>,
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
    /// Members whose appointment was undone, with the dates between which it was publicly in
    /// effect.
    #[serde(default)]
    undone_seats: Vec<Member>,
    /// The last day that the term had before its election was annulled.
    #[serde(default, with = "day::optional")]
    end_before_annulment: Option<Date>,
    /// The ids of the members who left because their by-election was annulled.
    #[serde(default)]
    unseated: Vec<String>,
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
    /// The polls whose tied seats became vacancies without a re-vote, each with the id of the
    /// notice that said so.
    #[serde(default)]
    pub released_ties: BTreeMap<String, String>,
    /// How many members the election's rules require to form a committee. `None` if the term was
    /// entered manually or by an earlier version.
    #[serde(default)]
    pub min_members: Option<usize>,
    #[serde(default)]
    added_seats: Vec<AddedSeats>,
}

/// The last day of a term lasting `years`, clamped to the end of a shorter month (民法典 202).
pub fn add_years(starts_on: Date, years: u8) -> Option<Date> {
    starts_on.checked_add(Span::new().try_years(years).ok()?).ok()
}

impl Term {
    pub const fn new(starts_on: Date, ends_on: Date, seats: u16, poll: Option<String>) -> Self {
        Self {
            starts_on,
            ends_on,
            seats,
            members: Vec::new(),
            events: Vec::new(),
            poll,
            tied_seats: None,
            recorded_on: None,
            handed_over_on: None,
            hand_overs: Vec::new(),
            caretaker: None,
            notice: None,
            caretakers: Vec::new(),
            entered_by: None,
            typist: None,
            is_unconfirmed: false,
            proposals: Vec::new(),
            recall_drafts: Vec::new(),
            undone_seats: Vec::new(),
            end_before_annulment: None,
            unseated: Vec::new(),
            suspended_roles: None,
            spared_roles: Vec::new(),
            annulment_notices: BTreeMap::new(),
            released_ties: BTreeMap::new(),
            min_members: None,
            added_seats: Vec::new(),
        }
    }

    pub fn has_ended(&self, today: Date) -> bool {
        today > self.ends_on
    }

    pub fn find_member(&self, id: &str) -> Option<&Member> {
        self.members.iter().find(|member| member.id == id)
    }

    pub fn find_member_mut(&mut self, id: &str) -> Option<&mut Member> {
        self.members.iter_mut().find(|member| member.id == id)
    }

    /// The current members.
    pub fn sitting(&self) -> impl Iterator<Item = &Member> {
        self.members.iter().filter(|member| member.standing() == Standing::Sitting)
    }

    /// The members on a given day. Dates before the term are treated as its first day.
    fn sitting_on(&self, day: Date) -> Vec<&Member> {
        let day = day.max(self.starts_on);
        let sits = |member: &&Member| {
            member.seated_on.is_some_and(|since| since <= day)
                && member.left_on.is_none_or(|until| day < until)
        };
        self.members.iter().filter(sits).collect()
    }

    /// The members who count at a meeting on this day. Changes apply only once posted, so that
    /// nobody can create a quorum retroactively.
    pub fn deciding_on(&self, day: Date) -> Vec<&Member> {
        let has_happened = |member: &Member, on: Option<Date>, is_departure: bool| {
            let mut events = self.events.iter().filter(|event| event.member == member.id);
            let posted_on = events
                .rfind(|event| event.kind.is_departure() == is_departure)
                .and_then(|event| event.posted_on);
            on.is_some_and(|on| on <= day.max(self.starts_on))
                && posted_on.is_none_or(|posted_on| posted_on <= day)
        };
        let counts = |member: &&Member| {
            has_happened(member, member.seated_on, false)
                && !has_happened(member, member.left_on, true)
        };

        let mut members: Vec<&Member> = self.members.iter().filter(counts).collect();
        for undone in &self.undone_seats {
            let counted = undone
                .seated_on
                .zip(undone.left_on)
                .is_some_and(|(since, until)| (since..until).contains(&day));
            if counted && members.iter().all(|member| member.id != undone.id) {
                members.push(undone);
            }
        }
        members
    }

    /// Preserves a member's seat for past meetings. Call this before undoing the event that seated
    /// them.
    pub fn keep_undone_seat(&mut self, event: &Event, today: Date) {
        let since = event.posted_on.unwrap_or(event.day).max(event.day);
        if let Some(member) = self.find_member(&event.member).filter(|_| since < today) {
            let id = member.id.clone();
            let name = member.name.clone();
            self.undone_seats.push(Member {
                id,
                name,
                seated_on: Some(since),
                left_on: Some(today),
                ..Member::default()
            });
        }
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
        let tied = self.tied_seats.as_ref().map_or(0, |tied| tied.count);
        usize::from(self.seats.saturating_sub(tied)).saturating_sub(self.sitting().count())
    }

    /// The alternate who can take a vacant seat.
    pub fn next_alternate(&self) -> Option<&Member> {
        self.alternates().next().filter(|_| self.count_vacancies() > 0)
    }

    /// Applies an event to the membership and records it.
    pub fn apply(&mut self, event: Event) -> Result<(), TermError> {
        let member = self.find_member(&event.member).ok_or(TermError::NotSitting)?;
        match (event.kind, member.standing()) {
            (EventKind::SteppedIn | EventKind::Elected, Standing::Alternate) => {
                self.check_vacancy(&event)?;
            }
            (
                EventKind::Resigned | EventKind::SoldFlat | EventKind::Incapacity,
                Standing::Alternate,
            ) => {}
            (kind, Standing::Sitting) if kind.is_departure() => {}
            _ => return Err(TermError::NotSitting),
        }
        if event.day < member.seated_on.unwrap_or(self.starts_on) || self.has_ended(event.day) {
            return Err(TermError::Day);
        }

        let member = self.find_member_mut(&event.member).ok_or(TermError::NotSitting)?;
        if event.kind.is_departure() {
            member.left_on = Some(event.day);
        } else {
            member.seated_on = Some(event.day);
        }
        self.events.push(event);
        Ok(())
    }

    fn check_vacancy(&self, event: &Event) -> Result<(), TermError> {
        if self.count_vacancies() == 0 {
            return Err(TermError::NoVacancy);
        }
        if event.kind == EventKind::SteppedIn
            && self.next_alternate().is_none_or(|next| next.id != event.member)
        {
            return Err(TermError::NotNext);
        }

        // The seat must be empty from that day on, or more members than seats would have decided at
        // a meeting.
        let days = self
            .events
            .iter()
            .map(|earlier| earlier.day)
            .filter(|day| *day > event.day)
            .chain([event.day]);
        let most_sitting = days.map(|day| self.sitting_on(day).len()).max().unwrap_or(0);
        if most_sitting < usize::from(self.seats) { Ok(()) } else { Err(TermError::Day) }
    }

    /// Undoes an event that was recorded by mistake, and returns it.
    pub fn withdraw(&mut self, id: &str) -> Result<Event, TermError> {
        let event = self
            .events
            .iter()
            .find(|event| event.id == id)
            .cloned()
            .ok_or(TermError::EventStands)?;
        let latest_for_member = self.events.iter().rfind(|other| other.member == event.member);
        if event.poll.is_some() || latest_for_member.is_some_and(|newest| newest.id != id) {
            return Err(TermError::EventStands);
        }

        let has_vacancy = self.count_vacancies() > 0;
        let has_director = self.director().is_some();
        let member = self.find_member_mut(&event.member).ok_or(TermError::NotSitting)?;
        if event.kind.is_departure() {
            if member.seated_on.is_some() && !has_vacancy {
                return Err(TermError::NoVacancy);
            }
            member.left_on = None;
            if has_director && member.office == Office::Director {
                member.office = Office::Member;
            }
        } else {
            member.seated_on = None;
            member.office = Office::Member;
        }

        if event.kind == EventKind::Elected {
            self.members.retain(|member| member.id != event.member);
        }
        self.events.retain(|other| other.id != id);
        Ok(event)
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
        if self.events.iter().any(|event| !(starts_on..=ends_on).contains(&event.day)) {
            return Err(TermError::Day);
        }

        for member in &mut self.members {
            let came_later = self
                .events
                .iter()
                .any(|event| event.member == member.id && !event.kind.is_departure());
            if member.seated_on.is_some() && !came_later {
                member.seated_on = Some(starts_on);
            }
        }

        self.starts_on = starts_on;
        self.ends_on = ends_on;
        Ok(())
    }
}
