//! The JSON types of petitions.

use serde::Serialize;
use utoipa::ToSchema;
use zeroize::Zeroizing;

use crate::api::to_rfc3339;
use crate::api::views::PeopleAndArea;
use crate::api::views::agenda::convert_all;
use crate::api::views::law::{Citation, DueDay};
use crate::api::views::rolls::Address;
use crate::assembly::duties::{Measure, Threshold};
use crate::assembly::list::Way;
use crate::assembly::petition::{PetitionKind, round_area};
use crate::election::rules::Ruled;
use crate::election::weight::Weight;
use crate::flows::lists::table;
use crate::flows::petitions::{Petition, PetitionState, initiator, signatures, supervision};
use crate::flows::{Context, Result};
use crate::store::Millis;

/// The reply to a request for a code. It does not reveal whether a code was sent.
#[derive(Serialize, ToSchema)]
pub(super) struct PetitionChallenge {
    /// Send it back together with the code.
    #[schema(value_type = String)]
    pub(super) challenge: Zeroizing<String>,
}

/// The pass of a signer or of an initiator.
#[derive(Serialize, ToSchema)]
pub(super) struct PetitionPass {
    /// Send this value in the header `Yepiao-Secret`.
    #[schema(value_type = String)]
    secret: Zeroizing<String>,
    #[schema(format = DateTime)]
    expires_at: String,
}

impl From<(Zeroizing<String>, Millis)> for PetitionPass {
    fn from((secret, until): (Zeroizing<String>, Millis)) -> Self {
        Self { secret, expires_at: to_rfc3339(until) }
    }
}

/// How many have to sign.
#[derive(Serialize, ToSchema)]
pub(super) struct PetitionThreshold {
    /// Absent if the law names a number of owners.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    percent: Option<u8>,
    /// Whether people alone count, people and area, or either of them.
    of: Measure,
    /// The least number of people. Absent as long as the number of all owners is unknown.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    people: Option<u64>,
    /// The least area in 0.01 m², if area counts.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    area: Option<u64>,
    citation: Citation,
}

impl PetitionThreshold {
    pub(super) fn new(rule: &Ruled<Threshold>, entitled: Option<Weight>) -> Self {
        let citation = Citation::new(rule);
        match rule.value {
            Threshold::Owners { owners } => {
                Self { percent: None, of: Measure::People, people: Some(owners.into()), area: None, citation }
            }
            Threshold::Share { percent, of } => {
                let (people, area) = entitled.map(|all| rule.value.needed((all.people, all.area))).unzip();
                Self { percent: Some(percent), of, people, area: area.flatten(), citation }
            }
        }
    }
}

/// Who looks at a petition.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reader {
    Anybody,
    Initiator,
    Supervisor,
}

/// A petition (联名), without names.
#[derive(Serialize, ToSchema)]
#[schema(as = Petition)]
pub(super) struct PetitionView {
    id: String,
    kind: PetitionKind,
    /// The initiator's words.
    text: String,
    state: PetitionState,
    #[schema(format = DateTime)]
    opened_at: String,
    /// When it lapses, unless it is handed in before.
    #[schema(format = DateTime)]
    closes_at: String,
    /// False if the estate had no roll when the petition began. Then all figures are as people stated them (未核对).
    has_roll: bool,
    /// All owners when the petition began.
    entitled: PeopleAndArea,
    threshold: PetitionThreshold,
    /// How many have signed. Without a roll it is as private as `signed`, because signing for a flat would show whether it had signed.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    signers: Option<u64>,
    /// Until the petition is handed in, only for the initiator and supervisors: a running total of area would show who signed.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    signed: Option<PeopleAndArea>,
    /// Whether the area in `signed` is rounded down to a whole per cent. Only the initiator and supervisors get it exact.
    area_is_rounded: bool,
    /// Whether enough have signed. Present with `signed`.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    reached: Option<bool>,
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false, format = DateTime))]
    handed_in_at: Option<String>,
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    due: Option<DueDay>,
    /// SHA-256 of the table that was handed in.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    digest: Option<String>,
    /// Whether an owner with a phone hears by SMS of a signature that the initiator enters.
    tells_owner: bool,
}

