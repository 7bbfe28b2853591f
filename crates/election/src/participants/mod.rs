//! Programs of the people who take part: trustees make and use their keys, registrars make the
//! voters' credentials.
//!
//! No check of a record needs any of this, so an auditor can skip it. [`ceremony`] makes a joint
//! key, [`custody`] keeps a trustee's key and decrypts with it, [`registrar`] makes credentials
//! outside of the service.

pub mod ceremony;
pub mod custody;
pub mod registrar;
