//! Printable sheets of a consultation, and its table as a spreadsheet.

use yepiao_flows::accounts::access;
use yepiao_flows::governance::lists::{self, NamedList, table};
use yepiao_flows::write_error;
use yepiao_server::Callers;
use yepiao_server::prelude::*;
use yepiao_server::render::print::lists::{ListSheets, TableData};
use yepiao_server::render::workbook::XLSX_MEDIA_TYPE;
use yepiao_server::views::lists::ListPath;

/// Path parameters of a sheet of a list.
#[path_params]
struct ListSheetPath {
    /// The community's id.
    community: CommunityId,
    /// The list's id.
    list: NamedListId,
    /// The sheet's name.
    #[param(inline)]
    sheet: ListSheetName,
}

/// A printable sheet: the notice with its QR code, the response form for one household, or the
/// final table.
#[derive(Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum ListSheetName {
    Notice,
    Form,
    Table,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "lists", {
        print_list_sheet: Access::community(Permission::See).described_as(Callers::With(Permission::SeeLines)).except("For the notice and the form", &[Permission::See]),
        export_list_table: Access::community(Permission::SeeLines),
    });
}

fn load_table_and_log_access(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &NamedList,
) -> Result<TableData> {
    let rows = table::load_and_log_access(ctx, access, list)?.rows;
    Ok(TableData::load(ctx, list, rows)?)
}

fn render_sheet(
    ctx: &mut Context<'_>,
    service: &Service,
    access: &CommunityAccess,
    path: &ListSheetPath,
) -> Result<String> {
    let list = lists::lock_for_staff(ctx, access, &path.list)?;
    let sheets = ListSheets::new(ctx, service, &list)?;
    let document = match path.sheet {
        ListSheetName::Notice => sheets.render_notice(),
        ListSheetName::Form => sheets.render_form()?,
        ListSheetName::Table => {
            sheets.render_table(&load_table_and_log_access(ctx, access, &list)?)
        }
    };
    Ok(document.to_html())
}

/// Get a sheet of a published list as a printable page.
///
/// After the list is closed, the `notice` includes the totals. The `form` is available until the
/// list is closed, and the `table` afterwards. The table contains names, so each access to it is
/// recorded in the audit log.
#[route(GET, "/api/v1/communities/{community}/lists/{list}/sheets/{sheet}")]
#[responds(200, "HTML", "text/html")]
async fn print_list_sheet(call: StaffCall, path: PathParams<ListSheetPath>) -> Answer {
    let permission = if matches!(path.sheet, ListSheetName::Table) {
        Permission::SeeLines
    } else {
        Permission::See
    };
    let service = call.shared_service();
    let html_future = call.write_value(move |ctx, staff| {
        let access = access::authorize(ctx, staff.caller(), &path.community, permission)?;
        render_sheet(ctx, &service, &access, &path)
    });
    let html = html_future.await?;
    call.to_response(Ok(reply::page(&html)))
}

/// Download the table of a closed list as `.xlsx`.
///
/// Unlike `table.csv`, it has the remarks that owners wrote beside their answers. The access is
/// recorded in the audit log.
#[route(GET, "/api/v1/communities/{community}/lists/{list}/table.xlsx")]
#[responds(
    200,
    "A spreadsheet",
    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
)]
async fn export_list_table(call: StaffCall, path: PathParams<ListPath>) -> Answer {
    let service = call.shared_service();
    let workbook_future = call.write_value(move |ctx, access| {
        let list = lists::lock_for_staff(ctx, access, &path.list)?;
        let data = load_table_and_log_access(ctx, access, &list)?;
        let remarks = table::load_remarks(ctx, &list)?;
        Ok(ListSheets::new(ctx, &service, &list)?
            .build_workbook(&data, &remarks)
            .map_err(write_error)?)
    });
    Ok(reply::file(XLSX_MEDIA_TYPE, "table.xlsx", &workbook_future.await?))
}
