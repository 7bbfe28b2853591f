//! Signed notes (C2SP signed-note v1): a text that people can read, with signatures below it.
//!
//! ```text
//! text, any number of lines
//!
//! — name base64(key id ‖ signature)
//! ```
//!
//! Two kinds of keys: plain Ed25519 over the text (type 0x01), and the timestamped cosignature/v1
//! of C2SP tlog-cosignature (type 0x04) over `cosignature/v1`, `time <seconds>` and the text. A
//! key's id is the beginning of `SHA-256(name ‖ 0x0A ‖ type ‖ public key)`; its text is
//! `<name>+<id, 8 hexadecimal digits>+<base64(type ‖ public key)>`.

use std::fmt;
use std::str::FromStr;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use yepiao_crypto::ed25519::{SigningKey, VerifyingKey};
use yepiao_crypto::hash::Digest;

use crate::text::is_hidden;

/// The longest note that is read, in bytes.
pub const MAX_NOTE: usize = 1 << 20;
/// The maximum number of signatures to parse. The specification requires support for at least 16.
pub const MAX_SIGNATURES: usize = 100;

/// The key type, which determines what a signature covers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum KeyKind {
    /// Signs only the text.
    Note,
    /// Signs a timestamp and the text. Cosigners use this type.
    Cosignature,
}

impl KeyKind {
    const fn byte(self) -> u8 {
        match self {
            Self::Note => 1,
            Self::Cosignature => 4,
        }
    }
}

/// Why a key's name or text is refused.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum NoteKeyFault {
    /// A name that is empty or has a space, a plus or a control character.
    #[error("a key name must not be empty or contain spaces, control characters or `+`")]
    Name,
    /// The key is not in the form `<name>+<id>+<base64>`, or has an unknown type.
    #[error("not a key of the form <name>+<8 lower-case hexadecimal digits>+<base64>")]
    Form,
    /// The key ID does not match the name and key.
    #[error("the key ID does not match this name and key")]
    Id,
    /// Not a public key.
    #[error("{0}")]
    Key(#[from] yepiao_crypto::ed25519::KeyFault),
}

/// A public key with the name it signs under.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NoteKey {
    name: String,
    kind: KeyKind,
    key: VerifyingKey,
    id: [u8; 4],
}

impl NoteKey {
    /// Associates a key with a name.
    pub fn new(name: &str, kind: KeyKind, key: VerifyingKey) -> Result<Self, NoteKeyFault> {
        if !is_name(name) {
            return Err(NoteKeyFault::Name);
        }
        let Digest([a, b, c, d, ..]) =
            Digest::of_parts(&[name.as_bytes(), b"\n", &[kind.byte()], key.as_bytes()]);
        Ok(Self { name: name.to_owned(), kind, key, id: [a, b, c, d] })
    }

    /// Its name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The kind of text that it signs.
    pub const fn kind(&self) -> KeyKind {
        self.kind
    }

    /// Whether `line` has this key's name and ID.
    fn is_named_by(&self, line: &SignatureLine) -> bool {
        self.name == line.name && self.id == line.id
    }

    /// Verifies a signature of `text`. Returns `None` if it is invalid. The inner value is a
    /// cosignature's timestamp.
    fn verify(&self, text: &str, bytes: &[u8]) -> Option<Option<u64>> {
        match self.kind {
            KeyKind::Note => self.key.verify(text.as_bytes(), bytes).then_some(None),
            KeyKind::Cosignature => {
                let (time, signature) = bytes.split_first_chunk()?;
                let time = u64::from_be_bytes(*time);
                // "MUST NOT exceed 2^63 - 1".
                let is_valid = i64::try_from(time).is_ok()
                    && self.key.verify(cosigned_text(time, text).as_bytes(), signature);
                is_valid.then_some(Some(time))
            }
        }
    }
}

/// The specification requires a non-empty name without Unicode spaces or plus signs. Control
/// characters are not allowed anywhere in a note.
fn is_name(name: &str) -> bool {
    !name.is_empty() && !name.chars().any(|c| c.is_whitespace() || c == '+' || u32::from(c) < 0x20)
}

/// The text that a cosignature signs.
fn cosigned_text(time: u64, text: &str) -> String {
    format!("cosignature/v1\ntime {time}\n{text}")
}

impl fmt::Display for NoteKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut key = vec![self.kind.byte()];
        key.extend_from_slice(self.key.as_bytes());
        write!(f, "{}+{}+{}", self.name, hex::encode(self.id), STANDARD.encode(key))
    }
}

