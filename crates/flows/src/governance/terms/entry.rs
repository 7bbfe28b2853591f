//! Enters a committee that was elected outside this service, and changes a term's dates, offices
//! and members' details.

use yepiao_assembly::duties::Law;
use yepiao_assembly::english::english_flat;
use yepiao_assembly::term::proposal::{Change, Details, Settings, Typist};
use yepiao_assembly::term::{EventKind, Member, Office, Standing, Term, add_years, notices};
use yepiao_store::owners::roll;

use crate::accounts::committee::{
    StoredTerm, guards, insert_term, load_law_and_today, lock_current, roles, sides,
};
use crate::accounts::prelude::*;
use crate::base::fields::MAX_NAME_LEN;
use crate::governance::terms::events::{build_manual_event, convert_fault};
use crate::governance::terms::proposals::{Submission, submit};
use crate::governance::terms::{Announcement, post_announcement, sales};
use crate::owners::claims;

/// Maximum number of seats, and of alternates.
const MAX_SEATS: u16 = 25;
/// Maximum number of people in one term, including former members.
const MAX_MEMBERS: usize = 200;

/// A member or an alternate as entered, before validation.
pub struct NewMember {
    pub name: String,
    /// The member's flat. If `None`, the flat is looked up by name.
    pub unit: Option<UnitAddress>,
    pub office: Office,
}

pub struct NewTerm {
    pub starts_on: Date,
    pub ends_on: Date,
    pub seats: u16,
    pub members: Vec<NewMember>,
    /// The alternates, in the order in which they fill vacancies.
    pub alternates: Vec<NewMember>,
}

fn check_dates(law: &Law, today: Date, starts_on: Date, ends_on: Date) -> Result<()> {
    if add_years(today, 1).is_none_or(|limit| starts_on > limit) {
        let messages = [
            "任期的第一天太远了，请核对年份",
            "The term starts too far in the future. Check the year",
        ];
        return Err(Error::field("/starts_on", "future", messages));
    }

    let years = law.term_years.value.max;
    if ends_on > starts_on
        && add_years(starts_on, years).is_some_and(|latest_end| ends_on <= latest_end)
    {
        return Ok(());
    }

    let messages = [
        format!("任期的最后一天要晚于第一天，一届最长 {years} 年"),
        format!("The last day must be after the first, and a term can last at most {years} years"),
    ];
    Err(Error::field("/ends_on", "term_length", messages))
}

/// Validates a member. `pointer` is the member's JSON pointer in the request, and `others` is the
/// rest of the committee.
fn build_member(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    pointer: &str,
    new_member: &NewMember,
    others: &[Member],
) -> Result<Member> {
    let name = fields::line_at(format!("{pointer}/name"), &new_member.name, MAX_NAME_LEN)?;

    if others.iter().any(|other| other.left_on().is_none() && other.name == name) {
        let messages = [
            format!("“{name}”写了两次。同名的两位，请在姓名后面加上楼栋，如“{name}（3栋）”"),
            format!(
                "“{name}” appears twice. If two people share a name, add the building in brackets after the name"
            ),
        ];
        return Err(Error::field(format!("{pointer}/name"), "namesake", messages));
    }

    let holding = match &new_member.unit {
        None => None,
        Some(unit) => {
            let unit = claims::validate_unit(unit)?;
            let number = roll::latest_version_number(ctx.conn, community)?;
            let name_on_roll = name.split(['（', '(']).next().unwrap_or(&name);
            let messages = [
                format!(
                    "名册上 {unit} 没有叫“{name_on_roll}”的业主。请核对姓名和房号，或者不填房号"
                ),
                format!(
                    "The roll has no owner “{name_on_roll}” at {unit}. Check both, or leave the flat out",
                    unit = english_flat(&unit)
                ),
            ];
            let holding = sales::find_holding(ctx, community, number, &unit, name_on_roll)?;
            let pointer = format!("{pointer}/unit");
            Some(holding.ok_or_else(|| Error::field(pointer, "not_on_roll", messages))?)
        }
    };

    Ok(Member::new(ctx.new_uuid(), name, holding))
}

/// Posts the committee's members, their offices and the term's dates on the board.
pub(super) fn announce_members(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    by: &AccountId,
    term: &mut Term,
) -> Result<()> {
    let title_and_text = notices::describe_members(term);
    let announcement = Announcement { title_and_text, ..Announcement::default() };
    term.notice = Some(post_announcement(ctx, community, Some(by), announcement)?.into());
    Ok(())
}

