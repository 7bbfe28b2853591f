//! Decides whether a nominee is still an owner. Every step from the review to taking office asks
//! this module.
//!
//! Nominees are traced through the roll by the same rules as committee members
//! ([`Holding::compare`]). The newest version always decides: a frozen roll fixes who may vote, but
//! only a current owner may serve. A nominee who cannot be found is never removed automatically,
//! because the roll may be wrong.

use yepiao_assembly::roll_import::typed;
use yepiao_assembly::term::ownership::{Holder, Holding, OwnedUnit, Ownership};
use yepiao_store::accounts::community;
use yepiao_store::owners::roll;
use yepiao_store::voting::nomination::{self, NominationStatus};
use yepiao_store::voting::poll;

use crate::Explanation;
use crate::owners::rolls::{holders, lookup};
use crate::voting::convening::nominations::offices::{RollPerson, is_sitting};
use crate::voting::convening::nominations::publish::{list_struck_ids, published_ids};
use crate::voting::convening::nominations::{
    Content, Row, StoredNomination, address_for_form, load_all,
};
use crate::voting::convening::prelude::*;

text_enum! {
    /// Why a nomination can no longer go on the ballot.
    pub enum RollDoubt {
        /// The nominee cannot be found on the newest roll.
        NotOnRoll,
        /// A later accepted nomination has turned out to be for the same person.
        Duplicate,
        /// The nominee of a by-election or re-vote already has a seat.
        Sitting,
    }
}

impl RollDoubt {
    pub(crate) fn describe(self, name: &str) -> Text<String> {
        match self {
            Self::NotOnRoll => {
                [format!("最新的名册上找不到{name}"), format!("“{name}” is not on the latest roll")]
            }
            Self::Duplicate => {
                [format!("{name}报了两次名"), format!("“{name}” is nominated twice")]
            }
            Self::Sitting => [format!("{name}已经是委员"), format!("“{name}” is already a member")],
        }
    }
}

/// A nomination whose name, flat and holder key have been updated from the newest roll.
pub(super) struct TracedNomination {
    pub(super) row: Row,
    pub(super) content: Content,
    /// Where the nominee is on the roll. If it is in doubt, this is where they were last found.
    pub(super) holding: Holding,
}

impl TracedNomination {
    pub(super) fn name(&self) -> &str {
        &self.content.nomination.form().name
    }

    /// Links the nomination to an entry of the roll. `key` is that entry's holder key.
    pub(super) fn link(&mut self, holding: Holding, key: OwnerId) {
        let mut form = self.content.nomination.form().clone();
        if typed::name(&form.name) != typed::name(&holding.holder.name) {
            form.name.clone_from(&holding.holder.name);
        }
        if holding.unit != self.holding.unit {
            form.unit = address_for_form(&holding.unit);
        }

        self.content.nomination.correct_nominee(form.name, form.unit);
        self.row.holder = key;
        self.holding = holding;
    }

    pub(super) fn save(self, ctx: &mut Context<'_>) -> Result<StoredNomination> {
        let mut stored = StoredNomination { row: self.row, content: None };
        stored.save_content(ctx, Content { holding: Some(self.holding), ..self.content })?;
        Ok(stored)
    }

