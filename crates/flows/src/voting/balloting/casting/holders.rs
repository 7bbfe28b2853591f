//! Decides who may vote for a flat now. Identity checks, ballots and envelopes all get their answer
//! from [`Household::load_expected_owners`].
//!
//! The answer is the living owners on the frozen roll, with the changes that two people have
//! [approved](late_owners) since. A change that is still waiting neither gives nor takes a vote.

use yepiao_assembly::roll_import::typed;
use yepiao_election::roll::{self, Counting, IdentityKind, Roll, UnitUse, masked_name};
use yepiao_election::rules::Identification;
use yepiao_store::voting::log as log_rows;
use yepiao_store::voting::voter::{self, Voter};

use crate::owners::rolls::lookup::{self, VoterCriteria};
use crate::owners::rolls::{Owner, Unit, UnitContent, unknown, voting_names};
use crate::voting::balloting::late_owners::{self, OwnerChange, has_name};
use crate::voting::balloting::opening;
use crate::voting::convening::log;
use crate::voting::convening::prelude::*;

pub(crate) fn parse_holder_keys(voter: &Voter) -> Result<Vec<OwnerId>> {
    Ok(column::from_json("poll_voters.holders", &voter.holders)?)
}

/// The units that share one vote in a poll.
pub(crate) struct Household {
    community: CommunityId,
    poll_id: PollId,
    version: RollId,
    /// The unit that receives the slip comes first.
    units: Vec<UnitAddress>,
    /// The number on the voter list, once that has been made.
    number: Option<i64>,
}

impl Household {
    pub(crate) fn of_voter(
        ctx: &mut Context<'_>,
        community: &CommunityId,
        voter: &Voter,
    ) -> Result<Self> {
        let list = voter::get_voter_list(ctx.conn, &voter.poll_id)?;
        let mut units: Vec<UnitAddress> =
            column::from_json("poll_voters.other_units", &voter.other_units)?;
        units.insert(0, opening::to_address(voter));

        Ok(Self {
            community: community.to_owned(),
            poll_id: voter.poll_id.clone(),
            version: list.roll_version_id,
            units,
            number: Some(voter.number),
        })
    }

    pub(crate) fn on_roll(poll: &Poll, version: &RollId, roll: &Roll, voter: &roll::Voter) -> Self {
        let counting = Counting { parking_as_area: poll.rules.rules().parking_as_area.value };
        let mut units: Vec<&roll::Unit> =
            voter.units.iter().filter_map(|index| roll.units().get(*index)).collect();
        if units.iter().any(|unit| counting.counts(unit.purpose)) {
            units.retain(|unit| counting.counts(unit.purpose));
        }

        Self {
            community: poll.row.community_id.clone(),
            poll_id: poll.row.id.clone(),
            version: version.to_owned(),
            units: units.into_iter().map(|unit| unit.address.clone()).collect(),
            number: None,
        }
    }

    /// Finds the household whose vote includes a unit.
    pub(crate) fn find(
        ctx: &mut Context<'_>,
        poll: &Poll,
        address: &UnitAddress,
    ) -> Result<Option<Self>> {
        if let Some(household) = Self::find_by_home(ctx, poll, address)? {
            return Ok(Some(household));
        }

        let found = Self::list(ctx, poll, VoterCriteria::Units(std::slice::from_ref(address)))?;
        Ok(found.into_iter().map(|(household, _)| household).find(|one| one.has_unit(address)))
    }

    /// Lists the wanted households, and possibly others, with their right holders' keys. Until the
    /// announcement, the newest roll applies.
    pub(super) fn list(
        ctx: &mut Context<'_>,
        poll: &Poll,
        wanted: VoterCriteria<'_>,
    ) -> Result<Vec<(Self, Vec<OwnerId>)>> {
        let community = &poll.row.community_id;
        let version = if poll.phase() < Phase::Announced {
            rolls::latest(ctx, community)?.map(|version| version.id)
        } else {
            poll.row.roll_version_id.clone()
        };
        let Some(version) = version else { return Ok(Vec::new()) };

        let (roll, keys) = lookup::load_voters(ctx, community, &version, &poll.scope, wanted)?;
        let mut found: Vec<(Self, Vec<OwnerId>)> = Vec::new();
        let mut homes = Vec::new();
        for voter in roll.voters() {
            let household = Self::on_roll(poll, &version, &roll, voter);
            let holders = voter.holders.iter().filter_map(|index| keys.get(*index));
            homes.push(household.home()?.clone());
            found.push((household, holders.cloned().collect()));
        }

        let numbers = voter::find_numbers(ctx.conn, &poll.row.id, &homes)?;
        for (household, _) in &mut found {
            household.number = numbers.get(household.home()?).copied();
        }
        Ok(found)
    }

