//! Errands with accounts, the community's settings and the installation.

use serde_json::{Value, json};

use super::resource::{Resource, find_by, link_secret};
use super::{ALWAYS, Errand, errand};
use crate::simulation::client::Actor::{Chair, Member, Operator, Visitor};
use crate::simulation::client::text;
use crate::simulation::scene::Scene;
use crate::support::server::PASSWORD;
use crate::support::totp;

pub(super) const ERRANDS: &[Errand] = &[
    errand("withdrawn-invitation", ALWAYS, withdraw_invitation),
    errand("temporary-canvasser", ALWAYS, employ_canvasser),
    errand("secured-account", ALWAYS, secure_account),
    errand("api-token", ALWAYS, use_api_token),
    errand("community-address", ALWAYS, correct_address),
    errand("legal-hold", ALWAYS, place_and_lift_hold),
    errand("rehearsal", ALWAYS, rehearse),
    errand("system-settings", ALWAYS, change_system_settings),
];

const NEWCOMERS_PHONE: &str = "13704310001";
/// The key of [`totp`], in Base32.
const APP_KEY: &str = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

/// Creates an account with this role, and returns its ID and the API as its holder uses it.
fn add_newcomer<'a>(scene: &'a Scene<'_>, role: &str) -> Option<(Value, Resource<'a>)> {
    let api = scene.api_as(Visitor);
    let invitation = scene.community_as(Chair).post("/invitations", &json!({ "role": role }))?;
    let login = format!("{role}-{}", scene.client.now().as_second());
    let account = json!({
        "secret": link_secret(&invitation)?,
        "login": login,
        "name": "新来的",
        "phone": NEWCOMERS_PHONE,
        "password": PASSWORD,
    });
    api.post("/invitations/accept", &account)?;

    let session = api.post("/sessions", &json!({ "login": login, "password": PASSWORD }))?;
    let bearer = format!("Bearer {}", text(&session["access_token"]));
    Some((session["account"].clone(), api.with_header("Authorization", &bearer)))
}

fn find_role<'a>(scene: &'a Scene<'_>, account: &Value) -> Option<Resource<'a>> {
    let community = scene.community_as(Chair);
    let entry = find_by(&community.get("/staff")?["items"], "account", account)?;
    Some(community.child("/staff", account).child("/roles", &entry["role"]).with_version(&entry))
}

fn withdraw_invitation(scene: &Scene<'_>) -> Option<()> {
    let community = scene.community_as(Chair);
    let invitation = community.post("/invitations", &json!({ "role": "member" }))?;
    let link = json!({ "secret": link_secret(&invitation)? });

    scene.api_as(Visitor).post("/invitations/look", &link);
    community.child("/invitations", &invitation["id"]).delete("")?;
    Some(())
}

fn employ_canvasser(scene: &Scene<'_>) -> Option<()> {
    let community = scene.community_as(Chair);
    let (account, api) = add_newcomer(scene, "auditor")?;
    find_role(scene, &account)?.delete("")?;

    let buildings = json!([scene.bystander.unit["building"]]);
    let role = json!({ "role": "canvasser", "buildings": buildings });
    let invitation = community.post("/invitations", &role)?;
    api.post("/invitations/join", &json!({ "secret": link_secret(&invitation)? }))?;
    find_role(scene, &account)?.put("/buildings", &json!({ "buildings": buildings }));
    community.child("/staff", &account).post("/contact", &json!({ "purpose": "slips" }));

    let appointment = scene.poll_as(Chair).child("/staff", &account);
    appointment.request("PUT", "/roles/canvasser").send();
    appointment.delete("/roles/canvasser");
    find_role(scene, &account)?.delete("")?;
    Some(())
}

fn secure_account(scene: &Scene<'_>) -> Option<()> {
    let (account, api) = add_newcomer(scene, "property_company")?;
    let profile = api.child("/me", &json!("profile"));
    profile.latest().put("", &json!({ "name": "辛来", "phone": NEWCOMERS_PHONE }));

    let app_code = totp::compute_code(scene.client.now());
    let app = json!({ "key": APP_KEY, "app_code": app_code, "password": PASSWORD });
    let added = api.post("/me/authenticator", &app)?;
    let recovery = json!({ "code": added["recovery_codes"][0], "password": PASSWORD });
    api.post("/me/authenticator/remove", &recovery);

    api.put("/me/password", &json!({ "old": PASSWORD, "password": "秋天的南湖也很好看2021" }));
    api.delete("/sessions/current");
    scene.community_as(Chair).child("/company-staff", &account).delete("")?;
    Some(())
}

fn use_api_token(scene: &Scene<'_>) -> Option<()> {
    let api = scene.api_as(Member);
    let token = api.post("/me/tokens", &json!({ "name": "报表", "password": PASSWORD }))?;

    api.child("/tokens", &token["id"]).delete("");
    api.delete("/me/other-sessions")?;
    Some(())
}

fn correct_address(scene: &Scene<'_>) -> Option<()> {
    let community = scene.community_as(Chair);
    let old = community.get("")?;
    let new = json!({ "name": old["name"], "rules": old["rules"], "address": "湖光路18号" });

    community.latest().put("", &new)?;
    Some(())
}

fn place_and_lift_hold(scene: &Scene<'_>) -> Option<()> {
    let community = scene.community_as(Chair);

    community.post("/retention/hold", &json!({ "reason": "有业主说要起诉" }))?;
    community.delete("/retention/hold")?;
    Some(())
}

/// A rehearsal shares its staff with the real community, and is deleted with all its data.
fn rehearse(scene: &Scene<'_>) -> Option<()> {
    let rehearsal = scene.community_as(Chair).post_empty("/rehearsal")?;

    scene.api_as(Chair).child("/communities", &rehearsal["id"]).delete("/rehearsal")?;
    Some(())
}

fn change_system_settings(scene: &Scene<'_>) -> Option<()> {
    let api = scene.api_as(Operator);

    api.post("/system/limits", &json!({ "limit": "sms_per_day", "amount": 5000 }));
    api.post("/system/test-messages", &json!({ "phone": NEWCOMERS_PHONE }))?;
    Some(())
}
