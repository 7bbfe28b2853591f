//! Finds out which nominees and recommenders are staff members, or on the committee. Nominees have
//! no account, so they are matched by their phone number, and by the seat to which an account is
//! linked.

use yepiao_assembly::role::Role as Office;
use yepiao_assembly::roll_import::typed;
use yepiao_assembly::spelling::name;
use yepiao_assembly::term::{EventKind, Member, Standing};
use yepiao_election::package::Scope;
use yepiao_store::accounts::{account, membership};
use yepiao_store::voting::nomination::NominationStatus;

use crate::accounts::committee;
use crate::accounts::join::PHONE_COLUMN;
use crate::accounts::roles::roles_barring_candidacy;
use crate::voting::convening::nominations::eligibility::derive_name_key;
use crate::voting::convening::nominations::{Content, StoredNomination, load_all};
use crate::voting::convening::prelude::*;

/// Maximum number of memberships to read. No community has this many.
const MAX_STAFF: i64 = 1000;

text_enum! {
    /// A nominee's history on the current committee, as shown to reviewers.
    pub enum SeatRemark { Sitting, Recalled, SoldFlat }
}

/// A nominee or a recommender.
pub(super) struct RollPerson {
    /// The key of the right holder on the roll.
    holder: OwnerId,
    name: String,
    phones: Vec<Zeroizing<String>>,
}

impl RollPerson {
    pub(super) fn new(
        holder: &OwnerId,
        name: &str,
        phones: impl IntoIterator<Item = Zeroizing<String>>,
    ) -> Self {
        let phones = phones.into_iter().collect();
        Self { holder: holder.to_owned(), name: typed::name(name), phones }
    }

    pub(super) fn of_nomination(holder: &OwnerId, content: &Content) -> Self {
        Self::new(holder, &content.nomination.form().name, content.phone.clone())
    }

    /// Whether this person is the given committee member. Names alone are compared only if the
    /// member is not linked to the roll.
    fn is_member(&self, ctx: &Context<'_>, community: &CommunityId, member: &Member) -> bool {
        let Some(holding) = &member.holding else {
            return name::is_same(&typed::name(&member.name), &self.name);
        };
        let holder = &holding.holder;
        holder.identity.as_deref() == Some(&self.holder)
            || derive_name_key(ctx, community, &holding.unit, &holder.name) == self.holder
    }
}

/// A staff member, with the positions that they must give up before they can be a candidate.
pub(super) struct StaffMember {
    pub(super) account: AccountId,
    /// The offices that this person must resign from to become a candidate.
    pub(super) offices: Vec<Office>,
}

pub(super) fn find_phone(
    ctx: &mut Context<'_>,
    account: &AccountId,
) -> Result<Option<Zeroizing<String>>> {
    let Some(sealed) = account::by_id(ctx.conn, account)?.and_then(|account| account.phone) else {
        return Ok(None);
    };
    Ok(Some(ctx.vault.open_text(StorageLocation(PHONE_COLUMN, account), &sealed)?))
}

fn has_phone_of(ctx: &mut Context<'_>, account: &AccountId, people: &[RollPerson]) -> Result<bool> {
    let Some(phone) = find_phone(ctx, account)? else { return Ok(false) };
    Ok(people.iter().any(|person| person.phones.contains(&phone)))
}

/// The accounts that are linked to these people's seats, present or former.
fn list_seat_accounts(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    people: &[RollPerson],
) -> Result<Vec<AccountId>> {
    let mut members = committee::find_current(ctx, community)?
        .map_or_default(|stored_term| stored_term.term.members);
    members.retain(|member| people.iter().any(|person| person.is_member(ctx, community, member)));
    Ok(members.into_iter().filter_map(|member| member.account).map(AccountId::new).collect())
}

