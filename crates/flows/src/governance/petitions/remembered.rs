//! Remembers the petitions that a browser has opened. Anybody can exhaust the initiator's SMS code
//! quota, so each petition has a cookie that grants access without a code. The cookie identifies
//! the petition rather than the phone, so it gives no access to the same person's other petitions.

use yepiao_store::governance::petition;

use crate::accounts::prelude::*;
use crate::governance::petitions::initiator::{OPENING_PASS_DAYS, PASS_TTL};
use crate::owners::pass;
use crate::owners::remembered::{NewCookie, SEPARATOR};

fn cookie_scope(community: &CommunityId) -> String {
    format!("opened cookie|{community}")
}

fn pass_scope(community: &CommunityId) -> String {
    format!("opened|{community}")
}

fn build_expired_cookie(petition: &NamedListId) -> NewCookie {
    NewCookie { name_end: format!("_{petition}"), ..NewCookie::default() }
}

/// The ids of the petitions in a browser's cookies.
fn read_cookies(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    cookies: &str,
) -> Result<Vec<NamedListId>> {
    communities::load_public(ctx, community)?;
    let scope = cookie_scope(community);
    Ok(cookies
        .split(SEPARATOR)
        .filter_map(|cookie| pass::read_pass(ctx, &scope, cookie).ok())
        .collect())
}

/// Writes the cookie for a petition that was just opened.
pub fn remember(
    ctx: &Context<'_>,
    community: &CommunityId,
    petition: &NamedListId,
) -> Result<NewCookie> {
    let until = ctx.now + TimeDelta::days(OPENING_PASS_DAYS.into());
    let value = pass::write_pass(ctx, &cookie_scope(community), &petition, until)?;
    Ok(NewCookie { value, until, ..build_expired_cookie(petition) })
}

/// Exchanges the cookies for a token to their petitions, and returns it with its expiry time.
/// Writes nothing.
pub fn resume(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    cookies: &str,
) -> Result<Option<(Zeroizing<String>, Timestamp)>> {
    let ids = read_cookies(ctx, community, cookies)?;
    let ids = drop_revoked(ctx, community, ids)?;
    let until = ctx.now + PASS_TTL;
    if ids.is_empty() {
        return Ok(None);
    }
    Ok(Some((pass::write_pass(ctx, &pass_scope(community), &ids, until)?, until)))
}

/// Returns expired cookies that clear the petition cookies from the browser.
pub fn forget(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    cookies: &str,
) -> Result<Vec<NewCookie>> {
    Ok(read_cookies(ctx, community, cookies)?.iter().map(build_expired_cookie).collect())
}

/// Returns the ids of the petitions that a token from [`resume`] grants access to.
pub(super) fn read_pass(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    pass: &str,
) -> Result<Vec<NamedListId>> {
    let ids = pass::read_pass(ctx, &pass_scope(community), pass)?;
    let ids = drop_revoked(ctx, community, ids)?;

    if ids.is_empty() { Err(Refusal::OwnerPassEnded.into()) } else { Ok(ids) }
}

/// Leaves out the petitions whose initiator has signed out everywhere.
fn drop_revoked(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    ids: Vec<NamedListId>,
) -> Result<Vec<NamedListId>> {
    let mut active_ids = Vec::new();
    for id in ids {
        if petition::by_id(ctx.conn, community, &id)?.is_none_or(|row| !row.cookie_revoked) {
            active_ids.push(id);
        }
    }

    Ok(active_ids)
}
