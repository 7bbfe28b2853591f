//! Adds the derives and attributes of serde and utoipa to the API's types.

use proc_macro2::TokenStream;
use quote::quote;
use syn::{Fields, FieldsNamed, ItemStruct, Type, parse_quote};

use crate::convert::find_item_type;

pub(crate) fn expand_request(schema: &TokenStream, mut item: ItemStruct) -> TokenStream {
    describe_strings(&mut item, &quote!(schema));

    quote! {
        #[derive(::serde::Deserialize, ::utoipa::ToSchema)]
        #[serde(deny_unknown_fields)]
        #[schema(#schema)]
        #item
    }
}

pub(crate) fn expand_response(schema: &TokenStream, mut item: ItemStruct) -> TokenStream {
    describe_strings(&mut item, &quote!(schema));
    for field in &mut item.fields {
        if find_item_type(&field.ty, "Option").is_some() {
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
    describe_strings(&mut item, &quote!(param));

    quote! {
        #[derive(Clone, ::serde::Deserialize, ::utoipa::IntoParams)]
        #item
    }
}

pub(crate) fn expand_query_params(mut item: ItemStruct) -> TokenStream {
    describe_strings(&mut item, &quote!(param));

    quote! {
        #[derive(::serde::Deserialize, ::utoipa::IntoParams)]
        #[into_params(parameter_in = Query)]
        #item
    }
}

pub(crate) fn expand_paged(mut item: ItemStruct) -> TokenStream {
    let page_fields: FieldsNamed = parse_quote!({
        /// The `next` value from the previous page. Omit it for the first page.
        #[param(max_length = 4000)]
        cursor: Option<String>,
        /// Maximum number of items on the page: 1 to 200, by default 50.
        #[param(value_type = Option<i64>, minimum = 1, maximum = 200)]
        limit: Option<String>,
    });
    if let Fields::Named(fields) = &mut item.fields {
        fields.named.extend(page_fields.named);
    }

    let ItemStruct { vis, ident: name, .. } = &item;
    quote! {
        #item

        impl #name {
            #vis fn page(&self) -> PageQuery {
                PageQuery::new(self.cursor.clone(), self.limit.clone())
            }
        }
    }
}

/// A typed ID, such as `PollId`, or a `Zeroizing` secret is a plain string to clients.
fn describe_strings(item: &mut ItemStruct, attribute: &TokenStream) {
    for field in &mut item.fields {
        let (value_type, described) = match find_item_type(&field.ty, "Option") {
            Some(item_type) => (item_type, quote!(Option<String>)),
            None => (&field.ty, quote!(String)),
        };
        if find_name(value_type).is_some_and(|name| name.ends_with("Id") || name == "Zeroizing") {
            field.attrs.push(parse_quote!(#[#attribute(value_type = #described)]));
        }
    }
}

fn find_name(value_type: &Type) -> Option<String> {
    let Type::Path(path) = value_type else { return None };
    Some(path.path.segments.last()?.ident.to_string())
}
