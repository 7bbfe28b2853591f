//! Lists the notices that must have been posted for a poll by now, each with its status. Overdue
//! notices stay in the list.

use yepiao_assembly::convener::Convener;
use yepiao_assembly::notice::Kind;
use yepiao_election::package::Scope;
use yepiao_store::accounts::community;
use yepiao_store::voting::notice as rows;

use crate::accounts::rehearsal;
use crate::voting::convening::notice_records::{
    Notice, current_publication, page, posting_summary,
};
use crate::voting::convening::prelude::*;
use crate::voting::reports::notices::disclosed::drop_outdated;

/// The status of a required notice.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PostingStatus {
    Unwritten,
    Draft,
    /// The notice is frozen, but some places have no photo of it yet.
    Unposted {
        missing: Vec<String>,
        has_photos: bool,
    },
    /// The notice has been posted at all required places since this time.
    Posted(Timestamp),
}

impl PostingStatus {
    /// Returns the sort key. Notices posted the longest come first, then those that still have to
    /// be posted at the fewest places.
    fn sort_key(&self) -> (u8, i64) {
        match self {
            Self::Posted(since) => (0, since.as_millis()),
            Self::Unposted { missing, .. } => (1, i64::try_from(missing.len()).unwrap_or(i64::MAX)),
            Self::Draft => (2, 0),
            Self::Unwritten => (3, 0),
        }
    }
}

/// A notice that must be posted.
#[derive(Debug)]
pub(crate) struct RequiredNotice {
    pub(crate) kind: Kind,
    /// The phase of the poll in which the notice is due. Those of one phase are posted together.
    pub(crate) phase: Phase,
    pub(crate) status: PostingStatus,
}

impl RequiredNotice {
    pub(crate) const fn is_posted(&self) -> bool {
        matches!(self.status, PostingStatus::Posted(_))
    }

    pub(crate) const fn is_frozen(&self) -> bool {
        matches!(self.status, PostingStatus::Unposted { .. } | PostingStatus::Posted(_))
    }

    /// Whether both are due together and need the same work next.
    pub(crate) fn can_be_grouped_with(&self, other: &Self) -> bool {
        self.phase == other.phase && self.is_frozen() == other.is_frozen()
    }
}

/// Lists the notices that the poll needs in its current and earlier phases, ordered by phase.
pub(crate) fn list_required_notices(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<Vec<RequiredNotice>> {
    let notices = page(ctx, poll, "", i64::MAX)?;
    let current = current_publication(poll);
    let mut required = Vec::new();

    for (kind, phase) in list_due_notices(ctx, poll)? {
        // A republished list needs a new notice.
        let digest = current.filter(|(published, _)| *published == kind).map(|(_, digest)| digest);
        let is_relevant = |notice: &&Notice| {
            notice.text.kind == kind
                && (notice.row.digest.is_none()
                    || digest.is_none_or(|digest| notice.text.names.contains(&digest)))
        };

        let mut statuses = Vec::new();
        for notice in notices.iter().filter(is_relevant) {
            statuses.push(match posting_summary(ctx, notice, ctx.now)? {
                None => PostingStatus::Draft,
                Some(summary) => {
                    let has_photos = summary.missing.len() < notice.places.len();
                    summary.since.map(Timestamp::from_millis).map_or(
                        PostingStatus::Unposted { missing: summary.missing, has_photos },
                        PostingStatus::Posted,
                    )
                }
            });
        }

        let status = statuses
            .into_iter()
            .min_by_key(PostingStatus::sort_key)
            .unwrap_or(PostingStatus::Unwritten);
        required.push(RequiredNotice { kind, phase, status });
    }

    Ok(required)
}

/// Lists the other notices that have to be finalised together with the one of this kind.
pub fn list_companions(ctx: &mut Context<'_>, poll: &Poll, kind: Kind) -> Result<Vec<Kind>> {
    let required = list_required_notices(ctx, poll)?;
    let Some(first) = required.iter().find(|notice| notice.kind == kind && !notice.is_frozen())
    else {
        return Ok(Vec::new());
    };

    let round = required.iter().filter(|notice| notice.can_be_grouped_with(first));
    Ok(round.map(|notice| notice.kind).filter(|other| *other != kind).collect())
}

/// The ids of the corrections that are final, but not posted in all their places. After voting,
/// only those that announce the latest ruling still matter.
pub(crate) fn list_unposted_corrections(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<Vec<NoticeId>> {
    let mut ids = Vec::new();
    for notice in page(ctx, poll, "", i64::MAX)?
        .into_iter()
        .filter(|notice| notice.text.kind == Kind::Correction)
        .filter(|notice| poll.phase() <= Phase::Open || !notice.meaning.disclosure.is_empty())
    {
        let summary = posting_summary(ctx, &notice, ctx.now)?;
        if summary.is_some_and(|summary| summary.since.is_none()) {
            ids.push(notice.row.id);
        }
    }
    drop_outdated(ctx, poll, ids)
}

/// Returns the phase in which staff are first prompted to post a notice. Two notices are posted one
/// phase early, which saves a trip to the notice boards.
const fn first_phase(kind: Kind, needed_in: Phase) -> Phase {
    match kind {
        Kind::CallForCandidates => Phase::RollPublished,
        Kind::Counting => Phase::Announced,
        _ => needed_in,
    }
}

fn is_required(poll: &Poll, kind: Kind) -> bool {
    match kind {
        Kind::CallForCandidates => poll.calls_for_candidates(),
        Kind::Candidates => poll.election().is_some(),
        // This notice only repeats the meeting notice.
        Kind::VotingOpens => false,
        // There is no point inviting owners to the count once voting has closed.
        Kind::Counting => poll.phase() <= Phase::Open,
        _ => true,
    }
}

/// Lists the notices that are due, ordered by phase and then by urgency.
fn list_due_notices(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<(Kind, Phase)>> {
    let current_phase = poll.phase();
    if matches!(current_phase, Phase::Draft | Phase::Cancelled) {
        return Ok(Vec::new());
    }

    let mut due = Vec::new();
    for phase in Phase::ALL {
        for &kind in Kind::due(phase) {
            if is_required(poll, kind) && first_phase(kind, phase) <= current_phase {
                due.push((kind, phase.min(current_phase)));
            }
        }
    }

    if rehearsal::is_rehearsal(ctx, &poll.row.community_id)? {
        due.retain(|(_, phase)| *phase == current_phase);
        return Ok(due);
    }

    if needs_group_notice(ctx, poll)? {
        due.push((Kind::GroupFormed, Phase::RollPublished));
    }
    if current_phase == Phase::Open && poll.course.extended().is_some() {
        due.insert(0, (Kind::Extension, Phase::Open));
    }
    due.sort_by_key(|(_, phase)| *phase);
    Ok(due)
}

/// Whether the poll needs a notice about its preparatory group: it has such a group, and no other
/// poll has announced it.
fn needs_group_notice(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    let row = &poll.row;
    let is_group_formed = community::by_id(ctx.conn, &row.community_id)?
        .is_some_and(|community| community.group_formed_on.is_some());
    let has_group = poll.origin.convener == Convener::PreparatoryGroup
        && poll.first_round().is_none()
        && (is_group_formed || poll.election().is_some_and(|item| item.scope == Scope::Whole));
    Ok(has_group
        && !rows::is_frozen_in_other_poll(ctx.conn, &row.community_id, &row.id, Kind::GroupFormed)?)
}
