//! Lets an owner start a petition as its first signer.

use std::net::IpAddr;

use yepiao_assembly::convener::Convener;
use yepiao_assembly::list::{Content, Purpose, Way};
use yepiao_assembly::petition::{PetitionKind, PetitionRules};
use yepiao_store::governance::petition::{self, PetitionRow};

use crate::accounts::prelude::*;
use crate::base::law;
use crate::base::submission_limits::Submitter;
use crate::governance::lists;
use crate::governance::lists::lines::{Evidence, PetitionNote};
use crate::governance::lists::steps;
use crate::governance::lists::voters::Electorate;
use crate::governance::petitions::directory::PhoneDirectory;
use crate::governance::petitions::initiator::Initiator;
use crate::governance::petitions::proof::{self, Claimant};
use crate::governance::petitions::{Petition, RULES_COLUMN, erasure, signatures};
use crate::owners::claimed_identity::ClaimedIdentity;
use crate::owners::pass::Owner;
use crate::owners::rolls::lookup::VoterCriteria;
use crate::owners::{codes, rolls};

/// The number of days during which a petition can be signed and submitted. The law sets no limit,
/// but the petition's copy of the roll becomes outdated.
pub const OPEN_DAYS: u16 = 180;
const MAX_TEXT_LEN: usize = 1_000;
/// Maximum number of stored petitions for one phone number. Those that have expired, or were
/// submitted with support, do not count.
const MAX_PETITIONS_PER_INITIATOR: usize = 5;
/// Once a community without a roll has this many unsubmitted petitions, new ones are refused from
/// IP addresses that have already started many.
///
/// Communities with a roll have no such limit, because the committee could exhaust it or use it to
/// detect a petition.
const MAX_PENDING_PER_COMMUNITY: i64 = 20;
/// The allowed range for the declared number of owners in a community without a roll.
const DECLARED_OWNERS_RANGE: std::ops::RangeInclusive<u64> = 10..=100_000;
/// The allowed range for the declared area per owner, in 0.01 m².
const DECLARED_MEAN_AREA_RANGE: std::ops::RangeInclusive<u64> = 1_000..=100_000;

pub struct NewPetition {
    pub kind: PetitionKind,
    pub text: String,
    /// The declared number and area of all owners. Only for a community without a roll.
    pub entitled: Option<Weight>,
}

/// How the initiator proves who they are.
#[derive(Clone, Copy)]
pub enum OpeningProof<'p> {
    Code {
        challenge: &'p str,
        code: &'p str,
    },
    /// The pass from a fresh in-person check. It overrides the claimed identity.
    Check {
        pass: &'p str,
    },
}

/// A person who wants to open a petition, with their data from the newest roll if there is one.
struct Applicant {
    identity: ClaimedIdentity,
    roll_id: Option<RollId>,
    owner: Option<Owner>,
    phone: Option<Zeroizing<String>>,
}

impl Applicant {
    fn find(ctx: &mut Context<'_>, community: &CommunityId, claimant: &Claimant) -> Result<Self> {
        let identity = claimant.identity.validate()?;
        let Some(version) = rolls::latest_complete(ctx, community)? else {
            claimant.validate_declared_area(None)?;
            return Ok(Self {
                identity,
                roll_id: None,
                owner: None,
                phone: Some(claimant.parse_declared_phone()?),
            });
        };
        let (owner, phone) =
            identity.find_on_roll(ctx, community, codes::Purpose::Petition)?.unzip();
        Ok(Self { identity, roll_id: Some(version.id), owner, phone: phone.flatten() })
    }

    /// Checks the proof. A wrong code is refused inside `Ok`, so that the attempt is counted.
    fn prove(
        &mut self,
        ctx: &mut Context<'_>,
        community: &CommunityId,
        given: OpeningProof<'_>,
    ) -> Result<Result<Initiator, Refusal>> {
        match given {
            OpeningProof::Code { challenge, code } => {
                let verdict =
                    proof::check_code(ctx, community, &self.code_subject(), challenge, code)?;
                // No code is sent without a phone number, so a matching code must be a guess.
                let phone = verdict.and(self.phone().ok_or(Refusal::PetitionCodeWrong));
                Ok(phone.map(|phone| Initiator::from_phone(ctx, community, phone)))
            }
            OpeningProof::Check { pass } => {
                let (initiator, owner) = Initiator::from_check(ctx, community, pass)?;
                self.identity =
                    ClaimedIdentity { unit: owner.unit.clone(), name: owner.name.clone() };
                self.owner = Some(owner);
                Ok(Ok(initiator))
            }
        }
    }