fn check_member_counts(new_term: &NewTerm) -> Result<()> {
    if !(1..=MAX_SEATS).contains(&new_term.seats)
        || new_term.members.len() > usize::from(new_term.seats)
    {
        let messages = [
            format!("委员名额不能少于填写的委员人数，最多 {MAX_SEATS} 名"),
            format!("There must be at least as many seats as members, and at most {MAX_SEATS}"),
        ];
        return Err(Error::field("/seats", "seats", messages));
    }
    if new_term.members.iter().filter(|member| member.office == Office::Director).count() > 1 {
        let messages = ["主任只能有一位", "There can be only one committee director"];
        return Err(Error::field("/members", "directors", messages));
    }
    fields::check_all(&[
        new_term
            .members
            .is_empty()
            .then_some(Refusal::Field { field: "members", reason: FieldError::Empty }),
        (new_term.alternates.len() > usize::from(MAX_SEATS))
            .then_some(Refusal::Field { field: "alternates", reason: FieldError::Long }),
    ])
}

fn build_term(ctx: &mut Context<'_>, community: &CommunityId, new_term: &NewTerm) -> Result<Term> {
    check_member_counts(new_term)?;

    let mut members = Vec::new();
    for (field, entries) in [("members", &new_term.members), ("alternates", &new_term.alternates)] {
        for (index, entry) in entries.iter().enumerate() {
            let pointer = format!("/{field}/{index}");
            let mut member = build_member(ctx, community, &pointer, entry, &members)?;
            member.office = entry.office;
            members.push(member);
        }
    }
    sales::match_flats_by_name(ctx, community, &mut members)?;

    let dates = [new_term.starts_on, new_term.ends_on];
    Ok(Term::new(dates, new_term.seats, None, members, new_term.members.len()))
}

/// Whether the caller may still change a term that has ended. A committee may not, or it could give
/// itself more time.
fn may_edit_ended_term(access: &CommunityAccess, term: &Term, today: Date) -> bool {
    roles::is_supervisor(access) || term.find_typist(&access.caller().account, today).is_some()
}

/// Enters a committee that was elected outside this service, to replace the current one. Returns
/// the term that is current afterwards.
pub fn create_term(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    new_term: &NewTerm,
) -> Result<(StoredTerm, Submission)> {
    let community = access.community();
    let caller = &access.caller().account;
    let previous_term = lock_current(ctx, community)?;
    let (law, today) = load_law_and_today(ctx, community)?;
    if let Some(previous_term) = &previous_term {
        guards::check_no_own_recall(ctx, access, previous_term)?;
        let term = &previous_term.term;
        if term.has_ended(today)
            && !may_edit_ended_term(access, term, today)
            && !term.is_caretaker(caller)
        {
            return Err(Refusal::TermEnded.into());
        }
    }

    check_dates(law, today, new_term.starts_on, new_term.ends_on)?;
    let mut term = build_term(ctx, community, new_term)?;
    term.entered_by = Some(sides::find_side(access, previous_term.as_ref()));

    let Some(mut stored_term) = previous_term else {
        return Ok((begin_term(ctx, community, caller, None, term, false)?, Submission::InForce));
    };
    let submission = submit(ctx, access, &mut stored_term, Change::NewTerm(Box::new(term)))?;
    Ok((stored_term, submission))
}

/// Posts and stores a term that the account `by` entered manually. `is_checked` means that it
/// needed a second approver.
pub(super) fn begin_term(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    by: &AccountId,
    previous_term: Option<StoredTerm>,
    mut term: Term,
    is_checked: bool,
) -> Result<StoredTerm> {
    let (_, today) = load_law_and_today(ctx, community)?;
    term.typist = Some(Typist {
        account: by.to_string(),
        on: today,
        latest_end: is_checked.then_some(term.ends_on()),
    });

    announce_members(ctx, community, by, &mut term)?;
    let stored_term = insert_term(ctx, community, previous_term, term)?;
    stored_term.log(ctx, Some(by), Action::TermBegun, &[])?;
    Ok(stored_term)
}

/// Updates the members' roles after a change. Posts a new list of members if its title and text
/// differ from `before`.
fn follow_change(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    by: &AccountId,
    before: &(String, String),
) -> Result<()> {
    if notices::describe_members(&stored_term.term) != *before {
        announce_members(ctx, &stored_term.community, by, &mut stored_term.term)?;
    }
    roles::sync_roles_with_offices(ctx, stored_term, Some(by))?;
    stored_term.log(ctx, Some(by), Action::TermChanged, &[])
}

/// Sets a term's dates, director and deputy directors.
pub fn update_term(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &mut StoredTerm,
    settings: Settings,
) -> Result<Submission> {
    let (law, today) = load_law_and_today(ctx, access.community())?;
    // Only revoking the order can bring an annulled committee back.
    if stored_term.term.is_annulled() {
        return Err(Refusal::TermEnded.into());
    }
    if stored_term.term.has_ended(today) && !may_edit_ended_term(access, &stored_term.term, today) {
        return Err(Refusal::TermEnded.into());
    }
    if stored_term
        .term
        .director()
        .is_some_and(|old| old.account.is_some() && settings.director.as_ref() != Some(&old.id))
    {
        roles::check_may_replace_account(ctx, access, stored_term)?;
    }
    if stored_term.term.poll.is_some() && settings.starts_on != stored_term.term.starts_on {
        let messages = [
            "任期从选举结果生效的那天算起，不能改",
            "The term must start on the day the election result became final",
        ];
        return Err(Error::field("/starts_on", "fixed", messages));
    }

    check_dates(law, today, settings.starts_on, settings.ends_on)?;
    submit(ctx, access, stored_term, Change::Settings(settings))
}

