//! Public routes for named lists, and the routes with which an owner responds.

use yepiao_assembly::list::{LineMark, Way};
use yepiao_flows::governance::lists;
use yepiao_flows::governance::lists::lines::{OwnerComment, RankedLine, Response};
use yepiao_flows::governance::lists::own::{self, Participation};
use yepiao_server::http::download::send_annex;
use yepiao_server::prelude::*;
use yepiao_server::views::lists::{ListPath, ListView, parse_answers, to_answer_fields};
use yepiao_server::views::receipts::ListReceipt;

use crate::governance::lists::comments::ListComment;
use crate::governance::lists::lines::ListRemark;
use crate::governance::lists::{NamedLists, close_due_lists, respond_with_lists};

/// Path parameters of an attachment of a list.
#[path_params]
struct ListAnnexPath {
    /// The community's id.
    community: CommunityId,
    /// The list's id.
    list: NamedListId,
    /// SHA-256 of the file, as in the list.
    sha256: String,
}

/// An owner's response to a list.
#[request(as = NewOwnLine)]
struct NewResponse {
    /// A random id that the client generates. Sending the same id again has no effect.
    #[schema(pattern = "^[0-9a-f]{32}$")]
    id: String,
    /// For each question, the index of the chosen option (from 0), or `null` for no answer.
    #[serde(default)]
    answers: Vec<Option<usize>>,
    /// The indexes of all chosen options for each question, as an alternative to `answers`. Only
    /// questions with `multiple` accept more than one option.
    #[serde(default)]
    choices: Vec<Vec<usize>>,
    comment: Option<ListRemark>,
    /// Set to true to withdraw the earlier response. Comments on a draft cannot be withdrawn.
    #[serde(default)]
    withdraw: bool,
}

/// The owner's flats, latest response and comments in a list.
#[convert(from = Participation)]
#[response(as = OwnList)]
struct MyParticipation {
    /// The flats for which the owner answers.
    units: Vec<Address>,
    /// The area in 0.01 m².
    area: u64,
    /// The latest response, even if a co-owner or staff entered it.
    #[maps_to(last)]
    line: Option<MyResponse>,
    /// The owner's comments on a draft.
    comments: Vec<ListComment>,
    /// A receipt for each of the voter's responses, oldest first, including those entered by staff.
    /// Empty if the list ended before version 0.4.0.
    receipts: Vec<ListReceipt>,
    /// Whether the owner was taken off the roll between the publication and the deadline. The
    /// response then does not count.
    #[maps_to(is_left_out)]
    left_out: bool,
    /// These flats' share of the cost in a recorded vote, in fen (0.01 yuan). Returned only for GET
    /// requests, and only if cost shares have been saved.
    share: Option<u64>,
}

/// A voter's latest response.
#[response(as = OwnLine)]
struct MyResponse {
    answers: Vec<Option<usize>>,
    /// The indexes of all chosen options for each question. `answers` contains only the first
    /// option.
    choices: Vec<Vec<usize>>,
    comment: Option<ListRemark>,
    way: Way,
    /// When the owner signed.
    at: Rfc3339,
    withdrawn: bool,
    /// `kept_over_changed_number`: a response from a changed phone number did not replace this one.
    marks: Vec<LineMark>,
}

impl From<RankedLine> for MyResponse {
    fn from(RankedLine { row, content, marks, .. }: RankedLine) -> Self {
        let Response { answers, comment, is_withdrawal } = content.statement;
        let comment = comment.map(ListRemark::from);
        let at = to_rfc3339(row.signed_at);
        let (answers, choices) = to_answer_fields(&answers);
        Self { answers, choices, comment, way: content.way, at, withdrawn: is_withdrawal, marks }
    }
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "lists", {
        list_public_lists: Public,
        show_public_list: Public,
        download_list_annex: Public,
        show_own_line: Public,
        add_own_line: Public,
    });
}

