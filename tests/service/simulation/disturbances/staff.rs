//! Staff omit, repeat and delay their steps, lose their passwords and leave.

use serde_json::json;

use super::Nature::{Ordinary, Slip, Trouble};
use super::{ANY_TIME, Disturbance, Quirk, Span};
use crate::simulation::plan::Setting;
use crate::simulation::run::Run;
use crate::simulation::staff::TEAM;
use crate::simulation::step::Step;
use crate::simulation::waiting::{DAY, HOUR};

const AT_THE_ANNOUNCEMENT: &[Span] = &[Step::Announce..=Step::Announce];
const OFTEN_IN_DISPUTES: &[Span] =
    &[Step::PublishRoll..=Step::Finality, Step::AnswerObjection..=Step::SealRecount];
/// The two tellers and the two members, counted from 1.
const COLLEAGUES: &[usize] = &[1, 1, 2, 3, 4];

pub(super) const ALL: &[Disturbance] = &[
    Disturbance::new("double-click", Ordinary, ANY_TIME, |run, _| run.client.repeat_last_write()),
    Disturbance::new(
        "delay",
        Trouble,
        &[Step::PublishRoll..=Step::Open, Step::StateBox..=Step::PublishResult],
        delay,
    )
    .with_values(&[20, 70]),
    Disturbance::new("notice-forgotten", Trouble, AT_THE_ANNOUNCEMENT, |run, _| {
        run.adopt(Quirk::NoticeForgotten)
    })
    .may_end_within(Step::Open..=Step::Rest, remember_notice),
    Disturbance::new("hand-out-unrecorded", Slip, AT_THE_ANNOUNCEMENT, |run, _| {
        run.adopt(Quirk::HandOutUnrecorded)
    })
    .only_if(Setting::has_paper)
    .may_end_within(Step::Open..=Step::Close, catch_up_on_hand_out),
    Disturbance::new("extension", Ordinary, &[Step::MidVote..=Step::LateVotes], extend),
    Disturbance::new("forgotten-password", Ordinary, OFTEN_IN_DISPUTES, |run, number| {
        run.help_with_password(TEAM[number - 1])
    })
    .with_values(COLLEAGUES),
    Disturbance::new("dismissal", Ordinary, OFTEN_IN_DISPUTES, replace_colleague)
        .with_values(COLLEAGUES),
];

/// A list that is entered after voting has ended no longer undoes the omission.
fn catch_up_on_hand_out(run: &mut Run<'_>, _: usize) -> Option<()> {
    run.record_hand_out()?;

    (!run.round().has_ended(run.world.now)).then_some(())
}

fn delay(run: &mut Run<'_>, hours: usize) -> Option<()> {
    run.pass(HOUR * i32::try_from(hours).unwrap());
    Some(())
}

fn remember_notice(run: &mut Run<'_>, _: usize) -> Option<()> {
    run.abandon(Quirk::NoticeForgotten)?;
    run.post_notices()
}

fn extend(run: &mut Run<'_>, _: usize) -> Option<()> {
    let end = run.round().closes_at? + 2 * DAY;
    run.conduct("/extend", &json!({ "until": end.to_string() })).done()?;

    run.round_mut().closes_at = Some(end);
    run.note_printing();
    Some(())
}

fn replace_colleague(run: &mut Run<'_>, number: usize) -> Option<()> {
    run.dismiss(TEAM[number - 1])?;

    run.complete_team();
    run.confirm_colleagues();
    Some(())
}
