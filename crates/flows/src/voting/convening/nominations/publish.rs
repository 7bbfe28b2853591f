//! Orders the candidates and publishes the list (候选人公示).

use yepiao_assembly::course::Publication as Hung;
use yepiao_assembly::nomination::conflict::may_stand;
use yepiao_election::package::{Candidate, Warning};
use yepiao_store::voting::candidate_order::{self, Order, OrderRule};
use yepiao_store::voting::nomination::NominationStatus;

use crate::base::files::{self, Kind, Owner};
use crate::voting::convening::nominations::offices::find_staff;
use crate::voting::convening::nominations::order::{
    AcceptedCandidate, accepted_candidates, order_by_draw, order_by_strokes,
};
use crate::voting::convening::nominations::{
    FormCounts, RemovalCause, check_candidates, count_forms, list_doubts,
};
use crate::voting::convening::prelude::*;
use crate::{Explanation, InvalidField};

/// The method for ordering the candidates.
pub enum OrderMethod<'p> {
    /// Orders by the stroke count of the surname (姓氏笔画). If there are ties, the chair must give
    /// the numbers of all nominations in the desired order, and a reason.
    Strokes(Option<(&'p [String], &'p str)>),
    /// Orders the candidates by the result of the last random draw.
    Draw,
}

/// The order of the candidates, and how it was decided.
#[derive(Default)]
struct CandidateOrder {
    positions: Vec<usize>,
    /// `None` if the candidates are ordered by stroke count.
    draw_seq: Option<i64>,
    tied_names: Vec<Vec<String>>,
    reason: Option<String>,
}

fn resolve_order(
    ctx: &mut Context<'_>,
    poll: &Poll,
    accepted: &[AcceptedCandidate],
    method: &OrderMethod<'_>,
) -> Result<CandidateOrder> {
    let manual_order = match method {
        OrderMethod::Draw => {
            let (positions, seq) = order_by_draw(ctx, poll, accepted)?;
            return Ok(CandidateOrder { positions, draw_seq: Some(seq), ..Default::default() });
        }
        OrderMethod::Strokes(manual_order) => manual_order,
    };

    let stroke_order = order_by_strokes(accepted);
    let groups = stroke_order.propose();
    let proposed: Vec<usize> = groups.iter().flat_map(|group| group.members.clone()).collect();

    let name = |position: &usize| accepted.get(*position).map(|entry| entry.candidate.name.clone());
    let tied_groups = groups.iter().filter(|group| group.doubt.is_some());
    let mut tied_names: Vec<Vec<String>> =
        tied_groups.map(|group| group.members.iter().filter_map(name).collect()).collect();

    let (positions, reason) = match manual_order {
        None if tied_names.is_empty() => (proposed.clone(), None),
        None => return Err(missing_order_error()),
        Some((numbers, reason)) => {
            let position =
                |number: &String| accepted.iter().position(|entry| entry.number == *number);
            let positions: Option<Vec<usize>> = numbers.iter().map(position).collect();
            let positions = positions
                .filter(|positions| stroke_order.allows(positions))
                .ok_or(Refusal::OrderWrong)?;
            (positions, Some(fields::line("reason", reason, 200)?))
        }
    };

    // Owners are told which alphabetic names are not in their default places.
    let moved_names: Vec<String> = positions
        .iter()
        .zip(&proposed)
        .filter(|(placed, _)| stroke_order.is_alphabetic(**placed))
        .filter(|(placed, default)| name(placed) != name(default))
        .filter_map(|(placed, _)| name(placed))
        .collect();
    if !moved_names.is_empty() {
        tied_names.push(moved_names);
    }

    Ok(CandidateOrder { positions, draw_seq: None, tied_names, reason })
}

