//! A laptop with USB sticks, and the window in which Yepiao runs on it.

use std::fs;
use std::io::{BufReader, PipeReader, Read as _, Write as _};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use diesel::connection::SimpleConnection as _;
use tempfile::{TempDir, tempdir};
use yepiao_crypto::age;

use crate::prelude::*;
use crate::support::server::binary;
use crate::support::sqlite::connect_sqlite;

pub(super) const LOGIN: &str = "wangli";
pub(super) const RESTORED: &str = "The backup has been restored";
pub(super) const NOTHING_TO_RESTORE: &str = "Nothing needs restoring";

/// The output ends with one of these whenever the program waits for the user.
const PROMPTS: [&str; 3] = [")> ", "Press Enter to close this window.\n", "practice data.\n"];

/// Lists the entries of a folder whose names start with `prefix`, in order.
pub(super) fn list(folder: &Path, prefix: &str) -> Vec<PathBuf> {
    let mut paths: Vec<PathBuf> = fs::read_dir(folder)
        .unwrap()
        .map(Result::unwrap)
        .filter(|entry| entry.file_name().to_string_lossy().starts_with(prefix))
        .map(|entry| entry.path())
        .collect();

    paths.sort();
    paths
}

/// The newest data folder on a stick.
pub(super) fn data_on(stick: &Path) -> PathBuf {
    list(&stick.join("业票备份"), "data-").pop().unwrap()
}

/// Decrypts every secrets file in that folder.
pub(super) fn read_secrets_on(stick: &Path, code: &str) -> Vec<String> {
    let decrypt = |path: &PathBuf| {
        let (text, _) = age::decrypt(&fs::read(path).unwrap(), &code.replace('-', "")).unwrap();
        String::from_utf8(text.to_vec()).unwrap()
    };

    list(&data_on(stick), "secrets").iter().map(decrypt).collect()
}

pub(super) fn secret(link: &str) -> &str {
    link.split_once('#').unwrap().1
}

pub(super) struct Laptop(TempDir);

impl Laptop {
    pub(super) fn new() -> Self {
        let laptop = Self(tempdir().unwrap());
        fs::create_dir(laptop.drives()).unwrap();
        laptop
    }

    pub(super) fn home(&self) -> PathBuf {
        self.0.path().join("王 阿姨")
    }

    pub(super) fn drives(&self) -> PathBuf {
        self.0.path().join("drives")
    }

    /// The data folder that is in use.
    pub(super) fn data(&self) -> PathBuf {
        list(&self.home(), "data-").pop().unwrap()
    }

    pub(super) fn execute(&self, sql: &str) {
        connect_sqlite(self.data().join("yepiao.db").to_str().unwrap()).batch_execute(sql).unwrap();
    }

    pub(super) fn plug_in(&self, name: &str) -> PathBuf {
        let stick = self.drives().join(name);
        fs::create_dir(&stick).unwrap();
        stick
    }

    pub(super) fn take_stick(&self, name: &str, from: &Self) {
        fs::rename(from.drives().join(name), self.drives().join(name)).unwrap();
    }

    pub(super) fn start(&self) -> Window {
        self.start_on(0)
    }

    pub(super) fn start_on(&self, port: u16) -> Window {
        let mut command = Command::new(binary());
        command.args(["desktop", "--no-browser", "--port", &port.to_string()]);
        command.arg("--folder").arg(self.home()).arg("--drives").arg(self.drives());

        Window::open(command)
    }

    /// Starts Yepiao, and creates the first account and a community.
    pub(super) fn set_up(&self, community: &str) -> Window {
        let window = self.start();
        window.create_account();
        window.create_community(community);
        window
    }
}

/// Dropping it kills the program, as closing a console window does.
pub(super) struct Window {
    child: Child,
    output: BufReader<PipeReader>,
    /// The output since the last input, without line breaks.
    pub(super) screen: String,
    /// The link that was shown last.
    pub(super) link: String,
}

impl Window {
    pub(super) fn open(mut command: Command) -> Self {
        let (reader, writer) = std::io::pipe().unwrap();
        command.env("YEPIAO_LANG", "en");
        command.stdin(Stdio::piped()).stdout(writer.try_clone().unwrap()).stderr(writer);
        let child = command.spawn().unwrap();
        // The command would keep the pipe open after the program has ended.
        drop(command);

        let output = BufReader::new(reader);
        let mut window = Self { child, output, screen: String::new(), link: String::new() };
        window.read_screen();
        window
    }

    fn read_screen(&mut self) {
        let mut bytes = Vec::new();
        while !PROMPTS.iter().any(|prompt| bytes.ends_with(prompt.as_bytes())) {
            match self.output.by_ref().bytes().next() {
                Some(byte) => bytes.push(byte.unwrap()),
                None => panic!("the window closed: {}", String::from_utf8_lossy(&bytes)),
            }
        }

        let text = String::from_utf8(bytes).unwrap();
        let words: Vec<&str> = text.split_whitespace().collect();
        if let Some(link) = words.iter().rfind(|word| word.starts_with("http://localhost:")) {
            self.link = (*link).to_owned();
        }
        self.screen = words.join(" ");
    }

