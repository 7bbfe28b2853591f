//! End-to-end tests of `yepiao trustee` with three owners and a local official, from key generation
//! to decryption.

use std::fs;
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _};
use std::process::{Command, Output};
use std::sync::LazyLock;

use unicode_width::UnicodeWidthStr as _;
use yepiao::election::record::Record;

/// A folder with all trustees' files. Members 1 to 3 share a joint key, and the official has her
/// own key.
struct Workspace(tempfile::TempDir);

const MEMBERS: [usize; 3] = [1, 2, 3];

impl Workspace {
    fn new() -> Self {
        let workspace = Self(tempfile::tempdir().unwrap());
        workspace.write("passphrase", "四个互不相干的词\n");
        fs::set_permissions(workspace.at("passphrase"), fs::Permissions::from_mode(0o600)).unwrap();
        fs::create_dir(workspace.at("table")).unwrap();
        workspace
    }

    fn at(&self, name: &str) -> std::path::PathBuf {
        self.0.path().join(name)
    }

    fn write(&self, name: &str, text: &str) {
        fs::write(self.at(name), text).unwrap();
    }

    fn read(&self, name: &str) -> Vec<u8> {
        fs::read(self.at(name)).unwrap()
    }

    fn text(&self, name: &str) -> String {
        String::from_utf8(self.read(name)).unwrap()
    }

    fn exists(&self, name: &str) -> bool {
        self.at(name).exists()
    }

    fn yepiao(&self, arguments: &[&str]) -> CommandOutput {
        let mut command = Command::new(env!("CARGO_BIN_EXE_yepiao"));
        CommandOutput(
            command
                .current_dir(self.0.path())
                .args(arguments)
                .args(["--lang", "en"])
                .output()
                .unwrap(),
        )
    }

    fn trustee(&self, arguments: &[&str]) -> CommandOutput {
        self.yepiao(&[&["trustee"], arguments, &["--passphrase-file", "passphrase"]].concat())
    }

    fn keygen(&self) -> CommandOutput {
        self.trustee(&[
            "keygen",
            "--key",
            "officer.key",
            "--out",
            "officer.json",
            "--name",
            "网格员",
            "--work-factor",
            "4",
        ])
    }

    /// Runs a member's first ceremony command.
    fn begin(&self, member: usize) -> CommandOutput {
        let member = member.to_string();
        let key = format!("{member}.key");
        let shape =
            ["--member", &member, "--members", "3", "--threshold", "2", "--work-factor", "4"];
        self.trustee(
            &[&["ceremony", "--key", &key, "--folder", "table"], shape.as_slice()].concat(),
        )
    }

    fn continue_ceremony(&self, member: usize) -> CommandOutput {
        self.trustee(&["ceremony", "--key", &format!("{member}.key"), "--folder", "table"])
    }

    /// Generates all keys and the list of trustees.
    fn make_keys(&self) {
        self.keygen().assert_success();
        for member in MEMBERS {
            self.begin(member).assert_success();
        }
        // The first command can be repeated as it is, as its output says.
        for member in MEMBERS {
            self.begin(member).assert_success();
        }
        for _ in 0..2 {
            for member in MEMBERS {
                self.continue_ceremony(member).assert_success();
            }
        }

        // Imitate a list written in Notepad, with a byte order mark, a space and a trailing
        // newline.
        let list = format!(
            "\u{feff}[{}, {}]\r\n",
            self.text("officer.json"),
            self.text("table/joint-key.json")
        );
        self.write("trustees.json", &list);
    }

    /// Simulates a poll with these trustees until it closes. Changing `voids` gives the same poll a
    /// different log and tally.
    fn simulate_poll(&self, out: &str, voids: u32) {
        let poll = [
            "simulate",
            "--voters",
            "6",
            "--candidates",
            "0",
            "--seats",
            "0",
            "--matters",
            "1",
            "--paper",
            "1",
        ];
        let voids = voids.to_string();
        let more =
            ["--trustee-list", "trustees.json", "--seed", "story", "--voids", &voids, "--out", out];
        self.yepiao(&[poll.as_slice(), &more].concat()).assert_success();
    }

