//! A petition's signatures and withdrawals, stored as lines of its list. A signer's lines alternate
//! between the two. So a request can be repeated safely, and the limit on lines (an even number)
//! never blocks a withdrawal.
//!
//! An owner's withdrawal by phone is final, unless staff changed the number shortly before the
//! petition and so might control it. In that case the initiator can re-enter the signature. It is
//! then flagged, and cannot be withdrawn from a changed number again.

use rand_core::Rng as _;
use yepiao_assembly::list::Way;
use yepiao_assembly::roll_import::typed;
use yepiao_assembly::spelling::flat::{self, CountedFlats};
use yepiao_store::governance::named_list;

use crate::base::limits::MAX_LINES_PER_VOTER;
use crate::base::prelude::*;
use crate::governance::lists::lines::{
    self, Evidence, NewLine, PetitionNote, RankedLine, Response,
};
use crate::governance::lists::voters::{Electorate, ListVoter};
use crate::governance::petitions::Petition;
use crate::governance::petitions::tally::SignatureTally;
use crate::owners::claimed_identity::ClaimedIdentity;

/// Maximum number of signatures and withdrawals in a petition without a roll. With a roll, the
/// number of voters already limits them.
const MAX_LINES_WITHOUT_ROLL: i64 = 20_000;
/// Limits the responses from a changed number. Four slots are reserved for a paper signature, its
/// withdrawal by that number, its re-entry, and a co-owner's withdrawal.
const MAX_LINES_FOR_CHANGED_NUMBER: usize = MAX_LINES_PER_VOTER - 4;

/// The note for a signature or withdrawal, with the flat and name that were typed for it.
pub(super) fn build_note(identity: &ClaimedIdentity, is_from_changed_number: bool) -> PetitionNote {
    let unit = flat::read_declared(&identity.unit);
    let name = typed::name(&identity.name);
    PetitionNote { unit, name, is_from_changed_number, is_entered_again: false, is_checked: false }
}

pub fn is_from_changed_number(line: &RankedLine) -> bool {
    line.content.petition_note.as_ref().is_some_and(|note| note.is_from_changed_number)
}

pub fn is_checked(line: &RankedLine) -> bool {
    line.content.petition_note.as_ref().is_some_and(|note| note.is_checked)
}

pub fn is_entered_again(line: &RankedLine) -> bool {
    line.content.petition_note.as_ref().is_some_and(|note| note.is_entered_again)
}

/// All signatures and withdrawals, in order of arrival. The signers' keys never change in a
/// petition, so no roll is needed.
fn list_lines(ctx: &mut Context<'_>, petition: &Petition) -> Result<Vec<RankedLine>> {
    petition.check_not_erased()?;
    let no_roll = Electorate::new(None, Vec::new(), Weight::ZERO);
    lines::load_ranked_responses(ctx, &petition.list, &no_roll)
}

/// The latest signature or withdrawal of each signer, in order of arrival.
pub(super) fn list_latest_responses(
    ctx: &mut Context<'_>,
    petition: &Petition,
) -> Result<Vec<RankedLine>> {
    let mut lines = list_lines(ctx, petition)?;
    lines.retain(RankedLine::is_latest);
    Ok(lines)
}

/// One signer's signatures and withdrawals, in order of arrival.
fn list_own_responses(
    ctx: &mut Context<'_>,
    petition: &Petition,
    key: &str,
) -> Result<Vec<RankedLine>> {
    petition.check_not_erased()?;
    lines::load_responses_by_key(ctx, &petition.list, key)
}

pub(super) fn find_latest_response(
    ctx: &mut Context<'_>,
    petition: &Petition,
    key: &str,
) -> Result<Option<RankedLine>> {
    Ok(list_own_responses(ctx, petition, key)?.pop())
}

/// The valid signature with this id.
pub(super) fn find_valid_signature(
    ctx: &mut Context<'_>,
    petition: &Petition,
    id: &ListLineId,
) -> Result<Option<RankedLine>> {
    if !petition.has_roll() {
        return Ok(list_valid_signatures(ctx, petition)?
            .into_iter()
            .find(|line| line.row.id == *id));
    }

    let Some(row) = named_list::find_line(ctx.conn, &petition.row.id, id)? else { return Ok(None) };
    Ok(find_latest_response(ctx, petition, &row.voter)?
        .filter(|line| line.row.id == *id && is_signature(line)))
}

pub const fn is_signature(line: &RankedLine) -> bool {
    !line.content.statement.is_withdrawal
}

/// The valid signatures. Without a roll, several people can claim the same flat; only the first of
/// them counts.
pub fn list_valid_signatures(
    ctx: &mut Context<'_>,
    petition: &Petition,
) -> Result<Vec<RankedLine>> {
    Ok(list_signatures_with_flats(ctx, petition)?.0)
}

/// Whether this voter's flat has no valid signature yet, in a petition without a roll.
pub(super) fn is_new_flat(
    ctx: &mut Context<'_>,
    petition: &Petition,
    voter: &ListVoter,
) -> Result<bool> {
    Ok(insert_flat(&mut list_signatures_with_flats(ctx, petition)?.1, &voter.units, &voter.names))
}

