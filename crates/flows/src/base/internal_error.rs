//! Internal errors of the program or the machine. They are written to the log, so each message
//! includes its cause or the ids concerned, but never personal data or secrets.

use std::error::Error as StdError;
use std::fmt;
use std::num::TryFromIntError;
use std::panic::Location;

use yepiao_election::json::JsonFault;
use yepiao_store::StoreError;

use crate::base::prelude::*;
use crate::base::vault::VaultError;

/// An internal error, caused by the program or the machine.
#[derive(Debug, thiserror::Error)]
pub enum InternalError {
    /// The database failed.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// A value could not be encrypted or decrypted.
    #[error(transparent)]
    Vault(#[from] VaultError),
    /// A column's value, or a file built from columns, cannot be read or written. `cause` contains
    /// only the error's kind and position, because the value may be personal data.
    #[error("{column} is corrupt: {cause}")]
    Corrupt { column: &'static str, cause: String },
    /// An operation failed unexpectedly.
    #[error("{context}: {cause}")]
    Failed { context: &'static str, cause: Box<dyn StdError + Send + Sync> },
    /// An integer conversion overflowed at this source location.
    #[error("an integer is out of range at {0}")]
    OutOfRange(&'static Location<'static>),
    /// A bug that concerns no particular row. For anything that does, use [`inconsistent`].
    #[error("{0}")]
    Bug(&'static str),
}

/// Reports data that only a bug or a damaged database can cause. `problem` completes a sentence
/// about the entity, such as "has no log".
pub fn inconsistent<'a>(entity: impl Into<Entity<'a>>, problem: &'static str) -> Error {
    StoreError::inconsistent(entity, problem).into()
}

/// Turns a missing value into an [`inconsistent`] error.
pub trait OptionExt<T> {
    fn or_inconsistent<'a>(self, entity: impl Into<Entity<'a>>, problem: &'static str)
    -> Result<T>;
}

impl<T> OptionExt<T> for Option<T> {
    fn or_inconsistent<'a>(
        self,
        entity: impl Into<Entity<'a>>,
        problem: &'static str,
    ) -> Result<T> {
        self.ok_or_else(|| inconsistent(entity, problem))
    }
}

/// Builds the error that is returned when a file for a record or a filing cannot be written.
pub fn write_error(cause: impl Into<Box<dyn StdError + Send + Sync>>) -> Error {
    InternalError::Failed { context: "a record could not be written", cause: cause.into() }.into()
}

/// This conversion is needed because the databases have only signed integers, while the election
/// code uses unsigned ones.
impl From<TryFromIntError> for InternalError {
    #[track_caller]
    fn from(_: TryFromIntError) -> Self {
        Self::OutOfRange(Location::caller())
    }
}

/// Several faults from one check, combined into one error.
#[derive(Debug)]
pub(crate) struct Faults<E>(pub(crate) Vec<E>);

impl<E: fmt::Display> fmt::Display for Faults<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.iter().map(E::to_string).collect::<Vec<_>>().join("; "))
    }
}

impl<E: StdError + 'static> StdError for Faults<E> {
    fn source(&self) -> Option<&(dyn StdError + 'static)> {
        Some(self.0.first()?)
    }
}

/// Turns any error into an [`InternalError`] that keeps it as its cause.
pub trait ResultExt<T> {
    /// Converts an error that may contain the value of `column`. Only the error's kind and position
    /// are kept.
    fn or_corrupt(self, column: &'static str) -> Result<T, InternalError>;
    /// Converts an error that contains no personal or secret data. The full error is kept.
    fn or_internal(self, context: &'static str) -> Result<T, InternalError>;
}

impl<T, E: StdError + Send + Sync + 'static> ResultExt<T> for Result<T, E> {
    fn or_corrupt(self, column: &'static str) -> Result<T, InternalError> {
        self.map_err(|error| InternalError::Corrupt {
            column,
            cause: describe_without_values(&error),
        })
    }

    fn or_internal(self, context: &'static str) -> Result<T, InternalError> {
        self.map_err(|cause| InternalError::Failed { context, cause: cause.into() })
    }
}

/// Describes an error using only its kind, the kinds of its sources and its position. A parser's
/// message would quote the input.
fn describe_without_values(error: &(dyn StdError + 'static)) -> String {
    if let Some(error) = error.downcast_ref::<serde_json::Error>() {
        return format!(
            "JSON {:?} error at line {} column {}",
            error.classify(),
            error.line(),
            error.column()
        );
    }

    match error.downcast_ref::<JsonFault>() {
        Some(fault @ JsonFault::NotCanonical { .. }) => fault.to_string(),
        Some(JsonFault::Shape { reason, .. }) => {
            let column =
                reason.rsplit_once(" column ").and_then(|(_, number)| number.parse::<usize>().ok());
            format!(
                "JSON of another shape{}",
                column.map_or_default(|column| format!(" at column {column}"))
            )
        }
        None => {
            // The `Debug` output starts with the name of the variant or type, followed by the
            // values.
            let kind: String =
                format!("{error:?}").chars().take_while(char::is_ascii_alphanumeric).collect();
            error.source().map_or_else(
                || kind.clone(),
                |source| format!("{kind}: {}", describe_without_values(source)),
            )
        }
    }
}

#[cfg(test)]
mod tests {
    use yepiao_election::json::from_canonical;

    use super::*;

    #[test]
    fn corruption_errors_report_the_position_but_not_the_value() {
        let text = r#"[1,"Wang Fang"]"#;
        let plain = serde_json::from_str::<Vec<u8>>(text);
        assert!(
            plain.as_ref().unwrap_err().to_string().contains("Wang Fang"),
            "the parser quotes it"
        );

        let faults = [
            (plain.or_corrupt("t.c"), "JSON Data error at line 1 column 14"),
            (
                from_canonical::<Vec<u8>>(text.as_bytes()).or_corrupt("t.c"),
                "JSON of another shape at column 14",
            ),
            (
                from_canonical::<Vec<u8>>(b"[1, 2]").or_corrupt("t.c"),
                "not canonical from byte 3 on",
            ),
            (
                Err::<Vec<u8>, _>(Faults(vec![VaultError::NoKey("Wang Fang".into())]))
                    .or_corrupt("t.c"),
                "Faults: NoKey",
            ),
        ];

        for (result, cause) in faults {
            let fault = result.unwrap_err();
            assert_eq!(fault.to_string(), format!("t.c is corrupt: {cause}"));
            assert!(!format!("{fault:?}").contains("Wang"));
        }
    }

    #[test]
    fn an_inconsistency_names_the_entity_and_its_id() {
        let poll = PollId::new("0195");

        let no_log = None::<()>.or_inconsistent(&poll, "has no log").unwrap_err();
        let no_voter = inconsistent(Entity::part(&poll, "voter", 12), "does not exist");

        assert_eq!(no_log.to_string(), "poll 0195 has no log");
        assert_eq!(no_voter.to_string(), "voter 12 of poll 0195 does not exist");
    }

    #[test]
    fn internal_errors_include_their_cause_or_source_location() {
        let failed =
            Err::<(), _>(std::io::Error::other("no room")).or_internal("cannot write").unwrap_err();
        assert_eq!(Error::from(failed).to_string(), "cannot write: no room");

        let convert = |number: i64| -> Result<u64, Error> { Ok(u64::try_from(number)?) };
        assert!(convert(-1).unwrap_err().to_string().contains(file!()));
    }
}
