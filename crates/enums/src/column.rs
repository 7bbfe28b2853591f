//! Enums as database columns.

use std::error::Error;

use diesel::backend::Backend;
use diesel::deserialize::{self, FromSql};
use diesel::sql_types::Text;

use crate::TextEnum;

/// Maps a [`TextEnum`] to the SQL type `Text`, for both SQLite and PostgreSQL.
#[macro_export]
macro_rules! text_column {
    (@bind $name:ty, $sql_type:ty) => {
        impl AsExpression<$sql_type> for $name {
            type Expression = <&'static str as AsExpression<$sql_type>>::Expression;

            fn as_expression(self) -> Self::Expression {
                AsExpression::<$sql_type>::as_expression($crate::TextEnum::as_str(self))
            }
        }

        impl AsExpression<$sql_type> for &$name {
            type Expression = <$name as AsExpression<$sql_type>>::Expression;

            fn as_expression(self) -> Self::Expression {
                AsExpression::<$sql_type>::as_expression(*self)
            }
        }
    };
    ($($name:ty),+ $(,)?) => {$(
        const _: () = {
            use diesel::backend::Backend;
            use diesel::deserialize::FromSql;
            use diesel::expression::AsExpression;
            use diesel::serialize::{Output, ToSql};
            use diesel::sql_types::{Nullable, Text};

            #[derive(diesel::deserialize::FromSqlRow)]
            #[diesel(foreign_derive)]
            #[allow(dead_code, reason = "only tells the derive which type is meant")]
            struct Proxy($name);

            // Outside diesel, `AsExpression` can be derived only where the type is defined.
            $crate::text_column!(@bind $name, Text);
            $crate::text_column!(@bind $name, Nullable<Text>);

            impl<DB: Backend> ToSql<Text, DB> for $name
            where
                str: ToSql<Text, DB>,
            {
                fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, DB>) -> diesel::serialize::Result {
                    <str as ToSql<Text, DB>>::to_sql($crate::TextEnum::as_str(*self), out)
                }
            }

            impl<DB: Backend> ToSql<Nullable<Text>, DB> for $name
            where
                Self: ToSql<Text, DB>,
            {
                fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, DB>) -> diesel::serialize::Result {
                    <Self as ToSql<Text, DB>>::to_sql(self, out)
                }
            }

            impl<DB: Backend> FromSql<Text, DB> for $name
            where
                String: FromSql<Text, DB>,
            {
                fn from_sql(value: DB::RawValue<'_>) -> diesel::deserialize::Result<Self> {
                    $crate::column::parse_text_enum::<Self, DB>(value)
                }
            }
        };
    )+};
}

/// Parses an enum from a text column. Diesel adds the column's name to the error.
pub fn parse_text_enum<T: TextEnum, DB: Backend>(value: DB::RawValue<'_>) -> deserialize::Result<T>
where
    String: FromSql<Text, DB>,
{
    let word = <String as FromSql<Text, DB>>::from_sql(value)?;
    T::parse(&word)
        .ok_or_else(|| Box::<dyn Error + Send + Sync>::from(format!("unknown word {word:?}")))
}
