//! Deletes the voting secrets once a poll is final or cancelled, so that a later database leak
//! cannot reveal them.
//!
//! The encrypted serials and the digests of serials sent by SMS are kept, because they are useless
//! without a credential. With them, the service can tell somebody who still has the SMS that voting
//! has ended, instead of reporting an unknown slip. They also identify a slip's owner in a dispute.

use yepiao_store::owners::message;
use yepiao_store::voting::{cast_session, release, slip, voter, voter_request};

use crate::accounts::idempotency;
use crate::base::prelude::*;
use crate::owners::codes;

/// Deletes a poll's credentials, their one-time secrets, phone numbers and voting sessions. Cancels
/// queued slip messages.
pub(super) fn delete_voting_secrets(ctx: &mut Context<'_>, poll: &PollId) -> Result<()> {
    voter::erase_secrets(ctx.conn, poll)?;
    voter_request::erase_callbacks(ctx.conn, poll)?;
    cast_session::delete_by_poll(ctx.conn, poll)?;

    let sent = slip::list_sent_by_sms(ctx.conn, poll)?;
    let slips: Vec<&SlipId> = sent.iter().map(|(slip, _)| slip).collect();
    release::delete_by_slips(ctx.conn, &slips)?;
    let messages: Vec<&MessageId> =
        sent.iter().filter_map(|(_, message)| message.as_ref()).collect();
    message::cancel(ctx.conn, &messages, ctx.now)?;

    // Also delete the expired codes and stored replies of all polls. Otherwise they would stay
    // until a new code or reply is stored, which can take a long time.
    codes::delete_expired(ctx)?;
    idempotency::delete_expired(ctx)
}
