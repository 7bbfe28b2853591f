//! Requests and replies: routing, sessions, bodies, lists, problems and the OpenAPI document.

pub(super) mod body;
pub(super) mod call;
pub(super) mod document;
pub(super) mod download;
pub(super) mod enums;
pub(super) mod failure;
pub(super) mod list;
pub(super) mod middleware;
pub(super) mod page;
pub(super) mod paths;
pub(super) mod problem;
pub(super) mod query;
pub(super) mod range;
pub(super) mod reply;
pub(super) mod router;
pub(super) mod session;
pub(super) mod staff_sms;
pub(super) mod stream;
pub(super) mod tags;
pub(super) mod visitor_cookie;
