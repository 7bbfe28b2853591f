//! The server that is set up: its files, users and programs. With `--root` it is a folder that stands for the server.

use std::fs::{self, File, Permissions};
use std::io::{self, Write as _};
use std::os::unix::fs::{OpenOptionsExt as _, PermissionsExt as _};
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use zeroize::Zeroizing;

use crate::cli::service::setup::settings_file::SettingsFile;
use crate::cli::terminal::printable;
use crate::cli::{Unusable, files};
use crate::election::language::Language;

pub(super) const PROGRAM: &str = "/usr/bin/yepiao";
pub(super) const HOME: &str = "/var/lib/yepiao";
pub(super) const USER: &str = "yepiao";

/// A user and a group, by number.
#[derive(Clone, Copy)]
pub(super) struct Owner {
    pub(super) user: u32,
    pub(super) group: u32,
}

/// What a program did.
pub(super) struct Outcome {
    pub(super) is_success: bool,
    pub(super) output: String,
    pub(super) errors: String,
}

impl Outcome {
    /// The last line of its errors, which is where programs say why they stop.
    pub(super) fn reason(&self) -> String {
        printable(self.errors.trim().lines().last().unwrap_or_default(), 600)
    }
}

pub(super) struct Machine {
    root: Option<PathBuf>,
    lang: Language,
}

fn run_to_end(command: &mut Command, input: &str) -> Outcome {
    let started = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
    let ended = started.and_then(|mut child| {
        // A program that ends without reading says why by itself.
        let _ = child.stdin.take().map(|mut stdin| stdin.write_all(input.as_bytes()));
        child.wait_with_output()
    });
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    match ended {
        Ok(ended) => Outcome { is_success: ended.status.success(), output: text(&ended.stdout), errors: text(&ended.stderr) },
        Err(error) => Outcome { is_success: false, output: String::new(), errors: error.to_string() },
    }
}

/// After `su`, root's path lacks the folders of system programs.
fn search_path() -> String {
    let system = "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
    std::env::var("PATH").map_or_else(|_| system.to_owned(), |path| format!("{path}:{system}"))
}

/// Runs a program of the system.
pub(super) fn run(program: &str, arguments: &[&str]) -> Outcome {
    run_to_end(Command::new(program).args(arguments).env("PATH", search_path()), "")
}

/// Makes the missing folders of a path, open to all whatever root's umask is.
fn make_parents(path: &Path) -> io::Result<()> {
    let missing: Vec<&Path> = path.ancestors().skip(1).take_while(|folder| !folder.exists()).collect();
    missing.into_iter().rev().try_for_each(|folder| {
        fs::create_dir(folder)?;
        fs::set_permissions(folder, Permissions::from_mode(0o755))
    })
}

/// Owner and mode are set through the open file, so that nobody can put a link in its place meanwhile.
fn set_access(file: &File, mode: u32, owner: Option<Owner>) -> io::Result<()> {
    std::os::unix::fs::fchown(file, owner.map(|owner| owner.user), owner.map(|owner| owner.group))?;
    file.set_permissions(Permissions::from_mode(mode))
}

fn replace_file(path: &Path, content: &[u8], mode: u32, owner: Option<Owner>) -> io::Result<()> {
    make_parents(path)?;
    // The name is always the same, so the next run removes what an interrupted one left.
    let draft = path.with_file_name(".setup-draft");
    let _ = fs::remove_file(&draft);
    let mut file = File::options().write(true).create_new(true).mode(0o600).open(&draft)?;
    let written = file.write_all(content).and_then(|()| set_access(&file, mode, owner)).and_then(|()| file.sync_all());
    written.and_then(|()| fs::rename(&draft, path)).inspect_err(|_| drop(fs::remove_file(&draft)))?;
    path.parent().map_or(Ok(()), |folder| File::open(folder)?.sync_all())
}

