//! The board as a signed log, and the community's key.
//!
//! The tree is computed from the rows each time. So a row that was changed in the database changes
//! the root, and contradicts the checkpoints that are printed on notices. The cost is that
//! posting, printing and downloading evidence get slower as the board grows.

use yepiao_crypto::ed25519::SigningKey;
use yepiao_election::evidence::board::{BoardHead, BoardLeaf};
use yepiao_election::log::note::{KeyKind, Note, NoteSigner};
use yepiao_store::accounts::community;
use yepiao_store::governance::{board, board_mark};

use crate::base::prelude::*;
use crate::base::vault::Vault;

/// All leaves of a board's log, beginning with the start leaf.
pub struct BoardLog {
    pub leaves: Vec<BoardLeaf>,
    /// The time of the start leaf.
    pub proved_from: Timestamp,
}

impl BoardLog {
    /// The checkpoint over all these leaves.
    pub fn sign_head(&self, signer: &NoteSigner) -> Result<Note> {
        let head = BoardHead::from_leaves(signer.key().name(), &self.leaves)
            .or_internal("a board without a head")?;
        Ok(head.sign(signer).or_internal("a checkpoint that cannot be signed")?)
    }
}

/// Derives the key with which a community signs checkpoints, receipts and list tallies.
///
/// It is derived from the `lookup` secret, which never changes. A stored key could be lost by
/// restoring an older backup, which would invalidate the fingerprint on printed posters. The key's
/// name omits the host, so that the service can move.
pub fn derive_signer(vault: &Vault, community: &CommunityId) -> Result<NoteSigner> {
    let digest = Zeroizing::new(vault.keyed_digest("estate-key", &[community]));
    let mut seed = Zeroizing::new([0; 32]);
    hex::decode_to_slice(digest.as_bytes(), seed.as_mut_slice())
        .ok()
        .or_inconsistent(community, "has a board key of the wrong length")?;

    let key = SigningKey::from_seed(&seed).or_internal("a seed that gives no key")?;
    Ok(NoteSigner::new(&format!("yepiao/{community}"), KeyKind::Note, key)
        .or_internal("an estate without a name")?)
}

pub fn load_log(ctx: &mut Context<'_>, community: &CommunityId) -> Result<BoardLog> {
    load_log_until(ctx, community, i64::MAX)
}

/// The log as it was when the entry with the number `last` had just been posted.
pub fn load_log_until(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    last: i64,
) -> Result<BoardLog> {
    let marks = board_mark::list(ctx.conn, community)?;
    let (proved_from, next) = match marks.iter().find(|mark| !mark.is_restore) {
        Some(start) => (
            start.at.or_inconsistent(community, "has a board log without a start time")?,
            start.next_number,
        ),
        None => (community::by_id(ctx.conn, community)?.ok_or(Error::NotFound)?.created_at, 1),
    };

    // A restore is only dated once an entry follows it, so dating it keeps the log append-only.
    let restores = marks.iter().filter(|mark| mark.is_restore && mark.next_number <= last);
    let mut restores =
        restores.filter_map(|mark| Some((mark.at?.as_millis(), mark.next_number))).peekable();
    let to_leaf = |(at, next)| BoardLeaf::Restore { at, next };

    let mut leaves = vec![BoardLeaf::Start { at: proved_from.as_millis(), next }];
    for (number, kind, posted_at, digest) in board::list_digests(ctx.conn, community, last)? {
        while let Some(restore) = restores.next_if(|(_, next_number)| *next_number <= number) {
            leaves.push(to_leaf(restore));
        }
        // A corrupt digest must appear as a rewritten entry, and must not prevent lists from
        // closing.
        let digest = digest.parse().unwrap_or_else(|_| Digest::of(digest.as_bytes()));
        leaves.push(BoardLeaf::Entry {
            number,
            kind: kind.as_str().to_owned(),
            posted_at: posted_at.as_millis(),
            digest,
        });
    }
    leaves.extend(restores.map(to_leaf));
    Ok(BoardLog { leaves, proved_from })
}
