//! Derives an operation's parameters and JSON body from its handler's arguments.

use actix_web::web::{Path, Payload, Query};
use utoipa::openapi::RefOr;
use utoipa::openapi::path::{Operation, Parameter, ParameterIn};
use utoipa::{IntoParams, ToSchema};

use super::endpoint::{RequestBody, Schemas, reference};
use crate::http::body::Body;
use crate::http::call::{Call, StaffCall};
use crate::http::paths::{OfficePath, PollPath};

/// What a handler's arguments say about its operation.
#[derive(Default)]
pub struct Inputs {
    parameters: Vec<Parameter>,
    body: Option<RequestBody>,
}

impl Inputs {
    /// Adds them to an operation, in front of its declared headers.
    pub(crate) fn add_to(&self, path: &str, operation: &mut Operation, schemas: &mut Schemas) {
        // The access check reads these itself, so most handlers do not ask for them.
        let mut parameters = PollPath::into_params(|| Some(ParameterIn::Path));
        parameters.extend(OfficePath::into_params(|| Some(ParameterIn::Path)));
        parameters.retain(|shared| {
            path.contains(&format!("{{{}}}", shared.name))
                && self.parameters.iter().all(|own| own.name != shared.name)
        });
        parameters.extend(self.parameters.iter().cloned());

        if !parameters.is_empty() {
            let all = operation.parameters.get_or_insert_default();
            all.splice(..0, parameters.into_iter().map(RefOr::T));
        }
        if let Some(body) = self.body {
            operation.request_body = Some(body.describe(schemas).build().into());
        }
    }
}

/// A handler's argument, or the tuple of all of them.
pub trait Argument {
    fn describe(_: &mut Inputs) {}
}

impl Argument for Call {}
impl<G> Argument for StaffCall<G> {}
/// An upload declares its own media types.
impl Argument for Payload {}

impl<T: IntoParams> Argument for Path<T> {
    fn describe(inputs: &mut Inputs) {
        inputs.parameters.extend(T::into_params(|| Some(ParameterIn::Path)));
    }
}

impl<T: IntoParams> Argument for Query<T> {
    fn describe(inputs: &mut Inputs) {
        inputs.parameters.extend(T::into_params(|| Some(ParameterIn::Query)));
    }
}

impl<T: ToSchema, const MAX: usize> Argument for Body<T, MAX> {
    fn describe(inputs: &mut Inputs) {
        inputs.body = Some(RequestBody::Json(reference::<T>));
    }
}

macro_rules! describe_tuple {
    ($($argument:ident),+) => {
        impl<$($argument: Argument),+> Argument for ($($argument,)+) {
            fn describe(inputs: &mut Inputs) {
                $($argument::describe(inputs);)+
            }
        }
    };
}

describe_tuple!(A);
describe_tuple!(A, B);
describe_tuple!(A, B, C);
describe_tuple!(A, B, C, D);
describe_tuple!(A, B, C, D, E);
