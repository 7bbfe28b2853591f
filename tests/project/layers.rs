//! Rules about imports that Cargo cannot enforce: the order of areas and stages in `flows`, the
//! independence of the routes, and what the pure layers may not use. Every path in every source
//! file is checked, also in macros and attributes. A call to a method that a later area adds to an
//! earlier type has no path, so it is not found.

use std::fmt;

use crate::sources::{Name, module_of, names, read_sources};

/// The areas from lowest to highest. A flow may only use its own area and earlier ones.
const AREAS: [&str; 6] = ["base", "accounts", "owners", "voting", "governance", "upkeep"];

/// The stages of `flows::voting`, in the order of an election. The same rule applies to them.
const STAGES: [&str; 5] = ["convening", "balloting", "results", "reports", "guidance"];

/// The folders whose modules are sorted into areas.
const WITH_AREAS: [&str; 3] = ["crates/store/src/", "crates/flows/src/", "crates/api/src/"];

/// The only flow outside the areas. It may use every area, and every area may use it.
const REACTIONS: &str = "crates/flows/src/reactions.rs";

/// Items that `crates/flows/src/lib.rs` re-exports from areas after `base`. Using one counts as
/// using its area.
const REEXPORTED: [(&str, &str); 2] = [("CommunityAccess", "accounts"), ("Permission", "accounts")];

/// A name that only some files may use.
struct Restriction {
    /// The restricted path, including its children. A trailing `*` is a wildcard.
    path: &'static str,
    /// Path prefixes of the files that may use it.
    allowed_in: &'static [&'static str],
    why: &'static str,
}

const fn restrict(
    path: &'static str,
    allowed_in: &'static [&'static str],
    why: &'static str,
) -> Restriction {
    Restriction { path, allowed_in, why }
}

/// Everything above `assembly`.
const IMPURE: &[&str] = &[
    "crates/platform/",
    "crates/store/src/",
    "crates/flows/src/",
    "crates/server/",
    "crates/api/",
    "src/",
];
/// The layers that may ask the machine for the time: `flows` gets it as a parameter.
const CLOCKS: &[&str] = &["crates/store/src/", "crates/server/", "crates/api/", "src/"];

const RESTRICTIONS: &[Restriction] = &[
    restrict(
        "curve25519_dalek",
        &["crates/crypto/src/group.rs"],
        "only crypto/group.rs names the curve's library",
    ),
    restrict(
        "calamine",
        &["crates/assembly/src/roll_import/file/xlsx.rs"],
        "spreadsheets are read in one place",
    ),
    restrict(
        "quick_xml",
        &[
            "crates/assembly/src/roll_import/file/parts.rs",
            "crates/assembly/src/roll_import/file/docx.rs",
            "crates/assembly/src/roll_import/file/runs.rs",
            "crates/assembly/src/roll_import/file/styled.rs",
            "crates/assembly/src/roll_import/file/survey.rs",
            "crates/assembly/src/roll_import/file/xml.rs",
        ],
        "spreadsheets are read in one place",
    ),
    restrict(
        "cfb",
        &["crates/assembly/src/roll_import/file/compound.rs"],
        "spreadsheets are read in one place",
    ),
    restrict(
        "html5gum",
        &["crates/assembly/src/roll_import/file/html.rs"],
        "spreadsheets are read in one place",
    ),
    restrict(
        "csv",
        &["crates/assembly/src/roll_import/file/delimited.rs"],
        "spreadsheets are read in one place",
    ),
    restrict(
        "image",
        &[
            "crates/server/src/render/picture/memory.rs",
            "crates/server/src/render/picture/mod.rs",
            "crates/server/src/render/picture/tests.rs",
            "crates/server/src/render/qr/mod.rs",
        ],
        "pictures are decoded in one place, and only codes are drawn elsewhere",
    ),
    restrict("diesel*", &["crates/store/src/", "crates/enums/"], "only store makes queries"),
    restrict(
        "actix*",
        &["crates/server/", "crates/api/", "crates/macros/"],
        "only the server and its routes name actix",
    ),
    restrict(
        "ureq",
        &["crates/server/src/outside/gateway/", "src/cli/client.rs"],
        "only the gateway of messages and commands that use a service ask other machines",
    ),
    restrict(
        "utoipa*",
        &["crates/server/", "crates/api/", "crates/enums/", "crates/macros/"],
        "only the API describes itself in OpenAPI",
    ),
    restrict("std::fs", IMPURE, "crypto, election and assembly know no files"),
    restrict("std::net", IMPURE, "crypto, election and assembly know no network"),
    restrict("std::env", IMPURE, "crypto, election and assembly know no environment"),
    restrict("std::process", IMPURE, "crypto, election and assembly know no processes"),
    restrict(
        "std::os",
        &["crates/platform/", "src/cli/service/setup/", "src/cli/vault.rs"],
        "code for one operating system belongs in the platform crate",
    ),
    restrict("std::thread::sleep", IMPURE, "crypto, election and assembly do not wait"),
    restrict(
        "std::time::SystemTime",
        CLOCKS,
        "assembly, flows and the layers below know no clock: time is a parameter",
    ),
    restrict(
        "std::time::Instant",
        CLOCKS,
        "assembly, flows and the layers below know no clock: time is a parameter",
    ),
    restrict("tokio", IMPURE, "crypto, election and assembly are synchronous"),
    restrict("sys_locale", IMPURE, "crypto, election and assembly know no environment"),
    restrict("getrandom", IMPURE, "below store randomness is a parameter"),
    restrict("rand::rng", IMPURE, "below store randomness is a parameter"),
];

