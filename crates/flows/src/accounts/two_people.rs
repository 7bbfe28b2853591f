//! Decides whether two accounts are two different people.
//!
//! Whoever creates a password reset link or an invitation can use it themselves. An account is
//! therefore linked to whoever last reset its password since the poll was created and, if it joined
//! or became a canvasser after the meeting notice, to its inviter. Earlier invitations do not count,
//! because owners can check the posted names. Two accounts are one person if the same person could
//! be using both.
//!
//! A link ends when a colleague confirms who chose the password. Two kinds of link are disclosed
//! with the result and block only rulings: invitations, and resets that were followed by the
//! meeting notice or by a notice of their own.
//!
//! A step that needs two people takes a [`TwoPeople`], which only this module can create.

use yepiao_store::accounts::event::{Event, EventKind};

use crate::accounts::history::History;
use crate::base::prelude::*;

/// Somebody who could be using an account.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum User {
    /// Whoever runs the server, with an operator's account or on the command line.
    Operator,
    Account(AccountId),
}

/// The meeting for which accounts are compared.
#[derive(Clone, Copy)]
pub(crate) struct Meeting<'m> {
    pub(crate) community: &'m CommunityId,
    pub(crate) poll: &'m PollId,
    /// When the poll was created.
    pub(crate) created_at: Timestamp,
    /// When the meeting was announced, or `Timestamp::MAX` if it has not been.
    pub(crate) notice_at: Timestamp,
}

impl Meeting<'_> {
    fn includes(self, event: &Event) -> bool {
        event.community_id.as_ref().is_none_or(|community| community == self.community)
    }

    /// Whether the meeting has been announced since `at`.
    pub(crate) fn was_announced_since(self, at: Timestamp) -> bool {
        at < self.notice_at && self.notice_at != Timestamp::MAX
    }

    fn is_late_invitation(self, event: &Event) -> bool {
        event.kind == EventKind::Invited
            && event.at > self.notice_at
            && self.includes(event)
            && event.subject.as_deref().is_none_or(|poll| poll == self.poll.as_str())
    }

    /// A confirmation in a newer poll does not count, because it may have come from an account that
    /// was invited after this meeting's notice.
    fn accepts_confirmation(self, event: &Event) -> bool {
        event.kind == EventKind::HolderConfirmed
            && event.as_of <= self.notice_at
            && self.includes(event)
    }

    /// Lists every link that an account has had, oldest first.
    pub(crate) fn list_links(self, history: &History) -> Vec<Link> {
        let mut links: Vec<Link> = Vec::new();
        for event in &history.events {
            let subject = links.iter().position(|link| event.subject.as_ref() == Some(&link.id));

            if event.kind == EventKind::Reset && event.at >= self.created_at {
                // A reset locks out whoever used the previous one.
                for link in links.iter_mut().filter(|link| link.cause == LinkCause::Reset) {
                    link.end(event.at);
                }

                let disclosed_from = self.was_announced_since(event.at).then_some(event.at);
                links.push(Link { disclosed_from, ..Link::new(event, LinkCause::Reset) });
            } else if self.is_late_invitation(event) && event.by_id.is_some() {
                // An invitation from the command line links nobody. That is how a community whose
                // accounts are all linked can still get a second person.
                links.push(Link::new(event, LinkCause::Invitation));
            } else if self.accepts_confirmation(event) {
                let ended_count = subject.map_or(0, |position| position.saturating_add(1));
                for link in links.iter_mut().take(ended_count) {
                    link.end(event.at);
                }
            } else if event.kind == EventKind::ResetAnnounced
                && self.includes(event)
                && let Some(link) = subject.and_then(|position| links.get_mut(position))
            {
                link.disclosed_from.get_or_insert(event.at);
            }
        }
        links
    }

    /// Returns the marked name of an account that joined late under a colleague's name.
    pub(crate) fn find_marked_name(self, history: &History, at: Timestamp) -> Option<String> {
        let mut earlier = history.events.iter().filter(|event| event.at <= at);
        earlier.find(|event| self.is_late_invitation(event))?.name.clone()
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum LinkCause {
    Reset,
    Invitation,
}

/// A period in which somebody other than an account's holder could be using it.
pub(crate) struct Link {
    pub(crate) id: String,
    pub(crate) cause: LinkCause,
    /// The account that created the invitation or reset link, or `None` for the command line.
    pub(crate) creator: Option<AccountId>,
    created_at: Timestamp,
    pub(crate) from: Timestamp,
    pub(crate) until: Option<Timestamp>,
    /// From this time on, the link is disclosed with the result and blocks only rulings.
    pub(crate) disclosed_from: Option<Timestamp>,
}

impl Link {
    fn new(event: &Event, cause: LinkCause) -> Self {
        Self {
            id: event.id.clone(),
            cause,
            creator: event.by_id.clone(),
            created_at: event.as_of,
            from: event.at,
            until: None,
            disclosed_from: (cause == LinkCause::Invitation).then_some(event.at),
        }
    }

    fn end(&mut self, at: Timestamp) {
        self.until.get_or_insert(at);
    }

    pub(crate) fn is_disclosed(&self, at: Timestamp) -> bool {
        self.disclosed_from.is_some_and(|from| from <= at)
    }
}

/// The earliest and the latest time at which an act may have happened.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Span {
    pub(crate) from: Timestamp,
    pub(crate) until: Timestamp,
}

