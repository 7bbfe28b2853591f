//! Tests malformed zips and manifests.

use std::collections::BTreeMap;
use std::io::Cursor;

use yepiao::crypto::hash::Digest;
use yepiao::election::record::container::{
    Container, ContainerFault, EntryFault, HeaderField, MAX_ENTRIES,
};
use yepiao::election::record::{Manifest, NotARecord, Record, files};

use crate::bundles::scenario::{Bundle, Scenario, audit_zip, failed_checks};
use crate::bundles::world::World;
use crate::bundles::zip::{Entry, crc, deflate, zip};

/// The files of a valid record, including its manifest.
fn honest() -> BTreeMap<String, Vec<u8>> {
    let mut files = Scenario::honest(&World::new()).build().files;
    let digests = files.iter().map(|(name, bytes)| (name.clone(), Digest::of(bytes))).collect();
    files.insert(files::MANIFEST.into(), Manifest::new(digests).to_bytes().unwrap());
    files
}

fn entries(files: &BTreeMap<String, Vec<u8>>) -> Vec<Entry> {
    files.iter().map(|(name, bytes)| Entry::deflated(name, bytes)).collect()
}

fn find_entry<'e>(entries: &'e mut [Entry], name: &str) -> &'e mut Entry {
    entries.iter_mut().find(|entry| entry.name == name.as_bytes()).unwrap()
}

/// Applies `change` to a valid record's zip entries and returns the resulting faults.
fn faults(
    files: &BTreeMap<String, Vec<u8>>,
    change: impl FnOnce(&mut Vec<Entry>),
) -> Vec<ContainerFault> {
    let mut entries = entries(files);
    change(&mut entries);
    let zip = zip(&entries);

    let audited = audit_zip(&zip);
    assert!(
        failed_checks(&audited).contains(&"container".to_owned()),
        "{:?}",
        failed_checks(&audited)
    );
    Container::open(Cursor::new(zip), files::limit).unwrap().faults().to_vec()
}

/// A modification of a zip entry.
type Change = fn(&mut Entry);

fn entry(name: &str, fault: EntryFault) -> ContainerFault {
    ContainerFault::Entry { name: name.into(), fault }
}

#[test]
fn accepts_record_repacked_by_another_zip_tool() {
    let files = honest();
    assert_eq!(failed_checks(&audit_zip(&zip(&entries(&files)))), Vec::<String>::new());

    // Use no compression, a different order and time, Unix modes and the UTF-8 flag.
    let mut stored: Vec<Entry> =
        files.iter().map(|(name, bytes)| Entry::stored(name, bytes)).collect();
    stored.reverse();
    for entry in &mut stored {
        entry.stamp = 0x1234_5678;
        entry.flags = 0x0800;
        entry.attributes = 0o100_600 << 16;
        entry.needed = 10;
    }
    assert_eq!(failed_checks(&audit_zip(&zip(&stored))), Vec::<String>::new());
}

#[test]
fn file_that_is_not_a_record_fails_to_open() {
    let files = honest();
    let whole = zip(&entries(&files));
    for cut in [0, 1, 22, whole.len() / 2, whole.len() - 1] {
        let open = Record::open(Cursor::new(&whole[..cut]));
        assert!(matches!(open.err(), Some(NotARecord::Container(_))), "{cut}");
    }

    let mut without = files.clone();
    without.remove(files::MANIFEST);
    assert!(matches!(
        Record::open(Cursor::new(zip(&entries(&without)))).err(),
        Some(NotARecord::NoManifest)
    ));
    assert!(Record::open(Cursor::new(zip(&[]))).is_err());
}

#[test]
fn rejects_duplicate_entry_names() {
    let files = honest();
    let twice = faults(&files, |entries| entries.push(Entry::stored(files::RULES, b"other rules")));
    assert_eq!(twice, [entry(files::RULES, EntryFault::Twice)]);

    let by_case =
        faults(&files, |entries| entries.push(Entry::stored("Rules.toml", b"other rules")));
    assert_eq!(
        by_case,
        [entry("Rules.toml", EntryFault::Twice), entry("Rules.toml", EntryFault::Unknown)]
    );

    // Two names for the same bytes.
    let shared = faults(&files, |entries| {
        let more = Entry { same_place_as: Some(0), ..entries[0].clone() };
        entries.push(more);
    });
    assert!(shared.contains(&entry(files::README_EN, EntryFault::Overlap)), "{shared:?}");
}

#[test]
fn rejects_unsafe_and_unknown_paths() {
    crate::keep::pin_record_name("container-a_path_trick");

    let files = honest();
    for name in [
        "../rules.toml",
        "/etc/passwd",
        "strong/../rules.toml",
        "strong\\1.json",
        "C:rules.toml",
        "strong//1.json",
        "./x",
        "x\0",
        "../",
        "",
    ] {
        assert_eq!(
            faults(&files, |entries| entries.push(Entry::stored(name, b""))),
            [entry(name, EntryFault::Path)],
            "{name}"
        );
    }

    // Unexpected file names are rejected even if they are harmless.
    for name in [
        "notes.txt",
        "strong/0.json",
        "strong/01.json",
        "strong/1000.json",
        "strong/1.jsonx",
        "ｒules.toml",
        "rules.toml ",
    ] {
        assert_eq!(
            faults(&files, |entries| entries.push(Entry::stored(name, b""))),
            [entry(name, EntryFault::Unknown)],
            "{name}"
        );
    }
}

