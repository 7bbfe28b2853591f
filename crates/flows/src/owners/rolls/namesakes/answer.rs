//! Saves the answers about namesakes. All answers in a request create at most one version, because
//! a version of a large roll takes seconds.

use yepiao_election::roll::{Identity, IdentityKind};
use yepiao_store::owners::roll::RollOrigin;
use yepiao_store::owners::roll_namesake;

use crate::accounts::prelude::*;
use crate::owners::phone_changes::Cause;
use crate::owners::rolls::contact::GivenPhones;
use crate::owners::rolls::content::Unit;
use crate::owners::rolls::create::{NewVersion, RemovalLimit, create_version};
use crate::owners::rolls::namesakes::{Namesake, Question, StoredAnswers, search};
use crate::owners::rolls::version::{self, Version};

const MAX_ANSWERS: usize = 200;

const UNKNOWN_QUESTION: Text = [
    "名册上没有这组同名业主，或者重复回答了；请刷新后再试",
    "This group of owners was not found, or was answered twice. Reload and try again",
];
const INVALID_GROUPS: Text = [
    "同一个人至少要选两套房，每套房只能选一次",
    "Each group needs at least two of the listed owners, and nobody can be in two groups",
];
const DIFFERENT_ID_NUMBERS: Text = [
    "证件号码不同的业主不能算同一个人；号码写错了的，请先更正名册",
    "Owners with different ID numbers cannot be one person. If a number is wrong, correct it first",
];

/// The staff's decision on whether owners with the same name are the same person.
pub enum Verdict {
    Same,
    Different,
    /// Each group is one person, given as positions in [`Question::owners`]. All other owners are
    /// different people.
    Partly(Vec<Vec<usize>>),
    /// Separates the merged owners and reopens the question.
    Undo,
}

/// The answer to one question.
pub struct Answer {
    pub question: String,
    pub verdict: Verdict,
}

enum Edit {
    Merge { identity: Identity, name: String },
    Separate,
}

/// The roll edits and audit entries that a request produces.
#[derive(Default)]
struct Plan {
    /// The edits, keyed by the right holder's current key.
    edits: HashMap<OwnerId, Edit>,
    /// Each action with the units that it concerns.
    entries: Vec<(Action, String)>,
}

impl Plan {
    fn log<'n>(&mut self, action: Action, owners: impl IntoIterator<Item = &'n Namesake>) {
        let units = owners.into_iter().flat_map(|owner| &owner.units);
        let addresses: Vec<String> = units.map(ToString::to_string).collect();
        self.entries.push((action, addresses.join(", ")));
    }

    fn undo(&mut self, question: &Question) {
        let merged = question.owners.iter().filter(|owner| owner.is_merged);
        self.edits.extend(merged.map(|owner| (owner.key.clone(), Edit::Separate)));
        self.log(Action::NamesakesReopened, &question.owners);
    }

    fn merge(&mut self, ctx: &mut Context<'_>, group: &[&Namesake]) {
        // Reusing an identity keeps that owner's sign-ins and history.
        let main = group.iter().min_by_key(|owner| (!owner.has_id_number, !owner.is_merged));
        let Some(main) = main else { return };
        let identity = main.identity.clone().unwrap_or_else(|| {
            let id = ctx.new_uuid();
            let number = ctx.vault.keyed_digest("merged_owner", &[&id]);
            Identity { kind: IdentityKind::Person, number }
        });

        for owner in group.iter().filter(|owner| owner.key.as_str() != identity.number) {
            let edit = Edit::Merge { identity: identity.clone(), name: main.name.clone() };
            self.edits.insert(owner.key.clone(), edit);
        }
        self.log(Action::NamesakesMerged, group.iter().copied());
    }

    /// The keys of the people who have this name after the merges.
    fn list_remaining_keys(&self, question: &Question) -> BTreeSet<OwnerId> {
        let find_key = |owner: &Namesake| match self.edits.get(&owner.key) {
            Some(Edit::Merge { identity, .. }) => OwnerId::new(&identity.number),
            Some(Edit::Separate) | None => owner.key.clone(),
        };
        question.owners.iter().map(find_key).collect()
    }
}

