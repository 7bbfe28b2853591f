//! Announces password resets that no colleague has confirmed.
//!
//! Three days after the notice is posted, those accounts count as separate people again, except in
//! rulings. That gives a teller whose account was taken over time to speak up.

use yepiao_assembly::notice::draft::GAP;
use yepiao_assembly::notice::{self, Kind, Part};
use yepiao_store::accounts::event::{self, Event, EventKind};

use crate::accounts::history::{self, History};
use crate::voting::convening::notice_records::meaning::AnnouncedReset;
use crate::voting::convening::notice_records::{Notice, page, posting_summary};
use crate::voting::convening::prelude::*;
use crate::voting::results::staffing::{self, StaffQuestionKind};

const DISPLAY: TimeDelta = TimeDelta::days(3);

/// Lists the resets that have been neither confirmed nor announced.
pub(super) fn list_unannounced(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<AnnouncedReset>> {
    let mut resets = Vec::new();
    for question in staffing::list_questions(ctx, poll)? {
        if question.kind == StaffQuestionKind::Reset
            && question.announced_from.is_none()
            && let Some(reset) = question.subject
        {
            let account = question.about.account().to_owned();
            resets.push(AnnouncedReset { account, name: question.about.name().to_owned(), reset });
        }
    }
    Ok(resets)
}

/// Finds the meeting notice, which names the staff, or else the newest frozen notice.
pub(super) fn find_notice_to_correct(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Digest>> {
    let notices = page(ctx, poll, "", i64::MAX)?;
    notices
        .iter()
        .filter(|notice| notice.row.frozen_at.is_some())
        .max_by_key(|notice| (notice.text.kind == Kind::Meeting, notice.row.frozen_at))
        .map_or(Ok(None), Notice::digest)
}

/// Adds the announcement unless the text has it. This runs again when the notice is frozen, because
/// staff can reword any draft.
pub(super) fn add_to_notice(resets: &[AnnouncedReset], text: &mut notice::Notice) {
    if resets.is_empty() {
        return;
    }

    // A name must not look like a placeholder, or the notice could never be frozen.
    let names: Vec<&str> = resets.iter().map(|reset| reset.name.as_str()).collect();
    let names = names.join("、").replace('【', "（").replace('】', "）");
    let sentence = format!(
        "工作人员{names}的账号密码由他人重设过，没有其他工作人员当面确认。\
         本公告张贴满三天后，账号恢复正常使用。如果不是本人在用，请立即向街道或居委会反映。"
    );

    for part in text.parts.iter_mut().filter(|part| part.part == Part::Matter) {
        if !part.text.contains(&sentence) {
            part.text = format!("{}\n{sentence}", part.text.replace(GAP, ""));
        }
    }
}

/// Starts the three days once the notice is on display in all of its places.
pub(super) fn record_if_posted(ctx: &mut Context<'_>, poll: &Poll, notice: &Notice) -> Result<()> {
    if notice.meaning.resets.is_empty() {
        return Ok(());
    }
    let summary = posting_summary(ctx, notice, Timestamp::MAX)?;
    let Some(posted_at) = summary.and_then(|summary| summary.since) else { return Ok(()) };

    for AnnouncedReset { account, reset, .. } in &notice.meaning.resets {
        let links = poll.meeting().list_links(&History::load(ctx, account)?);
        if links.iter().any(|link| link.id == *reset && link.disclosed_from.is_none()) {
            let event = Event {
                // A late photo must not change how earlier acts are judged.
                at: ctx.now.max(Timestamp::from_millis(posted_at) + DISPLAY),
                community_id: Some(poll.row.community_id.clone()),
                subject: Some(reset.clone()),
                ..history::new_event(ctx, EventKind::ResetAnnounced, account)
            };
            event::add(ctx.conn, &event)?;
        }
    }
    Ok(())
}
