//! The shape of a joint key: the number of members, and how many of them are needed to decrypt.

/// The maximum number of members in a joint key. Each member checks the messages between every
/// pair, so the work is quadratic.
const MAX_MEMBERS: usize = 255;

/// n members, of whom `threshold` can decrypt: n/2 < threshold < n.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Shape {
    members: usize,
    threshold: u32,
}

/// Why a joint key cannot have this shape.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum ShapeFault {
    /// More members than a ceremony can have.
    #[error("a joint key has at most {MAX_MEMBERS} members")]
    TooMany,
    /// The threshold is not below the number of members. To require everyone, give each a Single
    /// key.
    #[error("the threshold must be below the number of members")]
    TooHigh,
    /// Two groups of members could decrypt without having a member in common.
    #[error("the threshold must be more than half the number of members")]
    TooLow,
}

impl Shape {
    /// Validates a member count and threshold.
    pub fn new(members: usize, threshold: u32) -> Result<Self, ShapeFault> {
        let needed = usize::try_from(threshold).unwrap_or(usize::MAX);
        if members > MAX_MEMBERS {
            return Err(ShapeFault::TooMany);
        }
        if needed >= members {
            return Err(ShapeFault::TooHigh);
        }
        if needed.saturating_mul(2) <= members {
            return Err(ShapeFault::TooLow);
        }
        Ok(Self { members, threshold })
    }

    /// The number of members.
    pub const fn members(self) -> usize {
        self.members
    }

    /// The number of members needed to decrypt.
    pub const fn threshold(self) -> u32 {
        self.threshold
    }

    /// The number of coefficients in each polynomial, which equals the threshold.
    pub(super) fn coefficients(self) -> usize {
        usize::try_from(self.threshold).unwrap_or(usize::MAX)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn threshold_must_exceed_half_and_be_below_the_member_count() {
        for (members, threshold, fault) in [
            (0, 0, Some(ShapeFault::TooHigh)),
            (1, 1, Some(ShapeFault::TooHigh)),
            (2, 1, Some(ShapeFault::TooLow)),
            (3, 0, Some(ShapeFault::TooLow)),
            (3, 1, Some(ShapeFault::TooLow)),
            (3, 2, None),
            (3, 3, Some(ShapeFault::TooHigh)),
            (4, 2, Some(ShapeFault::TooLow)),
            (4, 3, None),
            (255, 128, None),
            (255, 127, Some(ShapeFault::TooLow)),
            (256, 129, Some(ShapeFault::TooMany)),
            (usize::MAX, u32::MAX, Some(ShapeFault::TooMany)),
        ] {
            assert_eq!(Shape::new(members, threshold).err(), fault, "{threshold} of {members}");
        }
    }
}
