//! How owners vote when nothing else decides it.

use chacha20::ChaCha20Rng;
use rand_core::{Rng as _, SeedableRng as _};
use yepiao_election::ballot::make::Selection;
use yepiao_election::parameters::Question;

/// The percentage of owners who support each candidate, in ballot order. Five have a majority.
const SUPPORT: [u32; 9] = [78, 20, 84, 12, 72, 88, 16, 75, 24];
/// The percentages for and against each proposal. The rest abstain.
const OPINIONS: [[u32; 2]; 3] = [[86, 8], [71, 21], [58, 37]];
/// The percentage of blank votes in the election.
const BLANK: u32 = 3;

/// The choices of the voter with this number. They never change, so an interrupted count of the
/// paper ballots can be resumed.
pub(crate) fn choose(questions: &[Question], voter: u64) -> Vec<Selection> {
    let mut rng = ChaCha20Rng::seed_from_u64(voter);
    let mut opinions = OPINIONS.into_iter();

    let answer = |question: &Question| {
        if question.allows_blank() {
            choose_candidates(question, &mut rng)
        } else {
            answer_proposal(question, opinions.next().unwrap_or([50, 50]), &mut rng)
        }
    };
    questions.iter().map(answer).collect()
}

/// Returns a random number from 0 to 99.
fn random_percent(rng: &mut ChaCha20Rng) -> u32 {
    rng.next_u32().rem_euclid(100)
}

fn answer_proposal(
    question: &Question,
    [agree, against]: [u32; 2],
    rng: &mut ChaCha20Rng,
) -> Selection {
    let chosen = match random_percent(rng) {
        drawn if drawn < agree => 0,
        drawn if drawn < agree.saturating_add(against) => 1,
        _ => 2,
    };

    Selection::Answers((0..question.answers.len()).map(|answer| answer == chosen).collect())
}

fn choose_candidates(question: &Question, rng: &mut ChaCha20Rng) -> Selection {
    let candidates = 0..question.answers.len();
    let mut chosen: Vec<usize> = candidates
        .clone()
        .zip(SUPPORT)
        .filter_map(|(candidate, support)| (random_percent(rng) < support).then_some(candidate))
        .collect();

    // A voter who likes too many candidates drops some at random.
    chosen.sort_by_cached_key(|_| rng.next_u32());
    chosen.truncate(question.max.try_into().unwrap_or(usize::MAX));

    if random_percent(rng) < BLANK || chosen.is_empty() {
        Selection::Blank
    } else {
        Selection::Answers(candidates.map(|candidate| chosen.contains(&candidate)).collect())
    }
}
