//! Verification codes sent to staff members.

use yepiao_flows::owners::codes::staff::IssuedCode;

use crate::prelude::*;

/// Confirms that a verification code was sent by SMS.
#[response]
pub struct StaffCodeSent {
    /// The last four digits of the recipient's phone number.
    phone_end: String,
    expires_at: Rfc3339,
    /// The earliest time at which you can request another code.
    resend_at: Rfc3339,
}

impl From<IssuedCode> for StaffCodeSent {
    fn from(code: IssuedCode) -> Self {
        let phone_end =
            code.phone.chars().skip(code.phone.chars().count().saturating_sub(4)).collect();
        Self {
            phone_end,
            expires_at: to_rfc3339(code.expires_at),
            resend_at: to_rfc3339(code.resend_at),
        }
    }
}
