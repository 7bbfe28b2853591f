//! What the preparatory group does with the visitor's nomination. Each function does only what is
//! left to do, because she may have done part of it in the staff console.

use serde_json::{Value, json};

use crate::cli::demo::script::api::{flag, list, number, object, text, time, tolerate};
use crate::cli::demo::script::nominations;
use crate::cli::demo::script::stage::Stage;
use crate::cli::prelude::*;

/// An invented lottery result, in the format that the console suggests.
const DRAW_SEED: &str = "03 08 11 19 25 31 + 07";

pub(super) const NOT_ON_ROLL: Text = [
    "报名表上的房号和姓名不在名册上，或者这位业主已经报过名，所以筹备组退回了。",
    "The preparatory group returned your form, because its flat and name are not on the roll, or \
     that owner is already nominated.",
];

/// Lists the nominations and the forms without a code that are in review, with their versions.
pub(super) fn list_in_review(stage: &Stage) -> Result<Vec<(String, i64)>, CommandError> {
    let chair = &stage.chair;
    let nominations = chair.all(&stage.in_poll("nominations"))?;
    let forms = chair.all(&stage.in_poll("nominations/forms"))?;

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
pub(super) fn review_for_visitor(stage: &Stage, id: &str) -> Result<Review, CommandError> {
    let [first, _] = &stage.reviewers;
    let path = stage.in_poll(&format!("nominations/{id}"));
    let (details, etag) = first.look(&path)?;

    if matches!(text(&details, "form_state").as_str(), "unmatched" | "duplicate") {
        let reason = json!({ "reason": stage.write(NOT_ON_ROLL) });
        post_as_colleague(stage, &format!("{path}/dismiss"), &etag, &reason)?;
        return Ok(Review::Returned);
    }

    let nominee = object(&details, "nominee");
    let reviews = list(nominee, "reviews");
    let model = find_chairs_review(stage, &path, reviews)?;
    if model.is_none() && !reviews.is_empty() {
        return Ok(Review::Done);
    }

    let saw_document = !flag(nominee, "identified_by_code");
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
    stage: &Stage,
    path: &str,
    etag: &str,
    body: &Value,
) -> Result<(), CommandError> {
    let [first, second] = &stage.reviewers;

    let sent = first.send("POST", path, etag, body);
    if tolerate(&["reviewed_twice", "staff_namesake"], sent)?.is_none() {
        second.send("POST", path, etag, body)?;
    }
    Ok(())
}

/// Confirms that the visitor is not the staff member whose name she has typed as her own.
pub(super) fn confirm_namesakes(stage: &Stage) -> Result<(), CommandError> {
    // Nobody can confirm this about themselves, so both reviewers take a turn.
    for colleague in &stage.reviewers {
        let open = colleague.get(&stage.in_poll("staff-questions"))?;

        for question in list(&open, "questions") {
            if flag(question, "can_confirm") && text(question, "kind") == "namesake" {
                let answer = json!({ "question": text(question, "id") });
                colleague.post(&stage.in_poll("staff-questions/confirm"), &answer)?;
            }
        }
    }
    Ok(())
}

/// Reads the review as the chair, because a colleague who has yet to review cannot see its verdict.
fn find_chairs_review(
    stage: &Stage,
    path: &str,
    reviews: &[Value],
) -> Result<Option<Value>, CommandError> {
    let chair = &stage.chair;
    let account = chair.fetch_account_id()?;
    let Some(position) = reviews.iter().position(|review| text(review, "by") == account) else {
        return Ok(None);
    };

    let (details, _) = chair.look(path)?;
    Ok(details.pointer(&format!("/nominee/reviews/{position}")).cloned())
}

/// After a split decision, there would be no third reviewer to settle it.
pub(super) fn reopen_unfinished(stage: &Stage) -> Result<(), CommandError> {
    let chair = &stage.chair;

    for nomination in &nominations::list_in_review(stage)? {
        let path = stage.in_poll(&format!("nominations/{}", text(nomination, "id")));
        let (details, etag) = chair.look(&path)?;
        let nominee = object(&details, "nominee");

        if !list(nominee, "reviews").is_empty() {
            chair.request("POST", &format!("{path}/reopen"), &etag, None)?;
        }
    }

    Ok(())
}

/// Skips to the announced draw and enters its number, which the visitor could not look up anywhere.
pub(super) fn finish_draw(stage: &Stage) -> Result<(), CommandError> {
    let chair = &stage.chair;
    let proposal = chair.get(&stage.in_poll("candidates"))?;
    let draw = list(&proposal, "lots").last().unwrap_or(&Value::Null);

    if let Some(known_at) = time(draw, "seed_from") {
        stage.advance_clock_to(known_at)?;
    }
    chair.post(&stage.in_poll("candidates/lots/seed"), &json!({ "seed": DRAW_SEED }))?;
    Ok(())
}
