//! Requests for a paper ballot or a new slip. A request only informs the staff; it does not void or
//! send anything.
//!
//! An owner who is away leaves a [phone number](super::callbacks). [`super::request_states`] tells
//! the owner what became of a request.
//!
//! A request is closed when the slip is replaced or delivered, the paper ballot is handed over,
//! somebody marks it as done, or voting ends. Casting a vote closes none: the staff would learn who
//! has voted by watching which requests disappear.

use yepiao_assembly::message::set::Decision;
use yepiao_election::log::opening::Maker;
use yepiao_election::rules::Identification;
use yepiao_store::voting::voter;
pub use yepiao_store::voting::voter_request::RequestKind;
use yepiao_store::voting::voter_request::{self, VoterRequest};

use crate::owners::messages;
use crate::voting::balloting::casting::callbacks::{self, Callback};
use crate::voting::balloting::casting::{CastingPoll, factor, session};
use crate::voting::balloting::opening::{addresses, voters};
use crate::voting::convening::prelude::*;

/// Maximum length of each part of an address, in characters.
const MAX_ADDRESS_PART_LEN: usize = 100;
const MAX_POSTAL_ADDRESS_LEN: usize = 200;
/// The time from midnight on the day of a request to its deadline, which is 19:00 the next day.
const DUE_AFTER_MIDNIGHT: TimeDelta = TimeDelta::hours(24 + 19);

text_enum! {
    /// The kind of voting assistance that an owner requests.
    pub enum Way {
        /// A new slip, brought to the door.
        Slip,
        /// A paper ballot, brought to the door.
        Paper,
        /// A slip by SMS.
        Sms,
        /// A paper ballot by post.
        Post,
        /// A paper ballot for a proxy.
        Proxy,
    }
}

impl Way {
    const fn kind(self) -> RequestKind {
        match self {
            Self::Slip | Self::Sms => RequestKind::Slip,
            Self::Paper | Self::Post | Self::Proxy => RequestKind::Paper,
        }
    }

    pub(super) const fn is_remote(self) -> bool {
        !matches!(self, Self::Slip | Self::Paper)
    }
}

impl From<RequestKind> for Way {
    fn from(kind: RequestKind) -> Self {
        match kind {
            RequestKind::Slip => Self::Slip,
            RequestKind::Paper => Self::Paper,
        }
    }
}

/// The details of an owner's request. It includes a phone number if and only if the owner is away.
pub struct RequestDetails {
    pub(super) way: Way,
    phone: Option<Zeroizing<String>>,
    address: Option<Zeroizing<String>>,
}

impl RequestDetails {
    pub fn new(way: Way, phone: Option<&str>, address: Option<&str>) -> Result<Self, Refusal> {
        let phone = match (way.is_remote(), phone) {
            (true, Some(phone)) => Some(Zeroizing::new(callbacks::parse_number(phone)?)),
            (true, None) => {
                return Err(Refusal::Field { field: "phone", reason: FieldError::Empty });
            }
            (false, Some(_)) => {
                return Err(Refusal::Field { field: "phone", reason: FieldError::Unknown });
            }
            (false, None) => None,
        };
        if address.is_some() && way != Way::Post {
            return Err(Refusal::Field { field: "address", reason: FieldError::Unknown });
        }

        let address = address.map(|text| fields::line("address", text, MAX_POSTAL_ADDRESS_LEN));
        Ok(Self { way, phone, address: address.transpose()?.map(Zeroizing::new) })
    }
}

impl From<RequestKind> for RequestDetails {
    fn from(kind: RequestKind) -> Self {
        Self { way: kind.into(), phone: None, address: None }
    }
}

pub(super) fn accepts_requests(poll: &Poll) -> bool {
    matches!(poll.phase(), Phase::Announced | Phase::Open)
}

/// The request options that are currently available to owners.
#[derive(Clone, Copy, Default)]
pub struct Offer {
    pub takes_requests: bool,
    pub has_slip_by_sms: bool,
}

pub fn find_offer(ctx: &mut Context<'_>, poll: &Poll) -> Result<Offer> {
    if !accepts_requests(poll) || poll.has_lapsed(ctx.now) {
        return Ok(Offer::default());
    }
    let Some(list) = voter::find_voter_list(ctx.conn, &poll.row.id)? else {
        return Ok(Offer::default());
    };

    let allows_sms = ctx.sms.check_sends_notices().is_ok()
        && factor::check_level_allowed(&poll.rules, Identification::Sms).is_ok();
    Ok(Offer {
        takes_requests: true,
        has_slip_by_sms: allows_sms
            && ctx.sms.is_available()
            && !poll.is_paper_only()
            && list.made_by == Maker::Service,
    })
}

