//! Tests trustees who generate their keys with belenios-tool, then sign and decrypt with Yepiao.

use std::fs::{self, File};
use std::io::Read as _;
use std::path::Path;
use std::process::Command;

use yepiao::election::json::to_canonical;
use yepiao::election::record::{Record, files};
use yepiao::election::trustees::Item;

use crate::interop::joint_key::{Finished, Program, ceremony, newer, stock};
use crate::interop::tool::{Tool, independent_tool_agrees};

/// Runs `yepiao` in a folder and returns its output.
fn run_yepiao(folder: &Path, arguments: &[&str]) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_yepiao"));
    let output =
        command.current_dir(folder).args(arguments).args(["--lang", "en"]).output().unwrap();
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).unwrap();
    let out = text(output.stdout);
    let err = text(output.stderr);
    assert!(output.status.success(), "{arguments:?}: {out}{err}");
    out
}

/// Generates an individual key with belenios-tool. Returns its public list entry and saves the
/// private key as `single.privkey`.
fn single(tool: &Tool, folder: &Path) -> String {
    stock(tool, folder, &["setup", "generate-trustee-key", "--group", "Ed25519"], "").unwrap();
    let named = |extension: &str| {
        let mut paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
        paths.find(|path| path.extension().is_some_and(|found| found == extension)).unwrap()
    };
    fs::rename(named("privkey"), folder.join("single.privkey")).unwrap();
    fs::read_to_string(named("pubkey")).unwrap().trim_end().to_owned()
}

#[test]
#[ignore = "needs belenios-tool 3.1 or later"]
fn belenios_trustees_sign_and_decrypt_with_yepiao() {
    for tool in newer() {
        let folder = tempfile::tempdir().unwrap();
        let at = folder.path();
        let Finished { joint, members } = ceremony(tool, at, 2, &[Program::Stock; 3]);
        let public = single(tool, at);
        let joint = String::from_utf8(to_canonical(&Item::Pedersen(joint)).unwrap()).unwrap();
        fs::write(at.join("trustees.json"), format!(r#"[["Single",{public}],{joint}]"#)).unwrap();

        fs::write(at.join("passphrase"), "四个互不相干的词\n").unwrap();
        #[cfg(unix)]
        fs::set_permissions(
            at.join("passphrase"),
            std::os::unix::fs::PermissionsExt::from_mode(0o600),
        )
        .unwrap();
        let trustee = |arguments: &[&str]| {
            run_yepiao(
                at,
                &[&["trustee"], arguments, &["--passphrase-file", "passphrase"]].concat(),
            );
        };

        let import = ["import", "--work-factor", "4", "--key"];
        trustee(&[&import[..], &["1.held", "--privkey", "single.privkey"]].concat());
        // Two of the joint key's three members take part.
        for (owner, (seed, share)) in (2..).zip(&members).take(2) {
            fs::write(at.join("member.key"), seed.expose()).unwrap();
            fs::write(at.join("member.dkey"), share).unwrap();
            let files = [
                "--member-key",
                "member.key",
                "--dkey",
                "member.dkey",
                "--trustees",
                "trustees.json",
            ];
            trustee(&[&import[..], &[&format!("{owner}.held")], &files].concat());
        }

        let poll = [
            "simulate",
            "--voters",
            "5",
            "--candidates",
            "0",
            "--seats",
            "0",
            "--matters",
            "2",
            "--paper",
            "1",
        ];
        run_yepiao(
            at,
            &[&poll[..], &["--trustee-list", "trustees.json", "--out", "poll"]].concat(),
        );

        for owner in 1..=3 {
            let key = format!("{owner}.held");
            let out = format!("{owner}.sig");
            trustee(&["sign", "poll/record.zip", "--not-compared", "--key", &key, "--out", &out]);
        }

        let signed = ["--signature", "1.sig", "--signature", "2.sig", "--signature", "3.sig"];
        for owner in 1..=3 {
            let key = format!("{owner}.held");
            let out = format!("{owner}.part");
            trustee(
                &[&["decrypt", "poll/record.zip", "--key", &key, "--out", &out][..], &signed]
                    .concat(),
            );
        }

        let parts = ["--part", "1.part", "--part", "2.part", "--part", "3.part"];
        run_yepiao(
            at,
            &[&["record", "add", "poll/record.zip", "--out", "open.zip"][..], &signed, &parts]
                .concat(),
        );
        run_yepiao(at, &["verify", "open.zip"]);

        let record = Record::open(File::open(at.join("open.zip")).unwrap()).unwrap();
        for name in [files::PEOPLE, files::AREA] {
            let mut archive = Vec::new();
            record.stream(name).unwrap().read_to_end(&mut archive).unwrap();
            fs::write(at.join(name), archive).unwrap();
            independent_tool_agrees(&at.join(name)).unwrap();
        }
    }
}
