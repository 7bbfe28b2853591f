//! Events in the conduct of a poll that readers should know about. They never hold up a result.
//!
//! The verifier of 0.6.0 rejects unknown kinds, so a new kind must be an [`super::Addendum`].

use serde::{Deserialize, Serialize};

use super::Returned;
use super::sentences::{append_reason, format_duration, join_names};
use crate::jcs::to_jcs;
use crate::language::Text;
use crate::time::MINUTE_MS;

const MAX_NAMES: usize = 20;
/// The incidents' share of the size limit for all facts.
const MAX_BYTES: usize = 10 << 10;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Incident {
    pub kind: IncidentKind,
    /// A number whose meaning depends on the kind, or zero if the kind needs none.
    pub count: u32,
    /// The staff who were involved.
    pub names: Vec<String>,
    #[serde(rename = "box", skip_serializing_if = "Option::is_none")]
    pub ballot_box: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

/// What happened. The `Envelope` kinds count the envelopes that were left out for one reason.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum IncidentKind {
    /// Accounts were invited after the meeting notice, and were used while unconfirmed. They may
    /// have been confirmed later.
    StaffInvited,
    /// Somebody else reset these passwords, and the accounts were used while unconfirmed.
    StaffReset,
    /// The owners of this many flats changed after the roll was locked.
    OwnersChanged,
    /// A change of owner in this many flats may have split or merged voters.
    WeightsKept,
    /// The log was closed without accounting for every envelope in the boxes.
    BoxesUnchecked,
    /// The boxes were emptied this many hours after voting ended, which is more than two days.
    BoxesDelayed,
    /// A box with this many envelopes was sealed after voting ended.
    BoxSealedLate,
    /// A box's confirmed number of envelopes was raised by this many.
    BoxRaised,
    /// A box's confirmed number of envelopes was lowered by this many.
    BoxLowered,
    /// A box's sealing time or exclusion changed.
    BoxRetimed,
    /// A seal was found broken when the boxes were opened.
    SealBroken,
    /// The named person reversed this many rejections.
    RejectionReversed,
    /// The named people decided for this many voters which envelope is the owner's.
    DoubleSettled,
    EnvelopeUnsigned,
    EnvelopeNotTheVoter,
    EnvelopeTorn,
    EnvelopeSpoiled,
    EnvelopeFaulty,
    EnvelopeLate,
    EnvelopeSuperseded,
    EnvelopeDuplicate,
    /// This many further incidents did not fit into the log.
    Unlisted,
    /// The service recorded the start of a paper-only poll this many minutes after it began.
    OpenedLate,
    /// These people joined the staff after the meeting notice.
    StaffAdded,
    /// The service was the only trustee of a paper-only poll.
    ServiceTrustee,
}

impl IncidentKind {
    pub(super) const fn is_uncounted_envelope(self) -> bool {
        matches!(
            self,
            Self::EnvelopeUnsigned
                | Self::EnvelopeNotTheVoter
                | Self::EnvelopeTorn
                | Self::EnvelopeSpoiled
                | Self::EnvelopeFaulty
                | Self::EnvelopeLate
                | Self::EnvelopeSuperseded
                | Self::EnvelopeDuplicate
        )
    }
}

impl Incident {
    pub const fn new(kind: IncidentKind) -> Self {
        Self { kind, count: 0, names: Vec::new(), ballot_box: None, reason: None }
    }

    /// Returns `None` if the count is zero.
    pub fn counted(kind: IncidentKind, count: usize) -> Option<Self> {
        let count = u32::try_from(count).unwrap_or(u32::MAX);
        (count > 0).then(|| Self { count, ..Self::new(kind) })
    }

    /// Counts these people and names the first 20. Returns `None` if there are none.
    pub fn named(kind: IncidentKind, mut names: Vec<String>) -> Option<Self> {
        let incident = Self::counted(kind, names.len())?;
        if names.len() > MAX_NAMES {
            names.truncate(MAX_NAMES);
            names.push("…".to_owned());
        }
        Some(Self { names, ..incident })
    }

    /// Leaves out what would not fit into a log entry, because that would stop the count. Staff can
    /// correct boxes any number of times, so those incidents must not crowd out the others.
    pub fn fit_into_log(mut incidents: Vec<Self>) -> Vec<Self> {
        incidents.sort_by_key(|incident| (incident.ballot_box.is_some(), incident.kind));

        let total = incidents.len();
        let mut bytes = 0_usize;
        incidents.retain(|incident| {
            bytes = bytes.saturating_add(to_jcs(incident).map_or(usize::MAX, |json| json.len()));
            bytes <= MAX_BYTES
        });

        let unlisted = total.saturating_sub(incidents.len());
        incidents.extend(Self::counted(IncidentKind::Unlisted, unlisted));
        incidents
    }

    /// Describes the incident in Chinese and English.
    pub fn describe(&self, returned: Returned) -> Text<String> {
        let summary = self.summarize(returned).map(|text| text.replace('\n', " "));
        match &self.reason {
            Some(reason) => append_reason(summary, reason),
            None => summary,
        }
    }

