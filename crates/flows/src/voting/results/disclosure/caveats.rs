//! Finds the warnings about local law that accompany a result, and the term that it starts.

use yepiao_assembly::caveat::{Caveat, MissingRules};
use yepiao_assembly::list::{Content, Totals};
use yepiao_assembly::term::Term;
use yepiao_election::outcome::{MatterVerdict, Subject};
use yepiao_store::governance::duty;
use yepiao_store::voting::{count, log as logs, poll};

use crate::voting::convening::polls::signed_result::SignedResult;
use crate::voting::convening::prelude::*;

const COUNTED_PHASES: [Phase; 4] = [Phase::Counted, Phase::Published, Phase::Final, Phase::Filed];

/// The part of a recorded vote's stored figures that says whether it passed.
#[derive(Deserialize)]
struct RecordedFigures {
    totals: Option<Totals>,
}

/// Lists the caveats of a poll whose log has closed, the most serious first.
pub fn list(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Caveat>> {
    let place = poll.find_unsupported_place(ctx)?;

    let caveats = [
        find_unfinished(ctx, poll)?,
        place.map(Caveat::UnsupportedPlace),
        find_phone_votes(ctx, poll)?,
    ];
    Ok(caveats.into_iter().flatten().collect())
}

/// Finds what must still happen before staff can act on the result.
pub(crate) fn find_unfinished(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Caveat>> {
    // Nobody can tell from a partial result whether the rules were adopted.
    if poll.omits_platform_votes() {
        return Ok(Some(Caveat::Partial));
    }
    find_missing_rules(ctx, poll)
}

/// Finds what the election that started a term has left unfinished.
pub fn find_for_term(ctx: &mut Context<'_>, term: &Term) -> Result<Option<Caveat>> {
    let Some(id) = term.poll.as_ref().filter(|_| !term.is_annulled()) else { return Ok(None) };

    let election = polls::load_as_system(ctx, &PollId::new(id))?;
    find_unfinished(ctx, &election)
}

fn find_phone_votes(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Caveat>> {
    let Some(source) = poll.find_platform_warning() else { return Ok(None) };

    let id = &poll.row.id;
    // The participants are erased in the end, but the first facts are logged before the count.
    let has_phone_votes = match count::outcome(ctx.conn, id)? {
        Some(outcome) => {
            let turnout = SignedResult::parse(&outcome.certificate)?.participation;
            turnout.electronic.people > 0 || turnout.assisted.people > 0
        }
        None => logs::list_participations(ctx.conn, id)?
            .iter()
            .any(|voter| voter.ballot_idx.is_some() && voter.paper_idx.is_none()),
    };
    Ok(has_phone_votes.then_some(Caveat::PhoneVotes { source }))
}

fn find_missing_rules(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Caveat>> {
    let rule = poll.place().and_then(|place| place.first_assembly_needs_rules.as_ref());
    let Some(rule) = rule.filter(|rule| rule.value) else { return Ok(None) };

    // A poll that decided nothing already says so, and has nothing to file.
    if !poll.is_first_meeting() || poll.has_decided_nothing() {
        return Ok(None);
    }

    let lacks_procedure = is_missing(ctx, poll, Subject::RulesOfProcedure)?;
    let lacks_covenant = is_missing(ctx, poll, Subject::ManagementRules)?;
    let missing = match (lacks_procedure, lacks_covenant) {
        (true, true) => MissingRules::Both,
        (true, false) => MissingRules::Procedure,
        (false, true) => MissingRules::Covenant,
        (false, false) => return Ok(None),
    };
    Ok(Some(Caveat::RulesNotAdopted { missing, source: rule.source.clone() }))
}

/// Whether the document failed in this poll and has passed in no other vote. One that was not on the
/// agenda may have been adopted outside Yepiao.
fn is_missing(ctx: &mut Context<'_>, poll: &Poll, subject: Subject) -> Result<bool> {
    let community = &poll.row.community_id;
    Ok(poll.has_failed_to_pass(subject)
        && !has_passed_in_poll(ctx, community, subject)?
        && !has_passed_in_recorded_vote(ctx, community, subject)?)
}

fn has_passed_in_poll(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    subject: Subject,
) -> Result<bool> {
    for id in poll::ids_in_phases(ctx.conn, community, &COUNTED_PHASES)? {
        if polls::load_as_system(ctx, &id)?.has_passed(subject) {
            return Ok(true);
        }
    }
    Ok(false)
}

fn has_passed_in_recorded_vote(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    subject: Subject,
) -> Result<bool> {
    for row in duty::list_recorded_votes(ctx.conn, &[community])? {
        let Some(figures) = &row.figures else { continue };
        let content: Content = column::from_json("named_lists.content", &row.content)?;
        let figures: RecordedFigures = column::from_json("named_lists.figures", figures)?;

        let verdict = figures.totals.and_then(|totals| totals.verdict);
        if content.subject == Some(subject) && verdict == Some(MatterVerdict::Carried) {
            return Ok(true);
        }
    }
    Ok(false)
}
