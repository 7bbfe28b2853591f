//! Records the hand-out of a whole stairwell's papers from its signature list (签收表).
//!
//! Canvassers use these lists, so nothing here may show whether an envelope has come back.

use yepiao_store::voting::memo::MemoKind;
use yepiao_store::voting::paper::{self, Paper};
use yepiao_store::voting::voter::{self, Voter};

use crate::accounts::two_people::Person;
use crate::voting::balloting::casting::requests::{self, Audience, RequestKind};
use crate::voting::balloting::paper::{MAX_ACTS, check_carrier};
use crate::voting::convening::documents;
use crate::voting::convening::memos::{self, MemoContent};
use crate::voting::convening::prelude::*;

pub(crate) const FOLDER_PREFIX: &str = "hand-out-";

#[derive(Clone, Serialize, Deserialize)]
pub struct HandOutList {
    /// The list's number within the poll, from 1.
    pub number: usize,
    pub building: String,
    pub stair: String,
    /// The numbers of the voters whose paper was handed out.
    pub voters: Vec<i64>,
    /// The name of the person who confirmed the list.
    pub by: String,
    pub at: Timestamp,
}

impl MemoContent for HandOutList {
    const KIND: MemoKind = MemoKind::HandOut;
    const ACTION: Action = Action::StairwellHandedOut;
    const LIMIT: usize = MAX_ACTS;
}

impl HandOutList {
    /// The document folder for photos of the signed list.
    pub fn folder(&self) -> String {
        format!("{FOLDER_PREFIX}{}", self.number)
    }
}

pub fn list(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<HandOutList>> {
    memos::read(ctx, poll)
}

/// Where the delivery register finds the evidence for a hand-out.
#[derive(Clone, Copy)]
pub struct Citation {
    /// The list's number.
    pub list: usize,
    pub has_photo: bool,
}

/// Maps the number of each voter on a list to that list.
pub(crate) fn load_citations(ctx: &mut Context<'_>, poll: &Poll) -> Result<HashMap<i64, Citation>> {
    let id = &poll.row.id;
    let lists = list(ctx, poll)?;
    let folders: Vec<String> = lists.iter().map(HandOutList::folder).collect();
    let filled = documents::list_folders_with_files(
        ctx,
        folders.iter().map(|folder| (id, folder.as_str())),
    )?;

    let mut citations = HashMap::new();
    for (list, folder) in lists.iter().zip(&folders) {
        let has_photo = filled.contains(&(id, folder.as_str()));
        let citation = Citation { list: list.number, has_photo };
        citations.extend(list.voters.iter().map(|voter| (*voter, citation)));
    }
    Ok(citations)
}

/// A voter who was issued a paper.
pub struct Addressee {
    pub voter: Voter,
    pub is_handed_out: bool,
}

/// Lists the voters with a paper in the caller's buildings, in the order of the roll.
pub fn list_addressees(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Vec<Addressee>> {
    check_carrier(ctx, access, poll)?;

    let papers = paper::all(ctx.conn, &poll.row.id)?;
    let issued: HashSet<i64> = papers.iter().filter_map(|row| row.number).collect();
    let mut handed: HashSet<i64> =
        papers.iter().filter_map(|row| row.handed_at.and(row.number)).collect();
    handed.extend(list(ctx, poll)?.into_iter().flat_map(|list| list.voters));

    Ok(voter::all(ctx.conn, &poll.row.id)?
        .into_iter()
        .filter(|voter| issued.contains(&voter.number) && access.may_work_in(&voter.building))
        .map(|voter| Addressee { is_handed_out: handed.contains(&voter.number), voter })
        .collect())
}

/// Records that a stairwell's papers were handed out, except to the voters with these numbers.
///
/// After voting, staff know the turnout and could invent hand-outs. A list is then kept as evidence
/// for the filing, but the result still discloses its ballots as unrecorded.
pub fn record(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    building: &str,
    stair: &str,
    except: &[i64],
) -> Result<HandOutList> {
    let caller = check_carrier(ctx, access, poll)?;
    poll.check_phase(Phase::Announced..Phase::Filed)?;
    access.check_building(building)?;

    let id = &poll.row.id;
    let residents = voter::list_by_stairwell(ctx.conn, id, building, stair)?;
    let numbers: Vec<i64> = residents.iter().map(|voter| voter.number).collect();
    if except.iter().any(|number| !numbers.contains(number)) {
        return Err(Refusal::Field { field: "except", reason: FieldError::Unknown }.into());
    }

    let earlier_lists = list(ctx, poll)?;
    let listed = earlier_lists.iter().flat_map(|list| &list.voters);
    let skipped: HashSet<i64> = listed.chain(except).copied().collect();

    let is_in_time = poll.phase() < Phase::Closed && !poll.has_lapsed(ctx.now);
    let mut voters = Vec::new();
    for number in numbers.into_iter().filter(|number| !skipped.contains(number)) {
        let papers = paper::list_by_voter(ctx.conn, id, number)?;
        let is_due = papers.iter().all(|row| row.handed_at.is_none());
        // A building's print job has each voter's first paper. Replacements go out one by one.
        let Some(row) = papers.first().filter(|_| is_due) else { continue };

        if is_in_time && !was_received_by(ctx, poll, row, &caller)? {
            paper::mark_handed_over(ctx.conn, &row.id, caller.account(), ctx.now)?;
        }
        requests::end(ctx, access, poll, number, RequestKind::Paper, Audience::Callers)?;
        voters.push(number);
    }
    if voters.is_empty() {
        return Err(Refusal::NothingToHandOut.into());
    }

    let list = HandOutList {
        number: earlier_lists.len().saturating_add(1),
        building: building.to_owned(),
        stair: stair.to_owned(),
        voters,
        by: caller.name().to_owned(),
        at: ctx.now,
    };
    memos::add(ctx, access, poll, &list)?;
    Ok(list)
}

/// An envelope can come back before its list is confirmed. Whoever received it cannot also vouch
/// for its hand-out, which then stays disclosed as unrecorded.
fn was_received_by(
    ctx: &mut Context<'_>,
    poll: &Poll,
    row: &Paper,
    person: &Person,
) -> Result<bool> {
    match row.returned_by.as_ref().zip(row.returned_at) {
        Some((account, at)) => Ok(poll.identify_at(ctx, account, at)?.may_be_same_as(person)),
        None => Ok(false),
    }
}
