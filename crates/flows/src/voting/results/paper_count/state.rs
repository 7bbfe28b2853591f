//! Reports how many paper ballots are in each state and how far their count has progressed. It
//! never reveals the votes.

use yepiao_election::paper::{Serials, Teller};
use yepiao_store::voting::paper::{self, CountMethod, PaperStatus, Tally};

use crate::voting::balloting::paper::{decrypt_serial, is_superseded, list_replacements};
use crate::voting::convening::prelude::*;
use crate::voting::results::paper_count::count::{CountRestart, find_method, parse_restarts};
use crate::voting::results::rulings;

/// The state of a poll's paper ballots.
pub struct PaperProgress {
    /// The number of papers in each state.
    pub serials: Serials,
    /// The number of returned papers that are not valid, by reason.
    pub reasons: BTreeMap<String, u64>,
    /// The serials of the lost or disowned envelopes that were replaced, and must stay sealed.
    pub set_aside: Vec<String>,
    /// The current round of counting, starting at 1.
    pub round: i64,
    /// Whether a ruling has ordered a recount that is not finished yet.
    pub is_recount: bool,
    /// The tellers who have entered totals in this round.
    pub tellers: Vec<Teller>,
    /// How they counted, once the first totals are in.
    pub method: Option<CountMethod>,
    /// JSON pointers to the totals on which the two tellers disagreed in the previous round.
    pub differences: Vec<String>,
    /// Whether two tellers agree on the totals.
    pub agreed: bool,
    /// SHA-256 of the scan of the signed sheet.
    pub scan: Option<String>,
    pub sealed_at: Option<Timestamp>,
    /// Each time that the count was restarted after two tellers had agreed on the totals.
    pub restarts: Vec<CountRestart>,
}

pub(super) fn count_papers_by_state(ctx: &mut Context<'_>, poll: &PollId) -> Result<Serials> {
    Ok(count_by_state(&paper::all(ctx.conn, poll)?).0)
}

fn count_by_state(rows: &[paper::Paper]) -> (Serials, BTreeMap<String, u64>) {
    let count = |predicate: &dyn Fn(&paper::Paper) -> bool| {
        u64::try_from(rows.iter().filter(|row| predicate(row)).count()).unwrap_or(u64::MAX)
    };
    let count_with_status = |status: PaperStatus| count(&|row| row.fate == Some(status));

    let printed = count(&|_| true);
    let issued = count(&|row| row.number.is_some());
    let returned = count(&|row| row.returned_at.is_some());
    let serials = Serials {
        printed,
        issued,
        unused: printed.saturating_sub(issued),
        returned,
        outstanding: issued.saturating_sub(returned),
        valid: count_with_status(PaperStatus::Valid),
        void: count_with_status(PaperStatus::Void),
        duplicate: count_with_status(PaperStatus::Duplicate),
    };

    let mut reasons: BTreeMap<String, u64> = BTreeMap::new();
    for reason in rows.iter().filter_map(|row| row.because) {
        let sum = reasons.entry(reason.as_str().to_owned()).or_default();
        *sum = sum.saturating_add(1);
    }
    (serials, reasons)
}

/// Returns the teller who entered these totals, as named on the sheet.
pub(super) fn to_teller(tally: &Tally) -> Result<Teller> {
    let entered = u64::try_from(tally.entered_at)?;
    Ok(Teller { name: tally.name.clone(), entered })
}

pub fn state(ctx: &mut Context<'_>, poll: &Poll) -> Result<PaperProgress> {
    let id = &poll.row.id;
    let rows = paper::all(ctx.conn, id)?;
    let (serials, reasons) = count_by_state(&rows);
    let count = paper::find_count(ctx.conn, id)?;
    let round = count.as_ref().map_or(1, |count| count.round);
    let tallies = paper::tallies(ctx.conn, id, round)?;
    let differences = count.as_ref().map_or("[]", |count| &count.differences);

    Ok(PaperProgress {
        serials,
        reasons,
        set_aside: list_set_aside(ctx, id, &rows)?,
        round,
        is_recount: rulings::is_recount_running(ctx, poll)?,
        tellers: tallies.iter().map(to_teller).collect::<Result<_>>()?,
        method: find_method(&tallies),
        differences: column::from_json("paper_counts.differences", differences)?,
        restarts: count.as_ref().map_or(Ok(Vec::new()), parse_restarts)?,
        agreed: count.as_ref().is_some_and(|count| count.agreed),
        scan: count.as_ref().and_then(|count| count.scan.clone()),
        sealed_at: count.and_then(|count| count.sealed_at),
    })
}

fn list_set_aside(
    ctx: &mut Context<'_>,
    poll: &PollId,
    rows: &[paper::Paper],
) -> Result<Vec<String>> {
    let disowned = list_replacements(ctx, poll)?;
    let mut serials: Vec<String> = disowned.into_iter().map(|old| old.serial).collect();
    for row in rows.iter().filter(|row| is_superseded(row)) {
        serials.push(decrypt_serial(ctx, row)?.grouped());
    }
    Ok(serials)
}
