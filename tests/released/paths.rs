//! Checks that the library's public items, the command line and the REST API stay compatible with
//! each release. Each release's folder in `tests/released` records its interfaces.
//!
//! A renamed item must keep its old name as an alias. Never edit these records to make a test pass.

/// Compiles only if the release's public items still exist.
#[rustfmt::skip]
#[allow(
    clippy::all,
    clippy::pedantic,
    clippy::panic,
    deprecated,
    unreachable_patterns,
    unreachable_pub,
    unused_imports,
    unused_qualifications,
    reason = "generated"
)]
#[path = "e0d8f23/library.rs"]
mod library_e0d8f23;
/// Compiles only if the release's public items still exist.
#[rustfmt::skip]
#[allow(
    clippy::all,
    clippy::pedantic,
    clippy::panic,
    deprecated,
    unreachable_patterns,
    unreachable_pub,
    unused_imports,
    unused_qualifications,
    reason = "generated"
)]
#[path = "b8d6329/library.rs"]
mod library_b8d6329;
/// Compiles only if the release's public items still exist.
#[rustfmt::skip]
#[allow(
    clippy::all,
    clippy::pedantic,
    clippy::panic,
    deprecated,
    unreachable_patterns,
    unreachable_pub,
    unused_imports,
    unused_qualifications,
    reason = "generated"
)]
#[path = "2e1700f8/library.rs"]
mod library_2e1700f8;
/// Compiles only if the release's public items still exist.
#[rustfmt::skip]
#[allow(
    clippy::all,
    clippy::pedantic,
    clippy::panic,
    deprecated,
    unreachable_patterns,
    unreachable_pub,
    unused_imports,
    unused_qualifications,
    reason = "generated"
)]
#[path = "77508635/library.rs"]
mod library_77508635;
/// Compiles only if the release's public items still exist.
#[rustfmt::skip]
#[allow(
    clippy::all,
    clippy::pedantic,
    clippy::panic,
    deprecated,
    unreachable_patterns,
    unreachable_pub,
    unused_imports,
    unused_qualifications,
    reason = "generated"
)]
#[path = "ca8683cd/library.rs"]
mod library_ca8683cd;
/// Compiles only if the release's public items still exist.
#[rustfmt::skip]
#[allow(
    clippy::all,
    clippy::pedantic,
    clippy::panic,
    deprecated,
    unreachable_patterns,
    unreachable_pub,
    unused_imports,
    unused_qualifications,
    reason = "generated"
)]
#[path = "d4bfe4e6/library.rs"]
mod library_d4bfe4e6;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};

use crate::documents::{CURRENT_DOCUMENT, RELEASED_DOCUMENTS, RELEASES, Release};
use crate::interface;

/// Runs `yepiao` in English with only the given environment. Returns the exit code and combined
/// output.
fn yepiao(arguments: &[&str], environment: &BTreeMap<&str, &str>) -> (Option<i32>, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_yepiao"));
    let out = command
        .args(arguments)
        .args(["--lang", "en"])
        .env_clear()
        .envs(environment)
        .output()
        .unwrap();
    (out.status.code(), String::from_utf8([out.stdout, out.stderr].concat()).unwrap())
}

/// Returns the required arguments, which are those outside brackets in the usage line.
fn required(usage: &str) -> BTreeSet<&str> {
    let mut depth = 0_usize;
    let mut found = BTreeSet::new();
    for word in usage.split_whitespace() {
        if depth == 0 && !word.starts_with('[') {
            found.insert(word);
        }
        depth = (depth + word.matches('[').count()).saturating_sub(word.matches(']').count());
    }
    found
}

#[test]
fn every_command_still_accepts_its_released_flags_and_variables() {
    RELEASES.iter().for_each(check_commands);
}

