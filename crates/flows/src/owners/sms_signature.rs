//! Tracks whether the SMS signature is registered with the carriers (实名制报备).
//!
//! Registration lapses after six months without messages, and renewal takes 5 to 10 working days.
//! This affects any community that votes only once a year. The status is therefore checked daily
//! and whenever a poll is announced, while there is still time to renew.

use yepiao_store::Connection;
use yepiao_store::owners::sms_signature::{self, SignatureState};

use crate::base::prelude::*;

const FAULTS_COLUMN: &str = "sms_signatures.faults";

/// A registration status that blocks messages.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FilingFault {
    Missing,
    Pending,
    Failed,
    Lapsed,
}

/// A carrier with which the signature is not filed.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct CarrierFault {
    /// The provider's identifier for the carrier.
    pub carrier: String,
    pub fault: FilingFault,
}

impl CarrierFault {
    /// Whether the operator has to act. A pending registration needs no action.
    pub fn needs_action(&self) -> bool {
        self.fault != FilingFault::Pending
    }

    fn describe(&self) -> Text<String> {
        let [carrier_zh, carrier_en] = match self.carrier.as_str() {
            "mobile" => ["中国移动", "China Mobile"],
            "unicom" => ["中国联通", "China Unicom"],
            "telecom" => ["中国电信", "China Telecom"],
            other => [other; 2],
        };
        let [zh, en] = match self.fault {
            FilingFault::Missing => ["未报备", "not filed"],
            FilingFault::Pending => ["报备中", "being filed"],
            FilingFault::Failed => ["报备失败", "refused"],
            FilingFault::Lapsed => ["报备失效", "lapsed"],
        };
        [format!("{carrier_zh}{zh}"), format!("{carrier_en}: {en}")]
    }
}

/// Explains the faults and how to fix them, in Chinese and English. `None` if there are none.
pub fn explain(faults: &[CarrierFault]) -> Option<Text<String>> {
    let (zh, en): (Vec<String>, Vec<String>) =
        faults.iter().map(CarrierFault::describe).map(|[zh, en]| (zh, en)).unzip();
    let [zh_advice, en_advice] = if faults.iter().any(CarrierFault::needs_action) {
        [
            "请今天就到短信公司的网站，在“签名管理”里重新发起报备，要 5 到 10 个工作日。签名 6 个月没有发过短信，报备就会失效",
            "Register it again today under 签名管理 on the provider's website. This takes 5 to 10 working days. Registration lapses after six months without messages",
        ]
    } else {
        [
            "一般要 5 到 10 个工作日；请告诉快要投票的小区",
            "This takes 5 to 10 working days. Warn any communities that are about to vote",
        ]
    };

    (!faults.is_empty()).then(|| {
        [
            format!(
                "短信签名在运营商的报备有问题（{}），这些运营商的手机可能收不到验证码。{zh_advice}",
                zh.join("、")
            ),
            format!(
                "the signature is not filed with all carriers ({}), whose phones may get no codes. {en_advice}",
                en.join(", ")
            ),
        ]
    })
}

/// Returns the faults that the provider last reported.
pub fn list_faults(conn: &mut Connection) -> Result<Vec<CarrierFault>> {
    let Some(state) = sms_signature::find(conn)? else { return Ok(Vec::new()) };
    Ok(column::from_json(FAULTS_COLUMN, &state.faults)?)
}

/// Whether the stored status needs refreshing. `signature` is `None` if the provider does not
/// support status queries.
pub fn is_check_due(
    conn: &mut Connection,
    signature: Option<&str>,
    now: Timestamp,
) -> Result<bool> {
    Ok(match sms_signature::find(conn)? {
        Some(state) => Some(state.signature.as_str()) != signature || state.due_at <= now,
        None => signature.is_some(),
    })
}

/// Schedules an immediate status check, which runs outside this transaction.
pub(crate) fn request_check(ctx: &mut Context<'_>) -> Result<()> {
    Ok(sms_signature::make_due(ctx.conn)?)
}

/// Stores the provider's answer. If there is none, the signature's previous status is retained.
pub fn record(
    ctx: &mut Context<'_>,
    signature: Option<&str>,
    answer: Option<&[CarrierFault]>,
) -> Result<()> {
    let earlier =
        sms_signature::find(ctx.conn)?.filter(|state| Some(state.signature.as_str()) == signature);
    sms_signature::delete(ctx.conn)?;
    let Some(signature) = signature else { return Ok(()) };

    let faults = match (answer, earlier) {
        (None, Some(earlier)) => earlier.faults,
        _ => column::to_json(FAULTS_COLUMN, answer.unwrap_or_default())?,
    };
    let pause = if answer.is_some_and(<[CarrierFault]>::is_empty) {
        TimeDelta::days(1)
    } else {
        TimeDelta::hours(1)
    };
    let state = SignatureState { signature: signature.to_owned(), faults, due_at: ctx.now + pause };
    Ok(sms_signature::add(ctx.conn, &state)?)
}
