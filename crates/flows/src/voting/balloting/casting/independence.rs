//! Keeps a voter's two factors apart: whoever may know the credential cannot be the witness.

use std::collections::hash_map::{Entry, HashMap};

use yepiao_store::owners::identity_check::CheckRow;
use yepiao_store::voting::voter;

use crate::accounts::history::Histories;
use crate::accounts::two_people::{Person, Span, TwoPeople};
use crate::voting::balloting::casting::slip_handlers::SlipHandlers;
use crate::voting::balloting::team;
use crate::voting::convening::prelude::*;

/// Loads the witness of a stored check, with the name and links that they had at the time.
pub(crate) fn identify_witness(
    ctx: &mut Context<'_>,
    poll: &Poll,
    row: &CheckRow,
) -> Result<Person> {
    let mut witness = poll.identify_at(ctx, &row.witness_id, row.checked_at)?;
    if let Some(resetter) = find_stored_resetter(poll, row) {
        witness.add_resetter(resetter);
    }
    Ok(witness)
}

/// Version 0.5.0 did not store the time of a reset, but it must have preceded the check.
fn find_stored_resetter<'r>(poll: &Poll, row: &'r CheckRow) -> Option<&'r AccountId> {
    row.reset_by.as_ref().filter(|_| row.checked_at >= poll.row.created_at)
}

/// Refuses a witness who may know the voter's credential.
pub(crate) fn check_independent(
    ctx: &mut Context<'_>,
    poll: &Poll,
    witness: &Person,
    voter_number: i64,
) -> Result<()> {
    let mut rules = WitnessRules::load(ctx, poll, &[voter_number])?;
    match rules.compare_with_handlers(ctx, witness, Some(voter_number))? {
        Some(refusal) => Err(refusal.into()),
        None => Ok(()),
    }
}

/// Names up to `limit` of these accounts whose checks would open ballots in this poll.
pub(crate) fn name_able_witnesses(
    ctx: &mut Context<'_>,
    poll: &Poll,
    accounts: &[AccountId],
    limit: usize,
) -> Result<Vec<String>> {
    let mut rules = WitnessRules::load(ctx, poll, &[])?;
    rules.slips.add_for_all(find_issuer(ctx, poll)?);

    let mut names = Vec::new();
    for account in accounts {
        let witness = poll.identify(ctx, account)?;
        if rules.compare_with_handlers(ctx, &witness, None)?.is_none()
            && is_impartial(ctx, poll, &witness)?
        {
            names.push(witness.name().to_owned());
        }
        if names.len() == limit {
            break;
        }
    }
    Ok(names)
}

/// Finds who issued every voter's first slip or, after the meeting notice, is about to.
fn find_issuer(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<AccountId>> {
    if let Some(list) = voter::find_voter_list(ctx.conn, &poll.row.id)? {
        return Ok(Some(list.frozen_by));
    }
    if poll.announcement().is_none() {
        return Ok(None);
    }

    let mut chairs = team::list_accounts(ctx, poll, |role| role == Role::Chair)?;
    Ok(if chairs.len() == 1 { chairs.pop_first() } else { None })
}

pub(crate) fn is_impartial(ctx: &mut Context<'_>, poll: &Poll, person: &Person) -> Result<bool> {
    Ok(polls::find_refusal(polls::check_person_has_no_conflict(ctx, poll, person))?.is_none())
}

/// Checks with the same key have the same person behind them.
#[derive(PartialEq, Eq, Hash)]
struct WitnessKey {
    account: AccountId,
    earlier_events: usize,
    reset_by: Option<AccountId>,
}

/// Applies the rules for witnesses to any number of voters, loading each staff member only once.
pub(super) struct WitnessRules<'p> {
    pub(super) poll: &'p Poll,
    slips: SlipHandlers,
    histories: Histories,
    handlers: HashMap<AccountId, Person>,
    /// `None` for a witness who has a conflict of interest.
    witnesses: HashMap<WitnessKey, Option<Person>>,
}

impl<'p> WitnessRules<'p> {
    pub(super) fn load(ctx: &mut Context<'_>, poll: &'p Poll, voters: &[i64]) -> Result<Self> {
        Ok(Self {
            poll,
            slips: SlipHandlers::load(ctx, &poll.row.id, voters)?,
            histories: Histories::default(),
            handlers: HashMap::new(),
            witnesses: HashMap::new(),
        })
    }

    /// Whether a stored check is unusable for one of the loaded voters or, given `None`, for all.
    /// Its witness may have handled the slip or become a candidate since making it.
    pub(super) fn is_barred(
        &mut self,
        ctx: &mut Context<'_>,
        check: &CheckRow,
        voter: Option<i64>,
    ) -> Result<bool> {
        let Some(witness) = self.find_impartial_witness(ctx, check)? else { return Ok(true) };
        Ok(self.compare_with_handlers(ctx, &witness, voter)?.is_some())
    }

    fn find_impartial_witness(
        &mut self,
        ctx: &mut Context<'_>,
        check: &CheckRow,
    ) -> Result<Option<Person>> {
        let events = &self.histories.load(ctx, &check.witness_id)?.events;
        let key = WitnessKey {
            account: check.witness_id.clone(),
            earlier_events: events.iter().filter(|event| event.at <= check.checked_at).count(),
            reset_by: find_stored_resetter(self.poll, check).cloned(),
        };
        if let Some(known) = self.witnesses.get(&key) {
            return Ok(known.clone());
        }

        let person = identify_witness(ctx, self.poll, check)?;
        let witness = is_impartial(ctx, self.poll, &person)?.then_some(person);
        self.witnesses.insert(key, witness.clone());
        Ok(witness)
    }

    pub(super) fn compare_with_handlers(
        &mut self,
        ctx: &mut Context<'_>,
        witness: &Person,
        voter: Option<i64>,
    ) -> Result<Option<Refusal>> {
        // Only an account's first export is recorded, so any of its users may know the credential.
        let span = Span { from: self.poll.meeting().notice_at.min(ctx.now), until: ctx.now };

        for account in self.slips.list(voter) {
            let handler = match self.handlers.entry(account.clone()) {
                Entry::Occupied(entry) => entry.into_mut(),
                Entry::Vacant(entry) => {
                    entry.insert(self.poll.identify_during(ctx, account, span)?)
                }
            };
            match TwoPeople::new(handler.clone(), witness.clone(), Refusal::SameHand) {
                Ok(_) => {}
                Err(Refusal::AccountsLinked) => return Ok(Some(Refusal::WitnessPasswordReset)),
                Err(refusal) => return Ok(Some(refusal)),
            }
        }
        Ok(None)
    }
}
