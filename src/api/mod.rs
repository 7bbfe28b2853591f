//! The REST service, and the only layer that knows HTTP and OpenAPI. A handler parses the request, calls a flow and builds the
//! reply; it decides nothing itself. Only [`server`] uses [`routes`].
//!
//! | module | what it does |
//! |---|---|
//! | [`routes`] | the handlers, one file per resource |
//! | [`paths`], [`views`] | path parameters and JSON forms that several routes share |
//! | [`router`] | adds handlers to the server and to the OpenAPI document |
//! | [`call`] | handles one request: caller, transaction, errors |
//! | [`list`] | searches, filters, orders and counts the lists of the staff, and saves them as spreadsheets |
//! | [`problem`] | the table of all refusals: status, code, Chinese and English text |
//! | [`service`], [`server`] | the shared state; starting and stopping |
//! | [`transaction`], [`write_queue`] | one transaction; the queue of writers |
//! | [`middleware`] | middleware around every request |
//! | [`ballot_queue`] | checks ballots and writes them to the log |
//! | [`counting`] | runs the count and caches the files of records |
//! | [`schedule`] | runs timed work, without a request |
//! | [`disk`] | monitors free disk space |
//! | [`backups`] | the backup folder, and the checkpoints that are saved to it |
//! | [`checks`] | what `yepiao doctor` and the page 系统 check |
//! | [`gateway`], [`identity`] | SMS; real-name services |
//! | [`print`](mod@print) | everything that is printed |
//! | [`pages`] | the web pages |
//! | [`site`] | the footer of the pages, and the notice on personal data |
//! | [`tour`] | actions that visitors request from the demo's simulated people |

mod annex_cache;
mod backups;
mod ballot_queue;
mod body;
mod caches;
mod call;
mod cast_token;
pub(crate) mod checks;
mod clock;
mod counting;
mod disk;
mod document;
mod download;
mod enums;
mod failure;
mod gateway;
mod identity;
mod limits;
mod list;
mod metrics;
mod middleware;
mod open_files;
mod page;
mod pages;
mod paths;
mod picture;
mod print;
mod problem;
mod qr;
mod query;
mod range;
mod reply;
mod router;
mod routes;
mod schedule;
mod server;
mod service;
mod session;
mod share_card;
mod signature;
mod site;
mod stream;
mod tags;
mod token;
mod tour;
mod transaction;
mod uploads;
mod urls;
mod views;
mod write_queue;

pub(crate) use backups::BackupFolder;
pub use clock::Time;
pub(crate) use gateway::{Provider, ProviderSettings, SmsFault, SmsFinding, SmsLevel, SmsSender};
pub use gateway::{Sms, SmsTemplates, Way};
pub use identity::check_identity;
pub use limits::Rates;
pub(crate) use pages::offline_pages;
pub use routes::openapi;
pub use server::Running;
pub use service::{Keys, Service, Settings, StartFault};
pub(crate) use site::Site;
pub(crate) use tour::{Job, JobFailure, SpareSlip, Tour};

// Imports that most handlers need.
use crate::api::body::Body;
use crate::api::call::{Answer, Call, NO_BODY, PendingAnswer};
pub(crate) use crate::api::clock::describe_time;
use crate::api::clock::to_rfc3339;
use crate::api::failure::Failure;
use crate::api::page::{Page, PageQuery, PathParams, QueryParams, SearchQuery, parse_cursor_key};
use crate::api::paths::{CommunityPath, OfficePath, PollPath, PublicPollPath};
use crate::api::problem::Code;
use crate::api::router::{Router, add_routes};

/// The result of a step of a handler.
type Result<T, E = Failure> = std::result::Result<T, E>;
