//! Decides which polls accept advance identity checks, and tells owners how to get one.

use yepiao_assembly::duties::CompanyDecision;
use yepiao_assembly::notice::{Kind, Notice, Part};
use yepiao_election::channels::approval::Method;
use yepiao_election::log::opening::Maker;
use yepiao_election::rules::Identification;
use yepiao_store::accounts::{community, membership};
use yepiao_store::owners::identity_check;
use yepiao_store::voting::{poll, poll_staff, voter};

use crate::accounts::offices;
use crate::accounts::roles;
use crate::owners::identity_checks::VALID_FOR;
use crate::voting::balloting::casting::independence;
use crate::voting::convening::polls::{Contact, contact};
use crate::voting::convening::prelude::*;

const MAX_NAMED_WITNESSES: usize = 4;
/// Photos stop this long before voting ends, so that every one can be reviewed and disputed in time.
const PHOTOS_CLOSE_BEFORE: TimeDelta = TimeDelta::days(1);
const PHOTO_SENTENCE: &str = "用手机投票的，请先扫公告上的二维码登记：拍一张身份证照片，由会议工作人员或监督人员核对，\
    投票截止前 24 小时停止受理；也可以事先当面核验。登记通过后扫通知单投票。";
const LIVE_SENTENCE: &str =
    "用手机投票的，请先扫公告上的二维码登记，带身份证请工作人员事先当面核验一次，再扫通知单投票。";
const LINK_SENTENCE: &str = "拿不到通知单的，经两位工作人员各自当面或视频核对，也能用手机投票。";
const PAPER_SENTENCE: &str = "不登记的，仍可用纸质选票。";

/// Information for owners on how to get an in-person identity check.
#[derive(Default)]
pub struct CheckOffer {
    /// Whether a check will let the owner vote in the poll, as well as open My Home.
    pub opens_ballot: bool,
    /// The names of some of the tellers.
    pub witnesses: Vec<String>,
    pub contact: Option<Contact>,
    /// The poll that is closest to voting.
    pub poll: Option<PollId>,
    /// Whether two live approvals replace the slip in that poll.
    pub gives_links: bool,
}

/// Whether an owner who was checked in advance can vote in this poll without a code.
pub(crate) fn accepts_checks(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    let rules = poll.rules.rules();
    if poll.is_paper_only()
        || !rules.takes_electronic_votes()
        || !rules.identity_level.value.contains(&Identification::Witness)
        || identity_check::predates_checks(ctx.conn, &poll.row.id)?
    {
        return Ok(false);
    }

    // Owners ask for a check on the community's page, which a rehearsal does not have.
    let community = community::by_id(ctx.conn, &poll.row.community_id)?.ok_or(Error::NotFound)?;
    Ok(community.rehearsal_of.is_none())
}

/// Whether a poll that accepts checks accepts one by this method.
///
/// The property company can reach the letterboxes, has copies of ID cards and usually supplied the
/// roll's numbers. So photos and calls never count in a poll that hires or dismisses it.
pub fn accepts_method(poll: &Poll, method: Method) -> bool {
    let allows = |level| poll.rules.rules().identity_level.value.contains(&level);
    match method {
        Method::InPerson => true,
        Method::Video => allows(Identification::TwoWitnesses),
        Method::Call => allows(Identification::TwoWitnesses) && !decides_on_company(poll),
        Method::Photo => allows(Identification::Photo) && !decides_on_company(poll),
    }
}

pub(crate) fn decides_on_company(poll: &Poll) -> bool {
    poll.items.iter().enumerate().any(|(position, item)| {
        let decision = poll.meaning.of_item(position).resolve(item).company_decision;
        decision.is_some_and(|decision| decision != CompanyDecision::Plan)
    })
}

/// Whether the service gives a ballot link to a phone with two live approvals.
pub(crate) fn gives_links(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    let list = voter::find_voter_list(ctx.conn, &poll.row.id)?;
    Ok(accepts_checks(ctx, poll)?
        && poll.rules.rules().identity_level.value.contains(&Identification::TwoWitnesses)
        && list.is_none_or(|list| list.made_by == Maker::Service))
}

/// Whether owners can register with a photo now. Between polls, they register for the next one.
pub fn takes_photos(ctx: &mut Context<'_>, community: &CommunityId) -> Result<bool> {
    let mut polls = list_accepting_polls(ctx, community)?;
    polls.retain(|poll| accepts_method(poll, Method::Photo));
    if polls.is_empty() {
        return Ok(ctx.has_public_address && list_running_polls(ctx, community)?.is_empty());
    }
    Ok(polls.iter().filter_map(Poll::ends_at).all(|end| ctx.now < end - PHOTOS_CLOSE_BEFORE))
}

/// Whether a registration with a photo is possible now, and would count in this poll.
pub fn takes_photos_for(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    Ok(accepts_checks(ctx, poll)?
        && accepts_method(poll, Method::Photo)
        && takes_photos(ctx, &poll.row.community_id)?)
}

/// Whether the polls that come next accept an approval by this method.
pub(crate) fn is_accepted_next(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    method: Method,
) -> Result<bool> {
    let polls = list_accepting_polls(ctx, community)?;
    Ok(polls.iter().all(|poll| is_later(poll, &polls) || accepts_method(poll, method)))
}

