//! The log of sign-ins, failures and lockouts. It is separate from the [`audit`](super::audit) log,
//! because it contains network addresses that must eventually be erased.

use yepiao_store::accounts::account;
pub use yepiao_store::accounts::sign_in::SignInEvent;
use yepiao_store::accounts::sign_in::{self, SignIn};

use crate::accounts::access::{self, Caller};
use crate::base::expiry::SIGN_IN_RETENTION_DAYS;
use crate::base::prelude::*;

const ORIGIN_COLUMN: &str = "sign_ins.origin";
/// Sorts after every UUID, in every collation.
const LAST_ID: &str = "z";

/// Where a request came from.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Origin {
    /// The network address.
    pub address: Option<String>,
    /// The client's user agent.
    pub client: Option<String>,
}

/// A log entry, decrypted for display.
pub struct LoggedSignIn {
    pub id: String,
    pub at: Timestamp,
    pub event: SignInEvent,
    /// `None` if there is no such login.
    pub login: Option<String>,
    pub origin: Origin,
    /// Whether this sign-in opened the caller's current session.
    pub is_current: bool,
}

/// Whether a user agent is a browser's. PowerShell is excluded, because it also sends `Mozilla/`.
fn is_browser(client: &str) -> bool {
    client.starts_with("Mozilla/") && !client.contains("PowerShell")
}

pub(crate) fn record(
    ctx: &mut Context<'_>,
    account: Option<&AccountId>,
    event: SignInEvent,
    origin: &Origin,
    session: Option<&SessionId>,
) -> Result<()> {
    let id = ctx.new_uuid();
    let row = SignIn {
        account_id: account.cloned(),
        at: ctx.now,
        event,
        from_browser: origin.client.as_ref().is_some_and(|client| is_browser(client)),
        origin: ctx.vault.seal_json(ctx.rng, StorageLocation(ORIGIN_COLUMN, &id), origin)?,
        session_id: session.cloned(),
        id,
    };
    Ok(sign_in::add(ctx.conn, &row)?)
}

/// The caller's own entries before the id `before`, newest first. `before` is empty for the first
/// page.
pub fn own_page(
    ctx: &mut Context<'_>,
    caller: &Caller,
    before: &str,
    limit: i64,
) -> Result<Vec<LoggedSignIn>> {
    load_page(ctx, caller, Some(&caller.account), before, limit)
}

/// Like [`own_page`], but lets an operator list the entries of any login or of all logins.
pub fn page(
    ctx: &mut Context<'_>,
    caller: &Caller,
    login: Option<&str>,
    before: &str,
    limit: i64,
) -> Result<Vec<LoggedSignIn>> {
    access::require_operator(caller)?;
    let Some(login) = login else { return load_page(ctx, caller, None, before, limit) };
    match account::by_login(ctx.conn, &login.trim().to_lowercase())? {
        Some(account) => load_page(ctx, caller, Some(&account.id), before, limit),
        None => Ok(Vec::new()),
    }
}

fn load_page(
    ctx: &mut Context<'_>,
    caller: &Caller,
    account: Option<&AccountId>,
    before: &str,
    limit: i64,
) -> Result<Vec<LoggedSignIn>> {
    let rows =
        sign_in::page(ctx.conn, account, if before.is_empty() { LAST_ID } else { before }, limit)?;
    let ids: Vec<&AccountId> = rows.iter().filter_map(|row| row.account_id.as_ref()).collect();
    let logins = account::logins(ctx.conn, &ids)?;

    rows.into_iter()
        .map(|row| {
            Ok(LoggedSignIn {
                at: row.at,
                event: row.event,
                login: row.account_id.and_then(|id| logins.get(&id).cloned()),
                origin: ctx
                    .vault
                    .open_json(StorageLocation(ORIGIN_COLUMN, &row.id), &row.origin)?,
                is_current: caller.session.is_some() && row.session_id == caller.session,
                id: row.id,
            })
        })
        .collect()
}

pub(crate) fn delete_expired(ctx: &mut Context<'_>) -> Result<()> {
    Ok(sign_in::delete_before(ctx.conn, ctx.now - TimeDelta::days(SIGN_IN_RETENTION_DAYS))?)
}
