//! Voids (作废) a ballot that somebody else cast in the voter's name. The decision and its reason go
//! into the public log. This is possible only until voting ends, so that the voter can vote again.
//! After that, the voter must raise an objection.

use yepiao_assembly::message::kind::Kind;
use yepiao_election::log::leaf::Entry;
use yepiao_store::voting::{log as logs, voter};

use crate::voting::balloting::casting::notify_voters;
use crate::voting::balloting::paper;
use crate::voting::convening::log;
use crate::voting::convening::prelude::*;

/// Maximum length of the reason, in characters.
const MAX_REASON_LEN: usize = 400;

/// Voids the voter's currently counted ballot. Returns the index of the new log leaf.
pub fn void(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    number: i64,
    reason: &str,
) -> Result<u64> {
    let id = &poll.row.id;
    let reason = fields::line("reason", reason, MAX_REASON_LEN)?;
    let row = voter::by_number(ctx.conn, id, number)?.ok_or(Error::NotFound)?;
    let credential = row.point.clone().ok_or(Refusal::NothingToVoid)?;
    let name = poll.identify(ctx, &access.caller().account)?.name().to_owned();

    // Lock the log first, so that the voter's counted ballot cannot change between finding and
    // voiding it.
    let mut writer = log::Writer::lock(ctx, id)?;
    let counted = logs::participation(ctx.conn, id, &credential)?.and_then(|row| row.ballot_idx);
    let ballot_index = u64::try_from(counted.ok_or(Refusal::NothingToVoid)?)?;
    // Refuse after voting has ended. The log still accepts entries while it waits for envelopes,
    // but nobody can vote.
    if paper::closing::envelope_deadline(ctx, poll)?.is_some() {
        return Err(Refusal::VotingEnded.into());
    }

    let authority = poll.origin.convener.name_chair(&name);
    let appended_leaf =
        writer.append(ctx, Entry::Void { voided: ballot_index, reason, authority })?;
    writer.finish(ctx)?;

    // Notify the voter automatically while they can still vote again. Do not rely on the person who
    // voided the ballot to do it.
    notify_voters(ctx, access.community(), &[&row], Kind::BallotVoided)?;

    let details = [("voter", number.into()), ("ballot", ballot_index.into())];
    audit::record_in_community(ctx, access, Action::BallotVoided, id, &details)?;
    Ok(appended_leaf.leaf.index)
}
