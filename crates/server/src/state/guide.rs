//! What the service needs from `yepiao tour`. The tour's simulated people are clients of the API, so
//! they cannot bypass any rule.

use std::fmt::Debug;
use std::net::IpAddr;

use actix_web::HttpRequest;
use actix_web::http::header::{HOST, HeaderName, ORIGIN};
use serde_json::Value;
use yepiao_election::language::Language;
use yepiao_flows as flows;

use crate::prelude::*;

/// Where a request comes from.
#[derive(Debug, Clone, Default)]
pub struct Source {
    /// The other end of the socket. Headers cannot change it.
    pub peer: Option<IpAddr>,
    /// The `Host` header.
    pub host: Option<String>,
    /// The `Origin` header.
    pub origin: Option<String>,
}

impl Source {
    pub(crate) fn of(request: &HttpRequest) -> Self {
        let header = |name: HeaderName| {
            let value = request.headers().get(name)?;
            Some(String::from_utf8_lossy(value.as_bytes()).to_ascii_lowercase())
        };

        Self {
            peer: request.peer_addr().map(|peer| peer.ip()),
            host: header(HOST),
            origin: header(ORIGIN),
        }
    }
}

/// What the visitor asks the tour to do.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(tag = "order", rename_all = "snake_case")]
pub enum Order {
    /// Hold the election with the sample roll.
    Sample,
    /// Hold the election with the uploaded roll. `owner` is the visitor's index in its owners.
    Own { owner: usize },
    /// Let the simulated people do whatever comes before the visitor's next step.
    Advance,
    /// Delete everything and start again.
    Restart,
}

/// Leads a visitor through one election.
pub trait Guide: Debug + Send + Sync {
    /// Identifies this run. It changes when the tour starts over.
    fn run_id(&self) -> &str;

    /// Whether the service may handle this request.
    fn admits(&self, source: &Source, method: &str, path: &str) -> bool;

    /// Describes how far the visitor has come.
    fn report(&self, ctx: &mut Context<'_>, source: &Source) -> flows::Result<Value>;

    /// Reads the visitor's spreadsheet. The error says why it cannot be used.
    fn upload(&self, source: &Source, file: &[u8]) -> Result<(), Text<String>>;

    /// Describes the spreadsheet that is waiting for [`Order::Own`], if there is one.
    fn describe_upload(&self, source: &Source) -> Option<Value>;

    /// Queues an order. `lang` is the language of the visitor's page.
    fn order(&self, order: Order, lang: Language);
}
