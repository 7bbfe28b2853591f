//! Tampering with the hash chain and the tar container.

use crate::tampered::tape::{self, Member};
use crate::tampered::world::{Kind, World};
use crate::tampered::{Case, Tamper, failed, refused, run, run_cases};
use rayon::prelude::*;
use yepiao::election::audit::Check;

// A `Plain` archive has these members: header (0), setup (1 to 5), ballots (6 to 13), end of voting
// (14), tally (15 to 17), partial decryption (18 to 20) and result (21 and 22).

fn members(
    name: &'static str,
    change: fn(&mut Vec<Member>),
    check: Check,
    expected_message: &'static str,
) -> Case {
    refused(name, Kind::Plain, Tamper::Members(change), check, expected_message)
        .blocks_other_checks()
}

fn bytes(
    name: &'static str,
    change: fn(&mut Vec<u8>),
    check: Check,
    expected_message: &'static str,
) -> Case {
    refused(name, Kind::Plain, Tamper::Bytes(change), check, expected_message).blocks_other_checks()
}

fn edit(all: &mut [Member], at: usize, from: &str, to: &str) {
    let before = String::from_utf8(all[at].body.clone()).unwrap();
    assert!(before.contains(from), "{from} in {before}");
    all[at].body = before.replacen(from, to, 1).into_bytes();
    tape::rechain(all);
}

#[test]
fn broken_chains_are_refused() {
    use Check::{Chain, Digests, Grammar};
    run_cases(&[
        members(
            "c_parent_missing",
            |m| {
                let parent = String::from_utf8(m[7].body[1..77].to_vec()).unwrap();
                edit(m, 7, &parent, "");
            },
            Chain,
            "event 1 has parent none",
        ),
        members(
            "c_parent_in_the_first",
            |m| edit(m, 5, "{", &format!("{{\"parent\":\"{}\",", "0".repeat(64))),
            Chain,
            "event 0 has parent",
        ),
        members("c_parent_of_another_kept", |m| m.swap(7, 9), Chain, "event "),
        members("c_parent_null", |m| edit(m, 5, "{", "{\"parent\":null,"), Chain, "event 0: "),
        members(
            "c_height_off_by_one",
            |m| edit(m, 9, "\"height\":2", "\"height\":3"),
            Chain,
            "found event 3, expected event 2",
        ),
        members(
            "c_height_text",
            |m| edit(m, 9, "\"height\":2", "\"height\":\"2\""),
            Chain,
            "event 2: height",
        ),
        members(
            "c_height_2_to_64",
            |m| edit(m, 9, "\"height\":2", "\"height\":18446744073709551616"),
            Chain,
            "event 2: height",
        ),
        members(
            "c_height_1e0",
            |m| edit(m, 7, "\"height\":1", "\"height\":1e0"),
            Chain,
            "event 1: height",
        ),
        members("c_unknown_type", |m| edit(m, 9, "Ballot", "Ballots"), Chain, "event 2: type"),
        members(
            "c_extra_field",
            |m| edit(m, 9, "\"height\"", "\"a\":1,\"height\""),
            Chain,
            "event 2: ",
        ),
        members(
            "c_deep",
            |m| {
                m[9].body = "[".repeat(10_000).into_bytes();
                tape::rechain(m);
            },
            Chain,
            "event 2: ",
        ),
        members(
            "c_end_with_payload",
            |m| edit(m, 14, "}", &format!(",\"payload\":\"{}\"}}", "0".repeat(64))),
            Digests,
            "event 5 (EndBallots) must not have a payload",
        ),
        members(
            "c_ballot_without_payload",
            |m| {
                let payload = format!(",\"payload\":\"{}\"", &m[6].name[..64]);
                edit(m, 7, &payload, "");
            },
            Digests,
            "event 1 (Ballot) has no payload",
        ),
        members(
            "c_ballot_refers_to_nothing",
            |m| drop(m.remove(6)),
            Digests,
            "event 1: its ballot",
        ),
        members(
            "c_event_twice",
            |m| m.insert(8, m[7].clone()),
            Chain,
            "found event 1, expected event 2",
        ),
        members(
            "c_ballot_payload_twice",
            |m| m.insert(6, m[6].clone()),
            Digests,
            "no event refers",
        ),
        members("c_payload_after_its_event", |m| m.swap(6, 7), Digests, "event 1: its ballot"),
        members("c_share_before_owned", |m| m.swap(18, 19), Grammar, "its owned"),
        members(
            "c_two_ballots_swapped_kept",
            |m| {
                m.swap(6, 8);
                m.swap(7, 9);
            },
            Chain,
            "found event 2, expected event 1",
        ),
        members(
            "c_last_ballot_cut_kept",
            |m| {
                m.remove(12);
                m.remove(12);
            },
            Chain,
            "found event 5, expected event 4",
        ),
        members(
            "c_head_version_2",
            |m| m[0].body = br#"{"version":2,"timestamp":"1795375819"}"#.to_vec(),
            Check::Bytes,
            "version 2",
        ),
        members(
            "c_head_number",
            |m| m[0].body = br#"{"version":1,"timestamp":1795375819}"#.to_vec(),
            Check::Bytes,
            "the body of BELENIOS",
        ),
        members(
            "c_head_other_time",
            |m| m[0].body = br#"{"version":1,"timestamp":"1795375820"}"#.to_vec(),
            Check::Bytes,
            "does not match the time",
        ),
        members("c_head_missing", |m| drop(m.remove(0)), Check::Bytes, "not a Belenios archive")
            .blocks_other_checks(),
        members(
            "c_head_twice",
            |m| m.insert(1, m[0].clone()),
            Check::Bytes,
            "not a valid member name at this position",
        ),
        members(
            "c_name_without_digest",
            |m| m[6].name = "ballot.data.json".into(),
            Check::Bytes,
            "is not a valid member name",
        ),
        members("c_name_of_another", |m| m[6].name = m[8].name.clone(), Digests, "has SHA-256"),
        members(
            "c_name_upper_case",
            |m| m[6].name = m[6].name.to_uppercase(),
            Check::Bytes,
            "is not a valid member name",
        ),
        members("c_body_changed_kept", |m| m[6].body[100] ^= 1, Digests, "has SHA-256"),
    ]);
}