/// List the published lists of a community.
#[route(GET, "/api/v1/public/communities/{community}/lists")]
#[responds(200, "The lists", NamedLists)]
async fn list_public_lists(call: Call, path: PathParams<CommunityPath>) -> Answer {
    close_due_lists(&call, &path.community).await;
    call.query_anonymous(move |ctx| {
        let lists = lists::list_public(ctx, &path.community)?;
        respond_with_lists(ctx, &lists)
    })
    .await
}

/// Get a published list.
#[route(GET, "/api/v1/public/communities/{community}/lists/{list}")]
#[responds(200, "The list", ListView)]
async fn show_public_list(call: Call, path: PathParams<ListPath>) -> Answer {
    close_due_lists(&call, &path.community).await;
    call.query_anonymous(move |ctx| {
        let list = lists::load_public(ctx, &path.community, &path.list)?;
        reply::json(200, &ListView::new(ctx, &list)?)
    })
    .await
}

/// Download an attachment of a published list.
#[route(GET, "/api/v1/public/communities/{community}/lists/{list}/annexes/{sha256}")]
#[optional_header("Range", "A single range of bytes")]
#[responds(200, "The file", "image/jpeg", "application/pdf", headers("ETag"))]
async fn download_list_annex(call: Call, path: PathParams<ListAnnexPath>) -> Answer {
    let annex_future = call.query_anonymous_value(move |ctx| {
        Ok(lists::find_public_attachment(ctx, &path.community, &path.list, &path.sha256)?)
    });
    let (title, file) = annex_future.await?;
    send_annex(&call, &title, file).await
}

/// Get your own response to a list, as an owner.
///
/// A recorded vote requires a pass obtained with an SMS code. Other lists also accept a pass from a
/// remembered sign-in.
#[route(GET, "/api/v1/public/communities/{community}/lists/{list}/own")]
#[header("Yepiao-Secret", "The owner's pass")]
#[responds(200, "The owner's flats, latest response and comments", MyParticipation)]
fn show_own_line(call: Call, path: PathParams<ListPath>) -> PendingAnswer {
    let pass = call.secret();
    call.query_anonymous(move |ctx| {
        let list = lists::load_public(ctx, &path.community, &path.list)?;
        let owner = own::authenticate(ctx, &list, &pass)?;
        reply::json(200, &MyParticipation::from(own::load_with_share(ctx, &list, &owner)?))
    })
}

/// Respond to a list, as an owner.
///
/// The response is not secret: the chair, the members and the supervisors can read it with the
/// owner's name. It replaces the voter's earlier response, except that comments on a draft
/// accumulate. A voter can send at most 30 responses to one list.
///
/// If the staff gave the voter this phone number after the publication, the response is marked, and
/// it does not replace one from another number.
///
/// A recorded vote requires a pass obtained with an SMS code. Other lists also accept a pass from a
/// remembered sign-in, and mark the response as `remembered`.
#[route(POST, "/api/v1/public/communities/{community}/lists/{list}/own")]
#[header("Yepiao-Secret", "The owner's pass")]
#[responds(200, "The owner's flats, latest response and comments", MyParticipation)]
async fn add_own_line(call: Call, path: PathParams<ListPath>, body: Body<NewResponse>) -> Answer {
    let pass = call.secret();
    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let list = lists::load_public(ctx, &path.community, &path.list)?;
        let NewResponse { id, answers, choices, comment, withdraw } = body.read()?;
        let owner = own::authenticate(ctx, &list, &pass)?;

        let answers = parse_answers(answers, choices)?;
        let statement =
            Response { answers, comment: comment.map(OwnerComment::from), is_withdrawal: withdraw };
        let participation = own::submit_response(ctx, &list, &owner, id, statement)?;

        // Check the pass again. On PostgreSQL the phone number can be changed back between two
        // statements, which would make the response appear to come from the owner.
        own::authenticate(ctx, &list, &pass)?;
        Ok(Ok(reply::json(200, &MyParticipation::from(participation))?))
    })
    .await
}
