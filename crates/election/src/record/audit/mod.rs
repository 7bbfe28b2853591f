//! Runs all checks on a record. [`audit`] lists them in order.
//!
//! Every check runs regardless of what the others found. A check whose input is missing is reported
//! as impossible, which makes the record invalid. Large files are streamed: first the log, then
//! both archives in parallel (each ballot is checked once for both), then the logged ballots, from
//! which both archives are rebuilt and compared. This takes about 400 bytes of memory per ballot,
//! in addition to the archive audits ([`crate::audit`]).
//!
//! A public record goes through the same checks, with an area of 1 for every voter.

mod certificates;
mod count;
mod disclosure;
mod editions;
mod envelopes;
mod lost;
mod rebuild;
mod rulings;
mod setup;
pub(super) mod streams;
mod strikes;
mod votes;

use std::collections::{BTreeMap, BTreeSet};
use std::io::{Read, Seek};

pub use certificates::PublicResult;
use editions::ExactDocuments;
use streams::MaybeStream;
use strikes::Notices;
use yepiao_crypto::elgamal::Ciphertext;
use yepiao_crypto::group::Encoding;
use yepiao_crypto::hash::Digest;

use super::check::RecordCheck;
use super::edition::{PublicRuling, RecordFormat};
use super::fault::{RecordFault, Side};
use super::files::{self, CERTIFICATE, CLOSING, MANIFEST};
use super::manifest::{Manifest, ManifestFault};
use super::reader::Record;
use super::remarks::{RecordFacts, Remarks};
use super::report::{ArchiveReports, LogCounts, RecordFindings, RecordReport, RecordStage};
use super::supplement::Supplement;
use crate::audit::{AuditedArchive, Progress, Stage, audit_alone, audit_pair};
use crate::certificate::{CountedItem, Decision};
use crate::channels::public_turnout::PublicTurnout;
use crate::channels::turnout::count_ballots_by_level;
use crate::credential::CredentialList;
use crate::disclosure::{Attested, Facts};
use crate::envelope::Note;
use crate::head_counts::Edition;
use crate::log::closing::{Closing, Statement};
use crate::log::leaf::State;
use crate::log::loss::{Loss, LostVotes};
use crate::log::opening::Opening;
use crate::log::receipt::Receipt;
use crate::log::replay::{History, LoggedBallot};
use crate::log::stage::Stage as LogStage;
use crate::package::Agenda;
use crate::parameters::Election;
use crate::roll::MaskedRoll;
use crate::rules::{Identification, Ranking, RuleSet};
use crate::ruling::{Ruling, annulled_items};
use crate::strike::Strike;
use crate::trustees::Trustees;

/// The result of an audit, including the data that trustees need for decryption.
pub struct AuditedRecord {
    /// The result of each check.
    pub report: RecordReport,
    /// The announced agenda, if it could be parsed.
    pub agenda: Option<Agenda>,
    /// The expected certificate, recomputed from the totals after any recount. An item that was
    /// annulled keeps its figures, so check [`Self::annulled`] too. A public record has none.
    pub decision: Option<Decision>,
    /// The checked public certificate, in either edition of version 4.
    pub public: Option<PublicResult>,
    /// The tallies to sign and decrypt. `None` unless this is a full record without faults.
    pub decryption: Option<ToDecrypt>,
    /// The hashes of all readable leaves, used to check saved checkpoints and receipts.
    pub leaf_hashes: Vec<Digest>,
    /// The log's final state, used to check entries that were added later.
    pub(super) log_stage: Option<LogStage>,
    ballots_by_level: BTreeMap<Identification, usize>,
    /// Every logged ballot with its status, sorted by leaf index. Used to check receipts.
    pub ballots: Vec<LoggedBallot>,
    /// The candidates struck off after the announcement.
    pub strikes: Vec<Strike>,
    /// Notes on envelopes that involved a proxy, guardian or helper, or were entered late.
    pub envelopes: Vec<Note>,
    /// The losses that the log declares after a restore from backup.
    pub losses: Vec<Loss>,
    /// The lost ballots whose receipts were handed in. In a public record, each has an area of 1.
    pub lost_votes: Option<LostVotes>,
    /// The rulings that corrected the result. In a full record, their documents are the exact ones.
    pub rulings: Vec<Ruling>,
    /// The same rulings with the sheets and certificates that `rulings.jsonl` has.
    pub rulings_as_written: Vec<Ruling>,
    /// The voters' areas, in a full record.
    areas: Option<CredentialList>,
    attested: Option<Attested>,
    /// The last facts that the log states.
    logged_facts: Option<Facts>,
    supplement: Option<Supplement>,
    /// The facts that follow from the log's `void` entries and its losses.
    proven_facts: Facts,
    ranking: Option<Ranking>,
    /// Whether the rules allow online votes only on an official platform. The record does not show
    /// whether anybody voted there.
    pub has_official_platform: bool,
}

