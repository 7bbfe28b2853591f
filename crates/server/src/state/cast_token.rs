//! Voting tokens. They are JWTs like staff tokens, but have a different audience and are valid for
//! ten minutes. A token contains the verified credential and the session. It can be used only to
//! cast a ballot in one poll.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use yepiao_election::rules::Identification;
use yepiao_flows::voting::balloting::casting::session::IdentifiedVoter;

use crate::prelude::*;
use crate::state::token::{TokenService, is_current};

/// Lifetime of a token in seconds. The voter gets a new token by proving possession of the
/// credential again.
const LIFETIME_SECS: i64 = 10 * 60;
pub(super) const AUDIENCE: &str = "cast";

/// The claims of a token.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CastClaims {
    aud: String,
    /// The public credential.
    pub sub: String,
    pub poll: PollId,
    /// The id of the voting session.
    pub sid: CastSessionId,
    /// The slip with which the session began.
    pub slip: SlipId,
    /// The method used to identify the voter.
    pub level: Identification,
    iat: i64,
    /// Expiry in seconds since 1970.
    exp: i64,
}

/// A public key for verifying signatures (RFC 7517, RFC 8037).
#[response]
pub struct Jwk {
    /// Always `OKP`.
    kty: &'static str,
    /// Always `Ed25519`.
    crv: &'static str,
    /// The key: 32 bytes in base64url.
    x: String,
    /// The key's name, as in a token's header.
    kid: String,
    /// Always `EdDSA`.
    alg: &'static str,
    /// Always `sig`.
    #[serde(rename = "use")]
    purpose: &'static str,
}

impl Jwk {
    /// Describes an Ed25519 key.
    pub fn new(kid: String, key: &[u8]) -> Self {
        Self {
            kty: "OKP",
            crv: "Ed25519",
            x: BASE64.encode(key),
            kid,
            alg: "EdDSA",
            purpose: "sig",
        }
    }
}

/// A set of public keys (RFC 7517).
#[response(as = Keys)]
pub struct JwkSet {
    pub keys: Vec<Jwk>,
}

impl TokenService {
    /// Issues a token to an identified voter. Returns it with its expiry, or `None` if signing
    /// fails.
    pub fn issue_cast_token(
        &self,
        poll: &PollId,
        voter: IdentifiedVoter,
        now: Timestamp,
    ) -> Option<(String, Timestamp)> {
        let iat = now.as_seconds();
        let exp = iat.saturating_add(LIFETIME_SECS).min(voter.renew_until.as_seconds());
        let IdentifiedVoter { session: sid, credential: sub, slip, level, .. } = voter;
        let claims = CastClaims {
            aud: AUDIENCE.into(),
            sub,
            poll: poll.to_owned(),
            sid,
            slip,
            level,
            iat,
            exp,
        };

        Some((self.sign(&claims)?, Timestamp::EPOCH + TimeDelta::seconds(exp)))
    }

    /// The token's claims, if it is valid for voting in this poll and has not expired.
    pub(crate) fn verify_cast_token(
        &self,
        poll: &PollId,
        token: &str,
        now: Timestamp,
    ) -> Option<CastClaims> {
        let claims: CastClaims = self.decode(token, &self.voting_validation)?;
        (is_current(claims.iat, claims.exp, now) && claims.poll == *poll).then_some(claims)
    }

    /// The public keys for checking tokens.
    pub fn jwks(&self) -> Vec<Jwk> {
        let to_jwk = |(kid, key): (&String, &jsonwebtoken::DecodingKey)| {
            Some(Jwk::new(kid.clone(), key.try_get_as_bytes().ok()?))
        };
        self.verifying_keys.iter().filter_map(to_jwk).collect()
    }
}

#[cfg(test)]
mod tests {
    use yepiao_flows::base::secrets::Secrets;
    use yepiao_store::ids::{AccountId, SessionId};

    use super::*;

    const NOW: Timestamp = Timestamp::from_millis(1_800_000_000_000);

    fn poll() -> PollId {
        PollId::new("p")
    }

    fn voter() -> IdentifiedVoter {
        let until = NOW + TimeDelta::minutes(40);
        IdentifiedVoter {
            session: CastSessionId::new("s"),
            credential: "c".to_owned(),
            slip: SlipId::new("l"),
            level: Identification::Sms,
            renew_until: until,
        }
    }

    #[test]
    fn a_voting_token_is_valid_for_one_poll_and_expires_after_ten_minutes() {
        let tokens = TokenService::new(&Secrets::demo()).unwrap();
        let (token, expires_at) = tokens.issue_cast_token(&poll(), voter(), NOW).unwrap();
        assert_eq!(expires_at, NOW + TimeDelta::minutes(10));

        let claims = tokens.verify_cast_token(&poll(), &token, NOW).unwrap();
        assert_eq!(
            (claims.sub.as_str(), claims.sid.as_str(), claims.level),
            ("c", "s", Identification::Sms)
        );

        assert!(tokens.verify_cast_token(&poll(), &token, expires_at.just_before()).is_some());
        assert!(tokens.verify_cast_token(&poll(), &token, expires_at).is_none(), "too old");
        assert!(tokens.verify_cast_token(&PollId::new("q"), &token, NOW).is_none(), "another poll");
        assert!(tokens.verify(&token, NOW).is_none(), "no token of the staff");

        let staff = tokens.issue(&AccountId::new("a"), &SessionId::new("s"), NOW).unwrap();
        assert!(tokens.verify_cast_token(&poll(), &staff, NOW).is_none(), "no token of a voter");

        let late = IdentifiedVoter { renew_until: NOW + TimeDelta::minutes(1), ..voter() };
        assert_eq!(
            tokens.issue_cast_token(&poll(), late, NOW).unwrap().1,
            NOW + TimeDelta::minutes(1),
            "not beyond the session"
        );
    }

    #[test]
    fn forged_tokens_are_refused() {
        let tokens = TokenService::new(&Secrets::demo()).unwrap();
        let (token, _) = tokens.issue_cast_token(&poll(), voter(), NOW).unwrap();
        let [_, claims, signature] = token.split('.').collect::<Vec<_>>().try_into().unwrap();
        let header = |json: &str| BASE64.encode(json);
        let public = BASE64.decode(&tokens.jwks()[0].x).unwrap();
        let hmac = header(r#"{"alg":"HS256","kid":"demo"}"#);
        let key = ring::hmac::Key::new(ring::hmac::HMAC_SHA256, &public);
        let tag = BASE64.encode(ring::hmac::sign(&key, format!("{hmac}.{claims}").as_bytes()));

        for (name, forged) in [
            ("algorithm none", format!("{}.{claims}.", header(r#"{"alg":"none","kid":"demo"}"#))),
            ("HMAC with the public key", format!("{hmac}.{claims}.{tag}")),
            (
                "unknown key",
                format!("{}.{claims}.{signature}", header(r#"{"alg":"EdDSA","kid":"other"}"#)),
            ),
            ("no key", format!("{}.{claims}.{signature}", header(r#"{"alg":"EdDSA"}"#))),
            (
                "a key of its own",
                format!(
                    "{}.{claims}.{signature}",
                    header(r#"{"alg":"EdDSA","kid":"demo","jwk":{}}"#)
                ),
            ),
            ("no signature", format!("{}.{claims}.", token.split('.').next().unwrap())),
        ] {
            assert!(tokens.verify_cast_token(&poll(), &forged, NOW).is_none(), "{name}");
        }
    }
}
