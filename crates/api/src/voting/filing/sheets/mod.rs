//! Sheets that people print, sign and hand in. They are in Chinese, because the offices require it.

mod cover;
mod forms;
mod proceedings;
mod result;

use yepiao_election::outcome::Subject;
use yepiao_flows::accounts::access::{self, CommunityAccess};
use yepiao_flows::accounts::audit::{self, Action};
use yepiao_flows::accounts::communities;
use yepiao_flows::voting::convening::polls::{self, Poll};
use yepiao_server::Callers;
use yepiao_server::prelude::*;
use yepiao_server::render::print::Document;
use yepiao_server::render::print::frame::Frame;
use yepiao_server::render::print::notice_data::render_poster;
use yepiao_server::render::print::report::Report;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "filing", {
        print_sheet: Access::poll(Permission::See).described_as(Callers::With(Permission::SeeFiling)).except("For some sheets", &[Permission::SeeMandates, Permission::SeePapers]),
    });
}

type SheetBuilder = fn(&mut Context<'_>, &SheetContext<'_>) -> Result<Report, Error>;

/// The sheets that are always included in `filing.zip`, in file order.
const FILING_SHEETS: &[SheetBuilder] = &[
    cover::build_checklist,
    cover::build_ballot_location_sheet,
    proceedings::build_minutes_report,
    result::build_summary_report,
    result::build_participants_report,
    result::build_members_report,
    proceedings::build_boxes_report,
    proceedings::build_mandates_report,
    proceedings::build_postings_report,
    proceedings::build_objections_report,
];

/// Builds all sheets of a poll's `filing.zip` and returns each with its file number.
pub(super) fn build_filing_sheets(
    ctx: &mut Context<'_>,
    source: &SheetContext<'_>,
) -> Result<Vec<(usize, Report)>, Error> {
    let mut sheets = FILING_SHEETS
        .iter()
        .map(|write| write(ctx, source).map(Some))
        .collect::<Result<Vec<_>, _>>()?;
    for subject in [Subject::RulesOfProcedure, Subject::ManagementRules] {
        sheets.push(result::build_adopted_rules(ctx, source, subject)?);
    }
    sheets.push(source.poll.election().map(|_| forms::build_pledge_form(source)));

    Ok(sheets
        .into_iter()
        .enumerate()
        .filter_map(|(number, sheet)| Some((number, sheet?)))
        .collect())
}

/// The input for building a sheet: the poll and the caller's access.
pub(super) struct SheetContext<'s> {
    pub(super) access: &'s CommunityAccess,
    pub(super) poll: &'s Poll,
    pub(super) community: String,
    pub(super) frame: Frame,
    /// The service's URL.
    url: String,
}

impl<'s> SheetContext<'s> {
    pub(super) fn new(
        ctx: &mut Context<'_>,
        service: &Service,
        access: &'s CommunityAccess,
        poll: &'s Poll,
    ) -> Result<Self, Error> {
        let community = communities::get(ctx, access)?.name;
        let frame = Frame::for_poll(ctx, service, poll)?;
        Ok(Self { access, poll, community, frame, url: service.public_url().to_owned() })
    }

    /// Returns the label that printouts use for the eligible voters.
    const fn entitled_label(&self) -> &'static str {
        if self.poll.scope.is_empty() { "全体业主" } else { "表决范围内的业主" }
    }

    /// Renders a sheet as a printable document.
    pub(super) fn render(&self, sheet: &Report) -> Document {
        sheet.to_document(&self.frame)
    }

    /// Formats a timestamp as local time, for example `2027年3月27日 24:00`.
    pub(super) fn format_time(&self, at: Timestamp) -> String {
        self.poll
            .rules
            .rules()
            .calendar
            .value
            .end_in_words(at.as_millis())
            .map_or_default(|[zh, _]| zh)
    }

    /// Formats a timestamp as a local date, for example `2027年3月27日`.
    fn format_date(&self, at: Timestamp) -> String {
        let day = self.poll.rules.rules().calendar.value.date_at(at.as_millis());
        day.map_or_default(|day| format!("{}年{}月{}日", day.year(), day.month(), day.day()))
    }
}

/// The name of a sheet: a blank form (`…_form`), the result poster, or a sheet from `filing.zip`.
#[derive(Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum SheetName {
    ProxyForm,
    HelpForm,
    Boxes,
    Summary,
    Details,
    Members,
    Minutes,
    Whereabouts,
    Checklist,
    NominationForm,
    ObjectionForm,
    Poster,
    Procedure,
    Covenant,
    PledgeForm,
}