    fn sign(&self, record: &str, key: &str, out: &str) -> CommandOutput {
        self.trustee(&["sign", record, "--not-compared", "--key", key, "--out", out])
    }

    fn decrypt(&self, record: &str, key: &str, out: &str, signatures: &[&str]) -> CommandOutput {
        let signatures: Vec<&str> =
            signatures.iter().flat_map(|file| ["--signature", file]).collect();
        self.trustee(
            &[&["decrypt", record, "--key", key, "--out", out], signatures.as_slice()].concat(),
        )
    }

    fn names(&self, folder: &str) -> Vec<String> {
        let mut names: Vec<_> = fs::read_dir(self.at(folder))
            .unwrap()
            .map(|entry| entry.unwrap().file_name().into_string().unwrap())
            .collect();
        names.sort();
        names
    }
}

struct CommandOutput(Output);

impl CommandOutput {
    fn code(&self) -> Option<i32> {
        self.0.status.code()
    }

    fn out(&self) -> String {
        String::from_utf8(self.0.stdout.clone()).unwrap()
    }

    fn err(&self) -> String {
        String::from_utf8(self.0.stderr.clone()).unwrap()
    }

    #[track_caller]
    fn assert_success(self) -> String {
        assert_eq!(self.code(), Some(0), "{}{}", self.out(), self.err());
        self.out()
    }

    #[track_caller]
    fn refused(self, code: i32, why: &str) {
        assert_eq!(self.code(), Some(code), "{}{}", self.out(), self.err());
        assert!(self.err().contains(why), "{}", self.err());
    }

    /// Extracts the digits that trustees compare over the phone.
    fn digits(text: &str) -> Option<&str> {
        let is_code = |line: &&str| {
            let groups: Vec<&str> = line.trim().split(' ').collect();
            groups.len() == 13
                && groups
                    .iter()
                    .all(|group| group.len() == 3 && group.bytes().all(|b| b.is_ascii_digit()))
        };
        text.lines().find(is_code)
    }
}

/// Keys and records are slow to generate, so the tests share them. They are stored as an in-memory
/// tar archive, because a temporary folder in a static would never be deleted.
static AFTER_THE_VOTE: LazyLock<Vec<u8>> = LazyLock::new(|| {
    let workspace = Workspace::new();
    workspace.make_keys();
    for (folder, voids) in [("first", 0), ("second", 1)] {
        workspace.simulate_poll(folder, voids);
        let record =
            Record::open(fs::File::open(workspace.at(folder).join("record.zip")).unwrap()).unwrap();
        let checkpoint = record.file("checkpoint").unwrap().unwrap();
        fs::write(workspace.at(folder).join("checkpoint"), checkpoint.bytes).unwrap();
    }
    let mut archive = tar::Builder::new(Vec::new());
    archive.append_dir_all(".", workspace.0.path()).unwrap();
    archive.into_inner().unwrap()
});

fn workspace_after_voting() -> Workspace {
    let workspace = Workspace(tempfile::tempdir().unwrap());
    tar::Archive::new(AFTER_THE_VOTE.as_slice()).unpack(workspace.0.path()).unwrap();
    workspace
}

const FIRST: &str = "first/record.zip";
const SECOND: &str = "second/record.zip";

