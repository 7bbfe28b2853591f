//! Builds a handler's arguments from a request.
//!
//! actix's extractors are futures, which it combines in a new state machine for each handler. Only
//! a JSON body has to be waited for, so the router receives it first, and then builds the
//! arguments without a future.

use actix_web::web::{Bytes, Path, Payload, Query};
use actix_web::{FromRequest, HttpRequest, dev};
use serde::de::DeserializeOwned;

use crate::http::body::{Body, receive_body};
use crate::http::call::Call;
use crate::http::problem::Code;

/// A request, and the outcome of receiving its JSON body.
pub struct Incoming {
    request: HttpRequest,
    payload: dev::Payload,
    body: Result<Bytes, Code>,
}

impl Incoming {
    pub(super) async fn receive(
        request: HttpRequest,
        mut payload: dev::Payload,
        body_limit: Option<usize>,
    ) -> actix_web::Result<Self> {
        let body = match body_limit {
            Some(limit) => receive_body(&request, &mut payload, limit).await?,
            // Never read, because the handler takes no `Body`.
            None => Err(Code::Internal),
        };
        Ok(Self { request, payload, body })
    }
}

/// A handler's argument, or the tuple of all of them.
pub trait Extract: Sized {
    /// The most bytes of JSON to receive. `None` leaves the body unread.
    fn body_limit() -> Option<usize> {
        None
    }

    fn take(incoming: &mut Incoming) -> actix_web::Result<Self>;
}

impl<T, const MAX: usize> Extract for Body<T, MAX> {
    fn body_limit() -> Option<usize> {
        Some(MAX)
    }

    fn take(incoming: &mut Incoming) -> actix_web::Result<Self> {
        Ok(Self::new(incoming.body.clone()))
    }
}

/// Wraps those of actix's extractors that are ready at once.
macro_rules! extract_ready {
    ($($argument:ident $(<$parameter:ident>)?),+) => {$(
        impl $(<$parameter: DeserializeOwned>)? Extract for $argument $(<$parameter>)? {
            fn take(incoming: &mut Incoming) -> actix_web::Result<Self> {
                Self::from_request(&incoming.request, &mut incoming.payload).into_inner()
            }
        }
    )+};
}

extract_ready!(Call, HttpRequest, Payload, Path<T>, Query<T>);

macro_rules! extract_tuple {
    ($($argument:ident),+) => {
        impl<$($argument: Extract),+> Extract for ($($argument,)+) {
            fn body_limit() -> Option<usize> {
                None$(.or($argument::body_limit()))+
            }

            fn take(incoming: &mut Incoming) -> actix_web::Result<Self> {
                Ok(($($argument::take(incoming)?,)+))
            }
        }
    };
}

extract_tuple!(A);
extract_tuple!(A, B);
extract_tuple!(A, B, C);
extract_tuple!(A, B, C, D);
extract_tuple!(A, B, C, D, E);