fn check_commands(release: &Release) {
    // Maps each command to its usage line and its flags, each with a sample value, default and
    // variable.
    let mut commands: BTreeMap<&str, (&str, Vec<[&str; 4]>)> = BTreeMap::new();
    for line in release.commands.lines().skip(1) {
        let [command, flag, value, default, variable] =
            line.split('\t').collect::<Vec<_>>().try_into().unwrap();
        let known = commands.entry(command).or_default();
        if flag.is_empty() {
            known.0 = default;
        } else {
            known.1.push([flag, value, default, variable]);
        }
    }
    assert_eq!(commands.len(), release.command_count);

    let mut broken = Vec::new();
    for (command, (usage, flags)) in &commands {
        let words: Vec<&str> = command.split(' ').collect();
        // Parsing stops at the first unknown argument, so an error about the last one shows that
        // the others were accepted.
        let mut line = words.clone();
        for [flag, value, ..] in flags {
            line.push(flag);
            line.extend(Some(*value).filter(|value| !value.is_empty()));
        }
        line.push("--not-there");
        let (code, said) = yepiao(&line, &BTreeMap::new());
        if code != Some(2) || !said.contains("'--not-there'") {
            broken.push(format!("yepiao {}: {said}", line.join(" ")));
        }

        let variables: BTreeMap<&str, &str> = flags
            .iter()
            .filter(|flag| !flag[3].is_empty())
            .map(|flag| (flag[3], "seen-by-help"))
            .collect();
        let (code, help) = yepiao(&[words.as_slice(), &["--help"]].concat(), &variables);
        let help = help.split_whitespace().collect::<Vec<_>>().join(" ");
        assert_eq!(code, Some(0), "{help}");
        for [flag, _, default, variable] in flags {
            if !default.is_empty() && !help.contains(&format!("[default: {default}]")) {
                broken.push(format!("yepiao {command}: the default of {flag} was {default}"));
            }
            if !variable.is_empty() && !help.contains(&format!("[env: {variable}")) {
                broken.push(format!("yepiao {command}: {flag} was read from {variable}"));
            }
        }

        let now = help.split_once(&format!("Usage: yepiao {command} ")).unwrap().1;
        let now = now.split_once(" Options:").unwrap().0.split(" Arguments:").next().unwrap();
        for more in required(now).difference(&required(usage)) {
            broken.push(format!("yepiao {command}: {more} did not have to be given"));
        }
    }

    assert!(broken.is_empty(), "no longer as in {}:\n{}", release.commit, broken.join("\n"));
}

#[test]
fn the_api_is_compatible_with_every_release() {
    for (release, old) in RELEASES.iter().zip(RELEASED_DOCUMENTS.iter()) {
        let broken = interface::differences(old, &CURRENT_DOCUMENT);
        assert!(broken.is_empty(), "no longer as in {}:\n{}", release.commit, broken.join("\n"));
    }
}

/// The files and folders whose tables have rows of the form `(status, "code", texts)`.
const PROBLEM_TABLES: [&str; 2] =
    ["crates/api/src/http/problem.rs", "crates/flows/src/base/refusal"];

fn read_recursively(path: &Path) -> String {
    if path.is_file() {
        return std::fs::read_to_string(path).unwrap();
    }
    path.read_dir().unwrap().map(|entry| read_recursively(&entry.unwrap().path())).collect()
}

#[test]
fn every_error_type_keeps_its_status_and_code() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let sources = PROBLEM_TABLES.map(|path| read_recursively(&root.join(path))).concat();
    let current: BTreeSet<String> = sources
        .split('(')
        .filter_map(|row| {
            let (status, rest) = row.split_once(',')?;
            let (code, _) = rest.trim_start().strip_prefix('"')?.split_once('"')?;
            Some(format!("{}\t{code}", status.trim()))
        })
        .collect();

    let released = RELEASES.iter().flat_map(|release| release.problems.lines());
    let gone: Vec<&str> = released.filter(|problem| !current.contains(*problem)).collect();
    assert!(
        gone.is_empty(),
        "no row in {PROBLEM_TABLES:?} has this status and code:\n{}",
        gone.join("\n")
    );
}

/// Applies one change to a small document and returns the reported differences.
fn changed(pointer: &str, to: Value) -> Vec<String> {
    let name = json!({ "type": "object", "required": ["name"], "properties": {
        "name": { "type": "string", "maxLength": 20 },
        "kind": { "type": "string", "enum": ["a", "b"] } } });
    let old = json!({
        "paths": { "/x": { "post": {
            "operationId": "x_make",
            "parameters": [{
                "name": "limit",
                "in": "query",
                "required": false,
                "schema": { "type": "integer" }
            }],
            "requestBody": {
                "required": true,
                "content": {
                    "application/json": { "schema": { "$ref": "#/components/schemas/New" } }
                }
            },
            "responses": {
                "201": {
                    "content": {
                        "application/json": { "schema": { "$ref": "#/components/schemas/Made" } }
                    }
                }
            },
        } } },
        "components": { "schemas": { "New": name, "Made": name } },
    });

    let mut new = old.clone();
    let (parent, key) = pointer.rsplit_once('/').unwrap();
    let parent = new.pointer_mut(parent).unwrap();
    let key = key.replace("~1", "/");
    match (parent, to) {
        (Value::Object(parent), Value::Null) => drop(parent.remove(&key).unwrap()),
        (Value::Object(parent), to) => drop(parent.insert(key, to)),
        (Value::Array(parent), to) => parent[key.parse::<usize>().unwrap()] = to,
        _ => panic!("{pointer}"),
    }
    interface::differences(&old, &new)
}

