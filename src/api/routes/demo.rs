//! The people of the demo, and signing in as any of them with one click. Exists only in the demo, where nothing is secret, so it is not
//! in the OpenAPI document.

use actix_web::http::Method;
use serde::{Deserialize, Serialize};

use super::super::body::Body;
use super::super::call::{Answer, Call, PendingAnswer};
use super::super::reply;
use super::super::router::Router;
use super::sessions;
use crate::flows::{sign_in, staff};

pub(super) fn routes(router: &mut Router) {
    router.add_undocumented(Method::GET, "/api/demo/people", list_people);
    router.add_undocumented(Method::POST, "/api/demo/sessions", create_session);
}

/// Somebody with a role.
#[derive(Serialize)]
struct DemoPerson {
    login: String,
    name: String,
    role: String,
}

/// Names an account.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct DemoSignIn {
    login: String,
}

fn list_people(call: Call) -> PendingAnswer {
    call.query_public(|work| {
        let person = |(login, name, role)| DemoPerson { login, name, role };
        let people: Vec<DemoPerson> = staff::of_the_demo(work)?.into_iter().map(person).collect();
        reply::json(200, &people)
    })
}

async fn create_session(call: Call, body: Body<DemoSignIn>) -> Answer {
    let DemoSignIn { login } = body.read().map_err(|failure| call.problem(failure))?;
    let issued = call.change_public_value(move |work| Ok(sign_in::into_demo(work, &login)?)).await?;
    sessions::opened(&call, issued)
}
