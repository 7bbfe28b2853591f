//! Signs and decrypts the empty sums of a poll whose trustee is [the service](service_key).

use yepiao_election::json::to_canonical;
use yepiao_election::log::closing::Closing;
use yepiao_store::voting::{ballot, count, trustee};

use crate::voting::balloting::opening::service_key;
use crate::voting::convening::prelude::*;
use crate::voting::results::counting::trustees::{
    accept_shares, accept_signature, load_decrypt_input,
};

/// Does the trustee's part if the service holds the key. It runs in the transaction that stores the
/// sums, so a restart cannot leave the count half signed.
pub(super) fn sign_and_decrypt(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    let id = &poll.row.id;
    if !service_key::is_held(ctx, id)? {
        return Ok(());
    }

    // Paper-only polls accept no electronic ballots, so one can only get here through a bug or an
    // altered database. An error would make the background job add up the ballots again forever.
    if !ballot::page(ctx.conn, id, -1, 1)?.is_empty() {
        tracing::error!(
            poll = id.as_str(),
            "this paper-only poll contains electronic ballots, so the service will not decrypt it"
        );
        return Ok(());
    }

    let seat = trustee::list(ctx.conn, id)?.pop().or_inconsistent(id, "has no trustee")?;
    let row = count::find(ctx.conn, id)?.or_inconsistent(id, "has sums but no count")?;
    let input = load_decrypt_input(ctx, poll, &row)?;

    let mut custody = service_key::load(ctx, id)?;
    custody.lock(&input.statement).or_internal("locking the service's trustee key")?;
    let signed = custody.sign(&input, ctx.rng).or_internal("signing as the trustee")?;
    let signature = to_canonical(&signed).or_internal("encoding the service's signature")?;
    accept_signature(ctx, seat.clone(), &String::from_utf8_lossy(&signature))?;

    let closing = Closing::new(&input.statement, vec![signed.signature]);
    let shares =
        custody.decrypt(&input, &closing, ctx.rng).or_internal("decrypting the empty sums")?;
    accept_shares(ctx, seat, &String::from_utf8_lossy(&shares))?;
    Ok(())
}
