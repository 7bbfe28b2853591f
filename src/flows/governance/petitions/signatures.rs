//! A petition's signatures and withdrawals, stored as lines of its list. A signer's lines alternate between the two. So a request
//! can be repeated safely, and the limit on lines (an even number) never blocks a withdrawal.

use std::collections::HashSet;

use rand_core::Rng as _;

use crate::assembly::list::Way;
use crate::election::weight::Weight;
use crate::flows::governance::lists::lines::{self, Evidence, NewLine, RankedLine, Response};
use crate::flows::governance::lists::voters::{Electorate, ListVoter};
use crate::flows::governance::petitions::Petition;
use crate::flows::{Context, Fault, Refusal, Result};
use crate::store::governance::named_list;

/// Maximum number of lines in a petition without a roll. With a roll, the number of voters already limits them.
const MAX_LINES_WITHOUT_ROLL: i64 = 20_000;

/// The latest line of each signer, in order of arrival. The signers' keys never change in a petition, so no roll is needed.
pub(super) fn list_latest_lines(ctx: &mut Context<'_>, petition: &Petition) -> Result<Vec<RankedLine>> {
    petition.check_not_erased()?;
    let mut lines = lines::load_ranked_lines(ctx, &petition.list, &Electorate::new(None, Vec::new(), Weight::ZERO))?;
    lines.retain(RankedLine::is_latest);
    Ok(lines)
}

pub(super) fn find_latest_line(ctx: &mut Context<'_>, petition: &Petition, key: &str) -> Result<Option<RankedLine>> {
    Ok(list_latest_lines(ctx, petition)?.into_iter().find(|line| line.row.voter == key))
}

pub(crate) const fn is_signature(line: &RankedLine) -> bool {
    !line.content.statement.is_withdrawal
}

/// The valid signatures. Without a roll, several people can claim the same flat; only the first of them counts.
pub(crate) fn list_valid_signatures(ctx: &mut Context<'_>, petition: &Petition) -> Result<Vec<RankedLine>> {
    let (mut lines, mut flats) = (list_latest_lines(ctx, petition)?, HashSet::new());
    lines.retain(|line| is_signature(line) && flats.insert(line.content.units.clone()));
    Ok(lines)
}

pub(super) fn sum_people_and_area(areas: impl IntoIterator<Item = u64>) -> Result<Weight> {
    let sum = areas.into_iter().try_fold(Weight::ZERO, |sum, area| sum.plus(Weight { people: 1, area }));
    Ok(sum.ok_or(Fault::Impossible("a petition that is too large to count"))?)
}

/// The number of signers and their total area.
pub(crate) fn count_signers(ctx: &mut Context<'_>, petition: &Petition) -> Result<Weight> {
    match &petition.list.figures.totals {
        Some(totals) => Ok(totals.answered),
        None => sum_people_and_area(list_valid_signatures(ctx, petition)?.iter().map(|line| line.content.area)),
    }
}

/// Builds a voter from the data stored in a line.
pub(super) fn to_voter(line: &RankedLine) -> ListVoter {
    ListVoter {
        key: line.row.voter.clone(),
        units: line.content.units.clone(),
        names: line.content.names.clone(),
        masked_name: String::new(),
        holders: Vec::new(),
        area: line.content.area,
    }
}

/// Adds a signature to a locked petition. Returns false if the voter has signed already.
pub(super) fn add_signature(
    ctx: &mut Context<'_>,
    petition: &Petition,
    voter: &ListVoter,
    way: Way,
    evidence: Evidence,
) -> Result<bool> {
    match find_latest_line(ctx, petition, &voter.key)? {
        Some(line) if is_signature(&line) => return Ok(false),
        // A signature that the initiator enters may be old, so it must not override the owner's own withdrawal.
        Some(line) if line.content.way == Way::Phone && way != Way::Phone => return Err(Refusal::SignerWithdrew.into()),
        _ => {}
    }
    if !petition.has_roll() && named_list::count_lines(ctx.conn, &petition.row.id)? >= MAX_LINES_WITHOUT_ROLL {
        return Err(Refusal::PetitionFull.into());
    }
    append_line(ctx, petition, voter, way, Response::default(), evidence)?;
    Ok(true)
}

/// Withdraws a signature from a locked petition. `way` is [`Way::Phone`] if the owner withdraws it personally.
pub(super) fn withdraw_signature(ctx: &mut Context<'_>, petition: &Petition, signature: &RankedLine, way: Way) -> Result<()> {
    let statement = Response { is_withdrawal: true, ..Response::default() };
    append_line(ctx, petition, &to_voter(signature), way, statement, Evidence::default())
}

fn append_line(
    ctx: &mut Context<'_>,
    petition: &Petition,
    voter: &ListVoter,
    way: Way,
    statement: Response,
    evidence: Evidence,
) -> Result<()> {
    let mut id = [0_u8; 16];
    ctx.rng.fill_bytes(&mut id);
    let new_line = NewLine { id: hex::encode(id), way, at: ctx.now, statement, evidence, entered_by: None, corrects: None };
    lines::append_line(ctx, &petition.list, voter, new_line)?;
    Ok(())
}
