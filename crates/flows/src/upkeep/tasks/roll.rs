//! Tasks about a poll's roll after it has been published.

use yepiao_assembly::course::Phase;
use yepiao_assembly::english::english_flat;
use yepiao_store::voting::late_owner::LateOwnerState;

use crate::owners::claims;
use crate::upkeep::tasks::poll_words as words;
use crate::upkeep::tasks::task::Task;
use crate::voting::polls::Poll;
use crate::voting::{late_owners, review};
use crate::{Context, Result};

pub(super) fn list_roll_tasks(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Task>> {
    let mut tasks = Vec::new();
    match poll.phase() {
        // A registration or correction can add a namesake.
        Phase::RollPublished | Phase::Nominating | Phase::CandidatesPublished => {
            let count = review::count_unanswered_namesakes(ctx, poll)?;
            if count > 0 {
                tasks.push(words::CHECK_NAMESAKES.build().with_count(count));
            }
        }
        Phase::Announced | Phase::Open => {
            for (_, claim) in late_owners::list(ctx, &poll.row.id, LateOwnerState::Waiting)? {
                let flat = claims::address(&claim);
                let task = words::REVIEW_LATE_OWNER
                    .build()
                    .with_words([flat.to_string().as_str(), english_flat(&flat).as_str()]);
                tasks.push(task.with_subject(&claim.number));
            }
        }
        _ => {}
    }
    Ok(tasks)
}
