//! SMS and disk usage, and the limits on both.

use yepiao_assembly::search::Search;
use yepiao_flows::accounts::access::Caller;
use yepiao_flows::base::budgets::LimitName;
use yepiao_flows::base::fields;
use yepiao_flows::owners::sms_budget::Share;
use yepiao_flows::upkeep::usage::{self, CommunityUsage, Month, ServiceUse, ShareUse};
use yepiao_server::prelude::*;
use yepiao_server::render::workbook::Cell;

use crate::list::{
    Column, ListPage, ListQuery, ListRow, Order, accepts_workbook, pad_for_sorting,
    send_impersonal_list,
};

/// The key of a spreadsheet's last row.
const TOTAL_KEY: &str = "total";

/// The month whose messages are counted.
#[query_params]
struct MonthQuery {
    /// A month in China Standard Time, such as `2027-03`. The default is the current month.
    #[param(pattern = "^[0-9]{4}-[0-9]{2}$")]
    month: Option<String>,
}

/// Resource usage for the whole service.
#[response]
struct ServiceUsage {
    /// The month, such as `2027-03`.
    month: String,
    /// The number of messages that the provider accepted in the month, including petition messages
    /// and messages not tied to a community.
    sent_in_month: i64,
    /// Today's message counts by quota category. More categories may be added later.
    today: Vec<ShareUsage>,
    /// The daily limit of the service.
    sms_per_day: i64,
    /// The default daily SMS limit per community.
    sms_per_estate: i64,
    /// The default storage quota per community, in MiB.
    estate_mib: i64,
    /// The maximum database size in MiB, if one is set.
    database_mib: Option<i64>,
    /// The limits that an operator has overridden. The others come from the service's
    /// configuration.
    own_limits: Vec<LimitName>,
    /// The free space available to the database. Missing if its disk cannot be measured and
    /// `database_mib` is not set.
    free_bytes: Option<u64>,
    /// The space reserved for voting. Uploads that would use it are refused.
    reserved_bytes: u64,
}

/// Today's message count for one quota category.
#[convert(from = ShareUse)]
#[response]
struct ShareUsage {
    share: Share,
    sent: i64,
    /// The daily limit. Missing if this category is unlimited.
    limit: Option<i64>,
}

/// Resource usage for a community and its rehearsal, excluding petition messages.
#[convert(from = CommunityUsage)]
#[response]
struct CommunityUsageView {
    /// The community's id.
    id: String,
    name: String,
    sent_in_month: i64,
    sent_today: i64,
    /// The community's daily limit.
    sms_per_day: i64,
    /// The size of its files, photos and open imports.
    #[maps_to(storage.used_bytes)]
    stored_bytes: i64,
    #[maps_to(storage.quota_bytes)]
    quota_bytes: i64,
    /// The limits that were set for this community alone.
    own_limits: Vec<LimitName>,
}

/// A new value of a limit.
#[request]
struct LimitInput {
    /// The limit to set. `sms_per_estate` and `estate_mib` can be set for an individual community.
    #[schema(value_type = LimitName)]
    limit: String,
    /// The community's id, if the limit applies to only one community.
    #[schema(max_length = 100)]
    community: Option<CommunityId>,
    /// The limit, in messages per day or MiB. Omit it to revert to the service-wide limit or the
    /// configured default.
    #[schema(minimum = 1, maximum = 100_000_000)]
    amount: Option<i64>,
}

/// A row of the list of communities. Only the spreadsheet ends with the service's total.
struct UsageRow {
    month: Month,
    sent_in_month: i64,
    /// `None` for the total.
    community: Option<CommunityUsage>,
}

impl UsageRow {
    fn number_cell(&self, number: fn(&CommunityUsage) -> i64) -> Cell {
        Cell::from_option(self.community.as_ref().map(number), Cell::Number)
    }

    fn into_view(self) -> Option<CommunityUsageView> {
        self.community.map(Into::into)
    }
}

