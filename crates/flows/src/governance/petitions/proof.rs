//! SMS codes for petitions, and the identity that a person claims before entering a code.

use std::net::IpAddr;

use yepiao_assembly::message::phone::takes_sms;
use yepiao_assembly::roll_import::typed;
use yepiao_assembly::spelling::flat;
use yepiao_election::weight::SquareMetres;

use crate::base::prelude::*;
use crate::base::token;
use crate::governance::lists::voters::ListVoter;
use crate::owners::claimed_identity::ClaimedIdentity;
use crate::owners::codes::{self, CodeScope, Purpose, SentCode};

/// The largest area that one signer can declare, in 0.01 m².
const MAX_DECLARED_AREA: u64 = 1_000_000;

/// The identity that a person claims. Phone and area are needed only if there is no roll.
pub struct Claimant {
    pub identity: ClaimedIdentity,
    pub phone: Option<Zeroizing<String>>,
    /// The declared area in 0.01 m².
    pub area: Option<i64>,
}

impl Claimant {
    pub(super) fn parse_declared_phone(&self) -> Result<Zeroizing<String>> {
        parse_phone(self.phone.as_deref().map_or("", String::as_str))
    }

    /// Validates the signer's declared area. `whole` is the community's declared total, if known.
    pub(super) fn validate_declared_area(&self, whole: Option<u64>) -> Result<u64> {
        let messages = [
            "请填房产证上的面积，最多 10000 平方米",
            "Enter the area on the title deed, at most 10,000 m²",
        ];
        let area = self
            .area
            .and_then(|area| u64::try_from(area).ok())
            .filter(|area| (1..=MAX_DECLARED_AREA).contains(area))
            .ok_or_else(|| fields::invalid_field("area", "unknown", messages))?;

        if let Some(whole) = whole.filter(|whole| area > *whole).map(SquareMetres) {
            let messages = [
                format!("这比全小区的面积（{whole} 平方米）还大；请看房产证，别漏了小数点"),
                format!(
                    "This is more than the area of the whole community ({whole} m²). Check the \
                     title deed and the decimal point"
                ),
            ];
            return Err(Error::field("/area", "unknown", messages));
        }
        Ok(area)
    }
}

pub(super) fn parse_phone(text: &str) -> Result<Zeroizing<String>> {
    let phone = Some(Zeroizing::new(fields::phone(text)?)).filter(|phone| takes_sms(phone));
    Ok(phone.ok_or(Refusal::Field { field: "phone", reason: FieldError::NoMobile })?)
}

/// The voter key of a signer in a petition without a roll. `source` is the phone number that
/// received the code, or the flat for a signature that the initiator entered. The name is not used,
/// because anybody could then withdraw a neighbour's signature.
pub(super) fn derive_signer_key(ctx: &Context<'_>, petition: &NamedListId, source: &str) -> String {
    ctx.vault.keyed_digest("petition_signer", &[petition, source])
}

pub(super) fn build_declared_voter(
    ctx: &Context<'_>,
    petition: &NamedListId,
    source: &str,
    identity: &ClaimedIdentity,
    area: u64,
) -> ListVoter {
    ListVoter {
        key: derive_signer_key(ctx, petition, source),
        units: vec![flat::read_declared(&identity.unit)],
        names: vec![typed::name(&identity.name)],
        area,
        ..ListVoter::default()
    }
}

/// Sends an SMS code if there is a phone number, and returns the challenge. A request over the rate
/// limit also gets a challenge, but no SMS. A refusal would let anybody find out that a neighbour
/// has just requested a code.
pub(super) fn send_code(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    subject: &str,
    phone: Option<&str>,
) -> Result<Zeroizing<String>> {
    let sent =
        codes::send(ctx, CodeScope { community, purpose: Purpose::Petition, subject }, phone);
    take_challenge(ctx, sent)
}

/// Like [`send_code`], for a community without a roll. `address` is the visitor's IP address.
pub(super) fn send_code_to_typed_number(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    subject: &str,
    phone: &str,
    address: Option<IpAddr>,
) -> Result<Zeroizing<String>> {
    let scope = CodeScope { community, purpose: Purpose::Petition, subject };
    let sent = codes::send_to_typed_number(ctx, scope, phone, address);
    take_challenge(ctx, sent)
}

fn take_challenge(ctx: &mut Context<'_>, sent: Result<SentCode>) -> Result<Zeroizing<String>> {
    match sent {
        Err(Error::Refused(Refusal::CodeTooSoon { .. })) => Ok(token::generate(ctx.rng)),
        sent => Ok(sent?.challenge),
    }
}

/// Checks and consumes a code. All failures give the same refusal, for the reason explained at
/// [`send_code`].
pub(super) fn check_code(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    subject: &str,
    challenge: &str,
    code: &str,
) -> Result<Result<(), Refusal>> {
    let scope = CodeScope { community, purpose: Purpose::Petition, subject };
    Ok(codes::check(ctx, scope, challenge, code)?.or(Err(Refusal::PetitionCodeWrong)))
}
