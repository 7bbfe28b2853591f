//! Lists what the result must disclose about the handling of envelopes and boxes.

use yepiao_election::disclosure::{Incident, IncidentKind};
use yepiao_store::voting::log as logs;
use yepiao_store::voting::paper::{self, InvalidReason};

use crate::voting::balloting::paper::closing::GRACE_PERIOD;
use crate::voting::balloting::paper::rejections::Reversal;
use crate::voting::balloting::paper::seals::{self, BallotBox, Statement};
use crate::voting::balloting::paper::{balance, boxes, doubles};
use crate::voting::convening::memos;
use crate::voting::convening::prelude::*;

pub(crate) fn list_incidents(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Incident>> {
    let mut incidents = list_envelope_incidents(ctx, poll)?;
    if boxes::list(ctx, poll)?.iter().any(|opening| !opening.content.seals_intact) {
        incidents.push(Incident::new(IncidentKind::SealBroken));
    }

    let balances = balance::list(ctx, poll)?;
    let was_emptied = balances.iter().any(|one| !one.ballot_box.confirmed.is_empty());
    // Stored polls may have closed their log without emptying every announced box.
    let announced = poll.contact.as_ref().map_or(0, |contact| contact.boxes.len());
    let are_all_checked = balance::are_all_balanced(&balances) && balances.len() >= announced;
    let is_unchecked = !are_all_checked
        && seals::uses_ballot_boxes(ctx, poll)?
        && balance::has_unfinished_papers(ctx, poll)?;
    if is_unchecked {
        incidents.push(Incident::new(IncidentKind::BoxesUnchecked));
    }
    if was_emptied || is_unchecked {
        incidents.extend(find_delay(ctx, poll)?);
    }

    incidents.extend(balances.iter().flat_map(|one| list_box_incidents(poll, &one.ballot_box)));
    Ok(incidents)
}

/// Counts the uncounted envelopes by reason, and the changed verdicts by who changed them.
fn list_envelope_incidents(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Incident>> {
    let mut counts: BTreeMap<(IncidentKind, Vec<String>), u32> = BTreeMap::new();
    let mut add = |kind: IncidentKind, names: Vec<String>| {
        let count = counts.entry((kind, names)).or_default();
        *count = count.saturating_add(1);
    };

    for reason in
        paper::list_uncounted(ctx.conn, &poll.row.id)?.iter().filter_map(|row| row.because)
    {
        add(to_kind(reason), Vec::new());
    }
    for reversal in memos::read::<Reversal>(ctx, poll)? {
        add(IncidentKind::RejectionReversed, vec![reversal.reversed_by]);
    }
    for mut names in doubles::list(ctx, poll)?.into_iter().filter_map(|one| one.settled_by) {
        names.sort();
        add(IncidentKind::DoubleSettled, names.to_vec());
    }

    let to_incident = |((kind, names), count)| Incident { count, names, ..Incident::new(kind) };
    Ok(counts.into_iter().map(to_incident).collect())
}

const fn to_kind(reason: InvalidReason) -> IncidentKind {
    match reason {
        InvalidReason::Unsigned => IncidentKind::EnvelopeUnsigned,
        InvalidReason::NotTheVoter => IncidentKind::EnvelopeNotTheVoter,
        InvalidReason::Torn => IncidentKind::EnvelopeTorn,
        InvalidReason::Spoiled => IncidentKind::EnvelopeSpoiled,
        InvalidReason::Other => IncidentKind::EnvelopeFaulty,
        InvalidReason::Late => IncidentKind::EnvelopeLate,
        InvalidReason::Replaced => IncidentKind::EnvelopeSuperseded,
        InvalidReason::VotedElectronically | InvalidReason::VotedOnPaper => {
            IncidentKind::EnvelopeDuplicate
        }
    }
}

fn find_delay(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Incident>> {
    let closed_at = logs::by_poll(ctx.conn, &poll.row.id)?.and_then(|log| log.closed_at);
    let delay = closed_at.zip(poll.ends_at()).map_or(TimeDelta::ZERO, |(at, end)| at - end);
    if delay <= GRACE_PERIOD {
        return Ok(None);
    }
    Ok(Incident::counted(IncidentKind::BoxesDelayed, usize::try_from(delay.as_hours())?))
}

/// Lists a box's corrections, and whether it is excluded.
pub fn list_box_incidents(poll: &Poll, ballot_box: &BallotBox) -> Vec<Incident> {
    let to_incident = |kind: IncidentKind, count: u32, statement: &Statement| Incident {
        kind,
        count,
        names: statement.tellers.clone(),
        ballot_box: Some(ballot_box.name.clone()),
        reason: statement.seal.reason.clone(),
    };

    let mut incidents = Vec::new();
    for (old, new) in ballot_box.confirmed.iter().zip(ballot_box.confirmed.iter().skip(1)) {
        let difference = new.seal.envelopes.abs_diff(old.seal.envelopes);
        if difference > 0 {
            let is_raised = new.seal.envelopes > old.seal.envelopes;
            let kind = if is_raised { IncidentKind::BoxRaised } else { IncidentKind::BoxLowered };
            incidents.push(to_incident(kind, difference, new));
        }
        if !new.seal.has_same_timing(&old.seal) {
            incidents.push(to_incident(IncidentKind::BoxRetimed, 0, new));
        }
    }

    if let Some(late) = ballot_box.find_exclusion(poll) {
        let incident = to_incident(IncidentKind::BoxSealedLate, late.seal.envelopes, late);
        incidents.push(Incident { reason: None, ..incident });
    }
    incidents
}
