//! Run-offs (第二轮表决): if enough owners took part but no offer has both majorities, they choose
//! among the leading offers.
//!
//! A run-off is a [second round](super::second_round). The certificate says which offers take part.
//! There is no third round.

use serde::Deserialize;
use yepiao_election::package::{AgendaItem, ChoiceItem};

use crate::voting::counting;
use crate::voting::polls::Poll;
use crate::voting::ties::second_round::{SecondRound, check_result_published};
use crate::{CommunityAccess, Context, Refusal, Result, ResultExt as _};

/// What a certificate says about run-offs.
#[derive(Deserialize)]
struct CertifiedRunOffs {
    items: Vec<CertifiedRunOff>,
}

#[derive(Deserialize)]
struct CertifiedRunOff {
    /// The offers that go into a run-off. Empty if the item is decided, is no choice, or was a
    /// run-off itself.
    #[serde(default)]
    run_off: Vec<LeadingOffer>,
}

#[derive(Deserialize)]
struct LeadingOffer {
    /// The offer's position in the announced order.
    position: usize,
}

/// The undecided choices of a counted poll, each with only the offers that go into the run-off.
fn list_run_off_items(ctx: &mut Context<'_>, first_round: &Poll) -> Result<Vec<AgendaItem>> {
    if !first_round.has_choice() {
        return Ok(Vec::new());
    }
    let payload = counting::certified_result(ctx, &first_round.row.id)?.payload;
    let certified: CertifiedRunOffs =
        serde_json::from_value(payload).or_corrupt("results.certificate")?;
    let to_run_off_item = |(item, result): (&AgendaItem, CertifiedRunOff)| {
        let AgendaItem::Choice(choice) = item else { return None };
        let offers: Vec<_> = result
            .run_off
            .iter()
            .filter_map(|offer| choice.offers.get(offer.position).cloned())
            .collect();
        let title = SecondRound::RunOff.mark_title(&choice.title);
        (!offers.is_empty())
            .then(|| AgendaItem::Choice(ChoiceItem { title, offers, ..choice.clone() }))
    };
    Ok(first_round.items.iter().zip(certified.items).filter_map(to_run_off_item).collect())
}

/// Whether the poll's published result calls for a run-off that has not been created.
pub(crate) fn awaits_run_off(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    Ok(check_result_published(poll).is_ok()
        && poll.run_off.is_none()
        && !list_run_off_items(ctx, poll)?.is_empty())
}

/// Creates the run-off for all undecided choices of `first_round`, which the caller has locked.
pub fn create_run_off(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    first_round: &Poll,
) -> Result<Poll> {
    check_result_published(first_round)?;
    if first_round.run_off.is_some() {
        return Err(Refusal::RunOffBegun.into());
    }
    let items = list_run_off_items(ctx, first_round)?;
    if items.is_empty() {
        return Err(Refusal::NoRunOff.into());
    }
    SecondRound::RunOff.create(ctx, access, first_round, &items)
}
