//! OpenAPI schemas of enums.

use serde::de::value::StrDeserializer;
use serde::de::{self, DeserializeOwned};
use utoipa::openapi::schema::{Object, ObjectBuilder, Type};

/// A schema that allows exactly these strings.
pub fn string_enum_schema(values: impl IntoIterator<Item = &'static str>) -> Object {
    ObjectBuilder::new().schema_type(Type::String).enum_values(Some(values)).build()
}

/// A schema with an enum's string values.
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

/// Gives each enum a schema: `Type`, `Type as "Name"` or `Type as "Name": "Description"`. The name
/// must be unique in the API description, and is the type's own by default.
#[macro_export]
macro_rules! enum_schemas {
    ($($type:ty $(as $name:literal $(: $description:literal)?)?),+ $(,)?) => {$(
        impl utoipa::PartialSchema for $type {
            fn schema() -> utoipa::openapi::RefOr<utoipa::openapi::Schema> {
                utoipa::openapi::ObjectBuilder::from($crate::schema::words::<$type>())
                    $($(.description(Some($description)))?)?
                    .into()
            }
        }

        impl utoipa::ToSchema for $type {
            $(fn name() -> std::borrow::Cow<'static, str> {
                $name.into()
            })?
        }
    )+};
}
