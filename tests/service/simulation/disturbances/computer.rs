//! The computer is restarted, stays off, has the wrong time or loses its disk.

use jiff::SignedDuration;
use serde_json::json;

use super::Nature::{Ordinary, Slip, Trouble};
use super::{ANY_TIME, Disturbance, Quirk, Span};
use crate::simulation::client::{Actor, time};
use crate::simulation::ledger::Ledger;
use crate::simulation::plan::{Host, Setting};
use crate::simulation::run::Run;
use crate::simulation::step::Step;
use crate::simulation::waiting::{DAY, HOUR};

/// A backup is restored within the span in which it was made. Between the spans, ballots are
/// printed or keys are used, which staff could not simply enter again.
const RESTORABLE: &[Span] = &[
    Step::PublishRoll..=Step::Announce,
    Step::EarlyVotes..=Step::MidVote,
    Step::StateBox..=Step::RecordOpening,
    Step::PublishResult..=Step::Finality,
];
const CLOCK_SPANS: &[Span] = &[
    Step::Draft..=Step::Rest,
    Step::StateBox..=Step::PublishResult,
    Step::Recount..=Step::VoteAgain,
];
/// In hours. The last one is what a flat battery does.
const SETBACKS: &[usize] = &[1, 12 * 24, 5 * 365 * 24];
const LEAPS: &[usize] = &[15, 6 * 24, 20 * 24];

pub(super) const ALL: &[Disturbance] = &[
    Disturbance::new("restart", Ordinary, ANY_TIME, restart),
    Disturbance::new("off-during-voting", Ordinary, &[Step::Open..=Step::MidVote], stay_off)
        .only_if(is_laptop),
    Disturbance::new("off-then-ahead", Trouble, &[Step::Open..=Step::Close], stay_off)
        .with_values(LEAPS)
        .only_if(is_laptop),
    Disturbance::new("start-ahead", Slip, CLOCK_SPANS, start_ahead)
        .with_values(LEAPS)
        .only_if(is_laptop),
    Disturbance::new("jump-and-restart", Slip, CLOCK_SPANS, jump_and_restart).with_values(LEAPS),
    Disturbance::new("start-behind", Slip, CLOCK_SPANS, start_behind)
        .with_values(SETBACKS)
        .ends(correct_clock),
    Disturbance::new("clock-put-back", Slip, CLOCK_SPANS, put_back)
        .with_values(SETBACKS)
        .ends(correct_clock),
    Disturbance::new("lost-data", Trouble, RESTORABLE, back_up)
        .with_values(&[0, 6])
        .ends(restore_and_collect_receipts),
];

pub(in crate::simulation) struct Backup {
    ledger: Ledger,
    account_count: usize,
}

impl Run<'_> {
    /// Notes that owners now hold a printout that the backup does not know, so it is not restored.
    pub(super) fn note_printing(&mut self) {
        self.backup = None;
        self.client.forget_last_write();
    }
}

fn is_laptop(setting: Setting) -> bool {
    setting.host == Host::Laptop
}

fn to_duration(hours: usize) -> SignedDuration {
    SignedDuration::from_hours(hours.try_into().unwrap())
}

fn restart(run: &mut Run<'_>, _: usize) -> Option<()> {
    run.restart();
    run.answer_clock_question();
    Some(())
}

/// The owners use the boxes, and the laptop is next switched on for the count.
fn stay_off(run: &mut Run<'_>, hours_ahead: usize) -> Option<()> {
    let end = run.round().closes_at.filter(|end| run.world.now < *end)?;
    let start = time(&run.read_public("")["meeting"]["opens"])?;
    run.round().notice_hung_at?;
    run.correct_clock();
    run.note_printing();

    run.world.now = run.world.now.max(start);
    run.adopt(Quirk::DeskClosed);
    run.mark_ballots(..);

    run.world.now = end + HOUR;
    start_ahead(run, hours_ahead)?;
    run.answer_clock_question();
    Some(())
}

/// Staff notice at once. No service could protect those who trust a clock that is a little ahead.
fn start_ahead(run: &mut Run<'_>, hours: usize) -> Option<()> {
    run.skew = to_duration(hours);
    run.restart();
    correct_clock(run, hours)
}

fn jump_and_restart(run: &mut Run<'_>, hours: usize) -> Option<()> {
    run.set_skew(to_duration(hours));
    run.restart();
    correct_clock(run, hours)
}

fn start_behind(run: &mut Run<'_>, hours: usize) -> Option<()> {
    run.skew = -to_duration(hours);
    restart(run, hours)
}

fn put_back(run: &mut Run<'_>, hours: usize) -> Option<()> {
    run.set_skew(-to_duration(hours));
    run.answer_clock_question();
    Some(())
}

fn correct_clock(run: &mut Run<'_>, _: usize) -> Option<()> {
    run.correct_clock();
    Some(())
}

fn back_up(run: &mut Run<'_>, _: usize) -> Option<()> {
    run.machine.back_up(run.client.now());
    run.backup = Some(Backup { ledger: run.ledger.clone(), account_count: run.account_count });
    Some(())
}

/// Takes a day. Owners who lost a phone vote cast it again, unless their flat's number is odd.
fn restore(run: &mut Run<'_>, value: usize) -> Option<()> {
    let backup = run.backup.take().filter(|backup| backup.account_count == run.account_count)?;
    let kept = &backup.ledger.polls.get(run.focus)?.cast;
    let lost = &run.entered().cast - kept;
    run.quirks.extend(lost.into_iter().filter(|room| room % 2 == 1).map(Quirk::VotesOnlyOnce));

    run.correct_clock();
    let checkpoint = run.client.get(Actor::Visitor, &run.public_path("/log/checkpoint"));
    run.world.now += DAY;
    run.machine.restore(run.world.now);
    run.ledger = backup.ledger;
    run.client.forget_last_write();

    if checkpoint.is_ok() {
        let file = run.machine.save("checkpoint.txt", checkpoint.bytes);
        run.machine.administer(&["resume", "--accept-loss", &file], run.world.now);
    }
    restart(run, value)
}

/// Up to `count` of the owners whose ballot was lost hand in their receipts.
fn restore_and_collect_receipts(run: &mut Run<'_>, count: usize) -> Option<()> {
    let voters = run.entered().cast.clone();
    restore(run, count)?;

    for room in (&voters - &run.entered().cast).into_iter().take(count) {
        let body = json!({ "receipt": run.round().receipts[&room] });
        run.client.post(Actor::Visitor, &run.public_path("/lost-receipts"), &body);
    }
    Some(())
}
