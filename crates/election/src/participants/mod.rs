//! Code that participants run on their own computers. Trustees generate and use their keys, and
//! registrars generate the voters' credentials.
//!
//! Verifying a record does not use this module, so auditors can skip it. [`ceremony`] generates a
//! joint key, [`custody`] stores a trustee's key and decrypts with it, and [`registrar`] generates
//! credentials outside the service.

pub mod ceremony;
pub mod custody;
pub mod registrar;
