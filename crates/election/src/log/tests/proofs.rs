//! The recursive proof algorithms of RFC 6962, as a reference for the ones that work on ranges.

use yepiao_crypto::hash::Digest;

use crate::log::tree::root;

/// The proof that leaf `index` is in the tree over these leaves: the siblings from the leaf to the
/// root, `PATH` of RFC 6962 section 2.1.1. `None` if there is no such leaf.
pub(super) fn inclusion_proof(leaf_hashes: &[Digest], index: u64) -> Option<Vec<Digest>> {
    let index = usize::try_from(index).ok().filter(|index| *index < leaf_hashes.len())?;
    let mut proof = Vec::new();
    path(leaf_hashes, index, &mut proof);
    Some(proof)
}

fn path(leaves: &[Digest], index: usize, proof: &mut Vec<Digest>) {
    let Some((left, right)) = halves(leaves) else { return };
    if let Some(index) = index.checked_sub(left.len()) {
        path(right, index, proof);
        proof.push(root(left));
    } else {
        path(left, index, proof);
        proof.push(root(right));
    }
}

/// Proves that the tree over the first `old_size` leaves is a prefix of the whole tree (`PROOF` in
/// RFC 6962 section 2.1.2). Returns `None` if `old_size` is too large or is 0, since the empty tree
/// is a prefix of every tree and has no proof.
pub(super) fn consistency_proof(leaf_hashes: &[Digest], old_size: u64) -> Option<Vec<Digest>> {
    let old_size =
        usize::try_from(old_size).ok().filter(|size| (1..=leaf_hashes.len()).contains(size))?;
    let mut proof = Vec::new();
    subproof(leaf_hashes, old_size, true, &mut proof);
    Some(proof)
}

/// `SUBPROOF` from RFC 6962. `known` is true if this subtree starts at the first leaf, in which
/// case the verifier already has the root of its old part.
fn subproof(leaves: &[Digest], old_size: usize, known: bool, proof: &mut Vec<Digest>) {
    let halves = halves(leaves).filter(|_| old_size < leaves.len());
    match halves {
        None if known => {}
        None => proof.push(root(leaves)),
        Some((left, right)) => match old_size.checked_sub(left.len()).filter(|rest| *rest > 0) {
            None => {
                subproof(left, old_size, known, proof);
                proof.push(root(right));
            }
            Some(rest) => {
                subproof(right, rest, false, proof);
                proof.push(root(left));
            }
        },
    }
}

/// Splits two or more leaves into the left and right subtrees.
fn halves(leaves: &[Digest]) -> Option<(&[Digest], &[Digest])> {
    let last = leaves.len().checked_sub(1).filter(|last| *last > 0)?;
    leaves.split_at_checked(1_usize.checked_shl(last.ilog2())?)
}
