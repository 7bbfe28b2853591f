//! Builds a record of version 4 from a [`Scenario`]. A test can alter the draft before it is
//! published, as a dishonest service could.

use std::io::{self, Cursor};

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::Value;
use yepiao::crypto::ed25519::SigningKey;
use yepiao::crypto::hash::Digest;
use yepiao::election::audit::Totals;
use yepiao::election::certificate::{Decision, DecisionItem};
use yepiao::election::channels::line;
use yepiao::election::channels::public_turnout::PublicTurnout;
use yepiao::election::channels::turnout::Participation;
use yepiao::election::count::Count;
use yepiao::election::credential::CredentialList;
use yepiao::election::jcs::to_jcs;
use yepiao::election::log::leaf::Entry;
use yepiao::election::package::{Agenda, Secrecy};
use yepiao::election::paper::Sheet;
use yepiao::election::record::container::{PackError, Writer};
use yepiao::election::record::{
    AuditedRecord, EDITION_READMES, Edition, Publisher, Record, RecordFormat, audit, files,
    write_public_record,
};
use yepiao::election::tally::ElectionResult;
use yepiao_election::disclosure::{Disclosure, Facts, Level};
use yepiao_election::ruling::{self, Basis, Remedy, Ruling};

use crate::bundles::scenario::{Bundle, Scenario, failed_checks};
use crate::bundles::world::{END, Setup, World, key};
use crate::disclosure_samples::ruling;
use crate::keep::keep;

/// Makes the package one of version 3, for a secret ballot by phone or on paper.
pub(super) fn version_3(agenda: &mut Agenda) {
    agenda.paper_only = Some(false);
    agenda.ballot = Some(Secrecy::Secret);
    agenda.participation_visible = Some(true);
}

/// A poll with one proposal and a package of version 3.
pub(super) fn proposal() -> World {
    World::with(Setup { agenda: version_3, ..Setup::default() })
}

pub(super) fn paper_only() -> World {
    let agenda = |agenda: &mut Agenda| {
        version_3(agenda);
        agenda.paper_only = Some(true);
    };
    World::with(Setup { agenda, ..Setup::default() })
}

/// Six of seven are in favour, and any six own most of the area.
pub(super) fn landslide(world: &World) -> Scenario<'_> {
    Scenario::honest(world).with_choices([&[0], &[0], &[1], &[0], &[0], &[1], &[0]])
}

/// The head counts of [`Scenario::honest`], but the five in favour own the smallest homes.
pub(super) fn short_of_area(world: &World) -> Scenario<'_> {
    Scenario::honest(world).with_choices([&[0], &[1], &[0], &[0], &[2], &[1], &[0]])
}

pub(super) struct Draft<'w> {
    pub(super) scenario: Scenario<'w>,
    /// The files that are fixed at the count, and the exact result.
    pub(super) bundle: Bundle,
    pub(super) turnout: PublicTurnout,
    /// The exact documents that the log names.
    pub(super) documents: Vec<String>,
    /// The facts for the supplement.
    pub(super) latest: Facts,
    pub(super) remedies: Vec<Remedy>,
}

impl<'w> Draft<'w> {
    pub(super) fn new(scenario: Scenario<'w>) -> Self {
        Self::with_facts(scenario, Facts::default())
    }

    pub(super) fn with_facts(scenario: Scenario<'w>, facts: Facts) -> Self {
        let turnout = count_turnout(&scenario);
        Self::with_statements(scenario, Some(facts), turnout)
    }

    /// Logs `facts` before the tally sheet, and `later` ones after the count.
    pub(super) fn with_later_facts(mut scenario: Scenario<'w>, facts: Facts, later: Facts) -> Self {
        let turnout = Digest::of(&count_turnout(&scenario).to_bytes().unwrap());
        let (entry, exact) = Publisher::new(&key(3), &key(4)).facts(&later, turnout).unwrap();
        scenario.entries.push((END + 3_100_000, entry));

        let mut draft = Self { latest: later, ..Self::with_facts(scenario, facts) };
        draft.documents.push(exact);
        draft
    }

