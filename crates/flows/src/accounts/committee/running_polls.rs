//! Finds the running polls that elect or recall members of the committee.

use yepiao_assembly::duties::Duty;
use yepiao_assembly::meaning::PollMeaning;
use yepiao_election::package::{AgendaItem, Scope};
use yepiao_store::voting::poll;

use crate::accounts::committee::recalls::{RecallItem, list_recalls};
use crate::accounts::committee::{StoredTerm, load_law_and_day, load_law_and_today, lock_current};
use crate::accounts::prelude::*;

text_enum! {
    /// The kind of change that a poll makes to the committee.
    pub enum PollPurpose { Recall, ByElection, Renewal }
}

impl PollPurpose {
    /// Returns the purpose of the election among a poll's items, or `None` if there is no election.
    pub(crate) fn of_election(items: &[AgendaItem]) -> Option<Self> {
        let elects = |scope| {
            items.iter().any(
                |item| matches!(item, AgendaItem::Committee(election) if election.scope == scope),
            )
        };
        elects(Scope::Whole)
            .then_some(Self::Renewal)
            .or_else(|| elects(Scope::Vacancies).then_some(Self::ByElection))
    }

    /// Whether a public poll with this purpose fulfils the duty.
    pub(crate) const fn fulfils(self, duty: Duty) -> bool {
        matches!(
            (self, duty),
            (Self::ByElection, Duty::FillSeat)
                | (Self::Renewal, Duty::FillSeat | Duty::ElectAnew | Duty::BeginRenewal)
        )
    }
}

/// A poll about the committee that is neither final nor cancelled.
pub struct RunningPoll {
    pub id: PollId,
    pub title: String,
    pub purpose: PollPurpose,
    pub is_public: bool,
    /// The number of seats to be filled.
    pub seats: Option<u16>,
    /// The ids of the members whom the poll proposes to recall.
    pub recalled: Vec<String>,
    /// The members in `recalled` whose permissions are currently restricted. A public poll
    /// restricts all of them, and a draft restricts only those who were added recently.
    pub bound: Vec<String>,
}

fn list_recalled_members(stored_term: &StoredTerm, recalls: &[RecallItem<'_>]) -> Vec<String> {
    let term = &stored_term.term;
    term.sitting()
        .filter(|member| recalls.iter().any(|recall| recall.is_about(term, member)))
        .map(|member| member.id.clone())
        .collect()
}

/// Records who drafted a poll's recalls and when. This determines how long the draft restricts the
/// members concerned.
pub(crate) fn note_recall_drafts(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
    recalls: &[RecallItem<'_>],
) -> Result<()> {
    if recalls.is_empty() {
        return Ok(());
    }

    let Some(mut stored_term) = lock_current(ctx, access.community())? else { return Ok(()) };
    let (_, today) = load_law_and_today(ctx, access.community())?;
    let mut has_changed = false;
    for member in list_recalled_members(&stored_term, recalls) {
        has_changed |=
            stored_term.term.note_recall_draft(poll, &member, &access.caller().account, today);
    }
    if has_changed { stored_term.save(ctx) } else { Ok(()) }
}

pub fn list_running_polls(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
) -> Result<Vec<RunningPoll>> {
    let mut running_polls = Vec::new();
    for row in poll::page(ctx.conn, &stored_term.community, false, TimeCursor::START, i64::MAX)? {
        if matches!(row.state, Phase::Final | Phase::Filed | Phase::Cancelled) {
            continue;
        }

        let items: Vec<AgendaItem> = column::from_json("polls.items", &row.items)?;
        let meaning: PollMeaning = column::from_json("polls.meaning", &row.meaning)?;
        let recalled = list_recalled_members(stored_term, &list_recalls(&items, &meaning));
        let purpose = match PollPurpose::of_election(&items) {
            Some(purpose) => purpose,
            None if recalled.is_empty() => continue,
            None => PollPurpose::Recall,
        };

        let is_public = row.public_since.is_some();
        let mut bound = recalled.clone();
        if !is_public && !bound.is_empty() {
            let (_, created_on) = load_law_and_day(ctx, &stored_term.community, row.created_at)?;
            let (_, today) = load_law_and_today(ctx, &stored_term.community)?;
            bound.retain(|member| {
                stored_term.term.is_bound_by_draft(&row.id, created_on, member, today)
            });
        }

        let seats = items.iter().find_map(|item| {
            if let AgendaItem::Committee(election) = item { Some(election.seats) } else { None }
        });
        running_polls.push(RunningPoll {
            id: row.id,
            title: row.title,
            purpose,
            is_public,
            seats,
            recalled,
            bound,
        });
    }

    Ok(running_polls)
}
