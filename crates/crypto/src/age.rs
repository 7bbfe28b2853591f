//! Encrypts files with a passphrase, using the scrypt recipient of the age v1 format (C2SP,
//! `age.md`).
//!
//! With this format, a key can be recovered using `age -d` or `rage -d` even without Yepiao. We
//! avoid the `age` crate because it pulls in ninety dependencies, including a second curve,
//! post-quantum key exchange and a translation system. The one recipient type that we need takes
//! four calls to primitives that we already use.
//!
//! ```text
//! age-encryption.org/v1
//! -> scrypt <salt, 16 bytes> <log2 N>
//! <ChaCha20-Poly1305(scrypt(passphrase, "age-encryption.org/v1/scrypt" ‖ salt, N, 8, 1), nonce 0, file key of 16 bytes)>
//! --- <HMAC-SHA-256(HKDF(file key, "", "header"), everything up to and including "---")>
//! <nonce, 16 bytes> <chunks of 64 KiB, each sealed with HKDF(file key, nonce, "payload") and its number>
//! ```
//!
//! Base64 is unpadded and canonical. A chunk's nonce is an 11-byte counter followed by a last-chunk
//! flag, so chunks cannot be reordered or dropped.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use hkdf::Hkdf;
use rand_core::CryptoRng;
use ring::{aead, hmac};
use sha2::Sha256;
use zeroize::Zeroizing;

const VERSION: &str = "age-encryption.org/v1\n";
const STANZA: &str = "-> scrypt ";
const FOOTER: &str = "---";
const SALT_LABEL: &[u8] = b"age-encryption.org/v1/scrypt";

/// The plaintext size of a full chunk.
const CHUNK_SIZE: usize = 64 * 1024;
/// The size of each chunk's authentication tag.
const TAG_SIZE: usize = 16;

/// The cost of one guess of the passphrase: scrypt with N = 2^work, 128·8·N bytes of memory.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Work(u8);

impl Work {
    /// The default used by `age`, which takes 256 MiB and about a second.
    pub const USUAL: Self = Self(18);

    /// Accepts N from 2^1 to 2^20. No legitimate file needs more than 1 GiB of memory.
    pub fn new(log_n: u8) -> Option<Self> {
        (1..=20).contains(&log_n).then_some(Self(log_n))
    }

    /// log2 N.
    pub const fn log_n(self) -> u8 {
        self.0
    }
}

/// Why a file cannot be opened.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum AgeFault {
    /// The file is not a passphrase-encrypted age file.
    #[error("not a passphrase-encrypted file (age format, version 1)")]
    Form,
    /// It would take too much memory to try a passphrase.
    #[error("decrypting the file would need more than 1 GiB of memory")]
    Work,
    /// The passphrase is wrong.
    #[error("this passphrase does not open the file")]
    Passphrase,
    /// The passphrase is correct, but the file has been corrupted or modified.
    #[error("the file has been damaged or changed")]
    Damaged,
}

/// Encrypts `plaintext`. Salt, file key and nonce are drawn from `rng`, in this order.
///
/// Returns `None` only if a primitive rejects its input, which should never happen.
pub fn encrypt<R: CryptoRng + ?Sized>(
    plaintext: &[u8],
    passphrase: &str,
    work: Work,
    rng: &mut R,
) -> Option<Vec<u8>> {
    let mut salt = [0; 16];
    let mut file_key = Zeroizing::new([0; 16]);
    let mut nonce = [0; 16];
    rng.fill_bytes(&mut salt);
    rng.fill_bytes(file_key.as_mut_slice());
    rng.fill_bytes(&mut nonce);

    let mut body = file_key.to_vec();
    let wrap = key(&*wrapping_key(passphrase, &salt, work)?)?;
    wrap.seal_in_place_append_tag(chunk_nonce(0, false), aead::Aad::empty(), &mut body).ok()?;

    let mut file = VERSION.to_owned();
    file.push_str(&format!("{STANZA}{} {}\n", STANDARD_NO_PAD.encode(salt), work.log_n()));
    file.push_str(&format!("{}\n{FOOTER}", STANDARD_NO_PAD.encode(&body)));
    let tag = hmac::sign(&header_key(&file_key)?, file.as_bytes());
    file.push_str(&format!(" {}\n", STANDARD_NO_PAD.encode(tag)));

    let mut file = file.into_bytes();
    file.extend_from_slice(&nonce);
    let payload = payload_key(&file_key, &nonce)?;

    let mut rest = plaintext;
    let mut number = 0_u64;
    loop {
        let (chunk, remaining) = rest.split_at_checked(CHUNK_SIZE).unwrap_or((rest, &[]));
        let last = remaining.is_empty();

        // This copy of the plaintext is immediately encrypted in place.
        let mut sealed = Vec::with_capacity(chunk.len().checked_add(TAG_SIZE)?);
        sealed.extend_from_slice(chunk);
        payload
            .seal_in_place_append_tag(chunk_nonce(number, last), aead::Aad::empty(), &mut sealed)
            .ok()?;
        file.append(&mut sealed);

        if last {
            return Some(file);
        }
        rest = remaining;
        number = number.checked_add(1)?;
    }
}

