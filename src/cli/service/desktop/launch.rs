//! Starts the service on the loopback interface.

use std::fs;
use std::net::{Ipv4Addr, TcpListener};

use yepiao_api::ROUTES;
use yepiao_election::log::note::Note;
use yepiao_flows::voting::convening::log::RestoreVerdict;
use yepiao_flows::voting::convening::log::continuity::Replication;
use yepiao_server::{Keys, Rates, Running, Service, Settings, Sms, StartFault, Time};
use yepiao_store::ids::PollId;
use yepiao_store::voting::poll;
use yepiao_store::{self as store, MigrationError};

use super::data_folder::DataFolder;
use super::secrets::SecretsText;
use super::{Desktop, backup, replaced, secrets};
use crate::cli::service::Explain as _;
use crate::cli::terminal::printable;
use crate::cli::{CommandError, files, version};
use crate::pages::PAGES;

/// The service's address, up to the port.
const ORIGIN: &str = "http://localhost:";
/// Windows reserves ports in blocks of 100, so the next port is often unavailable too.
const FALLBACK_PORT_STEP: usize = 101;
const FIXED_PORT_COUNT: usize = 10;

/// Fails if a newer version has used the data. That must not be mistaken for damage, because
/// restoring a backup would then lose work.
pub(super) fn check_version(desktop: &Desktop) -> Result<(), CommandError> {
    if let Ok(mut connection) = desktop.home.current()?.connect(desktop.lang)
        && let Err(MigrationError::Newer(_)) = store::pending_names(&mut connection)
    {
        let message = desktop.lang.pick(
            "您打开的是旧版的业票。数据都在，请改为双击新版的 yepiao.exe，旧的可以删掉。",
            "This is an older version of Yepiao. Your data is safe. Start the newer one instead.",
        );
        return Err(CommandError::new(message));
    }

    Ok(())
}

/// The running service, with the secrets that it read.
pub(super) struct Started {
    pub(super) running: Running,
    pub(super) secrets_text: SecretsText,
}

pub(super) fn start(desktop: &Desktop) -> Result<Started, CommandError> {
    let lang = desktop.lang;
    let data = desktop.home.current()?;
    drop(data.connect(lang)?);
    secrets::recover(desktop, None)?;
    let secrets_text = files::read_text(&data.secrets(), lang)?;

    // This comes first, so that there is a backup from before an upgrade's migrations.
    if let Err(CommandError(cause)) = backup::back_up_locally(&data, lang) {
        desktop.dialogue.say([
            format!("【注意】自动备份没有做成。数据损坏的话，请选 3 恢复。原因：{cause}"),
            format!(
                "WARNING: the automatic backup failed. If the data is damaged, choose 3. {cause}"
            ),
        ]);
    }

    let (mut listener, mut port) = bind(fixed_ports(desktop).chain([0])).explain(lang)?;
    let mut service = open_service(desktop, &data, &secrets_text, port)?;

    // A count that began while the usual port was taken stays on the port where it began.
    let count_ports = list_count_ports(&service);
    if let Some(&old_port) = count_ports.iter().find(|other| **other != port) {
        let is_fixed = fixed_ports(desktop).any(|fixed| fixed == old_port);

        // Moving would hide a count that is on this port.
        if count_ports.contains(&port) {
            mention_other_count(desktop, old_port);
        } else if !is_fixed {
            warn_of_new_address(desktop, old_port, port);
            advise_port_option(desktop, old_port);
        } else if let Ok(bound) = bind([old_port].into_iter()) {
            drop(service);
            (listener, port) = bound;
            service = open_service(desktop, &data, &secrets_text, port)?;
        } else {
            warn_of_new_address(desktop, old_port, port);
            advise_restart(desktop);
        }
    }

    // A full disk must not keep the service from starting.
    if let Err(error) = secrets::save_spare(desktop, &data) {
        tracing::error!(%error, "the spare copy of the secrets could not be written");
    }

    service.save_public_url().explain(lang)?;
    resume_polls(desktop, &data, &service)?;

    let running = service.start_on(listener, ROUTES).explain(lang)?;
    Ok(Started { running, secrets_text })
}

fn open_service(
    desktop: &Desktop,
    data: &DataFolder,
    secrets_text: &SecretsText,
    port: u16,
) -> Result<Service, CommandError> {
    let settings = Settings {
        database: data.database_url(),
        connections: 10,
        public_url: format!("{ORIGIN}{port}"),
        keys: Keys::Text(secrets_text.clone()),
        time: Time::Machine,
        sms: Sms::default(),
        identity_url: None,
        holidays: None,
        proxies: 0,
        rates: Rates::default(),
        workers: 2,
        // Ctrl-C must end the menu too. Every acknowledged change is already on disk.
        signals: false,
    };

    let service = Service::open(settings, Replication::Unknown, PAGES).explain(desktop.lang)?;
    let replaced_folders = replaced::list(desktop)?.into_iter().map(|old| old.0).collect();
    Ok(service
        .with_version(version::label())
        .with_backup_folder(Some(data.backups()))
        .for_desktop(replaced_folders))
}

