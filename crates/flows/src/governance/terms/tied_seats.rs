//! Frees the seats that are reserved for a re-vote if none of the tied candidates stands again.

use yepiao_assembly::seats::{Fact, Tie};
use yepiao_store::governance::term;

use crate::accounts::committee::{
    PollPurpose, StoredTerm, list_running_polls, load_law_and_today, lock_current,
};
use crate::governance::terms::elections::{count_tied_seats, find_final_time};
use crate::governance::terms::events::record_facts;
use crate::governance::terms::{Announcement, post_announcement};
use crate::voting::convening::prelude::*;
use crate::voting::results::ties;

/// Turns the tied seats into ordinary vacancies. The owners are told, because the chair alone can
/// record that a candidate has dropped out.
pub(crate) fn release_abandoned_seats(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<()> {
    let Some(mut stored_term) = lock_running_term(ctx, community)? else { return Ok(()) };
    for (poll, seats) in stored_term.term.seating().clone().open_ties() {
        if ties::is_tie_abandoned(ctx, &PollId::new(poll))? {
            let text = format!(
                "据登记，得票相同的候选人都已退出或不能参选，再次表决已经取消。\
                 剩余的 {seats} 个席位按空缺处理。登记有误的，请向街道或社区反映。"
            );
            let notice = announce(ctx, community, "关于再次表决取消、席位空缺的公告", text, None)?;
            let fact = Fact::TieEnded { poll: poll.to_owned(), notice: Some(notice.into()) };
            record_facts(ctx, &mut stored_term, vec![fact])?;
        }
    }
    Ok(())
}

/// Makes sure that the winner of a new re-vote has a seat, by taking back a release if necessary.
pub(crate) fn reserve_tied_seats(ctx: &mut Context<'_>, tied_poll: &Poll) -> Result<()> {
    let community = &tied_poll.row.community_id;
    let Some(mut stored_term) = lock_running_term(ctx, community)? else { return Ok(()) };
    let poll = tied_poll.row.id.to_string();
    let (untouched_seats, notice) = match stored_term.term.seating().find_tie(&poll) {
        None => return refuse_tie_of_earlier_term(ctx, tied_poll, &stored_term),
        Some(Tie::Open(_)) => return Ok(()),
        Some(Tie::Ended { untouched_seats, notice }) => (*untouched_seats, notice.clone()),
    };

    let seats = count_tied_seats(ctx, tied_poll)?;
    if untouched_seats < seats {
        return Err(Refusal::TiedSeatsTaken.into());
    }

    let running_polls = list_running_polls(ctx, &stored_term)?;
    if running_polls.iter().any(|poll| poll.purpose == PollPurpose::ByElection) {
        return Err(Refusal::TermPollRuns.into());
    }

    let text = format!("剩余的 {seats} 个席位不再按空缺处理，仍由业主对得票相同的候选人再次表决。");
    announce(ctx, community, "关于恢复再次表决的公告", text, notice.map(BoardEntryId::new))?;
    record_facts(ctx, &mut stored_term, vec![Fact::Tied { poll, seats }])
}

fn refuse_tie_of_earlier_term(
    ctx: &mut Context<'_>,
    poll: &Poll,
    stored_term: &StoredTerm,
) -> Result<()> {
    let Some(election) = &stored_term.term.poll else { return Ok(()) };
    if !term::is_applied(ctx.conn, &poll.row.id)? {
        return Ok(());
    }

    let election = polls::load_as_system(ctx, &PollId::new(election))?;
    if find_final_time(ctx, poll)? < find_final_time(ctx, &election)? {
        return Err(Refusal::NoTie.into());
    }
    Ok(())
}

fn lock_running_term(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Option<StoredTerm>> {
    let Some(stored_term) = lock_current(ctx, community)? else { return Ok(None) };
    let (_, today) = load_law_and_today(ctx, community)?;

    Ok((!stored_term.term.has_ended(today)).then_some(stored_term))
}

fn announce(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    title: &str,
    text: String,
    corrects: Option<BoardEntryId>,
) -> Result<BoardEntryId> {
    let announcement =
        Announcement { title_and_text: (title.to_owned(), text), days: None, corrects };

    post_announcement(ctx, community, None, announcement)
}