impl FromStr for NoteKey {
    type Err = NoteKeyFault;

    fn from_str(text: &str) -> Result<Self, NoteKeyFault> {
        // Only the base64 part can contain a plus sign.
        let mut parts = text.splitn(3, '+');
        let (Some(name), Some(id), Some(key)) = (parts.next(), parts.next(), parts.next()) else {
            return Err(NoteKeyFault::Form);
        };

        let key = STANDARD.decode(key).map_err(|_| NoteKeyFault::Form)?;
        let (kind, key) = match key.split_first() {
            Some((1, key)) => (KeyKind::Note, key),
            Some((4, key)) => (KeyKind::Cosignature, key),
            _ => return Err(NoteKeyFault::Form),
        };

        let key = VerifyingKey::from_bytes(key.try_into().map_err(|_| NoteKeyFault::Form)?)?;
        let key = Self::new(name, kind, key)?;
        if hex::encode(key.id) == id { Ok(key) } else { Err(NoteKeyFault::Id) }
    }
}

/// A secret key with the name it signs under.
#[derive(Debug)]
pub struct NoteSigner {
    secret: SigningKey,
    public: NoteKey,
}

impl NoteSigner {
    /// Associates a key with a name.
    pub fn new(name: &str, kind: KeyKind, secret: SigningKey) -> Result<Self, NoteKeyFault> {
        let public = NoteKey::new(name, kind, secret.verifying_key())?;
        Ok(Self { secret, public })
    }

    /// The public key.
    pub const fn key(&self) -> &NoteKey {
        &self.public
    }

    /// Signs `text`. Only cosignatures include `time` (Unix seconds).
    fn sign(&self, text: &str, time: u64) -> SignatureLine {
        let NoteKey { name, kind, id, .. } = &self.public;
        let bytes = match kind {
            KeyKind::Note => self.secret.sign(text.as_bytes()).to_vec(),
            KeyKind::Cosignature => {
                [&time.to_be_bytes()[..], &self.secret.sign(cosigned_text(time, text).as_bytes())]
                    .concat()
            }
        };
        SignatureLine { name: name.clone(), id: *id, bytes }
    }
}

/// An unverified signature line.
#[derive(Debug, Clone, PartialEq, Eq)]
struct SignatureLine {
    name: String,
    id: [u8; 4],
    bytes: Vec<u8>,
}

impl SignatureLine {
    fn parse(line: &str) -> Option<Self> {
        let (name, signature) = line.strip_prefix("— ")?.split_once(' ')?;
        let signature = STANDARD.decode(signature).ok()?;
        let (id, bytes) = signature.split_first_chunk()?;
        (is_name(name) && !bytes.is_empty()).then(|| Self {
            name: name.to_owned(),
            id: *id,
            bytes: bytes.to_vec(),
        })
    }
}

impl fmt::Display for SignatureLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let signature = [&self.id[..], &self.bytes].concat();
        writeln!(f, "— {} {}", self.name, STANDARD.encode(signature))
    }
}

/// Why a note could not be parsed or verified.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum NoteFault {
    /// Longer than [`MAX_NOTE`].
    #[error("longer than {MAX_NOTE} bytes")]
    TooLong,
    /// Not UTF-8, or with control characters other than line feeds.
    #[error("not plain text")]
    NotText,
    /// The note does not consist of text, a blank line and signature lines.
    #[error("expected text, an empty line and signature lines")]
    Form,
    /// A signature line is malformed.
    #[error("signature {number}: not of the form — <name> <base64>")]
    Signature {
        /// The signature's position, starting at 1.
        number: usize,
    },
    /// More than [`MAX_SIGNATURES`].
    #[error("more than {MAX_SIGNATURES} signatures")]
    TooMany,
    /// A signature from a known key is invalid.
    #[error("the signature by {name} is invalid")]
    False {
        /// The key's name.
        name: String,
    },
    /// A required signature is missing.
    #[error("not signed by {name}")]
    Unsigned {
        /// The name of the key.
        name: String,
    },
}

/// A text with signatures below it, verified or not.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Note {
    text: String,
    signatures: Vec<SignatureLine>,
}

/// A verified signature of a note by a known key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NoteSignature<'a> {
    /// The key that made the signature.
    pub key: &'a NoteKey,
    /// The time that the cosigner claims, in Unix seconds. `None` for a plain key.
    pub time: Option<u64>,
}