/// Saves answers to the questions of the version `base`, which must be the newest. Returns the id
/// of the version that is the newest afterwards.
pub fn save_answers(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    base: &RollId,
    answers: &[Answer],
) -> Result<RollId> {
    if answers.is_empty() || answers.len() > MAX_ANSWERS {
        let reason = if answers.is_empty() { FieldError::Empty } else { FieldError::Large };
        return Err(Refusal::Field { field: "answers", reason }.into());
    }

    let community = access.community();
    let latest = version::lock_latest_version(ctx, community)?;
    let latest = latest.filter(|latest| latest.id == *base).ok_or(Refusal::Stale)?;
    let stored = StoredAnswers::load(ctx, community)?;
    let questions = search::load_questions(ctx, &latest)?;
    let mut by_id: HashMap<&str, &Question> =
        questions.0.iter().map(|question| (question.id.as_str(), question)).collect();

    let mut plan = Plan::default();
    for (index, answer) in answers.iter().enumerate() {
        let question = by_id.remove(answer.question.as_str()).ok_or_else(|| {
            Error::field(format!("/answers/{index}/question"), "unknown", UNKNOWN_QUESTION)
        })?;
        let keys: Vec<&OwnerId> = question.owners.iter().map(|owner| &owner.key).collect();
        roll_namesake::delete(ctx.conn, community, &keys)?;

        if matches!(answer.verdict, Verdict::Undo) {
            plan.undo(question);
            continue;
        }
        if stored.cover(&question.owners) {
            return Err(Refusal::NamesakesAnswered.into());
        }

        for group in list_groups(question, &answer.verdict, index)? {
            plan.merge(ctx, &group);
        }
        let people = plan.list_remaining_keys(question);
        if people.len() > 1 {
            let answer_id = ctx.new_uuid();
            for key in &people {
                roll_namesake::add(ctx.conn, community, key, &answer_id)?;
            }
            plan.log(Action::NamesakesKeptApart, &question.owners);
        }
    }

    let newest = apply_edits(ctx, access, latest, &plan.edits)?;
    for (action, units) in plan.entries {
        audit::record_in_community(ctx, access, action, &newest, &[("flats", units.into())])?;
    }
    Ok(newest)
}

/// Validates the answer at position `index`, and returns the groups that it merges.
fn list_groups<'q>(
    question: &'q Question,
    verdict: &Verdict,
    index: usize,
) -> Result<Vec<Vec<&'q Namesake>>> {
    let groups: Vec<Vec<&Namesake>> = match verdict {
        Verdict::Different | Verdict::Undo => Vec::new(),
        Verdict::Same => vec![question.owners.iter().collect()],
        Verdict::Partly(groups) => resolve_positions(question, groups).ok_or_else(|| {
            Error::field(format!("/answers/{index}/groups"), "unknown", INVALID_GROUPS)
        })?,
    };

    if groups.iter().any(|group| group.iter().filter(|owner| owner.has_id_number).count() > 1) {
        let pointer = format!("/answers/{index}/verdict");
        return Err(Error::field(pointer, "id_numbers_differ", DIFFERENT_ID_NUMBERS));
    }
    Ok(groups)
}

/// Returns `None` if a position is unknown or repeated, or if a group would merge nobody.
fn resolve_positions<'q>(
    question: &'q Question,
    groups: &[Vec<usize>],
) -> Option<Vec<Vec<&'q Namesake>>> {
    if groups.is_empty() || groups.iter().any(|group| group.len() < 2) {
        return None;
    }

    let mut unused: HashMap<usize, &Namesake> = question.owners.iter().enumerate().collect();
    groups
        .iter()
        .map(|group| group.iter().map(|position| unused.remove(position)).collect())
        .collect()
}

fn apply_edits(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    previous: Version,
    edits: &HashMap<OwnerId, Edit>,
) -> Result<RollId> {
    if edits.is_empty() {
        return Ok(previous.id);
    }

    let community = access.community();
    let mut units = Vec::new();
    for (_, mut unit) in Unit::list_by_version(ctx, community, previous.number)? {
        for owner in &mut unit.content.owners {
            match edits.get(&owner.key(ctx.vault, community, &unit.address)) {
                Some(Edit::Merge { identity, name }) => owner.merge_into(identity, name),
                Some(Edit::Separate) => owner.undo_merge(),
                None => {}
            }
        }
        unit.content.owners.sort();
        units.push(unit);
    }

    let id: RollId = ctx.new_id();
    let new = NewVersion {
        id: id.clone(),
        counting: previous.counting(),
        previous: Some(previous),
        origin: RollOrigin::Amendment,
        reason: Some("核对同名业主"),
        units,
        phones: GivenPhones::new(),
        removal_limit: RemovalLimit::Any,
    };
    let saved = create_version(ctx, access, new, Cause::WholeRoll(&id))?;
    Ok(saved.version().id.clone())
}
