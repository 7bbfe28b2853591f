//! An authenticator app that holds the test key of RFC 6238.

use ring::hmac;

const KEY: &[u8] = b"12345678901234567890";

pub(crate) fn compute_code(time: jiff::Timestamp) -> String {
    let step = time.as_second() / 30;
    let key = hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, KEY);
    let digest = hmac::sign(&key, &step.to_be_bytes()).as_ref().to_vec();

    let offset = usize::from(digest[19] & 15);
    let number = u32::from_be_bytes(digest[offset..offset + 4].try_into().unwrap());
    format!("{:06}", (number & 0x7fff_ffff) % 1_000_000)
}
