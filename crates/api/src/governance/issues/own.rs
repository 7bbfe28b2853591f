//! An owner's own issues: read them, add to them, withdraw an objection to a list.

use yepiao_flows::accounts::communities;
use yepiao_flows::governance::issues::own;
use yepiao_flows::owners::pass;
use yepiao_flows::owners::raisers::Addition;
use yepiao_server::prelude::*;
use yepiao_server::views::own_statements::{NewAddition, OwnIssueView};

use crate::governance::issues::{IssuePath, parse_number};

/// An owner's issues and objections to named lists.
#[response]
struct OwnIssues {
    /// Newest first.
    items: Vec<OwnIssueView>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "issues", {
        list_own_issues: Public,
        add_to_issue: Public,
    });
}

/// List your own issues, as an owner.
///
/// These are the 20 newest that were raised with your pass, and the 20 newest that were raised with
/// your name and number.
#[route(GET, "/api/v1/public/communities/{community}/owner/issues")]
#[header("Yepiao-Secret", "The owner's pass")]
#[responds(200, "The issues, including your original text", OwnIssues)]
fn list_own_issues(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    let pass = call.secret();
    call.query_anonymous(move |ctx| {
        communities::load_public(ctx, &path.community)?;
        let owner = pass::authenticate_remembered(ctx, &path.community, &pass)?;
        let items = own::list_own(ctx, &path.community, &owner)?
            .into_iter()
            .map(OwnIssueView::from)
            .collect();
        reply::json(200, &OwnIssues { items })
    })
}

/// Add to your own issue, or withdraw your objection to a consultation.
///
/// Both are possible until the issue is closed. Somebody else's issue gives `404`.
#[route(POST, "/api/v1/public/communities/{community}/issues/{issue}/additions")]
#[header("Yepiao-Secret", "The owner's pass")]
#[responds(204, "Stored")]
async fn add_to_issue(call: Call, path: PathParams<IssuePath>, body: Body<NewAddition>) -> Answer {
    call.check_attempt_limit()?;
    let pass = call.secret();
    call.write_anonymous(body.raw_bytes(), move |ctx| {
        communities::load_public(ctx, &path.community)?;
        let addition = Addition::from(body.read()?);
        let owner = addition.authenticate(ctx, &path.community, &pass)?;
        own::add_to_issue(ctx, &path.community, &owner, parse_number(&path.issue)?, &addition)?;

        // Check the pass again, because on PostgreSQL the phone number can be changed back between
        // two statements.
        addition.authenticate(ctx, &path.community, &pass)?;
        Ok(Ok(reply::no_content()))
    })
    .await
}
