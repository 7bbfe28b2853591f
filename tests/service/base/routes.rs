//! Calls every documented route anonymously, in every role, from another community, with malformed
//! bodies and with stale versions. A route that is missing from the tables fails the tests.

mod across;
mod annexes;
mod api_tokens;
mod board;
mod casting;
mod claims;
mod cost;
mod counting;
mod credentials;
mod described_roles;
mod doors;
mod filing;
mod identity_checks;
mod issues;
mod lengths;
mod meetings;
mod messages;
mod moved;
mod named_lists;
mod nominations;
mod notices;
mod offices;
mod once;
mod opening;
mod papers;
mod people;
mod petitions;
mod polls;
mod rolls;
mod rulings;
mod terms;

use std::cell::RefCell;
use std::collections::BTreeMap;

use serde_json::{Value, json};

use self::credentials::Credential;
use self::meetings::Meetings;
use self::nominations::Nominations;
use self::polls::Polls;
use crate::base::document::{document, operations};
use crate::owners::claims::Held;
use crate::stories;
use crate::support::gateway::GatewayKey;
use crate::support::pictures::PAPER;
use crate::support::server::{Person, Server};

/// The users and resources that the route tests need.
struct World<'s> {
    server: &'s Server,
    community: String,
    /// Another community of the same operator.
    other: String,
    /// Users by role, including `operator` and `street` (subdistrict office staff).
    people: BTreeMap<&'static str, Person<'s>>,
    /// Chair of another community.
    stranger: Person<'s>,
    office: offices::Office,
    /// An open invitation.
    invitation: String,
    /// Two owner registrations, each with its credentials and ID. Routes that decide a claim use
    /// the second.
    claims: [(Held, String); 2],
    /// The ID of a file attached to the first claim.
    paper: String,
    polls: Polls,
    nominations: Nominations,
    issues: issues::Issues<'s>,
    lists: named_lists::Lists,
    meetings: Meetings,
    /// A petition's id, and its initiator's pass.
    petition: (String, String),
    /// An open import, which is replaced after a route consumes it.
    import: RefCell<String>,
    /// A decision about one of its rows.
    decision: RefCell<String>,
    word: RefCell<String>,
    /// The newest version of the roll, one of its units, and two of its voters that share a right
    /// holder.
    version: String,
    unit: String,
    pair: String,
    /// Three notices: a draft, one that is ready to be frozen, and a frozen one. The next two
    /// fields refer to the frozen one.
    notices: [String; 3],
    notice_digest: String,
    posting: String,
    /// A board entry with an attachment.
    entry: String,
    /// The committee's term.
    term: Value,
}

const ROLES: [&str; 7] =
    ["operator", "chair", "member", "supervisor", "teller", "canvasser", "auditor"];

impl<'s> World<'s> {
    fn new(server: &'s Server) -> Self {
        Self::with_roll(server, OVERLAPPING)
    }

