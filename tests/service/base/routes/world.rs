//! Sets up one of every resource that a route can name.

use std::cell::RefCell;
use std::collections::BTreeMap;

use super::meetings::Meetings;
use super::nominations::Nominations;
use super::polls::Polls;
use super::{issue_routes, named_lists, office_routes, petitions, terms};
use crate::builders::rolls::CODED;
use crate::builders::{Held, OVERLAPPING};
use crate::prelude::*;
use crate::support::pictures::PAPER;

pub(super) const ROLES: [&str; 7] =
    ["operator", "chair", "member", "supervisor", "teller", "canvasser", "auditor"];
/// A roll in which one row has no ID number.
pub(super) const WAITING: &str = "楼栋,单元,房号,专有面积,权利人姓名,证件号码\n1,1,101,89.56,张三,\n1,1,102,70.10,李四,990104196705178472\n";

/// The users and resources that the route tests need.
pub(super) struct World<'s> {
    pub(super) server: &'s Server,
    pub(super) community: String,
    /// Another community of the same operator.
    pub(super) other: String,
    /// Users by role, including `operator` and `street` (subdistrict office staff).
    pub(super) people: BTreeMap<&'static str, Person<'s>>,
    /// Chair of another community.
    pub(super) stranger: Person<'s>,
    pub(super) office: office_routes::Office,
    /// An open invitation.
    pub(super) invitation: String,
    /// Two owner registrations, each with its credentials and ID. Routes that decide a claim use
    /// the second.
    pub(super) claims: [(Held, String); 2],
    /// The ID of a file attached to the first claim.
    paper: String,
    pub(super) polls: Polls,
    pub(super) nominations: Nominations,
    pub(super) issues: issue_routes::Issues<'s>,
    pub(super) lists: named_lists::Lists,
    meetings: Meetings,
    /// A petition's id, and its initiator's pass.
    pub(super) petition: (String, String),
    /// An open import, which is replaced after a route consumes it.
    pub(super) import: RefCell<String>,
    /// A decision about one of its rows.
    decision: RefCell<String>,
    word: RefCell<String>,
    /// The newest version of the roll, one of its units, and two of its voters that share a right
    /// holder.
    pub(super) version: String,
    unit: String,
    pair: String,
    /// Three notices: a draft, one that is ready to be frozen, and a frozen one. The next two
    /// fields refer to the frozen one.
    notices: [String; 3],
    notice_digest: String,
    posting: String,
    /// A board entry with an attachment.
    pub(super) entry: String,
    /// The committee's term.
    pub(super) term: Value,
}

impl<'s> World<'s> {
    pub(super) fn new(server: &'s Server) -> Self {
        Self::with_roll(server, OVERLAPPING)
    }

