//! Encrypts the secrets on a USB stick, so that whoever finds it cannot open the backup.
//!
//! The secrets are encrypted with a recovery code, and the code with a chair's password. Either
//! therefore opens the stick, and a new password leaves the code on her paper valid. The laptop
//! keeps the code, so it can open its own sticks and show the code again. That gives away nothing,
//! because it has the secrets too.

use std::fs;
use std::io::{self, Write as _};

use rand_core::Rng as _;
use ring::digest::{SHA256, digest};
use serde::{Deserialize, Serialize};
use yepiao_crypto::age::{self, AgeFault, Work};
use yepiao_flows::accounts::password::{self, Password};
use yepiao_platform::private;
use yepiao_store::accounts::account::{self, Account};
use yepiao_store::accounts::membership::{self, Role};
use yepiao_store::upkeep::contents;

use super::data_folder::DataFolder;
use super::dialogue::OnEnter;
use super::secrets::{self, SecretsText};
use super::{Desktop, backup};
use crate::cli::prelude::*;
use crate::cli::service::Explain as _;
use crate::cli::service::backup::hash_file;
use crate::cli::terminal::json_line;
use crate::cli::{files, random};

const SECRETS_FILE: &str = "secrets.age";
const CODE_FILE: &str = "recovery-code.age";
/// The name of the person whose password opens [`CODE_FILE`].
const HOLDER_FILE: &str = "password-of.txt";

/// 66 bits. The code has only digits, because letters would open a Chinese input method.
const CODE_DIGITS: usize = 20;
/// scrypt's log2 N for the code, which is too long to guess.
const CODE_WORK: u8 = 12;
/// More would not help, because the backup holds the password's cheaper Argon2 hash.
const PASSWORD_WORK: u8 = 16;

type Code = Zeroizing<String>;

/// What the laptop keeps for a database and all of its restored copies.
#[derive(Serialize, Deserialize)]
struct SavedCode {
    code: Code,
    /// `None` until the user has typed a password and confirmed the code on this laptop.
    lock: Option<PasswordLock>,
}

#[derive(Serialize, Deserialize)]
struct PasswordLock {
    /// The account's hash at the time, which shows when its password has changed.
    password_hash: String,
    encrypted_code: Vec<u8>,
}

/// All that a backup needs to encrypt the secrets.
pub(super) struct StickKey {
    code: Code,
    encrypted_code: Vec<u8>,
    /// Whose password opens the stick.
    pub(super) holder: String,
}

/// The encrypted files of one data folder on a stick.
pub(super) struct LockedSecrets {
    /// The current secrets, and then those that they replaced.
    files: Vec<Vec<u8>>,
    encrypted_code: Vec<u8>,
    holder: String,
}

impl LockedSecrets {
    pub(super) fn read(data: &DataFolder) -> Self {
        let entries = fs::read_dir(&data.0).into_iter().flatten().flatten();
        let mut names: Vec<String> =
            entries.filter_map(|entry| entry.file_name().into_string().ok()).collect();
        names.retain(|name| name.starts_with("secrets.") && name.ends_with(".age"));
        names.sort();

        let read = |name: &str| fs::read(data.0.join(name)).unwrap_or_default();
        Self {
            files: names.iter().map(|name| read(name)).collect(),
            encrypted_code: read(CODE_FILE),
            holder: printable(&String::from_utf8_lossy(&read(HOLDER_FILE)), 40),
        }
    }

    pub(super) fn open(&self, code: &str) -> Vec<SecretsText> {
        self.files.iter().filter_map(|file| decrypt(file, code)).collect()
    }

    /// Whether the code is right for a file that still cannot be decrypted.
    fn is_damaged(&self, code: &str) -> bool {
        self.files.iter().any(|file| matches!(age::decrypt(file, code), Err(AgeFault::Damaged)))
    }

    /// Whether asking the user could help, which it cannot if the files are missing or damaged.
    pub(super) fn needs_another_code(&self, known_codes: &[Code]) -> bool {
        let rejects =
            |file: &[u8], code: &str| matches!(age::decrypt(file, code), Err(AgeFault::Passphrase));

        self.files
            .iter()
            .any(|file| rejects(file, "") && known_codes.iter().all(|code| rejects(file, code)))
    }
}

/// Lists the codes of all data that this laptop has backed up or restored.
pub(super) fn list_known_codes(desktop: &Desktop) -> Vec<Code> {
    let entries = fs::read_dir(desktop.home.codes_folder()).into_iter().flatten().flatten();

    entries.filter_map(|entry| load(&entry.path())).map(|saved| saved.code).collect()
}

