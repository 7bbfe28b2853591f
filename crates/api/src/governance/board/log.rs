//! Public routes for the board's signed log.

use yepiao_election::evidence::file::Contents;
use yepiao_election::evidence::fingerprint;
use yepiao_flows::accounts::communities;
use yepiao_flows::base::column;
use yepiao_flows::governance::board::evidence;
use yepiao_flows::governance::board::log::{self, BoardLog};
use yepiao_flows::governance::lists;
use yepiao_server::prelude::*;

use crate::governance::board::views::EntryPath;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "public", {
        show_board_checkpoint: Public,
        show_board_log: Public,
        download_entry_evidence: Public,
    });
}

/// A signed checkpoint of a community's notice board. The formats are specified in
/// `docs/spec/evidence.md`.
#[response]
struct BoardCheckpoint {
    /// The community's public key. It also verifies the receipts and signed tallies of lists.
    key: String,
    /// The key's fingerprint (小区印记), as printed on notices and on the stairwell poster.
    #[schema(example = "3f2a 91c0 77be 04d1 a9e5")]
    fingerprint: String,
    /// The checkpoint, in signed note format.
    checkpoint: String,
    /// When the signed log began. Older entries were added to the log at this time.
    proved_from: Rfc3339,
}

impl BoardCheckpoint {
    fn new(
        ctx: &Context<'_>,
        community: &CommunityId,
        board_log: &BoardLog,
    ) -> Result<Self, Error> {
        let signer = log::derive_signer(ctx.vault, community)?;
        Ok(Self {
            key: signer.key().to_string(),
            fingerprint: fingerprint(signer.key()),
            checkpoint: board_log.sign_head(&signer)?.to_string(),
            proved_from: to_rfc3339(board_log.proved_from),
        })
    }
}

/// The whole log of a community's board.
#[response]
struct BoardLeaves {
    head: BoardCheckpoint,
    /// The canonical JSON of each leaf that the checkpoint covers, oldest first.
    leaves: Vec<String>,
}

/// Get the community's key and the newest checkpoint of its board.
#[route(GET, "/api/v1/public/communities/{community}/board/checkpoint")]
#[responds(200, "The signed checkpoint", BoardCheckpoint)]
fn show_board_checkpoint(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let community = communities::load_public(ctx, &path.community)?.id;
        let board_log = log::load_log(ctx, &community)?;
        reply::json(200, &BoardCheckpoint::new(ctx, &community, &board_log)?)
    })
}

/// Get all leaves of the board's log, with their checkpoint.
///
/// An older checkpoint, such as the one on a printed notice, must match a prefix of these leaves.
#[route(GET, "/api/v1/public/communities/{community}/board/log")]
#[responds(200, "The log", BoardLeaves)]
fn show_board_log(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let community = communities::load_public(ctx, &path.community)?.id;
        let board_log = log::load_log(ctx, &community)?;
        let leaves =
            board_log.leaves.iter().map(|leaf| column::to_jcs("a leaf of the board", leaf));
        let leaves = leaves.collect::<Result<_, _>>().map_err(Error::Internal)?;
        let view = BoardLeaves { head: BoardCheckpoint::new(ctx, &community, &board_log)?, leaves };
        reply::json(200, &view)
    })
}

/// Download the public `evidence.zip` of an entry.
///
/// The file contains the entry and the board's signed log. For the result of a consultation, it
/// also contains the signed tally and the hashes of the responses. Check it with `yepiao verify` or
/// at `/verify`.
#[route(GET, "/api/v1/public/communities/{community}/board/{entry}/evidence")]
#[responds(200, "A ZIP archive", "application/zip")]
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
