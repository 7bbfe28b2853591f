//! Collects routes, and adds them to the server and to the OpenAPI document.
//!
//! Handlers are boxed here, so that actix's service types are compiled once. actix's `#[get]` would
//! compile them for each route.

use std::any::Any;
use std::rc::Rc;

use actix_web::http::Method;
use actix_web::{Handler, HttpRequest, Resource, guard, web};
use utoipa::openapi::OpenApi;
use utoipa::openapi::path::Operation;

use crate::http::access::{Access, Declaration, Declares, Policy};
use crate::http::call::{Answer, PendingAnswer};
use crate::http::document::endpoint::{Endpoint, Schemas};
use crate::http::document::{self, Argument, Inputs};
use crate::http::extract::{Extract, Incoming};
use crate::http::range;

/// Adds handlers to a [`Router`], with the method and path of their `#[route]`. Each needs a
/// declaration of [who may call it](crate::http::access). The tag is for those that name none.
#[macro_export]
macro_rules! add_routes {
    ($router:expr, $tag:literal, { $($handler:ident: $declaration:expr),+ $(,)? }) => {
        $($router.add($handler::ENDPOINT, $tag, $declaration, $handler);)+
    };
}

/// actix tries the routes in order, each with a regular expression. To save time, each of these
/// prefixes is matched once for all its routes. The first match wins, so longer prefixes come
/// first. The voters' prefix gets the most requests.
const SCOPE_PREFIXES: [&str; 3] = [
    "/api/v1/public/polls/{poll}",
    "/api/v1/communities/{community}/polls/{poll}",
    "/api/v1/communities/{community}",
];

type StartHandler = dyn Fn(&mut Incoming) -> actix_web::Result<PendingAnswer>;

#[derive(Clone)]
struct BoxedHandler {
    body_limit: Option<usize>,
    start: Rc<StartHandler>,
}

struct Route {
    method: Method,
    path: String,
    handler: BoxedHandler,
    /// `None` if the OpenAPI document does not describe the route.
    description: Option<Rc<RouteDescription>>,
}

/// A route's part of the OpenAPI document, and its declaration.
struct RouteDescription {
    endpoint: Endpoint,
    default_tag: &'static str,
    describe_arguments: fn(&mut Inputs),
    declaration: Box<dyn Declaration>,
}

impl RouteDescription {
    /// Returns the route's operation, and adds the schemas that it refers to.
    fn describe(&self, schemas: &mut Schemas) -> Operation {
        let mut inputs = Inputs::default();
        (self.describe_arguments)(&mut inputs);

        let mut operation = self.endpoint.describe(self.default_tag, schemas);
        inputs.add_to(self.endpoint.path, &mut operation, schemas);
        range::describe_partial_response(&mut operation);
        document::describe_access(&self.endpoint, &mut operation, self.declaration.find_policy());
        operation
    }
}

fn find_description(request: &HttpRequest) -> Option<&RouteDescription> {
    request.app_data::<Rc<RouteDescription>>().map(Rc::as_ref)
}

/// The operation ID of the route that handles a request. `None` if the route is undocumented.
pub(super) fn find_operation_id(request: &HttpRequest) -> Option<String> {
    let route = find_description(request)?;
    Some(route.endpoint.build_operation_id(route.default_tag))
}

/// Returns the policy of the route that handles a request. `None` if it is not a staff route.
pub(super) fn find_policy(request: &HttpRequest) -> Option<Policy> {
    find_description(request)?.declaration.find_policy()
}

/// Returns the declaration of the staff route that handles a request.
pub(super) fn find_access<G: 'static>(request: &HttpRequest) -> Option<Access<G>> {
    let declaration: &dyn Any = find_description(request)?.declaration.as_ref();
    declaration.downcast_ref().copied()
}

/// A list of routes. Those below [`SCOPE_PREFIXES`] are tried first. Within each group, routes keep
/// their insertion order.
#[derive(Default)]
pub struct Router {
    routes: Vec<Route>,
}