    /// The roll must begin with [`OVERLAPPING`].
    fn with_roll(server: &'s Server, roll: &str) -> Self {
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
        let (office, street) = offices::Office::new(server, &operator, &community);
        people.extend([("operator", operator), ("street", street)]);

        let chair = &people["chair"];
        let version =
            chair.import_roll(&community, roll.as_bytes())["id"].as_str().unwrap().to_owned();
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
            crate::owners::claims::submit(
                server,
                &community,
                &crate::owners::claims::of(unit, "王小明", "13904310001"),
            )
        });
        let paper =
            text(&claims[0].attaches(server, "application/pdf", PAPER.as_bytes()).ok(201)["id"]);

        let annex = crate::voting::annexes::attach(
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
            crate::voting::notices::begun(chair, &poll, &json!({ "kind": "group_formed" }));
        let (ready, texts) =
            crate::voting::notices::begun(chair, &poll, &json!({ "kind": "group_formed" }));
        let mut texts = crate::voting::notices::filled(&texts, &json!(["A"]));
        texts["parts"][0]["text"] = json!("湖光小区筹备组名单公告");
        chair.put(&ready, "\"1\"", &texts).ok(200);
        let (frozen, shown) = crate::voting::notices::frozen(chair, &poll, &json!(["A"]));
        let posting =
            text(&crate::voting::notices::seen(chair, &frozen, "place=A&seen=hangs").ok(201)["id"]);
        let notices =
            [draft, ready, frozen].map(|path| path.rsplit('/').next().unwrap().to_owned());

        let issues = issues::Issues::new(server, chair, &community);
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
    fn refresh(&self, template: &str) {
        self.nominations.refresh(&self.people["member"], template);
        self.meetings.refresh(self.server, &self.people["chair"], &self.community, template);
        if template.contains("{word}") {
            let chair = &self.people["chair"];
            let known =
                chair.get(&format!("/api/v1/communities/{}/roll/words", self.community)).ok(200);
            let id = known["words"][0]["id"].as_str().map(str::to_owned);
            *self.word.borrow_mut() = id.unwrap_or_else(|| {
                let import = chair
                    .upload_roll(&self.community, crate::owners::rolls_brought::CODED.as_bytes());
                let id = crate::owners::rolls_brought::explain(chair, &import);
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
    fn etag(template: &str) -> &'static str {
        if template.contains("{issue}") {
            return issues::Issues::ETAG;
        }
        // Assigning the community to its office increased its version.
        if template.contains("{decision}")
            || template == "/api/v1/communities/{community}"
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

    fn path(&self, template: &str) -> String {
        let template = &self.office.fill(template, &self.people["street"]);
        let template = &self.issues.fill(template);
        let template = &self.lists.fill(template);
        let template = &self.meetings.fill(template);
        let template = &self.nominations.fill(template).replace("/voters/{number}", "/voters/1");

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
            // No slip has been delivered.
            .replace("{delivery}", "none")
            .replace("{visit}", "none")
            .replace("{request}", "none")
            .replace("{code}", "K7P4-92XD-M3TA")
            .replace("{sha256}", &yepiao::crypto::hash::Digest::of(PAPER.as_bytes()).to_string())
            .replace("{digest}", &self.notice_digest)
    }
}

/// A roll in which one person owns a flat and co-owns another.
pub(crate) const OVERLAPPING: &str = "楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号,份额\n\
    1,1,101,89.56,张三,990104194702218134,13904317788,50%\n1,1,101,89.56,李四,990104196705178472,,50%\n\
    1,1,102,70.10,张三,990104194702218134,,\n";

/// The minimum number of lists that support searching, sorting, counting and export.
const LISTS: usize = 9;

/// A roll in which one row has no ID number.
const WAITING: &str = "楼栋,单元,房号,专有面积,权利人姓名,证件号码\n1,1,101,89.56,张三,\n1,1,102,70.10,李四,990104196705178472\n";

/// Who may use a route.
enum Who {
    /// No sign-in is required.
    Anybody,
    /// Any signed-in user.
    SignedIn,
    /// These roles.
    Roles(&'static [&'static str]),
}

/// A route's test case: who may call it, a valid body and the expected status.
struct RouteCase {
    method: &'static str,
    path: &'static str,
    who: Who,
    body: fn(&World<'_>) -> Value,
    status: u16,
}

fn none(_: &World<'_>) -> Value {
    Value::Null
}

fn about(_: &World<'_>) -> Value {
    json!({ "name": "湖光小区", "address": "湖光路1号", "rules": "national" })
}

const NOTICES: &str = "/api/v1/communities/{community}/polls/{poll}/notices";
const NOTICE: &str = "/api/v1/communities/{community}/polls/{poll}/notices/{notice}";
const POSTINGS: &str = "/api/v1/communities/{community}/polls/{poll}/notices/{notice}/postings";

/// A well-formed but invalid proof of possession.
fn possession() -> Value {
    json!({ "challenge": "1", "response": "1" })
}

/// All test cases in the order in which they run. Destructive routes come last.
fn table() -> impl Iterator<Item = &'static RouteCase> {
    let tables = [
        polls::TABLE,
        nominations::TABLE,
        papers::TABLE,
        rulings::TABLE,
        filing::TABLE,
        meetings::TABLE,
        annexes::TABLE,
        named_lists::TABLE,
        petitions::TABLE,
        people::TABLE,
        rolls::TABLE,
        people::AFTERWARDS,
        opening::TABLE,
        doors::TABLE,
        casting::TABLE,
        identity_checks::TABLE,
        counting::TABLE,
        claims::TABLE,
        issues::TABLE,
        notices::TABLE,
        board::TABLE,
        messages::TABLE,
        terms::TABLE,
        offices::TABLE,
        people::LAST,
    ];
    tables.into_iter().flatten()
}

/// A documented route and its test case.
struct Route {
    known: &'static RouteCase,
    place: String,
    takes_body: bool,
    /// Whether the body is a raw file.
    takes_file: bool,
    versioned: bool,
    credential: Credential,
    description: String,
}

impl Route {
    /// Returns a valid request body.
    fn body(&self, world: &World<'_>) -> Value {
        if self.takes_body { (self.known.body)(world) } else { Value::Null }
    }

    /// Adds the `If-Match` header and the body if the route needs them.
    fn complete<'s>(
        &self,
        mut request: crate::support::server::Request<'s>,
        body: &Value,
    ) -> crate::support::server::Request<'s> {
        if self.versioned {
            request = request.header("If-Match", World::etag(self.known.path));
        }
        if self.takes_file {
            request.raw("application/octet-stream", body.as_str().unwrap().as_bytes())
        } else if self.takes_body {
            request.json(body)
        } else {
            request
        }
    }
}

/// All routes of the document in the order of the table.
fn routes() -> Vec<Route> {
    let document = document();
    let described = operations(&document);
    for (path, method, _) in &described {
        let listed = table().any(|known| known.path == path && known.method == method);
        assert!(
            listed,
            "{method} {path}: who may use it? Add it to a table in tests/service/base/routes/"
        );
    }

    table()
        .map(|known| {
            let place = format!("{} {}", known.method, known.path);
            let found = described
                .iter()
                .find(|(path, method, _)| known.path == path && known.method == method);
            let (_, _, operation) =
                found.unwrap_or_else(|| panic!("{place} is not in the document"));
            assert_eq!(
                matches!(known.who, Who::Anybody),
                !operation["security"].is_null(),
                "{place}: who may use it?"
            );
            let parameters = operation["parameters"].as_array().cloned().unwrap_or_default();
            let versioned = parameters.iter().any(|parameter| parameter["name"] == "If-Match");
            let takes_file =
                !operation["requestBody"]["content"]["application/octet-stream"].is_null();
            Route {
                known,
                place,
                takes_body: !operation["requestBody"].is_null(),
                takes_file,
                versioned,
                credential: Credential::declared_by(operation),
                description: operation["description"].as_str().unwrap_or_default().to_owned(),
            }
        })
        .collect()
}

/// Somebody who may use a route.
fn allowed<'w, 's>(world: &'w World<'s>, known: &RouteCase) -> Option<&'w Person<'s>> {
    match known.who {
        Who::Anybody => None,
        Who::SignedIn => Some(&world.people["auditor"]),
        Who::Roles(roles) => Some(&world.people[roles[0]]),
    }
}

fn request<'s>(
    world: &World<'s>,
    person: Option<&Person<'s>>,
    known: &RouteCase,
) -> crate::support::server::Request<'s> {
    request_as(world, person, known, |path| path)
}

