//! Records and withdraws mandates. Enforces two rules: the limit on proxies per agent, and that
//! property staff cannot be agents.

use yepiao_assembly::roll_import::typed;
use yepiao_assembly::spelling::name;
use yepiao_election::roll::{Identity, IdentityKind};
use yepiao_election::rules::ProxyBan;
use yepiao_store::accounts::membership;
use yepiao_store::voting::mandate::MandateKind;
use yepiao_store::voting::{log, mandate, voter};

use crate::voting::balloting::casting::{holders, id_digits};
use crate::voting::balloting::mandates::{
    CommunityAccess, Context, Mandate, Poll, Refusal, Row, StorageLocation, TERMS_COLUMN, Terms,
    load,
};
use crate::voting::balloting::paper;
use crate::voting::convening::prelude::*;

/// The minimum age for acting on behalf of somebody else (民法典 17, 18).
const ADULT_AGE: i16 = 18;

pub struct NewMandate {
    /// The voter's number.
    pub number: i64,
    pub terms: Terms,
    /// The agent's ID number; empty for assisted voting.
    pub id_number: String,
    /// Whether the proxy or a witness says that they work for the property company.
    pub property_staff: bool,
}

/// Records a mandate. The lock keeps concurrent requests from exceeding the proxy limit.
pub fn record(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    new: NewMandate,
) -> Result<Mandate> {
    paper::check_carrier(ctx, access, poll)?;
    poll.check_can_issue()?;

    let id = &poll.row.id;
    voter::find_voter_list(ctx.conn, id)?.ok_or(Refusal::VotersNotFrozen)?;
    let voter = voter::by_number(ctx.conn, id, new.number)?
        .ok_or(Refusal::Field { field: "number", reason: FieldError::Unknown })?;
    access.check_building(&voter.building)?;
    holders::load_expected_owners(ctx, access.community(), &voter)?.check_known()?;

    let terms = check_terms(ctx, poll, new.terms)?;
    let (kind, agent) = match &terms {
        Terms::Proxy { agent, .. } => (MandateKind::Proxy, Some(agent)),
        Terms::Guardian { agent } => (MandateKind::Guardian, Some(agent)),
        Terms::Help { .. } => (MandateKind::Help, None),
    };
    let to_digest =
        |agent: &String| checked_agent_digest(ctx, access, &voter, agent, &new.id_number);
    let agent = agent.map(to_digest).transpose()?;
    if mandate::find_by_voter(ctx.conn, id, new.number)?.is_some() {
        return Err(Refusal::MandateExists.into());
    }

    // A guardian is appointed by law, not chosen, so neither the ban on property staff nor the
    // proxy limit applies.
    let rules = poll.rules.rules();
    let ban_applies =
        rules.proxy_ban.value == ProxyBan::PropertyStaff && kind != MandateKind::Guardian;
    if ban_applies && (new.property_staff || includes_property_staff(ctx, access, terms.names())?) {
        return Err(Refusal::ProxyBanned.into());
    }

    if kind == MandateKind::Proxy {
        let mandates = mandate::list_by_kind(ctx.conn, id, kind)?;
        let proxy_count = mandates.iter().filter(|other| other.agent == agent).count();
        if proxy_count >= usize::from(rules.proxy_cap.value) {
            return Err(Refusal::ProxyCapReached.into());
        }
    }

    let mandate_id: MandateId = ctx.new_id();
    let row = Row {
        terms: ctx.vault.seal_json(ctx.rng, StorageLocation(TERMS_COLUMN, &mandate_id), &terms)?,
        id: mandate_id,
        poll_id: id.to_owned(),
        number: new.number,
        kind,
        agent,
        recorded_by: access.caller().account.clone(),
        recorded_at: ctx.now,
        used_at: None,
        withdrawn_at: None,
    };
    mandate::add(ctx.conn, &row)?;

    let details = [("voter", new.number.into()), ("kind", kind.as_str().into())];
    audit::record_in_community(ctx, access, Action::MandateRecorded, id, &details)?;
    Mandate::read(ctx, poll, row)
}

