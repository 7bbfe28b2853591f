//! Tampers with an archive in one way at a time and checks exactly which faults are reported.

use super::*;
use crate::archive::ArchiveFault as Fault;
use crate::audit::Check;

/// Returns the sample archive's members: the head (0), setup (1–5), three ballots (6–11),
/// `EndBallots` (12), the tally (13–15), two partial decryptions (16–21) and the result (22–23).
fn members() -> Vec<Member> {
    let archive = ours();
    let mut members = Members::new(&archive[..]);
    let all: Vec<_> = std::iter::from_fn(|| members.next(&mut Vec::new())).collect();
    assert_eq!(all.len(), 24);
    all
}

fn offset_of(at: usize) -> u64 {
    members()[at].offset
}

fn label(at: usize) -> String {
    members()[at].label.clone()
}

fn assemble<'a>(members: impl IntoIterator<Item = &'a Member>) -> Vec<u8> {
    let mut out = Vec::new();
    for member in members {
        write_member(&mut out, member.name.unwrap(), &member.body, time());
    }
    out
}

/// Our archive with its members in this order.
fn reorder_members(order: impl IntoIterator<Item = usize>) -> Vec<u8> {
    let members = members();
    assemble(order.into_iter().map(|at| &members[at]))
}

/// Replaces one member's body and renames the member to match, without updating the chain or
/// references.
fn replace_body(at: usize, body: &str) -> Vec<u8> {
    let mut members = members();
    members[at].body = body.into();
    members[at].name = Some(match members[at].name.unwrap() {
        MemberName::Data(_) => MemberName::Data(Digest::of(body.as_bytes())),
        MemberName::Event(_) => MemberName::Event(Digest::of(body.as_bytes())),
        MemberName::Head => MemberName::Head,
    });
    assemble(&members)
}

fn with_bytes(at: u64, bytes: &[u8]) -> Vec<u8> {
    let mut archive = ours();
    archive[at as usize..][..bytes.len()].copy_from_slice(bytes);
    archive
}

/// Recomputes the checksum of the header at offset `at`.
fn fix_checksum(mut archive: Vec<u8>, at: usize) -> Vec<u8> {
    archive[at + 148..at + 156].fill(b' ');
    let sum: u32 = archive[at..at + 512].iter().map(|&byte| u32::from(byte)).sum();
    archive[at + 148..at + 156].copy_from_slice(format!("{sum:06o}\0 ").as_bytes());
    archive
}

#[test]
fn reports_each_altered_header_field() {
    let start = offset_of(6);
    let name = label(6);
    let header = |at: u64, field| Fault::Header { offset: start + at, name: name.clone(), field };
    for (at, bytes, field) in [
        (99, &b"x"[..], HeaderField::Name),
        (104, b"600", HeaderField::Mode),
        (114, b"1", HeaderField::Owner),
        (122, b"1", HeaderField::Owner),
        (135, b" ", HeaderField::Size),
        (146, b"2", HeaderField::Time),
        (136, b"time", HeaderField::Time),
        (156, b"5", HeaderField::Rest),
        (257, b"ustar", HeaderField::Rest),
        (511, b" ", HeaderField::Rest),
    ] {
        let archive = with_bytes(start + at, bytes);
        let first = archive.iter().zip(ours()).position(|(new, old)| *new != old).unwrap() as u64;
        let expected = [header(first - start, field)];
        assert_eq!(faults(&archive), expected);
        assert_eq!(faults(&fix_checksum(archive, start as usize)), expected);
    }
    assert_eq!(faults(&with_bytes(start + 148, b"7")), [header(148, HeaderField::Checksum)]);
}

