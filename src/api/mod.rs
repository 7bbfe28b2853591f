//! The REST service, and the only layer that knows HTTP and OpenAPI. A handler parses the request, calls a flow and builds the
//! reply; it decides nothing itself. Only [`server`] uses [`routes`].
//!
//! | module | what it does |
//! |---|---|
//! | [`routes`] | the handlers, one file per resource |
//! | [`paths`](http::paths), [`views`] | path parameters and JSON forms that several routes share |
//! | [`router`](http::router) | adds handlers to the server and to the OpenAPI document |
//! | [`call`](http::call) | handles one request: caller, transaction, errors |
//! | [`list`](http::list) | searches, filters, orders and counts the lists of the staff, and saves them as spreadsheets |
//! | [`problem`](http::problem) | the table of all refusals: status, code, Chinese and English text |
//! | [`service`](state::service), [`server`] | the shared state; starting and stopping |
//! | [`transaction`](state::transaction), [`write_queue`](state::write_queue) | one transaction; the queue of writers |
//! | [`middleware`](http::middleware) | middleware around every request |
//! | [`ballot_queue`](background::ballot_queue) | checks ballots and writes them to the log |
//! | [`counting`](background::counting) | runs the count and caches the files of records |
//! | [`schedule`](background::schedule) | runs timed work, without a request |
//! | [`disk`](background::disk) | monitors free disk space |
//! | [`backups`](background::backups) | the backup folder, and the checkpoints that are saved to it |
//! | [`checks`](background::checks) | what `yepiao doctor` and the page 系统 check |
//! | [`gateway`](outside::gateway), [`identity`](outside::identity) | SMS; real-name services |
//! | [`print`](mod@render::print) | everything that is printed |
//! | [`pages`](render::pages) | the web pages |
//! | [`site`](render::site) | the footer of the pages, and the notice on personal data |
//! | [`tour`](state::tour) | actions that visitors request from the demo's simulated people |

pub(crate) mod background;
mod http;
mod outside;
mod render;
mod routes;
mod server;
mod state;
mod views;

pub(crate) use background::backups::BackupFolder;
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
