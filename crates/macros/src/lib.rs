//! The attributes that declare a route and its types. They apply the API's conventions, so that no
//! handler has to repeat them.
//!
//! Except for `#[convert]`, the attributes for types take only structs. They describe a typed ID
//! such as `PollId`, or a `Zeroizing<String>`, as a string. A `Vec` of them needs `value_type`.

mod convert;
mod route;
mod types;

use proc_macro::TokenStream;
use syn::parse::Nothing;
use syn::{Error, parse_macro_input};

/// Declares a handler's method and path, as in `#[route(GET, "/api/v1/me")]`. The first paragraph
/// of its doc comment is the operation's summary, and the rest is the description.
///
/// These attributes can follow it. The description of a response or header may be a constant.
///
/// | Attribute | Meaning |
/// |---|---|
/// | `#[responds(200, "Description", CONTENT, headers("ETag"))]` | A successful response. `CONTENT` is a JSON type, a page such as `Page<Type>`, `inline(Type)`, or one or more media types. The content and the headers are optional. |
/// | `#[header("If-Match", "Description")]` | A required request header. An integer type can follow. |
/// | `#[optional_header("Range", "Description")]` | An optional request header |
/// | `#[accepts("Description")]` | A body that is an uploaded file |
/// | `#[accepts(Type)]` | A JSON body that the handler reads itself |
/// | `#[operation_id = "list"]` | The operation's name, if it is not the handler's |
/// | `#[tag = "polls"]` | The tag, if it is not the one in `add_routes!` |
#[proc_macro_attribute]
pub fn route(arguments: TokenStream, handler: TokenStream) -> TokenStream {
    let expanded = route::expand(parse_macro_input!(arguments), parse_macro_input!(handler));
    expanded.unwrap_or_else(Error::into_compile_error).into()
}

/// Declares a JSON request body, which rejects unknown fields. `#[request(as = Name)]` renames its
/// schema.
#[proc_macro_attribute]
pub fn request(schema: TokenStream, item: TokenStream) -> TokenStream {
    types::expand_request(&schema.into(), parse_macro_input!(item)).into()
}

/// Declares a JSON response, which omits a field that is `None`. To send `null`, use the plain
/// derives instead. `#[response(as = Name)]` renames its schema.
#[proc_macro_attribute]
pub fn response(schema: TokenStream, item: TokenStream) -> TokenStream {
    types::expand_response(&schema.into(), parse_macro_input!(item)).into()
}

/// Implements `From` for a response, as in `#[convert(from = Hold)]`, or for the input that a
/// request becomes, as in `#[convert(into = PlanInput)]`. It goes above the other attributes.
///
/// Each field is converted with `Into`, also inside an `Option` or a `Vec`. If it has another name
/// in the other type, give that name with `#[maps_to(placed_at)]`. A response can also name a
/// nested field or a method, as in `#[maps_to(row.id)]` or `#[maps_to(state())]`. With
/// `from = &Hold`, the fields are cloned. An enum's variants are matched by name.
#[proc_macro_attribute]
pub fn convert(conversion: TokenStream, item: TokenStream) -> TokenStream {
    let expanded = convert::expand(&parse_macro_input!(conversion), parse_macro_input!(item));
    expanded.unwrap_or_else(Error::into_compile_error).into()
}

/// Declares the parameters in a route's path.
#[proc_macro_attribute]
pub fn path_params(arguments: TokenStream, item: TokenStream) -> TokenStream {
    parse_macro_input!(arguments as Nothing);
    types::expand_path_params(parse_macro_input!(item)).into()
}

/// Adds the parameters `cursor` and `limit` to a query, and a method `page` that returns them. It
/// goes above `#[query_params]`.
#[proc_macro_attribute]
pub fn paged(arguments: TokenStream, item: TokenStream) -> TokenStream {
    parse_macro_input!(arguments as Nothing);
    types::expand_paged(parse_macro_input!(item)).into()
}

/// Declares the parameters in a route's query.
#[proc_macro_attribute]
pub fn query_params(arguments: TokenStream, item: TokenStream) -> TokenStream {
    parse_macro_input!(arguments as Nothing);
    types::expand_query_params(parse_macro_input!(item)).into()
}
