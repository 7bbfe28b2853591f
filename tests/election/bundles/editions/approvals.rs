//! Ballots that rest on a registration. The forger has the service's keys.

use serde_json::{Value, json};
use yepiao::election::channels::approval::{Approvals, Link, Method};
use yepiao::election::record::{AuditedRecord, files};
use yepiao::election::rules::Identification;

use super::draft::{
    Draft, audit_editions, read_payload, sign_again, verify, version_3, zip_editions,
};
use crate::bundles::scenario::{Bundle, Scenario, failed_checks};
use crate::bundles::workspace::{Workspace, strip_whitespace};
use crate::bundles::world::{Setup, World, key};

const WANG: &str = "王芳（事先核验）";
const LI: &str = "李强（事先核验）";

// Positions in `exact/approvals.jws` of `register`.
const PHOTO: usize = 0;
const TWO_WITNESSES: usize = 1;
const IN_PERSON: usize = 2;
const SMS: usize = 3;
const PAPER: usize = 5;

const MISMATCH: &str = "the approvals do not match the ID method";
const APPROVERS: &str = "each approval needs a different approver";
const ON_PAPER: &str = "a paper ballot cannot rest on a registration";
const NOT_CANONICAL: &str = "not canonical";

fn allow_registrations() -> World {
    let rules = vec![(r#""official"]"#, r#""official", "photo", "two_witnesses"]"#)];
    World::with(Setup { rules, agenda: version_3, ..Setup::default() })
}

/// The first four voters each have another proof. The voided ballot rests on a photo too.
fn register(world: &World) -> Scenario<'_> {
    use Identification::{Photo, Sms, TwoWitnesses, Witness};
    let proofs = [
        (0, Photo, vec![WANG], vec![Method::Photo], Link::Slip),
        (1, TwoWitnesses, vec![WANG, LI], vec![Method::Video, Method::Call], Link::Service),
        (2, Witness, vec![LI], vec![Method::InPerson], Link::Slip),
        (3, Sms, vec![], vec![], Link::Service),
        (5, Photo, vec![LI], vec![Method::Photo], Link::Slip),
    ];

    let mut scenario = Scenario::honest(world);
    for (position, level, names, methods, link) in proofs {
        let line = &mut scenario.lines[position];
        line.level = level;
        line.attested_by = names.into_iter().map(String::from).collect();
        line.approvals = Approvals { methods, link };
    }
    scenario
}

/// Replaces the first `from` in `ballots.jsonl`, alters the approvals, and signs everything again.
fn forge(world: &World, [from, to]: [&str; 2], change: impl FnOnce(&mut Value)) -> Bundle {
    let mut draft = Draft::new(register(world));
    let lines = draft.bundle.files.get_mut(files::CHANNELS).unwrap();
    *lines = str::from_utf8(lines).unwrap().replacen(from, to, 1).into();

    let approvals = draft.bundle.files.get_mut(files::APPROVALS).unwrap();
    *approvals = sign_again(approvals, &key(3), change).into();
    draft.publish()
}

#[track_caller]
fn assert_refused(case: &str, audited: &AuditedRecord, fault: &str) {
    let findings = audited.report.checks.iter().flat_map(|check| &check.findings);
    let findings: Vec<String> = findings.map(|finding| finding.fault.to_string()).collect();
    // If the lines cannot be read, the checks that need them fail too, but without a finding.
    assert_eq!(failed_checks(audited).first().map(String::as_str), Some("annex"), "{case}");
    assert!(!findings.is_empty(), "{case}");
    assert!(findings.iter().all(|finding| finding.contains(fault)), "{case}: {findings:?}");
}

/// The public record has no approvals, so it stays valid.
#[track_caller]
fn assert_full_record_refuses(case: &str, bundle: &Bundle, fault: &str) {
    let [full, public] = audit_editions(case, bundle);
    assert_refused(case, &full, fault);
    assert_eq!(failed_checks(&public), [""; 0], "{case}");
}

#[test]
fn both_editions_count_each_proof_and_only_the_full_one_has_the_approvals() {
    let world = allow_registrations();
    let draft = Draft::new(register(&world));
    assert!(verify("registered", &draft).disclosure(&[]).unwrap().is_clean());

    let bundle = draft.publish();
    let approvals = json!([
        { "index": 1, "attested_by": [WANG], "methods": ["photo"] },
        { "index": 2, "attested_by": [WANG, LI], "methods": ["video", "call"], "link": "service" },
        { "index": 3, "attested_by": [LI], "methods": ["in_person"] },
        { "index": 4, "attested_by": [], "link": "service" },
        { "index": 6, "attested_by": [LI], "methods": ["photo"] },
        { "index": 9, "attested_by": ["网格长"] },
    ]);
    assert_eq!(read_payload(&bundle.files[files::APPROVALS]), approvals);

    let counts = "How voters were identified: 3 by SMS code, 1 by one live ID check, 1 by a photo \
                  of the ID, 1 by two live ID checks instead of the slip, 1 by a signature";
    for zip in zip_editions(&bundle) {
        let workspace = Workspace::with(&[("record.zip", &zip)]);
        let (_, report, _) = workspace.verify(&["record.zip", "--lang", "en"]);
        assert!(strip_whitespace(&report).contains(&strip_whitespace(counts)), "{report}");
    }
}

#[test]
fn the_full_record_refuses_false_approvals() {
    let world = allow_registrations();
    let cases = [
        ("one-approver", TWO_WITNESSES, "attested_by", json!([WANG]), APPROVERS),
        ("approver-twice", TWO_WITNESSES, "attested_by", json!([WANG, WANG]), APPROVERS),
        ("approver-renamed", TWO_WITNESSES, "attested_by", json!([WANG, "王芳"]), APPROVERS),
        ("one-approval", TWO_WITNESSES, "methods", json!(["video"]), MISMATCH),
        ("photo-first", TWO_WITNESSES, "methods", json!(["photo", "call"]), MISMATCH),
        ("photo-second", TWO_WITNESSES, "methods", json!(["video", "photo"]), MISMATCH),
        ("link-after-photo", PHOTO, "link", json!("service"), MISMATCH),
        ("link-after-one-check", IN_PERSON, "link", json!("service"), MISMATCH),
        ("photo-as-witness", IN_PERSON, "methods", json!(["photo"]), MISMATCH),
        ("video-as-photo", PHOTO, "methods", json!(["video"]), MISMATCH),
        ("unnamed-reviewer", PHOTO, "attested_by", json!([]), APPROVERS),
        ("approved-sms", SMS, "methods", json!(["video", "call"]), MISMATCH),
        ("approved-paper", PAPER, "methods", json!(["in_person"]), ON_PAPER),
        ("unknown-approval-field", PHOTO, "note", json!("?"), NOT_CANONICAL),
        ("stated-slip", PHOTO, "link", json!("slip"), NOT_CANONICAL),
        ("empty-methods", SMS, "methods", json!([]), NOT_CANONICAL),
    ];

    for (case, position, field, value, fault) in cases {
        let bundle = forge(&world, [""; 2], |approvals| approvals[position][field] = value);
        assert_full_record_refuses(case, &bundle, fault);
    }
}

#[test]
fn the_full_record_refuses_omitted_approvals() {
    let world = allow_registrations();
    for (case, position) in [("no-photo-entry", PHOTO), ("no-two-witnesses-entry", TWO_WITNESSES)] {
        let remove =
            |approvals: &mut Value| drop(approvals.as_array_mut().unwrap().remove(position));
        assert_full_record_refuses(case, &forge(&world, [""; 2], remove), MISMATCH);
    }

    let cases = [
        ("no-link", "link", TWO_WITNESSES, MISMATCH),
        ("no-methods", "methods", TWO_WITNESSES, MISMATCH),
        ("empty-entry", "link", SMS, "does not belong"),
    ];
    for (case, field, position, fault) in cases {
        let remove = |approvals: &mut Value| {
            approvals[position].as_object_mut().unwrap().remove(field);
        };
        assert_full_record_refuses(case, &forge(&world, [""; 2], remove), fault);
    }
}

#[test]
fn only_an_sms_code_replaces_the_two_approvals_for_a_link() {
    let world = allow_registrations();
    let name_witness = |approvals: &mut Value| approvals[SMS]["attested_by"] = json!([WANG]);
    let bundle = forge(&world, [r#""sms""#, r#""witness""#], name_witness);
    assert_full_record_refuses("link-after-witness", &bundle, MISMATCH);
}

#[test]
fn both_editions_refuse_a_photo_on_paper_or_against_the_rules() {
    let on_paper = [r#""index":9,"level":"witness""#, r#""index":9,"level":"photo""#];
    let bundle = forge(&allow_registrations(), on_paper, |_| {});
    for audited in audit_editions("photo-on-paper", &bundle) {
        assert_refused("on paper", &audited, ON_PAPER);
    }

    let rules = vec![(r#""official"]"#, r#""official", "two_witnesses"]"#)];
    let world = World::with(Setup { rules, agenda: version_3, ..Setup::default() });
    let bundle = Draft::new(register(&world)).publish();
    for audited in audit_editions("forbidden-photo", &bundle) {
        assert_refused("forbidden", &audited, "the rule set does not allow this ID method");
    }
}

#[test]
fn an_earlier_format_has_no_place_for_approvals() {
    let rules = vec![(r#""official"]"#, r#""official", "photo"]"#)];
    let world = World::with(Setup { rules, ..Setup::default() });
    let bundle = Scenario::honest(&world).build().with(files::CHANNELS, |lines| {
        *lines = str::from_utf8(lines).unwrap().replacen(r#""sms""#, r#""photo""#, 1).into();
    });
    assert_refused("earlier format", &bundle.audit(), MISMATCH);
}