    fn phone(&self) -> Option<&str> {
        self.phone.as_deref().map(String::as_str)
    }

    /// The subject of the SMS code. It includes the phone number, so that a number changed after
    /// the code was sent cannot become the initiator's.
    fn code_subject(&self) -> String {
        let person =
            self.owner.as_ref().map_or_else(|| self.identity.subject(""), Owner::code_subject);
        format!("opening|{person}|{}", self.phone().unwrap_or_default())
    }
}

/// Sends the SMS code for opening a petition, and returns its challenge.
pub fn send_code(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    claimant: &Claimant,
    address: Option<IpAddr>,
) -> Result<Zeroizing<String>> {
    communities::load_public(ctx, community)?;
    let applicant = Applicant::find(ctx, community, claimant)?;
    let subject = applicant.code_subject();
    match applicant.phone().filter(|_| applicant.roll_id.is_none()) {
        Some(phone) => proof::send_code_to_typed_number(ctx, community, &subject, phone, address),
        None => proof::send_code(ctx, community, &subject, applicant.phone()),
    }
}

/// Opens a petition. The refusal of a wrong code is returned inside `Ok`, so that the transaction
/// commits and the attempt is counted.
pub fn open_petition(
    ctx: &mut Context<'_>,
    community_id: &CommunityId,
    claimant: &Claimant,
    submitter: Submitter,
    given: OpeningProof<'_>,
    new_petition: &NewPetition,
) -> Result<Result<(Petition, Initiator), Refusal>> {
    let community = communities::load_public(ctx, community_id)?;
    let rules = PetitionRules::new(new_petition.kind, law::of_community(&community)?);
    let mut applicant = Applicant::find(ctx, community_id, claimant)?;
    let content = build_content(new_petition, applicant.roll_id.is_some())?;
    let declared_totals = if applicant.roll_id.is_some() {
        Weight::ZERO
    } else {
        validate_declared_totals(new_petition.entitled)?
    };
    let declared_area = if applicant.roll_id.is_some() {
        0
    } else {
        claimant.validate_declared_area(Some(declared_totals.area))?
    };

    let initiator = match applicant.prove(ctx, community_id, given)? {
        Ok(initiator) => initiator,
        Err(refusal) => return Ok(Err(refusal)),
    };
    check_initiator_limit(ctx, community_id, &initiator)?;
    if applicant.roll_id.is_none() {
        check_community_limit(ctx, community_id, submitter)?;
    }

    let mut list = lists::insert_draft(ctx, community_id, Purpose::Petition, content, None)?;
    // This refusal leaves the code valid, so it must come before the whole roll is read.
    if let Some((version, owner)) = applicant.roll_id.as_ref().zip(applicant.owner.as_ref()) {
        let own =
            Electorate::look_up_in(ctx, &list, version, VoterCriteria::Holder(&owner.holder))?;
        own.find_owner(owner).ok_or(Refusal::NotOnList)?;
    }

    let electorate = match &applicant.roll_id {
        Some(version) => Electorate::load(ctx, community_id, version, &[])?,
        None => Electorate::new(None, Vec::new(), declared_totals),
    };
    // Backdate the opening to tolerate clock skew between instances.
    let opens_at = ctx.now - TimeDelta::hours(1);
    let closes_at = ctx.now + TimeDelta::days(OPEN_DAYS.into());
    steps::mark_published(ctx, &mut list, opens_at, closes_at, Some(&electorate))?;

    let id = list.row.id.clone();
    let (directory, parts) = PhoneDirectory::copy(ctx, community_id, &id, &electorate)?.unzip();
    let sealed_directory = directory.as_ref().map(|directory| directory.seal(ctx)).transpose()?;

    // Erasure also removes the record of a sign-out, so a first petition rejects all older tokens.
    let passes_from = initiator.find_token_cutoff(ctx, community_id)?.unwrap_or(ctx.now);
    let row = PetitionRow {
        id,
        community_id: community_id.to_owned(),
        kind: new_petition.kind,
        place: community.rules,
        rules: column::to_json(RULES_COLUMN, &rules)?,
        initiator: Some(initiator.digest().to_owned()),
        handed_in_at: None,
        passes_from,
        cookie_revoked: false,
    };
    petition::add(ctx.conn, &row, sealed_directory.as_deref())?;
    if let Some((directory, parts)) = directory.as_ref().zip(parts) {
        directory.save_parts(ctx, &parts)?;
    }
    let petition = Petition { row, list, rules };

    let declared_voter;
    let voter = if let Some(owner) = &applicant.owner {
        electorate.find_owner(owner).ok_or(Refusal::NotOnList)?.1
    } else {
        declared_voter = proof::build_declared_voter(
            ctx,
            &petition.row.id,
            applicant.phone().ok_or(Refusal::PetitionCodeWrong)?,
            &applicant.identity,
            declared_area,
        );
        &declared_voter
    };

    let note = match directory.zip(applicant.owner.as_ref()) {
        Some((_, owner)) if owner.check.is_some() => Some(PetitionNote {
            is_checked: true,
            ..signatures::build_note(&applicant.identity, false)
        }),
        Some((directory, owner)) => Some(signatures::build_note(
            &applicant.identity,
            directory.has_changed_phone_number(ctx, owner)?,
        )),
        None => None,
    };
    signatures::add_signature(ctx, &petition, voter, Way::Phone, Evidence::default(), note)?;
    Ok(Ok((petition, initiator)))
}

