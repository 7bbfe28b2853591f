//! Staff sessions. An access token is valid for 15 minutes, and is renewed with a single-use
//! refresh token.
//!
//! A refresh token that is used twice is treated as stolen. The service cannot tell which use was
//! the thief's, so the whole session ends and the user has to sign in again.
//!
//! If a response is lost, the client retries with the same key (`Yepiao-Attempt`). A thief who
//! stole the cookie does not have that key. The new token is derived from the old token and the
//! key, so all retries get the same token, in any order.

use yepiao_store::accounts::session::{self, RefreshToken, Session, SessionEndReason};
use yepiao_store::accounts::{account, known_browser};

use crate::accounts::access::{Caller, is_valid};
use crate::accounts::prelude::*;
use crate::accounts::sign_in::{self, SignInAttempt};
use crate::base::token;

/// A session ends after this time without a refresh.
const IDLE_TIMEOUT: TimeDelta = TimeDelta::hours(12);
/// Maximum lifetime of a session.
const MAX_LIFETIME: TimeDelta = TimeDelta::days(14);

/// The data needed to issue tokens to a signed-in caller.
pub struct SessionTokens {
    pub account: AccountId,
    pub session: SessionId,
    /// The single-use refresh token.
    pub refresh_token: Zeroizing<String>,
    pub refresh_expires_at: Timestamp,
}

fn issue(
    ctx: &mut Context<'_>,
    session: &Session,
    refresh: Option<Zeroizing<String>>,
) -> Result<SessionTokens> {
    let refresh = refresh.unwrap_or_else(|| token::generate(ctx.rng));
    let expires_at = (ctx.now + IDLE_TIMEOUT).min(session.expires_at);
    let row = RefreshToken {
        digest: token::sha256_hex(&refresh),
        session_id: session.id.clone(),
        expires_at,
    };
    session::add_token(ctx.conn, &row)?;

    let account = session.account_id.clone();
    let session = session.id.clone();
    Ok(SessionTokens { account, session, refresh_token: refresh, refresh_expires_at: expires_at })
}

/// Opens a session for a user who is already authenticated. `credential_id` identifies a remembered
/// browser or an API token, whose expiry is the session's `deadline`.
pub(super) fn open(
    ctx: &mut Context<'_>,
    account: &AccountId,
    credential_id: Option<String>,
    deadline: Timestamp,
) -> Result<SessionTokens> {
    session::delete_expired(ctx.conn, ctx.now)?;
    let session = Session {
        id: ctx.new_id(),
        account_id: account.to_owned(),
        created_at: ctx.now,
        expires_at: (ctx.now + MAX_LIFETIME).min(deadline),
        ended: None,
        credential_id,
    };
    session::add(ctx.conn, &session)?;
    issue(ctx, &session, None)
}

/// Refreshes a session. `key` is the `Yepiao-Attempt` header, which stays the same when a request
/// is retried. Refusals are returned inside `Ok`, so that the transaction still commits if this
/// function ended the session.
pub fn refresh(
    ctx: &mut Context<'_>,
    secret: &str,
    key: Option<&str>,
) -> Result<Result<SessionTokens, Refusal>> {
    let digest = token::sha256_hex(secret);
    let next = key.map(|key| Zeroizing::new(ctx.vault.keyed_digest("refresh", &[secret, key])));

    if let Some(id) = session::consume_token(ctx.conn, &digest, ctx.now)? {
        let session = session::by_id(ctx.conn, &id)?.filter(|session| is_valid(session, ctx.now));
        return match session {
            Some(session) => Ok(Ok(issue(ctx, &session, next)?)),
            None => Ok(Err(Refusal::SessionEnded)),
        };
    }

    if let Some(refresh) = next
        && let Some((id, refresh_expires_at)) =
            session::find_session_and_expiry(ctx.conn, &token::sha256_hex(&refresh))?
    {
        // If the derived next token has already been used, this is an old attempt that the caller
        // abandoned. It is refused, but the session stays valid.
        let is_unused = session::id_by_used_token(ctx.conn, &token::sha256_hex(&refresh))?
            .is_none()
            && refresh_expires_at > ctx.now;
        let session = session::by_id(ctx.conn, &id)?
            .filter(|session| is_unused && is_valid(session, ctx.now));
        let tokens = session.map(|session| SessionTokens {
            account: session.account_id,
            session: id,
            refresh_token: refresh,
            refresh_expires_at,
        });
        return Ok(tokens.ok_or(Refusal::SessionEnded));
    }

    if let Some(id) = session::id_by_used_token(ctx.conn, &digest)?
        && session::end(ctx.conn, &id, SessionEndReason::TokenReused)?
    {
        let account = session::by_id(ctx.conn, &id)?.map(|session| session.account_id);
        audit::record_in_service(ctx, account.as_ref(), Action::TokenReused, &id, &[])?;
    }
    Ok(Err(Refusal::SessionEnded))
}

