//! Runs the voting period up to the day on which the visitor arrives.

use chacha20::ChaCha20Rng;
use yepiao_assembly::course::Phase;
use yepiao_election::parameters::Election;
use yepiao_election::time::{DAY_MS, HOUR_MS};

use super::days::Days;
use super::folder::{Slip, Trustee};
use super::stage::Stage;
use super::turnout::{self, Turnout};
use super::voting::{self, CANDIDATE_SUPPORT};
use super::{deliveries, objections, opening, paper, roll};
use crate::cli::CommandError;

/// The milliseconds between 10:00, when voting opens, and 19:00, when owners are at home.
const TO_EVENING: i64 = 9 * HOUR_MS;
/// The number of voters who leave their envelope unsigned.
const UNSIGNED: usize = 2;
/// The number of paper ballots not yet returned, so that a visitor can try collecting one.
const OUTSTANDING: usize = 3;

/// Runs the poll from its announcement until today. Returns the unused slips and the trustees'
/// secrets.
pub(super) fn hold_voting(
    stage: &Stage<'_>,
    origin: &str,
    days: &Days,
    rng: &mut ChaCha20Rng,
) -> Result<(Vec<Slip>, Vec<Trustee>), CommandError> {
    let (slips, trustees) = opening::prepare(stage, days, rng)?;
    let turnout = turnout::plan(&slips);
    let election = voting::election(stage)?;
    let electronic: Vec<_> = turnout.days.iter().flat_map(|day| &day.electronic).copied().collect();

    // Deliveries are recorded sequentially, so encrypt the ballots on another core in the meantime.
    let ballots = std::thread::scope(|scope| {
        let sealing = scope.spawn(|| voting::seal(&election, &electronic, &CANDIDATE_SUPPORT, rng));
        deliveries::deliver(stage, &slips, &turnout.not_reached, days.opening)?;
        sealing.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
    })?;

    stage.advance_clock_to(days.opening)?;
    stage.wait_for_phase(Phase::Open)?;
    stage.report_event("表决开始", "voting opens")?;
    vote(stage, origin, &election, &turnout, days, ballots)?;

    let mut waiting = turnout.waiting.into_iter();
    let mut take = |count| waiting.by_ref().take(count).collect::<Vec<_>>();
    paper::vote(stage, &take(UNSIGNED), "unsigned")?;
    paper::hand_out(stage, &take(OUTSTANDING))?;
    let twice = turnout.days.first().and_then(|day| day.electronic.first().copied());
    paper::vote(stage, twice.as_slice(), "sound")?;
    let count: usize = turnout.days.iter().map(|day| day.paper.len()).sum();
    stage.report_event(
        &format!(
            "{count} 张纸质选票：一位计票人上门发放，另一位收回密封的信封；没签名的作废，重复的不拆封"
        ),
        &format!(
            "{count} paper ballots: one teller hands them out, another collects the sealed \
             envelopes; unsigned ones are void, and duplicates stay sealed"
        ),
    )?;

    objections::NOTICE_OBJECTION.raise(stage)?;
    stage.report_event(
        "一位业主对公告提出异议，等待答复",
        "an owner objects to the notice and is waiting for an answer",
    )?;

    Ok((waiting.map(voting::Slip::to_saved).collect(), trustees))
}

/// Casts each day's votes in the evening.
fn vote(
    stage: &Stage<'_>,
    origin: &str,
    election: &Election,
    turnout: &Turnout<'_>,
    days: &Days,
    mut ballots: voting::Ballots,
) -> Result<(), CommandError> {
    paper::print(stage)?;
    let phones = roll::phones();
    let mut evening = days.opening.saturating_add(TO_EVENING);
    let mut by_code = 0_usize;
    for day in &turnout.days {
        stage.advance_clock_to(evening.min(days.today))?;
        by_code = by_code.saturating_add(voting::cast(
            stage,
            origin,
            election,
            &day.electronic,
            &phones,
            &mut ballots,
        )?);
        paper::vote(stage, &day.paper, "sound")?;
        evening = evening.saturating_add(DAY_MS);
    }

    let all: usize = turnout.days.iter().map(|day| day.electronic.len()).sum();
    let witnessed = all.saturating_sub(by_code);
    stage.report_event(
        &format!("已有 {all} 张电子选票：{witnessed} 人由计票人看证件，{by_code} 人凭短信验证码"),
        &format!(
            "{all} electronic ballots so far: {witnessed} voters showed a teller their ID, {by_code} used an SMS code"
        ),
    )
}

/// The slips that a visitor can use without staff help: those of individuals with their own phone
/// number.
pub(super) fn with_phones(slips: Vec<Slip>) -> impl Iterator<Item = Slip> {
    let phones = roll::phones();
    slips.into_iter().filter(move |slip| slip.name.contains('*') && phones.contains_key(&slip.room))
}
