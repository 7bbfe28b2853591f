//! Collects one owner's data for the My Home (我家) page.
//!
//! The chair could change a phone number on the roll and receive that owner's code, so the page
//! shows only what the chair can already read. It never includes petitions, and mentions a ballot
//! only if staff voided it. It also omits choices in recorded votes, because a remembered browser
//! can open it without a code.

use yepiao_assembly::list::{Purpose, Way};
use yepiao_election::package::extent_covers;
use yepiao_election::roll::{UnitUse, masked_name};

use crate::base::prelude::*;
use crate::governance::issues;
use crate::governance::lists::own::{self, Participation};
use crate::governance::lists::{self, NamedList};
use crate::owners::pass::{self, Owner};
use crate::owners::rolls::{self, Unit, lookup};
use crate::owners::{claims, identity_checks, phone_changes};
use crate::voting::balloting::casting::ballot_access;
use crate::voting::balloting::casting::factor::mask_phone;
use crate::voting::balloting::casting::own_ballots::{self, BallotNote};
use crate::voting::balloting::casting::request_states::{self, RequestProgress};
use crate::voting::convening::{nominations, polls};
use crate::voting::results::own_objections;

/// Each list costs several queries. Responses to older lists are shown on those lists' own pages.
const MAX_ENDED_LISTS: usize = 20;

pub struct Home {
    /// The masked phone number, or `None` if the roll has no number for the owner.
    pub phone: Option<String>,
    pub phone_changed_at: Option<Timestamp>,
    pub units: Vec<HomeUnit>,
    /// The ids of the polls that cover one of the units, until their voting ends.
    pub polls: Vec<PollId>,
    pub ballot_notes: Vec<BallotNote>,
    pub lists: Vec<HomeList>,
    pub issues: Vec<issues::own::OwnIssue>,
    pub objections: Vec<own_objections::OwnObjection>,
    pub requests: Vec<RequestProgress>,
    pub checks: Vec<identity_checks::Check>,
    pub claims: Vec<claims::OwnClaim>,
    pub nominations: Vec<nominations::ListedNomination>,
}

pub struct HomeUnit {
    pub address: UnitAddress,
    pub purpose: UnitUse,
    pub area: u64,
    /// Masked names.
    pub co_owners: Vec<String>,
}

/// A list that the owner can respond to now, or that already has a response for their flats.
pub struct HomeList {
    pub list: NamedList,
    pub takes_lines: bool,
    /// Whether the flats have co-owners, who may have given the response.
    pub is_shared: bool,
    pub response: Option<HomeResponse>,
}

pub struct HomeResponse {
    pub at: Timestamp,
    pub is_entered: bool,
    pub is_withdrawn: bool,
    pub is_left_out: bool,
    pub has_receipt: bool,
    /// The options that were chosen in a survey.
    pub chosen: Vec<String>,
    pub comments: usize,
    pub answered_comments: usize,
}

pub fn load(ctx: &mut Context<'_>, community: &CommunityId, owner: &Owner) -> Result<Home> {
    pass::check_on_roll(ctx, community, owner)?;
    let units = list_units(ctx, community, owner)?;
    let addresses: Vec<&UnitAddress> = units.iter().map(|unit| &unit.address).collect();
    let mut checks = identity_checks::list_own(ctx, community, owner)?;
    ballot_access::add_to_checks(ctx, community, &mut checks)?;

    Ok(Home {
        phone: rolls::find_sms_number(ctx, community, &owner.holder)?
            .map(|number| mask_phone(&number)),
        phone_changed_at: phone_changes::find_last_change(ctx, community, &owner.holder)?,
        polls: list_polls(ctx, community, &units)?,
        ballot_notes: own_ballots::list_for_owner(ctx, community, owner, &addresses)?,
        lists: load_named_lists(ctx, community, owner, &units)?,
        issues: issues::own::list_own(ctx, community, owner)?,
        objections: own_objections::list_own(ctx, community, owner)?,
        requests: request_states::list_own(ctx, community, owner)?,
        checks,
        claims: claims::list_own(ctx, community, owner)?,
        nominations: nominations::list_own(ctx, community, owner)?,
        units,
    })
}

