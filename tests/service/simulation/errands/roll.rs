//! Errands with the roll and its imports.

use serde_json::json;

use super::resource::Resource;
use super::{ALWAYS, Errand, errand};
use crate::builders::nominations::id_number;
use crate::simulation::client::Actor::{Chair, Member};
use crate::simulation::client::text;
use crate::simulation::scene::Scene;

pub(super) const ERRANDS: &[Errand] = &[
    errand("abandoned-import", ALWAYS, abandon_import),
    errand("explained-word", ALWAYS, explain_word),
    errand("undone-correction", ALWAYS, undo_correction),
    errand("mistaken-sync", ALWAYS, sync_wrong_flat),
];

/// Staff try several ways to deal with a missing ID number, and then give up the import.
fn abandon_import(scene: &Scene<'_>) -> Option<()> {
    let community = scene.community_as(Member);
    let row = json!({ "building": "9", "room": "901", "area_centi_m2": 8956, "name": "路人甲" });
    let begun = community.post("/roll/import-rows", &json!({ "rows": [row] }))?;
    if begun["base"].is_string() {
        // Taken at once, this row would replace every flat.
        community.post("/roll/import-rows", &json!({ "rows": [row], "take": true }));
    }
    let import = community.child("/roll/imports", &begun["id"]);
    import.post("/rows/look", &json!({ "line": 2 }));

    let causes = import.get("/causes")?;
    let confirmation =
        json!({ "cause": causes["causes"][0]["id"], "line": 2, "answer": "confirm" });
    let omission = json!({ "line": 2, "action": "leave_out", "reason": "不在本小区" });
    for (suffix, body) in [("/causes/answers", confirmation), ("/decisions", omission)] {
        if let Some(decision) = import.latest().post(suffix, &body) {
            import.latest().child("/decisions", &decision["id"]).delete("");
        }
    }

    let file_tag = text(&begun["file_digest"]).get(..6)?;
    let answers = format!("编号,请填：证件号码\nR1-2-{file_tag},{}\n", id_number(901));
    import.latest().upload("/answers", answers.as_bytes());

    import.latest().delete("")?;
    Some(())
}

/// The community remembers column mappings and explained words for its later imports.
fn explain_word(scene: &Scene<'_>) -> Option<()> {
    let community = scene.community_as(Chair);
    let [first, second] = [901, 902].map(id_number);
    let file =
        format!("房号,用途,面积,业主,身份证\n901,110,80,张三,{first}\n902,商铺,70,李四,{second}\n");
    let begun = community.upload("/roll/imports", file.as_bytes())?;
    let import = community.child("/roll/imports", &begun["id"]);
    import.latest().put("/columns", &json!({ "columns": { "面积": "area" } }));

    let causes = import.get("/causes")?;
    let fix = json!({ "action": "fix", "column": "use", "text": "住宅" });
    let decision = json!({ "cause": causes["causes"][0]["id"], "actions": [fix] });
    import.latest().post("/causes/decisions", &decision);
    import.latest().delete("");

    let saved = community.get("/roll/words")?;
    community.child("/roll/words", saved["words"][0].get("id")?).delete("")?;
    Some(())
}

/// Staff give the wrong flat a new area, and at once restore the previous version of the roll.
fn undo_correction(scene: &Scene<'_>) -> Option<()> {
    let community = scene.community_as(Chair);
    let before = community.post_empty("/roll/namesakes/look")?;
    let unit = find_bystanders_unit(scene)?;
    let correction =
        json!({ "area_centi_m2": 99_900, "confirm": ["area_implausible"], "reason": "按权证更正" });

    unit.post("/look", &json!({ "purpose": "call" }));
    unit.post("/preview", &correction);
    let corrected = unit.post("/correct", &correction)?;

    let undo = json!({ "base": corrected["id"], "reason": "改错了房号" });
    community.child("/roll/versions", &before["base"]).post("/restore", &undo)?;
    Some(())
}

/// A client resends a flat as it read it, adds one from another community, and removes that again.
fn sync_wrong_flat(scene: &Scene<'_>) -> Option<()> {
    let community = scene.community_as(Chair);
    let own = format!("/roll/flats/1/1/{}", scene.bystander.room);
    community.put(&own, &community.get(&own)?);

    let stranger = json!({ "name": "路人乙", "id_number": id_number(903) });
    community
        .put("/roll/flats/9/-/903", &json!({ "area_centi_m2": 8956, "owners": [stranger] }))?;
    community.delete("/roll/flats/9/-/903")?;
    Some(())
}

fn find_bystanders_unit<'a>(scene: &'a Scene<'_>) -> Option<Resource<'a>> {
    let community = scene.community_as(Chair);
    let unit = scene.find_bystander(&community.get("/roll/units")?["items"])?;
    Some(community.child("/roll/units", &unit["id"]))
}
