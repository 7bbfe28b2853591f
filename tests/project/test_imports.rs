//! Checks that no file imports from a test file, so that you can change or delete one on its own.

use std::collections::BTreeMap;
use std::path::Path;

use crate::sources::{collect_sources, module_of, names};

/// One harness, whose modules may use each other.
const SIMULATION: &str = "tests/service/simulation/";

/// The service's root only defines the macro that declares tests, and `support` only tests itself.
fn has_tests(file: &str, source: &str) -> bool {
    let is_helper = file == "tests/service/main.rs" || file.contains("/support/");
    !is_helper && (source.contains("#[test]") || source.contains("stories!"))
}

/// Returns the file and line of each import from a test file, and of each export by one.
fn find_imports(files: &[(String, String)]) -> Vec<String> {
    let mut found = Vec::new();
    let mut is_private = BTreeMap::new();
    for (file, source) in files {
        is_private.insert(module_of(file), has_tests(file, source) || file.starts_with(SIMULATION));

        for (index, line) in source.lines().enumerate() {
            // A method is called without a path, so only its visibility shows that it is shared.
            let mut is_wrong = line.trim_start().starts_with("pub(") && has_tests(file, source);
            if let Some(rest) = line.strip_prefix("#[path = \"") {
                let path = Path::new(file).with_file_name(rest.trim_end_matches("\"]"));
                is_wrong = has_tests(rest, &std::fs::read_to_string(path).unwrap());

                let name = source.lines().skip(index).find_map(|line| line.strip_prefix("mod "));
                let name = name.unwrap().trim_end_matches(';').to_owned();
                is_private.insert([module_of(file), vec![name]].concat(), false);
            }
            if is_wrong && !file.starts_with(SIMULATION) {
                found.push(format!("{file}:{}", index + 1));
            }
        }
    }

    for (file, source) in files {
        let own = module_of(file);
        for name in names(file, source) {
            // A path can also start at a child module.
            let is_absolute = name.segments.first() == own.first();
            let path =
                if is_absolute { name.segments } else { [own.clone(), name.segments].concat() };
            let depth = (1..=path.len()).rfind(|depth| is_private.contains_key(&path[..*depth]));
            let module = &path[..depth.unwrap()];

            let is_import = module != own && (name.imported || path.len() > module.len());
            let is_internal = file.starts_with(SIMULATION) && module.get(1) == own.get(1);
            if is_import && is_private[module] && !is_internal {
                found.push(format!("{file}:{}", name.line));
            }
        }
    }
    found
}

#[test]
fn no_file_imports_from_a_test_file() {
    let tests = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests");
    let mut files = Vec::new();
    for folder in ["service", "released", "project", "election", "roll", "cli"] {
        collect_sources(&tests.join(folder), &mut files);
    }

    let found = find_imports(&files);
    assert!(found.is_empty(), "move the shared code to a builder or helper: {found:#?}");
}

#[test]
fn an_import_from_a_test_file_is_found_however_it_is_written() {
    for (file, source, is_found) in [
        ("voting/b", "use crate::{voting::{a::roll}};", true),
        ("voting/b", "fn f() { super::a::roll(); }", true),
        ("voting/a/b", "use super::*;", true),
        ("voting/mod", "fn f() { a::roll(); }", true),
        ("builders/b", "use crate::voting::a;", true),
        ("simulation/b", "use crate::voting::a::roll;", true),
        ("voting/b", "stories!(b); impl Open {\n pub(crate) fn shared() {} }", true),
        ("b", "#[path = \"../project/docs.rs\"]\nmod docs;", true),
        ("voting/mod", "mod a; // use a::roll;", false),
    ] {
        let files = [("main", ""), ("voting/a", "stories!(a);"), (file, source)]
            .map(|(file, source)| (format!("tests/service/{file}.rs"), source.to_owned()));
        assert_eq!(!find_imports(&files).is_empty(), is_found, "{file}: {source}");
    }
}