    fn find_by_home(
        ctx: &mut Context<'_>,
        poll: &Poll,
        home: &UnitAddress,
    ) -> Result<Option<Self>> {
        let poll_id = &poll.row.id;
        if voter::find_voter_list(ctx.conn, poll_id)?.is_none() {
            return Ok(None);
        }

        let Some(number) = voter::find_number(ctx.conn, poll_id, home)? else { return Ok(None) };
        let row = voter::by_number(ctx.conn, poll_id, number)?;
        row.map(|row| Self::of_voter(ctx, &poll.row.community_id, &row)).transpose()
    }

    fn home(&self) -> Result<&UnitAddress> {
        self.units.first().or_inconsistent(&self.poll_id, "has a voter without a unit")
    }

    pub(crate) const fn number(&self) -> Option<i64> {
        self.number
    }

    pub(super) fn units(&self) -> &[UnitAddress] {
        &self.units
    }

    pub(crate) fn has_unit(&self, address: &UnitAddress) -> bool {
        self.units.contains(address)
    }

    /// Decides who may cast this household's ballot. If the names are shown to a person, the caller
    /// must record that in the audit log.
    pub(crate) fn load_expected_owners(&self, ctx: &mut Context<'_>) -> Result<ExpectedOwners> {
        // The units had the same owners when they were frozen, so one of them is usually enough.
        let frozen = rolls::get_unit(ctx, &self.community, &self.version, self.home()?)?.content;
        let changes = late_owners::list_for_units(ctx, &self.poll_id, &self.units)?;
        self.decide(ctx, frozen, changes)
    }

    /// Like [`Self::load_expected_owners`] for each of a poll's households, with shared queries.
    pub(super) fn load_all_expected_owners(
        ctx: &mut Context<'_>,
        households: &[Self],
    ) -> Result<Vec<ExpectedOwners>> {
        let Some(first) = households.first() else { return Ok(Vec::new()) };
        let homes: Vec<UnitAddress> =
            households.iter().filter_map(|one| one.units.first().cloned()).collect();
        let mut contents = HashMap::new();
        for unit in voting_names::load_units(ctx, &first.community, &first.version, &homes)? {
            contents.insert(unit.address, unit.content);
        }

        let units: Vec<UnitAddress> = households.iter().flat_map(Self::units).cloned().collect();
        let mut changes = late_owners::group_by_unit(ctx, &first.poll_id, &units)?;

        let mut expected = Vec::new();
        for household in households {
            let frozen = contents.remove(household.home()?);
            let frozen = frozen.or_inconsistent(&first.version, "lacks a voter's unit")?;
            let own = household.units.iter().filter_map(|unit| changes.remove(unit)).flatten();
            expected.push(household.decide(ctx, frozen, own.collect())?);
        }
        Ok(expected)
    }

    fn decide(
        &self,
        ctx: &mut Context<'_>,
        frozen: UnitContent,
        changes: Vec<OwnerChange>,
    ) -> Result<ExpectedOwners> {
        let (waiting, approved): (Vec<_>, Vec<_>) =
            changes.into_iter().partition(OwnerChange::is_waiting);

        let mut owners = ExpectedOwners {
            names: frozen.list_voting_names(),
            representative: frozen.representative.clone(),
            is_developer: frozen.developer.is_some(),
            frozen,
            waiting,
            unit_owners: Vec::new(),
            namesakes: Vec::new(),
            sales_to_namesakes: HashMap::new(),
            succession: Succession::Unchanged,
        };
        if approved.is_empty() {
            return Ok(owners);
        }

        let units = voting_names::load_units(ctx, &self.community, &self.version, &self.units)?;
        owners.apply(&units, &approved);

        let removals = approved.iter().filter(|change| !change.content.removed.is_empty());
        if owners.has_lost_owner()
            && let Some(at) = removals.filter_map(|change| change.row.reviewed_at).max()
            && self.has_ballot_before(ctx, at)?
        {
            owners.succession = Succession::AfterBallot;
        }
        Ok(owners)
    }

    fn has_ballot_before(&self, ctx: &mut Context<'_>, time: Timestamp) -> Result<bool> {
        let Some(number) = self.number else { return Ok(false) };
        let voter = voter::by_number(ctx.conn, &self.poll_id, number)?;
        let Some(credential) = voter.and_then(|row| row.point) else { return Ok(false) };

        let participation = log_rows::participation(ctx.conn, &self.poll_id, &credential)?;
        let Some(index) = participation.and_then(|row| row.paper_idx.or(row.ballot_idx)) else {
            return Ok(false);
        };
        Ok(Timestamp::try_from(log::leaf(ctx, &self.poll_id, index)?.time)? < time)
    }
}

