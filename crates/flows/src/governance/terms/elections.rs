//! Applies final poll results to the terms: an election starts a term or fills seats, and a
//! successful recall removes a member.
//!
//! Each poll is applied once. This includes polls that became final before the service stored
//! terms.

use jiff::civil::Date;
use yepiao_assembly::term::{
    Candidacy, Event, EventKind, Member, Standing, Term, TiedSeats, add_years,
};
use yepiao_election::package::Scope;
use yepiao_election::rules::Formation;
use yepiao_store::Timestamp;
use yepiao_store::accounts::community;
use yepiao_store::governance::term;
use yepiao_store::ids::{CommunityId, PollId};
use yepiao_store::voting::poll_step;

use crate::accounts::audit::{self, Action};
use crate::accounts::committee::{
    StoredTerm, insert_term, list_recalls, load_law_and_day, load_law_and_today, lock_current,
};
use crate::governance::duties;
use crate::governance::terms::events::{apply_event, new_event};
use crate::governance::terms::release_abandoned_seats;
use crate::voting::polls::signed_result::{ItemOutcome, Tie, Verdict};
use crate::voting::polls::{self, Poll};
use crate::voting::{counting, nominations, ties};
use crate::{Context, Error, OptionExt, Result};

/// An election's result, as counted under the poll's rule set. Candidates are indexes into the
/// published list.
struct Ranking {
    verdict: Verdict,
    elected: Vec<usize>,
    alternates: Vec<usize>,
    ties: Vec<Tie>,
}

/// Applies the community's final polls that have not been applied, oldest first.
pub fn apply_final_polls(ctx: &mut Context<'_>, community: &CommunityId) -> Result<()> {
    if term::list_unapplied_polls(ctx.conn, Some(community))?.is_empty() {
        return Ok(());
    }

    community::lock(ctx.conn, community)?;
    for (_, id) in term::list_unapplied_polls(ctx.conn, Some(community))? {
        let poll = polls::load_as_system(ctx, &id)?;
        // A re-vote can become final before the tied election does. Apply the election first.
        if let Some(tied_poll) = &poll.revote_of
            && !term::is_applied(ctx.conn, tied_poll)?
        {
            continue;
        }
        apply_poll(ctx, &poll)?;
        term::mark_applied(ctx.conn, &id)?;
    }

    // A re-vote can also be cancelled before the tied election is final.
    release_abandoned_seats(ctx, community)
}

/// Adds the winners of a draw by lot to the term, if the election was applied before the draw.
pub(crate) fn apply_tie_draw(ctx: &mut Context<'_>, poll: &PollId) -> Result<()> {
    if !term::is_applied(ctx.conn, poll)? {
        return Ok(());
    }

    let poll = polls::load_as_system(ctx, poll)?;
    let Some(mut stored_term) = lock_current(ctx, &poll.row.community_id)? else { return Ok(()) };
    let was_candidate_in_poll = |member: &Member| {
        member.candidacy.as_ref().is_some_and(|candidacy| candidacy.poll == poll.row.id.as_str())
    };
    let awaits_tie_draw = stored_term
        .term
        .tied_seats
        .as_ref()
        .is_some_and(|tie_record| tie_record.poll == poll.row.id.as_str());

    let (_, today) = load_law_and_today(ctx, &stored_term.community)?;
    if (awaits_tie_draw || stored_term.term.members.iter().any(was_candidate_in_poll))
        && !stored_term.term.has_ended(today)
        && let Some((ranking, names)) = load_ranking(ctx, &poll)?
    {
        let tied_seats = stored_term.term.tied_seats.take();
        seat_winners(ctx, &mut stored_term, &poll, &ranking, &names, Some(today))?;

        // A draw among alternates must not reopen a tie for a seat that a re-vote has settled.
        if !awaits_tie_draw {
            stored_term.term.tied_seats = tied_seats;
        }
        stored_term.save(ctx)?;
    }
    Ok(())
}

/// When an applied poll took effect. A re-vote that became final first had to wait for the tied
/// election.
pub(super) fn find_final_time(ctx: &mut Context<'_>, poll: &Poll) -> Result<Timestamp> {
    let final_at = poll_step::ended_at(ctx.conn, &poll.row.id)?;
    let final_at = final_at.or_inconsistent(poll, "is final but has no final step")?;
    let Some(tied_poll) = &poll.revote_of else { return Ok(final_at) };

    let tied_poll = polls::load_as_system(ctx, tied_poll)?;
    Ok(final_at.max(find_final_time(ctx, &tied_poll)?))
}

