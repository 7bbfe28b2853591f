//! Identifies voters through a real-name service (实名认证; level `official`).
//! [`yepiao_flows::voting::balloting::casting::official`] decides what to do with its report.
//!
//! The real-name service is reached through an adapter, called the bridge. No provider's library is
//! used, because every provider has its own interface and each operator uses only one provider. The
//! voter's page links to the bridge with a reference that identifies the session. The bridge asks
//! the provider to check the person, and reports who it was. The operator writes the small bridge,
//! which converts the provider's result to this report:
//!
//! ```text
//! GET https://id.example.cn/yepiao?reference=…       opened by the voter; set with `--identity-url`
//!
//! POST /api/v1/identity/confirmations                sent by the bridge
//! Content-Type: application/json
//! Yepiao-Signature: HEX                signature of `yepiao/identity/v1|confirm|SECONDS|BODY`, key ring `identity`
//!                                      (two more headers are needed, see `crates/server/src/outside/signature.rs`)
//!
//! {"reference":"…","name":"王小明","last_four":"123X"}
//! ```
//!
//! The reply is 204 if the report was recorded, now or earlier. It does not say whether the person
//! was the voter, because the bridge must not learn who has which slip. 410 means that the
//! reference has expired. 401 means that the signature is missing or invalid.
//!
//! The report contains the name and only the last four characters of the ID number. The service
//! stores only a keyed digest and these four characters, and data that is not sent cannot leak. To
//! use another person's slip, an attacker would need the same name and the same four characters.
//!
//! Like a code, a reference can be passed on to another person. So the bridge's page must first say
//! whose vote it is: 「您正在为自己的投票确认身份。链接是别人发来的，请关闭。」

use yepiao_flows::base::secrets::Secrets;

use crate::outside::signature::{SignatureKeys, SignatureSubject, SignedRequest};
use crate::prelude::*;
use crate::state::keys::Keys;
use crate::state::start_fault::StartFault;
use crate::state::urls;

/// The placeholder for the reference in the configured URL.
const REFERENCE_PLACEHOLDER: &str = "{reference}";

/// An adapter that the operator runs between this service and a real-name provider.
struct Bridge {
    /// The bridge's URL, with exactly one `{reference}` placeholder.
    url: String,
    signature_keys: SignatureKeys,
}

/// The configured real-name service, if there is one.
pub struct IdentityService(Option<Bridge>);

impl IdentityService {
    /// Validates the keys and the configured URL, which must contain `{reference}`.
    pub fn new(address: Option<&str>, secrets: &Secrets) -> Result<Self, StartFault> {
        let Some(address) = address else { return Ok(Self(None)) };
        // Voters open this URL on their own devices, so localhost would not reach the bridge.
        let is_url_allowed = urls::is_allowed(address, secrets.is_test)
            && (secrets.is_test || address.starts_with("https://"));
        if !is_url_allowed || address.matches(REFERENCE_PLACEHOLDER).count() != 1 {
            let text = "the real-name service's address has to begin with https:// (http:// only for tests) and to have one {reference}";
            return Err(StartFault::Identity(text.into()));
        }

        let key_ring = secrets.identity.as_ref().ok_or_else(|| {
            StartFault::Secrets(
                "identity: there are no keys; add such a section as `yepiao secrets` writes".into(),
            )
        })?;
        let signature_keys = SignatureKeys::new(key_ring);
        Ok(Self(Some(Bridge { url: address.to_owned(), signature_keys })))
    }

    pub const fn is_configured(&self) -> bool {
        self.0.is_some()
    }

    /// Returns the URL at which a voter proves their identity, for this reference. The reference is
    /// not secret: whoever uses it can only prove their own identity.
    pub fn url(&self, reference: &str) -> Option<Zeroizing<String>> {
        Some(Zeroizing::new(self.0.as_ref()?.url.replace(REFERENCE_PLACEHOLDER, reference)))
    }

    /// Whether a report has a valid and recent signature of the real-name service.
    pub fn verify_report(&self, report: &SignedRequest<'_>, now: Timestamp) -> bool {
        self.0.as_ref().is_some_and(|bridge| {
            report.is_valid(SignatureSubject::Identity, &bridge.signature_keys, now)
        })
    }
}

/// Validates the URL of the real-name verification service and its keys. Returns whether such a
/// service is configured.
pub fn check_identity(address: Option<&str>, keys: &Keys) -> Result<bool, StartFault> {
    Ok(IdentityService::new(address, &keys.parse()?)?.is_configured())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_url_must_be_secure_and_contain_the_reference_placeholder() {
        let secrets = Secrets::demo();
        let identity = IdentityService::new(
            Some("https://id.example.cn/yepiao?reference={reference}"),
            &secrets,
        )
        .unwrap();
        assert_eq!(
            identity.url("K7P4").unwrap().as_str(),
            "https://id.example.cn/yepiao?reference=K7P4"
        );

        for address in [
            "https://id.example.cn/",
            "https://id.example.cn/{reference}/{reference}",
            "ftp://id.example.cn/{reference}",
        ] {
            assert!(
                matches!(
                    IdentityService::new(Some(address), &secrets),
                    Err(StartFault::Identity(_))
                ),
                "{address}"
            );
        }

        let without_keys = Secrets { identity: None, ..Secrets::demo() };
        assert!(matches!(
            IdentityService::new(Some("https://id.example.cn/{reference}"), &without_keys),
            Err(StartFault::Secrets(_))
        ));
        assert!(IdentityService::new(None, &without_keys).unwrap().url("K7P4").is_none());
    }
}
