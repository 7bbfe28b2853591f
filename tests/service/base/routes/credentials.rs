//! Checks that each route without a staff session needs exactly the credential that it declares.

use serde_json::{Value, json};

use super::table::{Route, code};
use super::world::World;

/// What an operation's description says about authentication.
#[derive(Clone, Copy)]
pub(super) enum Credential {
    StaffSession,
    /// Another security scheme is required.
    Scheme,
    /// The description names a field of the body.
    InBody,
    NotRequired,
}

impl Credential {
    pub(super) fn declared_by(operation: &Value) -> Self {
        let description = operation["description"].as_str().unwrap_or_default();
        match operation["security"].as_array() {
            None => Self::StaffSession,
            Some(alternatives) if !alternatives.contains(&json!({})) => Self::Scheme,
            Some(_) if description.contains("**Authentication:**") => Self::InBody,
            Some(_) => Self::NotRequired,
        }
    }
}

/// Calls a route with the table's body, and with a credential only if it declares one. Returns
/// what is wrong with the response or the declaration.
pub(super) fn call_as_declared(world: &World<'_>, route: &Route) -> Result<(), String> {
    let known = route.known;
    let body = route.body(world);
    let send_without_credential = || {
        let request = world.server.request(known.method, &world.path(known.path));
        route.complete(request, &body).send()
    };
    let send_with_credential = || {
        route
            .complete(
                super::table::request(world, super::table::allowed(world, known), known),
                &body,
            )
            .send()
    };

    let answer = match route.credential {
        Credential::StaffSession => send_with_credential(),
        Credential::InBody | Credential::NotRequired => send_without_credential(),
        Credential::Scheme => {
            let refused = send_without_credential();
            if !(400..500).contains(&refused.status) {
                return Err(format!("answers {:?} without its credential", code(&refused)));
            }
            send_with_credential()
        }
    };

    if answer.status != known.status {
        return Err(format!("expected {}, got {}: {}", known.status, answer.status, answer.text));
    }
    if answer.status == 401 && matches!(route.credential, Credential::NotRequired) {
        return Err(format!("declares no credential, but answers {:?}", code(&answer)));
    }
    Ok(())
}