#[test]
fn rejects_non_canonical_containers() {
    run_cases(&[
        bytes("a_end_blocks", |b| b.resize(b.len() + 1024, 0), Check::Bytes, "a block of zeros"),
        bytes("a_trailing_byte", |b| b.push(0), Check::Bytes, "ends inside the member"),
        bytes("a_trailing_block", |b| b.extend([b'x'; 512]), Check::Bytes, "the size of member"),
        bytes("a_empty", Vec::clear, Check::Bytes, "ends inside the member"),
        bytes("a_truncated", |b| b.truncate(b.len() - 512), Check::Bytes, "ends inside the member"),
        bytes(
            "a_truncated_in_padding",
            |b| b.truncate(b.len() - 1),
            Check::Bytes,
            "ends inside the member",
        ),
        bytes(
            "a_padding",
            |b| {
                let last = b.len() - 1;
                b[last] = 1;
            },
            Check::Bytes,
            "non-zero padding after the body",
        ),
        bytes(
            "a_size_max",
            |b| {
                b[1024 + 124..1024 + 135].fill(b'7');
                tape::checksum(&mut b[1024..]);
            },
            Check::Bytes,
            "the limit is 67108864",
        ),
        bytes(
            "a_size_negative",
            |b| {
                b[1024 + 124] = b'-';
                tape::checksum(&mut b[1024..]);
            },
            Check::Bytes,
            "is not 11 octal digits",
        ),
        bytes(
            "a_size_base_256",
            |b| {
                b[1024 + 124] = 0x80;
                tape::checksum(&mut b[1024..]);
            },
            Check::Bytes,
            "is not 11 octal digits",
        ),
        bytes(
            "a_size_plus_one",
            |b| {
                b[1024 + 134] ^= 1;
                tape::checksum(&mut b[1024..]);
            },
            Check::Digests,
            "has SHA-256",
        ),
        bytes(
            "a_time",
            |b| {
                b[1024 + 146] ^= 1;
                tape::checksum(&mut b[1024..]);
            },
            Check::Bytes,
            "(time)",
        ),
        bytes(
            "a_mode_600",
            |b| {
                b[1024 + 105] = b'0';
                tape::checksum(&mut b[1024..]);
            },
            Check::Bytes,
            "(mode)",
        ),
        bytes(
            "a_type_directory",
            |b| {
                b[1024 + 156] = b'5';
                tape::checksum(&mut b[1024..]);
            },
            Check::Bytes,
            "(type",
        ),
        bytes(
            "a_ustar",
            |b| {
                b[1024 + 257..1024 + 262].copy_from_slice(b"ustar");
                tape::checksum(&mut b[1024..]);
            },
            Check::Bytes,
            "(type",
        ),
    ]);
}

fn unmodified_archive() -> Vec<u8> {
    let mut world = World::smallest();
    world.write_setup();
    world.cast();
    tape::bytes(&tape::members(&world.finish()))
}

/// Tries two bit flips in every byte of the first two headers and their padding, and one in every
/// 61st byte after that.
#[test]
fn rejects_archive_with_any_changed_byte() {
    let good = unmodified_archive();
    let near = (0..1536).flat_map(|at| [1, 0x80].map(|bit| (at, bit)));
    let far = (1536..good.len()).step_by(61).map(|at| (at, 1));
    let places: Vec<(usize, u8)> = near.chain(far).collect();

    let wrong: Vec<_> = places
        .into_par_iter()
        .filter(|(at, bit)| {
            let mut bytes = good.clone();
            bytes[*at] ^= bit;
            let report = run(&bytes);
            report.is_valid() || failed(&report).is_empty()
        })
        .collect();
    assert!(wrong.is_empty(), "{wrong:?}");
}

#[test]
fn truncated_archive_is_never_accepted_as_complete() {
    let good = unmodified_archive();
    let events = tape::members(&{
        let mut world = World::smallest();
        world.write_setup();
        world.cast();
        world.finish()
    });

    let mut ends = vec![0];
    for member in &events {
        let end = ends.last().unwrap() + 512 + member.body.len().next_multiple_of(512);
        ends.push(end);
    }
    let whole = |length: usize| {
        ends.iter().zip(&events).any(|(start, m)| {
            *start + 512 + m.body.len().next_multiple_of(512) == length
                && m.name.ends_with(".event.json")
        })
    };

    let cuts: Vec<usize> = (0..good.len()).filter(|at| at % 512 < 2 || at % 97 == 0).collect();
    let wrong: Vec<_> =
        cuts.into_par_iter().filter(|at| run(&good[..*at]).is_valid() != whole(*at)).collect();
    assert!(wrong.is_empty(), "{wrong:?}");
}
