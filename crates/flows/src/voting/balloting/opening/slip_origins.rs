//! Records the web origins (`https://host[:port]`) that a poll's slips link to.
//!
//! A voter's proof of possession covers the address of the voting page. Slips cannot be recalled
//! when the public URL changes, so their address must stay valid for their poll. Only the service's
//! own public URL is ever recorded, never an address from a request.

use yepiao_election::log::opening::Opening;
use yepiao_store::Connection;
use yepiao_store::voting::{opening, slip_origin};

use crate::base::prelude::*;

/// Records that slips with this address are being handed out.
pub fn record(ctx: &mut Context<'_>, poll: &PollId, origin: &str) -> Result<()> {
    let recorded = slip_origin::list(ctx.conn, poll)?;
    if !recorded.iter().any(|known| known == origin) {
        slip_origin::add(ctx.conn, poll, origin)?;
    }
    Ok(())
}

/// Lists the addresses on a poll's slips.
pub(crate) fn list(conn: &mut Connection, poll: &PollId) -> Result<Vec<String>> {
    let mut origins = Vec::new();
    for stored in slip_origin::list(conn, poll)? {
        origins.extend(resolve(conn, poll, stored)?);
    }
    Ok(origins)
}

/// Finds origins that slips still link to but whose host differs from `public_url`. Each maps to
/// the ids of the announced or open polls that use it.
pub fn find_outdated_origins(
    conn: &mut Connection,
    public_url: &str,
) -> Result<BTreeMap<String, BTreeSet<PollId>>> {
    let mut former: BTreeMap<String, BTreeSet<PollId>> = BTreeMap::new();
    for (poll, stored) in slip_origin::list_in_use(conn)? {
        if let Some(origin) = resolve(conn, &poll, stored)?
            && !host_of(&origin).eq_ignore_ascii_case(host_of(public_url))
        {
            former.entry(origin).or_default().insert(poll);
        }
    }
    Ok(former)
}

/// For slips from before addresses were recorded, falls back to the host in the poll's opening.
fn resolve(conn: &mut Connection, poll: &PollId, stored: String) -> Result<Option<String>> {
    if stored != slip_origin::NOT_RECORDED {
        return Ok(Some(stored));
    }

    let Some(text) = opening::file(conn, poll, "opening.json")? else { return Ok(None) };
    let log_name = Opening::parse(text.as_bytes()).or_corrupt("openings.opening")?.origin;
    let host = log_name.split('/').next().unwrap_or_default();

    // The opening has no scheme, but a real vote uses HTTPS.
    let is_local = matches!(host.split(':').next(), Some("localhost" | "127.0.0.1"));
    let scheme = if is_local { "http" } else { "https" };
    Ok(Some(format!("{scheme}://{host}")))
}

fn host_of(origin: &str) -> &str {
    origin.split_once("://").map_or(origin, |(_, host)| host)
}