/// Counts the checks that were made late enough to be valid during this poll. Returns `None` if the
/// poll does not accept checks.
pub fn count_checks(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<i64>> {
    if !accepts_checks(ctx, poll)? {
        return Ok(None);
    }

    let from = poll.row.public_since.unwrap_or(ctx.now) - VALID_FOR;
    let until = poll.ends_at().unwrap_or(Timestamp::MAX);
    Ok(Some(identity_check::count_between(ctx.conn, &poll.row.community_id, from, until)?))
}

/// Lists the public polls whose voting has not ended, with the one closest to voting last.
pub(crate) fn list_running_polls(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<Vec<Poll>> {
    community::by_id(ctx.conn, community)?.ok_or(Error::NotFound)?;
    let mut rows = poll::page(ctx.conn, community, true, TimeCursor::START, i64::MAX)?;
    rows.retain(|row| (Phase::RollPublished..=Phase::Open).contains(&row.state));
    rows.sort_by_key(|row| row.state);
    rows.into_iter().map(|row| Poll::read(ctx, row)).collect()
}

/// Lists the running polls that accept checks.
pub(crate) fn list_accepting_polls(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<Vec<Poll>> {
    let mut accepting = Vec::new();
    for poll in list_running_polls(ctx, community)? {
        if accepts_checks(ctx, &poll)? {
            accepting.push(poll);
        }
    }
    Ok(accepting)
}

/// Whether voting in this poll begins only after another poll that accepts checks has ended. Until
/// then, an owner must not be told that her approval does not count.
pub(crate) fn is_later(poll: &Poll, accepting: &[Poll]) -> bool {
    let opens = poll.announcement().map_or(Timestamp::MAX, |meeting| meeting.opens);
    poll.phase() < Phase::Open
        && accepting.iter().any(|other| other.ends_at().is_some_and(|end| end <= opens))
}

/// Returns the id of the poll whose rules apply to a check by the caller.
pub fn find_governing_poll(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
) -> Result<Option<PollId>> {
    let polls = list_accepting_polls(ctx, access.community())?;
    let mut governing = polls.iter().min_by_key(|poll| is_later(poll, &polls));
    for poll in &polls {
        if access.is_appointed(ctx, &poll.row.id, &[Role::Teller, Role::Canvasser])? {
            governing = Some(poll);
        }
    }
    Ok(governing.map(|poll| poll.row.id.clone()))
}

/// Describes the poll that is closest to voting, or else the community's own witnesses.
pub fn find(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Option<CheckOffer>> {
    let Some(poll) = list_running_polls(ctx, community)?.pop() else {
        return find_between_polls(ctx, community);
    };

    Ok(Some(CheckOffer {
        opens_ballot: accepts_checks(ctx, &poll)?,
        witnesses: list_witnesses(ctx, &poll)?,
        contact: contact::find(ctx, &poll.row.id)?,
        gives_links: gives_links(ctx, &poll)?,
        poll: Some(poll.row.id),
    }))
}

fn find_between_polls(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<Option<CheckOffer>> {
    let mut staff = membership::page(ctx.conn, community, StaffCursor::START, i64::MAX)?;
    staff.retain(|row| roles::is_witness(row.membership.role));
    let has_witness = !staff.is_empty() || offices::has_supervising_staff(ctx, community)?;
    if !has_witness || rolls::latest(ctx, community)?.is_none() {
        return Ok(None);
    }

    let tellers = staff.into_iter().filter(|row| row.membership.role == Role::Teller);
    let witnesses = tellers.map(|row| row.name).take(MAX_NAMED_WITNESSES).collect();
    Ok(Some(CheckOffer { witnesses, ..CheckOffer::default() }))
}

/// Lists the tellers who can check owners. Canvassers are omitted, because they can only work in
/// their own buildings.
fn list_witnesses(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<String>> {
    let tellers = poll_staff::list_accounts(ctx.conn, &poll.row.id, Role::Teller)?;
    independence::name_able_witnesses(ctx, poll, &tellers, MAX_NAMED_WITNESSES)
}

/// Names some of the members who can check an owner who has registered.
pub fn list_reviewers(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Vec<String>> {
    let mut staff = membership::page(ctx.conn, community, StaffCursor::START, i64::MAX)?;
    staff.retain(|row| row.membership.role == Role::Member && !row.membership.property_staff);

    if rolls::latest(ctx, community)?.is_none() {
        return Ok(Vec::new());
    }

    let Some(poll) = list_running_polls(ctx, community)?.pop() else {
        return Ok(staff.into_iter().map(|row| row.name).take(MAX_NAMED_WITNESSES).collect());
    };
    let members: Vec<_> = staff.into_iter().map(|row| row.membership.account_id).collect();
    independence::name_able_witnesses(ctx, &poll, &members, MAX_NAMED_WITNESSES)
}

/// Tells owners in a draft meeting notice how to register.
pub(crate) fn add_to_notice(ctx: &mut Context<'_>, poll: &Poll, draft: &mut Notice) -> Result<()> {
    if draft.kind == Kind::Meeting
        && ctx.has_public_address
        && accepts_checks(ctx, poll)?
        && let Some(part) = draft.parts.iter_mut().find(|part| part.part == Part::PlaceAndWay)
    {
        let takes_photos = accepts_method(poll, Method::Photo);
        part.text.push_str(if takes_photos { PHOTO_SENTENCE } else { LIVE_SENTENCE });
        if gives_links(ctx, poll)? {
            part.text.push_str(LINK_SENTENCE);
        }
        part.text.push_str(PAPER_SENTENCE);
    }
    Ok(())
}
