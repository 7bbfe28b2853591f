//! Turns a handler's attributes into a constant `Endpoint`. A constant compiles much faster than
//! the builder calls that `#[utoipa::path]` generates.

use std::collections::HashSet;

use proc_macro2::TokenStream;
use quote::quote;
use syn::parse::{Parse, ParseStream};
use syn::punctuated::Punctuated;
use syn::{
    Attribute, Error, Expr, Ident, ItemFn, LitInt, LitStr, Path, PathArguments, Result, Token,
    Type, parenthesized,
};

mod keyword {
    syn::custom_keyword!(headers);
    syn::custom_keyword!(inline);
}

pub(crate) struct MethodAndPath {
    method: Ident,
    path: LitStr,
}

impl Parse for MethodAndPath {
    fn parse(input: ParseStream<'_>) -> Result<Self> {
        let method: Ident = input.parse()?;
        // The OpenAPI document has a slot only for these methods.
        if !["GET", "PUT", "POST", "DELETE"].iter().any(|known| method == known) {
            return Err(Error::new(method.span(), "expected GET, PUT, POST or DELETE"));
        }
        expect_comma_or_end(input)?;
        let path = input.parse()?;
        expect_comma_or_end(input)?;

        Ok(Self { method, path })
    }
}

pub(crate) fn expand(route: MethodAndPath, mut handler: ItemFn) -> Result<TokenStream> {
    let MethodAndPath { method, path } = route;
    let name = handler.sig.ident.clone();
    let visibility = handler.vis.clone();
    let default_id = name.to_string();

    let mut operation_id = quote!(#default_id);
    let mut tag = quote!(None);
    let mut body = quote!(None);
    let mut doc_lines = Vec::new();
    let mut headers = Vec::new();
    let mut responses = Vec::new();
    let mut declared = HashSet::new();
    for attribute in std::mem::take(&mut handler.attrs) {
        let mut declare_once = |what: String| {
            let error = Error::new_spanned(&attribute, format!("the route already has {what}"));
            if declared.insert(what) { Ok(()) } else { Err(error) }
        };
        let kind = attribute.path().get_ident().map(Ident::to_string);
        if let Some(kind @ ("operation_id" | "tag" | "accepts")) = kind.as_deref() {
            declare_once(format!("`#[{kind}]`"))?;
        }

        match kind.as_deref() {
            Some("operation_id") => operation_id = read_value(&attribute)?,
            Some("tag") => {
                let name = read_value(&attribute)?;
                tag = quote!(Some(#name));
            }
            Some("accepts") => body = attribute.parse_args_with(parse_body)?,
            Some("header") => headers.push(read_header(&attribute, true)?),
            Some("optional_header") => headers.push(read_header(&attribute, false)?),
            Some("responds") => {
                let (status, response) = attribute.parse_args_with(parse_response)?;
                declare_once(format!("the status {status}"))?;
                responses.push(response);
            }
            Some("doc") => {
                doc_lines.push(read_value(&attribute)?);
                handler.attrs.push(attribute);
            }
            _ => handler.attrs.push(attribute),
        }
    }

    if doc_lines.is_empty() || responses.is_empty() {
        return Err(Error::new(name.span(), "a route needs a doc comment and `#[responds]`"));
    }

    // A braced struct can share the function's name, so importing the handler imports both.
    Ok(quote! {
        #handler

        #[allow(non_camel_case_types)]
        #visibility struct #name {}

        impl #name {
            #visibility const ENDPOINT: ::yepiao_server::http::document::endpoint::Endpoint = {
                use ::yepiao_server::http::document::endpoint;

                endpoint::Endpoint {
                    method: ::actix_web::http::Method::#method,
                    path: #path,
                    name: #operation_id,
                    tag: #tag,
                    doc_comment: concat!(#(#doc_lines, "\n"),*),
                    headers: &[#(#headers),*],
                    body: #body,
                    responses: &[#(#responses),*],
                }
            };
        }
    })
}

fn read_value(attribute: &Attribute) -> Result<TokenStream> {
    let value = &attribute.meta.require_name_value()?.value;
    Ok(quote!(#value))
}

fn read_header(attribute: &Attribute, is_required: bool) -> Result<TokenStream> {
    attribute.parse_args_with(|input: ParseStream<'_>| {
        let name: LitStr = input.parse()?;
        expect_comma_or_end(input)?;
        let description: Expr = input.parse()?;
        expect_comma_or_end(input)?;
        let value: Type =
            if input.is_empty() { syn::parse_quote!(String) } else { input.parse()? };

        Ok(quote! {
            endpoint::Header {
                name: #name,
                description: #description,
                is_required: #is_required,
                schema: <#value as ::utoipa::PartialSchema>::schema,
            }
        })
    })
}

fn parse_body(input: ParseStream<'_>) -> Result<TokenStream> {
    if let Some(description) = input.parse::<Option<LitStr>>()? {
        return Ok(quote!(Some(endpoint::RequestBody::Upload(#description))));
    }

    let schema = parse_schema(input)?;
    Ok(quote!(Some(endpoint::RequestBody::Json(#schema))))
}

fn parse_response(input: ParseStream<'_>) -> Result<(u16, TokenStream)> {
    let status: LitInt = input.parse()?;
    expect_comma_or_end(input)?;
    let description: Expr = input.parse()?;
    expect_comma_or_end(input)?;

    let mut json = quote!(None);
    let mut media_types = Vec::<LitStr>::new();
    let mut headers = Punctuated::<LitStr, Token![,]>::new();
    while !input.is_empty() {
        if input.peek(LitStr) {
            media_types.push(input.parse()?);
        } else if input.parse::<Option<keyword::headers>>()?.is_some() {
            let names;
            parenthesized!(names in input);
            headers = Punctuated::parse_terminated(&names)?;
        } else {
            let schema = parse_schema(input)?;
            json = quote!(Some(#schema));
        }
        expect_comma_or_end(input)?;
    }

    let response = quote! {
        endpoint::Success {
            status: #status,
            description: #description,
            json: #json,
            media_types: &[#(#media_types),*],
            headers: &[#headers],
        }
    };
    Ok((status.base10_parse()?, response))
}

fn parse_schema(input: ParseStream<'_>) -> Result<TokenStream> {
    if input.parse::<Option<keyword::inline>>()?.is_some() {
        let content;
        parenthesized!(content in input);
        let json: Type = content.parse()?;
        return Ok(quote!(endpoint::inline::<#json>));
    }

    let json: Path = input.parse()?;
    if let Some(PathArguments::AngleBracketed(generics)) =
        json.segments.last().map(|segment| &segment.arguments)
    {
        let item = &generics.args;
        return Ok(quote!(endpoint::page::<#json, #item>));
    }

    Ok(quote!(endpoint::reference::<#json>))
}

fn expect_comma_or_end(input: ParseStream<'_>) -> Result<()> {
    if input.is_empty() { Ok(()) } else { input.parse::<Token![,]>().map(drop) }
}
