//! Finds the warnings about local law that accompany a recorded vote.

use yepiao_assembly::caveat::Caveat;
use yepiao_assembly::duties::PhoneVotes;
use yepiao_assembly::list::Purpose;

use crate::accounts::prelude::*;
use crate::governance::lists::NamedList;

/// Lists the caveats of a recorded vote. Other consultations decide nothing, and have none.
pub fn list(ctx: &mut Context<'_>, list: &NamedList) -> Result<Vec<Caveat>> {
    if list.row.purpose != Purpose::SignedVote {
        return Ok(Vec::new());
    }

    let place = communities::find_unsupported_place(ctx, &list.row.community_id)?;
    Ok(place.map(Caveat::UnsupportedPlace).into_iter().chain(find_phone_votes(list)).collect())
}

/// Uses the law as it was stored at publication, so that earlier votes get no warning.
fn find_phone_votes(list: &NamedList) -> Option<Caveat> {
    let figures = &list.figures;
    let PhoneVotes::Warned { source } = &figures.phone_votes else { return None };

    let has_phone_votes = figures.totals.is_some() && figures.disclosure?.lines.phone > 0;
    has_phone_votes.then(|| Caveat::PhoneVotes { source: source.clone() })
}
