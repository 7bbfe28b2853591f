//! Checks that the links, files and functions that the docs mention exist.

use std::fs;
use std::path::{Path, PathBuf};

/// Folders of the repository: a text in backticks that begins with one is a path.
const FOLDERS: [&str; 9] = [
    "crates/",
    "src/",
    "tests/",
    "docs/",
    "migrations/",
    "benches/",
    "fuzz/",
    "packaging/",
    ".github/",
];
/// Build output, which a fresh checkout does not contain.
const BUILT: &str = "src/web/dist";

fn collect_pages(path: &Path, pages: &mut Vec<PathBuf>) {
    if path.is_dir() {
        fs::read_dir(path).unwrap().for_each(|entry| collect_pages(&entry.unwrap().path(), pages));
    } else if path.extension().is_some_and(|extension| extension == "md") {
        pages.push(path.to_owned());
    }
}

fn pages() -> Vec<PathBuf> {
    let readmes = [
        "README.md",
        "README.zh-CN.md",
        "benches/README.md",
        "tests/released/README.md",
        "tests/vectors/README.md",
    ];
    let mut pages: Vec<PathBuf> = readmes.map(PathBuf::from).into();
    pages.push("CHANGELOG.md".into());
    for folder in ["docs", ".github"] {
        collect_pages(Path::new(folder), &mut pages);
    }
    pages.sort();
    pages
}

/// The lines outside of blocks of code, with their numbers.
fn prose_lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut code = false;
    text.lines().enumerate().filter(move |(_, line)| {
        let fence = line.trim_start().starts_with("```");
        code ^= fence;
        !code && !fence
    })
}

/// Texts in backticks.
fn names(line: &str) -> impl Iterator<Item = &str> {
    line.split('`').skip(1).step_by(2)
}

fn is_path(name: &str) -> bool {
    let plain = |c: char| c.is_ascii_alphanumeric() || "_./-".contains(c);
    FOLDERS.iter().any(|folder| name.starts_with(folder))
        && name.chars().all(plain)
        && !name.starts_with(BUILT)
}

/// The anchor that GitHub makes of a heading.
fn anchor(heading: &str) -> String {
    let title = heading.trim_start_matches('#').trim().to_lowercase();
    title
        .chars()
        .filter(|c| c.is_alphanumeric() || "-_ ".contains(*c))
        .map(|c| if c == ' ' { '-' } else { c })
        .collect()
}

/// Returns the broken links on a line of `page`.
fn broken_links<'l>(page: &Path, line: &'l str) -> impl Iterator<Item = &'l str> {
    let targets = line.split("](").skip(1).filter_map(|rest| rest.split(')').next());
    targets.filter(move |target| {
        if target.contains("://") {
            return false;
        }

        let (file, part) = target.split_once('#').unwrap_or((target, ""));
        let file =
            if file.is_empty() { page.to_owned() } else { page.parent().unwrap().join(file) };
        let names_part = |heading: &str| {
            anchor(heading) == part || heading.contains(&format!("<a id=\"{part}\">"))
        };
        let has_part = || {
            prose_lines(&fs::read_to_string(&file).unwrap())
                .any(|(_, line)| line.starts_with('#') && names_part(line))
        };
        !file.exists() || (!part.is_empty() && !has_part())
    })
}

/// Whether a cell of a table has nothing but names.
fn is_names(cell: &str) -> bool {
    cell.starts_with('`')
        && cell.split('`').step_by(2).all(|between| between.trim_matches([',', ' ']).is_empty())
}

/// Returns the names in a table row that do not exist in the file or folder in the preceding cell.
fn missing(line: &str) -> Vec<(&str, &str)> {
    let cells: Vec<&str> = line.split('|').map(str::trim).collect();
    let mut missing = Vec::new();
    for (path, cell) in cells.iter().map(|cell| cell.trim_matches('`')).zip(cells.iter().skip(1)) {
        if !is_path(path) || !is_names(cell) || !Path::new(path).exists() {
            continue;
        }

        let text =
            if Path::new(path).is_dir() { None } else { Some(fs::read_to_string(path).unwrap()) };
        let has = |name: &str| match &text {
            None => Path::new(path).join(name).exists(),
            Some(text) => {
                text.split(|c: char| !c.is_alphanumeric() && c != '_').any(|word| word == name)
            }
        };
        // A name with a slash is a path of its own.
        missing.extend(
            names(cell).filter(|name| !name.contains('/') && !has(name)).map(|name| (path, name)),
        );
    }
    missing
}

