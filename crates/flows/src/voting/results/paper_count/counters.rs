//! Decides which two people can count the paper ballots together. Typing them takes hours, so staff
//! can ask before they start.

use yepiao_store::voting::paper;

use crate::accounts::two_people::{Person, TwoPeople};
use crate::voting::balloting::casting::independence::is_impartial;
use crate::voting::convening::prelude::*;
use crate::voting::results::rulings;

/// A colleague who may count.
pub struct Partner {
    pub name: String,
    /// Why they cannot count together with the caller.
    pub obstacle: Option<Refusal>,
}

/// The people of a running count or recount.
pub(crate) struct Counters {
    eligible: Vec<Person>,
    /// Who has entered totals in this round, with the links that they had at the time.
    entered: Vec<Person>,
    /// In a recount, who made the first count.
    earlier: Option<Vec<Person>>,
}

impl Counters {
    /// Returns `None` unless paper ballots can be counted now.
    pub(crate) fn find(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Self>> {
        let (eligible, earlier) = match rulings::find_count_under_review(ctx, poll)? {
            Some(first_count) => {
                let earlier = list_entered(ctx, poll, first_count.round)?;
                (rulings::list_impartial(ctx, poll)?, Some(earlier))
            }
            None if poll.phase() == Phase::Closed => (list_tellers(ctx, poll)?, None),
            None => return Ok(None),
        };

        let round = paper::find_count(ctx.conn, &poll.row.id)?.map_or(1, |count| count.round);
        Ok(Some(Self { eligible, entered: list_entered(ctx, poll, round)?, earlier }))
    }

    /// The person whose totals are waiting for a second count.
    pub(crate) fn find_first(&self) -> Option<&Person> {
        self.entered.first().filter(|_| self.entered.len() == 1)
    }

    pub(crate) fn is_eligible(&self, account: &AccountId) -> bool {
        self.eligible.iter().any(|person| person.account() == account)
    }

    /// Checks that these are two people. In a recount, at least one of them must not have made the
    /// first count.
    pub(super) fn pair(&self, first: &Person, second: &Person) -> Result<TwoPeople, Refusal> {
        let people = TwoPeople::new(first.clone(), second.clone(), Refusal::TallyGiven)?;
        let Some(earlier) = &self.earlier else { return Ok(people) };
        let people = TwoPeople::for_ruling(first.clone(), second.clone())?;

        // If both could have made the same one of the first two tallies, one of them is still new.
        let could_be = |one: &Person, other: &Person| {
            first.may_be_same_as(one) && second.may_be_same_as(other)
        };
        if let [one, other] = earlier.as_slice()
            && (could_be(one, other) || could_be(other, one))
        {
            return Err(Refusal::NewCounterNeeded);
        }
        Ok(people)
    }

    /// Returns `None` if the account may not count. Once a colleague has entered totals, she is the
    /// only partner.
    fn list_partners(&self, account: &AccountId) -> Option<Vec<Partner>> {
        let own = self.eligible.iter().find(|person| person.account() == account)?;
        let (own, colleagues) = match self.entered.as_slice() {
            [] => (own, &self.eligible),
            [first] if first.account() == account => (first, &self.eligible),
            [_] => (own, &self.entered),
            _ => return Some(Vec::new()),
        };

        let describe = |colleague: &Person| Partner {
            name: colleague.name().to_owned(),
            obstacle: self.pair(own, colleague).err(),
        };
        Some(colleagues.iter().filter(|person| person.account() != account).map(describe).collect())
    }

    /// Refuses somebody who would be typing in vain. A lone counter may start, because a colleague
    /// can still be appointed.
    pub(crate) fn check(&self, account: &AccountId) -> Result<(), Refusal> {
        let partners = self.list_partners(account).ok_or(Refusal::NotServing)?;
        let has_entered = self.entered.iter().any(|person| person.account() == account);
        if has_entered || partners.iter().any(|partner| partner.obstacle.is_none()) {
            return Ok(());
        }
        partners.iter().find_map(|partner| partner.obstacle).map_or(Ok(()), Err)
    }

    /// Whether the present staff can finish the round.
    pub(crate) fn can_finish(&self) -> bool {
        let has_partner =
            |first: &Person| self.eligible.iter().any(|second| self.pair(first, second).is_ok());
        match self.entered.as_slice() {
            [] => self.eligible.iter().any(has_partner),
            [first] => has_partner(first),
            _ => true,
        }
    }
}

fn list_entered(ctx: &mut Context<'_>, poll: &Poll, round: i64) -> Result<Vec<Person>> {
    let tallies = paper::tallies(ctx.conn, &poll.row.id, round)?;
    tallies.iter().map(|tally| poll.identify_at(ctx, &tally.account_id, tally.entered_at)).collect()
}

fn list_tellers(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Person>> {
    let mut tellers = Vec::new();
    for account in polls::list_serving_tellers(ctx, poll)? {
        let teller = poll.identify(ctx, &account)?;
        if is_impartial(ctx, poll, &teller)? {
            tellers.push(teller);
        }
    }
    Ok(tellers)
}

/// Lists the colleagues whom the caller could count with, or `None` if the caller may not count now.
pub fn list_partners(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Option<Vec<Partner>>> {
    let counters = Counters::find(ctx, poll)?;
    Ok(counters.and_then(|counters| counters.list_partners(&access.caller().account)))
}
