//! Restarts a cancelled poll by copying its texts, questions, rules, convener, contact and
//! nominations to a new poll.
//!
//! The new poll is a draft and goes through the usual steps. Roll, candidates and notice are
//! published for their full periods, because everybody must be told again who may vote, who the
//! candidates are and when the voting is. The roll belongs to the community, so its newest version
//! is used.

use yepiao_assembly::meaning::PollMeaning;
use yepiao_election::package::AgendaItem;
use yepiao_store::voting::poll;
use yepiao_store::voting::poll_origin::Purpose;

use crate::accounts::audit::Action as Entry;
use crate::voting::balloting::team;
use crate::voting::convening::nominations;
use crate::voting::convening::prelude::*;
use crate::voting::results::{repeat, ties};

/// Creates a new poll from a cancelled one. If the cancelled poll was a re-vote or a run-off, the
/// new one is created from the first round. A poll that was counted can only be [repeated](repeat).
pub fn restart(ctx: &mut Context<'_>, access: &CommunityAccess, last: &LockedPoll) -> Result<Poll> {
    if last.phase() != Phase::Cancelled {
        let refusal = last.wrong_phase();
        return repeat::begin(ctx, access, last)?.ok_or_else(|| refusal.into());
    }
    if let Some(tied) = last.revote_of() {
        let tied_poll = polls::lock(ctx, access, tied)?;
        return ties::create_revote(ctx, access, &tied_poll);
    }
    if let Some(first_round) = last.run_off_of() {
        let first_round = polls::lock(ctx, access, first_round)?;
        return ties::create_run_off(ctx, access, &first_round);
    }

    if repeat::is_needless(ctx, last)? {
        return Err(Refusal::RepeatNeedless.into());
    }

    // Unlike the loaded items, the stored ones lack the candidates, whose data must stay erasable.
    let items: Vec<AgendaItem> = column::from_json("polls.items", &last.row.items)?;
    let mut row = polls::copy_poll_row(ctx, last, &items)?;

    // Under the same title, owners would think that the cancellation applies to the new poll.
    let (title, title_number) =
        polls::find_free_title(ctx, access.community(), &row.title, last.meaning.title_number)?;
    let meaning = PollMeaning { title_number, ..last.meaning.clone() };
    row.title = title;
    row.meaning = column::to_json("polls.meaning", &meaning)?;

    poll::add(ctx.conn, &row)?;
    polls::record_origin(ctx, last, &row.id, last.origin.convener)?;
    polls::copy_agenda(ctx, last, &row.id)?;
    polls::copy_contact(ctx, &last.row.id, &row.id)?;
    let mut poll = polls::lock_as_system(ctx, &row.id)?;
    polls::link_petition(ctx, &mut poll, last.origin.petition_id.clone())?;
    if let Some(original) = last.origin.follows(Purpose::Repeat) {
        polls::link(ctx, &mut poll, original, Purpose::Repeat)?;
    }
    let copied_count = nominations::copy_active_nominations(ctx, last, &poll)?;
    team::copy(ctx, access, last, &poll)?;

    let count = i64::try_from(copied_count)?;
    let details = [
        ("rules", poll.rules.digest().to_string().into()),
        ("again", last.row.id.as_str().into()),
        ("nominations", count.into()),
    ];
    audit::record_in_community(ctx, access, Entry::PollBegun, &poll.row.id, &details)?;

    polls::follow_place(ctx, access, &mut poll)?;
    Ok(poll.into())
}