/// Names that are forbidden in crypto, election and assembly wherever they come from.
const NAMES: &[&str] = &["OsRng", "SysRng", "ThreadRng"];

/// Commands that an auditor must be able to trust after reading only `election` and `crypto`.
const AUDITABLE_COMMANDS: &[&str] = &["src/cli/verify", "src/cli/trustee", "src/cli/prelude.rs"];

/// The crates that those commands may not use.
const ABOVE_ELECTION: &[&str] = &[
    "yepiao_assembly",
    "yepiao_store",
    "yepiao_flows",
    "yepiao_api*",
    "yepiao_server*",
    "yepiao::assembly",
];

/// The one module that all routes may use.
const STAFF_LISTS: &str = "crates/api/src/list/";

#[derive(Debug, PartialEq)]
struct Violation {
    file: String,
    line: usize,
    path: String,
    rule: String,
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}: {}: {}", self.file, self.line, self.path, self.rule)
    }
}

/// Whether `name` is `pattern`, one of its children, or an import of one of its parents.
fn touches(name: &Name, pattern: &str) -> bool {
    let pattern: Vec<&str> = pattern.split("::").collect();
    let same = |(segment, wanted): (&String, &&str)| match wanted.strip_suffix('*') {
        Some(start) => segment.starts_with(start),
        None => segment == wanted,
    };

    let has_common_prefix =
        !name.segments.is_empty() && name.segments.iter().zip(&pattern).all(same);
    let long_enough = name.segments.len() >= pattern.len();
    // A single identifier outside an import is a variable or a field.
    let is_path = name.segments.len() > 1 || name.imported;
    has_common_prefix && is_path && (long_enough || name.imported || name.glob)
}

/// Whether `name` is in one of these areas of `flows`, or gives access to one.
fn touches_area(name: &Name, areas: &[&str]) -> bool {
    let reexported =
        REEXPORTED.iter().filter(|(_, area)| areas.contains(area)).map(|(item, _)| item);
    areas.iter().chain(reexported).any(|target| touches(name, &format!("yepiao_flows::{target}")))
}

/// Whether an import of `crates/flows/src/lib.rs` would let an area reach a later one under another
/// path.
fn hides_area(name: &Name) -> bool {
    let path: Vec<&str> = name.segments.iter().map(String::as_str).collect();
    match path.strip_prefix(&["yepiao_flows"]).unwrap_or(&path) {
        [area, .., item] if REEXPORTED.contains(&(*item, *area)) => false,
        [area, ..] => name.imported && AREAS[1..].contains(area),
        [] => false,
    }
}

