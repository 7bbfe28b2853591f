//! Stores replies for `Idempotency-Key` (draft-ietf-httpapi-idempotency-key-header), so that a
//! repeated request gets the same reply as the first one.
//!
//! The reply is stored in the same transaction as the request's changes, so either both are saved
//! or neither is. If two requests with the same key run at once, the second waits or fails on the
//! unique key. It is then retried and finds the stored reply.

use yepiao_store::accounts::membership;
use yepiao_store::accounts::stored_reply::{self, ReplyRow};

use crate::accounts::access::{Caller, CheckedPermission};
use crate::base::prelude::*;
use crate::base::token;

/// How long a reply is kept.
const REPLY_TTL: TimeDelta = TimeDelta::days(1);

/// An HTTP reply as it was sent.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Reply {
    pub status: u16,
    /// The names and values of the reply's stored headers.
    pub headers: Vec<(String, String)>,
    /// The body, as JSON text.
    pub body: String,
}

/// A reply as it is stored.
#[derive(Serialize, Deserialize)]
struct StoredReply {
    #[serde(flatten)]
    reply: Reply,
    /// The permissions that were checked for the request. `None` in replies stored by older
    /// versions.
    #[serde(default, rename = "rights")]
    permissions: Option<Vec<CheckedPermission>>,
    /// Whether the caller was an operator.
    #[serde(default)]
    operator: bool,
}

/// Identifies an idempotent request by its caller, its idempotency key and its digest.
#[derive(Debug, Clone)]
pub struct IdempotentRequest {
    scope: String,
    key: String,
    digest: String,
    /// The signed-in caller.
    caller: Option<Caller>,
}

impl IdempotentRequest {
    /// Builds the identifier of a signed-in caller's request from its method, path and body. A key
    /// is valid for only one request.
    pub fn new(caller: &Caller, key: &str, request: &[&[u8]]) -> Self {
        let mut hasher = ring::digest::Context::new(&ring::digest::SHA256);
        for part in request {
            hasher.update(&u64::try_from(part.len()).unwrap_or(u64::MAX).to_be_bytes());
            hasher.update(part);
        }
        Self {
            scope: caller.account.to_string(),
            key: token::sha256_hex(key),
            digest: hex::encode(hasher.finish()),
            caller: Some(caller.clone()),
        }
    }

    /// Identifies a request from a caller without an account. All visitors share one scope, so the
    /// key includes the request. A visitor gets a stored reply only by repeating the same request,
    /// and two visitors can use the same key without conflict.
    pub fn for_visitor(key: &str, request: &[&[u8]]) -> Self {
        let visitor =
            Caller { account: AccountId::new("visitor"), session: None, is_operator: false };
        let base = Self::new(&visitor, key, request);
        Self {
            key: token::sha256_hex(&format!("{}|{}", base.key, base.digest)),
            caller: None,
            ..base
        }
    }

    fn row_id(&self) -> String {
        format!("{}/{}", self.scope, self.key)
    }
}

/// Returns the stored reply to an earlier request with this key, if any. If the caller has lost a
/// required permission since then, the request is refused just like a new one, because replies can
/// contain phone numbers and slip links.
pub fn find_reply(ctx: &mut Context<'_>, request: &IdempotentRequest) -> Result<Option<Reply>> {
    let Some(row) = stored_reply::find(ctx.conn, &request.scope, &request.key)? else {
        return Ok(None);
    };
    if row.created_at + REPLY_TTL <= ctx.now {
        stored_reply::delete_expired(ctx.conn, ctx.now - REPLY_TTL + TimeDelta::millis(1))?;
        return Ok(None);
    }
    if row.request_digest != request.digest {
        return Err(Refusal::KeyReused.into());
    }

    let stored: StoredReply =
        ctx.vault.open_json(StorageLocation("answers.answer", &request.row_id()), &row.answer)?;
    if let Some(caller) = &request.caller {
        check_permissions(ctx, caller, &stored)?;
    }
    Ok(Some(stored.reply))
}

/// Checks that the caller still has the permissions that the original request required.
fn check_permissions(ctx: &mut Context<'_>, caller: &Caller, stored: &StoredReply) -> Result<()> {
    let Some(permissions) = &stored.permissions else {
        // This reply was stored without a list of permissions. It expires within a day. Until then,
        // the caller needs some role.
        let is_staff = caller.is_operator
            || !membership::list_by_account(ctx.conn, &caller.account)?.is_empty();
        return if is_staff { Ok(()) } else { Err(Refusal::Forbidden.into()) };
    };
    if stored.operator && !caller.is_operator && permissions.is_empty() {
        return Err(Refusal::Forbidden.into());
    }
    permissions.iter().try_for_each(|permission| permission.check(ctx, caller))
}

/// Deletes replies older than a day. This matters because some replies contain printed slips with
/// their credentials.
pub fn delete_expired(ctx: &mut Context<'_>) -> Result<()> {
    Ok(stored_reply::delete_expired(ctx.conn, ctx.now - REPLY_TTL)?)
}

pub fn save(ctx: &mut Context<'_>, request: &IdempotentRequest, reply: &Reply) -> Result<()> {
    delete_expired(ctx)?;

    let operator = request.caller.as_ref().is_some_and(|caller| caller.is_operator);
    let stored = StoredReply {
        reply: reply.clone(),
        permissions: Some(ctx.checked_permissions.clone()),
        operator,
    };
    let sealed = ctx.vault.seal_json(
        ctx.rng,
        StorageLocation("answers.answer", &request.row_id()),
        &stored,
    )?;

    let row = ReplyRow {
        scope: request.scope.clone(),
        key: request.key.clone(),
        request_digest: request.digest.clone(),
        answer: sealed,
        created_at: ctx.now,
    };
    Ok(stored_reply::add(ctx.conn, &row)?)
}
