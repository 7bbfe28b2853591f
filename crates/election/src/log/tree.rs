//! The SHA-256 Merkle tree of RFC 6962 section 2.1, with the proof algorithms of RFC 9162 section
//! 2.1.
//!
//! A leaf's hash is `SHA-256(0x00 ‖ leaf)`, a node's `SHA-256(0x01 ‖ left ‖ right)`, the empty
//! tree's root `SHA-256("")`; the left part of n leaves is the greatest power of two below n.
//! [`Frontier`] appends leaves and computes the root in memory O(log n). Proofs are made from the
//! hashes of the leaves and verified without them.

use yepiao_crypto::hash::Digest;

/// The hash of a leaf with these bytes.
pub fn leaf_hash(leaf: &[u8]) -> Digest {
    Digest::of_parts(&[&[0], leaf])
}

fn node_hash(left: &Digest, right: &Digest) -> Digest {
    Digest::of_parts(&[&[1], &left.0, &right.0])
}

/// An append-only tree, stored as the roots of its perfect subtrees.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Frontier {
    size: u64,
    /// One root for each set bit in `size`, largest subtree first.
    parts: Vec<Digest>,
}

impl Frontier {
    /// Restores a tree of `size` leaves from its subtree roots, largest first. Returns `None` if
    /// the number of roots does not match the size.
    pub fn of_parts(size: u64, parts: Vec<Digest>) -> Option<Self> {
        (u32::try_from(parts.len()) == Ok(size.count_ones())).then_some(Self { size, parts })
    }

    /// The roots of the perfect subtrees, largest first.
    pub fn parts(&self) -> &[Digest] {
        &self.parts
    }

    /// Appends a leaf by its hash.
    pub fn push(&mut self, leaf_hash: Digest) {
        let mut part = leaf_hash;
        // Each trailing 1 bit in the size is a subtree as large as the one just completed, so the
        // two are merged.
        for _ in 0..self.size.trailing_ones() {
            if let Some(left) = self.parts.pop() {
                part = node_hash(&left, &part);
            }
        }
        self.parts.push(part);
        self.size = self.size.saturating_add(1);
    }

    /// Number of leaves.
    pub const fn size(&self) -> u64 {
        self.size
    }

    /// The root.
    pub fn root(&self) -> Digest {
        let mut parts = self.parts.iter().rev();
        let Some(last) = parts.next() else { return Digest::of(b"") };
        parts.fold(*last, |right, left| node_hash(left, &right))
    }
}

/// The root over leaves with these hashes.
pub fn root(leaf_hashes: &[Digest]) -> Digest {
    let mut tree = Frontier::default();
    leaf_hashes.iter().for_each(|hash| tree.push(*hash));
    tree.root()
}

/// A range of leaves whose root is one of the hashes in a proof.
pub type Leaves = std::ops::Range<u64>;

/// Returns the leaf ranges whose roots prove that leaf `index` is in the tree: the siblings from
/// the leaf to the root (`PATH` in RFC 6962 section 2.1.1). `None` if there is no such leaf.
pub fn inclusion_ranges(index: u64, size: u64) -> Option<Vec<Leaves>> {
    if index >= size {
        return None;
    }

    let mut siblings = Vec::new();
    let mut tree = 0..size;
    while let Some((left, right)) = split_range(&tree) {
        let (next, sibling) = if left.contains(&index) { (left, right) } else { (right, left) };
        siblings.push(sibling);
        tree = next;
    }

    siblings.reverse();
    Some(siblings)
}

/// Returns the leaf ranges whose roots prove that the first `old_size` leaves are a prefix of the
/// tree (`PROOF` in RFC 6962 section 2.1.2). `None` if `old_size` is 0 or too large.
pub fn consistency_ranges(old_size: u64, size: u64) -> Option<Vec<Leaves>> {
    if !(1..=size).contains(&old_size) {
        return None;
    }

    let mut ranges = Vec::new();
    let mut tree = 0..size;
    let mut known = true;
    while tree.end > old_size {
        let Some((left, right)) = split_range(&tree) else { break };
        if old_size <= left.end {
            ranges.push(right);
            tree = left;
        } else {
            ranges.push(left);
            tree = right;
            known = false;
        }
    }

    if !known {
        ranges.push(tree);
    }
    ranges.reverse();
    Some(ranges)
}

/// Splits a subtree's range of two or more leaves into its left and right subtrees.
fn split_range(leaves: &Leaves) -> Option<(Leaves, Leaves)> {
    let last = leaves.end.checked_sub(leaves.start)?.checked_sub(1).filter(|last| *last > 0)?;
    let middle = leaves.start.saturating_add(1_u64.checked_shl(last.ilog2())?);
    Some((leaves.start..middle, middle..leaves.end))
}

