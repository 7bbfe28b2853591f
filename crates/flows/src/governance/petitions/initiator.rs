//! Lets a petition's initiator sign in again, enter signatures collected on paper or at the door,
//! and hand the petition in.
//!
//! The initiator is identified by the phone number or the checked browser that opened the petition.
//! So there is no secret link to lose or to forward by mistake, and staff cannot make somebody else
//! the initiator.

use yepiao_assembly::list::Way;
use yepiao_assembly::message::set::Decision;
use yepiao_assembly::spelling::flat;
use yepiao_store::accounts::account;
use yepiao_store::accounts::office::{self, Office};
use yepiao_store::governance::named_list::StoredListState;
use yepiao_store::governance::petition::{self, PetitionRow};

use crate::accounts::prelude::*;
use crate::governance::lists::lines::{Evidence, RankedLine, load_ranked_responses};
use crate::governance::lists::voters::{Electorate, ListVoter};
use crate::governance::lists::{steps, trace};
use crate::governance::petitions::directory::PhoneDirectory;
use crate::governance::petitions::opening::OPEN_DAYS;
use crate::governance::petitions::proof::{self, Claimant};
use crate::governance::petitions::{self, Petition, disclosure, remembered, signatures};
use crate::owners::messages::{self, NewMessage, Topic};
use crate::owners::pass;
use crate::owners::rolls::lookup::VoterCriteria;
use crate::voting::balloting::doors::visits::check_signature;

/// The lifetime of a returning initiator's pass: enough for a day of collecting signatures, but
/// short because the computer may be borrowed.
pub(super) const PASS_TTL: TimeDelta = TimeDelta::hours(12);
/// The lifetime in days of the pass issued when a petition is opened: the petition's whole period,
/// plus a month to print its table.
pub(super) const OPENING_PASS_DAYS: u16 = OPEN_DAYS + 30;

/// An initiator's identity: the keyed digest of their phone number or checked browser.
pub struct Initiator(String);

impl Initiator {
    pub(crate) fn from_phone(ctx: &Context<'_>, community: &CommunityId, phone: &str) -> Self {
        Self(ctx.vault.keyed_digest("petition_initiator", &[community, phone]))
    }

    /// Identifies the holder of a pass from a fresh in-person check.
    pub fn from_check(
        ctx: &mut Context<'_>,
        community: &CommunityId,
        secret: &str,
    ) -> Result<(Self, pass::Owner)> {
        let owner = pass::authenticate(ctx, community, secret)?;
        let device = owner.checked_device().ok_or(Refusal::OwnerCodeNeeded)?;
        let digest = ctx.vault.keyed_digest("checked_initiator", &[community, device]);

        Ok((Self(digest), owner))
    }

    pub(super) fn digest(&self) -> &str {
        &self.0
    }

    pub(super) fn has_opened(&self, row: &PetitionRow) -> bool {
        row.initiator.as_deref() == Some(self.digest())
    }

    /// Returns the earliest issue time of tokens that are still valid, or `None` if there is no
    /// petition.
    pub(super) fn find_token_cutoff(
        &self,
        ctx: &mut Context<'_>,
        community: &CommunityId,
    ) -> Result<Option<Timestamp>> {
        let rows = petition::list_by_community(ctx.conn, community)?;

        Ok(rows.iter().filter(|row| self.has_opened(row)).map(|row| row.passes_from).max())
    }

    /// Revokes all cookies and earlier passes. Nothing is logged, because staff must not learn of
    /// a petition.
    pub fn sign_out_everywhere(
        &self,
        ctx: &mut Context<'_>,
        community: &CommunityId,
    ) -> Result<()> {
        Ok(petition::revoke_access(ctx.conn, community, self.digest(), ctx.now)?)
    }

    fn to_claims(&self, issued_at: Timestamp) -> Claims {
        Claims::Dated { phone_digest: self.0.clone(), issued_at }
    }

