//! The OpenAPI document: the descriptions of all routes, and the parts that they have in common.

mod arguments;
mod credentials;
mod election;
pub mod endpoint;
mod error_codes;
mod errors;
mod examples;
mod layout;
mod names;
mod specifications;
mod subset;
mod tags;
mod webhooks;

use actix_web::http::Method;
use serde::Serialize;
use utoipa::OpenApi;
use utoipa::openapi::path::{Operation, Parameter, ParameterBuilder, ParameterIn};
use utoipa::openapi::schema::{ObjectBuilder, Type};
use utoipa::openapi::{
    OpenApi as Document, PathItem, RefOr, Required, SecurityRequirement, Server,
};

pub use self::arguments::{Argument, Inputs};
pub(super) use self::election::includes as is_election_operation;
use self::endpoint::{Endpoint, Schemas, describe_file};
use self::examples::Examples;
pub use self::layout::to_readable_yaml;
pub use self::specifications::SPECIFICATIONS;
pub use self::subset::keep_one_election;
use crate::http::access::Policy;
use crate::http::problem::{FieldProblem, ProblemBody};
use crate::render::workbook::XLSX_MEDIA_TYPE;

#[derive(OpenApi)]
#[openapi(
    info(
        title = "Yepiao 业票",
        description = "Verifiable voting for homeowners' assemblies.\n\nA community (小区) is a \
                       residential development, and a poll is one vote of its owners.\n\nThis is \
                       the full description. To hold an election, start with the much shorter \
                       [election API](/api/docs), which uses the same names.\n\nTimes are RFC \
                       3339 in UTC, IDs are opaque strings, and [errors](/problems) follow RFC \
                       9457. Lists come in pages: send `next` as `cursor` to get the next page. \
                       Send the ETag of an object in If-Match to change it.\n\nMalformed HTTP is \
                       answered without a body, and the connection closes: 400 (a control \
                       character in a header, an invalid request line), 408 (headers that are not \
                       complete within 15 seconds) or 431 (headers above 128 KiB or 96 fields).",
    ),
    components(schemas(ProblemBody, FieldProblem))
)]
struct BaseDocument;

/// The base OpenAPI document, without routes.
pub fn base() -> Document {
    let mut document = BaseDocument::openapi();
    document.info.version = env!("CARGO_PKG_VERSION").to_owned();
    let license = utoipa::openapi::LicenseBuilder::new().name("Apache-2.0");
    document.info.license = Some(license.identifier(Some("Apache-2.0")).build());
    document.info.contact = None;

    // Each installation has its own address, so the URL is relative to the document's.
    document.servers = Some(vec![Server::new("/")]);
    document.webhooks = Some(webhooks::describe());
    tags::set_tags(&mut document);
    document
}

/// Writes a document as YAML that means the same in versions 1.1 and 1.2. utoipa's own writer does
/// not quote `no` or `19:00`, which YAML 1.1 reads as a boolean and a number.
pub fn to_yaml(document: &Document) -> Result<String, String> {
    let options = serde_saphyr::ser_options! { folded_wrap_chars: usize::MAX };
    serde_saphyr::to_string_with_options(document, options).map_err(|error| error.to_string())
}

/// Writes a document as JSON.
pub fn to_json(document: &impl Serialize) -> Result<String, String> {
    serde_json::to_string(document).map_err(|error| error.to_string())
}

/// A path's operation for each method that the API uses.
pub(super) fn operation_slots(item: &mut PathItem) -> [(Method, &mut Option<Operation>); 4] {
    [
        (Method::GET, &mut item.get),
        (Method::PUT, &mut item.put),
        (Method::POST, &mut item.post),
        (Method::DELETE, &mut item.delete),
    ]
}

fn operation_id(operation: &Operation) -> &str {
    operation.operation_id.as_deref().unwrap_or_default()
}

fn first_tag(operation: &Operation) -> &str {
    operation.tags.iter().flatten().next().map_or("", String::as_str)
}