/// Asks for a password on the first backup and after it has changed. Returns `None` if the user
/// cancels.
pub(super) fn prepare_key(
    desktop: &Desktop,
    data: &DataFolder,
) -> Result<Option<StickKey>, CommandError> {
    let holders = list_holders(desktop, data)?;
    let SavedCode { code, lock } = load_or_create(desktop, data)?;
    let is_first = lock.is_none();

    if let Some(PasswordLock { password_hash, encrypted_code }) = lock
        && let Some(account) = holders.iter().find(|account| account.password == password_hash)
    {
        return Ok(Some(StickKey { code, encrypted_code, holder: printable(&account.name, 40) }));
    }

    if !is_first {
        desktop.dialogue.say([
            "上次备份以后，密码改过了，或者换了组长。恢复码没有变。",
            "The password or the chair has changed since the last backup. The recovery code is \
             still valid.",
        ]);
    }
    let Some((account, password)) = ask_holder(desktop, &holders) else { return Ok(None) };
    if is_first && !confirm_code(desktop, &code) {
        return Ok(None);
    }

    let encrypted_code =
        desktop.home.check(encrypt(desktop, code.as_bytes(), &password, PASSWORD_WORK))?;
    let lock = PasswordLock {
        password_hash: account.password.clone(),
        encrypted_code: encrypted_code.clone(),
    };
    save(desktop, data, &SavedCode { code: code.clone(), lock: Some(lock) })?;

    Ok(Some(StickKey { code, encrypted_code, holder: printable(&account.name, 40) }))
}

/// Lists the operators and the chairs, because the chair may not have created the first account.
fn list_holders(desktop: &Desktop, data: &DataFolder) -> Result<Vec<Account>, CommandError> {
    let lang = desktop.lang;
    let communities = data.communities(lang)?;
    let mut connection = data.connect(lang)?;
    let mut holders = account::operators(&mut connection).explain(lang)?;

    for row in membership::all(&mut connection, i64::MAX).explain(lang)? {
        let member = row.membership;
        if member.role == Role::Chair
            && communities.iter().any(|community| community.id == member.community_id)
        {
            holders.extend(account::by_id(&mut connection, &member.account_id).explain(lang)?);
        }
    }
    Ok(holders)
}

fn ask_holder<'h>(
    desktop: &Desktop,
    holders: &'h [Account],
) -> Option<(&'h Account, Zeroizing<String>)> {
    let dialogue = desktop.dialogue;
    dialogue.say([
        "请组长（或者第一个账号的主人）输入登录业票的密码，用它给 U 盘加密。密码不改，以后就不再问。忘了的话，请只按回车键返回，选 4 重设。",
        "To encrypt the stick, the chair or the operator must type the password with which they \
         sign in. You will be asked again only if it changes. If you have forgotten it, press \
         Enter and choose 4.",
    ]);

    loop {
        let typed = dialogue.ask_password()?;
        let password = Password::new(typed.clone());
        let is_theirs = |account: &&Account| password::verify(&password, Some(&account.password));
        if let Some(account) = holders.iter().find(is_theirs) {
            return Some((account, typed));
        }

        dialogue.say([
            "密码不对。请看看大小写，把输入法换成英文，再输一遍。忘了的话，请只按回车键返回，选 4 重设。",
            "That is not the password of a chair or the operator. If you have forgotten it, press \
             Enter and choose 4.",
        ]);
    }
}

/// Has the user type the code, so that a slip of the pen shows now and not on the day of a restore.
fn confirm_code(desktop: &Desktop, code: &str) -> bool {
    print_code(desktop, code);
    desktop.dialogue.say([
        "抄好以后，请照着纸输入一遍，看看有没有抄错。",
        "Type it from your paper, to check that you have copied it correctly.",
    ]);

    while let Some(typed) = desktop.dialogue.ask_recovery_code() {
        if *typed == code {
            return true;
        }
        desktop.dialogue.say([
            "和上面的不一样。请核对纸上的数字，再输一遍。",
            "That differs from the code above. Check your paper, and type it again.",
        ]);
    }
    false
}

pub(super) fn show_code(desktop: &Desktop) -> Result<(), CommandError> {
    match load(&find_path(desktop, &desktop.home.current()?)?) {
        Some(saved) => print_code(desktop, &saved.code),
        None => desktop.dialogue.say([
            "还没有恢复码。请选 2 备份到 U 盘，到时候会给您。",
            "There is no recovery code yet. Choose 2, and the backup will give you one.",
        ]),
    }
    Ok(())
}

