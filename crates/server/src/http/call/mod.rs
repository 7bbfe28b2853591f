//! Handles one request: identifies the caller, runs the handler's work in a transaction, and
//! converts errors to replies. Every handler uses it.
//!
//! Every route runs its checks in the same order: authentication (401), stored reply for the
//! `Idempotency-Key`, access to the community (404), role (403), version (428, 412) and body (400,
//! 422). This way, callers learn nothing about objects that they cannot access.

mod authentication;
mod memory;
mod passwords;
mod poll;
mod responses;
mod staff;
mod transactions;
mod uploads;
mod voting;

use std::cell::OnceCell;
use std::future::{Ready, ready};
use std::net::IpAddr;
use std::pin::Pin;
use std::rc::Rc;

use actix_web::dev::Payload;
use actix_web::http::Method;
use actix_web::http::header::{self, HeaderMap};
use actix_web::web::{self, Bytes};
use actix_web::{FromRequest, HttpRequest, HttpResponse};
use serde::de::DeserializeOwned;
use yepiao_flows::base::submission_limits::Submitter;
use yepiao_flows::voting::balloting::casting;

pub(crate) use self::memory::ReservationQueue;
pub use self::staff::StaffCall;
use crate::background::ballot_queue::BallotQueue;
pub use crate::http::headers::Conditions;
use crate::http::headers::{cookies, is_cached, original_etag};
use crate::http::middleware;
use crate::prelude::*;
use crate::state::cast_token::CastClaims;
use crate::state::guide::Source;
use crate::state::limits::{Submission, client_network};
use crate::state::workers::{AnyJob, AnyValue, box_job, run_blocking};

pub(super) const MAX_IDEMPOTENCY_KEY_LEN: usize = 100;

/// The `body` argument of [`StaffCall::write`] for requests without a body.
pub const NO_BODY: Bytes = Bytes::new();

/// The result of every handler.
pub type Answer = Result<HttpResponse, Problem>;

/// A boxed future of a handler's result, returned by handlers with a single step.
pub type PendingAnswer = Pin<Box<dyn Future<Output = Answer>>>;

/// A request with the parts that every route needs.
#[derive(Clone)]
pub struct Call {
    service: web::Data<Service>,
    request: HttpRequest,
    reservation: Rc<OnceCell<memory::Reservation>>,
}

impl FromRequest for Call {
    type Error = actix_web::Error;
    type Future = Ready<Result<Self, Self::Error>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        let Some(service) = request.app_data::<web::Data<Service>>() else {
            return ready(Err(Problem::new(request, Code::Internal).into()));
        };

        let service = service.clone();
        ready(Ok(Self { service, request: request.clone(), reservation: Rc::default() }))
    }
}

pub(super) fn read_bearer_token(headers: &HeaderMap) -> Option<&str> {
    let (scheme, token) =
        single_header(headers, header::AUTHORIZATION.as_str())?.split_once(' ')?;

    scheme.eq_ignore_ascii_case("bearer").then(|| token.trim())
}

/// A header's value, if it occurs once and is ASCII.
fn single_header<'h>(headers: &'h HeaderMap, name: &str) -> Option<&'h str> {
    let mut values = headers.get_all(name);
    let value = values.next()?;
    if values.next().is_some() {
        return None;
    }
    value.to_str().ok()
}

fn parse_idempotency_key(headers: &HeaderMap) -> Result<Option<String>, Code> {
    if !headers.contains_key("idempotency-key") {
        return Ok(None);
    }

    let key = single_header(headers, "idempotency-key").ok_or(Code::BadKey)?;
    let is_valid = (1..=MAX_IDEMPOTENCY_KEY_LEN).contains(&key.len())
        && key.bytes().all(|b| b.is_ascii_graphic());
    if is_valid { Ok(Some(key.to_owned())) } else { Err(Code::BadKey) }
}

/// A reply or a refusal. Database changes are committed even for a refusal, for example to count a
/// wrong code. Refusals are not stored under the `Idempotency-Key`, so that the caller can correct
/// the request and use the same key.
pub type ReplyOrRefusal = Result<Reply, Refusal>;

impl Call {
    /// The shared state of the service.
    pub fn service(&self) -> &Service {
        &self.service
    }

    fn bearer_token(&self) -> Option<&str> {
        read_bearer_token(self.request.headers())
    }

    /// The threads that check and log ballots.
    pub fn ballot_queue(&self) -> Result<&BallotQueue> {
        let queue = self.request.app_data::<web::Data<BallotQueue>>();
        Ok(queue.map(web::Data::get_ref).ok_or(Code::Internal)?)
    }

    /// Returns the data needed to cast ballots in a poll that is or was open.
    pub async fn casting_poll(&self, poll: &PollId) -> Result<Arc<casting::CastingPoll>, Problem> {
        let result = match self.ballot_queue() {
            Ok(queue) => queue.get_poll(poll.to_owned()).await,
            Err(failure) => Err(failure),
        };
        result.map_err(|failure| self.problem(failure))
    }

