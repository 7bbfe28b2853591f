//! A subset-sum table: for each subset size, one bit per sum says whether that sum is reachable.

/// Row j has bit s set if j of the numbers added so far have the sum s. A row grows with its
/// greatest sum, up to `width` words.
pub(super) struct Sums {
    rows: Vec<Vec<u64>>,
    width: usize,
}

/// A subset size and the sum to reach.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Target {
    pub(super) count: usize,
    pub(super) sum: u64,
}

impl Target {
    /// The smallest target whose table covers both.
    pub(super) fn cover(self, other: Self) -> Self {
        Self { count: self.count.max(other.count), sum: self.sum.max(other.sum) }
    }

    /// The cost of adding one number to this target's table: one step per word, plus an overhead of
    /// 8 per row.
    pub(super) fn cost(self) -> u64 {
        u64::try_from(self.count)
            .unwrap_or(u64::MAX)
            .saturating_mul(self.sum.div_euclid(64).saturating_add(8))
    }
}

/// Returns the word index and bit offset that represent a sum.
fn locate(sum: u64) -> (usize, u32) {
    (
        usize::try_from(sum.div_euclid(64)).unwrap_or(usize::MAX),
        u32::try_from(sum.rem_euclid(64)).unwrap_or_default(),
    )
}

impl Sums {
    /// An empty table for targets up to `limit`.
    pub(super) fn new(limit: Target) -> Self {
        let mut rows = vec![vec![1]];
        rows.resize(limit.count.saturating_add(1), Vec::new());
        Self { rows, width: locate(limit.sum).0.saturating_add(1) }
    }

    /// Returns a copy truncated to `limit`, which must not exceed this table's limit.
    pub(super) fn crop(&self, limit: Target) -> Self {
        let width = locate(limit.sum).0.saturating_add(1);
        let rows = self.rows.iter().take(limit.count.saturating_add(1));
        Self { rows: rows.map(|row| row.get(..width).unwrap_or(row).to_vec()).collect(), width }
    }

    pub(super) fn contains(&self, target: Target) -> bool {
        let (word, bit) = locate(target.sum);
        self.rows
            .get(target.count)
            .and_then(|row| row.get(word))
            .is_some_and(|word| word.wrapping_shr(bit) & 1 == 1)
    }

    pub(super) fn add(&mut self, number: u64) {
        let (words, bits) = locate(number);
        // Work backwards from the last row, so that the number is used only once.
        let mut rows = self.rows.iter_mut().rev();
        let Some(mut target) = rows.next().filter(|_| words < self.width) else { return };
        for source in rows {
            if !source.is_empty() {
                let length = source.len().saturating_add(words).saturating_add(1).min(self.width);
                target.resize(length.max(target.len()), 0);
                merge_shifted(target.get_mut(words..).unwrap_or_default(), source, bits);
            }
            target = source;
        }
    }
}

/// Computes `target |= source << bits`. This uses slice patterns because iterators are ten times
/// slower in a debug build.
fn merge_shifted(mut target: &mut [u64], mut source: &[u64], bits: u32) {
    let high = u64::MAX.wrapping_shl(bits);
    let mut carry = 0;
    while let [word, later @ ..] = target {
        let [next, rest @ ..] = source else {
            *word |= carry;
            return;
        };

        let rotated = next.rotate_left(bits);
        *word |= rotated & high | carry;
        carry = rotated & !high;
        target = later;
        source = rest;
    }
}