pub(super) fn set_settings(term: &mut Term, settings: &Settings) -> Result<()> {
    if term.set_dates(settings.starts_on, settings.ends_on).is_err() {
        let messages = [
            "已经登记的变动要在任期之内，请核对这两个日期",
            "The term must cover all the changes already recorded. Check both dates",
        ];
        return Err(Error::field("/ends_on", "outside_term", messages));
    }
    term.set_offices(settings.director.as_deref(), &settings.deputies).map_err(convert_fault)
}

pub(super) fn apply_settings(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    by: &AccountId,
    settings: &Settings,
) -> Result<()> {
    let (_, today) = load_law_and_today(ctx, &stored_term.community)?;
    let term = &mut stored_term.term;
    let before = notices::describe_members(term);
    let old_director = term.director().map(|member| member.id.clone());

    if settings.ends_on != term.ends_on() && term.find_typist(by, today).is_none() {
        term.typist =
            Some(Typist { account: by.to_string(), on: today, latest_end: Some(term.ends_on()) });
    }
    set_settings(term, settings)?;
    if old_director != settings.director {
        // Cancel the invitations of the old and the new director, because they would grant the
        // roles of their previous offices.
        for id in old_director.iter().chain(&settings.director) {
            if let Some(member) = term.find_member_mut(id) {
                roles::withdraw_invitation(ctx, &stored_term.community, member)?;
            }
        }
    }

    follow_change(ctx, stored_term, by, &before)
}

/// Rejects changes to a former member, and name changes for a member who is facing recall.
fn check_details(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
    id: &str,
    name: &str,
) -> Result<()> {
    let member =
        stored_term.term.find_member(id).filter(|member| member.standing() != Standing::Left);
    let member = member.ok_or(Refusal::NotSitting)?;
    if member.name != name && guards::is_being_recalled(ctx, stored_term, member)? {
        let messages = [
            "罢免这位委员的表决还没有结束，现在不能改姓名",
            "The name cannot change while the member's recall is being voted on",
        ];
        return Err(Error::field("/name", "fixed", messages));
    }
    Ok(())
}

/// Corrects a member's name and flat, which also clears any doubt about their ownership. `account`
/// links the member to an existing staff account.
pub fn update_member(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &mut StoredTerm,
    id: &str,
    account: Option<&AccountId>,
    new_member: &NewMember,
) -> Result<Submission> {
    let old_account = stored_term.term.find_member(id).ok_or(Error::NotFound)?.account.clone();
    let others: Vec<Member> =
        stored_term.term.members.iter().filter(|member| member.id != id).cloned().collect();
    let mut corrected = build_member(ctx, access.community(), "", new_member, &others)?;
    sales::match_flats_by_name(ctx, access.community(), std::slice::from_mut(&mut corrected))?;
    check_details(ctx, stored_term, id, &corrected.name)?;

    let account = account.filter(|account| old_account.as_deref() != Some(account.as_str()));
    if let Some(account) = account {
        if old_account.is_some() {
            roles::check_may_replace_account(ctx, access, stored_term)?;
        }
        roles::check_linkable(ctx, stored_term, id, account)?;
    }

    let details = Details {
        member: id.to_owned(),
        name: corrected.name,
        holding: corrected.holding,
        account: account.map(AccountId::to_string),
    };
    submit(ctx, access, stored_term, Change::Details(details))
}

pub(super) fn apply_details(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    by: &AccountId,
    details: Details,
) -> Result<()> {
    check_details(ctx, stored_term, &details.member, &details.name)?;

    let before = notices::describe_members(&stored_term.term);
    if let Some(member) = stored_term.term.find_member_mut(&details.member) {
        member.name = details.name;
        member.holding = details.holding;
    }
    if let Some(account) = details.account.map(AccountId::new) {
        roles::link_staff_account(ctx, stored_term, by, &details.member, &account)?;
    }
    follow_change(ctx, stored_term, by, &before)
}

/// Adds the winner of a by-election that was held outside this service.
pub fn add_member(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &mut StoredTerm,
    new_member: &NewMember,
    day: Option<Date>,
) -> Result<Submission> {
    if stored_term.term.members.len() >= MAX_MEMBERS {
        return Err(Refusal::NoVacancy.into());
    }

    let mut member =
        build_member(ctx, access.community(), "", new_member, &stored_term.term.members)?;
    sales::match_flats_by_name(ctx, access.community(), std::slice::from_mut(&mut member))?;
    let event = build_manual_event(ctx, stored_term, EventKind::Elected, &member.id, day)?;
    submit(ctx, access, stored_term, Change::NewMember(Box::new(member), event))
}
