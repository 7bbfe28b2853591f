//! Holds messages back while the SMS provider refuses them for a reason that only the operator can
//! remove.
//!
//! An account problem holds all messages. A template problem holds only that template's messages,
//! so an unapproved reminder does not block voting codes. Holds are stored in the database so that
//! all instances respect and report them. Sending is retried every 30 seconds, and the hold ends
//! when the provider accepts a message.

use yepiao_assembly::message::set::template_title;
use yepiao_store::owners::message::Topic;
use yepiao_store::owners::sms_hold;
pub use yepiao_store::owners::sms_hold::{Hold, HoldReason};
use yepiao_store::{Connection, StoreError, TextEnum};

use crate::base::prelude::*;

/// The pause before a held message is tried again.
pub const RETRY: TimeDelta = TimeDelta::seconds(30);
/// A hold is no longer reported after three days without renewal, because its messages have expired
/// by then.
const STALE: TimeDelta = TimeDelta::days(3);

/// The reason why the provider is currently rejecting a message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HoldCause {
    pub reason: HoldReason,
    /// The name of the message's template.
    pub template: &'static str,
    /// The provider's error code; empty if the provider was not asked.
    pub code: String,
}

const fn concerns_one_template(reason: HoldReason) -> bool {
    matches!(reason, HoldReason::Template | HoldReason::NoTemplateId)
}

/// Says what is wrong and what to do, in Chinese and English. `detail` is the provider's error code
/// or names templates.
pub fn explain(reason: HoldReason, detail: &str) -> Text<String> {
    let [[zh, zh_advice], [en, en_advice]] = match reason {
        HoldReason::Balance => [
            ["短信账户的余额不足", "请到短信公司的网站充值"],
            ["the SMS account is empty", "Top it up on the provider's website"],
        ],
        HoldReason::Account => [
            ["短信服务没有开通、已经停用，或者应用编号不对", "请到短信公司的网站查看"],
            [
                "the SMS service is not activated or is suspended, or the application id is wrong",
                "Check the provider's website",
            ],
        ],
        HoldReason::Keys => [
            ["短信公司不认这对密钥", "请重新填写（密钥文件里的 [sms]），再重启服务"],
            [
                "the provider does not accept the keys",
                "Enter them again ([sms] in the secrets file), and restart the service",
            ],
        ],
        HoldReason::Permission => [
            ["这对密钥或这台服务器没有权限", "请到短信公司的网站授权"],
            ["these keys or this server lack a permission", "Grant it on the provider's website"],
        ],
        HoldReason::Clock => [
            ["服务器的时间不准", "请校准时间"],
            ["the server's clock is wrong", "Set the correct time"],
        ],
        HoldReason::DailyLimit => [
            ["已经达到账户的发送上限", "请到短信公司的网站调高上限"],
            ["the account's limit of messages is reached", "Raise it on the provider's website"],
        ],
        HoldReason::Signature => [
            [
                "短信签名没有通过审核、已经停用，或者写错了",
                "请到短信公司的网站核对；写错的，在设置里改正（--sms-signature）",
            ],
            [
                "the signature is not approved, is out of use or is misspelt",
                "Compare it with the provider's website, and correct it in the settings (--sms-signature)",
            ],
        ],
        HoldReason::TestSignature => [
            [
                "用的是短信公司的测试签名或测试模板，只能发给绑定过的手机",
                "请申请单位自己的签名和模板，批下来以后在设置里填上",
            ],
            [
                "the provider's test signature or template is in use, which reaches only phones that are bound to it",
                "Register the organisation's own, and enter them in the settings",
            ],
        ],
        HoldReason::PresetSignature => [
            [
                "阿里云不认这个签名或模板，以前赠送的签名可能已经停用",
                "请到阿里云“短信认证”的控制台选一个现在可用的赠送签名，并核对模板编号，再在设置里填上（--sms-signature、--sms-template-ids）",
            ],
            [
                "Alibaba rejects the signature or template, and may have retired the signature",
                "Pick a current signature in its SMS Authentication console, check the template ID, and enter them in the settings (--sms-signature and --sms-template-ids)",
            ],
        ],
        HoldReason::Template => [
            [
                "模板没有通过审核，或者内容、编号、变量不对",
                "请到短信公司的网站核对；编号填错的，在设置里改正（--sms-template-ids）",
            ],
            [
                "the template is not approved, or its text, id or variables are wrong",
                "Compare it with the provider's website, and correct the id in the settings (--sms-template-ids)",
            ],
        ],
        HoldReason::NoTemplateId => [
            ["有模板还没有填编号", "审核通过后，请在设置里填上（--sms-template-ids），再重启服务"],
            [
                "the template has no id yet",
                "Once it is approved, enter the id in the settings (--sms-template-ids), and restart the service",
            ],
        ],
    };

    if detail.is_empty() {
        [format!("{zh}。{zh_advice}"), format!("{en}. {en_advice}")]
    } else {
        [format!("{zh}（{detail}）。{zh_advice}"), format!("{en} ({detail}). {en_advice}")]
    }
}