impl Note {
    /// A note that nobody has signed yet. `text` ends in a line feed and has no other control
    /// characters.
    pub fn new(text: String) -> Result<Self, NoteFault> {
        match () {
            () if text.len() > MAX_NOTE => Err(NoteFault::TooLong),
            () if !is_plain(&text) => Err(NoteFault::NotText),
            () if !text.ends_with('\n') => Err(NoteFault::Form),
            () => Ok(Self { text, signatures: Vec::new() }),
        }
    }

    /// Parses a note without verifying any signature: do not trust its text yet.
    pub fn parse(bytes: &[u8]) -> Result<Self, NoteFault> {
        if bytes.len() > MAX_NOTE {
            return Err(NoteFault::TooLong);
        }
        let whole = std::str::from_utf8(bytes)
            .ok()
            .filter(|text| is_plain(text))
            .ok_or(NoteFault::NotText)?;

        // Split at the last blank line, because the text itself may contain blank lines.
        let at = whole.rfind("\n\n").ok_or(NoteFault::Form)?;
        let (text, rest) = whole.split_at_checked(at.saturating_add(1)).ok_or(NoteFault::Form)?;
        let lines = rest
            .strip_prefix('\n')
            .and_then(|lines| lines.strip_suffix('\n'))
            .ok_or(NoteFault::Form)?;

        let mut signatures = Vec::new();
        for (number, line) in (1..).zip(lines.split('\n')) {
            if number > MAX_SIGNATURES {
                return Err(NoteFault::TooMany);
            }
            signatures.push(SignatureLine::parse(line).ok_or(NoteFault::Signature { number })?);
        }
        Ok(Self { text: text.to_owned(), signatures })
    }

    /// Parses a pasted receipt or checkpoint, undoing the changes that editors, email and chat apps
    /// make to line endings, blank lines and surrounding whitespace or invisible characters. This
    /// is safe because the signature must still match the original text.
    pub fn parse_copy(copy: &str) -> Result<Self, NoteFault> {
        let is_padding = |character: char| character.is_whitespace() || is_hidden(character);
        let lines = copy
            .split(['\n', '\r'])
            .map(|line| line.trim_matches(is_padding))
            .filter(|line| !line.is_empty());

        let mut text = String::new();
        let mut is_signed = false;
        for line in lines {
            // Older GBK tables map the dash to U+2015.
            match line.strip_prefix(['—', '―']) {
                Some(signature) => {
                    text.push_str(if std::mem::replace(&mut is_signed, true) {
                        "—"
                    } else {
                        "\n—"
                    });
                    text.push_str(&signature.replace('\u{a0}', " "));
                }
                None => text.push_str(line),
            }
            text.push('\n');
        }

        Self::parse(text.as_bytes())
    }

    /// The text, with its last line feed.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Adds a signature. Only cosignatures include `time` (Unix seconds).
    pub fn sign(&mut self, signer: &NoteSigner, time: u64) {
        self.signatures.push(signer.sign(&self.text, time));
    }

    /// Verifies the signatures from known keys and returns one per key, in order.
    ///
    /// A signature is ignored unless both its name and its ID match a known key. One invalid
    /// signature from a known key invalidates the whole note.
    pub fn verify<'a>(&self, known: &'a [NoteKey]) -> Result<Vec<NoteSignature<'a>>, NoteFault> {
        let mut found: Vec<NoteSignature<'a>> = Vec::new();
        for line in &self.signatures {
            let Some(key) = known.iter().find(|key| key.is_named_by(line)) else { continue };
            let time = key
                .verify(&self.text, &line.bytes)
                .ok_or_else(|| NoteFault::False { name: key.name.clone() })?;
            if !found.iter().any(|signed| signed.key == key) {
                found.push(NoteSignature { key, time });
            }
        }
        Ok(found)
    }

    /// Like [`Self::verify`], but requires a signature from `key`.
    pub fn verify_by<'a>(&self, key: &'a NoteKey) -> Result<NoteSignature<'a>, NoteFault> {
        let signed = self.verify(std::slice::from_ref(key))?;
        signed.first().copied().ok_or_else(|| NoteFault::Unsigned { name: key.name.clone() })
    }
}

fn is_plain(text: &str) -> bool {
    !text.bytes().any(|byte| byte < 0x20 && byte != b'\n')
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}", self.text)?;
        self.signatures.iter().try_for_each(|line| line.fmt(f))
    }
}