#[test]
fn rejects_zip_bomb() {
    let files = honest();
    let zeros = vec![0; 200 << 10];
    let bomb = faults(&files, |entries| {
        *find_entry(entries, files::README_EN) = Entry::deflated(files::README_EN, &zeros);
    });
    assert!(
        matches!(bomb[..], [ContainerFault::Entry { fault: EntryFault::Bomb { .. }, .. }]),
        "{bomb:?}"
    );

    // A file that exceeds its own size limit.
    let long = faults(&files, |entries| {
        *find_entry(entries, files::CHECKPOINT) =
            Entry::stored(files::CHECKPOINT, &vec![b'x'; 300 << 10]);
    });
    assert!(
        matches!(long[..], [ContainerFault::Entry { fault: EntryFault::TooLong { .. }, .. }]),
        "{long:?}"
    );

    // Files that exceed the total size limit.
    let all = faults(&files, |entries| {
        for name in [files::CAST, files::PEOPLE, files::AREA, files::LOG] {
            find_entry(entries, name).size = u32::MAX;
            find_entry(entries, name).packed = Vec::new();
        }
    });
    assert!(all.iter().any(|fault| matches!(fault, ContainerFault::Total { .. })), "{all:?}");

    // If a header understates the size, unpacking stops at the stated size.
    let mut lying = entries(&files);
    let readme = find_entry(&mut lying, files::README_EN);
    readme.packed = deflate(&vec![b'x'; 1 << 20]);
    readme.size = 1000;
    readme.crc = crc(&[b'x'; 1000]);
    let lying = zip(&lying);
    assert_eq!(failed_checks(&audit_zip(&lying)), ["container", "manifest"]);
    let read = Record::open(Cursor::new(lying)).unwrap().file(files::README_EN).unwrap().unwrap();
    assert_eq!((read.bytes.len(), read.fault), (1000, Some(EntryFault::Length)));
}

#[test]
fn rejects_zip_with_too_many_entries() {
    let files = honest();
    let many = faults(&files, |entries| {
        let missing = MAX_ENTRIES + 1 - entries.len();
        entries
            .extend((0..missing).map(|i| Entry::stored(&format!("strong/{}.json", i + 100), b"")));
    });
    assert!(many.contains(&ContainerFault::TooMany));
}

#[test]
fn rejects_hidden_bytes_outside_entries() {
    let files = honest();
    let hidden = b"hidden".to_vec();
    assert!(matches!(
        faults(&files, |entries| entries[3].gap = hidden.clone())[..],
        [ContainerFault::Gap { bytes: 6, .. }]
    ));
    assert!(matches!(
        faults(&files, |entries| entries[0].gap = hidden.clone())[..],
        [ContainerFault::Gap { offset: 0, bytes: 6 }]
    ));

    let whole = zip(&entries(&files));
    let container = |zip: &[u8]| {
        Container::open(Cursor::new(zip.to_vec()), files::limit).unwrap().faults().to_vec()
    };
    let behind = [whole.as_slice(), b"trailing"].concat();
    assert_eq!(container(&behind), [ContainerFault::Trailing(8)]);
    assert_eq!(failed_checks(&audit_zip(&behind)), ["container"]);

    // Prepended bytes shift every offset.
    let before = [b"MZ".as_slice(), &whole].concat();
    assert!(container(&before).contains(&ContainerFault::End));

    // A zip file comment.
    let mut comment = whole.clone();
    let length = comment.len();
    comment[length - 2] = 2;
    comment.extend_from_slice(b"hi");
    assert_eq!(container(&comment), [ContainerFault::Trailing(2)]);

    // Extra bytes after a file's compressed data.
    let mut padded = entries(&files);
    find_entry(&mut padded, files::OPENING).packed.extend_from_slice(b"hidden");
    assert_eq!(failed_checks(&audit_zip(&zip(&padded))), ["container"]);
}

#[test]
fn rejects_local_header_that_contradicts_the_directory() {
    let files = honest();
    let local = |change: fn(&mut Entry)| {
        faults(&files, |entries| change(find_entry(entries, files::OPENING)))
    };
    let fault = [entry(files::OPENING, EntryFault::Local)];
    assert_eq!(local(|entry| entry.local_name = Some(b"OPENING.json".to_vec())), fault);
    assert_eq!(local(|entry| entry.local_size = Some(1)), fault);

    // A local extra field shifts the data, so a reader that trusts the central directory would get
    // different bytes.
    let extra = local(|entry| entry.local_extra = vec![0; 8]);
    assert!(extra.contains(&fault[0]), "{extra:?}");
}