    /// Returns a new pass and its expiry time.
    pub fn write_pass(
        &self,
        ctx: &Context<'_>,
        community: &CommunityId,
    ) -> Result<(Zeroizing<String>, Timestamp)> {
        let until = ctx.now + PASS_TTL;
        Ok((pass::write_pass(ctx, &pass_scope(community), &self.to_claims(ctx.now), until)?, until))
    }

    /// Like [`Self::write_pass`], but long-lived, for the browser in which the petition was
    /// created. Anybody can exhaust a phone's quota of SMS codes, so the initiator must be able to
    /// submit the petition without a new code.
    pub fn write_long_lived_pass(
        &self,
        ctx: &Context<'_>,
        community: &CommunityId,
    ) -> Result<(Zeroizing<String>, Timestamp)> {
        let until = ctx.now + TimeDelta::days(OPENING_PASS_DAYS.into());
        Ok((pass::write_pass(ctx, &pass_scope(community), &self.to_claims(ctx.now), until)?, until))
    }
}

/// The contents of an initiator's pass.
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum Claims {
    Dated {
        phone_digest: String,
        issued_at: Timestamp,
    },
    /// Passes from version 0.4.0 or earlier have only the digest.
    Undated(String),
}

fn pass_scope(community: &CommunityId) -> String {
    format!("initiator|{community}")
}

/// The petitions that a token grants access to.
enum PetitionAccess {
    /// All petitions started with this phone number.
    Phone(Initiator),
    /// The petitions started in one browser.
    Browser(Vec<NamedListId>),
}

impl PetitionAccess {
    fn read(ctx: &mut Context<'_>, community: &CommunityId, pass: &str) -> Result<Self> {
        let Ok(claims) = pass::read_pass::<Claims>(ctx, &pass_scope(community), pass) else {
            return remembered::read_pass(ctx, community, pass).map(Self::Browser);
        };
        let (initiator, issued_at) = match claims {
            Claims::Dated { phone_digest, issued_at } => (Initiator(phone_digest), issued_at),
            Claims::Undated(phone_digest) => (Initiator(phone_digest), Timestamp::EPOCH),
        };

        if initiator.find_token_cutoff(ctx, community)?.is_some_and(|from| issued_at < from) {
            return Err(Refusal::OwnerPassEnded.into());
        }

        Ok(Self::Phone(initiator))
    }

    fn covers(&self, row: &PetitionRow) -> bool {
        match self {
            Self::Phone(initiator) => initiator.has_opened(row),
            // An erased petition has no initiator.
            Self::Browser(ids) => row.initiator.is_some() && ids.contains(&row.id),
        }
    }
}

/// Sends an SMS code if this phone has opened a petition, and returns the challenge. The result
/// looks the same if it has not.
pub fn send_code(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    phone: &str,
) -> Result<Zeroizing<String>> {
    communities::load_public(ctx, community)?;
    let phone = proof::parse_phone(phone)?;
    let initiator = Initiator::from_phone(ctx, community, &phone);
    let is_known = petition::list_by_community(ctx.conn, community)?
        .iter()
        .any(|row| initiator.has_opened(row));
    proof::send_code(ctx, community, initiator.digest(), is_known.then_some(phone.as_str()))
}

/// Checks the SMS code for a phone. A refusal is returned inside `Ok`, so that the transaction
/// commits and the attempt is counted.
pub fn verify_phone(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    phone: &str,
    challenge: &str,
    code: &str,
) -> Result<Result<Initiator, Refusal>> {
    let initiator = Initiator::from_phone(ctx, community, &proof::parse_phone(phone)?);
    let code_check = proof::check_code(ctx, community, initiator.digest(), challenge, code)?;
    Ok(code_check.map(|()| initiator))
}

/// The petitions opened by the holder of this pass, newest first.
pub fn list_own_petitions(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    pass: &str,
) -> Result<Vec<Petition>> {
    let access = PetitionAccess::read(ctx, community, pass)?;
    let rows = petition::list_by_community(ctx.conn, community)?
        .into_iter()
        .filter(|row| access.covers(row))
        .collect();
    petitions::load_newest(ctx, rows)
}

