//! Compares the secrets with the data that were stored with them.
//!
//! Names alone prove nothing: a key is named by its day, so two files can have the same names.
//! Samples of the sealed data are opened instead. The database then keeps a fingerprint of each key
//! that it needs, and later checks read only those.

use std::collections::BTreeMap;

use yepiao_election::language::Text;
use yepiao_store::upkeep::known_key::{self, KnownKey, LOOKUP_PREFIX};
use yepiao_store::upkeep::sealed::COLUMNS;
use yepiao_store::{self as store, Connection, StoreError};

use crate::StorageLocation;
use crate::base::vault::Vault;

const VAULT_PREFIX: &str = "vault.";
/// Columns that are resealed in batches as small as this hold files, and gigabytes of them.
const MAX_FILE_BATCH_SIZE: i64 = 2;

/// A key that the database needs, and that the secrets lack or have with another value.
#[derive(Debug)]
pub struct KeyFault {
    id: String,
    is_missing: bool,
}

impl KeyFault {
    /// Names the key as the secrets file does.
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

    /// Whether this is the key by which owners are found, and not one that seals.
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

/// The samples that were sealed under one name.
#[derive(Default)]
struct Samples {
    has_opened: bool,
    has_failed: bool,
}

/// Compares the secrets with the stored fingerprints, in one statement.
pub fn list_known_faults(
    conn: &mut Connection,
    vault: &Vault,
) -> Result<Vec<KeyFault>, StoreError> {
    Ok(list_faults(&known_key::list(conn)?, vault))
}

/// Compares the secrets with all sealed data. It writes nothing.
pub fn search_faults(conn: &mut Connection, vault: &Vault) -> Result<Vec<KeyFault>, StoreError> {
    let known = known_key::list(conn)?;
    let samples = open_samples(conn, vault, Depth::Everything)?;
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
        let samples = open_samples(
            conn,
            vault,
            if known.is_empty() { Depth::WithoutFiles } else { Depth::Everything },
        )?;
        keys = list_needed_keys(conn, vault, &known, &samples)?;

        let opens_nothing =
            !samples.is_empty() && samples.values().all(|samples| !samples.has_opened);
        let is_current_wrong = samples.get(&current).is_some_and(|samples| !samples.has_opened);
        // Right after a change of key nothing is sealed with the new one, but the lookup key shows
        // that it is the same file.
        if is_current_wrong || (opens_nothing && !has_same_lookup_key(conn, vault, &known)?) {
            return Ok(KeyVerdict::Foreign(list_faults(&keys, vault)));
        }
    } else if has_current(&keys) {
        return Ok(KeyVerdict::Usable(Vec::new()));
    }

    if !has_current(&keys) {
        keys.push(to_own_key(vault, current.clone()));
    }
    match store::write(conn, |conn| known_key::replace_all(conn, &keys)) {
        // An instance that started at the same time has already recorded the same keys.
        Ok(()) | Err(StoreError::Duplicate | StoreError::Conflict) => {
            Ok(KeyVerdict::Usable(list_faults(&keys, vault)))
        }
        Err(error) => Err(error),
    }
}

fn to_own_key(vault: &Vault, id: String) -> KnownKey {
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

/// Tries to open the first and the last value that each key has sealed in each column. Returns the
/// outcome by the key's id.
fn open_samples(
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
            samples.has_opened |= opens;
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
            // The fingerprint of the right key stays, for an instance that still has it.
            let right_key = known.iter().find(|key| key.id == *id && !is_in_vault(key, vault));
            KnownKey {
                id: id.clone(),
                fingerprint: right_key.and_then(|key| key.fingerprint.clone()),
            }
        } else {
            to_own_key(vault, id.clone())
        });
    }

    let is_unused =
        |key: &&KnownKey| key.id.starts_with(VAULT_PREFIX) && !samples_by_key.contains_key(&key.id);
    keys.extend(known.iter().filter(is_unused).filter(|key| is_in_vault(key, vault)).cloned());

    let lookup_key =
        if known_key::has_roll(conn)? { find_lookup_key(conn, vault, known)? } else { None };
    keys.push(
        lookup_key.unwrap_or_else(|| {
            to_own_key(vault, format!("{LOOKUP_PREFIX}{}", vault.lookup_name()))
        }),
    );
    Ok(keys)
}

/// The lookup key with which this database was used. Digests cannot be opened, so an earlier
/// release has left only its name.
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
    Ok(digest.split_once('.').map(|(name, _)| to_own_key(vault, format!("{LOOKUP_PREFIX}{name}"))))
}

fn has_same_lookup_key(
    conn: &mut Connection,
    vault: &Vault,
    known: &[KnownKey],
) -> Result<bool, StoreError> {
    Ok(find_lookup_key(conn, vault, known)?.is_some_and(|key| is_in_vault(&key, vault)))
}
