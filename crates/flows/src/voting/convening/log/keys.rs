//! The signing keys of each poll. Every poll has its own keys. They never change while the poll
//! runs, because the public keys are listed in `opening.json`.

use rand_core::Rng as _;
use yepiao_crypto::ed25519::{SigningKey, VerifyingKey};
use yepiao_election::log::note::{KeyKind, NoteSigner};
use yepiao_election::log::opening::Keys;
pub use yepiao_store::voting::poll_key::Purpose;
use yepiao_store::voting::poll_key::{self, PollKey};

use crate::base::prelude::*;

const SEED_COLUMN: &str = "poll_keys.seed";

/// Generates the keys of a poll that is about to open. Can be done only once for each poll.
pub(crate) fn generate_keys(ctx: &mut Context<'_>, poll: &PollId) -> Result<Keys> {
    Ok(Keys {
        log: generate_key(ctx, poll, Purpose::Log)?,
        receipt: generate_key(ctx, poll, Purpose::Receipt)?,
        certificate: generate_key(ctx, poll, Purpose::Certificate)?,
        paper: generate_key(ctx, poll, Purpose::Paper)?,
    })
}

fn generate_key(ctx: &mut Context<'_>, poll: &PollId, purpose: Purpose) -> Result<VerifyingKey> {
    let mut seed = Zeroizing::new([0; 32]);
    ctx.rng.fill_bytes(seed.as_mut_slice());
    let key = SigningKey::from_seed(&seed).or_internal("a seed that gives no key")?;

    save_secret(ctx, poll, purpose, seed.as_slice())?;
    Ok(key.verifying_key())
}

pub(crate) fn save_secret(
    ctx: &mut Context<'_>,
    poll: &PollId,
    purpose: Purpose,
    secret: &[u8],
) -> Result<()> {
    let id = ctx.new_uuid();
    let seed = ctx.vault.seal(ctx.rng, StorageLocation(SEED_COLUMN, &id), secret)?;
    Ok(poll_key::add(ctx.conn, &PollKey { id, poll_id: poll.to_owned(), purpose, seed })?)
}

pub(crate) fn load_secret(
    ctx: &mut Context<'_>,
    poll: &PollId,
    purpose: Purpose,
) -> Result<Zeroizing<Vec<u8>>> {
    let row = poll_key::find(ctx.conn, poll, purpose)?.ok_or(Error::NotFound)?;
    Ok(ctx.vault.open(StorageLocation(SEED_COLUMN, &row.id), &row.seed)?)
}

/// Returns a signing key of a poll. Fails with [`Error::NotFound`] if there is none.
pub fn signing_key(ctx: &mut Context<'_>, poll: &PollId, purpose: Purpose) -> Result<SigningKey> {
    let seed = load_secret(ctx, poll, purpose)?;
    let seed = <&[u8; 32]>::try_from(seed.as_slice()).or_internal("a seed of another length")?;
    Ok(SigningKey::from_seed(seed).or_internal("a seed that gives no key")?)
}

/// Returns the signer for checkpoints or for receipts. Both use the log's name as the signer's
/// name.
pub(crate) fn note_signer(
    ctx: &mut Context<'_>,
    poll: &PollId,
    origin: &str,
    purpose: Purpose,
) -> Result<NoteSigner> {
    let key = signing_key(ctx, poll, purpose)?;
    Ok(NoteSigner::new(origin, KeyKind::Note, key).or_internal("a log without a name")?)
}