#[test]
fn three_people_make_one_key_by_passing_files() {
    let workspace = Workspace::new();
    let first = workspace.begin(2).assert_success();
    assert!(first.contains("Round 1: 1-certificate-2.json is ready"), "{first}");
    assert!(
        first.contains("Still missing from table: 1-certificate-1.json, 1-certificate-3.json."),
        "{first}"
    );
    assert_eq!(fs::metadata(workspace.at("2.key")).unwrap().mode() & 0o777, 0o600);
    assert!(workspace.read("2.key").starts_with(b"age-encryption.org/v1\n"));

    workspace.begin(1).assert_success();
    // Imitate a mail client that appends a newline.
    workspace.write(
        "table/1-certificate-1.json",
        &(workspace.text("table/1-certificate-1.json") + "\r\n"),
    );
    let mut codes = vec![];
    for member in [3, 1, 2, 3, 1, 2, 3] {
        let printed = if workspace.exists(&format!("{member}.key")) {
            workspace.continue_ceremony(member)
        } else {
            workspace.begin(member)
        }
        .assert_success();
        codes.extend(CommandOutput::digits(&printed).map(str::to_owned));
    }
    assert!(codes.len() >= 6);
    codes.dedup();
    assert_eq!(codes.len(), 1, "the members saw different certificates");

    let rounds = ["1-certificate", "2-polynomial", "3-key"];
    let messages =
        rounds.iter().flat_map(|round| MEMBERS.map(|member| format!("{round}-{member}.json")));
    let mut expected: Vec<String> = messages.chain(["joint-key.json".to_owned()]).collect();
    expected.sort();
    assert_eq!(workspace.names("table"), expected);
    let joint = workspace.text("table/joint-key.json");
    assert!(joint.starts_with("[\"Pedersen\",{\"threshold\":2,"));

    // Running it again changes nothing.
    assert!(workspace.continue_ceremony(1).assert_success().contains("The joint key is ready"));
    assert_eq!(workspace.text("table/joint-key.json"), joint);

    // A different joint key file is rejected.
    workspace
        .write("table/joint-key.json", &joint.replacen("\"threshold\":2", "\"threshold\":1", 1));
    workspace
        .continue_ceremony(1)
        .refused(2, "table/joint-key.json: does not match the joint key from this ceremony");
}

#[test]
fn ceremony_names_the_sender_of_an_invalid_message() {
    let workspace = Workspace::new();
    for member in MEMBERS {
        workspace.begin(member).assert_success();
    }
    for member in MEMBERS {
        workspace.continue_ceremony(member).assert_success();
    }
    assert!(workspace.exists("table/2-polynomial-2.json"));
    let honest = workspace.text("table/2-polynomial-2.json");

    let change = |from: &str, to: &str| {
        let changed = honest.replacen(from, to, 1);
        assert_ne!(changed, honest);
        workspace.write("table/2-polynomial-2.json", &changed);
    };
    // Corrupt the first secret's authentication tag, and then the public polynomial.
    let secrets = honest.find("\"secrets\":[").unwrap();
    let place = secrets + honest[secrets..].find("\\\"}\",").unwrap() - 1;
    let digit = if &honest[place..=place] == "0" { "1" } else { "0" };
    workspace.write(
        "table/2-polynomial-2.json",
        &format!("{}{digit}{}", &honest[..place], &honest[place + 1..]),
    );
    workspace.continue_ceremony(1).refused(2, "table: member 2: the secret for member 1: ");
    change("coefexps", "coefexpz");
    workspace.continue_ceremony(1).refused(2, "table: member 2: ");
    change("{\\\"coefexps\\\":[\\\"", "{\\\"coefexps\\\":[\\\"f");
    workspace.continue_ceremony(1).refused(2, "table: member 2: ");

    // Replace member 2's message with member 3's.
    workspace.write("table/2-polynomial-2.json", &workspace.text("table/2-polynomial-3.json"));
    workspace
        .continue_ceremony(1)
        .refused(2, "table: member 2: the polynomial is not signed by the member");

    // A replaced certificate is noticed both by its owner and by members who have already answered
    // it.
    workspace.write("table/2-polynomial-2.json", &honest);
    let certificate = workspace.text("table/1-certificate-3.json");
    let other = Workspace::new();
    other.begin(3).assert_success();
    workspace.write("table/1-certificate-3.json", &other.text("table/1-certificate-3.json"));
    workspace
        .continue_ceremony(1)
        .refused(2, "table: the step 1 messages have changed since you answered them");
    workspace
        .continue_ceremony(3)
        .refused(2, "table: the step 1 message in your name is not the one you wrote");

    // The ceremony continues once the original files are restored.
    workspace.write("table/1-certificate-3.json", &certificate);
    for member in MEMBERS {
        workspace.continue_ceremony(member).assert_success();
    }
    assert!(workspace.continue_ceremony(1).assert_success().contains("The joint key is ready"));
}