/// Whether a vote has passed to other people since the roll was frozen.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Succession {
    Unchanged,
    Changed,
    /// An owner left after the household had voted. That ballot cannot be replaced.
    AfterBallot,
}

/// The people who are entitled to cast a voter's ballot.
pub struct ExpectedOwners {
    /// Their full names. Empty if the owner is unknown or has died, or if the developer is not
    /// named.
    pub names: Vec<String>,
    /// The person whom several owners have chosen to vote for them.
    pub representative: Option<String>,
    /// Whether the voter is the developer.
    pub is_developer: bool,
    frozen: UnitContent,
    waiting: Vec<OwnerChange>,
    /// After a change, everybody who owns at least one of the household's units.
    unit_owners: Vec<String>,
    /// Those of `names` that have passed to a namesake in every flat.
    namesakes: Vec<String>,
    /// For each unit, the names that have passed to a namesake there.
    sales_to_namesakes: HashMap<UnitAddress, Vec<String>>,
    succession: Succession,
}

impl ExpectedOwners {
    fn apply(&mut self, units: &[Unit], approved: &[OwnerChange]) {
        // Parking spaces and storage rooms follow the flats, so that an heir need not claim each.
        let is_flat =
            |unit: &Unit| matches!(unit.content.purpose, UnitUse::Residential | UnitUse::Shop);
        let has_flat = units.iter().any(is_flat);

        let mut names_by_flat = Vec::new();
        let mut not_replaced = Vec::new();
        let mut developer_remains = false;
        for unit in units {
            let original = unit.content.list_voting_names();
            let mut names = original.clone();
            let mut replaced = Vec::new();
            for change in approved.iter().filter(|change| change.row.address() == unit.address) {
                change.content.apply_to(&mut names);
                replaced.extend(names.iter().filter(|name| change.content.replaces(name)).cloned());
            }

            self.unit_owners.extend_from_slice(&names);
            developer_remains |= unit.content.developer.is_some() && names == original;
            if is_flat(unit) || !has_flat {
                not_replaced
                    .extend(names.iter().filter(|name| !has_name(&replaced, name)).cloned());
                names_by_flat.push(names);
            }
            self.sales_to_namesakes.insert(unit.address.clone(), replaced);
        }

        let names = choose_voters(&self.names, names_by_flat);
        let is_same =
            names.len() == self.names.len() && names.iter().all(|name| has_name(&self.names, name));
        let mut namesakes = names.clone();
        namesakes.retain(|name| !has_name(&not_replaced, name));
        if !developer_remains && (!is_same || !namesakes.is_empty()) {
            self.names = names;
            self.namesakes = namesakes;
            self.representative = None;
            self.is_developer = false;
            self.succession = Succession::Changed;
        }
    }

    fn has_lost_owner(&self) -> bool {
        let has_left = |name: &String| !has_name(&self.names, name) || self.is_namesake(name);
        self.frozen.list_voting_names().iter().any(has_left)
    }

    /// Whether the voter with this name is not the one on the frozen roll.
    pub(crate) fn is_namesake(&self, name: &str) -> bool {
        has_name(&self.namesakes, name)
    }

    pub(crate) fn has_changed(&self) -> bool {
        self.succession != Succession::Unchanged
    }

    pub(crate) const fn is_change_pending(&self) -> bool {
        !self.waiting.is_empty()
    }

    pub(crate) fn differs_from_roll(&self) -> bool {
        self.has_changed() || self.frozen.awaits_heir() || self.frozen.is_owner_unknown()
    }

    /// Refuses if nobody is entitled to vote yet, because whoever has the slip may be a tenant.
    /// Call this before issuing anything to a voter.
    pub(crate) fn check_known(&self) -> Result<(), Refusal> {
        if self.is_developer || !self.names.is_empty() {
            Ok(())
        } else if self.is_change_pending() && !self.frozen.is_owner_unknown() {
            Err(Refusal::OwnerChangePending)
        } else if self.frozen.awaits_heir() {
            Err(Refusal::OwnerDeceased)
        } else {
            Err(Refusal::OwnerUnknown)
        }
    }

    /// Refuses if no ballot can be accepted from this household, whoever brings it.
    pub(crate) fn check_may_vote(&self) -> Result<(), Refusal> {
        if self.succession == Succession::AfterBallot {
            return Err(Refusal::EarlierBallotStands);
        }
        self.check_known()
    }

