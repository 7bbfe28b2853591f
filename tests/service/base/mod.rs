//! Tests that apply to all routes: access, privacy, lists, pages and the OpenAPI document.

mod beside_voting;
mod cors;
mod crowds;
mod deadlocks;
mod document;
mod frame;
mod lists;
mod pages;
mod privacy;
mod privacy_roll;
mod privacy_timeline;
mod proxies;
mod races;
mod registering_at_once;
mod request_errors;
mod routes;
mod routing;
mod security;
mod site;
mod uploads;
