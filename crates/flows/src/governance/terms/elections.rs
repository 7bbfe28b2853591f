//! Records final poll results as facts of the terms: an election starts a term or fills seats, and
//! a successful recall removes a member.
//!
//! Each poll is applied once. This includes polls that became final before the service stored
//! terms.

use yepiao_assembly::seats::Fact;
use yepiao_assembly::term::{Candidacy, Event, EventKind, Member, Term, add_years};
use yepiao_election::package::Scope;
use yepiao_election::rules::Formation;
use yepiao_store::accounts::community;
use yepiao_store::governance::term;
use yepiao_store::voting::poll_step;

use crate::accounts::committee::{
    StoredTerm, insert_term, list_recalls, load_law_and_day, load_law_and_today, lock_current,
};
use crate::governance::duties;
use crate::governance::terms::events::record_facts;
use crate::governance::terms::release_abandoned_seats;
use crate::voting::convening::nominations;
use crate::voting::convening::polls::signed_result::{ItemOutcome, Tie, Verdict};
use crate::voting::convening::prelude::*;
use crate::voting::results::counting;
use crate::voting::results::ties::{self, TieResult};

/// An election's result, as counted under the poll's rule set. Candidates are indexes into the
/// published list.
struct Ranking {
    verdict: Verdict,
    elected: Vec<usize>,
    alternates: Vec<usize>,
    ties: Vec<Tie>,
    /// Those of `elected` who won their seats by lot.
    drawn: Vec<usize>,
    /// The candidates' names, as on the ballot.
    names: Vec<String>,
}

