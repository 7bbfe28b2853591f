//! Printable lists of households.

use yepiao_flows::accounts::audit::{self, Action};
use yepiao_flows::voting::balloting::doors::flats::FurtherFlats;
use yepiao_flows::voting::balloting::doors::homes::{self, HomeReader, HomeState};
use yepiao_flows::voting::balloting::doors::register;
use yepiao_flows::voting::balloting::opening::deliveries::Filter;
use yepiao_server::prelude::*;
use yepiao_server::render::print;
use yepiao_server::render::print::doors::HomeList;
use yepiao_server::render::print::frame::Frame;

use crate::voting::doors::homes::HomesQuery;

/// Filters households by building and stairwell.
#[query_params]
struct StairQuery {
    /// Filters by building. Different forms of the name are accepted, such as `3` or `3号楼`.
    building: Option<String>,
    /// Filters by stairwell.
    stair: Option<String>,
}

impl StairQuery {
    fn filter(&self) -> Filter<'_> {
        Filter { building: self.building.as_deref(), stair: self.stair.as_deref() }
    }
}

/// Filters homes by state.
#[query_params]
struct StateQuery {
    #[param(inline)]
    state: Option<HomeState>,
    /// Whether to leave out the homes that have taken part or were seen at a box.
    open: Option<bool>,
}

impl StateQuery {
    fn selects(&self, state: HomeState) -> bool {
        self.state.is_none_or(|wanted| wanted == state)
            && !(self.open == Some(true) && state.is_done())
    }
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "slips", {
        print_lists: Access::poll(Permission::ExportHomes),
        print_register: Access::poll(Permission::LookAtOwners),
    });
}

/// Get the list of homes for printing (上门名单).
///
/// It bears the caller's name, and is recorded in the audit log. Canvassers cannot print it.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/doors/lists")]
#[responds(200, "HTML", "text/html")]
async fn print_lists(
    call: StaffCall,
    path: PathParams<PollPath>,
    query: QueryParams<HomesQuery>,
    state: QueryParams<StateQuery>,
) -> Answer {
    let service = call.shared_service();
    let rendering = call.query_value_with_poll(move |ctx, access, poll| {
        let printed_by = homes::name_exporter(ctx, access)?;
        let reader = HomeReader::new(ctx, access, &poll)?;
        let mut homes = reader.page(ctx, query.selection(), 0, i64::MAX)?;
        homes.retain(|home| state.selects(home.state()));

        let further = FurtherFlats::load(ctx, &poll.row.id)?;
        let frame = Frame::for_poll(ctx, &service, &poll)?;
        let list =
            HomeList { homes: &homes, further: &further, printed_by: &printed_by, at: ctx.now };
        Ok((print::doors::render_visit_lists(&frame, &poll, &list).to_html(), homes.len()))
    });
    let (html, count) = rendering.await?;

    call.write_value(move |ctx, access| {
        let details = [("rows", count.into())];
        Ok(audit::record_in_community(ctx, access, Action::HomesPrinted, &path.poll, &details)?)
    })
    .await?;
    Ok(reply::send(reply::page(&html)))
}

/// Get the printable register of deliveries (送达登记表).
///
/// It contains the recipients' names and signatures, so the access is recorded in the audit log.
/// The preparatory group and supervisors may get it, and so may canvassers for their own buildings.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/doors/register")]
#[responds(200, "HTML", "text/html")]
async fn print_register(call: StaffCall, query: QueryParams<StairQuery>) -> Answer {
    let service = call.shared_service();
    let page = call.write_value_with_poll(move |ctx, access, poll| {
        let lines = register::read(ctx, access, &poll, query.filter())?;
        let frame = Frame::for_poll(ctx, &service, &poll)?;
        Ok(reply::page(&print::doors::render_register(&frame, &poll, ctx.now, &lines).to_html()))
    });
    Ok(reply::send(page.await?))
}