/// The rule about modules within a layer that `name` breaks in `file`.
fn broken_module_rule(file: &str, name: &Name) -> Option<&'static str> {
    let module = module_of(file);
    match module.iter().map(String::as_str).collect::<Vec<_>>().as_slice() {
        ["yepiao_api", _, ..] => {
            // A resource is an area and a module in it. `pub(crate)` imports nothing.
            let is_foreign = name
                .segments
                .get(1..3)
                .map_or(name.imported, |resource| Some(resource) != module.get(1..3));
            let is_shared = name.segments.get(1).is_some_and(|module| module == "list");
            (touches(name, "yepiao_api") && is_foreign && !is_shared)
                .then_some("routes share code through yepiao_server, not with each other")
        }
        ["yepiao_flows"] => {
            hides_area(name).then_some("this import hides its area: list it in REEXPORTED")
        }
        ["yepiao_flows", area, inner @ ..] => {
            let position = AREAS.iter().position(|known| known == area)?;
            if touches_area(name, &AREAS[position + 1..]) {
                return Some(
                    "a flow may not name a later area: move the code down, or call it through flows::reactions",
                );
            }
            let later = match (*area, inner.first()) {
                ("voting", Some(stage)) => STAGES.iter().position(|known| known == stage)? + 1,
                // `voting/mod.rs` may not re-export a stage, which would hide it.
                ("voting", None) => 0,
                _ => return None,
            };
            STAGES[later..]
                .iter()
                .any(|stage| touches(name, &format!("yepiao_flows::voting::{stage}")))
                .then_some("a stage may not name a later one: move the code, or call it through flows::reactions")
        }
        _ => None,
    }
}

fn is_outside_known_areas(file: &str) -> bool {
    let Some(inner) = WITH_AREAS.iter().find_map(|folder| file.strip_prefix(folder)) else {
        return false;
    };
    if let Some(inner) = file.strip_prefix("crates/flows/src/voting/") {
        return inner != "mod.rs"
            && !inner.split_once('/').is_some_and(|(folder, _)| STAGES.contains(&folder));
    }
    !matches!(inner, "lib.rs" | "enums.rs" | "ids.rs")
        && file != REACTIONS
        && !file.starts_with(STAFF_LISTS)
        && !inner.split_once('/').is_some_and(|(folder, _)| AREAS.contains(&folder))
}

fn violations(file: &str, source: &str) -> Vec<Violation> {
    let is_in = |folders: &[&str]| folders.iter().any(|start| file.starts_with(start));

    let mut found = Vec::new();
    if is_outside_known_areas(file) {
        found.push(Violation {
            file: file.into(),
            line: 1,
            path: file.into(),
            rule: "is in no area or stage".into(),
        });
    }

    for name in names(file, source) {
        let path = name.segments.join("::") + if name.glob { "::*" } else { "" };
        let mut report = |rule: String| {
            found.push(Violation { file: file.into(), line: name.line, path: path.clone(), rule });
        };
        if is_in(AUDITABLE_COMMANDS) && ABOVE_ELECTION.iter().any(|layer| touches(&name, layer)) {
            report("this command names only election and crypto".into());
        }
        if let Some(rule) = broken_module_rule(file, &name) {
            report(rule.into());
        }
        for restriction in RESTRICTIONS {
            if touches(&name, restriction.path) && !is_in(restriction.allowed_in) {
                report(restriction.why.into());
            }
        }
        if !is_in(IMPURE) && name.segments.iter().any(|segment| NAMES.contains(&segment.as_str())) {
            report("below store randomness is a parameter".into());
        }
    }
    found
}

/// A rule about a path that is gone would pass whatever the code does.
#[test]
fn every_path_in_the_import_rules_exists() {
    let files = read_sources();
    let exists = |start: &str| files.iter().any(|(name, _)| name.starts_with(start));

    let allowed = RESTRICTIONS.iter().flat_map(|restriction| restriction.allowed_in);
    let listed =
        allowed.chain(AUDITABLE_COMMANDS).chain(&WITH_AREAS).chain(&[REACTIONS, STAFF_LISTS]);
    let mut gone: Vec<String> =
        listed.filter(|start| !exists(start)).map(ToString::to_string).collect();

    let areas = AREAS.iter().map(|area| format!("crates/flows/src/{area}"));
    let modules =
        areas.chain(STAGES.iter().map(|stage| format!("crates/flows/src/voting/{stage}")));
    gone.extend(
        modules.filter(|module| !exists(&format!("{module}/")) && !exists(&format!("{module}.rs"))),
    );
    assert!(gone.is_empty(), "the rules name paths that do not exist: {gone:?}");
}