pub(super) fn apply_poll(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    let id = &poll.row.id;
    let community = &poll.row.community_id;
    let final_at = find_final_time(ctx, poll)?;
    let (law, day) = load_law_and_day(ctx, community, final_at)?;

    let mut current_term = lock_current(ctx, community)?;
    let is_running = |stored_term: &&mut StoredTerm| {
        stored_term.term.starts_on <= day && !stored_term.term.has_ended(day)
    };
    if let Some(stored_term) = current_term.as_mut().filter(is_running) {
        apply_recalls(ctx, stored_term, poll, day)?;
    }

    let (Some(election), Some((ranking, names))) = (poll.election(), load_ranking(ctx, poll)?)
    else {
        return Ok(());
    };
    if ties::is_outdated_revote(ctx, poll)? {
        return Ok(());
    }

    let has_winners = !matches!(
        ranking.verdict,
        Verdict::TooFewTookPart | Verdict::TooFewElected | Verdict::Annulled
    );
    if election.scope == Scope::Whole && has_winners {
        let legal_range = &law.term_years.value;
        let adopted = duties::find_term_years(ctx, community, final_at)?;
        let years = adopted.unwrap_or(legal_range.max).max(legal_range.min).min(legal_range.max);
        let ends_on = add_years(day, years)
            .or_inconsistent(poll, "elects a term that ends beyond the calendar")?;

        let mut term = Term::new(day, ends_on, election.seats, Some(id.to_string()));
        // A local rule may need more winners to form a committee, but not to keep it in office.
        term.min_members = Some(election.committee(poll.rules.rules(), Formation::Minimum).least);
        let mut stored_term = insert_term(ctx, community, current_term, term)?;
        audit::record(
            ctx,
            community,
            None,
            Action::TermBegun,
            &stored_term.id,
            &[("poll", id.as_str().into())],
        )?;

        seat_winners(ctx, &mut stored_term, poll, &ranking, &names, None)?;
        stored_term.save(ctx)?;
    } else if let Some(stored_term) =
        current_term.as_mut().filter(is_running).filter(|_| election.scope == Scope::Vacancies)
    {
        // If a re-vote fails, the tied seats become ordinary vacancies.
        stored_term.term.tied_seats.take_if(|tied| poll.revote_of.as_deref() == Some(&tied.poll));
        if has_winners {
            let announced_on = polls::local_day(poll, poll.meeting().notice_at.min(final_at))?;
            stored_term.term.make_room(id, election.seats, poll.find_max_seats()?, announced_on);
            seat_winners(ctx, stored_term, poll, &ranking, &names, Some(day))?;
        }
        stored_term.save(ctx)?;
    }
    Ok(())
}

pub(super) fn apply_recalls(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    poll: &Poll,
    day: Date,
) -> Result<()> {
    for recall in list_recalls(&poll.items, &poll.meaning) {
        let result = counting::certified_result(ctx, &poll.row.id)?.result;
        let item = result
            .items
            .get(recall.position)
            .or_inconsistent(poll, "has a certificate that lacks a recall item")?;
        let member = recall.find_sitting(&stored_term.term).map(|member| member.id.clone());
        if let Some(member) = member.filter(|_| item.readings.by_rule.verdict == Verdict::Carried) {
            let event = Event {
                poll: Some(poll.row.id.to_string()),
                ..new_event(ctx, EventKind::Recalled, &member, day)
            };
            apply_event(ctx, stored_term, None, &event)?;
            stored_term.save(ctx)?;
        }
    }
    Ok(())
}

