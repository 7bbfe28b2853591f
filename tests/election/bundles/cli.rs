//! End-to-end tests of `yepiao verify record.zip`.

use serde_json::Value;
use yepiao::election::log::leaf::Leaf;
use yepiao::election::log::receipt::Receipt;
use yepiao::election::record::files;

use crate::bundles::entries::forked;
use crate::bundles::scenario::{Scenario, Until, checkpoint};
use crate::bundles::workspace::{Workspace, strip_whitespace};
use crate::bundles::world::World;

#[test]
fn prints_the_record_report_in_both_languages() {
    let world = World::new();
    let workspace = Workspace::with(&[("record.zip", &Scenario::honest(&world).build().zip())]);
    for (lang, words) in [
        (
            "zh",
            [
                "进度        已计票，有结果",
                "✓ 通过      解密证明",
                "通过（民法典第二百七十八条）",
                "结论：各项检查都通过",
            ],
        ),
        (
            "en",
            [
                "Stage       counted",
                "✓ passed     Decryption",
                "carried (Civil Code, article 278)",
                "Conclusion: This record is valid",
            ],
        ),
    ] {
        let (code, stdout, stderr) = workspace.verify(&["record.zip", "--lang", lang]);
        assert_eq!((code, stderr.as_str()), (Some(0), ""));
        words.iter().for_each(|word| {
            assert!(
                strip_whitespace(&stdout).contains(&strip_whitespace(word)),
                "{word}\n{stdout}"
            );
        });
    }

    let (_, stdout, _) = workspace.verify(&["record.zip", "--json"]);
    let object: Value = serde_json::from_str(&stdout).unwrap();
    assert_eq!(object["format"], "yepiao/verify-record/v1");
    assert_eq!((&object["verdict"], &object["stage"]), (&"valid".into(), &"counted".into()));
    assert_eq!(object["checks"].as_array().unwrap().len(), 20);
    assert_eq!(object["archives"]["area"].as_array().unwrap().len(), 16);
    assert_eq!(object["items"][0]["options"][0]["both"]["people"], 5);
    assert_eq!(object["participation"]["took_part"]["people"], 7);
}

#[test]
fn report_on_a_forged_record_names_the_failed_check_and_files() {
    let world = World::new();
    let scenario =
        Scenario { counted: [0, 1].map(|_| vec![0, 1, 2, 3, 4]), ..Scenario::honest(&world) };
    let bundle = scenario.until(Until::Closed).build();
    let workspace = Workspace::with(&[("record.zip", &bundle.zip())]);

    let (code, stdout, _) = workspace.verify(&["record.zip", "--lang", "en"]);
    assert_eq!(code, Some(1));
    assert!(
        stdout.contains("people.bel: differs at byte")
            && stdout.contains("area.bel: differs at byte"),
        "{stdout}"
    );
    assert!(
        strip_whitespace(&stdout)
            .contains(&strip_whitespace("Conclusion: This record is not valid: 1 check failed")),
        "{stdout}"
    );
    assert!(!strip_whitespace(&stdout).contains(&strip_whitespace("too old")), "{stdout}");

    let (code, stdout, _) = workspace.verify(&["record.zip", "--lang", "zh"]);
    assert_eq!(code, Some(1));
    assert!(
        stdout.contains("✗ 不通过    重新生成")
            && strip_whitespace(&stdout).contains("里面的数字不能采信"),
        "{stdout}"
    );

    let (_, stdout, _) = workspace.verify(&["record.zip", "--json"]);
    let object: Value = serde_json::from_str(&stdout).unwrap();
    assert_eq!(object["verdict"], "invalid");
    let failed: Vec<&Value> = object["checks"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|ran| ran["status"] == "failed")
        .collect();
    assert_eq!(failed.len(), 1);
    assert_eq!(
        (&failed[0]["check"], &failed[0]["findings"][1]["file"]),
        (&"rebuilt".into(), &"area.bel".into())
    );
}

