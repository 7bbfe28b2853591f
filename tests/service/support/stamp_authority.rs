//! A time-stamp authority on loopback: `openssl ts -reply` behind HTTP. `openssl` also checks its
//! stamps.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Command, Output};
use std::sync::{Arc, Mutex};

use tempfile::TempDir;

const SET_UP: &str = "set -e; key='-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes'
openssl req -x509 $key -days 2 -subj /CN=root -keyout root.key -out ROOT.pem
openssl req $key -subj /CN=authority -keyout tsa.key -out tsa.csr
echo extendedKeyUsage=critical,timeStamping > usage
openssl x509 -req -days 2 -in tsa.csr -CA ROOT.pem -CAkey root.key -CAcreateserial -extfile usage -out tsa.crt
echo 01 > serial
for digest in sha256 sha512; do
  printf '%s\\n' [$digest] serial=serial signer_cert=tsa.crt signer_key=tsa.key signer_digest=sha256 default_policy=1.2.3.4 \\
    digests=$digest clock_precision_digits=3
done > tsa.cnf";

/// How the authority answers.
#[derive(Clone, Copy, Default)]
pub(crate) enum Behavior {
    #[default]
    Grants,
    /// Responds with HTTP 503.
    IsDown,
    /// Sends a reply whose status is `rejection`.
    Rejects,
    /// Returns a timestamp for the wrong digest.
    StampsAnotherDigest,
    /// Responds with HTTP 401 unless the request has the example credentials from RFC 7617.
    WantsPassword,
    /// Returns an HTML page.
    SendsHtml,
}

#[derive(Default)]
struct State {
    behavior: Behavior,
    /// The digest of each request, hexadecimal.
    asked: Vec<String>,
}

pub(crate) struct StampAuthority {
    pub(crate) url: String,
    folder: Arc<TempDir>,
    state: Arc<Mutex<State>>,
}

fn run(folder: &Path, script: &str) -> Output {
    Command::new("sh").args(["-c", script]).current_dir(folder).output().unwrap()
}

impl StampAuthority {
    pub(crate) fn new() -> Self {
        let folder = Arc::new(tempfile::tempdir().unwrap());
        let state = Arc::<Mutex<State>>::default();
        let made = run(folder.path(), SET_UP);
        assert!(made.status.success(), "{made:?}");

        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}/tsa?key=customer-key", listener.local_addr().unwrap());
        let weak_folder = Arc::downgrade(&folder);
        let shared_state = state.clone();
        std::thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let Some(folder) = weak_folder.upgrade() else { return };
                answer(stream, folder.path(), &shared_state);
            }
        });
        Self { url, folder, state }
    }

    pub(crate) fn set_behavior(&self, behavior: Behavior) {
        self.state.lock().unwrap().behavior = behavior;
    }

    pub(crate) fn asked(&self) -> Vec<String> {
        self.state.lock().unwrap().asked.clone()
    }

    /// Saves a file beside the root certificate, and returns its path.
    pub(crate) fn keep(&self, name: &str, bytes: &[u8]) -> String {
        let path = self.folder.path().join(name);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(&path, bytes).unwrap();
        path.to_str().unwrap().to_owned()
    }

    /// Whether an `openssl ts -verify` command succeeds in that folder.
    pub(crate) fn verifies(&self, command: &str) -> bool {
        assert!(command.starts_with("openssl ts -verify "), "{command}");
        run(self.folder.path(), command).status.success()
    }
}

fn answer(mut stream: TcpStream, folder: &Path, state: &Mutex<State>) {
    let mut reader = BufReader::new(stream.try_clone().unwrap());
    let lines = reader.by_ref().lines().map_while(Result::ok);
    let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
    let has_password = head.iter().filter_map(|line| line.split_once(": ")).any(|(name, value)| {
        name.eq_ignore_ascii_case("authorization") && value == "Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ=="
    });
    let head: Vec<String> = head.iter().map(|line| line.to_ascii_lowercase()).collect();
    assert!(
        head.iter().any(|line| line == "content-type: application/timestamp-query"),
        "{head:?}"
    );

    let mut query = vec![
        0;
        head.iter()
            .find_map(|line| line.strip_prefix("content-length: "))
            .unwrap()
            .parse()
            .unwrap()
    ];
    reader.read_exact(&mut query).unwrap();

    let mut state = state.lock().unwrap();
    state.asked.push(hex::encode(&query[24..56]));
    if matches!(state.behavior, Behavior::StampsAnotherDigest) {
        query[24] ^= 1;
    }

    std::fs::write(folder.join("query.tsq"), query).unwrap();
    let reply = |section: &str| {
        run(
            folder,
            &format!("openssl ts -reply -config tsa.cnf -section {section} -queryfile query.tsq"),
        )
        .stdout
    };
    let (status, body) = match state.behavior {
        Behavior::WantsPassword if !has_password => (401, Vec::new()),
        Behavior::Grants | Behavior::WantsPassword | Behavior::StampsAnotherDigest => {
            (200, reply("sha256"))
        }
        Behavior::Rejects => (200, reply("sha512")),
        Behavior::IsDown => (503, Vec::new()),
        Behavior::SendsHtml => (200, b"<html>Please sign in</html>".to_vec()),
    };

    let head = format!(
        "HTTP/1.1 {status} X\r\nContent-Length: {}\r\nConnection: close\r\n\r\n",
        body.len()
    );
    // The service may have been stopped meanwhile.
    let _ = stream.write_all(&[head.into_bytes(), body].concat());
}
