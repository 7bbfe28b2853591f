//! Finds the counted papers that one person could have added or counted with two accounts.

use yepiao_store::voting::envelope;
use yepiao_store::voting::paper::{self, Paper};

use crate::voting::balloting::paper::seals;
use crate::voting::balloting::team::pairs::{Act, LoggedActs, Pairs};
use crate::voting::convening::prelude::*;

/// Returns the numbers of their voters.
pub(crate) fn list_voters(
    ctx: &mut Context<'_>,
    poll: &Poll,
    pairs: &mut Pairs<'_>,
) -> Result<Vec<i64>> {
    let is_count_linked = are_counters_linked(ctx, poll, pairs)?;
    let boxes = list_linked_boxes(ctx, poll, pairs)?;
    let receipts = Receipts {
        verdicts: LoggedActs::load(ctx, poll, Action::PaperReturned)?,
        later_entries: LoggedActs::load(ctx, poll, Action::EnvelopeEntered)?,
    };

    let mut voters = Vec::new();
    for row in paper::all(ctx.conn, &poll.row.id)? {
        let Some(voter) = row.log_idx.and(row.number) else { continue };
        let (receiver, partners) = receipts.list_acts(&row, voter);

        if is_count_linked
            || pairs.are_linked(ctx, &receiver, &partners)?
            || relies_on_box(ctx, &row, &boxes)?
        {
            voters.push(voter);
        }
    }
    Ok(voters)
}

/// Whether one person could have confirmed how many envelopes a box held.
pub(crate) fn has_linked_box(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    Ok(!list_linked_boxes(ctx, poll, &mut Pairs::new(poll))?.is_empty())
}

fn are_counters_linked(ctx: &mut Context<'_>, poll: &Poll, pairs: &mut Pairs<'_>) -> Result<bool> {
    let Some(count) = paper::find_count(ctx.conn, &poll.row.id)? else { return Ok(false) };
    let tallies = paper::tallies(ctx.conn, &poll.row.id, count.round)?;

    let acts: Vec<Act> =
        tallies.iter().map(|tally| Act::new(&tally.account_id, tally.entered_at)).collect();
    pairs.are_linked(ctx, &acts, &acts)
}

fn list_linked_boxes(
    ctx: &mut Context<'_>,
    poll: &Poll,
    pairs: &mut Pairs<'_>,
) -> Result<Vec<String>> {
    let mut names = Vec::new();
    for ballot_box in seals::list(ctx, poll)? {
        let Some(statement) = ballot_box.confirmed.last() else { continue };
        let proposer = [Act::new(&statement.account, statement.stated_at)];

        if pairs.are_linked(ctx, &proposer, statement.seconded.as_slice())? {
            names.push(ballot_box.name);
        }
    }
    Ok(names)
}

/// Whether only the seal of one of these boxes shows that the envelope arrived in time.
fn relies_on_box(ctx: &mut Context<'_>, row: &Paper, boxes: &[String]) -> Result<bool> {
    if boxes.is_empty() {
        return Ok(false);
    }

    let scan = envelope::find_scan(ctx.conn, &row.id)?;
    Ok(scan.is_some_and(|scan| !scan.was_recorded && boxes.contains(&scan.box_name)))
}

/// A paper's row says when the envelope arrived, but only the audit log says when staff acted.
struct Receipts {
    verdicts: LoggedActs,
    later_entries: LoggedActs,
}

impl Receipts {
    /// Returns the acts of whoever accepted the envelope, and those of the other person involved.
    fn list_acts(&self, row: &Paper, voter: i64) -> (Vec<Act>, Vec<Act>) {
        let is_by_receiver = |act: &Act| row.returned_by.as_ref() == Some(&act.account);

        let (own_entries, other_entries): (Vec<Act>, Vec<Act>) = self
            .later_entries
            .list(voter)
            .filter(|entry| entry.received_at == row.returned_at)
            .map(|entry| entry.act.clone())
            .partition(is_by_receiver);
        if !own_entries.is_empty() && !other_entries.is_empty() {
            return (own_entries, other_entries);
        }

        let (own_verdicts, other_verdicts) =
            self.verdicts.list(voter).map(|verdict| verdict.act.clone()).partition(is_by_receiver);
        let hand_out = row.handed_by.as_ref().zip(row.handed_at);
        let issue = row.issued_by.as_ref().zip(row.issued_at);
        let giver = hand_out.or(issue).map(|(account, at)| Act::new(account, at));

        match giver {
            Some(giver) if !is_by_receiver(&giver) => (own_verdicts, vec![giver]),
            // Whoever gave out a paper can only accept it by reversing a colleague's rejection.
            _ => (own_verdicts, other_verdicts),
        }
    }
}
