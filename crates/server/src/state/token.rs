//! Staff access tokens: JWTs (RFC 7519) that are always signed with EdDSA and are valid for 15
//! minutes.
//!
//! A token identifies the account and the session. Roles are read from the database on each
//! request. The audience claim distinguishes staff tokens from voting tokens.

use std::collections::BTreeMap;

use jsonwebtoken::crypto::{CryptoProvider, JwtSigner, JwtVerifier, KeyUtils};
use jsonwebtoken::errors::{Error, ErrorKind};
use jsonwebtoken::signature::{Error as SignatureError, Signer, Verifier};
use jsonwebtoken::{Algorithm, AlgorithmFamily, DecodingKey, EncodingKey, Header, Validation};
use serde::de::DeserializeOwned;
use yepiao_crypto::ed25519::{SigningKey, VerifyingKey};
use yepiao_flows::base::secrets::Secrets;

use crate::prelude::*;

pub(crate) const LIFETIME_SECS: i64 = 15 * 60;
const AUDIENCE: &str = "staff";

#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Claims {
    aud: String,
    /// Account id.
    pub sub: AccountId,
    /// Session id.
    pub sid: SessionId,
    iat: i64,
    /// Expiry in seconds since 1970.
    exp: i64,
}

/// Makes the JWT library sign and verify with [`yepiao_crypto`] instead of its built-in
/// cryptography.
static CRYPTO_PROVIDER: CryptoProvider = CryptoProvider {
    signer_factory: create_signer,
    verifier_factory: create_verifier,
    key_utils: KeyUtils::new_unimplemented(),
};

struct EdSigner(SigningKey);

impl Signer<Vec<u8>> for EdSigner {
    fn try_sign(&self, message: &[u8]) -> Result<Vec<u8>, SignatureError> {
        Ok(self.0.sign(message).to_vec())
    }
}

impl JwtSigner for EdSigner {
    fn algorithm(&self) -> Algorithm {
        Algorithm::EdDSA
    }
}

struct EdVerifier(VerifyingKey);

impl Verifier<Vec<u8>> for EdVerifier {
    fn verify(&self, message: &[u8], signature: &Vec<u8>) -> Result<(), SignatureError> {
        if self.0.verify(message, signature) { Ok(()) } else { Err(SignatureError::new()) }
    }
}

impl JwtVerifier for EdVerifier {
    fn algorithm(&self) -> Algorithm {
        Algorithm::EdDSA
    }
}

fn key_bytes(
    algorithm: Algorithm,
    family: AlgorithmFamily,
    bytes: &[u8],
) -> Result<[u8; 32], Error> {
    if algorithm != Algorithm::EdDSA || family != AlgorithmFamily::Ed {
        return Err(ErrorKind::InvalidAlgorithm.into());
    }
    bytes.try_into().map_err(|_| ErrorKind::InvalidEddsaKey.into())
}

fn create_signer(algorithm: &Algorithm, key: &EncodingKey) -> Result<Box<dyn JwtSigner>, Error> {
    let seed = Zeroizing::new(key_bytes(*algorithm, key.family(), key.as_bytes())?);
    let key = SigningKey::from_seed(&seed).map_err(|_| Error::from(ErrorKind::InvalidEddsaKey))?;
    Ok(Box::new(EdSigner(key)))
}

fn create_verifier(
    algorithm: &Algorithm,
    key: &DecodingKey,
) -> Result<Box<dyn JwtVerifier>, Error> {
    let bytes = key_bytes(*algorithm, key.family(), key.try_get_as_bytes()?)?;
    // The key needs no validation, because `TokenService::new` derived it from one of the service's
    // own seeds.
    Ok(Box::new(EdVerifier(VerifyingKey::from_checked_bytes(bytes))))
}

/// Issues and checks tokens.
pub struct TokenService {
    current_kid: String,
    signing_key: EncodingKey,
    pub(super) verifying_keys: BTreeMap<String, DecodingKey>,
    validation: Validation,
    pub(super) voting_validation: Validation,
}

fn build_validation(audience: &str) -> Validation {
    let mut validation = Validation::new(Algorithm::EdDSA);
    validation.set_audience(&[audience]);
    validation.set_required_spec_claims(&["aud", "exp", "sub"]);
    // `is_current` checks the expiry against the service's own clock.
    validation.validate_exp = false;
    validation
}

/// Whether a token with these claims is valid at `now`.
pub(super) fn is_current(iat: i64, exp: i64, now: Timestamp) -> bool {
    exp > now.as_seconds() && iat <= (now + TimeDelta::minutes(1)).as_seconds()
}

impl TokenService {
    /// Prepares the keys. Returns `None` if one of them is invalid.
    pub fn new(secrets: &Secrets) -> Option<Self> {
        // This fails if the provider is already installed in this process. That is harmless, so the
        // error is ignored.
        let _ = CRYPTO_PROVIDER.install_default();

        let key_ring = &secrets.tokens;
        let mut verifying_keys = BTreeMap::new();
        for (id, seed) in &key_ring.keys {
            let key = SigningKey::from_seed(seed).ok()?.verifying_key();
            verifying_keys.insert(id.clone(), DecodingKey::from_ed_der(key.as_bytes()));
        }

        Some(Self {
            current_kid: key_ring.current.clone(),
            signing_key: EncodingKey::from_ed_der(key_ring.current_key()?.as_slice()),
            verifying_keys,
            validation: build_validation(AUDIENCE),
            voting_validation: build_validation(super::cast_token::AUDIENCE),
        })
    }