#[test]
fn the_sources_follow_the_import_rules() {
    let files = read_sources();
    assert!(files.iter().any(|(name, _)| name == "crates/crypto/src/group.rs"), "no sources found");

    let found: Vec<String> = files
        .iter()
        .flat_map(|(name, source)| violations(name, source))
        .map(|v| v.to_string())
        .collect();
    assert!(found.is_empty(), "\n{}", found.join("\n"));

    let (_, reactions) = files.iter().find(|(name, _)| name == REACTIONS).unwrap();
    let is_reexport = |line: &str| line.starts_with("pub") && line.contains(" use ");
    assert!(!reactions.lines().any(is_reexport), "a re-export would hide a later module");

    // Check that the rules can fail, by testing the same source under another path.
    let group = &files.iter().find(|(name, _)| name == "crates/crypto/src/group.rs").unwrap().1;
    assert!(!violations("crates/crypto/src/elsewhere.rs", group).is_empty());
}

/// That crate sets `test = false`, so a unit test in it would never run.
#[test]
fn the_routes_contain_no_unit_tests() {
    let mut files = read_sources();
    files.retain(|(name, _)| name.starts_with("crates/api/"));
    assert!(!files.is_empty());

    for (name, source) in files {
        assert!(!source.contains("#[test]"), "{name}: move the test and its code to crates/server");
    }
}

/// Asserts the line and path of each violation in a source text.
#[track_caller]
fn assert_violations(file: &str, source: &str, expected: &[(usize, &str)]) {
    let found = violations(file, source);
    let found: Vec<(usize, &str)> = found.iter().map(|v| (v.line, v.path.as_str())).collect();
    assert_eq!(found, expected, "{file}: {source}");
}

#[test]
fn a_forbidden_path_is_found_however_it_is_written() {
    let file = "crates/flows/src/owners/rolls/lookup.rs";
    for source in [
        "use crate::voting::X;",
        "use crate::{base::{fields::Y, files}, voting::{X as harmless}};",
        "use crate::{voting::X::{self as harmless}};",
        "use super::super::super::voting::X;",
        "use super::super::{super::voting::X, claims};",
        "mod tests { mod deep { use super::super::super::super::super::voting::X; } }",
        "fn f() { let x = Vec::<crate::voting::X>::new(); }",
        "fn f() -> <crate :: voting :: X as Into<u8>>::Error {}",
        "fn f() { assert!(matches!(x, crate::voting::X(_))); }",
        "macro_rules! m { () => { $crate::voting::X() } }",
        "#[derive(crate::voting::X)] struct S;",
        "use crate::r#voting::X;",
        "pub(in crate::voting::X) fn f() {}",
    ] {
        assert_violations(file, source, &[(1, "yepiao_flows::voting::X")]);
    }
    assert_violations(
        file,
        "use crate::{self as all, base}; use super::super::super::*;",
        &[(1, "yepiao_flows"), (1, "yepiao_flows::*")],
    );
}

#[test]
fn commands_for_auditors_use_only_election_and_crypto() {
    let verify = "src/cli/verify/mod.rs";
    assert_violations(verify, "use yepiao_election::audit; use crate::cli::files;", &[]);
    assert_violations(verify, "use yepiao_store::Pool;", &[(1, "yepiao_store::Pool")]);
    assert_violations(
        "src/cli/trustee/sign.rs",
        "use crate::assembly;",
        &[(1, "yepiao::assembly")],
    );
    assert_violations("src/cli/service/serve.rs", "use yepiao_store::Pool;", &[]);
}

