//! The opening of the ballot boxes (开箱): when, where, with which witnesses, and whether the seals
//! were intact.

use yepiao_store::voting::memo::MemoKind;

use crate::voting::balloting::paper::{balance, check_teller_or_chair, closing};
use crate::voting::convening::memos::{self, Memo, MemoContent};
use crate::voting::convening::prelude::*;

/// A record that ballot boxes were opened. It is immutable: further boxes and corrections are added
/// as new records.
#[derive(Serialize, Deserialize)]
pub struct BoxOpening {
    pub opened_at: Timestamp,
    pub place: String,
    /// A description of the boxes that were opened.
    pub boxes: String,
    pub witnesses: Vec<String>,
    pub seals_intact: bool,
    /// A remark; required if a seal was broken.
    pub remark: String,
}

impl MemoContent for BoxOpening {
    const KIND: MemoKind = MemoKind::Boxes;
    const ACTION: Action = Action::BoxesOpened;
}

/// Records that boxes were opened. No envelopes can be entered afterwards, because the tellers can
/// now see the votes. It is therefore refused until the boxes balance.
pub fn record(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    new: &BoxOpening,
) -> Result<()> {
    poll.check_phase(Phase::Closed..Phase::Filed)?;
    check_teller_or_chair(ctx, access, poll)?;

    let place = fields::line("place", &new.place, 100);
    let boxes = fields::line("boxes", &new.boxes, 200);
    let validate_remark = if new.seals_intact { fields::text_or_empty } else { fields::text };
    let remark = validate_remark("remark", &new.remark, 1_000);
    fields::accept_all!(place, boxes, remark);
    let witnesses = fields::witnesses(&new.witnesses, 20)?;
    if new.opened_at > ctx.now || poll.ends_at().is_some_and(|ends| new.opened_at < ends) {
        let messages = [
            "开箱时间应在投票截止以后，现在以前",
            "Enter a time between the end of voting and now",
        ];
        return Err(fields::invalid_field("opened_at", "unknown", messages));
    }

    if poll.awaits_envelopes(ctx)? {
        let balances = balance::list(ctx, poll)?;
        if let Some(obstacle) = balance::find_obstacle(ctx, poll, &balances)? {
            return Err(obstacle.into());
        }
        closing::close_log(ctx, poll)?;
    }
    memos::add(ctx, access, poll, &BoxOpening { place, boxes, witnesses, remark, ..*new })
}

/// Lists a poll's ballot box openings, in the order in which they were recorded.
pub fn list(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Memo<BoxOpening>>> {
    memos::list(ctx, poll)
}