#[test]
fn rejects_unsupported_zip_header_values() {
    let files = honest();
    let header = |change: &dyn Fn(&mut Entry)| {
        faults(&files, |entries| change(find_entry(entries, files::OPENING)))
    };
    let changes: [(HeaderField, Change); 8] = [
        (HeaderField::Flags, |entry| entry.flags = 1),
        (HeaderField::Flags, |entry| entry.flags = 0x20),
        (HeaderField::Version, |entry| entry.needed = 45),
        (HeaderField::Method, |entry| entry.method = 9),
        (HeaderField::Comment, |entry| entry.comment = b"hi".to_vec()),
        (HeaderField::Disk, |entry| entry.disk = 1),
        // A symbolic link, which could point to any file on the auditor's machine.
        (HeaderField::Attributes, |entry| entry.attributes = 0o120_777 << 16),
        (HeaderField::Attributes, |entry| entry.attributes = 0x10),
    ];
    for (field, change) in changes {
        assert_eq!(
            header(&change),
            [entry(files::OPENING, EntryFault::Header(field))],
            "{field:?}"
        );
    }

    let extra = header(&|entry| {
        entry.central_extra = vec![1, 0, 0, 0];
        entry.local_extra = vec![1, 0, 0, 0];
    });
    assert!(
        extra.contains(&entry(files::OPENING, EntryFault::Header(HeaderField::Extra))),
        "{extra:?}"
    );

    // Zip64 stores the real sizes in an extra field.
    let zip64 = header(&|entry| entry.size = u32::MAX);
    assert!(!zip64.is_empty());
}

#[test]
fn rejects_content_that_does_not_match_its_header() {
    let files = honest();
    let changes: [(&str, Change); 4] = [
        ("crc", |entry| entry.crc ^= 1),
        ("size", |entry| entry.size -= 1),
        ("deflate", |entry| entry.packed = vec![0xff; entry.packed.len()]),
        ("cut short", |entry| entry.packed.truncate(20)),
    ];
    for (name, change) in changes {
        let mut changed = entries(&files);
        change(find_entry(&mut changed, files::OPENING));
        assert!(
            failed_checks(&audit_zip(&zip(&changed))).contains(&"container".to_owned()),
            "{name}"
        );

        // Large files are streamed, which is a separate code path.
        let mut changed = entries(&files);
        change(find_entry(&mut changed, files::PEOPLE));
        assert!(
            failed_checks(&audit_zip(&zip(&changed))).contains(&"container".to_owned()),
            "{name}"
        );
    }
}

#[test]
fn rejects_record_without_a_required_file() {
    let files = honest();
    for name in files::ALWAYS {
        // Remove the manifest too, so that it is regenerated without the file.
        let mut bundle = Bundle { files: files.clone(), certificate: None };
        bundle.files.remove(files::MANIFEST);
        bundle.files.remove(name);
        let failed_checks = bundle.failed_checks();
        assert!(failed_checks.contains(&"files".to_owned()), "{name}: {failed_checks:?}");
    }
}

#[test]
fn rejects_manifest_that_does_not_match_the_files() {
    let files = honest();
    let manifest = |change: &dyn Fn(&mut Manifest)| {
        let mut files = files.clone();
        let mut manifest = Manifest::parse(&files[files::MANIFEST]).unwrap();
        change(&mut manifest);
        files.insert(files::MANIFEST.into(), manifest.to_bytes().unwrap());
        failed_checks(&audit_zip(&zip(&entries(&files))))
    };

    assert_eq!(
        manifest(&|manifest| {
            manifest.files.insert(files::RULES.into(), Digest::of(b""));
        }),
        ["manifest"]
    );
    assert_eq!(
        manifest(&|manifest| {
            manifest.files.remove(files::PEOPLE);
        }),
        ["manifest"]
    );
    assert_eq!(
        manifest(&|manifest| {
            manifest.files.insert("strong/9.json".into(), Digest::of(b""));
        }),
        ["manifest"]
    );
    assert_eq!(
        manifest(&|manifest| {
            manifest.files.insert(files::MANIFEST.into(), Digest::of(b""));
        }),
        ["manifest"]
    );
    assert_eq!(manifest(&|manifest| manifest.format = "yepiao/record/v2".into()), ["manifest"]);

    let mut spaced = files.clone();
    spaced.get_mut(files::MANIFEST).unwrap().push(b'\n');
    assert_eq!(failed_checks(&audit_zip(&zip(&entries(&spaced)))), ["manifest"]);
}

#[test]
fn corrupted_zip_never_panics_or_verifies_with_different_content() {
    let files = honest();
    let whole = zip(&entries(&files));
    // Sample the data sparsely, and the directory at the end densely.
    let data = whole.len() - 4000;
    for position in (0..data).step_by(5003).chain((data..whole.len()).step_by(7)) {
        let mut changed = whole.clone();
        changed[position] ^= 0x40;
        if let Ok(record) = Record::open(Cursor::new(changed)) {
            let audited = yepiao::election::record::audit(&record, &mut |_| {});
            // Timestamps do not affect the content.
            let same = failed_checks(&audited).is_empty();
            assert!(
                !same || audited.report.digests == audit_zip(&whole).report.digests,
                "byte {position}"
            );
        }
    }
}
