//! Checks `rulings.jsonl` and the certificates that follow from it.

use std::io::{Read, Seek};

use serde::Serialize;
use serde::de::DeserializeOwned;
use yepiao_crypto::ed25519::VerifyingKey;

use super::certificates::Expected;
use super::count::result;
use super::{Setup, Sides, Work};
use crate::certificate::Decision;
use crate::channels::turnout::paper_voters;
use crate::head_counts::Edition;
use crate::jcs::{from_jcs, parse_lines};
use crate::json::JsonFault;
use crate::log::opening::Opening;
use crate::log::replay::History;
use crate::paper::Sheet;
use crate::paper::check::content_faults;
use crate::record::check::RecordCheck;
use crate::record::edition::{PublicRuling, PublicSheet, RecordFormat};
use crate::record::files::{CERTIFICATE, RULINGS};
use crate::ruling::{Basis, Correction, MAX_RULINGS, Remedy, RulingError};
use crate::strike::Strike;

impl<R: Read + Seek + Send> Work<'_, R> {
    /// Reads the rulings, if there are any, and finds the exact certificate that follows them.
    pub(super) fn load_rulings(&mut self, setup: &Setup) {
        if self.format == RecordFormat::Single {
            let rulings = self.parse(RecordCheck::Certificate, RULINGS, parse_rulings);
            self.rulings = rulings.unwrap_or_default();
            return;
        }

        let Some(Opening { keys, .. }) = &setup.opening else { return };
        let public: Vec<PublicRuling> =
            self.parse(RecordCheck::Certificate, RULINGS, parse_rulings).unwrap_or_default();
        match public.iter().map(|ruling| self.resolve_ruling(ruling, keys)).collect() {
            Ok(rulings) => (self.rulings, self.public_rulings) = (rulings, public),
            Err(fault) => self.fail(RecordCheck::Certificate, RULINGS, fault),
        }

        if self.edition == Edition::Full
            && let Some(certificate) = self.files.get(CERTIFICATE).cloned()
        {
            match self.find_exact_certificate(&certificate, keys) {
                Ok(exact) => self.exact_certificate = Some(exact),
                Err(fault) => self.fail(RecordCheck::Certificate, CERTIFICATE, fault),
            }
        }
    }

    /// Applies each ruling to the `original` result, and returns the result after the last one.
    pub(super) fn check_rulings(
        &mut self,
        setup: &Setup,
        history: Option<&History>,
        sides: &Sides,
        sheet: Option<&Sheet>,
        strikes: &[Strike],
        original: &Decision,
    ) -> Option<Correction> {
        if self.rulings.is_empty() {
            return None;
        }

        // The original result needed all of these, so none of them can be missing.
        let history = history?;
        let basis = Basis {
            opening: setup.opening.as_ref()?,
            election: sides.people.facts.election.as_ref()?,
            agenda: setup.package.as_ref()?,
            rules: setup.rules.as_ref()?,
            strikes,
            people: &result(&sides.people)?,
            area: &result(sides.weighted())?,
            sheet: sheet?,
        };
        let voters = paper_voters(history, &sides.weighted().facts.credentials).ok()?;
        let areas: Vec<u64> = voters.iter().map(|(_, weight)| weight.area).collect();

        let open_sheet: fn(&[u8], &VerifyingKey) -> _ = match self.edition {
            Edition::Full => Sheet::open,
            Edition::Public => {
                |bytes, key| Ok(PublicSheet::open(bytes, key)?.sheet.into_unit_areas())
            }
        };

        let mut latest = None;
        for line in 1..=self.rulings.len() {
            let rulings = self.rulings.get(..line)?;
            let correction = match Correction::of(&basis, original, rulings, open_sheet) {
                Ok(correction) => correction,
                Err(fault) => {
                    self.findings.examine(RecordCheck::Certificate, 1);
                    let fault = JsonFault::at(format!("line {line}"), fault);
                    self.findings.fail(RecordCheck::Certificate, RULINGS, fault);
                    return None;
                }
            };

            if let Remedy::Recount { sheet } = &rulings.last()?.remedy {
                let mut faults =
                    content_faults(&correction.sheet, basis.election, history.closed, &areas);
                faults.retain(|fault| !self.is_declared(fault, sheet.as_bytes()));
                self.findings.fail_all(RecordCheck::Paper, RULINGS, faults);
            }

            self.check_certificate(setup, strikes, Expected::Corrected(line, &correction));
            latest = Some(correction);
        }
        latest
    }
}

fn parse_rulings<T: Serialize + DeserializeOwned>(bytes: &[u8]) -> Result<Vec<T>, JsonFault> {
    let lines = bytes.split_inclusive(|byte| *byte == b'\n').count();
    if (1..=MAX_RULINGS).contains(&lines) {
        parse_lines(bytes, from_jcs)
    } else {
        Err(JsonFault::at(".", RulingError::Count))
    }
}
