//! Reads the documents of a record of version 4 in the form that the other checks need: the exact
//! documents of a full record, or those of a public record with an area of 1 for each voter.

use std::collections::BTreeMap;
use std::io::{Read, Seek};
use std::sync::Arc;

use serde::Serialize;
use serde::de::DeserializeOwned;
use yepiao_crypto::hash::Digest;

use super::Work;
use crate::certificate::public::PublicCertificate;
use crate::channels::line::{self, Line};
use crate::disclosure::{Facts, Statement};
use crate::head_counts::{Edition, InHeadCounts};
use crate::jws::{self, JwsFault};
use crate::log::opening::Keys;
use crate::paper::Sheet;
use crate::record::check::RecordCheck;
use crate::record::edition::{
    Approval, PublicRuling, PublicSheet, RecordFormat, open_approvals, open_facts,
};
use crate::record::fault::RecordFault;
use crate::record::files::{self, APPROVALS, CHANNELS, DOCUMENTS, MANIFEST};
use crate::record::manifest::Manifest;
use crate::ruling::{Remedy, Ruling};

/// This is far more than 100 rulings and the facts in any log need.
const MAX_DOCUMENTS: usize = 100_000;

/// The lines of `exact/documents.jsonl` by their digests, and whether a file has named each.
#[derive(Default)]
pub(super) struct ExactDocuments(BTreeMap<Digest, (Arc<str>, bool)>);

impl ExactDocuments {
    fn parse(bytes: &[u8]) -> Result<Self, RecordFault> {
        let text = std::str::from_utf8(bytes).ok().and_then(|text| text.strip_suffix('\n'));
        let lines = text.ok_or(RecordFault::Documents)?.split('\n');
        if lines.clone().nth(MAX_DOCUMENTS).is_some()
            || !lines.clone().is_sorted_by(|one, next| one < next)
        {
            return Err(RecordFault::Documents);
        }
        Ok(Self(lines.map(|line| (Digest::of(line.as_bytes()), (line.into(), false))).collect()))
    }

    fn take(&mut self, digest: Digest) -> Result<Arc<str>, RecordFault> {
        let (document, is_named) = self.0.get_mut(&digest).ok_or(RecordFault::NoExactDocument)?;
        *is_named = true;
        Ok(document.clone())
    }
}

impl<R: Read + Seek + Send> Work<'_, R> {
    /// Finds out the format and the edition. A manifest that does not parse is reported later.
    pub(super) fn find_edition(&mut self) {
        let manifest = self.file(MANIFEST).and_then(|bytes| Manifest::parse(bytes).ok());
        let Some(manifest) = manifest.filter(Manifest::has_two_editions) else { return };
        self.format = RecordFormat::TwoEditions;

        if self.record.container().names().any(files::is_exact) {
            let documents = self.parse(RecordCheck::Certificate, DOCUMENTS, ExactDocuments::parse);
            self.documents = documents.unwrap_or_default();
        } else {
            self.edition = Edition::Public;
            self.withheld = manifest.files;
            self.withheld.retain(|name, _| files::is_exact(name));
        }
    }

    /// A document that nothing names would be in the record without any check.
    pub(super) fn check_documents_are_named(&mut self) {
        if self.documents.0.values().any(|(_, is_named)| !is_named) {
            self.fail(RecordCheck::Certificate, DOCUMENTS, RecordFault::UnnamedDocument);
        }
    }

    /// Returns the content of a public document with its areas, and its exact document, if this is
    /// a full record.
    fn resolve<T: Serialize + DeserializeOwned + PartialEq>(
        &mut self,
        public: InHeadCounts<T>,
        exact: Digest,
        open: impl FnOnce(&[u8]) -> Result<T, JwsFault>,
    ) -> Result<(T, Option<String>), RecordFault> {
        if self.edition == Edition::Public {
            return Ok((public.into_unit_areas(), None));
        }

        let document = self.documents.take(exact)?;
        let content = open(document.as_bytes())?;
        if InHeadCounts::of(&content)? != public {
            return Err(RecordFault::EditionsDiffer);
        }
        Ok((content, Some(document.to_string())))
    }

    pub(super) fn resolve_facts(
        &mut self,
        public: InHeadCounts<Statement>,
        exact: Digest,
        keys: &Keys,
    ) -> Result<Facts, RecordFault> {
        let (statement, _) =
            self.resolve(public, exact, |text| open_facts(text, &keys.certificate))?;
        Ok(statement.into())
    }

    /// Opens a tally sheet of any format. A full record of version 4 also has its exact document.
    pub(super) fn open_sheet(
        &mut self,
        bytes: &[u8],
        keys: &Keys,
    ) -> Result<(Sheet, Option<String>), RecordFault> {
        if self.format == RecordFormat::Single {
            return Ok((Sheet::open(bytes, &keys.paper)?, None));
        }
        let PublicSheet { sheet, exact } = PublicSheet::open(bytes, &keys.paper)?;
        self.resolve(sheet, exact, |text| Sheet::open(text, &keys.paper))
    }

    /// Returns the exact document of a public certificate.
    pub(super) fn find_exact_certificate(
        &mut self,
        public: &[u8],
        keys: &Keys,
    ) -> Result<String, RecordFault> {
        let certificate: PublicCertificate =
            jws::open(PublicCertificate::FORMAT, &keys.certificate, public)?;
        Ok(self.documents.take(certificate.exact)?.to_string())
    }

    pub(super) fn resolve_ruling(
        &mut self,
        public: &PublicRuling,
        keys: &Keys,
    ) -> Result<Ruling, RecordFault> {
        let mut ruling = public.clone().into_unit_areas();
        if self.edition == Edition::Public {
            return Ok(ruling);
        }

        let facts = InHeadCounts::of(&public.facts)?;
        ruling.facts = self.resolve_facts(facts, public.exact, keys)?;
        ruling.superseded = self.find_exact_certificate(public.superseded.as_bytes(), keys)?;
        if let Remedy::Recount { sheet } = &mut ruling.remedy {
            let (_, exact) = self.open_sheet(sheet.as_bytes(), keys)?;
            *sheet = exact.unwrap_or_default();
        }
        Ok(ruling)
    }

    /// Reads `ballots.jsonl`. In a full record of version 4, its witnesses are in another file.
    pub(super) fn read_lines(&mut self, keys: Option<&Keys>) -> Option<Vec<Line>> {
        if self.format == RecordFormat::Single {
            return self.parse(RecordCheck::Annex, CHANNELS, line::parse);
        }

        let mut lines = self.parse(RecordCheck::Annex, CHANNELS, line::parse_public)?;
        let key = keys?.certificate;
        self.parse(RecordCheck::Annex, APPROVALS, |bytes| {
            add_approvals(&mut lines, open_approvals(bytes, &key)?)
        });
        Some(lines)
    }
}

fn add_approvals(lines: &mut [Line], approvals: Vec<Approval>) -> Result<(), RecordFault> {
    let mut approvals = approvals.into_iter().peekable();
    for line in &mut *lines {
        if let Some(own) = approvals.next_if(|one| one.index == line.index && one.has_content()) {
            line.attested_by = own.attested_by;
            line.approvals = own.approvals;
        }
    }

    match approvals.next() {
        Some(unused) => Err(RecordFault::Approval(unused.index)),
        None => Ok(line::check_all(lines)?),
    }
}