impl AuditedRecord {
    /// Whether the log states that the paper ballots were signed (记名).
    pub fn has_signed_ballots(&self) -> bool {
        self.logged_facts.as_ref().is_some_and(Facts::has_signed_ballots)
    }

    /// Returns the positions of the items whose result was annulled.
    pub fn annulled(&self) -> BTreeSet<usize> {
        annulled_items(&self.rulings)
    }

    /// Finds the declared loss that explains why a receipt's ballot is missing. Ballots logged
    /// after a restore must be newer than the lost ones.
    pub fn find_loss(&self, receipt: &Receipt) -> Option<Loss> {
        self.losses.iter().copied().find(|loss| {
            let next_ballot = self.ballots.iter().find(|ballot| ballot.index >= loss.kept);
            loss.explains_receipt(receipt)
                && next_ballot.is_none_or(|ballot| ballot.time > receipt.leaf.time)
        })
    }

    /// How the voters of the counted electronic ballots were identified. [`Remarks::levels`] also
    /// includes paper voters, who only signed an envelope.
    pub const fn ballots_by_level(&self) -> &BTreeMap<Identification, usize> {
        &self.ballots_by_level
    }

    /// How many of the [`Self::envelopes`] came from a ballot box.
    pub fn boxed_envelopes(&self) -> usize {
        self.envelopes.iter().filter(|note| note.ballot_box.is_some()).count()
    }

    /// The area with which a voter's ballot was counted. Only a full record shows it.
    pub fn area_of(&self, credential: &Encoding) -> Option<u64> {
        Some(self.areas.as_ref()?.find(credential)?.1.weight)
    }

    /// Finds the ballot with this leaf index.
    pub fn ballot(&self, index: u64) -> Option<&LoggedBallot> {
        self.ballots.get(self.ballots.binary_search_by_key(&index, |ballot| ballot.index).ok()?)
    }
}

/// The tallies that trustees agree on and decrypt, with everything needed for it. All of it was
/// recomputed.
pub struct ToDecrypt {
    /// The record's format, which decides the proofs that a trustee sends.
    pub format: RecordFormat,
    /// The opening.
    pub opening: Opening,
    /// The election.
    pub election: Election,
    /// The trustees.
    pub trustees: Trustees,
    /// The trustees' JSON, exact bytes.
    pub trustees_json: Vec<u8>,
    /// The closing statement, called C in the protocol.
    pub statement: Statement,
    /// Both encrypted tallies, people first.
    pub tallies: [Vec<Vec<Ciphertext>>; 2],
    /// The signed closing statement, if there is one.
    pub closing: Option<Closing>,
}

/// Audits a record. `progress` receives the number of bytes read, out of roughly [`Record::size`].
pub fn audit<R: Read + Seek + Send>(
    record: &Record<R>,
    progress: &mut dyn FnMut(Progress),
) -> AuditedRecord {
    run(record, progress, |work, progress| work.audit_archives(progress)).finish()
}

/// Audits a full record and its public edition. Nearly all the time goes into the ballots of
/// `people.bel`, so they are checked only once if both records have the same file.
#[cfg(feature = "service")]
pub fn audit_editions<R: Read + Seek + Send>(
    full: &Record<R>,
    public: &Record<R>,
) -> [RecordReport; 2] {
    let checked = run(full, &mut |_| {}, |work, progress| work.audit_archives(progress));
    let full = checked.audited.report;
    let people = checked.sides.people;

    let checked = run(public, &mut |_| {}, |work, progress| {
        work.finish(files::PEOPLE, MaybeStream(public.stream(files::PEOPLE)));
        let is_same = work.digests.get(files::PEOPLE) == full.digests.get(files::PEOPLE);
        if is_same && work.edition == Edition::Public {
            Sides { people, area: None }
        } else {
            work.audit_archives(progress)
        }
    });
    [full, checked.audited.report]
}

