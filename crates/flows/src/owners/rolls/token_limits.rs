//! What an API token that is limited to the roll may not change.
//!
//! Such a token usually belongs to the property company, which has its own interest in who sits on
//! the committee and who votes. Staff can still make these changes, and owners can register.
//!
//! Every change locks the roll, which runs [`check_no_poll_is_running`], and is computed by
//! `prepare_change`, which runs [`check_change`].

use yepiao_assembly::english::english_flat;
use yepiao_assembly::roll_import::typed;
use yepiao_assembly::term::Member;
use yepiao_assembly::term::ownership::Holder;
use yepiao_store::owners::roll::RollOrigin;
use yepiao_store::owners::roll_unit;
use yepiao_store::voting::poll;

use crate::InvalidField;
use crate::accounts::{committee, program_tokens};
use crate::base::prelude::*;
use crate::owners::phone_changes::{self, PhoneUpdate};
use crate::owners::rolls::content::Unit;
use crate::owners::rolls::create::{Difference, MAX_LISTED_UNITS};
use crate::owners::rolls::holders::to_owned_unit;
use crate::owners::rolls::lookup;
use crate::owners::rolls::outdated::Histories;
use crate::owners::rolls::version::Version;

/// Number of flats whose history is held in memory at once.
const BATCH_SIZE: usize = 500;

/// The phases from the roll's publication until the result is final. Going back to the draft or
/// cancelling the poll lifts the limit, and a rehearsal's polls belong to another community.
const RUNNING: [Phase; 8] = [
    Phase::RollPublished,
    Phase::Nominating,
    Phase::CandidatesPublished,
    Phase::Announced,
    Phase::Open,
    Phase::Closed,
    Phase::Counted,
    Phase::Published,
];

