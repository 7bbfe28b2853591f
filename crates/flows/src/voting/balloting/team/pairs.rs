//! Looks back at who took part in the steps that need two people.

use std::rc::Rc;

use yepiao_store::accounts::audit;

use crate::accounts::history::Histories;
use crate::accounts::two_people::{Person, Span};
use crate::voting::convening::prelude::*;

/// One account's part in a step.
#[derive(Clone)]
pub(crate) struct Act {
    pub(crate) account: AccountId,
    pub(crate) span: Span,
}

impl Act {
    pub(crate) fn new(account: &AccountId, at: Timestamp) -> Self {
        Self { account: account.clone(), span: Span::instant(at) }
    }
}

/// The acts of one kind in a poll's audit log, by voter.
pub(crate) struct LoggedActs(HashMap<i64, Vec<LoggedAct>>);

pub(crate) struct LoggedAct {
    pub(crate) act: Act,
    /// The stated time of arrival, for an envelope that was entered afterwards.
    pub(crate) received_at: Option<Timestamp>,
}

impl LoggedActs {
    pub(crate) fn load(ctx: &mut Context<'_>, poll: &Poll, action: Action) -> Result<Self> {
        #[derive(Deserialize)]
        struct Details {
            voter: Option<i64>,
            received: Option<Timestamp>,
        }

        let community = &poll.row.community_id;
        let mut by_voter: HashMap<i64, Vec<LoggedAct>> = HashMap::new();
        for entry in audit::list_actions_on(ctx.conn, community, action.as_str(), &poll.row.id)? {
            let details: Details = column::from_json("audit_entries.details", &entry.details)?;
            let Some((account, voter)) = entry.account_id.zip(details.voter) else { continue };

            let act = Act::new(&account, entry.at);
            let logged = LoggedAct { act, received_at: details.received };
            by_voter.entry(voter).or_default().push(logged);
        }
        Ok(Self(by_voter))
    }

    pub(crate) fn list(&self, voter: i64) -> impl Iterator<Item = &LoggedAct> {
        self.0.get(&voter).into_iter().flatten()
    }
}

/// Compares any number of acts by a few people, without a query for each act.
pub(crate) struct Pairs<'p> {
    poll: &'p Poll,
    histories: Histories,
    /// The key has the numbers of the account's events up to the start and the end of an act.
    people: HashMap<(AccountId, [usize; 2]), Rc<Person>>,
    /// The accounts for which [`Self::are_linked`] has found a link.
    pub(crate) linked: BTreeSet<AccountId>,
}

impl<'p> Pairs<'p> {
    pub(crate) fn new(poll: &'p Poll) -> Self {
        let histories = Histories::default();
        Self { poll, histories, people: HashMap::new(), linked: BTreeSet::new() }
    }

    pub(crate) fn identify(&mut self, ctx: &mut Context<'_>, act: &Act) -> Result<Rc<Person>> {
        let events = &self.histories.load(ctx, &act.account)?.events;
        let count_until = |at| events.partition_point(|event| event.at <= at);
        let key = (act.account.clone(), [act.span.from, act.span.until].map(count_until));
        if let Some(known) = self.people.get(&key) {
            return Ok(Rc::clone(known));
        }

        let person = Rc::new(self.poll.identify_during(ctx, &act.account, act.span)?);
        self.people.insert(key, Rc::clone(&person));
        Ok(person)
    }

    /// Whether one person could be behind both an act in `firsts` and another account's act in
    /// `seconds`.
    pub(crate) fn are_linked(
        &mut self,
        ctx: &mut Context<'_>,
        firsts: &[Act],
        seconds: &[Act],
    ) -> Result<bool> {
        for first in firsts {
            let person = self.identify(ctx, first)?;
            for second in seconds.iter().filter(|second| second.account != first.account) {
                if self.identify(ctx, second)?.is_linked_to(&person) {
                    self.linked.extend([first.account.clone(), second.account.clone()]);
                    return Ok(true);
                }
            }
        }
        Ok(false)
    }
}
