//! Questions about owners who have the same name and no ID number.

use yepiao_flows::owners::rolls::namesakes::{self, QuestionDetails, Verdict};
use yepiao_server::prelude::*;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "rolls", {
        list_namesakes: Access::community(Permission::SeeImports),
        answer_namesakes: Access::community(Permission::ImportRoll),
    });
}

/// The namesakes on the newest version of the roll.
#[response]
struct NamesakeQuestions {
    /// The version's id. Send it with the answers.
    base: String,
    /// Unanswered questions come first, starting with those where a phone number is shared.
    items: Vec<NamesakeQuestion>,
}

/// All owners with one name, at least one of whom has no ID number.
#[response]
struct NamesakeQuestion {
    /// The question's id, which is the same in every version.
    id: String,
    /// The full name.
    name: String,
    /// Whether staff have checked these owners. A new namesake reopens the question.
    is_answered: bool,
    /// Whether the question is open and can be answered `same` without asking the owners. They all
    /// share a phone number that the roll lists under at most two names, and at most one of them
    /// has an ID number.
    is_likely_same: bool,
    /// The people whom the roll currently counts under this name.
    owners: Vec<Namesake>,
}

/// Somebody whom the roll treats as one person.
#[response]
struct Namesake {
    /// The units that they own, alone or with others.
    units: Vec<Address>,
    /// Whether the roll has their ID number. Two such owners cannot be merged.
    has_id_number: bool,
    /// Whether an earlier answer merged these units.
    is_merged: bool,
    /// Owners in this question with the same value share a phone number.
    phone_group: Option<usize>,
}

impl From<QuestionDetails> for NamesakeQuestion {
    fn from(details: QuestionDetails) -> Self {
        let QuestionDetails { question, is_answered, phone_groups, is_likely_same } = details;
        let name = question.owners.first().map_or_default(|owner| owner.name.clone());
        let owners =
            question.owners.into_iter().zip(phone_groups).map(|(owner, phone_group)| Namesake {
                units: owner.units.into_iter().map(Address::from).collect(),
                has_id_number: owner.has_id_number,
                is_merged: owner.is_merged,
                phone_group,
            });
        Self { id: question.id, name, is_answered, is_likely_same, owners: owners.collect() }
    }
}

/// Answers to questions about namesakes. Either all are saved or none.
#[request]
struct NamesakeAnswers {
    /// The `base` that came with the questions.
    #[schema(max_length = 40)]
    base: RollId,
    /// At most one answer for each question.
    #[schema(min_items = 1, max_items = 200)]
    answers: Vec<NamesakeAnswer>,
}

/// The answer to one question.
#[request]
struct NamesakeAnswer {
    /// The question's id.
    #[schema(max_length = 64)]
    question: String,
    /// The result of the staff's check.
    verdict: NamesakeVerdict,
    /// Only for `partly`. Each group is one person, given as positions in `owners`, counted from 0.
    #[serde(default)]
    groups: Vec<Vec<usize>>,
}

/// `same` merges all owners of the question, `different` merges none, and `partly` merges those in
/// `groups`. `undo` separates all merged owners and reopens the question.
#[derive(Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum NamesakeVerdict {
    Same,
    Different,
    Partly,
    Undo,
}

/// The roll after the answers.
#[response]
struct SavedNamesakeAnswers {
    /// The id of the newest version. It differs from `base` if owners were merged or separated.
    version: String,
}

fn parse_answer(index: usize, answer: NamesakeAnswer) -> Result<namesakes::Answer, Error> {
    let verdict = match answer.verdict {
        NamesakeVerdict::Partly => Verdict::Partly(answer.groups),
        _ if !answer.groups.is_empty() => {
            let messages =
                ["只有回答 partly 时才能分组", "Send groups only with the verdict “partly”"];
            return Err(Error::field(format!("/answers/{index}/groups"), "unknown", messages));
        }
        NamesakeVerdict::Same => Verdict::Same,
        NamesakeVerdict::Different => Verdict::Different,
        NamesakeVerdict::Undo => Verdict::Undo,
    };
    Ok(namesakes::Answer { question: answer.question, verdict })
}

/// List owners who have the same name and may be one person.
///
/// There is one question for each name. Until it is answered, a poll that includes these owners can
/// neither publish its roll nor be announced. The access is recorded in the audit log.
#[route(POST, "/api/v1/communities/{community}/roll/namesakes/look")]
#[responds(200, "All questions", NamesakeQuestions)]
fn list_namesakes(call: StaffCall) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        let (base, questions) = namesakes::read_questions(ctx, access)?;
        let items = questions.into_iter().map(NamesakeQuestion::from).collect();
        reply::json(200, &NamesakeQuestions { base: base.into(), items })
    })
}

/// Record whether owners with the same name are one person.
///
/// A merge corrects the roll and is kept by later imports. It does not affect polls that are
/// already announced. Only the chair and members may do this.
#[route(POST, "/api/v1/communities/{community}/roll/namesakes/answers")]
#[responds(200, "Saved", SavedNamesakeAnswers)]
fn answer_namesakes(call: StaffCall, body: Body<NamesakeAnswers>) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let NamesakeAnswers { base, answers } = body.read()?;
        let answers =
            answers.into_iter().enumerate().map(|(index, answer)| parse_answer(index, answer));
        let answers = answers.collect::<Result<Vec<_>, Error>>()?;

        let version = namesakes::save_answers(ctx, access, &base, &answers)?;
        reply::json(200, &SavedNamesakeAnswers { version: version.into() })
    })
}
