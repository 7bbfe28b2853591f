//! Compares what the library exposes with the list in `src/stable-api.txt`.
//!
//! Re-exporting a module or a type also exposes everything that is public inside it, so `pub use`
//! lines alone cannot keep a new function or method out of the stable API. Rustdoc could list the
//! items, but it takes minutes and its JSON output is unstable, so we read the sources instead.
//! Signatures, enum variants and traits are checked in `tests/released`.

use std::collections::{BTreeMap, BTreeSet};

use proc_macro2::{Delimiter, Spacing, TokenStream, TokenTree};

use crate::sources::{module_of, read_sources};

const LIST: &str = "src/stable-api.txt";

/// The keywords that introduce a named item. `fn` comes before `const` because of `const fn`.
const KEYWORDS: [&str; 8] = ["fn", "mod", "struct", "enum", "trait", "type", "const", "static"];

type ItemPath = Vec<String>;

/// A name that a module defines or imports.
struct Item {
    name: String,
    /// Whether it is `pub` and not `#[doc(hidden)]`.
    is_exposed: bool,
    kind: Kind,
}

enum Kind {
    /// A function or a constant, which may have the same name as a module.
    Value,
    ModuleOrType,
    Import(ItemPath),
}

/// The exposed fields of a struct, or the exposed items of an `impl` block.
struct Members {
    module: ItemPath,
    /// The type, as it is written in that module.
    owner: ItemPath,
    names: Vec<String>,
}

#[derive(Default)]
struct Workspace {
    modules: BTreeMap<ItemPath, Vec<Item>>,
    /// These cannot be re-exported, although a function with the same name can.
    private_modules: BTreeSet<ItemPath>,
    members: Vec<Members>,
}

fn is_word(token: &TokenTree, word: &str) -> bool {
    matches!(token, TokenTree::Ident(ident) if ident == word)
}

fn is_punct(token: &TokenTree, wanted: char) -> bool {
    matches!(token, TokenTree::Punct(punct) if punct.as_char() == wanted)
}

fn inside_braces(token: &TokenTree) -> Option<Vec<TokenTree>> {
    match token {
        TokenTree::Group(group) if group.delimiter() == Delimiter::Brace => {
            Some(group.stream().into_iter().collect())
        }
        _ => None,
    }
}

fn join(parent: &[String], name: &str) -> ItemPath {
    [parent, &[name.to_owned()]].concat()
}

fn split_items(tokens: &[TokenTree]) -> impl Iterator<Item = &[TokenTree]> {
    tokens.split_inclusive(|token| is_punct(token, ';') || inside_braces(token).is_some())
}

fn is_public(item: &[TokenTree]) -> bool {
    item.windows(2).any(|pair| is_word(&pair[0], "pub") && matches!(pair[1], TokenTree::Ident(_)))
}

fn is_exposed(item: &[TokenTree]) -> bool {
    let mut attributes = item
        .iter()
        .take_while(|token| !is_word(token, "pub"))
        .map(|token| token.to_string().replace(' ', ""));
    is_public(item) && !attributes.any(|text| text == "[doc(hidden)]" || text == "[cfg(test)]")
}

/// Lists an item's keywords and names, without its generics and its `where` clause.
fn list_words(item: &[TokenTree]) -> Vec<String> {
    let mut words = Vec::new();
    let mut depth = 0;
    let mut tokens = item.iter().take_while(|token| !is_word(token, "where"));
    while let Some(token) = tokens.next() {
        match token {
            TokenTree::Ident(ident) if depth == 0 && ident != "pub" => {
                words.push(ident.to_string());
            }
            TokenTree::Punct(punct) => match (punct.as_char(), punct.spacing()) {
                ('<', _) => depth += 1,
                ('>', _) => depth -= 1,
                // Skip the `>` of an arrow, and the name of a lifetime.
                ('-' | '\'', Spacing::Joint) => drop(tokens.next()),
                _ => {}
            },
            _ => {}
        }
    }
    words
}