/// Builds a request whose path is rewritten by `at`.
fn request_as<'s>(
    world: &World<'s>,
    person: Option<&Person<'s>>,
    known: &RouteCase,
    at: impl FnOnce(String) -> String,
) -> crate::support::server::Request<'s> {
    let path = world.path(known.path);
    // The query parameters for creating a posting are not valid for listing postings.
    let path = if known.method == "GET" && known.path == POSTINGS {
        path.split('?').next().unwrap()
    } else {
        &path
    };
    let path = at(path.to_owned());
    let request = match person {
        Some(person) => person.request(known.method, &path),
        None => world.server.request(known.method, &path),
    };

    match known.path {
        "/api/v1/sessions/refresh" => request.header("Yepiao-Session", "refresh"),
        "/api/v1/messages/reports" => request.signed(&GatewayKey::demo()),
        "/api/v1/identity/confirmations" => request.signed(&GatewayKey::demo_identity()),
        path if path.contains("/public/nominations/") => {
            request.header("Yepiao-Secret", &world.nominations.secret())
        }
        path if path.ends_with("{issue}/photos") => {
            request.header("Yepiao-Secret", &world.issues.raised.secret)
        }
        path if path.contains("/initiator/") => request.header("Yepiao-Secret", &world.petition.1),
        path if path.contains("/public/claims/") => {
            request.header("Yepiao-Secret", &world.claims[0].0.secret)
        }
        _ => request,
    }
}