/// Why a proof is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum ProofFault {
    /// A tree of this size has no such leaf.
    #[error("a log of {size} entries has no entry at index {index}")]
    NoSuchLeaf {
        /// The requested leaf index.
        index: u64,
        /// Size of the tree.
        size: u64,
    },
    /// Nothing can be proved between these sizes: the old one is 0 or greater than the new one.
    #[error("no consistency proof exists from {old} entries to {new}")]
    Sizes {
        /// Size of the older tree.
        old: u64,
        /// Size of the newer tree.
        new: u64,
    },
    /// The proof has too few or too many hashes.
    #[error("the proof has too few or too many hashes")]
    Length,
    /// The proof does not produce the expected root.
    #[error("the proof does not match the root hash")]
    Root,
    /// The proof does not produce the old root.
    #[error("the proof does not match the older root hash")]
    OldRoot,
}

/// Verifies that `leaf_hash` is at `index` in the tree with this size and root (RFC 9162 section
/// 2.1.3.2).
pub fn verify_inclusion(
    leaf_hash: Digest,
    index: u64,
    size: u64,
    proof: &[Digest],
    root: Digest,
) -> Result<(), ProofFault> {
    let last = size
        .checked_sub(1)
        .filter(|last| index <= *last)
        .ok_or(ProofFault::NoSuchLeaf { index, size })?;

    let mut cursor = PathCursor { node: index, last };
    let mut hash = leaf_hash;
    for sibling in proof {
        hash = match cursor.next_side()? {
            Side::Left => node_hash(sibling, &hash),
            Side::Right => node_hash(&hash, sibling),
        };
    }

    cursor.finish()?;
    if hash == root { Ok(()) } else { Err(ProofFault::Root) }
}

/// Verifies that the old tree is a prefix of the new one (RFC 9162 section 2.1.4.2).
pub fn verify_consistency(
    (old_size, old_root): (u64, Digest),
    (new_size, new_root): (u64, Digest),
    proof: &[Digest],
) -> Result<(), ProofFault> {
    let sizes = ProofFault::Sizes { old: old_size, new: new_size };
    let old_last = old_size.checked_sub(1).filter(|_| old_size <= new_size).ok_or(sizes)?;
    if old_size == new_size {
        return match proof {
            [] if old_root == new_root => Ok(()),
            [] => Err(ProofFault::Root),
            _ => Err(ProofFault::Length),
        };
    }

    // If the old tree is a perfect subtree of the new one, the verifier already has its root.
    let (start, rest) = match proof {
        _ if old_size.is_power_of_two() => (old_root, proof),
        [start, rest @ ..] => (*start, rest),
        [] => return Err(ProofFault::Length),
    };
    let complete = old_last.trailing_ones();
    let mut cursor = PathCursor {
        node: old_last.checked_shr(complete).unwrap_or_default(),
        last: new_size.saturating_sub(1).checked_shr(complete).unwrap_or_default(),
    };

    let mut old = start;
    let mut new = start;
    for sibling in rest {
        match cursor.next_side()? {
            Side::Left => {
                old = node_hash(sibling, &old);
                new = node_hash(sibling, &new);
            }
            Side::Right => new = node_hash(&new, sibling),
        }
    }
    cursor.finish()?;

    if old != old_root {
        return Err(ProofFault::OldRoot);
    }
    if new == new_root { Ok(()) } else { Err(ProofFault::Root) }
}

/// Which side a sibling is on.
enum Side {
    Left,
    Right,
}

/// A position on the path to the root. It tracks the indices of the current node and of the last
/// node on its level.
struct PathCursor {
    node: u64,
    last: u64,
}

impl PathCursor {
    /// Moves up to the next sibling and returns its side.
    fn next_side(&mut self) -> Result<Side, ProofFault> {
        if self.last == 0 {
            return Err(ProofFault::Length);
        }
        if self.node.is_multiple_of(2) && self.node != self.last {
            self.up(1);
            return Ok(Side::Right);
        }
        // If the last node of a level has no sibling, it is promoted unchanged.
        self.up(self.node.trailing_zeros().saturating_add(1));
        Ok(Side::Left)
    }

    fn up(&mut self, levels: u32) {
        self.node = self.node.checked_shr(levels).unwrap_or_default();
        self.last = self.last.checked_shr(levels).unwrap_or_default();
    }

    fn finish(&self) -> Result<(), ProofFault> {
        if self.last == 0 { Ok(()) } else { Err(ProofFault::Length) }
    }
}
