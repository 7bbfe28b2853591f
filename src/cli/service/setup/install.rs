//! Writes the configuration files. On a system without the Debian package, also installs the files
//! that the package would provide.

use yepiao_flows::base::secrets::Secrets;
use yepiao_store as store;

use crate::cli::files;
use crate::cli::prelude::*;
use crate::cli::service::secrets;
use crate::cli::service::setup::caddy::{self, HttpsMode};
use crate::cli::service::setup::dialogue::Dialogue;
use crate::cli::service::setup::machine::{self, HOME, Machine, PROGRAM, USER};
use crate::cli::service::setup::settings_file::SettingsFile;
use crate::cli::service::setup::typed::Domain;

const SETTINGS: &str = "/etc/yepiao/yepiao.env";
const DEFAULT_SETTINGS: &str = include_str!("../../../../debian/yepiao.env");
const DEFAULT_SECRETS_FILE: &str = "/var/lib/yepiao/secrets/yepiao.toml";
/// The paths where packages install the service's systemd unit.
const PACKAGED_UNITS: [&str; 2] =
    ["/lib/systemd/system/yepiao.service", "/usr/lib/systemd/system/yepiao.service"];
/// The path, content and mode of the package's other files.
const PACKAGE_FILES: [(&str, &str, u32); 4] = [
    ("/usr/sbin/yepiaoctl", include_str!("../../../../debian/yepiaoctl"), 0o755),
    (
        "/etc/systemd/system/yepiao.service",
        include_str!("../../../../debian/yepiao.service"),
        0o644,
    ),
    (
        "/etc/systemd/system/yepiao-backup.service",
        include_str!("../../../../debian/yepiao-backup.service"),
        0o644,
    ),
    (
        "/etc/systemd/system/yepiao-backup.timer",
        include_str!("../../../../debian/yepiao-backup.timer"),
        0o644,
    ),
];

/// The configuration to write. It starts as the machine's current configuration, and the answers
/// modify it.
pub(super) struct SetupPlan {
    pub(super) machine: Machine,
    pub(super) settings: SettingsFile,
    /// The text of the secrets file.
    pub(super) secrets: Zeroizing<String>,
    pub(super) domain: Domain,
    pub(super) https: HttpsMode,
}

impl SetupPlan {
    pub(super) fn read(machine: Machine, lang: Language) -> Result<Self, CommandError> {
        let text = machine.read(SETTINGS)?;
        let settings =
            SettingsFile::parse(text.as_ref().map_or(DEFAULT_SETTINGS, |text| text.as_str()));

        let path = settings.get_or("YEPIAO_SECRETS_FILE", DEFAULT_SECRETS_FILE);
        let database = store::sqlite_path(settings.get_or("YEPIAO_DATABASE", "sqlite:yepiao.db"));
        let secrets = match machine.read(path)? {
            Some(text) => text,
            None if database.is_some_and(|file| !machine.path(file).exists()) => {
                secrets::generate(false, lang)?
            }
            None => {
                let fault = lang.pick(
                    "密钥文件不在，而新的密钥打不开已有的数据库。请把保存的密钥文件放回这里，再运行一次",
                    "the secrets file is missing, and new keys would not open the existing database. Put your copy back here and run this again",
                );
                return Err(CommandError(format!("{path}: {fault}")));
            }
        };

        Secrets::read(&secrets).map_err(|fault| {
            let what = lang.pick(
                "密钥文件坏了，请换回保存的那一份",
                "the secrets file is damaged; put your copy back",
            );
            CommandError(format!("{path}: {what} ({fault})"))
        })?;
        Ok(Self {
            machine,
            settings,
            secrets,
            domain: Domain::default(),
            https: HttpsMode::Automatic,
        })
    }

    pub(super) fn secrets_file(&self) -> &str {
        self.settings.get_or("YEPIAO_SECRETS_FILE", DEFAULT_SECRETS_FILE)
    }

    /// The host and port for reaching the service from this machine.
    pub(super) fn local_address(&self) -> String {
        let listen = self.settings.get_or("YEPIAO_LISTEN", "127.0.0.1:8080");
        listen.replace("0.0.0.0:", "127.0.0.1:").replace("[::]:", "[::1]:")
    }
}

fn install_program(machine: &Machine, lang: Language) -> Result<(), CommandError> {
    let running_program =
        std::env::current_exe().map_err(|error| CommandError(error.to_string()))?;
    if machine.path(PROGRAM).canonicalize().ok().as_ref() != Some(&running_program) {
        machine.write(PROGRAM, &files::read(&running_program, lang)?, 0o755, None)?;
    }
    PACKAGE_FILES
        .into_iter()
        .try_for_each(|(path, content, mode)| machine.write(path, content.as_bytes(), mode, None))
}

fn add_user(lang: Language) -> Result<(), CommandError> {
    let options = [
        "--system",
        "--user-group",
        "--home-dir",
        HOME,
        "--no-create-home",
        "--shell",
        "/sbin/nologin",
        USER,
    ];
    let useradd_outcome = machine::run("useradd", &options);
    let fault = lang.pick("不能建立用户 yepiao", "cannot create the yepiao user");
    if useradd_outcome.is_success {
        Ok(())
    } else {
        Err(CommandError(format!("{fault}: {}", useradd_outcome.last_error_line())))
    }
}

/// Writes all files. The settings file is written after the files and folders that it refers to, so
/// the service can still start after an interruption. Returns whether Caddy must be restarted.
pub(super) fn write_files(dialogue: &Dialogue<'_>, plan: &SetupPlan) -> Result<bool, CommandError> {
    let machine = &plan.machine;
    if machine.is_real() && machine.find_user(USER).is_none() {
        add_user(dialogue.lang)?;
    }

    let owner = machine.find_user(USER);
    let backups = plan.settings.get("YEPIAO_BACKUP_DIR");
    for folder in [HOME, "/var/lib/yepiao/secrets", "/var/lib/yepiao/scratch", backups] {
        machine.create_private_folder(folder, owner)?;
    }

    if !PACKAGED_UNITS.into_iter().any(|unit| machine.path(unit).exists()) {
        install_program(machine, dialogue.lang)?;
    }

    // The service writes checkpoints to the backup folder. The `-` prefix lets it start even if
    // that folder is missing.
    let permission =
        format!("# Written by `yepiao setup`.\n[Service]\nReadWritePaths=-{backups}\n");
    for unit in ["yepiao", "yepiao-backup"] {
        let path = format!("/etc/systemd/system/{unit}.service.d/backup-folder.conf");
        machine.write(&path, permission.as_bytes(), 0o644, None)?;
    }

    // Always rewrite the file, to fix its owner: a copy that root has restored belongs to root.
    machine.write(plan.secrets_file(), plan.secrets.as_bytes(), 0o600, owner)?;
    machine.write(SETTINGS, plan.settings.to_text().as_bytes(), 0o600, None)?;
    dialogue
        .say([&format!("\n设置已保存：{SETTINGS}"), &format!("\nSettings saved to {SETTINGS}")])?;

    caddy::configure(dialogue, plan)
}
