//! Routes for downloading a list's `evidence.zip` and checking a saved receipt.

use yepiao_assembly::list::{Purpose, State};
use yepiao_flows::governance::lists::receipts::{self, ReceiptPlace};
use yepiao_flows::governance::lists::{self, evidence};
use yepiao_server::prelude::*;
use yepiao_server::views::lists::ListPath;

use crate::governance::lists::close_due_lists;

/// The hashes that the service has stored for a receipt. They come from the database while the list
/// is open, and from the signed tally afterwards.
#[response]
struct ListReceiptStatus {
    title: String,
    purpose: Purpose,
    state: State,
    /// Whether the list's public `evidence.zip` exists. It proves more than this reply, which is
    /// not signed.
    has_public_file: bool,
    /// The hash of leaf 0, in hexadecimal.
    opening: String,
    /// The hash of the response with the receipt's number, in hexadecimal. Missing if there is no
    /// such response.
    line: Option<String>,
    /// Whether another response or a withdrawal from the same voter has replaced this one. Missing
    /// after the list has ended, or if the service does not have the response.
    is_replaced: Option<bool>,
    restores: Vec<ListRestore>,
}

/// A backup restore that happened while the list was open.
#[response]
struct ListRestore {
    /// The time of the restore in milliseconds since 1970, as in the signed tally.
    at: i64,
    /// The number of the last response in the backup. Responses received between the backup and
    /// `at` are lost.
    kept: i64,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "lists", {
        download_public_evidence: Public,
        download_full_evidence: Access::community(Permission::SeeLines),
        show_receipt_status: Public,
    });
}

/// Download the public `evidence.zip` of a list that has ended.
///
/// The file contains the signed tally and the salted hashes of the responses. If the list has a
/// result, it also contains the board entry and the board's log. It lets you check that a receipt
/// is included, without revealing any names or answers.
#[route(GET, "/api/v1/public/communities/{community}/lists/{list}/evidence.zip")]
#[responds(200, "A ZIP archive", "application/zip")]
async fn download_public_evidence(call: Call, path: PathParams<ListPath>) -> Answer {
    close_due_lists(&call, &path.community).await;
    let file_future = call.query_anonymous_value(move |ctx| {
        let list = lists::load_public(ctx, &path.community, &path.list)?;
        Ok(evidence::load_public_form(ctx, &list)?)
    });
    Ok(reply::file("application/zip", "evidence.zip", &file_future.await?))
}

/// Download the full `evidence.zip` of a list that has ended.
///
/// In addition to the public data, the file contains the responses with names and answers, the
/// voters and the table, so that verifiers can recount the result. The download is recorded in the
/// audit log.
#[route(GET, "/api/v1/communities/{community}/lists/{list}/evidence.zip")]
#[responds(200, "A ZIP archive", "application/zip")]
async fn download_full_evidence(call: StaffCall, path: PathParams<ListPath>) -> Answer {
    let file_future = call.write_value(move |ctx, access| {
        let list = lists::lock_for_staff(ctx, access, &path.list)?;
        Ok(evidence::pack_and_log_access(ctx, access, &list)?)
    });
    Ok(reply::file("application/zip", "evidence.zip", &file_future.await?))
}

/// Look up the response that a receipt refers to.
///
/// This works for lists and petitions, even while they are open. Compare the two hashes with those
/// in the receipt.
#[route(GET, "/api/v1/public/communities/{community}/receipt-status")]
#[header("Yepiao-Secret", "The receipt's whole note, in base64url without padding")]
#[responds(200, "The stored hashes for the receipt", ListReceiptStatus)]
fn show_receipt_status(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    let encoded_note = call.secret();
    call.query_anonymous(move |ctx| {
        let ReceiptPlace { list, opening, line, is_replaced, restores } =
            receipts::find_place(ctx, &path.community, &encoded_note)?;

        let status = ListReceiptStatus {
            purpose: list.row.purpose,
            state: list.state(ctx.now),
            has_public_file: list.figures.end.is_some() && list.row.purpose != Purpose::Petition,
            opening: opening.to_string(),
            line: line.map(|hash| hash.to_string()),
            is_replaced,
            restores: restores
                .into_iter()
                .map(|restore| ListRestore { at: restore.at, kept: restore.kept })
                .collect(),
            title: list.content.title,
        };
        reply::json(200, &status)
    })
}