#[test]
fn damaged_download_is_not_reported_as_tampering() {
    let world = World::new();
    let mut zip = Scenario::honest(&world).build().zip();
    let middle = zip.len() / 2;
    zip[middle] ^= 4;
    let workspace = Workspace::with(&[("record.zip", &zip)]);
    for (lang, first, then, blamed) in [
        ("zh", "重新下载", "有人改过", "位保管人"),
        ("en", "Download it again", "altered", "trustee"),
    ] {
        let (code, stdout, _) = workspace.verify(&["record.zip", "--lang", lang]);
        assert_eq!(code, Some(1));
        let (_, conclusion) = stdout.rsplit_once("\n\n").unwrap();
        let conclusion = strip_whitespace(conclusion);
        let at = |words: &str| {
            conclusion.find(&strip_whitespace(words)).unwrap_or_else(|| panic!("{words}: {stdout}"))
        };
        assert!(at(first) < at(then) && !stdout.contains(blamed), "{stdout}");
    }

    // The JSON report still has every check.
    let (_, stdout, _) = workspace.verify(&["record.zip", "--json"]);
    let object: Value = serde_json::from_str(&stdout).unwrap();
    assert_eq!(
        (&object["verdict"], object["checks"].as_array().unwrap().len()),
        (&"invalid".into(), 20)
    );
}

