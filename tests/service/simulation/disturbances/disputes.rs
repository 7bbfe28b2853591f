//! Objections, recounts and court orders.

use serde_json::json;

use super::Nature::{Ordinary, Slip, Trouble};
use super::{Disturbance, Quirk, ROOMS, Span};
use crate::simulation::client::items;
use crate::simulation::plan::Setting;
use crate::simulation::run::Run;
use crate::simulation::staff::TEAM;
use crate::simulation::step::Step;
use crate::simulation::world::round::{Motive, Round};
use crate::simulation::world::{Grievance, News};

const AT_THE_COUNT: &[Span] = &[Step::Totals..=Step::Totals];
pub(super) const OBJECTION_PERIOD: Span = Step::EarlyObjections..=Step::Finality;
const AFTER_THE_COUNT: Span = Step::PublishResult..=Step::Rest;

pub(super) const ALL: &[Disturbance] = &[
    Disturbance::new(
        "groundless-objection",
        Ordinary,
        &[Step::OpenNomination..=Step::Finality],
        |run, _| object(run, Grievance::Groundless),
    ),
    Disturbance::new("challenged-ballot", Trouble, &[OBJECTION_PERIOD], |run, room| {
        object(run, Grievance::Ballot(room))
    })
    .with_values(ROOMS),
    Disturbance::new("miscount", Slip, AT_THE_COUNT, |run, _| run.adopt(Quirk::Miscount))
        .only_if(Setting::has_paper)
        .ends_within(OBJECTION_PERIOD, |run, _| object(run, Grievance::Miscount)),
    Disturbance::new("tolerated-miscount", Trouble, AT_THE_COUNT, tolerate_miscount)
        .only_if(Setting::has_paper)
        .ends_within(OBJECTION_PERIOD, |run, _| object(run, Grievance::Miscount)),
    Disturbance::new("watched-count", Trouble, AT_THE_COUNT, watch_count).with_values(ROOMS),
    Disturbance::new("strict-team", Trouble, AT_THE_COUNT, |run, _| run.adopt(Quirk::Strict)),
    Disturbance::new(
        "recount",
        Trouble,
        &[Step::PublishResult..=Step::Finality, Step::ConfirmRuling..=Step::ConfirmRuling],
        propose_recount,
    )
    .only_if(Setting::has_paper),
    Disturbance::new("second-thoughts", Trouble, &[OBJECTION_PERIOD], revoke_own_ruling),
    // The value is the position of the poll whose election is annulled.
    Disturbance::new("order", Slip, &[AFTER_THE_COUNT, Step::Rest..=Step::Rest], issue_order)
        .may_end_within(AFTER_THE_COUNT, overturn_order),
];

pub(super) fn object(run: &mut Run<'_>, grievance: Grievance) -> Option<()> {
    run.world.news.push(News::Objection(run.focus, grievance));
    Some(())
}

fn watch_count(run: &mut Run<'_>, room: usize) -> Option<()> {
    run.adopt(Quirk::Watchful)?;
    object(run, Grievance::Miscount)?;
    object(run, Grievance::Ballot(room))
}

fn tolerate_miscount(run: &mut Run<'_>, _: usize) -> Option<()> {
    run.adopt(Quirk::Lenient)?;
    run.adopt(Quirk::Miscount)
}

fn propose_recount(run: &mut Run<'_>, _: usize) -> Option<()> {
    run.propose(&TEAM, json!({ "kind": "recount" })).map(drop)
}

fn revoke_own_ruling(run: &mut Run<'_>, _: usize) -> Option<()> {
    let result = run.read_public("/result");
    let mut rulings = items(&result["rulings"]).iter();
    let ruling = rulings.rfind(|one| one["state"] == "confirmed" && one["kind"] != "order")?;

    run.abandon(Quirk::Strict);
    run.propose(&TEAM, json!({ "kind": "revoke", "revokes": ruling["number"] })).map(drop)
}

fn issue_order(run: &mut Run<'_>, poll: usize) -> Option<()> {
    run.ledger.polls.get(poll)?;

    // Nobody goes to court over an election that has no winners.
    let has_winners =
        run.in_poll(poll, |run| !run.list_seated(&run.read_public("/result")).is_empty());
    let is_first = !run.world.news.contains(&News::Order(poll));

    (has_winners && is_first).then(|| run.world.news.push(News::Order(poll)))
}

/// An appeal is pointless once the owners have voted on the same seats again.
fn overturn_order(run: &mut Run<'_>, poll: usize) -> Option<()> {
    let rounds = &run.world.rounds;
    let is_repeat = |later: &Round| {
        let fills_seats = later.is_election() && !matches!(later.motive, Motive::Tie(_));
        later.elects_whole_committee() || (fills_seats && !rounds[poll].elects_whole_committee())
    };
    let is_repeated = rounds[poll + 1..].iter().any(is_repeat);

    (!is_repeated).then(|| run.world.news.push(News::Appeal(poll)))
}