/// The same ports are always tried in the same order, because the browser keeps unfinished counts
/// and saved passwords per port.
fn fixed_ports(desktop: &Desktop) -> impl Iterator<Item = u16> {
    (desktop.port..=u16::MAX).step_by(FALLBACK_PORT_STEP).take(FIXED_PORT_COUNT)
}

/// Listens on the first of `ports` that is free, and returns its number.
fn bind(ports: impl Iterator<Item = u16>) -> Result<(TcpListener, u16), StartFault> {
    let addresses: Vec<_> = ports.map(|port| (Ipv4Addr::LOCALHOST, port).into()).collect();
    let listener = TcpListener::bind(addresses.as_slice()).map_err(StartFault::Listen)?;
    let address = listener.local_addr().map_err(StartFault::Listen)?;

    Ok((listener, address.port()))
}

/// Lists the ports at which unfinished counts were typed.
fn list_count_ports(service: &Service) -> Vec<u16> {
    // Drafts that cannot be read must not keep the service from starting.
    let addresses = service.list_count_addresses().unwrap_or_default();

    addresses.iter().filter_map(|address| address.strip_prefix(ORIGIN)?.parse().ok()).collect()
}

/// Explains why an unfinished count looks empty.
fn warn_of_new_address(desktop: &Desktop, old_port: u16, port: u16) {
    desktop.dialogue.say([
        format!(
            "【注意】业票的网址变了，末尾的数字从 {old_port} 变成了 {port}。\
             在这台电脑上录入的选票没有丢，但只有在原来的网址才看得到；换了电脑的，要重新录入。"
        ),
        format!(
            "WARNING: the address has changed from port {old_port} to port {port}. Ballots that \
             you entered on this computer are not lost, but they appear only at the old address. \
             If you have changed computers, enter them again."
        ),
    ]);
}

fn mention_other_count(desktop: &Desktop, other_port: u16) {
    desktop.dialogue.say([
        format!("另有一些选票是在别的网址录入的。在这里录入的不会丢；要看那些，请关掉这个窗口，再这样打开：yepiao desktop --port {other_port}"),
        format!(
            "Some ballots were entered at another address. Those entered here are kept. To see \
             the others, close this window and run: yepiao desktop --port {other_port}"
        ),
    ]);
}

fn advise_restart(desktop: &Desktop) {
    desktop.dialogue.say([
        "原来的网址现在用不了。要找回录入的选票，请重启电脑，先打开业票，再打开别的程序。",
        "The old port is unavailable. To get your entries back, restart the computer, and open \
         Yepiao before any other program.",
    ]);
}

fn advise_port_option(desktop: &Desktop, old_port: u16) {
    desktop.dialogue.say([
        format!("要找回录入的选票，请关掉这个窗口，请帮您装业票的人这样打开：yepiao desktop --port {old_port}"),
        format!("To get them back, close this window and run: yepiao desktop --port {old_port}"),
    ]);
}

/// Resumes the polls that a restore has paused, and publishes any loss that a saved checkpoint
/// proves. It runs on every start, in case the window was closed just after a restore.
fn resume_polls(
    desktop: &Desktop,
    data: &DataFolder,
    service: &Service,
) -> Result<(), CommandError> {
    let lang = desktop.lang;

    for id in service.list_waiting_polls().explain(lang)? {
        service.record_proven_losses(&find_checkpoints(desktop, &id)?).explain(lang)?;

        // The user agreed to the loss when she confirmed the restore.
        let verdict = service.resume_without_checkpoint(&id, true).explain(lang)?;
        if let Some(RestoreVerdict::Lost { entry_count, .. }) = verdict {
            let poll = poll::by_id(&mut data.connect(lang)?, &id).explain(lang)?;
            let title = printable(&poll.map_or(id.into(), |poll| poll.title), 60);
            desktop.dialogue.say([
                format!(
                    "【注意】“{title}”少了备份以后的 {entry_count} 条记录，选举档案里会写明。请对着纸质材料补登；\
                     投票已经截止、补不了的，请和街道、社区商量要不要重新表决。"
                ),
                format!(
                    "WARNING: “{title}” has lost log entries ({entry_count}), and its record will \
                     say so. Enter them again from the paperwork. If it is too late for that, ask \
                     your supervisor whether to repeat the poll."
                ),
            ]);
        }
    }

    // This ends the restore, now that no poll is waiting.
    service.list_unconfirmed_logs().explain(lang).map(drop)
}

/// Collects a poll's readable checkpoints from this computer and from every stick.
pub(super) fn find_checkpoints(
    desktop: &Desktop,
    poll: &PollId,
) -> Result<Vec<Note>, CommandError> {
    let folders = desktop.all_data_folders()?;
    let files =
        folders.iter().filter_map(|data| fs::read(data.backups().checkpoint_path(poll)).ok());

    Ok(files.filter_map(|bytes| Note::parse(&bytes).ok()).collect())
}
