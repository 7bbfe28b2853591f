//! The API's routes, with one file per resource.
//!
//! Each file's `routes` function calls `add_routes!` to register its handlers with the server and
//! the OpenAPI document. The compiler reports an unregistered handler as dead code. Handlers
//! contain no business logic. They parse the request, call a flow and build the response.
//!
//! These modules do not use each other; shared code is in [`paths`](yepiao_server::http::paths) and
//! [`views`](yepiao_server::views). OpenAPI operation ids are older than the handler names. Do not
//! change them, because clients are generated from them.

mod accounts;
mod governance;
mod list;
mod owners;
mod upkeep;
mod voting;

use std::sync::LazyLock;

use actix_web::dev::{ResourceDef, ServiceRequest};
use actix_web::http::{Method, header};
use actix_web::web::{self, PayloadConfig};
use actix_web::{HttpRequest, HttpResponse, ResponseError as _};
use utoipa::openapi::OpenApi;
use yepiao_server::http::body::DEFAULT_MAX_BYTES;
use yepiao_server::http::known_routes::KnownRoutes;
use yepiao_server::http::problem::{Code, Problem};
use yepiao_server::http::query::{QueryParameters, query_problem};
use yepiao_server::http::{document, problem_types};
use yepiao_server::render::pages;
use yepiao_server::render::pages::GeneratedFile;
use yepiao_server::state::service::Service;
use yepiao_server::{Router, Routes};

/// The routes to pass to [`Service::start`].
pub const ROUTES: Routes = Routes { mount, rewrite: rewrite_head_to_get };

/// Returns all routes of the API. Routes are matched in order, so the voters' routes are registered
/// first.
pub fn build_router() -> Router {
    let mut router = Router::default();
    voting::casting::routes(&mut router);
    upkeep::health::routes(&mut router);
    upkeep::service::routes(&mut router);
    accounts::sessions::routes(&mut router);
    accounts::me::routes(&mut router);
    accounts::second_factor::routes(&mut router);
    accounts::authenticator::routes(&mut router);
    accounts::sign_ins::routes(&mut router);
    accounts::tokens::routes(&mut router);
    upkeep::clock::routes(&mut router);
    upkeep::system::routes(&mut router);
    upkeep::usage::routes(&mut router);
    accounts::holidays::routes(&mut router);
    upkeep::work::routes(&mut router);
    upkeep::tasks::routes(&mut router);
    accounts::invitations::routes(&mut router);
    accounts::communities::routes(&mut router);
    accounts::places::routes(&mut router);
    accounts::offices::routes(&mut router);
    upkeep::overview::routes(&mut router);
    upkeep::retention::routes(&mut router);
    accounts::staff::routes(&mut router);
    accounts::warnings::routes(&mut router);
    governance::terms::routes(&mut router);
    owners::claims::routes(&mut router);
    governance::issues::routes(&mut router);
    owners::pass::routes(&mut router);
    owners::flats::routes(&mut router);
    upkeep::home::routes(&mut router);
    governance::lists::routes(&mut router);
    governance::petitions::routes(&mut router);
    voting::nominations::routes(&mut router);
    accounts::audit::routes(&mut router);
    accounts::events::routes(&mut router);
    accounts::webhooks::routes(&mut router);
    owners::messages::routes(&mut router);
    owners::sms_state::routes(&mut router);
    voting::notices::routes(&mut router);
    governance::board::routes(&mut router);
    governance::take_downs::routes(&mut router);
    voting::polls::routes(&mut router);
    voting::shares::routes(&mut router);
    voting::annexes::routes(&mut router);
    voting::counting::routes(&mut router);
    voting::opening::routes(&mut router);
    voting::doors::routes(&mut router);
    voting::enrolments::routes(&mut router);
    voting::identity_checks::routes(&mut router);
    voting::owner_changes::routes(&mut router);
    voting::paper::routes(&mut router);
    voting::rulings::routes(&mut router);
    voting::mandates::routes(&mut router);
    governance::meetings::routes(&mut router);
    governance::duties::routes(&mut router);
    voting::filing::routes(&mut router);
    owners::rolls::routes(&mut router);
    router
}

/// Builds an OpenAPI document that has only the paths, without schemas and shared parts.
fn describe_routes() -> OpenApi {
    build_router().describe(&mut Vec::new())
}