fn code(answer: &crate::support::server::Answer) -> (u16, String) {
    let body: Value = serde_json::from_str(&answer.text).unwrap_or_default();
    (answer.status, body["code"].as_str().unwrap_or("").to_owned())
}

/// Tries every documented sort order and state filter, and the spreadsheet export.
fn every_list_with_a_count_can_be_searched_sorted_and_exported(server: &Server) {
    let world = World::new(server);
    let document = document();
    let lists = operations(&document).into_iter().filter_map(|(path, _, operation)| {
        let parameters = operation["parameters"].as_array()?.clone();
        parameters.iter().any(|one| one["name"] == "count").then_some((path, parameters))
    });
    let lists: Vec<_> = lists.collect();
    assert!(lists.len() >= LISTS, "{}", lists.len());

    for (path, parameters) in lists {
        let known = table().find(|known| known.method == "GET" && known.path == path).unwrap();
        let ask = |query: &str| {
            request_as(&world, allowed(&world, known), known, |path| format!("{path}?{query}"))
        };
        if known.status != 200 {
            continue;
        }

        let whole = ask("count=true&limit=200").send().ok(200);
        assert_eq!(whole["count"], json!(whole["items"].as_array().unwrap().len()), "{path}");
        ask("q=%E5%BC%A0%E4%B8%89&count=true").send().ok(200);
        for name in ["state", "order"] {
            let description = parameters
                .iter()
                .find(|one| one["name"] == name)
                .map_or("", |one| one["description"].as_str().unwrap());
            for value in description.split('`').skip(1).step_by(2) {
                let some = ask(&format!("{name}={value}&count=true")).send().ok(200);
                assert!(name == "state" || some["count"] == whole["count"], "{path} {value}");
            }
            assert_eq!(
                code(&ask(&format!("{name}=nonsense")).send()),
                (422, "field_invalid".into()),
                "{path} {name}"
            );
        }

        let saved = ask("").header("Accept", crate::base::lists::WORKBOOK).send();
        assert_eq!(
            (saved.status, saved.header("content-type")),
            (200, Some(crate::base::lists::WORKBOOK)),
            "{path}: {}",
            saved.text
        );
    }
}

fn staff_routes_require_a_session(server: &Server) {
    let world = World::new(server);
    for Route { known, place, .. } in routes() {
        if matches!(known.who, Who::Anybody) {
            continue;
        }
        // Authentication is checked first, so a malformed body gets the same response.
        for request in [
            request(&world, None, known),
            request(&world, None, known).header("Authorization", "Bearer nonsense"),
            request(&world, None, known).header("Authorization", "Basic Y2hhaXI6eA=="),
            request(&world, None, known).raw("application/json", b"{"),
        ] {
            assert_eq!(code(&request.send()), (401, "not_signed_in".into()), "{place}");
        }
    }
}

