//! API tokens, for clients that cannot enter a second factor. A client sends its token as a bearer
//! token, or signs in with it instead of the password.
//!
//! A token acts as its account, so it is never a second person and has no permissions of its own.
//! It cannot create another token or change the password, because both need the password.

use yepiao_enums::text_enum;
pub use yepiao_store::accounts::program_token::{ProgramToken, TokenScope};
use yepiao_store::accounts::{account, program_token};
use yepiao_store::{self as store};

use crate::accounts::access::{self, Caller};
use crate::accounts::prelude::*;
use crate::accounts::second_factor::{self, Credentials};
use crate::accounts::session::{self, SessionTokens};
use crate::accounts::sign_in;
use crate::accounts::sign_in_log::{self, Origin, SignInEvent};
use crate::base::fields::MAX_NAME_LEN;
use crate::base::limits::MAX_PROGRAM_TOKENS;
use crate::base::token;

/// Distinguishes a token from a password, both for the service and for anyone who finds one in a
/// file.
const PREFIX: &str = "yepiao_";

/// The use of a bearer token is recorded only this often, so that most reads write nothing.
const USE_RECORD_INTERVAL: TimeDelta = TimeDelta::hours(1);

text_enum! {
    /// A part of the API to which a token can be limited.
    pub enum Scope { Roll, Events }
}

/// The parts of the API to which a token is limited. Empty if it has no such limit.
pub const fn list_scopes(scope: TokenScope) -> &'static [Scope] {
    match scope {
        TokenScope::SignIn | TokenScope::Full | TokenScope::ReadOnly => &[],
        TokenScope::Roll => &[Scope::Roll],
        TokenScope::Events => &[Scope::Events],
        TokenScope::RollAndEvents => &[Scope::Roll, Scope::Events],
    }
}

/// Combines the settings of a new token. An empty list is refused, because it would be dangerous to
/// read it as no limit.
pub fn choose_scope(is_read_only: bool, scopes: Option<&[Scope]>) -> Result<TokenScope, Refusal> {
    let refuse = |field, reason| Err(Refusal::Field { field, reason });
    let Some(scopes) = scopes else {
        return Ok(if is_read_only { TokenScope::ReadOnly } else { TokenScope::Full });
    };
    if is_read_only {
        return refuse("read_only", FieldError::Unknown);
    }

    match (scopes.contains(&Scope::Roll), scopes.contains(&Scope::Events)) {
        (true, true) => Ok(TokenScope::RollAndEvents),
        (true, false) => Ok(TokenScope::Roll),
        (false, true) => Ok(TokenScope::Events),
        (false, false) => refuse("scopes", FieldError::Empty),
    }
}

/// Refuses a token that may not open a session, which has all of its account's permissions.
pub(super) const fn check_may_sign_in(scope: TokenScope) -> Result<(), Refusal> {
    match scope {
        TokenScope::SignIn | TokenScope::Full => Ok(()),
        TokenScope::ReadOnly => Err(Refusal::TokenReadOnly),
        TokenScope::Roll | TokenScope::Events | TokenScope::RollAndEvents => {
            Err(Refusal::TokenLimited)
        }
    }
}

/// Whether the request was made with a token that is limited to some [`Scope`].
pub(crate) fn is_caller_limited(ctx: &mut Context<'_>) -> Result<bool> {
    let Some(id) = &ctx.api_token else { return Ok(false) };
    let token = program_token::by_id(ctx.conn, id)?.ok_or(Refusal::TokenRevoked)?;
    Ok(!list_scopes(token.scope).is_empty())
}

/// The settings of a new token.
pub struct NewToken {
    pub name: String,
    pub scope: TokenScope,
    pub expires_at: Option<Timestamp>,
}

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
    input: &NewToken,
) -> Result<Result<(ProgramTokenId, Zeroizing<String>), Refusal>> {
    if let Err(refusal) = sign_in::conclude(ctx, credentials.attempt, credentials.password_ok)? {
        return Ok(Err(refusal));
    }

    // Return the refusal inside `Ok`, so that the correct password is not counted as a failure.
    let name = match fields::line("name", &input.name, MAX_NAME_LEN) {
        Ok(name) => name,
        Err(refusal) => return Ok(Err(refusal)),
    };
    if input.expires_at.is_some_and(|expiry| expiry <= ctx.now) {
        return Ok(Err(Refusal::Field { field: "expires_at", reason: FieldError::Past }));
    }

    let existing_tokens =
        program_token::page(ctx.conn, Some(&caller.account), "", MAX_PROGRAM_TOKENS, ctx.now)?;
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
        scope: input.scope,
        expires_at: input.expires_at,
    };
    program_token::add(ctx.conn, &row)?;

    let details = [
        ("read_only", (input.scope == TokenScope::ReadOnly).into()),
        ("scopes", list_scopes(input.scope).iter().map(|scope| scope.as_str()).collect()),
        ("expires_at", input.expires_at.map(Timestamp::as_millis).into()),
    ];
    audit::record_for_caller(ctx, caller, Action::TokenCreated, &row.id, &details)?;
    Ok(Ok((row.id, secret)))
}