impl Span {
    pub(crate) const fn instant(at: Timestamp) -> Self {
        Self { from: at, until: at }
    }

    fn overlaps(self, link: &Link) -> bool {
        link.from <= self.until && link.until.is_none_or(|end| self.from < end)
    }
}

/// An account with its name and links at the time of an act.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Person {
    account: AccountId,
    name: String,
    possible_users: BTreeSet<User>,
    /// The possible users about whom the result would not warn.
    undisclosed_users: BTreeSet<User>,
}

impl Person {
    /// Follows an account's links, and the links that their creators had when they created them.
    pub(crate) fn trace(
        ctx: &mut Context<'_>,
        meeting: Meeting<'_>,
        history: History,
        name: String,
        span: Span,
    ) -> Result<Self> {
        let mut person = Self {
            account: history.account.id.clone(),
            name,
            possible_users: BTreeSet::new(),
            undisclosed_users: BTreeSet::new(),
        };

        let mut followed = BTreeSet::new();
        let mut pending = vec![(history, span, false)];
        while let Some((history, span, is_disclosed)) = pending.pop() {
            person.add_user(User::Account(history.account.id.clone()), is_disclosed);
            if history.account.operator {
                person.add_user(User::Operator, is_disclosed);
            }

            let links = meeting.list_links(&history);
            for link in links.iter().filter(|link| span.overlaps(link)) {
                let is_disclosed = is_disclosed || link.is_disclosed(span.from.max(link.from));
                match &link.creator {
                    None => person.add_user(User::Operator, is_disclosed),
                    Some(creator) if followed.insert((link.id.clone(), is_disclosed)) => {
                        let created = Span::instant(link.created_at);
                        pending.push((History::load(ctx, creator)?, created, is_disclosed));
                    }
                    Some(_) => {}
                }
            }
        }
        Ok(person)
    }

    fn add_user(&mut self, user: User, is_disclosed: bool) {
        if !is_disclosed {
            self.undisclosed_users.insert(user.clone());
        }
        self.possible_users.insert(user);
    }

    /// Adds a reset that version 0.5.0 stored with an act.
    pub(crate) fn add_resetter(&mut self, account: &AccountId) {
        self.add_user(User::Account(account.to_owned()), false);
    }

    pub const fn account(&self) -> &AccountId {
        &self.account
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    /// Whether [`TwoPeople::new`] would refuse these two.
    pub(crate) fn may_be_same_as(&self, other: &Self) -> bool {
        !self.undisclosed_users.is_disjoint(&other.undisclosed_users)
    }

    /// Whether [`TwoPeople::for_ruling`] would refuse these two.
    pub(crate) fn is_linked_to(&self, other: &Self) -> bool {
        !self.possible_users.is_disjoint(&other.possible_users)
    }

    /// Returns this person as a ruling sees them, with the disclosed links counting too.
    pub(crate) fn with_all_links(&self) -> Self {
        Self { undisclosed_users: self.possible_users.clone(), ..self.clone() }
    }

    /// Lists the other accounts whose holders could be using this one without a public warning.
    pub(crate) fn list_linked_accounts(&self) -> impl Iterator<Item = &AccountId> {
        self.undisclosed_users.iter().filter_map(|user| match user {
            User::Account(id) if *id != self.account => Some(id),
            _ => None,
        })
    }
}

/// Proof that two different people took part in a step.
#[derive(Debug)]
pub struct TwoPeople {
    first: Person,
    second: Person,
}

impl TwoPeople {
    /// Fails with `if_same_account`, or with [`Refusal::AccountsLinked`] for two linked accounts.
    pub fn new(first: Person, second: Person, if_same_account: Refusal) -> Result<Self, Refusal> {
        if first.account == second.account {
            return Err(if_same_account);
        }
        if first.may_be_same_as(&second) {
            return Err(Refusal::AccountsLinked);
        }
        Ok(Self { first, second })
    }

    /// Like [`Self::new`], but also refuses the links that would otherwise only be disclosed.
    pub fn for_ruling(first: Person, second: Person) -> Result<Self, Refusal> {
        if first.is_linked_to(&second) {
            return Err(Refusal::SamePerson);
        }
        Ok(Self { first, second })
    }

    /// The person who began the step.
    pub const fn first(&self) -> &Person {
        &self.first
    }

    /// The person who completed the step.
    pub const fn second(&self) -> &Person {
        &self.second
    }

    /// Both names as they are published. Namesakes are told apart, as on a tally sheet.
    pub fn names(&self) -> [String; 2] {
        let suffix = if self.first.name == self.second.name { "（二）" } else { "" };
        [self.first.name.clone(), format!("{}{suffix}", self.second.name)]
    }
}
