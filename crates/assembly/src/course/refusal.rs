//! Errors for actions on a poll, with their codes and messages.

use jiff::civil::Date;
use yepiao_election::language::{Language, Text};
use yepiao_election::rules::CalendarFault;
use yepiao_election::text::TextFault;

use super::{LegalPeriod, Phase};
use crate::english::english_date;

/// Why an action on a poll is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum CourseRefusal {
    /// This role may not perform the action.
    WrongRole,
    /// The time is before the previous action.
    ClockWentBack,
    /// The rule set differs from the one fixed when the roll was published.
    OtherRules,
    /// The action is not possible in this state.
    #[strum(serialize = "wrong_state")]
    WrongPhase(Phase),
    /// Some rows of the roll still need review.
    RowsWaiting(u32),
    /// The document is published already; publishing it again would only restart the period.
    SameAsPublished,
    /// Some objections are unanswered.
    ObjectionsUnanswered(u32),
    /// There are no candidates.
    NoCandidates,
    /// Some nominations are still under review.
    NominationsUndecided(u32),
    /// The call for candidates still invites nominations.
    NominationsOpen {
        /// The last day that it names.
        last_day: Date,
    },
    /// No roll is frozen.
    RollNotFrozen,
    /// The frozen roll, or the package's, is not the published one.
    RollDiffers,
    /// The package's candidates are not the published ones.
    CandidatesDiffer,
    /// The package elects a committee, but nobody was nominated.
    NotNominated,
    /// Candidates were published, but the package elects nobody.
    NoElection,
    /// A legal period has not ended. The chair may waive it with a reason.
    PeriodRuns {
        /// The period that is still running.
        period: LegalPeriod,
        /// Its last day; it ends at 24:00 local time.
        last_day: Date,
    },
    /// The voting period is too short or too long. The chair may waive the limit with a reason.
    VoteWindow {
        /// The minimum number of days.
        min: u16,
        /// The maximum number of days.
        max: u16,
    },
    /// The voting would end before it begins.
    EndsBeforeBeginning,
    /// It is not time yet.
    TooEarly,
    /// The deadline for the action has passed.
    TooLate,
    /// Keys, credentials or lists are missing: there is no opening.
    NoOpening,
    /// The opening differs from the announcement in this field.
    OpeningDiffers(&'static str),
    /// The meeting notice has not been posted.
    NoticeNotPosted,
    /// The rule set or the opening allows no extension.
    NoExtension,
    /// The voting was extended already.
    ExtendedBefore,
    /// The extension exceeds the allowed length.
    ExtensionTooLong,
    /// The tally sheet for paper ballots is missing.
    SheetMissing,
    /// The audit of the record found a fault.
    AuditFailed,
    /// The certificate differs from the one produced by the count.
    CertificateDiffers,
    /// The target is not an earlier state of this poll.
    NotEarlier,
    /// A reason is needed.
    ReasonMissing,
    /// A reason that cannot be printed.
    #[strum(serialize = "reason_text")]
    Reason(TextFault),
    /// A date cannot be computed. The chair may waive the period with a reason.
    Calendar(CalendarFault),
}

impl LegalPeriod {
    /// The stable identifier used in JSON.
    pub fn word(self) -> &'static str {
        self.into()
    }

    /// The display name, in Chinese and English.
    pub const fn names(self) -> [&'static str; 2] {
        match self {
            Self::Roll => ["名册公示期", "the roll display period"],
            Self::Candidates => ["候选人公示期", "the candidate display period"],
            Self::Notice => ["会议公告期", "the meeting notice period"],
            Self::VoteWindow => ["投票期", "the voting period"],
            Self::ResultPublish => ["结果公布期限", "the period for publishing the result"],
            Self::ResultComment => ["结果公示期", "the result display period"],
            Self::Filing => ["备案期限", "the filing period"],
        }
    }
}

impl CourseRefusal {
    /// Whether the error concerns a legal period, which the chair may waive with a public reason.
    pub const fn is_about_a_period(&self) -> bool {
        matches!(
            self,
            Self::PeriodRuns { .. }
                | Self::VoteWindow { .. }
                | Self::NoticeNotPosted
                | Self::Calendar(_)
        )
    }