    /// The claims of the request's voting token, if it is valid for this poll.
    pub fn voter_claims(&self, poll: &PollId) -> Option<CastClaims> {
        self.service.tokens().verify_cast_token(poll, self.bearer_token()?, self.service.now())
    }

    /// Returns a handle to the service that can be moved into a transaction closure.
    pub fn shared_service(&self) -> web::Data<Service> {
        self.service.clone()
    }

    /// Returns the version from the `If-Match` header. Fails if the header is missing. The
    /// wildcard `*` is refused too, because it would approve changes that the caller has not seen.
    pub fn if_match_version(&self) -> Result<i64, Code> {
        let headers = self.request.headers();
        if !headers.contains_key(header::IF_MATCH) {
            return Err(Code::NoVersion);
        }

        let value = single_header(headers, header::IF_MATCH.as_str()).unwrap_or("");
        original_etag(value).and_then(|number| number.parse().ok()).ok_or(Code::BadVersion)
    }

    /// Parses a body, for a handler that needs it outside a transaction.
    pub fn read_body<T: DeserializeOwned + ToSchema, const MAX: usize>(
        &self,
        body: &Body<T, MAX>,
    ) -> Result<T, Problem> {
        body.read().map_err(|failure| self.problem(failure))
    }

    /// The request's conditions, for a route on which they are optional.
    pub fn conditions(&self) -> Conditions {
        Conditions::read(self.request.headers())
    }

    /// Whether the caller already has the response with this ETag.
    pub(crate) fn has_cached(&self, etag: &str) -> bool {
        is_cached(self.request.headers(), etag)
    }

    /// Applies the per-IP rate limit for attempts with a password or a secret link.
    pub fn check_attempt_limit(&self) -> Result<(), Problem> {
        let is_allowed =
            self.client_ip().is_none_or(|address| self.service.limits().allow_attempt(address));
        if is_allowed { Ok(()) } else { Err(self.problem(Code::TooMany.into())) }
    }

    /// Counts a submission for the caller's IP address, and classifies the caller as frequent or
    /// occasional.
    pub fn count_submission(&self, kind: Submission) -> Submitter {
        let is_within_limit = self
            .client_ip()
            .is_none_or(|address| self.service.limits().allow_submission(address, kind));
        if is_within_limit { Submitter::Occasional } else { Submitter::Frequent }
    }

    /// The caller's IP address, or for IPv6 its network.
    pub fn client_network(&self) -> Option<IpAddr> {
        self.client_ip().map(client_network)
    }

    pub(crate) fn client_ip(&self) -> Option<IpAddr> {
        middleware::client_address(&self.request, self.service.proxy_count)
    }

    /// Where the request comes from, as the tour judges it.
    pub fn source(&self) -> Source {
        Source::of(&self.request)
    }

    pub fn header(&self, name: &str) -> Option<&str> {
        single_header(self.request.headers(), name)
    }

    /// A path parameter, by its name in the route.
    pub fn path_param(&self, name: &str) -> Option<&str> {
        self.request.match_info().get(name)
    }

    /// The secret of a claim or nomination, from the `Yepiao-Secret` header. A missing header gives
    /// "", which grants no access.
    pub fn secret(&self) -> Zeroizing<String> {
        Zeroizing::new(self.header("yepiao-secret").unwrap_or("").to_owned())
    }

    /// Whether the method is `GET`. Range requests are defined only for this method (RFC 9110,
    /// 14.2).
    pub(crate) fn is_get(&self) -> bool {
        self.request.method() == Method::GET
    }

    /// The name and value of each cookie.
    pub(crate) fn cookies(&self) -> impl Iterator<Item = (&str, &str)> {
        cookies(self.request.headers())
    }

    pub fn cookie(&self, name: &str) -> Option<String> {
        self.cookies().find(|(found, _)| *found == name).map(|(_, value)| value.to_owned())
    }

    /// Runs a computation without a database connection. Concurrency is limited, as a spreadsheet
    /// can need hundreds of megabytes.
    pub async fn run_computation<T, F>(&self, job: F) -> Result<T, Problem>
    where
        T: Send + 'static,
        F: FnOnce() -> T + Send + 'static,
    {
        self.unbox(self.compute(box_job(job)).await?)
    }

    async fn compute(&self, job: AnyJob) -> Result<AnyValue, Problem> {
        if let Some(reservation) = self.reservation.get().cloned() {
            let job = move || {
                let _reservation = reservation;
                job()
            };
            return self.wait_for(job).await;
        }

        let result = self.service.memory_workers.run(job).await;
        result.ok_or_else(|| self.problem(Code::Busy.into()))
    }

    /// Runs a job that blocks on I/O, without holding a database connection.
    pub async fn wait_for<T: Send + 'static>(
        &self,
        job: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, Problem> {
        run_blocking(job).await.ok_or_else(|| self.problem(Code::Busy.into()))
    }
}
