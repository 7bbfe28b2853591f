//! Lists the questions and the paper ballots to print. Only papers that are issued to a voter and
//! not yet returned are listed.

use yepiao_election::package::Agenda;
use yepiao_store::voting::paper::{self, Paper};
use yepiao_store::voting::voter::{self, Voter};
use yepiao_store::voting::voter_request;

use crate::voting::balloting::casting::callbacks;
use crate::voting::balloting::opening::voters::VoterFilter;
use crate::voting::balloting::paper::hand_out::IssuedPaper;
use crate::voting::balloting::paper::{check_teller, decrypt_serial};
use crate::voting::convening::prelude::*;

/// Returns the questions and each voter's latest paper, in the order of the roll. Fails if no
/// papers were issued. Only the poll's tellers may call this.
pub fn list_printable_papers(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    filter: &VoterFilter,
) -> Result<(Agenda, Vec<IssuedPaper>)> {
    check_teller(ctx, access, poll)?;
    poll.check_can_issue()?;

    let id = &poll.row.id;
    let mut papers = paper::all(ctx.conn, id)?;
    papers.sort_by(|a, b| (a.number, a.issued_at, &a.id).cmp(&(b.number, b.issued_at, &b.id)));

    let mut printable_papers = Vec::new();
    let voters: Vec<Voter> =
        voter::all(ctx.conn, id)?.into_iter().filter(|voter| filter.matches(voter)).collect();
    if voters.is_empty() {
        return Err(filter.no_match_refusal().into());
    }
    for voter in &voters {
        let last =
            papers.partition_point(|paper| paper.number <= Some(voter.number)).checked_sub(1);
        let last = last
            .and_then(|index| papers.get(index))
            .filter(|paper| is_outstanding(paper, voter.number));
        if let Some(paper) = last {
            printable_papers.push(IssuedPaper::new(voter, &decrypt_serial(ctx, paper)?)?);
        }
    }
    if printable_papers.is_empty() {
        return Err(Refusal::PaperNotIssued.into());
    }

    add_postal_addresses(ctx, access, poll, &mut printable_papers)?;
    let details = [("papers", printable_papers.len().into())];
    audit::record_in_community(ctx, access, Action::PaperFormsPrinted, id, &details)?;

    Ok((load_printed_agenda(ctx, poll)?, printable_papers))
}

/// Adds the approved addresses, and logs that the caller saw them.
fn add_postal_addresses(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    papers: &mut [IssuedPaper],
) -> Result<()> {
    let id = &poll.row.id;
    let requests = voter_request::list_open_requests(ctx.conn, id)?;
    let with_contacts = requests.iter().filter(|(request, _)| request.callbacks.is_some());
    let numbers: HashSet<i64> = with_contacts.map(|(request, _)| request.number).collect();

    for paper in papers.iter_mut().filter(|paper| numbers.contains(&paper.number)) {
        paper.postal_address = callbacks::find_postal_address(ctx, id, paper.number)?;
        if paper.is_postal() {
            let details = [("voter", paper.number.into())];
            audit::record_in_community(ctx, access, Action::LookedAtCallbacks, id, &details)?;
        }
    }
    Ok(())
}

/// Returns the questions as they are printed on a paper ballot.
pub fn load_printed_agenda(ctx: &mut Context<'_>, poll: &Poll) -> Result<Agenda> {
    let mut package = polls::package(ctx, poll)?;
    polls::mark_removed_candidates(&mut package, &poll.removed_candidates);
    Ok(package)
}

fn is_outstanding(paper: &Paper, number: i64) -> bool {
    paper.number == Some(number) && paper.returned_at.is_none()
}
