//! Declares a table's columns once, as the fields of its row.

/// Declares a row struct and diesel's table for it. The table itself is created in `migrations/`.
///
/// ```text
/// table! {
///     pub struct File in files (id) {
///         pub id: FileId,
///         pub expires_at: Option<Timestamp>,
///     }
///     other columns {
///         content: String,
///     }
/// }
/// ```
///
/// The primary key is in parentheses. A query selects all columns by default, so if the table has
/// `other columns`, load the row with `.select(File::as_select())`.
///
/// Diesel allows only 16 columns, so a wider table is declared in parts. `named "claims"` after the
/// key gives such a part its name in SQL.
///
/// `None` is written as `NULL`, never as `DEFAULT`. Diesel then prepares an insert once, and SQLite
/// takes many rows in one statement. So a column that may be null must have no default.
macro_rules! table {
    (
        $(#[$meta:meta])*
        pub struct $row:ident in $table:ident ($($key:ident),+) $(named $sql_name:tt)? {
            $($(#[$field_meta:meta])* $vis:vis $field:ident: $type:ident $(<$inner:ident>)?,)+
        }
        $(other columns {
            $($column:ident: $column_type:ident $(<$column_inner:ident>)?,)+
        })?
    ) => {
        #[derive(Queryable, Selectable, Insertable)]
        $(#[$meta])*
        #[diesel(table_name = $table)]
        #[diesel(treat_none_as_default_value = false, treat_none_as_null = true)]
        pub struct $row {
            $($(#[$field_meta])* $vis $field: $type $(<$inner>)?,)+
        }

        diesel::table! {
            use crate::base::table::{AsPath, sql_type};

            $(#[sql_name = $sql_name])?
            $table ($($key),+) {
                $($field -> AsPath<sql_type!($type $(<$inner>)?)>,)+
                $($($column -> AsPath<sql_type!($column_type $(<$column_inner>)?)>,)+)?
            }
        }
    };
}
pub(crate) use table;

/// The SQL type for a field's type. Strings, ids, enums and dates are all text. Any other type
/// fails to compile until it is listed here.
macro_rules! sql_type {
    (Option<$inner:ident>) => { diesel::sql_types::Nullable<sql_type!($inner)> };
    (bool) => { diesel::sql_types::Bool };
    (i64) => { diesel::sql_types::BigInt };
    (Timestamp) => { diesel::sql_types::BigInt };
    ($text:ident) => { diesel::sql_types::Text };
}
pub(crate) use sql_type;

/// `diesel::table!` accepts only a path as a column's type, not a macro call.
pub(crate) type AsPath<T> = T;
