//! Finds the backup that is worth restoring, and prepares a new data folder from it.
//!
//! A backup is not offered if the data in use, or another backup, is ahead of it. The user
//! therefore cannot pick an old one by mistake, or use the menu to undo a count.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use yepiao_platform::desktop::Drive;
use yepiao_server::{Service, describe_time};
use yepiao_store::upkeep::contents::{self, Contents};
use yepiao_store::voting::{log, poll, restoration};

use super::data_folder::DataFolder;
use super::dialogue::OnEnter;
use super::history::History;
use super::home::Draft;
use super::recovery::{self, LockedSecrets};
use super::{Desktop, backup, drives, launch, secrets};
use crate::cli::prelude::*;
use crate::cli::service::Explain as _;
use crate::cli::service::backup::read_system_clock;
use crate::cli::service::restore::{Request, restore};

/// A backup that has been restored into a draft and checked, so its stick is no longer needed.
struct Candidate {
    draft: Draft,
    place: String,
    history: History,
    /// How many log entries the backup lacks, according to the saved checkpoints.
    missing_count: i64,
    /// Empty if the draft has its secrets. Otherwise, the user must unlock one of these.
    locked: Vec<LockedSecrets>,
}

impl Candidate {
    fn describe(&self, lang: Language) -> String {
        let [zh, en] = summarise(&self.history.contents);
        let place = &self.place;
        let mut text =
            lang.select([format!("恢复{zh}（{place}）"), format!("Restore {en} ({place})")]);

        if let count @ 1.. = self.missing_count {
            text.push_str(&lang.select([
                format!("【注意】它少了后来的 {count} 条表决记录，选举档案里可能会永远写明。请先找找有没有更新的备份。"),
                format!(
                    ". WARNING: it lacks later log entries ({count}), and the record may say so \
                     permanently. Look for a newer backup first."
                ),
            ]));
        }
        text
    }
}

pub(super) fn summarise(contents: &Contents) -> Text<String> {
    let Contents { communities, unit_count, poll_count, last_change_at, .. } = contents;
    let [zh_names, en_names] = ["、", ", "].map(|comma| printable(&communities.join(comma), 100));
    let [zh_time, en_time] = last_change_at.map_or_default(describe_time);

    [
        format!("{zh_names}：{unit_count} 套房，{poll_count} 次表决，数据截至{zh_time}"),
        format!("{en_names} as of {en_time}, units: {unit_count}, polls: {poll_count}"),
    ]
}

/// Says what the computer holds, so that the user can tell whether an interrupted restore finished.
pub(super) fn show_current_data(desktop: &Desktop) -> Result<(), CommandError> {
    let Desktop { home, dialogue, lang, .. } = desktop;
    let mut connection = home.current()?.connect(*lang)?;

    let contents = contents::read(&mut connection).explain(*lang)?;
    if !contents.communities.is_empty() {
        let [zh, en] = summarise(&contents);
        dialogue.say([format!("这台电脑上现在有{zh}。"), format!("This computer has {en}.")]);
    }

    if let Some((_, restored_at)) = restoration::list_times(&mut connection).explain(*lang)?.pop() {
        let [zh, en] = describe_time(restored_at);
        dialogue.say([
            format!("{zh} 的那次恢复已经办好了。"),
            format!("The restore of {en} is complete."),
        ]);
    }
    Ok(())
}

