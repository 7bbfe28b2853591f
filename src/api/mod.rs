//! The REST service, and the only layer that knows HTTP and OpenAPI. A handler parses the request, calls a flow and builds the
//! reply; it decides nothing itself. Only [`server`] uses [`routes`].
//!
//! | module | what it does |
//! |---|---|
//! | [`server`] | starts and stops the service |
//! | [`routes`] | the handlers, by area, with a file or folder for each resource |
//! | [`views`] | JSON types that several routes share |
//! | [`http`] | requests and replies; [`http::call`] handles one request: caller, transaction, errors |
//! | [`state`] | what all requests share: the [`Service`], transactions, caches and limits |
//! | [`background`] | work outside a request: the ballot queue, counting, timers, backups and checks |
//! | [`outside`] | SMS gateways and real-name services |
//! | [`render`] | web pages, printed sheets and pictures |

pub(crate) mod background;
mod http;
mod outside;
mod render;
mod routes;
mod server;
mod state;
mod views;

pub(crate) use background::backups::BackupFolder;
pub(crate) use background::backups::room::describe_lack_of_room;
pub(crate) use outside::gateway::{AlertWebhook, StampAuthority};
pub(crate) use outside::gateway::{Provider, ProviderSettings, SmsFault, SmsFinding, SmsLevel, SmsSender};
pub use outside::gateway::{Sms, SmsTemplates, Way};
pub use outside::identity::check_identity;
pub(crate) use render::pages::offline_pages;
pub(crate) use render::site::Site;
pub use routes::openapi;
pub use server::Running;
pub use state::clock::Time;
pub use state::limits::Rates;
pub use state::service::{Keys, Service, Settings, StartFault};
pub(crate) use state::tour::{Job, JobFailure, SpareSlip, Tour};

// Imports that most handlers need.
use crate::api::http::body::Body;
use crate::api::http::call::{Answer, Call, NO_BODY, PendingAnswer};
use crate::api::http::failure::Failure;
use crate::api::http::page::{Page, PageQuery, PathParams, QueryParams, SearchQuery, parse_cursor_key};
use crate::api::http::paths::{CommunityPath, OfficePath, PollPath, PublicPollPath};
use crate::api::http::problem::Code;
use crate::api::http::router::{Router, add_routes};
pub(crate) use crate::api::state::clock::describe_time;
use crate::api::state::clock::to_rfc3339;

/// The result of a step of a handler.
type Result<T, E = Failure> = std::result::Result<T, E>;