/// Applies the community's final polls that have not been applied, oldest first.
pub(crate) fn apply_final_polls(ctx: &mut Context<'_>, community: &CommunityId) -> Result<()> {
    if term::list_unapplied_polls(ctx.conn, Some(community))?.is_empty() {
        return Ok(());
    }

    community::lock(ctx.conn, community)?;
    for (_, id) in term::list_unapplied_polls(ctx.conn, Some(community))? {
        let poll = polls::load_as_system(ctx, &id)?;
        // A re-vote can become final before the tied election does. Apply the election first.
        if let Some(tied_poll) = poll.revote_of()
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
    let id = &poll.row.id;
    let Some(mut stored_term) = lock_current(ctx, &poll.row.community_id)? else { return Ok(()) };
    let (_, today) = load_law_and_today(ctx, &stored_term.community)?;
    let term = &mut stored_term.term;
    if !term.includes_election(id) || term.has_ended(today) || ties::is_outdated_revote(ctx, &poll)?
    {
        return Ok(());
    }
    let Some(ranking) = load_ranking(ctx, &poll)? else { return Ok(()) };

    let mut facts = Vec::new();
    if !ranking.drawn.is_empty() {
        facts.push(Fact::TieEnded { poll: id.to_string(), notice: None });
    }
    facts.extend(list_placements(ctx, term, &poll, &ranking, &ranking.drawn, today)?);
    record_facts(ctx, &mut stored_term, facts)
}

/// When an applied poll took effect. A re-vote that became final first had to wait for the tied
/// election.
pub(super) fn find_final_time(ctx: &mut Context<'_>, poll: &Poll) -> Result<Timestamp> {
    let final_at = poll_step::ended_at(ctx.conn, &poll.row.id)?;
    let final_at = final_at.or_inconsistent(poll, "is final but has no final step")?;
    let Some(tied_poll) = poll.revote_of() else { return Ok(final_at) };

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

    let (Some(election), Some(ranking)) = (poll.election(), load_ranking(ctx, poll)?) else {
        return Ok(());
    };
    if ties::is_outdated_revote(ctx, poll)? {
        return Ok(());
    }

    let has_winners = !matches!(
        ranking.verdict,
        Verdict::TooFewTookPart | Verdict::TooFewElected | Verdict::Annulled
    );
    let tie = Some(ranking.count_tied_seats())
        .filter(|seats| *seats > 0)
        .map(|seats| Fact::Tied { poll: id.to_string(), seats });

    if election.scope == Scope::Whole && has_winners {
        let legal_range = &law.term_years.value;
        let adopted = duties::find_term_years(ctx, community, final_at)?;
        let years = adopted.unwrap_or(legal_range.max).max(legal_range.min).min(legal_range.max);
        let ends_on = add_years(day, years)
            .or_inconsistent(poll, "elects a term that ends beyond the calendar")?;

        let members = find_people(ctx, &[], poll, &ranking, &ranking.elected)?;
        let (seats, seated) = (election.seats, ranking.elected.len());
        let mut term = Term::new([day, ends_on], seats, Some(id.to_string()), members, seated);
        term.record(tie, day);
        // A local rule may need more winners to form a committee, but not to keep it in office.
        term.min_members = Some(election.committee(poll.rules.rules(), Formation::Minimum).least);
        let stored_term = insert_term(ctx, community, current_term, term)?;
        let details = [("poll", id.as_str().into())];
        stored_term.log(ctx, None, Action::TermBegun, &details)?;
    } else if let Some(stored_term) =
        current_term.as_mut().filter(is_running).filter(|_| election.scope == Scope::Vacancies)
    {
        let term = &mut stored_term.term;
        let mut facts = Vec::new();
        if let Some(tied_poll) = poll.revote_of() {
            // Even if a re-vote fails, the tied seats become ordinary vacancies.
            facts.push(Fact::TieEnded { poll: tied_poll.to_string(), notice: None });
        } else if has_winners {
            let announced_on = polls::local_day(poll, poll.meeting().notice_at.min(final_at))?;
            let max_seats = poll.find_max_seats()?;
            facts = term.seating().make_room(id, election.seats, max_seats, announced_on);
        }
        if has_winners {
            facts.extend(list_placements(ctx, term, poll, &ranking, &ranking.elected, day)?);
            facts.extend(tie);
        }
        record_facts(ctx, stored_term, facts)?;
    }
    Ok(())
}

pub(super) fn apply_recalls(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    poll: &Poll,
    day: Date,
) -> Result<()> {
    let id = &poll.row.id;
    for recall in list_recalls(&poll.items, &poll.meaning) {
        let result = counting::certified_result(ctx, id)?.result;
        let item = result
            .items
            .get(recall.position)
            .or_inconsistent(poll, "has a certificate that lacks a recall item")?;
        let term = &stored_term.term;
        let Some(member) = recall.find_sitting(term) else { continue };

        let is_recorded = term
            .has_fact(|fact| matches!(fact, Fact::Changed(old) if old.is_recall(id, &member.id)));
        if item.readings.by_rule.verdict == Verdict::Carried && !is_recorded {
            let day = member.seated_on().map_or(day, |since| since.max(day));
            let fact = new_decision(ctx, poll, EventKind::Recalled, &member.id, day);
            record_facts(ctx, stored_term, vec![fact])?;
        }
    }
    Ok(())
}

fn new_decision(
    ctx: &mut Context<'_>,
    poll: &Poll,
    kind: EventKind,
    member: &str,
    day: Date,
) -> Fact {
    let poll = Some(poll.row.id.to_string());
    Fact::Changed(Event { poll, ..Event::new(ctx.new_uuid(), kind, member, day) })
}

/// Returns the election's result, with any ties resolved by lot.
fn load_ranking(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Ranking>> {
    if poll.election().is_none() {
        return Ok(None);
    }

    let result = counting::certified_result(ctx, &poll.row.id)?.result;
    let election = result
        .into_election()
        .or_inconsistent(poll, "has a certificate that lacks its election")?;
    let ItemOutcome { verdict, elected, alternates, ties, .. } = election.readings.by_rule;
    let names = election.options.into_iter().map(|option| option.name).collect();
    let mut ranking = Ranking { verdict, elected, alternates, ties, drawn: Vec::new(), names };

    let drawn = match ties::get_tie_draw(ctx, &poll.row.id) {
        Ok(draw) => draw.outcome,
        Err(Error::NotFound) => None,
        Err(error) => return Err(error),
    };
    for result in drawn.iter().flat_map(|(_, results)| results) {
        ranking.resolve_tie(result);
    }
    Ok(Some(ranking))
}

/// Counts the seats that the election has left tied, unless a draw has filled them.
pub(super) fn count_tied_seats(ctx: &mut Context<'_>, poll: &Poll) -> Result<u16> {
    Ok(load_ranking(ctx, poll)?.map_or(0, |ranking| ranking.count_tied_seats()))
}

impl Ranking {
    fn count_tied_seats(&self) -> u16 {
        self.ties.iter().map(|tie| tie.seats).fold(0, u16::saturating_add)
    }

    fn resolve_tie(&mut self, TieResult { tie, seats, alternates, .. }: &TieResult) {
        let find = |name| self.names.iter().position(|known_name| known_name == name);
        let winners = seats.iter().filter_map(find);
        self.elected.extend(winners.clone());
        self.drawn.extend(winners);

        // Candidates who tied for a seat rank before all other alternates. Those who tied for the
        // last alternate places rank after them.
        let listed_at =
            self.alternates.iter().position(|candidate| tie.candidates.contains(candidate));
        let rank = if tie.seats > 0 { 0 } else { listed_at.unwrap_or(self.alternates.len()) };

        self.alternates.retain(|candidate| !tie.candidates.contains(candidate));
        let lower_ranked = self.alternates.split_off(rank.min(self.alternates.len()));
        self.alternates.extend(alternates.iter().filter_map(find).chain(lower_ranked));
        self.ties.retain(|open| open.candidates != tie.candidates);
    }
}

/// Enrols the `winners` and the alternates, and lists the facts that give them their places. A
/// winner for whom the committee has no room stays an alternate.
fn list_placements(
    ctx: &mut Context<'_>,
    term: &mut Term,
    poll: &Poll,
    ranking: &Ranking,
    winners: &[usize],
    day: Date,
) -> Result<Vec<Fact>> {
    let people = find_people(ctx, &term.members, poll, ranking, winners)?;

    // A by-election's alternates rank after the existing ones. A re-vote's alternates rank before
    // all others, because they tied for a seat.
    let id = Some(poll.row.id.to_string());
    let ranks_first = poll.revote_of().is_some() || (term.poll == id && ranking.ties.is_empty());
    let members = people.iter().map(|person| person.id.clone()).collect();
    let mut facts = vec![Fact::Listed { poll: id, members, ranks_first }];

    let day = term.events().iter().map(|event| event.day).fold(day, Date::max);
    for winner in people.iter().take(winners.len()) {
        facts.push(new_decision(ctx, poll, EventKind::Elected, &winner.id, day));
    }
    for person in people {
        term.enrol(person);
    }
    Ok(facts)
}

/// Returns the `winners` and then the alternates.
fn find_people(
    ctx: &mut Context<'_>,
    known: &[Member],
    poll: &Poll,
    ranking: &Ranking,
    winners: &[usize],
) -> Result<Vec<Member>> {
    let mut known = known.to_vec();
    known.sort_by_key(|member| member.left_on().is_some());

    let mut people = Vec::new();
    for &position in winners.iter().chain(&ranking.alternates) {
        let name = ranking.names.get(position);
        let name = name.or_inconsistent(poll, "has a winner who is not a candidate")?;
        people.push(take_or_build_member(ctx, &mut known, poll, position, name)?);
    }
    Ok(people)
}

/// Takes the candidate out of the `known` people, or else builds a new member. A former member
/// keeps their id, so that no correction can give one person two seats.
fn take_or_build_member(
    ctx: &mut Context<'_>,
    known: &mut Vec<Member>,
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
        (Some(old_holding), Some(new_holding)) if old_holding.holder.identity.is_some() => {
            old_holding.holder.identity == new_holding.holder.identity
        }
        (Some(old_holding), Some(new_holding)) => {
            old_holding.holder.name == new_holding.holder.name
                && old_holding.unit == new_holding.unit
        }
        _ => member.left_on().is_none() && member.name == name,
    };

    // A recall shows only the name on the ballot, so add the building to distinguish two members
    // with the same name.
    let has_namesake = known.iter().any(|member| member.left_on().is_none() && member.name == name);
    let mut member = match (known.iter().position(is_same_person), &on_roll) {
        (Some(index), _) => known.remove(index),
        (None, Some(current)) if has_namesake => {
            Member::new(ctx.new_uuid(), format!("{name}（{}）", current.building), None)
        }
        (None, _) => Member::new(ctx.new_uuid(), name.to_owned(), None),
    };
    if member.holding.is_none() || (member.left_on().is_some() && member.candidacy != candidacy) {
        member.holding = holding;
    }
    member.candidacy = candidacy;
    Ok(member)
}
