//! Keeps a voter's two factors apart: whoever may know the credential cannot be the witness.

use std::collections::hash_map::{Entry, HashMap};

use yepiao_store::ids::AccountId;
use yepiao_store::owners::identity_check::CheckRow;

use crate::accounts::history::Histories;
use crate::accounts::two_people::{Person, Span, TwoPeople};
use crate::voting::casting::slip_handlers::SlipHandlers;
use crate::voting::polls::{self, Poll};
use crate::{Context, Error, Refusal, Result};

/// Loads the witness of a stored check, with the name and links that they had at the time.
pub(crate) fn identify_witness(
    ctx: &mut Context<'_>,
    poll: &Poll,
    row: &CheckRow,
) -> Result<Person> {
    let mut witness = poll.identify_at(ctx, &row.witness_id, row.checked_at)?;
    if let Some(resetter) = &row.reset_by {
        witness.add_resetter(resetter);
    }
    Ok(witness)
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

/// Checks with the same key have the same person behind them.
#[derive(PartialEq, Eq, Hash)]
struct WitnessKey {
    account: AccountId,
    earlier_events: usize,
    reset_by: Option<AccountId>,
}

/// Applies the rules for witnesses to any number of voters, loading each staff member only once.
pub(super) struct WitnessRules<'p> {
    poll: &'p Poll,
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
            reset_by: check.reset_by.clone(),
        };
        if let Some(known) = self.witnesses.get(&key) {
            return Ok(known.clone());
        }

        let person = identify_witness(ctx, self.poll, check)?;
        let witness = match polls::check_person_has_no_conflict(ctx, self.poll, &person) {
            Ok(()) => Some(person),
            Err(Error::Refused(_) | Error::Explained(..)) => None,
            Err(error) => return Err(error),
        };
        self.witnesses.insert(key, witness.clone());
        Ok(witness)
    }

    fn compare_with_handlers(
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