fn full_document() -> Result<OpenApi, String> {
    let mut schemas = Vec::new();
    let paths = build_router().describe(&mut schemas);
    document::finish_document(paths, schemas)
}

fn election_document() -> Result<serde_json::Value, String> {
    document::keep_one_election(full_document()?)
}

/// Returns the operations of an election as YAML, which is the content of `openapi.yaml`.
pub fn election_openapi() -> Result<String, String> {
    Ok(document::to_readable_yaml(&election_document()?))
}

/// Returns all operations as YAML, which is the content of `all-operations.yaml`.
pub fn openapi() -> Result<String, String> {
    document::to_yaml(&full_document()?)
}

/// The OpenAPI documents. YAML is easier for people to read, but the viewer at `/api/docs` uses
/// JSON, which browsers parse much faster.
static DOCUMENTS: [GeneratedFile; 4] = [
    GeneratedFile::new("/api/openapi.yaml", openapi),
    GeneratedFile::new("/api/openapi.json", || document::to_json(&full_document()?)),
    GeneratedFile::new("/api/election.yaml", election_openapi),
    GeneratedFile::new("/api/election.json", || document::to_json(&election_document()?)),
];

static QUERY_PARAMETERS: LazyLock<QueryParameters> =
    LazyLock::new(|| QueryParameters::new(describe_routes()));

/// Whether a path has its own `HEAD` route. Pages and large files have one, so that `HEAD` does not
/// read their content.
fn has_head_route(path: &str) -> bool {
    let is_page = !["/api/", "/health/", "/metrics", "/.well-known/"]
        .iter()
        .any(|prefix| path.starts_with(prefix));
    is_page
        || voting::counting::HEAD_PATHS.iter().any(|file| ResourceDef::new(*file).is_match(path))
}

/// Turns HEAD into GET for paths without a HEAD route. The server omits the body itself (RFC 9110,
/// 9.3.2).
fn rewrite_head_to_get(mut request: ServiceRequest) -> ServiceRequest {
    if request.method() == Method::HEAD && !has_head_route(request.path()) {
        request.head_mut().method = Method::GET;
        // Range requests are defined only for GET.
        request.headers_mut().remove(header::RANGE);
    }
    request
}

/// Answers requests that match no route.
async fn fallback(request: HttpRequest, service: web::Data<Service>) -> HttpResponse {
    static KNOWN: LazyLock<KnownRoutes> = LazyLock::new(|| KnownRoutes::new(&describe_routes()));

    match KNOWN.refuse_method(&request) {
        Some(problem) => problem.error_response(),
        None => pages::not_found_page(&request, &service)
            .unwrap_or_else(|| KNOWN.refuse_path(&request).error_response()),
    }
}

/// Adds all routes to the server. The route that sets the test clock is added only if the clock is
/// adjustable. The route that lists the test outbox is added only if, in addition, messages are
/// kept in memory.
fn mount(config: &mut web::ServiceConfig, service: &Service) {
    let query_config = web::QueryConfig::default()
        .error_handler(|fault, request| query_problem(request, &fault, &QUERY_PARAMETERS).into());
    let path_config = web::PathConfig::default()
        .error_handler(|_, request| Problem::new(request, Code::NotFound).into());
    config
        .app_data(PayloadConfig::new(DEFAULT_MAX_BYTES))
        .app_data(query_config)
        .app_data(path_config);

    let mut router = build_router();
    problem_types::routes(&mut router);
    if service.clock().is_movable() {
        upkeep::test_clock::routes(&mut router);
    }
    if service.clock().standing().is_some() {
        upkeep::test_simulation::routes(&mut router);
    }
    if service.clock().is_artificial() && service.sms().outbox().is_some() {
        upkeep::test_outbox::routes(&mut router);
    }
    if service.clock().is_demo() {
        upkeep::demo::routes(&mut router, service.tour());
    }
    if let Some(shortcut) = service.shortcut() {
        upkeep::demo::empty::routes(&mut router, shortcut);
    }
    if service.guide().is_some() {
        upkeep::demo::tour::routes(&mut router);
    }

    router.mount(config);
    pages::mount(config);
    for file in DOCUMENTS.iter().chain(&document::SPECIFICATIONS) {
        file.mount(config);
    }
    config.default_service(web::to(fallback));
}
