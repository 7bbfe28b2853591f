//! The specifications that the service publishes with its API documentation.
//!
//! This folder is a crate because `cargo package` cannot include files from outside a package.

/// The voting protocol, in Markdown.
pub const PROTOCOL: &str = include_str!("protocol.md");

/// The format of ballots and archives, in Markdown.
pub const BELENIOS_FORMAT: &str = include_str!("belenios-format.md");
