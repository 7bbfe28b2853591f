//! Tests `yepiao verify` on repacked zips, unpacked folders and URLs. The web app's verifier is
//! tested with the same zips.

use std::fs::{self, File};
use std::io::Cursor;
use std::path::Path;
use std::process::Command;

use tempfile::TempDir;
use yepiao::crypto::hash::Digest;

const RECORD: &[u8] = include_bytes!("../vectors/record.zip");
const EVIDENCE: &[u8] = include_bytes!("../vectors/repacked/valid/finder.zip");

/// Returns the exit code, and everything that was printed.
fn verify(subject: impl AsRef<Path>) -> (i32, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_yepiao"));
    command.env_clear().args(["verify", "--lang", "en"]).arg(subject.as_ref());

    let output = command.output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    (output.status.code().unwrap(), text)
}

#[track_caller]
fn assert_answer(subject: impl AsRef<Path>, expected_code: i32, words: &str) {
    let (code, text) = verify(subject);
    assert!(code == expected_code && text.contains(words), "{code}: {text}");
}

fn unpack(zip: &[u8]) -> TempDir {
    let folder = TempDir::new().unwrap();
    zip::ZipArchive::new(Cursor::new(zip)).unwrap().extract(folder.path()).unwrap();
    folder
}

#[test]
fn a_repacked_zip_passes_unless_it_is_changed_or_ambiguous() {
    let vectors = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/vectors/repacked");
    for (verdict, expected_code) in [("valid", 0), ("invalid", 1), ("unusable", 2)] {
        for entry in fs::read_dir(vectors.join(verdict)).unwrap() {
            let path = entry.unwrap().path();
            let (code, text) = verify(&path);
            assert_eq!(code, expected_code, "{}: {text}", path.display());
        }
    }
}

#[test]
fn an_unpacked_folder_passes_until_a_file_is_changed() {
    for (zip, file) in [(RECORD, "rules.toml"), (EVIDENCE, "evidence/entry.json")] {
        let folder = unpack(zip);
        assert_answer(&folder, 0, "Conclusion");

        fs::write(folder.path().join(file), "changed").unwrap();
        assert_answer(&folder, 1, "FAILED");
    }
}

#[test]
fn a_folder_is_refused_when_it_exceeds_the_limits_of_a_zip() {
    let folder = unpack(RECORD);
    fs::write(folder.path().join("my-notes.txt"), "notes").unwrap();
    assert_answer(&folder, 2, "my-notes.txt");

    let folder = unpack(RECORD);
    File::create(folder.path().join("rules.toml")).unwrap().set_len(2 << 20).unwrap();
    assert_answer(&folder, 2, "but the limit is 1048576");

    let folder = unpack(RECORD);
    fs::create_dir_all(folder.path().join("1/2/3/4/5/6/7")).unwrap();
    assert_answer(&folder, 2, "empty folder");

    let folder = unpack(RECORD);
    for number in 0..400 {
        File::create(folder.path().join(format!("._{number}"))).unwrap();
    }
    assert_answer(&folder, 2, "empty folder");
}

#[cfg(unix)]
#[test]
fn a_link_in_a_folder_is_not_followed() {
    let folder = unpack(RECORD);
    let other = unpack(RECORD);
    let rules = folder.path().join("rules.toml");
    fs::remove_file(&rules).unwrap();
    std::os::unix::fs::symlink(other.path().join("rules.toml"), rules).unwrap();

    assert_answer(&folder, 2, "empty folder");
}

#[test]
fn a_certificate_or_checkpoint_alone_gets_advice_and_no_verdict() {
    let folder = unpack(RECORD);
    let certificate = folder.path().join("certificate.jws");
    let code = hex::encode(&Digest::of(&fs::read(&certificate).unwrap()).0[..4]);

    assert_answer(&certificate, 2, "nothing was checked; pass record.zip");
    assert_answer(&certificate, 2, &code);
    assert_answer(&folder, 0, &code);
    assert_answer(folder.path().join("checkpoint"), 2, "--checkpoint");
}

#[cfg(feature = "service")]
#[test]
fn the_record_is_downloaded_from_a_url_without_revealing_the_fragment() {
    use std::io::{BufRead as _, BufReader, Write as _};

    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let origin = format!("http://{}", listener.local_addr().unwrap());
    let problem: &[u8] = br#"{"code":"not_yet","title":"There is no result yet"}"#;
    let server = std::thread::spawn(move || {
        for (status, body) in [("200 OK", RECORD), ("409 Conflict", problem)] {
            let (mut stream, _) = listener.accept().unwrap();
            let lines = BufReader::new(&stream).lines().map(Result::unwrap);
            let request: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
            assert_eq!(request[0], "GET /api/v1/public/polls/Poll1/record HTTP/1.1");

            write!(stream, "HTTP/1.1 {status}\r\nContent-Length: {}\r\n\r\n", body.len()).unwrap();
            stream.write_all(body).unwrap();
        }
    });

    let (code, text) = verify(format!("{origin}/v/Poll1#SlipSecret"));
    assert!(code == 0 && !text.contains("SlipSecret"), "{text}");
    assert_answer(format!("{origin}/p/Poll1?from=chat"), 2, "There is no result yet");
    assert_answer(format!("{origin}/e/lakeside"), 2, "download record.zip or evidence.zip");
    server.join().unwrap();
}
