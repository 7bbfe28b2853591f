//! Each unit's share (分摊) of the costs proposed in a poll.

use yepiao_flows::owners::rolls;
use yepiao_flows::voting::convening::polls::{self, Poll};
use yepiao_flows::voting::convening::shares::{self, ShareTable};
use yepiao_flows::voting::results::approved_costs;
use yepiao_flows::write_error;
use yepiao_server::prelude::*;
use yepiao_server::render::print::notice_data::render_share_sheet;
use yepiao_server::render::print::shares::build_workbook;
use yepiao_server::render::workbook::XLSX_MEDIA_TYPE;
use yepiao_server::views::rolls::{VotersFilter, VotersQuery};
use yepiao_server::views::shares::Shares;

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "polls", {
        list_public_shares: Public,
        list_shares: Access::community(Permission::SeeRoll).read_only(),
        print_shares: Access::community(Permission::SeeRoll),
        export_shares: Access::community(Permission::SeeRoll),
    });
}

/// Query parameters for splitting the final cost of the work instead of the amount on the ballot.
#[query_params]
#[serde(deny_unknown_fields)]
struct FinalSumQuery {
    /// The final cost in fen, which must not exceed the approved amount. The poll's result must be
    /// final.
    final_sum: Option<u64>,
    /// The zero-based position of the question that the cost belongs to. Defaults to 0.
    item: Option<u16>,
}

fn load_table(
    ctx: &mut Context<'_>,
    poll: &Poll,
    query: &FinalSumQuery,
) -> Result<Arc<ShareTable>, Error> {
    match query.final_sum {
        Some(amount) => {
            approved_costs::split_final_sum(ctx, poll, query.item.unwrap_or(0).into(), amount)
        }
        None => Ok(shares::find_table(ctx, poll)?.ok_or(Refusal::NoShares)?),
    }
}

/// List each unit's estimated share of a poll's costs.
///
/// The list contains no names. It is available from the announcement until the result is final, if
/// the poll has a cost to split.
#[route(GET, "/api/v1/public/polls/{poll}/shares")]
#[tag = "public"]
#[operation_id = "shares"]
#[responds(200, "A page, by building, stairwell and room", Shares, headers("ETag"))]
fn list_public_shares(
    call: Call,
    path: PathParams<PublicPollPath>,
    query: QueryParams<VotersQuery>,
) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let VotersFilter { limit, after_number, unit } = query.parse()?;
        let (poll, community) = polls::load_public(ctx, &path.poll)?;
        let table = shares::find_public_table(ctx, &poll)?.ok_or(Error::NotFound)?;
        if let Some(unit) = &unit {
            polls::check_in_scope(ctx, &poll, unit)?;
        }

        let unit =
            unit.map(|unit| rolls::normalize_address(ctx, &community.id, &unit)).transpose()?;
        let after = usize::try_from(after_number).unwrap_or(usize::MAX);
        let view = Shares::new(&table, unit.as_ref(), after, limit);

        Ok(reply::with_one_minute_cache(reply::without_indexing(reply::json(200, &view)?)))
    })
}

/// List each unit's estimated share of a poll's costs, for staff.
///
/// For a draft poll, the shares are calculated from the latest version of the roll.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/shares")]
#[responds(200, "A page, by building, stairwell and room", Shares)]
fn list_shares(call: StaffCall, page: QueryParams<PageQuery>) -> PendingAnswer {
    call.query_with_poll(move |ctx, _, poll| {
        let (limit, skip) = page.parse_numbered::<usize>(0)?;

        let table = shares::find_table(ctx, &poll)?.ok_or(Refusal::NoShares)?;
        reply::json(200, &Shares::new(&table, None, skip, limit))
    })
}

/// Get the table of shares as a printable page.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/shares/sheet")]
#[responds(200, "HTML", "text/html")]
fn print_shares(call: StaffCall, query: QueryParams<FinalSumQuery>) -> PendingAnswer {
    let service = call.shared_service();
    call.query_with_poll(move |ctx, _, poll| {
        let table = load_table(ctx, &poll, &query)?;
        Ok(reply::page(&render_share_sheet(ctx, &service, &poll, &table)?.to_html()))
    })
}

/// Download the table of shares as `.xlsx`.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/shares/workbook")]
#[responds(
    200,
    "A spreadsheet",
    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
)]
async fn export_shares(call: StaffCall, query: QueryParams<FinalSumQuery>) -> Answer {
    let pending = call.query_value_with_poll(move |ctx, _, poll| {
        let table = load_table(ctx, &poll, &query)?;
        Ok(build_workbook(&table).map_err(write_error)?)
    });
    Ok(reply::file(XLSX_MEDIA_TYPE, "shares.xlsx", &pending.await?))
}
