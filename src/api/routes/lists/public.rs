//! Lists as everybody sees them, and an owner's own line.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::api::download::send_annex;
use crate::api::routes::lists::comments::ListComment;
use crate::api::routes::lists::lines::ListRemark;
use crate::api::routes::lists::{NamedLists, lists_reply};
use crate::api::views::agenda::convert_all;
use crate::api::views::lists::{ListPath, ListView};
use crate::api::views::rolls::Address;
use crate::api::{Answer, Body, Call, CommunityPath, PathParams, PendingAnswer, Router, add_routes, reply, to_rfc3339};
use crate::assembly::list::Way;
use crate::flows::lists::lines::{Remark, ReviewedLine, Statement};
use crate::flows::lists::own::{self, OwnLines};
use crate::flows::{lists, owners};

/// Path parameters of an annex of a list.
#[derive(Deserialize, utoipa::IntoParams)]
struct ListAnnexPath {
    /// The community's id.
    community: String,
    /// The list's id.
    list: String,
    /// SHA-256 of the file, as in the list.
    sha256: String,
}

/// An owner's answer.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct NewOwnLine {
    /// A random id that the client generates. Sending it again has no effect.
    #[schema(pattern = "^[0-9a-f]{32}$")]
    id: String,
    /// For each question the position of the chosen option, from 0, or `null`.
    #[serde(default)]
    answers: Vec<Option<usize>>,
    comment: Option<ListRemark>,
    /// Takes back the earlier answer. Comments on a draft cannot be withdrawn.
    #[serde(default)]
    withdraw: bool,
}

/// What a list has about the owner.
#[derive(Serialize, ToSchema)]
struct OwnList {
    /// The flats for which the owner answers.
    units: Vec<Address>,
    /// In 0.01 m².
    area: u64,
    /// The last line, also if a co-owner or the staff entered it.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    line: Option<OwnLine>,
    /// The owner's comments on a draft.
    comments: Vec<ListComment>,
}

/// The last line of a voter.
#[derive(Serialize, ToSchema)]
struct OwnLine {
    answers: Vec<Option<usize>>,
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    comment: Option<ListRemark>,
    way: Way,
    #[schema(format = DateTime)]
    at: String,
    withdrawn: bool,
}

impl From<ReviewedLine> for OwnLine {
    fn from(ReviewedLine { row, content, .. }: ReviewedLine) -> Self {
        let Statement { answers, comment, is_withdrawal } = content.statement;
        let (comment, at) = (comment.map(ListRemark::from), to_rfc3339(row.signed_at));
        Self { answers, comment, way: content.way, at, withdrawn: is_withdrawal }
    }
}

impl From<OwnLines> for OwnList {
    fn from(OwnLines { units, area, last, comments }: OwnLines) -> Self {
        Self { units: convert_all(units), area, line: last.map(OwnLine::from), comments: convert_all(comments) }
    }
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, list_public_lists, show_public_list, download_list_annex, show_own_line, add_own_line);
}

/// List the published lists of an estate.
#[utoipa::path(get, path = "/api/v1/public/communities/{community}/lists",
    tag = "lists", security(()), params(CommunityPath), responses((status = 200, description = "The lists", body = NamedLists)))]
fn list_public_lists(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let lists = lists::list_public(ctx, &path.community)?;
        lists_reply(ctx, &lists)
    })
}

/// Get a published list.
#[utoipa::path(get, path = "/api/v1/public/communities/{community}/lists/{list}",
    tag = "lists", security(()), params(ListPath), responses((status = 200, description = "The list", body = ListView)))]
fn show_public_list(call: Call, path: PathParams<ListPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let list = lists::load_public(ctx, &path.community, &path.list)?;
        reply::json(200, &ListView::new(ctx, &list)?)
    })
}

/// Open an annex of a published list.
#[utoipa::path(get, path = "/api/v1/public/communities/{community}/lists/{list}/annexes/{sha256}",
    tag = "lists", security(()),
    params(ListAnnexPath, ("Range" = Option<String>, Header, description = "A single range of bytes")),
    responses((status = 200, description = "The file", content((Vec<u8> = "image/jpeg"), (Vec<u8> = "application/pdf")),
        headers(("ETag" = String))),
        (status = 206, description = "The requested range", content((Vec<u8> = "image/jpeg"), (Vec<u8> = "application/pdf")),
        headers(("ETag" = String)))))]
async fn download_list_annex(call: Call, path: PathParams<ListAnnexPath>) -> Answer {
    let pending =
        call.query_anonymous_value(move |ctx| Ok(lists::find_public_annex(ctx, &path.community, &path.list, &path.sha256)?));
    let (title, file) = pending.await?;
    send_annex(&call, &title, file).await
}

/// Get one's own line, as an owner.
#[utoipa::path(get, path = "/api/v1/public/communities/{community}/lists/{list}/own",
    tag = "lists", security(()), params(ListPath, ("Yepiao-Secret" = String, Header, description = "The owner's pass")),
    responses((status = 200, description = "What the list has about the owner", body = OwnList)))]
fn show_own_line(call: Call, path: PathParams<ListPath>) -> PendingAnswer {
    let pass = call.secret();
    call.query_anonymous(move |ctx| {
        let list = lists::load_public(ctx, &path.community, &path.list)?;
        let owner = owners::authenticate(ctx, &path.community, &pass)?;
        reply::json(200, &OwnList::from(own::show(ctx, &list, &owner)?))
    })
}

/// Answer a list, as an owner.
///
/// The answer is not secret: the chair, the members and the supervisors can read it with the name. It replaces the voter's earlier
/// answer. On a draft, each request adds a comment. A voter can send 30.
#[utoipa::path(post, path = "/api/v1/public/communities/{community}/lists/{list}/own",
    tag = "lists", security(()), params(ListPath, ("Yepiao-Secret" = String, Header, description = "The owner's pass")),
    request_body = NewOwnLine, responses((status = 200, description = "What the list has about the owner", body = OwnList)))]
async fn add_own_line(call: Call, path: PathParams<ListPath>, body: Body<NewOwnLine>) -> Answer {
    let pass = call.secret();
    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let list = lists::load_public(ctx, &path.community, &path.list)?;
        let NewOwnLine { id, answers, comment, withdraw } = body.read()?;
        let owner = owners::authenticate(ctx, &path.community, &pass)?;
        let statement = Statement { answers, comment: comment.map(Remark::from), is_withdrawal: withdraw };
        Ok(Ok(reply::json(200, &OwnList::from(own::answer(ctx, &list, &owner, id, statement)?))?))
    })
    .await
}
