//! The list of homes (各户).

use std::collections::{BTreeMap, BTreeSet};

use yepiao_assembly::search::Search;
use yepiao_flows::voting::balloting::casting::insight::Insight;
use yepiao_flows::voting::balloting::doors::homes::{
    self, Home, HomeReader, HomeState, Mark, NextAction,
};
use yepiao_flows::voting::balloting::doors::ticks::TickStage;
use yepiao_flows::voting::balloting::doors::{flats, photos};
use yepiao_flows::voting::balloting::opening::deliveries::{self, DeliveryMethod, Filter};
use yepiao_flows::voting::convening::polls;
use yepiao_server::http::paths::VoterPath;
use yepiao_server::parse_cursor_key;
use yepiao_server::prelude::*;
use yepiao_server::render::workbook::Cell;
use yepiao_store::voting::visit::PhotoRule;

use crate::list::{
    Column, ListPage, ListQuery, ListRow, Order, accepts_workbook, pad_for_sorting, send_list,
};
use crate::voting::doors::views::{FlatView, HomeView};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "slips", {
        list_homes: Access::poll(Permission::SeeTurnout),
        summarise_homes: Access::poll(Permission::SeeTurnout),
        deliver_to_homes: Access::poll(Permission::DeliverSlips),
        look_up_numbers: Access::poll(Permission::CheckOwners).changing_nothing(),
    });
}

/// Query parameters that select homes.
#[query_params]
pub(super) struct HomesQuery {
    /// Filters by building. Different forms of the name are accepted, such as `3` or `3号楼`.
    building: Option<String>,
    /// Filters by stairwell (单元).
    stair: Option<String>,
    /// Filters by the next action.
    #[param(inline)]
    action: Option<NextAction>,
    /// Only the homes with this mark.
    #[param(inline)]
    mark: Option<Mark>,
}

impl HomesQuery {
    pub(super) fn selection(&self) -> homes::Selection<'_> {
        let place = Filter { building: self.building.as_deref(), stair: self.stair.as_deref() };
        homes::Selection { place, action: self.action, mark: self.mark }
    }
}

struct Row {
    home: Home,
    /// Every row of a spreadsheet has this name, so that it survives copying.
    exported_by: Option<Arc<str>>,
}

const fn list_state(state: HomeState, name: &'static str) -> (&'static str, Text) {
    (name, state.label())
}

impl ListRow for Row {
    const NAME: &'static str = "homes";
    const TITLE: Text = ["各户", "Homes"];
    const STATES: &'static [(&'static str, Text)] = &[
        list_state(HomeState::TookPart, "took_part"),
        list_state(HomeState::SeenAtBox, "seen_at_box"),
        list_state(HomeState::WantsPaper, "wants_paper"),
        list_state(HomeState::HasPaper, "has_paper"),
        list_state(HomeState::InReview, "in_review"),
        list_state(HomeState::Registered, "registered"),
        list_state(HomeState::NeedsCall, "needs_call"),
        list_state(HomeState::PhotoRejected, "photo_rejected"),
        list_state(HomeState::Delivered, "delivered"),
        list_state(HomeState::Waiting, "waiting"),
    ];
    const OPEN: &'static [&'static str] = &[
        "wants_paper",
        "has_paper",
        "in_review",
        "registered",
        "needs_call",
        "photo_rejected",
        "delivered",
        "waiting",
    ];
    const ORDERS: &'static [Order<Self>] = &[Order::Natural("voter")];
    const COLUMNS: &'static [Column<Self>] = &[
        Column(["业主序号", "Voter"], |row| Cell::Number(row.home.household.summary.number)),
        Column(["房号", "Flat"], |row| {
            let flats: Vec<String> =
                row.home.list_flats().take(6).map(ToString::to_string).collect();
            Cell::Text(flats.join("、"))
        }),
        Column(["业主", "Owner"], |row| Cell::text(&row.home.household.summary.name)),
        Column(["情况", "Status"], Self::state_cell),
        Column(["下一步", "Next action"], |row| {
            Cell::from_option(row.home.action(), |action| Cell::Label(action.label()))
        }),
        Column(["在外地", "Lives elsewhere"], |row| {
            Cell::from_option(row.home.has_mark(Mark::Away).then_some(["是", "Yes"]), Cell::Label)
        }),
        Column(["导出人", "Exported by"], |row| {
            Cell::from_option(row.exported_by.as_deref(), Cell::text)
        }),
    ];
    const FILTERS: &'static [&'static str] = &["building", "stair", "action", "mark"];

    fn key(&self) -> Vec<String> {
        vec![pad_for_sorting(self.home.household.summary.number)]
    }

    fn state(&self) -> &str {
        self.home.state().as_str()
    }

    fn matches(&self, search: &Search) -> bool {
        self.home.list_flats().any(|unit| search.is_unit(unit))
            || search.is_name(&self.home.household.summary.name)
    }
}

/// What the list of homes shows to this caller.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum ParticipationShown {
    Shown,
    /// The poll's owners were promised that staff would not see it. Ticks are still shown.
    NotAnnounced,
    /// The caller is a candidate, faces recall or works for the property company.
    Conflict,
    /// The caller is a teller or canvasser who is not appointed for this poll.
    NotAppointed,
}

/// A stairwell (单元).
#[response]
struct HomesStair {
    building: String,
    stair: String,
}