    /// The roll must begin with [`OVERLAPPING`].
    pub(super) fn with_roll(server: &'s Server, roll: &str) -> Self {
        let operator = server.operator();
        let community = operator.create_community_with_rules("湖光小区", "national");
        let other = operator.create_community("南湖小区");
        let stranger = operator.add_staff(&other, "chair");
        let mut people = BTreeMap::new();
        for role in &ROLES[1..] {
            people.insert(*role, operator.add_staff(&community, role));
        }

        let made = operator
            .post(
                &format!("/api/v1/communities/{community}/invitations"),
                &json!({ "role": "member" }),
            )
            .ok(201);
        let (office, street) = office_routes::Office::new(server, &operator, &community);
        people.extend([("operator", operator), ("street", street)]);

        let chair = &people["chair"];
        let version = chair.import_version(&community, roll);
        let rolls = format!("/api/v1/communities/{community}/roll");
        let units = chair.get(&format!("{rolls}/units")).ok(200);
        let overlaps = chair.get(&format!("{rolls}/versions/{version}/overlaps")).ok(200);
        let text = |value: &Value| value.as_str().unwrap().to_owned();
        let pair = text(&overlaps["items"][0]["pair"]);

        let polls =
            Polls::new(server, chair, &format!("/api/v1/communities/{community}"), &version, &pair);
        let nominations =
            Nominations::new(chair, &format!("/api/v1/communities/{community}"), &version);
        let lists = named_lists::Lists::new(chair, &format!("/api/v1/communities/{community}"));
        let petition = petitions::open(server, &community);

        let claims = ["3-2-501", "3-2-502"].map(|unit| {
            crate::builders::claims::submit(
                server,
                &community,
                &crate::builders::claims::of(unit, "王小明", "13904310001"),
            )
        });
        let paper =
            text(&claims[0].attaches(server, "application/pdf", PAPER.as_bytes()).ok(201)["id"]);

        let annex = crate::builders::attachments::attach(
            chair,
            &format!("/api/v1/communities/{community}"),
            "合同",
            PAPER.as_bytes(),
        );
        let entry = json!({ "kind": "contract", "title": "物业合同", "annexes": [annex] });
        let entry = text(
            &chair.post(&format!("/api/v1/communities/{community}/board"), &entry).ok(201)["id"],
        );

        let listed = chair.get(&format!("/api/v1/communities/{community}/claims")).ok(200);
        let mut ids = listed["items"].as_array().unwrap().iter().map(|claim| text(&claim["id"]));
        let claims = claims.map(|held| (held, ids.next().unwrap()));

        let poll = format!("/api/v1/communities/{community}/polls/{}", polls.of(""));
        let (draft, _) =
            crate::builders::notices::begun(chair, &poll, &json!({ "kind": "group_formed" }));
        let (ready, texts) =
            crate::builders::notices::begun(chair, &poll, &json!({ "kind": "group_formed" }));
        let mut texts = crate::builders::notices::filled(&texts, &json!(["A"]));
        texts["parts"][0]["text"] = json!("湖光小区筹备组名单公告");
        chair.put(&ready, "\"1\"", &texts).ok(200);
        let (frozen, shown) = crate::builders::notices::frozen(chair, &poll, &json!(["A"]));
        let posting = text(
            &crate::builders::notices::seen(chair, &frozen, "place=A&seen=hangs").ok(201)["id"],
        );
        let notices =
            [draft, ready, frozen].map(|path| path.rsplit('/').next().unwrap().to_owned());

        let issues = issue_routes::Issues::new(server, chair, &community);
        let term = terms::enter(server, chair, &community);

        let world = Self {
            server,
            term,
            notices,
            notice_digest: text(&shown["digest"]),
            posting,
            entry,
            claims,
            paper,
            community,
            other,
            stranger,
            office,
            invitation: text(&made["id"]),
            import: RefCell::default(),
            decision: RefCell::default(),
            meetings: Meetings::default(),
            word: RefCell::default(),
            version,
            unit: text(&units["items"][0]["id"]),
            pair,
            polls,
            nominations,
            issues,
            lists,
            petition,
            people,
        };
        world.refresh("{word}");
        world.refresh("{meeting}");
        world.refresh("{import}/decisions/{decision}");
        world.refresh("{nomination}/photos/{photo}");
        world
    }

    /// Recreates the resources that a route consumes.
    pub(super) fn refresh(&self, template: &str) {
        self.nominations.refresh(&self.people["member"], template);
        self.meetings.refresh(self.server, &self.people["chair"], &self.community, template);
        if template.contains("{word}") {
            let chair = &self.people["chair"];
            let known =
                chair.get(&format!("/api/v1/communities/{}/roll/words", self.community)).ok(200);
            let id = known["words"][0]["id"].as_str().map(str::to_owned);
            *self.word.borrow_mut() = id.unwrap_or_else(|| {
                let import = chair.upload_roll(&self.community, CODED.as_bytes());
                let id = crate::builders::rolls::explain(chair, &import);
                chair.request("DELETE", &import).header("If-Match", "\"2\"").send().ok(204);
                id
            });
        }
        if template.contains("{import}") {
            self.import_again(template);
        }
    }

    fn import_again(&self, template: &str) {
        let chair = &self.people["chair"];
        let file = if template.ends_with("/take") { OVERLAPPING } else { WAITING };
        // A community can have only a few open imports.
        let before = std::mem::take(&mut *self.import.borrow_mut());
        if !before.is_empty() {
            let path = format!("/api/v1/communities/{}/roll/imports/{before}", self.community);
            let version = chair.get(&path).header("etag").unwrap_or("\"1\"").to_owned();
            let discarded = chair.request("DELETE", &path).header("If-Match", &version).send();
            assert!([204, 409].contains(&discarded.status), "{}", discarded.text);
        }

        let import = chair.upload_roll(&self.community, file.as_bytes());
        if template.contains("{decision}") {
            let decision = json!({ "line": 2, "action": "confirm", "code": "id_missing" });
            let made = chair
                .request("POST", &format!("{import}/decisions"))
                .header("If-Match", "\"1\"")
                .json(&decision)
                .send();
            *self.decision.borrow_mut() = made.ok(201)["id"].as_str().unwrap().into();
        }
        *self.import.borrow_mut() = import.rsplit('/').next().unwrap().into();
    }

