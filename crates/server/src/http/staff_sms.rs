//! Sends SMS messages to staff members during a request. No database connection is held while
//! waiting for the provider.

use yepiao_flows::accounts::second_factor::CodeRecipient;

use crate::prelude::*;
use crate::views::staff_codes::StaffCodeSent;

pub async fn send_code(call: &Call, recipient: CodeRecipient) -> Result<StaffCodeSent, Problem> {
    let service = call.shared_service();
    let sent = call.wait_for(move || service.send_staff_code(&recipient)).await?;
    sent.map(StaffCodeSent::from).map_err(|error| call.problem(error.into()))
}

/// Notifies the account holder by SMS, then responds with the new reset link. A replayed request
/// does not send another SMS.
pub async fn send_reset_link(call: &Call, link: Reply, account: AccountId) -> Answer {
    if link.headers.iter().all(|(name, _)| name != "Idempotent-Replayed") {
        let service = call.shared_service();
        call.wait_for(move || service.notify_of_reset_link(&account)).await?;
    }
    Ok(reply::send(link))
}
