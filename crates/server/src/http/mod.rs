//! Requests and replies: routing, sessions, bodies, lists, problems and the OpenAPI document.

pub mod access;
pub mod body;
mod body_errors;
pub mod call;
pub mod cors;
pub mod document;
pub mod download;
pub mod extract;
pub mod handler_error;
pub(crate) mod headers;
pub mod known_routes;
pub(super) mod middleware;
pub mod page;
pub mod password_attempts;
pub mod paths;
pub mod problem;
pub mod problem_hints;
pub mod problem_types;
pub mod query;
pub mod range;
pub mod reply;
mod request_id;
pub mod router;
pub mod session;
pub mod staff_sms;
pub mod stream;
pub mod visitor_cookie;
