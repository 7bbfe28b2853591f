//! What happens to ballots between the printer and the tally sheet.

use serde_json::json;

use super::Nature::{Ordinary, Slip, Trouble};
use super::{Disturbance, Quirk, ROOMS, Span, VOTING};
use crate::simulation::client::Actor;
use crate::simulation::plan::{Channel, Setting};
use crate::simulation::run::Run;
use crate::simulation::step::Step;
use crate::simulation::waiting::HOUR;
use crate::simulation::world::round::{BOXES, Envelope, Signature};
use crate::simulation::world::{Grievance, News, Room};

const BEFORE_VOTING: &[Span] = &[Step::Open..=Step::Open];
const AT_THE_BOXES: &[Span] = &[Step::StateBox..=Step::StateBox];
const SCANNING: Span = Step::Scan..=Step::RecordOpening;

pub(super) const ALL: &[Disturbance] = &[
    Disturbance::new("lost-paper", Ordinary, &[Step::Open..=Step::LateVotes], lose_paper)
        .with_values(ROOMS)
        .only_if(Setting::has_paper),
    Disturbance::new("lost-slip", Ordinary, &[Step::Open..=Step::LateVotes], lose_slip)
        .with_values(ROOMS)
        .only_if(Setting::has_phones),
    Disturbance::new("second-envelope", Trouble, VOTING, return_second_envelope)
        .with_values(ROOMS)
        .only_if(Setting::has_paper),
    Disturbance::new("votes-both-ways", Ordinary, BEFORE_VOTING, |run, room| {
        run.adopt(Quirk::VotesBothWays(room))
    })
    .with_values(&[102, 105, 108, 111])
    .only_if(|setting| setting.channel == Channel::Mixed),
    Disturbance::new("unsigned", Trouble, BEFORE_VOTING, |run, room| {
        run.adopt(Quirk::Unsigned(room))
    })
    .with_values(ROOMS)
    .only_if(Setting::has_paper),
    Disturbance::new("desk-emptied-into-box", Ordinary, BEFORE_VOTING, |run, _| {
        run.adopt(Quirk::DeskEmptiedIntoBox)
    })
    .only_if(Setting::has_paper),
    Disturbance::new("wrong-rejection", Slip, BEFORE_VOTING, |run, room| {
        run.adopt(Quirk::SignatureOverlooked(room))
    })
    .with_values(ROOMS)
    .only_if(Setting::has_paper)
    .ends_within(Step::Scan..=Step::Seal, notice_signature),
    Disturbance::new("wrong-acceptance", Trouble, BEFORE_VOTING, |run, room| {
        run.adopt(Quirk::Unsigned(room));
        run.adopt(Quirk::FaultOverlooked(room))
    })
    .with_values(ROOMS)
    .only_if(Setting::has_paper),
    Disturbance::new("late-box", Trouble, AT_THE_BOXES, leave_box_open).only_if(Setting::has_paper),
    Disturbance::new("box-entered-late", Slip, AT_THE_BOXES, |run, _| {
        run.adopt(Quirk::SealReadAsLate)
    })
    .only_if(Setting::has_paper)
    .ends_within(SCANNING, |run, _| reread_seal(run, Quirk::SealReadAsLate)),
    Disturbance::new("late-box-entered-on-time", Trouble, AT_THE_BOXES, overlook_late_box)
        .only_if(Setting::has_paper)
        .ends_within(SCANNING, |run, _| reread_seal(run, Quirk::SealReadAsTimely)),
    Disturbance::new("box-miscounted", Trouble, AT_THE_BOXES, |run, _| {
        run.adopt(Quirk::BoxMiscounted)
    })
    .only_if(Setting::has_paper),
    Disturbance::new("read-aloud", Ordinary, &[Step::Totals..=Step::Totals], |run, _| {
        run.adopt(Quirk::ReadAloud)
    })
    .only_if(Setting::has_paper),
    // The second counter is there to catch this.
    Disturbance::new("typo-in-totals", Ordinary, &[Step::Totals..=Step::Totals], |run, _| {
        run.adopt(Quirk::Typo)
    })
    .only_if(Setting::has_paper),
    Disturbance::new("voided-ballot", Trouble, &[Step::MidVote..=Step::Close], void_ballot)
        .with_values(ROOMS)
        .only_if(Setting::has_phones)
        .may_end_within(Step::MidVote..=Step::Close, |run, room| {
            run.abandon(Quirk::VotesOnlyOnce(room))
        }),
];

fn lose_paper(run: &mut Run<'_>, room: Room) -> Option<()> {
    run.round().papers.get(&room)?;

    let serial = run.replace_paper(Actor::Teller, room)?;
    run.round_mut().papers.insert(room, serial);
    run.note_printing();
    Some(())
}

fn lose_slip(run: &mut Run<'_>, room: Room) -> Option<()> {
    let number = run.find_voter_number(room)?;
    run.post(Actor::Chair, &format!("/voters/{number}/slip"), &json!({ "because": "lost" }))
        .done()?;

    run.deliver_slips(&json!({ "number": number }))?;
    run.note_printing();
    Some(())
}

/// An owner who is unsure whether the first ballot arrived returns a replacement as well.
fn return_second_envelope(run: &mut Run<'_>, room: Room) -> Option<()> {
    run.round().voters.get(&room)?;

    let envelope = Envelope {
        room,
        marks: run.find_marks(room)?,
        serial: run.replace_paper(Actor::Teller, room)?,
        signature: Signature::Genuine,
        came_to_desk: false,
        ballot_box: Some(BOXES[1]),
    };
    run.round_mut().envelopes.push(envelope);
    run.note_printing();
    Some(())
}

/// Once the envelopes have been opened, all that the owner can do is object.
fn notice_signature(run: &mut Run<'_>, room: Room) -> Option<()> {
    run.abandon(Quirk::SignatureOverlooked(room))?;
    run.round().envelopes.iter().find(|envelope| envelope.room == room)?;
    if run.read(Actor::Teller, "/papers/boxes")["openings"] == json!([]) {
        return Some(());
    }

    run.world.news.push(News::Objection(run.focus, Grievance::Ballot(room)));
    None
}

fn leave_box_open(run: &mut Run<'_>, _: usize) -> Option<()> {
    run.round_mut().late_box = Some(BOXES[0]);
    run.pass(3 * HOUR);
    Some(())
}

fn overlook_late_box(run: &mut Run<'_>, value: usize) -> Option<()> {
    run.adopt(Quirk::SealReadAsTimely)?;
    leave_box_open(run, value)
}

fn reread_seal(run: &mut Run<'_>, mistake: Quirk) -> Option<()> {
    run.abandon(mistake)?;
    run.correct_boxes()
}

pub(super) fn void_ballot(run: &mut Run<'_>, room: Room) -> Option<()> {
    run.entered().cast.get(&room)?;

    let path = format!("/voters/{}/void-ballot", run.find_voter_number(room)?);
    run.post(Actor::Chair, &path, &json!({ "reason": "据说不是本人投的" })).done()?;

    run.entered_mut().cast.remove(&room);
    run.entered_mut().voided.insert(room);
    run.quirks.insert(Quirk::VotesOnlyOnce(room));
    Some(())
}
