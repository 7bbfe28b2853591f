//! Records whose result was corrected by a recount or an annulment.

use serde_json::{Value, json};
use yepiao::crypto::hash::Digest;
use yepiao::election::audit::Totals;
use yepiao::election::certificate::{Decision, DecisionItem};
use yepiao::election::count::Count;
use yepiao::election::jws::{self, Purpose};
use yepiao::election::log::note::Note;
use yepiao::election::outcome::MatterVerdict;
use yepiao::election::paper::Sheet;
use yepiao::election::record::files::{CERTIFICATE, RULINGS};
use yepiao::election::tally::ElectionResult;
use yepiao_election::disclosure::Facts;
use yepiao_election::ruling::{self, Basis, Remedy, Ruling, RulingError};

use crate::bundles::entries::with_facts;
use crate::bundles::scenario::Bundle;
use crate::bundles::workspace::{Workspace, compare_with_vector};
use crate::bundles::world::{World, key};
use crate::disclosure_samples::{order, ruling, short_notice};

/// A counted poll to which rulings are added. Its proposal is carried thanks to the paper ballot.
#[derive(Clone)]
struct Counted<'w> {
    world: &'w World,
    sheet: Sheet,
    results: [ElectionResult; 2],
    rulings: Vec<Ruling>,
    bundle: Bundle,
}

impl<'w> Counted<'w> {
    fn new(world: &'w World) -> Self {
        let facts = Facts { periods: vec![short_notice()], ..Facts::default() };
        let scenario = with_facts(world, &facts);
        let bundle = scenario.build();
        let archives = bundle.audit().report.archives;
        let results = [archives.people, archives.area.unwrap()].map(|archive| {
            let Some(Totals::Published(rows)) = archive.totals else { panic!("no totals") };
            let result = rows.into_iter().map(|row| row.into_iter().map(Count).collect()).collect();
            ElectionResult { result }
        });
        Self { world, sheet: scenario.sheet, results, rulings: Vec::new(), bundle }
    }

    fn certificate(&self) -> String {
        String::from_utf8(self.bundle.files[CERTIFICATE].clone()).unwrap()
    }

    fn try_rule(&self, mut next: Ruling) -> Result<Self, RulingError> {
        next.superseded = self.certificate();
        next.facts.corrections = self.rulings.len() + 1;
        let rulings = [self.rulings.as_slice(), &[next]].concat();
        let basis = Basis {
            opening: &self.world.opening,
            election: &self.world.election,
            agenda: &self.world.package,
            rules: &self.world.rules,
            strikes: &[],
            people: &self.results[0],
            area: &self.results[1],
            sheet: &self.sheet,
        };

        let certificate = ruling::certify(&basis, &rulings, &key(3))?;
        let mut bundle = self.with_rulings(&rulings);
        bundle.files.insert(CERTIFICATE.into(), certificate.into_bytes());
        Ok(Self { rulings, bundle, ..self.clone() })
    }

    fn rule(&self, remedy: Remedy) -> Self {
        self.try_rule(ruling(remedy)).unwrap()
    }

    /// Recounts the paper ballot as a vote against.
    fn recount(&self) -> Self {
        let mut sheet = self.sheet.clone();
        sheet.questions[0].options.swap(0, 1);
        self.rule(sign_recount(&sheet, 4))
    }

    fn with_rulings(&self, rulings: &[Ruling]) -> Bundle {
        let mut bundle = self.bundle.clone();
        bundle.files.insert(RULINGS.into(), ruling::to_bytes(rulings).unwrap());
        bundle
    }

    fn payload(&self) -> Value {
        let certificate = &self.bundle.files[CERTIFICATE];
        jws::open(Purpose::Certificate, &key(3).verifying_key(), certificate).unwrap()
    }

    /// Alters the current certificate and signs it again, as a dishonest service could.
    fn forge(&self, field: &str, value: Value) -> Self {
        let mut payload = self.payload();
        payload[field] = value;
        let certificate = jws::sign(Purpose::Certificate, &key(3), &payload).unwrap();

        let mut forged = self.clone();
        forged.bundle.files.insert(CERTIFICATE.into(), certificate.into_bytes());
        forged
    }
}

fn sign_recount(sheet: &Sheet, key_number: u8) -> Remedy {
    Remedy::Recount { sheet: String::from_utf8(sheet.sign(&key(key_number)).unwrap()).unwrap() }
}

fn read_verdict(certificate: &str) -> MatterVerdict {
    let decision = Decision::read(certificate).unwrap();
    let [DecisionItem::Matter(matter)] = &decision.items[..] else { panic!("not a proposal") };
    matter.readings.by_rule.verdict
}

#[test]
fn a_recount_supersedes_the_result_and_both_stay_readable() {
    let world = World::new();
    let original = Counted::new(&world);
    let corrected = original.recount();
    let audited = corrected.bundle.audit();

    assert!(audited.report.is_valid());
    assert_eq!(read_verdict(&audited.rulings[0].superseded), MatterVerdict::Carried);
    assert_eq!(read_verdict(&corrected.certificate()), MatterVerdict::NoDecision);
    assert_eq!(audited.decision, Decision::read(&corrected.certificate()).ok());

    let superseded = Digest::of(original.certificate().as_bytes());
    assert_eq!(corrected.payload()["supersedes"], json!(superseded));
    assert_eq!(corrected.payload()["files"], original.payload()["files"]);

    // The ruling's facts omit the shortened period that the trustees signed.
    assert_eq!(audited.disclosure(&[]).unwrap().facts.periods, [short_notice()]);
    compare_with_vector("record-corrected", &corrected.bundle.zip());
}

