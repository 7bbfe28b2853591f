//! Reads Rust sources and lists the paths that they name. A real lexer tells paths from comments
//! and strings.

use std::path::Path;

use proc_macro2::{Delimiter, Ident, TokenStream, TokenTree};

/// A resolved path from a source file.
#[derive(Debug, Clone)]
pub(crate) struct Name {
    pub(crate) line: usize,
    /// Absolute: the first segment is the name of a crate.
    pub(crate) segments: Vec<String>,
    /// Whether the path is in a `use`, which also brings its children into reach.
    pub(crate) imported: bool,
    /// Whether the path ends in `::*`.
    pub(crate) glob: bool,
}

/// The module path of a file: `crates/election/src/ballot/mod.rs` is `yepiao_election::ballot`.
pub(crate) fn module_of(file: &str) -> Vec<String> {
    let file = file.strip_suffix(".rs").unwrap();
    let (package, inner) = match file.strip_prefix("tests/") {
        Some(test) => test.split_once('/').unwrap(),
        None => file.split_once("src/").unwrap(),
    };
    let crate_name = match package.strip_prefix("crates/") {
        Some(folder) => format!("yepiao_{}", folder.trim_end_matches('/').replace('-', "_")),
        None if package.is_empty() => "yepiao".to_owned(),
        None => package.to_owned(),
    };

    let mut parts = vec![crate_name];
    parts.extend(inner.split('/').map(str::to_owned));
    if matches!(parts.last().map(String::as_str), Some("mod" | "lib" | "main")) {
        parts.pop();
    }
    parts
}

/// Collects all paths of a token stream.
struct Collector {
    names: Vec<Name>,
}

fn text(ident: &Ident) -> String {
    let text = ident.to_string();
    text.strip_prefix("r#").map(str::to_owned).unwrap_or(text)
}

fn is_colons(tokens: &[TokenTree], at: usize) -> bool {
    let colon =
        |at: usize| matches!(tokens.get(at), Some(TokenTree::Punct(p)) if p.as_char() == ':');
    colon(at) && colon(at + 1)
}

fn is_punct(token: Option<&TokenTree>, wanted: char) -> bool {
    matches!(token, Some(TokenTree::Punct(p)) if p.as_char() == wanted)
}

impl Collector {
    fn stream(&mut self, stream: TokenStream, module: &[String]) {
        let tokens: Vec<TokenTree> = stream.into_iter().collect();
        let mut at = 0;
        // True between `use` and its semicolon.
        let mut in_use = false;
        while let Some(token) = tokens.get(at) {
            match token {
                TokenTree::Ident(ident) => {
                    let word = text(ident);
                    let next_is_name = matches!(tokens.get(at + 1), Some(TokenTree::Ident(_)));
                    if word == "mod"
                        && next_is_name
                        && let (Some(TokenTree::Ident(name)), Some(TokenTree::Group(body))) =
                            (tokens.get(at + 1), tokens.get(at + 2))
                    {
                        let inner: Vec<String> =
                            module.iter().cloned().chain([text(name)]).collect();
                        self.stream(body.stream(), &inner);
                        at += 3;
                        continue;
                    }
                    if word == "use" {
                        in_use = true;
                        at += 1;
                    } else if word == "extern"
                        && matches!(tokens.get(at + 1), Some(TokenTree::Ident(c)) if c == "crate")
                    {
                        in_use = true;
                        at += 2;
                    } else if in_use && word == "as" {
                        // What follows is a new name, not a path.
                        at += 2;
                    } else {
                        at = self.path(&tokens, at, &[], module, in_use);
                    }
                }
                TokenTree::Group(group) if in_use && group.delimiter() == Delimiter::Brace => {
                    self.scan_tokens(group.stream(), &[], module);
                    at += 1;
                }
                TokenTree::Group(group) => {
                    self.stream(group.stream(), module);
                    at += 1;
                }
                TokenTree::Punct(punct) => {
                    in_use &= punct.as_char() != ';';
                    at += 1;
                }
                TokenTree::Literal(_) => at += 1,
            }
        }
    }

