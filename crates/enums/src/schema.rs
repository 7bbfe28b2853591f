//! OpenAPI schemas of enums.
//!
//! If a field was a string in an earlier release, it must not become a `$ref`, because its type in
//! generated clients would change. So the enum values are inlined into each field's schema.

use std::collections::BTreeMap;

use serde::de::value::StrDeserializer;
use serde::de::{self, DeserializeOwned};
use utoipa::openapi::schema::{ArrayItems, Object, ObjectBuilder, Schema, Type};
use utoipa::openapi::{OpenApi, RefOr};

/// Name prefix of the schemas that [`inline_enum_schemas`] replaces.
const INLINE_PREFIX: &str = "inline.";

/// A temporary name for the schema of `T`, which marks it to be inlined.
pub fn inline_schema_name<T>() -> String {
    format!("{INLINE_PREFIX}{}", std::any::type_name::<T>())
}

/// A schema that allows exactly these strings.
pub fn string_enum_schema(values: impl IntoIterator<Item = &'static str>) -> Object {
    ObjectBuilder::new().schema_type(Type::String).enum_values(Some(values)).build()
}

/// A schema with an enum's string values. Used in `#[schema(schema_with = …)]` if the enum also has
/// a named schema.
pub fn words<T: DeserializeOwned>() -> Object {
    let expected = T::deserialize(StrDeserializer::<ExpectedVariants>::new("")).err();
    string_enum_schema(expected.into_iter().flat_map(|ExpectedVariants(values)| values).copied())
}

/// Captures the variant names that serde reports for an unknown variant, so that a schema matches
/// the JSON exactly.
#[derive(Debug, thiserror::Error)]
#[error("expected one of {0:?}")]
struct ExpectedVariants(&'static [&'static str]);

impl de::Error for ExpectedVariants {
    fn custom<T: std::fmt::Display>(_: T) -> Self {
        Self(&[])
    }

    fn unknown_variant(_: &str, expected: &'static [&'static str]) -> Self {
        Self(expected)
    }
}

/// Gives a type a schema with this name and content.
#[macro_export]
macro_rules! impl_schema {
    ($type:ty, $name:expr, $schema:expr) => {
        impl utoipa::PartialSchema for $type {
            fn schema() -> utoipa::openapi::RefOr<utoipa::openapi::Schema> {
                utoipa::openapi::Schema::Object($schema).into()
            }
        }

        impl utoipa::ToSchema for $type {
            fn name() -> std::borrow::Cow<'static, str> {
                $name.into()
            }
        }
    };
}

/// Implements a schema for each of the given enums. These schemas are inlined into the fields that
/// use them.
#[macro_export]
macro_rules! inline_schemas {
    ($($type:ty),+ $(,)?) => {
        $($crate::impl_schema!(
            $type,
            $crate::schema::inline_schema_name::<$type>(),
            $crate::schema::words::<$type>()
        );)+
    };
}

/// Implements a named schema for each enum, keeping the name from earlier releases.
#[macro_export]
macro_rules! named_schemas {
    ($($type:ty as $name:literal: $description:literal,)+) => {
        $($crate::impl_schema!(
            $type,
            $name,
            utoipa::openapi::ObjectBuilder::from($crate::schema::words::<$type>())
                .description(Some($description))
                .build()
        );)+
    };
}

/// Replaces every `$ref` to an inline enum with the enum's values.
pub fn inline_enum_schemas(document: &mut OpenApi) {
    let schemas = &mut document.components.get_or_insert_default().schemas;
    let enums = schemas.extract_if(.., |name, _| name.starts_with(INLINE_PREFIX)).collect();
    schemas.values_mut().for_each(|schema| inline_enums(schema, &enums));

    // The schemas of list rows are defined inline in the responses, so references must be replaced
    // there too.
    let operations = document
        .paths
        .paths
        .values_mut()
        .flat_map(|item| [&mut item.get, &mut item.put, &mut item.post])
        .flatten();
    for response in operations.flat_map(|operation| operation.responses.responses.values_mut()) {
        let RefOr::T(response) = response else { continue };
        for content in response.content.values_mut() {
            if let RefOr::T(content) = content {
                content.schema.iter_mut().for_each(|schema| inline_enums(schema, &enums));
            }
        }
    }
}

fn inline_enums(schema: &mut RefOr<Schema>, enums: &BTreeMap<String, RefOr<Schema>>) {
    match schema {
        RefOr::Ref(reference) => {
            let name = reference.ref_location.trim_start_matches("#/components/schemas/");
            if let Some(RefOr::T(Schema::Object(values))) = enums.get(name) {
                let mut values = values.clone();
                values.description =
                    Some(reference.description.clone()).filter(|text| !text.is_empty());
                *schema = RefOr::T(Schema::Object(values));
            }
        }
        RefOr::T(Schema::Object(object)) => {
            object.properties.values_mut().for_each(|field| inline_enums(field, enums));
        }
        RefOr::T(Schema::Array(array)) => {
            if let ArrayItems::RefOrSchema(items) = &mut array.items {
                inline_enums(items, enums);
            }
        }
        RefOr::T(Schema::OneOf(choice)) => {
            choice.items.iter_mut().for_each(|item| inline_enums(item, enums));
        }
        RefOr::T(Schema::AllOf(parts)) => {
            parts.items.iter_mut().for_each(|item| inline_enums(item, enums));
        }
        RefOr::T(_) => {}
    }
}