    fn summarize(&self, returned: Returned) -> Text<String> {
        let Returned { noun, measure, singular, plural, capitalized, damage } = returned;
        let [damage_zh, damage_en] = damage;
        let count = self.count;
        let ballot_box = self.ballot_box.as_deref().unwrap_or_default();
        let [names_zh, names_en] = join_names(&self.names);
        let [delay_zh, delay_en] =
            format_duration(u64::from(count).saturating_mul(MINUTE_MS.unsigned_abs()));

        let not_counted = |zh: &str, en: &str| {
            [
                format!("有 {count} {measure}{noun}没有计入，因为{zh}。"),
                format!("{capitalized} not counted because {en}: {count}."),
            ]
        };
        match self.kind {
            IncidentKind::StaffInvited => [
                format!("{names_zh}的账号是会议公告发出后才邀请的，有的操作是在没有同事当面确认时做的，不能排除由邀请人操作。"),
                format!("These accounts were invited after the meeting notice, and were used at a time when no colleague had confirmed them, so the inviter could have used them: {names_en}."),
            ],
            IncidentKind::StaffReset => [
                format!("{names_zh}的密码由他人重置过，已经公告，但有的操作是在没有同事当面确认时做的，不能排除由重置的人操作。"),
                format!("Somebody else reset the passwords of these accounts. This was announced, but they were used at a time when no colleague had confirmed them, so that person could have used them: {names_en}."),
            ],
            IncidentKind::OwnersChanged => [
                format!("有 {count} 套房屋在名册锁定后变更了业主，都经两人核准。"),
                format!("Flats whose owners changed after the roll was locked, with the approval of two people: {count}."),
            ],
            IncidentKind::WeightsKept => [
                format!("有 {count} 套房屋换了业主，可能涉及表决权拆分或合并，人数和面积仍按原名册计算。"),
                format!("Flats that kept their weight although a change of owner may have split or merged voters: {count}."),
            ],
            IncidentKind::BoxesUnchecked => [
                format!("计票以前没有核对票箱里的{noun}是否全部登记。"),
                format!("The count began without a check that every {singular} in the boxes was recorded."),
            ],
            IncidentKind::BoxesDelayed => [
                format!("投票截止 {count} 小时以后，票箱里的{noun}才登记完。"),
                format!("The {plural} in the boxes were not all recorded until {count} hours after voting ended."),
            ],
            IncidentKind::BoxSealedLate => [
                format!("票箱“{ballot_box}”在投票截止以后才封箱，内有 {count} {measure}{noun}，由{names_zh}确认。"),
                format!("The box “{ballot_box}” was sealed after voting ended, as confirmed by {names_en}. {capitalized} in it: {count}."),
            ],
            IncidentKind::BoxRaised => [
                format!("{names_zh}更正了票箱“{ballot_box}”的{noun}数，比原来登记的多 {count} 个。"),
                format!("{names_en} raised the number of {plural} in the box “{ballot_box}” by {count}."),
            ],
            IncidentKind::BoxLowered => [
                format!("{names_zh}更正了票箱“{ballot_box}”的{noun}数，比原来登记的少 {count} 个。"),
                format!("{names_en} lowered the number of {plural} in the box “{ballot_box}” by {count}."),
            ],
            IncidentKind::BoxRetimed => [
                format!("{names_zh}更正了票箱“{ballot_box}”的封箱记录。"),
                format!("{names_en} corrected the sealing record of the box “{ballot_box}”."),
            ],
            IncidentKind::SealBroken => [
                "开箱时发现封条破损，详见开箱记录。".to_owned(),
                "A seal was found broken when the boxes were opened. See the record of the opening.".to_owned(),
            ],
            IncidentKind::RejectionReversed => [
                format!("有 {count} {measure}{noun}先被判为作废，经{names_zh}复核，撤销了作废。"),
                format!("Rejections of {plural} that {names_en} reversed: {count}."),
            ],
            IncidentKind::DoubleSettled => [
                format!("有 {count} 户交回了不止一{measure}{noun}，由{names_zh}认定哪一{measure}是业主的。"),
                format!("Voters with several {plural} for whom {names_en} decided which one counts: {count}."),
            ],
            IncidentKind::EnvelopeUnsigned => not_counted("没有签名", "they were not signed"),
            IncidentKind::EnvelopeNotTheVoter => not_counted("不是业主本人或代理人交的", "they came from neither the voter nor a proxy"),
            IncidentKind::EnvelopeTorn => not_counted(&format!("已经{damage_zh}"), &format!("they were {damage_en}")),
            IncidentKind::EnvelopeSpoiled => not_counted("业主写错了", "the voter had spoiled the ballot"),
            IncidentKind::EnvelopeFaulty => not_counted("有别的问题", "of another defect"),
            IncidentKind::EnvelopeLate => not_counted("迟交或没有按时封箱", "they arrived late or their box was sealed late"),
            IncidentKind::EnvelopeSuperseded => not_counted("已经补发了新票", "a replacement had been issued"),
            IncidentKind::EnvelopeDuplicate => not_counted("同一户已经有一张票计入", "another ballot of the same voter counts"),
            IncidentKind::Unlisted => [
                format!("另有 {count} 项情况没有列出，详见开箱记录。"),
                format!("Further incidents that are not listed here: {count}. See the record of the opening."),
            ],
            IncidentKind::OpenedLate => [
                format!("电脑里“投票开始”的记录晚了 {delay_zh}，投票期仍从纸质投票开始时算起。"),
                format!("The service recorded the start of paper voting {delay_en} after it began."),
            ],
            IncidentKind::StaffAdded => [
                format!("会议公告发出后增加的工作人员：{names_zh}。"),
                format!("Staff added after the meeting notice: {names_en}."),
            ],
            IncidentKind::ServiceTrustee => [
                "本次只用纸质选票，由人工计票。存档的计票记录只有本系统的电子签名，没有另请他人加签。".to_owned(),
                "This poll used only paper ballots, which were counted by hand. Only the service signed the electronic record.".to_owned(),
            ],
        }
    }
}