fn every_route_reports_another_community_as_not_found(server: &Server) {
    let world = World::new(server);
    for Route { known, place, .. } in routes() {
        if !known.path.contains("{community}") || matches!(known.who, Who::Anybody) {
            continue;
        }
        for request in [
            request(&world, Some(&world.stranger), known),
            request(&world, Some(&world.stranger), known)
                .header("If-Match", "\"1\"")
                .json(&(known.body)(&world)),
            request(&world, Some(&world.stranger), known).raw("application/json", b"{"),
        ] {
            assert_eq!(code(&request.send()), (404, "not_found".into()), "{place}");
        }
    }
}

fn each_role_has_exactly_the_permissions_in_the_table(server: &Server) {
    let world = World::new(server);
    for Route { known, place, takes_body, takes_file, versioned, .. } in routes() {
        let Who::Roles(roles_allowed) = known.who else { continue };
        for role in ROLES {
            let asked = request(&world, Some(&world.people[role]), known);
            if roles_allowed.contains(&role) {
                // An authorised request fails only on its missing version or invalid body.
                // `every_route_works` covers the routes that take neither.
                if takes_body || versioned {
                    let answer = asked.raw("application/json", b"{").send();
                    let expected = match (versioned, takes_file) {
                        (true, _) => (428, "version_required"),
                        (false, true)
                            if known.path.ends_with("/postings")
                                || known.path.ends_with("/scan") =>
                        {
                            (415, "file_kind")
                        }
                        (false, true)
                            if known.path.ends_with("{folder}")
                                || known.path.ends_with("/scans") =>
                        {
                            (415, "file_kind")
                        }
                        (false, true) if known.path.ends_with("/annexes") => (415, "annex_kind"),
                        (false, true) if known.path.ends_with("/points") => (400, "bad_body"),
                        (false, true) => (422, "roll_file_no_columns"),
                        (false, false) => (400, "bad_body"),
                    };
                    assert_eq!(code(&answer), (expected.0, expected.1.into()), "{place} as {role}");
                }
            } else {
                let answer = asked.header("If-Match", "\"1\"").raw("application/json", b"{").send();
                let (status, code) = code(&answer);
                assert!(
                    status == 403 && matches!(code.as_str(), "forbidden" | "not_superior"),
                    "{place} as {role}: {status} {code}"
                );
            }
        }
    }
}

/// Dismissed staff can still use the routes that an auditor can, except those for paper ballots.
fn dismissed_staff_cannot_use_the_polls_routes(server: &Server) {
    let world = World::new(server);
    let mut tried = 0;
    for role in ["teller", "canvasser"] {
        let person = &world.people[role];
        let office = format!(
            "/api/v1/communities/{}/polls/{}/staff/{}/roles/{role}",
            world.community,
            world.polls.of(""),
            person.id
        );
        for method in ["PUT", "DELETE"] {
            world.people["chair"].request(method, &office).send().ok(204);
        }
        for route in routes() {
            let known = route.known;
            let place = &route.place;
            let Who::Roles(roles_allowed) = known.who else { continue };
            let is_for_all = roles_allowed.contains(&"auditor") && !known.path.contains("/papers");
            // In-person checks need an open poll, so `doors.rs` and `without_ids.rs` try them.
            if !known.path.contains("{poll}")
                || !roles_allowed.contains(&role)
                || is_for_all
                || known.path.contains("/attestations")
            {
                continue;
            }
            let answer =
                route.complete(request(&world, Some(person), known), &route.body(&world)).send();
            assert_eq!(code(&answer), (403, "not_serving".into()), "{place} as {role}");
            tried += 1;
        }
    }
    assert!(tried > 50, "{tried}");
}

