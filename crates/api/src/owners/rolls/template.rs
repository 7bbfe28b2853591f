//! The downloadable template for a roll file.

use actix_web::HttpResponse;
use actix_web::http::header;
use yepiao_assembly::roll_import;
use yepiao_flows::ResultExt as _;
use yepiao_flows::accounts::access::Caller;
use yepiao_server::prelude::route;
use yepiao_server::render::workbook::XLSX_MEDIA_TYPE;
use yepiao_server::{Access, Answer, Router, StaffCall, add_routes};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "imports", {
        download_template: Access::account().read_only(),
    });
}

/// Download the template for a roll.
///
/// Returns an `.xlsx` workbook with the columns, their accepted values, and a page that explains
/// them.
#[route(GET, "/api/v1/roll-template")]
#[operation_id = "template"]
#[responds(200, "A workbook", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet")]
async fn download_template(call: StaffCall<Caller>) -> Answer {
    call.query_value(|_, _| Ok(())).await?;
    let workbook = call
        .run_computation(roll_import::template)
        .await?
        .or_internal("the template cannot be written");
    let workbook = workbook.map_err(|fault| call.problem(fault.into()))?;
    Ok(HttpResponse::Ok()
        .content_type(XLSX_MEDIA_TYPE)
        .insert_header((header::CONTENT_DISPOSITION, "attachment; filename=\"roll.xlsx\""))
        .body(workbook))
}
