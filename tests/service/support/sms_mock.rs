//! Runs `tests/tools/sms-mock`, which validates each request with the SMS providers' own SDKs.

use std::io::{BufRead as _, BufReader, Write as _};
use std::path::Path;
use std::process::{Child, Command, Stdio};

use serde_json::Value;

/// A running mock. It stops when dropped.
pub(crate) struct SmsMock {
    child: Child,
    pub(crate) url: String,
}

/// Adds the keys that the mock accepts to a secrets file.
pub(crate) fn add_keys(secrets: &Path) {
    let mut file = std::fs::OpenOptions::new().append(true).open(secrets).unwrap();
    file.write_all(b"\n[sms]\nkey_id = \"test-key-id\"\nkey_secret = \"test-key-secret\"\n")
        .unwrap();
}

impl SmsMock {
    pub(crate) fn start() -> Self {
        Self::start_with(&[])
    }

    pub(crate) fn start_with(arguments: &[&str]) -> Self {
        let mut command =
            Command::new(std::env::var("PYTHON").unwrap_or_else(|_| "python3".into()));
        command.arg(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/tools/sms-mock")).args(arguments);
        let mut child = command
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .spawn()
            .expect("there is no python3");

        let mut line = String::new();
        BufReader::new(child.stdout.take().unwrap()).read_line(&mut line).unwrap();
        let url = line.trim().strip_prefix("listening on ").expect("the mock did not start");
        Self { child, url: url.to_owned() }
    }

    fn list(&self, path: &str) -> Vec<Value> {
        serde_json::from_slice(
            minreq::get(format!("{}{path}", self.url)).send().unwrap().as_bytes(),
        )
        .unwrap()
    }

    /// Returns the accepted messages, oldest first, and asserts that no request was invalid.
    #[track_caller]
    pub(crate) fn messages(&self) -> Vec<Value> {
        assert_eq!(self.list("/faults"), Vec::<Value>::new());
        self.list("/messages")
    }

    /// The action of each request so far.
    pub(crate) fn actions(&self) -> Vec<Value> {
        self.list("/actions")
    }

    /// Sets the mock's future responses.
    pub(crate) fn script(&self, script: &Value) {
        let reply = minreq::post(format!("{}/script", self.url))
            .with_body(script.to_string())
            .send()
            .unwrap();
        assert_eq!(reply.status_code, 200);
    }
}

impl Drop for SmsMock {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