    /// Logs the `facts` and the digest of the `turnout` just before the tally sheet.
    pub(super) fn with_statements(
        mut scenario: Scenario<'w>,
        facts: Option<Facts>,
        turnout: PublicTurnout,
    ) -> Self {
        let [certificate_key, paper_key] = [3, 4].map(key);
        let mut publisher = Publisher::new(&certificate_key, &paper_key);
        let turnout_bytes = turnout.to_bytes().unwrap();
        let mut documents = Vec::new();

        let is_sheet = |(_, entry): &(u64, Entry)| matches!(entry, Entry::Sheet { .. });
        if let Some(position) = scenario.entries.iter().position(is_sheet) {
            let exact = sign_sheet(&scenario.sheet);
            scenario.paper.get_or_insert_with(|| publisher.sheet(&exact).unwrap().into_bytes());
            documents.push(exact);

            if let Some(facts) = &facts {
                let (entry, exact) = publisher.facts(facts, Digest::of(&turnout_bytes)).unwrap();
                scenario.entries.insert(position, (END + 1_950_000, entry));
                documents.push(exact);
            }
        }

        scenario.format = RecordFormat::TwoEditions;
        let mut bundle = scenario.build();
        let [zh, en] = EDITION_READMES;
        let replaced = [
            (files::README_ZH, zh.into()),
            (files::README_EN, en.into()),
            (files::TURNOUT, turnout_bytes),
            (files::CHANNELS, line::to_public_bytes(&scenario.lines).unwrap()),
            (files::APPROVALS, publisher.approvals(&scenario.lines).unwrap().into_bytes()),
        ];
        bundle.files.extend(replaced.map(|(name, bytes)| (name.to_owned(), bytes)));

        let latest = facts.unwrap_or_default();
        Self { scenario, bundle, turnout, documents, latest, remedies: Vec::new() }
    }

    /// The items of the exact certificate.
    pub(super) fn items(&mut self) -> &mut Vec<DecisionItem> {
        &mut self.bundle.certificate.as_mut().unwrap().items
    }

    pub(super) fn publish(&self) -> Bundle {
        self.publish_with(|_| {})
    }

    /// Returns the full record. `change` alters the payload of its public certificate.
    pub(super) fn publish_with(&self, change: impl FnOnce(&mut Value)) -> Bundle {
        let [certificate_key, paper_key] = [3, 4].map(key);
        let mut publisher = Publisher::new(&certificate_key, &paper_key);
        for document in &self.documents {
            publisher.keep(document.clone());
        }

        let mut bundle = self.bundle.clone();
        bundle.certify();
        if bundle.certificate.take().is_some() {
            let rules = self.scenario.world.rules.rules();
            let strikes = &self.scenario.strikes;
            let (exact, rulings) = self.apply_rulings(&bundle);
            let result = publisher.result(&exact, &rulings, &self.turnout, rules, strikes).unwrap();
            let certificate = sign_again(result.certificate.as_bytes(), &certificate_key, change);

            let facts = Facts { corrections: rulings.len(), ..self.latest.clone() };
            let decision = Decision::read(&exact).unwrap();
            let disclosure = Disclosure::of(&decision, rules, strikes, facts, &rulings);
            let size = self.scenario.entries.len().try_into().unwrap();
            let supplement = publisher.supplement(&certificate, size, &disclosure).unwrap();

            bundle.files.insert(files::CERTIFICATE.into(), certificate.into_bytes());
            bundle.files.insert(files::SUPPLEMENT.into(), supplement.into_bytes());
            if !rulings.is_empty() {
                bundle.files.insert(files::RULINGS.into(), result.rulings);
            }
        }

        if !self.documents.is_empty() {
            bundle.files.insert(files::DOCUMENTS.into(), publisher.into_documents().into_bytes());
        }
        bundle
    }

    /// Returns the exact certificate after all remedies, and their rulings.
    fn apply_rulings(&self, counted: &Bundle) -> (String, Vec<Ruling>) {
        let mut certificate = String::from_utf8(counted.files[files::CERTIFICATE].clone()).unwrap();
        let mut rulings = Vec::new();
        for remedy in &self.remedies {
            let facts = Facts { corrections: rulings.len() + 1, ..Facts::default() };
            rulings.push(Ruling { facts, superseded: certificate, ..ruling(remedy.clone()) });

            let world = self.scenario.world;
            let basis = Basis {
                opening: &world.opening,
                election: &world.election,
                agenda: &world.package,
                rules: &world.rules,
                strikes: &self.scenario.strikes,
                people: &read_result(&counted.files[files::PEOPLE]),
                area: &read_result(&counted.files[files::AREA]),
                sheet: &self.scenario.sheet,
            };
            certificate = ruling::certify(&basis, &rulings, &key(3)).unwrap();
        }
        (certificate, rulings)
    }
}

