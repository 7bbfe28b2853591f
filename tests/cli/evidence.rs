//! Tests `yepiao verify` and its one-page report on evidence files. The web app's verifier is
//! tested with the same vectors.

use std::collections::BTreeSet;
use std::fs;
use std::process::{Command, Stdio};
use std::sync::LazyLock;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use tempfile::TempDir;

static VECTORS: LazyLock<Value> =
    LazyLock::new(|| serde_json::from_str(include_str!("../vectors/evidence-v1.json")).unwrap());

fn list_cases() -> &'static [Value] {
    VECTORS["cases"].as_array().unwrap()
}

fn find_case(name: &str) -> &'static Value {
    list_cases().iter().find(|case| case["name"] == name).unwrap()
}

fn decode_zip(case: &Value) -> Vec<u8> {
    STANDARD.decode(case["zip"].as_str().unwrap()).unwrap()
}

/// A folder with the file `file.zip`.
struct Folder(TempDir);

impl Folder {
    fn new(zip: &[u8]) -> Self {
        let folder = Self(TempDir::new().unwrap());
        folder.put("file.zip", zip);
        folder
    }

    /// Creates a folder for a test case, with one of its notes saved as `kept`.
    fn with_kept(name: &str, index: usize) -> Self {
        let case = find_case(name);
        let folder = Self::new(&decode_zip(case));
        folder.put("kept", case["kept"][index]["text"].as_str().unwrap().as_bytes());
        folder
    }

    fn put(&self, name: &str, bytes: &[u8]) {
        fs::write(self.0.path().join(name), bytes).unwrap();
    }

    /// Runs `yepiao verify` and returns its exit code and output.
    fn verify(&self, arguments: &[&str]) -> (i32, String) {
        let mut command = Command::new(env!("CARGO_BIN_EXE_yepiao"));
        command
            .env_clear()
            .current_dir(self.0.path())
            .args(["verify", "file.zip"])
            .args(arguments)
            .stdin(Stdio::null());
        let output = command.output().unwrap();
        (
            output.status.code().unwrap(),
            String::from_utf8([output.stdout, output.stderr].concat()).unwrap(),
        )
    }

    fn verify_as_json(&self, arguments: &[&str]) -> Value {
        let (code, text) = self.verify(&[arguments, &["--json"]].concat());
        let answer: Value = serde_json::from_str(&text).unwrap();
        assert_eq!(code, find_exit_code(&answer["verdict"]), "{text}");
        answer
    }

    /// Writes the HTML report, and returns the exit code and the report.
    fn write_report(&self, lang: &str, arguments: &[&str]) -> (i32, String) {
        let name = format!("report-{lang}.html");
        let (code, _) = self.verify(&[arguments, &["--lang", lang, "--report", &name]].concat());
        (code, fs::read_to_string(self.0.path().join(name)).unwrap())
    }
}

fn find_exit_code(verdict: &Value) -> i32 {
    match verdict.as_str().unwrap() {
        "valid" => 0,
        "invalid" => 1,
        "incomplete" => 3,
        other => panic!("the verdict {other}"),
    }
}

fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "no {part} in {text}");
    }
}

#[test]
fn each_tampered_file_is_rejected_with_the_expected_error() {
    let mut headlines = BTreeSet::new();
    let mut checks = BTreeSet::new();
    for case in list_cases().iter().filter(|case| !case["fault"].is_null()) {
        let folder = Folder::new(&decode_zip(case));
        let answer = folder.verify_as_json(&["--lang", "zh", "--report", "report.html"]);
        let fault =
            json!({ "check": answer["fault"]["check"], "number": answer["fault"]["number"] });
        assert_eq!(
            (&fault, &answer["verdict"]),
            (&case["fault"], &case["verdict"]),
            "{}",
            case["name"]
        );
        assert!(answer["evidence"].is_null());
        if checks.insert(fault["check"].to_string()) {
            let page = fs::read_to_string(folder.0.path().join("report.html")).unwrap();
            headlines.insert(page.split("strong>").nth(1).unwrap().to_owned());
        }
    }
    assert_eq!((checks.len(), headlines.len()), (30, 30));
}