/// Finds the keyword and the name of a definition, which may follow a qualifier such as `async`.
fn find_definition(words: &[String]) -> Option<(&'static str, &String)> {
    KEYWORDS.into_iter().find_map(|keyword| {
        let at = words.iter().take(2).position(|word| word == keyword)?;
        Some((keyword, words.get(at + 1)?))
    })
}

/// Expands the tree of a `use` into names and their paths. A glob has the name `*`.
fn list_imports(tree: &[TokenTree], parent: &[String]) -> Vec<(String, ItemPath)> {
    let mut path = [parent, &list_words(tree)].concat();
    if let Some(branches) = tree.iter().find_map(inside_braces) {
        return branches
            .split_inclusive(|token| is_punct(token, ','))
            .flat_map(|branch| list_imports(branch, &path))
            .collect();
    }
    if tree.iter().any(|token| is_punct(token, '*')) {
        return vec![("*".to_owned(), path)];
    }

    path.retain(|word| word != "self");
    let name = path.last().unwrap().clone();
    vec![(name, path.into_iter().take_while(|word| word != "as").collect())]
}

impl Workspace {
    fn add_module(&mut self, module: &[String], tokens: &[TokenTree]) {
        let items: Vec<Item> =
            split_items(tokens).flat_map(|item| self.read_item(module, item)).collect();
        self.modules.entry(module.to_vec()).or_default().extend(items);
    }

    fn read_item(&mut self, module: &[String], item: &[TokenTree]) -> Vec<Item> {
        let words = list_words(item);
        let body = item.last().and_then(inside_braces).unwrap_or_default();
        let new_item = |name, kind| Item { name, is_exposed: is_exposed(item), kind };

        match words.split_first() {
            Some((first, _)) if first == "use" => {
                let tree = item.rsplit(|token| is_word(token, "use")).next().unwrap();
                let imports = list_imports(tree, &[]).into_iter();
                return imports.map(|(name, path)| new_item(name, Kind::Import(path))).collect();
            }
            Some((first, owner)) if first == "impl" => {
                self.add_members(module, owner.to_vec(), split_items(&body));
            }
            _ => {}
        }

        let Some((keyword, name)) = find_definition(&words) else {
            return Vec::new();
        };
        match keyword {
            "fn" | "const" | "static" => return vec![new_item(name.clone(), Kind::Value)],
            "mod" => {
                self.add_module(&join(module, name), &body);
                if !is_public(item) {
                    self.private_modules.insert(join(module, name));
                }
            }
            "struct" => {
                let fields = body.split(|token| is_punct(token, ','));
                self.add_members(module, vec![name.clone()], fields);
            }
            _ => {}
        }
        vec![new_item(name.clone(), Kind::ModuleOrType)]
    }

