//! Compares each certificate in a record with the result that the record gives.

use std::io::{Read, Seek};

use yepiao_crypto::hash::Digest;

use super::{Setup, Work};
use crate::certificate::public::{AreaCheck, PublicCertificate, PublicDecision, Supersession};
use crate::certificate::{CertificateFault, Decision, find_differences};
use crate::head_counts::Edition;
use crate::jcs::to_jcs;
use crate::jws;
use crate::record::check::RecordCheck;
use crate::record::edition::RecordFormat;
use crate::record::files::{CERTIFICATE, RULINGS};
use crate::ruling::{Correction, annulled_items};
use crate::strike::Strike;

/// The public result of a record of version 4, after any rulings.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PublicResult {
    /// An item that was annulled keeps its figures.
    pub decision: PublicDecision,
    /// What the head counts alone show about each item.
    pub area_checks: Vec<AreaCheck>,
}

/// A recomputed result.
#[derive(Clone, Copy)]
pub(super) enum Expected<'a> {
    Original(&'a Decision),
    /// The result after this many rulings.
    Corrected(usize, &'a Correction),
}

impl<R: Read + Seek + Send> Work<'_, R> {
    /// Checks the certificate that states this result, in each edition that the record has.
    pub(super) fn check_certificate(
        &mut self,
        setup: &Setup,
        strikes: &[Strike],
        expected: Expected<'_>,
    ) {
        let (position, decision) = match expected {
            Expected::Original(decision) => (0, decision),
            Expected::Corrected(position, correction) => (position, &correction.decision),
        };
        let file = if position < self.rulings.len() { RULINGS } else { CERTIFICATE };
        self.findings.examine(RecordCheck::Certificate, 1);

        let mut faults = Vec::new();
        if self.edition == Edition::Full {
            faults = self.compare_exact(setup, position, expected).unwrap_or_default();
        }
        if self.format == RecordFormat::TwoEditions {
            self.public = None;
            match self.compare_public(setup, strikes, position, decision) {
                Some(Ok(result)) => self.public = Some(result),
                Some(Err(found)) => faults.extend(found),
                None => {}
            }
        }

        for fault in faults {
            let check = if position == 0 { classify(&fault) } else { RecordCheck::Certificate };
            self.findings.fail(check, file, fault);
        }
    }

    /// Returns `None` if the certificate is missing, which is reported where it is looked up.
    fn compare_exact(
        &self,
        setup: &Setup,
        position: usize,
        expected: Expected<'_>,
    ) -> Option<Vec<CertificateFault>> {
        let key = &setup.opening.as_ref()?.keys.certificate;
        let bytes = match (self.rulings.get(position), self.format) {
            (Some(next), _) => next.superseded.as_bytes(),
            (None, RecordFormat::Single) => self.file(CERTIFICATE)?,
            (None, RecordFormat::TwoEditions) => self.exact_certificate.as_ref()?.as_bytes(),
        };

        Some(match expected {
            Expected::Original(decision) => decision.faults(bytes, key),
            Expected::Corrected(_, correction) => {
                find_differences(bytes, key, correction, None).unwrap_or_else(|fault| vec![fault])
            }
        })
    }

    /// Returns `None` if an input is missing, which another check reports.
    fn compare_public(
        &self,
        setup: &Setup,
        strikes: &[Strike],
        position: usize,
        decision: &Decision,
    ) -> Option<Result<PublicResult, Vec<CertificateFault>>> {
        let key = &setup.opening.as_ref()?.keys.certificate;
        let rules = setup.rules.as_ref()?.rules();
        let agenda = setup.package.as_ref()?;
        let roll = setup.roll.as_ref()?.totals;
        let turnout = self.turnout.as_ref()?;
        let bytes = match self.public_rulings.get(position) {
            Some(next) => next.superseded.as_bytes(),
            None => self.file(CERTIFICATE)?,
        };

        let compare = || {
            let stated: PublicCertificate = jws::open(PublicCertificate::FORMAT, key, bytes)?;
            let mut decision =
                PublicDecision { roll, ..PublicDecision::of(decision, turnout, rules, strikes)? };
            if self.edition == Edition::Public {
                decision.adopt_outcomes(&stated.decision, agenda, rules, strikes)?;
            }
            let area_checks = decision.area_checks(agenda, rules, strikes)?;

            let correction = self.find_supersession(position)?;
            let expected = PublicCertificate { decision, exact: stated.exact, correction };
            let faults = expected.find_differences(&stated)?;
            let result = PublicResult { decision: expected.decision, area_checks };
            Ok(if faults.is_empty() { Ok(result) } else { Err(faults) })
        };
        Some(compare().unwrap_or_else(|fault: CertificateFault| Err(vec![fault])))
    }

    /// Says how the public certificate after this many rulings follows from the last of them.
    fn find_supersession(&self, rulings: usize) -> Result<Option<Supersession>, CertificateFault> {
        let last = rulings.checked_sub(1).and_then(|last| self.public_rulings.get(last));
        let Some(last) = last else { return Ok(None) };

        Ok(Some(Supersession {
            supersedes: Digest::of(last.superseded.as_bytes()),
            ruling: Digest::of(&to_jcs(last)?),
            annulled: annulled_items(self.rulings.get(..rulings).unwrap_or_default()),
        }))
    }
}

/// Attributes a certificate fault to either the outcome check or the certificate check.
fn classify(fault: &CertificateFault) -> RecordCheck {
    match fault {
        CertificateFault::Differs(difference) => {
            let outcome = ["extent", "items", "participation", "roll"]
                .iter()
                .any(|field| difference.path.starts_with(field));
            if outcome { RecordCheck::Outcome } else { RecordCheck::Certificate }
        }
        CertificateFault::NotCounted
        | CertificateFault::Roll
        | CertificateFault::Turnout
        | CertificateFault::Impossible { .. }
        | CertificateFault::Decide(_) => RecordCheck::Outcome,
        CertificateFault::Jws(_) | CertificateFault::Json(_) => RecordCheck::Certificate,
    }
}
