//! Access to the server being set up: its files, users and programs. With `--root`, a folder
//! simulates the server's file system.

use std::fs::{self, File, Permissions};
use std::io::{self, Write as _};
use std::os::unix::fs::{OpenOptionsExt as _, PermissionsExt as _};
use std::os::unix::process::CommandExt as _;
use std::process::{Command, Stdio};

use crate::cli::files::{cannot_read, cannot_write};
use crate::cli::prelude::*;
use crate::cli::service::setup::settings_file::SettingsFile;

pub(super) const PROGRAM: &str = "/usr/bin/yepiao";
pub(super) const HOME: &str = "/var/lib/yepiao";
pub(super) const USER: &str = "yepiao";

/// The numeric user id and group id that own a file.
#[derive(Clone, Copy)]
pub(super) struct FileOwner {
    pub(super) user: u32,
    pub(super) group: u32,
}

/// The exit status and output of a finished program.
pub(super) struct ProgramOutput {
    pub(super) is_success: bool,
    pub(super) output: String,
    pub(super) errors: String,
}

impl ProgramOutput {
    /// The last line of standard error, where programs usually say why they failed.
    pub(super) fn last_error_line(&self) -> String {
        printable(self.errors.trim().lines().last().unwrap_or_default(), 600)
    }
}

pub(super) struct Machine {
    root: Option<PathBuf>,
    lang: Language,
}

fn run_and_capture(command: &mut Command, input: &str) -> ProgramOutput {
    let spawn_result =
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
    let process_output = spawn_result.and_then(|mut child| {
        // Ignore write errors: a program that exits without reading its input reports its own
        // error.
        let _ = child.stdin.take().map(|mut stdin| stdin.write_all(input.as_bytes()));
        child.wait_with_output()
    });

    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    match process_output {
        Ok(process_output) => ProgramOutput {
            is_success: process_output.status.success(),
            output: text(&process_output.stdout),
            errors: text(&process_output.stderr),
        },
        Err(error) => {
            ProgramOutput { is_success: false, output: String::new(), errors: error.to_string() }
        }
    }
}

/// Returns `PATH` with the system folders appended. After `su`, root's `PATH` may lack them.
fn search_path() -> String {
    let system = "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
    std::env::var("PATH").map_or_else(|_| system.to_owned(), |path| format!("{path}:{system}"))
}

/// Runs a system program and waits for it to exit.
pub(super) fn run(program: &str, arguments: &[&str]) -> ProgramOutput {
    run_and_capture(Command::new(program).args(arguments).env("PATH", search_path()), "")
}

/// Creates the missing parent folders of a path with mode 0755, regardless of root's umask.
fn create_parent_folders(path: &Path) -> io::Result<()> {
    let missing_folders: Vec<&Path> =
        path.ancestors().skip(1).take_while(|folder| !folder.exists()).collect();
    missing_folders.into_iter().rev().try_for_each(|folder| {
        fs::create_dir(folder)?;
        fs::set_permissions(folder, Permissions::from_mode(0o755))
    })
}

/// Sets owner and mode through the open file handle, so that nobody can replace the path with a
/// symlink in between.
fn set_owner_and_mode(file: &File, mode: u32, owner: Option<FileOwner>) -> io::Result<()> {
    std::os::unix::fs::fchown(file, owner.map(|owner| owner.user), owner.map(|owner| owner.group))?;
    file.set_permissions(Permissions::from_mode(mode))
}

fn replace_file(
    path: &Path,
    content: &[u8],
    mode: u32,
    owner: Option<FileOwner>,
) -> io::Result<()> {
    create_parent_folders(path)?;

    // The temporary file has a fixed name, so the next run removes a file left by an interrupted
    // run.
    let temp_path = path.with_file_name(".setup-draft");
    let _ = fs::remove_file(&temp_path);
    let mut file = File::options().write(true).create_new(true).mode(0o600).open(&temp_path)?;
    let write_result = file
        .write_all(content)
        .and_then(|()| set_owner_and_mode(&file, mode, owner))
        .and_then(|()| file.sync_all());

    write_result
        .and_then(|()| fs::rename(&temp_path, path))
        .inspect_err(|_| drop(fs::remove_file(&temp_path)))?;
    path.parent().map_or(Ok(()), |folder| File::open(folder)?.sync_all())
}