/// Returns the deadline shown to both the owner and staff. It is the following evening, or the end
/// of voting if that is sooner.
pub fn due_at(poll: &Poll, requested_at: Timestamp) -> Timestamp {
    let next_evening = requested_at.beijing_midnight() + DUE_AFTER_MIDNIGHT;
    poll.ends_at().map_or(next_evening, |ends| ends.min(next_evening))
}

/// Records a request from the session's voter, and returns its id. No second factor is required,
/// because the voters who need a paper ballot are those who cannot receive the code.
pub fn create_with_slip(
    ctx: &mut Context<'_>,
    poll: &CastingPoll,
    secret: &str,
    details: &RequestDetails,
) -> Result<VoterRequestId> {
    let session = session::load_active_session(ctx, poll, secret)?;
    save_request(ctx, poll.poll_id(), session.number, details, true)
}

/// Records a request for the home at an address, in any format, and returns its id.
pub fn create_by_address(
    ctx: &mut Context<'_>,
    poll: &PollId,
    address: &UnitAddress,
    details: &RequestDetails,
) -> Result<VoterRequestId> {
    for (field, text) in
        [("building", &address.building), ("stair", &address.stair), ("room", &address.room)]
    {
        if text.chars().count() > MAX_ADDRESS_PART_LEN {
            return Err(Refusal::Field { field, reason: FieldError::Long }.into());
        }
    }

    let (loaded_poll, community) = polls::load_public(ctx, poll)?;
    if !accepts_requests(&loaded_poll) || voter::find_voter_list(ctx.conn, poll)?.is_none() {
        return Err(Refusal::RequestsClosed.into());
    }

    let unit = rolls::normalize_address(ctx, &community.id, address)?;
    let mut request = None;
    for number in addresses::list_voters_of_unit(ctx, poll, &unit)? {
        request = Some(save_request(ctx, poll, number, details, false)?);
    }
    if request.is_none() {
        polls::check_in_scope(ctx, &loaded_poll, address)?;
    }
    Ok(request.ok_or(Refusal::HomeUnknown)?)
}

fn save_request(
    ctx: &mut Context<'_>,
    poll: &PollId,
    number: i64,
    details: &RequestDetails,
    with_slip: bool,
) -> Result<VoterRequestId> {
    // Lock the poll, so that concurrent requests run one after another and the second one sees the
    // first.
    let locked_poll = polls::lock_as_system(ctx, poll)?;
    if !accepts_requests(&locked_poll) {
        return Err(Refusal::RequestsClosed.into());
    }
    if details.way.kind() == RequestKind::Slip {
        locked_poll.check_uses_slips()?;
    }
    if details.way == Way::Sms && !find_offer(ctx, &locked_poll)?.has_slip_by_sms {
        let messages = [
            "这次表决不能用短信发通知单；请改用邮寄或委托",
            "Slips cannot be sent by SMS for this poll. Choose postal delivery or a proxy",
        ];
        return Err(fields::invalid_field("way", "unknown", messages));
    }

    let wants = details.way.kind();
    let existing = voter_request::find_open_request(ctx.conn, poll, number, wants)?;
    let is_new = existing.is_none();
    let mut row = existing.unwrap_or_else(|| VoterRequest {
        id: ctx.new_id(),
        poll_id: poll.to_owned(),
        number,
        wants,
        with_slip: false,
        ends_with_vote: false,
        asked_at: ctx.now,
        ended_at: None,
        callbacks: None,
        is_remote: true,
    });

    row.with_slip |= with_slip;
    match &details.phone {
        Some(phone) => {
            let callback = Callback {
                way: details.way,
                phone: phone.clone(),
                address: details.address.clone(),
                is_address_approved: false,
            };
            callbacks::add(ctx, &mut row, callback)?;
        }
        None => row.is_remote = false,
    }

    if is_new {
        voter_request::add(ctx.conn, &row)?;
    } else {
        voter_request::renew(ctx.conn, &row)?;
    }
    Ok(row.id)
}