impl ListRow for UsageRow {
    const NAME: &'static str = "usage";
    const TITLE: Text = ["各小区的用量", "Usage by community"];
    const ORDERS: &'static [Order<Self>] = &[
        Order::Natural("oldest"),
        Order::Desc("messages", |row| pad_for_sorting(row.sent_in_month)),
        Order::Desc("storage", |row| {
            pad_for_sorting(
                row.community.as_ref().map_or(i64::MAX, |community| community.storage.used_bytes),
            )
        }),
    ];
    const FILTERS: &'static [&'static str] = &["month"];
    const COLUMNS: &'static [Column<Self>] = &[
        Column(["小区", "Community"], |row| match &row.community {
            Some(community) => Cell::text(&community.name),
            None => Cell::Label([
                "整个系统（含联名、登录和报警的短信）",
                "The whole service, including petitions, sign-ins and alerts",
            ]),
        }),
        Column(["月份", "Month"], |row| Cell::Text(row.month.to_string())),
        Column(["短信（条）", "Messages"], |row| Cell::Number(row.sent_in_month)),
        Column(["每天的短信额度", "Daily SMS limit"], |row| {
            row.number_cell(|community| community.sms_per_day)
        }),
        Column(["现有文件（MB）", "Storage used (MiB)"], |row| {
            row.number_cell(|community| community.storage.used_bytes >> 20)
        }),
        Column(["文件额度（MB）", "Storage limit (MiB)"], |row| {
            row.number_cell(|community| community.storage.quota_bytes >> 20)
        }),
    ];

    fn key(&self) -> Vec<String> {
        vec![
            self.community.as_ref().map_or(TOTAL_KEY, |community| community.id.as_str()).to_owned(),
        ]
    }

    /// Always true, because the database query has already applied the search.
    fn matches(&self, _: &Search) -> bool {
        true
    }
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "system", {
        show_usage: Access::operator().read_only(),
        list_community_usage: Access::operator().read_only(),
        set_limit: Access::operator(),
    });
}

/// Get the service's SMS and disk usage and limits.
///
/// Only operators may do this.
#[route(GET, "/api/v1/system/usage")]
#[responds(200, "Usage and limits", ServiceUsage)]
fn show_usage(call: StaffCall<Caller>, query: QueryParams<MonthQuery>) -> PendingAnswer {
    call.query(move |ctx, caller| {
        let month = Month::parse(query.month.as_deref(), ctx.now)?;
        let ServiceUse { sent_in_month, today, limits, own_limits, room } =
            usage::load_service_usage(ctx, caller, month)?;

        let view = ServiceUsage {
            month: month.to_string(),
            sent_in_month,
            today: today.into_iter().map(ShareUsage::from).collect(),
            sms_per_day: limits.sms_per_day,
            sms_per_estate: limits.sms_per_estate,
            estate_mib: limits.estate_mib,
            database_mib: limits.database_mib,
            own_limits,
            free_bytes: room.free_bytes,
            reserved_bytes: room.reserved_bytes,
        };
        reply::json(200, &view)
    })
}

/// List each community's SMS and storage usage.
///
/// Only operators may do this. `q` searches the community's name and address. Petition messages are
/// excluded, but the spreadsheet has a row with the service's total. With the default options, the
/// response time does not depend on the number of communities. Sorting in another order or
/// requesting a count loads all communities.
#[route(GET, "/api/v1/system/usage/communities")]
#[operation_id = "list_estate_usage"]
#[responds(200, "A page of communities", ListPage<CommunityUsageView>)]
fn list_community_usage(
    call: StaffCall<Caller>,
    options: QueryParams<MonthQuery>,
    query: QueryParams<ListQuery<UsageRow>>,
) -> PendingAnswer {
    let has_total = accepts_workbook(&call);
    send_impersonal_list(
        call,
        query.into_inner(),
        UsageRow::into_view,
        move |ctx, caller, reader| {
            let month = Month::parse(options.month.as_deref(), ctx.now)?;
            let community_count = usize::try_from(usage::count_communities(ctx)?).ok();

            reader.read_rows_with_total(ctx, community_count, |ctx, [after], limit| {
                if after == TOTAL_KEY {
                    return Ok(Vec::new());
                }

                let search_text = reader.search_text();
                let communities =
                    usage::list_community_usage(ctx, caller, month, search_text, &after, limit)?;
                let to_row = |community: CommunityUsage| UsageRow {
                    month,
                    sent_in_month: community.sent_in_month,
                    community: Some(community),
                };
                let mut rows: Vec<UsageRow> = communities.into_iter().map(to_row).collect();

                if has_total && i64::try_from(rows.len()).is_ok_and(|count| count < limit) {
                    rows.push(UsageRow {
                        month,
                        sent_in_month: usage::load_service_usage(ctx, caller, month)?.sent_in_month,
                        community: None,
                    });
                }
                Ok(rows)
            })
        },
    )
}

/// Set a limit on SMS or files.
///
/// The limit applies immediately on all instances, and overrides the option of the same name. Only
/// operators may do this.
#[route(POST, "/api/v1/system/limits")]
#[responds(204, "Set")]
fn set_limit(call: StaffCall<Caller>, body: Body<LimitInput>) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, caller| {
        let LimitInput { limit, community, amount } = body.read()?;
        let limit = fields::parse_enum("limit", &limit)?;
        usage::set_limit(ctx, caller, community.as_ref(), limit, amount)?;
        Ok(reply::no_content())
    })
}
