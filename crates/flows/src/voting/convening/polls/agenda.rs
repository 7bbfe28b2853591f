//! Loads and stores a poll's scope and attachments, and finds its run-off.

use yepiao_store::voting::poll;
use yepiao_store::voting::poll_agenda::{self, PollAgenda};
use yepiao_store::voting::poll_origin::{self, Purpose};

use crate::base::prelude::*;
use crate::voting::convening::polls::{Context, Phase, Poll};

/// The run-off that follows a poll.
#[derive(Debug)]
pub struct RunOff {
    pub id: PollId,
    pub is_public: bool,
}

pub(super) fn load_agenda(ctx: &mut Context<'_>, poll: &mut Poll) -> Result<()> {
    if let Some(agenda) = poll_agenda::find(ctx.conn, &poll.row.id)? {
        poll.scope = column::from_json("poll_agendas.extent", &agenda.extent)?;
        poll.annexes = column::from_json("poll_agendas.annexes", &agenda.annexes)?;
    }
    if poll.has_choice() {
        poll.run_off = find_run_off(ctx, &poll.row.id)?;
    }
    Ok(())
}

/// Finds the run-off that is not cancelled. There is at most one.
fn find_run_off(ctx: &mut Context<'_>, first_round: &PollId) -> Result<Option<RunOff>> {
    for id in poll_origin::list_sequels(ctx.conn, first_round, Purpose::RunOff)? {
        if let Some(row) = poll::by_id(ctx.conn, &id)?.filter(|row| row.state != Phase::Cancelled) {
            return Ok(Some(RunOff { id, is_public: row.public_since.is_some() }));
        }
    }
    Ok(None)
}

pub(super) fn save_agenda(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    copy_agenda(ctx, poll, &poll.row.id)
}

/// Copies the scope and attachments from `source` to `target`.
pub(crate) fn copy_agenda(ctx: &mut Context<'_>, source: &Poll, target: &PollId) -> Result<()> {
    let agenda = PollAgenda {
        poll_id: target.to_owned(),
        extent: column::to_json("poll_agendas.extent", &source.scope)?,
        annexes: column::to_json("poll_agendas.annexes", &source.annexes)?,
    };
    Ok(poll_agenda::set(ctx.conn, &agenda)?)
}
