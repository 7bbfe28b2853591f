//! Hashes passwords with argon2id, using the parameters from OWASP's Password Storage Cheat Sheet
//! (19 MiB, 2 passes, 1 lane).
//!
//! Hashing takes tens of milliseconds and 19 MiB. The caller must therefore not hold a database
//! connection, and must limit the number of concurrent hashes.

use argon2::password_hash::phc::PasswordHash;
use argon2::password_hash::{PasswordHasher as _, PasswordVerifier as _};
use argon2::{Argon2, Params};
use chacha20::ChaCha20Rng;
use rand_core::Rng as _;

use crate::base::prelude::*;

/// A plaintext password as the user typed it. It is never printed.
pub struct Password(Zeroizing<String>);

impl Password {
    pub const fn new(text: Zeroizing<String>) -> Self {
        Self(text)
    }

    /// Checks a new password. It must have 10 to 128 characters, of which at least 4 are different.
    /// It must not contain the login or start with a very common password. There are no rules about
    /// character classes, because such rules lead to weaker passwords (NIST SP 800-63B section
    /// 5.1.1.2).
    pub fn validate(&self, login: &str) -> Result<(), Refusal> {
        let refuse = |reason| Err(Refusal::Field { field: "password", reason });
        let count = self.0.chars().count();
        if count < 10 {
            return refuse(FieldError::Short);
        }
        if count > 128 {
            return refuse(FieldError::Long);
        }

        let lowercase = Zeroizing::new(self.0.to_lowercase());
        let mut characters: Vec<char> = lowercase.chars().collect();
        characters.sort_unstable();
        characters.dedup();
        let common_passwords = [
            "1234567890",
            "0123456789",
            "qwertyuiop",
            "password123",
            "woaini1314",
            "woaini520",
            "88888888",
            "66666666",
        ];
        if characters.len() < 4
            || lowercase.contains(login)
            || common_passwords.iter().any(|word| lowercase.starts_with(word))
        {
            return refuse(FieldError::Easy);
        }
        Ok(())
    }
}

/// How expensive a new hash is to compute. [`verify`] does not need this, because each hash
/// includes its own parameters.
#[derive(Clone, Copy, Debug)]
pub enum HashCost {
    /// The hash parameters that OWASP recommends.
    Full,
    /// Uses the cheapest hash parameters, because the tests hash thousands of passwords. These
    /// hashes are easy to crack.
    ForTests,
}

/// Hashes a password with a new salt. Returns a hash in PHC format.
pub fn hash(rng: &mut ChaCha20Rng, password: &Password, cost: HashCost) -> Result<String> {
    let mut salt = [0; 16];
    rng.fill_bytes(&mut salt);

    let params = match cost {
        HashCost::Full => Params::default(),
        HashCost::ForTests => Params::new(Params::MIN_M_COST, 1, 1, None)
            .or_internal("the password could not be hashed")?,
    };
    let hash = Argon2::from(params).hash_password_with_salt(password.0.as_bytes(), &salt);
    Ok(hash.or_internal("the password could not be hashed")?.to_string())
}

/// Whether a password matches a PHC hash. If there is no hash, the same work is still done, so that
/// the response time does not reveal whether the account exists.
pub fn verify(password: &Password, password_hash: Option<&str>) -> bool {
    // No account has such a long password, so rejecting it without hashing reveals nothing about
    // accounts.
    if password.0.len() > 1024 {
        return false;
    }

    let Some(hash) = password_hash.and_then(|phc| PasswordHash::new(phc).ok()) else {
        let _ = Argon2::default().hash_password_with_salt(password.0.as_bytes(), &[0; 16]);
        return false;
    };
    Argon2::default().verify_password(password.0.as_bytes(), &hash).is_ok()
}

#[cfg(test)]
mod tests {
    use rand_core::SeedableRng as _;

    use super::*;

    fn password(text: &str) -> Password {
        Password::new(Zeroizing::new(text.into()))
    }

    #[test]
    fn only_the_correct_password_verifies() {
        let mut rng = ChaCha20Rng::from_seed([1; 32]);
        let phc = hash(&mut rng, &password("湖光小区的春天很短"), HashCost::Full).unwrap();
        assert!(phc.starts_with("$argon2id$v=19$m=19456,t=2,p=1$"), "{phc}");
        assert!(verify(&password("湖光小区的春天很短"), Some(&phc)));
        assert!(!verify(&password("湖光小区的春天很长"), Some(&phc)));
        assert!(!verify(&password("x"), Some("no hash")) && !verify(&password("x"), None));
    }

    #[test]
    fn easy_passwords_are_refused() {
        for (text, reason) in [
            ("short", FieldError::Short),
            ("1234567890", FieldError::Easy),
            ("aaaaaaaaaaaa", FieldError::Easy),
            ("xx wangming xx", FieldError::Easy),
        ] {
            assert_eq!(
                password(text).validate("wangming"),
                Err(Refusal::Field { field: "password", reason }),
                "{text}"
            );
        }
        assert_eq!(password("correct horse battery").validate("wangming"), Ok(()));
    }
}
