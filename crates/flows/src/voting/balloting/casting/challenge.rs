//! Nonces for the proof of possession. A nonce contains its expiry time and a tag computed with the
//! service's key, so issuing one needs no storage. A nonce is stored only when it is used, to
//! prevent reuse.

use rand_core::Rng as _;
use subtle::ConstantTimeEq as _;
use yepiao_store::voting::cast_session;

use crate::base::prelude::*;
use crate::base::token;

/// How long a nonce is valid.
const NONCE_TTL: TimeDelta = TimeDelta::minutes(2);

/// A nonce issued to the voter's browser.
pub struct Challenge {
    /// 32 bytes in hexadecimal.
    pub nonce: String,
    pub expires_at: Timestamp,
}

pub fn create_challenge(ctx: &mut Context<'_>, poll: &PollId) -> Challenge {
    let expires_at = ctx.now + NONCE_TTL;
    let mut random_bytes = [0; 8];
    ctx.rng.fill_bytes(&mut random_bytes);
    let head = format!(
        "{}{}",
        hex::encode(expires_at.as_millis().to_be_bytes()),
        hex::encode(random_bytes)
    );
    let tag = compute_tag(ctx, poll, &head);
    Challenge { nonce: format!("{head}{tag}"), expires_at }
}

/// Computes a nonce's authentication tag: 16 bytes that only the service can compute.
fn compute_tag(ctx: &Context<'_>, poll: &PollId, nonce_prefix: &str) -> String {
    let mut tag = ctx.vault.keyed_digest("nonce", &[poll, nonce_prefix]);
    tag.truncate(32);
    tag
}

/// Checks that a nonce was issued for this poll, has not expired and was not used. Writes nothing.
pub(super) fn check_nonce(ctx: &mut Context<'_>, poll: &PollId, nonce: &str) -> Result<()> {
    let invalid = Error::Refused(Refusal::ChallengeWorthless);
    let Some((head, nonce_tag)) = nonce.split_at_checked(32).filter(|(_, tag)| tag.len() == 32)
    else {
        return Err(invalid);
    };
    if !bool::from(compute_tag(ctx, poll, head).as_bytes().ct_eq(nonce_tag.as_bytes())) {
        return Err(invalid);
    }

    let mut expiry_bytes = [0; 8];
    let decode_result = head.get(..16).map(|head| hex::decode_to_slice(head, &mut expiry_bytes));
    if !matches!(decode_result, Some(Ok(())))
        || Timestamp::from_millis(i64::from_be_bytes(expiry_bytes)) <= ctx.now
    {
        return Err(invalid);
    }

    if cast_session::is_nonce_used(ctx.conn, &token::sha256_hex(nonce))? {
        Err(invalid)
    } else {
        Ok(())
    }
}

/// Marks a nonce as used, after it has passed [`check_nonce`]. If two requests use it at the same
/// time, the second one fails, is retried, and then sees that the nonce is already used.
pub(super) fn consume_nonce(ctx: &mut Context<'_>, nonce: &str) -> Result<()> {
    cast_session::delete_expired(ctx.conn, ctx.now)?;
    Ok(cast_session::mark_nonce_used(ctx.conn, &token::sha256_hex(nonce), ctx.now + NONCE_TTL)?)
}