/// Loads a petition if the pass belongs to its initiator. The functions below rely on this check.
pub fn load_own_petition(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &NamedListId,
    pass: &str,
) -> Result<Petition> {
    let access = PetitionAccess::read(ctx, community, pass)?;
    Some(petitions::load_petition(ctx, community, id)?)
        .filter(|petition| access.covers(&petition.row))
        .ok_or(Error::NotFound)
}

/// Returns the subdistrict office that receives the petition, if the community belongs to one.
pub fn find_street_office(ctx: &mut Context<'_>, petition: &Petition) -> Result<Option<Office>> {
    let Some(id) = communities::load_public(ctx, &petition.row.community_id)?.office_id else {
        return Ok(None);
    };
    Ok(office::by_id(ctx.conn, &id)?)
}

/// The name of each supervisor who has read the signers' names, with the time of their latest
/// access.
pub fn list_readers(
    ctx: &mut Context<'_>,
    petition: &Petition,
) -> Result<Vec<(String, Timestamp)>> {
    let accesses = petition::list_name_accesses(ctx.conn, &petition.row.id)?;
    let accounts: Vec<&AccountId> = accesses.iter().map(|(account, _)| account).collect();
    let names: HashMap<AccountId, String> =
        account::names(ctx.conn, &accounts)?.into_iter().collect();
    Ok(accesses
        .iter()
        .map(|(account, at)| (names.get(account).cloned().unwrap_or_default(), *at))
        .collect())
}

/// Whether owners get an SMS when the initiator enters a signature for them.
pub fn can_notify_owners(ctx: &mut Context<'_>, petition: &Petition) -> Result<bool> {
    Ok(petition.has_roll() && trace::can_notify_owners(ctx)?)
}

/// Enters a signature that the initiator collected. `drawn_signature` is the signature from the
/// touch screen, or `None` for a paper sheet that the initiator keeps. Returns false if the owner
/// has already signed. The refusal of an unknown name is returned inside `Ok`, so that the
/// transaction commits and the attempt is counted.
pub fn enter_signature(
    ctx: &mut Context<'_>,
    petition: &mut Petition,
    claimant: &Claimant,
    drawn_signature: Option<String>,
) -> Result<Result<bool, Refusal>> {
    petition.check_is_open(ctx.now)?;
    let identity = claimant.identity.validate()?;
    if let Some(path) = &drawn_signature {
        check_signature("signature", path)?;
    }

    let way = if drawn_signature.is_some() { Way::Door } else { Way::Paper };
    let evidence = Evidence { signature: drawn_signature, ..Evidence::default() };

    if !petition.has_roll() {
        let place = flat::read_declared(&identity.unit).sort_key();
        let area = claimant.validate_declared_area(Some(petition.entitled().area))?;
        let voter = proof::build_declared_voter(ctx, &petition.row.id, &place, &identity, area);

        petition.lock_if_open(ctx)?;
        let is_new = signatures::is_new_flat(ctx, petition, &voter)?;
        return Ok(Ok(
            is_new && signatures::add_signature(ctx, petition, &voter, way, evidence, None)?
        ));
    }

    let directory = PhoneDirectory::open(ctx, petition)?;
    petition.lock_if_open(ctx)?;
    disclosure::check_may_look_up(ctx, petition)?;

    let owner =
        directory.find_owner(ctx, &petition.row.community_id, &identity)?.map(|(owner, _)| owner);
    let look_up = |owner: &pass::Owner| {
        Electorate::look_up(ctx, &petition.list, VoterCriteria::Holder(&owner.holder))
    };
    let electorate = owner.as_ref().map(look_up).transpose()?;
    let Some((_, voter)) = electorate
        .as_ref()
        .zip(owner)
        .and_then(|(electorate, owner)| electorate.find_owner(&owner))
    else {
        disclosure::count_unknown_name(ctx, petition)?;
        return Ok(Err(Refusal::PetitionerUnknown));
    };

    let note = signatures::build_note(&identity, false);
    let is_new = signatures::add_signature(ctx, petition, voter, way, evidence, Some(note))?;
    if is_new {
        notify_owner(ctx, petition, &directory, voter)?;
    }
    Ok(Ok(is_new))
}

