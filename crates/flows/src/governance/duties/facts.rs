//! Loads the data from which duties are derived, using a fixed number of queries for any number of
//! communities.

use yepiao_assembly::board::{EntryKind, Remainder};
use yepiao_assembly::filing::{MEMBERS_FOLDER, holds};
use yepiao_assembly::meaning::PollMeaning;
use yepiao_election::package::{AgendaItem, Scope};
use yepiao_store::governance::board::BoardEntryRow;
use yepiao_store::governance::duty::{self, MeetingPlanRow, PollItemsRow};

use crate::accounts::committee::StoredTerm;
use crate::accounts::prelude::*;
use crate::governance::board::parse_figures;
use crate::governance::lists::NamedList;
use crate::voting::convening::documents;
use crate::voting::convening::polls::signed_result::SignedResult;
use crate::voting::convening::polls::{self, ItemDecision, list_decisions};
use crate::voting::reports::filing::{self, Revisions};

/// How long after its creation a filed poll can still cause a duty. Decisions about the company
/// have no such limit, because they say which contract is in force.
const FOLLOW_UP: TimeDelta = TimeDelta::days(3 * 365);

/// The data needed to derive one community's duties.
#[derive(Default)]
pub(super) struct Facts {
    /// Oldest first.
    pub(super) polls: Vec<PollFacts>,
    pub(super) signed_votes: Vec<NamedList>,
    /// The meetings of the newest term.
    pub(super) meetings: Vec<MeetingPlanRow>,
    entries: Vec<(BoardEntryRow, Remainder)>,
    pub(super) rules_posted_at: Option<Timestamp>,
    /// When the oldest account of the property company was admitted.
    pub(super) company_admitted_at: Option<Timestamp>,
}

pub(super) struct PollFacts {
    pub(super) id: PollId,
    pub(super) phase: Phase,
    pub(super) is_public: bool,
    pub(super) items: Vec<AgendaItem>,
    pub(super) meaning: PollMeaning,
    /// `None` until the result is published.
    pub(super) result: Option<PollResult>,
    /// Whether the current winners have signed an uploaded list of their offices.
    pub(super) has_member_list: bool,
    /// Whether the filing documents have been submitted to the subdistrict office.
    pub(super) is_handed_in: bool,
}

pub(super) struct PollResult {
    pub(super) counted_at: Timestamp,
    /// When the winners became known, which is later than the count if a recount changed them.
    pub(super) elected_at: Timestamp,
    /// The outcome of each agenda item.
    pub(super) outcomes: Vec<ItemDecision>,
}

impl PollFacts {
    pub(super) const fn is_running(&self) -> bool {
        !matches!(self.phase, Phase::Final | Phase::Filed)
    }

    /// Lists the items that passed, each with its position and the chosen option.
    pub(super) fn list_passed_items(
        &self,
    ) -> impl Iterator<Item = (usize, &AgendaItem, Option<usize>)> {
        let outcomes = self.result.iter().flat_map(|result| &result.outcomes);
        self.items.iter().zip(outcomes).enumerate().filter_map(|(position, (item, outcome))| {
            match outcome {
                ItemDecision::Carried(offer) => Some((position, item, *offer)),
                ItemDecision::Undecided | ItemDecision::Rejected => None,
            }
        })
    }

    pub(super) fn has_elected_committee(&self) -> bool {
        self.list_passed_items().any(|(_, item, _)| {
            matches!(
                item,
                AgendaItem::Committee(election) if election.scope == Scope::Whole
            )
        })
    }
}

impl Facts {
    pub(super) fn find_poll(&self, id: &PollId) -> Option<&PollFacts> {
        self.polls.iter().find(|poll| poll.id == *id)
    }

    /// Lists board entries of one kind with their figures, including corrected and removed entries.
    pub(super) fn list_entries(
        &self,
        kind: EntryKind,
    ) -> impl Iterator<Item = &(BoardEntryRow, Remainder)> {
        self.entries.iter().filter(move |(row, _)| row.kind == kind)
    }

    /// Like [`Self::list_entries`], but excludes entries that have been corrected.
    pub(super) fn list_current_entries(
        &self,
        kind: EntryKind,
    ) -> impl Iterator<Item = &(BoardEntryRow, Remainder)> {
        let corrected_ids: HashSet<&BoardEntryId> =
            self.list_entries(kind).filter_map(|(row, _)| row.corrects.as_ref()).collect();
        self.list_entries(kind).filter(move |(row, _)| !corrected_ids.contains(&row.id))
    }
}