#[test]
fn valid_files_pass_and_saved_notes_get_the_expected_outcome() {
    for case in list_cases().iter().filter(|case| case["fault"].is_null()) {
        let name = &case["name"];
        let folder = Folder::new(&decode_zip(case));
        let answer = folder.verify_as_json(&[]);
        assert_eq!(
            (&answer["fault"], &answer["evidence"]["fingerprint"]),
            (&Value::Null, &VECTORS["fingerprint"]),
            "{name}"
        );

        let warnings = answer["warnings"].as_array().unwrap().iter();
        let omitted: Vec<&str> = warnings
            .filter_map(|warning| warning["code"].as_str()?.strip_suffix("_omitted"))
            .collect();
        assert_eq!(&json!(omitted), case.get("omitted").unwrap_or(&json!([])), "{name}");

        let mut verdicts = vec![answer["verdict"].clone()];
        for kept in case["kept"].as_array().unwrap() {
            folder.put("kept", kept["text"].as_str().unwrap().as_bytes());
            let answer = folder.verify_as_json(&["--receipt", "kept"]);
            let found = &answer["kept"][0];
            assert_eq!(
                (&found["outcome"], &found["status"]),
                (&kept["outcome"], &kept["status"]),
                "{name}: {}",
                kept["text"]
            );
            verdicts.push(answer["verdict"].clone());
        }

        let worst = ["invalid", "incomplete", "valid"]
            .into_iter()
            .find(|verdict| verdicts.contains(&json!(verdict)));
        assert_eq!(worst, case["verdict"].as_str(), "{name}");
    }
}

#[test]
fn json_has_the_warnings_of_the_report_with_documented_codes() {
    let specification = include_str!("../../docs/spec/evidence.md");
    for case in list_cases().iter().filter(|case| case["fault"].is_null()) {
        let folder = Folder::new(&decode_zip(case));
        let answer = folder.verify_as_json(&["--lang", "zh", "--report", "report.html"]);
        let page = fs::read_to_string(folder.0.path().join("report.html")).unwrap();
        let (verdict, _) = page.split_once("<h2>").unwrap();

        let warnings = answer["warnings"].as_array().unwrap();
        assert_eq!(warnings.len(), verdict.matches("<li>").count(), "{}", case["name"]);
        for warning in warnings {
            assert_has(verdict, &[warning["zh"].as_str().unwrap()]);
            let code = warning["code"].as_str().unwrap();
            assert!(specification.contains(&format!("`{code}`")), "{code}");
        }
    }
}

#[test]
fn json_counts_roll_corrections_and_voters_without_a_response() {
    let zip = decode_zip(find_case("more voters than lines after a roll correction"));
    let answer = Folder::new(&zip).verify_as_json(&[]);

    let warnings = answer["warnings"].as_array().unwrap().iter();
    let counts: Vec<Value> = warnings
        .filter(|warning| !warning["count"].is_null())
        .map(|warning| json!([warning["code"], warning["count"]]))
        .collect();
    assert_eq!(counts, [json!(["roll_corrected", 2]), json!(["voters_without_response", 6])]);
}

#[test]
fn flipped_bit_is_rejected_or_leaves_the_report_unchanged() {
    let zip = decode_zip(find_case("survey"));
    let folder = Folder::new(&zip);
    let honest = folder.verify(&["--json"]);

    let mut refused = 0;
    for position in (0..zip.len()).step_by(53) {
        let mut changed = zip.clone();
        changed[position] ^= 1 << (position % 8);
        folder.put("file.zip", &changed);
        let answer = folder.verify(&["--json"]);
        // Zip attributes and deflate padding do not affect the content.
        assert!(matches!(answer.0, 1 | 2) || answer == honest, "byte {position}: {answer:?}");
        refused += usize::from(answer.0 != 0);
    }
    assert!(refused > zip.len() / 60, "{refused}");
}

