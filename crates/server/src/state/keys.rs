//! The source of the service's keys.

use std::fmt;

use yepiao_flows::base::secrets::{Secrets, SecretsError};
use zeroize::Zeroizing;

/// The source of the keys.
pub enum Keys {
    /// The output of `yepiao secrets`.
    Text(Zeroizing<String>),
    /// Publicly known keys, for the demo and for tests. With `Time::Movable`, password hashing is
    /// fast and therefore weak.
    Demo,
}

impl Keys {
    pub fn parse(&self) -> Result<Secrets, SecretsError> {
        match self {
            Self::Text(text) => Secrets::read(text),
            Self::Demo => Ok(Secrets::demo()),
        }
    }
}

impl fmt::Debug for Keys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Keys")
    }
}