fn run<'r, R: Read + Seek + Send>(
    record: &'r Record<R>,
    progress: &mut dyn FnMut(Progress),
    audit_archives: impl FnOnce(&mut Work<'r, R>, &mut dyn FnMut(Progress)) -> Sides,
) -> Checked {
    let mut work = Work {
        record,
        findings: RecordFindings::default(),
        digests: BTreeMap::new(),
        files: BTreeMap::new(),
        read: 0,
        losses: Vec::new(),
        lost_receipts: Vec::new(),
        close_index: None,
        notices: Notices::default(),
        logged_facts: None,
        supplement: None,
        rulings: Vec::new(),
        format: RecordFormat::Single,
        edition: Edition::Full,
        withheld: BTreeMap::new(),
        documents: ExactDocuments::default(),
        facts_entries: Vec::new(),
        merged_remarks: 0,
        turnout: None,
        public_rulings: Vec::new(),
        exact_certificate: None,
        attested: None,
        public: None,
    };

    work.check_container();
    work.load();
    work.find_edition();
    let setup = work.setup();
    work.load_rulings(&setup);
    let history = work.log(&setup);
    progress(Progress { bytes: work.read, ballots: 0 });

    let sides = audit_archives(&mut work, progress);
    work.opening(&setup, &sides);
    work.check_pair(&sides);
    work.listed(history.as_ref(), &sides);
    work.rebuild(history.as_ref(), &sides, progress);
    work.close(setup, history, sides)
}

/// An audit whose checks have all run, with its archives still intact.
struct Checked {
    audited: AuditedRecord,
    sides: Sides,
    closing: Option<Closing>,
}

impl Checked {
    /// Takes the voters' areas and what trustees need out of a full record's archives.
    fn finish(self) -> AuditedRecord {
        let Self { audited, sides: Sides { people, area }, closing } = self;
        let Some(area) = area else { return audited };

        let report = &audited.report;
        let decryption = match (&report.opening, people.facts.election, &report.statement) {
            (Some(opening), Some(election), Some(statement)) if report.is_valid() => {
                Some(ToDecrypt {
                    format: report.format,
                    opening: opening.clone(),
                    election,
                    trustees: people.facts.trustees,
                    trustees_json: people.facts.setup.trustees,
                    statement: statement.clone(),
                    tallies: [people.facts.tally, area.facts.tally],
                    closing,
                })
            }
            _ => None,
        };
        AuditedRecord { decryption, areas: Some(area.facts.credentials), ..audited }
    }
}

/// The record's archives.
struct Sides {
    people: AuditedArchive,
    /// `None` in a public record.
    area: Option<AuditedArchive>,
}

impl Sides {
    fn each(&self) -> impl Iterator<Item = (Side, &AuditedArchive)> {
        let area = self.area.as_ref().map(|area| (Side::Area, area));
        std::iter::once((Side::People, &self.people)).chain(area)
    }

    /// The archive that has the voters' areas, which are all 1 in a public record.
    fn weighted(&self) -> &AuditedArchive {
        self.area.as_ref().unwrap_or(&self.people)
    }

    /// The later stage of the two.
    fn stage(&self) -> Stage {
        self.people.report.stage.max(self.weighted().report.stage)
    }
}

/// The files that were frozen before voting. Each is `None` if it could not be read.
struct Setup {
    opening: Option<Opening>,
    rules: Option<RuleSet>,
    package: Option<Agenda>,
    roll: Option<MaskedRoll>,
}

