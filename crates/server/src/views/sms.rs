//! Tells a client that the code it requested will not arrive.

use yepiao_assembly::message::set::CodeUse;
use yepiao_flows::owners::sms_health;

use crate::prelude::*;

/// Present only if the service cannot send such codes to anyone. With `no_provider`, it has no SMS,
/// so use a method that needs no code. With `outage`, the code is sent if the problem is fixed
/// within ten minutes.
#[derive(Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum SmsUnavailable {
    NoProvider,
    Outage,
}

impl SmsUnavailable {
    /// The result must not depend on the recipient, or it would reveal who is on the roll.
    pub async fn detect(call: &Call, code_use: CodeUse) -> Result<Option<Self>, Problem> {
        let sms = call.service().sms();
        if !sms.coverage().is_available() {
            return Ok(Some(Self::NoProvider));
        }

        let outage = call
            .look_up_value(Box::new(|ctx| {
                Ok(sms_health::read_outage(ctx, sms_health::Audience::Public)?)
            }))
            .await?;
        Ok(sms.are_codes_unavailable(code_use, &outage).then_some(Self::Outage))
    }
}
