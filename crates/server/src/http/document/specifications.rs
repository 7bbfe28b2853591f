//! Serves the specifications that the OpenAPI document links to, so that the links work on any
//! installation and match its version.

use crate::render::pages::GeneratedFile;

/// The voting protocol and the ballot format.
pub static SPECIFICATIONS: [GeneratedFile; 2] = [
    GeneratedFile::new("/api/docs/protocol.md", || Ok(yepiao_spec::PROTOCOL.to_owned())),
    GeneratedFile::new("/api/docs/belenios-format.md", || {
        Ok(yepiao_spec::BELENIOS_FORMAT.to_owned())
    }),
];
