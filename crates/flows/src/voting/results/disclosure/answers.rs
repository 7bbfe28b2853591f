//! Weighs the figures in the answers to upheld objections.

use yepiao_election::disclosure::Addendum;
use yepiao_election::weight::checked_sum;
use yepiao_store::voting::objection::ObjectionTopic;

use crate::base::prelude::*;
use crate::voting::balloting::findings::Upheld;

/// A common answer repeats its figure for every objection, but means the same votes.
#[derive(Default)]
struct Answer {
    objections: u64,
    /// How many of the objections are about the roll.
    about_roll: u64,
    disputed: Weight,
}

impl Answer {
    /// An objection to the roll speaks for one owner, unless the answer states more.
    fn count_owners(&self) -> u64 {
        if self.about_roll == 0 { 0 } else { self.about_roll.max(self.disputed.people) }
    }
}

fn group<'u>(objections: impl Iterator<Item = (&'u Upheld, Weight)>) -> Vec<Answer> {
    let mut answers: BTreeMap<_, Answer> = BTreeMap::new();
    for (one, disputed) in objections {
        let key = (one.answered_at, &one.summary, disputed.people, disputed.area);
        let answer = answers.entry(key).or_default();
        answer.disputed = disputed;
        answer.objections = answer.objections.saturating_add(1);
        if one.about == ObjectionTopic::Roll {
            answer.about_roll = answer.about_roll.saturating_add(1);
        }
    }
    answers.into_values().collect()
}

/// Counts the owners for whom the objections to the roll speak.
pub(super) fn count_objectors(upheld: &[Upheld]) -> Result<usize> {
    let answers = group(upheld.iter().map(|one| (one, one.disputed)));
    let owners = checked_sum(answers.iter().map(Answer::count_owners))?;
    Ok(usize::try_from(owners)?)
}

/// Reports what the answers dispute beyond named voters, miscounts and the `omitted` owners.
pub(super) fn find_remainder(upheld: &[Upheld], mut omitted: Weight) -> Result<Option<Addendum>> {
    let mut count = 0_u64;
    let mut weight = Weight::ZERO;
    for answer in group(upheld.iter().filter_map(|one| Some((one, weigh_unnamed(one)?)))) {
        let people = answer.count_owners().min(omitted.people);
        let area = if people == 0 { 0 } else { answer.disputed.area.min(omitted.area) };
        let explained = Weight { people, area };
        omitted = omitted.less(explained);

        let rest = answer.disputed.less(explained);
        let unexplained = answer.objections.saturating_sub(people.min(answer.about_roll));
        count = checked_sum([count, unexplained.max(u64::from(rest != Weight::ZERO))])?;
        weight = weight
            .plus(rest)
            .ok_or(InternalError::Bug("the disputed votes exceed the maximum weight"))?;
    }

    let count = u32::try_from(count)?;
    Ok((count > 0).then_some(Addendum::ObjectionsUpheld { count, weight }))
}

/// Returns the share of a figure that the named voters leave over, or `None` if the finding
/// accounts for the whole objection.
fn weigh_unnamed(objection: &Upheld) -> Option<Weight> {
    let Upheld { voters, miscount, disputed, .. } = objection;
    if *miscount {
        return None;
    }
    if voters.is_empty() {
        return Some(*disputed);
    }

    let people = disputed.people.saturating_sub(u64::try_from(voters.len()).ok()?);
    // The product of two `u64`s always fits in a `u128`.
    let product = u128::from(disputed.area).saturating_mul(people.into());
    let area = product.checked_div(disputed.people.into())?.try_into().ok()?;
    (people > 0).then_some(Weight { people, area })
}
