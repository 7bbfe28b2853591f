//! Lists what the result must disclose about signed ballots, late boxes and replaced ballots.

use yepiao_election::disclosure::Addendum;
use yepiao_store::voting::envelope;
use yepiao_store::voting::paper::{self, InvalidReason, Paper};

use crate::voting::balloting::paper::doubles::is_second_envelope;
use crate::voting::balloting::paper::reissue;
use crate::voting::balloting::paper::seals::{self, BallotBox};
use crate::voting::balloting::scales::Scales;
use crate::voting::convening::prelude::*;

pub(crate) fn list_addenda(
    ctx: &mut Context<'_>,
    poll: &Poll,
    scales: &mut Scales,
) -> Result<Vec<Addendum>> {
    let papers = paper::all(ctx.conn, &poll.row.id)?;
    let boxes = seals::list(ctx, poll)?;

    let mut addenda = Vec::from_iter(poll.has_signed_ballots().then_some(Addendum::SignedBallots));
    addenda.extend(weigh_excluded_boxes(ctx, poll, &boxes, &papers, scales)?);
    addenda.extend(weigh_reissues(ctx, papers, scales)?);
    for ballot_box in &boxes {
        addenda.extend(find_box_acceptance(poll, ballot_box)?);
    }
    Ok(addenda)
}

/// Describes a box that counts although it was sealed late.
pub fn find_box_acceptance(poll: &Poll, ballot_box: &BallotBox) -> Result<Option<Addendum>> {
    let Some(statement) = ballot_box.confirmed.last().filter(|last| last.seal.no_late_ballots)
    else {
        return Ok(None);
    };

    let seal = &statement.seal;
    let calendar = &poll.rules.rules().calendar.value;
    let (_, minute_of_day) =
        calendar.end_at(seal.sealed_at.as_millis()).or_internal("a time beyond the calendar")?;

    Ok(Some(Addendum::BoxAccepted {
        ballot_box: ballot_box.name.clone(),
        names: statement.tellers.clone(),
        count: seal.envelopes,
        minutes: u32::try_from(seal.delay(poll).as_minutes().max(1))?,
        time: format!("{:02}:{:02}", minute_of_day.div_euclid(60), minute_of_day.rem_euclid(60)),
    }))
}

/// Weighs everything in an excluded box, whatever its verdict, and the envelopes that stayed void
/// as late after their box was corrected. Otherwise, tellers could drop a box without a ruling.
fn weigh_excluded_boxes(
    ctx: &mut Context<'_>,
    poll: &Poll,
    boxes: &[BallotBox],
    papers: &[Paper],
    scales: &mut Scales,
) -> Result<Option<Addendum>> {
    let excluded_boxes = boxes.iter().filter(|one| one.find_exclusion(poll).is_some());
    let excluded: HashSet<&String> = excluded_boxes.map(|one| &one.name).collect();
    let box_names: HashMap<PaperId, String> = envelope::list_scans(ctx.conn, &poll.row.id)?
        .into_iter()
        .filter(|scan| !scan.was_recorded)
        .map(|scan| (scan.paper_id, scan.box_name))
        .collect();

    let is_affected = |row: &&Paper| {
        let is_late = row.because == Some(InvalidReason::Late);
        box_names.get(&row.id).is_some_and(|name| is_late || excluded.contains(name))
    };
    let (logged, rejected): (Vec<&Paper>, Vec<&Paper>) =
        papers.iter().filter(is_affected).partition(|row| row.log_idx.is_some());

    let uncounted = scales.weigh_rejected(rejected.iter().filter_map(|row| row.number));
    // These ballots can hold up the result, even if a lesser doubt already covers them.
    let counted = scales.weigh_counted(logged.iter().filter_map(|row| row.number)).total;
    let is_relevant = !excluded.is_empty() || uncounted != Weight::ZERO;
    Ok(is_relevant.then_some(Addendum::BoxesExcluded { uncounted, counted }))
}

fn weigh_reissues(
    ctx: &mut Context<'_>,
    papers: Vec<Paper>,
    scales: &mut Scales,
) -> Result<Vec<Addendum>> {
    let mut by_voter: BTreeMap<i64, Vec<Paper>> = BTreeMap::new();
    for row in papers {
        if let Some(number) = row.number {
            by_voter.entry(number).or_default().push(row);
        }
    }
    // A voter with a duplicate envelope is already disclosed as `doubled`.
    by_voter.retain(|_, own| !own.iter().any(is_second_envelope));

    let mut with_replacement = Vec::new();
    let mut with_original = Vec::new();
    for (number, own) in by_voter {
        let Some(logged) = own.iter().find(|row| row.log_idx.is_some()) else { continue };
        if own.iter().any(reissue::is_superseded) {
            with_replacement.push(number);
        } else if reissue::was_replaced(ctx, logged, &own)? {
            with_original.push(number);
        }
    }

    let mut addenda = Vec::new();
    if !with_replacement.is_empty() {
        let weighed = scales.weigh_counted(with_replacement);
        addenda.push(Addendum::ReplacementCounted { count: weighed.count, weight: weighed.weight });
    }
    if !with_original.is_empty() {
        let weighed = scales.weigh_counted(with_original);
        addenda.push(Addendum::OriginalCounted { count: weighed.count, weight: weighed.weight });
    }
    Ok(addenda)
}