/// Opens a session if `secret` is one of this login's tokens. Otherwise returns `None`, and the
/// caller must check it as a password.
///
/// A token cannot be guessed, so it works even while the login is locked. A refused token does not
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

    if let Err(refusal) = check_may_sign_in(row.scope) {
        return Ok(Some(Err(refusal)));
    }

    let row = mark_used(ctx, &row.id)?;
    if let Err(refusal) = check_valid(&row, ctx.now) {
        sign_in_log::record(ctx, Some(&row.account_id), SignInEvent::RevokedToken, origin, None)?;
        return Ok(Some(Err(refusal)));
    }

    let deadline = row.expires_at.unwrap_or(Timestamp::MAX);
    let tokens = session::open(ctx, &row.account_id, Some(row.id.into()), deadline)?;
    sign_in_log::record(
        ctx,
        Some(&row.account_id),
        SignInEvent::Token,
        origin,
        Some(&tokens.session),
    )?;
    Ok(Some(Ok(tokens)))
}

/// Finds the token with this secret, even if it is no longer valid. Tokens from before 0.6.0 are
/// left out, because their owners were told that they work only together with the login.
pub fn find_bearer_token(ctx: &mut Context<'_>, secret: &str) -> Result<Option<ProgramToken>> {
    let row = program_token::by_digest(ctx.conn, &token::sha256_hex(secret))?;
    Ok(row.filter(|row| row.scope != TokenScope::SignIn))
}

/// Refuses a token that was revoked or has expired.
pub fn check_valid(token: &ProgramToken, now: Timestamp) -> Result<(), Refusal> {
    if token.revoked_at.is_some() {
        return Err(Refusal::TokenRevoked);
    }
    if token.expires_at.is_some_and(|expiry| expiry <= now) {
        return Err(Refusal::TokenExpired);
    }
    Ok(())
}

/// Whether it is time to call [`record_use`] again.
pub fn should_record_use(token: &ProgramToken, now: Timestamp) -> bool {
    token.used_at.is_none_or(|used_at| now - used_at >= USE_RECORD_INTERVAL)
}

/// Adds the use of a bearer token to its account's sign-in history.
pub fn record_use(ctx: &mut Context<'_>, id: &ProgramTokenId, origin: &Origin) -> Result<()> {
    let row = mark_used(ctx, id)?;
    let is_valid = check_valid(&row, ctx.now).is_ok();
    let event = if is_valid { SignInEvent::Token } else { SignInEvent::RevokedToken };
    sign_in_log::record(ctx, Some(&row.account_id), event, origin, None)
}

/// Returns the token as it is once its row is locked.
fn mark_used(ctx: &mut Context<'_>, id: &ProgramTokenId) -> Result<ProgramToken> {
    program_token::mark_used(ctx.conn, id, ctx.now)?;
    program_token::by_id(ctx.conn, id)?.ok_or(Error::NotFound)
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
    account: Option<&AccountId>,
    after: &str,
    limit: i64,
) -> Result<Vec<ListedToken>> {
    let tokens = program_token::page(ctx.conn, account, after, limit, ctx.now)?;
    let ids: Vec<&AccountId> = tokens.iter().map(|token| &token.account_id).collect();
    let logins = account::logins(ctx.conn, &ids)?;

    let to_listed = |token: ProgramToken| ListedToken {
        login: logins.get(&token.account_id).cloned().unwrap_or_default(),
        token,
    };
    Ok(tokens.into_iter().map(to_listed).collect())
}

/// Revokes a token and ends the sessions that it opened. Operators can revoke any token, and other
/// users only their own.
pub fn revoke(ctx: &mut Context<'_>, caller: &Caller, id: &ProgramTokenId) -> Result<()> {
    let row = program_token::by_id(ctx.conn, id)?
        .filter(|row| caller.is_operator || row.account_id == caller.account);
    let row = row.ok_or(Error::NotFound)?;
    if !program_token::revoke(ctx.conn, id, ctx.now)? {
        return Err(Error::NotFound);
    }

    store::accounts::session::end_by_credential(ctx.conn, &row.account_id, id)?;
    audit::record_for_caller(ctx, caller, Action::TokenRevoked, id, &[])
}
