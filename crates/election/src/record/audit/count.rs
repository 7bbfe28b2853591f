//! Checks what came after the voting: the trustees' signatures and proofs, the outcome, the
//! certificate.

use std::collections::BTreeSet;
use std::io::{Read, Seek};

use super::certificates::Expected;
use super::{Setup, Sides, Work};
use crate::audit::{AuditedArchive, Totals};
use crate::certificate::{Decision, Sources};
use crate::channels::turnout::Participation;
use crate::count::Count;
use crate::head_counts::{Edition, InHeadCounts};
use crate::log::closing::{Closing, Statement};
use crate::log::replay::History;
use crate::paper::Sheet;
use crate::record::check::RecordCheck;
use crate::record::edition::RecordFormat;
use crate::record::fault::RecordFault;
use crate::record::files::{self, CERTIFICATE, CLOSING, PEOPLE};
use crate::strike::Strike;
use crate::strong::{self, Decryption};
use crate::tally::ElectionResult;

impl<R: Read + Seek + Send> Work<'_, R> {
    /// Computes the statement that the trustees must sign. A public record has to take the digest of
    /// the area tally from the statement itself.
    pub(super) fn compute_statement(
        &mut self,
        history: Option<&History>,
        sides: &Sides,
    ) -> Option<Statement> {
        let phi = sides.people.facts.election.as_ref()?.phi();
        let sheet = history?.sheet.as_ref()?;
        let area = match &sides.area {
            Some(area) => area.facts.tally_event?,
            None => {
                let signed = Closing::parse(self.file(CLOSING)?).ok()?.statement;
                self.parse(RecordCheck::Closing, CLOSING, |_| signed.parse::<Statement>())?.area
            }
        };
        Some(Statement::new(phi, sheet, [sides.people.facts.tally_event?, area]))
    }

    /// Checks `closing.json`, which the trustees signed.
    pub(super) fn closing(
        &mut self,
        statement: Option<&Statement>,
        sides: &Sides,
    ) -> Option<Closing> {
        let closing = self.parse(RecordCheck::Closing, CLOSING, Closing::parse)?;
        let faults = closing.faults(&sides.people.facts.trustees, statement?);
        self.findings.examine(RecordCheck::Closing, closing.signatures.len());
        self.findings.fail_all(RecordCheck::Closing, CLOSING, faults);
        Some(closing)
    }

    /// Checks the strong proofs of every trustee who published a share.
    pub(super) fn strong(&mut self, sides: &Sides) {
        let people = &sides.people.facts;
        let area = &sides.weighted().facts;
        let find_owner =
            |name: &String| files::strong_owner(name).or_else(|| files::exact_strong_owner(name));
        let stored: BTreeSet<usize> = self.files.keys().filter_map(find_owner).collect();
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

            let key = people.trustees.owner(owner).and_then(|trustee| trustee.key);
            let statement = |has_area: bool| {
                let side = |event, tally, share| strong::Side { event, tally, share };
                let area = side(area.tally_event?, &area.tally, area_share);
                Some(Decryption {
                    phi: people.election.as_ref()?.phi(),
                    owner,
                    key: key?,
                    people: side(people.tally_event?, &people.tally, people_share),
                    area: has_area.then_some(area),
                })
            };

            let has_editions = self.format == RecordFormat::TwoEditions;
            self.check_proof(&file, statement(!has_editions));
            if has_editions && self.edition == Edition::Full {
                self.check_proof(&files::exact_strong(owner), statement(true));
            }
        }
    }

    /// `statement` is `None` if an archive lacks a part of it, which its own audit reports.
    fn check_proof(&mut self, file: &str, statement: Option<Decryption<'_>>) {
        let fault = match (self.file(file), statement) {
            (None, _) => Some(RecordFault::Missing),
            (Some(_), None) => None,
            (Some(bytes), Some(statement)) => {
                let owner = statement.owner;
                statement.verify(bytes).err().map(|fault| RecordFault::Strong { owner, fault })
            }
        };
        if let Some(fault) = fault {
            self.fail(RecordCheck::Strong, file, fault);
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
        self.file(CERTIFICATE)?;
        let opening = setup.opening.as_ref()?;
        let rules = setup.rules.as_ref()?;
        let package = setup.package.as_ref()?;
        let people = result(&sides.people)?;
        let area = result(sides.weighted())?;

        let mut roll = setup.roll.as_ref()?.totals;
        if self.edition == Edition::Public {
            roll = InHeadCounts::of(&roll).ok()?.into_unit_areas();
        }

        let certified =
            self.digests.iter().chain(&self.withheld).filter(|(name, _)| files::is_certified(name));
        let sources = Sources {
            opening,
            election: sides.people.facts.election.as_ref()?,
            rules,
            roll,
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

        self.check_certificate(setup, strikes, Expected::Original(&expected));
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
