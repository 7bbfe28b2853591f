//! Owners with the same name (同名业主) whom the roll cannot tell apart by ID number.
//!
//! One person has one vote however many flats they own (建筑物区分所有权司法解释 9), but merging
//! automatically could take a namesake's vote. Staff are therefore asked one question per name.
//!
//! A merge creates a new roll version in which the owners share an identity. A decision that owners
//! are different people does not change the roll, so it is stored separately.

mod answer;
mod search;
mod shared_phone;

pub use answer::{Answer, Verdict, save_answers};
pub use search::{Namesake, Question};
use yepiao_election::package::{Part, extent_covers};
use yepiao_store::owners::{roll, roll_namesake};

use crate::accounts::prelude::*;
use crate::owners::rolls::{contact, version};

/// The id of the last answer about each right holder.
struct StoredAnswers(HashMap<OwnerId, String>);

impl StoredAnswers {
    fn load(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Self> {
        Ok(Self(roll_namesake::list(ctx.conn, community)?.into_iter().collect()))
    }

    /// Whether one answer covers all of these owners. A new namesake reopens the question, but
    /// one who leaves does not.
    fn cover<'n>(&self, owners: impl IntoIterator<Item = &'n Namesake>) -> bool {
        let mut answers = owners.into_iter().map(|owner| self.0.get(&owner.key));
        let first = answers.next().flatten();
        answers.all(|answer| answer.is_some() && answer == first)
    }
}

/// A question, with the details that staff need to answer it.
pub struct QuestionDetails {
    pub question: Question,
    pub is_answered: bool,
    /// A group number for each owner, starting at 1. Owners in a group share a phone number.
    pub phone_groups: Vec<Option<usize>>,
    /// Whether the question is open, and a shared phone number suggests that all are one person.
    pub is_likely_same: bool,
}

/// Returns the id of the newest version and its questions. Unanswered ones come first, starting
/// with those where a phone number is shared. The access is logged.
pub fn read_questions(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
) -> Result<(RollId, Vec<QuestionDetails>)> {
    let community = access.community();
    let version = version::latest(ctx, community)?.ok_or(Error::NotFound)?;
    let questions = search::load_questions(ctx, &version)?;
    let answers = StoredAnswers::load(ctx, community)?;

    let owners = questions.0.iter().flat_map(|question| &question.owners);
    let keys: Vec<OwnerId> = owners.map(|owner| owner.key.clone()).collect();
    let phones = contact::load_all_numbers(ctx, community, &keys)?;

    let unanswered = questions.0.iter().filter(|question| !answers.cover(&question.owners));
    let likely_same = shared_phone::find_likely_same(ctx, &version, unanswered, &phones)?;

    let add_details = |question: &Question| QuestionDetails {
        is_answered: answers.cover(&question.owners),
        phone_groups: group_by_phone(&question.owners, &phones),
        is_likely_same: likely_same.contains(question.id.as_str()),
        question: question.clone(),
    };
    let mut details: Vec<QuestionDetails> = questions.0.iter().map(add_details).collect();
    details.sort_by_cached_key(|item| {
        (item.is_answered, item.phone_groups.iter().all(Option::is_none))
    });

    if !details.is_empty() {
        audit::record_in_community(ctx, access, Action::LookedAtNamesakes, &version.id, &[])?;
    }
    Ok((version.id, details))
}

fn group_by_phone(owners: &[Namesake], phones: &contact::NumbersByHolder) -> Vec<Option<usize>> {
    let numbers_of = |owner: &Namesake| {
        phones.get(&owner.key).into_iter().flatten().map(|number| number.as_str())
    };
    let mut is_shared: HashMap<&str, bool> = HashMap::new();
    for number in owners.iter().flat_map(numbers_of) {
        is_shared.entry(number).and_modify(|shared| *shared = true).or_insert(false);
    }

    let mut groups: HashMap<&str, usize> = HashMap::new();
    let find_group = |owner: &Namesake| {
        let number =
            numbers_of(owner).filter(|number| is_shared.get(number) == Some(&true)).min()?;
        let next = groups.len().saturating_add(1);
        Some(*groups.entry(number).or_insert(next))
    };
    owners.iter().map(find_group).collect()
}

/// How the namesakes in a poll's scope are counted. Each inner list holds the units of one person
/// or one name.
#[derive(Default)]
pub(crate) struct Summary {
    pub(crate) merged: Vec<Vec<UnitAddress>>,
    pub(crate) separate: Vec<Vec<UnitAddress>>,
    pub(crate) unanswered: Vec<Vec<UnitAddress>>,
}

/// Sorts the namesakes of a version by the answer that they got.
pub(crate) fn summarize(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    version: &RollId,
    scope: &[Part],
) -> Result<Summary> {
    let version = roll::by_id(ctx.conn, community, version)?.ok_or(Error::NotFound)?;
    let questions = search::load_questions(ctx, &version)?;
    let answers = StoredAnswers::load(ctx, community)?;
    let mut summary = Summary::default();

    for question in &questions.0 {
        let mut owners = Vec::new();
        let mut all_units = Vec::new();
        for owner in &question.owners {
            let units: Vec<UnitAddress> =
                owner.units.iter().filter(|unit| extent_covers(scope, unit)).cloned().collect();
            if owner.is_merged && units.len() > 1 {
                summary.merged.push(units.clone());
            }
            if !units.is_empty() {
                owners.push(owner);
            }
            all_units.extend(units);
        }

        if owners.len() < 2 || owners.iter().all(|owner| owner.has_id_number) {
            continue;
        }
        if answers.cover(owners) {
            summary.separate.push(all_units);
        } else {
            summary.unanswered.push(all_units);
        }
    }
    Ok(summary)
}
