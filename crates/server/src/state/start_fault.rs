//! Errors that can occur when starting the service or running a command.

use yepiao_flows::Error;
use yepiao_flows::base::secrets::SecretsError;
use yepiao_flows::base::vault::VaultError;
use yepiao_store::{MigrationError, StoreError};

/// Why a service cannot start, or a command failed.
#[derive(Debug, thiserror::Error)]
pub enum StartFault {
    /// The keys are invalid.
    #[error("{0}")]
    Secrets(String),
    /// A movable clock is not allowed with these keys.
    #[error("an adjustable clock requires secrets made with `yepiao secrets --test`")]
    TestClock,
    /// The public URL is invalid.
    #[error(
        "the public address has to begin with https:// (http:// only for localhost and tests), without a path"
    )]
    PublicUrl,
    /// The settings for SMS are invalid.
    #[error("{0}")]
    Sms(String),
    /// The settings for the real-name service are invalid.
    #[error("{0}")]
    Identity(String),
    /// The database cannot be used.
    #[error("{0}")]
    Database(String),
    /// The service cannot listen on this address.
    #[error("cannot listen: {0}")]
    Listen(std::io::Error),
    /// The operating system failed to provide a resource, such as a thread.
    #[error("{0}")]
    Machine(String),
    /// The command is not allowed, or it refers to something that does not exist.
    #[error("{0}")]
    Refused(String),
}

impl From<SecretsError> for StartFault {
    fn from(error: SecretsError) -> Self {
        Self::Secrets(error.to_string())
    }
}

impl From<VaultError> for StartFault {
    fn from(error: VaultError) -> Self {
        Self::Secrets(error.to_string())
    }
}

impl From<MigrationError> for StartFault {
    fn from(fault: MigrationError) -> Self {
        match fault {
            MigrationError::Store(error) => error.into(),
            fault => Self::Database(fault.to_string()),
        }
    }
}

impl From<StoreError> for StartFault {
    fn from(error: StoreError) -> Self {
        if matches!(error, StoreError::Forbidden(_)) {
            let [chinese, english] = StoreError::GRANT_ADVICE;
            return Self::Database(format!("{error}: {chinese} ({english})"));
        }

        Self::Database(error.to_string())
    }
}

impl From<Error> for StartFault {
    fn from(error: Error) -> Self {
        Self::Refused(error.to_string())
    }
}
