//! The chair's reasons for shortening legally required waiting periods.

use yepiao_assembly::course::LegalPeriod;
use yepiao_assembly::pasted::clean_text;
use yepiao_flows::voting::convening::polls::WaiverReasons;
use yepiao_server::prelude::*;

/// A reason for each legally required period that is shortened. All reasons are published.
#[request]
#[derive(Default)]
pub(super) struct OverrideReasons {
    /// The reason for shortening the publication period of the roll (名册公示期).
    #[schema(max_length = 1000)]
    roll: Option<String>,
    /// The reason for shortening the publication period of the candidates (候选人公示期).
    #[schema(max_length = 1000)]
    candidates: Option<String>,
    /// The reason for shortening the notice period of the meeting (会议公告期).
    #[schema(max_length = 1000)]
    notice: Option<String>,
    /// The reason for shortening the voting period (投票期).
    #[schema(max_length = 1000)]
    vote_window: Option<String>,
    /// The reason for shortening the publication period of the result (结果公示期).
    #[schema(max_length = 1000)]
    result_comment: Option<String>,
    /// The reason for putting a major proposal to a vote while a new committee is being elected
    /// (换届), in jurisdictions that prohibit this.
    #[schema(max_length = 1000)]
    renewal: Option<String>,
}

/// Combines the general reason with the reasons for specific periods.
pub(super) fn merge_reasons(
    general: Option<String>,
    period_reasons: OverrideReasons,
) -> WaiverReasons {
    let OverrideReasons { roll, candidates, notice, vote_window, result_comment, renewal } =
        period_reasons;
    let by_period = [
        (LegalPeriod::Roll, roll),
        (LegalPeriod::Candidates, candidates),
        (LegalPeriod::Notice, notice),
        (LegalPeriod::VoteWindow, vote_window),
        (LegalPeriod::ResultComment, result_comment),
    ];

    let cleaned_reasons = by_period
        .into_iter()
        .filter_map(|(period, reason)| Some((period, clean_text(&reason?))))
        .collect();
    WaiverReasons {
        general: general.map(|reason| clean_text(&reason)),
        by_period: cleaned_reasons,
        renewal,
    }
}
