//! Removes colleagues and resets their passwords.

use serde_json::json;

use super::open_polls::Open;
use crate::support::server::{Answer, PASSWORD, Person, secret};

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
    let reset = request_reset(open, superior, colleague).ok(201);
    let body = json!({ "secret": secret(reset["link"].as_str().unwrap()), "password": PASSWORD });
    open.server.post("/api/v1/invitations/reset", &body).ok(204);
    open.server.sign_in(&colleague.login, PASSWORD)
}
