//! Fuzzes repacked zips and unpacked folders. Opening must never panic or exceed the limits, and a
//! container may only pass the audit if it has exactly the signed files.

#![no_main]

use std::collections::BTreeMap;
use std::io::{Cursor, Read as _};
use std::sync::LazyLock;

use arbitrary::Arbitrary;
use libfuzzer_sys::fuzz_target;
use yepiao::election::record::container::{Container, MAX_ENTRIES, UnpackedFile};
use yepiao_election::evidence::audit::audit;
use yepiao_election::evidence::file::find_limit;
use yepiao_fuzz::{Splice, splice};

/// These zips cover data descriptors, extra fields, Unicode paths, folders and metadata files.
const ZIPS: [&[u8]; 5] = [
    include_bytes!("../../tests/vectors/repacked/valid/finder.zip"),
    include_bytes!("../../tests/vectors/repacked/valid/winrar.zip"),
    include_bytes!("../../tests/vectors/repacked/valid/powershell.zip"),
    include_bytes!("../../tests/vectors/repacked/valid/bsdtar.zip"),
    include_bytes!("../../tests/vectors/repacked/valid/info-zip-piped.zip"),
];

type Opened = Container<Cursor<Vec<u8>>>;
type Files = BTreeMap<String, Vec<u8>>;

static HONEST: LazyLock<Files> = LazyLock::new(|| {
    let container = Container::open(Cursor::new(ZIPS[0].to_vec()), find_limit).unwrap();
    assert!(audit(&container).is_ok());
    read_files(&container)
});

#[derive(Debug, Arbitrary)]
enum Case {
    Bytes(Vec<u8>),
    Repacked { zip: u8, changes: Vec<Splice> },
    Folder { prefix: Vec<u8>, renames: Vec<(u8, Splice)>, added: Vec<(Vec<u8>, u64)> },
}

fn read_files(container: &Opened) -> Files {
    let read = |name: &str| {
        let mut bytes = Vec::new();
        container.read(name).unwrap().read_to_end(&mut bytes).unwrap();
        assert!(u64::try_from(bytes.len()).unwrap() <= container.size(name).unwrap());
        assert!(container.size(name).unwrap() <= find_limit(name).unwrap());
        (name.to_owned(), bytes)
    };
    container.names().map(read).collect()
}

fn open(case: Case) -> Option<Opened> {
    match case {
        Case::Bytes(bytes) => Container::open(Cursor::new(bytes), find_limit).ok(),
        Case::Repacked { zip, changes } => {
            let mut bytes = ZIPS[usize::from(zip) % ZIPS.len()].to_vec();
            for change in &changes {
                splice(&mut bytes, change);
            }
            Container::open(Cursor::new(bytes), find_limit).ok()
        }
        Case::Folder { prefix, renames, added } => {
            let mut files = Vec::new();
            for (name, bytes) in HONEST.iter() {
                let path = [prefix.as_slice(), name.as_bytes()].concat();
                files.push(UnpackedFile { path, size: bytes.len().try_into().unwrap() });
            }
            for (file, change) in &renames {
                splice(&mut files[usize::from(*file) % HONEST.len()].path, change);
            }
            files.extend(added.into_iter().map(|(path, size)| UnpackedFile { path, size }));

            let contents: Vec<u8> = HONEST.values().flatten().copied().collect();
            Container::open_unpacked(Cursor::new(contents), &files, find_limit).ok()
        }
    }
}

fuzz_target!(|case: Case| {
    let Some(container) = open(case) else { return };
    let files = read_files(&container);
    assert!(files.len() <= MAX_ENTRIES);

    if audit(&container).is_ok() {
        assert_eq!(files, *HONEST);
    }
});
