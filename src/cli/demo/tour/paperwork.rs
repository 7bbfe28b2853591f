//! What the preparatory group does with the visitor's registration and nomination. Each function
//! does only what is left to do, because she may have done part of it in the staff console.

use serde_json::{Value, json};
use yepiao_assembly::roll_import::typed;
use yepiao_election::language::Text;
use yepiao_server::state::clock::parse_rfc3339;

use super::roll::Owner;
use super::sample::Rival;
use crate::cli::CommandError;
use crate::cli::demo::paperwork::{approve_corrections, reject_as_unclear};
use crate::cli::demo::people::{list, number, text};
use crate::cli::demo::skip::neighbours::{complete_form, enter_nomination};
use crate::cli::demo::stage::Stage;

/// An invented number. The tour sends no SMS, and shows the codes on its pages instead.
const PHONE: &str = "19900010501";

/// An invented lottery result, in the format that the console suggests.
const DRAW_SEED: &str = "03 08 11 19 25 31 + 07";

pub(super) const NOT_ON_ROLL: Text = [
    "报名表上的房号和姓名不在名册上，或者这位业主已经报过名，所以筹备组退回了。",
    "The preparatory group returned your form, because its flat and name are not on the roll, or \
     that owner is already nominated.",
];

/// Puts the visitor on the roll with an invented mobile number, which a photo registration never
/// does. She needs SMS codes for her nomination, and to vote on a phone that she has not registered.
/// If she has skipped the step, the tour registers `visitor`.
pub(super) fn register(stage: &Stage<'_>, visitor: &Owner) -> Result<(), CommandError> {
    approve_corrections(stage)?;

    let Some(path) = find_latest_claim(stage)? else {
        return add_number(stage, &json!(visitor.unit), &visitor.name);
    };
    let (details, _) = stage.chair()?.look(&path)?;
    let claim = details.get("claim").unwrap_or(&Value::Null);
    let claimant = details.get("claimant").unwrap_or(&Value::Null);

    let mobile = typed::mobile(&text(claimant, "phone"));
    if details.get("enrolment").is_none() && mobile.is_some_and(|phone| phone.starts_with('1')) {
        return Ok(());
    }
    add_number(stage, claim.get("unit").unwrap_or(&Value::Null), &text(claimant, "name"))?;

    // If the colleagues could not find her flat, neither could she as the reviewer.
    if text(claim, "state") == "open" && find_latest_claim(stage)?.as_ref() == Some(&path) {
        reject_as_unclear(stage, &path)?;
    }
    Ok(())
}

/// Returns the path of the latest claim that is open or confirmed.
fn find_latest_claim(stage: &Stage<'_>) -> Result<Option<String>, CommandError> {
    let claims = format!("{}/claims", stage.community);
    let stands = |claim: &Value| matches!(text(claim, "state").as_str(), "open" | "confirmed");

    let latest = stage.chair()?.all(&claims)?.into_iter().rfind(stands);
    Ok(latest.map(|claim| format!("{claims}/{}", text(&claim, "id"))))
}

fn add_number(stage: &Stage<'_>, unit: &Value, name: &str) -> Result<(), CommandError> {
    let claim = json!({ "unit": unit, "name": name, "phone": PHONE });
    stage.client.post(&stage.public_claims(), &claim, None)?;
    approve_corrections(stage)
}

/// Lists the nominations and the forms without a code that are in review, with their versions.
pub(super) fn list_in_review(stage: &Stage<'_>) -> Result<Vec<(String, i64)>, CommandError> {
    let chair = stage.chair()?;
    let nominations = chair.all(&stage.path("nominations"))?;
    let forms = chair.all(&stage.path("nominations/forms"))?;

    let rows = nominations.iter().chain(forms.iter().filter_map(|form| form.get("nomination")));
    Ok(rows
        .filter(|row| text(row, "standing") == "in_review")
        .map(|row| (text(row, "id"), number(row, "version").try_into().unwrap_or_default()))
        .collect())
}

/// What the colleagues did with one of the visitor's nominations.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Review {
    Done,
    /// The form matches no owner on the roll.
    Returned,
}

/// Leaves the decision to the visitor, who acts as the chair. One colleague accepts the nomination
/// before her. If her verdict does not settle it, another agrees with her.
pub(super) fn review_for_visitor(stage: &Stage<'_>, id: &str) -> Result<Review, CommandError> {
    let [first, _] = stage.reviewers()?;
    let path = stage.path(&format!("nominations/{id}"));
    let (details, etag) = first.look(&path)?;

    if matches!(text(&details, "form_state").as_str(), "unmatched" | "duplicate") {
        let reason = json!({ "reason": stage.write(NOT_ON_ROLL) });
        post_as_colleague(stage, &format!("{path}/dismiss"), &etag, &reason)?;
        return Ok(Review::Returned);
    }

    let nominee = details.get("nominee").unwrap_or(&Value::Null);
    let reviews = list(nominee, "reviews");
    let model = find_chairs_review(stage, &path, reviews)?;
    if model.is_none() && !reviews.is_empty() {
        return Ok(Review::Done);
    }

    let saw_document = nominee.get("identified_by_code") != Some(&Value::Bool(true));
    let review = match model.filter(|review| review.get("accepts") == Some(&Value::Bool(false))) {
        Some(rejection) => json!({
            "verdict": "reject",
            "reasons": rejection.get("reasons"),
            "note": rejection.get("note"),
            "saw_document": saw_document,
        }),
        None => json!({ "verdict": "accept", "saw_document": saw_document }),
    };

    post_as_colleague(stage, &format!("{path}/reviews"), &etag, &review)?;
    Ok(Review::Done)
}

