//! Sends failed health checks to the operators' phones and to the webhook.

use std::collections::HashMap;

use yepiao_assembly::message::set::StaffText;
use yepiao_flows::owners::sms_budget::{self, Share};
use yepiao_flows::owners::sms_health;
use yepiao_flows::upkeep::alerts::{self, AlertChannel, REPEAT, RETRY};
use yepiao_store::upkeep::moving;

use crate::SmsError;
use crate::background::checks::Finding;
use crate::prelude::*;
use crate::state::transaction;

/// Chat webhooks accept twenty messages a minute. Further findings follow after the next check.
const MAX_POSTS_PER_CHECK: usize = 5;
const ALL_CLEAR_SUBJECT: &str = "messages: all clear";
const ALL_CLEAR: &str =
    "短信的故障已经不再出现。同样的故障一天只报一次，所以今天请再看一看“系统”。";

/// Sends alerts. Its state is held in memory, so that it still works when the database is down or
/// full.
#[derive(Default)]
pub(super) struct AlertSender {
    phones: Vec<Zeroizing<String>>,
    /// When this instance may try each alert again, by channel and subject.
    due_times: HashMap<(&'static str, String), Timestamp>,
    /// Whether SMS were held or failing at the last check.
    was_sms_down: bool,
}

/// The key that identifies a finding across checks. It omits the state, which contains times and
/// counts.
fn to_subject(finding: &Finding) -> String {
    let [_, subject] = &finding.subject;
    format!("{}: {subject}", finding.topic.as_str())
}

fn describe(service: &Service, finding: &Finding) -> String {
    let Finding { subject: [subject, _], state: [state, _], advice: [advice, _], .. } = finding;
    format!(
        "有问题要处理。请登录 {}/desk 看“系统”。\n{subject}：{state}{advice}",
        service.public_url()
    )
}

impl AlertSender {
    /// Reloads the operators' phone numbers. The previous numbers are retained if the database is
    /// unreadable or unexpectedly empty.
    pub(super) fn refresh_phones(&mut self, service: &Service) {
        let read = |ctx: &mut Context<'_>| -> Result<_, Error> {
            let phones = alerts::list_operator_phones(ctx.conn, ctx.vault)?;
            Ok((!phones.is_empty() || moving::has_accounts_or_communities(ctx.conn)?)
                .then_some(phones))
        };

        if service.sms().check_can_send(StaffText::Trouble).is_ok()
            && let Ok(Some(phones)) = transaction::read(service, read)
        {
            self.phones = phones;
        }
    }

    pub(super) fn has_channel(&self, service: &Service) -> bool {
        service.alert_webhook.is_some() || !self.phones.is_empty()
    }

    /// Sends the alerts that are due. The SMS contains no details, so one covers all findings.
    pub(super) fn push(&mut self, service: &Service, findings: &[Finding]) {
        if let Some(webhook) = &service.alert_webhook {
            let mut posts_left = MAX_POSTS_PER_CHECK;
            for finding in findings {
                let subject = to_subject(finding);
                if posts_left > 0 && self.claim(service, AlertChannel::Webhook, &subject) {
                    posts_left = posts_left.saturating_sub(1);
                    // Several findings can have one subject, such as two templates that are held.
                    let related = findings.iter().filter(|other| to_subject(other) == subject);
                    let texts: Vec<_> = related.map(|finding| describe(service, finding)).collect();
                    let failure = webhook.post(&texts.join("\n\n")).err();
                    self.record(service, AlertChannel::Webhook, &[subject], failure);
                }
            }
        }

        if !self.phones.is_empty() {
            let subjects: Vec<String> = findings
                .iter()
                .map(to_subject)
                .filter(|subject| self.claim(service, AlertChannel::Sms, subject))
                .collect();
            if !subjects.is_empty() {
                let failure = self.send_sms(service);
                self.record(service, AlertChannel::Sms, &subjects, failure);
            }
        }
    }

    /// Announces that an SMS outage is over.
    pub(super) fn push_all_clear(&mut self, service: &Service) {
        let Ok(health) =
            transaction::read(service, |ctx| Ok::<_, Error>(sms_health::read(ctx.conn, ctx.now)?))
        else {
            return;
        };

        let is_sms_down = !health.holds.is_empty() || health.is_failing();
        if !std::mem::replace(&mut self.was_sms_down, is_sms_down) || is_sms_down {
            return;
        }

        if let Err(error) = transaction::write(service, alerts::forget_sms_failure) {
            tracing::error!(%error, "the failure of an alert cannot be forgotten");
        }

        if let Some(webhook) = &service.alert_webhook
            && self.claim(service, AlertChannel::Webhook, ALL_CLEAR_SUBJECT)
        {
            let failure = webhook.post(ALL_CLEAR).err();
            self.record(service, AlertChannel::Webhook, &[ALL_CLEAR_SUBJECT.to_owned()], failure);
        }
    }

    /// Whether this instance should send the alert now. If the database is unavailable, it uses the
    /// due times in memory.
    fn claim(&mut self, service: &Service, channel: AlertChannel, subject: &str) -> bool {
        let key = (channel.as_str(), subject.to_owned());
        let now = service.now();
        if self.due_times.get(&key).is_some_and(|due_at| !alerts::is_due(*due_at, now)) {
            return false;
        }

        self.due_times.insert(key, now + RETRY);
        transaction::write(service, |ctx| alerts::claim(ctx, channel, subject)).unwrap_or(true)
    }

    /// Sends the SMS to every operator. Returns the failure if none was reached.
    fn send_sms(&self, service: &Service) -> Option<Text<String>> {
        let mut failure = None;
        let mut was_any_sent = false;
        for phone in &self.phones {
            match service.sms().send_to_staff(StaffText::Trouble, phone, None, service.now()) {
                Ok(()) => {
                    was_any_sent = true;
                    // Errors are ignored, because the database may be the reason for the alert.
                    drop(transaction::write(service, |ctx| {
                        sms_budget::spend(ctx, Share::Operator)
                    }));
                }
                Err(SmsError(message)) => failure = Some(message),
            }
        }

        failure.filter(|_| !was_any_sent)
    }

    fn record(
        &mut self,
        service: &Service,
        channel: AlertChannel,
        subjects: &[String],
        failure: Option<Text<String>>,
    ) {
        let name = channel.as_str();
        let about = subjects.join(", ");
        match &failure {
            None => tracing::warn!(channel = name, %about, "the operator was alerted"),
            Some([_, cause]) => {
                tracing::error!(channel = name, %about, %cause, "the operator cannot be alerted");
            }
        }

        let due_at = service.now() + if failure.is_some() { RETRY } else { REPEAT };
        self.due_times.extend(subjects.iter().map(|subject| ((name, subject.clone()), due_at)));
        if let Err(error) = transaction::write(service, |ctx| {
            alerts::record_outcome(ctx, channel, subjects, due_at, failure.as_ref())
        }) {
            tracing::error!(%error, "an alert cannot be noted, so another instance may repeat it");
        }
    }
}