/// Asks which backup to restore. Nothing changes until the caller adopts the returned draft.
pub(super) fn choose(
    desktop: &Desktop,
    service: Option<&Service>,
) -> Result<Option<Draft>, CommandError> {
    let Desktop { home, dialogue, lang, .. } = desktop;
    dialogue.say(["正在查找、检查备份，请稍等……", "Finding and checking backups…"]);

    // Backing up shows whether the data is intact, and lets the user return to it later.
    let data = home.current()?;
    let is_intact = backup::back_up_locally(&data, *lang).is_ok();
    let is_in_use = is_intact && service.is_some() && !data.communities(*lang)?.is_empty();

    let mut candidates = find_candidates(desktop)?;
    let current = is_in_use.then(|| History::read(&data, *lang)).transpose()?;
    if let Some(current) = &current {
        show_current_data(desktop)?;
        candidates.retain(|candidate| !current.supersedes(&candidate.history));
    }

    if candidates.is_empty() && is_in_use {
        dialogue.say([
            "不用恢复：这台电脑上的数据完好，也没有找到比它更新的备份。更新的在别的 U 盘上的话，请插上再试。\n\
             恢复不能用来撤销办过的事。填错了请在网页里更正，票数错了请重新计票。",
            "Nothing needs restoring: your data is intact, and no newer backup was found. If \
             another stick has one, plug it in and try again.\nA restore cannot be used to undo \
             work. Correct mistakes in the staff console, or hold a recount.",
        ]);
        return Ok(None);
    }
    if candidates.is_empty() {
        let message = lang.pick(
            "没有找到能用的备份。请插好备份用的 U 盘，再选一次 3。“业票备份”文件夹要在 U 盘的最外面一层，不能改名。",
            "No usable backup was found. Plug in your backup stick and try again. The folder \
             “业票备份” must be at its top level.",
        );
        return Err(CommandError::new(message));
    }

    explain_consequences(desktop, is_in_use)?;
    if let Some((current, best)) = current.as_ref().zip(candidates.first())
        && current.progress() >= best.history.progress()
    {
        dialogue.say([
            "下面的备份里，办过的事都不比现在的数据多，一般不用恢复。",
            "None of these backups holds more work than your current data.",
        ]);
    } else if candidates.len() > 1 {
        dialogue.say([
            "有几份不一样的备份，要请您输入数字来选。第 1 份里办过的事最多，一般就选它，哪怕它的日期早一些。",
            "These backups differ. The first holds the most work, so it is usually the right one, \
             even if it is older.",
        ]);
    }

    let is_obvious =
        !is_in_use && matches!(candidates.as_slice(), [only] if only.missing_count == 0);
    let on_enter = if is_obvious { OnEnter::ChooseFirst } else { OnEnter::GoBack };
    let chosen = dialogue.choose(candidates, |candidate| candidate.describe(*lang), on_enter);

    if let Some((current, chosen)) = current.as_ref().zip(chosen.as_ref())
        && chosen.history.progress() < current.progress()
    {
        dialogue.say([
            "【注意】这份备份里办过的事比现在的少，多半是选错了。只按回车，就留着现在的数据。",
            "WARNING: that backup holds less work than your current data. Press Enter to cancel.",
        ]);
        let action = ["不用现在的数据了，换成少的那份", "Replace my data anyway"];
        if !dialogue.confirm(action, OnEnter::GoBack) {
            return Ok(None);
        }
    }

    let Some(Candidate { draft, locked, .. }) = chosen else { return Ok(None) };
    let is_open = locked.is_empty() || recovery::unlock(desktop, &draft.data, &locked)?;

    Ok(is_open.then_some(draft))
}

/// Warns someone who has started afresh, or gone back to an old laptop, instead of restoring.
pub(super) fn warn_of_better_backup(desktop: &Desktop, drive: &Drive) -> Result<(), CommandError> {
    let data = desktop.home.current()?;
    let current = History::read(&data, desktop.lang)?;
    let place = drives::describe(drive, desktop.lang);

    let better = drives::data_folders_on(drive)
        .iter()
        .filter(|source| source.0.file_name() != data.0.file_name())
        .filter_map(|source| prepare_newest(desktop, source, &place))
        .filter(|other| !current.supersedes(&other.history))
        .find(|other| other.history.progress() > current.progress());

    if let Some(better) = better {
        let choice = better.describe(desktop.lang);
        desktop.dialogue.say([
            format!("【注意】U 盘里还有一份备份，办过的事比这台电脑上的多。是您以前办的，就不用从头再来：先别拔 U 盘，请选 3：\n{choice}"),
            format!(
                "WARNING: another backup on this stick holds more work than this computer. If it \
                 is yours, leave the stick in and choose 3:\n{choice}"
            ),
        ]);
    }
    Ok(())
}

fn explain_consequences(desktop: &Desktop, is_in_use: bool) -> Result<(), CommandError> {
    // A restored database trusts the clock, and would close its polls if the date were too late.
    let now = read_system_clock(desktop.lang)?;
    let [zh_now, en_now] = describe_time(now);

    desktop.dialogue.say([
        format!(
            "备份以后办的事要重办；公开页会写明恢复过。还有别的备份 U 盘的话，请选 0，都插上再来。\n\
             这台电脑现在是{zh_now}。不对的话，请选 0，先改电脑的时间。"
        ),
        format!(
            "You will have to redo any work since the backup, and the public pages will report \
             the restore. If you have other backup sticks, cancel and plug them in too.\nThis \
             computer's time is {en_now}. If that is wrong, cancel and correct it first."
        ),
    ]);

    if is_in_use {
        desktop.dialogue.say([
            "【注意】这台电脑上已经有小区了。恢复以后只能看到备份里的内容，两边不会合并；现在的数据会另外留着。",
            "WARNING: this computer already has a community. Its data will be set aside, not \
             merged with the backup.",
        ]);
    }
    Ok(())
}

