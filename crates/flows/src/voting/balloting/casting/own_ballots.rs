//! Tells owners that staff voided or replaced a ballot in their name. Without SMS, their own pages
//! are the only place where they can learn this.
//!
//! A note stays the same when the owner votes again, so it reveals nothing that the chair does not
//! already know.

use yepiao_assembly::english::describe_deadline;
use yepiao_election::log::leaf::Entry;
use yepiao_election::rules::Calendar;
use yepiao_store::voting::voter::{self, Voter};
use yepiao_store::voting::{ballot, poll};

use crate::owners::pass::Owner;
use crate::voting::balloting::casting::holders::parse_holder_keys;
use crate::voting::balloting::paper::list_replacements;
use crate::voting::convening::log;
use crate::voting::convening::prelude::*;

/// The phases in which an owner can still vote again or object.
const SHOWN_PHASES: [Phase; 4] = [Phase::Open, Phase::Closed, Phase::Counted, Phase::Published];

pub struct BallotNote {
    pub poll: PollId,
    pub title: String,
    pub text: Text<String>,
}

/// Lists the notes about an owner's `units` in all running polls.
pub(crate) fn list_for_owner(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
    units: &[&UnitAddress],
) -> Result<Vec<BallotNote>> {
    let mut notes = Vec::new();
    for id in poll::ids_in_phases(ctx.conn, community, &SHOWN_PHASES)? {
        let poll = Poll::from_row(poll::by_id(ctx.conn, &id)?.ok_or(Error::NotFound)?)?;
        for unit in units {
            let Some(number) = voter::find_number(ctx.conn, &id, unit)? else { continue };
            let voter = voter::by_number(ctx.conn, &id, number)?.ok_or(Error::NotFound)?;
            if !parse_holder_keys(&voter)?.contains(&owner.holder) {
                continue;
            }

            for text in list_for_voter(ctx, &poll.rules.rules().calendar.value, &voter)? {
                notes.push(BallotNote { poll: id.clone(), title: poll.row.title.clone(), text });
            }
        }
    }
    Ok(notes)
}

pub(crate) fn list_for_voter(
    ctx: &mut Context<'_>,
    calendar: &Calendar,
    voter: &Voter,
) -> Result<Vec<Text<String>>> {
    let Some(credential) = &voter.point else { return Ok(Vec::new()) };
    let describe_time = |at: Timestamp| {
        describe_deadline(calendar, at.as_millis()).or_internal("a time beyond the calendar")
    };

    let mut notes = Vec::new();
    for index in ballot::list_void_indexes(ctx.conn, &voter.poll_id, credential)? {
        let leaf = log::leaf(ctx, &voter.poll_id, index)?;
        let Entry::Void { reason, authority, .. } = leaf.entry else { continue };
        let [time_zh, time_en] = describe_time(Timestamp::try_from(leaf.time)?)?;
        notes.push([
            format!(
                "{time_zh}，{authority}作废了您家的一张票，理由是“{reason}”。还没有重投的，截止以前可以重投；不同意作废的，请提异议。"
            ),
            format!(
                "{authority} voided a ballot from your home ({time_en}) for this reason: “{reason}”. If you have not voted again, you can do so until voting ends. If you disagree, raise an objection."
            ),
        ]);
    }

    let replacements = list_replacements(ctx, &voter.poll_id)?;
    if let Some(replacement) = replacements.iter().find(|one| one.voter == voter.number) {
        let [time_zh, time_en] = describe_time(replacement.at)?;
        let objection = replacement.objection;
        notes.push([
            format!(
                "{time_zh}，因第 {objection} 号异议成立，您家原来的纸质选票作废，改计补投的一张。不是您家补投的，请马上提异议。"
            ),
            format!(
                "Your home's paper ballot was replaced with a new one ({time_en}) because objection {objection} was upheld. If nobody in your home cast the new one, raise an objection now."
            ),
        ]);
    }
    Ok(notes)
}
