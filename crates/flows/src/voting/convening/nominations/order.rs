//! Orders the candidates by the stroke count of their names, or by a random draw that anybody can
//! reproduce.
//!
//! A draw is announced with its entrants and the source of its seed, before the seed can be known.
//! The announcement is public and never changes. The seed is then entered once. Another draw is
//! allowed only if there are new candidates, so that nobody can redraw until they like the result.
//! If a candidate withdraws, the others keep their order, because each entrant's sort key depends
//! only on the seed and that entrant.

use yepiao_assembly::course::CourseRefusal;
use yepiao_assembly::nomination::Form;
use yepiao_assembly::nomination::namesakes::distinct_buildings;
use yepiao_assembly::nomination::order::draw::draw;
use yepiao_assembly::nomination::order::{Doubt, StrokeOrder, compound_surname};
use yepiao_election::package::{AgendaItem, Candidate, Warning, agenda_warnings};
use yepiao_store::voting::candidate_draw::{self, Draw as Row};
use yepiao_store::voting::nomination::NominationStatus;

use crate::voting::convening::nominations::eligibility::{
    DoubtedCandidate, TracedNomination, check_candidates, list_doubts, trace,
};
use crate::voting::convening::nominations::offices::RollPerson;
use crate::voting::convening::nominations::{build_circumstances, load_all};
use crate::voting::convening::prelude::*;

pub(super) struct AcceptedCandidate {
    pub(super) id: NominationId,
    pub(super) number: String,
    /// The candidate as published.
    pub(super) candidate: Candidate,
    pub(super) person: RollPerson,
    surname_length: usize,
    form: Form,
}

