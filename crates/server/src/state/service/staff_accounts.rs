//! Staff account operations that run outside a request's transaction: SMS messages and the `yepiao
//! admin` commands.

use yepiao_assembly::message::set::StaffText;
use yepiao_flows::accounts::authenticator;
use yepiao_flows::accounts::second_factor::{self, CodeRecipient, Readiness};
use yepiao_flows::owners::codes::staff::{self, IssuedCode};
use yepiao_store::accounts::account;

use crate::SmsError;
use crate::prelude::*;
use crate::state::start_fault::StartFault;
use crate::state::transaction;

impl Service {
    /// Generates a verification code and sends it. Blocks until the provider responds.
    pub(crate) fn send_staff_code(&self, recipient: &CodeRecipient) -> Result<IssuedCode, Error> {
        let refuse = |fault: SmsError| {
            tracing::warn!(cause = %fault, "a code for a member of the staff was not sent");
            Error::Refused(Refusal::StaffCodeNotSent)
        };
        self.sms().check_can_send(StaffText::Code).map_err(refuse)?;

        let code = transaction::write(self, |ctx| staff::create(ctx, recipient))?;
        let digits = Some(code.code.as_str());
        if let Err(fault) = self.sms.send_to_staff(StaffText::Code, &code.phone, digits, self.now())
        {
            transaction::write(self, |ctx| staff::cancel(ctx, &code))?;
            return Err(refuse(fault));
        }
        Ok(code)
    }

    /// Notifies the account holder by SMS that a reset link was created, if there is a template for
    /// it.
    ///
    /// Failures are only logged, because the link already exists and appears in the account's
    /// sign-in history. Blocks until the provider responds.
    pub fn notify_of_reset_link(&self, account: &AccountId) {
        if self.sms().check_can_send(StaffText::ResetLinkMade).is_err() {
            return;
        }

        let notify = || -> Result<(), String> {
            let reserved =
                transaction::write(self, |ctx| staff::reserve_reset_notice(ctx, account));
            let Some(phone) = reserved.map_err(|error| error.to_string())? else { return Ok(()) };
            let sent = self.sms.send_to_staff(StaffText::ResetLinkMade, &phone, None, self.now());
            sent.map_err(|fault| fault.to_string())
        };
        if let Err(fault) = notify() {
            tracing::warn!(cause = %fault, "a member of the staff was not told of a reset link");
        }
    }

    /// The id of the account with this login.
    pub fn find_account(&self, login: &str) -> Result<Option<AccountId>, StartFault> {
        let login = login.trim().to_lowercase();
        self.run_flow(|ctx| Ok(account::by_login(ctx.conn, &login)?.map(|account| account.id)))
    }

    /// Turns the second factor on or off if `enable` is given, and returns its state.
    pub fn switch_second_factor(&self, enable: Option<bool>) -> Result<Readiness, StartFault> {
        self.run_flow(|ctx| {
            if let Some(enable) = enable {
                second_factor::save_switch(ctx, None, enable)?;
            }
            second_factor::load_readiness(ctx)
        })
    }

    /// Creates a sign-in code to use instead of an SMS code.
    pub fn make_sign_in_code(&self, account: &AccountId) -> Result<Zeroizing<String>, StartFault> {
        self.run_flow(|ctx| staff::create_from_cli(ctx, account))
    }

    /// Removes an account's authenticator app. Returns false if it has none.
    pub fn remove_lost_authenticator(&self, account: &AccountId) -> Result<bool, StartFault> {
        self.run_flow(|ctx| authenticator::remove_lost(ctx, account))
    }

    /// Replaces an account's phone number. Returns false if the new number cannot receive codes.
    pub fn replace_lost_phone(&self, account: &AccountId, phone: &str) -> Result<bool, StartFault> {
        let Ok(phone) = second_factor::parse_phone(phone) else { return Ok(false) };
        self.run_flow(|ctx| {
            second_factor::replace_lost_phone(ctx, account, phone.clone()).map(|()| true)
        })
    }
}
