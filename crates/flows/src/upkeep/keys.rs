//! Checks that the secrets match the keys with which the data were stored.
//!
//! Comparing names is not enough, because keys are named by date and two files can use the same
//! names. Samples of the encrypted data are decrypted instead. The database then stores a
//! fingerprint of each key that it needs, and later checks read only those fingerprints.

use yepiao_store::upkeep::known_key::{self, KnownKey, LOOKUP_PREFIX};
use yepiao_store::upkeep::sealed::COLUMNS;
use yepiao_store::{self as store, Connection, StoreError};

use crate::base::prelude::*;
use crate::base::vault::Vault;

const VAULT_PREFIX: &str = "vault.";
/// Columns with a batch size this small contain files, which can add up to gigabytes.
const MAX_FILE_BATCH_SIZE: i64 = 2;

/// A key that the database needs, but that is missing from the secrets or has the wrong value.
#[derive(Debug)]
pub struct KeyFault {
    id: String,
    is_missing: bool,
}

impl KeyFault {
    /// Describes the problem, using the key's name from the secrets file.
    pub fn describe(&self) -> Text<String> {
        let (ring, name) = self.id.split_once('.').unwrap_or_default();
        let key = format!("[{ring}.keys] \"{name}\"");
        if self.is_missing {
            [format!("密钥文件里少了 {key}"), format!("the secrets lack {key}")]
        } else {
            [
                format!("密钥文件里的 {key} 不是存资料时用的那一把"),
                format!("{key} is not the key with which the data were stored"),
            ]
        }
    }

    /// Whether this is the lookup key rather than an encryption key.
    pub fn is_lookup(&self) -> bool {
        self.id.starts_with(LOOKUP_PREFIX)
    }
}

/// Whether a service may start with these secrets.
pub enum KeyVerdict {
    /// The service may start, but data that depends on the listed keys is unreadable.
    Usable(Vec<KeyFault>),
    /// The secrets belong to another database. Anything encrypted with them would be unreadable
    /// with the correct ones.
    Foreign(Vec<KeyFault>),
}

/// How much of the sealed data is read.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Depth {
    /// Samples only the oldest and newest files, so that the first start after an upgrade is quick.
    WithoutFiles,
    Everything,
}

/// The outcome of decrypting the samples for one key name.
#[derive(Default)]
struct Samples {
    has_decrypted: bool,
    has_failed: bool,
}

/// Compares the secrets with the stored fingerprints, using a single query.
pub fn list_known_faults(
    conn: &mut Connection,
    vault: &Vault,
) -> Result<Vec<KeyFault>, StoreError> {
    Ok(list_faults(&known_key::list(conn)?, vault))
}

/// Tests the secrets against samples from every encrypted column. This function does not write.
pub fn search_faults(conn: &mut Connection, vault: &Vault) -> Result<Vec<KeyFault>, StoreError> {
    let known = known_key::list(conn)?;
    let samples = decrypt_samples(conn, vault, Depth::Everything)?;
    Ok(list_faults(&list_needed_keys(conn, vault, &known, &samples)?, vault))
}

/// Checks the secrets at startup, and records the keys that the service will use. Encrypted data is
/// read only if the stored fingerprints cannot confirm the secrets. Call this outside a
/// transaction, so that other instances can keep writing.
pub fn check_at_start(conn: &mut Connection, vault: &Vault) -> Result<KeyVerdict, StoreError> {
    let known = known_key::list(conn)?;
    let current = format!("{VAULT_PREFIX}{}", vault.current_name());
    let mut keys = known.clone();
    let has_current = |keys: &[KnownKey]| keys.iter().any(|key| key.id == current);

    if known.is_empty() || !list_faults(&known, vault).is_empty() {
        let depth = if known.is_empty() { Depth::WithoutFiles } else { Depth::Everything };
        let samples = decrypt_samples(conn, vault, depth)?;
        keys = list_needed_keys(conn, vault, &known, &samples)?;

        let decrypts_nothing =
            !samples.is_empty() && samples.values().all(|samples| !samples.has_decrypted);
        let is_current_wrong = samples.get(&current).is_some_and(|samples| !samples.has_decrypted);
        // Just after a key rotation, nothing is encrypted with the new key yet. A matching lookup
        // key then shows that this is still the right secrets file.
        if is_current_wrong || (decrypts_nothing && !has_same_lookup_key(conn, vault, &known)?) {
            return Ok(KeyVerdict::Foreign(list_faults(&keys, vault)));
        }
    } else if has_current(&keys) {
        return Ok(KeyVerdict::Usable(Vec::new()));
    }

    if !has_current(&keys) {
        keys.push(to_known_key(vault, current.clone()));
    }
    match store::write(conn, |conn| known_key::replace_all(conn, &keys)) {
        // An instance that started at the same time has already recorded the same keys.
        Ok(()) | Err(StoreError::Duplicate | StoreError::Conflict) => {
            Ok(KeyVerdict::Usable(list_faults(&keys, vault)))
        }
        Err(error) => Err(error),
    }
}

