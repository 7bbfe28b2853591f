//! Checks that the sources and docs avoid the Chinese terms that the glossary has retired.

use std::fs;
use std::path::{Path, PathBuf};

const GLOSSARY: &str = "docs/reference/glossary.md";
const SEARCHED: [&str; 8] = [
    "crates",
    "migrations",
    "src",
    "src/web/src",
    "docs",
    ".github",
    "README.md",
    "README.zh-CN.md",
];
/// Paths to skip, except for subfolders listed in `SEARCHED`.
const SKIPPED: [&str; 2] = [GLOSSARY, "src/web"];

/// Allowed uses of retired terms, as a path prefix and the surrounding text.
const EXCEPTIONS: [(&str, &str); 15] = [
    // The word for "tally sheet" happens to end with the slip's old name.
    ("", "计票单"),
    // "By an ID document".
    ("", "凭证件"),
    // Carriers have approved the templates word by word.
    ("crates/assembly/src/message/", "票单"),
    ("crates/assembly/src/message/", "纸质票"),
    // These bytes are in every record.
    ("crates/election/src/record/readme.zh.txt", "凭证"),
    ("crates/election/src/record/readme.zh.txt", "公示栏"),
    ("crates/election/src/record/readme.zh.txt", "纸质票"),
    ("crates/election/src/record/readme.zh.txt", "计票受托人"),
    // These occur in user input: pasted agendas and remarks in rolls.
    ("crates/assembly/src/spelling/", "议题"),
    ("crates/assembly/src/roll_import/layout/standing.rs", "冻结"),
    // Released migrations are never edited.
    ("migrations/0010-opening.sql", "票单"),
    ("migrations/0012-paper.sql", "纸质票"),
    ("migrations/0021-remote-slips.sql", "票单"),
    ("migrations/0010-opening.sql", "计票受托人"),
    // Programs may look for this file in the bundle.
    ("crates/api/src/voting/filing/bundle.rs", "计票/纸质票"),
];

/// The words of the column "never" in the glossary's first table.
fn deprecated_terms() -> Vec<String> {
    let glossary = fs::read_to_string(GLOSSARY).unwrap();
    let rows = glossary
        .lines()
        .skip_while(|line| !line.contains("| never |"))
        .skip(2)
        .take_while(|line| line.starts_with('|'));
    let cells = rows.map(|row| row.split('|').nth(3).unwrap());
    cells
        .flat_map(|cell| cell.split(','))
        .map(|word| word.trim().to_owned())
        .filter(|word| !word.is_empty())
        .collect()
}

fn collect_files(path: &Path, found: &mut Vec<PathBuf>) {
    if SKIPPED.iter().any(|skipped| path == Path::new(skipped)) {
        return;
    }
    if path.is_dir() {
        fs::read_dir(path).unwrap().for_each(|entry| collect_files(&entry.unwrap().path(), found));
    } else {
        found.push(path.to_owned());
    }
}

fn find_retired_words<'w>(path: &str, line: &str, words: &'w [String]) -> Vec<&'w str> {
    let exceptions = EXCEPTIONS.iter().filter(|(place, _)| path.starts_with(place));
    let rest = exceptions.fold(line.to_owned(), |rest, (_, text)| rest.replace(text, " "));
    words.iter().map(String::as_str).filter(|word| rest.contains(word)).collect()
}

#[test]
fn deprecated_terms_are_not_used() {
    let words = deprecated_terms();
    let mut paths = Vec::new();
    let mut found = Vec::new();
    for path in SEARCHED {
        collect_files(Path::new(path), &mut paths);
    }

    for path in paths {
        let text = String::from_utf8_lossy(&fs::read(&path).unwrap()).into_owned();
        let path = path.to_str().unwrap().replace('\\', "/");
        for (index, line) in text.lines().enumerate().filter(|(_, line)| !line.is_ascii()) {
            found.extend(
                find_retired_words(&path, line, &words)
                    .iter()
                    .map(|word| format!("{path}:{}: {word}", index + 1)),
            );
        }
    }

    assert!(found.is_empty(), "{GLOSSARY} says which words to use instead:\n{}", found.join("\n"));
}

#[test]
fn a_retired_word_is_reported_unless_it_is_a_listed_exception() {
    let words = deprecated_terms();
    assert_eq!(
        find_retired_words(
            "crates/server/src/http/problem.rs",
            "请用票单或纸质票，保留凭证",
            &words
        ),
        ["票单", "纸质票", "凭证"]
    );
    assert!(
        find_retired_words("crates/server/src/http/problem.rs", "纸质选票计票单", &words)
            .is_empty()
    );
    assert_eq!(
        find_retired_words(
            "crates/assembly/src/message/text.rs",
            "请用票单或纸质票，保留凭证",
            &words
        ),
        ["凭证"]
    );
}
