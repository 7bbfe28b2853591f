//! Encrypts personal data, so that a stolen database or backup does not reveal it. It uses
//! AES-256-GCM from `ring`, and the keys are kept outside the database.
//!
//! Format: `key.base64url(nonce ‖ ciphertext ‖ tag)`. The key's name comes first, so that keys can
//! be rotated one value at a time. The associated data contain the table, column and row, so a
//! value copied elsewhere cannot be decrypted. Nonces are 96 random bits, which is safe for up to
//! 2^32 values per key (NIST SP 800-38D section 8.3), far more than any city needs.

use std::fmt;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use chacha20::ChaCha20Rng;
use rand_core::Rng as _;
use ring::aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use ring::{digest, hmac};
use serde::de::DeserializeOwned;

use crate::base::prelude::*;
use crate::base::secrets::Secrets;

/// Where a value is stored: `table.column`, then the row's id.
#[derive(Debug, Clone, Copy)]
pub struct StorageLocation<'p>(pub &'static str, pub &'p str);

impl StorageLocation<'_> {
    fn associated_data(self) -> String {
        format!("yepiao/vault/v1|{}|{}", self.0, self.1)
    }
}

/// Why a value cannot be decrypted or encrypted.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum VaultError {
    /// The secrets contain no key of this name.
    #[error("the vault has no key {0:?}")]
    NoKey(String),
    /// The value was changed, moved from another place, or sealed with a different key of the same
    /// name.
    #[error("a sealed value does not open: {0}")]
    Corrupt(&'static str),
    /// The crypto library returned an error.
    #[error("nothing can be sealed")]
    SealFailed,
}

/// The loaded keys that encrypt and hash personal data.
pub struct Vault {
    current: String,
    keys: BTreeMap<String, LessSafeKey>,
    lookup: (String, hmac::Key),
    /// Digests of the keys, under `vault.NAME` and `lookup.NAME`.
    fingerprints: BTreeMap<String, String>,
}

impl fmt::Debug for Vault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Vault(current: {:?})", self.current)
    }
}

/// The stored form of an ID number.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredIdNumber {
    /// The key's name, a dot, and the HMAC-SHA-256 of the ID number. It is used to look up the
    /// number within a community.
    pub digest: String,
    /// The last four characters of the ID number, for comparison with an identity document.
    pub last_four: String,
}

/// Hashes a key. Keys are 32 random bytes, so the digest reveals nothing about the key.
fn to_fingerprint(key: &[u8]) -> String {
    let mut context = digest::Context::new(&digest::SHA256);
    context.update(b"yepiao/key-fingerprint/v1|");
    context.update(key);
    hex::encode(context.finish())
}

impl Vault {
    pub fn new(secrets: &Secrets) -> Result<Self, VaultError> {
        let mut keys = BTreeMap::new();
        let mut fingerprints = BTreeMap::new();
        for (id, key) in &secrets.vault.keys {
            fingerprints.insert(format!("vault.{id}"), to_fingerprint(key.as_slice()));
            let key = UnboundKey::new(&AES_256_GCM, key.as_slice())
                .map_err(|_| VaultError::SealFailed)?;
            keys.insert(id.clone(), LessSafeKey::new(key));
        }

        let lookup = secrets
            .lookup
            .current_key()
            .ok_or_else(|| VaultError::NoKey(secrets.lookup.current.clone()))?;
        fingerprints.insert(
            format!("lookup.{}", secrets.lookup.current),
            to_fingerprint(lookup.as_slice()),
        );
        let lookup =
            (secrets.lookup.current.clone(), hmac::Key::new(hmac::HMAC_SHA256, lookup.as_slice()));

        Ok(Self { current: secrets.vault.current.clone(), keys, lookup, fingerprints })
    }

    /// The name of the key that encrypts new values.
    pub(crate) fn current_name(&self) -> &str {
        &self.current
    }

    pub(crate) fn lookup_name(&self) -> &str {
        &self.lookup.0
    }

    /// Returns the fingerprint of the key `vault.NAME` or `lookup.NAME`, or `None` if there is no
    /// such key.
    pub fn fingerprint(&self, id: &str) -> Option<&str> {
        self.fingerprints.get(id).map(String::as_str)
    }

    /// Encrypts a value and binds it to its storage location.
    pub fn seal(
        &self,
        rng: &mut ChaCha20Rng,
        location: StorageLocation<'_>,
        plain: &[u8],
    ) -> Result<String, VaultError> {
        let key =
            self.keys.get(&self.current).ok_or_else(|| VaultError::NoKey(self.current.clone()))?;
        let mut nonce = [0; NONCE_LEN];
        rng.fill_bytes(&mut nonce);

        let mut sealed =
            Vec::with_capacity(plain.len().saturating_add(NONCE_LEN).saturating_add(16));
        sealed.extend_from_slice(&nonce);
        let mut text = Zeroizing::new(plain.to_vec());
        let tag = key
            .seal_in_place_separate_tag(
                Nonce::assume_unique_for_key(nonce),
                Aad::from(location.associated_data()),
                &mut text,
            )
            .map_err(|_| VaultError::SealFailed)?;
        sealed.extend_from_slice(&text);
        sealed.extend_from_slice(tag.as_ref());

        Ok(format!("{}.{}", self.current, BASE64.encode(sealed)))
    }