fn print_code(desktop: &Desktop, code: &str) {
    let groups: Vec<_> = code.as_bytes().chunks(4).map(String::from_utf8_lossy).collect();

    desktop.dialogue.say([
        "这是您的恢复码。电脑丢了，又忘了密码，就只有它能打开备份。\
         请抄在纸上收好，不要和 U 盘、电脑放在一起，也不要发给别人。",
        "This is your recovery code. If you lose this computer and forget the password, nothing \
         else opens the backup. Write it down, keep it apart from the stick and the computer, and \
         send it to nobody.",
    ]);
    desktop.dialogue.write(&format!("\n  {}\n", groups.join("-")));
}

/// Asks for the password or the code until one of `locked` opens the restored data, and gives it
/// those secrets. Returns false if the user cancels.
pub(super) fn unlock(
    desktop: &Desktop,
    restored: &DataFolder,
    locked: &[LockedSecrets],
) -> Result<bool, CommandError> {
    let dialogue = desktop.dialogue;

    // An empty answer leads back to the choice.
    while let Some(proof) = choose_proof(desktop, locked) {
        while let Some(codes) = ask_for_codes(desktop, locked, proof) {
            let mut is_damaged = false;
            for code in codes {
                is_damaged |= locked.iter().any(|folder| folder.is_damaged(&code));
                let candidates = locked.iter().flat_map(|folder| folder.open(&code)).collect();
                if secrets::install_best(desktop, restored, candidates)? {
                    save(desktop, restored, &SavedCode { code, lock: None })?;
                    return Ok(true);
                }
            }

            if is_damaged {
                dialogue.say([
                    "您输的是对的，但是 U 盘上的密钥文件损坏了。请换一个备份 U 盘；原来的电脑还能开的话，在那上面再备份一次。",
                    "What you typed is right, but the secrets file on the stick is damaged. Try \
                     another backup stick, or back up again on the old computer.",
                ]);
                return Ok(false);
            }
            dialogue.say(proof.describe_failure());
        }
    }
    Ok(false)
}

#[derive(Clone, Copy)]
enum Proof {
    Password,
    RecoveryCode,
}

impl Proof {
    const fn describe_failure(self) -> [&'static str; 2] {
        match self {
            Self::Password => [
                "打不开。请看看大小写，把输入法换成英文，再输一遍。备份以后改过密码的，请输入改以前的。\n\
                 要改用恢复码，请只按回车键，再选 2。",
                "That does not open the backup. Type it again. If the password has changed since \
                 the backup, type the earlier one.\nTo use the recovery code, press Enter and choose 2.",
            ],
            Self::RecoveryCode => [
                "打不开。恢复码是 20 位数字，请核对纸上的数字，再输一遍。要改用密码，请只按回车键，再选 1。\n\
                 原来的电脑还能开的话，在那上面选 8 就能看到恢复码。",
                "That does not open the backup. The code has 20 digits. Check your paper and type \
                 it again, or press Enter and choose 1 to use the password.\nIf the old computer still works, \
                 choose 8 there to see the code.",
            ],
        }
    }
}

fn choose_proof(desktop: &Desktop, locked: &[LockedSecrets]) -> Option<Proof> {
    let Desktop { dialogue, lang, .. } = desktop;
    let holder = &locked.first()?.holder;
    let describe = |proof: &Proof| match proof {
        Proof::Password => lang.select([
            format!("输入{holder}备份时的登录密码"),
            format!("Type the password that {holder} had at the time of the backup"),
        ]),
        Proof::RecoveryCode => {
            lang.pick("输入抄在纸上的恢复码", "Type the recovery code from your paper").to_owned()
        }
    };

    dialogue
        .say(["这份备份加了密。用什么打开？", "This backup is encrypted. How will you open it?"]);
    dialogue.choose(vec![Proof::Password, Proof::RecoveryCode], describe, OnEnter::ChooseFirst)
}

/// Returns the codes that the user's answer yields. A password is tried on every stick, because one
/// may be from before it was changed.
fn ask_for_codes(desktop: &Desktop, locked: &[LockedSecrets], proof: Proof) -> Option<Vec<Code>> {
    Some(match proof {
        Proof::RecoveryCode => vec![desktop.dialogue.ask_recovery_code()?],
        Proof::Password => {
            let password = desktop.dialogue.ask_password()?;
            locked.iter().filter_map(|folder| decrypt(&folder.encrypted_code, &password)).collect()
        }
    })
}

/// Puts the encrypted secrets into `mirror`. The stick's other folders with the same secrets get
/// them too, or their unencrypted copy or their old password would still open the new backup.
pub(super) fn write_to_stick(
    desktop: &Desktop,
    key: &StickKey,
    text: &SecretsText,
    mirror: &DataFolder,
) -> io::Result<()> {
    for folder in DataFolder::list(files::folder_of(&mirror.0))? {
        if folder.0 == mirror.0 || secrets::read_folder(desktop, &folder).contains(text) {
            write_to_folder(desktop, key, text, &folder)?;
        }
    }
    Ok(())
}