fn list_units(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
) -> Result<Vec<HomeUnit>> {
    let mut units = lookup::list_held_units(ctx, community, &owner.holder)?;
    // Signing in with a co-owner's phone gives access only to the shared flat.
    units.retain(|unit| owner.phone_lender.is_none() || unit.address == owner.unit);

    let to_home_unit = |Unit { address, content }: Unit| {
        let others = content
            .owners
            .iter()
            .filter(|other| other.key(ctx.vault, community, &address) != owner.holder);
        let co_owners = others
            .map(|other| masked_name(&other.name, other.identity().map(|identity| identity.kind)))
            .collect();
        HomeUnit { address, purpose: content.purpose, area: content.area, co_owners }
    };

    let mut units: Vec<HomeUnit> = units.into_iter().map(to_home_unit).collect();
    units.sort_by_cached_key(|unit| {
        (matches!(unit.purpose, UnitUse::Parking | UnitUse::Storage), unit.address.sort_key())
    });
    Ok(units)
}

fn list_polls(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    units: &[HomeUnit],
) -> Result<Vec<PollId>> {
    let mut polls = polls::public_page(ctx, community, TimeCursor::START, i64::MAX)?;
    polls.retain(|poll| {
        (Phase::RollPublished..=Phase::Open).contains(&poll.phase())
            && !poll.has_lapsed(ctx.now)
            && units.iter().any(|unit| extent_covers(&poll.scope, &unit.address))
    });
    Ok(polls.into_iter().map(|poll| poll.row.id).collect())
}

fn load_named_lists(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
    units: &[HomeUnit],
) -> Result<Vec<HomeList>> {
    let is_covered = |list: &NamedList| {
        units.iter().any(|unit| extent_covers(&list.content.scope, &unit.address))
    };
    let (running, ended): (Vec<_>, Vec<_>) = lists::list_public(ctx, community)?
        .into_iter()
        .filter(is_covered)
        .partition(|list| list.row.ended_at.is_none());

    let mut own_lists = Vec::new();
    for list in running.into_iter().chain(ended.into_iter().take(MAX_ENDED_LISTS)) {
        let participation = match own::load_participation(ctx, &list, owner) {
            Err(Error::Refused(Refusal::NotOnList | Refusal::Erased)) => continue,
            result => result?,
        };

        let takes_lines = list.accepts_responses(ctx.now);
        let response = summarize_response(&list, &participation);
        let is_shared = units
            .iter()
            .any(|unit| !unit.co_owners.is_empty() && participation.units.contains(&unit.address));
        if response.is_some() || (takes_lines && !participation.is_left_out) {
            own_lists.push(HomeList { list, takes_lines, is_shared, response });
        }
    }

    Ok(own_lists)
}

fn summarize_response(list: &NamedList, participation: &Participation) -> Option<HomeResponse> {
    let Participation { last, comments, receipts, is_left_out, .. } = participation;
    let at = last
        .as_ref()
        .map(|line| line.row.signed_at)
        .or_else(|| Some(comments.last()?.row.created_at))?;

    let answers = last
        .iter()
        .filter(|_| list.row.purpose == Purpose::Opinion)
        .flat_map(|line| &line.content.statement.answers);
    let mut chosen = Vec::new();
    for (question, answer) in list.content.questions.iter().zip(answers) {
        chosen.extend(
            answer.options().iter().filter_map(|option| question.options.get(*option)).cloned(),
        );
    }

    Some(HomeResponse {
        at,
        is_entered: last.as_ref().is_some_and(|line| line.content.way != Way::Phone),
        is_withdrawn: last.as_ref().is_some_and(|line| line.content.statement.is_withdrawal),
        is_left_out: *is_left_out,
        has_receipt: !receipts.is_empty(),
        chosen,
        comments: comments.len(),
        answered_comments: comments.iter().filter(|comment| comment.answer.is_some()).count(),
    })
}
