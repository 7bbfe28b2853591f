//! Tests the details that `yepiao verify` reports with its verdict. The web app's report is tested
//! with the same vectors.

use std::fs;
use std::path::Path;
use std::process::Command;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::Deserialize;
use serde_json::Value;
use tempfile::TempDir;

use crate::pack;

#[derive(Deserialize)]
struct Case {
    source: Source,
    name: String,
    tone: String,
    #[serde(default)]
    exit_code: i32,
    warnings: Vec<String>,
    shares: Vec<String>,
    phrases: Vec<String>,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Source {
    Evidence,
    Forged,
    File,
}

fn read_vector(name: &str) -> Vec<u8> {
    fs::read(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/vectors").join(name)).unwrap()
}

fn print_report(zip: &[u8], exit_code: i32) -> String {
    let folder = TempDir::new().unwrap();
    fs::write(folder.path().join("file.zip"), zip).unwrap();

    let mut command = Command::new(env!("CARGO_BIN_EXE_yepiao"));
    command.args(["verify", "file.zip", "--lang", "zh", "--report", "report.html"]);
    let output = command.current_dir(&folder).output().unwrap();
    assert_eq!(output.status.code(), Some(exit_code), "{output:?}");

    fs::read_to_string(folder.path().join("report.html")).unwrap()
}

fn extract_between<'t>(text: &'t str, start: &str, end: &str) -> Vec<&'t str> {
    text.split(start).skip(1).filter_map(|part| Some(part.split_once(end)?.0)).collect()
}

#[test]
fn printed_report_matches_the_shared_vectors() {
    let cases: Vec<Case> = serde_json::from_slice(&read_vector("report-v1.json")).unwrap();
    let evidence: Value = serde_json::from_slice(&read_vector("evidence-v1.json")).unwrap();
    let forged = pack::files(&read_vector("forged.tar.zst"));

    for Case { source, name, tone, exit_code, warnings, shares, phrases } in cases {
        let zip = match source {
            Source::Evidence => {
                let mut files = evidence["cases"].as_array().unwrap().iter();
                let file = files.find(|file| file["name"] == name).unwrap();
                STANDARD.decode(file["zip"].as_str().unwrap()).unwrap()
            }
            Source::Forged => forged[&name].clone(),
            Source::File => read_vector(&name),
        };
        let page = print_report(&zip, exit_code);

        let (verdict, rest) = page.split_once("<h2>").unwrap();
        assert_eq!(extract_between(verdict, "<i class=\"", "\""), [tone], "{name}");
        assert_eq!(extract_between(verdict, "<li>", "</li>"), warnings, "{name}");
        assert_eq!(extract_between(rest, " (", ")</td>"), shares, "{name}");
        for phrase in phrases {
            assert!(page.contains(&phrase), "{name}: {phrase}");
        }
    }
}

// The `script` command takes different options on other platforms.
#[cfg(target_os = "linux")]
#[test]
fn terminal_report_is_brief_and_starts_with_the_verdict_unless_verbose() {
    let show = |option: &str| {
        let line = format!("\"$PROGRAM\" verify record-struck.zip --lang zh {option} 2>/dev/null");
        let output = Command::new("script")
            .args(["--quiet", "--command", &line, "/dev/null"])
            .env("PROGRAM", env!("CARGO_BIN_EXE_yepiao"))
            .env("NO_COLOR", "1")
            .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/vectors"))
            .output()
            .unwrap();
        String::from_utf8(output.stdout).unwrap()
    };

    let brief = show("");
    assert!(brief.starts_with("✓ 检查全部通过") && brief.lines().count() <= 25, "{brief}");
    for words in [
        "! 投票历时",
        "\n有 1 张选票被工作人员作废",
        "重算的结果",
        "参与表决",
        "当选",
        "结果校验码",
        "--verbose",
    ] {
        assert!(brief.contains(words), "{words}: {brief}");
    }
    assert!(brief.contains("计票单") && brief.contains("面积（㎡）"), "{brief}");
    assert!(show("--verbose").contains("逐项检查"));
}
