//! A trustee's key file, which stores an encrypted [`Custody`].

use yepiao_election::participants::custody::Custody;
use yepiao_election::record::ToDecrypt;

use crate::cli::prelude::*;
use crate::cli::text::Chinese as _;
use crate::cli::vault::{NewVault, Vault};
use crate::cli::{passphrase, random, vault};

/// Writes a key file under a temporary name and verifies it by reading it back.
pub(super) fn create<'p>(
    path: &'p Path,
    custody: &Custody,
    matches: &ArgMatches,
    lang: Language,
) -> Result<NewVault<'p>, CommandError> {
    let passphrase = passphrase::choose(matches, path, lang)?;
    write_encrypted(path, custody, &passphrase, matches, lang)
}

fn write_encrypted<'p>(
    path: &'p Path,
    custody: &Custody,
    passphrase: &str,
    matches: &ArgMatches,
    lang: Language,
) -> Result<NewVault<'p>, CommandError> {
    let text = custody.to_json().map_err(|fault| CommandError(fault.say(lang)))?;
    NewVault::create(path, &text, passphrase, vault::work(matches, lang), lang)
}

/// A key file in use.
pub(super) struct Key<'p> {
    path: &'p Path,
    vault: Vault<'p>,
    /// After a change, call [`Self::save`] before publishing anything derived from it.
    pub(super) custody: Custody,
    lang: Language,
}

impl<'p> Key<'p> {
    /// Creates a key file and opens it without asking for the passphrase again.
    pub(super) fn begin(
        path: &'p Path,
        custody: &Custody,
        matches: &ArgMatches,
        lang: Language,
    ) -> Result<Self, CommandError> {
        let passphrase = passphrase::choose(matches, path, lang)?;
        write_encrypted(path, custody, &passphrase, matches, lang)?.finish()?;
        Self::open_with_passphrase(path, passphrase, lang)
    }

    /// Opens the file with exclusive access.
    pub(super) fn open(
        path: &'p Path,
        matches: &ArgMatches,
        lang: Language,
    ) -> Result<Self, CommandError> {
        // Check that the file is readable before prompting for its passphrase.
        vault::read_small(path, vault::MAX_VAULT_BYTES, lang)?;
        Self::open_with_passphrase(path, passphrase::ask(matches, path, lang)?, lang)
    }

    fn open_with_passphrase(
        path: &'p Path,
        passphrase: Zeroizing<String>,
        lang: Language,
    ) -> Result<Self, CommandError> {
        let (vault, plaintext) = Vault::open(path, passphrase, lang)?;
        let custody = Custody::parse(&plaintext).map_err(|fault| fault.in_file(path, lang))?;
        Ok(Self { path, vault, custody, lang })
    }

    /// Writes the changed state to disk.
    pub(super) fn save(&mut self) -> Result<(), CommandError> {
        let text = self.custody.to_json().map_err(|fault| CommandError(fault.say(self.lang)))?;
        self.vault.replace(&text)
    }

    /// Locks the key to the statement and saves the lock before anything is signed or decrypted.
    /// The key then rejects every other statement, even if this process crashes.
    pub(super) fn locked(mut self, request: &ToDecrypt) -> Result<Locked<'p>, CommandError> {
        // Never lock the key to a poll in which it is not a trustee.
        self.custody
            .owner(&request.trustees)
            .map_err(|fault| fault.in_file(self.path, self.lang))?;
        let lock_result = self.custody.lock(&request.statement);
        if lock_result.map_err(|fault| fault.in_file(self.path, self.lang))? {
            self.save()?;
        }
        Ok(Locked(self))
    }
}

/// A key that is locked to one statement, with the lock saved to disk.
pub(super) struct Locked<'p>(Key<'p>);

impl Locked<'_> {
    /// Signs the statement and returns the contents of the signature file.
    pub(super) fn sign(&self, request: &ToDecrypt) -> Result<Vec<u8>, CommandError> {
        let Self(key) = self;
        let signed = key.custody.sign(request, &mut random(key.lang)?);
        let signed = signed.map_err(|fault| fault.in_file(key.path, key.lang))?;
        yepiao_election::json::to_canonical(&signed)
            .map_err(|fault| CommandError(fault.say(key.lang)))
    }

    /// Returns the partial decryptions of both archives with the strong proof, after saving them in
    /// the key file.
    pub(super) fn decrypt(
        &mut self,
        request: &ToDecrypt,
        closing: &yepiao_election::log::closing::Closing,
    ) -> Result<Vec<u8>, CommandError> {
        let Self(key) = self;
        let lang = key.lang;
        let decrypted = key.custody.decrypt(request, closing, &mut random(lang)?);
        let bytes = decrypted.map_err(|fault| fault.in_file(key.path, lang))?;
        key.save()?;
        Ok(bytes)
    }
}