fn every_route_refuses_malformed_bodies(server: &Server) {
    let world = World::new(server);
    for Route { known, place, takes_body, takes_file, .. } in routes() {
        if !takes_body || takes_file {
            continue;
        }
        let person = allowed(&world, known);
        world.refresh(known.path);
        let asked = || request(&world, person, known).header("If-Match", World::etag(known.path));

        let deep = "[".repeat(20_000);
        let bad = [
            b"".as_slice(),
            b"{",
            b"[]",
            b"null",
            b"{\"no such field\":1}",
            b"\xff\xfe",
            b"{} {}",
            deep.as_bytes(),
        ];
        for body in bad {
            let answer = asked().raw("application/json", body).send();
            assert_eq!(
                code(&answer),
                (400, "bad_body".into()),
                "{place}: {:?}",
                String::from_utf8_lossy(&body[..body.len().min(20)])
            );
        }

        let text = asked().raw("text/plain", b"{}").send();
        assert_eq!(code(&text), (415, "not_json".into()), "{place}");
        // A roll may be as large in JSON as in a file.
        let size = if known.path.ends_with("/import-rows") { (16 << 20) + 1 } else { 1_100_000 };
        let large = asked().raw("application/json", &vec![b' '; size]).send();
        assert_eq!(code(&large), (413, "too_large".into()), "{place}");
    }
}

fn updates_with_a_missing_or_stale_version_are_refused(server: &Server) {
    let world = World::new(server);
    let mut versioned = 0;
    for route in routes() {
        if !route.versioned {
            continue;
        }
        versioned += 1;
        let person = allowed(&world, route.known);
        let with = |version: Option<&str>| {
            let mut asked = request(&world, person, route.known);
            if let Some(version) = version {
                asked = asked.header("If-Match", version);
            }
            if route.takes_body { asked.json(&(route.known.body)(&world)) } else { asked }.send()
        };
        assert_eq!(code(&with(None)), (428, "version_required".into()), "{}", route.place);
        for stale in ["\"0\"", "\"99\"", "\"-1\"", "*", "W/\"99\"", "1", "\"x\"", ""] {
            assert_eq!(code(&with(Some(stale))), (412, "stale".into()), "{} {stale}", route.place);
        }
    }
    assert!(versioned >= 3);
}

fn a_nul_character_causes_no_server_error(server: &Server) {
    // PostgreSQL rejects NUL in text, which would otherwise cause a 500.
    let world = World::new(server);
    for Route { known, place, takes_body, takes_file, versioned, .. } in routes() {
        let person = allowed(&world, known);
        world.refresh(known.path);
        if known.path.contains('{') {
            let path = known
                .path
                .split('/')
                .map(|part| if part.starts_with('{') { "%00" } else { part })
                .collect::<Vec<_>>()
                .join("/");
            let asked = match person {
                Some(person) => person.request(known.method, &path),
                None => world.server.request(known.method, &path),
            };
            let answer = asked.header("If-Match", "\"1\"").json(&(known.body)(&world)).send();
            assert_eq!(code(&answer), (404, "not_found".into()), "{place}");
        }
        if takes_body && !takes_file {
            let Value::Object(fields) = (known.body)(&world) else {
                panic!("{place}: a body is an object")
            };
            for name in fields.keys().filter(|name| fields[*name].is_string()) {
                let mut with_nul = fields.clone();
                with_nul[name] = json!("a\0b");
                let mut asked = request(&world, person, known);
                if versioned {
                    asked = asked.header("If-Match", World::etag(known.path));
                }
                assert_eq!(
                    code(&asked.json(&Value::Object(with_nul)).send()),
                    (400, "bad_body".into()),
                    "{place} {name}"
                );
            }
        }
    }
}

fn every_route_works(server: &Server) {
    let world = World::new(server);
    let mut faults = Vec::new();
    for route in routes() {
        world.refresh(route.known.path);
        if let Err(fault) = credentials::call_as_declared(&world, &route) {
            faults.push(format!("{}: {fault}", route.place));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

stories!(
    every_list_with_a_count_can_be_searched_sorted_and_exported,
    staff_routes_require_a_session,
    every_route_reports_another_community_as_not_found,
    each_role_has_exactly_the_permissions_in_the_table,
    dismissed_staff_cannot_use_the_polls_routes,
    every_route_refuses_malformed_bodies,
    updates_with_a_missing_or_stale_version_are_refused,
    a_nul_character_causes_no_server_error,
    every_route_works
);
