//! Runs a key ceremony in which each member uses either Yepiao or belenios-tool.

use std::fs::{self, File};
use std::path::Path;
use std::process::Stdio;

use chacha20::ChaCha20Rng;
use rand_core::SeedableRng as _;
use yepiao::crypto::hash::Digest;
use yepiao::election::json::{from_canonical, to_canonical};
use yepiao::election::participants::ceremony::{
    AssembledKey, Certificates, Member, MemberSeed, Polynomials, Shape,
};
use yepiao::election::trustees::{Item, Pedersen, SignedMessage, Trustees};

use crate::interop::tool::{Release, Tool};

pub(crate) fn rng(text: &str) -> ChaCha20Rng {
    ChaCha20Rng::from_seed(Digest::of(text.as_bytes()).0)
}

/// Runs the tool in a folder with this on its standard input.
pub(crate) fn stock(
    tool: &Tool,
    folder: &Path,
    arguments: &[&str],
    input: &str,
) -> Result<String, String> {
    let stdin = folder.join("stdin");
    fs::write(&stdin, input).unwrap();
    let mut command = tool.command();
    let output = command
        .args(arguments)
        .current_dir(folder)
        .stdin(Stdio::from(File::open(stdin).unwrap()))
        .output()
        .unwrap();
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).unwrap();
    if output.status.success() { Ok(text(output.stdout)) } else { Err(text(output.stderr)) }
}

pub(crate) fn step(
    tool: &Tool,
    folder: &Path,
    arguments: &[&str],
    input: &str,
) -> Result<String, String> {
    let command = ["setup", "generate-trustee-key-threshold", "--group", "Ed25519", "--step"];
    stock(tool, folder, &[&command[..], arguments].concat(), input)
}

/// Strips the trailing newline.
pub(crate) fn strip_newline(text: &str) -> String {
    text.strip_suffix('\n').unwrap_or(text).to_owned()
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Program {
    Ours,
    Stock,
}
use Program::{Ours, Stock};

/// A finished ceremony's public joint key, and each member's seed and `.dkey`.
pub(crate) struct Finished {
    pub(crate) joint: Pedersen,
    pub(crate) members: Vec<(MemberSeed, String)>,
}

/// Runs a ceremony with one program per member. Both programs also act as administrator and must
/// produce identical output.
pub(crate) fn ceremony(
    tool: &Tool,
    folder: &Path,
    threshold: u32,
    programs: &[Program],
) -> Finished {
    let rng = &mut rng("ceremony");
    let n = programs.len();
    let shape = Shape::new(n, threshold).unwrap();
    let at = |name: String| folder.join(name);
    let read = |name: String| strip_newline(&fs::read_to_string(at(name)).unwrap());

    // Step 1. A certificate is named after the digest of its message.
    let mut ids = Vec::new();
    for (index, program) in (1..).zip(programs) {
        let id = match program {
            Stock => strip_newline(
                &step(
                    tool,
                    folder,
                    &["1", "--threshold-context", &format!("{index}/{threshold}/{n}")],
                    "",
                )
                .unwrap(),
            ),
            Ours => {
                let seed = MemberSeed::random(rng);
                let certificate = Member::new(&seed).certify(shape, index, rng).unwrap();
                let signed: SignedMessage = from_canonical(certificate.as_bytes()).unwrap();
                let id = Digest::of(signed.message.as_bytes()).to_string();
                fs::write(at(format!("{id}.cert")), certificate).unwrap();
                fs::write(at(format!("{id}.key")), seed.expose()).unwrap();
                id
            }
        };
        ids.push(id);
    }

    let certificates: Vec<String> = ids.iter().map(|id| read(format!("{id}.cert"))).collect();
    let seeds: Vec<MemberSeed> =
        ids.iter().map(|id| MemberSeed::parse(&read(format!("{id}.key"))).unwrap()).collect();
    let members: Vec<Member> = seeds.iter().map(Member::new).collect();
    fs::write(at("certs".into()), certificates.join("\n") + "\n").unwrap();

    // Both programs run step 2.
    step(tool, folder, &["2", "--certs", "certs"], "").unwrap();
    let checked = Certificates::read(shape, &certificates).unwrap();

    // Step 3.
    let deal = |i: usize| match programs[i] {
        Stock => strip_newline(
            &step(
                tool,
                folder,
                &["3", "--certs", "certs", "--key", &format!("{}.key", ids[i])],
                "",
            )
            .unwrap(),
        ),
        Ours => checked
            .participant(&members[i])
            .unwrap()
            .deal(&mut self::rng(&format!("deal {i}")))
            .unwrap(),
    };
    let polynomials: Vec<String> = (0..n).map(deal).collect();
    fs::write(at("polynomials".into()), polynomials.join("\n") + "\n").unwrap();

    // Both programs run step 4 and must produce the same bytes.
    step(tool, folder, &["4", "--certs", "certs", "--polynomials", "polynomials"], "").unwrap();
    let sorted = Polynomials::read(&checked, &polynomials).unwrap();
    let received: Vec<String> = (1..=n).map(|index| sorted.for_member(index).unwrap()).collect();
    for (id, ours) in ids.iter().zip(&received) {
        assert_eq!(read(format!("{id}.vinput")), *ours);
    }

    // Step 5.
    let finish = |i: usize| match programs[i] {
        Stock => strip_newline(
            &step(
                tool,
                folder,
                &["5", "--certs", "certs", "--key", &format!("{}.key", ids[i])],
                &received[i],
            )
            .unwrap(),
        ),
        Ours => {
            let member = checked.participant(&members[i]).unwrap();
            member.receive(received[i].as_bytes(), &mut self::rng(&format!("finish {i}"))).unwrap()
        }
    };
    let finished: Vec<String> = (0..n).map(finish).collect();

    // Both programs run step 6 and must produce the same bytes.
    let input = finished.join("\n") + "\n";
    let theirs =
        step(tool, folder, &["6", "--certs", "certs", "--polynomials", "polynomials"], &input)
            .unwrap();
    let AssembledKey { joint, shares } = sorted.assemble(&finished).unwrap();
    assert_eq!(strip_newline(&theirs).as_bytes(), to_canonical(&joint).unwrap());
    for (id, share) in ids.iter().zip(&shares) {
        assert_eq!(read(format!("{id}.dkey")), *share);
    }

    let (_, faults) = Trustees::parse(&to_canonical(&[Item::Pedersen(joint.clone())]).unwrap());
    assert_eq!(faults, []);
    Finished { joint, members: seeds.into_iter().zip(shares).collect() }
}

/// Returns the installed releases that implement the ceremony in protocol.md.
pub(crate) fn newer() -> impl Iterator<Item = &'static Tool> {
    let mut tools = Tool::all().iter().filter(|tool| tool.release() == Release::Newer).peekable();
    assert!(tools.peek().is_some(), "there is no belenios-tool 3.1 or later");
    tools
}
