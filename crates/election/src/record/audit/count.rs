//! Checks what came after the voting: the trustees' signatures and proofs, the outcome, the
//! certificate.

use std::collections::BTreeSet;
use std::io::{Read, Seek};

use super::{Setup, Sides, Work};
use crate::audit::{AuditedArchive, Totals};
use crate::certificate::{CertificateFault, Decision, Sources};
use crate::channels::turnout::Participation;
use crate::count::Count;
use crate::log::closing::{Closing, Statement};
use crate::log::replay::History;
use crate::paper::Sheet;
use crate::record::check::RecordCheck;
use crate::record::fault::RecordFault;
use crate::record::files::{self, CERTIFICATE, CLOSING, PEOPLE};
use crate::strike::Strike;
use crate::strong::{self, Decryption};
use crate::tally::ElectionResult;

impl<R: Read + Seek + Send> Work<'_, R> {
    /// Checks `closing.json`, which the trustees signed.
    pub(super) fn closing(
        &mut self,
        statement: Option<&Statement>,
        sides: &Sides,
    ) -> Option<Closing> {
        let closing = self.parse(RecordCheck::Closing, CLOSING, Closing::parse)?;
        let faults = closing.faults(&sides.people.facts.trustees, statement?);
        self.findings.examine(RecordCheck::Closing, closing.signatures.len());
        faults.into_iter().for_each(|fault| self.fail(RecordCheck::Closing, CLOSING, fault));
        Some(closing)
    }

    /// Checks the strong proof of every trustee who published a share.
    pub(super) fn strong(&mut self, sides: &Sides) {
        let people = &sides.people.facts;
        let area = &sides.area.facts;
        let stored: BTreeSet<usize> =
            self.files.keys().filter_map(|name| files::strong_owner(name)).collect();
        let share_owners = people.shares.keys().chain(area.shares.keys()).copied();

        for owner in share_owners.chain(stored).collect::<BTreeSet<_>>() {
            self.findings.examine(RecordCheck::Strong, 1);
            let file = files::strong(owner);
            let (people_share, area_share) =
                match (people.shares.get(&owner), area.shares.get(&owner)) {
                    (Some(people_share), Some(area_share)) => (people_share, area_share),
                    (None, None) => {
                        self.fail(RecordCheck::Strong, &file, RecordFault::NoShare(owner));
                        continue;
                    }
                    _ => {
                        self.fail(RecordCheck::Strong, PEOPLE, RecordFault::OneShare(owner));
                        continue;
                    }
                };

            let Some(bytes) = self.files.get(&file) else {
                self.fail(RecordCheck::Strong, &file, RecordFault::Missing);
                continue;
            };
            let key = people.trustees.owner(owner).and_then(|trustee| trustee.key);
            let (Some(election), Some(key), Some(people_event), Some(area_event)) =
                (&people.election, key, people.tally_event, area.tally_event)
            else {
                continue;
            };

            let decryption = Decryption {
                phi: election.phi(),
                owner,
                key,
                people: strong::Side {
                    event: people_event,
                    tally: &people.tally,
                    share: people_share,
                },
                area: strong::Side { event: area_event, tally: &area.tally, share: area_share },
            };
            if let Err(fault) = decryption.verify(bytes) {
                self.findings.fail(
                    RecordCheck::Strong,
                    &file,
                    RecordFault::Strong { owner, fault },
                );
            }
        }
    }

    /// Computes the outcome from the totals and checks that the original certificate says the same.
    /// Returns the expected certificate.
    pub(super) fn outcome(
        &mut self,
        setup: &Setup,
        history: Option<&History>,
        sides: &Sides,
        paper: Option<&Sheet>,
        participation: Option<Participation>,
        strikes: &[Strike],
    ) -> Option<Decision> {
        let current = self.files.get(CERTIFICATE)?.as_slice();
        let (file, bytes) = match self.rulings.first() {
            Some(first) => (files::RULINGS, first.superseded.as_bytes()),
            None => (CERTIFICATE, current),
        };

        let opening = setup.opening.as_ref()?;
        let rules = setup.rules.as_ref()?;
        let package = setup.package.as_ref()?;
        let people = result(&sides.people)?;
        let area = result(&sides.area)?;

        let certified = self.digests.iter().filter(|(name, _)| files::is_certified(name));
        let sources = Sources {
            opening,
            election: sides.people.facts.election.as_ref()?,
            rules,
            roll: setup.roll.as_ref()?.totals,
            participation: participation?,
            people: &people,
            area: &area,
            paper: paper?,
            history: history?,
            files: certified.map(|(name, digest)| (name.clone(), *digest)).collect(),
        };

        self.findings.examine(RecordCheck::Outcome, package.items.len());
        let expected = match Decision::of(sources, package, strikes) {
            Ok(expected) => expected,
            Err(fault) => {
                self.findings.fail(RecordCheck::Outcome, PEOPLE, fault);
                return None;
            }
        };

        self.findings.examine(RecordCheck::Certificate, 1);
        for fault in expected.faults(bytes, &opening.keys.certificate) {
            self.findings.fail(classify_fault(&fault), file, fault);
        }
        Some(expected)
    }
}

/// The decrypted totals of one archive.
pub(super) fn result(side: &AuditedArchive) -> Option<ElectionResult> {
    let Some(Totals::Published(rows)) = &side.report.totals else { return None };
    Some(ElectionResult {
        result: rows.iter().map(|row| row.iter().map(|number| Count(*number)).collect()).collect(),
    })
}

/// Attributes a certificate fault to either the outcome check or the certificate check.
fn classify_fault(fault: &CertificateFault) -> RecordCheck {
    match fault {
        CertificateFault::Differs(difference) => {
            let outcome = ["extent", "items", "participation", "roll"]
                .iter()
                .any(|field| difference.path.starts_with(field));
            if outcome { RecordCheck::Outcome } else { RecordCheck::Certificate }
        }
        CertificateFault::NotCounted | CertificateFault::Roll | CertificateFault::Decide(_) => {
            RecordCheck::Outcome
        }
        CertificateFault::Jws(_) | CertificateFault::Json(_) => RecordCheck::Certificate,
    }
}
