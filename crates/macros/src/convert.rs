//! Implements `From` between a type of the API and the type of a flow that has the same fields.

use proc_macro2::TokenStream;
use quote::{ToTokens as _, quote};
use syn::parse::{Parse, ParseStream};
use syn::{Error, GenericArgument, Ident, ItemStruct, PathArguments, Result, Token, Type};

pub(crate) enum Conversion {
    From(Type),
    Into(Type),
}

impl Parse for Conversion {
    fn parse(input: ParseStream<'_>) -> Result<Self> {
        let direction: Ident = input.parse()?;
        input.parse::<Token![=]>()?;

        match direction.to_string().as_str() {
            "from" => input.parse().map(Self::From),
            "into" => input.parse().map(Self::Into),
            _ => Err(Error::new(direction.span(), "expected `from` or `into`")),
        }
    }
}

pub(crate) fn expand(conversion: &Conversion, mut item: ItemStruct) -> Result<TokenStream> {
    let mut fields = Vec::new();
    for field in &mut item.fields {
        let own = field.ident.to_token_stream();
        let other = match field.attrs.iter().position(|other| other.path().is_ident("maps_to")) {
            Some(position) => field.attrs.remove(position).parse_args()?,
            None => own.clone(),
        };
        let (source, target) = match conversion {
            Conversion::From(_) => (other, own),
            Conversion::Into(_) => (own, other),
        };

        let value = convert_value(&quote!(value.#source), &field.ty);
        fields.push(quote!(#target: #value));
    }

    let name = &item.ident;
    let (source, target) = match conversion {
        Conversion::From(other) => (quote!(#other), quote!(#name)),
        Conversion::Into(other) => (quote!(#name), quote!(#other)),
    };
    Ok(quote! {
        #item

        impl From<#source> for #target {
            fn from(value: #source) -> Self {
                Self { #(#fields),* }
            }
        }
    })
}

fn convert_value(value: &TokenStream, field_type: &Type) -> TokenStream {
    if let Some(item_type) = find_item_type(field_type, "Option") {
        let item = convert_value(&quote!(item), item_type);
        quote!(#value.map(|item| #item))
    } else if let Some(item_type) = find_item_type(field_type, "Vec") {
        let item = convert_value(&quote!(item), item_type);
        quote!(#value.into_iter().map(|item| #item).collect())
    } else {
        quote!(#value.into())
    }
}

/// Returns `T` if the type is `container<T>`.
fn find_item_type<'t>(field_type: &'t Type, container: &str) -> Option<&'t Type> {
    let Type::Path(path) = field_type else { return None };
    let segment = path.path.segments.last().filter(|segment| segment.ident == container)?;
    let PathArguments::AngleBracketed(arguments) = &segment.arguments else { return None };
    let GenericArgument::Type(item_type) = arguments.args.first()? else { return None };
    Some(item_type)
}