#[test]
fn key_files_are_private_written_atomically_and_never_overwritten() {
    let workspace = Workspace::new();
    let made = workspace.keygen().assert_success();
    assert!(made.contains("Your key has been generated and verified."));
    assert_eq!(fs::metadata(workspace.at("officer.key")).unwrap().mode() & 0o777, 0o600);
    let key = workspace.read("officer.key");
    let public = workspace.text("officer.json");
    assert!(public.starts_with("[\"Single\",{\"pok\":") && public.contains("网格员"));

    workspace.keygen().refused(2, "officer.key: is already there");
    fs::rename(workspace.at("officer.key"), workspace.at("elsewhere.key")).unwrap();
    workspace.keygen().refused(2, "officer.json: is already there");
    assert!(!workspace.exists("officer.key"));
    assert_eq!((workspace.read("elsewhere.key"), workspace.text("officer.json")), (key, public));

    let nowhere =
        ["keygen", "--key", "new.key", "--out", "no/such/folder.json", "--work-factor", "4"];
    workspace.trustee(&nowhere).refused(2, "no such file");
    workspace.begin(4).refused(2, "--member: there is no member 4");
    let too_low = [
        "ceremony",
        "--key",
        "low.key",
        "--folder",
        "table",
        "--member",
        "1",
        "--members",
        "4",
        "--threshold",
        "2",
    ];
    workspace
        .trustee(&too_low)
        .refused(2, "the threshold must be more than half the number of members");
    workspace.continue_ceremony(1).refused(2, "1.key: there is no such key file");
    assert_eq!(workspace.names("."), ["elsewhere.key", "officer.json", "passphrase", "table"]);
    assert!(workspace.names("table").is_empty());
}

