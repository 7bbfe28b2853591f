//! Key rotation: after the vault gets a new current key, re-seals all values that were sealed with
//! older keys, so that the older keys can be deleted.

use yepiao_store::upkeep::sealed::Column;

use crate::{Context, Result, StorageLocation};

/// Re-seals the next batch of a column's values. Returns the id after which the next batch starts
/// (`None` if no rows are left) and the number of values changed.
pub fn reseal_column(
    ctx: &mut Context<'_>,
    column: Column,
    after_id: &str,
) -> Result<(Option<String>, u64)> {
    let rows = column.page(ctx.conn, after_id)?;
    let mut reencrypted_count: u64 = 0;
    for (id, ciphertext) in rows.iter().filter(|(_, ciphertext)| ctx.vault.uses_old_key(ciphertext))
    {
        let plaintext = ctx.vault.open(StorageLocation(column.name, id), ciphertext)?;
        let new_ciphertext =
            ctx.vault.seal(ctx.rng, StorageLocation(column.name, id), &plaintext)?;
        column.replace(ctx.conn, id, ciphertext, &new_ciphertext)?;
        reencrypted_count = reencrypted_count.saturating_add(1);
    }
    Ok((rows.last().map(|(id, _)| id.clone()), reencrypted_count))
}