#[test]
fn report_shows_the_owners_response_and_its_own_limitations() {
    let folder = Folder::with_kept("full vote", 1);
    let (code, page) = folder.write_report("zh", &["--receipt", "kept"]);
    assert_eq!(code, 0);
    let fingerprint = VECTORS["fingerprint"].as_str().unwrap();
    assert_has(
        &page,
        &[
            "核验报告",
            "重算结果与公布的一致</strong>这不证明每份答复都出自业主本人",
            "表决通过",
            fingerprint,
        ],
    );
    assert_has(&page, &["第 2 号答复（2027年5月1日 10:00）", "3-1-101 王安；1. 同意；计入了结果"]);
    assert!(!page.contains("李波"));

    let (code, text) = folder.verify(&["--lang", "en", "--report", "report-zh.html"]);
    assert_eq!(code, 2, "{text}");

    let (_, page) = Folder::with_kept("public vote", 0).write_report("en", &["--receipt", "kept"]);
    assert_has(
        &page,
        &["is in the file, unchanged", "not recounted", "cannot detect a response that was forged"],
    );
    assert_has(&page, &["does not show whether this response counts"]);

    let (_, page) = Folder::new(&decode_zip(find_case("survey"))).write_report("en", &[]);
    assert_has(&page, &["&lt;b&gt;怎么改", "No receipt or printed notice was compared"]);

    let (_, page) =
        Folder::new(&decode_zip(find_case("board and list that joined"))).write_report("en", &[]);
    assert_has(&page, &["Responses 1 to 3", "changes before 1 May 2027, 11:30 cannot be detected"]);

    let (_, text) = Folder::new(&decode_zip(find_case("time stamps"))).verify(&["--lang", "en"]);
    assert_has(&text, &["openssl ts -verify -in stamps/end.tsr -digest "]);
}

#[test]
fn loss_in_a_declared_restore_is_reported_as_inconclusive() {
    let (code, lost) =
        Folder::with_kept("honest restore", 1).write_report("zh", &["--receipt", "kept"]);
    assert_eq!(code, 3);
    assert_has(&lost, &["<strong>您留存的内容不在记录里，原因无法证实", "也可能是被人改了或删了"]);
    assert!(!lost.contains("事后被改过") && !lost.contains("全部通过"), "{lost}");

    let (code, forked) = Folder::with_kept("a restore excuses nothing else", 0)
        .write_report("zh", &["--receipt", "kept"]);
    assert_eq!(code, 1);
    assert_has(&forked, &["<strong>与您留存的对不上：事后被改过"]);
}

#[test]
fn accepts_a_note_as_a_link_and_rejects_unusable_input() {
    let folder = Folder::with_kept("public vote", 2);
    let link = find_case("public vote")["kept"][0]["text"].as_str().unwrap();
    let answer = folder.verify_as_json(&["--receipt", link, "--checkpoint", "kept"]);
    assert_eq!(
        [&answer["kept"][0]["kind"], &answer["kept"][1]["kind"], &answer["verdict"]],
        ["receipt", "checkpoint", "valid"]
    );

    folder.put("words", b"hello");
    folder.put("picture.png", b"\x89PNG\r\n\x1a\n");
    for (arguments, complaint) in [
        (["--receipt", "words"], "not a receipt or checkpoint"),
        (["--receipt", "picture.png"], "scan the QR code"),
        (["--against", "kept"], "--against: not supported for"),
    ] {
        let (code, text) = folder.verify(&[&arguments[..], &["--lang", "en"]].concat());
        assert_eq!(code, 2);
        assert_has(&text, &[complaint]);
    }
}

#[test]
fn poll_record_gets_the_same_kind_of_report_as_evidence() {
    let mut record = include_bytes!("../vectors/record-struck.zip").to_vec();
    let (code, page) = Folder::new(&record).write_report("zh", &[]);
    assert_eq!(code, 0);
    assert_has(
        &page,
        &["重算结果与档案一致</strong>这只说明档案里的票加对了", "当选", "参加名单", "结果校验码"],
    );
    assert_has(&page, &["重新压缩后会变"]);

    let folder = Folder::new(&record);
    folder.put("picture.jpg", b"\xff\xd8\xff\xe0");
    let (code, text) = folder.verify(&["--receipt", "picture.jpg", "--lang", "en"]);
    assert_eq!(code, 2);
    assert_has(&text, &["scan the QR code", "/verify"]);

    record[5000] ^= 1;
    let (code, page) = Folder::new(&record).write_report("zh", &[]);
    assert_eq!(code, 1);
    assert_has(&page, &["<strong>核验没有通过", "损坏"]);
    assert!(!page.contains("重算的结果"));
}
