//! API tokens, for clients that cannot receive an SMS code. A client sends its token instead of the
//! password, so older clients need only a configuration change. A token has the account's rights,
//! except that it cannot create another token or change the password.

use yepiao_store as store;
use yepiao_store::accounts::account;
use yepiao_store::accounts::program_token::{self, ProgramToken};
use zeroize::Zeroizing;

use crate::accounts::access::{self, Caller};
use crate::accounts::audit::{self, Action};
use crate::accounts::second_factor::{self, Credentials};
use crate::accounts::session::{self, SessionTokens};
use crate::accounts::sign_in;
use crate::accounts::sign_in_log::{self, Origin, SignInEvent};
use crate::base::fields::{self, MAX_NAME_LEN};
use crate::base::limits::MAX_PROGRAM_TOKENS;
use crate::base::token;
use crate::{Context, Error, Refusal, Result};

/// Distinguishes a token from a password, both for the service and for anyone who finds one in a
/// file.
const PREFIX: &str = "yepiao_";

/// A token with the login of its account.
pub struct ListedToken {
    pub token: ProgramToken,
    pub login: String,
}

/// Returns the new token's id and secret. A token outlives the session, so creating one requires
/// the same credentials as signing in from a new browser.
pub fn create(
    ctx: &mut Context<'_>,
    caller: &Caller,
    credentials: &Credentials<'_>,
    name: &str,
) -> Result<Result<(String, Zeroizing<String>), Refusal>> {
    if let Err(refusal) = sign_in::conclude(ctx, credentials.attempt, credentials.password_ok)? {
        return Ok(Err(refusal));
    }

    // Return the refusal inside `Ok`, so that the correct password is not counted as a failure.
    let name = match fields::line("name", name, MAX_NAME_LEN) {
        Ok(name) => name,
        Err(refusal) => return Ok(Err(refusal)),
    };

    let existing_tokens =
        program_token::page(ctx.conn, Some(&caller.account), "", MAX_PROGRAM_TOKENS)?;
    if i64::try_from(existing_tokens.len())? >= MAX_PROGRAM_TOKENS {
        return Ok(Err(Refusal::TooManyTokens));
    }
    if let Err(refusal) = second_factor::check_if_required(ctx, &caller.account, credentials.code)?
    {
        return Ok(Err(refusal));
    }

    let secret = Zeroizing::new([PREFIX, token::generate(ctx.rng).as_str()].concat());
    let row = ProgramToken {
        id: ctx.new_id(),
        account_id: caller.account.clone(),
        digest: token::sha256_hex(&secret),
        name,
        created_at: ctx.now,
        used_at: None,
        revoked_at: None,
    };
    program_token::add(ctx.conn, &row)?;

    audit::record(
        ctx,
        audit::SERVICE_CHAIN,
        Some(&caller.account),
        Action::TokenCreated,
        &row.id,
        &[],
    )?;
    Ok(Ok((row.id, secret)))
}

/// Opens a session if `secret` is one of this login's tokens. Otherwise returns `None`, and the
/// caller must check it as a password.
///
/// A token cannot be guessed, so it works even while the login is locked. A revoked token does not
/// count as a wrong password, because a client that keeps retrying would lock the user out.
pub fn open_session(
    ctx: &mut Context<'_>,
    login: &str,
    secret: &str,
    origin: &Origin,
) -> Result<Option<Result<SessionTokens, Refusal>>> {
    let Some(row) = program_token::by_digest(ctx.conn, &token::sha256_hex(secret))? else {
        return Ok(None);
    };
    if account::by_login(ctx.conn, &login.trim().to_lowercase())?
        .is_none_or(|account| account.id != row.account_id)
    {
        return Ok(None);
    }

    if !program_token::mark_used(ctx.conn, &row.id, ctx.now)? {
        sign_in_log::record(ctx, Some(&row.account_id), SignInEvent::RevokedToken, origin, None)?;
        return Ok(Some(Err(Refusal::TokenRevoked)));
    }

    let tokens = session::open(ctx, &row.account_id, Some(row.id))?;
    sign_in_log::record(
        ctx,
        Some(&row.account_id),
        SignInEvent::Token,
        origin,
        Some(&tokens.session),
    )?;
    Ok(Some(Ok(tokens)))
}

/// Whether this looks like a token.
pub fn has_prefix(secret: &str) -> bool {
    secret.starts_with(PREFIX)
}

/// The caller's valid tokens with an id greater than `after`.
pub fn own_page(
    ctx: &mut Context<'_>,
    caller: &Caller,
    after: &str,
    limit: i64,
) -> Result<Vec<ListedToken>> {
    load_page(ctx, Some(&caller.account), after, limit)
}

/// Like [`own_page`], but lists everybody's tokens. Only operators may do this.
pub fn page(
    ctx: &mut Context<'_>,
    caller: &Caller,
    after: &str,
    limit: i64,
) -> Result<Vec<ListedToken>> {
    access::require_operator(caller)?;
    load_page(ctx, None, after, limit)
}

fn load_page(
    ctx: &mut Context<'_>,
    account: Option<&str>,
    after: &str,
    limit: i64,
) -> Result<Vec<ListedToken>> {
    let tokens = program_token::page(ctx.conn, account, after, limit)?;
    let ids: Vec<&str> = tokens.iter().map(|token| token.account_id.as_str()).collect();
    let logins = account::logins(ctx.conn, &ids)?;

    let to_listed = |token: ProgramToken| ListedToken {
        login: logins.get(&token.account_id).cloned().unwrap_or_default(),
        token,
    };
    Ok(tokens.into_iter().map(to_listed).collect())
}

/// Revokes a token and ends the sessions that it opened. Operators can revoke any token, and other
/// users only their own.
pub fn revoke(ctx: &mut Context<'_>, caller: &Caller, id: &str) -> Result<()> {
    let row = program_token::by_id(ctx.conn, id)?
        .filter(|row| caller.is_operator || row.account_id == caller.account);
    let row = row.ok_or(Error::NotFound)?;
    if !program_token::revoke(ctx.conn, id, ctx.now)? {
        return Err(Error::NotFound);
    }

    store::accounts::session::end_by_credential(ctx.conn, &row.account_id, id)?;
    audit::record(ctx, audit::SERVICE_CHAIN, Some(&caller.account), Action::TokenRevoked, id, &[])
}