#[test]
fn quorum_of_trustees_decrypts_the_tally() {
    let workspace = workspace_after_voting();
    let seen = workspace.yepiao(&["trustee", "check", FIRST]).assert_success();
    let code = CommandOutput::digits(&seen).unwrap();
    assert!(
        seen.starts_with("The record is valid: ") && seen.contains("yepiao/close/v1|"),
        "{seen}"
    );
    assert_ne!(
        CommandOutput::digits(&workspace.yepiao(&["trustee", "check", SECOND]).assert_success()),
        Some(code)
    );

    // Decryption is refused until enough trustees have signed.
    workspace
        .decrypt(FIRST, "1.key", "1.part", &[])
        .refused(2, "not enough signatures to decrypt: trustee 1 has not signed");
    for (key, out) in [("officer.key", "officer.sig"), ("1.key", "1.sig")] {
        let printed = workspace.sign(FIRST, key, out).assert_success();
        assert_eq!(CommandOutput::digits(&printed), Some(code));
    }
    let two = ["officer.sig", "1.sig"];
    workspace
        .decrypt(FIRST, "1.key", "1.part", &two)
        .refused(2, "joint key 2: 1 members have signed, but 2 are required");
    workspace
        .decrypt(FIRST, "1.key", "1.part", &["officer.sig", "1.sig", "1.sig"])
        .refused(2, "joint key 2: 1 members");
    workspace.sign(FIRST, "3.key", "3.sig").assert_success();
    let signatures = ["officer.sig", "1.sig", "3.sig"];

    // A member who did not sign can still decrypt, which also locks their key.
    for (key, out) in [("officer.key", "officer.part"), ("2.key", "2.part"), ("3.key", "3.part")] {
        workspace.decrypt(FIRST, key, out, &signatures).assert_success();
    }
    workspace
        .sign(SECOND, "2.key", "2.sig")
        .refused(2, "2.key: this key has already signed another statement for this poll");

    // Decrypting again returns the same bytes.
    workspace.decrypt(FIRST, "2.key", "again.part", &signatures).assert_success();
    assert_eq!(workspace.read("2.part"), workspace.read("again.part"));

    let add = |record: &str, out: &str, more: &[&str]| {
        workspace.yepiao(&[&["record", "add", record, "--out", out], more].concat())
    };
    add(FIRST, "early.zip", &["--part", "officer.part"]).refused(2, "not enough signatures");
    let signed = ["--signature", "officer.sig", "--signature", "1.sig", "--signature", "3.sig"];
    add(FIRST, "signed.zip", &signed).assert_success();

    // Signature files are not needed if the record already contains the signatures.
    workspace.decrypt("signed.zip", "1.key", "1.part", &[]).assert_success();
    add("signed.zip", "some.zip", &["--part", "officer.part", "--part", "3.part"]).assert_success();
    add("some.zip", "open.zip", &["--part", "2.part"]).assert_success();
    for record in [FIRST, "signed.zip", "some.zip", "open.zip"] {
        workspace.yepiao(&["verify", record]).assert_success();
    }

    // A signature for another tally and a modified partial decryption are both rejected.
    add(SECOND, "mixed.zip", &signed)
        .refused(2, "officer.sig: this signature is for a different statement");
    let part = workspace.text("2.part");
    let place = part.find("\"response\":\"").unwrap() + 12;
    let digit = if &part[place..=place] == "1" { "2" } else { "1" };
    workspace.write("2.part", &format!("{}{digit}{}", &part[..place], &part[place + 1..]));
    add("some.zip", "false.zip", &["--part", "2.part"]).refused(2, "2.part: ");
    for name in ["early.zip", "mixed.zip", "false.zip", "2.sig"] {
        assert!(!workspace.exists(name), "{name}");
    }
}

#[test]
fn a_trustee_refuses_to_sign_a_second_statement() {
    let workspace = workspace_after_voting();
    let refused = "1.key: this key has already signed another statement for this poll";
    workspace.sign(FIRST, "1.key", "1.sig").assert_success();
    let before = workspace.read("1.key");
    workspace.sign(SECOND, "1.key", "second.sig").refused(2, refused);
    for key in ["officer.key", "3.key"] {
        workspace.sign(SECOND, key, &format!("{key}.sig")).assert_success();
    }

    // The key refuses even if all other trustees have signed.
    fs::copy(workspace.at("2.key"), workspace.at("backup.key")).unwrap();
    workspace.sign(SECOND, "2.key", "2.sig").assert_success();
    let signatures = ["officer.key.sig", "2.sig", "3.key.sig"];
    workspace.decrypt(SECOND, "1.key", "1.part", &signatures).refused(2, refused);
    assert!(!workspace.exists("second.sig") && !workspace.exists("1.part"));
    assert_eq!(workspace.read("1.key"), before, "a refusal changed the key");

    // A trustee who lost the signature file can sign the same statement again.
    workspace.sign(FIRST, "1.key", "again.sig").assert_success();

    // A signature on the other statement does not authorise this decryption.
    workspace
        .decrypt(FIRST, "1.key", "1.part", &["2.sig"])
        .refused(2, "2.sig: this signature is for a different statement, so nothing was decrypted");

    // As the warning says, a backup of the key is not locked.
    workspace.sign(FIRST, "backup.key", "backup.sig").assert_success();
}