#[test]
fn imports_between_routes_are_reported() {
    let card = "crates/api/src/owners/rolls/card.rs";
    assert_violations(
        card,
        "use crate::owners::claims::Claim;",
        &[(1, "yepiao_api::owners::claims::Claim")],
    );
    assert_violations(card, "use crate::voting::rolls;", &[(1, "yepiao_api::voting::rolls")]);
    assert_violations(card, "use crate::owners;", &[(1, "yepiao_api::owners")]);
    assert_violations(card, "use crate;", &[(1, "yepiao_api")]);
    assert_violations(
        "crates/api/src/upkeep/demo.rs",
        "use super::system;",
        &[(1, "yepiao_api::upkeep::system")],
    );
    assert_violations(
        "crates/api/src/upkeep/mod.rs",
        "use super::voting::polls;",
        &[(1, "yepiao_api::voting::polls")],
    );
    assert_violations(
        card,
        "use crate::owners::rolls::units; use yepiao_server::views; pub(crate) struct Card;",
        &[],
    );
}

#[test]
fn a_stage_cannot_import_from_a_later_stage() {
    for (own, stage) in STAGES.iter().enumerate() {
        for (other, named) in STAGES.iter().enumerate() {
            let found = violations(
                &format!("crates/flows/src/voting/{stage}/one.rs"),
                &format!("use crate::voting::{named}::other;"),
            );
            assert_eq!(found.len(), usize::from(other > own), "{stage} names {named}");
        }
    }

    let plan = "crates/flows/src/voting/convening/polls/plan.rs";
    assert_violations(plan, "use crate::voting;", &[(1, "yepiao_flows::voting")]);
    assert_violations(
        "crates/flows/src/voting/mod.rs",
        "pub use self::results::counting;",
        &[(1, "yepiao_flows::voting::results::counting")],
    );
}

#[test]
fn a_flow_cannot_import_from_a_later_area() {
    for (own, area) in AREAS.iter().enumerate() {
        let folder = if *area == "voting" { "voting/guidance" } else { area };
        for (other, named) in AREAS.iter().enumerate() {
            let found = violations(
                &format!("crates/flows/src/{folder}/one.rs"),
                &format!("use crate::{named}::other;"),
            );
            assert_eq!(found.len(), usize::from(other > own), "{area} names {named}");
        }
    }

    let staff = "crates/flows/src/accounts/staff.rs";
    assert_violations(
        staff,
        "fn f() { super::super::voting::polls::lock() }",
        &[(1, "yepiao_flows::voting::polls::lock")],
    );
    assert_violations(
        staff,
        "use crate; use crate::*;",
        &[(1, "yepiao_flows"), (1, "yepiao_flows::*")],
    );
    assert_violations(
        staff,
        "use crate::{CommunityAccess, reactions}; pub(in crate) fn f() {}",
        &[],
    );
    assert_violations(REACTIONS, "use crate::{base::fields, upkeep::retention};", &[]);
    assert_violations(
        "crates/flows/src/base/fields.rs",
        "use crate::{Context, Permission};",
        &[(1, "yepiao_flows::Permission")],
    );

    let head = "crates/flows/src/lib.rs";
    assert_violations(
        head,
        "pub(crate) use voting::polls::Poll; use self::owners::rolls;",
        &[(1, "voting::polls::Poll"), (1, "yepiao_flows::owners::rolls")],
    );
    assert_violations(
        head,
        "pub(crate) mod voting; use accounts::roles::Permission; use base::vault::Vault;",
        &[],
    );
}

#[test]
fn a_module_outside_the_areas_is_reported() {
    for file in [
        "crates/flows/src/cast.rs",
        "crates/flows/src/voting/cast.rs",
        "crates/store/src/misc/ballot.rs",
        "crates/api/src/polls/mod.rs",
    ] {
        assert_violations(file, "", &[(1, file)]);
    }
}