/// Says which messages wait, why, and what to do, in Chinese and English.
pub fn describe(hold: &Hold) -> Text<String> {
    let [zh, en] = explain(hold.reason, &hold.code);
    let template = &hold.template;
    // The hold is lifted when a message is sent successfully. If all queued messages have expired,
    // there is nothing left to retry, so suggest sending a test message.
    let zh = format!(
        "{zh}。办好以后，在“系统”页点“发送测试短信”，可以马上解除暂停；等着的短信会在半分钟内自动接着发"
    );
    let en = format!(
        "{en}. Sending then resumes automatically, or immediately if you send a test message"
    );

    if hold.covers_all() {
        [format!("所有短信暂停发送：{zh}"), format!("all messages are held: {en}")]
    } else {
        let title = template_title(template);
        [
            format!("模板“{title}”的短信暂停发送：{zh}"),
            format!("messages of the template {template} are held: {en}"),
        ]
    }
}

/// Returns the holds that the operator should know of.
pub fn list(conn: &mut Connection, now: Timestamp) -> Result<Vec<Hold>, StoreError> {
    sms_hold::list(conn, now - STALE)
}

/// Returns the kinds of messages that may be tried now.
pub(crate) fn sendable_topics(
    conn: &mut Connection,
    now: Timestamp,
) -> Result<Vec<Topic>, StoreError> {
    let holds = sms_hold::list(conn, now)?;
    Ok(Topic::ALL
        .iter()
        .copied()
        .filter(|topic| !holds.iter().any(|hold| hold.covers(*topic)))
        .collect())
}

/// Begins or renews a hold. `topic` is `None` for a code: codes of several templates share one
/// topic, so each is tried by itself.
pub(crate) fn place(ctx: &mut Context<'_>, cause: &HoldCause, topic: Option<Topic>) -> Result<()> {
    let (template, topic) =
        if concerns_one_template(cause.reason) { (cause.template, topic) } else { ("", None) };
    let hold = Hold {
        template: template.to_owned(),
        topic: topic.map(|topic| topic.as_str().to_owned()),
        reason: cause.reason,
        code: cause.code.clone(),
        since: ctx.now,
        retry_at: ctx.now + RETRY,
    };
    sms_hold::save(ctx.conn, &hold)?;

    let [_, description] = describe(&hold);
    tracing::error!("{description}");
    Ok(())
}

/// Lifts the holds on a template after the provider accepts one of its messages.
pub(crate) fn lift(ctx: &mut Context<'_>, template: &str) -> Result<()> {
    if sms_hold::delete(ctx.conn, template)? > 0 {
        tracing::info!(template, "the SMS provider is accepting messages again");
    }
    Ok(())
}
