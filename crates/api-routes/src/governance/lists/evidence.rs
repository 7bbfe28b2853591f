//! The `evidence.zip` of a list, and the place of a kept receipt.

use serde::Serialize;
use utoipa::ToSchema;
use yepiao_api::http::reply;
use yepiao_api::views::lists::ListPath;
use yepiao_api::{Answer, Call, CommunityPath, PathParams, PendingAnswer, Router, add_routes};
use yepiao_assembly::list::{Purpose, State};
use yepiao_flows::Right;
use yepiao_flows::accounts::access;
use yepiao_flows::governance::lists::receipts::{self, ReceiptPlace};
use yepiao_flows::governance::lists::{self, evidence};

use crate::governance::lists::close_due_lists;

/// What the service has in the place that a receipt names: from its rows while the list runs, and
/// then from the signed end.
#[derive(Serialize, ToSchema)]
struct ListReceiptStatus {
    title: String,
    purpose: Purpose,
    state: State,
    /// Whether the list's public `evidence.zip` exists. It proves more than this reply, which is
    /// not signed.
    has_public_file: bool,
    /// The hash of leaf 0, in hexadecimal.
    opening: String,
    /// The hash of the line with the receipt's number, in hexadecimal. Missing if there is no such
    /// line.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    line: Option<String>,
    /// Whether another response or a withdrawal of the same voter stands in place of this one.
    /// Missing after the list has ended, or if the service does not have the receipt's line.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    is_replaced: Option<bool>,
    restores: Vec<ListRestore>,
}

/// A restore from a backup while the list ran.
#[derive(Serialize, ToSchema)]
struct ListRestore {
    /// When, in milliseconds since 1970, as in the signed end.
    at: i64,
    /// The number of the last line in the backup. Those that came between the backup and `at` are
    /// lost.
    kept: i64,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, download_public_evidence, download_full_evidence, show_receipt_status);
}

/// Download the public `evidence.zip` of a list that has ended.
///
/// It has the signed end and the salted hashes of the lines, and with a result also its entry and
/// the board's log. It shows whether a kept receipt is included, and no name or answer.
#[utoipa::path(
    get,
    path = "/api/v1/public/communities/{community}/lists/{list}/evidence.zip",
    tag = "lists",
    security(()),
    params(ListPath),
    responses((
        status = 200,
        description = "A zip",
        body = Vec<u8>,
        content_type = "application/zip"
    ))
)]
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
/// It also has the lines with names and answers, the voters and the table, so the verifiers count
/// it again. The download is recorded in the audit log.
#[utoipa::path(
    get,
    path = "/api/v1/communities/{community}/lists/{list}/evidence.zip",
    tag = "lists",
    params(ListPath),
    responses((
        status = 200,
        description = "A zip",
        body = Vec<u8>,
        content_type = "application/zip"
    ))
)]
async fn download_full_evidence(call: Call, path: PathParams<ListPath>) -> Answer {
    let file_future = call.write_signed_in_value(move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::SeeLines)?;
        let list = lists::lock_for_staff(ctx, &access, &path.list)?;
        Ok(evidence::pack_and_log_access(ctx, &access, &list)?)
    });
    Ok(reply::file("application/zip", "evidence.zip", &file_future.await?))
}

/// Look up the line that a receipt names.
///
/// This works for lists and petitions, also while they run. Compare the two hashes with those in
/// the receipt.
#[utoipa::path(
    get,
    path = "/api/v1/public/communities/{community}/receipt-status",
    tag = "lists",
    security(()),
    params(
        CommunityPath,
        (
            "Yepiao-Secret" = String,
            Header,
            description = "The receipt's whole note, in base64url without padding"
        )
    ),
    responses((
        status = 200,
        description = "The hashes in the receipt's place",
        body = ListReceiptStatus
    ))
)]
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
