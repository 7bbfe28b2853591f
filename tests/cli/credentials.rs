//! End-to-end tests of `yepiao credentials`.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _};
use std::path::Path;
use std::process::{Command, Output};

use chacha20::ChaCha20Rng;
use rand_core::SeedableRng as _;
use yepiao::crypto::group::Point;
use yepiao::election::credential::PrivateCredential;
use yepiao::election::jcs::from_jcs;
use yepiao::election::participants::registrar::Points;
use yepiao::election::serial::Serial;

const UUID: &str = "2u7ms3ENMoqM4QLuhWD1Ac";
/// The arguments copied from the posted notice.
const NOTICE: [&str; 4] = ["--weborigin", "https://vote.example", "--uuid", UUID];

fn serial(number: u8) -> String {
    Serial::random(&mut ChaCha20Rng::from_seed([number; 32])).to_string()
}

fn voters() -> String {
    let voter = |number: u8| {
        let serial = serial(number);
        format!(
            r#"{{"name":"王*","room":"7 号楼 {number}01","serial":"{serial}","voter":"v{number}","weight":{{"area":89{number}0,"people":1}}}}"#
        )
    };
    let voters: Vec<String> = (1..=3).map(voter).collect();
    format!(
        r#"{{"format":"yepiao/voters/v1","uuid":"{UUID}","voters":[{}],"weborigin":"https://vote.example"}}"#,
        voters.join(",")
    )
}

struct Workspace(tempfile::TempDir);

impl Workspace {
    fn new() -> Self {
        let workspace = Self(tempfile::tempdir().unwrap());
        workspace.write("voters.json", &voters());
        workspace.write("passphrase", "四个互不相干的词\n");
        fs::set_permissions(workspace.path().join("passphrase"), fs::Permissions::from_mode(0o600))
            .unwrap();
        workspace
    }

    fn path(&self) -> &Path {
        self.0.path()
    }

    fn write(&self, name: &str, text: &str) {
        fs::write(self.path().join(name), text).unwrap();
    }

    fn run(&self, arguments: &[&str]) -> Output {
        let given = ["--passphrase-file", "passphrase", "--lang", "en"];
        let mut command = Command::new(env!("CARGO_BIN_EXE_yepiao"));
        command
            .current_dir(self.path())
            .arg("credentials")
            .args(arguments)
            .args(given)
            .output()
            .unwrap()
    }

    fn generate(&self, out: &str) -> Output {
        self.generate_as(out, &NOTICE)
    }

    fn generate_as(&self, out: &str, notice: &[&str]) -> Output {
        self.run(
            &[&["generate", "--voters", "voters.json", "--out", out, "--work-factor", "4"], notice]
                .concat(),
        )
    }

    fn slips(&self, notice: &[&str]) -> Output {
        self.run(
            &[&["slips", "--private", "made/credentials.age", "--out", "slips.csv"], notice]
                .concat(),
        )
    }

    fn names(&self) -> Vec<String> {
        let mut names: Vec<_> = fs::read_dir(self.path())
            .unwrap()
            .map(|entry| entry.unwrap().file_name().into_string().unwrap())
            .collect();
        names.sort();
        names
    }
}

fn output_text(output: &Output) -> String {
    String::from_utf8(output.stderr.clone()).unwrap()
}

#[test]
fn registrar_keeps_private_credentials_and_exports_public_ones() {
    let workspace = Workspace::new();
    let generated = workspace.generate("made");
    assert_eq!(generated.status.code(), Some(0), "{}", output_text(&generated));

    let private = workspace.path().join("made/credentials.age");
    assert_eq!(fs::metadata(&private).unwrap().mode() & 0o777, 0o600);
    assert!(fs::read(&private).unwrap().starts_with(b"age-encryption.org/v1\n"));
    // This file is private because it links ballots to voters.
    assert_eq!(
        fs::metadata(workspace.path().join("made/points.json")).unwrap().mode() & 0o777,
        0o600
    );
    assert_eq!(fs::metadata(workspace.path().join("made")).unwrap().mode() & 0o777, 0o700);
    let points: Points =
        from_jcs(&fs::read(workspace.path().join("made/points.json")).unwrap()).unwrap();
    assert_eq!(
        points.points.iter().map(|point| point.voter.as_str()).collect::<Vec<_>>(),
        ["v1", "v2", "v3"]
    );

    // Each printed credential matches the public one given to the service.
    let exported = workspace.slips(&NOTICE);
    assert_eq!(exported.status.code(), Some(0), "{}", output_text(&exported));
    let slips = workspace.path().join("slips.csv");
    assert_eq!(fs::metadata(&slips).unwrap().mode() & 0o777, 0o600);
    let slips = fs::read_to_string(&slips).unwrap();

    let mut credentials = BTreeSet::new();
    for (line, point) in slips.lines().skip(1).zip(&points.points) {
        let (_, fragment) = line.split_once(&format!("https://vote.example/v/{UUID}#")).unwrap();
        let (credential, serial) = fragment.split_once('.').unwrap();
        assert_eq!(Some(serial), line.split(',').nth(2));
        let secret = PrivateCredential::parse(credential).unwrap().secret(UUID);
        assert_eq!(Point::generator_times(&secret).encode(), point.point);
        credentials.insert(credential.to_owned());
    }
    assert_eq!(credentials.len(), 3);

    // No credential appears in the command output.
    for output in [&generated, &exported] {
        let all = output_text(output) + std::str::from_utf8(&output.stdout).unwrap();
        assert!(credentials.iter().all(|credential| !all.contains(credential)));
    }
}

