//! An owner opens a petition, and is its first signer.

use zeroize::Zeroizing;

use crate::assembly::convener::Convener;
use crate::assembly::list::{Content, Purpose, Way};
use crate::assembly::petition::PetitionKind;
use crate::election::time::DAY_MS;
use crate::election::weight::Weight;
use crate::flows::claimed_identity::ClaimedIdentity;
use crate::flows::lists::lines::Evidence;
use crate::flows::lists::steps;
use crate::flows::lists::voters::Electorate;
use crate::flows::owners::Owner;
use crate::flows::petitions::directory::Directory;
use crate::flows::petitions::initiator::Initiator;
use crate::flows::petitions::proof::{self, Claimant};
use crate::flows::petitions::{Petition, signatures};
use crate::flows::submission_limits::Submitter;
use crate::flows::{Context, Refusal, Result, communities, fields, lists, rolls};
use crate::store::petition::{self, PetitionRow};

/// For how many days a petition can be signed and handed in. The law sets no limit, but its copy of the roll grows stale.
pub(crate) const OPEN_DAYS: u16 = 180;
const MAX_TEXT_LEN: usize = 1_000;
/// How many petitions of one phone are kept at a time, without those that were handed in on a roll.
const MAX_PER_INITIATOR: usize = 5;
/// With so many petitions that are not handed in, an estate takes no more from a network address that has opened many.
const MAX_PER_ESTATE: i64 = 20;
/// The number of owners that can be stated for an estate without a roll.
const STATED_PEOPLE: std::ops::RangeInclusive<u64> = 10..=100_000;
/// The area that can be stated for each of them on average, in 0.01 m².
const STATED_MEAN_AREA: std::ops::RangeInclusive<u64> = 1_000..=100_000;

pub(crate) struct NewPetition {
    pub(crate) kind: PetitionKind,
    pub(crate) text: String,
    /// All owners of an estate without a roll.
    pub(crate) entitled: Option<Weight>,
}

/// Somebody who wants to open a petition, as the newest roll has them.
struct Opener {
    identity: ClaimedIdentity,
    roll_id: Option<String>,
    holder: Option<String>,
    phone: Option<Zeroizing<String>>,
}

impl Opener {
    fn find(ctx: &mut Context<'_>, community: &str, claimant: &Claimant) -> Result<Self> {
        let identity = claimant.identity.validate()?;
        let Some(version) = rolls::latest(ctx, community)? else {
            claimant.stated_area()?;
            return Ok(Self { identity, roll_id: None, holder: None, phone: Some(claimant.stated_phone()?) });
        };
        let (holder, phone) = identity.find_holder(ctx, community)?.unzip();
        Ok(Self { identity, roll_id: Some(version.id), holder, phone: phone.flatten() })
    }

    fn phone(&self) -> Option<&str> {
        self.phone.as_deref().map(String::as_str)
    }

    /// It names the phone, so that a number which is changed while the code is on its way does not become the initiator's.
    fn code_subject(&self) -> String {
        format!("{}|{}", self.identity.subject("opening"), self.phone().unwrap_or_default())
    }
}

/// Sends the code with which a petition is opened, and returns its challenge.
pub(crate) fn send_code(ctx: &mut Context<'_>, community: &str, claimant: &Claimant) -> Result<Zeroizing<String>> {
    communities::load_public(ctx, community)?;
    let opener = Opener::find(ctx, community, claimant)?;
    if opener.roll_id.is_none() {
        proof::count_typed_phone(ctx, community)?;
    }
    proof::send_code(ctx, community, &opener.code_subject(), opener.phone())
}