pub(super) fn parameters(operation: &Operation) -> impl Iterator<Item = &Parameter> {
    operation.parameters.iter().flatten().filter_map(|parameter| match parameter {
        RefOr::T(parameter) => Some(parameter),
        RefOr::Ref(_) => None,
    })
}

fn find_parameter<'o>(operation: &'o Operation, name: &str) -> Option<&'o Parameter> {
    parameters(operation).find(|parameter| parameter.name == name)
}

fn append_paragraph(operation: &mut Operation, paragraph: &str) {
    let description = operation.description.get_or_insert_default();
    if !description.is_empty() {
        description.push_str("\n\n");
    }
    description.push_str(paragraph);
}

fn header_param(name: &str, description: &str) -> Parameter {
    let text = ObjectBuilder::new()
        .schema_type(Type::String)
        .min_length(Some(1))
        .max_length(Some(100))
        .pattern(Some("^[!-~]+$"));
    ParameterBuilder::new()
        .name(name)
        .parameter_in(ParameterIn::Header)
        .required(Required::False)
        .description(Some(description))
        .schema(Some(text.build()))
        .build()
}

/// Adds the spreadsheet response to lists that can be exported. Such lists are recognised by their
/// `count` parameter.
fn add_workbook_response(operation: &mut Operation) {
    let has_count = find_parameter(operation, "count").is_some();
    if has_count && let Some(RefOr::T(page)) = operation.responses.responses.get_mut("200") {
        page.description.push_str("; or all matching rows as `.xlsx`, if `Accept` asks for it");
        page.content.insert(XLSX_MEDIA_TYPE.to_owned(), describe_file(XLSX_MEDIA_TYPE).into());
    }
}

/// Adds what a route's declaration says to its description. A public route has no `policy`.
pub(super) fn describe_access(
    endpoint: &Endpoint,
    operation: &mut Operation,
    policy: Option<Policy>,
) {
    match policy {
        Some(policy) => append_paragraph(operation, &policy.describe()),
        None => operation.security = Some(vec![SecurityRequirement::default()]),
    }

    let is_stored = policy.map_or_else(
        || stores_visitors_reply(endpoint.path, operation),
        |policy| !policy.is_dry_run,
    );
    if endpoint.method == Method::POST && is_stored {
        let text = "Repeating the request with the same key within a day returns the same reply and changes nothing.";
        let key = RefOr::T(header_param("Idempotency-Key", text));
        operation.parameters.get_or_insert_default().push(key);
    }
}

fn stores_visitors_reply(path: &str, operation: &Operation) -> bool {
    let has_json_body = match &operation.request_body {
        Some(RefOr::T(body)) => body.content.contains_key("application/json"),
        _ => false,
    };

    // Replies to voters' pages and trustees' programs are not stored, because repeating their
    // requests is harmless. The same ballot gets the same receipt, the same share is counted only
    // once, and a proof of possession works only once. Also, these replies contain tokens and
    // credentials, which should not be stored for a day.
    let is_idempotent = matches!(first_tag(operation), "voting" | "trustees" | "counting");
    path.starts_with("/api/v1/public/") && has_json_body && !is_idempotent
}

/// Adds the routes' schemas, and the parts that all routes have in common.
pub fn finish_document(mut document: Document, schemas: Schemas) -> Result<Document, String> {
    credentials::add_schemes(&mut document);

    let examples = Examples::load()?;
    let components = document.components.get_or_insert_default();
    errors::add_common_responses(components, &examples);
    names::add_schemas(components, schemas)?;
    names::name_composed_variants(components)?;

    for item in document.paths.paths.values_mut() {
        for (_, slot) in operation_slots(item) {
            let Some(operation) = slot else { continue };
            add_workbook_response(operation);
            credentials::declare(operation, components);
            errors::declare(operation)?;
            examples.add_to(operation);
        }
    }
    Ok(document)
}
