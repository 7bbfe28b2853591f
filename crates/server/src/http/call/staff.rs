//! A request to a staff route. Each of its transactions begins with the route's access check.

use std::ops::Deref;

use actix_web::web::Bytes;
use yepiao_flows::accounts::access::Caller;

use crate::http::access::{Access, Target};
use crate::http::call::transactions::CallerFlow;
use crate::http::call::{PendingAnswer, ReplyOrRefusal};
use crate::http::extract::{Extract, Incoming};
use crate::http::router;
use crate::prelude::*;
use crate::state::workers::AnyValue;

pub(super) type GuardedFlow<G, T> = Box<dyn Fn(&mut Context<'_>, &G) -> Result<T> + Send>;

/// A [`Call`] whose work receives `G`, the proof that the caller passed the route's [`Access`].
///
/// The check needs a transaction, so a handler that answers without one must call
/// [`Self::check_access`] first.
pub struct StaffCall<G = CommunityAccess> {
    call: Call,
    access: Access<G>,
    pub(super) target: Target,
}

impl<G: 'static> Extract for StaffCall<G> {
    fn take(incoming: &mut Incoming) -> actix_web::Result<Self> {
        let (call, target) = <(Call, PathParams<Target>)>::take(incoming)?;
        let access = router::find_access(&call.request);
        let access = access.ok_or_else(|| Problem::new(&call.request, Code::Internal))?;
        Ok(Self { call, access, target: target.into_inner() })
    }
}

impl<G> Deref for StaffCall<G> {
    type Target = Call;

    fn deref(&self) -> &Call {
        &self.call
    }
}

impl Call {
    /// Treats the caller of a public route as staff, for routes that accept either.
    pub(crate) fn as_staff(&self) -> StaffCall<Caller> {
        StaffCall { call: self.clone(), access: Access::account(), target: Target::default() }
    }
}

impl<G: 'static> StaffCall<G> {
    /// Runs a query.
    pub fn query<F>(self, job: F) -> PendingAnswer
    where
        F: Fn(&mut Context<'_>, &G) -> Result<Reply> + Send + 'static,
    {
        let job = self.guard(Box::new(job));
        self.call.query_signed_in_and_respond(job)
    }

    /// Runs a write. `body` is the request's body, or `NO_BODY`. With an `Idempotency-Key` the reply
    /// is stored, and sent again if the same request is repeated.
    pub fn write<F>(self, body: Bytes, job: F) -> PendingAnswer
    where
        F: Fn(&mut Context<'_>, &G) -> Result<Reply> + Send + 'static,
    {
        self.write_or_refuse(body, move |ctx, access| job(ctx, access).map(Ok))
    }

    /// Like [`Self::write`], but commits even if the request is rejected, for example to count a
    /// failed attempt to enter a code.
    pub fn write_or_refuse<F>(self, body: Bytes, job: F) -> PendingAnswer
    where
        F: Fn(&mut Context<'_>, &G) -> Result<ReplyOrRefusal> + Send + 'static,
    {
        let job = self.guard(Box::new(job));
        self.call.write_and_respond(body, job)
    }

    /// Runs a write, rolls it back, and returns the reply.
    pub fn dry_run<F>(self, job: F) -> PendingAnswer
    where
        F: Fn(&mut Context<'_>, &G) -> Result<Reply> + Send + 'static,
    {
        let job = self.guard(Box::new(job));
        self.call.dry_run_and_respond(job)
    }

    /// Like [`Self::write`], but returns the stored or new reply to the handler instead of sending
    /// it.
    pub async fn write_reply<F>(&self, body: Bytes, job: F) -> Result<Reply, Problem>
    where
        F: Fn(&mut Context<'_>, &G) -> Result<Reply> + Send + 'static,
    {
        let job = self.guard(Box::new(move |ctx, access| job(ctx, access).map(Ok)));
        self.run_write(body, job).await
    }

    /// Runs a write and returns a value, for handlers with several steps.
    pub async fn write_value<T, F>(&self, job: F) -> Result<T, Problem>
    where
        T: Send + 'static,
        F: Fn(&mut Context<'_>, &G) -> Result<T> + Send + 'static,
    {
        self.unbox(self.run_signed_in(true, self.guard_value(job)).await?)
    }

    /// Like [`Self::write_value`], for a witness who confirms a voter's identity. See
    /// [`Call::write_for_voter`].
    pub async fn write_as_witness<T, F>(&self, job: F) -> Result<T, Problem>
    where
        T: Send + 'static,
        F: Fn(&mut Context<'_>, &G) -> Result<T> + Send + 'static,
    {
        let check_access = self.guard(Box::new(|_, _| Ok(())));
        let identify: CallerFlow<String> = Box::new(move |ctx, caller| {
            check_access(ctx, caller)?;
            Ok(caller.account.to_string())
        });

        let identify = self.authenticate(true, identify).await?;
        let job = self.authenticate(true, self.guard_value(job)).await?;
        self.unbox(self.write_in_lane(identify, job).await?)
    }

    /// Runs a query and returns a value, for handlers whose further work should not hold a database
    /// connection.
    pub async fn query_value<T, F>(&self, job: F) -> Result<T, Problem>
    where
        T: Send + 'static,
        F: Fn(&mut Context<'_>, &G) -> Result<T> + Send + 'static,
    {
        self.unbox(self.run_signed_in(false, self.guard_value(job)).await?)
    }

    /// Runs only the access check, so that a stranger cannot make the service read a large body.
    pub async fn check_access(&self) -> Result<(), Problem> {
        self.query_value(|_, _| Ok(())).await
    }

    fn guard_value<T: Send + 'static>(
        &self,
        job: impl Fn(&mut Context<'_>, &G) -> Result<T> + Send + 'static,
    ) -> CallerFlow<AnyValue> {
        self.guard::<AnyValue>(Box::new(move |ctx, access| Ok(Box::new(job(ctx, access)?))))
    }

    fn guard<T: 'static>(&self, job: GuardedFlow<G, T>) -> CallerFlow<T> {
        let access = self.access;
        let target = self.target.clone();
        Box::new(move |ctx, caller| {
            let granted = access.admit(ctx, caller, &target)?;
            job(ctx, &granted)
        })
    }
}