/// Decrypts a file. Also returns its work factor, so that it can be re-encrypted at the same
/// strength.
pub fn decrypt(file: &[u8], passphrase: &str) -> Result<(Zeroizing<Vec<u8>>, Work), AgeFault> {
    let header = Header::read(file).ok_or(AgeFault::Form)?;
    let work = Work::new(header.log_n).ok_or(AgeFault::Work)?;

    let wrapping = wrapping_key(passphrase, &header.salt, work).ok_or(AgeFault::Form)?;
    let wrap = key(&*wrapping).ok_or(AgeFault::Form)?;
    let mut body = Zeroizing::new(header.body);
    let opened = wrap.open_in_place(chunk_nonce(0, false), aead::Aad::empty(), body.as_mut_slice());
    let file_key = Zeroizing::new(
        opened.ok().and_then(|key| <[u8; 16]>::try_from(&*key).ok()).ok_or(AgeFault::Passphrase)?,
    );

    let header_key = header_key(&file_key).ok_or(AgeFault::Form)?;
    hmac::verify(&header_key, header.signed, &header.tag).map_err(|_| AgeFault::Damaged)?;

    let (nonce, chunks) = header.payload.split_at_checked(16).ok_or(AgeFault::Damaged)?;
    let payload = payload_key(&file_key, nonce).ok_or(AgeFault::Damaged)?;

    // Allocate the full size up front, so that reallocation leaves no copies of secrets.
    let mut plaintext = Zeroizing::new(Vec::with_capacity(chunks.len()));
    let mut rest = chunks;
    let mut number = 0_u64;
    loop {
        let (chunk, remaining) =
            rest.split_at_checked(CHUNK_SIZE.saturating_add(TAG_SIZE)).unwrap_or((rest, &[]));
        let last = remaining.is_empty();
        let mut opened = Zeroizing::new(chunk.to_vec());
        let opened = payload.open_in_place(
            chunk_nonce(number, last),
            aead::Aad::empty(),
            opened.as_mut_slice(),
        );
        let opened = opened.map_err(|_| AgeFault::Damaged)?;

        // An empty chunk is allowed only if the whole plaintext is empty.
        if opened.is_empty() && number > 0 {
            return Err(AgeFault::Damaged);
        }

        plaintext.extend_from_slice(opened);
        if last {
            return Ok((plaintext, work));
        }
        rest = remaining;
        number = number.checked_add(1).ok_or(AgeFault::Damaged)?;
    }
}

/// A parsed header and the payload that follows it.
struct Header<'f> {
    salt: [u8; 16],
    log_n: u8,
    /// The file key, encrypted.
    body: [u8; 32],
    /// The bytes covered by the HMAC, up to and including "---".
    signed: &'f [u8],
    tag: [u8; 32],
    payload: &'f [u8],
}

impl<'f> Header<'f> {
    fn read(file: &'f [u8]) -> Option<Self> {
        let rest = file.strip_prefix(VERSION.as_bytes())?.strip_prefix(STANZA.as_bytes())?;
        let (stanza, rest) = line(rest)?;
        let (salt, log_n) = stanza.split_once(' ')?;
        let (body, rest) = line(rest)?;

        let footer = rest.strip_prefix(FOOTER.as_bytes())?;
        let signed = file.get(..file.len().checked_sub(footer.len())?)?;
        let (tag, payload) = line(footer.strip_prefix(b" ")?)?;

        Some(Self {
            salt: base64(salt)?,
            log_n: decimal(log_n)?,
            body: base64(body)?,
            signed,
            tag: base64(tag)?,
            payload,
        })
    }
}

/// Splits off one header line of at most 64 characters.
fn line(bytes: &[u8]) -> Option<(&str, &[u8])> {
    let end = bytes.iter().take(65).position(|byte| *byte == b'\n')?;
    let (line, rest) = bytes.split_at_checked(end)?;
    Some((std::str::from_utf8(line).ok()?, rest.get(1..)?))
}

/// Exactly N bytes in canonical base64.
fn base64<const N: usize>(text: &str) -> Option<[u8; N]> {
    STANDARD_NO_PAD.decode(text).ok()?.try_into().ok()
}