impl Machine {
    pub(super) fn new(root: Option<&Path>, lang: Language) -> Result<Self, CommandError> {
        if root.is_none() && !rustix::process::geteuid().is_root() {
            let fault = lang.pick(
                "需要管理员权限。请在命令前面加上 sudo 再运行",
                "this command requires root. Run it again with sudo",
            );
            return Err(CommandError::new(fault));
        }

        let root = root.map(std::path::absolute).transpose();
        let root = root.map_err(|error| CommandError(format!("--root: {error}")))?;
        Ok(Self { root, lang })
    }

    /// Whether this is the real server, rather than a `--root` folder.
    pub(super) const fn is_real(&self) -> bool {
        self.root.is_none()
    }

    pub(super) fn has_systemd(&self) -> bool {
        self.is_real() && Path::new("/run/systemd/system").is_dir()
    }

    /// Resolves a server path, under `--root` if that is set. A relative path is relative to the
    /// service's home folder.
    pub(super) fn path(&self, path: &str) -> PathBuf {
        let path = Path::new(HOME).join(path);
        self.root
            .as_ref()
            .map_or_else(|| path.clone(), |root| root.join(path.strip_prefix("/").unwrap_or(&path)))
    }

    /// The text of a file, or `None` if there is no such file.
    pub(super) fn read(&self, path: &str) -> Result<Option<Zeroizing<String>>, CommandError> {
        let path = self.path(path);
        match fs::read_to_string(&path) {
            Ok(text) => Ok(Some(Zeroizing::new(text))),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(cannot_read(&path, &error, self.lang)),
        }
    }

    pub(super) fn describe_write_error(&self, path: &Path, error: &io::Error) -> CommandError {
        cannot_write(path, error, self.lang)
    }

    /// Writes a file atomically.
    pub(super) fn write(
        &self,
        path: &str,
        content: &[u8],
        mode: u32,
        owner: Option<FileOwner>,
    ) -> Result<(), CommandError> {
        let path = self.path(path);
        replace_file(&path, content, mode, owner)
            .map_err(|error| self.describe_write_error(&path, &error))
    }

    /// Creates a folder that only the service's user can access. An existing folder gets the new
    /// owner and mode only if it is empty.
    pub(super) fn create_private_folder(
        &self,
        path: &str,
        owner: Option<FileOwner>,
    ) -> Result<(), CommandError> {
        let path = self.path(path);
        if path.is_symlink()
            || fs::read_dir(&path).is_ok_and(|mut entries| entries.next().is_some())
        {
            return Ok(());
        }

        let create_result = create_parent_folders(&path).and_then(|()| fs::create_dir_all(&path));
        create_result
            .and_then(|()| set_owner_and_mode(&File::open(&path)?, 0o700, owner))
            .map_err(|error| self.describe_write_error(&path, &error))
    }

    /// Looks up a system user's user id and group id.
    pub(super) fn find_user(&self, name: &str) -> Option<FileOwner> {
        let number = |option: &str| -> Option<u32> {
            self.is_real().then(|| run("id", &[option, name]))?.output.trim().parse().ok()
        };
        Some(FileOwner { user: number("-u")?, group: number("-g")? })
    }

    /// Runs a Yepiao command as the service's user, like `yepiaoctl`. If root opened the database,
    /// it would create files that the service cannot use.
    pub(super) fn run_yepiao(
        &self,
        settings: &SettingsFile,
        arguments: &[&str],
        input: &str,
    ) -> ProgramOutput {
        let program = if self.is_real() {
            PROGRAM.into()
        } else {
            std::env::current_exe().unwrap_or_default()
        };
        let mut command = Command::new(program);
        command
            .args(arguments)
            .current_dir(self.path(HOME))
            .env_clear()
            .env("PATH", search_path())
            .env("HOME", self.path(HOME));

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

        run_and_capture(&mut command, input)
    }
}