    fn add_members<'t>(
        &mut self,
        module: &[String],
        owner: ItemPath,
        members: impl Iterator<Item = &'t [TokenTree]>,
    ) {
        let names = members
            .filter(|member| is_exposed(member))
            .map(list_words)
            .map(|words| match find_definition(&words) {
                Some((_, name)) => format!("::{name}"),
                None => format!(".{}", words[0]),
            })
            .collect();
        self.members.push(Members { module: module.to_vec(), owner, names });
    }

    /// Follows imports to the place where a module or a type is defined.
    fn resolve(&self, module: &[String], path: &[String]) -> Option<ItemPath> {
        let Some((first, rest)) = path.split_first() else {
            return Some(module.to_vec());
        };

        let next = match first.as_str() {
            "crate" => module[..1].to_vec(),
            "super" => module[..module.len() - 1].to_vec(),
            name if name.starts_with("yepiao_") => vec![name.to_owned()],
            name => self.look_up(module, name)?,
        };
        self.resolve(&next, rest)
    }

    fn look_up(&self, module: &[String], name: &str) -> Option<ItemPath> {
        let items = self.modules.get(module)?;
        if items.iter().any(|item| item.name == name && matches!(item.kind, Kind::ModuleOrType)) {
            return Some(join(module, name));
        }

        items.iter().find_map(|item| match &item.kind {
            Kind::Import(path) if item.name == name => self.resolve(module, path),
            Kind::Import(path) if item.name == "*" && path == &["super"] => {
                self.resolve(module, &join(path, name))
            }
            _ => None,
        })
    }

    /// Lists the paths that users of the `yepiao` crate can see.
    fn list_exposed(&self) -> BTreeSet<String> {
        let mut members_by_type: BTreeMap<ItemPath, Vec<&String>> = BTreeMap::new();
        for members in self.members.iter().filter(|members| !members.names.is_empty()) {
            if let Some(owner) = self.resolve(&members.module, &members.owner) {
                members_by_type.entry(owner).or_default().extend(&members.names);
            }
        }

        let mut exposed = BTreeSet::new();
        let mut pending = vec![("yepiao".to_owned(), vec!["yepiao".to_owned()])];
        while let Some((parent, definition)) = pending.pop() {
            let members = members_by_type.get(&definition).into_iter().flatten();
            exposed.extend(members.map(|member| format!("{parent}{member}")));

            let items = self.modules.get(&definition).into_iter().flatten();
            for item in items.filter(|item| item.is_exposed) {
                assert_ne!(item.name, "*", "{parent} must name the items that it re-exports");

                let path = format!("{parent}::{}", item.name);
                let target = match &item.kind {
                    Kind::Value => None,
                    Kind::ModuleOrType => Some(join(&definition, &item.name)),
                    Kind::Import(source) => self.resolve(&definition, source),
                };
                if let Some(target) = target
                    && !self.private_modules.contains(&target)
                {
                    pending.push((path.clone(), target));
                }
                exposed.insert(path);
            }
        }
        exposed
    }
}

fn list_exposed(sources: &[(impl AsRef<str>, impl AsRef<str>)]) -> BTreeSet<String> {
    let mut workspace = Workspace::default();
    for (file, source) in sources {
        let stream: TokenStream = source.as_ref().parse().unwrap();
        workspace.add_module(&module_of(file.as_ref()), &Vec::from_iter(stream));
    }
    workspace.list_exposed()
}

#[test]
fn the_library_exposes_exactly_the_listed_items() {
    let list = std::fs::read_to_string(LIST).unwrap();
    let listed: BTreeSet<String> =
        list.lines().filter(|line| !line.starts_with('#')).map(str::to_owned).collect();
    let exposed = list_exposed(&read_sources());

    let unlisted: Vec<&String> = exposed.difference(&listed).collect();
    assert!(
        unlisted.is_empty(),
        "make these `pub(crate)` or `#[doc(hidden)]`, or add them to {LIST} if every later \
         release must keep them: {unlisted:#?}"
    );

    let missing: Vec<&String> = listed.difference(&exposed).collect();
    assert!(missing.is_empty(), "{LIST} lists items that are gone or hidden: {missing:#?}");
}

#[test]
fn public_items_are_found_at_any_depth_unless_they_are_hidden() {
    let exposed = list_exposed(&[
        ("src/lib.rs", "pub use yepiao_election::log;"),
        ("crates/election/src/lib.rs", "pub mod log; pub mod not_exported {}"),
        (
            "crates/election/src/log/mod.rs",
            "mod leaf;
             pub use self::leaf::{Leaf as Entry};
             pub mod tree { pub const fn root() {} pub(crate) fn internal() {} }
             #[doc(hidden)] pub mod hidden { pub fn helper() {} }
             impl<F: Fn() -> u8> Entry<F> { pub fn new() {} #[doc(hidden)] pub fn helper() {} }",
        ),
        (
            "crates/election/src/log/leaf.rs",
            "pub struct Leaf<F> { pub time: &'static Map<u8, F>, nonce: u8 } pub struct NotExported;",
        ),
    ]);

    assert_eq!(
        Vec::from_iter(exposed),
        [
            "yepiao::log",
            "yepiao::log::Entry",
            "yepiao::log::Entry.time",
            "yepiao::log::Entry::new",
            "yepiao::log::tree",
            "yepiao::log::tree::root",
        ]
    );
}

#[test]
#[should_panic = "must name the items"]
fn a_glob_export_is_rejected() {
    list_exposed(&[("src/lib.rs", "pub use yepiao_crypto::*;")]);
}