/// The community's staff members who are among these people.
pub(super) fn find_staff(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    people: &[RollPerson],
) -> Result<Vec<StaffMember>> {
    let seat_accounts = list_seat_accounts(ctx, community, people)?;

    let mut matching_staff: Vec<StaffMember> = Vec::new();
    for member in membership::page(ctx.conn, community, StaffCursor::START, MAX_STAFF)? {
        let account = member.membership.account_id;
        let offices = roles_barring_candidacy(&[member.membership.role]);
        let offices = offices.into_iter().map(Role::office);
        if let Some(member) = matching_staff.iter_mut().find(|member| member.account == account) {
            member.offices.extend(offices);
        } else if seat_accounts.contains(&account) || has_phone_of(ctx, &account, people)? {
            matching_staff.push(StaffMember { account, offices: offices.collect() });
        }
    }
    Ok(matching_staff)
}

/// Returns the nominee's staff account, if any, and the offices that they would have to give up.
pub(super) fn find_offices(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    nominee: RollPerson,
) -> Result<(Option<AccountId>, Vec<Office>)> {
    let staff = find_staff(ctx, community, &[nominee])?;
    let account = staff.first().map(|member| member.account.clone());
    Ok((account, staff.into_iter().flat_map(|member| member.offices).collect()))
}

pub(super) fn is_active(stored: &StoredNomination) -> bool {
    matches!(
        stored.row.standing,
        NominationStatus::AwaitsConsent | NominationStatus::InReview | NominationStatus::Accepted
    )
}

/// Whether this account belongs to a nominee whose nomination is neither withdrawn nor rejected.
/// Such a person must not review, run the poll or handle its votes.
pub(crate) fn is_nominee(ctx: &mut Context<'_>, poll: &Poll, account: &AccountId) -> Result<bool> {
    let mut nominees = Vec::new();
    for stored in load_all(ctx, poll)?.into_iter().filter(is_active) {
        if stored.row.account_id.as_ref() == Some(account) {
            return Ok(true);
        }
        if let Some(content) = &stored.content {
            nominees.push(RollPerson::of_nomination(&stored.row.holder, content));
        }
    }
    if nominees.is_empty() {
        return Ok(false);
    }

    Ok(has_phone_of(ctx, account, &nominees)?
        || list_seat_accounts(ctx, &poll.row.community_id, &nominees)?
            .iter()
            .any(|linked| linked == account))
}

/// Looks up the nominee in the current term. Holding a seat is only reported in a poll that fills
/// that term's empty seats.
pub(super) fn find_seat_remark(
    ctx: &mut Context<'_>,
    poll: &Poll,
    nominee: &RollPerson,
) -> Result<Option<SeatRemark>> {
    let community = &poll.row.community_id;
    let Some(term) = committee::find_current(ctx, community)?.map(|stored_term| stored_term.term)
    else {
        return Ok(None);
    };

    let matching_members: Vec<&Member> =
        term.members.iter().filter(|member| nominee.is_member(ctx, community, member)).collect();
    if matching_members.iter().any(|member| member.standing() == Standing::Sitting) {
        // Until a renewal is final, its re-vote is open to members of the outgoing committee.
        let is_for_this_term =
            poll.revote_of().is_none_or(|tied_poll| term.seating().find_tie(tied_poll).is_some());
        let (_, today) = committee::load_law_and_today(ctx, community)?;
        let is_current = is_for_this_term && !term.has_ended(today) && !poll.has_ended();
        return Ok((fills_vacancies(poll) && is_current).then_some(SeatRemark::Sitting));
    }

    let mut own_events = term
        .events()
        .iter()
        .rev()
        .filter(|event| matching_members.iter().any(|member| member.id == event.member));
    Ok(own_events.find_map(|event| match event.kind {
        EventKind::Recalled => Some(SeatRemark::Recalled),
        EventKind::SoldFlat => Some(SeatRemark::SoldFlat),
        _ => None,
    }))
}

/// Whether the nominee of a by-election or re-vote already has a seat. If they won, the seat would
/// stay empty.
pub(super) fn is_sitting(ctx: &mut Context<'_>, poll: &Poll, nominee: &RollPerson) -> Result<bool> {
    Ok(fills_vacancies(poll) && find_seat_remark(ctx, poll, nominee)? == Some(SeatRemark::Sitting))
}

fn fills_vacancies(poll: &Poll) -> bool {
    poll.election().is_some_and(|election| election.scope == Scope::Vacancies)
}
