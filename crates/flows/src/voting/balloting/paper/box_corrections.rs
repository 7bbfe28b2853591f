//! Makes the verdicts on a box's envelopes follow a correction that admits or excludes the box.
//!
//! There are two exceptions, which [`super::addenda`] weighs so that a decisive one needs a ruling.
//! The log cannot void a `paper` leaf, so a logged envelope stays in the count. And an envelope
//! whose scan would have been refused, for example to ask who signed it, waits for a teller
//! ([`super::rejections`]).

use yepiao_store::voting::envelope::{self, BoxScan};
use yepiao_store::voting::memo::MemoKind;
use yepiao_store::voting::paper::{self, InvalidReason, Paper};

use crate::voting::balloting::paper::receive::{
    Envelope, EnvelopeVerdict, check_acceptable, record_return,
};
use crate::voting::balloting::paper::seals::{BallotBox, Statement};
use crate::voting::balloting::paper::{MAX_ACTS, decrypt_serial, load_voter};
use crate::voting::convening::memos::{self, MemoContent};
use crate::voting::convening::prelude::*;

/// A memo which records who signed an uncounted envelope, in case it is judged again.
#[derive(Serialize, Deserialize)]
struct Signer {
    paper: PaperId,
    is_agent: bool,
}

impl MemoContent for Signer {
    const KIND: MemoKind = MemoKind::Signer;
    const ACTION: Action = Action::SignerRecorded;
    const LIMIT: usize = MAX_ACTS;
}

impl Signer {
    const fn to_condition(&self) -> EnvelopeVerdict {
        if self.is_agent { EnvelopeVerdict::ByAgent } else { EnvelopeVerdict::ByVoter }
    }
}

pub(super) fn remember_signer(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    paper: &PaperId,
    condition: EnvelopeVerdict,
) -> Result<()> {
    let is_agent = match condition {
        EnvelopeVerdict::ByAgent => true,
        EnvelopeVerdict::ByVoter => false,
        _ => return Ok(()),
    };
    memos::add(ctx, access, poll, &Signer { paper: paper.clone(), is_agent })
}

/// Judges a box's envelopes again under its confirmed statement.
pub(super) fn follow(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    ballot_box: &BallotBox,
) -> Result<()> {
    let Some(statement) = find_changed_statement(poll, ballot_box) else { return Ok(()) };
    let mut contents = list_contents(ctx, poll, ballot_box)?;
    // An envelope that was recorded during voting does not depend on the seal.
    contents.retain(|(scan, _)| !scan.was_recorded);

    if statement.seal.is_excluded(poll) {
        for (_, row) in contents.iter().filter(|(_, row)| has_lost_to_rival(row)) {
            paper::set_aside(ctx.conn, &row.id, InvalidReason::Late)?;
        }
        return Ok(());
    }

    contents.retain(|(_, row)| row.because == Some(InvalidReason::Late));
    admit(ctx, access, poll, statement, contents)
}

const fn has_lost_to_rival(row: &Paper) -> bool {
    matches!(
        row.because,
        Some(
            InvalidReason::Replaced
                | InvalidReason::VotedOnPaper
                | InvalidReason::VotedElectronically
        )
    )
}

/// Repeats each scan in the name of the teller who made it.
fn admit(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    statement: &Statement,
    contents: Vec<(BoxScan, Paper)>,
) -> Result<()> {
    let signers = memos::read::<Signer>(ctx, poll)?;
    for (scan, row) in contents {
        let signer = signers.iter().find(|signer| signer.paper == row.id);
        let condition = signer.map_or(EnvelopeVerdict::Valid, Signer::to_condition);

        let receipt = row.number.zip(row.returned_by.as_ref());
        let (number, account) =
            receipt.or_inconsistent(poll, "has a box scan without a receiving account")?;
        let scanner = poll.identify_at(ctx, account, scan.scanned_at)?;
        let voter = load_voter(ctx, poll, number)?;
        let scanned = Envelope { serial: decrypt_serial(ctx, &row)?, row, number };

        let record = statement.to_record(poll);
        let checked = check_acceptable(ctx, poll, &scanned.row, &voter, condition, Some(&record))
            .and_then(|_| scanned.check_receiver(ctx, poll, scanner));
        let people = match checked {
            Err(Error::Refused(_)) => continue,
            checked => checked?,
        };
        record_return(ctx, access, poll, &people, &scanned, condition, Some(record))?;
    }
    Ok(())
}

/// Returns the confirmed statement if a correction has ever admitted or excluded the box.
fn find_changed_statement<'b>(poll: &Poll, ballot_box: &'b BallotBox) -> Option<&'b Statement> {
    let (last, earlier) = ballot_box.confirmed.split_last()?;
    let is_excluded = last.seal.is_excluded(poll);
    earlier.iter().any(|old| old.seal.is_excluded(poll) != is_excluded).then_some(last)
}

/// Lists a box's envelopes in the order in which they were scanned.
fn list_contents(
    ctx: &mut Context<'_>,
    poll: &Poll,
    ballot_box: &BallotBox,
) -> Result<Vec<(BoxScan, Paper)>> {
    let mut scans: HashMap<PaperId, BoxScan> = envelope::list_scans(ctx.conn, &poll.row.id)?
        .into_iter()
        .filter(|scan| scan.box_name == ballot_box.name)
        .map(|scan| (scan.paper_id.clone(), scan))
        .collect();

    let mut contents: Vec<(BoxScan, Paper)> = paper::all(ctx.conn, &poll.row.id)?
        .into_iter()
        .filter_map(|row| Some((scans.remove(&row.id)?, row)))
        .collect();
    contents.sort_by_key(|(scan, _)| scan.scanned_at);
    Ok(contents)
}

/// How the tellers must sort a box's scanned envelopes after it was admitted or excluded.
pub struct Piles {
    pub counted: usize,
    /// The serials of the other envelopes: `ABCD-EFGH`.
    pub uncounted: Vec<String>,
}

pub fn find_piles(
    ctx: &mut Context<'_>,
    poll: &Poll,
    ballot_box: &BallotBox,
) -> Result<Option<Piles>> {
    if find_changed_statement(poll, ballot_box).is_none() {
        return Ok(None);
    }

    let contents = list_contents(ctx, poll, ballot_box)?;
    let mut uncounted = Vec::new();
    for (_, row) in contents.iter().filter(|(_, row)| row.because.is_some()) {
        uncounted.push(decrypt_serial(ctx, row)?.grouped());
    }
    Ok(Some(Piles { counted: contents.len().saturating_sub(uncounted.len()), uncounted }))
}
