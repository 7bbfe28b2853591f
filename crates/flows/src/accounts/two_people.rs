//! Decides whether two accounts are two different people.
//!
//! Whoever creates a password reset link or an invitation can use it themselves. An account is
//! therefore linked to whoever last reset its password and, if it joined after the meeting notice,
//! to its inviter. Earlier invitations do not count, because owners can check the posted names. Two
//! accounts are one person if the same person could be using both.
//!
//! A step that needs two people takes a [`TwoPeople`], which only this module can create.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use yepiao_store::Millis;
use yepiao_store::accounts::account::{self, Account};
use yepiao_store::accounts::{invitation, membership};

use crate::{Context, Fault, Refusal, Result};

/// Somebody who could be using an account.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum User {
    /// Whoever runs the server, with an operator's account or on the command line.
    Operator,
    Account(String),
}

/// An account with its name and links at the time of an act. Store it with the act, so that a later
/// reset or a new name cannot hide who acted.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Person {
    account: String,
    name: String,
    possible_users: BTreeSet<User>,
}

impl Person {
    /// Loads an account that is acting now. `notice_at` is when the meeting was announced.
    pub fn load(
        ctx: &mut Context<'_>,
        community: &str,
        account: &str,
        notice_at: Millis,
    ) -> Result<Self> {
        let mut possible_users = BTreeSet::new();
        let mut pending = vec![User::Account(account.to_owned())];
        while let Some(user) = pending.pop() {
            if !possible_users.insert(user.clone()) {
                continue;
            }
            let User::Account(id) = user else { continue };

            // A reset locks out the account's previous user, but does not take away the other
            // accounts that this user obtained through it.
            let resets = invitation::list_reset_origins(ctx.conn, &id)?;
            let relevant_count = if id == account { 1 } else { resets.len() };
            let resetters = resets.into_iter().rev().take(relevant_count);
            pending.extend(resetters.map(|id| id.map_or(User::Operator, User::Account)));

            let row = load_account(ctx, &id)?;
            pending.extend(row.operator.then_some(User::Operator));
            pending.extend(find_late_inviter(ctx, community, &row, notice_at)?);
        }

        let name = load_account(ctx, account)?.name;
        Ok(Self { account: account.to_owned(), name, possible_users })
    }

    pub fn account(&self) -> &str {
        &self.account
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    pub(crate) fn may_be_same_as(&self, other: &Self) -> bool {
        !self.possible_users.is_disjoint(&other.possible_users)
    }

    /// Lists this account and the accounts whose holders could be using it.
    pub(crate) fn list_linked_accounts(&self) -> impl Iterator<Item = &str> {
        self.possible_users.iter().filter_map(|user| match user {
            User::Account(id) => Some(id.as_str()),
            User::Operator => None,
        })
    }
}

fn load_account(ctx: &mut Context<'_>, id: &str) -> Result<Account> {
    Ok(account::by_id(ctx.conn, id)?.ok_or(Fault::Impossible("an act of an unknown account"))?)
}

/// Finds who invited an account that joined after the notice.
///
/// An invitation from the command line links nobody. That is how a community whose accounts are all
/// linked can still get a second person.
fn find_late_inviter(
    ctx: &mut Context<'_>,
    community: &str,
    account: &Account,
    notice_at: Millis,
) -> Result<Option<User>> {
    let memberships = membership::list_in_community(ctx.conn, community, &account.id)?;
    Ok(match memberships.into_iter().min_by_key(|held| held.granted_at) {
        Some(first) if first.granted_at > notice_at => first.granted_by.map(User::Account),
        Some(_) => None,
        // An office's staff have no membership, and are invited by the operator.
        None => (account.created_at > notice_at).then_some(User::Operator),
    })
}

/// Proof that two different people took part in a step.
#[derive(Debug)]
pub struct TwoPeople {
    first: Person,
    second: Person,
}

impl TwoPeople {
    pub fn new(first: Person, second: Person) -> Result<Self, Refusal> {
        if first.may_be_same_as(&second) {
            return Err(Refusal::SamePerson);
        }
        Ok(Self { first, second })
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
