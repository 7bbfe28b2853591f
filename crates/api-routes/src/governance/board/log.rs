//! Public routes for the board's signed log.

use serde::Serialize;
use utoipa::ToSchema;
use yepiao_api::http::reply;
use yepiao_api::{
    Answer, Call, CommunityPath, PathParams, PendingAnswer, Router, add_routes, to_rfc3339,
};
use yepiao_election::evidence::file::Contents;
use yepiao_election::evidence::fingerprint;
use yepiao_flows::accounts::communities;
use yepiao_flows::base::column;
use yepiao_flows::governance::board::evidence;
use yepiao_flows::governance::board::log::{self, BoardLog};
use yepiao_flows::governance::lists;
use yepiao_flows::{Context, Error};

use crate::governance::board::views::EntryPath;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, show_board_checkpoint, show_board_log, download_entry_evidence);
}

/// The signed head of an estate's board. `docs/spec/evidence.md` has the formats.
#[derive(Serialize, ToSchema)]
struct BoardCheckpoint {
    /// The estate's public key. It also signs the receipts and the ends of lists.
    key: String,
    /// The key's fingerprint (小区印记), as it is printed on notices and on the poster for the
    /// stairs.
    #[schema(example = "3f2a 91c0 77be 04d1 a9e5")]
    fingerprint: String,
    /// A signed note.
    checkpoint: String,
    /// From when on the board is proved. Older entries joined the log at this time.
    #[schema(format = DateTime)]
    proved_from: String,
}

impl BoardCheckpoint {
    fn new(ctx: &Context<'_>, community: &str, board_log: &BoardLog) -> Result<Self, Error> {
        let signer = log::derive_signer(ctx.vault, community)?;
        Ok(Self {
            key: signer.key().to_string(),
            fingerprint: fingerprint(signer.key()),
            checkpoint: board_log.sign_head(&signer)?.to_string(),
            proved_from: to_rfc3339(board_log.proved_from),
        })
    }
}

/// The whole log of an estate's board.
#[derive(Serialize, ToSchema)]
struct BoardLeaves {
    head: BoardCheckpoint,
    /// The canonical JSON of each leaf that the checkpoint counts, oldest first.
    leaves: Vec<String>,
}

/// Get the estate's key and the newest checkpoint of its board.
#[utoipa::path(
    get,
    path = "/api/v1/public/communities/{community}/board/checkpoint",
    tag = "public",
    security(()),
    params(CommunityPath),
    responses((status = 200, description = "The signed head", body = BoardCheckpoint))
)]
fn show_board_checkpoint(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let community = communities::load_public(ctx, &path.community)?.id;
        let board_log = log::load_log(ctx, &community)?;
        reply::json(200, &BoardCheckpoint::new(ctx, &community, &board_log)?)
    })
}

/// Get all leaves of the board's log, with their checkpoint.
///
/// An older checkpoint, such as the one on a printed notice, must follow from the first leaves.
#[utoipa::path(
    get,
    path = "/api/v1/public/communities/{community}/board/log",
    tag = "public",
    security(()),
    params(CommunityPath),
    responses((status = 200, description = "The log", body = BoardLeaves))
)]
fn show_board_log(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let community = communities::load_public(ctx, &path.community)?.id;
        let board_log = log::load_log(ctx, &community)?;
        let leaves =
            board_log.leaves.iter().map(|leaf| column::to_jcs("a leaf of the board", leaf));
        let leaves = leaves.collect::<Result<_, _>>().map_err(Error::Internal)?;
        reply::json(
            200,
            &BoardLeaves { head: BoardCheckpoint::new(ctx, &community, &board_log)?, leaves },
        )
    })
}

/// Download the public `evidence.zip` of an entry.
///
/// It has the entry and the board's signed log. For the result of a named list it also has the
/// list's signed end and the hashes of its lines. `yepiao verify` and `/verify` check it.
#[utoipa::path(
    get,
    path = "/api/v1/public/communities/{community}/board/{entry}/evidence",
    tag = "public",
    security(()),
    params(EntryPath),
    responses((
        status = 200,
        description = "A zip",
        body = Vec<u8>,
        content_type = "application/zip"
    ))
)]
async fn download_entry_evidence(call: Call, path: PathParams<EntryPath>) -> Answer {
    let zip_future = call.query_anonymous_value(move |ctx| {
        let community = communities::load_public(ctx, &path.community)?.id;
        let list_id = evidence::find_list(ctx, &community, &path.entry)?;
        if let Some(file) = list_id
            .map(|id| lists::evidence::find_result_file(ctx, &community, &id))
            .transpose()?
            .flatten()
        {
            return Ok(file);
        }
        let files = evidence::load_board_files(ctx, &community, &path.entry)?;
        Ok(evidence::pack(ctx, &community, Contents { board: Some(files), list: None })?)
    });
    Ok(reply::file("application/zip", "evidence.zip", &zip_future.await?))
}
