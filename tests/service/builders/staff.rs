//! Removes colleagues and resets their passwords.

use serde_json::json;

use super::Open;
use crate::support::server::{Answer, PASSWORD, Person, Server, secret};

pub(crate) fn remove(
    open: &Open<'_>,
    chair: &Person<'_>,
    colleague: &Person<'_>,
    role: &str,
) -> Answer {
    let staff = format!("/api/v1/communities/{}/staff", open.poll.community);
    let path = format!("{staff}/{}/roles/{role}", colleague.id);
    chair.request("DELETE", &path).header("If-Match", "\"1\"").send()
}

pub(crate) fn request_reset(
    open: &Open<'_>,
    superior: &Person<'_>,
    colleague: &Person<'_>,
) -> Answer {
    let path = format!("/api/v1/communities/{}/staff/{}/reset", open.poll.community, colleague.id);
    superior.request("POST", &path).send()
}

pub(crate) fn reset_password<'s>(
    open: &Open<'s>,
    superior: &Person<'_>,
    colleague: &Person<'_>,
) -> Person<'s> {
    take_over(open.server, &open.poll.community, superior, colleague)
}

/// Resets a colleague's password and signs in to their account.
#[track_caller]
pub(crate) fn take_over<'s>(
    server: &'s Server,
    community: &str,
    superior: &Person<'_>,
    colleague: &Person<'_>,
) -> Person<'s> {
    let path = format!("/api/v1/communities/{community}/staff/{}/reset", colleague.id);
    let reset = superior.request("POST", &path).send().ok(201);
    let body = json!({ "secret": secret(reset["link"].as_str().unwrap()), "password": PASSWORD });
    server.post("/api/v1/invitations/reset", &body).ok(204);
    server.sign_in(&colleague.login, PASSWORD)
}
