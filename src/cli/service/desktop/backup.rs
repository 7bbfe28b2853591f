//! Backs up automatically on this computer, and to a USB stick on request.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Read};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use ring::digest::{SHA256, digest};
use yepiao_platform::desktop::Drive;
use yepiao_platform::files::{TEMP_PREFIX, folder_of, shared_temp_file_in, sync_folder};
use yepiao_server::BackupFolder;
use yepiao_store::{TimeDelta, Timestamp};

use super::data_folder::DataFolder;
use super::dialogue::OnEnter;
use super::drives::{self, STICK_FOLDER};
use super::home::Home;
use super::launch::Started;
use super::recovery::{self, StickKey};
use super::secrets::{self, SecretsText};
use super::{Desktop, restore};
use crate::cli::prelude::*;
use crate::cli::service::backup::hash_file;
use crate::cli::service::rotate;

const KEEP_COUNT: usize = 5;
const AUTOMATIC_INTERVAL: Duration = Duration::from_secs(3600);

/// Explains the folder to whoever finds it. The byte order mark is for old versions of Notepad.
const STICK_NOTE: &str = "\u{feff}这是业票的备份，里面有加了密的业主个人信息。请把 U 盘锁好，不要改动这个文件夹。\r\n\
    恢复：插上 U 盘，双击电脑上的 yepiao.exe，在黑色窗口里选“从备份恢复”。\r\n\
    新电脑上要输入备份时的登录密码，或者抄在纸上的恢复码。恢复码不要和 U 盘放在一起。\r\n\
    备份里没有这个程序。新电脑上没有的话，请向当初给您业票的人再要一份。\r\n\r\n\
    This Yepiao backup contains encrypted personal data. Lock it away.\r\n\
    To restore it, plug in the stick, start yepiao.exe and choose \"Restore a backup\".\r\n\
    The backup does not include that program. On a new computer, you also need the password\r\n\
    from the time of the backup, or the recovery code. Keep that code apart from the stick.\r\n";

/// Makes a verified backup in the data folder, and returns its path.
pub(super) fn back_up_locally(data: &DataFolder, lang: Language) -> Result<PathBuf, CommandError> {
    // The menu and the timer could otherwise choose the same file name.
    static ONE_AT_A_TIME: Mutex<()> = Mutex::new(());
    let _guard = ONE_AT_A_TIME.lock().unwrap_or_else(PoisonError::into_inner);

    // The user may have deleted the folder to free up space. The backup reports any other problem.
    drop(fs::create_dir(data.backups().path()));
    Ok(rotate::back_up(&data.database_url(), &data.backups(), KEEP_COUNT, lang)?.path)
}

pub(super) fn start_timer(home: Home, lang: Language) {
    std::thread::spawn(move || {
        loop {
            std::thread::sleep(AUTOMATIC_INTERVAL);

            let result = home.current().and_then(|data| back_up_locally(&data, lang));
            if let Err(CommandError(cause)) = result {
                tracing::error!(%cause, "the automatic backup failed");
            }
        }
    });
}