    /// Refuses unless this owner of `unit` may cast the ballot by themselves.
    pub(crate) fn check_person(&self, name: &str, unit: &UnitAddress) -> Result<(), Refusal> {
        // If a buyer and a seller share a name, only the unit shows which of them this is.
        let is_buyer = self.sales_to_namesakes.get(unit).is_some_and(|names| has_name(names, name));
        let is_voter = has_name(&self.names, name) && is_buyer == self.is_namesake(name);
        let is_in_doubt = self.waiting.iter().any(|change| change.content.replaces(name));
        if is_voter && !is_in_doubt {
            if self.is_developer { Err(Refusal::WitnessOnly) } else { self.check_may_vote() }
        } else if self.waiting.iter().any(|change| has_name(&change.content.added, name)) {
            Err(Refusal::OwnerChangePending)
        } else if has_name(&self.unit_owners, name) {
            Err(Refusal::VoteNotDivisible)
        } else {
            Err(Refusal::NotOnFrozenRoll)
        }
    }

    /// Returns the identification levels that this voter can use. A witness must check companies,
    /// and also new owners, because the frozen phone and ID numbers are not theirs.
    pub(super) fn usable_levels(&self, allowed: &[Identification]) -> Vec<Identification> {
        if self.check_known().is_err() {
            return Vec::new();
        }

        let list_living =
            || self.frozen.owners.iter().filter(|owner| !owner.has_left_vote_to_heirs());
        let needs_witness =
            self.is_developer || self.has_changed() || list_living().all(is_company);
        let has_id_number = list_living().any(|owner| owner.last_four().is_some());
        let is_usable = |level: &&Identification| match level {
            Identification::Witness => true,
            // A voter cannot choose these while voting. They follow from a registration.
            Identification::Photo | Identification::TwoWitnesses => false,
            Identification::Sms => !needs_witness,
            Identification::Official | Identification::Digits => !needs_witness && has_id_number,
        };
        allowed.iter().filter(is_usable).copied().collect()
    }

    /// The masked names, or a request to register if there are none.
    pub(crate) fn shown_name(&self) -> String {
        if !self.names.is_empty() {
            self.names.iter().map(|name| masked_name(name, None)).collect::<Vec<_>>().join("、")
        } else if self.frozen.awaits_heir() {
            unknown::DECEASED_LABEL.to_owned()
        } else {
            unknown::LABEL.to_owned()
        }
    }

    /// Warns staff if the printed name may be out of date. It does not reveal whether anyone voted.
    pub fn describe_change(&self) -> Option<Text<String>> {
        if self.is_change_pending() {
            let text = [
                "这一户登记了业主变更，还没有复核。请先让另一位同事在“业主变更”里复核，再办投票。",
                "A change of owners is waiting for approval. Ask a colleague to review it under \
                 “Changes of owner” before this flat votes.",
            ];
            return Some(text.map(str::to_owned));
        }
        if let Err(refusal) = self.check_known() {
            return Some(refusal.describe().text);
        }

        let name = self.shown_name();
        self.differs_from_roll().then(|| {
            [
                format!("这一户的业主有变动，现在由{name}投票。原业主在变动以前交的票仍然算数。"),
                format!("“{name}” now votes for this flat. A ballot returned before the change still counts."),
            ]
        })
    }
}

/// Chooses who casts a vote that covers several flats, because a frozen weight cannot be split.
/// Owners of all the flats come first, then original owners who have kept one, and then the owners
/// of the first flat.
fn choose_voters(original: &[String], names_by_flat: Vec<Vec<String>>) -> Vec<String> {
    let mut owners_of_all = names_by_flat.first().cloned().unwrap_or_default();
    owners_of_all.retain(|name| names_by_flat.iter().all(|names| has_name(names, name)));

    let mut remaining = original.to_vec();
    remaining.retain(|name| names_by_flat.iter().any(|names| has_name(names, name)));

    let mut choices = [owners_of_all, remaining].into_iter().chain(names_by_flat);
    choices.find(|names| !names.is_empty()).unwrap_or_default()
}

/// Whether the owner is a company. This is true if the ID is a registration number or the name
/// looks like a company's.
fn is_company(owner: &Owner) -> bool {
    let kind = owner.identity().map(|identity| identity.kind);
    kind == Some(IdentityKind::Organisation) || typed::is_organisation(&owner.name)
}

pub(crate) fn load_expected_owners(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    voter: &Voter,
) -> Result<ExpectedOwners> {
    Household::of_voter(ctx, community, voter)?.load_expected_owners(ctx)
}

/// Whether anyone is known to be entitled to cast this voter's ballot.
pub(crate) fn is_owner_known(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    voter: &Voter,
) -> Result<bool> {
    Ok(load_expected_owners(ctx, community, voter)?.check_known().is_ok())
}

/// Refuses an identification level that cannot be used for this voter.
pub(crate) fn check_level_usable(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    voter: &Voter,
    level: Identification,
) -> Result<()> {
    let owners = load_expected_owners(ctx, community, voter)?;
    owners.check_known()?;
    if owners.usable_levels(&[level]).is_empty() {
        return Err(Refusal::WitnessOnly.into());
    }
    Ok(())
}