#[test]
fn an_annulled_item_has_no_result_until_the_annulment_is_revoked() {
    let world = World::new();
    let original = Counted::new(&world);

    for remedy in [Remedy::Annul { items: vec![0] }, order()] {
        let annulled = original.rule(remedy);
        let revoked = annulled.rule(Remedy::Revoke { ruling: 0 });

        for (counted, is_annulled) in [(annulled, true), (revoked, false)] {
            let audited = counted.bundle.audit();
            assert_eq!(audited.annulled().contains(&0), is_annulled);

            let workspace = Workspace::with(&[("record.zip", &counted.bundle.zip())]);
            let (code, text, _) = workspace.verify(&["record.zip", "--lang", "zh"]);
            assert_eq!(code, Some(0), "{text}");
            assert!(text.contains("周敏、吴刚"), "{text}");
            assert_eq!(text.contains("但有结果已被撤销"), is_annulled, "{text}");
            assert_eq!(text.contains("表决有效"), !is_annulled, "{text}");
        }
    }

    let revoked = original.recount().rule(order()).rule(Remedy::Revoke { ruling: 1 });
    let annulled = revoked.rule(Remedy::Annul { items: vec![0] });
    compare_with_vector("record-annulled", &annulled.bundle.zip());
}

#[test]
fn a_record_whose_ruling_was_removed_or_altered_is_refused() {
    let world = World::new();
    let corrected = Counted::new(&world).recount().rule(order());
    let changes: [fn(&mut Vec<Ruling>); 8] = [
        Vec::clear,
        |rulings| rulings.truncate(1),
        |rulings| drop(rulings.remove(0)),
        |rulings| rulings.swap(0, 1),
        |rulings| rulings[0].by[0] = "别人".into(),
        |rulings| rulings[1].reason = "别的理由".into(),
        |rulings| rulings[1].facts.miscount = true,
        |rulings| rulings[1].remedy = Remedy::Annul { items: vec![1] },
    ];
    let is_refused = |bundle: &Bundle| bundle.failed_checks().contains(&"certificate".to_owned());

    for (number, change) in changes.into_iter().enumerate() {
        let mut rulings = corrected.rulings.clone();
        change(&mut rulings);
        assert!(is_refused(&corrected.with_rulings(&rulings)), "change {number}");
    }

    let mut without_file = corrected.bundle;
    without_file.files.remove(RULINGS);
    assert!(is_refused(&without_file));
}

#[test]
fn the_signing_keys_cannot_make_a_correction_say_something_else() {
    let world = World::new();
    let original = Counted::new(&world);

    let old_result = original.recount().forge("items", original.payload()["items"].clone());
    assert_eq!(old_result.bundle.failed_checks(), ["certificate"]);
    assert_eq!(old_result.rule(order()).bundle.failed_checks(), ["certificate"]);

    let not_annulled = original.rule(order()).forge("annulled", json!([]));
    assert_eq!(not_annulled.bundle.failed_checks(), ["certificate"]);

    let without_paper = sign_recount(&Sheet::empty(world.election.phi(), [3]), 4);
    assert_eq!(original.rule(without_paper).bundle.failed_checks(), ["paper"]);
}

#[test]
fn an_invalid_ruling_is_not_certified() {
    let world = World::new();
    let counted = Counted::new(&world).recount().rule(order()).rule(Remedy::Revoke { ruling: 1 });
    let cases = [
        ("by", Ruling { by: vec!["周敏".into()], ..ruling(order()) }),
        ("by", Ruling { by: vec!["周敏".into(); 2], ..ruling(order()) }),
        ("reason", Ruling { reason: String::new(), ..ruling(order()) }),
        ("items", ruling(Remedy::Annul { items: Vec::new() })),
        ("ruling", ruling(Remedy::Revoke { ruling: 0 })),
        ("ruling", ruling(Remedy::Revoke { ruling: 1 })),
        ("sheet", ruling(sign_recount(&counted.sheet, 3))),
    ];

    for (field, invalid) in cases {
        let fault = counted.try_rule(invalid).err().unwrap().to_string();
        assert!(fault.starts_with(field), "{field}: {fault}");
    }
}

#[test]
fn saved_files_agree_with_a_correction_and_reveal_its_withdrawal() {
    let world = World::new();
    let original = Counted::new(&world);
    let origin = &world.opening.origin;
    let digest = Digest::of(original.certificate().as_bytes());
    let text = format!(
        "yepiao/extract/v1\n{origin}\n{digest}\n1\n[\"1-1-101\"]\n这一户有一张表决票计入了结果。A ballot of this household was counted.\n"
    );
    let mut proof = Note::new(text).unwrap();
    proof.sign(&world.receipt_signer(), 0);

    let workspace = Workspace::with(&[
        ("original.zip", &original.bundle.zip()),
        ("corrected.zip", &original.recount().bundle.zip()),
        ("proof", proof.to_string().as_bytes()),
    ]);
    let (code, text, _) =
        workspace.verify(&["corrected.zip", "--against", "original.zip", "--extract", "proof"]);
    assert_eq!(code, Some(0), "{text}");

    let (_, report, _) =
        workspace.verify(&["original.zip", "--against", "corrected.zip", "--json"]);
    let report: Value = serde_json::from_str(&report).unwrap();
    assert_eq!(report["against"]["outcome"], "withdrawn");
}