#[test]
fn saved_files_are_checked_against_the_record() {
    let world = World::new();
    let honest = Scenario::honest(&world);
    let hashes = honest.history().leaf_hashes;
    let receipt = |index: usize| {
        let leaf = Leaf::parse(&honest.leaves()[index]).unwrap();
        let receipt = Receipt {
            origin: world.opening.origin.clone(),
            phi: world.election.phi().into(),
            leaf,
        };
        receipt.sign(&world.receipt_signer()).unwrap().to_string()
    };

    // The same poll without voter 4's ballot.
    let forked = forked(&world).zip();
    let whole = honest.build().zip();
    let early = Scenario { until: Until::Closed, ..Scenario::honest(&world) }.build().zip();
    let note = yepiao::election::log::note::Note::parse(receipt(5).as_bytes()).unwrap();
    let parameter = yepiao_election::evidence::to_link_parameter(&note);
    let link = format!("https://vote.example.cn/p/poll#/check/?{parameter}");

    let workspace = Workspace::with(&[
        ("record.zip", &whole),
        ("early.zip", &early),
        ("chat", format!("我的回执：{link}。请核对").as_bytes()),
        ("forked.zip", &forked),
        ("head", &checkpoint(&world, &hashes[..8])),
        ("receipt", receipt(5).as_bytes()),
        ("damaged", &receipt(5).as_bytes()[1..]),
        // Email clients add a byte order mark and CRLF line endings.
        ("mailed", format!("\u{feff}{}\r\n", receipt(5).replace('\n', "\r\n")).as_bytes()),
        // Editors may add a byte order mark and blank lines.
        ("edited", format!("\u{feff}\n{}\n", receipt(5)).as_bytes()),
        ("padded", receipt(5).replace("\n\n", "\n").replace('\n', " \r\n").as_bytes()),
        (
            "wide",
            &format!("\u{feff}{}", receipt(5))
                .encode_utf16()
                .flat_map(u16::to_le_bytes)
                .collect::<Vec<u8>>(),
        ),
        ("gbk", &encoding_rs::GB18030.encode(&receipt(5)).0),
        ("mini.bel", include_bytes!("../../vectors/archives/mini.bel")),
        ("empty", b""),
        ("text", b"hello"),
    ]);

    for (file, given, code) in [
        ("record.zip", ["--receipt", "padded"], 0),
        ("record.zip", ["--receipt", link.as_str()], 0),
        ("forked.zip", ["--receipt", link.as_str()], 1),
        ("record.zip", ["--receipt", "chat"], 0),
        ("record.zip", ["--receipt", "wide"], 0),
        ("record.zip", ["--receipt", "gbk"], 0),
        ("record.zip", ["--checkpoint", "text"], 2),
        ("record.zip", ["--checkpoint", "head"], 0),
        ("forked.zip", ["--checkpoint", "head"], 1),
        ("record.zip", ["--receipt", "receipt"], 0),
        ("forked.zip", ["--receipt", "receipt"], 1),
        ("record.zip", ["--receipt", "mailed"], 0),
        ("forked.zip", ["--receipt", "mailed"], 1),
        ("record.zip", ["--receipt", "edited"], 0),
        ("record.zip", ["--receipt", "damaged"], 1),
        ("record.zip", ["--receipt", "head"], 1),
        ("record.zip", ["--checkpoint", "receipt"], 1),
        ("record.zip", ["--against", "early.zip"], 0),
        ("record.zip", ["--against", "record.zip"], 0),
        ("record.zip", ["--against", "forked.zip"], 1),
        ("forked.zip", ["--against", "record.zip"], 1),
        ("record.zip", ["--against", "mini.bel"], 2),
        ("record.zip", ["--against", "text"], 2),
        ("record.zip", ["--against", "missing.zip"], 2),
        ("record.zip", ["--checkpoint", "missing"], 2),
        ("record.zip", ["--receipt", "empty"], 2),
        ("mini.bel", ["--receipt", "receipt"], 2),
        ("mini.bel", ["--against", "record.zip"], 2),
    ] {
        let (found, stdout, stderr) =
            workspace.verify(&[&[file], given.as_slice(), &["--lang", "zh"]].concat());
        assert_eq!(found, Some(code), "{file} {given:?}\n{stdout}{stderr}");
        // An unusable input gives one error line and no report.
        assert_eq!(
            (stdout.is_empty(), stderr.lines().count()),
            if code == 2 { (true, 1) } else { (false, 0) }
        );
    }

    let (code, _, stderr) =
        workspace.verify(&["record.zip", "--receipt", "https://vote.example.cn/v/poll#credential"]);
    assert!(code == Some(2) && !stderr.contains("credential"), "{stderr}");

    // `yepiao receipt` gives the same results.
    for (file, given, code, words) in [
        ("record.zip", &["receipt"][..], 0, "计入结果"),
        ("record.zip", &["receipt", "--checkpoint", "head"], 0, "前8条就是当时的那些"),
        ("forked.zip", &["receipt"], 1, "回执上的承诺没有兑现"),
        ("record.zip", &["damaged"], 1, "没有通过核对"),
        ("record.zip", &["missing"], 2, "没有这个文件"),
        ("text", &["receipt"], 2, "不是选举文件"),
    ] {
        let (found, stdout, stderr) =
            workspace.run(&[&["--lang", "zh", "receipt"], given, &["--poll", file]].concat());
        assert_eq!(found, Some(code), "{file} {given:?}\n{stdout}{stderr}");
        assert!(strip_whitespace(&(stdout + &stderr)).contains(words), "{file} {given:?}");
    }

    let (_, stdout, _) = workspace.verify(&["forked.zip", "--receipt", "receipt", "--lang", "zh"]);
    let stdout = strip_whitespace(&stdout);
    assert!(
        stdout.contains("回执上的承诺没有兑现") && stdout.contains("两者至少有一份是假的"),
        "{stdout}"
    );

    let (_, stdout, _) = workspace.verify(&["forked.zip", "--receipt", "receipt", "--json"]);
    let object: Value = serde_json::from_str(&stdout).unwrap();
    assert_eq!(
        (&object["verdict"], &object["receipt"]["holds"]),
        (&"invalid".into(), &false.into())
    );
}

