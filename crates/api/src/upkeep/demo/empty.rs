//! The routes that only `yepiao demo --empty` has. They are not in the OpenAPI document.
//!
//! `GET /api/demo/codes/{phone}` returns the newest code sent to that phone in the last ten
//! minutes. If there is none, it waits up to a minute.
//!
//! `POST /api/demo/skip` advances a poll to the stage in `to`: `nominating`, `reviewed`, `open` or
//! `published`. If a step fails, it returns 409 with the reason. It invents the choices on any
//! uncounted paper ballots, but does not act for trustees whom the caller appointed. Skipping ahead
//! makes staff sessions expire.
//!
//! With `"neighbours": true`, other owners are nominated until there is one more nominee than there
//! are seats, and everyone who has not voted chooses the first answers.

use std::time::{Duration, Instant};

use actix_web::HttpResponse;
use actix_web::http::{Method, header};
use actix_web::rt::time::sleep;
use yepiao_flows::owners::codes::CODE_TTL;
use yepiao_server::prelude::*;
use yepiao_server::state::shortcut::{Shortcut, SkipError, SkipRequest};

/// How long a request waits for a code, or for the demo to start.
const TIMEOUT: Duration = Duration::from_secs(60);
const POLLING_INTERVAL: Duration = Duration::from_millis(50);

pub(crate) fn routes(router: &mut Router, shortcut: Arc<dyn Shortcut>) {
    router.add_undocumented(Method::GET, "/", redirect_to_reference);
    router.add_undocumented(Method::GET, "/api/demo/codes/{phone}", wait_for_code);
    let skip_handler =
        move |call: Call, body: Body<SkipRequest>| skip(call, body, shortcut.clone());
    router.add_undocumented(Method::POST, "/api/demo/skip", skip_handler);
}

/// Redirects to the API reference, because the front page offers a tour that this demo does not
/// have.
async fn redirect_to_reference(_: Call) -> Answer {
    Ok(HttpResponse::Found().insert_header((header::LOCATION, "/api/docs")).finish())
}

/// Stands in for an owner's phone. It waits, so that a script can pipe the code into the command
/// that is about to request it.
async fn wait_for_code(call: Call) -> Answer {
    let service = call.service();
    let phone = call.path_param("phone").unwrap_or_default();
    let since = service.now() - CODE_TTL;

    let started = Instant::now();
    while started.elapsed() < TIMEOUT {
        let code = service.sms().outbox().and_then(|outbox| outbox.latest_code(phone, since));
        if let Some(code) = code {
            return Ok(HttpResponse::Ok().content_type("text/plain").body(format!("{code}\n")));
        }
        sleep(POLLING_INTERVAL).await;
    }
    Err(call.problem(Code::NotFound.into()))
}

/// Whether the demo is still starting. The port opens before the staff accounts exist, because they
/// are created through the API.
pub(super) fn is_starting(call: &Call) -> bool {
    call.service().shortcut().is_some_and(|shortcut| !shortcut.is_ready())
}

pub(super) async fn wait_until_ready(call: &Call) -> Result<(), Problem> {
    let started = Instant::now();
    while is_starting(call) {
        if started.elapsed() >= TIMEOUT {
            return Err(call.problem(Code::Busy.into()));
        }
        sleep(POLLING_INTERVAL).await;
    }
    Ok(())
}

async fn skip(call: Call, body: Body<SkipRequest>, shortcut: Arc<dyn Shortcut>) -> Answer {
    let request = call.read_body(&body)?;
    wait_until_ready(&call).await?;

    match call.wait_for(move || shortcut.skip(&request)).await? {
        Ok(report) => Ok(HttpResponse::Ok().json(report)),
        Err(SkipError(reason)) => {
            let messages = [reason.clone(), reason];
            let problem = call.problem(Code::DemoSkipFailed.into());
            Err(problem.with_detail(messages))
        }
    }
}