/// Acts as the first reviewer, or as the second if the first has had his turn or has the nominee's
/// name.
fn post_as_colleague(
    stage: &Stage<'_>,
    path: &str,
    etag: &str,
    body: &Value,
) -> Result<Value, CommandError> {
    let [first, second] = stage.reviewers()?;

    match first.send("POST", path, etag, body) {
        Err(refused) if matches!(refused.code.as_str(), "reviewed_twice" | "staff_namesake") => {
            Ok(second.send("POST", path, etag, body)?)
        }
        response => Ok(response?),
    }
}

/// Confirms that the visitor is not the staff member whose name she has typed as her own.
pub(super) fn confirm_namesakes(stage: &Stage<'_>) -> Result<(), CommandError> {
    // Nobody can confirm this about themselves, so both reviewers take a turn.
    for colleague in stage.reviewers()? {
        let (open, _) = colleague.get(&stage.path("staff-questions"))?;

        for question in list(&open, "questions") {
            let can_confirm = question.get("can_confirm") == Some(&Value::Bool(true));
            if can_confirm && text(question, "kind") == "namesake" {
                let answer = json!({ "question": text(question, "id") });
                colleague.post(&stage.path("staff-questions/confirm"), &answer)?;
            }
        }
    }
    Ok(())
}

/// Reads the review as the chair, because a colleague who has yet to review cannot see its verdict.
fn find_chairs_review(
    stage: &Stage<'_>,
    path: &str,
    reviews: &[Value],
) -> Result<Option<Value>, CommandError> {
    let chair = stage.chair()?;
    let account = text(&chair.get("api/v1/me")?.0, "id");
    let Some(position) = reviews.iter().position(|review| text(review, "by") == account) else {
        return Ok(None);
    };

    let (details, _) = chair.look(path)?;
    Ok(details.pointer(&format!("/nominee/reviews/{position}")).cloned())
}

/// Enters a rival's nomination, and returns its id. Returns `None` if the owner is already
/// nominated. Only the sample's rivals have a portrait and a career.
pub(super) fn enter_rival(
    stage: &Stage<'_>,
    owner: &Owner,
    is_sample: bool,
) -> Result<Option<String>, CommandError> {
    let rival = Rival::find(owner).filter(|_| is_sample);
    let answers = rival.map_or_else(|| placeholder_answers(stage), |it| it.describe(stage.content));

    let form = complete_form(answers);
    let Some(id) = enter_nomination(stage, &json!(owner.unit), &owner.name, &form)? else {
        return Ok(None);
    };

    if let Some(portrait) = rival.and_then(Rival::portrait) {
        let [clerk, _] = stage.reviewers()?;
        let path = stage.path(&format!("nominations/{id}"));
        let (_, etag) = clerk.look(&path)?;
        let photo = Some(("application/octet-stream", portrait));
        clerk.request("POST", &format!("{path}/photo"), &etag, photo)?;
    }
    Ok(Some(id))
}

/// The form requires a sex and a date of birth, so the résumé says that they are made up.
fn placeholder_answers(stage: &Stage<'_>) -> Value {
    let resume = stage.write([
        "试用时自动报的名，本人不知道。性别和出生年月不是真的。",
        "The tour nominated this owner. The sex and date of birth are placeholders.",
    ]);

    json!({ "sex": "female", "birth": { "year": 1970, "month": 1 }, "resume": resume })
}

/// Has both colleagues accept a rival.
pub(super) fn accept_rival(stage: &Stage<'_>, id: &str) -> Result<(), CommandError> {
    let path = stage.path(&format!("nominations/{id}"));

    for colleague in stage.reviewers()? {
        let (_, etag) = colleague.look(&path)?;
        let review = json!({ "verdict": "accept" });
        match colleague.send("POST", &format!("{path}/reviews"), &etag, &review) {
            Err(refused) if refused.code != "reviewed_twice" => return Err(refused.into()),
            _ => {}
        }
    }
    Ok(())
}

/// Skips to the announced draw and enters its number, which the visitor could not look up anywhere.
pub(super) fn finish_draw(stage: &Stage<'_>) -> Result<(), CommandError> {
    let chair = stage.chair()?;
    let (proposal, _) = chair.get(&stage.path("candidates"))?;
    let draw = list(&proposal, "lots").last().unwrap_or(&Value::Null);

    if let Some(known_at) = parse_rfc3339(&text(draw, "seed_from")) {
        stage.advance_clock_to(known_at.as_millis())?;
    }
    chair.post(&stage.path("candidates/lots/seed"), &json!({ "seed": DRAW_SEED }))?;
    Ok(())
}
