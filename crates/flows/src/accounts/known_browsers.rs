//! Remembers the browsers in which a user has entered a code, so that for a while only the password
//! is needed there.

use yepiao_store::accounts::known_browser::{self, KnownBrowser};

use crate::base::prelude::*;
use crate::base::token;

/// How long a browser is remembered. Signing in does not extend it.
const TTL: TimeDelta = TimeDelta::days(30);

/// The secret that a remembered browser stores to identify itself.
pub struct BrowserSecret {
    pub secret: Zeroizing<String>,
    pub expires_at: Timestamp,
}

/// Returns the new browser's id and secret.
pub(super) fn remember(
    ctx: &mut Context<'_>,
    account: &AccountId,
) -> Result<(String, BrowserSecret)> {
    let secret = token::generate(ctx.rng);
    let expires_at = ctx.now + TTL;
    let row =
        KnownBrowser { id: token::sha256_hex(&secret), account_id: account.to_owned(), expires_at };
    known_browser::add(ctx.conn, &row)?;
    Ok((row.id, BrowserSecret { secret, expires_at }))
}

/// Returns the id of the browser with this secret, if it is remembered for this account.
pub(super) fn find(
    ctx: &mut Context<'_>,
    account: &AccountId,
    secret: Option<&str>,
) -> Result<Option<String>> {
    let Some(id) = secret.map(token::sha256_hex) else { return Ok(None) };
    Ok(known_browser::contains(ctx.conn, &id, account, ctx.now)?.then_some(id))
}