#[test]
fn api_additions_pass_and_breaking_changes_are_reported() {
    let new = "/components/schemas/New";
    let made = "/components/schemas/Made";
    let post = "/paths/~1x/post";
    let text = json!({ "type": "string" });
    let text_or_null = json!({ "oneOf": [text, { "type": "null" }] });

    for (pointer, to) in [
        (format!("{new}/properties/name"), text_or_null),
        (format!("{new}/properties/more"), text.clone()),
        (format!("{made}/properties/more"), text.clone()),
        (format!("{made}/required"), json!(["name", "kind"])),
        (format!("{new}/required"), json!([])),
        (format!("{new}/properties/name/maxLength"), json!(30)),
        (format!("{new}/properties/kind/enum"), json!(["a", "b", "c"])),
        (format!("{new}/description"), json!("other words")),
        ("/components/schemas/Other".into(), text.clone()),
        ("/paths/~1y".into(), json!({})),
    ] {
        assert_eq!(changed(&pointer, to), [""; 0], "{pointer}");
    }

    for (pointer, to) in [
        ("/paths/~1x".into(), Value::Null),
        (format!("{post}/operationId"), json!("x_create")),
        (format!("{post}/parameters/0/name"), json!("count")),
        (format!("{post}/parameters/0/required"), json!(true)),
        (format!("{post}/responses/201"), Value::Null),
        (
            format!("{post}/requestBody/content/application~1json/schema/$ref"),
            json!("#/components/schemas/Made"),
        ),
        (new.to_owned(), Value::Null),
        (format!("{new}/properties/kind"), Value::Null),
        (format!("{new}/properties/kind/enum"), json!(["a"])),
        (format!("{new}/properties/name/type"), json!("integer")),
        (format!("{new}/properties/name/maxLength"), json!(10)),
        (format!("{new}/properties/name/minLength"), json!(2)),
        (format!("{new}/required"), json!(["name", "kind"])),
        (format!("{made}/required"), json!([])),
    ] {
        assert_ne!(changed(&pointer, to), [""; 0], "{pointer}");
    }
}

#[test]
fn references_are_compared_by_their_targets() {
    let document = |response: Value, variant: Value| {
        json!({
            "paths": { "/x": { "get": { "responses": { "200": response } } } },
            "components": {
                "responses": { "Text": { "content": { "text/plain": {} } }, "Empty": {} },
                "schemas": {
                    "Choice": { "oneOf": [variant] },
                    "A": { "enum": ["a"] },
                    "B": { "enum": ["b"] },
                },
            },
        })
    };
    let old = document(json!({ "content": { "text/plain": {} } }), json!({ "enum": ["a"] }));

    for (response, variant, is_compatible) in
        [("Text", "A", true), ("Empty", "A", false), ("Missing", "A", false), ("Text", "B", false)]
    {
        let new = document(
            json!({ "$ref": format!("#/components/responses/{response}") }),
            json!({ "$ref": format!("#/components/schemas/{variant}") }),
        );
        let differences = interface::differences(&old, &new);
        assert_eq!(differences.is_empty(), is_compatible, "{response} {variant}: {differences:?}");
    }
}

#[test]
fn a_credential_may_be_declared_only_if_it_was_already_required() {
    for (was_required, security, is_compatible) in [
        (true, json!([{ "secret": [] }]), true),
        (false, json!([{}, { "secret": [] }]), true),
        (false, json!([{ "secret": [] }]), false),
        (true, json!([{ "voting_token": [] }]), false),
    ] {
        let old = json!({
            "paths": { "/x": { "get": {
                "parameters": [{ "name": "Secret", "in": "header", "required": was_required }],
                "security": [{}],
            } } },
            "components": { "securitySchemes": { "secret": { "name": "Secret", "in": "header" } } },
        });
        let mut new = old.clone();
        new["paths"]["/x"]["get"]["security"] = security.clone();

        assert_eq!(interface::differences(&old, &new).is_empty(), is_compatible, "{security}");
    }
}