pub(super) fn count_turnout(scenario: &Scenario<'_>) -> PublicTurnout {
    let history = scenario.history();
    let (areas, _) = CredentialList::parse(&scenario.world.area_list);
    let participation = Participation::of(&history, &scenario.lines, &areas).unwrap();
    PublicTurnout::of(participation, &history, &areas)
}

fn read_result(archive: &[u8]) -> ElectionResult {
    let report = yepiao::election::audit::audit(archive, &mut |_| {});
    let Some(Totals::Published(rows)) = report.totals else { panic!("no totals") };
    ElectionResult {
        result: rows.into_iter().map(|row| row.into_iter().map(Count).collect()).collect(),
    }
}

pub(super) fn sign_sheet(sheet: &Sheet) -> String {
    String::from_utf8(sheet.sign(&key(4)).unwrap()).unwrap()
}

pub(super) fn read_payload(document: &[u8]) -> Value {
    let payload = document.split(|byte| *byte == b'.').nth(1).unwrap();
    serde_json::from_slice(&URL_SAFE_NO_PAD.decode(payload).unwrap()).unwrap()
}

/// Alters the payload of a signed document, and keeps its header.
pub(super) fn sign_again(
    document: &[u8],
    key: &SigningKey,
    change: impl FnOnce(&mut Value),
) -> String {
    let mut payload = read_payload(document);
    change(&mut payload);

    let (header, _) = str::from_utf8(document).unwrap().split_once('.').unwrap();
    let signed = format!("{header}.{}", URL_SAFE_NO_PAD.encode(to_jcs(&payload).unwrap()));
    format!("{signed}.{}", URL_SAFE_NO_PAD.encode(key.sign(signed.as_bytes())))
}

/// Returns the full record and the public one.
pub(super) fn zip_editions(bundle: &Bundle) -> [Vec<u8>; 2] {
    let full = bundle.zip();
    let record = Record::open(Cursor::new(full.clone())).unwrap();
    let public = write_public_record(&record, Cursor::new(Vec::new())).unwrap().into_inner();
    [full, public]
}

/// Leaves files out of a record, but not out of its manifest.
pub(super) fn zip_without(bundle: &Bundle, is_left_out: impl Fn(&str) -> bool) -> Vec<u8> {
    let record = Record::open(Cursor::new(bundle.zip())).unwrap();
    let mut writer = Writer::new(Cursor::new(Vec::new()));
    for name in record.container().names().filter(|name| !is_left_out(name)) {
        let mut file = record.stream(name).unwrap();
        writer.file(name, |out| Ok::<_, PackError>(io::copy(&mut file, out)?)).unwrap();
    }
    writer.finish().unwrap().into_inner()
}

/// Audits a record, and keeps it as the vector `v4-<name>.zip`.
pub(super) fn audit_vector(name: &str, zip: &[u8]) -> AuditedRecord {
    keep(&format!("v4-{name}"), "zip", zip);
    audit(&Record::open(Cursor::new(zip)).unwrap(), &mut |_| {})
}

/// Audits the full record and the public one.
pub(super) fn audit_editions(case: &str, bundle: &Bundle) -> [AuditedRecord; 2] {
    let [full, public] = zip_editions(bundle);
    [audit_vector(&format!("{case}-full"), &full), audit_vector(&format!("{case}-public"), &public)]
}

/// Checks that both editions are valid and agree, and returns the audit of the full one.
pub(super) fn verify(case: &str, draft: &Draft<'_>) -> AuditedRecord {
    let [full, public] = audit_editions(case, &draft.publish());
    for audited in [&full, &public] {
        let edition = audited.report.edition;
        assert_eq!(
            failed_checks(audited),
            [""; 0],
            "{case}, {edition:?}: {:?}",
            audited.report.checks
        );
    }

    assert_eq!([full.report.edition, public.report.edition], [Edition::Full, Edition::Public]);
    assert_eq!(full.public, public.public);
    assert_eq!(full.public_disclosure(&[]), public.disclosure(&[]));
    assert_eq!(list_levels(&full), list_levels(&public));
    assert!(public.decision.is_none() && public.decryption.is_none());
    full
}

fn list_levels(audited: &AuditedRecord) -> Vec<Level> {
    audited.disclosure(&[]).iter().flat_map(|one| &one.lines).map(|line| line.level).collect()
}
