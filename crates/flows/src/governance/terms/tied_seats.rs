//! Frees the seats that are reserved for a re-vote if none of the tied candidates stands again.

use yepiao_store::governance::term;
use yepiao_store::ids::{CommunityId, PollId};

use crate::accounts::committee::{load_law_and_today, lock_current};
use crate::governance::terms::elections::find_tied_seats;
use crate::governance::terms::{Announcement, post_announcement};
use crate::voting::polls::Poll;
use crate::voting::ties;
use crate::{Context, Refusal, Result};

const TITLE: &str = "关于再次表决取消、席位空缺的公告";

/// Turns the tied seats into ordinary vacancies. The owners are told, because the chair alone can
/// record that a candidate has dropped out.
pub(crate) fn release_abandoned_seats(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<()> {
    let Some(mut stored_term) = lock_current(ctx, community)? else { return Ok(()) };
    let Some(tied) = stored_term.term.tied_seats.take() else { return Ok(()) };
    if !ties::is_tie_abandoned(ctx, &PollId::new(tied.poll))? {
        return Ok(());
    }
    stored_term.save(ctx)?;

    let text = format!(
        "据工作人员登记，得票相同的候选人都已退出或不能参选，再次表决已经取消。\
         剩余的 {} 个席位按空缺处理。登记有误的，请向街道或社区反映。",
        tied.count
    );
    let (law, _) = load_law_and_today(ctx, community)?;
    let announcement = Announcement {
        title_and_text: (TITLE.to_owned(), text),
        days: law.members_notice_days.value,
        corrects: None,
    };
    post_announcement(ctx, community, None, announcement).map(drop)
}

/// Takes the release back, so that the winner of a new re-vote has a seat.
pub(crate) fn reserve_tied_seats(ctx: &mut Context<'_>, tied_poll: &Poll) -> Result<()> {
    let stored_term = lock_current(ctx, &tied_poll.row.community_id)?;
    let Some(mut stored_term) = stored_term else { return Ok(()) };
    if stored_term.term.tied_seats.is_some() || !term::is_applied(ctx.conn, &tied_poll.row.id)? {
        return Ok(());
    }

    let Some(tied) = find_tied_seats(ctx, tied_poll)? else { return Ok(()) };
    if stored_term.term.count_vacancies() < usize::from(tied.count) {
        return Err(Refusal::NoVacancy.into());
    }

    stored_term.term.tied_seats = Some(tied);
    stored_term.save(ctx)
}
