//! The codes of petitions, and what people say about themselves before they have entered one.

use zeroize::Zeroizing;

use crate::assembly::message::phone::takes_sms;
use crate::assembly::roll_import::typed;
use crate::election::time::DAY_MS;
use crate::flows::claimed_identity::ClaimedIdentity;
use crate::flows::codes::{self, CodeScope, Purpose};
use crate::flows::lists::voters::ListVoter;
use crate::flows::{Context, Error, FieldFault, Refusal, Result, fields, token};
use crate::store::code::{self, RateLimit};

/// The largest area that one signer can state, in 0.01 m².
const MAX_STATED_AREA: u64 = 1_000_000;
/// How many codes an estate without a roll sends to numbers that visitors typed. Each costs the operator money.
const TYPED_PHONES_LIMIT: RateLimit = RateLimit { max: 1_000, period: DAY_MS, min_interval: 0 };

/// Who somebody says they are. Phone and area are asked for only where there is no roll.
pub(crate) struct Claimant {
    pub(crate) identity: ClaimedIdentity,
    pub(crate) phone: Option<Zeroizing<String>>,
    /// In 0.01 m².
    pub(crate) area: Option<i64>,
}

impl Claimant {
    pub(super) fn stated_phone(&self) -> Result<Zeroizing<String>> {
        parse_phone(self.phone.as_deref().map_or("", String::as_str))
    }

    pub(super) fn stated_area(&self) -> Result<u64> {
        let messages = ["请填房产证上的面积，最多 10000 平方米", "Enter the area on the title deed, at most 10,000 m²"];
        self.area
            .and_then(|area| u64::try_from(area).ok())
            .filter(|area| (1..=MAX_STATED_AREA).contains(area))
            .ok_or_else(|| fields::invalid_field("area", "unknown", messages))
    }
}

pub(super) fn parse_phone(text: &str) -> Result<Zeroizing<String>> {
    let phone = Some(Zeroizing::new(fields::phone(text)?)).filter(|phone| takes_sms(phone));
    Ok(phone.ok_or(Refusal::Field { field: "phone", reason: FieldFault::NoMobile })?)
}

/// The key of a signer who is on no roll. `source` is the phone that got the code, or the flat of a signature on paper. It is not the
/// name, because then anybody could withdraw a neighbour's signature.
pub(super) fn stated_key(ctx: &Context<'_>, petition: &str, source: &str) -> String {
    ctx.vault.keyed_digest("petition_signer", &[petition, source])
}

pub(super) fn to_stated_voter(
    ctx: &Context<'_>,
    petition: &str,
    source: &str,
    identity: &ClaimedIdentity,
    area: u64,
) -> ListVoter {
    ListVoter {
        key: stated_key(ctx, petition, source),
        units: vec![typed::full_address(&identity.unit)],
        names: vec![identity.name.to_string()],
        masked_name: String::new(),
        holders: Vec::new(),
        area,
    }
}

/// Sends a code if there is a phone, and returns its challenge. A request beyond the limits gets a challenge too, and no code: a
/// refusal would tell whoever names a neighbour that the neighbour has just asked for one.
pub(super) fn send_code(ctx: &mut Context<'_>, community: &str, subject: &str, phone: Option<&str>) -> Result<Zeroizing<String>> {
    match codes::send(ctx, CodeScope { community, purpose: Purpose::Petition, subject }, phone) {
        Err(Error::Refused(Refusal::CodeTooSoon { .. })) => Ok(token::generate(ctx.rng)),
        sent => Ok(sent?.challenge),
    }
}

/// Counts a code to a number that is on no roll.
pub(super) fn count_typed_phone(ctx: &mut Context<'_>, community: &str) -> Result<()> {
    let key = ctx.vault.keyed_digest("petition_typed_phones", &[community]);
    let until = code::consume_rate_limit(ctx.conn, &key, ctx.now, TYPED_PHONES_LIMIT)?;
    until.map_or(Ok(()), |until| Err(Refusal::CodeTooSoon { until }.into()))
}

/// Checks a code, and uses it up. All failures look the same, for the reason given at [`send_code`].
pub(super) fn check_code(
    ctx: &mut Context<'_>,
    community: &str,
    subject: &str,
    (challenge, code): (&str, &str),
) -> Result<Result<(), Refusal>> {
    let scope = CodeScope { community, purpose: Purpose::Petition, subject };
    Ok(codes::check(ctx, scope, challenge, code)?.or(Err(Refusal::PetitionCodeWrong)))
}