#[test]
fn reports_invalid_padding_and_archive_endings() {
    let start = offset_of(6);
    let name = label(6);
    assert_eq!(
        faults(&with_bytes(start + 515, b"\n")),
        [Fault::Padding { offset: start + 515, name: name.clone() }]
    );
    assert_eq!(
        faults(&with_bytes(start + 1023, b"\n")),
        [Fault::Padding { offset: start + 1023, name: name.clone() }]
    );

    let end = ours().len() as u64;
    let with_end = |bytes: &[u8]| faults(&[&ours()[..], bytes].concat());
    assert_eq!(with_end(&[0; 1024]), [Fault::Zeros { offset: end }]);
    assert_eq!(with_end(b"\n"), [Fault::Truncated { offset: end + 1, member: end }]);
    assert_eq!(faults(b""), [Fault::Truncated { offset: 0, member: 0 }]);
    assert_eq!(faults(b"hello"), [Fault::Truncated { offset: 5, member: 0 }]);
    assert_eq!(faults(&[b'x'; 5000]), [Fault::NotAnArchive]);
    assert_eq!(faults(&[0; 5000]), [Fault::NotAnArchive]);
    assert_eq!(faults(&reorder_members(1..24)), [Fault::NotAnArchive]);

    let size = |text: &[u8]| faults(&with_bytes(start + 124, text));
    assert_eq!(size(b"\x80"), [Fault::Size { offset: start + 124, name: name.clone() }]);
    assert_eq!(size(b"00400000001"), [Fault::TooBig { offset: start, name, size: 67_108_865 }]);

    // A wrong size makes the reader parse a body as a header, where it finds no valid size.
    let found = size(b"00000000000");
    assert!(
        matches!(found.last(), Some(Fault::Size { offset, .. }) if *offset == start + 512 + 124),
        "{found:?}"
    );
}

#[test]
fn reports_invalid_member_names() {
    let start = offset_of(6);
    let name = label(6);
    let wrong = name.replacen(&name[..1], "\\x1b", 1);
    let found = faults(&fix_checksum(with_bytes(start, b"\x1b"), start as usize));
    assert_eq!(found, [Fault::Name { offset: start, name: wrong.clone() }]);

    // An event with an invalid name is still recognised as an event.
    let start = offset_of(7);
    let name = label(7);
    let found = faults(&fix_checksum(with_bytes(start + 65, b"a"), start as usize));
    assert_eq!(found, [Fault::Name { offset: start, name: name.replace(".event", ".avent") }]);

    // A second head is treated as an ordinary unreferenced member.
    let found = faults(&reorder_members([0, 0].into_iter().chain(1..24)));
    let name = "BELENIOS".to_owned();
    assert_eq!(
        found,
        [
            Fault::Name { offset: 1024, name: name.clone() },
            Fault::Unreferenced { offset: 1024, name }
        ]
    );
}

