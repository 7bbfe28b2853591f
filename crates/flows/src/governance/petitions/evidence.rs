//! Builds a petition's `evidence.zip`. Its signed tally contains the signers' exact area, so there
//! is no public version and no board entry.

use yepiao_assembly::list::Way;

use crate::governance::lists::evidence::pack_full_form;
use crate::governance::petitions::{Petition, disclosure, signatures};
use crate::{Context, Refusal, Result};

/// How many removed signatures are accepted as honest mistakes.
///
/// The evidence file includes roll data for removed signers. Without a limit, an initiator could
/// obtain that data by entering a signature for every neighbour and then removing it.
const MAX_REMOVED_SIGNERS: usize = 10;

/// Whether the initiator may download the file. It must reveal little more roll data than the
/// table.
pub fn is_open_to_initiator(ctx: &mut Context<'_>, petition: &Petition) -> Result<bool> {
    if !petition.has_roll() {
        return Ok(true);
    }
    if disclosure::is_roll_withheld(petition) {
        return Ok(false);
    }

    let latest_lines = signatures::list_latest_responses(ctx, petition)?;
    let removals = latest_lines
        .iter()
        .filter(|line| !signatures::is_signature(line) && line.content.way != Way::Phone);
    Ok(removals.count() <= MAX_REMOVED_SIGNERS)
}

/// Packs the evidence for a submitted petition. The caller must have checked that the user is a
/// supervisor.
pub fn pack_for_supervisor(ctx: &mut Context<'_>, petition: &Petition) -> Result<Vec<u8>> {
    petition.check_not_erased()?;
    petition.row.handed_in_at.ok_or(Refusal::PetitionNotHandedIn)?;
    pack_full_form(ctx, &petition.list)
}

pub fn pack_for_initiator(ctx: &mut Context<'_>, petition: &Petition) -> Result<Vec<u8>> {
    if petition.row.handed_in_at.is_some() && !is_open_to_initiator(ctx, petition)? {
        return Err(Refusal::EvidenceWithheld.into());
    }
    pack_for_supervisor(ctx, petition)
}