impl Machine {
    pub(super) fn new(root: Option<&Path>, lang: Language) -> Result<Self, Unusable> {
        if root.is_none() && !rustix::process::geteuid().is_root() {
            let fault =
                lang.pick("需要管理员权限。请在命令前面加上 sudo 再运行", "this needs root. Run it again with sudo in front");
            return Err(Unusable(fault.into()));
        }
        let root = root.map(std::path::absolute).transpose().map_err(|error| Unusable(format!("--root: {error}")))?;
        Ok(Self { root, lang })
    }

    /// Whether it is the server itself, and no folder that stands for it.
    pub(super) const fn is_real(&self) -> bool {
        self.root.is_none()
    }

    pub(super) fn has_systemd(&self) -> bool {
        self.is_real() && Path::new("/run/systemd/system").is_dir()
    }

    /// Where a file of the server is. A relative path is one in the service's folder.
    pub(super) fn path(&self, path: &str) -> PathBuf {
        let path = Path::new(HOME).join(path);
        self.root.as_ref().map_or_else(|| path.clone(), |root| root.join(path.strip_prefix("/").unwrap_or(&path)))
    }

    /// The text of a file, or `None` if there is no such file.
    pub(super) fn read(&self, path: &str) -> Result<Option<Zeroizing<String>>, Unusable> {
        let path = self.path(path);
        match fs::read_to_string(&path) {
            Ok(text) => Ok(Some(Zeroizing::new(text))),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(files::fault(&path, self.lang.pick("不能读取", "cannot be read"), &error, self.lang)),
        }
    }

    pub(super) fn write_fault(&self, path: &Path, error: &io::Error) -> Unusable {
        files::fault(path, self.lang.pick("不能写入", "cannot be written"), error, self.lang)
    }

    /// Writes a file whole or not at all.
    pub(super) fn write(&self, path: &str, content: &[u8], mode: u32, owner: Option<Owner>) -> Result<(), Unusable> {
        let path = self.path(path);
        replace_file(&path, content, mode, owner).map_err(|error| self.write_fault(&path, &error))
    }

    /// Makes a folder for the service alone. One that is there already is only handed over if it is empty.
    pub(super) fn make_private_folder(&self, path: &str, owner: Option<Owner>) -> Result<(), Unusable> {
        let path = self.path(path);
        if path.is_symlink() || fs::read_dir(&path).is_ok_and(|mut entries| entries.next().is_some()) {
            return Ok(());
        }
        let made = make_parents(&path).and_then(|()| fs::create_dir_all(&path));
        made.and_then(|()| set_access(&File::open(&path)?, 0o700, owner)).map_err(|error| self.write_fault(&path, &error))
    }

    /// A user of the server with their group.
    pub(super) fn find_user(&self, name: &str) -> Option<Owner> {
        let number =
            |option: &str| -> Option<u32> { self.is_real().then(|| run("id", &[option, name]))?.output.trim().parse().ok() };
        Some(Owner { user: number("-u")?, group: number("-g")? })
    }

    /// Runs a command of Yepiao as `yepiaoctl` does. Root must not open the database: the service could not use the files that it
    /// leaves.
    pub(super) fn run_yepiao(&self, settings: &SettingsFile, arguments: &[&str], input: &str) -> Outcome {
        let program = if self.is_real() { PROGRAM.into() } else { std::env::current_exe().unwrap_or_default() };
        let mut command = Command::new(program);
        command.args(arguments).current_dir(self.path(HOME)).env_clear().env("PATH", search_path()).env("HOME", self.path(HOME));
        for (name, value) in settings.variables() {
            match value.strip_prefix("sqlite:") {
                Some(file) => command.env(name, format!("sqlite:{}", self.path(file).display())),
                None if value.starts_with('/') => command.env(name, self.path(value)),
                None => command.env(name, value),
            };
        }
        if let Some(owner) = self.find_user(USER) {
            command.uid(owner.user).gid(owner.group);
        }
        run_to_end(&mut command, input)
    }
}