impl Router {
    /// Adds a route that appears in the OpenAPI document. Called by [`add_routes`].
    pub fn add<Args: Extract + Argument + 'static>(
        &mut self,
        endpoint: Endpoint,
        default_tag: &'static str,
        declaration: impl Declares<Args>,
        handler: impl Handler<Args, Output = Answer>,
    ) {
        let description = RouteDescription {
            endpoint,
            default_tag,
            describe_arguments: Args::describe,
            declaration: Box::new(declaration),
        };
        self.add_described(description, box_handler(handler));
    }

    /// Adds a route that the OpenAPI document does not describe.
    pub fn add_undocumented<Args: Extract + 'static>(
        &mut self,
        method: Method,
        path: &str,
        handler: impl Handler<Args, Output = Answer>,
    ) {
        self.routes.push(Route {
            method,
            path: path.to_owned(),
            handler: box_handler(handler),
            description: None,
        });
    }

    /// The part of [`Self::add`] that is not generic, so that it is compiled only once.
    fn add_described(&mut self, description: RouteDescription, handler: BoxedHandler) {
        self.routes.push(Route {
            method: description.endpoint.method.clone(),
            path: description.endpoint.path.to_owned(),
            handler,
            description: Some(Rc::new(description)),
        });
    }

    /// Returns a document with the paths of the routes, and collects the schemas that they use.
    pub fn describe(&self, schemas: &mut Schemas) -> OpenApi {
        let mut document = document::base();
        for route in &self.routes {
            let Some(description) = &route.description else { continue };

            let item = document.paths.paths.entry(route.path.clone()).or_default();
            for (method, slot) in document::operation_slots(item) {
                if method == route.method {
                    *slot = Some(description.describe(schemas));
                }
            }
        }

        document
    }

    /// Method and path of each route.
    pub fn endpoints(self) -> Vec<(Method, String)> {
        self.routes.into_iter().map(|route| (route.method, route.path)).collect()
    }

    /// Adds the routes to a server.
    pub fn mount(mut self, config: &mut web::ServiceConfig) {
        for prefix in SCOPE_PREFIXES {
            let scoped_routes = self.routes.extract_if(.., |route| route.path.starts_with(prefix));
            config.service(web::scope(prefix).service(
                scoped_routes.map(|route| route.into_resource(prefix)).collect::<Vec<_>>(),
            ));
        }
        for route in self.routes {
            config.service(route.into_resource(""));
        }
    }
}

impl Route {
    fn into_resource(self, prefix: &str) -> Resource {
        let Self { method, path, handler, description } = self;
        let mut resource =
            web::resource(path.trim_start_matches(prefix)).guard(guard::Method(method));
        if let Some(description) = description {
            resource = resource.app_data(description);
        }

        resource.to(move |request: HttpRequest, payload: web::Payload| {
            let BoxedHandler { body_limit, start } = handler.clone();
            async move {
                let mut incoming =
                    Incoming::receive(request, payload.into_inner(), body_limit).await?;
                let answer = start(&mut incoming)?;
                // Drop this copy of the body, so that the handler can release its permit early.
                drop(incoming);
                actix_web::Result::<_>::Ok(answer.await?)
            }
        })
    }
}

fn box_handler<Args: Extract + 'static>(
    handler: impl Handler<Args, Output = Answer>,
) -> BoxedHandler {
    BoxedHandler {
        body_limit: Args::body_limit(),
        start: Rc::new(move |incoming| Ok(Box::pin(handler.call(Args::take(incoming)?)))),
    }
}

#[cfg(test)]
mod tests {
    use actix_web::HttpResponse;

    use super::*;
    use crate::prelude::{Call, Public, response, route};

    #[response(as = Problem)]
    struct Namesake {
        text: String,
    }

    /// Returns a type whose name is taken.
    #[route(GET, "/api/v1/public/namesake")]
    #[responds(200, "Found", Namesake)]
    async fn show_namesake(_: Call) -> Answer {
        Ok(HttpResponse::Ok().json(Namesake { text: String::new() }))
    }

    #[test]
    fn two_schemas_cannot_share_a_name() {
        let find_error = |router: &Router| {
            let mut schemas = Vec::new();
            document::finish_document(router.describe(&mut schemas), schemas).err()
        };
        let mut router = Router::default();
        assert_eq!(find_error(&router), None);

        add_routes!(router, "tests", { show_namesake: Public });
        let error = find_error(&router).unwrap();
        assert_eq!(error, "two different schemas are called Problem");
    }
}