/// Sends an SMS to each right holder, saying that somebody entered their signature, so that they
/// can notice a forgery.
fn notify_owner(
    ctx: &mut Context<'_>,
    petition: &Petition,
    directory: &PhoneDirectory,
    voter: &ListVoter,
) -> Result<()> {
    let mut numbers = Vec::new();
    for holder in &voter.holders {
        numbers.extend(directory.find_phone(ctx, holder)?);
    }
    let mut phones: Vec<&str> = numbers.iter().map(|number| number.as_str()).collect();
    phones.sort_unstable();
    phones.dedup();

    let kind = Topic::Decision(Decision::LineEntered);
    for phone in phones {
        let new_message = NewMessage::about(kind, Some(phone));
        messages::queue_unlisted(ctx, &petition.row.community_id, &new_message)?;
    }
    Ok(())
}

/// Whether the initiator may remove a signature: either the initiator entered it, or the petition
/// has no roll to verify it.
pub fn may_remove_signature(petition: &Petition, signature: &RankedLine) -> bool {
    signature.content.way != Way::Phone || !petition.has_roll()
}

pub fn remove_signature(
    ctx: &mut Context<'_>,
    petition: &mut Petition,
    id: &ListLineId,
) -> Result<()> {
    petition.lock_if_open(ctx)?;
    let signature = signatures::find_valid_signature(ctx, petition, id)?.ok_or(Error::NotFound)?;
    if !may_remove_signature(petition, &signature) {
        return Err(Refusal::Forbidden.into());
    }
    signatures::withdraw_signature(ctx, petition, &signature, Way::Paper, None)
}

/// Submits a petition, unless it is below a statutory threshold. This freezes the petition, shows
/// its totals to the committee and starts the response period.
pub fn hand_in_petition(ctx: &mut Context<'_>, petition: &mut Petition) -> Result<()> {
    petition.lock_if_open(ctx)?;
    let entitled_weight = petition.entitled();
    let signed_weight = signatures::count_signers(ctx, petition)?;
    if petition.rules.is_threshold_binding()
        && !petition.reaches_threshold(signed_weight, entitled_weight)
    {
        return Err(Refusal::PetitionShort.into());
    }

    let electorate = if petition.has_roll() {
        Electorate::for_list(ctx, &petition.list)?
    } else {
        build_declared_electorate(ctx, petition)?
    };
    let ranked_lines = load_ranked_responses(ctx, &petition.list, &electorate)?;
    steps::store_counted_result(ctx, &mut petition.list, &electorate, &ranked_lines)?;

    // Restore the total of all owners. Closing the list replaced it with the sum of its voters,
    // which without a roll are only the signers.
    petition.list.figures.entitled = Some(entitled_weight);
    petition.list.save(ctx)?;

    petition.row.handed_in_at = Some(ctx.now);
    Ok(petition::mark_handed_in(ctx.conn, &petition.row.id, ctx.now)?)
}

/// Builds the electorate of a petition without a roll from its valid signers and those who
/// withdrew. People who withdrew get no flat, because a valid signer may have the same flat.
fn build_declared_electorate(ctx: &mut Context<'_>, petition: &Petition) -> Result<Electorate> {
    let mut voters: Vec<ListVoter> = signatures::list_valid_signatures(ctx, petition)?
        .iter()
        .map(signatures::to_voter)
        .collect();
    let lines = signatures::list_latest_responses(ctx, petition)?;
    let withdrawals = lines.iter().filter(|line| !signatures::is_signature(line));
    voters.extend(
        withdrawals.map(|line| ListVoter { units: Vec::new(), ..signatures::to_voter(line) }),
    );
    Ok(Electorate::new(None, voters, petition.entitled()))
}

/// Abandons a petition. The committee never sees it.
pub fn abandon_petition(ctx: &mut Context<'_>, petition: &mut Petition) -> Result<()> {
    petition.lock_if_open(ctx)?;
    petition.list.row.state = StoredListState::Cancelled;
    petition.list.row.ended_at = Some(ctx.now);
    petition.list.save(ctx)
}