    /// The stable code.
    pub fn code(&self) -> &'static str {
        self.into()
    }

    /// A user-facing message that explains the error and what to do.
    pub fn words(&self, language: Language) -> String {
        language.select(self.both())
    }

    fn both(&self) -> Text<String> {
        let plain = |chinese: &str, english: &str| [chinese.to_owned(), english.to_owned()];
        match self {
            Self::WrongRole => plain(
                "您的身份不能做这一步，请找负责人。",
                "You do not have permission to do this. Ask the chair.",
            ),
            Self::ClockWentBack => plain(
                "时间早于上一步，请检查服务器的时钟。",
                "The current time is earlier than the previous step. Check the server's clock.",
            ),
            Self::OtherRules => plain(
                "规则已在名册公示时确定，不能更换；要换，请退回草稿重新公示名册。",
                "The rules were fixed when the roll was published. To change them, go back to the draft.",
            ),
            Self::WrongPhase(phase) => {
                let [chinese, english] = phase.names();
                [
                    format!("现在是“{chinese}”阶段，不能做这一步；请看进度上的下一步。"),
                    format!(
                        "You cannot do this at the current stage ({english}). See the next step under “Progress”."
                    ),
                ]
            }
            Self::RowsWaiting(rows) => [
                format!("名册还有 {rows} 行待核实，请先处理。"),
                format!("Resolve the roll rows that still need review ({rows})."),
            ],
            Self::SameAsPublished => plain(
                "与已公示的内容相同，不用重新公示。",
                "Nothing has changed since this was published.",
            ),
            Self::ObjectionsUnanswered(count) => [
                format!("还有 {count} 条异议没有答复，请先答复。"),
                format!("Answer the remaining objections first ({count})."),
            ],
            Self::NoCandidates => plain(
                "还没有候选人。有业主报名、通过审查以后，才能公布名单。",
                "There are no candidates yet. At least one nomination must be approved first.",
            ),
            Self::NominationsUndecided(count) => [
                format!("还有 {count} 份报名没有审核完，请先审核。"),
                format!("Review the remaining nominations first ({count})."),
            ],
            Self::NominationsOpen { last_day } => [
                format!(
                    "报名到 {last_day} 24:00 才截止，请截止以后再公布。日期写错了的，请在「公告与异议」里重新写一份报名通知。"
                ),
                format!(
                    "Wait until nominations close at the end of {last_day}. If that date is wrong, \
                     write a new call for candidates under “Notices”.",
                    last_day = english_date(*last_day)
                ),
            ],
            Self::RollNotFrozen => {
                plain("名册还没有公示；请先公示名册。", "Publish the roll first.")
            }
            Self::RollDiffers => plain(
                "锁定的名册与公示的名册不同，请重新公示。",
                "The roll has changed since it was published. Publish it again.",
            ),
            Self::CandidatesDiffer => plain(
                "候选人或其次序与公示的不同，请重新公示。",
                "The candidate list has changed since it was published. Publish it again.",
            ),
            Self::NotNominated => plain(
                "选举业委会要先报名、公示候选人。",
                "To elect a committee, first open nominations and publish the candidates.",
            ),
            Self::NoElection => plain(
                "已公示候选人，但表决事项里没有选举；请把选举加回表决事项。",
                "Candidates have been published, but the agenda has no election. Add it back.",
            ),
            Self::PeriodRuns { period, last_day } => {
                let [chinese, english] = period.names();
                let more = "提前须写明理由，理由会公开";
                [
                    format!("{chinese}到 {last_day} 24:00 才满。{more}。"),
                    format!(
                        "Wait until {english} is over (its last day is {last_day}), or publish a \
                         reason for continuing early.",
                        last_day = english_date(*last_day)
                    ),
                ]
            }
            Self::VoteWindow { min, max } => [
                format!("投票期应为 {min} 到 {max} 天。不同的须写明理由，理由会公开。"),
                format!("Voting must last {min} to {max} days, unless you publish a reason."),
            ],
            Self::EndsBeforeBeginning => {
                plain("截止时间要晚于开始时间。", "Voting must end after it begins.")
            }
            Self::TooEarly => plain("时间还没有到。", "It is too early for this step."),
            Self::TooLate => plain("时间已经过了。", "It is too late for this step."),
            Self::NoOpening => plain(
                "还没有“全部锁定”；请在“投票准备”里做完剩下的步骤。",
                "The preparations are not locked yet. Finish the remaining steps under “Prepare for voting”.",
            ),
            Self::OpeningDiffers(_) => plain(
                "投票开始前准备的内容与公告不同。",
                "The voting setup does not match the announcement.",
            ),
            Self::NoticeNotPosted => plain(
                "会议公告还没有张贴记录。",
                "The meeting notice has not been recorded as posted.",
            ),
            Self::NoExtension => plain("规则不允许延期。", "The rules do not allow an extension."),
            Self::ExtendedBefore => {
                plain("已经延期过一次，不能再延。", "Voting can only be extended once.")
            }
            Self::ExtensionTooLong => plain(
                "延期太长，或没有延后。",
                "The new end time must be later than the current one and within the allowed extension.",
            ),
            Self::SheetMissing => plain(
                "纸质选票的计票单还没有登记；请两名计票人先录完。",
                "Two tellers must enter and seal the paper tally sheet first.",
            ),
            Self::AuditFailed => plain(
                "核对选举档案时发现问题，不能公布计票；请告诉系统管理员。",
                "The result cannot be published because the record failed verification. Tell the operator.",
            ),
            Self::CertificateDiffers => plain(
                "公布的结果与计票结果不同；请重新读取结果再公布。",
                "This does not match the counted result. Reload and try again.",
            ),
            Self::NotEarlier => {
                plain("只能退回到更早的阶段。", "You can only go back to an earlier stage.")
            }
            Self::ReasonMissing => plain("请写明理由。", "A reason is needed."),
            Self::Reason(fault) => {
                let [chinese, english] = fault.words();
                [format!("理由{chinese}。"), format!("The reason {english}.")]
            }
            Self::Calendar(fault @ CalendarFault::NoTable(_)) => {
                let [chinese, english] = fault.words();
                [
                    format!(
                        "{chinese}已经定了规则的表决用不上，由负责人写明理由后继续，理由会公开。"
                    ),
                    format!(
                        "{english} The rules cannot change once the roll is published, so the chair must publish a reason to continue."
                    ),
                ]
            }
            Self::Calendar(fault) => fault.words(),
        }
    }
}