fn missing_order_error() -> Error {
    let missing = |pointer: &str, messages: [&str; 2]| InvalidField {
        pointer: pointer.to_owned(),
        code: "empty",
        messages: messages.map(str::to_owned),
    };
    let fields = vec![
        missing(
            "/order",
            [
                "请按顺序列出全部候选人的报名编号，建议的顺序见 GET …/candidates",
                "List all nomination numbers in order. GET …/candidates proposes an order",
            ],
        ),
        missing("/reason", ["请写明这样排列的理由", "Give the reason for this order"]),
    ];
    let messages = [
        "有的姓名按笔画分不出先后，请写明顺序和理由，或者抽签",
        "Some names cannot be sorted by stroke count. Set the order yourself and give a reason, \
         or draw lots",
    ];

    let explanation = Explanation { messages: messages.map(str::to_owned), latest: None, fields };
    Error::Explained(Refusal::OrderInDoubt, Box::new(explanation))
}

/// Publishes the list. If one was published before, this replaces it and the full publication
/// period starts again.
pub fn publish(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    method: &OrderMethod<'_>,
) -> Result<()> {
    check_candidates(ctx, poll)?;
    let (accepted, undecided) = accepted_candidates(ctx, poll)?;
    for entry in &accepted {
        for member in find_staff(ctx, access.community(), std::slice::from_ref(&entry.person))? {
            may_stand(&member.offices).map_err(Refusal::Stands)?;
        }
    }

    let order = resolve_order(ctx, poll, &accepted, method)?;
    let ordered_entries = || order.positions.iter().filter_map(|position| accepted.get(*position));
    let candidates: Vec<Candidate> =
        ordered_entries().map(|entry| entry.candidate.clone()).collect();
    let ids: Vec<&NominationId> = ordered_entries().map(|entry| &entry.id).collect();
    let row = Order {
        poll_id: poll.row.id.clone(),
        rule: if order.draw_seq.is_some() { OrderRule::Draw } else { OrderRule::Strokes },
        draw_seq: order.draw_seq,
        undecided: column::to_json("candidate_orders.undecided", &order.tied_names)?,
        reason: order.reason.clone(),
        nominations: column::to_json("candidate_orders.nominations", &ids)?,
    };

    polls::publish_candidates(ctx, access, poll, candidates, undecided)?;
    Ok(candidate_order::save_order(ctx.conn, &row)?)
}