    /// Decrypts a value that was sealed for this storage location.
    pub fn open(
        &self,
        location: StorageLocation<'_>,
        sealed: &str,
    ) -> Result<Zeroizing<Vec<u8>>, VaultError> {
        let (id, value) = sealed.split_once('.').ok_or(VaultError::Corrupt("it names no key"))?;
        let key =
            self.keys.get(id).ok_or_else(|| VaultError::NoKey(id.chars().take(32).collect()))?;

        let mut bytes = Zeroizing::new(
            BASE64.decode(value).map_err(|_| VaultError::Corrupt("it is no base64"))?,
        );
        let Some((nonce, sealed)) = bytes.split_first_chunk_mut::<NONCE_LEN>() else {
            return Err(VaultError::Corrupt("it is cut off"));
        };

        let plain = key
            .open_in_place(
                Nonce::assume_unique_for_key(*nonce),
                Aad::from(location.associated_data()),
                sealed,
            )
            .map_err(|_| VaultError::Corrupt("it was changed, or belongs elsewhere"))?;
        Ok(Zeroizing::new(plain.to_vec()))
    }

    pub(crate) fn open_text(
        &self,
        location: StorageLocation<'_>,
        sealed: &str,
    ) -> Result<Zeroizing<String>, VaultError> {
        let bytes = self.open(location, sealed)?;
        let text = std::str::from_utf8(&bytes).map_err(|_| VaultError::Corrupt("it is no text"))?;
        Ok(Zeroizing::new(text.to_owned()))
    }

    /// Encrypts a value as JSON.
    pub(crate) fn seal_json(
        &self,
        rng: &mut ChaCha20Rng,
        location: StorageLocation<'_>,
        value: &impl Serialize,
    ) -> Result<String, InternalError> {
        let plain = Zeroizing::new(serde_json::to_vec(value).or_corrupt(location.0)?);
        Ok(self.seal(rng, location, &plain)?)
    }

    /// Decrypts what [`Self::seal_json`] wrote.
    pub(crate) fn open_json<T: DeserializeOwned>(
        &self,
        location: StorageLocation<'_>,
        sealed: &str,
    ) -> Result<T, InternalError> {
        serde_json::from_slice(&self.open(location, sealed)?).or_corrupt(location.0)
    }

    /// Whether a value was sealed with a key that is no longer the current one.
    pub(crate) fn uses_old_key(&self, sealed: &str) -> bool {
        sealed.split_once('.').is_none_or(|(id, _)| id != self.current)
    }

    /// A keyed digest (HMAC-SHA-256, hexadecimal) for values that could be guessed, such as codes
    /// and phone numbers. `domain` separates different uses. Each part is prefixed with its length,
    /// so that different lists never give the same input.
    pub(crate) fn keyed_digest(&self, domain: &'static str, parts: &[&str]) -> String {
        let mut context = hmac::Context::with_key(&self.lookup.1);
        context.update(format!("yepiao/keyed/v1|{domain}").as_bytes());
        for part in parts {
            context.update(format!("|{}:", part.len()).as_bytes());
            context.update(part.as_bytes());
        }
        hex::encode(context.sign())
    }

    /// Converts an ID number to its stored form. The digest is keyed, because an attacker could
    /// otherwise try all ID numbers. It includes the community, so that a person cannot be traced
    /// across communities.
    pub(crate) fn digest_id_number(&self, community: &CommunityId, number: &str) -> StoredIdNumber {
        let number = Zeroizing::new(number.trim().to_uppercase());
        let text = Zeroizing::new(format!("yepiao/id/v1|{community}|{}", *number));
        let tag = hmac::sign(&self.lookup.1, text.as_bytes());

        let mut last: Vec<char> = number.chars().rev().take(4).collect();
        last.reverse();
        StoredIdNumber {
            digest: format!("{}.{}", self.lookup.0, hex::encode(tag)),
            last_four: last.into_iter().collect(),
        }
    }