/// Loads the facts for each pair of community and newest term, in the order given.
pub(super) fn load_facts(
    ctx: &mut Context<'_>,
    communities: &[(&Community, Option<&StoredTerm>)],
) -> Result<Vec<Facts>> {
    let ids: Vec<&CommunityId> = communities.iter().map(|(community, _)| &community.id).collect();
    let term_ids: Vec<&TermId> =
        communities.iter().filter_map(|(_, term)| term.map(|term| &term.id)).collect();

    let mut facts: HashMap<CommunityId, Facts> = HashMap::new();
    let poll_rows = duty::list_polls(ctx.conn, &ids, ctx.now - FOLLOW_UP)?;
    for (community, poll) in load_polls(ctx, poll_rows)? {
        facts.entry(community).or_default().polls.push(poll);
    }
    for row in duty::list_recorded_votes(ctx.conn, &ids)? {
        facts
            .entry(row.community_id.clone())
            .or_default()
            .signed_votes
            .push(NamedList::from_row(row)?);
    }
    for row in duty::list_meetings(ctx.conn, &ids, &term_ids)? {
        facts.entry(row.community_id.clone()).or_default().meetings.push(row);
    }

    for (row, text) in duty::list_entries(ctx.conn, &ids)? {
        if let Some(figures) = parse_figures(&row, text.as_deref())? {
            facts.entry(row.community_id.clone()).or_default().entries.push((row, figures));
        }
    }

    for (community, at) in duty::list_rules_postings(ctx.conn, &ids)? {
        facts.entry(community).or_default().rules_posted_at = at;
    }
    for (community, at) in duty::list_company_admissions(ctx.conn, &ids)? {
        facts.entry(community).or_default().company_admitted_at = at;
    }

    Ok(ids.iter().map(|id| facts.remove(*id).unwrap_or_default()).collect())
}

/// The facts of these polls, each with its community's id.
pub(super) fn load_polls(
    ctx: &mut Context<'_>,
    rows: Vec<PollItemsRow>,
) -> Result<Vec<(CommunityId, PollFacts)>> {
    let is_published =
        |row: &&PollItemsRow| matches!(row.state, Phase::Published | Phase::Final | Phase::Filed);
    let published: Vec<&PollId> = rows.iter().filter(is_published).map(|row| &row.id).collect();
    let member_lists = documents::list_folders_with_files(
        ctx,
        published.iter().map(|poll| (*poll, MEMBERS_FOLDER)),
    )?;
    let mut with_member_list: HashSet<PollId> =
        member_lists.into_iter().map(|(poll, _)| poll.to_owned()).collect();
    for (poll, folder) in documents::list_joint_folders(ctx, &published)? {
        if holds(&folder, MEMBERS_FOLDER) {
            with_member_list.insert(poll.to_owned());
        }
    }

    let mut results = HashMap::new();
    for (id, counted_at, certificate) in duty::list_certificates(ctx.conn, &published)? {
        let result = SignedResult::parse(&certificate)?;
        let mut elected_at = counted_at;

        // Corrections are rare enough to have queries of their own.
        if result.supersedes.is_some() {
            let poll = polls::load_as_system(ctx, &id)?;
            let revisions = Revisions::load(ctx, &poll)?;
            elected_at = revisions.find_change_of_winners().unwrap_or(counted_at);
            if !revisions.has_list_by_winners(ctx, &poll)? {
                with_member_list.remove(&id);
            }
        }
        results
            .insert(id, PollResult { counted_at, elected_at, outcomes: list_decisions(&result) });
    }

    let unfiled = rows.iter().filter(|row| matches!(row.state, Phase::Published | Phase::Final));
    let filings = filing::load_histories(ctx, &unfiled.map(|row| &row.id).collect::<Vec<_>>())?;

    let mut polls = Vec::new();
    for PollItemsRow { community_id, id, state, public_since, items, meaning } in rows {
        let result = results.remove(&id);
        let has_member_list = with_member_list.contains(&id);
        let items = column::from_json("polls.items", &items)?;
        let meaning = column::from_json("polls.meaning", &meaning)?;
        let is_public = public_since.is_some();

        let hand_in = result
            .as_ref()
            .zip(filings.get(&id))
            .and_then(|(result, history)| history.find_submission_time(result.counted_at));
        let is_handed_in = hand_in.is_some();

        polls.push((
            community_id,
            PollFacts {
                id,
                phase: state,
                is_public,
                items,
                meaning,
                result,
                has_member_list,
                is_handed_in,
            },
        ));
    }
    Ok(polls)
}