/// Ids of the published nominations, in their order.
pub(crate) fn published_ids(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<NominationId>> {
    let Some(order) =
        candidate_order::find(ctx.conn, &poll.row.id)?.filter(|_| poll.row.candidates.is_some())
    else {
        return Ok(Vec::new());
    };
    Ok(column::from_json("candidate_orders.nominations", &order.nominations)?)
}

/// Ids of the nominations whose candidates were struck off after the announcement.
pub(super) fn list_struck_ids(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<NominationId>> {
    let ids = published_ids(ctx, poll)?;
    let positions = poll.removed_candidates.iter().map(|removed| removed.strike.candidate);
    Ok(positions.filter_map(|position| ids.get(position).cloned()).collect())
}

/// The nomination at this position of the published list. `None` if it was erased.
pub(crate) fn find_published_content(
    ctx: &mut Context<'_>,
    poll: &Poll,
    position: usize,
) -> Result<Option<super::Content>> {
    let Some(id) = published_ids(ctx, poll)?.into_iter().nth(position) else { return Ok(None) };
    match super::load(ctx, poll, &id) {
        Ok(stored) => Ok(stored.content),
        Err(Error::NotFound) => Ok(None),
        Err(error) => Err(error),
    }
}

/// Whether the published list shows this photo.
pub(super) fn shows_photo(poll: &Poll, digest: &str) -> bool {
    let candidates: &[Candidate] = poll.election().map_or(&[], |election| &election.candidates);
    let mut photos = candidates.iter().filter_map(|candidate| candidate.photo);
    photos.any(|photo| photo.to_string() == digest)
}

/// Whether the accepted candidates differ from the published list, which must then be published
/// again. A change in a candidate's age, or the sale of one of their several flats, is ignored.
pub(crate) fn differs_from_published(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    let ids = published_ids(ctx, poll)?;
    let (accepted, undecided) = accepted_candidates(ctx, poll)?;
    let published: &[Candidate] = poll.election().map_or(&[], |election| &election.candidates);
    let essentials = |candidate: &Candidate| Candidate {
        age_band: String::new(),
        building: String::new(),
        ..candidate.clone()
    };

    let is_unchanged = |(id, published): (&NominationId, &Candidate)| {
        accepted
            .iter()
            .any(|entry| entry.id == *id && essentials(&entry.candidate) == essentials(published))
    };
    let same_length = ids.len() == accepted.len() && ids.len() == published.len();
    Ok(undecided > 0 || !same_length || !ids.iter().zip(published).all(is_unchanged))
}

/// Whether the published candidates have to be checked or published again.
pub(crate) fn is_list_outdated(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    if poll.phase() != Phase::CandidatesPublished {
        return Ok(false);
    }

    let has_doubts = !list_doubts(ctx, poll)?.is_empty();
    Ok(has_doubts || differs_from_published(ctx, poll)?)
}

/// A published candidate who has withdrawn or been rejected since.
pub struct DroppedCandidate {
    /// The position in the published list.
    pub position: usize,
    pub status: NominationStatus,
    pub removal: Option<RemovalCause>,
}

/// Lists the candidates whom the next list will leave out. After the announcement there is no next
/// list, and candidates are struck off instead.
fn list_dropped(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<DroppedCandidate>> {
    if poll.phase() != Phase::CandidatesPublished {
        return Ok(Vec::new());
    }

    let mut dropped = Vec::new();
    for (position, id) in published_ids(ctx, poll)?.iter().enumerate() {
        let stored = super::load(ctx, poll, id)?;
        let status = stored.row.standing;
        if matches!(status, NominationStatus::Withdrawn | NominationStatus::Rejected) {
            let removal = stored.content.and_then(|content| content.removal);
            dropped.push(DroppedCandidate { position, status, removal });
        }
    }
    Ok(dropped)
}

pub struct PublishedList {
    /// The time of publication and the list's digest.
    pub publication: Hung,
    /// The candidates, in the order in which they are listed.
    pub candidates: Vec<Candidate>,
    pub dropped: Vec<DroppedCandidate>,
    pub forms_left_out: FormCounts,
    /// The method used to order the candidates, with the reasons for it.
    pub order: Order,
    /// Groups of names that are tied under the ordering rule.
    pub tied_names: Vec<Vec<String>>,
    /// Warnings to check before anything is printed.
    pub warnings: Vec<Warning>,
}

/// Returns the published candidates of a poll. Fails with [`Error::NotFound`] if none are
/// published.
pub fn list(ctx: &mut Context<'_>, id: &PollId) -> Result<PublishedList> {
    let (poll, _) = polls::load_public(ctx, id)?;
    polls::check_candidates_public(ctx, &poll)?;
    let publication = poll.course.candidates().filter(|_| poll.row.candidates.is_some());
    let publication = publication.ok_or(Error::NotFound)?;

    let order = candidate_order::find(ctx.conn, id)?
        .or_inconsistent(id, "has published candidates but no ballot order")?;
    let undecided = column::from_json("candidate_orders.undecided", &order.undecided)?;
    let candidates = poll.election().map_or_default(|election| election.candidates.clone());

    Ok(PublishedList {
        publication,
        candidates,
        dropped: list_dropped(ctx, &poll)?,
        forms_left_out: count_forms(ctx, &poll)?,
        order,
        tied_names: undecided,
        warnings: poll.warnings(),
    })
}

/// Returns the photo with this digest from the published list.
pub fn published_photo(
    ctx: &mut Context<'_>,
    id: &PollId,
    digest: &str,
) -> Result<Zeroizing<Vec<u8>>> {
    let (poll, _) = polls::load_public(ctx, id)?;
    polls::check_candidates_public(ctx, &poll)?;
    if !shows_photo(&poll, digest) {
        return Err(Error::NotFound);
    }

    for nomination in published_ids(ctx, &poll)? {
        let owner = Owner(Kind::Nomination, &nomination);
        if let Some(photo) = files::list(ctx, owner)?.into_iter().find(|file| file.digest == digest)
        {
            return Ok(files::open(ctx, owner, &photo.id)?.1);
        }
    }
    Err(Error::NotFound)
}
