//! Administrative actions, which the command line runs without an HTTP request.

use yepiao_flows::accounts::invite;
use yepiao_flows::accounts::roles::Role;
use yepiao_flows::upkeep::retention::community;
use yepiao_flows::{self as flows, InternalError};
use yepiao_store::{self as store, StoreError, TextEnum};

use crate::outside::gateway::SmsError;
use crate::prelude::*;
use crate::state::start_fault::StartFault;
use crate::state::transaction;

/// How many times a command tries to write if a running service keeps the database busy.
const MAX_WRITE_ATTEMPTS: u8 = 10;

impl Service {
    /// Runs a flow for the command line. If the database is busy, it retries more often than an
    /// HTTP request does.
    pub(super) fn run_flow<T>(
        &self,
        job: impl Fn(&mut Context<'_>) -> Result<T, Error>,
    ) -> Result<T, StartFault> {
        for _ in 0..MAX_WRITE_ATTEMPTS {
            match transaction::write(self, &job) {
                Err(Error::Internal(InternalError::Store(StoreError::Busy))) => {}
                result => return Ok(result?),
            }
        }
        Ok(transaction::write(self, job)?)
    }

    /// Sends a test message immediately and returns its code. If the provider accepts it, messages
    /// on hold are retried.
    pub fn send_test_sms(&self, phone: &str) -> Result<String, SmsError> {
        let code = self.sms.send_test(phone, self.now())?;
        // A failure here is only logged, because the message was sent and holds expire anyway.
        if let Err(fault) = self.run_flow(flows::upkeep::alerts::record_successful_test) {
            tracing::error!(%fault, "held messages cannot be released");
        }
        Ok(code)
    }

    /// Stores the public URL for [`Self::with_saved_public_url`].
    pub fn save_public_url(&self) -> Result<(), StartFault> {
        self.run_flow(|ctx| Ok(store::base::public_url::save(ctx.conn, &self.public_url)?))
    }

    /// Builds links with the URL at which this database was last served, if one is saved.
    pub fn with_saved_public_url(mut self) -> Result<Self, StartFault> {
        if let Some(url) = self.run_flow(|ctx| Ok(store::base::public_url::load(ctx.conn)?))? {
            self.public_url = url;
        }
        Ok(self)
    }

    /// Lists the addresses at which browsers hold the ballots of any unfinished count.
    pub fn list_count_addresses(&self) -> Result<Vec<String>, StartFault> {
        self.run_flow(flows::voting::results::paper_count::drafts::list_addresses)
    }

    /// Asks the database whether an operator has an account.
    pub fn has_operator(&self) -> Result<bool, StartFault> {
        self.run_flow(invite::has_operator)
    }

    /// Creates a one-time link that makes somebody an operator.
    pub fn invite_operator(&self) -> Result<Zeroizing<String>, StartFault> {
        let invitation = self.run_flow(|ctx| invite::create_from_cli(ctx, None, None))?;
        Ok(self.invitation_link(&invitation.secret))
    }

    /// Creates the only valid link for the first operator. `None` if an operator has an account.
    pub fn invite_first_operator(&self) -> Result<Option<Zeroizing<String>>, StartFault> {
        Ok(self
            .run_flow(invite::create_for_first_operator)?
            .map(|invitation| self.invitation_link(&invitation.secret)))
    }

    /// Creates a one-time link that grants a role in a community. `role` is the role's name, such
    /// as `chair`.
    pub fn invite_into(
        &self,
        community: &CommunityId,
        role: &str,
    ) -> Result<Zeroizing<String>, StartFault> {
        let role = Role::parse(role)
            .ok_or_else(|| StartFault::Refused(format!("there is no role {role:?}")))?;
        let invitation =
            self.run_flow(|ctx| invite::create_from_cli(ctx, Some(community), Some(role)))?;
        Ok(self.invitation_link(&invitation.secret))
    }

    /// Creates a one-time link to reset a password.
    pub fn reset_password(&self, login: &str) -> Result<Zeroizing<String>, StartFault> {
        let invitation = self.run_flow(|ctx| invite::create_cli_reset_link(ctx, login))?;
        Ok(self.invitation_link(&invitation.secret))
    }

    /// Erases a community and all its data, but only if `confirmed_name` matches the community's
    /// name.
    pub fn erase_community(
        &self,
        id: &CommunityId,
        confirmed_name: Option<&str>,
    ) -> Result<community::EraseOutcome, StartFault> {
        self.run_flow(|ctx| community::erase(ctx, id, confirmed_name))
    }

    /// Re-encrypts all personal data that was encrypted with older keys. Returns the number of
    /// values changed.
    pub fn reseal(&self) -> Result<u64, StartFault> {
        let mut changed: u64 = 0;
        for column in store::upkeep::sealed::COLUMNS {
            let mut after = String::new();
            loop {
                let (next, count) = self
                    .run_flow(|ctx| flows::upkeep::reseal::reseal_column(ctx, *column, &after))?;
                changed = changed.saturating_add(count);
                match next {
                    Some(next) => after = next,
                    None => break,
                }
            }
        }
        Ok(changed)
    }

    /// Accepts the machine's time as correct, even if it differs greatly from the latest time that
    /// the service has seen.
    pub fn confirm_clock(&self) -> Result<String, StartFault> {
        self.run_flow(flows::upkeep::clock_check::accept)?;
        Ok(to_rfc3339(self.now()).to_string())
    }
}
