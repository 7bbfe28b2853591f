//! Errands that owners start: registrations, identity checks and objections.

use serde_json::{Value, json};

use super::resource::find_by;
use super::{ALWAYS, Errand, errand};
use crate::simulation::client::Actor::{Chair, Member, OtherTeller, Supervisor, Visitor};
use crate::simulation::client::text;
use crate::simulation::scene::Scene;

pub(super) const ERRANDS: &[Errand] = &[
    errand("withdrawn-registration", ALWAYS, withdraw_registration),
    errand("rejected-registration", ALWAYS, reject_registration),
    errand("registration-at-the-office", ALWAYS, register_at_office),
    errand("check-at-the-office", ALWAYS, check),
    errand("withdrawn-objection", ALWAYS, withdraw_objection),
    errand("unfounded-objection", ALWAYS, reject_objection),
    errand("removed-phone", ALWAYS, remove_phone),
];

const TENANTS_PHONE: &str = "13704310002";

pub(super) fn sign_bystander_in(scene: &Scene<'_>) -> Option<Value> {
    let community = scene.community_as(Visitor);
    let identity = scene.bystander_identity();
    let proof = community.request_code("/owner/code", identity, &scene.bystander.phone)?;

    community.post("/owner/pass", &proof)
}

fn register_tenant(scene: &Scene<'_>) -> Option<Value> {
    let claim = json!({
        "unit": scene.bystander.unit,
        "name": "租客",
        "phone": TENANTS_PHONE,
        "basis": "certificate",
    });

    scene.community_as(Visitor).post("/claims", &claim)
}

fn withdraw_registration(scene: &Scene<'_>) -> Option<()> {
    let receipt = register_tenant(scene)?;
    let api = scene.api_as(Visitor).with_secret(&receipt);
    let claim = api.child("/public/claims", &receipt["number"]);

    if let Some(file) = claim.upload_photo("/files") {
        claim.child("/files", &file["id"]).delete("");
    }

    claim.delete("")?;
    Some(())
}

fn reject_registration(scene: &Scene<'_>) -> Option<()> {
    // The tenant comes only if somebody is on duty to turn him down.
    let community = scene.community_as(Chair);
    community.get("/claims")?;

    let receipt = register_tenant(scene)?;
    let number = json!(text(&receipt["number"]).replace('-', ""));
    let listed = find_by(&community.get("/claims")?["items"], "number", &number)?;
    let rejection = json!({ "reason": "not_proven", "answer": "租赁合同不能证明产权" });
    community.child("/claims", &listed["id"]).looked_up().post("/reject", &rejection)?;

    let public = scene.community_as(Visitor);
    let phone = json!({ "phone": TENANTS_PHONE });
    let proof = public.request_code("/claims/code", phone, TENANTS_PHONE)?;
    public.post("/claims/pass", &proof)?;
    Some(())
}

/// The bystander registers on a borrowed phone, looks at My Home and then changes her mind.
fn register_at_office(scene: &Scene<'_>) -> Option<()> {
    let public = scene.community_as(Visitor);
    let mut form = scene.bystander_identity();
    form["way"] = json!("live");
    let created = public.post("/claims", &form)?;
    let key = text(&created["key"]);

    if let Some(request) = public.post("/owner/check-requests", &json!({ "key": key })) {
        let serial = json!({ "serial": request["serial"] });
        scene.community_as(Member).post("/check-requests/confirm", &serial);
        public.with_header("Yepiao-Secret", key).post_empty("/owner/registered-pass");
    }

    let api = scene.api_as(Visitor).with_header("Yepiao-Secret", key);
    let claim = api.child("/public/claims", &created["number"]);
    claim.post_empty("/leave");
    claim.delete("")?;
    Some(())
}

/// The bystander forgets her identity document at first, and loses her phone after the check.
fn check(scene: &Scene<'_>) -> Option<()> {
    request_check(scene, "decline");
    request_check(scene, "confirm")?;

    let community = scene.community_as(Chair);
    let checks = community.get("/identity-checks")?;
    let hers = find_by(&checks["items"], "unit", &scene.bystander.unit)?;
    community.post("/identity-checks/revoke", &json!({ "check": hers["check"]["id"] }))?;
    Some(())
}

pub(super) fn request_check(scene: &Scene<'_>, verdict: &str) -> Option<Value> {
    let public = scene.community_as(Visitor);
    let request = public.post("/owner/check-requests", &scene.bystander_identity())?;
    let serial = json!({ "serial": request["serial"] });

    let witness = scene.community_as(OtherTeller);
    witness.post("/check-requests/look", &serial)?;
    witness.post(&format!("/check-requests/{verdict}"), &serial)?;
    public.post("/owner/check-requests/collect", &json!({ "secret": request["secret"] }))
}

fn withdraw_objection(scene: &Scene<'_>) -> Option<()> {
    let pass = sign_bystander_in(scene)?;
    let poll = scene.poll_as(Visitor).with_secret(&pass);
    let raised = poll.post("/objections", &json!({ "about": "roll", "text": "面积好像不对" }))?;
    let objection = poll.child("/objections", &raised["number"]);

    objection.post("/additions", &json!({ "text": "我再查一下权证" }));
    objection.post("/additions", &json!({ "withdraws": true }));
    scene.community_as(Visitor).post("/owner/leave", &json!({}))?;
    Some(())
}

fn reject_objection(scene: &Scene<'_>) -> Option<()> {
    let complaint = json!({
        "about": "ballot",
        "name": scene.bystander.name,
        "room": scene.bystander.room,
        "flat": scene.bystander.unit,
        "contact": TENANTS_PHONE,
        "text": "听说有人替我投了票",
    });
    let raised = scene.poll_as(Visitor).post("/objections", &complaint)?;

    let poll = scene.poll_as(Member);
    let objection = poll.child("/objections", &raised["number"]);
    objection.post_empty("/look");
    objection.by(Supervisor).post_empty("/ballots/look");

    let answer =
        json!({ "decision": "rejected", "summary": "担心被冒投", "answer": "该户没有投票" });
    poll.post("/objection-answers", &json!({ "numbers": [raised["number"]], "answer": answer }))?;
    Some(())
}

fn remove_phone(scene: &Scene<'_>) -> Option<()> {
    let pass = sign_bystander_in(scene)?;

    scene.community_as(Visitor).with_secret(&pass).delete("/owner/phone")?;
    Some(())
}
