//! Operators' actions that concern the whole service.

use crate::accounts::access::{self, Caller};
use crate::accounts::prelude::*;
use crate::owners::sms_budget::{self, Share};

/// Logs that an operator sends a test message. The phone number is left out, because the log cannot
/// be erased.
pub fn record_test_message(ctx: &mut Context<'_>, caller: &Caller) -> Result<()> {
    access::require_operator(caller)?;
    audit::record_for_caller(ctx, caller, Action::MessageTried, &caller.account, &[])?;
    sms_budget::spend(ctx, Share::Operator)
}

/// Refunds the SMS quota for a test message that could not be sent.
pub fn refund_test_message(ctx: &mut Context<'_>, spent_at: Timestamp) -> Result<()> {
    sms_budget::refund(ctx, Share::Operator, spent_at)
}