    /// Types a line, and waits for the next question.
    pub(super) fn enter(&mut self, line: &str) -> &mut Self {
        writeln!(self.child.stdin.as_mut().unwrap(), "{line}").unwrap();
        self.read_screen();
        self
    }

    #[track_caller]
    pub(super) fn shows(&mut self, text: &str) -> &mut Self {
        assert!(self.screen.contains(text), "no {text:?} in: {}", self.screen);
        self
    }

    /// Backs up to the first stick, and answers the questions of a first backup.
    #[track_caller]
    pub(super) fn back_up(&mut self) -> &mut Self {
        self.enter("2").shows("Where should the backup go?").finish_backup()
    }

    #[track_caller]
    pub(super) fn finish_backup(&mut self) -> &mut Self {
        self.choose_stick().shows("The backup is complete")
    }

    pub(super) fn choose_stick(&mut self) -> &mut Self {
        if self.enter("").screen.contains("Type the password") {
            let code = self.enter(PASSWORD).recovery_code();
            self.enter(&code);
        }
        self
    }

    /// Reads the code from the screen.
    #[track_caller]
    pub(super) fn recovery_code(&self) -> String {
        let is_code = |word: &&str| word.len() == 24 && word.split('-').count() == 5;

        self.screen.split(' ').find(is_code).expect(&self.screen).to_owned()
    }

    /// Opens the chosen backup with the usual password.
    #[track_caller]
    pub(super) fn unlock(&mut self) -> &mut Self {
        self.shows("This backup is encrypted").enter("").enter(PASSWORD)
    }

    /// Resets the first account's password through the menu.
    pub(super) fn reset_password(&mut self, password: &str) {
        self.enter("4").shows(LOGIN).enter("");
        self.post(
            "invitations/reset",
            &json!({ "secret": secret(&self.link), "password": password }),
        );
        assert_eq!(self.post("sessions", &json!({ "login": LOGIN, "password": password })), 201);
    }

    /// Ends the input, and returns the exit code.
    pub(super) fn finish(mut self) -> Option<i32> {
        drop(self.child.stdin.take());
        self.child.wait().unwrap().code()
    }

    pub(super) fn port(&self) -> u16 {
        let address = self.link.strip_prefix("http://localhost:").expect(&self.screen);
        address.split('/').next().unwrap().parse().unwrap()
    }

    fn url(&self, path: &str) -> String {
        format!("http://127.0.0.1:{}/api/v1/{path}", self.port())
    }

    fn build_post(&self, path: &str, body: &Value) -> minreq::Request {
        minreq::post(self.url(path))
            .with_header("Content-Type", "application/json")
            .with_body(body.to_string())
    }

    /// Sends an anonymous request, and returns its status.
    pub(super) fn post(&self, path: &str, body: &Value) -> u16 {
        self.build_post(path, body).send().unwrap().status_code
    }

    fn send_signed_in(&self, request: minreq::Request) -> Value {
        let credentials = json!({ "login": LOGIN, "password": PASSWORD });
        let session = send(self.build_post("sessions", &credentials));
        let token = session["access_token"].as_str().unwrap();

        send(request.with_header("Authorization", format!("Bearer {token}")))
    }

    pub(super) fn get(&self, path: &str) -> Value {
        self.send_signed_in(minreq::get(self.url(path)))
    }

    pub(super) fn post_signed_in(&self, path: &str, body: &Value) -> Value {
        self.send_signed_in(self.build_post(path, body))
    }

    pub(super) fn get_public(&self, path: &str) -> Value {
        send(minreq::get(self.url(&format!("public/{path}"))))
    }

    pub(super) fn accept_invitation(&self, link: &str, login: &str) -> u16 {
        let body =
            json!({ "secret": secret(link), "login": login, "name": "王立", "password": PASSWORD });
        self.post("invitations/accept", &body)
    }

    pub(super) fn create_account(&self) {
        assert_eq!(self.accept_invitation(&self.link, LOGIN), 201);
    }

    pub(super) fn create_community(&self, name: &str) {
        let body =
            json!({ "name": name, "address": "长春市朝阳区湖光路", "rules": "jilin-changchun" });
        self.post_signed_in("communities", &body);
    }

    pub(super) fn has_community(&self, name: &str) -> bool {
        self.get("communities").to_string().contains(name)
    }
}

impl Drop for Window {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

fn send(request: minreq::Request) -> Value {
    let response = request.send().unwrap();
    assert!(response.status_code < 300, "{:?}", response.as_str());

    serde_json::from_slice(response.as_bytes()).unwrap()
}
