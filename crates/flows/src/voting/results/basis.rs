//! Finds out whether a poll was based on an earlier result that has since been overturned.
//!
//! No ruling has annulled the later poll itself, so its result stays and gets a warning.

use yepiao_store::voting::poll_origin::Purpose;

use crate::accounts::committee;
use crate::voting::convening::prelude::*;
use crate::voting::results::{counting, repeat, ties};

const SECOND_ROUND: Text = [
    "的结果已经撤销或更正，本次表决是接着它办的",
    "has been annulled or corrected, and this poll is its second round",
];
const BY_ELECTION: Text = [
    "的选举结果已经撤销，本次补选的正是那一届业主委员会",
    "has been annulled, and this poll fills seats on the committee that it elected",
];
const REPEAT: Text = [
    "的结果已经恢复或更正，同一事项现在有两次表决",
    "has been reinstated or corrected, and now decides an item that this poll repeats",
];

/// An earlier poll whose result no longer calls for the later one.
pub struct LostBasis {
    pub poll: PollId,
    title: String,
    cause: Text,
}

impl LostBasis {
    fn new(earlier: Poll, cause: Text) -> Self {
        Self { poll: earlier.row.id, title: earlier.row.title, cause }
    }

    pub(crate) fn describe(&self) -> Text<String> {
        let Self { title, cause: [zh, en], .. } = self;
        [
            format!("《{title}》{zh}。本次结果是否作数，请向街道核实。"),
            format!(
                "The result of “{title}” {en}. Ask the subdistrict office whether this result still applies."
            ),
        ]
    }
}

pub fn find_lost(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<LostBasis>> {
    if let Some(first_round) = find_overturned_first_round(ctx, poll)? {
        return Ok(Some(LostBasis::new(first_round, SECOND_ROUND)));
    }
    if let Some(election) = find_annulled_election(ctx, poll)? {
        return Ok(Some(LostBasis::new(election, BY_ELECTION)));
    }
    Ok(find_reinstated_original(ctx, poll)?.map(|original| LostBasis::new(original, REPEAT)))
}

fn find_overturned_first_round(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Poll>> {
    let Some(id) = poll.first_round() else { return Ok(None) };
    let first_round = counting::certified_result(ctx, id)?;
    if first_round.result.supersedes.is_none() {
        return Ok(None);
    }

    let outcomes = first_round.result.items.iter().map(|item| &item.readings.by_rule);
    let is_needed = if poll.revote_of().is_some() {
        !ties::is_outdated_revote(ctx, poll)?
    } else {
        outcomes.filter(|outcome| !outcome.run_off.is_empty()).count() >= poll.items.len()
    };
    Ok((!is_needed).then_some(first_round.poll))
}

/// Finds the annulled election of the committee whose seats a by-election filled.
fn find_annulled_election(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Poll>> {
    // A re-vote belongs to its first round, whose term may not have begun yet.
    if poll.revote_of().is_some() || !poll.items.iter().any(repeat::is_by_election) {
        return Ok(None);
    }

    let voted_on = polls::local_day(poll, poll.ends_at().unwrap_or(ctx.now))?;
    let newest_first = committee::list_terms(ctx, &poll.row.community_id, i64::MAX, i64::MAX)?;
    let sitting = newest_first.into_iter().find(|stored| stored.term.starts_on <= voted_on);
    let Some(id) = sitting.and_then(|stored| stored.term.poll) else { return Ok(None) };

    let election = polls::load_as_system(ctx, &PollId::new(id))?;
    Ok(election.has_elected_nobody().then_some(election))
}

fn find_reinstated_original(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Poll>> {
    let Some(id) = poll.origin.follows(Purpose::Repeat) else { return Ok(None) };
    let corrections = counting::list_corrections(ctx, id)?;
    let created_at = u64::try_from(poll.row.created_at)?;
    if corrections.iter().all(|correction| correction.time < created_at) {
        return Ok(None);
    }

    let original = polls::load_as_system(ctx, id)?;
    let is_decided_twice = original.items.iter().any(|item| {
        original.list_undecided().all(|undecided| undecided != item)
            && repeat::repeats_by_link(poll, &original, item)
    });
    Ok(is_decided_twice.then_some(original))
}
