//! The routes that only `yepiao tour` has. They serve its pages, and are not in the OpenAPI
//! document.
//!
//! | Route | Purpose |
//! |---|---|
//! | `GET /api/tour` | Reports how far the visitor has come. |
//! | `POST /api/tour/roll` | Reads a spreadsheet. Only this computer may send one. |
//! | `GET /api/tour/roll` | Describes that spreadsheet, until the visitor has chosen a flat. |
//! | `POST /api/tour/orders` | Starts a job, which runs until the report's `is_busy` is false. |

use actix_web::http::Method;
use actix_web::{HttpResponse, web};
use yepiao_assembly::roll_import::MAX_FILE;
use yepiao_server::http::problem::requested_language;
use yepiao_server::prelude::*;
use yepiao_server::state::guide::{Guide, Order};

pub(crate) fn routes(router: &mut Router) {
    router.add_undocumented(Method::GET, "/api/tour", get_report);
    router.add_undocumented(Method::POST, "/api/tour/roll", upload_roll);
    router.add_undocumented(Method::GET, "/api/tour/roll", get_roll);
    router.add_undocumented(Method::POST, "/api/tour/orders", create_order);
}

fn find_guide(call: &Call) -> Result<Arc<dyn Guide>, Problem> {
    call.service().guide().cloned().ok_or_else(|| call.problem(Code::NotFound.into()))
}

async fn get_report(call: Call) -> Answer {
    let guide = find_guide(&call)?;
    let source = call.source();

    let report = call.query_anonymous_value(move |ctx| Ok(guide.report(ctx, &source)?)).await?;
    call.to_response(reply::json(200, &report))
}

async fn upload_roll(call: Call, payload: web::Payload) -> Answer {
    let guide = find_guide(&call)?;
    let source = call.source();
    let file = call.receive_file(payload, MAX_FILE).await?;

    match call.run_computation(move || guide.upload(&source, &file)).await? {
        Ok(()) => Ok(reply::send(reply::no_content())),
        Err(messages) => {
            let problem = call.problem(Code::TourRollUnusable.into());
            Err(problem.with_detail(messages))
        }
    }
}

async fn get_roll(call: Call) -> Answer {
    let description = find_guide(&call)?.describe_upload(&call.source());
    let description = description.ok_or_else(|| call.problem(Code::NotFound.into()))?;

    call.to_response(reply::json(200, &description))
}

async fn create_order(call: Call, body: Body<Order>) -> Answer {
    let order = call.read_body(&body)?;
    let lang = requested_language(call.header("accept-language"));

    find_guide(&call)?.order(order, lang);
    Ok(HttpResponse::Accepted().finish())
}