/// Returns the election's result, with any ties resolved by lot, and the candidates' names as on
/// the ballot.
fn load_ranking(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<(Ranking, Vec<String>)>> {
    if poll.election().is_none() {
        return Ok(None);
    }

    let result = counting::certified_result(ctx, &poll.row.id)?.result;
    let election = result
        .into_election()
        .or_inconsistent(poll, "has a certificate that lacks its election")?;
    let ItemOutcome { verdict, elected, alternates, ties, .. } = election.readings.by_rule;
    let mut ranking = Ranking { verdict, elected, alternates, ties };
    let names: Vec<String> = election.options.into_iter().map(|option| option.name).collect();

    let drawn = match ties::get_tie_draw(ctx, &poll.row.id) {
        Ok(draw) => draw.outcome,
        Err(Error::NotFound) => None,
        Err(error) => return Err(error),
    };
    if let Some((_, results)) = drawn {
        let find = |drawn: &[String]| {
            drawn
                .iter()
                .filter_map(|name| names.iter().position(|known_name| known_name == name))
                .collect()
        };
        for result in results {
            ranking.resolve_tie(&result.tie, find(&result.seats), find(&result.alternates));
        }
    }

    Ok(Some((ranking, names)))
}

/// Returns the seats that the election has left tied, unless a draw has filled them.
pub(super) fn find_tied_seats(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<TiedSeats>> {
    Ok(load_ranking(ctx, poll)?.and_then(|(ranking, _)| ranking.to_tied_seats(poll)))
}

impl Ranking {
    fn to_tied_seats(&self, poll: &Poll) -> Option<TiedSeats> {
        let count = self.ties.iter().map(|tie| tie.seats).fold(0, u16::saturating_add);
        (count > 0).then(|| TiedSeats { poll: poll.row.id.to_string(), count })
    }

    fn resolve_tie(&mut self, tie: &Tie, seated_candidates: Vec<usize>, alternates: Vec<usize>) {
        // Candidates who tied for a seat rank before all other alternates. Those who tied for the
        // last alternate places rank after them.
        let listed_at =
            self.alternates.iter().position(|candidate| tie.candidates.contains(candidate));
        let rank = if tie.seats > 0 { 0 } else { listed_at.unwrap_or(self.alternates.len()) };

        self.alternates.retain(|candidate| !tie.candidates.contains(candidate));
        let lower_ranked = self.alternates.split_off(rank.min(self.alternates.len()));
        self.alternates.extend(alternates.into_iter().chain(lower_ranked));
        self.elected.extend(seated_candidates);
        self.ties.retain(|open| open.candidates != tie.candidates);
    }
}

/// Adds the winners who are not in the term yet. `day` is `None` for a new term's first members:
/// they need no event or notice, because the election result is already published.
fn seat_winners(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    poll: &Poll,
    ranking: &Ranking,
    names: &[String],
    day: Option<Date>,
) -> Result<()> {
    // The seats of an earlier poll's tie stay reserved after an ordinary by-election.
    if let Some(tied_seats) = ranking.to_tied_seats(poll) {
        stored_term.term.tied_seats = Some(tied_seats);
    }

    let mut ranked_members = Vec::new();
    for position in ranking.elected.iter().chain(&ranking.alternates) {
        let name =
            names.get(*position).or_inconsistent(poll, "has a winner who is not a candidate")?;
        ranked_members.push(take_or_build_member(ctx, stored_term, poll, *position, name)?);
    }
    let winners: Vec<String> =
        ranked_members.iter().take(ranking.elected.len()).map(|member| member.id.clone()).collect();

    // A by-election's alternates rank after the existing ones. A re-vote's alternates rank before
    // them, because they tied for a seat.
    let is_by_election =
        poll.revote_of.is_none() && stored_term.term.poll.as_deref() != Some(&poll.row.id);
    let may_follow_revote = poll.revote_of.is_none() && stored_term.term.tied_seats.is_some();
    let ranks_last = is_by_election || may_follow_revote;
    let members = &mut stored_term.term.members;
    let first_alternate = members.iter().position(|member| member.seated_on.is_none());
    let lower_ranked =
        members.split_off(first_alternate.filter(|_| !ranks_last).unwrap_or(members.len()));
    members.extend(ranked_members.into_iter().chain(lower_ranked));

    for id in winners {
        // A winner for whom the committee has no room stays an alternate.
        let has_vacancy = stored_term.term.count_vacancies() > 0;
        let starts_on = stored_term.term.starts_on;
        let unseated_winner = stored_term
            .term
            .find_member_mut(&id)
            .filter(|member| has_vacancy && member.standing() == Standing::Alternate);
        match (unseated_winner, day) {
            (None, _) => {}
            (Some(member), None) => member.seated_on = Some(starts_on),
            (Some(_), Some(day)) => {
                let day =
                    stored_term.term.events.iter().map(|event| event.day).fold(day, Date::max);
                let event = Event {
                    poll: Some(poll.row.id.to_string()),
                    ..new_event(ctx, EventKind::Elected, &id, day)
                };
                apply_event(ctx, stored_term, None, &event)?;
            }
        }
    }
    Ok(())
}

/// If the candidate is already in the term, removes and returns that member. Otherwise builds a new
/// member.
fn take_or_build_member(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    poll: &Poll,
    position: usize,
    name: &str,
) -> Result<Member> {
    let candidate = poll.election().and_then(|election| election.candidates.get(position));
    let photo = candidate.and_then(|candidate| candidate.photo).map(|digest| digest.to_string());
    let candidacy = Some(Candidacy { poll: poll.row.id.to_string(), position, photo });

    // The name on the ballot is fixed, but the member's record uses any later correction.
    let on_roll = nominations::trace_candidate(ctx, poll, position)?;
    let name = match (&on_roll, candidate) {
        (Some(current), Some(published)) if current.name != published.name => current.name.as_str(),
        _ => name,
    };
    let holding = on_roll.as_ref().map(|current| current.holding.clone());

    let is_same_person = |member: &Member| match (&member.holding, &holding) {
        _ if member.candidacy == candidacy => true,
        _ if member.left_on.is_some() => false,
        (Some(old_holding), Some(new_holding)) if old_holding.holder.identity.is_some() => {
            old_holding.holder.identity == new_holding.holder.identity
        }
        (Some(old_holding), Some(new_holding)) => {
            old_holding.holder.name == new_holding.holder.name
                && old_holding.unit == new_holding.unit
        }
        _ => member.name == name,
    };
    if let Some(index) = stored_term.term.members.iter().position(is_same_person) {
        return Ok(Member { candidacy, ..stored_term.term.members.remove(index) });
    }

    // A recall shows only the name on the ballot, so add the building to distinguish two members
    // with the same name.
    let has_namesake = stored_term
        .term
        .members
        .iter()
        .any(|member| member.left_on.is_none() && member.name == name);
    let name = match &on_roll {
        Some(current) if has_namesake => format!("{name}（{}）", current.building),
        _ => name.to_owned(),
    };
    Ok(Member { id: ctx.new_uuid(), name, candidacy, holding, ..Member::default() })
}