/// Returns the backups that no other backup supersedes, starting with the one with the most work.
fn find_candidates(desktop: &Desktop) -> Result<Vec<Candidate>, CommandError> {
    let mut sources: Vec<(DataFolder, String)> = Vec::new();
    for data in desktop.home.data_folders()?.into_iter().rev() {
        let place = desktop.lang.pick("这台电脑的自动备份", "automatic backup on this computer");
        sources.push((data, place.into()));
    }
    for drive in desktop.drives.list() {
        for data in drives::data_folders_on(&drive).into_iter().rev() {
            sources.push((data, drives::describe(&drive, desktop.lang)));
        }
    }

    let mut candidates: Vec<Candidate> = Vec::new();
    for (source, place) in sources {
        if let Some(new) = prepare_newest(desktop, &source, &place)
            && !new.history.contents.communities.is_empty()
            && !candidates.iter().any(|known| known.history.supersedes(&new.history))
        {
            candidates.retain(|known| !new.history.supersedes(&known.history));
            candidates.push(new);
        }
    }

    candidates.sort_by_key(|candidate| Reverse(candidate.history.progress()));
    Ok(candidates)
}

/// Prepares the newest usable backup in a folder, and reports the newer ones that it had to skip.
fn prepare_newest(desktop: &Desktop, source: &DataFolder, place: &str) -> Option<Candidate> {
    for backup in source.backups().list_backups().ok()?.iter().rev() {
        match prepare(desktop, source, &backup.path, place) {
            Ok(candidate) => return Some(candidate),
            Err(CommandError(cause)) => {
                let [zh_time, en_time] = describe_time(backup.made_at);
                desktop.dialogue.say([
                    format!("【注意】{zh_time} 的备份用不了，已经跳过。原因：{cause}"),
                    format!("WARNING: skipped the backup of {en_time}. {cause}"),
                ]);
            }
        }
    }

    None
}

fn prepare(
    desktop: &Desktop,
    source: &DataFolder,
    file: &Path,
    place: &str,
) -> Result<Candidate, CommandError> {
    let draft = create_draft(desktop, file)?;
    let locked = secrets::copy_for_restore(desktop, source, &draft.data)?;
    desktop.home.check(backup::copy_checkpoints(&source.backups(), &draft.data.backups()))?;

    let history = History::read(&draft.data, desktop.lang)?;
    let missing_count = count_missing_entries(desktop, &draft.data)?;

    Ok(Candidate { draft, place: place.to_owned(), history, missing_count, locked })
}

/// Restores a database into a draft without secrets, because only the data can tell which it needs.
pub(super) fn create_draft(desktop: &Desktop, file: &Path) -> Result<Draft, CommandError> {
    let draft = desktop.home.create_draft("")?;
    let url = draft.data.database_url();

    restore(&Request { url: &url, file, may_replace: false, backup_folder: None }, desktop.lang)?;
    Ok(draft)
}

/// This is only for a warning. The signatures are verified before a loss is published.
fn count_missing_entries(desktop: &Desktop, data: &DataFolder) -> Result<i64, CommandError> {
    let mut saved_polls = BTreeSet::new();
    for folder in desktop.all_data_folders()? {
        saved_polls.extend(folder.backups().list_saved_polls().unwrap_or_default());
    }

    let lang = desktop.lang;
    let mut connection = data.connect(lang)?;
    let mut count: i64 = 0;
    for id in &saved_polls {
        if poll::by_id(&mut connection, id).explain(lang)?.is_none() {
            continue;
        }

        // A poll that opened after the backup has no log in it.
        let kept = log::by_poll(&mut connection, id).explain(lang)?.map_or(0, |log| log.size);
        let notes = launch::find_checkpoints(desktop, id)?;
        // The second line of a checkpoint is the size of its log.
        let sizes = notes.iter().filter_map(|note| note.text().lines().nth(1)?.parse::<i64>().ok());
        let signed = sizes.fold(kept, i64::max);

        count = count.saturating_add(signed.saturating_sub(kept));
    }

    Ok(count)
}