/// A number without sign or leading zeros.
fn decimal(text: &str) -> Option<u8> {
    let canonical = text.bytes().all(|byte| byte.is_ascii_digit()) && !text.starts_with('0');
    text.parse().ok().filter(|_| canonical)
}

fn wrapping_key(passphrase: &str, salt: &[u8; 16], work: Work) -> Option<Zeroizing<[u8; 32]>> {
    let params = scrypt::Params::new(work.log_n(), 8, 1).ok()?;
    let mut key = Zeroizing::new([0; 32]);
    let salt = [SALT_LABEL, salt].concat();
    scrypt::scrypt(passphrase.as_bytes(), &salt, &params, key.as_mut_slice()).ok()?;
    Some(key)
}

fn key(bytes: &[u8]) -> Option<aead::LessSafeKey> {
    Some(aead::LessSafeKey::new(aead::UnboundKey::new(&aead::CHACHA20_POLY1305, bytes).ok()?))
}

/// HKDF-SHA-256 of the file key.
fn derive(file_key: &[u8; 16], salt: &[u8], info: &[u8]) -> Option<Zeroizing<[u8; 32]>> {
    let mut key = Zeroizing::new([0; 32]);
    Hkdf::<Sha256>::new(Some(salt), file_key).expand(info, key.as_mut_slice()).ok()?;
    Some(key)
}

fn header_key(file_key: &[u8; 16]) -> Option<hmac::Key> {
    Some(hmac::Key::new(hmac::HMAC_SHA256, &*derive(file_key, &[], b"header")?))
}

fn payload_key(file_key: &[u8; 16], nonce: &[u8]) -> Option<aead::LessSafeKey> {
    key(&*derive(file_key, nonce, b"payload")?)
}

/// Builds a nonce from an 11-byte chunk counter and a last-chunk flag.
fn chunk_nonce(number: u64, last: bool) -> aead::Nonce {
    let mut nonce = [0; aead::NONCE_LEN];
    let (_, counter) = nonce.split_at_mut(3);
    if let Some((flag, counter)) = counter.split_last_mut() {
        counter.copy_from_slice(&number.to_be_bytes());
        *flag = u8::from(last);
    }
    aead::Nonce::assume_unique_for_key(nonce)
}

#[cfg(test)]
mod tests {
    use chacha20::ChaCha20Rng;
    use rand_core::SeedableRng as _;

    use super::*;

    const PASSPHRASE: &str = "业主大会 7 号楼";

    fn sealed(plaintext: &[u8]) -> Vec<u8> {
        encrypt(plaintext, PASSPHRASE, Work(2), &mut ChaCha20Rng::from_seed([5; 32])).unwrap()
    }

    fn fault(file: &[u8]) -> AgeFault {
        decrypt(file, PASSPHRASE).unwrap_err()
    }

    #[test]
    fn plaintext_of_any_length_round_trips() {
        for length in
            [0, 1, CHUNK_SIZE - 1, CHUNK_SIZE, CHUNK_SIZE + 1, 2 * CHUNK_SIZE, 3 * CHUNK_SIZE + 7]
        {
            let plaintext: Vec<u8> = (0..length).map(|i| u8::try_from(i % 251).unwrap()).collect();
            let (opened, work) = decrypt(&sealed(&plaintext), PASSPHRASE).unwrap();
            assert!(*opened == plaintext, "{length}");
            assert_eq!(work, Work(2));
        }

        assert_eq!(decrypt(&sealed(b"x"), "业主大会 8 号楼"), Err(AgeFault::Passphrase));
        assert_eq!(decrypt(&sealed(b"x"), ""), Err(AgeFault::Passphrase));
    }

    /// The fixtures were created by the `age` crate 0.12.1 with N = 2^10. That crate also decrypted
    /// this module's output.
    #[test]
    fn decrypts_files_from_another_implementation() {
        for (file, length) in [
            (include_bytes!("../../../tests/vectors/age/short.age").as_slice(), 12),
            (include_bytes!("../../../tests/vectors/age/two-parts.age"), 70_000),
            (include_bytes!("../../../tests/vectors/age/full-part.age"), CHUNK_SIZE),
            (include_bytes!("../../../tests/vectors/age/empty.age"), 0),
        ] {
            let (opened, work) = decrypt(file, PASSPHRASE).unwrap();
            assert_eq!((opened.len(), work), (length, Work(10)));
            assert!(opened.iter().all(|byte| *byte == b'v'));
        }
    }