#[test]
fn everything_that_the_manual_refers_to_exists() {
    let mut wrong = Vec::new();
    let mut walked = 0;
    for page in pages() {
        let text = fs::read_to_string(&page).unwrap();
        for (at, line) in prose_lines(&text) {
            let place = format!("{}:{}", page.display(), at + 1);
            wrong.extend(
                broken_links(&page, line)
                    .map(|target| format!("{place}: the link {target} leads nowhere")),
            );
            wrong.extend(
                names(line)
                    .filter(|name| is_path(name) && !Path::new(name).exists())
                    .map(|name| format!("{place}: there is no {name}")),
            );
            if line.starts_with('|') {
                wrong.extend(
                    missing(line)
                        .iter()
                        .map(|(path, name)| format!("{place}: {path} has no {name}")),
                );
                walked += usize::from(line.contains("| `src/") || line.contains("| `crates/"));
            }
        }
    }

    assert!(walked > 50, "the walkthroughs were not found");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn both_changelogs_begin_with_this_version() {
    let version = env!("CARGO_PKG_VERSION");
    let changelog = fs::read_to_string("CHANGELOG.md").unwrap();
    let mut headings = changelog.lines().filter_map(|line| line.strip_prefix("## "));
    assert_eq!(
        headings.find(|heading| heading.starts_with(|c: char| c.is_ascii_digit())),
        Some(version)
    );

    let debian = fs::read_to_string("debian/changelog").unwrap();
    assert!(debian.starts_with(&format!("yepiao ({}) ", version.replace('-', "~"))), "{debian}");
}

/// The tests that a line names in comments, `<!-- test: FILE FUNCTION -->`.
fn cited_tests(line: &str) -> Vec<(&str, &str)> {
    line.split("<!-- test: ")
        .skip(1)
        .map(|rest| rest.split_once(" -->").unwrap().0.split_once(' ').unwrap())
        .collect()
}

#[test]
fn each_security_claim_cites_the_same_existing_tests_in_both_languages() {
    let chinese = fs::read_to_string("docs/manual/security.md").unwrap();
    let english = ["docs/security.md", "docs/reference/privacy.md"]
        .map(|page| fs::read_to_string(page).unwrap())
        .concat();

    let [chinese, english] = [&chinese, &english].map(|text| {
        let is_promise = |line: &&str| {
            line.starts_with("| ") || line.starts_with("- ") || line.contains("<!-- test: ")
        };
        let mut lines: Vec<&str> = text.lines().collect();
        // Skip each table's header and separator rows.
        while let Some(rule) = lines.iter().position(|line| line.starts_with("|---")) {
            lines.drain(rule - 1..=rule);
        }
        lines.into_iter().filter(is_promise).collect::<Vec<_>>()
    });

    assert!(
        english.len() > 15 && chinese.len() == english.len(),
        "{} and {} promises",
        chinese.len(),
        english.len()
    );

    for (chinese, english) in chinese.into_iter().zip(english) {
        let tests = cited_tests(english);
        assert!(
            !tests.is_empty() && tests == cited_tests(chinese),
            "no test, or not the same: {english}"
        );
        for (file, name) in tests {
            assert!(
                fs::read_to_string(file).is_ok_and(|code| code.contains(&format!("fn {name}("))),
                "{file} has no {name}"
            );
        }
    }
}

#[test]
fn the_example_for_contributors_is_a_real_test() {
    let (_, example) = include_str!("../service/voting/example.rs").split_once("\n\n").unwrap();
    assert!(include_str!("../../.github/CONTRIBUTING.md").contains(example));
}

#[test]
fn the_mirrors_are_the_same_in_both_languages() {
    let (_, english) =
        include_str!("../../docs/operate/install.md").split_once("\n## Mirrors\n").unwrap();
    let blocks: Vec<&str> = english.split("```").skip(1).step_by(2).collect();

    assert!(!blocks.is_empty(), "the mirrors were not found");
    for block in blocks {
        assert!(include_str!("../../docs/manual/operator.md").contains(block), "{block}");
    }
}