#[test]
fn a_receipt_from_another_poll_is_not_reported_as_forged() {
    let world = World::new();
    let honest = Scenario::honest(&world);
    let receipt = |index: usize| {
        let leaf = Leaf::parse(&honest.leaves()[index]).unwrap();
        let origin = world.opening.origin.clone();
        let receipt = Receipt { origin, phi: world.election.phi().into(), leaf };
        receipt.sign(&world.receipt_signer()).unwrap().to_string()
    };
    let release = crate::pack::files(include_bytes!("../../released/77508635/poll.tar.zst"));
    let workspace = Workspace::with(&[
        ("record.zip", &honest.build().zip()),
        ("counts", receipt(8).as_bytes()),
        ("void", receipt(6).as_bytes()),
        ("other", &release["receipt"]),
        ("forged", receipt(8).replace("\n8\n", "\n9\n").as_bytes()),
    ]);
    let verify = |first: &str, second: &str, option: &str| {
        workspace.verify(&["record.zip", "--receipt", first, "--receipt", second, option])
    };

    let (code, json, _) = verify("counts", "void", "--json");
    let report: Value = serde_json::from_str(&json).unwrap();
    assert_eq!(code, Some(0));
    assert_eq!([&report["receipt"]["fate"], &report["receipts"][1]["fate"]], ["counts", "void"]);

    let alone = workspace.run(&["receipt", "other", "--poll", "record.zip", "--lang=zh"]);
    for (code, text, _) in [verify("counts", "other", "--lang=zh"), alone] {
        let text = strip_whitespace(&text);
        assert_eq!(code, Some(1));
        assert!(text.contains("写的是另一次表决，没有比对") && !text.contains("是假的"), "{text}");
    }

    let (_, text, _) = verify("other", "forged", "--lang=zh");
    assert!(strip_whitespace(&text).contains("两者至少有一份是假的"), "{text}");
}

#[test]
fn report_explains_whether_ballots_were_counted() {
    let world = World::new();
    let honest = Scenario::honest(&world);
    let receipt = |index: usize| {
        let leaf = Leaf::parse(&honest.leaves()[index]).unwrap();
        let receipt = Receipt {
            origin: world.opening.origin.clone(),
            phi: world.election.phi().into(),
            leaf,
        };
        receipt.sign(&world.receipt_signer()).unwrap().to_string()
    };

    let workspace = Workspace::with(&[
        ("record.zip", &honest.build().zip()),
        ("counts", receipt(8).as_bytes()),
        ("void", receipt(6).as_bytes()),
    ]);

    let stdout = |receipt: &str, lang: &str| {
        let (code, stdout, _) =
            workspace.verify(&["record.zip", "--receipt", receipt, "--lang", lang]);
        // An uncounted ballot does not make the record invalid.
        assert_eq!(code, Some(0), "{stdout}");
        strip_whitespace(&stdout)
    };
    let assert_contains = |text: &str, words: &str| {
        assert!(text.contains(&strip_whitespace(words)), "{words}\n{text}");
    };

    assert_contains(&stdout("counts", "zh"), "这张选票在公开记录第 8 条，计入结果");
    assert_contains(&stdout("counts", "en"), "the ballot is entry 8 of the log, and counts");
    let voided = stdout("void", "zh");
    assert_contains(
        &voided,
        "这张选票在公开记录第 6 条，没有计入：第 7 条把它作废了。理由：冒用。决定人：组长",
    );
    assert_contains(&voided, "· 第 6 条的选票由第 7 条作废。理由：冒用。决定人：组长");
    assert_contains(
        &stdout("void", "en"),
        "· Ballot 6 was voided by entry 7. Reason: 冒用. Decided by: 组长",
    );

    let (_, stdout, _) = workspace.verify(&["record.zip", "--receipt", "void", "--json"]);
    let object: Value = serde_json::from_str(&stdout).unwrap();
    assert_eq!((&object["receipt"]["fate"], &object["receipt"]["by"]), (&"void".into(), &7.into()));
    let void = &object["log"]["voids"][0];
    assert_eq!(
        (&void["index"], &void["ballot"], &void["reason"]),
        (&7.into(), &6.into(), &"冒用".into())
    );
    assert!(object["log"]["cancelled"].is_null());
}

