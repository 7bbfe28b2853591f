//! Finds the running polls that elect or recall members of the committee.

use crate::assembly::course::Phase;
use crate::assembly::duties::Duty;
use crate::assembly::term::Member;
use crate::election::outcome::Subject;
use crate::election::package::{AgendaItem, Scope};
use crate::flows::accounts::committee::StoredTerm;
use crate::flows::base::column;
use crate::flows::{Context, Result};
use crate::store::voting::poll;
use crate::store::{Millis, text_enum};

text_enum! {
    /// The kind of change that a poll makes to the committee.
    pub(crate) enum PollPurpose { Recall, ByElection, Renewal }
}

impl PollPurpose {
    /// Returns the purpose of the election among a poll's items, or `None` if there is no election.
    pub(crate) fn of_election(items: &[AgendaItem]) -> Option<Self> {
        let elects = |scope| items.iter().any(|item| matches!(item, AgendaItem::Committee(election) if election.scope == scope));
        elects(Scope::Whole).then_some(Self::Renewal).or_else(|| elects(Scope::Vacancies).then_some(Self::ByElection))
    }

    /// Whether a public poll with this purpose fulfils the duty.
    pub(crate) const fn fulfils(self, duty: Duty) -> bool {
        matches!(
            (self, duty),
            (Self::ByElection, Duty::FillSeat) | (Self::Renewal, Duty::FillSeat | Duty::ElectAnew | Duty::BeginRenewal)
        )
    }
}

/// A poll about the committee that is neither final nor cancelled.
pub(crate) struct RunningPoll {
    pub(crate) id: String,
    pub(crate) title: String,
    pub(crate) purpose: PollPurpose,
    pub(crate) is_public: bool,
    /// The ids of the members whom the poll proposes to recall.
    pub(crate) recalled: Vec<String>,
}

/// The index and title of each agenda item that is a recall (罢免).
pub(crate) fn list_recalls(items: &[AgendaItem]) -> Vec<(usize, &str)> {
    let mut recalls = Vec::new();
    for (index, item) in items.iter().enumerate() {
        if let AgendaItem::Matter(matter) = item
            && matter.subject == Subject::Committee
        {
            recalls.push((index, matter.title.as_str()));
        }
    }
    recalls
}

pub(crate) fn list_running_polls(ctx: &mut Context<'_>, stored_term: &StoredTerm) -> Result<Vec<RunningPoll>> {
    let mut running_polls = Vec::new();
    for row in poll::page(ctx.conn, &stored_term.community, false, (Millis::MIN, ""), i64::MAX)? {
        if matches!(row.state, Phase::Final | Phase::Filed | Phase::Cancelled) {
            continue;
        }
        let items: Vec<AgendaItem> = column::from_json("polls.items", &row.items)?;
        let titles = list_recalls(&items);
        let is_recalled = |member: &&Member| titles.iter().any(|(_, title)| *title == member.recall_title());
        let recalled: Vec<String> = stored_term.term.sitting().filter(is_recalled).map(|member| member.id.clone()).collect();
        let purpose = match PollPurpose::of_election(&items) {
            Some(purpose) => purpose,
            None if recalled.is_empty() => continue,
            None => PollPurpose::Recall,
        };
        running_polls.push(RunningPoll {
            id: row.id,
            title: row.title,
            purpose,
            is_public: row.public_since.is_some(),
            recalled,
        });
    }
    Ok(running_polls)
}
