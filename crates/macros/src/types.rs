//! Adds the derives and attributes of serde and utoipa to the API's types.

use proc_macro2::TokenStream;
use quote::quote;
use syn::{Attribute, Field, ItemStruct, Type, parse_quote};

pub(crate) fn expand_request(schema: &TokenStream, mut item: ItemStruct) -> TokenStream {
    describe_ids(&mut item, &parse_quote!(#[schema(value_type = String)]));

    quote! {
        #[derive(::serde::Deserialize, ::utoipa::ToSchema)]
        #[serde(deny_unknown_fields)]
        #[schema(#schema)]
        #item
    }
}

pub(crate) fn expand_response(schema: &TokenStream, mut item: ItemStruct) -> TokenStream {
    for field in &mut item.fields {
        if find_type_name(field).is_some_and(|name| name == "Option") {
            field.attrs.push(parse_quote!(#[serde(skip_serializing_if = "Option::is_none")]));
            field.attrs.push(parse_quote!(#[schema(nullable = false)]));
        }
    }

    quote! {
        #[derive(::serde::Serialize, ::utoipa::ToSchema)]
        #[schema(#schema)]
        #item
    }
}

pub(crate) fn expand_path_params(mut item: ItemStruct) -> TokenStream {
    describe_ids(&mut item, &parse_quote!(#[param(value_type = String)]));

    quote! {
        #[derive(Clone, ::serde::Deserialize, ::utoipa::IntoParams)]
        #item
    }
}

pub(crate) fn expand_query_params(mut item: ItemStruct) -> TokenStream {
    describe_ids(&mut item, &parse_quote!(#[param(value_type = String)]));

    quote! {
        #[derive(::serde::Deserialize, ::utoipa::IntoParams)]
        #[into_params(parameter_in = Query)]
        #item
    }
}

/// A typed ID, such as `PollId`, is a plain string to clients.
fn describe_ids(item: &mut ItemStruct, as_string: &Attribute) {
    for field in &mut item.fields {
        if find_type_name(field).is_some_and(|name| name.ends_with("Id")) {
            field.attrs.push(as_string.clone());
        }
    }
}

fn find_type_name(field: &Field) -> Option<String> {
    let Type::Path(path) = &field.ty else { return None };
    Some(path.path.segments.last()?.ident.to_string())
}