#[test]
fn reports_an_invalid_archive_head() {
    let found = faults(&replace_body(0, r#"{"version":1,"timestamp":1795375819}"#));
    assert!(matches!(&found[..], [Fault::Head { offset: 512, .. }]), "{found:?}");
    let found = faults(&replace_body(0, r#"{"version":2,"timestamp":"1795375819"}"#));
    assert_eq!(found, [Fault::Version { offset: 512, found: 2 }]);
    let found = faults(&replace_body(0, r#"{"version":1,"timestamp":"1795375818"}"#));
    assert_eq!(found, [Fault::HeadTime { offset: 136, timestamp: 1_795_375_818 }]);
    let found = faults(&fix_checksum(with_bytes(0, b"b"), 0));
    assert_eq!(found, [Fault::Name { offset: 0, name: "bELENIOS".into() }]);
}

#[test]
fn altered_payloads_are_returned_with_a_fault() {
    let archive = with_bytes(offset_of(6) + 512, b"One");
    let entry = Reader::new(&archive[..]).nth(1).unwrap();
    assert_eq!(
        entry.faults,
        [Fault::Digest { offset: offset_of(6), name: label(6), actual: Digest::of(b"One") }]
    );
    assert_eq!(entry.content.unwrap().payload, Payload::Ballot(Some(b"One".into())));
    assert_eq!(faults(&archive).len(), 1);
}

#[test]
fn swapped_payloads_are_reported_as_missing() {
    let archive = replace_body(6, "One");
    let entry = Reader::new(&archive[..]).nth(1).unwrap();
    let name = format!("{}.data.json", Digest::of(b"One"));
    assert_eq!(
        entry.faults,
        [
            Fault::Missing {
                offset: offset_of(7),
                height: 1,
                role: Role::Ballot,
                digest: Digest::of(b"one")
            },
            Fault::Unreferenced { offset: offset_of(6), name },
        ]
    );
    assert_eq!(entry.content.unwrap().payload, Payload::Ballot(None));
}

#[test]
fn reports_missing_and_extra_members() {
    // Remove the first ballot and its event.
    let found = faults(&reorder_members((0..6).chain(8..24)));
    let [Fault::Height { expected: 1, found: 2, .. }, Fault::Parent { height: 2, .. }] = found[..]
    else {
        panic!("{found:?}")
    };

    // Remove the credentials, which have the same bytes as the trustees.
    let found = faults(&reorder_members((0..3).chain(4..24)));
    let [Fault::Missing { height: 0, role: Role::Credentials, .. }] = found[..] else {
        panic!("{found:?}")
    };

    // Duplicate a ballot within one event.
    let found = faults(&reorder_members((0..7).chain(6..24)));
    assert_eq!(found, [Fault::Unreferenced { offset: offset_of(7), name: label(6) }]);

    // Append a ballot after the last event.
    let end = ours().len() as u64;
    let found = faults(&reorder_members((0..24).chain([6])));
    assert_eq!(
        found,
        [
            Fault::EndsInsideGroup { offset: end + 1024, members: 1 },
            Fault::Unreferenced { offset: end, name: label(6) }
        ]
    );

    // A long run of data members is reported in chunks to bound memory use.
    let archive = reorder_members((0..6).chain(std::iter::repeat_n(6, 100)).chain(6..24));
    let found: Vec<_> = Reader::new(&archive[..]).map(|entry| entry.faults.len()).collect();
    assert_eq!(found[..14], [0, 8, 8, 8, 8, 8, 8, 8, 8, 8, 8, 8, 8, 4]);
    assert_eq!(faults(&archive).len(), 100);
}

#[test]
fn reports_members_out_of_order_within_a_group() {
    let found = faults(&reorder_members([0, 2, 1].into_iter().chain(3..24)));
    assert_eq!(found, [Fault::MemberOrder { offset: 1024, height: 0, role: Role::Trustees }]);
    let found = faults(&reorder_members((0..13).chain([14, 13]).chain(15..24)));
    assert_eq!(
        found,
        [Fault::MemberOrder { offset: offset_of(13), height: 5, role: Role::SizedEncryptedTally }]
    );
}

#[test]
fn reports_a_broken_event_chain() {
    // Swap two ballots.
    let found = faults(&reorder_members((0..6).chain([8, 9, 6, 7]).chain(10..24)));
    let heights: Vec<_> =
        found.iter().filter(|fault| matches!(fault, Fault::Height { .. })).collect();
    let parents: Vec<_> =
        found.iter().filter(|fault| matches!(fault, Fault::Parent { .. })).collect();
    assert_eq!((heights.len(), parents.len(), found.len()), (3, 3, 6));

    // The event is valid JSON but not canonical. Its new digest also breaks the next event's parent
    // link.
    let body = String::from_utf8(members()[7].body.clone()).unwrap();
    let found = faults(&replace_body(7, &body.replace(',', ", ")));
    let [Fault::EventJson { height: 1, .. }, Fault::Parent { height: 2, .. }] = found[..] else {
        panic!("{found:?}")
    };

    // The event is unreadable, so its members are skipped and reading continues.
    let archive = replace_body(7, "{}");
    let entries: Vec<_> = Reader::new(&archive[..]).collect();
    assert_eq!(entries.len(), 9);
    assert_eq!(entries[1].content, None);
    let found = faults(&archive);
    let [Fault::EventJson { height: 1, .. }, Fault::Parent { height: 2, .. }] = found[..] else {
        panic!("{found:?}")
    };

    let greatest = body.replace("\"height\":1", "\"height\":18446744073709551615");
    let found = faults(&replace_body(7, &greatest));
    assert_eq!(found.len(), 3, "{found:?}");
}

#[test]
fn reports_invalid_payload_references() {
    let body = String::from_utf8(members()[12].body.clone()).unwrap();
    let stray = body.replace('}', &format!(",\"payload\":\"{}\"}}", Digest::of(b"")));
    let found = faults(&replace_body(12, &stray));
    assert!(
        matches!(found[0], Fault::StrayReference { height: 4, kind: EventKind::EndBallots, .. }),
        "{found:?}"
    );

    let body = String::from_utf8(members()[7].body.clone()).unwrap();
    let (without, _) = body.split_once(",\"payload\"").unwrap();
    let found = faults(&replace_body(7, &format!("{without}}}")));
    assert!(
        matches!(found[0], Fault::NoReference { height: 1, kind: EventKind::Ballot, .. }),
        "{found:?}"
    );
    assert!(matches!(found[1], Fault::Unreferenced { .. }), "{found:?}");
}

/// Builds a Setup event with modified `setup_data` and matching digests.
fn with_setup_data(change: impl Fn(String) -> String) -> Vec<u8> {
    let mut setup: Vec<_> = members().into_iter().take(6).collect();
    let data = change(String::from_utf8(setup[4].body.clone()).unwrap());
    let digest = Digest::of(data.as_bytes());
    setup[5].body = format!(r#"{{"height":0,"type":"Setup","payload":"{digest}"}}"#).into();
    setup[5].name = Some(MemberName::Event(Digest::of(&setup[5].body)));
    setup[4].body = data.into();
    setup[4].name = Some(MemberName::Data(digest));
    assemble(&setup)
}

#[test]
fn rejects_unsupported_or_non_canonical_setup_data() {
    let certified = with_setup_data(|data| {
        data.replace('}', &format!(",\"credentials_certificate\":\"{}\"}}", Digest::of(b"")))
    });
    assert_eq!(faults(&certified), [Fault::CredentialsCertificate { offset: offset_of(4) }]);

    let spaced = with_setup_data(|data| data + "\n");
    let entry = Reader::new(&spaced[..]).next().unwrap();
    assert!(
        matches!(entry.faults[..], [Fault::Reference { height: 0, role: Role::SetupData, .. }]),
        "{:?}",
        entry.faults
    );
    let Payload::Setup { election, .. } = entry.content.unwrap().payload else { panic!() };
    assert_eq!(election.as_deref(), Some(&b"{}"[..]), "read on all the same");

    let found = faults(&with_setup_data(|_| "[]".into()));
    let [Fault::Reference { .. }, ref rest @ ..] = found[..] else { panic!("{found:?}") };
    assert!(
        rest.iter().all(|fault| matches!(fault, Fault::Unreferenced { .. })) && rest.len() == 3
    );
}

/// Returns the grammar faults for a correctly chained sequence of events without payloads.
fn grammar_faults(kinds: &[EventKind]) -> Vec<Fault> {
    let mut out = Vec::new();
    write_member(&mut out, MemberName::Head, &members()[0].body, time());
    let mut chain = event::Chain::default();
    for &kind in kinds {
        let event = chain.next(kind, None);
        let body = crate::json::to_canonical(&event).unwrap();
        let digest = Digest::of(&body);
        write_member(&mut out, MemberName::Event(digest), &body, time());
        chain.advance(&event, digest);
    }

    faults(&out).into_iter().filter(|fault| fault.check() == Check::Grammar).collect()
}

#[test]
fn reports_events_out_of_order() {
    use EventKind::*;
    let heights = |kinds: &[EventKind]| -> Vec<u64> {
        grammar_faults(kinds)
            .iter()
            .map(|fault| match fault {
                Fault::Order { height, .. } => *height,
                other => panic!("{other:?}"),
            })
            .collect()
    };

    assert_eq!(
        heights(&[Setup, Ballot, EndBallots, EncryptedTally, PartialDecryption, Result]),
        [0; 0]
    );

    // Each misplaced event is reported once, regardless of what follows it.
    assert_eq!(heights(&[Setup, Ballot, Setup, Ballot, EndBallots]), [2]);
    assert_eq!(heights(&[Setup, EndBallots, Ballot, Ballot, EncryptedTally]), [2, 3]);
    assert_eq!(heights(&[Setup, Ballot, EncryptedTally, PartialDecryption, Result]), [2]);
    assert_eq!(heights(&[Setup, EndBallots, EncryptedTally, EncryptedTally, Result]), [3]);
    assert_eq!(
        heights(&[Setup, EndBallots, EncryptedTally, Result, PartialDecryption, Result, Ballot]),
        [4, 5, 6]
    );
    assert_eq!(heights(&[Ballot, Setup, Ballot]), [0, 1]);
    assert_eq!(grammar_faults(&[]), [Fault::NoSetup { offset: 1024 }]);
}

#[test]
fn fault_messages_include_their_location() {
    let parent =
        Fault::Parent { offset: 7, height: 1, expected: None, found: Some(Digest::of(b"")) };
    assert_eq!(
        parent.to_string(),
        format!("byte 7: event 1 has parent {} instead of none", Digest::of(b""))
    );

    let order = Fault::Order { offset: 7, height: 0, kind: EventKind::Ballot, after: None };
    assert_eq!(
        order.to_string(),
        "byte 7: event 0: Ballot cannot follow the header; the first event must be Setup"
    );

    let big = Fault::TooBig { offset: 7, name: "a".into(), size: 67_108_865 };
    assert_eq!(
        big.to_string(),
        "byte 7: member \"a\" is 67108865 bytes, but the limit is 67108864"
    );
}