fn build_content(new_petition: &NewPetition, has_roll: bool) -> Result<Content> {
    // A petition for a first assembly needs only its title. The other kinds must state a purpose,
    // or whom to recall.
    let text = if new_petition.kind == PetitionKind::FirstMeeting
        && fields::is_blank(&new_petition.text)
    {
        String::new()
    } else {
        fields::text("text", &new_petition.text, MAX_TEXT_LEN)?
    };
    Ok(Content {
        title: format!("{}{}", new_petition.kind.title(), if has_roll { "" } else { "（未核对）" }),
        text,
        scope: Vec::new(),
        annexes: Vec::new(),
        questions: Vec::new(),
        subject: None,
        company_decision: None,
        // Every list needs a convener, but a petition's convener is never shown.
        convener: Convener::StreetOffice,
        days: OPEN_DAYS,
    })
}

fn validate_declared_totals(declared_totals: Option<Weight>) -> Result<Weight> {
    let Weight { people, area } = declared_totals.unwrap_or_default();
    if !DECLARED_OWNERS_RANGE.contains(&people) {
        let messages = [
            "请填全小区的业主人数，10 到 100000 之间",
            "Enter the total number of owners, from 10 to 100,000",
        ];
        return Err(fields::invalid_field("entitled/people", "unknown", messages));
    }

    if area.checked_div(people).is_none_or(|mean| !DECLARED_MEAN_AREA_RANGE.contains(&mean)) {
        let messages = [
            "总面积和业主人数对不上；请填全小区各户面积的总和，单位是平方米",
            "This area looks wrong for the number of owners. Enter the total area of all flats in m²",
        ];
        return Err(fields::invalid_field("entitled/area", "unknown", messages));
    }

    Ok(Weight { people, area })
}

fn check_initiator_limit(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    initiator: &Initiator,
) -> Result<()> {
    let mut own_count = 0_usize;
    for row in petition::list_by_community(ctx.conn, community)?
        .into_iter()
        .filter(|row| initiator.has_opened(row))
    {
        let petition = Petition::from_row(ctx, row)?;
        // Expired petitions do not count. They remain stored during a hold, which the chair could
        // otherwise use to keep an owner at the limit.
        let counts = !petition.is_handed_in_with_support()
            && ctx.now < erasure::find_expiry(&petition.list.row);
        own_count = own_count.saturating_add(usize::from(counts));
    }

    if own_count < MAX_PETITIONS_PER_INITIATOR {
        Ok(())
    } else {
        Err(Refusal::TooManyPetitions.into())
    }
}

fn check_community_limit(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    submitter: Submitter,
) -> Result<()> {
    let rows = petition::list_by_community(ctx.conn, community)?;
    let unsubmitted_count =
        i64::try_from(rows.iter().filter(|row| row.handed_in_at.is_none()).count())?;
    if submitter.may_submit(unsubmitted_count, MAX_PENDING_PER_COMMUNITY) {
        Ok(())
    } else {
        Err(Refusal::TooManyPetitions.into())
    }
}
