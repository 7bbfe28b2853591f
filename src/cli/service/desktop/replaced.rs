//! Erases the data that restores have replaced. No retention period reaches it, because the service
//! never opens it again.

use std::fs;

use yepiao_server::{REPLACED_DATA_DAYS, Service};
use yepiao_store::upkeep::contents;

use super::data_folder::DataFolder;
use super::dialogue::OnEnter;
use super::history::History;
use super::{Desktop, backup, restore};
use crate::cli::CommandError;

/// Leaves out the empty folder that a new laptop has before its first restore.
pub(super) fn list(desktop: &Desktop) -> Result<Vec<DataFolder>, CommandError> {
    let is_empty = |data: &DataFolder| {
        let contents = data.connect(desktop.lang).map(|mut conn| contents::read(&mut conn));

        matches!(contents, Ok(Ok(contents)) if contents.is_unused())
            && data.backups().list_backups().is_ok_and(|backups| backups.is_empty())
    };

    let mut folders = desktop.home.data_folders()?;
    folders.pop();
    folders.retain(|data| !is_empty(data));
    Ok(folders)
}

pub(super) fn announce(desktop: &Desktop) -> Result<(), CommandError> {
    if !list(desktop)?.is_empty() {
        desktop.dialogue.say([
            format!("换下来的旧数据先留 {REPLACED_DATA_DAYS} 天，到时候这个窗口会请您删掉。"),
            format!(
                "The replaced data is kept for {REPLACED_DATA_DAYS} days. This window will then \
                 ask you to erase it."
            ),
        ]);
    }
    Ok(())
}

pub(super) fn remind(desktop: &Desktop, service: &Service) {
    if service.has_expired_replaced_data() {
        desktop.dialogue.say([
            "【请处理】恢复时换下来的旧数据还在，里面有业主的个人信息。请选 9 删掉。",
            "TO DO: data that a restore has replaced is still on this computer, with the owners' \
             personal data. Choose 9 to erase it.",
        ]);
    }
}

pub(super) fn erase(desktop: &Desktop, service: &Service) -> Result<(), CommandError> {
    let Desktop { home, dialogue, lang, .. } = desktop;
    if !service.has_expired_replaced_data() {
        dialogue.say(["现在没有要删的旧数据。", "There is nothing to erase now."]);
        return announce(desktop);
    }

    // This fails if the data in use is damaged, in which case the old data may be needed.
    let data = home.current()?;
    backup::back_up_locally(&data, *lang)?;
    let current = History::read(&data, *lang)?;

    for old in list(desktop)? {
        let on_enter = explain_erasure(desktop, &old, &current);
        let action = [
            "删掉这份旧数据和它的自动备份、密钥，删了就找不回来",
            "Permanently erase it, with its automatic backups and secrets",
        ];

        if dialogue.confirm(action, on_enter) {
            home.check(fs::remove_dir_all(&old.0))?;
            dialogue.say([
                "【删好了】现在用的数据和 U 盘都没有动。",
                "It has been erased. Your current data and your sticks are unchanged.",
            ]);
        }
    }
    Ok(())
}

/// Says what would be lost. Enter alone erases only if that is nothing.
fn explain_erasure(desktop: &Desktop, old: &DataFolder, current: &History) -> OnEnter {
    let dialogue = desktop.dialogue;

    // The copy is migrated, because the program may have been upgraded since the restore.
    let history = restore::create_draft(desktop, &old.database())
        .and_then(|draft| History::read(&draft.data, desktop.lang));
    let Ok(history) = history else {
        dialogue.say([
            "【注意】有一份旧数据已经损坏，没法核对，里面可能有现在的数据里没有的记录。\
             备份以后办的事都重办过了，也没有争议，就输入 1 删掉。",
            "WARNING: this replaced data is damaged, and may hold entries that your current data \
             lacks. Choose 1 if you have redone all work since the backup and nobody disputes it.",
        ]);
        return OnEnter::GoBack;
    };

    let [zh, en] = restore::summarise(&history.contents);
    dialogue.say([format!("旧数据：{zh}。"), format!("Replaced data: {en}.")]);

    let count = history.count_entries_missing_from(current);
    if count == 0 {
        dialogue
            .say(["里面的记录，现在的数据里都有。", "Your current data has all of its entries."]);
        return OnEnter::ChooseFirst;
    }

    dialogue.say([
        format!(
            "【注意】它有 {count} 条记录是现在的数据里没有的，会一起删掉。\
             这些事都重办过了或者不要了，也没有争议，就输入 1 删掉。"
        ),
        format!(
            "WARNING: it holds entries that your current data lacks ({count}). Choose 1 if you \
             have redone that work or no longer need it, and nobody disputes it."
        ),
    ]);
    OnEnter::GoBack
}
