//! Records which unit rows a version consists of, in a form that an amendment can update without
//! reading the other rows.
//!
//! Encryption binds a unit's content to the id of its row. It does not protect the address or the
//! range of versions, and does not show that a row is missing. The checksum covers these: it is the
//! XOR of a keyed hash of each row's id and address (MSet-XOR-Hash: Clarke et al., ASIACRYPT 2003).
//! That is secure only while the key and the sum are secret, so both are stored encrypted.

use rand_core::Rng as _;
use yepiao_crypto::hash::Hasher;
use yepiao_election::roll::Counting;

use crate::base::prelude::*;
use crate::owners::rolls::version::Version;

const COLUMN: &str = "rolls.checksum";
const KEY_BYTES: usize = 32;

pub(super) struct Checksum {
    /// Not a key of the vault, so that the sum survives their rotation.
    key: Zeroizing<[u8; KEY_BYTES]>,
    sum: Zeroizing<[u8; 32]>,
}

impl Checksum {
    /// The checksum of a version without units, under a new key.
    pub(super) fn new(ctx: &mut Context<'_>, counting: Counting) -> Self {
        let mut checksum = Self { key: Zeroizing::default(), sum: Zeroizing::default() };
        ctx.rng.fill_bytes(checksum.key.as_mut_slice());
        checksum.toggle_counting(counting);
        checksum
    }

    pub(super) fn open(ctx: &Context<'_>, version: &Version) -> Result<Self> {
        let sealed = version.checksum.as_ref().or_inconsistent(&version.id, "has no checksum")?;
        let plain = ctx.vault.open(StorageLocation(COLUMN, &version.id), sealed)?;

        let (key, sum) =
            plain.split_first_chunk().or_inconsistent(&version.id, "has a short checksum")?;
        let sum = <[u8; 32]>::try_from(sum).or_corrupt(COLUMN)?;
        Ok(Self { key: Zeroizing::new(*key), sum: Zeroizing::new(sum) })
    }

    pub(super) fn seal(&self, ctx: &mut Context<'_>, version: &RollId) -> Result<String> {
        let plain = Zeroizing::new([self.key.as_slice(), self.sum.as_slice()].concat());
        Ok(ctx.vault.seal(ctx.rng, StorageLocation(COLUMN, version), &plain)?)
    }

    /// Adds a row, or removes it if it was added before.
    pub(super) fn toggle(&mut self, id: &UnitId, address: &UnitAddress) {
        self.toggle_parts(&[id.as_str(), &address.building, &address.stair, &address.room]);
    }

    /// Whether [`Self::toggle`] has removed all rows and no others, from a version that counts in
    /// this way.
    pub(super) fn cancels_out(mut self, counting: Counting) -> bool {
        self.toggle_counting(counting);
        self.sum.iter().fold(0, |bits, byte| bits | byte) == 0
    }

    fn toggle_counting(&mut self, counting: Counting) {
        if counting.parking_as_area {
            self.toggle_parts(&["parking_as_area"]);
        }
    }

    fn toggle_parts(&mut self, parts: &[&str]) {
        let mut hasher = Hasher::default();
        hasher.update(b"yepiao/roll-checksum/v1|");
        hasher.update(self.key.as_slice());
        for part in parts {
            hasher.update(format!("|{}:{part}", part.len()).as_bytes());
        }

        for (byte, other) in self.sum.iter_mut().zip(hasher.finish().0) {
            *byte ^= other;
        }
    }
}
