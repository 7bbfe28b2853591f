//! What `#[route]` records about a handler, and how that becomes an OpenAPI operation.

use actix_web::http::Method;
use utoipa::openapi::path::{Operation, OperationBuilder, ParameterBuilder, ParameterIn};
use utoipa::openapi::request_body::RequestBodyBuilder;
use utoipa::openapi::schema::{KnownFormat, ObjectBuilder, SchemaFormat, Type};
use utoipa::openapi::{Content, Ref, RefOr, Required, Response, ResponseBuilder, Schema};
use utoipa::{PartialSchema, ToSchema};

/// The named schemas that operations refer to.
pub type Schemas = Vec<(String, RefOr<Schema>)>;

/// Returns a JSON type's schema, and adds those that it refers to.
pub type DescribeJson = fn(&mut Schemas) -> RefOr<Schema>;

pub struct Endpoint {
    pub method: Method,
    pub path: &'static str,
    /// The operation ID without its tag.
    pub name: &'static str,
    pub tag: Option<&'static str>,
    pub doc_comment: &'static str,
    pub headers: &'static [Header],
    /// `None` if there is no body, or if it is one of the handler's arguments.
    pub body: Option<RequestBody>,
    pub responses: &'static [Success],
}

/// A request header.
pub struct Header {
    pub name: &'static str,
    pub description: &'static str,
    pub is_required: bool,
    pub schema: fn() -> RefOr<Schema>,
}

#[derive(Clone, Copy)]
pub enum RequestBody {
    Json(DescribeJson),
    /// A file, with its description.
    Upload(&'static str),
}

/// A successful response. The errors are added to all operations together.
pub struct Success {
    pub status: u16,
    pub description: &'static str,
    pub json: Option<DescribeJson>,
    pub media_types: &'static [&'static str],
    pub headers: &'static [&'static str],
}

/// Describes a type by its name.
pub fn reference<T: ToSchema>(schemas: &mut Schemas) -> RefOr<Schema> {
    schemas.push((T::name().into_owned(), T::schema()));
    T::schemas(schemas);
    Ref::from_schema_name(T::name()).into()
}

/// Describes a type in place.
pub fn inline<T: ToSchema>(schemas: &mut Schemas) -> RefOr<Schema> {
    T::schemas(schemas);
    T::schema()
}

/// Describes a page of a list in place, because the name of a generic type omits its items. The
/// item's schema is registered, so that the page can refer to it.
pub fn page<P: ToSchema, Item: ToSchema>(schemas: &mut Schemas) -> RefOr<Schema> {
    reference::<Item>(schemas);
    inline::<P>(schemas)
}

impl Endpoint {
    /// Handlers in different files can have the same name, so the ID begins with the tag.
    pub(crate) fn build_operation_id(&self, default_tag: &str) -> String {
        format!("{}_{}", self.tag.unwrap_or(default_tag), self.name)
    }

    pub(crate) fn describe(&self, default_tag: &str, schemas: &mut Schemas) -> Operation {
        let lines = self.doc_comment.lines().map(|line| line.strip_prefix(' ').unwrap_or(line));
        let text = lines.collect::<Vec<_>>().join("\n");
        let (summary, description) = text.split_once("\n\n").unwrap_or((&text, ""));

        let mut operation = OperationBuilder::new()
            .tag(self.tag.unwrap_or(default_tag))
            .operation_id(Some(self.build_operation_id(default_tag)))
            // A summary is shown on one line, even if its doc comment is wrapped.
            .summary(Some(summary.replace('\n', " ")))
            .description((!description.is_empty()).then_some(description))
            .request_body(self.body.map(|body| body.describe(schemas).build()));
        for header in self.headers {
            operation = operation.parameter(header.describe().build());
        }
        for success in self.responses {
            operation = operation.response(success.status.to_string(), success.describe(schemas));
        }

        operation.build()
    }
}

impl Header {
    fn describe(&self) -> ParameterBuilder {
        ParameterBuilder::new()
            .name(self.name)
            .parameter_in(ParameterIn::Header)
            .required(if self.is_required { Required::True } else { Required::False })
            .description(Some(self.description))
            .schema(Some((self.schema)()))
    }
}

impl RequestBody {
    pub(super) fn describe(self, schemas: &mut Schemas) -> RequestBodyBuilder {
        let body = RequestBodyBuilder::new().required(Some(Required::True));
        match self {
            Self::Json(describe) => {
                body.content("application/json", Content::new(Some(describe(schemas))))
            }
            Self::Upload(description) => {
                let media_type = "application/octet-stream";
                body.description(Some(description)).content(media_type, describe_file(media_type))
            }
        }
    }
}

impl Success {
    fn describe(&self, schemas: &mut Schemas) -> Response {
        let mut response = ResponseBuilder::new().description(self.description);
        if let Some(describe) = self.json {
            response = response.content("application/json", Content::new(Some(describe(schemas))));
        }
        for &media_type in self.media_types {
            response = response.content(media_type, describe_file(media_type));
        }
        for &name in self.headers {
            response = response.header(name, utoipa::openapi::Header::new(String::schema()));
        }

        response.build()
    }
}

/// The content of a body that no type describes.
pub(super) fn describe_file(media_type: &str) -> Content {
    let string = ObjectBuilder::new().schema_type(Type::String);
    let schema = match media_type {
        "application/json" => ObjectBuilder::new(),
        _ if media_type.starts_with("text/") => string,
        _ => string.format(Some(SchemaFormat::KnownFormat(KnownFormat::Binary))),
    };

    Content::new(Some(schema))
}