/// The state of an audit in progress.
struct Work<'r, R> {
    record: &'r Record<R>,
    findings: RecordFindings,
    /// The digest of every file that has been read completely.
    digests: BTreeMap<String, Digest>,
    /// The contents of the files that are not streamed.
    files: BTreeMap<String, Vec<u8>>,
    /// The notices of the log.
    notices: Notices,
    /// Bytes read so far.
    read: u64,
    /// The losses that the log declares.
    losses: Vec<Loss>,
    /// The index and credential on each receipt for a lost ballot.
    lost_receipts: Vec<(u64, Encoding)>,
    close_index: Option<u64>,
    /// The last facts that the log states.
    logged_facts: Option<Facts>,
    supplement: Option<Supplement>,
    rulings: Vec<Ruling>,
    format: RecordFormat,
    edition: Edition,
    /// The digests of the files that a public record leaves out.
    withheld: BTreeMap<String, Digest>,
    documents: ExactDocuments,
    /// The indices of the `facts` entries.
    facts_entries: Vec<u64>,
    /// The addenda and place warnings after each of them, added up.
    merged_remarks: usize,
    /// The checked `turnout.json` of version 4.
    turnout: Option<PublicTurnout>,
    public_rulings: Vec<PublicRuling>,
    /// The exact document of `certificate.jws`.
    exact_certificate: Option<String>,
    /// The public supplement.
    attested: Option<Attested>,
    /// The last public certificate that was checked, if it was right.
    public: Option<PublicResult>,
}