/// The recipients of the SMS that is sent when a request is closed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Audience {
    /// No message is needed, because the slip itself arrives by SMS.
    Nobody,
    /// Only people who left a callback number. An owner at home has already received the ballot.
    Callers,
    /// People who left a callback number, and the owner if a visit was requested.
    Requester,
}

/// Ends the voter's open request of this kind, if there is one.
pub(crate) fn end(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    number: i64,
    kind: RequestKind,
    audience: Audience,
) -> Result<()> {
    let Some(row) = voter_request::find_open_request(ctx.conn, &poll.row.id, number, kind)? else {
        return Ok(());
    };
    voter_request::set_end(ctx.conn, &row.id, Some(ctx.now))?;
    if audience == Audience::Nobody {
        return Ok(());
    }

    let mut phones: Vec<Zeroizing<String>> =
        callbacks::open(ctx, &row)?.into_iter().map(|callback| callback.phone).collect();
    phones.retain(|phone| !phone.starts_with('+'));
    if audience == Audience::Requester && !row.is_remote {
        let voter = voter::get(ctx.conn, &poll.row.id, number)?;
        let owner_phone = voters::phone(ctx, &voter)?.filter(|phone| !phones.contains(phone));
        phones.extend(owner_phone);
    }

    phones.iter().try_for_each(|phone| {
        messages::notify_of_decision(ctx, access.community(), Decision::RequestAnswered, phone, &[])
    })
}

/// Closes a request that was fulfilled by a visit. The request stays open if the owner is away or
/// if it was made after the visit.
pub(crate) fn close_after_visit(
    ctx: &mut Context<'_>,
    poll: &PollId,
    number: i64,
    kind: RequestKind,
    visited_at: Timestamp,
) -> Result<()> {
    let row = voter_request::find_open_request(ctx.conn, poll, number, kind)?;
    match row.filter(|row| row.callbacks.is_none() && row.asked_at <= visited_at) {
        Some(row) => Ok(voter_request::set_end(ctx.conn, &row.id, Some(ctx.now))?),
        None => Ok(()),
    }
}

/// Reopens the request that was closed by a mistaken record made at `recorded_at`.
pub(crate) fn reopen(
    ctx: &mut Context<'_>,
    poll: &PollId,
    number: i64,
    kind: RequestKind,
    recorded_at: Timestamp,
) -> Result<()> {
    let rows = voter_request::list_in_range(ctx.conn, poll, number, number)?;
    let has_open_request = rows.iter().any(|row| row.wants == kind && row.ended_at.is_none());
    match rows
        .iter()
        .rfind(|row| row.wants == kind)
        .filter(|row| !has_open_request && row.ended_at == Some(recorded_at))
    {
        Some(row) => Ok(voter_request::set_end(ctx.conn, &row.id, None)?),
        None => Ok(()),
    }
}

/// Returns when each open request in the caller's buildings was made.
pub(crate) fn list_open_times(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Vec<Timestamp>> {
    if !accepts_requests(poll) {
        return Ok(Vec::new());
    }

    let mut rows = voter_request::list_open_requests(ctx.conn, &poll.row.id)?;
    rows.retain(|(_, voter)| access.may_work_in(&voter.building));
    // A home can ask for both a slip and a paper ballot, but counts once.
    let by_voter: BTreeMap<i64, Timestamp> =
        rows.iter().rev().map(|(row, _)| (row.number, row.asked_at)).collect();
    Ok(by_voter.into_values().collect())
}

/// Loads a request. A canvasser can load only those of their own buildings.
pub(super) fn load(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
    id: &VoterRequestId,
) -> Result<VoterRequest> {
    let row = voter_request::by_id(ctx.conn, poll, id)?.ok_or(Error::NotFound)?;
    let voter = voter::get(ctx.conn, poll, row.number)?;
    access.check_building(&voter.building)?;
    Ok(row)
}

/// Marks a request as done, unless it is already closed.
pub fn mark_done(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    id: &VoterRequestId,
) -> Result<()> {
    let row = load(ctx, access, &poll.row.id, id)?;
    if row.ended_at.is_some() {
        return Ok(());
    }

    end(ctx, access, poll, row.number, row.wants, Audience::Requester)?;
    let details = [("voter", row.number.into()), ("wants", row.wants.as_str().into())];
    audit::record_in_community(ctx, access, Action::RequestDone, &poll.row.id, &details)
}