/// Ends the caller's session (sign-out).
pub fn end(ctx: &mut Context<'_>, caller: &Caller) -> Result<()> {
    let id = caller.session.as_ref().ok_or(Error::NotFound)?;
    session::end(ctx.conn, id, SessionEndReason::SignedOut)?;
    Ok(())
}

/// How many other sessions the caller's account has.
pub fn count_others(ctx: &mut Context<'_>, caller: &Caller) -> Result<i64> {
    let own_session = caller.session.as_ref();
    Ok(session::count_others(ctx.conn, &caller.account, own_session, ctx.now)?)
}

/// Signs the caller out everywhere else.
pub fn end_others(ctx: &mut Context<'_>, caller: &Caller) -> Result<()> {
    // Sign-in takes the same lock, so it cannot open a session for a browser that is being removed.
    account::lock(ctx.conn, &caller.account)?;
    end_all_but_own(ctx, caller, SessionEndReason::SignedOut)?;
    audit::record_for_caller(ctx, caller, Action::OtherSessionsEnded, &caller.account, &[])
}

/// Ends the caller's other sessions, and forgets their other browsers.
fn end_all_but_own(ctx: &mut Context<'_>, caller: &Caller, reason: SessionEndReason) -> Result<()> {
    let own_session = caller.session.as_ref();
    let stored = own_session.map(|id| session::by_id(ctx.conn, id)).transpose()?.flatten();
    let own_browser = stored.and_then(|own| own.credential_id).unwrap_or_default();
    known_browser::delete_all_except(ctx.conn, &caller.account, &own_browser)?;
    Ok(session::end_all_except(ctx.conn, &caller.account, own_session, reason)?)
}

/// Ends all sessions of an account, and forgets all its browsers.
pub(super) fn end_all(
    ctx: &mut Context<'_>,
    account: &AccountId,
    reason: SessionEndReason,
) -> Result<()> {
    known_browser::delete_all_except(ctx.conn, account, "")?;
    Ok(session::end_all_except(ctx.conn, account, None, reason)?)
}

/// Changes the caller's password if the old one was correct, and ends all their other sessions.
/// `attempt` and `password_ok` come from checking the old password as in a sign-in. `password` is
/// the new password's hash in PHC format.
pub fn change_password(
    ctx: &mut Context<'_>,
    caller: &Caller,
    attempt: &SignInAttempt,
    password_ok: bool,
    password: &str,
) -> Result<Result<(), Refusal>> {
    if let Err(refusal) = sign_in::conclude(ctx, attempt, password_ok)? {
        return Ok(Err(refusal));
    }

    account::set_password_hash(ctx.conn, &caller.account, password)?;
    end_all_but_own(ctx, caller, SessionEndReason::PasswordChanged)?;
    audit::record_for_caller(ctx, caller, Action::PasswordChanged, &caller.account, &[])?;
    Ok(Ok(()))
}
