//! A poll's proposed schedule and its warnings, as shown in the timeline and in the preview of a
//! step.

use yepiao_assembly::notice::Kind as NoticeKind;
use yepiao_assembly::plan::Stage;
use yepiao_flows::voting::convening::polls::{self, Poll};
use yepiao_flows::voting::guidance::review::{Concern, WarnedStep};

use crate::http::problem;
use crate::prelude::*;

/// One phase of a poll with its actual or proposed dates. All dates are local.
#[response]
pub struct PlanStage {
    state: Phase,
    /// The day on which the poll reached this state. For a future state, the day on which the poll
    /// can reach it. For `nominating`, the first day for nominations, which are already accepted
    /// while the roll is on display.
    #[schema(format = Date)]
    from: String,
    /// For `nominating`, the day of `open-nomination`, on which the reviews begin.
    #[schema(format = Date)]
    reviews_from: Option<String>,
    /// The last day for posting this phase's notice at all places.
    #[schema(format = Date)]
    post_by: Option<String>,
    /// The last day of the publication, nomination or voting period. For `filed`, this is the
    /// filing deadline. Missing if the day has passed.
    #[schema(format = Date)]
    until: Option<String>,
    /// Whether the dates may still change, because the rule set has no holiday calendar for them.
    provisional: bool,
}

impl PlanStage {
    /// Converts a plan, which begins with the publication of the roll.
    pub fn list(stages: &[Stage]) -> Vec<Self> {
        let roll_day = stages.first().map(|roll| roll.from);
        let to_view = |&Stage { phase, from, post_by, until, is_provisional }: &Stage| {
            let nominations_from = roll_day.filter(|_| phase == Phase::Nominating);
            Self {
                state: phase,
                from: nominations_from.unwrap_or(from).to_string(),
                reviews_from: nominations_from.map(|_| from.to_string()),
                post_by: post_by.map(|day| day.to_string()),
                until: until.map(|day| day.to_string()),
                provisional: is_provisional,
            }
        };
        stages.iter().map(to_view).collect()
    }
}

/// A warning about a step. It does not block the step.
#[convert(from = Concern)]
#[response]
pub struct StepWarning {
    /// `text_missing`, `text_unadapted`, `notice_unwritten`, `notice_unposted`, `periods_overlap`,
    /// `nomination_runs`, `namesakes`, `unreachable`, `seats_changed`, `petition_limit`,
    /// `namesakes_unanswered`, `long_holiday`, `holidays_missing`,
    /// `unsupported_place`, `committee_size`, `platform_not_counted`, `choices_to_post`,
    /// `partial_result`, `rules_not_adopted`,
    /// `candidate_trustee`, `fewer_than_seats`, `no_choice`, `posting_tight`, `voting_short`,
    /// `group_limit`, `no_https`, `single_trustee`, `no_spare_trustee`, `undelivered`, `unreached`,
    /// `officers_missing`, `official_platform`, `named_votes` or `sms_signature`. More may be
    /// added.
    #[maps_to(finding.code())]
    code: &'static str,
    /// A description of the problem.
    #[maps_to(finding.words())]
    words: BilingualText,
    /// The consequences of the problem, and what to do about it.
    #[maps_to(finding.advice())]
    advice: Option<BilingualText>,
    /// The step that the warning applies to. Missing if the warning is about a general duty and
    /// applies to every step.
    step: Option<WarnedStep>,
    /// The kind of notice that the warning is about.
    #[maps_to(finding.notice())]
    notice: Option<NoticeKind>,
    /// The deadline for fixing the problem.
    due: Option<Rfc3339>,
    /// Whether the deadline has passed. A notice is also overdue, even before `due`, once the poll
    /// has left the state in which it should have been posted.
    #[maps_to(is_overdue)]
    overdue: bool,
}

/// Returns the code and the words of a refusal that blocks this poll's next step.
pub fn describe_blocker(poll: &Poll, refusal: Refusal) -> (&'static str, BilingualText) {
    let (code, messages) = problem::describe_refusal(refusal);
    let explanation = match refusal {
        Refusal::Course(refusal) => polls::explanation(poll, refusal),
        _ => None,
    };
    (code, explanation.map_or(messages, |explanation| explanation.messages).into())
}