    /// Returns an encrypted file with `change` applied to its header.
    fn with_header(change: impl Fn(&str) -> String) -> Vec<u8> {
        let file = sealed(b"secret");
        let end = file.windows(4).position(|window| window == b"--- ").unwrap() + 4 + 43 + 1;
        let head = std::str::from_utf8(&file[..end]).unwrap();
        let changed = change(head);
        assert_ne!(changed, head);
        [changed.as_bytes(), &file[end..]].concat()
    }

    /// The case names match the format's public test vectors.
    #[test]
    fn rejects_malformed_headers() {
        let replaced = |from: &str, to: &str| with_header(|head| head.replacen(from, to, 1));
        for (name, file) in [
            ("empty", Vec::new()),
            ("version_unsupported", replaced("v1\n", "v1234\n")),
            ("header_crlf", replaced("\n", "\r\n")),
            ("x25519", replaced("-> scrypt ", "-> X25519 ")),
            ("scrypt_uppercase", replaced("-> scrypt ", "-> Scrypt ")),
            (
                "stanza_missing_body",
                with_header(|head| head.lines().take(2).map(|l| format!("{l}\n")).collect()),
            ),
            ("scrypt_extra_argument", replaced(" 2\n", " 2 2\n")),
            ("scrypt_work_factor_missing", replaced(" 2\n", "\n")),
            ("scrypt_work_factor_hex", replaced(" 2\n", " 0x2\n")),
            ("scrypt_work_factor_leading_garbage", replaced(" 2\n", " aaaa2\n")),
            ("scrypt_work_factor_leading_plus", replaced(" 2\n", " +2\n")),
            ("scrypt_work_factor_leading_zero", replaced(" 2\n", " 02\n")),
            ("scrypt_work_factor_negative", replaced(" 2\n", " -2\n")),
            ("scrypt_work_factor_overflow", replaced(" 2\n", " 258\n")),
            ("scrypt_work_factor_zero", replaced(" 2\n", " 0\n")),
            ("scrypt_salt_missing", with_header(|head| head.replacen(&head[32..55], "", 1))),
            ("scrypt_salt_short", with_header(|head| head.replacen(&head[32..36], "", 1))),
            (
                "scrypt_salt_long",
                with_header(|head| head.replacen(&head[32..36], &head[32..36].repeat(2), 1)),
            ),
            (
                "scrypt_double",
                with_header(|head| {
                    head.replacen("---", &format!("{}---", &head[22..head.find("---").unwrap()]), 1)
                }),
            ),
            (
                "hmac_missing",
                with_header(|head| format!("{}\n", &head[..head.find("--- ").unwrap() + 3])),
            ),
            ("hmac_no_space", replaced("--- ", "---")),
            ("hmac_extra_space", replaced("--- ", "---  ")),
            ("hmac_trailing_space", with_header(|head| format!("{} \n", head.trim_end()))),
            ("hmac_truncated", with_header(|head| format!("{}\n", &head[..head.len() - 5]))),
        ] {
            assert_eq!(fault(&file), AgeFault::Form, "{name}");
        }

        for log_n in [21, 23, 63, 255] {
            assert_eq!(fault(&replaced(" 2\n", &format!(" {log_n}\n"))), AgeFault::Work);
        }
        // A different work factor derives a different key.
        assert_eq!(fault(&replaced(" 2\n", " 3\n")), AgeFault::Passphrase);
    }

    #[test]
    fn rejects_modified_or_truncated_files() {
        let file = sealed(b"secret");
        for at in 0..file.len() {
            let mut changed = file.clone();
            changed[at] ^= 1;
            assert!(decrypt(&changed, PASSPHRASE).is_err(), "{at}");
            assert!(decrypt(&file[..at], PASSPHRASE).is_err(), "{at}");
        }
        assert_eq!(fault(&[file.as_slice(), b"\n"].concat()), AgeFault::Damaged);

        let long = sealed(&vec![7; 2 * CHUNK_SIZE]);
        let start = long.len() - 2 * (CHUNK_SIZE + TAG_SIZE);
        let chunk = CHUNK_SIZE + TAG_SIZE;
        let first = &long[start..start + chunk];
        let second = &long[start + chunk..];
        let head = &long[..start];
        for (name, chunks) in [
            ("stream_no_final_full", vec![first]),
            ("stream_two_final_chunks", vec![first, second, second]),
            ("stream_chunks_exchanged", vec![second, first]),
            ("stream_missing_tag", vec![first, &second[..CHUNK_SIZE]]),
            ("stream_no_chunks", vec![]),
        ] {
            assert_eq!(fault(&[head, &chunks.concat()].concat()), AgeFault::Damaged, "{name}");
        }
    }
}