    /// Finds a doubt that does not depend on the other nominations.
    fn find_own_doubt(&self, ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<RollDoubt>> {
        if self.holding.is_in_doubt {
            return Ok(Some(RollDoubt::NotOnRoll));
        }

        let nominee = RollPerson::of_nomination(&self.row.holder, &self.content);
        let has_seat = poll.phase() < Phase::Announced && is_sitting(ctx, poll, &nominee)?;
        Ok(has_seat.then_some(RollDoubt::Sitting))
    }

    /// Refuses a nominee who is not on the newest roll.
    pub(super) fn check_on_roll(&self) -> Result<()> {
        if self.holding.is_in_doubt {
            return Err(explain_doubts(&[RollDoubt::NotOnRoll.describe(self.name())]));
        }
        Ok(())
    }
}

pub(super) fn derive_name_key(
    ctx: &Context<'_>,
    community: &CommunityId,
    unit: &UnitAddress,
    name: &str,
) -> OwnerId {
    ctx.vault.holder_key_by_name(community, [&unit.building, &unit.stair, &unit.room], name)
}

/// Returns the holding of the unit's owner who has this holder key.
pub(super) fn find_holding_by_key(
    ctx: &Context<'_>,
    community: &CommunityId,
    unit: &OwnedUnit,
    key: &OwnerId,
) -> Option<Holding> {
    let has_key = |holder: &&Holder| {
        let by_name = || derive_name_key(ctx, community, &unit.address, &holder.name);
        holder.identity.as_ref().map_or_else(by_name, OwnerId::new) == *key
    };
    unit.holders.iter().find(has_key).map(|holder| unit.to_holding(holder))
}

/// Returns the entry of the roll under which the nominee was last found.
fn load_last_holding(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    key: &OwnerId,
    content: &Content,
) -> Result<Holding> {
    if let Some(holding) = &content.holding {
        return Ok(holding.clone());
    }

    let form = content.nomination.form();
    let address = rolls::normalize_address(ctx, community, &form.unit)?;
    let history = lookup::list_history(ctx, community, std::slice::from_ref(&address))?;
    for unit in history.into_iter().map(holders::to_owned_unit) {
        if let Some(holding) = find_holding_by_key(ctx, community, &unit, key)
            && typed::name(&holding.holder.name) == typed::name(&form.name)
        {
            return Ok(holding);
        }
    }

    // That version was erased, or the buildings were renamed. Only the nomination itself is left.
    let has_identity = derive_name_key(ctx, community, &address, &form.name) != *key;
    let holder =
        Holder { name: form.name.clone(), identity: has_identity.then(|| key.to_string()) };
    Ok(OwnedUnit { address, is_flat: true, holders: Vec::new() }.to_holding(&holder))
}

/// Finds a person on the newest roll, and returns their holding and holder key. It uses the roll's
/// index, so the cost does not depend on the number of flats.
fn find_on_newest_roll(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    last: &Holding,
) -> Result<Option<(Holding, OwnerId)>> {
    let number = roll::latest_version_number(ctx.conn, community)?;
    let own_unit = holders::find_unit(ctx, community, number, &last.unit)?;
    let has_left = own_unit.as_ref().is_none_or(|unit| last.renew(unit).is_none());

    let mut other_units = Vec::new();
    if has_left && let Some(identity) = &last.holder.identity {
        let units = lookup::list_held_units(ctx, community, &OwnerId::new(identity))?;
        other_units.extend(units.into_iter().map(holders::to_owned_unit));
        other_units.sort_by_key(|unit| unit.address.sort_key());
    }

    let Ownership::Kept(holding) = last.compare(own_unit.as_ref(), &other_units) else {
        return Ok(None);
    };

    // A holding remembers an ID number that the roll may have dropped, but the key must not.
    let mut units = own_unit.iter().chain(&other_units);
    let key = match &holding.holder.identity {
        Some(identity) if units.any(|unit| unit.holders.contains(&holding.holder)) => {
            OwnerId::new(identity)
        }
        _ => derive_name_key(ctx, community, &holding.unit, &holding.holder.name),
    };
    Ok(Some((holding, key)))
}

/// Compares a nomination with the newest roll, without saving it. Its content must not be erased.
pub(super) fn trace(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    stored: &StoredNomination,
) -> Result<TracedNomination> {
    let content = stored.content()?;
    let holding = load_last_holding(ctx, community, &stored.row.holder, &content)?;
    let mut traced = TracedNomination { row: stored.row.clone(), content, holding };

    match find_on_newest_roll(ctx, community, &traced.holding)? {
        Some((holding, key)) => traced.link(holding, key),
        None => traced.holding.is_in_doubt = true,
    }
    Ok(traced)
}

/// Updates the nominations of all unfinished polls after the roll has changed. This lets nominees
/// be traced through a series of changes, and keeps their access when their holder key changes.
pub(crate) fn follow_roll(ctx: &mut Context<'_>, community: &CommunityId) -> Result<()> {
    // Every other change to a nomination holds this lock too.
    community::lock(ctx.conn, community)?;

    for poll in poll::page(ctx.conn, community, false, TimeCursor::START, i64::MAX)? {
        if matches!(poll.state, Phase::Final | Phase::Filed | Phase::Cancelled) {
            continue;
        }

        for row in nomination::all(ctx.conn, &poll.id)? {
            let stored = StoredNomination::open(ctx, row)?;
            let Some(content) = &stored.content else { continue };

            let traced = trace(ctx, community, &stored)?;
            let has_changed = traced.row.holder != stored.row.holder
                || traced.content.nomination != content.nomination;
            if has_changed {
                traced.save(ctx)?;
            }
        }
    }
    Ok(())
}

/// An accepted nomination that the chair needs to look into.
pub struct DoubtedCandidate {
    /// The nomination's id.
    pub nomination: NominationId,
    pub name: String,
    pub doubt: RollDoubt,
}

/// Lists the accepted nominations that the newest roll or the committee contradicts, oldest first.
/// Candidates who were struck off are left out.
pub(crate) fn list_doubts(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<DoubtedCandidate>> {
    if poll.election().is_none() || poll.phase() < Phase::Nominating || poll.has_ended() {
        return Ok(Vec::new());
    }

    let struck_ids = list_struck_ids(ctx, poll)?;
    let mut candidates = load_all(ctx, poll)?;
    candidates.retain(|stored| {
        stored.row.standing == NominationStatus::Accepted && !struck_ids.contains(&stored.row.id)
    });

    // If a person has two nominations, keep the newer one, because that is the one My Home shows.
    let mut seen_holders = BTreeSet::new();
    let mut doubts = Vec::new();
    for stored in candidates.iter().rev() {
        let traced = trace(ctx, &poll.row.community_id, stored)?;
        let doubt = match traced.find_own_doubt(ctx, poll)? {
            Some(doubt) => doubt,
            None if seen_holders.insert(traced.row.holder.clone()) => continue,
            None => RollDoubt::Duplicate,
        };
        let name = traced.name().to_owned();
        doubts.push(DoubtedCandidate { nomination: traced.row.id, name, doubt });
    }

    doubts.reverse();
    Ok(doubts)
}

/// Returns the doubt about one nomination, which need not be accepted yet.
pub(super) fn find_doubt(
    ctx: &mut Context<'_>,
    poll: &Poll,
    stored: &StoredNomination,
) -> Result<Option<RollDoubt>> {
    if stored.is_unchecked_form() {
        return Ok(None);
    }

    match stored.row.standing {
        NominationStatus::Accepted => {
            let mut doubts = list_doubts(ctx, poll)?.into_iter();
            Ok(doubts.find(|entry| entry.nomination == stored.row.id).map(|entry| entry.doubt))
        }
        NominationStatus::AwaitsConsent | NominationStatus::InReview
            if poll.phase() < Phase::Announced =>
        {
            let traced = trace(ctx, &poll.row.community_id, stored)?;
            traced.find_own_doubt(ctx, poll)
        }
        _ => Ok(None),
    }
}

/// Refuses to draw, publish or announce a list while any candidate is in doubt, and names them.
pub(crate) fn check_candidates(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    // After the announcement, these steps fail anyway with a more helpful error.
    if poll.phase() >= Phase::Announced {
        return Ok(());
    }

    let doubts = list_doubts(ctx, poll)?;
    let texts: Vec<_> = doubts.iter().map(|entry| entry.doubt.describe(&entry.name)).collect();
    if texts.is_empty() { Ok(()) } else { Err(explain_doubts(&texts)) }
}

fn explain_doubts(texts: &[Text<String>]) -> Error {
    let (chinese, english): (Vec<&str>, Vec<&str>) =
        texts.iter().map(|[zh, en]| (zh.as_str(), en.as_str())).unzip();
    let messages = [
        format!("{}。请先在“候选人”里打开报名核对", chinese.join("；")),
        format!("{}. Resolve this under “Candidates” first", english.join(". ")),
    ];
    let explanation = Explanation { messages, latest: None, fields: Vec::new() };
    Error::Explained(Refusal::NomineeInDoubt, Box::new(explanation))
}

/// A published candidate as the newest roll lists them.
pub(crate) struct CandidateOnRoll {
    pub(crate) name: String,
    /// The building, spelled as on a form.
    pub(crate) building: String,
    /// The candidate's entry on the roll, which is marked as in doubt if they cannot be found.
    pub(crate) holding: Holding,
}

/// Looks up the candidate at this position of the published list. Returns `None` if the nomination
/// was erased.
pub(crate) fn trace_candidate(
    ctx: &mut Context<'_>,
    poll: &Poll,
    position: usize,
) -> Result<Option<CandidateOnRoll>> {
    let Some(id) = published_ids(ctx, poll)?.into_iter().nth(position) else { return Ok(None) };
    let row = nomination::by_id(ctx.conn, &poll.row.id, &id)?;
    let Some(row) = row.filter(|row| row.content.is_some()) else { return Ok(None) };

    let stored = StoredNomination::open(ctx, row)?;
    let traced = trace(ctx, &poll.row.community_id, &stored)?;
    let name = traced.name().to_owned();
    let building = traced.content.nomination.form().unit.building.clone();
    Ok(Some(CandidateOnRoll { name, building, holding: traced.holding }))
}