    /// Issues a token for this account and session. `None` if signing fails.
    pub fn issue(
        &self,
        account: &AccountId,
        session: &SessionId,
        now: Timestamp,
    ) -> Option<String> {
        let iat = now.as_seconds();
        let exp = iat.saturating_add(LIFETIME_SECS);
        let claims =
            Claims { aud: AUDIENCE.into(), sub: account.clone(), sid: session.clone(), iat, exp };
        self.sign(&claims)
    }

    /// The token's claims, if it is valid and has not expired.
    pub fn verify(&self, token: &str, now: Timestamp) -> Option<Claims> {
        let claims: Claims = self.decode(token, &self.validation)?;
        is_current(claims.iat, claims.exp, now).then_some(claims)
    }

    pub(super) fn sign(&self, claims: &impl Serialize) -> Option<String> {
        let header =
            Header { kid: Some(self.current_kid.clone()), ..Header::new(Algorithm::EdDSA) };
        jsonwebtoken::encode(&header, claims, &self.signing_key).ok()
    }

    /// Checks the signature and the audience, but not the times.
    pub(super) fn decode<C: DeserializeOwned>(
        &self,
        token: &str,
        validation: &Validation,
    ) -> Option<C> {
        if token.len() > 2048 {
            return None;
        }

        let kid = jsonwebtoken::decode_header(token).ok()?.kid?;
        Some(jsonwebtoken::decode(token, self.verifying_keys.get(&kid)?, validation).ok()?.claims)
    }
}

#[cfg(test)]
mod tests {
    use base64::Engine as _;
    use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;

    use super::*;

    const NOW: Timestamp = Timestamp::from_millis(1_800_000_000_000);

    fn tokens() -> TokenService {
        TokenService::new(&Secrets::demo()).unwrap()
    }

    #[test]
    fn a_token_expires_after_fifteen_minutes() {
        let tokens = tokens();
        let token = tokens.issue(&AccountId::new("a"), &SessionId::new("s"), NOW).unwrap();

        let claims = tokens.verify(&token, NOW).unwrap();
        assert_eq!((claims.sub.as_str(), claims.sid.as_str()), ("a", "s"));
        assert!(
            tokens
                .verify(&token, NOW + TimeDelta::seconds(LIFETIME_SECS) - TimeDelta::millis(1))
                .is_some()
        );
        assert!(tokens.verify(&token, NOW + TimeDelta::seconds(LIFETIME_SECS)).is_none());
        assert!(tokens.verify(&token, NOW - TimeDelta::seconds(61)).is_none(), "from the future");
    }

    #[test]
    fn forged_tokens_are_refused() {
        let tokens = tokens();
        let token = tokens.issue(&AccountId::new("a"), &SessionId::new("s"), NOW).unwrap();
        let [header, claims, signature] = token.split('.').collect::<Vec<_>>().try_into().unwrap();

        let encode = |json: &str| BASE64.encode(json);
        let text = String::from_utf8(BASE64.decode(claims).unwrap()).unwrap();
        let other_account = encode(&text.replace("\"a\"", "\"b\""));
        let public = tokens.verifying_keys["demo"].try_get_as_bytes().unwrap().to_vec();
        let none = encode(r#"{"alg":"none","kid":"demo"}"#);
        let hmac_header = encode(r#"{"alg":"HS256","kid":"demo"}"#);
        let tag = ring::hmac::sign(
            &ring::hmac::Key::new(ring::hmac::HMAC_SHA256, &public),
            format!("{hmac_header}.{claims}").as_bytes(),
        );
        let unknown_kid = encode(r#"{"alg":"EdDSA","kid":"other"}"#);
        let no_kid = encode(r#"{"alg":"EdDSA"}"#);

        for (name, forged) in [
            ("other account", format!("{header}.{other_account}.{signature}")),
            ("algorithm none", format!("{none}.{claims}.")),
            ("HMAC with the public key", format!("{hmac_header}.{claims}.{}", BASE64.encode(tag))),
            ("unknown key", format!("{unknown_kid}.{claims}.{signature}")),
            ("no key", format!("{no_kid}.{claims}.{signature}")),
            ("no signature", format!("{header}.{claims}.")),
            ("empty", String::new()),
            ("long", "a".repeat(1 << 20)),
        ] {
            assert!(tokens.verify(&forged, NOW).is_none(), "{name}");
        }
    }

    #[test]
    fn a_token_for_another_audience_is_refused() {
        let tokens = tokens();
        let claims = Claims {
            aud: "cast".into(),
            sub: AccountId::new("a"),
            sid: SessionId::new("s"),
            iat: NOW.as_seconds(),
            exp: NOW.as_seconds() + 60,
        };
        let header = Header { kid: Some("demo".into()), ..Header::new(Algorithm::EdDSA) };
        let token = jsonwebtoken::encode(&header, &claims, &tokens.signing_key).unwrap();

        assert!(tokens.verify(&token, NOW).is_none());
    }
}