fn to_known_key(vault: &Vault, id: String) -> KnownKey {
    KnownKey { fingerprint: vault.fingerprint(&id).map(str::to_owned), id }
}

fn is_in_vault(key: &KnownKey, vault: &Vault) -> bool {
    key.fingerprint.is_some() && key.fingerprint.as_deref() == vault.fingerprint(&key.id)
}

fn list_faults(keys: &[KnownKey], vault: &Vault) -> Vec<KeyFault> {
    let to_fault = |key: &KnownKey| KeyFault {
        id: key.id.clone(),
        is_missing: vault.fingerprint(&key.id).is_none(),
    };
    keys.iter().filter(|key| !is_in_vault(key, vault)).map(to_fault).collect()
}

/// Tries to decrypt the first and last value for each key in each column. Returns the outcomes by
/// key id.
fn decrypt_samples(
    conn: &mut Connection,
    vault: &Vault,
    depth: Depth,
) -> Result<BTreeMap<String, Samples>, StoreError> {
    let mut samples_by_key: BTreeMap<String, Samples> = BTreeMap::new();
    for &column in COLUMNS {
        let is_skimmed = depth == Depth::WithoutFiles && column.batch_size <= MAX_FILE_BATCH_SIZE;
        let ids = if is_skimmed {
            known_key::list_ends(conn, column)?
        } else {
            known_key::list_ends_by_key(conn, column)?
        };

        for id in ids {
            let Some(sealed) = known_key::find_sealed(conn, column, &id)? else { continue };
            let Some((name, _)) = sealed.split_once('.') else { continue };
            let samples = samples_by_key.entry(format!("{VAULT_PREFIX}{name:.32}")).or_default();
            let opens = vault.open(StorageLocation(column.name, &id), &sealed).is_ok();
            samples.has_decrypted |= opens;
            samples.has_failed |= !opens;
        }
    }

    Ok(samples_by_key)
}

/// The keys that the samples need, those that another instance may be about to use, and the lookup
/// key.
fn list_needed_keys(
    conn: &mut Connection,
    vault: &Vault,
    known: &[KnownKey],
    samples_by_key: &BTreeMap<String, Samples>,
) -> Result<Vec<KnownKey>, StoreError> {
    let mut keys = Vec::new();
    for (id, samples) in samples_by_key {
        keys.push(if samples.has_failed {
            // Keep the correct key's fingerprint, because another instance may still have that key.
            let right_key = known.iter().find(|key| key.id == *id && !is_in_vault(key, vault));
            KnownKey {
                id: id.clone(),
                fingerprint: right_key.and_then(|key| key.fingerprint.clone()),
            }
        } else {
            to_known_key(vault, id.clone())
        });
    }

    let is_unused =
        |key: &&KnownKey| key.id.starts_with(VAULT_PREFIX) && !samples_by_key.contains_key(&key.id);
    keys.extend(known.iter().filter(is_unused).filter(|key| is_in_vault(key, vault)).cloned());

    let lookup_key =
        if known_key::has_roll(conn)? { find_lookup_key(conn, vault, known)? } else { None };
    keys.push(
        lookup_key.unwrap_or_else(|| {
            to_known_key(vault, format!("{LOOKUP_PREFIX}{}", vault.lookup_name()))
        }),
    );
    Ok(keys)
}

/// Finds the lookup key that this database was used with. For data from an earlier release, only
/// the key's name is known, because digests cannot be decrypted.
fn find_lookup_key(
    conn: &mut Connection,
    vault: &Vault,
    known: &[KnownKey],
) -> Result<Option<KnownKey>, StoreError> {
    if let Some(key) =
        known.iter().find(|key| key.id.starts_with(LOOKUP_PREFIX) && key.fingerprint.is_some())
    {
        return Ok(Some(key.clone()));
    }

    let digest = known_key::find_holder_digest(conn)?.unwrap_or_default();
    Ok(digest
        .split_once('.')
        .map(|(name, _)| to_known_key(vault, format!("{LOOKUP_PREFIX}{name}"))))
}

fn has_same_lookup_key(
    conn: &mut Connection,
    vault: &Vault,
    known: &[KnownKey],
) -> Result<bool, StoreError> {
    Ok(find_lookup_key(conn, vault, known)?.is_some_and(|key| is_in_vault(&key, vault)))
}
