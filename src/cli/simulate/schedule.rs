//! The order of events in the simulated vote: every ballot, paper envelope and decision.

use super::Plan;

/// An event that is recorded in the log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum VoteEvent {
    /// A voter's first (0) or second (1) ballot, and whether it will count.
    Cast { voter: u32, time: u32, counts: bool },
    /// A voter returns a paper ballot.
    Paper { voter: u32 },
    /// A voter's first ballot is voided.
    Void { voter: u32 },
}

/// The range of voters who vote on paper, at the end of the list.
pub(super) fn on_paper(plan: &Plan) -> std::ops::Range<u32> {
    plan.voters.saturating_sub(plan.papers)..plan.voters
}

/// Lists all events in order. The first voters have their ballots voided, and half of them vote
/// again. The next group votes twice.
pub(super) fn acts(plan: &Plan) -> Vec<VoteEvent> {
    let electronic = on_paper(plan).start;
    let voided = 0..plan.voids.min(electronic);
    let again = voided.end..voided.end.saturating_add(plan.revotes).min(electronic);

    let mut acts = Vec::new();
    let mut papers = on_paper(plan);
    let paper_interval = electronic.checked_div(plan.papers).unwrap_or(u32::MAX).max(1);
    for voter in 0..electronic {
        let counts = !voided.contains(&voter) && !again.contains(&voter);
        acts.push(VoteEvent::Cast { voter, time: 0, counts });
        if voter.is_multiple_of(paper_interval) {
            acts.extend(papers.next().map(|voter| VoteEvent::Paper { voter }));
        }
    }
    acts.extend(papers.map(|voter| VoteEvent::Paper { voter }));

    acts.extend(voided.clone().map(|voter| VoteEvent::Void { voter }));
    let second = voided.filter(|voter| voter.is_multiple_of(2)).chain(again);
    acts.extend(second.map(|voter| VoteEvent::Cast { voter, time: 1, counts: true }));
    acts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn interleaves_paper_votes_and_ends_with_voids_and_revotes() {
        let plan = Plan { voters: 10, papers: 2, voids: 2, revotes: 1, ..Plan::default() };
        let acts = acts(&plan);
        let cast = |voter| VoteEvent::Cast { voter, time: 0, counts: voter > 2 };
        assert_eq!(acts[..3], [cast(0), VoteEvent::Paper { voter: 8 }, cast(1)]);
        let last = [VoteEvent::Void { voter: 0 }, VoteEvent::Void { voter: 1 }];
        let again = [0, 2].map(|voter| VoteEvent::Cast { voter, time: 1, counts: true });
        assert_eq!(acts[10..], [last.as_slice(), &again].concat());
        // Nobody votes both electronically and on paper, or has two ballots counted.
        assert_eq!(
            acts.iter().filter(|act| matches!(act, VoteEvent::Cast { counts: true, .. })).count(),
            7
        );
    }

    #[test]
    fn every_voter_votes_once_whatever_the_share_of_paper_votes() {
        for (voters, papers) in [(1, 1), (3, 2), (5, 0)] {
            let plan = Plan { voters, papers, ..Plan::default() };
            assert_eq!(acts(&plan).len(), usize::try_from(voters).unwrap());
        }
    }
}
