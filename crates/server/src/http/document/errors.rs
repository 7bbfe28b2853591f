//! Describes the error responses. Every operation refers to the common ones that can apply to it,
//! and the operations of an election also list their own codes.

use std::collections::BTreeMap;

use utoipa::openapi::header::HeaderBuilder;
use utoipa::openapi::path::{Operation, ParameterIn};
use utoipa::openapi::security::SecurityRequirement;
use utoipa::openapi::{
    Components, ContentBuilder, Ref, RefOr, Required, Response, ResponseBuilder,
};

use super::examples::Examples;
use super::{error_codes, find_parameter, operation_id, parameters};
use crate::http::problem_hints::find_hint;
use crate::http::problem_types::{MESSAGES, Message};

/// The name of the response for every status that an operation does not list.
pub(super) const OTHER_ERROR: &str = "OtherError";

/// A response in `components/responses`.
struct CommonError {
    status: u16,
    name: &'static str,
    description: &'static str,
    applies_to: fn(&Operation) -> bool,
}

const COMMON_ERRORS: [CommonError; 10] = [
    CommonError {
        status: 400,
        name: "BadRequest",
        description: "The body (`bad_body`), query (`bad_page`) or idempotency key \
                      (`bad_idempotency_key`) does not match its schema.",
        applies_to: takes_input,
    },
    CommonError {
        status: 401,
        name: "Unauthorized",
        description: "The credential is missing, wrong or expired. For staff, the code is \
                      `not_signed_in`, `session_ended`, `token_expired` or `token_revoked`.",
        applies_to: |operation| {
            let is_credential =
                |requirement: &SecurityRequirement| *requirement != SecurityRequirement::default();
            operation
                .security
                .as_ref()
                .is_none_or(|requirements| requirements.iter().any(is_credential))
        },
    },
    CommonError {
        status: 403,
        name: "Forbidden",
        description: "You may not do this, usually because of your role (`forbidden`) or because \
                      your API token is read-only (`token_read_only`) or limited (`token_limited`).",
        applies_to: |operation| operation.security.is_none(),
    },
    CommonError {
        status: 404,
        name: "NotFound",
        description: "The resource does not exist, or you may not know about it (`not_found`).",
        applies_to: |operation| has_parameter_in(operation, &ParameterIn::Path),
    },
    CommonError {
        status: 412,
        name: "PreconditionFailed",
        description: "`If-Match` is not the resource's current ETag (`stale`).",
        applies_to: |operation| find_parameter(operation, "If-Match").is_some(),
    },
    CommonError {
        status: 413,
        name: "ContentTooLarge",
        description: "The body is too large (`too_large`).",
        applies_to: |operation| operation.request_body.is_some(),
    },
    CommonError {
        status: 415,
        name: "UnsupportedMediaType",
        description: "The body is not of a type that this operation accepts. If it should be \
                      JSON, the code is `not_json`.",
        applies_to: |operation| operation.request_body.is_some(),
    },
    CommonError {
        status: 422,
        name: "UnprocessableContent",
        description: "A value is not allowed (`field_invalid`), or the idempotency key was used \
                      for a different request (`idempotency_key_reused`).",
        applies_to: takes_input,
    },
    CommonError {
        status: 428,
        name: "PreconditionRequired",
        description: "`If-Match` is missing (`version_required`).",
        applies_to: requires_version,
    },
    CommonError {
        status: 429,
        name: "TooManyRequests",
        description: "You reached a rate limit (`too_many_requests`). Wait for `Retry-After`.",
        applies_to: |_| true,
    },
];

/// The status and description of each common error.
pub(super) fn list_common() -> impl Iterator<Item = (u16, &'static str)> {
    COMMON_ERRORS.iter().map(|error| (error.status, error.description))
}

fn has_parameter_in(operation: &Operation, location: &ParameterIn) -> bool {
    parameters(operation).any(|parameter| parameter.parameter_in == *location)
}

fn takes_input(operation: &Operation) -> bool {
    operation.request_body.is_some()
        || has_parameter_in(operation, &ParameterIn::Query)
        || find_parameter(operation, "Idempotency-Key").is_some()
}

fn requires_version(operation: &Operation) -> bool {
    find_parameter(operation, "If-Match").is_some_and(|header| header.required == Required::True)
}

fn problem_response(description: &str, example: Option<serde_json::Value>) -> RefOr<Response> {
    let content =
        ContentBuilder::new().schema(Some(Ref::from_schema_name("Problem"))).example(example);
    let request_id =
        HeaderBuilder::new().description(Some("The request's ID in the service's log"));

    ResponseBuilder::new()
        .description(description)
        .content("application/problem+json", content.build())
        .header("Yepiao-Request", request_id.build())
        .into()
}

/// Adds the responses that operations refer to.
pub(super) fn add_common_responses(components: &mut Components, examples: &Examples) {
    for error in &COMMON_ERRORS {
        let response = problem_response(error.description, examples.problem(error.status));
        components.responses.insert(error.name.to_owned(), response);
    }

    let description = "Another error, such as 409 if the resource's state does not allow the \
                       request, or 503 if the service is busy. See [all error codes](/problems).";
    components.responses.insert(OTHER_ERROR.to_owned(), problem_response(description, None));
}

/// Adds an operation's error responses. Its parameters and credentials must be complete.
pub(super) fn declare(operation: &mut Operation) -> Result<(), String> {
    let mut lines_by_status = describe_own_errors(operation_id(operation))?;
    let mut responses: BTreeMap<String, RefOr<Response>> = BTreeMap::new();

    for error in COMMON_ERRORS.iter().filter(|error| (error.applies_to)(operation)) {
        if let Some(lines) = lines_by_status.get_mut(&error.status) {
            lines.insert(0, format!("- {}", error.description));
        } else {
            responses.insert(error.status.to_string(), Ref::from_response_name(error.name).into());
        }
    }
    for (status, lines) in lines_by_status {
        responses.insert(status.to_string(), problem_response(&lines.join("\n"), None));
    }
    responses.insert("default".to_owned(), Ref::from_response_name(OTHER_ERROR).into());

    operation.responses.responses.extend(responses);
    Ok(())
}

/// A Markdown list item for each of the operation's own error codes, by status.
fn describe_own_errors(id: &str) -> Result<BTreeMap<u16, Vec<String>>, String> {
    let mut lines_by_status: BTreeMap<u16, Vec<String>> = BTreeMap::new();
    for code in error_codes::find(id).unwrap_or_default() {
        let Message { status, title: [_, title], sample_detail } = MESSAGES
            .get(code)
            .and_then(|messages| messages.first())
            .ok_or_else(|| format!("{id} lists the error code {code}, which does not exist"))?;

        let link = format!("[`{code}`](/problems/{code})");
        let mut line = match sample_detail {
            Some([_, detail]) => format!("- {link}, for example: {detail}"),
            None => format!("- {link}: {title}"),
        };
        if let Some([_, hint]) = find_hint(code) {
            line = format!("{}. {hint}", line.trim_end_matches('.'));
        }
        lines_by_status.entry(*status).or_default().push(line);
    }
    Ok(lines_by_status)
}
