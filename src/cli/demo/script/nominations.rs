//! Enters and reviews nominations, and publishes the candidates.

use serde_json::{Value, json};

use super::api::{FILE, etag_of, list, object, text, time, tolerate};
use super::stage::{Stage, UNTIL_MORNING_MS};
use crate::cli::CommandError;

/// The personal part of a nomination form.
pub(crate) struct Form {
    pub(super) answers: Value,
    pub(super) portrait: Option<&'static [u8]>,
}

impl Form {
    /// The form of somebody on the user's own roll. It requires a sex and a date of birth, so the
    /// résumé says that they are made up.
    pub(crate) fn placeholder(stage: &Stage) -> Self {
        let resume = stage.write([
            "试用时自动报的名，本人不知道。性别和出生年月不是真的。",
            "The tour nominated this owner. The sex and date of birth are placeholders.",
        ]);
        let birth = json!({ "year": 1970, "month": 1 });

        Self {
            answers: json!({ "sex": "female", "birth": birth, "resume": resume }),
            portrait: None,
        }
    }

    /// Adds the declarations of an eligible nominee.
    fn complete(&self) -> Value {
        let statements = json!({
            "serves_property_company": false,
            "owes_property_fee": false,
            "owes_maintenance_fund": false,
            "illegal_building": false,
            "dishonest_or_convicted": false,
        });

        let mut fields = self.answers.as_object().cloned().unwrap_or_default();
        fields.retain(|_, answer| !answer.is_null());
        fields.insert("statements".into(), statements);
        fields.insert("pledged".into(), true.into());
        fields.insert("publishable".into(), true.into());
        fields.into()
    }
}

pub(super) fn open(stage: &Stage) -> Result<(), CommandError> {
    stage.change_poll("POST", "open-nomination", &json!({}))?;
    stage.report(["开始审查报名。", "Started the review of nominations."])
}

/// Has one member enter a paper nomination and the other check the owner's ID. Returns its ID, or
/// `None` if the owner is already nominated.
pub(crate) fn enter(
    stage: &Stage,
    unit: &Value,
    name: &str,
    form: &Form,
) -> Result<Option<String>, CommandError> {
    let [clerk, witness] = &stage.reviewers;
    let entry = json!({
        "origin": { "type": "self_nominated" },
        "unit": unit,
        "name": name,
        "form": form.complete(),
    });
    let created = clerk.post(&stage.in_poll("nominations"), &entry);
    let Some(created) = tolerate(&["nominated_already"], created)? else { return Ok(None) };

    let id = text(&created, "id");
    let path = stage.in_poll(&format!("nominations/{id}"));
    witness.send("POST", &format!("{path}/identify"), "\"1\"", &json!({}))?;

    if let Some(portrait) = form.portrait {
        let (_, etag) = clerk.look(&path)?;
        clerk.request("POST", &format!("{path}/photo"), &etag, Some((FILE, portrait)))?;
    }
    Ok(Some(id))
}

pub(crate) fn list_in_review(stage: &Stage) -> Result<Vec<Value>, CommandError> {
    let mut nominations = stage.chair.all(&stage.in_poll("nominations"))?;
    nominations.retain(|row| text(row, "standing") == "in_review");

    Ok(nominations)
}

/// Has both members give `verdict` on the undecided nominations whose IDs are chosen. Returns the
/// number of reviews that they add.
pub(crate) fn review(
    stage: &Stage,
    verdict: &Value,
    is_chosen: impl Fn(&str) -> bool,
) -> Result<usize, CommandError> {
    let mut added = Vec::new();

    for member in &stage.reviewers {
        for row in list_in_review(stage)?.iter().filter(|row| is_chosen(&text(row, "id"))) {
            let path = stage.in_poll(&format!("nominations/{}/reviews", text(row, "id")));
            let sent = member.send("POST", &path, &etag_of(row), verdict);
            added.extend(tolerate(&["reviewed_twice"], sent)?);
        }
    }
    Ok(added.len())
}

/// Accepts the undecided nominations, and waits for the deadline if a call for candidates set one.
pub(super) fn finish_reviews(stage: &Stage) -> Result<(), CommandError> {
    let added = review(stage, &json!({ "verdict": "accept" }), |_| true)?;
    stage.report([
        &format!("筹备组成员补上了 {added} 次审核，意见都是通过。"),
        &format!("Approvals added by other staff: {added}."),
    ])?;

    let timeline = stage.chair.get(&stage.in_poll("road"))?;
    let blockers = list(object(&timeline, "next"), "blockers");
    if blockers.iter().any(|blocker| text(blocker, "code") == "nominations_open") {
        skip_period(stage)?;
    }
    Ok(())
}

pub(crate) fn skip_period(stage: &Stage) -> Result<(), CommandError> {
    let poll = stage.get(&format!("api/v1/public/polls/{}", stage.poll))?;
    let Some(end) = time(&poll, "nomination_ends") else { return Ok(()) };

    stage.skip_to(end.saturating_add(UNTIL_MORNING_MS))
}

/// Publishes the candidates in the stroke order that the service proposes.
pub(super) fn publish_candidates(stage: &Stage) -> Result<(), CommandError> {
    let proposal = stage.chair.get(&stage.in_poll("candidates"))?;
    let groups = list(&proposal, "groups");
    let members = groups.iter().flat_map(|group| list(group, "members"));
    let numbers: Vec<String> = members.map(|member| text(member, "number")).collect();

    let has_ties = numbers.len() > groups.len();
    let order = if has_ties {
        let reason = "能比较笔画的按笔画排列，查不到笔画或笔顺的字靠后，仍分不出的按报名先后";
        json!({ "rule": "strokes", "order": numbers, "reason": reason })
    } else {
        json!({ "rule": "strokes" })
    };

    stage.change_poll("POST", "publish-candidates", &order)?;
    stage.report(["公示了候选人。", "Published the candidates."])
}