#[test]
fn damaged_files_produce_the_documented_exit_codes() {
    let world = World::new();
    let whole = Scenario::honest(&world).build().zip();
    let contents = Scenario::honest(&world).build().files;
    let changed =
        Scenario::honest(&world).build().with(files::CAST, |bytes| bytes.truncate(10)).zip();
    let no_manifest: Vec<crate::bundles::zip::Entry> = contents
        .iter()
        .map(|(name, bytes)| crate::bundles::zip::Entry::stored(name, bytes))
        .collect();

    // Add a valid manifest, so that each case below has only its own fault.
    let mut all = contents;
    let digests = all
        .iter()
        .map(|(name, bytes)| (name.clone(), yepiao::crypto::hash::Digest::of(bytes)))
        .collect();
    all.insert(
        files::MANIFEST.into(),
        yepiao::election::record::Manifest::new(digests).to_bytes().unwrap(),
    );

    let packed = |change: &dyn Fn(&mut Vec<crate::bundles::zip::Entry>)| {
        let mut entries: Vec<crate::bundles::zip::Entry> = all
            .iter()
            .map(|(name, bytes)| crate::bundles::zip::Entry::deflated(name, bytes))
            .collect();
        change(&mut entries);
        crate::bundles::zip::zip(&entries)
    };
    let replaced = |name: &'static str, entry: crate::bundles::zip::Entry| {
        packed(&move |entries| {
            *entries.iter_mut().find(|found| found.name == name.as_bytes()).unwrap() =
                entry.clone();
        })
    };
    let stored = crate::bundles::zip::Entry::stored;

    let workspace = Workspace::with(&[
        ("again", &packed(&|_| {})),
        ("digest", &replaced(files::README_EN, stored(files::README_EN, b"hello"))),
        ("manifest", &replaced(files::MANIFEST, stored(files::MANIFEST, b"{}"))),
        ("twice", &packed(&|entries| entries.push(stored(files::RULES, b"other rules")))),
        ("path", &packed(&|entries| entries.push(stored("../../x", b"")))),
        (
            "bomb",
            &replaced(
                files::README_EN,
                crate::bundles::zip::Entry::deflated(files::README_EN, &vec![0; 200 << 10]),
            ),
        ),
        ("crc", &packed(&|entries| entries[0].crc ^= 1)),
        ("trailing", &[whole.as_slice(), b"x"].concat()),
        ("before", &[b"x".as_slice(), &whole].concat()),
        ("truncated", &whole[..whole.len() - 1]),
        ("half", &whole[..whole.len() / 2]),
        ("changed", &changed),
        ("no-manifest", &crate::bundles::zip::zip(&no_manifest)),
        ("pk", b"PK\x03\x04"),
    ]);

    for (file, code) in [
        ("again", 0),
        ("digest", 1),
        ("manifest", 1),
        ("twice", 1),
        ("path", 1),
        ("bomb", 1),
        ("crc", 1),
        ("trailing", 1),
        ("before", 1),
        ("truncated", 2),
        ("half", 2),
        ("changed", 1),
        ("no-manifest", 2),
        ("pk", 2),
    ] {
        let (found, stdout, stderr) = workspace.verify(&[file, "--lang", "en"]);
        assert_eq!(found, Some(code), "{file}\n{stdout}{stderr}");
        assert_eq!(stdout.is_empty(), code == 2);
    }

    let (_, _, stderr) = workspace.verify(&["no-manifest", "--lang", "zh"]);
    assert_eq!(
        stderr,
        "no-manifest：是 zip，但不是选举档案（没有 manifest.json）；请指定 record.zip。备案材料 filing.zip 请先解压，record.zip 在里面\n"
    );
}
