//! Issues paper ballots: prints a stock of them, assigns them to voters, and records that a voter
//! has received one.

use yepiao_election::serial::Serial;
use yepiao_store::voting::paper::{self, Paper};
use yepiao_store::voting::voter::{self, Voter};

use crate::voting::balloting::casting::holders;
use crate::voting::balloting::casting::requests::{self, Audience, RequestKind};
use crate::voting::balloting::opening;
use crate::voting::balloting::opening::voters::VoterFilter;
use crate::voting::balloting::paper::{
    SERIAL_COLUMN, check_carrier, check_teller, decrypt_serial, digest, find,
};
use crate::voting::convening::prelude::*;

/// Maximum number of papers that can be printed in one request.
const MAX_PRINT_COUNT: u32 = 500;
/// Maximum number of papers in a poll. This is more than the number of voters in the largest
/// communities.
const MAX_PAPERS: i64 = 50_000;
const MAX_VOTERS_PER_REQUEST: usize = 500;

/// Creates `count` unassigned papers. Returns their serials, to be printed on the envelopes.
pub fn create_stock(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    count: u32,
) -> Result<Vec<Serial>> {
    check_teller(ctx, access, poll)?;
    poll.check_can_issue()?;

    let id = &poll.row.id;
    let count_too_large = Refusal::Field { field: "count", reason: FieldError::Large };
    if count == 0 {
        return Err(Refusal::Field { field: "count", reason: FieldError::Empty }.into());
    }
    if count > MAX_PRINT_COUNT
        || paper::count(ctx.conn, id)?.saturating_add(count.into()) > MAX_PAPERS
    {
        return Err(count_too_large.into());
    }

    let mut serials = Vec::new();
    for _ in 0..count {
        let (serial, digest) = generate_unused_serial(ctx, id)?;
        let paper_id: PaperId = ctx.new_id();
        let location = StorageLocation(SERIAL_COLUMN, &paper_id);
        let row = Paper {
            serial: ctx.vault.seal(ctx.rng, location, serial.to_string().as_bytes())?,
            id: paper_id,
            poll_id: id.to_owned(),
            digest,
            number: None,
            issued_by: None,
            issued_at: None,
            handed_by: None,
            handed_at: None,
            returned_by: None,
            returned_at: None,
            fate: None,
            because: None,
            log_idx: None,
            serial_digest: None,
            attested_by: None,
        };
        paper::add(ctx.conn, &row)?;
        serials.push(serial);
    }

    let details = [("papers", count.into())];
    audit::record_in_community(ctx, access, Action::PapersPrinted, id, &details)?;
    Ok(serials)
}

/// Generates a serial that is not yet used in this poll, and returns it with its digest.
fn generate_unused_serial(ctx: &mut Context<'_>, poll: &PollId) -> Result<(Serial, String)> {
    loop {
        let serial = Serial::random(ctx.rng);
        let digest = digest(ctx, poll, &serial);
        if paper::by_digest(ctx.conn, poll, &digest)?.is_none() {
            return Ok((serial, digest));
        }
    }
}

/// A voter who gets a paper.
pub struct PaperRequest {
    /// The voter's number on the roll.
    pub number: i64,
    /// The serial on the envelope that the teller is handing out. If it is `None`, the next
    /// unassigned paper is used.
    pub serial: Option<String>,
}

/// The voters who get papers.
pub enum Recipients {
    /// The voters who are listed in the request.
    Voters {
        list: Vec<PaperRequest>,
        /// Whether voters who already have a paper get a new one ([`super::reissue`]).
        reissue: bool,
    },
    /// All voters of a building who have no paper yet, except flats whose owner is unknown.
    Building {
        building: String,
        /// If set, only the voters in this stairwell get papers.
        stair: Option<String>,
    },
}

/// A paper assigned to a voter, with the data for its label.
pub struct IssuedPaper {
    /// The voter's number.
    pub number: i64,
    pub unit: UnitAddress,
    /// The voter's other units whose area is included in `area`.
    pub other_units: Vec<UnitAddress>,
    /// The masked name: `王**`.
    pub name: String,
    /// Area in 0.01 m², printed on the ballot.
    pub area: i64,
    /// The serial on the envelope: `ABCD-EFGH`.
    pub serial: String,
    /// Where to post the ballot. It is loaded only for printing.
    pub postal_address: Option<Zeroizing<String>>,
}

impl IssuedPaper {
    pub(super) fn new(voter: &Voter, serial: &Serial) -> Result<Self> {
        Ok(Self {
            number: voter.number,
            unit: opening::to_address(voter),
            other_units: column::from_json("poll_voters.other_units", &voter.other_units)?,
            name: voter.masked_name.clone(),
            area: voter.area,
            serial: serial.grouped(),
            postal_address: None,
        })
    }

    pub const fn is_postal(&self) -> bool {
        self.postal_address.is_some()
    }
}

