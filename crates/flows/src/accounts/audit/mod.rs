//! The staff audit log: who did what and when, and who viewed whose personal data. The log is
//! append-only.
//!
//! Each entry holds the digest of the previous one, in one hash chain per community and one for the
//! service itself. [`verify`] detects an entry that was changed, removed or inserted. It detects
//! truncation only if the chain's head was saved elsewhere, which is why `doctor` and `backup`
//! print it. Entries refer to accounts and objects by id and hold no personal data, because they
//! cannot be erased later.
//!
//! Not to be confused with the audit of a poll's record ([`yepiao_election::record`]) or of an
//! archive ([`yepiao_election::audit`]).

mod actions;

pub use actions::Action;

use ring::digest::{SHA256, digest};
use serde_json::{Map, Value};
use yepiao_store::accounts::audit::{self, Entry};
use yepiao_store::{self as store, Connection, StoreError};

use crate::accounts::access::Caller;
use crate::accounts::prelude::*;

/// The audit log chain for actions that belong to no community.
pub const SERVICE_CHAIN: &str = "service";

text_enum! {
    /// The reason why staff look up personal data. `Identity` is allowed only for owners' data, not
    /// for staff data.
    pub enum LookupPurpose { Call, Slips, Meeting, Complaint, Identity }
}

/// Hashes all fields of an entry except its own digest. Each field is prefixed with its length, so
/// that different entries never produce the same input.
fn entry_digest(entry: &Entry) -> String {
    let mut text = String::from("yepiao/audit/v1");
    let seq = entry.seq.to_string();
    let at = entry.at.as_millis().to_string();
    let account = entry.account_id.as_deref().unwrap_or("");
    for part in [
        &entry.chain,
        &seq,
        &at,
        account,
        &entry.action,
        &entry.object,
        &entry.details,
        &entry.previous,
    ] {
        text.push_str(&format!("|{}:{part}", part.len()));
    }
    hex::encode(digest(&SHA256, text.as_bytes()))
}

/// Appends an entry to a community's chain.
pub fn record(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    account: Option<&AccountId>,
    action: Action,
    object: &str,
    details: &[(&str, Value)],
) -> Result<()> {
    append(ctx, Some(community), account, action, object, details)
}

/// Appends an entry for a signed-in caller's action to the service's chain.
pub(crate) fn record_for_caller(
    ctx: &mut Context<'_>,
    caller: &Caller,
    action: Action,
    object: &str,
    details: &[(&str, Value)],
) -> Result<()> {
    record_in_service(ctx, Some(&caller.account), action, object, details)
}

/// Appends an entry to the service's chain.
pub fn record_in_service(
    ctx: &mut Context<'_>,
    account: Option<&AccountId>,
    action: Action,
    object: &str,
    details: &[(&str, Value)],
) -> Result<()> {
    append(ctx, None, account, action, object, details)
}

/// Appends an entry to the community's chain, or to the service's if there is no community.
/// Allocating its sequence number locks the chain until this transaction ends, so entries are
/// written one after another.
pub(super) fn append(
    ctx: &mut Context<'_>,
    community: Option<&CommunityId>,
    account: Option<&AccountId>,
    action: Action,
    object: &str,
    details: &[(&str, Value)],
) -> Result<()> {
    ctx.touched.communities.extend(community.cloned());

    let chain = community.map_or(SERVICE_CHAIN, CommunityId::as_str);
    let (seq, previous) = audit::reserve_next_number(ctx.conn, chain)?
        .or_inconsistent(Entity::new("audit chain", chain), "does not exist")?;

    let mut details: Map<String, Value> =
        details.iter().map(|(name, value)| ((*name).to_owned(), value.clone())).collect();
    if let Some(id) = &ctx.api_token {
        details.insert("api_token".to_owned(), id.as_str().into());
    }

    let mut entry = Entry {
        chain: chain.to_owned(),
        seq,
        at: ctx.now,
        account_id: account.cloned(),
        action: action.as_str().to_owned(),
        object: object.to_owned(),
        details: Value::Object(details).to_string(),
        previous,
        digest: String::new(),
    };
    entry.digest = entry_digest(&entry);
    Ok(audit::add(ctx.conn, &entry)?)
}

/// Appends an entry to the chain of the caller's community.
pub fn record_in_community(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    action: Action,
    object: &str,
    details: &[(&str, Value)],
) -> Result<()> {
    record(ctx, access.community(), Some(&access.caller().account), action, object, details)
}

/// The result of checking one chain.
#[derive(Debug, PartialEq, Eq)]
pub struct ChainStatus {
    /// A community's id, or `service`.
    pub id: String,
    /// The number of intact entries, counted from the start of the chain.
    pub valid_entry_count: i64,
    /// Digest of the last intact entry; empty if there is none.
    pub head_digest: String,
    /// What is wrong with the first invalid entry, if there is one.
    pub fault: Option<&'static str>,
}

/// Checks every entry of every chain. It reads from one snapshot, so the service can keep writing
/// in the meantime.
pub fn verify(conn: &mut Connection) -> Result<Vec<ChainStatus>, StoreError> {
    store::read(conn, verify_chains)
}

/// Identifies a database and all its copies by the digest of the first entry, which invited the
/// first operator.
pub fn database_id(conn: &mut Connection) -> Result<Option<String>, StoreError> {
    Ok(audit::page(conn, SERVICE_CHAIN, 0, 1)?.pop().map(|entry| entry.digest))
}

pub(crate) fn verify_chains(conn: &mut Connection) -> Result<Vec<ChainStatus>, StoreError> {
    let mut chain_statuses = Vec::new();
    for (id, next_seq, head) in audit::list_heads(conn)? {
        let unchecked =
            ChainStatus { id, valid_entry_count: 0, head_digest: String::new(), fault: None };
        chain_statuses.push(verify_rest(conn, unchecked, next_seq, &head)?);
    }
    Ok(chain_statuses)
}

/// Verifies the entries after those that `chain` covers, and checks that they end at `next_seq`
/// with the digest `head`.
pub(super) fn verify_rest(
    conn: &mut Connection,
    mut chain: ChainStatus,
    next_seq: i64,
    head: &str,
) -> Result<ChainStatus, StoreError> {
    loop {
        let page = audit::page(conn, &chain.id, chain.valid_entry_count, 500)?;
        if page.is_empty() {
            break;
        }
        for entry in page {
            chain.fault = if entry.seq != chain.valid_entry_count {
                Some("an entry is missing")
            } else if entry.previous != chain.head_digest {
                Some("it does not follow from the one before")
            } else if entry_digest(&entry) != entry.digest {
                Some("it was changed")
            } else {
                None
            };
            if chain.fault.is_some() {
                return Ok(chain);
            }
            chain.head_digest = entry.digest;
            chain.valid_entry_count = chain.valid_entry_count.saturating_add(1);
        }
    }
    if chain.valid_entry_count != next_seq || chain.head_digest != head {
        chain.fault = Some("entries are missing at the end");
    }
    Ok(chain)
}
