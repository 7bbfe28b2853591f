//! Lets a voter replace an envelope that somebody else handed in under their name.
//!
//! A `paper` leaf names a voter and not an envelope, so the replacement takes over the leaf. It
//! takes an upheld objection, one teller who hands out the new paper and another who receives it.
//! A voter can do this only once, so a false objection changes nothing but their own vote.
//!
//! An envelope that is not replaced stays in the count and is disclosed as disputed. Staff can
//! therefore not remove a vote just by upholding an objection.

use yepiao_store::voting::memo::MemoKind;
use yepiao_store::voting::objection::ObjectionTopic;
use yepiao_store::voting::paper::{self, InvalidReason};

use crate::voting::balloting::findings;
use crate::voting::balloting::paper::{decrypt_serial, disputes};
use crate::voting::convening::memos::{self, MemoContent};
use crate::voting::convening::prelude::*;

#[derive(Serialize, Deserialize)]
pub(crate) struct Replacement {
    /// The voter's number.
    pub(crate) voter: i64,
    /// The serial of the disowned envelope: `ABCD-EFGH`.
    pub(crate) serial: String,
    /// The number of the upheld objection.
    pub(crate) objection: i64,
    pub(crate) at: Timestamp,
}

impl MemoContent for Replacement {
    const KIND: MemoKind = MemoKind::Replacement;
    const ACTION: Action = Action::EnvelopeReplaced;
}

pub(crate) fn list_replacements(ctx: &mut Context<'_>, poll: &PollId) -> Result<Vec<Replacement>> {
    let memos = memos::read_for_polls(ctx, &[poll])?;
    Ok(memos.into_iter().map(|(_, _, replacement)| replacement).collect())
}

/// Voids the voter's logged envelope if they may replace it, and returns the index of its leaf. The
/// caller must give that leaf to the new paper in the same transaction.
pub(super) fn set_aside_disowned(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    voter: i64,
) -> Result<Option<i64>> {
    let id = &poll.row.id;
    if list_replacements(ctx, id)?.iter().any(|earlier| earlier.voter == voter) {
        return Ok(None);
    }

    let papers = paper::list_by_voter(ctx.conn, id, voter)?;
    let Some(logged) = papers.iter().find(|row| row.log_idx.is_some()) else { return Ok(None) };

    // Two tellers can dispute an envelope by themselves, which must not let them replace it too.
    let by_tellers = disputes::list_objections(ctx, poll)?;
    // An objection cannot be about an envelope that arrived after it was upheld.
    let objection = findings::list_upheld(ctx, poll)?.into_iter().find(|upheld| {
        upheld.about == ObjectionTopic::Ballot
            && !by_tellers.contains(&upheld.number)
            && upheld.voters.contains(&voter)
            && logged.returned_at <= Some(upheld.answered_at)
    });
    let Some(objection) = objection else { return Ok(None) };

    let serial = decrypt_serial(ctx, logged)?.grouped();
    let replacement = Replacement { voter, serial, objection: objection.number, at: ctx.now };
    memos::add(ctx, access, poll, &replacement)?;
    paper::set_aside(ctx.conn, &logged.id, InvalidReason::NotTheVoter)?;
    Ok(logged.log_idx)
}
