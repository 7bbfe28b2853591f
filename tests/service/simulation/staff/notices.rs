//! Writes notices and puts them on the board.

use serde_json::{Value, json};

use crate::simulation::client::{Actor, items, text};
use crate::simulation::disturbances::Quirk;
use crate::simulation::run::Run;

const BOARD: &str = "A1";
const GAP: &str = "【请填写】";

impl Run<'_> {
    pub(crate) fn write_notice(&mut self, kind: &str) -> Option<()> {
        let created = self.post(Actor::Chair, "/notices", &json!({ "kind": kind }));
        let etag = created.etag.clone();
        let draft = created.accepted()?;
        let path = self.poll_path(&format!("/notices/{}", text(&draft["id"])));

        let fill = |part: &Value| json!({ "part": part["part"], "text": text(&part["text"]).replace(GAP, "社区服务站") });
        let parts: Vec<Value> = items(&draft["parts"]).iter().map(fill).collect();
        let body = json!({ "parts": parts, "places": [BOARD], "window": draft["window"] });
        let saved =
            self.client.request(Actor::Chair, "PUT", &path).version(&etag).json(&body).send();

        let freeze = self.client.request(Actor::Chair, "POST", &format!("{path}/freeze"));
        freeze.version(&saved.etag).send().done()?;
        self.post_notice(&draft);
        Some(())
    }

    pub(crate) fn post_notices(&mut self) -> Option<()> {
        let notices = self.read(Actor::Chair, "/notices");
        let mut frozen = items(&notices["items"]).iter().filter(|one| one["digest"].is_string());

        frozen.find_map(|notice| self.post_notice(notice))
    }

    fn post_notice(&mut self, notice: &Value) -> Option<()> {
        let id = text(&notice["id"]);
        let is_meeting = notice["kind"] == "meeting";
        let is_forgotten = is_meeting && self.quirks.contains(&Quirk::NoticeForgotten);
        if is_forgotten || self.entered().posted.iter().any(|known| known == id) {
            return None;
        }

        if is_meeting {
            let now = self.world.now;
            self.round_mut().notice_hung_at.get_or_insert(now);
        }

        let path = self.poll_path(&format!("/notices/{id}/postings?place={BOARD}&seen=hangs"));
        self.client.request(Actor::Chair, "POST", &path).photo().send().done()?;
        self.entered_mut().posted.push(id.to_owned());
        Some(())
    }
}
