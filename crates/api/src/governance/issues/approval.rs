//! Lets staff publish a reply from the property company.

use yepiao_flows::governance::issues::{approval, handle};
use yepiao_server::prelude::*;

use crate::governance::issues::{IssuePath, parse_number};

/// The reply to publish.
#[request]
struct ReplyApproval {
    /// Its position among the issue's replies, from 1.
    #[schema(minimum = 1)]
    reply: i64,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "issues", {
        approve_issue_reply: Access::community(Permission::HandleIssues),
    });
}

/// Publish a reply that awaits approval.
///
/// Read it first with `POST …/look`. To reject it, take it down. Nothing changes if the reply is
/// already public or was taken down. Only the chair, members and supervisors may do this.
#[route(POST, "/api/v1/communities/{community}/issues/{issue}/approvals")]
#[responds(204, "The reply no longer awaits approval")]
fn approve_issue_reply(
    call: StaffCall,
    path: PathParams<IssuePath>,
    body: Body<ReplyApproval>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, staff| {
        let row = handle::lock_issue(ctx, &staff.into(), parse_number(&path.issue)?)?;
        approval::approve_reply(ctx, staff, row, body.read()?.reply)?;
        Ok(reply::no_content())
    })
}