/// Path parameters of a sheet.
#[path_params]
struct SheetPath {
    /// The community's id.
    community: CommunityId,
    /// The poll's id.
    poll: PollId,
    /// The sheet's name.
    #[param(inline)]
    sheet: SheetName,
}

/// Get a sheet as a printable page.
///
/// Auditors cannot get the blank forms. Canvassers cannot get `boxes`, `poster` or `summary`
/// (汇总表). Only the preparatory group and supervisors can get the others. `summary` has the exact
/// areas, so unless they are public, only the chair, supervisors and auditors can get it. `details`
/// (明细表) and `members` (当选名单) have personal data, so the audit log records each access.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/sheets/{sheet}")]
#[responds(200, "HTML", "text/html")]
async fn print_sheet(call: StaffCall, path: PathParams<SheetPath>) -> Answer {
    let (permission, build): (Permission, SheetBuilder) = match path.sheet {
        SheetName::Poster => return serve_poster(call, path).await,
        SheetName::NominationForm => {
            (Permission::SeeMandates, |_, _| Ok(forms::build_nomination_form()))
        }
        SheetName::ObjectionForm => {
            (Permission::SeeMandates, |_, source| Ok(forms::build_objection_form(source)))
        }
        SheetName::ProxyForm => {
            (Permission::SeeMandates, |_, source| Ok(forms::build_proxy_form(source)))
        }
        SheetName::HelpForm => (Permission::SeeMandates, |_, _| Ok(forms::build_help_form())),
        SheetName::Boxes => (Permission::SeePapers, proceedings::build_boxes_report),
        SheetName::Summary => (Permission::SeePapers, result::build_summary_report),
        SheetName::Details => (Permission::SeeFiling, result::build_participants_report),
        SheetName::Members => (Permission::SeeFiling, result::build_members_report),
        SheetName::Minutes => (Permission::SeeFiling, proceedings::build_minutes_report),
        SheetName::Whereabouts => (Permission::SeeFiling, cover::build_ballot_location_sheet),
        SheetName::Procedure => (Permission::SeeFiling, |ctx, source| {
            result::build_rules_report(ctx, source, Subject::RulesOfProcedure)
        }),
        SheetName::Covenant => (Permission::SeeFiling, |ctx, source| {
            result::build_rules_report(ctx, source, Subject::ManagementRules)
        }),
        SheetName::PledgeForm => {
            (Permission::SeeMandates, |_, source| Ok(forms::build_pledge_form(source)))
        }
        SheetName::Checklist => (Permission::SeeFiling, cover::build_checklist),
    };

    let service = call.shared_service();
    let path_copy = path.clone();
    let pending = call.query_value(move |ctx, staff| {
        let access = authorize_sheet(ctx, staff, &path_copy, permission)?;
        let poll = polls::load(ctx, &access, &path_copy.poll)?;
        let source = SheetContext::new(ctx, &service, &access, &poll)?;
        Ok(source.render(&build(ctx, &source)?).to_html())
    });
    let html = pending.await?;

    let personal_list = match path.sheet {
        SheetName::Details => Some("participants"),
        SheetName::Members => Some("elected"),
        _ => None,
    };
    if let Some(list) = personal_list {
        let details = [("list", list.into())];
        call.write_value(move |ctx, access| {
            Ok(audit::record_in_community(ctx, access, Action::ListExported, &path.poll, &details)?)
        })
        .await?;
    }

    call.to_response(Ok(reply::page(&html)))
}

/// Checks the permission that one sheet needs.
fn authorize_sheet(
    ctx: &mut Context<'_>,
    staff: &CommunityAccess,
    path: &SheetPath,
    permission: Permission,
) -> Result<CommunityAccess, Error> {
    access::authorize_poll(ctx, staff.caller(), &path.community, &path.poll, permission)
}

async fn serve_poster(call: StaffCall, path: PathParams<SheetPath>) -> Answer {
    let service = call.shared_service();
    let page = call.query_value(move |ctx, staff| {
        let access = authorize_sheet(ctx, staff, &path, Permission::SeePapers)?;
        let poll = polls::load(ctx, &access, &path.poll)?;
        Ok(reply::page_with_photos(render_poster(ctx, &service, &poll)?.to_html()))
    });
    Ok(reply::send(page.await?))
}