/// Opens a petition. A wrong code is returned inside `Ok`, so that the transaction commits and the attempt is counted.
pub(crate) fn open(
    ctx: &mut Context<'_>,
    community: &str,
    (claimant, submitter): (&Claimant, Submitter),
    code: (&str, &str),
    new: &NewPetition,
) -> Result<Result<(Petition, Initiator), Refusal>> {
    let place = communities::load_public(ctx, community)?.rules;
    let opener = Opener::find(ctx, community, claimant)?;
    let content = build_content(new, opener.roll_id.is_some())?;
    let stated = if opener.roll_id.is_some() { Weight::ZERO } else { validate_entitled(new.entitled)? };
    if let Err(refusal) = proof::check_code(ctx, community, &opener.code_subject(), code)? {
        return Ok(Err(refusal));
    }
    // Without a phone no code was sent, so this one was guessed.
    let Some(phone) = opener.phone() else { return Ok(Err(Refusal::PetitionCodeWrong)) };
    let initiator = Initiator::from_phone(ctx, community, phone);
    check_limits(ctx, community, &initiator, submitter)?;

    let electorate = match &opener.roll_id {
        Some(version) => Electorate::load(ctx, community, version, &[])?,
        None => Electorate::new(None, Vec::new(), stated),
    };
    let mut list = lists::insert(ctx, community, Purpose::Petition, content, None)?;
    let (opens_at, closes_at) = (ctx.now, ctx.now.saturating_add(DAY_MS.saturating_mul(OPEN_DAYS.into())));
    steps::start(ctx, &mut list, opens_at, closes_at, Some(&electorate))?;
    let (id, community_id) = (list.row.id.clone(), community.to_owned());
    let directory = Directory::copy(ctx, community, &electorate)?.map(|directory| directory.seal(ctx, &id)).transpose()?;
    let row = PetitionRow {
        id,
        community_id,
        kind: new.kind,
        place,
        initiator: Some(initiator.digest().to_owned()),
        handed_in_at: None,
    };
    petition::add(ctx.conn, &row, directory.as_deref())?;
    let petition = Petition { row, list };

    let stated_voter;
    let voter = if let Some(holder) = opener.holder.clone() {
        let unit = rolls::normalize_address(ctx, community, &opener.identity.unit)?;
        electorate.find_owner(&Owner { holder, unit, name: opener.identity.name.clone() }).ok_or(Refusal::NotOnList)?.1
    } else {
        stated_voter = proof::to_stated_voter(ctx, &petition.row.id, phone, &opener.identity, claimant.stated_area()?);
        &stated_voter
    };
    signatures::sign(ctx, &petition, voter, Way::Phone, Evidence::default())?;
    Ok(Ok((petition, initiator)))
}

fn build_content(new: &NewPetition, has_roll: bool) -> Result<Content> {
    // The title of a first assembly says it all; the other kinds have to say what for, or whom.
    let text = if new.kind == PetitionKind::FirstMeeting && fields::is_blank(&new.text) {
        String::new()
    } else {
        fields::text("text", &new.text, MAX_TEXT_LEN)?
    };
    Ok(Content {
        title: format!("{}{}", new.kind.title(), if has_roll { "" } else { "（未核对）" }),
        text,
        extent: Vec::new(),
        annexes: Vec::new(),
        questions: Vec::new(),
        subject: None,
        // Every list has a convener. Nothing shows that of a petition.
        convener: Convener::StreetOffice,
        days: OPEN_DAYS,
    })
}

fn validate_entitled(entitled: Option<Weight>) -> Result<Weight> {
    let Weight { people, area } = entitled.unwrap_or_default();
    if !STATED_PEOPLE.contains(&people) {
        let messages = ["请填全小区的业主人数，10 到 100000 之间", "Enter the number of all owners, from 10 to 100,000"];
        return Err(fields::invalid_field("entitled/people", "unknown", messages));
    }
    if area.checked_div(people).is_none_or(|mean| !STATED_MEAN_AREA.contains(&mean)) {
        let messages = [
            "总面积和业主人数对不上；请填全小区各户面积的总和，单位是平方米",
            "This area does not fit the number of owners; enter the sum of all flats in m²",
        ];
        return Err(fields::invalid_field("entitled/area", "unknown", messages));
    }
    Ok(Weight { people, area })
}

fn check_limits(ctx: &mut Context<'_>, community: &str, initiator: &Initiator, submitter: Submitter) -> Result<()> {
    let rows = petition::list_by_community(ctx.conn, community)?;
    let mut own = 0_usize;
    for row in rows.iter().filter(|row| initiator.has_opened(row)) {
        // Anybody can reach a threshold whose totals they have stated themselves.
        let counts = row.handed_in_at.is_none() || lists::load_any(ctx, community, &row.id)?.row.roll_id.is_none();
        own = own.saturating_add(usize::from(counts));
    }
    let pending = i64::try_from(rows.iter().filter(|row| row.handed_in_at.is_none()).count())?;
    if own < MAX_PER_INITIATOR && submitter.may_submit(pending, MAX_PER_ESTATE) {
        Ok(())
    } else {
        Err(Refusal::TooManyPetitions.into())
    }
}