impl<R: Read + Seek + Send> Work<'_, R> {
    fn fail(&mut self, check: RecordCheck, file: &str, fault: impl Into<RecordFault>) {
        self.findings.fail(check, file, fault);
    }

    /// Checks the structure of the zip. Faults in a file's bytes are found when it is read.
    fn check_container(&mut self) {
        let container = self.record.container();
        self.findings.examine(RecordCheck::Container, container.names().count());
        self.findings.fail_all(RecordCheck::Container, "", container.faults().to_vec());
    }

    /// Loads every file that is not streamed.
    fn load(&mut self) {
        let names: Vec<&str> =
            self.record.container().names().filter(|name| !files::is_long(name)).collect();
        for name in names {
            match self.record.file(name) {
                Ok(Some(file)) => {
                    let size = u64::try_from(file.bytes.len()).unwrap_or(u64::MAX);
                    self.read = self.read.saturating_add(size);
                    self.digests.insert(name.to_owned(), file.digest);
                    self.files.insert(name.to_owned(), file.bytes);
                    if let Some(fault) = file.fault {
                        self.fail(RecordCheck::Container, name, fault);
                    }
                }
                Ok(None) => {}
                Err(error) => {
                    self.fail(RecordCheck::Container, name, RecordFault::Read(error.to_string()));
                }
            }
        }
    }

    fn audit_archives(&mut self, progress: &mut dyn FnMut(Progress)) -> Sides {
        let record = self.record;
        let [mut people_stream, mut area_stream] =
            [Side::People, Side::Area].map(|side| MaybeStream(record.stream(side.file())));
        let before = self.read;
        let report = &mut |now: Progress| {
            progress(Progress { bytes: before.saturating_add(now.bytes), ballots: now.ballots });
        };

        let sides = if self.edition == Edition::Public {
            Sides { people: audit_alone(&mut people_stream, report), area: None }
        } else {
            let [people, area] = audit_pair(&mut people_stream, &mut area_stream, report);
            Sides { people, area: Some(area) }
        };
        self.finish(Side::People.file(), people_stream);
        self.finish(Side::Area.file(), area_stream);
        sides
    }

    /// Reads the rest of a streamed file, and records its digest and any fault.
    fn finish(&mut self, name: &str, stream: MaybeStream<'_, R>) {
        let Some(stream) = stream.0 else { return };
        self.read =
            self.read.saturating_add(self.record.container().size(name).unwrap_or_default());
        match stream.finish() {
            Ok((digest, fault)) => {
                self.digests.insert(name.to_owned(), digest);
                if let Some(fault) = fault {
                    self.fail(RecordCheck::Container, name, fault);
                }
            }
            Err(error) => {
                self.fail(RecordCheck::Container, name, RecordFault::Read(error.to_string()));
            }
        }
    }

    fn file(&self, name: &str) -> Option<&[u8]> {
        self.files.get(name).map(Vec::as_slice)
    }

    /// Parses a file; a fault in it is reported under `check`. The caller decides whether the check
    /// passed.
    fn parse<T, F: Into<RecordFault>>(
        &mut self,
        check: RecordCheck,
        name: &str,
        parse: impl FnOnce(&[u8]) -> Result<T, F>,
    ) -> Option<T> {
        let bytes = self.files.get(name)?;
        parse(bytes).map_err(|fault| self.findings.fail(check, name, fault)).ok()
    }

    /// Checks the manifest against the files.
    fn check_manifest(&mut self) {
        let Some(manifest) = self.parse(RecordCheck::Manifest, MANIFEST, Manifest::parse) else {
            return;
        };
        self.findings.examine(RecordCheck::Manifest, manifest.files.len());

        let container = self.record.container();
        for (name, digest) in &manifest.files {
            if self.withheld.contains_key(name) {
                continue;
            }
            if !container.lists(name) || name == MANIFEST {
                self.fail(RecordCheck::Manifest, MANIFEST, ManifestFault::Missing(name.clone()));
            } else if self.digests.get(name) != Some(digest) {
                self.findings.fail(RecordCheck::Manifest, name, ManifestFault::Digest);
            }
        }

        for name in container
            .names()
            .filter(|name| *name != MANIFEST && !manifest.files.contains_key(*name))
        {
            self.findings.fail(RecordCheck::Manifest, name, ManifestFault::Unnamed);
        }
    }

    /// The stage of the poll.
    fn stage(&self, history: Option<&History>, sides: &Sides) -> RecordStage {
        let has_file = |name: &str| self.record.container().lists(name);
        let strong = self.files.keys().any(|name| files::strong_owner(name).is_some());
        match sides.stage() {
            _ if history.is_some_and(|history| history.cancelled.is_some()) => {
                RecordStage::Cancelled
            }
            // Once the log says that the poll was counted, omitting files cannot lower its stage.
            _ if history.is_some_and(|history| {
                history.states.iter().any(|(_, state)| *state >= State::Counted)
            }) =>
            {
                RecordStage::Counted
            }
            Stage::Result => RecordStage::Counted,
            _ if has_file(CERTIFICATE) || has_file(files::RULINGS) => RecordStage::Counted,
            Stage::Decrypting => RecordStage::Decrypting,
            _ if strong => RecordStage::Decrypting,
            _ if has_file(CLOSING) => RecordStage::Signed,
            _ => RecordStage::Closed,
        }
    }

    /// Checks that the record has exactly the files that its stage requires. `counted` is true if
    /// the log has, or should have, the paper tally sheet.
    fn check_required_files(&mut self, stage: RecordStage, counted: bool) {
        let container = self.record.container();
        self.findings.examine(RecordCheck::Files, container.names().count());

        let has_editions = self.format == RecordFormat::TwoEditions;
        let is_counted = stage == RecordStage::Counted;
        let always = files::ALWAYS.map(|name| (name, counted || name != files::PAPER));
        let rulings = (!is_counted).then_some((files::RULINGS, false));
        let later = [
            (CLOSING, stage >= RecordStage::Signed),
            (CERTIFICATE, is_counted),
            (files::SUPPLEMENT, has_editions && is_counted),
            (files::APPROVALS, has_editions),
            (files::DOCUMENTS, has_editions && (counted || !self.facts_entries.is_empty())),
        ];
        let misplaced = container
            .names()
            .filter(|name| !has_editions && files::exact_strong_owner(name).is_some())
            .map(|name| (name, false));

        for (name, is_required) in always.into_iter().chain(rulings).chain(later).chain(misplaced) {
            match (container.lists(name) || self.withheld.contains_key(name), is_required) {
                (false, true) => self.findings.fail(RecordCheck::Files, name, RecordFault::Missing),
                (true, false) => self.findings.fail(RecordCheck::Files, name, RecordFault::Extra),
                _ => {}
            }
        }
    }

    /// Runs the remaining checks and builds the report.
    fn close(mut self, setup: Setup, history: Option<History>, sides: Sides) -> Checked {
        let lost_votes = self.check_lost_receipts(&setup, history.as_ref(), &sides);
        let stage = self.stage(history.as_ref(), &sides);
        let counted = history
            .as_ref()
            .is_none_or(|history| history.cancelled.is_none() || history.sheet.is_some());
        self.check_required_files(stage, counted);
        self.check_manifest();
        if let Some(cancelled) = history.as_ref().and_then(|history| history.cancelled.as_ref())
            && (sides.stage() > Stage::Tallied || self.record.container().lists(CLOSING))
        {
            self.fail(RecordCheck::Log, files::LOG, RecordFault::Cancelled(cancelled.index));
        }

        self.supplement = self.check_supplement(&setup);
        let paper = self.check_paper(&setup, history.as_ref(), &sides);
        let (lines, participation) = self.check_channels(&setup, history.as_ref(), &sides);
        let statement = self.compute_statement(history.as_ref(), &sides);
        let closing = self.closing(statement.as_ref(), &sides);
        self.strong(&sides);
        let strikes = self.check_strikes(&setup, history.as_ref());
        let envelopes = self.check_envelopes(&setup, history.as_ref());
        let outcome =
            self.outcome(&setup, history.as_ref(), &sides, paper.as_ref(), participation, &strikes);
        let correction = outcome.as_ref().and_then(|original| {
            self.check_rulings(&setup, history.as_ref(), &sides, paper.as_ref(), &strikes, original)
        });
        let outcome = correction.map(|correction| correction.decision).or(outcome);
        self.check_effects(&setup, outcome.as_ref(), &strikes);
        self.check_documents_are_named();

        // In a public record, these have areas of 1, which must not reach a report.
        let is_full = self.edition == Edition::Full;
        let outcome = outcome.filter(|_| is_full);
        let participation = participation.filter(|_| is_full);
        let cosigned = self.check_checkpoint(&setup, history.as_ref());

        let ballots_by_level =
            history.as_ref().map_or_default(|history| count_ballots_by_level(history, &lines));
        let remarks = match (&history, &setup.rules) {
            // The remarks depend on the rule set.
            (Some(history), Some(rules)) => Remarks::of(&RecordFacts {
                areas: &sides.weighted().facts.credentials,
                history,
                opening: setup.opening.as_ref(),
                roll: setup.roll.as_ref().map(|roll| roll.totals),
                cosigned: &cosigned,
                lines: &lines,
                rules: rules.rules(),
                assumed_rules: &rules.list_assumed(),
                items: &setup.package.as_ref().map_or_else(Vec::new, |package| {
                    CountedItem::list(package, rules.rules(), rules.formation())
                }),
                participation,
                outcome: outcome.as_ref(),
                strikes: &strikes,
            }),
            _ => Remarks::default(),
        };

        let lost_entries = history.as_ref().and_then(|history| self.find_lost_entries(history));
        let checks = self.findings.close(|check| match check {
            RecordCheck::Paper => counted,
            RecordCheck::Closing => stage >= RecordStage::Signed,
            RecordCheck::Strong => stage >= RecordStage::Decrypting,
            RecordCheck::Outcome | RecordCheck::Certificate => stage >= RecordStage::Counted,
            _ => true,
        });

        let history = history.unwrap_or_default();
        let mut proven_facts = Facts::default();
        proven_facts.addenda.extend(lost_entries);
        proven_facts.add_voids(&history, &sides.weighted().facts.credentials);

        let count = |items: usize| u64::try_from(items).unwrap_or(u64::MAX);
        let log = LogCounts {
            leaves: count(history.leaf_hashes.len()),
            ballots: count(history.ballots.len()),
            counting: count(history.counting().count()),
            papers: count(history.papers.len()),
        };
        let report = RecordReport {
            checks,
            format: self.format,
            edition: self.edition,
            archives: ArchiveReports {
                people: sides.people.report.clone(),
                area: sides.area.as_ref().map(|area| area.report.clone()),
            },
            stage,
            opening: setup.opening,
            log,
            voids: history.voids,
            cancelled: history.cancelled,
            participation,
            public_participation: self.turnout.map(|turnout| turnout.participation),
            remarks,
            statement,
            digests: self.digests,
            cosigned,
        };

        let rules = setup.rules.as_ref().map(RuleSet::rules);
        let audited = AuditedRecord {
            report,
            agenda: setup.package,
            decision: outcome,
            public: self.public,
            decryption: None,
            leaf_hashes: history.leaf_hashes,
            log_stage: history.stage,
            ballots_by_level,
            ballots: history.ballots,
            losses: self.losses,
            lost_votes,
            strikes,
            envelopes,
            rulings_as_written: match self.format {
                RecordFormat::Single => self.rulings.clone(),
                RecordFormat::TwoEditions => {
                    self.public_rulings.into_iter().map(PublicRuling::into_unit_areas).collect()
                }
            },
            rulings: self.rulings,
            areas: None,
            attested: self.attested,
            logged_facts: self.logged_facts,
            supplement: self.supplement,
            proven_facts,
            has_official_platform: rules.is_some_and(|rules| !rules.takes_electronic_votes()),
            ranking: rules.map(|rules| rules.ranking.value),
        };
        Checked { audited, sides, closing }
    }
}
