//! Runs the demo's poll from its announcement to the day on which the visitor arrives.

use yepiao_election::time::{DAY_MS, HOUR_MS};

use super::days::Days;
use super::turnout::{self, Turnout};
use super::{deliveries, roll};
use crate::cli::CommandError;
use crate::cli::demo::script::slips::{self, Slip};
use crate::cli::demo::script::stage::Stage;
use crate::cli::demo::script::trustees::Trustee;
use crate::cli::demo::script::voting::{self, Voter};
use crate::cli::demo::script::{self, Milestone, objections, opinions, paper};

/// The milliseconds between 10:00, when voting opens, and 19:00, when owners are at home.
const TO_EVENING: i64 = 9 * HOUR_MS;
/// Every nth voter uses an SMS code. The others show their ID to a teller.
const BY_CODE: usize = 10;
/// The number of envelopes printed.
const PRINTED: usize = 290;
/// The number of voters who leave their envelope unsigned.
const UNSIGNED: usize = 2;
/// The number of paper ballots not yet returned, so that a visitor can try collecting one.
const OUTSTANDING: usize = 3;

/// Returns the unused slips.
pub(super) fn run(
    stage: &Stage,
    days: &Days,
    trustees: &mut Vec<Trustee>,
) -> Result<Vec<Slip>, CommandError> {
    script::run_to(stage, Milestone::Locked, trustees)?;
    let slips = slips::print(stage, None)?;
    let turnout = turnout::plan(&slips);
    deliveries::deliver(stage, &slips, &turnout.not_reached, days.opening)?;

    script::run_to(stage, Milestone::Open, trustees)?;
    paper::print(stage, PRINTED)?;
    vote(stage, &turnout, days)?;

    let mut waiting = turnout.waiting.into_iter();
    let mut take = |count| waiting.by_ref().take(count).collect::<Vec<_>>();
    paper::vote(stage, &take(UNSIGNED), "unsigned")?;
    paper::hand_out(stage, &take(OUTSTANDING))?;
    let twice = turnout.days.first().and_then(|day| day.electronic.first().copied());
    paper::vote(stage, twice.as_slice(), "sound")?;

    objections::NOTICE_OBJECTION.raise(stage)?;
    stage.report([
        "一位业主对公告提出了异议，等待答复。",
        "An owner objected to the announcement, and is waiting for an answer.",
    ])?;
    Ok(waiting.cloned().collect())
}

/// Casts each day's votes in the evening.
fn vote(stage: &Stage, turnout: &Turnout<'_>, days: &Days) -> Result<(), CommandError> {
    let election = voting::fetch_election(stage)?;
    let phones = roll::phones();
    let mut evening = days.opening.saturating_add(TO_EVENING);

    for day in &turnout.days {
        let voters = day.electronic.iter().enumerate().map(|(turn, slip)| {
            let uses_code = turn.is_multiple_of(BY_CODE) && slip.is_personal();
            Voter {
                slip,
                choices: opinions::choose(&election.parameters().questions, slip.number),
                phone: phones.get(&slip.room).copied().filter(|_| uses_code),
            }
        });

        stage.advance_clock_to(evening.min(days.today))?;
        let by_phone = voting::cast(stage, &election, &voters.collect::<Vec<_>>()).into_result()?;
        paper::vote(stage, &day.paper, "sound")?;
        evening = evening.saturating_add(DAY_MS);

        let on_paper = day.paper.len();
        stage.report([
            &format!("{by_phone} 位业主用手机投了票，{on_paper} 位交了纸质选票。"),
            &format!("{by_phone} owners voted by phone, and {on_paper} on paper."),
        ])?;
    }
    Ok(())
}
