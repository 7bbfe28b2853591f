//! Receipts of lost ballots, for example after the service was restored from a backup.

use yepiao_flows::voting::convening::log::lost_receipts::{self, AcceptedReceipt};
use yepiao_flows::voting::convening::polls;
use yepiao_server::prelude::*;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "voting", {
        hand_in_receipt: Public,
    });
}

/// A receipt for a ballot that is missing from the log.
#[request]
struct NewLostReceipt {
    /// The signed receipt that the voter received.
    receipt: String,
}

/// A receipt that is now recorded in the log.
#[response]
struct LostReceipt {
    /// The zero-based index of the log entry that contains the receipt's digest.
    index: u64,
    /// Whether this voter has another valid ballot, online or on paper. If not, the voter has to
    /// vote again.
    has_vote: bool,
}

/// A receipt that will be recorded when the log is resumed.
#[response(as = HeldReceipt)]
struct PendingReceipt {
    /// Whether this voter has another valid ballot, online or on paper. If not, the voter has to
    /// vote again.
    has_vote: bool,
}

/// Submit the receipt of a lost ballot.
///
/// Accepts any receipt that the service signed but that does not match the log. The log and the
/// record then show that this voter had voted; the choices cannot be recovered. Sending the same
/// receipt again returns the same entry.
#[route(POST, "/api/v1/public/polls/{poll}/lost-receipts")]
#[responds(201, "Logged", LostReceipt)]
#[responds(202, "Stored until the log is resumed after a restore", PendingReceipt)]
async fn hand_in_receipt(
    call: Call,
    path: PathParams<PublicPollPath>,
    body: Body<NewLostReceipt>,
) -> Answer {
    let NewLostReceipt { receipt } = body.read().map_err(|failure| call.problem(failure))?;
    let job = move |ctx: &mut Context<'_>| {
        let (poll, _) = polls::load_public(ctx, &path.poll)?;
        Ok(lost_receipts::submit(ctx, &poll.row.id, &receipt)?)
    };
    let AcceptedReceipt { index, has_vote } = call.write_anonymous_value(job).await?;

    tracing::warn!("an owner has handed in a receipt that the log contradicts: votes were lost");
    call.to_response(match index {
        Some(index) => reply::json(201, &LostReceipt { index, has_vote }),
        None => reply::json(202, &PendingReceipt { has_vote }),
    })
}
