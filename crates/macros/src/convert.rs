//! Implements `From` between a type of the API and the type of a flow that has the same fields.

use proc_macro2::TokenStream;
use quote::{ToTokens, quote};
use syn::parse::{Parse, ParseStream};
use syn::{
    Attribute, Error, GenericArgument, Ident, Item, ItemEnum, ItemStruct, PathArguments, Result,
    Token, Type,
};

pub(crate) struct Conversion {
    is_from: bool,
    other: Type,
}

impl Parse for Conversion {
    fn parse(input: ParseStream<'_>) -> Result<Self> {
        let direction: Ident = input.parse()?;
        if direction != "from" && direction != "into" {
            return Err(Error::new(direction.span(), "expected `from` or `into`"));
        }

        input.parse::<Token![=]>()?;
        Ok(Self { is_from: direction == "from", other: input.parse()? })
    }
}

impl Conversion {
    /// Returns the source and the target.
    fn order(&self, own: impl ToTokens, other: impl ToTokens) -> (TokenStream, TokenStream) {
        if self.is_from { (quote!(#other), quote!(#own)) } else { (quote!(#own), quote!(#other)) }
    }
}

pub(crate) fn expand(conversion: &Conversion, mut item: Item) -> Result<TokenStream> {
    let (name, body) = match &mut item {
        Item::Struct(item) => (item.ident.clone(), convert_fields(conversion, item)?),
        Item::Enum(item) => (item.ident.clone(), convert_variants(conversion, item)),
        _ => return Err(Error::new_spanned(&item, "expected a struct or an enum")),
    };

    let (source, target) = conversion.order(name, &conversion.other);
    Ok(quote! {
        #item

        impl From<#source> for #target {
            fn from(value: #source) -> Self {
                #body
            }
        }
    })
}

fn convert_variants(conversion: &Conversion, item: &ItemEnum) -> TokenStream {
    let (source, _) = conversion.order(&item.ident, &conversion.other);
    let variants = item.variants.iter().map(|variant| &variant.ident);
    quote!(match value { #(#source::#variants => Self::#variants),* })
}

fn convert_fields(conversion: &Conversion, item: &mut ItemStruct) -> Result<TokenStream> {
    let is_last_conversion = !item.attrs.iter().any(|other| other.path().is_ident("convert"));
    let is_mapping = |attribute: &Attribute| attribute.path().is_ident("maps_to");

    // Methods are called first, because they may need fields that are moved.
    let mut calls = Vec::new();
    let mut moves = Vec::new();
    for field in &mut item.fields {
        let own = &field.ident;
        let mapping = field.attrs.iter().find(|attribute| is_mapping(attribute));
        let other = mapping.map_or_else(|| Ok(quote!(#own)), Attribute::parse_args)?;
        if is_last_conversion {
            field.attrs.retain(|attribute| !is_mapping(attribute));
        }

        let (source, target) = conversion.order(own, other);
        let is_call = source.to_string().ends_with(')');
        let value = match conversion.other {
            Type::Reference(_) if !is_call => quote!(Clone::clone(&value.#source)),
            _ => quote!(value.#source),
        };
        let value = convert_value(&value, &field.ty);
        let group = if is_call { &mut calls } else { &mut moves };
        group.push(quote!(#target: #value));
    }

    Ok(quote!(Self { #(#calls,)* #(#moves,)* }))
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
pub(crate) fn find_item_type<'t>(field_type: &'t Type, container: &str) -> Option<&'t Type> {
    let Type::Path(path) = field_type else { return None };
    let segment = path.path.segments.last().filter(|segment| segment.ident == container)?;
    let PathArguments::AngleBracketed(arguments) = &segment.arguments else { return None };
    let GenericArgument::Type(item_type) = arguments.args.first()? else { return None };
    Some(item_type)
}
