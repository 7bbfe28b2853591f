//! What people have programmed against a released version still works: the library's public items, commands with their flags and
//! environment variables, and the REST interface. One folder in `tests/released` for each release says what there was.
//!
//! Names may change: the old one stays beside the new one. Nothing here is changed to make a test pass.

/// It is tested by being compiled.
#[rustfmt::skip]
#[allow(clippy::all, clippy::pedantic, clippy::panic, deprecated, unreachable_pub, unused_imports, unused_qualifications, reason = "generated")]
#[path = "e0d8f23/library.rs"]
mod library_e0d8f23;
/// It is tested by being compiled.
#[rustfmt::skip]
#[allow(clippy::all, clippy::pedantic, clippy::panic, deprecated, unreachable_pub, unused_imports, unused_qualifications, reason = "generated")]
#[path = "b8d6329/library.rs"]
mod library_b8d6329;
/// It is tested by being compiled.
#[rustfmt::skip]
#[allow(clippy::all, clippy::pedantic, clippy::panic, deprecated, unreachable_pub, unused_imports, unused_qualifications, reason = "generated")]
#[path = "2e1700f8/library.rs"]
mod library_2e1700f8;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::Command;

use crate::interface;

use serde_json::{Value, json};

struct Release {
    commit: &'static str,
    commands: &'static str,
    command_count: usize,
    problems: &'static str,
    openapi: &'static [u8],
}

const RELEASES: [Release; 3] = [
    Release {
        commit: "e0d8f23",
        commands: include_str!("e0d8f23/commands.tsv"),
        command_count: 30,
        problems: include_str!("e0d8f23/problems.tsv"),
        openapi: include_bytes!("e0d8f23/openapi.yaml.zst"),
    },
    Release {
        commit: "b8d6329",
        commands: include_str!("b8d6329/commands.tsv"),
        command_count: 32,
        problems: include_str!("b8d6329/problems.tsv"),
        openapi: include_bytes!("b8d6329/openapi.yaml.zst"),
    },
    Release {
        commit: "2e1700f8",
        commands: include_str!("2e1700f8/commands.tsv"),
        command_count: 36,
        problems: include_str!("2e1700f8/problems.tsv"),
        openapi: include_bytes!("2e1700f8/openapi.yaml.zst"),
    },
];

/// What `yepiao` says in English: the exit code and both outputs. Every variable that is given is the only one in its environment.
fn yepiao(arguments: &[&str], environment: &BTreeMap<&str, &str>) -> (Option<i32>, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_yepiao"));
    let out = command.args(arguments).args(["--lang", "en"]).env_clear().envs(environment).output().unwrap();
    (out.status.code(), String::from_utf8([out.stdout, out.stderr].concat()).unwrap())
}

/// What has to be given: flags and values outside of brackets.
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
fn every_command_takes_its_flags_and_variables() {
    RELEASES.iter().for_each(check_commands);
}

fn check_commands(release: &Release) {
    // Flags with a value each, defaults and variables of every command; its usage.
    let mut commands: BTreeMap<&str, (&str, Vec<[&str; 4]>)> = BTreeMap::new();
    for line in release.commands.lines().skip(1) {
        let [command, flag, value, default, variable] = line.split('\t').collect::<Vec<_>>().try_into().unwrap();
        let known = commands.entry(command).or_default();
        if flag.is_empty() { known.0 = default } else { known.1.push([flag, value, default, variable]) }
    }
    assert_eq!(commands.len(), release.command_count);
    let mut broken = Vec::new();
    for (command, (usage, flags)) in &commands {
        let words: Vec<&str> = command.split(' ').collect();
        // An unknown argument ends the program before it does anything, and the first one is named.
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
        let variables: BTreeMap<&str, &str> =
            flags.iter().filter(|flag| !flag[3].is_empty()).map(|flag| (flag[3], "seen-by-help")).collect();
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

fn document(text: &str) -> Value {
    serde_norway::from_str(text).unwrap()
}

#[test]
fn every_request_and_answer_is_as_programs_know_it() {
    let new = document(&yepiao::api::openapi().unwrap());
    for release in &RELEASES {
        let mut old = String::new();
        std::io::Read::read_to_string(&mut ruzstd::decoding::StreamingDecoder::new(release.openapi).unwrap(), &mut old).unwrap();
        let broken = interface::differences(&document(&old), &new);
        assert!(broken.is_empty(), "no longer as in {}:\n{}", release.commit, broken.join("\n"));
    }
}

/// All lines of the sources in a folder.
fn lines(folder: &Path, found: &mut Vec<String>) {
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            lines(&path, found);
        } else {
            found.extend(std::fs::read_to_string(path).unwrap().lines().map(str::to_owned));
        }
    }
}

#[test]
fn every_problem_keeps_its_status_and_code() {
    let mut sources = Vec::new();
    lines(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src/api"), &mut sources);
    lines(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src/flows"), &mut sources);
    let is_there = |problem: &&str| {
        let (status, code) = problem.split_once('\t').unwrap();
        let code = format!("\"{code}\"");
        sources.iter().any(|line| line.contains(status) && line.contains(&code))
    };
    let gone: Vec<&str> =
        RELEASES.iter().flat_map(|release| release.problems.lines()).filter(|problem| !is_there(problem)).collect();
    assert!(gone.is_empty(), "no line in src/api or src/flows gives these a status and a code:\n{}", gone.join("\n"));
}

/// A small document with one change: what is said of it.
fn changed(pointer: &str, to: Value) -> Vec<String> {
    let name = json!({ "type": "object", "required": ["name"], "properties": {
        "name": { "type": "string", "maxLength": 20 }, "kind": { "type": "string", "enum": ["a", "b"] } } });
    let old = json!({
        "paths": { "/x": { "post": {
            "operationId": "x_make",
            "parameters": [{ "name": "limit", "in": "query", "required": false, "schema": { "type": "integer" } }],
            "requestBody": { "required": true, "content": { "application/json": { "schema": { "$ref": "#/components/schemas/New" } } } },
            "responses": { "201": { "content": { "application/json": { "schema": { "$ref": "#/components/schemas/Made" } } } } },
        } } },
        "components": { "schemas": { "New": name, "Made": name } },
    });
    let mut new = old.clone();
    let (parent, key) = pointer.rsplit_once('/').unwrap();
    let (parent, key) = (new.pointer_mut(parent).unwrap(), key.replace("~1", "/"));
    match (parent, to) {
        (Value::Object(parent), Value::Null) => drop(parent.remove(&key).unwrap()),
        (Value::Object(parent), to) => drop(parent.insert(key, to)),
        (Value::Array(parent), to) => parent[key.parse::<usize>().unwrap()] = to,
        _ => panic!("{pointer}"),
    }
    interface::differences(&old, &new)
}

#[test]
fn additions_to_the_interface_pass_and_breaks_are_named() {
    let (new, made, post) = ("/components/schemas/New", "/components/schemas/Made", "/paths/~1x/post");
    let text = json!({ "type": "string" });
    for (pointer, to) in [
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
        (format!("{post}/requestBody/content/application~1json/schema/$ref"), json!("#/components/schemas/Made")),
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