    /// The inside of `{…}` in a `use`.
    fn scan_tokens(&mut self, stream: TokenStream, before: &[String], module: &[String]) {
        let tokens: Vec<TokenTree> = stream.into_iter().collect();
        let mut at = 0;
        while let Some(token) = tokens.get(at) {
            match token {
                TokenTree::Ident(ident) if text(ident) == "as" => at += 2,
                TokenTree::Ident(_) => at = self.path(&tokens, at, before, module, true),
                TokenTree::Punct(punct) if punct.as_char() == '*' => {
                    self.push(punct.span().start().line, before.to_vec(), module, true, true);
                    at += 1;
                }
                _ => at += 1,
            }
        }
    }

    /// Reads the path that begins at `at`; returns where it ends.
    fn path(
        &mut self,
        tokens: &[TokenTree],
        start: usize,
        before: &[String],
        module: &[String],
        imported: bool,
    ) -> usize {
        let mut segments = before.to_vec();
        let mut at = start;
        let line = tokens[start].span().start().line;

        // A leading `::` needs no handling, because bare paths are already treated as absolute.
        loop {
            match tokens.get(at) {
                Some(TokenTree::Ident(ident)) => segments.push(text(ident)),
                Some(TokenTree::Group(group)) if group.delimiter() == Delimiter::Brace => {
                    self.scan_tokens(group.stream(), &segments, module);
                    return at + 1;
                }
                other => {
                    let glob = is_punct(other, '*');
                    self.push(line, segments, module, imported, glob);
                    return if glob { at + 1 } else { at };
                }
            }
            if !is_colons(tokens, at + 1) {
                // `{self}` refers to the parent path.
                if !before.is_empty() && segments.last().is_some_and(|last| last == "self") {
                    segments.pop();
                }
                self.push(line, segments, module, imported, false);
                return at + 1;
            }
            at += 3;
        }
    }

    fn push(
        &mut self,
        line: usize,
        path: Vec<String>,
        module: &[String],
        imported: bool,
        glob: bool,
    ) {
        let mut here = module.to_vec();
        let mut rest = path.into_iter().peekable();
        let mut absolute = match rest.peek().map(String::as_str) {
            Some("crate") => {
                rest.next();
                vec![module[0].clone()]
            }
            Some("self") => {
                rest.next();
                std::mem::take(&mut here)
            }
            Some("super") => std::mem::take(&mut here),
            _ => Vec::new(),
        };
        while rest.next_if(|segment| segment == "super").is_some() {
            if absolute.len() > 1 {
                absolute.pop();
            }
        }
        absolute.extend(rest);

        // `core` and `alloc` are parts of `std`.
        if let Some(first) = absolute.first_mut()
            && matches!(first.as_str(), "core" | "alloc")
        {
            *first = "std".into();
        }
        self.names.push(Name { line, segments: absolute, imported, glob });
    }
}

/// Lists every path in a source file.
pub(crate) fn names(file: &str, source: &str) -> Vec<Name> {
    let stream: TokenStream = source.parse().unwrap_or_else(|error| panic!("{file}: {error}"));
    let mut collector = Collector { names: Vec::new() };
    collector.stream(stream, &module_of(file));
    collector.names
}

pub(crate) fn collect_sources(folder: &Path, found: &mut Vec<(String, String)>) {
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            // npm packages may contain Rust files of their own.
            if path.file_name().is_some_and(|name| name != "node_modules") {
                collect_sources(&path, found);
            }
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            let name = path
                .strip_prefix(env!("CARGO_MANIFEST_DIR"))
                .unwrap()
                .to_str()
                .unwrap()
                .replace('\\', "/");
            found.push((name, std::fs::read_to_string(&path).unwrap()));
        }
    }
}

/// The path and the text of each source file of the workspace.
pub(crate) fn read_sources() -> Vec<(String, String)> {
    let mut files = Vec::new();
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    collect_sources(&root.join("src"), &mut files);
    for package in std::fs::read_dir(root.join("crates")).unwrap() {
        collect_sources(&package.unwrap().path().join("src"), &mut files);
    }
    files
}