/// Keeps different secrets that are already there, because older backups may need them.
fn write_to_folder(
    desktop: &Desktop,
    key: &StickKey,
    text: &SecretsText,
    folder: &DataFolder,
) -> io::Result<()> {
    let write = |name: &str, bytes: &[u8]| backup::write_verified(bytes, &folder.0.join(name));
    let name_replaced = |digest: String| format!("secrets.replaced-{digest:.8}.age");

    write(CODE_FILE, &key.encrypted_code)?;
    write(HOLDER_FILE, key.holder.as_bytes())?;

    let path = folder.0.join(SECRETS_FILE);
    let existing = fs::read(&path).ok();
    if existing.as_ref().and_then(|file| decrypt(file, &key.code)).as_ref() != Some(text) {
        if let Some(file) = existing {
            write(&name_replaced(hash_file(&path)?), &file)?;
        }
        write(SECRETS_FILE, &encrypt(desktop, text.as_bytes(), &key.code, CODE_WORK)?)?;
    }

    for path in secrets::list_files(folder).into_iter().filter(|path| path.exists()) {
        let plain = Zeroizing::new(fs::read(&path)?);
        if plain.trim_ascii_end() != text.as_bytes() {
            let encrypted = encrypt(desktop, &plain, &key.code, CODE_WORK)?;
            write(&name_replaced(hash_file(&path)?), &encrypted)?;
        }

        // A file that is only deleted is easy to get back from a stick.
        let mut file = fs::File::options().write(true).open(&path)?;
        file.write_all(&vec![0; plain.len()])?;
        file.sync_all()?;
        drop(file);
        fs::remove_file(&path)?;
    }
    Ok(())
}

fn encrypt(desktop: &Desktop, plain: &[u8], passphrase: &str, work: u8) -> io::Result<Vec<u8>> {
    let mut rng = random(desktop.lang).map_err(|CommandError(cause)| io::Error::other(cause))?;

    Work::new(work)
        .and_then(|work| age::encrypt(plain, passphrase, work, &mut rng))
        .ok_or_else(|| io::Error::other("cannot encrypt"))
}

fn decrypt(file: &[u8], passphrase: &str) -> Option<Zeroizing<String>> {
    let (plain, _) = age::decrypt(file, passphrase).ok()?;

    Some(Zeroizing::new(std::str::from_utf8(&plain).ok()?.trim_end_matches(['\n', '\r']).into()))
}

/// A new code is saved before it is shown, so that cancelling cannot make the user's paper wrong.
fn load_or_create(desktop: &Desktop, data: &DataFolder) -> Result<SavedCode, CommandError> {
    if let Some(saved) = load(&find_path(desktop, data)?) {
        return Ok(saved);
    }

    let mut rng = random(desktop.lang)?;
    // Half-bytes above 9 are skipped, so that all digits are equally likely.
    let digits = std::iter::repeat_with(|| rng.next_u32() & 0xf)
        .filter_map(|number| char::from_digit(number, 10));
    let saved = SavedCode { code: Zeroizing::new(digits.take(CODE_DIGITS).collect()), lock: None };

    save(desktop, data, &saved)?;
    Ok(saved)
}

fn load(path: &Path) -> Option<SavedCode> {
    serde_json::from_slice(&Zeroizing::new(fs::read(path).ok()?)).ok()
}

fn save(desktop: &Desktop, data: &DataFolder, saved: &SavedCode) -> Result<(), CommandError> {
    let home = &desktop.home;
    let path = find_path(desktop, data)?;
    home.check(private::create_folder(&home.codes_folder()))?;

    let mut file = home.check(private::temp_file_in(&home.codes_folder()))?;
    home.check(file.write_all(Zeroizing::new(json_line(saved)).as_bytes()))?;
    home.check(file.as_file().sync_all())?;
    home.check(file.persist(path).map(drop).map_err(io::Error::from))
}

/// The database's ID is hashed, because one from a stick is not safe as a file name.
fn find_path(desktop: &Desktop, data: &DataFolder) -> Result<PathBuf, CommandError> {
    let contents = contents::read(&mut data.connect(desktop.lang)?).explain(desktop.lang)?;
    let name = hex::encode(digest(&SHA256, contents.database_id.unwrap_or_default().as_bytes()));

    Ok(desktop.home.codes_folder().join(format!("{name:.16}.json")))
}
