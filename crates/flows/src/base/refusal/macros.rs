//! The macros that turn tables of errors into enums.

/// Defines an enum and its method `describe` from rows of the form
/// `Variant => (status, code, [chinese, english]),`.
///
/// A variant that wraps a value is written `Variant(name: Type)` and can use that name after the
/// arrow. A [`Description`](crate::Description) can be given instead of the tuple.
#[macro_export]
macro_rules! refusals {
    (
        $(#[$meta:meta])*
        $vis:vis enum $name:ident {$(
            $(#[$doc:meta])*
            $variant:ident
            $(($value:ident: $value_type:ty))?
            $({ $($(#[$field_doc:meta])* $field:ident: $field_type:ty,)+ })?
            => $description:expr,
        )+}
    ) => {
        $(#[$meta])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        $vis enum $name {$(
            $(#[$doc])*
            $variant $(($value_type))? $({ $($(#[$field_doc])* $field: $field_type,)+ })?,
        )+}

        impl $name {
            /// Returns the status, code and text.
            $vis fn describe(self) -> $crate::Description {
                match self {
                    $(Self::$variant { $(0: $value,)? .. } => $description.into(),)+
                }
            }
        }

        #[allow(clippy::indexing_slicing, reason = "every type has at least one sample")]
        impl $crate::Samples for $name {
            fn samples() -> Vec<Self> {
                let mut samples = Vec::new();
                $($(for $value in <$value_type as $crate::Samples>::samples())? {
                    samples.push(Self::$variant $(($value))? $({
                        $($field: <$field_type as $crate::Samples>::samples()[0],)+
                    })?);
                })+
                samples
            }
        }
    };
}

/// Declares some of the rows of `Refusal`, in the syntax of `refusals!`.
///
/// Rust cannot spread an enum over several files, so this stores the rows in a macro named `rows`,
/// which passes them to `join_tables!`.
macro_rules! refusal_table {
    ($($row:tt)+) => {
        macro_rules! rows {
            ($header:tt $remaining:tt $collected:tt) => {
                join_tables! { @collect $header $remaining $collected { $($row)+ } }
            };
        }
        pub(crate) use rows;
    };
}

/// Collects the rows of each listed table in turn, and then defines one enum with all of them.
macro_rules! join_tables {
    ($(#[$meta:meta])* pub enum $name:ident from $tables:tt) => {
        join_tables! { @collect { $(#[$meta])* pub enum $name } $tables {} {} }
    };
    (@collect $header:tt [$next:path, $($remaining:tt)*] { $($old:tt)* } { $($new:tt)* }) => {
        $next! { $header [$($remaining)*] { $($old)* $($new)* } }
    };
    (@collect { $($header:tt)+ } [] { $($old:tt)* } { $($new:tt)* }) => {
        refusals! { $($header)+ { $($old)* $($new)* } }
    };
}