    /// The ETag of the resource that a route changes.
    pub(super) fn etag(template: &str) -> &'static str {
        if template.contains("{issue}") {
            return issue_routes::Issues::ETAG;
        }
        // Saving the community's rules, which comes earlier, increases its version.
        if template == "/api/v1/communities/{community}" {
            return "\"3\"";
        }
        // Assigning the community to its office increased its version.
        if template.contains("{decision}")
            || template == "/api/v1/communities/{community}/rules"
            || template.ends_with("/members/{member}")
            || [
                "/freeze",
                "/extend",
                "/open",
                "/publish-result",
                "/publish-result-before-answers",
                "/make-final",
                "}/file",
            ]
            .iter()
            .any(|end| template.ends_with(end))
        {
            return "\"2\"";
        }
        Nominations::etag(template)
            .or_else(|| Meetings::etag(template))
            .unwrap_or_else(|| Polls::etag(template))
    }

    pub(super) fn path(&self, template: &str) -> String {
        let template = &self.office.fill(template, &self.people["street"]);
        let template = &self.issues.fill(template);
        let template = &self.lists.fill(template);
        let template = &self.meetings.fill(template);
        let template = &self.nominations.fill(template).replace("/voters/{number}", "/voters/1");
        let template = &template.replace("/homes/{number}", "/homes/1");

        let role = match template {
            _ if template.ends_with("}/buildings") => "canvasser",
            _ if template.contains("{poll}") => "teller",
            _ => "member",
        };
        let query = match template {
            _ if template.ends_with("{import}/rows") => "?state=waiting",
            _ if template.ends_with("roll/card") => "?unit=1-1-101",
            _ if template.ends_with("{notice}/postings") => "?place=A&seen=hangs",
            _ => "",
        };
        let notice = match template.rsplit('/').next() {
            Some("{notice}") => 0,
            Some("freeze") => 1,
            _ => 2,
        };
        let claim = &self.claims
            [usize::from(template.ends_with("/reject") || template.ends_with("/confirm"))];
        (template.clone() + query)
            .replace("{number}", &claim.0.number)
            .replace("{claim}", &claim.1)
            .replace("{petition}", &self.petition.0)
            .replace("{signature}", "none")
            .replace("{file}", &self.paper)
            .replace("{community}", &self.community)
            .replace("{account}", &self.people[role].id)
            .replace("{role}", role)
            .replace("{poll}", self.polls.of(template))
            .replace("{objection}", "1")
            .replace("{ruling}", "1")
            .replace("{term}", self.term["id"].as_str().unwrap())
            .replace("{member}", self.term["members"][0]["id"].as_str().unwrap())
            .replace("{event}", "none")
            .replace("{proposal}", "none")
            .replace("{invitation}", &self.invitation)
            .replace("{place}", "1")
            .replace("{number}", "1")
            .replace("{file}", "opening.json")
            .replace("{tracker}", &"A".repeat(43))
            .replace("{import}", &self.import.borrow())
            .replace("{decision}", &self.decision.borrow())
            .replace("{word}", &self.word.borrow())
            .replace("{version}", &self.version)
            .replace("{unit}", &self.unit)
            .replace("{building}/{stair}/{room}", "1/1/101")
            .replace("{candidate}", "0")
            .replace("{mandate}", "none")
            .replace("{dealing}", "none")
            .replace("{folder}", "application")
            .replace("{sheet}", "checklist")
            .replace("{pair}", &self.pair)
            .replace("{notice}", &self.notices[notice])
            .replace("{posting}", &self.posting)
            .replace("{entry}", &self.entry)
            .replace("{take_down}", "none")
            .replace("{token}", "none")
            .replace("{webhook}", "none")
            // No slip has been delivered.
            .replace("{delivery}", "none")
            .replace("{visit}", "none")
            .replace("{request}", "none")
            .replace("{code}", "K7P4-92XD-M3TA")
            .replace("{sha256}", &yepiao::crypto::hash::Digest::of(PAPER.as_bytes()).to_string())
            .replace("{digest}", &self.notice_digest)
    }
}
