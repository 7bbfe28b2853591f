//! A dry run of a poll's step, including the notice that would be posted afterwards. Before staff
//! take an irreversible step, they can see exactly what owners will read.

use yepiao_assembly::notice::Kind;
use yepiao_assembly::relay::Enterer;
use yepiao_election::log::opening::Maker as CredentialMaker;
use yepiao_flows::voting::convening::polls;
use yepiao_flows::voting::guidance::review::{self, ReviewOptions};
use yepiao_flows::voting::reports::notices;
use yepiao_flows::voting::results::{counting, disclosure};
use yepiao_server::outside::gateway::host;
use yepiao_server::prelude::*;
use yepiao_server::views::disclosure::ResultDisclosure;
use yepiao_server::views::plan::{PlanStage, StepWarning};
use yepiao_server::views::{NoticePart, to_notice_parts};

use crate::voting::polls::parse_meeting;
use crate::voting::polls::reasons::{OverrideReasons, merge_reasons};

/// The step to preview, with the same fields as the request that performs it.
#[derive(Deserialize, ToSchema)]
#[serde(tag = "step", rename_all = "snake_case", deny_unknown_fields)]
#[schema(as = StepToTry)]
enum PreviewStepBody {
    /// Publish a version of the roll.
    PublishRoll {
        #[schema(value_type = String, max_length = 64)]
        roll_version: RollId,
    },
    /// Open the nomination period.
    OpenNomination {
        #[schema(max_length = 1000)]
        override_reason: Option<String>,
        #[serde(default)]
        override_reasons: OverrideReasons,
    },
    /// Announce the meeting.
    Announce {
        #[schema(format = DateTime, example = "2027-03-20T01:00:00Z")]
        opens: String,
        #[schema(format = DateTime, example = "2027-03-27T16:00:00Z")]
        closes: String,
        /// Who will generate the credentials, so that the previewed notice names them. The
        /// announcement itself has no such field: send it when you freeze the voters.
        made_by: Option<CredentialMaker>,
        #[schema(max_length = 1000)]
        override_reason: Option<String>,
        #[serde(default)]
        override_reasons: OverrideReasons,
    },
    /// Publish the result.
    PublishResult {
        #[schema(max_length = 1000)]
        reason: Option<String>,
    },
}

/// The result that a step would have.
#[response]
struct StepPreview {
    /// The poll's state after the step.
    state: Phase,
    /// The kind of notice that is posted after the step.
    kind: Kind,
    /// The notice as it would be drafted after the step.
    notice: Vec<NoticePart>,
    /// Present if the notice would be marked as entered on behalf of another organisation (代录).
    relayed_by: Option<Enterer>,
    /// The other notices that are posted together with it.
    companions: Vec<PreviewedNotice>,
    /// Where the notices would be posted.
    places: Vec<String>,
    /// The same warnings as in the timeline (`…/road`). For an announcement, warnings about its
    /// dates are included too.
    warnings: Vec<StepWarning>,
    /// Present for the step `publish_result`.
    disclosure: Option<ResultDisclosure>,
    /// The poll's schedule after the step.
    plan: Vec<PlanStage>,
}

/// A notice as it would be drafted after a step.
#[response]
struct PreviewedNotice {
    kind: Kind,
    parts: Vec<NoticePart>,
    /// Present if the notice would be marked as entered on behalf of another organisation (代录).
    relayed_by: Option<Enterer>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "polls", {
        preview_step: Access::community(Permission::Conduct).changing_nothing(),
    });
}

/// Preview a step without performing it.
///
/// The preview fails for the same reasons as the step itself. Nothing is changed or logged. Only
/// the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/preview")]
#[header("If-Match", "The last ETag you received")]
#[responds(200, "The outcome that the step would have", StepPreview)]
fn preview_step(
    call: StaffCall,
    path: PathParams<PollPath>,
    body: Body<PreviewStepBody>,
) -> PendingAnswer {
    let version = call.if_match_version();
    let service = call.shared_service();
    call.dry_run(move |ctx, access| {
        polls::load(ctx, access, &path.poll)?;
        let mut poll = polls::lock_at_version(ctx, access, &path.poll, version?)?;
        let step = body.read()?;
        let (meeting, maker) = match &step {
            PreviewStepBody::Announce { opens, closes, made_by, .. } => {
                (Some(parse_meeting(opens, closes)?), *made_by)
            }
            _ => (None, None),
        };

        let options =
            ReviewOptions { meeting, origin: Some(service.web_origin()), reader: Some(access) };
        let findings = review::review(ctx, &poll, options)?;

        let kind = match step {
            PreviewStepBody::PublishRoll { roll_version } => {
                polls::publish_roll(ctx, access, &mut poll, &roll_version)?;
                Kind::Roll
            }
            PreviewStepBody::OpenNomination { override_reason, override_reasons } => {
                let reasons = merge_reasons(override_reason, override_reasons);
                polls::open_nomination(ctx, access, &mut poll, reasons)?;
                Kind::CallForCandidates
            }
            PreviewStepBody::Announce {
                opens, closes, override_reason, override_reasons, ..
            } => {
                let meeting = parse_meeting(&opens, &closes)?;
                let reasons = merge_reasons(override_reason, override_reasons);
                polls::announce(ctx, access, &mut poll, meeting, None, reasons)?;
                Kind::Meeting
            }
            PreviewStepBody::PublishResult { reason } => {
                polls::publish_result(ctx, access, &mut poll, reason.as_deref())?;
                Kind::Result
            }
        };

        let request = notices::DraftRequest { kind, corrects: None, is_delivery: false };
        let mut notice = notices::create(ctx, access, &poll, request, host(service.public_url()))?;
        if maker.is_some() {
            notices::state_credential_maker(ctx, &poll, &mut notice.text, maker);
        }

        let mut companions = Vec::new();
        for kind in notices::list_companions(ctx, &poll, kind)? {
            let request = notices::DraftRequest { kind, ..request };
            let draft = notices::create(ctx, access, &poll, request, host(service.public_url()))?;
            let relayed_by = draft.find_mark(ctx)?;
            let parts = to_notice_parts(draft.text.parts);
            companions.push(PreviewedNotice { kind, parts, relayed_by });
        }

        let plan = PlanStage::list(&polls::plan_calendar(ctx, &poll)?.stages);
        let disclosure = match kind {
            Kind::Result => {
                let edition = counting::public_edition(ctx, &poll)?;
                Some(disclosure::load_edition(ctx, &poll, edition)?.into())
            }
            _ => None,
        };
        let preview = StepPreview {
            state: poll.phase(),
            kind,
            relayed_by: notice.find_mark(ctx)?,
            notice: to_notice_parts(notice.text.parts),
            companions,
            places: notice.places,
            warnings: findings.into_iter().map(StepWarning::from).collect(),
            disclosure,
            plan,
        };
        reply::json(200, &preview)
    })
}
