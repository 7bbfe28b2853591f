//! Logic shared by re-votes and run-offs.
//!
//! A second round is a separate poll, because a poll's question, keys, roll and ballots belong to
//! exactly one count. It copies the first round's rules, scope, attachments and contact.
//! It follows the normal steps: roll and notice are published for their full periods, so that
//! everybody knows them, and it needs its own quorum.

use yepiao_assembly::convener::Convener;
use yepiao_assembly::meaning::{ItemMeaning, PollMeaning};
use yepiao_election::package::AgendaItem;
use yepiao_store::voting::poll::{self, Poll as Row};
use yepiao_store::voting::poll_origin::Purpose;

use crate::accounts::audit::Action as Entry;
use crate::voting::balloting::team;
use crate::voting::convening::prelude::*;
use crate::voting::results::next_vote;

/// Refuses until the first round's result is public.
pub(super) const fn check_result_published(first_round: &Poll) -> Result<(), Refusal> {
    if matches!(first_round.phase(), Phase::Published | Phase::Final | Phase::Filed) {
        Ok(())
    } else {
        Err(Refusal::NotPublished)
    }
}

/// The kind of second round.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SecondRound {
    Revote,
    RunOff,
}

impl SecondRound {
    /// Appends this round's suffix to the title of a poll or question.
    pub(super) fn mark_title(self, title: &str) -> String {
        let suffix = match self {
            Self::Revote => "（再次表决）",
            Self::RunOff => "（第二轮）",
        };
        polls::add_title_suffix(title, suffix)
    }

    /// Creates the poll for this round, with `items` as its agenda.
    pub(super) fn create(
        self,
        ctx: &mut Context<'_>,
        access: &CommunityAccess,
        first_round: &LockedPoll,
        items: Vec<(AgendaItem, ItemMeaning)>,
    ) -> Result<Poll> {
        let (items, meanings): (Vec<_>, Vec<_>) = items.into_iter().unzip();
        let meaning = PollMeaning { items: meanings, ..first_round.meaning };

        let first_id = &first_round.row.id;
        let row = Row {
            title: self.mark_title(&first_round.row.title),
            meaning: column::to_json("polls.meaning", &meaning)?,
            ..polls::copy_poll_row(ctx, first_round, &items)?
        };
        poll::add(ctx.conn, &row)?;

        polls::copy_agenda(ctx, first_round, &row.id)?;
        let convener = match (self, first_round.origin.convener) {
            // The group is dissolved once its committee is formed. A re-vote only completes that.
            (Self::RunOff, Convener::PreparatoryGroup) => {
                next_vote::propose_convener(ctx, first_round)?
            }
            (_, convener) => convener,
        };
        polls::record_origin(ctx, first_round, &row.id, convener)?;
        polls::copy_contact(ctx, first_id, &row.id)?;

        let (purpose, link) = match self {
            Self::Revote => (Purpose::Revote, "revote_of"),
            Self::RunOff => (Purpose::RunOff, "follows"),
        };
        let mut poll = polls::lock_as_system(ctx, &row.id)?;
        polls::link(ctx, &mut poll, first_id, purpose)?;

        let details =
            [("rules", poll.rules.digest().to_string().into()), (link, first_id.as_str().into())];
        audit::record_in_community(ctx, access, Entry::PollBegun, &poll.row.id, &details)?;
        team::copy(ctx, access, first_round, &poll)?;
        Ok(poll.into())
    }
}