pub(super) fn run(desktop: &Desktop, started: &Started) -> Result<(), CommandError> {
    let Desktop { home, dialogue, lang, .. } = desktop;
    let data = home.current()?;
    if data.communities(*lang)?.is_empty() {
        dialogue.say([
            "这台电脑上还没有小区，不用备份。要把 U 盘里的数据拿过来，请选 3。",
            "There is nothing to back up yet. To get your data from a stick, choose 3.",
        ]);
        return Ok(());
    }

    let Some(drive) = choose_drive(desktop)? else { return Ok(()) };
    let secrets_text = secrets::prepare_backup(desktop, &data, &started.secrets_text)?;
    let Some(key) = recovery::prepare_key(desktop, &data)? else {
        let message = lang.pick(
            "这次没有备份。准备好以后，请再选 2。",
            "No backup was made. Choose 2 again when you are ready.",
        );
        return Err(CommandError::new(message));
    };

    dialogue.say(["正在备份，请不要拔 U 盘……", "Backing up. Leave the stick plugged in…"]);
    let now = started.running.service().now();
    let backup = back_up_locally(&data, *lang)?;
    prepare_drive(desktop, &data, &drive, &key, &secrets_text)
        .and_then(|folder| copy_backup(&data, &backup, &folder, now))
        .map_err(|error| explain_failure(&error, *lang))?;

    home.check(data.backups().save_copy_time(now))?;

    let place = drives::describe(&drive, *lang);
    let holder = &key.holder;
    dialogue.say([
        format!(
            "【备份好了】存在 {place} 的“{STICK_FOLDER}”文件夹里，已经核对过。\n\
             换电脑恢复时，要输入{holder}现在的登录密码，或者恢复码。恢复码找不到了，请选 8。\n\
             用完请弹出 U 盘，像公章一样锁好，不要和电脑放在一个包里。"
        ),
        format!(
            "The backup is complete and verified. It is in “{STICK_FOLDER}” on {place}.\n\
             Another computer will ask for the current password of {holder}, or for the recovery \
             code. If you have lost that code, choose 8.\n\
             Eject the stick and lock it away, apart from this computer."
        ),
    ]);

    // Drafts that cannot be read must not make a good backup look failed.
    let count_addresses = started.running.service().list_count_addresses().unwrap_or_default();
    if !count_addresses.is_empty() {
        dialogue.say([
            "计票还没有结束。已经录入的选票只存在这台电脑的浏览器里，不在备份里。两位计票人都确认合计以前，换了电脑要重新录入。",
            "A count is unfinished. Its ballots are only in this computer's browser, not in the \
             backup. Until both tellers have confirmed the totals, changing computers means \
             entering them again.",
        ]);
    }

    restore::warn_of_better_backup(desktop, &drive)
}

fn choose_drive(desktop: &Desktop) -> Result<Option<Drive>, CommandError> {
    let Desktop { dialogue, lang, .. } = desktop;
    let no_stick = [
        "没有找到 U 盘。请插好 U 盘，等几秒钟，再选一次“备份到 U 盘”。",
        "No USB stick was found. Plug one in, wait a few seconds and try again.",
    ];

    let drives = desktop.drives.list();
    let on_enter = match drives.first() {
        None => return Err(CommandError::new(lang.select(no_stick))),
        Some(drive) if drive.is_removable => OnEnter::ChooseFirst,
        Some(_) => {
            dialogue.say(no_stick);
            OnEnter::GoBack
        }
    };

    dialogue.say([
        "电脑丢了、坏了，就靠这个 U 盘恢复。请专用一个 U 盘，不要借人，不要带去打印店。\n\n备份到哪里？",
        "You will need this stick if the computer is lost, so use it for nothing else.\n\nWhere \
         should the backup go?",
    ]);
    let drive = dialogue.choose(drives, |drive| drives::describe(drive, *lang), on_enter);

    // Windows does not tell a USB hard disk from a partition of the laptop's own disk.
    Ok(drive.filter(|drive| drive.is_removable || confirm_external_disk(desktop)))
}

fn confirm_external_disk(desktop: &Desktop) -> bool {
    desktop.dialogue.say([
        "这个盘可能就在电脑里面。那样的话，电脑丢了，备份也一起丢。",
        "This disk may be inside the computer. If so, the backup would be lost with it.",
    ]);

    let action = ["它是能拔下来的移动硬盘，继续", "It is an external disk, so continue"];
    desktop.dialogue.confirm(action, OnEnter::GoBack)
}

/// Writes the secrets before the database, so that every backup on the drive has them, and returns
/// the folder for the backup. Nothing needs links, permissions or file names that FAT32 lacks.
fn prepare_drive(
    desktop: &Desktop,
    data: &DataFolder,
    drive: &Drive,
    key: &StickKey,
    secrets_text: &SecretsText,
) -> io::Result<BackupFolder> {
    // Do not recreate the mount point of a stick that has been pulled out.
    fs::metadata(&drive.root)?;

    let stick_folder = drive.root.join(STICK_FOLDER);
    let mirror = data.mirror_in(&stick_folder);
    let folder = mirror.backups();
    fs::create_dir_all(folder.path())?;
    remove_unfinished_files(folder.path());

    fs::write(stick_folder.join("说明 README.txt"), STICK_NOTE)?;
    recovery::write_to_stick(desktop, key, secrets_text, &mirror)?;
    Ok(folder)
}

