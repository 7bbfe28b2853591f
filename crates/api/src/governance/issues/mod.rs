//! Routes for issues (议事厅) and objections to named lists.
//!
//! [`public`] serves visitors, [`own`] serves reporters, and [`handle`] serves staff and the
//! property company. [`company`] lists and removes the company's accounts.

mod approval;
mod company;
mod handle;
mod own;
mod public;

use yepiao_assembly::relay::Enterer;
use yepiao_flows::governance::issues::links::{Link, LinkKind, LinkStage, LinkTarget};
use yepiao_flows::governance::issues::{self, IssueCount, IssueProgress, PublishedReply};
use yepiao_server::prelude::*;
use yepiao_server::views::own_statements::HeldReply;
use yepiao_server::views::take_downs::TakeDownMark;
use yepiao_store::governance::issue::{Issue, IssueState, Party};

pub(crate) fn routes(router: &mut Router) {
    public::routes(router);
    own::routes(router);
    handle::routes(router);
    approval::routes(router);
    company::routes(router);
}

/// Path parameters of an issue.
#[path_params]
struct IssuePath {
    /// The community's id.
    community: CommunityId,
    /// The issue's number.
    #[param(value_type = i64, minimum = 1)]
    issue: String,
}

/// Parses a number in a path. Any other text gives [`Error::NotFound`].
fn parse_number<T: std::str::FromStr>(text: &str) -> Result<T, Error> {
    text.parse().ok().ok_or(Error::NotFound)
}

/// The public view of an issue.
#[response]
struct PublicIssue {
    number: i64,
    /// The id of the consultation, if the issue is an objection to one.
    list: Option<String>,
    /// When the issue was raised.
    at: Rfc3339,
    /// `new` until staff accept the issue. An objection to a consultation is unresolved until it is
    /// `closed`.
    state: IssueState,
    /// When the objection was withdrawn. A withdrawn objection is `closed`, and has no `summary` or
    /// `party` if it was never accepted.
    withdrawn_at: Option<Rfc3339>,
    /// A summary written by staff. Missing while the issue is `new`.
    summary: Option<String>,
    /// Present if staff have replaced the summary.
    summary_replaced: Option<TakeDownMark>,
    /// The responsible party. Missing while the issue is `new`.
    party: Option<Party>,
    /// The deadline for the answer.
    #[schema(format = Date)]
    due: String,
    /// The deadline that the issue had when it was raised. Present only if staff have changed it.
    #[schema(format = Date)]
    first_due: Option<String>,
    overdue: bool,
    /// Whether the issue is still unanswered after `first_due`. Extending the deadline does not
    /// reset this flag.
    past_first_due: bool,
    /// Progress reports and answers, oldest first.
    replies: Vec<IssueReply>,
    /// The texts of the replies that await approval. Present only if you send the issue's secret.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    held_replies: Vec<HeldReply>,
    /// The meetings, named lists and polls that resulted from the issue.
    links: Vec<IssueLink>,
}

/// A public progress report or the final answer.
#[response]
struct IssueReply {
    /// When the reply was recorded.
    at: Rfc3339,
    party: Party,
    /// Whether staff entered the reply on behalf of another party (代录).
    relayed: bool,
    /// The role that entered a relayed reply.
    relayed_by: Option<Enterer>,
    /// Says who took the text down, and when.
    taken_down: Option<TakeDownMark>,
    /// Present and true until staff approve this reply from the property company, or take it down.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    awaits_approval: bool,
    /// Missing if staff took the text down, or have not approved it.
    text: Option<String>,
    /// Whether this reply closed the issue.
    closes: bool,
}

/// A meeting, consultation or poll that resulted from an issue.
#[response]
struct IssueLink {
    kind: LinkKind,
    id: String,
    /// The stage of the linked item. In the stage `preparing`, only staff can see the item.
    stage: LinkStage,
    /// For a meeting, the id of its newest board entry: the agenda, the resolutions or the
    /// cancellation.
    entry: Option<String>,
}

/// The number of issues across all pages.
#[response(as = IssueFigures)]
struct IssueCounts {
    /// The number of issues that are not closed.
    open: i64,
    /// The number of issues that staff have not accepted yet. `open` includes them.
    waiting: i64,
    closed: i64,
    /// The number of withdrawn objections to the list, if any. `closed` includes them.
    withdrawn: Option<i64>,
}

impl From<IssueCount> for IssueCounts {
    fn from(IssueCount { open, waiting, closed, withdrawn }: IssueCount) -> Self {
        Self { open, waiting, closed, withdrawn: (withdrawn > 0).then_some(withdrawn) }
    }
}

impl From<IssueProgress> for PublicIssue {
    fn from(progress: IssueProgress) -> Self {
        let IssueProgress { row, take_downs, replies, held_positions, links, .. } = progress;

        let find_mark = |part: i64| take_downs.get(&part).map(TakeDownMark::from);
        let to_reply =
            |(position, PublishedReply { at, party, is_relayed, relayed_by, text, closes, .. })| {
                IssueReply {
                    at: to_rfc3339(at),
                    party,
                    relayed: is_relayed,
                    relayed_by: is_relayed.then(|| relayed_by.unwrap_or(Enterer::Staff)),
                    taken_down: find_mark(position),
                    awaits_approval: held_positions.contains(&position),
                    text,
                    closes,
                }
            };

        Self {
            number: row.number,
            list: row.list_id.map(String::from),
            at: to_rfc3339(row.at),
            state: row.state,
            withdrawn_at: progress.withdrawn_at.map(to_rfc3339),
            summary: row.summary,
            summary_replaced: find_mark(0),
            party: row.party,
            due: row.due.to_string(),
            first_due: progress.first_due.map(|day| day.to_string()),
            overdue: progress.is_overdue,
            past_first_due: progress.is_past_first_due,
            replies: (1_i64..).zip(replies).map(to_reply).collect(),
            held_replies: Vec::new(),
            links: links
                .into_iter()
                .map(|(Link { kind, id }, LinkTarget { stage, entry })| IssueLink {
                    kind,
                    id,
                    stage,
                    entry: entry.map(String::from),
                })
                .collect(),
        }
    }
}

fn build_issue_page<T>(
    ctx: &mut Context<'_>,
    rows: Vec<Issue>,
    fetch_limit: i64,
    to_view: impl FnMut(IssueProgress) -> T,
) -> Result<Page<T>, Error> {
    let loaded = rows.into_iter().map(|row| issues::load_progress(ctx, row));
    let key = |issue: &IssueProgress| [issue.row.number.to_string()];
    Ok(Page::new(loaded.collect::<Result<_, _>>()?, fetch_limit, key, to_view))
}
