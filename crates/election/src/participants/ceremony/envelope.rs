//! Signs the members' messages, and encrypts signed messages to one member.
//!
//! `send(sk, ek, m)` is the encryption to ek of the signed text `{"recipient":ek,"message":m}`. The
//! recipient is inside the signature, so that nobody can forward a received text as if it had been
//! written to another member (Davis, USENIX 2001).

use rand_core::CryptoRng;
use serde::{Deserialize, Serialize};
use yepiao_crypto::channel::{Encrypted, EncryptedFault};
use yepiao_crypto::group::{Encoding, Point};
use yepiao_crypto::proof::Proof;
use yepiao_crypto::signature;
use zeroize::{Zeroize, ZeroizeOnDrop, Zeroizing};

use super::fresh;
use super::member::Member;
use crate::json::{self, JsonFault};
use crate::trustees::SignedMessage;

/// Why an encrypted message was rejected.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum EnvelopeFault {
    /// Not the canonical JSON of an encrypted text.
    #[error("{0}")]
    Json(#[from] JsonFault),
    /// It cannot be decrypted.
    #[error("{0}")]
    Encrypted(#[from] EncryptedFault),
    /// The decrypted content is malformed.
    #[error("the decrypted content has the wrong format")]
    Content,
    /// The message is addressed to someone else.
    #[error("addressed to another recipient")]
    Recipient,
    /// Not signed by the sender.
    #[error("not signed by its sender")]
    Signature,
}

/// The encrypted content: a signed text.
#[derive(Serialize, Deserialize, Zeroize, ZeroizeOnDrop)]
#[serde(deny_unknown_fields)]
struct SecretSigned {
    message: String,
    #[zeroize(skip)]
    signature: Proof,
}

/// The signed content: a text with its recipient.
#[derive(Serialize, Deserialize, Zeroize, ZeroizeOnDrop)]
#[serde(deny_unknown_fields)]
struct Addressed {
    #[zeroize(skip)]
    recipient: Encoding,
    message: String,
}

/// The text that is signed for `message`.
fn signed_text(message: &str) -> Zeroizing<String> {
    Zeroizing::new(["sigmsg|", message, "|"].concat())
}

/// The member's signature of a text.
pub(super) fn sign<R: CryptoRng + ?Sized>(member: &Member, message: &str, rng: &mut R) -> Proof {
    signature::sign(&member.sk, &signed_text(message), &fresh(rng))
}

/// A text with the member's signature.
pub(super) fn signed<R: CryptoRng + ?Sized>(
    member: &Member,
    message: String,
    rng: &mut R,
) -> SignedMessage {
    SignedMessage { signature: sign(member, &message, rng), message }
}

/// Whether the owner of `key` signed the text.
pub(super) fn is_signed(key: &Point, message: &str, proof: &Proof) -> bool {
    signature::verify(key, &signed_text(message), proof)
}

/// Serialises a public value to a canonical JSON string.
pub(super) fn text<T: Serialize>(value: &T) -> Result<String, JsonFault> {
    from_utf8(json::to_canonical(value)?)
}

/// Converts serialised JSON, which is always valid UTF-8, to a string.
fn from_utf8(bytes: Vec<u8>) -> Result<String, JsonFault> {
    String::from_utf8(bytes).map_err(|_| JsonFault::at(".", "not UTF-8"))
}

/// Serialises a secret to a canonical JSON string.
fn secret_text<T: Serialize>(value: &T) -> Result<String, JsonFault> {
    let mut bytes = json::to_canonical_secret(value)?;
    from_utf8(std::mem::take(&mut *bytes))
}

/// Signs `secret` and encrypts it to `key`. `recipient` is the encoded key that the signed message
/// is addressed to.
pub(super) fn seal<T: Serialize, R: CryptoRng + ?Sized>(
    sender: &Member,
    key: &Point,
    recipient: Encoding,
    secret: &T,
    rng: &mut R,
) -> Result<String, JsonFault> {
    let addressed = Addressed { recipient, message: secret_text(secret)? };
    let message = secret_text(&addressed)?;
    let signed = SecretSigned { signature: sign(sender, &message, rng), message };
    let plaintext = json::to_canonical_secret(&signed)?;

    let k = fresh(rng);
    let r = fresh(rng);
    let too_long = || JsonFault::at(".", "too long to be encrypted");
    text(&Encrypted::new(key, &plaintext, &r, &k).ok_or_else(too_long)?)
}

/// Checks the format of an encrypted message without decrypting it.
pub(super) fn check(sealed: &str) -> Result<(), EnvelopeFault> {
    json::from_canonical::<Encrypted>(sealed.as_bytes())?.check().map_err(EnvelopeFault::Encrypted)
}

/// Decrypts a message, and checks that `sender` signed it and addressed it to `recipient`.
pub(super) fn open<T: Serialize + for<'de> Deserialize<'de>>(
    recipient: &Member,
    sender: &Point,
    sealed: &[u8],
) -> Result<T, EnvelopeFault> {
    let encrypted: Encrypted = json::from_canonical(sealed)?;
    let plaintext = encrypted.open(&recipient.dk)?;

    let content = |_| EnvelopeFault::Content;
    let signed: SecretSigned = json::from_canonical_secret(&plaintext).map_err(content)?;
    if !is_signed(sender, &signed.message, &signed.signature) {
        return Err(EnvelopeFault::Signature);
    }

    let addressed: Addressed =
        json::from_canonical_secret(signed.message.as_bytes()).map_err(content)?;
    if addressed.recipient != recipient.encryption {
        return Err(EnvelopeFault::Recipient);
    }
    json::from_canonical_secret(addressed.message.as_bytes()).map_err(content)
}

#[cfg(test)]
mod tests {
    use chacha20::ChaCha20Rng;
    use rand_core::SeedableRng as _;

    use super::*;
    use crate::participants::ceremony::MemberSeed;

    #[test]
    fn opening_checks_the_encryption_sender_recipient_and_content() {
        let rng = &mut ChaCha20Rng::from_seed([2; 32]);
        let [a, b, c] = [(); 3].map(|()| Member::new(&MemberSeed::random(rng)));
        let point = |encoding: &Encoding| encoding.decode().unwrap();
        let from_a = point(&a.verification);
        let to_b = point(&b.encryption);
        let sealed = seal(&a, &to_b, b.encryption, &"secret", rng).unwrap();
        assert_eq!(check(&sealed), Ok(()));
        assert_eq!(open::<String>(&b, &from_a, sealed.as_bytes()), Ok("secret".to_owned()));

        let opened = |member: &Member, sender: &Member, sealed: &str| {
            open::<String>(member, &point(&sender.verification), sealed.as_bytes()).unwrap_err()
        };
        assert_eq!(opened(&c, &a, &sealed), EnvelopeFault::Encrypted(EncryptedFault::Tag));
        assert_eq!(opened(&b, &c, &sealed), EnvelopeFault::Signature);
        assert!(matches!(opened(&b, &a, &format!("{sealed}\n")), EnvelopeFault::Json(_)));

        // Simulate c forwarding a message to b, so it is encrypted to b but addressed to c.
        let passed_on = seal(&a, &to_b, c.encryption, &"secret", rng).unwrap();
        assert_eq!(opened(&b, &a, &passed_on), EnvelopeFault::Recipient);

        let number = seal(&a, &to_b, b.encryption, &7, rng).unwrap();
        assert_eq!(opened(&b, &a, &number), EnvelopeFault::Content);
        let bare = Encrypted::new(&to_b, b"\"secret\"", &fresh(rng), &fresh(rng)).unwrap();
        assert_eq!(opened(&b, &a, &text(&bare).unwrap()), EnvelopeFault::Content);
    }
}