impl PetitionView {
    pub(super) fn new(ctx: &mut Context<'_>, petition: &Petition, reader: Reader) -> Result<Self> {
        let (Petition { row, list }, law, entitled) = (petition, petition.law()?, petition.entitled());
        let sum = signatures::count(ctx, petition)?;
        let signed = (reader != Reader::Anybody || row.handed_in_at.is_some()).then_some(sum);
        let area_is_rounded = reader == Reader::Anybody;
        let area = if area_is_rounded { round_area(sum.area, entitled.area) } else { sum.area };
        let due = petition.find_due_day(ctx)?.zip(law.duty(row.kind.duty()));
        Ok(Self {
            id: row.id.clone(),
            kind: row.kind,
            text: list.content.text.clone(),
            state: petition.state(ctx.now),
            opened_at: to_rfc3339(list.row.created_at),
            closes_at: to_rfc3339(list.row.closes_at.unwrap_or(list.row.created_at)),
            has_roll: petition.has_roll(),
            entitled: entitled.into(),
            threshold: PetitionThreshold::new(row.kind.threshold(law), Some(entitled)),
            signers: (petition.has_roll() || signed.is_some()).then_some(sum.people),
            signed: signed.map(|signed| Weight { area, ..signed }.into()),
            area_is_rounded,
            reached: signed.map(|signed| petition.is_reached(signed, entitled)).transpose()?,
            handed_in_at: row.handed_in_at.map(to_rfc3339),
            due: due.map(|(day, rule)| DueDay::new(day, rule)),
            digest: list.figures.digest.map(|digest| digest.to_string()),
            tells_owner: initiator::tells_owner(ctx, petition)?,
        })
    }

    pub(super) fn list(ctx: &mut Context<'_>, petitions: &[Petition], reader: Reader) -> Result<Vec<Self>> {
        petitions.iter().map(|petition| Self::new(ctx, petition, reader)).collect()
    }
}

/// A signature that counts.
#[derive(Serialize, ToSchema)]
struct PetitionSignature {
    id: String,
    units: Vec<Address>,
    /// The names of all right holders.
    name: String,
    /// In 0.01 m².
    area: u64,
    way: Way,
    #[schema(format = DateTime)]
    at: String,
    /// Whether the initiator may take it out.
    may_strike: bool,
    /// Whether the newest roll has this name in this flat. Only for supervisors, and only with `check`.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    on_roll: Option<bool>,
}

/// A petition that began without a roll, counted by the newest one.
#[derive(Serialize, ToSchema)]
struct PetitionCheck {
    signed: PeopleAndArea,
    entitled: PeopleAndArea,
    reached: bool,
}

/// A supervisor who has read the names.
#[derive(Serialize, ToSchema)]
struct PetitionReader {
    name: String,
    /// The last time.
    #[schema(format = DateTime)]
    at: String,
}

/// A petition with its names.
#[derive(Serialize, ToSchema)]
pub(super) struct PetitionDetails {
    petition: PetitionView,
    /// In the order of arrival.
    signatures: Vec<PetitionSignature>,
    /// The initiator gets it only after handing in: before, they could use it to find out who is on the roll.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    check: Option<PetitionCheck>,
    readers: Vec<PetitionReader>,
    /// Whether the estate has a supervisor, who would see the petition at the desk.
    has_supervisor: bool,
    /// The table that was handed in. Its SHA-256 in UTF-8 is the petition's `digest`.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    csv: Option<String>,
}

impl PetitionDetails {
    pub(super) fn new(ctx: &mut Context<'_>, petition: &Petition, reader: Reader) -> Result<Self> {
        let (lines, is_handed_in) = (signatures::list(ctx, petition)?, petition.row.handed_in_at.is_some());
        let is_supervisor = reader == Reader::Supervisor;
        let check = if is_supervisor || is_handed_in { supervision::check_against_roll(ctx, petition, &lines)? } else { None };
        let marks = check.as_ref().filter(|_| is_supervisor).map(|check| &check.is_on_roll);
        let signatures = lines.into_iter().enumerate().map(|(position, line)| PetitionSignature {
            may_strike: initiator::may_strike(petition, &line),
            id: line.row.id,
            units: convert_all(line.content.units),
            name: line.content.names.join("、"),
            area: line.content.area,
            way: line.content.way,
            at: to_rfc3339(line.row.signed_at),
            on_roll: marks.and_then(|marks| marks.get(position)).copied(),
        });
        let signatures = signatures.collect();
        let to_view = |check: supervision::RollCheck| {
            let reached = petition.is_reached(check.signed, check.entitled);
            reached.map(|reached| PetitionCheck { signed: check.signed.into(), entitled: check.entitled.into(), reached })
        };
        let readers = initiator::list_readers(ctx, petition)?.into_iter();
        Ok(Self {
            petition: PetitionView::new(ctx, petition, reader)?,
            signatures,
            check: check.map(to_view).transpose()?,
            readers: readers.map(|(name, at)| PetitionReader { name, at: to_rfc3339(at) }).collect(),
            has_supervisor: supervision::has_supervisor(ctx, petition)?,
            csv: if is_handed_in { Some(table::open(ctx, &petition.list)?.csv) } else { None },
        })
    }
}