fn check_terms(ctx: &Context<'_>, poll: &Poll, terms: Terms) -> Result<Terms> {
    Ok(match terms {
        Terms::Proxy { agent, mut items, instructed, until } => {
            items.sort_unstable();
            items.dedup();
            let fault = items.last().map_or(Some(FieldError::Empty), |last| {
                (*last >= poll.items.len()).then_some(FieldError::Unknown)
            });

            let agent = fields::line("agent", &agent, fields::MAX_NAME_LEN);
            let items =
                fault.map_or(Ok(items), |reason| Err(Refusal::Field { field: "items", reason }));
            let until = fields::require_future("until", until, ctx.now).map(|()| until);
            fields::accept_all!(agent, items, until);
            Terms::Proxy { agent, items, instructed, until }
        }
        Terms::Guardian { agent } => {
            Terms::Guardian { agent: fields::line("agent", &agent, fields::MAX_NAME_LEN)? }
        }
        Terms::Help { witnesses } => Terms::Help { witnesses: fields::witnesses(&witnesses, 2)? },
    })
}

/// Returns a digest of the agent's ID number, which identifies them within a poll. Fails if they
/// cannot act for `voter`.
fn checked_agent_digest(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    voter: &voter::Voter,
    name: &str,
    id_number: &str,
) -> Result<String> {
    let messages = [
        "证件号码不对，请照证件再输一遍",
        "This ID number is not valid. Check the document and enter it again",
    ];
    let identity = typed::number(&fields::line("id_number", id_number, 40)?)
        .ok_or_else(|| fields::invalid_field("id_number", "unknown", messages))?;

    if is_only_holder(ctx, access.community(), voter, name, &identity)? {
        let messages = [
            "这是业主本人。本人投票不用登记；请别人代投的，请填那个人的姓名和证件号码",
            "These are the owner's own details. Enter the name and ID number of the person who will vote for them",
        ];
        return Err(fields::invalid_field("id_number", "own_agent", messages));
    }

    let today = communities::local_date(&communities::get(ctx, access)?, ctx.now)?;
    if is_minor(&identity, today) {
        let messages = [
            "按证件号码，这个人不满 18 周岁，不能替别人投票；请核对号码，或者另请一位成年人",
            "This ID number belongs to someone under 18, who cannot vote for an owner. Check the number, or choose an adult",
        ];
        return Err(fields::invalid_field("id_number", "minor", messages));
    }

    Ok(ctx.vault.keyed_digest("agent", &[&voter.poll_id, &identity.number]))
}

/// Whether this person is the sole owner. A co-owner may act for the other owners. Compares names
/// if the roll has no ID number.
fn is_only_holder(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    voter: &voter::Voter,
    name: &str,
    identity: &Identity,
) -> Result<bool> {
    let owners = holders::load_expected_owners(ctx, community, voter)?;
    if !owners.differs_from_roll() && id_digits::has_last_four(ctx, community, voter)? {
        let digest = ctx.vault.digest_id_number(community, &identity.number).digest;
        return Ok(holders::parse_holder_keys(voter)? == [OwnerId::new(digest)]);
    }
    Ok(owners.names == [typed::name(name)])
}

/// Whether the person is under 18. Only resident ID card numbers contain a birth date (GB 11643).
fn is_minor(identity: &Identity, today: Date) -> bool {
    let is_resident_id = identity.kind == IdentityKind::Person && identity.number.len() == 18;
    let birth_digits = identity.number.get(6..14).filter(|_| is_resident_id);
    let birth_date = birth_digits.and_then(|digits| Date::strptime("%Y%m%d", digits).ok());
    birth_date.is_some_and(|birth_date| {
        (birth_date.year().saturating_add(ADULT_AGE), birth_date.month(), birth_date.day())
            > (today.year(), today.month(), today.day())
    })
}

/// Whether any of the names belongs to a staff member who is known to work for the property
/// company.
fn includes_property_staff(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    names: &[String],
) -> Result<bool> {
    let names: Vec<String> = names.iter().map(|name| typed::name(name)).collect();
    let staff = membership::page(ctx.conn, access.community(), StaffCursor::START, i64::MAX)?;
    let is_named = |member: &str| names.iter().any(|own| name::is_same(own, &typed::name(member)));
    Ok(staff.iter().any(|member| member.membership.property_staff && is_named(&member.name)))
}

/// Withdraws a mandate that has not been used for a vote. It stays in the list.
pub fn withdraw(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    id: &MandateId,
) -> Result<()> {
    paper::check_carrier(ctx, access, poll)?;
    let stored = load(ctx, access, poll, id)?;

    // Lock the log first. Ballots from all polls are written in one transaction, which skips a
    // locked log but would block on the mandate's row.
    log::lock(ctx.conn, &poll.row.id)?;
    if poll.phase() > Phase::Closed || !mandate::withdraw(ctx.conn, id, ctx.now)? {
        return Err(Refusal::MandateEnded.into());
    }

    let details = [("voter", stored.row.number.into())];
    audit::record_in_community(ctx, access, Action::MandateWithdrawn, &poll.row.id, &details)
}