/// Refuses a limited token while one of the community's polls relies on the roll.
pub(super) fn check_no_poll_is_running(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<()> {
    if program_tokens::is_caller_limited(ctx)?
        && !poll::ids_in_phases(ctx.conn, community, &RUNNING)?.is_empty()
    {
        return Err(Refusal::RollInUse.into());
    }
    Ok(())
}

/// Refuses a change to `previous` that a limited token may not make.
pub(super) fn check_change(
    ctx: &mut Context<'_>,
    previous: &Version,
    origin: RollOrigin,
    difference: &Difference,
) -> Result<()> {
    if !program_tokens::is_caller_limited(ctx)? {
        return Ok(());
    }

    check_members_are_untouched(ctx, previous, difference)?;

    // A single flat was already checked when it was synced, whoever the caller is.
    if origin != RollOrigin::Amendment {
        check_import_is_current(ctx, &previous.community_id, difference)?;
    }
    Ok(())
}

/// Refuses a change that touches a committee member's flat, puts a member on another flat, or
/// changes a phone number of a member or their co-owners.
fn check_members_are_untouched(
    ctx: &mut Context<'_>,
    previous: &Version,
    Difference { ended_rows, added_units, phones, .. }: &Difference,
) -> Result<()> {
    let community = &previous.community_id;
    let members = list_members(ctx, community)?;
    if members.is_empty() {
        return Ok(());
    }

    let is_protected = |unit: &Unit| members.iter().any(|member| belongs_to(unit, member));
    let mut protected = list_possible_units(ctx, previous, &members)?;
    protected.retain(|(_, unit)| is_protected(unit));

    let mut touched: Vec<&UnitAddress> =
        added_units.iter().filter(|unit| is_protected(unit)).map(|unit| &unit.address).collect();
    for (id, unit) in &protected {
        let is_ended = ended_rows.iter().any(|(ended, _)| ended == id);
        if is_ended || changes_phones(ctx, community, unit, phones)? {
            touched.push(&unit.address);
        }
    }

    let mut seen = HashSet::new();
    touched.retain(|flat| seen.insert(*flat));
    refuse_any(Refusal::MemberFlat, touched.into_iter().map(|flat| (flat, None)))
}

/// Refuses an import that would undo what people entered for a flat.
fn check_import_is_current(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    Difference { added_units, removed, .. }: &Difference,
) -> Result<()> {
    let saves = added_units.iter().map(|unit| (&unit.address, Some(&unit.content)));
    let removals = removed.iter().map(|address| (address, None));
    let changes: Vec<_> = saves.chain(removals).collect();

    let mut outdated = Vec::new();
    for batch in changes.chunks(BATCH_SIZE) {
        let flats: Vec<&UnitAddress> = batch.iter().map(|(flat, _)| *flat).collect();
        let histories = Histories::load(ctx, community, &flats)?;

        for (flat, new) in batch {
            if let Some(new) = new {
                let fields = histories.list_outdated_fields(ctx.vault, flat, new)?;
                outdated.extend(fields.into_iter().map(|field| (*flat, Some(field))));
            } else if histories.is_protected(ctx.vault, flat)? {
                outdated.push((*flat, None));
            }
        }
    }
    refuse_any(Refusal::FlatOutdated, outdated.into_iter())
}

/// The members and alternates of the committee in office. A sale ends an alternate's place too.
fn list_members(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Vec<Member>> {
    let Some(stored) = committee::find_current(ctx, community)? else { return Ok(Vec::new()) };
    let (_, today) = committee::load_law_and_today(ctx, community)?;
    if stored.term.has_ended(today) {
        return Ok(Vec::new());
    }

    Ok(stored.term.members.into_iter().filter(|member| member.left_on().is_none()).collect())
}

/// Lists a version's units that may [belong to](belongs_to) a member, in the order of the roll.
fn list_possible_units(
    ctx: &mut Context<'_>,
    version: &Version,
    members: &[Member],
) -> Result<Vec<(UnitId, Unit)>> {
    let community = &version.community_id;
    let holders: Vec<Holder> = members.iter().map(to_holder).collect();
    let mut units = lookup::list_similar_units(ctx, community, version.number, &holders)?;

    for holding in members.iter().filter_map(|member| member.holding.as_ref()) {
        let place = holding.unit.sort_key();
        if let Some(row) = roll_unit::find_in_version(ctx.conn, community, version.number, &place)?
        {
            units.push((row.id.clone(), Unit::open(ctx.vault, &row)?));
        }
    }

    units.sort_by_cached_key(|(_, unit)| unit.address.sort_key());
    units.dedup();
    Ok(units)
}

/// The member as the roll last listed them, or just their name.
fn to_holder(member: &Member) -> Holder {
    let by_name = || Holder { name: typed::name(&member.name), identity: None };
    member.holding.as_ref().map_or_else(by_name, |holding| holding.holder.clone())
}

/// Whether the committee's own check for sales could take this unit for the member's.
fn belongs_to(unit: &Unit, member: &Member) -> bool {
    let wanted = to_holder(member);
    member.holding.as_ref().is_some_and(|holding| holding.unit == unit.address)
        || to_owned_unit(unit.clone()).holders.iter().any(|holder| holder.resembles(&wanted))
}

/// A phone number belongs to a person, so it can also be changed through another of their flats.
fn changes_phones(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    unit: &Unit,
    phones: &[PhoneUpdate],
) -> Result<bool> {
    let holders = unit.list_holder_keys(ctx.vault, community);
    for update in phones.iter().filter(|update| holders.contains(&update.holder)) {
        if phone_changes::would_write(ctx, community, update)? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Fails unless `flats` is empty. The error lists them, each with the field at fault if there is
/// one, so that the client can leave them out of its import.
fn refuse_any<'f>(
    refusal: Refusal,
    flats: impl Iterator<Item = (&'f UnitAddress, Option<&'static str>)>,
) -> Result<()> {
    let to_invalid_field = |(flat, field): (&UnitAddress, Option<&str>)| {
        let suffix = field.map_or_default(|field| format!(" ({field})"));
        InvalidField {
            pointer: String::new(),
            code: refusal.describe().code,
            messages: [flat.to_string(), english_flat(flat)].map(|flat| flat + &suffix),
        }
    };
    let fields: Vec<_> = flats.take(MAX_LISTED_UNITS).map(to_invalid_field).collect();

    if fields.is_empty() { Ok(()) } else { Err(refusal.with_fields(fields)) }
}
