//! This module links an issue to the meetings, lists and polls that resulted from it. It also
//! checks the list that an issue objects to.

use yepiao_assembly::list::Purpose;
use yepiao_store::governance::issue::Issue;
use yepiao_store::governance::meeting::{self, MeetingState};
use yepiao_store::governance::named_list::{self, StoredListState};
use yepiao_store::voting::poll;

use crate::accounts::prelude::*;
use crate::governance::issues::{HandlingRecord, handle};

/// Maximum number of links of one issue.
const MAX_LINKS: usize = 20;

text_enum! {
    pub enum LinkKind {
        /// A meeting of the committee.
        Meeting,
        /// A named list, such as a survey or a recorded vote.
        List,
        Poll,
    }
}

text_enum! {
    /// The progress of a linked meeting, list or poll.
    pub enum LinkStage {
        /// The target is a draft, which only staff can see.
        Preparing,
        Running,
        Ended,
        Cancelled,
    }
}

/// A reference to a meeting, list or poll that resulted from an issue.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Link {
    pub kind: LinkKind,
    pub id: String,
}

/// The current state of a linked meeting, list or poll.
pub struct LinkTarget {
    pub stage: LinkStage,
    /// For a meeting, the id of its newest board entry.
    pub entry: Option<BoardEntryId>,
}

/// Returns `None` if the link's target does not exist in this community.
pub(super) fn find_target(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    link: &Link,
) -> Result<Option<LinkTarget>> {
    let stage = match link.kind {
        LinkKind::Meeting => return find_meeting_target(ctx, community, &MeetingId::new(&link.id)),
        LinkKind::List => find_list_stage(ctx, community, &NamedListId::new(&link.id))?,
        LinkKind::Poll => find_poll_stage(ctx, community, &PollId::new(&link.id))?,
    };
    Ok(stage.map(|stage| LinkTarget { stage, entry: None }))
}

fn find_meeting_target(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &MeetingId,
) -> Result<Option<LinkTarget>> {
    let Some(row) = meeting::find(ctx.conn, community, id)? else { return Ok(None) };
    let stage = match row.state {
        MeetingState::Called => LinkStage::Running,
        MeetingState::Held if row.called_on.is_some() => LinkStage::Running,
        MeetingState::Draft | MeetingState::Held => LinkStage::Preparing,
        MeetingState::Posted => LinkStage::Ended,
        MeetingState::Cancelled => LinkStage::Cancelled,
    };
    Ok(Some(LinkTarget { stage, entry: row.notice_entry.or(row.agenda_entry) }))
}

/// Returns `None` for a petition, because staff must not learn that it exists.
fn find_list_stage(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &NamedListId,
) -> Result<Option<LinkStage>> {
    let row =
        named_list::by_id(ctx.conn, community, id)?.filter(|row| row.purpose != Purpose::Petition);
    Ok(row.map(|row| match row.state {
        StoredListState::Draft => LinkStage::Preparing,
        StoredListState::Published => LinkStage::Running,
        StoredListState::Closed => LinkStage::Ended,
        StoredListState::Cancelled => LinkStage::Cancelled,
    }))
}

fn find_poll_stage(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &PollId,
) -> Result<Option<LinkStage>> {
    let row = poll::by_id(ctx.conn, id)?.filter(|row| row.community_id == *community);
    Ok(row.map(|row| match row.state {
        Phase::Cancelled => LinkStage::Cancelled,
        _ if row.public_since.is_none() => LinkStage::Preparing,
        Phase::Published | Phase::Final | Phase::Filed => LinkStage::Ended,
        _ => LinkStage::Running,
    }))
}

/// Fails with [`Error::NotFound`] unless staff can see this list.
pub fn check_list_exists(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    list: &NamedListId,
) -> Result<()> {
    find_list_stage(ctx, community, list)?.map(drop).ok_or(Error::NotFound)
}

/// Fails with [`Error::NotFound`] unless this list is public. A closed list still accepts
/// objections, because a neighbour may first hear of a project, such as a lift, from the result.
pub fn check_list_is_public(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    list: &NamedListId,
) -> Result<()> {
    find_list_stage(ctx, community, list)?
        .filter(|stage| *stage != LinkStage::Preparing)
        .map(drop)
        .ok_or(Error::NotFound)
}

/// Links a locked issue to a meeting, list or poll. Adding the same link again changes nothing.
pub fn add_link(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    mut row: Issue,
    link: Link,
) -> Result<Issue> {
    if row.party.is_none() {
        return Err(Refusal::IssueNotAssigned.into());
    }
    if find_target(ctx, access.community(), &link)?.is_none() {
        return Err(Refusal::Field { field: "id", reason: FieldError::Unknown }.into());
    }

    let mut handling_record = HandlingRecord::parse(&row)?;
    if handling_record.links.contains(&link) {
        return Ok(row);
    }
    if handling_record.links.len() >= MAX_LINKS {
        return Err(Refusal::TooManyReplies.into());
    }

    let details = [("kind", link.kind.as_str().into()), ("id", link.id.as_str().into())];
    handling_record.links.push(link);
    row.handling = handling_record.to_json()?;
    handle::save_and_log(ctx, &access.into(), row, Action::IssueLinked, &details)
}
