//! What an issue has to do with the rest of the estate's affairs: what it led to, and the list that it objects to.

use serde::{Deserialize, Serialize};

use crate::assembly::course::Phase;
use crate::assembly::list::Purpose;
use crate::flows::audit::Action;
use crate::flows::issues::{Handling, handle};
use crate::flows::{CommunityAccess, Context, Error, FieldFault, Refusal, Result};
use crate::store::issue::Issue;
use crate::store::meeting::{self, MeetingState};
use crate::store::named_list::{self, StoredState};
use crate::store::{poll, text_enum};

/// Maximum number of links of one issue.
const MAX_LINKS: usize = 20;

text_enum! {
    pub(crate) enum LinkKind {
        /// A meeting of the committee.
        Meeting,
        /// A named list: a survey, or a stair's signed vote.
        List,
        Poll,
    }
}

text_enum! {
    /// How far the target of a link is.
    pub(crate) enum LinkStage {
        /// It is a draft, which only the staff can open.
        Preparing,
        Running,
        Ended,
        Cancelled,
    }
}

/// Something that an issue led to.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Link {
    pub(crate) kind: LinkKind,
    pub(crate) id: String,
}

/// What has become of it.
pub(crate) struct LinkTarget {
    pub(crate) stage: LinkStage,
    /// The newest entry of a meeting on the board.
    pub(crate) entry: Option<String>,
}

/// `None` if the community has no such thing.
pub(super) fn find_target(ctx: &mut Context<'_>, community: &str, link: &Link) -> Result<Option<LinkTarget>> {
    let stage = match link.kind {
        LinkKind::Meeting => return find_meeting(ctx, community, &link.id),
        LinkKind::List => find_list_stage(ctx, community, &link.id)?,
        LinkKind::Poll => find_poll_stage(ctx, community, &link.id)?,
    };
    Ok(stage.map(|stage| LinkTarget { stage, entry: None }))
}

fn find_meeting(ctx: &mut Context<'_>, community: &str, id: &str) -> Result<Option<LinkTarget>> {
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

/// A petition is not found, because the staff may not learn of it.
fn find_list_stage(ctx: &mut Context<'_>, community: &str, id: &str) -> Result<Option<LinkStage>> {
    let row = named_list::by_id(ctx.conn, community, id)?.filter(|row| row.purpose != Purpose::Petition);
    Ok(row.map(|row| match row.state {
        StoredState::Draft => LinkStage::Preparing,
        StoredState::Published => LinkStage::Running,
        StoredState::Closed => LinkStage::Ended,
        StoredState::Cancelled => LinkStage::Cancelled,
    }))
}

fn find_poll_stage(ctx: &mut Context<'_>, community: &str, id: &str) -> Result<Option<LinkStage>> {
    let row = poll::by_id(ctx.conn, id)?.filter(|row| row.community_id == community);
    Ok(row.map(|row| match row.state {
        Phase::Cancelled => LinkStage::Cancelled,
        _ if row.public_since.is_none() => LinkStage::Preparing,
        Phase::Published | Phase::Final | Phase::Filed => LinkStage::Ended,
        _ => LinkStage::Running,
    }))
}

/// Fails with [`Error::NotFound`] unless the staff can see this list.
pub(crate) fn check_list(ctx: &mut Context<'_>, community: &str, list: &str) -> Result<()> {
    find_list_stage(ctx, community, list)?.map(drop).ok_or(Error::NotFound)
}

/// Fails with [`Error::NotFound`] unless this list is public. Objections stay possible after it has closed: a neighbour may learn
/// of a lift only from the result.
pub(crate) fn check_objectable(ctx: &mut Context<'_>, community: &str, list: &str) -> Result<()> {
    find_list_stage(ctx, community, list)?.filter(|stage| *stage != LinkStage::Preparing).map(drop).ok_or(Error::NotFound)
}

/// Links a locked issue to something that it led to. Doing so twice changes nothing.
pub(crate) fn add(ctx: &mut Context<'_>, access: &CommunityAccess, mut row: Issue, link: Link) -> Result<Issue> {
    if row.party.is_none() {
        return Err(Refusal::IssueNotAssigned.into());
    }
    if find_target(ctx, access.community(), &link)?.is_none() {
        return Err(Refusal::Field { field: "id", reason: FieldFault::Unknown }.into());
    }
    let mut handling = Handling::parse(&row)?;
    if handling.links.contains(&link) {
        return Ok(row);
    }
    if handling.links.len() >= MAX_LINKS {
        return Err(Refusal::TooManyReplies.into());
    }
    let details = [("kind", link.kind.as_str().into()), ("id", link.id.as_str().into())];
    handling.links.push(link);
    row.handling = handling.to_json()?;
    handle::save(ctx, &access.into(), row, Action::IssueLinked, &details)
}
