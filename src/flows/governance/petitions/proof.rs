//! SMS codes for petitions, and the identity that a person claims before entering a code.

use zeroize::Zeroizing;

use crate::assembly::message::phone::takes_sms;
use crate::assembly::roll_import::typed;
use crate::election::time::DAY_MS;
use crate::flows::base::{fields, token};
use crate::flows::governance::lists::voters::ListVoter;
use crate::flows::owners::claimed_identity::ClaimedIdentity;
use crate::flows::owners::codes::{self, CodeScope, Purpose};
use crate::flows::{Context, Error, FieldFault, Refusal, Result};
use crate::store::owners::code::{self, RateLimit};

/// The largest area that one signer can declare, in 0.01 m².
const MAX_DECLARED_AREA: u64 = 1_000_000;
/// The daily limit on SMS codes to unverified numbers, for an estate without a roll. Each SMS costs the operator money.
const UNVERIFIED_SMS_QUOTA: RateLimit = RateLimit { max: 1_000, period: DAY_MS, min_interval: 0 };

/// The identity that a person claims. Phone and area are needed only if there is no roll.
pub(crate) struct Claimant {
    pub(crate) identity: ClaimedIdentity,
    pub(crate) phone: Option<Zeroizing<String>>,
    /// In 0.01 m².
    pub(crate) area: Option<i64>,
}

impl Claimant {
    pub(super) fn parse_declared_phone(&self) -> Result<Zeroizing<String>> {
        parse_phone(self.phone.as_deref().map_or("", String::as_str))
    }

    pub(super) fn validate_declared_area(&self) -> Result<u64> {
        let messages = ["请填房产证上的面积，最多 10000 平方米", "Enter the area on the title deed, at most 10,000 m²"];
        self.area
            .and_then(|area| u64::try_from(area).ok())
            .filter(|area| (1..=MAX_DECLARED_AREA).contains(area))
            .ok_or_else(|| fields::invalid_field("area", "unknown", messages))
    }
}

pub(super) fn parse_phone(text: &str) -> Result<Zeroizing<String>> {
    let phone = Some(Zeroizing::new(fields::phone(text)?)).filter(|phone| takes_sms(phone));
    Ok(phone.ok_or(Refusal::Field { field: "phone", reason: FieldFault::NoMobile })?)
}

/// The voter key of a signer in a petition without a roll. `source` is the phone number that received the code, or the flat for a
/// signature that the initiator entered. The name is not used, because anybody could then withdraw a neighbour's signature.
pub(super) fn derive_signer_key(ctx: &Context<'_>, petition: &str, source: &str) -> String {
    ctx.vault.keyed_digest("petition_signer", &[petition, source])
}

pub(super) fn build_declared_voter(
    ctx: &Context<'_>,
    petition: &str,
    source: &str,
    identity: &ClaimedIdentity,
    area: u64,
) -> ListVoter {
    ListVoter {
        key: derive_signer_key(ctx, petition, source),
        units: vec![typed::full_address(&identity.unit)],
        names: vec![identity.name.to_string()],
        masked_name: String::new(),
        holders: Vec::new(),
        area,
    }
}

/// Sends an SMS code if there is a phone number, and returns the challenge. A request over the rate limit also gets a challenge,
/// but no SMS. A refusal would let anybody find out that a neighbour has just requested a code.
pub(super) fn send_code(ctx: &mut Context<'_>, community: &str, subject: &str, phone: Option<&str>) -> Result<Zeroizing<String>> {
    match codes::send(ctx, CodeScope { community, purpose: Purpose::Petition, subject }, phone) {
        Err(Error::Refused(Refusal::CodeTooSoon { .. })) => Ok(token::generate(ctx.rng)),
        send_result => Ok(send_result?.challenge),
    }
}

/// Counts one SMS against the estate's daily quota for numbers that are not on a roll. Refused if the quota is used up.
pub(super) fn consume_unverified_sms_quota(ctx: &mut Context<'_>, community: &str) -> Result<()> {
    let key = ctx.vault.keyed_digest("petition_typed_phones", &[community]);
    let until = code::consume_rate_limit(ctx.conn, &key, ctx.now, UNVERIFIED_SMS_QUOTA)?;
    until.map_or(Ok(()), |until| Err(Refusal::CodeTooSoon { until }.into()))
}

/// Checks and consumes a code. All failures give the same refusal, for the reason explained at [`send_code`].
pub(super) fn check_code(
    ctx: &mut Context<'_>,
    community: &str,
    subject: &str,
    (challenge, code): (&str, &str),
) -> Result<Result<(), Refusal>> {
    let scope = CodeScope { community, purpose: Purpose::Petition, subject };
    Ok(codes::check(ctx, scope, challenge, code)?.or(Err(Refusal::PetitionCodeWrong)))
}
