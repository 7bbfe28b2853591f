//! Keeps a voter's two factors apart: whoever may know the credential cannot be the witness.
//!
//! Someone who makes a password reset link can use it themselves. The two accounts are therefore
//! treated as one person.

use std::collections::BTreeSet;

use yepiao_store::accounts::invitation;
use yepiao_store::{Connection, StoreError};

use crate::voting::opening::deliveries;
use crate::{Context, Refusal, Result};

pub(super) struct WitnessAccount {
    pub(super) id: String,
    /// The account that had most recently reset the witness's password at the time of the check.
    /// Earlier resets do not matter, because each reset locks out the previous user. Later ones
    /// cannot affect the check.
    pub(super) reset_by: Option<String>,
}

impl WitnessAccount {
    /// Loads an account that is making a check now.
    pub(super) fn load(ctx: &mut Context<'_>, id: &str) -> Result<Self> {
        Ok(Self { id: id.to_owned(), reset_by: invitation::find_last_resetter(ctx.conn, id)? })
    }

    /// Refuses if the person behind this account may know the voter's credential.
    pub(super) fn check_independent(
        &self,
        ctx: &mut Context<'_>,
        poll: &str,
        voter_number: i64,
    ) -> Result<()> {
        if deliveries::may_know_credential(ctx, poll, voter_number, &self.id)? {
            return Err(Refusal::SameHand.into());
        }

        let mut users = follow_resets(ctx.conn, self.reset_by.clone(), invitation::list_resetters)?;
        users.insert(self.id.clone());
        let mut other_accounts = follow_resets(ctx.conn, users, invitation::list_reset_accounts)?;
        other_accounts.remove(&self.id);

        for account in &other_accounts {
            if deliveries::may_know_credential(ctx, poll, voter_number, account)? {
                return Err(Refusal::WitnessPasswordReset.into());
            }
        }
        Ok(())
    }
}

/// Returns the accounts in `start` and every account reachable from them through `list_next`.
fn follow_resets(
    conn: &mut Connection,
    start: impl IntoIterator<Item = String>,
    list_next: impl Fn(&mut Connection, &str) -> Result<Vec<String>, StoreError>,
) -> Result<BTreeSet<String>> {
    let mut reached = BTreeSet::new();
    let mut pending: Vec<String> = start.into_iter().collect();
    while let Some(account) = pending.pop() {
        if reached.insert(account.clone()) {
            pending.extend(list_next(conn, &account)?);
        }
    }
    Ok(reached)
}
