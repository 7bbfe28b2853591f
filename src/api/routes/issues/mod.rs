//! Issues (议事厅) and objections to named lists: for visitors ([`public`]), and for the staff and the property company
//! ([`handle`]). [`company`] lists and removes the company's accounts.

mod company;
mod handle;
mod public;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::api::{Page, Router, to_rfc3339};
use crate::flows::issues::links::{Link, LinkKind, LinkStage, LinkTarget};
use crate::flows::issues::{self, IssueCount, IssueProgress};
use crate::flows::{Context, Error};
use crate::store::issue::{Issue, IssueState, Party};

pub(super) fn routes(router: &mut Router) {
    public::routes(router);
    handle::routes(router);
    company::routes(router);
}

/// Path parameters of an issue.
#[derive(Debug, Clone, Deserialize, utoipa::IntoParams)]
struct IssuePath {
    /// The community's id.
    community: String,
    /// The issue's number.
    #[param(value_type = i64, minimum = 1)]
    issue: String,
}

/// Parses a number in a path. What is no number does not exist.
fn parse_number<T: std::str::FromStr>(text: &str) -> Result<T, Error> {
    text.parse().ok().ok_or(Error::NotFound)
}

/// An issue as everybody sees it.
#[derive(Serialize, ToSchema)]
struct PublicIssue {
    number: i64,
    /// The id of the named list that this objects to.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    list: Option<String>,
    #[schema(format = DateTime)]
    at: String,
    /// `new` until the staff take it up. An objection to a list is unresolved until it is `closed`.
    state: IssueState,
    /// Written by the staff. Missing while the issue is `new`.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    summary: Option<String>,
    /// Who is responsible. Missing while the issue is `new`.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    party: Option<Party>,
    /// The last day for the answer.
    #[schema(format = Date)]
    due: String,
    overdue: bool,
    /// Progress and answer, oldest first.
    replies: Vec<IssueReply>,
    /// What the issue led to.
    links: Vec<IssueLink>,
}

/// A public report of progress, or the answer.
#[derive(Serialize, ToSchema)]
struct IssueReply {
    #[schema(format = DateTime)]
    at: String,
    party: Party,
    /// Whether the staff entered it for the property company.
    relayed: bool,
    /// Missing if the staff took it down.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    text: Option<String>,
    /// Whether it closed the issue.
    closes: bool,
}

/// A meeting, named list or poll that an issue led to.
#[derive(Serialize, ToSchema)]
struct IssueLink {
    kind: LinkKind,
    id: String,
    /// While it is `preparing`, only the staff can open it.
    stage: LinkStage,
    /// For a meeting, its newest entry on the board: the agenda, the resolutions or the cancellation.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    entry: Option<String>,
}

/// How many issues there are, on all pages.
#[derive(Serialize, ToSchema)]
struct IssueFigures {
    /// Those that are not closed.
    open: i64,
    /// Those of the open ones that are not taken up yet.
    waiting: i64,
    closed: i64,
}

impl From<IssueCount> for IssueFigures {
    fn from(IssueCount { open, waiting, closed }: IssueCount) -> Self {
        Self { open, waiting, closed }
    }
}

impl From<IssueProgress> for PublicIssue {
    fn from(IssueProgress { row, is_overdue, replies, links }: IssueProgress) -> Self {
        let to_reply = |issues::Reply { at, party, is_relayed, text, closes }: issues::Reply| IssueReply {
            at: to_rfc3339(at),
            party,
            relayed: is_relayed,
            text,
            closes,
        };
        Self {
            number: row.number,
            list: row.list_id,
            at: to_rfc3339(row.at),
            state: row.state,
            summary: row.summary,
            party: row.party,
            due: row.due,
            overdue: is_overdue,
            replies: replies.into_iter().map(to_reply).collect(),
            links: links
                .into_iter()
                .map(|(Link { kind, id }, LinkTarget { stage, entry })| IssueLink { kind, id, stage, entry })
                .collect(),
        }
    }
}

fn to_page<T>(
    ctx: &mut Context<'_>,
    rows: Vec<Issue>,
    fetch_limit: i64,
    to_view: impl FnMut(IssueProgress) -> T,
) -> Result<Page<T>, Error> {
    let loaded: Vec<IssueProgress> = rows.into_iter().map(|row| issues::load_progress(ctx, row)).collect::<Result<_, _>>()?;
    Ok(Page::new(loaded, fetch_limit, |issue| [issue.row.number.to_string()], to_view))
}