#[test]
fn accepts_files_in_notepad_encodings() {
    let workspace = Workspace::new();
    workspace.write("voters.json", &format!("\u{feff}{}\r\n", voters()));
    workspace.write("passphrase", "\u{feff}四个互不相干的词\r\n");
    let generated = workspace.generate("made");
    assert_eq!(generated.status.code(), Some(0), "{}", output_text(&generated));

    let wide: Vec<u8> =
        "\u{feff}四个互不相干的词".encode_utf16().flat_map(u16::to_le_bytes).collect();
    for saved in [
        "四个互不相干的词 \r\n".as_bytes(),
        "四个互不相干的词".as_bytes(),
        &wide,
        &encoding_rs::GB18030.encode("四个互不相干的词").0,
    ] {
        fs::write(workspace.path().join("passphrase"), saved).unwrap();
        let exported = workspace.slips(&NOTICE);
        assert_eq!(exported.status.code(), Some(0), "{}", output_text(&exported));
        fs::remove_file(workspace.path().join("slips.csv")).unwrap();
    }
}

#[test]
fn never_overwrites_files_or_leaves_partial_output() {
    let workspace = Workspace::new();
    fs::create_dir(workspace.path().join("there")).unwrap();
    let refused = workspace.generate("there");
    assert_eq!(refused.status.code(), Some(2));
    assert!(
        output_text(&refused).starts_with("there: is already there"),
        "{}",
        output_text(&refused)
    );

    let nowhere = workspace.generate("no/such/folder");
    assert_eq!(nowhere.status.code(), Some(2));

    for (from, to, why) in [
        ("\"v3\"", "\"v1\"", "voters.json: voters[2].voter: duplicate of voters[0]"),
        (&serial(3), &serial(2), "voters.json: voters[2].serial: duplicate of voters[1]"),
        (
            "\"people\":1",
            "\"people\":2",
            "voters.json: voters[0].weight: expected one person and an area",
        ),
        ("yepiao/voters/v1", "yepiao/voters/v2", "voters.json: format: not yepiao/voters/v1"),
        ("{\"format\"", "{ \"format\"", "voters.json: not canonical from byte 1 on"),
    ] {
        workspace.write("voters.json", &voters().replacen(from, to, 1));
        let refused = workspace.generate("made");
        assert_eq!(refused.status.code(), Some(2));
        assert!(output_text(&refused).contains(why), "{}", output_text(&refused));
    }
    assert_eq!(workspace.names(), ["passphrase", "there", "voters.json"]);
}

#[test]
fn a_passphrase_that_others_can_read_or_guess_is_refused() {
    let workspace = Workspace::new();
    fs::set_permissions(workspace.path().join("passphrase"), fs::Permissions::from_mode(0o640))
        .unwrap();
    let refused = workspace.generate("made");
    assert_eq!(refused.status.code(), Some(2));
    assert!(output_text(&refused).contains("others can read it"), "{}", output_text(&refused));

    fs::set_permissions(workspace.path().join("passphrase"), fs::Permissions::from_mode(0o600))
        .unwrap();
    workspace.write("passphrase", "1234567\n");
    let refused = workspace.generate("made");
    assert!(output_text(&refused).contains("too short"), "{}", output_text(&refused));
    assert!(!output_text(&refused).contains("1234567"));

    workspace.write("passphrase", "12345678\n");
    assert!(output_text(&workspace.generate("made")).contains("too easy to guess"));

    workspace.write("passphrase", "tq7vhx2m\n");
    assert_eq!(workspace.generate("made").status.code(), Some(0));
    workspace.write("passphrase", "tq7vhx2n\n");
    let refused = workspace.slips(&NOTICE);
    assert_eq!(refused.status.code(), Some(2));
    assert_eq!(
        output_text(&refused),
        "made/credentials.age: this passphrase does not open the file\n"
    );
    assert_eq!(workspace.names(), ["made", "passphrase", "voters.json"]);
}

/// A voter list with a false URL would produce slips that leak their credentials. It is therefore
/// checked against the posted notice, which the service cannot alter.
#[test]
fn printing_slips_requires_confirming_the_url_on_the_notice() {
    let workspace = Workspace::new();
    let shown = |output: &Output| String::from_utf8(output.stdout.clone()).unwrap();
    for (notice, code, why) in [
        (vec![], 2, "copy the value from the notice and pass it with --weborigin"),
        (
            vec!["--weborigin", "https://vote.example"],
            2,
            "copy the value from the notice and pass it with --uuid",
        ),
        (
            vec!["--weborigin", "https://vote.examp1e", "--uuid", UUID],
            1,
            "the notice says https://vote.examp1e, but the list says https://vote.example",
        ),
        (
            vec!["--weborigin", "https://vote.example", "--uuid", "2u7ms3ENMoqM4QLuhWD1Ad"],
            1,
            "Find out why before you make any slips",
        ),
    ] {
        let refused = workspace.generate_as("made", &notice);
        assert_eq!(refused.status.code(), Some(code), "{}", output_text(&refused));
        assert!(output_text(&refused).contains(why), "{}", output_text(&refused));
        assert!(
            shown(&refused).contains("https://vote.example\n") && shown(&refused).contains(UUID),
            "{}",
            shown(&refused)
        );
    }
    assert_eq!(workspace.names(), ["passphrase", "voters.json"]);

    // A missing scheme and a trailing slash are accepted.
    let generated =
        workspace.generate_as("made", &["--weborigin", "vote.example/", "--uuid", UUID]);
    assert_eq!(generated.status.code(), Some(0), "{}", output_text(&generated));
    let refused = workspace.slips(&["--weborigin", "vote.other", "--uuid", UUID]);
    assert_eq!(refused.status.code(), Some(1));
    assert_eq!(workspace.slips(&[]).status.code(), Some(2));
    assert_eq!(workspace.names(), ["made", "passphrase", "voters.json"]);
    assert_eq!(workspace.slips(&NOTICE).status.code(), Some(0));
}
