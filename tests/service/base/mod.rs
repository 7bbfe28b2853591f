//! Tests that apply to all routes: access, privacy, lists, pages and the OpenAPI document.

pub(crate) mod cors;
pub(crate) mod crowds;
pub(crate) mod deadlocks;
pub(crate) mod document;
pub(crate) mod frame;
pub(crate) mod lists;
pub(crate) mod pages;
pub(crate) mod privacy;
pub(crate) mod privacy_roll;
pub(crate) mod privacy_timeline;
mod proxies;
pub(crate) mod races;
mod request_errors;
pub(crate) mod routes;
pub(crate) mod security;
pub(crate) mod site;
