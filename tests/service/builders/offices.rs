//! Subdistrict offices and their staff.

use serde_json::{Value, json};

use crate::support::server::{PASSWORD, Person, Server, secret};

pub(crate) fn text(value: &Value) -> String {
    value.as_str().unwrap().to_owned()
}

/// Returns the id of a new office.
pub(crate) fn create(
    operator: &Person<'_>,
    kind: &str,
    name: &str,
    district: Option<&str>,
) -> String {
    text(
        &operator
            .post("/api/v1/offices", &json!({ "kind": kind, "name": name, "district": district }))
            .ok(201)["id"],
    )
}

/// Invites someone to an office's staff and returns the invitation's secret.
pub(crate) fn invite(operator: &Person<'_>, office: &str) -> String {
    secret(&text(
        &operator.post(&format!("/api/v1/offices/{office}/invitations"), &json!({})).ok(201)["link"],
    ))
}

pub(crate) fn assign(operator: &Person<'_>, community: &str, office: &str) {
    operator
        .request("PUT", &format!("/api/v1/communities/{community}/office"))
        .json(&json!({ "office": office }))
        .send()
        .ok(204);
}

/// The path of an office's overview, and the login of a staff member who can read it.
pub(crate) struct Office {
    pub(crate) overview: String,
    pub(crate) login: String,
}

/// Assigns a community to a new subdistrict office with one staff member.
pub(crate) fn supervise(server: &Server, community: &str) -> Office {
    // The first account in every test is the operator's.
    let operator = server.sign_in("person-0", PASSWORD);
    let office = create(&operator, "street", "湖滨街道", None);
    assign(&operator, community, &office);

    Office {
        overview: format!("/api/v1/offices/{office}/overview"),
        login: server.accept_invitation(&invite(&operator, &office)).login,
    }
}

pub(crate) fn read_first_row(server: &Server, office: &Office) -> Value {
    server.sign_in(&office.login, PASSWORD).get(&office.overview).ok(200)["items"][0].take()
}
