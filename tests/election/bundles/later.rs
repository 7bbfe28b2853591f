//! Checkpoints that are newer than the record. They cannot be checked without the later log
//! entries.

use serde_json::{Value, json};
use yepiao::crypto::hash::Digest;
use yepiao::election::log::leaf::{Entry, Leaf, State};
use yepiao::election::log::replay::{LogFault, LogProblem};
use yepiao::election::log::tree::leaf_hash;
use yepiao::election::record::LaterFault;

use crate::bundles::entries::{entry, forked, page, state};
use crate::bundles::scenario::{Scenario, Until, checkpoint};
use crate::bundles::workspace::{Workspace, strip_whitespace};
use crate::bundles::world::{END, World};

fn notice(index: u64, text: &str) -> Vec<u8> {
    entry(index, Entry::Notice { sha256: Digest::of(text.as_bytes()) })
}

#[test]
fn newer_checkpoint_is_checked_against_later_entries() {
    let world = World::new();
    let honest = Scenario::honest(&world);
    let whole = honest.leaves();
    let hashes =
        |leaves: &[Vec<u8>]| leaves.iter().map(|leaf| leaf_hash(leaf)).collect::<Vec<Digest>>();
    let size = u64::try_from(whole.len()).unwrap();

    // The publication and an objection are logged after the certificate was signed.
    let later_entries = [state(size, State::Published, None), notice(size + 1, "反对")];
    let after: Vec<Vec<u8>> = whole.iter().chain(&later_entries).cloned().collect();
    let conflicting = [state(size, State::Published, None), notice(size + 1, "无事")];

    let early = Scenario::honest(&world).until(Until::Closed).build().zip();
    let closed = Scenario::honest(&world).until(Until::Closed).leaves();
    let at = u64::try_from(closed.len()).unwrap();
    let called_off = [state(at, State::Cancelled, Some("街道要求重来"))];
    let cancelled: Vec<Vec<u8>> = closed.iter().chain(&called_off).cloned().collect();
    let hash_only = json!({ "items": [{ "index": size, "hash": "00" }] }).to_string();

    let workspace = Workspace::with(&[
        ("record.zip", &honest.build().zip()),
        ("early.zip", &early),
        ("forked.zip", &forked(&world).zip()),
        ("head", &checkpoint(&world, &hashes(&after))),
        ("since", &page(&later_entries)),
        ("all", &page(&after)),
        ("part", &page(&later_entries[..1])),
        ("rest", &page(&later_entries[1..])),
        ("otherwise", &page(&conflicting)),
        ("counted", &page(&whole[closed.len()..])),
        ("cancelled", &page(&called_off)),
        ("cancelled-head", &checkpoint(&world, &hashes(&cancelled))),
        ("hashes", hash_only.as_bytes()),
        ("text", b"hello"),
    ]);

    for (file, head, later, code) in [
        ("record.zip", "head", [].as_slice(), 1),
        ("record.zip", "head", &["since"], 0),
        ("record.zip", "head", &["all"], 0),
        ("record.zip", "head", &["part", "rest"], 0),
        // An entry is missing or different.
        ("record.zip", "head", &["part"], 1),
        ("record.zip", "head", &["rest"], 1),
        ("record.zip", "head", &["otherwise"], 1),
        // A record that was made earlier.
        ("early.zip", "head", &["counted", "since"], 0),
        ("early.zip", "head", &["since"], 1),
        ("early.zip", "cancelled-head", &["cancelled"], 0),
        // Later entries cannot hide an omitted ballot.
        ("forked.zip", "head", &["since"], 1),
        ("forked.zip", "head", &["all"], 1),
        ("record.zip", "head", &["text"], 2),
        ("record.zip", "head", &["hashes"], 2),
        ("record.zip", "head", &["missing"], 2),
    ] {
        let later: Vec<&str> = later.iter().flat_map(|&page| ["--later", page]).collect();
        let (found, stdout, stderr) = workspace
            .verify(&[&[file, "--checkpoint", head, "--lang", "zh"], later.as_slice()].concat());
        assert_eq!(found, Some(code), "{file} {head} {later:?}\n{stdout}{stderr}");
    }

    // Until the comparison is possible, the report gives instructions and accuses nobody.
    let (_, stdout, _) = workspace.verify(&["record.zip", "--checkpoint", "head", "--lang", "zh"]);
    let address =
        format!("https://{}/api/v1/public/polls/", world.opening.origin.split('/').next().unwrap());
    assert!(
        stdout
            .lines()
            .any(|line| line.starts_with(&address)
                && line.contains("/log/entries?limit=200&cursor=")),
        "{stdout}"
    );

    let stdout = strip_whitespace(&stdout);
    assert!(
        stdout.contains("还没有比对") && !stdout.contains("是假的") && !stdout.contains("删掉"),
        "{stdout}"
    );

    let (_, stdout, _) = workspace.verify(&[
        "record.zip",
        "--checkpoint",
        "head",
        "--later",
        "since",
        "--lang",
        "zh",
    ]);
    assert!(
        strip_whitespace(&stdout).contains("接在档案后面，多2条；表决后来到了“结果公示”"),
        "{stdout}"
    );

    let (_, stdout, _) = workspace.verify(&[
        "record.zip",
        "--checkpoint",
        "head",
        "--later",
        "otherwise",
        "--lang",
        "en",
    ]);
    assert!(
        strip_whitespace(&stdout).contains(&strip_whitespace("it contradicts what you saved")),
        "{stdout}"
    );

    let (_, stdout, _) =
        workspace.verify(&["record.zip", "--checkpoint", "head", "--later", "since", "--json"]);
    let object: Value = serde_json::from_str(&stdout).unwrap();
    assert_eq!(
        (&object["later"]["entries"], &object["later"]["state"]),
        (&json!(2), &json!("published"))
    );

    // Entries are unsigned, so they require a checkpoint.
    assert_eq!(workspace.verify(&["record.zip", "--later", "since"]).0, Some(2));

    // A trustee must not sign before the checkpoint is compared, or if the poll was later
    // cancelled.
    let check = |given: &[&str]| {
        workspace.run(&[&["trustee", "check", "early.zip", "--lang", "zh"], given].concat())
    };
    let (code, _, stderr) = check(&["--checkpoint", "cancelled-head"]);
    assert!(
        code == Some(1) && stderr.contains("加 --later 再来") && stderr.contains(&address),
        "{stderr}"
    );

    let (code, _, stderr) = check(&["--checkpoint", "cancelled-head", "--later", "cancelled"]);
    assert!(code == Some(1) && stderr.contains("后来已取消"), "{stderr}");
    assert_eq!(
        check(&["--checkpoint", "head", "--later", "counted", "--later", "since"]).0,
        Some(0)
    );

    let (code, _, stderr) =
        check(&["--checkpoint", "head", "--later", "counted", "--later", "otherwise"]);
    assert!(code == Some(1) && stderr.contains("与您保存的防改码不符"), "{stderr}");
}

