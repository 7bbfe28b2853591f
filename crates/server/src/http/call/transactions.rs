//! Runs a handler's work in a transaction, with authentication and idempotent replays.

use std::cell::Cell;
use std::convert::Infallible;

use actix_web::web::Bytes;
use yepiao_flows::accounts::access::{self, Caller};
use yepiao_flows::accounts::idempotency::{self, IdempotentRequest};
use yepiao_store::StoreError;

use crate::http::call::{PendingAnswer, ReplyOrRefusal, parse_idempotency_key};
use crate::http::handler_error::HandlerError;
use crate::prelude::*;
use crate::state::lanes::Lane;
use crate::state::transaction;
use crate::state::workers::{AnyValue, run_blocking};

/// The work that a handler runs in a transaction. It is boxed so that the pool, transaction and
/// retry code is not compiled again for each handler.
pub(super) type Flow<T> = Box<dyn Fn(&mut Context<'_>) -> Result<T> + Send>;

/// Like [`Flow`], for a signed-in caller.
pub(super) type CallerFlow<T> = Box<dyn Fn(&mut Context<'_>, &Caller) -> Result<T> + Send>;

/// Also boxes the result, which [`Call::unbox`] takes out again.
pub(super) fn box_flow<T: Send + 'static>(
    job: impl Fn(&mut Context<'_>) -> Result<T> + Send + 'static,
) -> Flow<AnyValue> {
    Box::new(move |ctx| Ok(Box::new(job(ctx)?)))
}

/// The parts of a request by which a repetition is recognised.
struct RequestIdentity {
    key: Result<Option<String>, Code>,
    method: String,
    path: String,
    body: Bytes,
}

impl RequestIdentity {
    fn new(call: &Call, body: Bytes) -> Self {
        Self {
            key: parse_idempotency_key(call.request.headers()),
            method: call.request.method().to_string(),
            path: call.request.path().to_owned(),
            body,
        }
    }

    /// `None` if the request has no `Idempotency-Key`.
    fn to_request(&self, caller: Option<&Caller>) -> Result<Option<IdempotentRequest>, Code> {
        let key = self.key.as_ref().map_err(|code| *code)?;
        let parts = [self.method.as_bytes(), self.path.as_bytes(), &self.body];

        Ok(key.as_ref().map(|key| match caller {
            Some(caller) => IdempotentRequest::new(caller, key, &parts),
            None => IdempotentRequest::for_visitor(key, &parts),
        }))
    }
}

impl Call {
    pub(super) fn query_signed_in_and_respond(self, job: CallerFlow<Reply>) -> PendingAnswer {
        Box::pin(async move { Ok(self.send_conditional(self.run_signed_in(false, job).await?)) })
    }

    /// Runs a read-only query that needs no sign-in.
    pub fn query_anonymous<F>(self, job: F) -> PendingAnswer
    where
        F: Fn(&mut Context<'_>) -> Result<Reply> + Send + 'static,
    {
        self.query_and_respond(Box::new(job))
    }

    fn query_and_respond(self, job: Flow<Reply>) -> PendingAnswer {
        Box::pin(async move { Ok(self.send_conditional(self.run_transaction(false, job).await?)) })
    }

    pub(super) fn write_and_respond(
        self,
        body: Bytes,
        job: CallerFlow<ReplyOrRefusal>,
    ) -> PendingAnswer {
        Box::pin(async move { self.run_write(body, job).await.map(reply::send) })
    }

    pub(super) fn dry_run_and_respond(self, job: CallerFlow<Reply>) -> PendingAnswer {
        let service = self.service.clone();
        Box::pin(async move {
            let job = self.authenticate(true, job).await?;
            self.to_value(run_blocking(move || dry_run(&service, &job)).await).map(reply::send)
        })
    }

    /// Returns the reply that a signed-in write stored for the same request, for handlers
    /// that act outside the database.
    pub async fn find_stored_reply(&self, body: Bytes) -> Result<Option<Reply>, Problem> {
        let identity = RequestIdentity::new(self, body);
        if identity.key.clone().map_err(|code| self.problem(code.into()))?.is_none() {
            return Ok(None);
        }

        let find: CallerFlow<Option<Reply>> = Box::new(move |ctx, caller| {
            let request = identity.to_request(Some(caller))?;
            request.map_or(Ok(None), |request| find_replay(ctx, &request))
        });
        self.run_signed_in(true, find).await
    }

    pub(super) async fn run_write(
        &self,
        body: Bytes,
        job: CallerFlow<ReplyOrRefusal>,
    ) -> Result<Reply, Problem> {
        let identity = RequestIdentity::new(self, body);
        let job: CallerFlow<ReplyOrRefusal> = Box::new(move |ctx, caller| {
            run_idempotent(ctx, identity.to_request(Some(caller))?, |ctx| job(ctx, caller))
        });

        self.run_signed_in(true, job).await?.map_err(|refusal| self.problem(refusal.into()))
    }

    /// Runs a write that needs no sign-in. With an `Idempotency-Key` the reply is stored, and sent
    /// again if the same request is repeated, for example by a phone that lost its connection.
    pub fn write_anonymous<F>(&self, body: Bytes, job: F) -> impl Future<Output = Answer>
    where
        F: Fn(&mut Context<'_>) -> Result<ReplyOrRefusal> + Send + 'static,
    {
        self.write_for_visitor(body, Box::new(job))
    }

    async fn write_for_visitor(&self, body: Bytes, job: Flow<ReplyOrRefusal>) -> Answer {
        let identity = RequestIdentity::new(self, body);
        let job: Flow<ReplyOrRefusal> =
            Box::new(move |ctx| run_idempotent(ctx, identity.to_request(None)?, &job));

        let outcome = self.run_transaction(true, job).await?;
        outcome.map(reply::send).map_err(|refusal| self.problem(refusal.into()))
    }

    /// Runs a write that needs no sign-in and returns a value, for handlers with several steps.
    pub async fn write_anonymous_value<T, F>(&self, job: F) -> Result<T, Problem>
    where
        T: Send + 'static,
        F: Fn(&mut Context<'_>) -> Result<T> + Send + 'static,
    {
        self.unbox(self.run_transaction(true, box_flow(job)).await?)
    }

    /// Runs a query that needs no sign-in and returns a value, for handlers with several steps.
    pub async fn query_anonymous_value<T, F>(&self, job: F) -> Result<T, Problem>
    where
        T: Send + 'static,
        F: Fn(&mut Context<'_>) -> Result<T> + Send + 'static,
    {
        self.unbox(self.run_transaction(false, box_flow(job)).await?)
    }

    pub(super) async fn run_signed_in<T: Send + 'static>(
        &self,
        is_write: bool,
        job: CallerFlow<T>,
    ) -> Result<T, Problem> {
        let job = self.authenticate(is_write, job).await?;
        self.run_transaction(is_write, job).await
    }

    pub(super) async fn run_transaction<T: Send + 'static>(
        &self,
        is_write: bool,
        job: Flow<T>,
    ) -> Result<T, Problem> {
        let service = self.service.clone();
        // The job goes on if the client disconnects.
        let reservation = self.reservation.get().cloned();
        let outcome = run_blocking(move || {
            let result = transaction::run(&service, Lane::Other, is_write, &job);
            // The job may own the import for which the memory is reserved.
            drop(job);
            drop(reservation);
            result
        });

        self.to_value(outcome.await)
    }

    /// Returns a flow that checks the request's credential and then runs `job` for its account.
    pub(super) async fn authenticate<T: 'static>(
        &self,
        is_write: bool,
        job: CallerFlow<T>,
    ) -> Result<Flow<T>, Problem> {
        let credential = self.read_credential(is_write).await?;
        let flow: Flow<T> = Box::new(move |ctx| {
            let caller = access::authenticate(ctx, &credential)?;
            job(ctx, &caller)
        });
        Ok(flow)
    }
}

/// Runs a flow that changes data, then rolls back all of its changes.
fn dry_run(service: &Service, job: &Flow<Reply>) -> Result<Reply> {
    let reply = Cell::new(None);
    // Only an error rolls a transaction back.
    let Err(error) = transaction::write(service, |ctx| -> Result<Infallible> {
        reply.set(Some(job(ctx)?));
        Err(Code::Internal.into())
    });

    reply.into_inner().ok_or(error)
}

fn find_replay(ctx: &mut Context<'_>, request: &IdempotentRequest) -> Result<Option<Reply>> {
    let stored = idempotency::find_reply(ctx, request)?;
    Ok(stored.map(|stored| reply::with_header(stored, "Idempotent-Replayed", "true".into())))
}

/// Runs `job`, or returns the stored reply if the same request was made before.
fn run_idempotent(
    ctx: &mut Context<'_>,
    request: Option<IdempotentRequest>,
    job: impl FnOnce(&mut Context<'_>) -> Result<ReplyOrRefusal>,
) -> Result<ReplyOrRefusal> {
    let Some(request) = &request else { return job(ctx) };
    if let Some(stored) = find_replay(ctx, request)? {
        return Ok(Ok(stored));
    }

    let result = job(ctx);
    match &result {
        Ok(Ok(response)) => idempotency::save(ctx, request, response)?,
        // The database failed, so this transaction cannot be used any more.
        Err(HandlerError::Flow(Error::Internal(_))) => {}
        // Two requests with the same key can run at once. The second may be refused because of the
        // changes made by the first. Report a conflict in that case, so that the transaction is
        // retried and finds the stored reply.
        _ if matches!(idempotency::find_reply(ctx, request), Ok(Some(_))) => {
            return Err(StoreError::Conflict.into());
        }
        _ => {}
    }
    result
}
