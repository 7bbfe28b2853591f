//! Collects routes, and adds them to the server and to the OpenAPI document.
//!
//! Handlers are boxed here, so that actix's service types are compiled once. actix's `#[get]` would
//! compile them for each route.

use std::any::Any;
use std::cell::OnceCell;
use std::future::Future;
use std::pin::Pin;
use std::rc::Rc;

use actix_web::dev::Payload;
use actix_web::http::Method;
use actix_web::{FromRequest, Handler, HttpRequest, HttpResponse, Resource, guard, web};
use utoipa::openapi::{HttpMethod, OpenApi, Paths, RefOr, Schema};
use utoipa_actix_web::OpenApiFactory;

use crate::http::access::{Access, Declaration, Declares, Policy};
use crate::http::call::Answer;
use crate::http::document::{self, Argument, Inputs};
use crate::http::range;

/// Adds handlers to a [`Router`], with the method and path of their `#[utoipa::path]`. Each needs a
/// declaration of [who may call it](crate::http::access). The tag is for those that name none.
#[macro_export]
macro_rules! add_routes {
    ($router:expr, $tag:literal, { $($handler:ident: $declaration:expr),+ $(,)? }) => {
        // For a function `name`, utoipa generates a type `__path_name` with its description.
        pastey::paste! { $($router.add(&[<__path_ $handler>], $tag, $declaration, $handler);)+ }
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

type BoxedHandler = Rc<
    dyn Fn(HttpRequest, Payload) -> Pin<Box<dyn Future<Output = actix_web::Result<HttpResponse>>>>,
>;

struct Route {
    method: Method,
    path: String,
    handler: BoxedHandler,
    /// `None` if the OpenAPI document does not describe the route.
    description: Option<RouteDescription>,
}

/// A route's part of the OpenAPI document, and its declaration.
#[derive(Clone)]
struct RouteDescription {
    factory: &'static dyn OpenApiFactory,
    default_tag: &'static str,
    describe_arguments: fn(&mut Inputs),
    declaration: Rc<dyn Declaration>,
    /// Computed on first use, because it takes the route's whole description to find it.
    operation_id: OnceCell<Option<String>>,
}

impl RouteDescription {
    /// Returns the route's operations, and adds the schemas that they refer to.
    fn describe(&self, schemas: &mut Vec<(String, RefOr<Schema>)>) -> Paths {
        let mut inputs = Inputs::default();
        (self.describe_arguments)(&mut inputs);

        let mut paths = self.factory.paths();
        for (path, item) in &mut paths.paths {
            for (_, slot) in document::operation_slots(item) {
                let Some(operation) = slot else { continue };
                operation.tags.get_or_insert_with(|| vec![self.default_tag.to_owned()]);
                inputs.add_to(path, operation);
                range::describe_partial_response(operation);
            }
        }
        document::describe_access(&mut paths, self.declaration.find_policy());

        schemas.extend(inputs.into_schemas());
        self.factory.schemas(schemas);
        paths
    }

    fn build_operation_id(&self, method: &Method) -> Option<String> {
        let mut item = self.describe(&mut Vec::new()).paths.into_values().next()?;
        let slots = document::operation_slots(&mut item);
        let (_, operation) = slots.into_iter().find(|(slot_method, _)| slot_method == method)?;

        document::qualify_operation_id(operation.as_ref()?)
    }
}

/// The operation ID of the route that handles a request. `None` if the route is undocumented.
pub(super) fn find_operation_id(request: &HttpRequest) -> Option<&str> {
    let route = request.app_data::<RouteDescription>()?;

    route.operation_id.get_or_init(|| route.build_operation_id(request.method())).as_deref()
}

/// Returns the policy of the route that handles a request. `None` if it is not a staff route.
pub(super) fn find_policy(request: &HttpRequest) -> Option<Policy> {
    request.app_data::<RouteDescription>()?.declaration.find_policy()
}

/// Returns the declaration of the staff route that handles a request.
pub(super) fn find_access<G: 'static>(request: &HttpRequest) -> Option<Access<G>> {
    let declaration: &dyn Any = request.app_data::<RouteDescription>()?.declaration.as_ref();
    declaration.downcast_ref().copied()
}

/// A list of routes. Those below [`SCOPE_PREFIXES`] are tried first. Within each group, routes keep
/// their insertion order.
#[derive(Default)]
pub struct Router {
    routes: Vec<Route>,
    descriptions: Vec<RouteDescription>,
}

impl Router {
    /// Adds a route that appears in the OpenAPI document. Called by [`add_routes`].
    pub fn add<D, Args>(
        &mut self,
        factory: &'static D,
        default_tag: &'static str,
        declaration: impl Declares<Args>,
        handler: impl Handler<Args, Output = Answer>,
    ) where
        D: utoipa::Path + OpenApiFactory,
        Args: FromRequest + Argument + 'static,
    {
        let description = RouteDescription {
            factory,
            default_tag,
            describe_arguments: Args::describe,
            declaration: Rc::new(declaration),
            operation_id: OnceCell::new(),
        };
        self.add_methods(description, &D::methods(), &D::path(), &box_handler(handler));
    }

    /// Adds a route that the OpenAPI document does not describe.
    pub fn add_undocumented<Args>(
        &mut self,
        method: Method,
        path: &str,
        handler: impl Handler<Args, Output = Answer>,
    ) where
        Args: FromRequest + 'static,
    {
        self.routes.push(Route {
            method,
            path: path.to_owned(),
            handler: box_handler(handler),
            description: None,
        });
    }

    fn add_methods(
        &mut self,
        description: RouteDescription,
        methods: &[HttpMethod],
        path: &str,
        handler: &BoxedHandler,
    ) {
        let route = |method| Route {
            method: convert_method(method),
            path: path.to_owned(),
            handler: handler.clone(),
            description: Some(description.clone()),
        };
        self.routes.extend(methods.iter().map(route));
        self.descriptions.push(description);
    }

    /// Adds the paths and schemas of the routes to `document` and returns it.
    pub fn add_to_openapi(&self, mut document: OpenApi) -> OpenApi {
        let mut schemas = Vec::new();
        for description in &self.descriptions {
            document.paths.merge(description.describe(&mut schemas));
        }
        document.components.get_or_insert_default().schemas.extend(schemas);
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
            handler(request, payload.into_inner())
        })
    }
}

fn box_handler<Args: FromRequest + 'static>(
    handler: impl Handler<Args, Output = Answer>,
) -> BoxedHandler {
    Rc::new(move |request, mut payload| {
        let handler = handler.clone();
        Box::pin(async move {
            let arguments = Args::from_request(&request, &mut payload).await.map_err(Into::into)?;
            Ok(handler.call(arguments).await?)
        })
    })
}

const fn convert_method(method: &HttpMethod) -> Method {
    match method {
        HttpMethod::Get => Method::GET,
        HttpMethod::Post => Method::POST,
        HttpMethod::Put => Method::PUT,
        HttpMethod::Delete => Method::DELETE,
        HttpMethod::Options => Method::OPTIONS,
        HttpMethod::Head => Method::HEAD,
        HttpMethod::Patch => Method::PATCH,
        HttpMethod::Trace => Method::TRACE,
    }
}
