//! Lets two people dispute an envelope that was recorded as sound, for example because nobody
//! noticed the missing signature.
//!
//! The log cannot void a `paper` leaf, so the envelope stays in the count and in its box's balance,
//! and an electronic ballot that it replaced stays replaced. The dispute is published as an upheld
//! objection. The result therefore discloses it, and needs a ruling if the ballot could change the
//! outcome. Staff cannot remove a vote in this way.

use yepiao_store::voting::memo::MemoKind;
use yepiao_store::voting::paper::InvalidReason;

use crate::accounts::two_people::{Person, TwoPeople};
use crate::reactions;
use crate::voting::balloting::paper::receive::{Envelope, Verdict};
use crate::voting::balloting::paper::{MAX_ACTS, load_voter};
use crate::voting::balloting::{findings, opening};
use crate::voting::convening::memos::{self, MemoContent};
use crate::voting::convening::prelude::*;

#[derive(Clone, Serialize, Deserialize)]
pub enum Stage {
    /// One person has found this fault.
    Proposed { reason: InvalidReason, by: Person },
    /// Somebody found the envelope sound after all.
    Dropped,
    /// Two people agree, and the objection with this number says so.
    Upheld { reason: InvalidReason, by: [String; 2], objection: i64 },
}

#[derive(Serialize, Deserialize)]
pub struct Dispute {
    /// The serial: `ABCD-EFGH`.
    pub serial: String,
    voter: i64,
    pub stage: Stage,
}

impl MemoContent for Dispute {
    const KIND: MemoKind = MemoKind::Dispute;
    const ACTION: Action = Action::EnvelopeDisputed;
    const LIMIT: usize = MAX_ACTS;
}

impl Dispute {
    pub fn load_address(&self, ctx: &mut Context<'_>, poll: &Poll) -> Result<UnitAddress> {
        Ok(opening::to_address(&load_voter(ctx, poll, self.voter)?))
    }
}

/// Loads the latest stage of each envelope that is in dispute, by serial.
fn load_current(ctx: &mut Context<'_>, poll: &Poll) -> Result<BTreeMap<String, Dispute>> {
    let steps = memos::read::<Dispute>(ctx, poll)?.into_iter();
    let mut disputes: BTreeMap<_, _> = steps.map(|step| (step.serial.clone(), step)).collect();

    // During voting, a mistake is put right by answering the objection again.
    let upheld = findings::list_upheld(ctx, poll)?;
    disputes.retain(|_, dispute| match dispute.stage {
        Stage::Proposed { .. } => true,
        Stage::Dropped => false,
        Stage::Upheld { objection, .. } => {
            upheld.iter().any(|one| one.number == objection && one.voters.contains(&dispute.voter))
        }
    });
    Ok(disputes)
}

/// Whether a fault that one person has found still needs a second look.
pub(super) fn has_proposals(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    Ok(list(ctx, poll)?.iter().any(|one| matches!(one.stage, Stage::Proposed { .. })))
}

/// Lists the disputed envelopes that count.
pub fn list(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Dispute>> {
    let mut disputes = Vec::new();
    for dispute in load_current(ctx, poll)?.into_values() {
        if Envelope::find(ctx, poll, &dispute.serial)?.row.log_idx.is_some() {
            disputes.push(dispute);
        }
    }
    Ok(disputes)
}

/// Lists the numbers of the objections that tellers raised in this way.
pub(super) fn list_objections(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<i64>> {
    let to_number = |step: Dispute| match step.stage {
        Stage::Upheld { objection, .. } => Some(objection),
        Stage::Proposed { .. } | Stage::Dropped => None,
    };
    Ok(memos::read::<Dispute>(ctx, poll)?.into_iter().filter_map(to_number).collect())
}

/// Records that the caller finds this fault in a logged envelope. It takes effect once a second
/// person finds the same.
pub(super) fn state_fault(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    caller: Person,
    envelope: &Envelope,
    reason: InvalidReason,
) -> Result<Verdict> {
    let serial = envelope.serial.grouped();
    let current = load_current(ctx, poll)?.remove(&serial);

    let (stage, verdict) = match current.map(|dispute| dispute.stage) {
        Some(Stage::Upheld { .. }) => return Ok(Verdict::Disputed),
        Some(Stage::Proposed { reason: proposed, by }) if proposed == reason => {
            let by = TwoPeople::new(by, caller, Refusal::SamePerson)?.names();
            let objection =
                reactions::after_envelope_disputed(ctx, access, poll, envelope, reason, &by)?;
            (Stage::Upheld { reason, by, objection }, Verdict::Disputed)
        }
        _ => (Stage::Proposed { reason, by: caller }, Verdict::Questioned),
    };

    memos::add(ctx, access, poll, &Dispute { serial, voter: envelope.number, stage })?;
    Ok(verdict)
}

/// Drops a fault that only one person has found. Returns false if there is none.
pub(super) fn drop_proposal(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    envelope: &Envelope,
) -> Result<bool> {
    let current = load_current(ctx, poll)?.remove(&envelope.serial.grouped());
    let Some(proposal) = current.filter(|one| matches!(one.stage, Stage::Proposed { .. })) else {
        return Ok(false);
    };

    memos::add(ctx, access, poll, &Dispute { stage: Stage::Dropped, ..proposal })?;
    Ok(true)
}
