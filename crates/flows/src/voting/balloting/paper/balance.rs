//! Compares the envelopes that were counted in each box with those that were scanned, and decides
//! whether the log may close.

use yepiao_election::envelope::Note;
use yepiao_store::voting::{envelope, paper};

use crate::voting::balloting::paper::seals::{self, BallotBox};
use crate::voting::balloting::paper::{disputes, doubles};
use crate::voting::convening::prelude::*;

text_enum! {
    pub enum BoxState { Unconfirmed, Scanning, Balanced }
}

pub struct BoxBalance {
    pub ballot_box: BallotBox,
    /// The envelopes scanned from the box, including rejected and previously recorded ones.
    pub scanned: u32,
    /// The envelopes that were logged as coming from the box.
    pub valid: u32,
}

impl BoxBalance {
    pub fn state(&self) -> BoxState {
        if self.ballot_box.confirmed.is_empty() {
            BoxState::Unconfirmed
        } else if self.count_missing() > 0 {
            BoxState::Scanning
        } else {
            BoxState::Balanced
        }
    }

    fn count_expected(&self) -> u32 {
        self.ballot_box.latest().map_or(0, |statement| statement.seal.envelopes)
    }

    fn count_missing(&self) -> u32 {
        self.count_expected().saturating_sub(self.scanned)
    }
}

pub fn list(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<BoxBalance>> {
    let mut valid_by_box: HashMap<String, u32> = HashMap::new();
    for text in envelope::notes(ctx.conn, &poll.row.id)? {
        let note: Note = column::from_json("envelope_notes.document", &text)?;
        if let Some(name) = note.ballot_box {
            let count = valid_by_box.entry(name).or_default();
            *count = count.saturating_add(1);
        }
    }

    let mut balances = Vec::new();
    for ballot_box in seals::list(ctx, poll)? {
        let valid = valid_by_box.get(&ballot_box.name).copied().unwrap_or_default();
        // Releases up to 0.5.0 stored no scans, but they did write the notes.
        let scanned = seals::count_scanned(ctx, poll, &ballot_box.name)?.max(valid);
        balances.push(BoxBalance { ballot_box, scanned, valid });
    }
    Ok(balances)
}

pub(super) fn are_all_balanced(boxes: &[BoxBalance]) -> bool {
    !boxes.is_empty() && boxes.iter().all(|one| one.state() == BoxState::Balanced)
}

/// Whether the tellers may have work left when voting ends. If not, the count can start at once.
///
/// A paper that has not come back may be in a box even if none is named, because staff can write
/// one into the meeting notice by hand.
pub(super) fn has_unfinished_papers(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    // Rejections are reviewed when the boxes are emptied.
    let allows_review = !seals::list_names(ctx, poll)?.is_empty();
    Ok(paper::all(ctx.conn, &poll.row.id)?.iter().any(|row| {
        let is_outstanding = row.number.is_some() && row.returned_at.is_none();
        is_outstanding || (allows_review && row.because.is_some())
    }))
}

/// Returns what must be done before a waiting log can close, if anything.
pub fn find_obstacle(
    ctx: &mut Context<'_>,
    poll: &Poll,
    boxes: &[BoxBalance],
) -> Result<Option<Refusal>> {
    if !are_all_balanced(boxes) {
        return Ok(Some(Refusal::BoxesUnbalanced));
    }
    if boxes.iter().any(|one| one.ballot_box.proposal.is_some()) {
        return Ok(Some(Refusal::CorrectionUnconfirmed));
    }
    if !envelope::entries(ctx.conn, &poll.row.id)?.is_empty() {
        return Ok(Some(Refusal::EntriesWaiting));
    }
    if disputes::has_proposals(ctx, poll)? {
        return Ok(Some(Refusal::FaultUnconfirmed));
    }
    Ok((doubles::count_unsettled(ctx, poll)? > 0).then_some(Refusal::EnvelopesUnsettled))
}