/// All accepted candidates, oldest nomination first, and the number of undecided nominations.
pub(super) fn accepted_candidates(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<(Vec<AcceptedCandidate>, u32)> {
    let today = build_circumstances(ctx, poll, true, &[])?.today;
    let mut candidates = Vec::new();
    let mut undecided = 0_u32;
    for stored in load_all(ctx, poll)?.iter().filter(|stored| stored.content.is_some()) {
        if stored.row.standing == NominationStatus::InReview {
            undecided = undecided.saturating_add(1);
        }
        if stored.row.standing != NominationStatus::Accepted {
            continue;
        }

        let TracedNomination { row, content, .. } = trace(ctx, &poll.row.community_id, stored)?;
        let candidate = content
            .nomination
            .candidate(today)
            .or_inconsistent(poll, "has a candidate who has not consented")?;
        let surname_length = content.surname.unwrap_or_else(|| compound_surname(&candidate.name));
        let form = content.nomination.form().clone();
        let person = RollPerson::of_nomination(&row.holder, &content);
        candidates.push(AcceptedCandidate {
            id: row.id,
            number: row.number,
            candidate,
            person,
            surname_length,
            form,
        });
    }

    let buildings = distinct_buildings(
        &candidates.iter().map(|entry| (&entry.form, entry.number.as_str())).collect::<Vec<_>>(),
    );
    for (entry, building) in candidates.iter_mut().zip(buildings) {
        entry.candidate.building = building;
    }
    Ok((candidates, undecided))
}

/// The candidates that would be published now, oldest nomination first, and the number of undecided
/// nominations.
pub(crate) fn preview_candidates(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<(Vec<Candidate>, u32)> {
    let (accepted, undecided) = accepted_candidates(ctx, poll)?;
    Ok((accepted.into_iter().map(|entry| entry.candidate).collect(), undecided))
}

pub(super) fn order_by_strokes(accepted: &[AcceptedCandidate]) -> StrokeOrder {
    StrokeOrder::new(
        accepted.iter().map(|entry| (entry.candidate.name.as_str(), entry.surname_length)),
    )
}

/// A candidate who takes part in a random draw.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entrant {
    /// The nomination's id, which is not public.
    pub id: NominationId,
    /// The entrant's label in the draw. It is the name, followed by the building if two names are
    /// equal, and by the nomination's number if the buildings are equal too.
    pub text: String,
}

fn build_entrants(accepted: &[AcceptedCandidate]) -> Vec<Entrant> {
    let is_ambiguous = |entry: &AcceptedCandidate, key: fn(&Form) -> (&str, &str)| {
        accepted.iter().filter(|other| key(&other.form) == key(&entry.form)).count() > 1
    };
    let text = |entry: &AcceptedCandidate| {
        // Use the building from the form. The published building can change when a candidate with
        // the same name withdraws.
        let name = &entry.form.name;
        let building = entry.form.building();
        if is_ambiguous(entry, |form| (&form.name, form.building())) {
            format!("{name}（{building} {}）", entry.number)
        } else if is_ambiguous(entry, |form| (&form.name, "")) {
            format!("{name}（{building}）")
        } else {
            name.clone()
        }
    };

    accepted.iter().map(|entry| Entrant { id: entry.id.clone(), text: text(entry) }).collect()
}

/// A random draw of the candidates' order, with its result.
pub struct CandidateDraw {
    pub row: Row,
    /// The entrants as announced.
    pub entrants: Vec<Entrant>,
    /// Positions of the entrants in the drawn order; `None` until the seed is entered.
    pub order: Option<Vec<usize>>,
}

impl CandidateDraw {
    fn from_row(row: Row) -> Result<Self> {
        let entrants: Vec<Entrant> = column::from_json("candidate_draws.entrants", &row.entrants)?;
        let order = row.seed.as_deref().map(|seed| draw_order(seed, &entrants)).transpose()?;
        Ok(Self { row, entrants, order })
    }

    /// Whether the draw includes all these candidates.
    fn includes_all(&self, accepted: &[AcceptedCandidate]) -> bool {
        accepted.iter().all(|entry| self.entrants.iter().any(|entrant| entrant.id == entry.id))
    }
}

fn draw_order(seed: &str, entrants: &[Entrant]) -> Result<Vec<usize>> {
    let texts: Vec<String> = entrants.iter().map(|entrant| entrant.text.clone()).collect();
    Ok(draw(seed, &texts).map_err(|_| Refusal::DrawUnusable)?)
}

/// All draws of a poll, oldest first.
pub(crate) fn list_draws(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<CandidateDraw>> {
    candidate_draw::all(ctx.conn, &poll.row.id)?.into_iter().map(CandidateDraw::from_row).collect()
}

/// Returns the result of the last draw: indices into `accepted` in the drawn order, and the draw's
/// number. Fails if the draw has no seed yet or does not include every candidate.
pub(super) fn order_by_draw(
    ctx: &mut Context<'_>,
    poll: &Poll,
    accepted: &[AcceptedCandidate],
) -> Result<(Vec<usize>, i64)> {
    let last = list_draws(ctx, poll)?.pop();
    let last = last.filter(|last| last.includes_all(accepted)).ok_or(Refusal::DrawMissing)?;
    let order = last.order.ok_or(Refusal::DrawMissing)?;
    let ids =
        order.iter().filter_map(|position| last.entrants.get(*position)).map(|entrant| &entrant.id);
    let positions =
        ids.filter_map(|id| accepted.iter().position(|entry| entry.id == *id)).collect();
    Ok((positions, last.row.seq))
}

/// Fails if the list of candidates can no longer be changed.
pub(super) fn check_list_editable(poll: &Poll) -> Result<(), Refusal> {
    match poll.phase() {
        Phase::Nominating | Phase::CandidatesPublished => Ok(()),
        Phase::RollPublished => Err(Refusal::ReviewsNotBegun),
        _ => Err(Refusal::NominationClosed),
    }
}

/// Announces a random draw among the accepted candidates, with the source of its seed and the
/// earliest time at which the seed can be known.
pub fn announce_draw(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
    source: &str,
    seed_known_at: Timestamp,
) -> Result<CandidateDraw> {
    let poll = polls::lock(ctx, access, poll)?;
    check_list_editable(&poll)?;
    let source = fields::line("source", source, 200)?;
    fields::require_future("seed_from", seed_known_at, ctx.now)?;

    let (accepted, undecided) = accepted_candidates(ctx, &poll)?;
    if undecided > 0 {
        return Err(Refusal::Course(CourseRefusal::NominationsUndecided(undecided)).into());
    }
    if accepted.is_empty() {
        return Err(Refusal::Course(CourseRefusal::NoCandidates).into());
    }
    check_candidates(ctx, &poll)?;

    let earlier_draws = list_draws(ctx, &poll)?;
    if earlier_draws.last().is_some_and(|last| last.includes_all(&accepted)) {
        return Err(Refusal::DrawnAlready.into());
    }

    let entrants = build_entrants(&accepted);
    draw_order("-", &entrants)?;
    let row = Row {
        poll_id: poll.row.id.clone(),
        seq: i64::try_from(earlier_draws.len()).unwrap_or(i64::MAX),
        entrants: column::to_json("candidate_draws.entrants", &entrants)?,
        source,
        seed_from: seed_known_at,
        announced_at: ctx.now,
        seed: None,
        seeded_at: None,
    };
    candidate_draw::add(ctx.conn, &row)?;

    let details = [("seq", row.seq.into())];
    audit::record_in_community(ctx, access, Action::DrawAnnounced, &row.poll_id, &details)?;
    CandidateDraw::from_row(row)
}

/// Sets the seed of the last draw. Allowed only once.
pub fn enter_seed(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
    seed: &str,
) -> Result<CandidateDraw> {
    let poll = polls::lock(ctx, access, poll)?;
    check_list_editable(&poll)?;
    let seed = fields::line("seed", seed, 200)?;

    let last = list_draws(ctx, &poll)?.pop();
    let last = last.filter(|last| last.row.seed.is_none()).ok_or(Refusal::DrawMissing)?;
    if last.row.seed_from > ctx.now {
        return Err(Refusal::DrawTooEarly.into());
    }

    draw_order(&seed, &last.entrants)?;
    if !candidate_draw::set_seed(ctx.conn, &poll.row.id, last.row.seq, &seed, ctx.now)? {
        return Err(Refusal::DrawMissing.into());
    }

    let details = [("seq", last.row.seq.into())];
    audit::record_in_community(ctx, access, Action::DrawSeeded, &poll.row.id, &details)?;
    list_draws(ctx, &poll)?.pop().or_inconsistent(&poll, "has no draw of lots")
}

/// A candidate in a proposed order.
pub struct ListedCandidate {
    /// The nomination's number.
    pub number: String,
    /// The name as it will be published.
    pub name: String,
    /// The building as it will be published.
    pub building: String,
    /// The nomination numbers of the candidates who may be listed before or after this one.
    pub can_swap_with: Vec<String>,
}

/// The list of candidates that could be published now.
pub struct CandidateListPreview {
    /// The accepted candidates, grouped by stroke count. A `Doubt` explains why a group must be
    /// ordered manually.
    pub groups: Vec<(Vec<ListedCandidate>, Option<Doubt>)>,
    /// Number of nominations that still need a decision.
    pub undecided_count: u32,
    /// Whether this list differs from the published list.
    pub has_changes: bool,
    pub doubts: Vec<DoubtedCandidate>,
    /// Warnings to check before anything is printed.
    pub warnings: Vec<Warning>,
    /// All draws, oldest first.
    pub draws: Vec<CandidateDraw>,
}

/// Returns the list that would be published now.
pub fn preview_candidate_list(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
) -> Result<CandidateListPreview> {
    let poll = polls::load(ctx, access, poll)?;
    let (accepted, undecided) = accepted_candidates(ctx, &poll)?;

    let stroke_order = order_by_strokes(&accepted);
    let list_swappable = |position: usize| -> Vec<String> {
        let others = accepted.iter().enumerate();
        let swappable = others.filter(|(other, _)| stroke_order.can_swap(position, *other));
        swappable.map(|(_, entry)| entry.number.clone()).collect()
    };
    let to_list_item = |position: &usize| {
        accepted.get(*position).map(|entry| ListedCandidate {
            number: entry.number.clone(),
            name: entry.candidate.name.clone(),
            building: entry.candidate.building.clone(),
            can_swap_with: list_swappable(*position),
        })
    };
    let groups = stroke_order
        .propose()
        .iter()
        .map(|group| (group.members.iter().filter_map(to_list_item).collect(), group.doubt))
        .collect();

    let mut items = poll.items.clone();
    for item in &mut items {
        if let AgendaItem::Committee(item) = item {
            item.candidates = accepted.iter().map(|entry| entry.candidate.clone()).collect();
        }
    }

    let differs = poll.row.candidates.is_some() && super::differs_from_published(ctx, &poll)?;
    Ok(CandidateListPreview {
        groups,
        undecided_count: undecided,
        has_changes: differs,
        doubts: list_doubts(ctx, &poll)?,
        warnings: agenda_warnings(&items),
        draws: list_draws(ctx, &poll)?,
    })
}

pub fn public_draws(ctx: &mut Context<'_>, id: &PollId) -> Result<Vec<CandidateDraw>> {
    let (poll, _) = polls::load_public(ctx, id)?;
    polls::check_candidates_public(ctx, &poll)?;
    list_draws(ctx, &poll)
}