#[test]
fn rejects_later_entries_that_cannot_follow_the_record() {
    let world = World::new();
    let honest = Scenario::honest(&world);
    let audited = honest.build().audit();
    let size = u64::try_from(audited.leaf_hashes.len()).unwrap();
    let ballot = Entry::Ballot { credential: world.credential(7), sha256: Digest::of(b"late") };

    for (entries, problem) in [
        (vec![entry(size, ballot.clone())], LogProblem::AfterClose),
        (vec![entry(size, Entry::Close)], LogProblem::AfterClose),
        (vec![notice(size, "一"), notice(size + 2, "三")], LogProblem::Index(size + 2)),
        (vec![state(size, State::Cancelled, Some("不认"))], LogProblem::State(State::Cancelled)),
        (
            vec![state(size, State::Final, None), state(size + 1, State::Published, None)],
            LogProblem::State(State::Published),
        ),
    ] {
        let index = size + u64::try_from(entries.len()).unwrap() - 1;
        assert_eq!(audited.grown(&entries), Err(LaterFault::Log(LogFault { index, problem })));
    }

    let mut earlier = Leaf::parse(&notice(size, "一")).unwrap();
    earlier.time = END;
    let fault = LogFault { index: size, problem: LogProblem::Earlier };
    assert_eq!(audited.grown(&[earlier.to_bytes().unwrap()]), Err(LaterFault::Log(fault)));
    assert_eq!(
        audited.grown(&[notice(size - 1, "另一条")]),
        Err(LaterFault::Differs { index: size - 1 })
    );
    assert!(matches!(audited.grown(&[b"{}"]), Err(LaterFault::Json(_))));

    let grown = audited.grown::<Vec<u8>>(&[]).unwrap();
    assert_eq!((grown.later, grown.state), (0, Some(State::Counted)));
}
