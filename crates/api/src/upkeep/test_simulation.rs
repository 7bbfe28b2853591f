//! Sets the clock and runs the jobs that are due. Exists only under `serve --test-simulation`, so
//! it is not in the OpenAPI document.

use actix_web::HttpResponse;
use actix_web::http::Method;
use serde_json::json;
use yepiao_server::background::on_demand;
use yepiao_server::prelude::*;
use yepiao_server::state::clock::parse_time_field;

pub(crate) fn routes(router: &mut Router) {
    router.add_undocumented(Method::POST, "/api/test-simulation", step);
}

/// How to move the clock before the jobs run.
#[request]
pub(crate) struct StepBody {
    /// The new time, which may be in the past. By default the clock stays where it is.
    now: Option<String>,
    /// Whether the time really passed while the service ran, so that it sees no jump.
    elapsed: Option<bool>,
}

async fn step(call: Call, body: Body<StepBody>) -> Answer {
    let body = call.read_body(&body)?;

    let service = call.shared_service();
    let run = move || move_clock(&service, &body).map(|()| on_demand::run_due_jobs(&service));
    let failures = call.wait_for(run).await?.map_err(|error| call.problem(error.into()))?;

    Ok(HttpResponse::Ok().json(json!({ "failures": failures })))
}

fn move_clock(service: &Service, body: &StepBody) -> Result<(), Error> {
    let Some(now) = &body.now else { return Ok(()) };
    let now = parse_time_field("now", now)?;

    if body.elapsed == Some(true) {
        on_demand::pass_time(service, now)
    } else {
        on_demand::set_clock(service, now)
    }
}
