//! The bystander is nominated in each possible way, but never becomes a candidate.

use serde_json::{Value, json};

use super::owners::sign_bystander_in;
use super::resource::Resource;
use super::{Errand, errand};
use crate::builders::nominations::form;
use crate::simulation::client::Actor::{Member, OtherMember, Visitor};
use crate::simulation::client::Stage::{Candidates, Nomination};
use crate::simulation::scene::Scene;

pub(super) const ERRANDS: &[Errand] = &[
    errand("nomination-by-sms", &[Nomination], nominate_by_sms),
    errand("nomination-from-home", &[Nomination], nominate_while_signed_in),
    errand("nomination-on-paper", &[Nomination, Candidates], nominate_on_paper),
    errand("recommendation", &[Nomination], recommend),
    errand("dismissed-form", &[Nomination, Candidates], dismiss_form),
];

fn fill_in_form(scene: &Scene<'_>) -> Value {
    json!({ "unit": scene.bystander.unit, "name": scene.bystander.name, "form": form() })
}

fn open_as_nominee<'a>(scene: &'a Scene<'_>, receipt: &Value) -> Resource<'a> {
    scene.api_as(Visitor).child("/public/nominations", &receipt["number"]).with_secret(receipt)
}

fn nominate_by_sms(scene: &Scene<'_>) -> Option<()> {
    let poll = scene.poll_as(Visitor);
    let identity = scene.bystander_identity();
    let mut application =
        poll.request_code("/nominations/code", identity, &scene.bystander.phone)?;
    application["form"] = form();
    let receipt = poll.post("/nominations", &application)?;

    open_as_nominee(scene, &receipt).post_empty("/withdraw")?;
    Some(())
}

fn nominate_while_signed_in(scene: &Scene<'_>) -> Option<()> {
    let pass = sign_bystander_in(scene)?;
    let own = scene.poll_as(Visitor).with_secret(&pass).post("/nominations/own", &form())?;
    let nomination = scene.api_as(Visitor).child("/public/nominations", &own["number"]);

    nomination.with_secret(&pass).post_empty("/withdraw")?;
    Some(())
}

fn nominate_on_paper(scene: &Scene<'_>) -> Option<()> {
    let mut application = fill_in_form(scene);
    application["origin"] = json!({ "type": "self_nominated" });
    let nomination = scene.poll_as(Member).create("/nominations", &application)?;

    nomination.looked_up().upload_photo("/photo");
    nomination.by(OtherMember).looked_up().post("/identify", &json!({}));
    nomination.looked_up().post_empty("/withdraw")?;
    Some(())
}

fn recommend(scene: &Scene<'_>) -> Option<()> {
    let mut application = fill_in_form(scene);
    application["origin"] = json!({ "type": "body", "name": "湖光社区居委会" });
    let recorded = scene.poll_as(Member).post("/nominations", &application)?;

    // Consenting replaces the secret.
    let receipt = consent(scene, &recorded).unwrap_or(recorded);
    open_as_nominee(scene, &receipt).post_empty("/withdraw")?;
    Some(())
}

fn consent(scene: &Scene<'_>, receipt: &Value) -> Option<Value> {
    let nomination = open_as_nominee(scene, receipt);
    let mut consent =
        nomination.request_code("/consent/code", json!({}), &scene.bystander.phone)?;
    consent["form"] = form();

    nomination.post("/consent", &consent)
}

fn dismiss_form(scene: &Scene<'_>) -> Option<()> {
    let mut misspelt = fill_in_form(scene);
    misspelt["name"] = "错别字".into();
    let receipt = scene.poll_as(Visitor).post("/nominations/forms", &misspelt)?;
    let own = open_as_nominee(scene, &receipt);
    own.upload_photo("/photo");
    own.latest().put("", &form());

    let nomination = scene.poll_as(Member).child("/nominations", &receipt["id"]);
    nomination.looked_up().post("/dismiss", &json!({ "reason": "姓名不对" }));
    own.latest().put("/form", &fill_in_form(scene));
    nomination.by(OtherMember).looked_up().post("/identify", &json!({}));
    own.post_empty("/withdraw")?;
    Some(())
}