fn copy_backup(
    data: &DataFolder,
    backup: &Path,
    folder: &BackupFolder,
    now: Timestamp,
) -> io::Result<()> {
    copy_checkpoints(&data.backups(), folder)?;

    // The new backup must sort last, even if the clock has been set back.
    let earlier = folder.list_backups()?;
    let made_at = earlier.last().map_or(now, |last| now.max(last.made_at + TimeDelta::seconds(1)));
    copy_verified(File::open(backup)?, &hash_file(backup)?, &folder.backup_path(made_at, true))?;

    for old in earlier.iter().rev().skip(KEEP_COUNT.saturating_sub(1)) {
        drop(fs::remove_file(&old.path));
    }
    Ok(())
}

fn remove_unfinished_files(folder: &Path) {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        if entry.file_name().to_string_lossy().starts_with(TEMP_PREFIX) {
            drop(fs::remove_file(entry.path()));
        }
    }
}

pub(super) fn copy_checkpoints(from: &BackupFolder, to: &BackupFolder) -> io::Result<()> {
    if !from.checkpoint_folder().try_exists()? {
        return Ok(());
    }

    fs::create_dir_all(to.checkpoint_folder())?;
    for poll in from.list_saved_polls()? {
        // The service may replace the original at any moment, so it is read only once.
        fs::write(to.checkpoint_path(&poll), fs::read(from.checkpoint_path(&poll))?)?;
    }
    Ok(())
}

pub(super) fn write_verified(bytes: &[u8], to: &Path) -> io::Result<()> {
    copy_verified(bytes, &hex::encode(digest(&SHA256, bytes)), to)
}

/// Gives the copy its name only after syncing it and reading it back. An identical file is left
/// alone, because replacing a file is not atomic on FAT32.
fn copy_verified(mut from: impl Read, digest: &str, to: &Path) -> io::Result<()> {
    if hash_file(to).is_ok_and(|existing| existing == digest) {
        return Ok(());
    }

    // A private file on an NTFS stick could not be read on the next computer.
    let mut copy = shared_temp_file_in(folder_of(to))?;
    io::copy(&mut from, copy.as_file_mut())?;
    copy.as_file().sync_all()?;
    if hash_file(copy.path())? != digest {
        return Err(ErrorKind::InvalidData.into());
    }

    copy.persist(to)?.sync_all()?;
    // Some file systems cannot sync a folder.
    drop(sync_folder(folder_of(to)));
    Ok(())
}

fn explain_failure(error: &io::Error, lang: Language) -> CommandError {
    let advice = match error.kind() {
        ErrorKind::StorageFull => lang.pick(
            "U 盘满了。请删掉里面别的文件，或者换一个 U 盘，再备份一次。",
            "The stick is full. Delete other files from it, or use another one.",
        ),
        ErrorKind::FileTooLarge => lang.pick(
            "这个 U 盘存不了这么大的文件。请换一个 exFAT 或 NTFS 格式的。",
            "The stick cannot hold a file this large. Use one formatted as exFAT or NTFS.",
        ),
        _ => lang.pick(
            "U 盘写不进去，可能是拔掉了、锁住了或者坏了。请重新插好或者换一个，再备份一次。",
            "The stick may be unplugged, locked or faulty. Plug it in again, or use another one.",
        ),
    };
    let outcome = lang.pick(
        "这次没有备份成。电脑上的数据不受影响，以前的备份也没有删。",
        "No backup was made. Your data is unaffected, and no earlier backup was deleted.",
    );

    tracing::error!(%error, "the backup could not be copied to the stick");
    CommandError(format!("{advice}\n{outcome}"))
}