/// Assigns paper ballots to voters. If `is_handed_over` is set, also records that the voters
/// received them in person.
pub fn issue(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    recipients: Recipients,
    is_handed_over: bool,
) -> Result<Vec<IssuedPaper>> {
    let caller = check_teller(ctx, access, poll)?;
    poll.check_can_issue()?;
    let id = &poll.row.id;
    voter::find_voter_list(ctx.conn, id)?.ok_or(Refusal::VotersNotFrozen)?;

    let selected_voters = match recipients {
        Recipients::Building { building, stair } => {
            let filter = VoterFilter { building: Some(building), stair, ..VoterFilter::default() };
            select_building_voters(ctx, access.community(), id, &filter)?
        }
        Recipients::Voters { list, reissue } => {
            select_listed_voters(ctx, access.community(), id, &list, reissue)?
        }
    };
    let from_stock_count = selected_voters.iter().filter(|(_, chosen)| chosen.is_none()).count();
    let limit =
        i64::try_from(from_stock_count.saturating_add(selected_voters.len())).unwrap_or(i64::MAX);
    let chosen_ids: Vec<PaperId> = selected_voters
        .iter()
        .filter_map(|(_, chosen)| Some(chosen.as_ref()?.id.clone()))
        .collect();
    let mut unused_papers = paper::list_unused_papers(ctx.conn, id, limit)?
        .into_iter()
        .filter(|paper| !chosen_ids.contains(&paper.id));

    let mut issued = Vec::new();
    for (voter, chosen) in &selected_voters {
        let next;
        let paper = match chosen {
            Some(paper) => paper,
            None => {
                next = unused_papers.next().ok_or(Refusal::PapersOut)?;
                &next
            }
        };

        if !paper::issue(ctx.conn, &paper.id, voter.number, caller.account(), ctx.now)? {
            return Err(Refusal::PaperIssued.into());
        }
        if is_handed_over {
            paper::mark_handed_over(ctx.conn, &paper.id, caller.account(), ctx.now)?;
            requests::end(ctx, access, poll, voter.number, RequestKind::Paper, Audience::Callers)?;
        }
        issued.push(IssuedPaper::new(voter, &decrypt_serial(ctx, paper)?)?);
    }

    let mut details = vec![("papers", issued.len().into()), ("handed", is_handed_over.into())];
    if let [paper] = issued.as_slice() {
        details.push(("voter", paper.number.into()));
    }
    audit::record_in_community(ctx, access, Action::PapersIssued, id, &details)?;
    Ok(issued)
}

fn select_building_voters(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    poll: &PollId,
    filter: &VoterFilter,
) -> Result<Vec<(Voter, Option<Paper>)>> {
    let voters: Vec<Voter> =
        voter::all(ctx.conn, poll)?.into_iter().filter(|voter| filter.matches(voter)).collect();
    if voters.is_empty() {
        return Err(filter.no_match_refusal().into());
    }

    let mut selected_voters = Vec::new();
    for row in voters {
        if paper::list_by_voter(ctx.conn, poll, row.number)?.is_empty()
            && holders::is_owner_known(ctx, community, &row)?
        {
            selected_voters.push((row, None));
        }
    }
    if selected_voters.is_empty() {
        return Err(Refusal::PapersComplete.into());
    }
    Ok(selected_voters)
}

/// The listed voters, each with the paper that the teller chose, if any.
fn select_listed_voters(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    poll: &PollId,
    list: &[PaperRequest],
    reissue: bool,
) -> Result<Vec<(Voter, Option<Paper>)>> {
    if list.is_empty() || list.len() > MAX_VOTERS_PER_REQUEST {
        let reason = if list.is_empty() { FieldError::Empty } else { FieldError::Large };
        return Err(Refusal::Field { field: "voters", reason }.into());
    }

    let mut selected_voters = Vec::new();
    for (index, request) in list.iter().enumerate() {
        let field_error = |field: &str, code, messages: Text<&str>| {
            Error::field(format!("/voters/{index}/{field}"), code, messages)
        };
        let unknown = ["名册里没有这个序号", "this voter is not on the roll"];
        let row = voter::by_number(ctx.conn, poll, request.number)?
            .ok_or_else(|| field_error("number", "unknown", unknown))?;
        holders::load_expected_owners(ctx, community, &row)?.check_known()?;

        let duplicate_message = ["这个序号写了两次", "this voter is listed twice"];
        if selected_voters.iter().any(|(other, _): &(Voter, _)| other.number == row.number) {
            return Err(field_error("number", "twice", duplicate_message));
        }
        if !reissue && !paper::list_by_voter(ctx.conn, poll, row.number)?.is_empty() {
            return Err(Refusal::PaperIssued.into());
        }

        let chosen = match &request.serial {
            None => None,
            Some(text) => {
                let not_printed_text =
                    ["没有印过这个编号", "no ballot was printed with this serial number"];
                let serial = Serial::parse(text)
                    .map_err(|_| field_error("serial", "unknown", not_printed_text))?;
                let digest = digest(ctx, poll, &serial);
                let stored = paper::by_digest(ctx.conn, poll, &digest)?;
                Some(stored.ok_or_else(|| field_error("serial", "unknown", not_printed_text))?)
            }
        };

        selected_voters.push((row, chosen));
    }
    Ok(selected_voters)
}

/// Records that a voter received the paper (已送达). Allowed for the poll's tellers, and for
/// canvassers in their own buildings.
pub fn record_handover(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    serial_text: &str,
) -> Result<IssuedPaper> {
    let caller = check_carrier(ctx, access, poll)?;
    poll.check_can_issue()?;
    if poll.has_lapsed(ctx.now) {
        return Err(poll.wrong_phase().into());
    }

    let (paper, serial) = find(ctx, poll, serial_text)?;
    let number = paper.number.ok_or(Refusal::PaperNotIssued)?;
    let id = &poll.row.id;
    let voter = voter::get(ctx.conn, id, number)?;
    access.check_building(&voter.building)?;
    holders::load_expected_owners(ctx, access.community(), &voter)?.check_known()?;
    if paper.returned_at.is_some() {
        return Err(Refusal::PaperReturned.into());
    }

    if paper::mark_handed_over(ctx.conn, &paper.id, caller.account(), ctx.now)? {
        requests::end(ctx, access, poll, number, RequestKind::Paper, Audience::Callers)?;
        let details = [("voter", number.into())];
        audit::record_in_community(ctx, access, Action::PaperHandedOver, id, &details)?;
    }
    IssuedPaper::new(&voter, &serial)
}
