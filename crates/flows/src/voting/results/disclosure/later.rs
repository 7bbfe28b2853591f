//! Loads the events that can still change a poll's facts after the count.

use yepiao_election::disclosure::{Addendum, Doubt, Facts};
use yepiao_election::record::RecordFormat;

use crate::voting::balloting::{early_end, findings};
use crate::voting::convening::prelude::*;
use crate::voting::results::counting;
use crate::voting::results::disclosure::current::{ErasableEvents, LaterEvents};
use crate::voting::results::disclosure::{caveats, lost_entries, omissions, short_periods};
use crate::voting::results::rulings::{self, oversight};

impl ErasableEvents {
    pub(super) fn load(
        ctx: &mut Context<'_>,
        poll: &Poll,
        doubts: BTreeMap<Doubt, Weight>,
    ) -> Result<Self> {
        Ok(Self {
            doubts,
            periods: short_periods::list(ctx, poll)?,
            rejected_alone: u32::try_from(oversight::list_rejected_alone(ctx, poll)?.len())?,
            early_end: if can_sign_warnings(ctx, poll)? {
                early_end::find(ctx, poll)?
            } else {
                None
            },
        })
    }
}

impl LaterEvents {
    /// Some events leave no lasting trace in the database, so the `logged` facts stand in for them.
    pub(super) fn load(
        ctx: &mut Context<'_>,
        poll: &Poll,
        logged: &Facts,
        erasable: ErasableEvents,
    ) -> Result<Self> {
        let recall = |is_kind: fn(&Addendum) -> bool| {
            logged.addenda.iter().rfind(|one| is_kind(one)).cloned()
        };
        let omission = recall(|one| matches!(one, Addendum::OwnersOmitted { .. }));
        let loss = recall(|one| matches!(one, Addendum::EntriesLost { .. }));
        // This must outlast the postings, which are erased.
        let unproven_notice = match recall(|one| matches!(one, Addendum::NoticeUnproven { .. })) {
            None => short_periods::find_unproven_notice(ctx, poll)?,
            notice => notice,
        };

        let upheld = findings::list_upheld(ctx, poll)?;
        Ok(Self {
            erasable,
            omission: omissions::find(ctx, poll, &upheld, omission)?,
            unproven_notice,
            loss: lost_entries::find(ctx, &poll.row.id, loss)?,
            upheld,
            rulings: rulings::list(ctx, poll)?,
            caveats: if can_sign_warnings(ctx, poll)? {
                caveats::list(ctx, poll)?
            } else {
                Vec::new()
            },
        })
    }
}

/// Whether the facts have fields for an early end and for place warnings.
pub(super) fn can_sign_warnings(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    Ok(counting::record_format(ctx, &poll.row.id)? == RecordFormat::TwoEditions)
}
