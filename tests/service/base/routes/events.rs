//! The routes of the event feed and its webhooks.

use std::sync::LazyLock;

use super::table::Who::Roles;
use super::table::{RouteCase, none, route};
use crate::prelude::*;
use crate::support::webhook_receiver::Receiver;

const WEBHOOKS: &str = "/api/v1/communities/{community}/webhooks";
const OPERATOR: &[&str] = &["operator"];

/// Later routes cause events, which must not be posted to anybody else.
static RECEIVER: LazyLock<Receiver> = LazyLock::new(|| Receiver::new([]));

pub(super) const TABLE: &[RouteCase] = &[
    route(
        "GET",
        "/api/v1/communities/{community}/events",
        Roles(&["chair", "member", "supervisor", "operator"]),
        none,
        200,
    ),
    route("POST", WEBHOOKS, Roles(OPERATOR), |_| json!({ "url": RECEIVER.url() }), 201),
    route("GET", WEBHOOKS, Roles(OPERATOR), none, 200),
    route(
        "POST",
        "/api/v1/communities/{community}/webhooks/{webhook}/retry",
        Roles(OPERATOR),
        none,
        404,
    ),
    route(
        "DELETE",
        "/api/v1/communities/{community}/webhooks/{webhook}",
        Roles(OPERATOR),
        none,
        404,
    ),
];