#[test]
fn key_stays_locked_if_signing_is_interrupted() {
    let workspace = workspace_after_voting();
    // Writing the signature fails after the lock has been saved.
    workspace.sign(FIRST, "3.key", "lost/3.sig").refused(2, "cannot be written");
    workspace
        .sign(SECOND, "3.key", "3.sig")
        .refused(2, "3.key: this key has already signed another statement for this poll");
    assert!(!workspace.exists("3.sig"));
    workspace.sign(FIRST, "3.key", "3.sig").assert_success();
    assert!(!workspace.names(".").iter().any(|name| name.starts_with(".yepiao-")));
}

/// An attacker could get two tallies decrypted by showing trustees different records. The key must
/// therefore stay unlocked and unused until the digits are compared.
#[test]
fn nothing_is_signed_before_the_check_digits_are_compared() {
    let workspace = workspace_after_voting();
    let before = workspace.read("1.key");
    let sign = |more: &[&str]| {
        workspace.trustee(&[&["sign", FIRST, "--key", "1.key", "--out", "1.sig"], more].concat())
    };
    let shown = workspace.yepiao(&["trustee", "check", FIRST]).assert_success();
    let digits = CommandOutput::digits(&shown).unwrap().trim().to_owned();
    let other = workspace.yepiao(&["trustee", "check", SECOND]).assert_success();
    let other = CommandOutput::digits(&other).unwrap().trim().to_owned();

    let silent = sign(&[]);
    assert!(silent.out().contains(&digits), "{}", silent.out());
    silent.refused(
        2,
        "nothing is signed yet: ask another trustee to read out the digits over the phone",
    );
    // These digits come from a trustee who was shown the other record.
    sign(&["--heard", &other]).refused(
        1,
        "differs. Ask to hear it again. If it still differs, you have different records",
    );
    sign(&["--heard", &digits[..47]]).refused(1, "enter all 13 groups of three digits");
    assert_eq!(workspace.read("1.key"), before, "locked to nothing");
    assert!(!workspace.exists("1.sig"));
    sign(&["--heard", &digits.replace(' ', "-")]).assert_success();
    assert!(workspace.exists("1.sig") && workspace.read("1.key") != before);

    let warned = workspace.sign(FIRST, "2.key", "2.sig");
    assert!(
        warned.err().contains("warning: the digits were not compared with another trustee"),
        "{}",
        warned.err()
    );
    warned.assert_success();
    let both = workspace.trustee(&[
        "sign",
        FIRST,
        "--heard",
        &digits,
        "--not-compared",
        "--key",
        "3.key",
        "--out",
        "3.sig",
    ]);
    both.refused(2, "cannot be used with");
}

#[test]
fn key_is_not_locked_when_record_passphrase_or_key_is_wrong() {
    let workspace = workspace_after_voting();
    let before = workspace.read("1.key");
    let mut record = workspace.read(FIRST);
    let middle = record.len() / 2;
    record[middle] ^= 1;
    fs::write(workspace.at("changed.zip"), &record).unwrap();
    workspace
        .sign("changed.zip", "1.key", "1.sig")
        .refused(1, "the record is not valid, so do not sign");
    workspace.sign("first/people.bel", "1.key", "1.sig").refused(2, "first/people.bel: ");

    workspace.write("passphrase", "另外四个不相干的词\n");
    workspace
        .sign(FIRST, "1.key", "1.sig")
        .refused(2, "1.key: this passphrase does not open the file");
    workspace.write("passphrase", "四个互不相干的词\n");
    workspace
        .sign(FIRST, "officer.json", "1.sig")
        .refused(2, "officer.json: not a passphrase-encrypted file");

    // Try a key that belongs to none of this poll's trustees.
    workspace
        .trustee(&[
            "keygen",
            "--key",
            "stranger.key",
            "--out",
            "stranger.json",
            "--work-factor",
            "4",
        ])
        .assert_success();
    let stranger = workspace.read("stranger.key");
    workspace
        .sign(FIRST, "stranger.key", "1.sig")
        .refused(2, "stranger.key: this key does not belong to a trustee of this poll");

    // Try a member who has not finished the key ceremony.
    fs::create_dir(workspace.at("other table")).unwrap();
    let begin = ["--member", "1", "--members", "3", "--threshold", "2", "--work-factor", "4"];
    workspace
        .trustee(
            &[&["ceremony", "--key", "new.key", "--folder", "other table"], begin.as_slice()]
                .concat(),
        )
        .assert_success();
    let other_seat = ["--member", "2", "--members", "3", "--threshold", "2"];
    let command = ["ceremony", "--key", "new.key", "--folder", "other table"];
    workspace
        .trustee(&[command.as_slice(), &other_seat].concat())
        .refused(2, "new.key: this key was made with another --member");
    workspace
        .sign(FIRST, "new.key", "1.sig")
        .refused(2, "new.key: this trustee's key ceremony is not finished yet");

    assert_eq!(
        (workspace.read("1.key"), workspace.read("stranger.key")),
        (before, stranger),
        "locked to nothing"
    );
    assert!(!workspace.exists("1.sig"));
    workspace.sign(FIRST, "1.key", "1.sig").assert_success();
    workspace.begin(1).refused(2, "1.key: this key was used for a poll");
}

