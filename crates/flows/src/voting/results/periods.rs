//! Works out when a poll's legal periods really began and ended. The timetable only says when they
//! should end, and a step's time only says when somebody pressed a button.

use yepiao_assembly::course::LegalPeriod;
use yepiao_assembly::notice::Window;

use crate::voting::convening::notice_records;
use crate::voting::convening::prelude::*;

pub struct ActualPeriod {
    pub period: LegalPeriod,
    /// When its subject was published online, or when its notice was posted if that was later.
    pub began: Timestamp,
    /// When the poll moved on. `None` while the period is running.
    pub ended: Option<Timestamp>,
}

/// The time during which owners could stand for election.
pub struct NominationPeriod {
    pub began: Timestamp,
    pub ended: Timestamp,
    /// The dates in the newest call for candidates, if there is one.
    pub announced: Option<Window>,
}

/// Lists the periods of display and voting that have begun, in order.
pub fn list(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<ActualPeriod>> {
    let steps = polls::list_steps(ctx, poll, -1, i64::MAX)?;
    // A poll can return to a phase, and only its last stay there counts.
    let find_end = |phase: Phase| {
        let later_steps = steps.iter().rev().take_while(|step| step.state > phase);
        later_steps.last().map(|step| step.at)
    };

    let mut periods = Vec::new();
    for dates in poll.timetable() {
        let start = Timestamp::from_millis(dates.began);
        let (began, ended) = match dates.period {
            LegalPeriod::Roll => (start, find_end(Phase::RollPublished)),
            LegalPeriod::Candidates => (start, find_end(Phase::CandidatesPublished)),
            LegalPeriod::Notice => {
                // The timetable ignores a late posting if the chair waived the period.
                let posted = notice_records::find_meeting_posting(ctx, poll)?;
                (start.max(posted.unwrap_or(start)), poll.begins_at())
            }
            LegalPeriod::VoteWindow => (start, poll.ends_at()),
            LegalPeriod::ResultComment => (start, find_end(Phase::Published)),
            LegalPeriod::ResultPublish | LegalPeriod::Filing => continue,
        };

        let began = ended.map_or(began, |ended| began.min(ended));
        periods.push(ActualPeriod { period: dates.period, began, ended });
    }
    Ok(periods)
}

/// Returns `None` until the candidates are published, and for a re-vote, which takes no nominations.
pub fn find_nomination(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<NominationPeriod>> {
    let publications = poll.course.roll().zip(poll.course.candidates());
    let Some((roll, candidates)) = publications.filter(|_| poll.revote_of().is_none()) else {
        return Ok(None);
    };

    // Earlier releases stored a single day instead of the announced dates.
    let dates =
        notice_records::find_nomination_dates(ctx, poll)?.filter(|(from, until)| from < until);
    let announced = dates.map(|(from, until)| Window { from, until });

    // Nominations are accepted while the roll is on display. The phase named after them only adds
    // their review.
    let [began, ended] = [roll.at, candidates.at].map(Timestamp::from_millis);
    Ok(Some(NominationPeriod { began, ended, announced }))
}
