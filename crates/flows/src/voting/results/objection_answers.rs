//! Determines and stores the finding when an objection is answered.

use yepiao_election::weight::checked_sum;
use yepiao_store::voting::objection::{
    self, FindingRow, Objection, ObjectionDecision, ObjectionTopic,
};
use yepiao_store::voting::voter;

use crate::voting::balloting::findings::{
    Finding, VOTERS_COLUMN, is_after_announcement, read_disputed,
};
use crate::voting::convening::prelude::*;
use crate::voting::results::objections::{self, Answer};
use crate::voting::results::{disclosure, paper_count, rulings};

const MAX_NAMED_VOTERS: usize = 1_000;

/// Stores the finding of a new answer, and returns the disputed weight to publish. `row` still has
/// the previous answer.
pub(super) fn apply_answer(
    ctx: &mut Context<'_>,
    poll: &Poll,
    row: &Objection,
    decision: ObjectionDecision,
    answer: &Answer,
) -> Result<Option<Weight>> {
    let earlier = Finding::parse(&objection::load_finding(ctx.conn, &row.id)?)?;
    let was_upheld = row.decision.is_some_and(|earlier| earlier != ObjectionDecision::Rejected);
    let is_upheld = decision != ObjectionDecision::Rejected && is_after_announcement(row);
    // Otherwise one person could undo every ruling by answering an old objection again.
    let is_settled = poll.has_ended() || rulings::has_settled(ctx, poll, row.number)?;

    let mut finding = match read_stated(ctx, poll, answer, is_upheld)? {
        Some(stated) => stated,
        None if !is_upheld => Finding::default(),
        None if is_settled || (was_upheld && !starts_dispute(row, answer)) => earlier.clone(),
        None => find_default(ctx, poll, row, decision, answer)?,
    };

    // Once the totals can be known, it takes two people to dismiss a doubt.
    let is_binding = was_upheld && poll.are_totals_knowable();
    let mut admitted = Weight::ZERO;
    if is_binding {
        finding.voters.extend(&earlier.voters);
        finding.miscount |= earlier.miscount;
        admitted = read_disputed(row)?;
    }

    let has_doubt = !finding.is_empty() || admitted != Weight::ZERO;
    let contradicts_decision =
        !is_upheld && (has_doubt || (is_binding && admits_omission(ctx, poll, row)?));
    if contradicts_decision || (is_settled && finding != earlier) {
        return Err(Refusal::FindingStands.into());
    }

    let named_voters = column::to_json(VOTERS_COLUMN, &finding.voters)?;
    let finding_row = FindingRow { named_voters, miscount: finding.miscount };
    objection::save_finding(ctx.conn, &row.id, &finding_row)?;

    let named = weigh(ctx, poll, &finding.voters)?;
    let disputed = answer.disputed.unwrap_or(named).at_least(admitted);
    Ok((answer.disputed.is_some() || disputed != Weight::ZERO).then_some(disputed))
}

/// Whether an upheld objection may speak for an omitted owner, in a poll that is not final yet.
fn admits_omission(ctx: &mut Context<'_>, poll: &Poll, row: &Objection) -> Result<bool> {
    Ok(row.about == ObjectionTopic::Roll
        && is_after_announcement(row)
        && !poll.has_ended()
        && disclosure::find_upheld_omissions(ctx, poll)?.is_some())
}

/// Validates the finding that an answer states. Returns `None` if it states none.
fn read_stated(
    ctx: &mut Context<'_>,
    poll: &Poll,
    answer: &Answer,
    is_upheld: bool,
) -> Result<Option<Finding>> {
    if answer.voters.is_none() && answer.miscount.is_none() {
        return Ok(None);
    }

    let finding = Finding {
        voters: answer.voters.iter().flatten().copied().collect(),
        miscount: answer.miscount.unwrap_or(false),
    };
    if finding.voters.len() > MAX_NAMED_VOTERS {
        return Err(Refusal::Field { field: "voters", reason: FieldError::Large }.into());
    }
    if !finding.voters.is_empty() && !is_upheld {
        return Err(Refusal::Field { field: "voters", reason: FieldError::Unknown }.into());
    }
    if finding.miscount && !(is_upheld && paper_count::has_counted_papers(ctx, poll)?) {
        let messages = [
            "只有异议成立、纸质选票已经计过，才能认定计票有误",
            "You can admit a miscount only if you uphold the objection and paper ballots were counted",
        ];
        return Err(fields::invalid_field("miscount", "unknown", messages));
    }
    Ok(Some(finding))
}

/// Whether an answer disputes votes where the previous one said that none were disputed.
fn starts_dispute(row: &Objection, answer: &Answer) -> bool {
    let was_undisputed = row.disputed_people == Some(0) && row.disputed_area == Some(0);
    was_undisputed && answer.disputed.is_some_and(|weight| weight != Weight::ZERO)
}

/// Returns the finding of an upheld objection whose answer states none, or asks for one.
fn find_default(
    ctx: &mut Context<'_>,
    poll: &Poll,
    row: &Objection,
    decision: ObjectionDecision,
    answer: &Answer,
) -> Result<Finding> {
    let is_undisputed = answer.disputed == Some(Weight::ZERO);

    match row.about {
        // An objection to the result can also be about something harmless, such as a wrong date.
        ObjectionTopic::Result if !is_undisputed && paper_count::has_counted_papers(ctx, poll)? => {
            let messages =
                ["请选择纸质选票是不是数错了", "Say whether the paper ballots were miscounted"];
            Err(fields::invalid_field("miscount", "empty", messages))
        }
        ObjectionTopic::Ballot if !is_undisputed || decision == ObjectionDecision::Upheld => {
            let flat = objections::find_disputed_flat(ctx, row)?;
            let voters = list_voters_of(ctx, poll, &flat)?;
            if voters.is_empty() {
                let messages = [
                    "名册上找不到异议里写的房号，请选出是哪一户的票",
                    "The flat in this objection is not on the roll. Choose the voter whose ballot is disputed",
                ];
                return Err(fields::invalid_field("voters", "empty", messages));
            }
            Ok(Finding { voters, miscount: false })
        }
        _ => Ok(Finding::default()),
    }
}

fn list_voters_of(ctx: &mut Context<'_>, poll: &Poll, flat: &UnitAddress) -> Result<BTreeSet<i64>> {
    let Some(list) = voter::find_voter_list(ctx.conn, &poll.row.id)? else {
        return Ok(BTreeSet::new());
    };
    let roll = polls::load_voter_list(ctx, poll, &list.roll_version_id)?;
    let voters = roll.page(Some(flat), 0, MAX_NAMED_VOTERS);
    Ok(voters.iter().map(|voter| i64::from(voter.number)).collect())
}

fn weigh(ctx: &mut Context<'_>, poll: &Poll, voters: &BTreeSet<i64>) -> Result<Weight> {
    let unknown = Refusal::Field { field: "voters", reason: FieldError::Unknown };
    let mut area = 0_u64;
    for &number in voters {
        let voter = voter::by_number(ctx.conn, &poll.row.id, number)?.ok_or(unknown)?;
        area = checked_sum([area, u64::try_from(voter.area)?])?;
    }
    Ok(Weight { people: u64::try_from(voters.len())?, area })
}
