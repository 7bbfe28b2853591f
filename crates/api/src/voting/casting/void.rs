//! Voiding a ballot by a decision of the chair.

use yepiao_flows::voting::balloting::casting::void;
use yepiao_flows::voting::convening::polls;
use yepiao_server::prelude::*;

/// Path parameters of a voter.
#[path_params]
struct VoterBallotPath {
    /// The poll's id.
    poll: PollId,
    /// The voter's number on the roll.
    number: i64,
}

/// The reason for voiding a ballot.
#[request(as = Voiding)]
struct VoidBallotBody {
    /// The reason, published with the name of the person who decided. It must not contain other
    /// people's names.
    #[schema(min_length = 1, max_length = 400)]
    reason: String,
}

/// A voided ballot.
#[response(as = Voided)]
struct VoidedBallot {
    /// The index of the log entry that records the voiding.
    index: u64,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "voting", {
        void_ballot: Access::community(Permission::Conduct),
    });
}

/// Void (作废) a ballot that somebody else cast in the voter's name.
///
/// The decision is recorded in the public log. The voter can vote again until voting ends. Only the
/// chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/voters/{number}/void-ballot")]
#[operation_id = "take_out"]
#[responds(200, "Voided", VoidedBallot)]
fn void_ballot(
    call: StaffCall,
    path: PathParams<VoterBallotPath>,
    body: Body<VoidBallotBody>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let poll = polls::load(ctx, access, &path.poll)?;
        let index = void::void(ctx, access, &poll, path.number, &body.read()?.reason)?;
        reply::json(200, &VoidedBallot { index })
    })
}
