//! `manifest.json`: which files a record has, each with its SHA-256.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

use super::files::{APPROVALS, RULINGS, STRIKES};
use crate::jcs::{from_jcs, to_jcs};
use crate::json::{JsonFault, shown};

/// The value of `format`.
pub const FORMAT: &str = "yepiao/record/v1";
/// The value of `format` if candidates were struck off. It makes older verifiers reject the record
/// instead of reporting the wrong winners.
pub const FORMAT_2: &str = "yepiao/record/v2";
/// The value of `format` if a ruling corrected the result.
const FORMAT_3: &str = "yepiao/record/v3";
/// The value of `format` in both editions of a record that keeps exact areas apart.
const FORMAT_4: &str = "yepiao/record/v4";

/// The manifest: canonical JSON (RFC 8785).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Manifest {
    /// Every file but the manifest.
    pub files: BTreeMap<String, Digest>,
    /// It follows from the files.
    pub format: String,
}

/// Why a manifest is invalid or does not match the files.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ManifestFault {
    /// Not the canonical JSON of a manifest.
    #[error("{0}")]
    Json(#[from] JsonFault),
    /// The format is not supported.
    #[error("format: not {FORMAT}")]
    Format,
    /// A listed file is missing.
    #[error("lists {}, which is missing", shown(.0))]
    Missing(String),
    /// A file is not listed in the manifest.
    #[error("not listed in the manifest")]
    Unnamed,
    /// A file does not match its digest.
    #[error("the contents do not match the SHA-256 in the manifest")]
    Digest,
}

/// The format of a record with these files.
fn format_of(files: &BTreeMap<String, Digest>) -> &'static str {
    if files.contains_key(APPROVALS) {
        FORMAT_4
    } else if files.contains_key(RULINGS) {
        FORMAT_3
    } else if files.contains_key(STRIKES) {
        FORMAT_2
    } else {
        FORMAT
    }
}

impl Manifest {
    /// The manifest of these files.
    pub fn new(files: BTreeMap<String, Digest>) -> Self {
        let format = format_of(&files).to_owned();
        Self { files, format }
    }

    /// Reads the bytes of `manifest.json`.
    pub fn parse(bytes: &[u8]) -> Result<Self, ManifestFault> {
        let manifest: Self = from_jcs(bytes)?;
        match format_of(&manifest.files) {
            format if manifest.format == format => Ok(manifest),
            FORMAT => Err(ManifestFault::Format),
            format => Err(JsonFault::at("format", format!("not {format}")).into()),
        }
    }

    pub(super) fn has_two_editions(&self) -> bool {
        self.format == FORMAT_4
    }

    /// The bytes of `manifest.json`.
    pub fn to_bytes(&self) -> Result<Vec<u8>, JsonFault> {
        to_jcs(self)
    }
}
