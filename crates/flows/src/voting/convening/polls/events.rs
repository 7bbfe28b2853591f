//! The events that a poll adds to its community's feed.

use yepiao_store::voting::poll_step::StepAction;

use crate::accounts::events::{self, EventType};
use crate::voting::convening::prelude::*;

/// Emits an event, unless the poll has never been public.
pub(crate) fn emit_event(ctx: &mut Context<'_>, poll: &Poll, kind: EventType) {
    if poll.row.public_since.is_some() {
        events::emit(ctx, &poll.row.community_id, kind, Some(&poll.row.id), None);
    }
}

pub(super) fn emit_step(ctx: &mut Context<'_>, poll: &Poll, step: StepAction) {
    let kind = match step {
        StepAction::PublishRoll
        | StepAction::OpenNomination
        | StepAction::Extend
        | StepAction::GoBack => EventType::PollChanged,
        StepAction::PublishCandidates => EventType::CandidatesPublished,
        StepAction::Announce => EventType::PollAnnounced,
        StepAction::Open => EventType::PollOpened,
        StepAction::Close => EventType::PollClosed,
        StepAction::PublishResult => EventType::ResultPublished,
        StepAction::MakeFinal => EventType::ResultFinal,
        StepAction::Cancel => EventType::PollCancelled,
        StepAction::Count | StepAction::File | StepAction::ExcuseNotice => return,
    };

    emit_event(ctx, poll, kind);
}