#[test]
fn refuses_to_sign_a_truncated_or_forked_log() {
    let workspace = workspace_after_voting();
    // The trustee saved a checkpoint of the first log. The same key signed both logs.
    workspace
        .yepiao(&["trustee", "check", FIRST, "--checkpoint", "first/checkpoint"])
        .assert_success();
    let check = workspace.yepiao(&["trustee", "check", SECOND, "--checkpoint", "first/checkpoint"]);
    check.refused(1, "the record contradicts your saved checkpoint, so do not sign");

    // A checkpoint of a longer log cannot be checked without the later entries.
    let check = workspace.yepiao(&["trustee", "check", FIRST, "--checkpoint", "second/checkpoint"]);
    check.refused(1, "the checkpoint is newer than the record, so do not sign");

    let sign = [
        "sign",
        FIRST,
        "--not-compared",
        "--key",
        "1.key",
        "--out",
        "1.sig",
        "--checkpoint",
        "second/checkpoint",
    ];
    workspace.trustee(&sign).refused(1, "second/checkpoint: ");
    assert!(!workspace.exists("1.sig"));
}

/// Uses a trustee list and a member's key files generated by belenios-tool 3.3.
#[test]
fn imported_belenios_key_signs_and_decrypts() {
    use yepiao::election::archive::{Payload, Reader};
    let workspace = Workspace::new();
    let archive =
        fs::read(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/vectors/archives/mini.bel")).unwrap();
    let trustees = Reader::new(archive.as_slice()).find_map(|entry| match entry.content?.payload {
        Payload::Setup { trustees, .. } => trustees,
        _ => None,
    });
    fs::write(workspace.at("trustees.json"), trustees.unwrap()).unwrap();

    let vectors =
        fs::read(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/vectors/belenios-v1-ed25519.json"))
            .unwrap();
    let vectors: serde_json::Value = serde_json::from_slice(&vectors).unwrap();
    workspace.write("id.key", vectors["dkg_seed"].as_str().unwrap());
    workspace.write("id.dkey", &format!("{}\n", vectors["dkey"].as_str().unwrap()));
    workspace.simulate_poll("poll", 0);

    let import = |more: &[&str]| {
        workspace.trustee(&[&["import", "--work-factor", "4", "--key", "my.key"], more].concat())
    };
    let files = ["--member-key", "id.key", "--dkey", "id.dkey", "--trustees"];
    import(&[files.as_slice(), &["id.dkey"]].concat()).refused(2, "id.key: ");
    import(&["--member-key", "id.key"]).refused(2, "--dkey");
    import(&[]).refused(2, "--member-key");
    assert!(!workspace.exists("my.key"));

    let printed = import(&[files.as_slice(), &["trustees.json"]].concat()).assert_success();
    assert!(printed.contains("never decrypt with"), "{printed}");
    assert_eq!(fs::metadata(workspace.at("my.key")).unwrap().mode() & 0o777, 0o600);
    workspace.sign("poll/record.zip", "my.key", "my.sig").assert_success();
    assert!(workspace.text("my.sig").contains("\"owner\":2"));

    // An imported key is locked like any other.
    workspace.simulate_poll("other", 1);
    workspace
        .sign("other/record.zip", "my.key", "other.sig")
        .refused(2, "this key has already signed another statement");

    // Its ceremony is already complete, so only the joint key is written.
    workspace.trustee(&["ceremony", "--key", "my.key", "--folder", "table"]).assert_success();
    assert_eq!(workspace.names("table"), ["joint-key.json"]);
}

#[test]
fn imported_belenios_key_decrypts_a_single_trustee_poll() {
    use chacha20::ChaCha20Rng;
    use rand_core::SeedableRng as _;
    let workspace = Workspace::new();
    workspace.write("id.privkey", "\"4711\"\n");
    let custody =
        yepiao::election::participants::custody::Custody::of_private_key("网格员", b"\"4711\"")
            .unwrap();
    let item = custody.single_item(&mut ChaCha20Rng::from_seed([7; 32])).unwrap();
    let list = yepiao::election::json::to_canonical(&[item]).unwrap();
    fs::write(workspace.at("trustees.json"), list).unwrap();
    workspace.simulate_poll("poll", 0);

    let import = [
        "import",
        "--work-factor",
        "4",
        "--key",
        "my.key",
        "--privkey",
        "id.privkey",
        "--name",
        "网格员",
    ];
    workspace.trustee(&import).assert_success();
    workspace.trustee(&import).refused(2, "my.key: is already there");

    // A sole trustee does not have to compare digits.
    workspace
        .trustee(&["sign", "poll/record.zip", "--key", "my.key", "--out", "my.sig"])
        .assert_success();
    workspace.decrypt("poll/record.zip", "my.key", "my.part", &["my.sig"]).assert_success();
    let add = [
        "record",
        "add",
        "poll/record.zip",
        "--signature",
        "my.sig",
        "--part",
        "my.part",
        "--out",
        "open.zip",
    ];
    workspace.yepiao(&add).assert_success();
    workspace.yepiao(&["verify", "open.zip"]).assert_success();
}

#[test]
fn every_page_of_help_fits_the_screen_in_both_languages() {
    let workspace = Workspace::new();
    let pages = [
        "trustee",
        "trustee keygen",
        "trustee ceremony",
        "trustee import",
        "trustee check",
        "trustee sign",
        "trustee decrypt",
        "credentials",
        "credentials generate",
        "credentials slips",
        "record",
        "record add",
    ];
    for page in pages {
        for (lang, foreign) in [("zh", "Print help"), ("en", "显示")] {
            let mut command = Command::new(env!("CARGO_BIN_EXE_yepiao"));
            let ran = command
                .current_dir(workspace.0.path())
                .args(page.split(' '))
                .args(["--help", "--lang", lang])
                .output()
                .unwrap();
            let text = CommandOutput(ran).assert_success();
            assert!(!text.contains(foreign), "{text}");
            for line in text.lines() {
                assert!(line.width() <= 80, "{page}: {line}");
            }
        }
    }
}

#[test]
fn key_file_uses_a_high_work_factor_by_default() {
    let workspace = Workspace::new();
    workspace
        .trustee(&["keygen", "--key", "officer.key", "--out", "officer.json"])
        .assert_success();
    let file = workspace.read("officer.key");
    let file = String::from_utf8_lossy(&file);
    let stanza = file.lines().find(|line| line.starts_with("-> scrypt ")).unwrap();
    assert!(stanza.ends_with(" 18"), "{stanza}");
}