/// The counts of the homes that the caller may see, and what a phone needs to work offline.
#[response]
struct HomesSummary {
    /// The server time, which a phone uses to correct its own clock.
    now: Rfc3339,
    participation: ParticipationShown,
    /// Whether the poll is on paper only. Visits then cannot record a delivery.
    paper_only: bool,
    photo_rule: PhotoRule,
    /// Ticks can be changed only at the stage `entering`.
    tick_stage: TickStage,
    /// The number of homes in each `state`.
    states: BTreeMap<&'static str, usize>,
    /// The number of homes with each `mark`.
    marks: BTreeMap<&'static str, usize>,
    stairs: Vec<HomesStair>,
    /// The numbers of the voters whose next action is `print_paper`.
    to_print: Vec<i64>,
    /// The number of homes that could not be reached, and are not in a public notice yet.
    unreachable: usize,
    /// The flats of owners who have several.
    shared_flats: Vec<FlatView>,
    /// The numbers of those owners who have taken part or were seen at a box.
    #[schema(value_type = Vec<i64>)]
    shared_done: BTreeSet<i64>,
}

/// The delivery of several homes' slips.
#[request]
struct NewDeliveries {
    /// The voters' numbers.
    #[schema(min_items = 1, max_items = 200)]
    voters: Vec<i64>,
    how: DeliveryMethod,
    /// The account that delivered the slips. Defaults to the caller.
    #[schema(max_length = 64)]
    by: Option<AccountId>,
}

/// The deliveries that were recorded.
#[response]
struct RecordedDeliveries {
    /// The ids with which each can be taken back.
    deliveries: Vec<String>,
}

/// The numbers that came with the roll. There may be none.
#[response]
struct NumbersToCall {
    #[schema(value_type = Vec<String>)]
    phones: Vec<Zeroizing<String>>,
}

/// List the homes, each with its state and next action.
///
/// There is one row for each voter, and it never shows a choice. Use `state=open` for the homes
/// that have neither taken part nor been seen at a box. Canvassers get only their own buildings, and
/// no spreadsheet.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/homes")]
#[responds(200, "A page, in the order of the roll", ListPage<HomeView>)]
fn list_homes(
    call: StaffCall,
    path: PathParams<PollPath>,
    params: QueryParams<HomesQuery>,
    query: QueryParams<ListQuery<Row>>,
) -> PendingAnswer {
    let is_export = accepts_workbook(&call);
    let to_view = |row: Row| HomeView::from(row.home);
    send_list(call, query.into_inner(), to_view, move |ctx, access, list| {
        let poll = polls::load(ctx, access, &path.poll)?;
        let exporter = is_export.then(|| homes::name_exporter(ctx, access)).transpose()?;
        let exported_by = exporter.map(Arc::from);

        let reader = HomeReader::new(ctx, access, &poll)?;
        let total = reader.find_total(ctx, params.selection())?;
        list.read_with_total(ctx, access, total, |ctx, _, [after], limit| {
            let homes =
                reader.page(ctx, params.selection(), parse_cursor_key(&after, 0)?, limit)?;
            Ok(homes
                .into_iter()
                .map(|home| Row { home, exported_by: exported_by.clone() })
                .collect())
        })
    })
}

/// Count the homes in each state.
///
/// Canvassers get only their own buildings.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/homes/summary")]
#[responds(200, "The counts", HomesSummary)]
fn summarise_homes(call: StaffCall) -> PendingAnswer {
    call.query_with_poll(move |ctx, access, poll| {
        let summary = HomeReader::new(ctx, access, &poll)?.summarise(ctx)?;
        let shared_flats = flats::list_shared(ctx, access, &poll)?;

        let participation = match summary.insight {
            Insight::Nothing => ParticipationShown::Conflict,
            Insight::Unappointed => ParticipationShown::NotAppointed,
            insight if insight.sees_participation(&poll) => ParticipationShown::Shown,
            _ => ParticipationShown::NotAnnounced,
        };
        let stairs = summary.stairs.into_iter();
        let view = HomesSummary {
            now: to_rfc3339(ctx.now),
            participation,
            paper_only: poll.is_paper_only(),
            photo_rule: photos::read_rule(ctx, &poll)?,
            tick_stage: summary.tick_stage,
            states: summary
                .by_state
                .iter()
                .map(|(state, count)| (state.as_str(), *count))
                .collect(),
            marks: summary.by_mark.iter().map(|(mark, count)| (mark.as_str(), *count)).collect(),
            stairs: stairs.map(|(building, stair)| HomesStair { building, stair }).collect(),
            to_print: summary.to_print,
            unreachable: summary.unreachable,
            shared_flats: shared_flats.iter().map(FlatView::from).collect(),
            shared_done: summary.done_with_several,
        };
        reply::json(200, &view)
    })
}

/// Record the delivery of several homes' slips.
///
/// Homes without an undelivered printed slip are skipped. Neither the caller nor the person who
/// delivered the slips can approve these owners afterwards.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/homes/deliveries")]
#[responds(201, "Recorded", RecordedDeliveries)]
fn deliver_to_homes(call: StaffCall, body: Body<NewDeliveries>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let NewDeliveries { voters, how, by } = body.read()?;
        let rows = deliveries::record_for_voters(ctx, access, &poll, &voters, how, by)?;
        let deliveries = rows.into_iter().map(|row| row.id.into()).collect();
        reply::json(201, &RecordedDeliveries { deliveries })
    })
}

/// Get the phone numbers of a home whose next action is `call`.
///
/// The access is recorded in the audit log.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/homes/{number}/call")]
#[responds(200, "The numbers", NumbersToCall)]
async fn look_up_numbers(call: StaffCall, path: PathParams<VoterPath>) -> Answer {
    let response = call.write_value_with_poll(move |ctx, access, poll| {
        let phones = homes::look_up_numbers(ctx, access, &poll, path.number)?;
        reply::json(200, &NumbersToCall { phones })
    });
    Ok(reply::send(response.await?))
}