    /// Derives a lookup key from the unit (building, stairwell, room) and the name, for a right
    /// holder without an ID number.
    pub(crate) fn holder_key_by_name(
        &self,
        community: &CommunityId,
        unit: [&str; 3],
        name: &str,
    ) -> OwnerId {
        let [building, stair, room] = unit;
        let mut text = Zeroizing::new(String::from("yepiao/holder/v1"));
        for part in [community.as_str(), building, stair, room, name] {
            text.push_str(&format!("|{}:{part}", part.len()));
        }
        let tag = hmac::sign(&self.lookup.1, text.as_bytes());
        OwnerId::new(format!("{}.{}", self.lookup.0, hex::encode(tag)))
    }
}

#[cfg(test)]
mod tests {
    use rand_core::SeedableRng as _;

    use super::*;
    use crate::base::secrets::generate;

    const LOCATION: StorageLocation<'static> = StorageLocation("accounts.phone", "a1");

    fn rng() -> ChaCha20Rng {
        ChaCha20Rng::from_seed([3; 32])
    }

    fn vault() -> Vault {
        Vault::new(&Secrets::demo()).unwrap()
    }

    #[test]
    fn a_value_cannot_be_decrypted_in_another_location() {
        let vault = vault();
        let sealed = vault.seal(&mut rng(), LOCATION, b"13804312345").unwrap();
        assert!(!sealed.contains("138"));
        assert_eq!(vault.open_text(LOCATION, &sealed).unwrap().as_str(), "13804312345");

        for other_location in
            [StorageLocation("accounts.phone", "a2"), StorageLocation("owners.phone", "a1")]
        {
            assert!(matches!(vault.open(other_location, &sealed), Err(VaultError::Corrupt(_))));
        }
    }

    #[test]
    fn encrypted_json_round_trips_and_errors_do_not_quote_it() {
        let vault = vault();
        let sealed = vault.seal_json(&mut rng(), LOCATION, &["Wang Fang"]).unwrap();
        assert_eq!(vault.open_text(LOCATION, &sealed).unwrap().as_str(), r#"["Wang Fang"]"#);
        assert_eq!(vault.open_json::<Vec<String>>(LOCATION, &sealed).unwrap(), ["Wang Fang"]);

        let fault = vault.open_json::<Vec<u8>>(LOCATION, &sealed).unwrap_err();
        assert_eq!(
            fault.to_string(),
            "accounts.phone is corrupt: JSON Data error at line 1 column 12"
        );
    }

    #[test]
    fn tampered_values_fail_to_decrypt() {
        let vault = vault();
        let sealed = vault.seal(&mut rng(), LOCATION, b"x").unwrap();
        for (name, text) in [
            ("no key", "abc".to_owned()),
            ("no base64", "demo.###".into()),
            ("cut off", "demo.AAAA".into()),
            ("empty", String::new()),
            ("a bit turned", sealed.replace("demo.", "demo.B")),
            ("shortened", sealed.chars().take(sealed.len() - 2).collect()),
        ] {
            assert!(matches!(vault.open(LOCATION, &text), Err(VaultError::Corrupt(_))), "{name}");
        }
        assert_eq!(vault.open(LOCATION, "other.AAAA"), Err(VaultError::NoKey("other".into())));
    }

    #[test]
    fn a_new_key_encrypts_while_the_old_key_still_decrypts() {
        let old_text = generate(&mut rng(), "k1", false);
        let old = Vault::new(&Secrets::read(&old_text).unwrap()).unwrap();
        let sealed = old.seal(&mut rng(), LOCATION, b"x").unwrap();
        assert!(!old.uses_old_key(&sealed));

        let new_key = BASE64.encode([0; 0])
            + &base64::engine::general_purpose::STANDARD
                .encode(digest::digest(&digest::SHA256, b"new"));
        let text = old_text.replacen("current = \"k1\"", "current = \"k2\"", 1).replacen(
            "[vault.keys]",
            &format!("[vault.keys]\n\"k2\" = \"{new_key}\""),
            1,
        );

        let new = Vault::new(&Secrets::read(&text).unwrap()).unwrap();
        assert!(new.uses_old_key(&sealed));
        assert_eq!(new.open(LOCATION, &sealed).unwrap().as_slice(), b"x");

        let resealed = new.seal(&mut rng(), LOCATION, b"x").unwrap();
        assert!(resealed.starts_with("k2.") && !new.uses_old_key(&resealed));
        assert_eq!(old.open(LOCATION, &resealed), Err(VaultError::NoKey("k2".into())));
    }

    #[test]
    fn an_id_number_digest_matches_only_within_its_community() {
        let vault = vault();
        let stored = vault.digest_id_number(&CommunityId::new("c1"), "22010419500101123x");
        assert_eq!(stored, vault.digest_id_number(&CommunityId::new("c1"), " 22010419500101123X "));
        assert_eq!(stored.last_four, "123X");
        assert!(!stored.digest.contains("220104"));
        assert_ne!(
            stored.digest,
            vault.digest_id_number(&CommunityId::new("c2"), "22010419500101123X").digest
        );
    }
}
