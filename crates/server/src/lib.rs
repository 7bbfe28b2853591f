//! The REST service, except for its handlers, which are in `yepiao-api`. All HTTP handling
//! is in these two crates.
//!
//! | module | what it does |
//! |---|---|
//! | [`server`] | starts and stops the service |
//! | [`signals`] | tells the demo and the tour when to stop |
//! | [`prelude`] | the imports that most handlers need |
//! | [`views`] | JSON types that several routes share |
//! | [`http`] | requests and replies; [`http::call`] handles one request: caller, transaction, errors |
//! | [`state`] | what all requests share: the [`Service`], transactions, caches and limits |
//! | [`background`] | work outside a request: the ballot queue, counting, timers, backups and checks |
//! | [`outside`] | SMS gateways and real-name services |
//! | [`render`] | web pages, printed sheets and pictures |

// Clippy's configuration can exempt tests from the panic lints, but not from these two.
#![cfg_attr(test, allow(clippy::arithmetic_side_effects, clippy::as_conversions))]

// `#[route]` refers to this crate by its name.
#[cfg(test)]
extern crate self as yepiao_server;

pub mod background;
pub mod http;
pub mod outside;
pub mod prelude;
pub mod render;
mod server;
pub mod signals;
pub mod state;
pub mod views;

pub use background::backups::BackupFolder;
pub use background::backups::room::describe_space_shortage;
pub(crate) use outside::gateway::SmsFinding;
pub use outside::gateway::{
    AlertWebhook, Provider, ProviderSettings, Sms, SmsError, SmsSender, StampAuthority, Way,
};
pub use outside::identity::check_identity;
pub use render::page_files::{BuiltPages, offline_pages};
pub use render::site::Site;
pub use server::{Routes, Running};
pub use state::clock::Time;
pub use state::keys::Keys;
pub use state::limits::Rates;
pub use state::service::Service;
pub use state::service::open::Settings;
pub use state::service::restore::REPLACED_DATA_DAYS;
pub use state::simulation::Simulation;
pub use state::start_fault::StartFault;
pub use state::tour::{Job, JobFailure, SpareSlip, Tour};

// The types in which handlers are written.
pub use crate::http::access::{Access, Callers, Public};
pub use crate::http::body::Body;
pub use crate::http::call::{Answer, Call, NO_BODY, PendingAnswer, StaffCall};
pub use crate::http::handler_error::HandlerError;
pub use crate::http::page::{
    Page, PageQuery, PathParams, QueryParams, SearchQuery, parse_cursor_key,
};
pub use crate::http::paths::{CommunityPath, FlatPath, OfficePath, PollPath, PublicPollPath};
pub use crate::http::problem::Code;
pub use crate::http::router::Router;
pub use crate::state::clock::{Rfc3339, describe_time, to_rfc3339};

/// The result of a step of a handler.
pub type Result<T, E = HandlerError> = std::result::Result<T, E>;