fn insert_flat(flats: &mut CountedFlats, units: &[UnitAddress], names: &[String]) -> bool {
    units.first().is_some_and(|unit| flats.insert(unit, &names.concat()))
}

fn list_signatures_with_flats(
    ctx: &mut Context<'_>,
    petition: &Petition,
) -> Result<(Vec<RankedLine>, CountedFlats)> {
    let mut lines = list_latest_responses(ctx, petition)?;
    let mut spellings = HashSet::new();
    let mut flats = CountedFlats::default();
    lines.retain(|line| is_signature(line) && spellings.insert(line.content.units.clone()));

    // A submitted petition keeps its original count, even if an earlier release counted two
    // spellings of an address as two flats.
    let handed_in = petition.list.figures.totals.as_ref().map(|totals| totals.answered.people);
    if !petition.has_roll() && handed_in != Some(u64::try_from(lines.len())?) {
        lines.retain(|line| insert_flat(&mut flats, &line.content.units, &line.content.names));
    }
    Ok((lines, flats))
}

/// The withdrawals that came from a changed number, and that the initiator can still undo.
pub fn list_doubtful_withdrawals(
    ctx: &mut Context<'_>,
    petition: &Petition,
) -> Result<Vec<RankedLine>> {
    let mut lines = list_latest_responses(ctx, petition)?;
    lines.retain(|line| !is_signature(line) && is_from_changed_number(line));
    Ok(lines)
}

/// The number of signers and their total area.
pub fn count_signers(ctx: &mut Context<'_>, petition: &Petition) -> Result<Weight> {
    match &petition.list.figures.totals {
        Some(totals) => Ok(totals.answered),
        None => Ok(SignatureTally::load(ctx, petition)?.signed),
    }
}

/// Builds a voter from the data stored in a signature or withdrawal.
pub(super) fn to_voter(line: &RankedLine) -> ListVoter {
    ListVoter {
        key: line.row.voter.clone(),
        units: line.content.units.clone(),
        names: line.content.names.clone(),
        area: line.content.area,
        ..ListVoter::default()
    }
}

/// Adds a signature to a locked petition. Returns false if the voter has signed already.
pub(super) fn add_signature(
    ctx: &mut Context<'_>,
    petition: &Petition,
    voter: &ListVoter,
    way: Way,
    evidence: Evidence,
    mut note: Option<PetitionNote>,
) -> Result<bool> {
    let earlier_lines = list_own_responses(ctx, petition, &voter.key)?;
    if earlier_lines.last().is_some_and(is_signature) {
        return Ok(false);
    }

    let last_by_phone = earlier_lines.iter().rfind(|line| line.content.way == Way::Phone);
    if let Some(withdrawal) = last_by_phone.filter(|line| way != Way::Phone && !is_signature(line))
    {
        // A signature that the initiator enters may be old, so it must not override the owner's own
        // withdrawal.
        let note = note
            .as_mut()
            .filter(|_| is_from_changed_number(withdrawal))
            .ok_or(Refusal::SignerWithdrew)?;
        note.is_entered_again = true;
    }

    if note.as_ref().is_some_and(|note| note.is_from_changed_number)
        && earlier_lines.len() >= MAX_LINES_FOR_CHANGED_NUMBER
    {
        return Err(Refusal::TooManyLines.into());
    }
    if !petition.has_roll()
        && named_list::count_lines(ctx.conn, &petition.row.id)? >= MAX_LINES_WITHOUT_ROLL
    {
        return Err(Refusal::PetitionFull.into());
    }

    append_response(ctx, petition, voter, way, Response::default(), evidence, note)?;
    Ok(true)
}

/// Withdraws a signature from a locked petition. `way` is [`Way::Phone`] if the owner withdraws it
/// personally.
pub(super) fn withdraw_signature(
    ctx: &mut Context<'_>,
    petition: &Petition,
    signature: &RankedLine,
    way: Way,
    note: Option<PetitionNote>,
) -> Result<()> {
    if is_entered_again(signature) && note.as_ref().is_some_and(|note| note.is_from_changed_number)
    {
        return Err(Refusal::SignatureEnteredAgain.into());
    }

    let statement = Response { is_withdrawal: true, ..Response::default() };
    append_response(ctx, petition, &to_voter(signature), way, statement, Evidence::default(), note)
}

fn append_response(
    ctx: &mut Context<'_>,
    petition: &Petition,
    voter: &ListVoter,
    way: Way,
    statement: Response,
    evidence: Evidence,
    petition_note: Option<PetitionNote>,
) -> Result<()> {
    let mut id = [0_u8; 16];
    ctx.rng.fill_bytes(&mut id);
    let id = hex::encode(id);
    let at = ctx.now;
    let new_line = NewLine {
        id,
        way,
        at,
        statement,
        evidence,
        entered_by: None,
        corrects: None,
        sender: None,
        petition_note,
    };

    // Without a roll, whether a signature counts depends on who else has claimed the flat.
    let tally = petition.has_roll().then(|| SignatureTally::load(ctx, petition)).transpose()?;
    lines::append_response(ctx, &petition.list, voter, new_line)?;
    let Some(tally) = tally else { return Ok(()) };
    let own_lines = list_own_responses(ctx, petition, &voter.key)?;
    tally.save_with_response(ctx, petition, &own_lines)
}
