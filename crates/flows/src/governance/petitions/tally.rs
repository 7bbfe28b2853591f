//! A petition's running totals. They are stored separately, so that displaying a petition does not
//! require decrypting every signature.

use yepiao_store::governance::{named_list, petition};

use crate::base::prelude::*;
use crate::governance::lists::lines::RankedLine;
use crate::governance::petitions::{Petition, disclosure, signatures};

const TALLY_COLUMN: &str = "petition_tallies.sealed";

/// The totals of the valid signatures. They are encrypted, because two running totals of area would
/// reveal who signed.
#[derive(Default, Serialize, Deserialize)]
pub struct SignatureTally {
    /// The number of signatures and withdrawals that these totals cover.
    line_count: i64,
    pub signed: Weight,
    /// The part of `signed` whose area comes from the roll and is hidden from the initiator.
    pub known_by_roll: Weight,
}

impl SignatureTally {
    /// Loads the stored totals, or recomputes them if they are out of date. Older releases and
    /// petitions without a roll do not update them.
    pub fn load(ctx: &mut Context<'_>, petition: &Petition) -> Result<Self> {
        petition.check_not_erased()?;
        let line_count = named_list::count_lines(ctx.conn, &petition.row.id)?;
        if let Some(sealed) = petition::find_tally(ctx.conn, &petition.row.id)? {
            let stored: Self =
                ctx.vault.open_json(StorageLocation(TALLY_COLUMN, &petition.row.id), &sealed)?;
            if stored.line_count == line_count {
                return Ok(stored);
            }
        }

        let mut tally = Self { line_count, ..Self::default() };
        for line in signatures::list_valid_signatures(ctx, petition)? {
            tally.count(&line, Weight::plus)?;
        }
        Ok(tally)
    }

    fn count(
        &mut self,
        signature: &RankedLine,
        change: fn(Weight, Weight) -> Option<Weight>,
    ) -> Result<()> {
        let weight = Weight { people: 1, area: signature.content.area };
        let apply =
            |sum| change(sum, weight).or_inconsistent(&signature.row.id, "has too large an area");

        self.signed = apply(self.signed)?;
        if disclosure::has_entered_details(signature) {
            self.known_by_roll = apply(self.known_by_roll)?;
        }
        Ok(())
    }

    /// Updates the totals for a new response, which must be the last in `own_lines`. The petition
    /// must be locked.
    pub(super) fn save_with_response(
        mut self,
        ctx: &mut Context<'_>,
        petition: &Petition,
        own_lines: &[RankedLine],
    ) -> Result<()> {
        let mut newest_first = own_lines.iter().rev();
        let added = newest_first.next();
        let replaced = newest_first.next();
        if let Some(signature) = replaced.filter(|line| signatures::is_signature(line)) {
            self.count(signature, |sum, weight| Some(sum.less(weight)))?;
        }
        if let Some(signature) = added.filter(|line| signatures::is_signature(line)) {
            self.count(signature, Weight::plus)?;
        }

        self.line_count = self.line_count.saturating_add(1);
        let sealed =
            ctx.vault.seal_json(ctx.rng, StorageLocation(TALLY_COLUMN, &petition.row.id), &self)?;
        Ok(petition::save_tally(ctx.conn, &petition.row.id, &sealed)?)
    }
}
