//! Request limits that also appear in error messages.

/// The largest `limit` for one page of a list.
pub const MAX_LIMIT: i64 = 200;

/// The longest `Idempotency-Key`, in bytes.
pub(crate) const MAX_IDEMPOTENCY_KEY_LEN: usize = 100;