#[test]
fn forbidden_dependencies_are_detected_in_every_form() {
    let tally = "crates/election/src/tally.rs";
    assert_violations(tally, "use std::fs::File;", &[(1, "std::fs::File")]);
    assert_violations(
        tally,
        "use std::{collections::HashMap, env, io::{self, Read}, time::{Duration, SystemTime as Now}};",
        &[(1, "std::env"), (1, "std::time::SystemTime")],
    );
    assert_violations(
        tally,
        "fn f() {\n    let now = ::std::time::Instant::now();\n}",
        &[(2, "std::time::Instant::now")],
    );
    assert_violations(
        tally,
        "use std::time; use std::thread;",
        &[(1, "std::time"), (1, "std::time"), (1, "std::thread")],
    );
    assert_violations(
        tally,
        "fn f() { dbg!(std::process::id(), core::net::Ipv4Addr::LOCALHOST); }",
        &[(1, "std::process::id"), (1, "std::net::Ipv4Addr::LOCALHOST")],
    );
    assert_violations(
        tally,
        "fn f() { std::thread::sleep(d); std::thread::spawn(g); }",
        &[(1, "std::thread::sleep")],
    );
    assert_violations(tally, "use diesel_migrations::embed;", &[(1, "diesel_migrations::embed")]);
    assert_violations(
        tally,
        "#[derive(diesel::Queryable)] struct Row;",
        &[(1, "diesel::Queryable")],
    );
    assert_violations(tally, "extern crate getrandom as dice;", &[(1, "getrandom")]);
    assert_violations(tally, "use rand_core::OsRng;", &[(1, "rand_core::OsRng")]);
    assert_violations(tally, "fn f() { draw(&mut OsRng) }", &[(1, "OsRng")]);

    assert_violations(
        "crates/crypto/src/proof.rs",
        "use curve25519_dalek::Scalar;",
        &[(1, "curve25519_dalek::Scalar")],
    );
    assert_violations("crates/crypto/src/group.rs", "use curve25519_dalek::Scalar;", &[]);
    assert_violations(
        "src/cli/serve.rs",
        "use diesel::prelude::*; use actix_web::App; use utoipa::OpenApi;",
        &[(1, "diesel::prelude::*"), (1, "actix_web::App"), (1, "utoipa::OpenApi")],
    );
    assert_violations(
        "crates/store/src/voting/poll.rs",
        "diesel::table! { polls (id) { id -> Text, } } use diesel_derives::X;",
        &[],
    );
    assert_violations(
        "crates/server/src/ballots.rs",
        "use actix_web::web; use utoipa_actix_web::App; use std::time::Instant;",
        &[],
    );
    assert_violations(
        "crates/flows/src/voting/balloting/cast.rs",
        "use std::time::SystemTime;",
        &[(1, "std::time::SystemTime")],
    );

    let whole_std = violations(tally, "use std as s;");
    assert!(whole_std.iter().any(|violation| violation.rule.contains("files")), "{whole_std:?}");
    assert!(!violations(tally, "use std::*;").is_empty());
}

#[test]
fn text_that_only_looks_like_a_path_is_ignored() {
    let tally = "crates/election/src/tally.rs";
    assert_violations(
        tally,
        "//! crate::cli is above\n/// `std::fs::read` reads\n/* use crate::api; /* std::env */ */ fn f() {}",
        &[],
    );
    assert_violations(
        tally,
        r##"const A: &str = "use crate::cli"; const B: &str = r#"std::fs::read("x")"#; const C: &[u8] = b"diesel::x";"##,
        &[],
    );
    assert_violations(
        tally,
        "const D: char = '\"'; const E: &str = \"\\\" crate::cli \"; fn f<'a>(x: &'a str) {}",
        &[],
    );
    assert_violations(
        tally,
        "use std::{time::Duration, io::Read, sync::OnceLock}; use crate::crypto::{group::{self, Point}, hash::*};",
        &[],
    );
    assert_violations(
        tally,
        "use super::{count::Count, json}; use self::inner::x; pub(crate) fn f(fs: u8, env: u8) -> u8 { fs + env.diesel() }",
        &[],
    );
    assert_violations(tally, "mod tests { use super::*; use super::super::json; }", &[]);
}

#[test]
fn a_violation_says_where_and_why() {
    let found = violations("crates/election/src/tally.rs", "\nuse std::fs;");
    assert_eq!(
        found[0].to_string(),
        "crates/election/src/tally.rs:2: std::fs: crypto, election and assembly know no files"
    );
}
