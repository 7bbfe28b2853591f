//! Measures the routes in a community of a given size: between polls, during voting and after the
//! result.

use std::cell::RefCell;

use super::meter::{Meter, REQUESTS, is_wanted};
use super::operations::{Operation, list_measured_reads, list_operations, list_whole_reads};
use crate::base::routes::table::{allowed, request_as};
use crate::base::routes::world::World;
use crate::builders::rolls::number;
use crate::builders::{Browser, OVERLAPPING, claims, create_client, leak, nominations, with_code};
use crate::prelude::*;
use crate::support::database::execute;
use crate::support::server::Request;
use crate::support::values::merge;

/// The number of flats per response, signature, board entry and issue.
const FLATS_PER_ITEM: usize = 8;
/// The owners who ask for codes come first on the roll, [`REQUESTS`] of them for each route. Those
/// on paper follow.
const FIRST_ON_PAPER: usize = 6 * REQUESTS;
const HEADINGS: &str = "楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号,份额\n";

/// Returns the building, stairwell and flat number. Building 1 is reserved for [`OVERLAPPING`].
pub(super) fn locate(flat: usize) -> [usize; 3] {
    [2 + flat / 240, 1 + flat / 60 % 4, 100 * (1 + flat % 60 / 2) + 1 + flat % 2]
}

pub(super) fn name(flat: usize) -> String {
    let digits = ['甲', '乙', '丙', '丁', '戊', '己', '庚', '辛', '壬', '癸'];
    let to_character = |digit: u8| digits[usize::from(digit - b'0')];
    format!("业主{}", flat.to_string().bytes().map(to_character).collect::<String>())
}

fn phone(flat: usize) -> String {
    format!("1380{:07}", 4_310_000 + flat)
}

fn identify(flat: usize) -> Value {
    let [building, stair, room] = locate(flat).map(|part| part.to_string());
    json!({ "unit": { "building": building, "stair": stair, "room": room }, "name": name(flat) })
}

fn write_rows(flats: usize) -> String {
    let write_row = |flat: usize| {
        let [building, stair, room] = locate(flat);
        let id_number = number(u32::try_from(flat).unwrap());
        format!(
            "{building},{stair},{room},{}.00,{},{id_number},{},\n",
            80 + flat % 100,
            name(flat),
            phone(flat)
        )
    };
    (0..flats).map(write_row).collect()
}

/// Adds old copies of the first board entry and the first issue. No measured request decrypts them.
fn copy_entries_and_issues(world: &World<'_>, count: usize) {
    let community = &world.community;
    let copies = format!(
        "WITH RECURSIVE copies (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM copies WHERE n < {count})"
    );
    let first = format!("copies WHERE community_id = '{community}' AND number = 1");
    let statements = format!(
        "{copies} INSERT INTO board_entries (id, community_id, number, kind, state, title, content, digest, posted_at, origin)
         SELECT 'entry-' || n, community_id, 1000 + n, kind, state, title, content, digest, n, origin FROM board_entries, {first};
         {copies} INSERT INTO issues (id, community_id, number, version, at, masked_name, person, text, secret_digest, state, party,
             due, summary, handling)
         SELECT 'issue-' || n, community_id, 1000 + n, version, at, masked_name, person, text, secret_digest, 'closed', party,
             due, summary, handling FROM issues, {first};"
    );
    execute(world.server, &statements);
}

/// Lengthens the feed by one event for each flat.
fn add_events(world: &World<'_>, flats: usize) {
    let community = &world.community;
    let statements = format!(
        "WITH RECURSIVE copies (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM copies WHERE n < {flats})
         INSERT INTO feed_events (id, community_id, position, kind, at, object_id)
         SELECT 'event-' || n, community_id, last_position + n, 'roll.changed', n, 'version-' || n
         FROM feeds, copies WHERE community_id = '{community}';
         UPDATE feeds SET last_position = last_position + {flats} WHERE community_id = '{community}';"
    );
    execute(world.server, &statements);
}

/// Measures a GET request if it succeeds in the current state.
fn measure_read<'s>(
    meter: &Meter<'_>,
    operation: &Operation,
    circumstances: &'static str,
    build: impl Fn() -> Request<'s>,
) {
    if is_wanted(&operation.id) && build().send().status == 200 {
        meter.measure(&operation.id, circumstances, |_| assert_eq!(build().send().status, 200));
    }
}

/// Resends flats as they are. `benches/sale` measures a `PUT` that changes one.
fn measure_repeated_put(world: &World<'_>, meter: &Meter<'_>) {
    let client = create_client(&world.people["chair"], json!({ "scopes": ["roll"] }));
    let flats = format!("/api/v1/communities/{}/roll/flats", world.community);

    meter.measure("units_put_flat", "repeated", |flat| {
        let [building, stair, room] = locate(flat);
        let id_number = number(u32::try_from(flat).unwrap());
        let owner = json!({ "name": name(flat), "id_number": id_number, "phone": phone(flat) });
        let body = json!({ "area_centi_m2": 100 * (80 + flat % 100), "owners": [owner] });

        let path = format!("{flats}/{building}/{stair}/{room}");
        client.request("PUT", &path).json(&body).send().ok(200);
    });
}

pub(super) fn measure_between_polls(server: &Server, meter: &Meter<'_>, flats: usize) {
    let item_count = flats / FLATS_PER_ITEM;
    assert!(FIRST_ON_PAPER + item_count + REQUESTS <= flats, "too few flats");
    let world = World::with_roll(server, &format!("{OVERLAPPING}{}", write_rows(flats)));
    let chair = &world.people["chair"];
    let community = &world.community;
    let staff = format!("/api/v1/communities/{community}");
    let public = format!("/api/v1/public/communities/{community}");

    let survey = json!({
        "purpose": "opinion",
        "title": "先问问大家",
        "questions": [{ "text": "先办哪件？", "options": ["电梯", "停车"] }]
    });
    let list = format!(
        "lists/{}",
        chair.post(&format!("{staff}/lists"), &survey).ok(201)["id"].as_str().unwrap()
    );
    chair.request("POST", &format!("{staff}/{list}/publish")).send().ok(200);

    let households = chair.get(&format!("{staff}/{list}/households")).ok(200);
    let enter_line = |index: usize| {
        let voter = &households["items"][FIRST_ON_PAPER + index]["voter"];
        let line = json!({
            "id": format!("{index:032x}"),
            "voter": voter,
            "way": "door",
            "signature": "M1 1L2 2",
            "answers": [0]
        });
        chair.post(&format!("{staff}/{list}/lines"), &line).ok(200);
    };

    let (petition, initiator_pass) = &world.petition;
    let own_petition = format!("{public}/initiator/petitions/{petition}");
    let as_initiator = |method: &str, rest: &str| {
        server
            .request(method, &format!("{own_petition}{rest}"))
            .header("Yepiao-Secret", initiator_pass)
    };
    let enter_signature = |index: usize| {
        as_initiator("POST", "/signatures").json(&identify(FIRST_ON_PAPER + index)).send().ok(200);
    };

    for index in REQUESTS..REQUESTS + item_count {
        enter_line(index);
        enter_signature(index);
    }
    copy_entries_and_issues(&world, item_count);
    add_events(&world, flats);
    meter.settle();

    for operation in list_measured_reads() {
        let known = operation.known;
        measure_read(meter, &operation, "", || {
            request_as(&world, allowed(&world, known), known, |path| path + operation.query)
        });
    }

    let near_the_end = yepiao_server::http::page::encode_cursor(&[format!("event-{}", flats - 60)]);
    meter.measure("events_list_events", "near the end", |_| {
        chair.get(&format!("{staff}/events?cursor={near_the_end}")).ok(200);
    });

    measure_repeated_put(&world, meter);
    meter.measure("lists_enter_line", "", enter_line);
    meter.measure("petitions_enter_signature", "", enter_signature);
    let signatures = as_initiator("GET", "").send().ok(200)["signatures"].clone();
    meter.measure("petitions_strike_signature", "", |index| {
        let id = signatures[index + 1]["id"].as_str().unwrap();
        as_initiator("DELETE", &format!("/signatures/{id}")).send().ok(204);
    });

    meter.measure("notices_post_entry", "", |_| {
        chair
            .post(
                &format!("{staff}/board"),
                &json!({ "kind": "notice", "title": "停水通知", "text": "明天停水" }),
            )
            .ok(201);
    });
    meter.measure("issues_raise_issue", "", |index| {
        server
            .post(
                &format!("{public}/issues"),
                &merge(leak(), &json!({ "text": format!("{index} 号楼漏水") })),
            )
            .ok(201);
    });
    meter.measure("claims_submit", "", |index| {
        claims::submit(
            server,
            community,
            &claims::of(&format!("2-1-{}01", index + 1), "王小明", &phone(flats + index)),
        );
    });

    let forms = world.path("/api/v1/public/polls/{poll}/nominations/forms");
    meter.measure("nominations_submit_form", "", |_| {
        let form =
            json!({ "unit": nominations::unit("101"), "name": "张三", "form": nominations::form() });
        server.post(&forms, &form).ok(201);
    });

    let objections = world.path("/api/v1/public/polls/{poll}/objections");
    meter.measure("public_raise", "", |index| {
        let text = format!("第 {index} 间的面积不对");
        let objection = json!({
            "about": "roll",
            "name": "王小明",
            "room": "2-1-101",
            "contact": "13904317788",
            "text": text
        });
        server.post(&objections, &objection).ok(201);
    });

    measure_owners(server, meter, &public, &list, petition);
    measure_signed_in_owner(&world, meter, flats);

    let voters = &households["items"].as_array().unwrap()[FIRST_ON_PAPER..][..item_count];
    add_answered_comments(&world, voters);
    measure_upload(&world, meter, flats);
    measure_whole_reads(&world, meter, &list, "");
    chair.request("POST", &format!("{staff}/{list}/close")).send().ok(200);
    build_request(&world, &find_operation("petitions_hand_in_petition"), |path| path).send();
    measure_whole_reads(&world, meter, &list, "after the end");
}

fn find_operation(id: &str) -> Operation {
    list_operations().into_iter().find(|operation| operation.id == id).unwrap()
}

/// The request that the table of routes has for an operation.
fn build_request<'s>(
    world: &World<'s>,
    operation: &Operation,
    at: impl FnOnce(String) -> String,
) -> Request<'s> {
    let known = operation.known;
    let request = request_as(world, allowed(world, known), known, at);
    let body = (known.body)(world);
    let request = if body.is_null() { request } else { request.json(&body) };
    if known.method == "GET" {
        request
    } else {
        request.header("If-Match", World::etag(known.path))
    }
}

fn add_answered_comments(world: &World<'_>, households: &[Value]) {
    let lines = world.path("/api/v1/communities/{community}/lists/{list}/lines");
    let answer = find_operation("lists_answer_comment");
    for (number, household) in (2_usize..).zip(households) {
        let line = json!({
            "id": format!("{number:032x}"),
            "voter": household["voter"],
            "way": "door",
            "signature": "M1 1L2 2"
        });
        world.people["chair"]
            .post(&lines, &merge(line, &json!({ "comment": { "text": "好" } })))
            .ok(200);
        build_request(world, &answer, |path| {
            path.replace("/comments/1", &format!("/comments/{number}"))
        })
        .send()
        .ok(200);
    }
}

/// Leaves an open import of the whole roll, in which some rows are missing an ID number.
fn measure_upload(world: &World<'_>, meter: &Meter<'_>, flats: usize) {
    let drop_number = |(flat, row): (usize, &str)| {
        if flat % FLATS_PER_ITEM == 0 {
            row.replace(&number(u32::try_from(flat).unwrap()), "")
        } else {
            row.to_owned()
        }
    };
    let file = format!(
        "{OVERLAPPING}{}",
        write_rows(flats).split_inclusive('\n').enumerate().map(drop_number).collect::<String>()
    );
    let upload = || {
        let import = world.people["chair"].upload_roll(&world.community, file.as_bytes());
        world.import.replace(import.rsplit('/').next().unwrap().to_owned())
    };

    upload();
    meter.measure_whole_read("imports_begin", "", || {
        let path = format!("/api/v1/communities/{}/roll/imports/{}", world.community, upload());
        world.people["chair"].request("DELETE", &path).header("If-Match", "\"1\"").send().ok(204);
        true
    });
}

/// Measures the routes that read everything, except those that need an open poll. `survey` is the
/// list with the responses.
fn measure_whole_reads(
    world: &World<'_>,
    meter: &Meter<'_>,
    survey: &str,
    circumstances: &'static str,
) {
    meter.settle();
    for operation in list_whole_reads() {
        let id = operation.id.as_str();
        let template = operation.known.path;
        if ["imports_begin", "notices_post_entry"].contains(&id)
            || (template.contains("{poll}") && !["polls_road", "polls_preview_step"].contains(&id))
        {
            continue;
        }

        let has_own_list = template.ends_with("/comments") || template.ends_with("/shares");
        let template = if has_own_list {
            template.to_owned()
        } else {
            template.replace("lists/{list}", survey)
        };
        let path = world.path(&template.replace("{sheet}", "table"));
        // The table of routes would ask as the operator, who may print a list's notice, but not its
        // table.
        let build = || match id {
            "lists_print_list_sheet" => world.people["chair"].request("GET", &path),
            _ => build_request(world, &operation, |_| path.clone()),
        };
        meter.measure_whole_read(id, circumstances, || build().send().status == 200);
    }
}

/// Measures the routes that use verification codes, with a different owner for each request.
fn measure_owners(server: &Server, meter: &Meter<'_>, public: &str, list: &str, petition: &str) {
    let owner_code = format!("{public}/owner/code");
    let signer_code = format!("{public}/petitions/{petition}/code");
    let codes = [
        ("public_request_owner_code", &owner_code),
        ("petitions_request_signer_code", &signer_code),
        ("petitions_request_opening_code", &format!("{public}/petition-code")),
    ];
    for (group, (operation, path)) in codes.into_iter().enumerate() {
        meter.measure(operation, "", |index| {
            drop(server.post(path, &identify(group * REQUESTS + index)).ok(202));
        });
    }

    let create_passes = |operation: &str,
                         group: usize,
                         code_path: &str,
                         pass_path: &str,
                         wrap: fn(Value) -> Value| {
        let prove = |flat: usize| {
            with_code(server, code_path, &identify(flat), &phone(flat), wrap(identify(flat)))
        };
        let proofs: Vec<Value> = (group * REQUESTS..(group + 1) * REQUESTS).map(prove).collect();
        let passes: RefCell<Vec<String>> = RefCell::default();
        let create = |index: usize| {
            let pass = server.post(pass_path, &proofs[index]).ok(201);
            passes.borrow_mut().push(pass["secret"].as_str().unwrap().to_owned());
        };
        meter.measure_step(operation, create);
        passes.into_inner()
    };

    let passes = create_passes(
        "public_create_owner_pass",
        3,
        &owner_code,
        &format!("{public}/owner/pass"),
        |owner| owner,
    );
    let own = |method: &str, index: usize| {
        server
            .request(method, &format!("{public}/{list}/own"))
            .header("Yepiao-Secret", &passes[index])
    };
    let answer = json!({ "id": "a".repeat(32), "answers": [1] });
    meter.measure("lists_add_own_line", "", |index| {
        drop(own("POST", index).json(&answer).send().ok(200));
    });
    meter.measure("lists_show_own_line", "", |index| drop(own("GET", index).send().ok(200)));

    let as_owner = |method: &str, rest: &str, index: usize| {
        server
            .request(method, &format!("{public}/owner/{rest}"))
            .header("Yepiao-Secret", &passes[index])
            .send()
    };
    meter.measure("public_show_owner_home", "", |index| {
        drop(as_owner("GET", "home", index).ok(200));
    });
    meter.measure_step("public_remove_owner_phone", |index| {
        drop(as_owner("DELETE", "phone", index).ok(204));
    });

    let signer_pass = format!("{public}/petitions/{petition}/pass");
    let passes = create_passes(
        "petitions_create_signer_pass",
        4,
        &signer_code,
        &signer_pass,
        |owner| json!({ "owner": owner }),
    );
    let signature = format!("{public}/petitions/{petition}/signature");
    for (operation, method) in [
        ("petitions_sign_petition", "PUT"),
        ("petitions_show_own_signature", "GET"),
        ("petitions_withdraw_signature", "DELETE"),
    ] {
        meter.measure(operation, "", |index| {
            server
                .request(method, &signature)
                .header("Yepiao-Secret", &passes[index])
                .send()
                .ok(200);
        });
    }
}

/// Signs in the owner of a flat, and asks to be remembered. Returns the browser and the code's
/// pass.
fn sign_in<'s>(server: &'s Server, community: &str, flat: usize) -> (Browser<'s>, String) {
    let browser = Browser::new(server, community);
    let pass = browser.sign_in(&identify(flat)["unit"], &name(flat), &phone(flat));
    (browser, pass)
}

/// An owner comes back, and looks at their share of a cost that all flats pay.
fn measure_signed_in_owner(world: &World<'_>, meter: &Meter<'_>, flats: usize) {
    let server = world.server;
    let chair = &world.people["chair"];
    let (browser, pass) = sign_in(server, &world.community, 5 * REQUESTS);
    meter.measure("public_resume_owners", "with a cookie", |_| drop(browser.resume()));

    let lists = format!("communities/{}/lists", world.community);
    let scope: Vec<Value> = (2..=locate(flats - 1)[0])
        .map(|building| json!({ "building": building.to_string() }))
        .collect();
    let vote = json!({ "purpose": "signed_vote", "title": "加装电梯", "text": "见方案", "extent": scope, "days": 30,
        "convener": "residents_committee" });
    let vote = format!(
        "{lists}/{}",
        chair.post(&format!("/api/v1/{lists}"), &vote).ok(201)["id"].as_str().unwrap()
    );
    chair.request("POST", &format!("/api/v1/{vote}/publish")).send().ok(200);

    let payers: Vec<Value> =
        (0..flats).map(|flat| json!({ "unit": identify(flat)["unit"], "weight": 100 })).collect();
    chair
        .post(
            &format!("/api/v1/{vote}/shares"),
            &json!({ "amount": 100 * flats, "payers": payers }),
        )
        .ok(200);

    meter.measure("lists_show_own_line", "with a share", |_| {
        let own = server
            .request("GET", &format!("/api/v1/public/{vote}/own"))
            .header("Yepiao-Secret", &pass);
        assert_eq!(own.send().ok(200)["share"], 100);
    });
}

/// Owners ask for a slip by their address, and follow the request.
fn measure_requests(meter: &Meter<'_>, open: &Open<'_>) {
    let server = open.server;
    let path = open.path("voter-requests/own");
    let ask = |flat: usize| {
        server.post(&path, &json!({ "unit": identify(flat)["unit"], "way": "slip" })).ok(201)
    };
    meter.measure("voting_create_own_request", "", |index| drop(ask(index)));
    let created = ask(0);
    meter.measure("voting_show_own_request", "", |_| {
        server
            .request("GET", &path)
            .header("Yepiao-Secret", created["ticket"].as_str().unwrap())
            .send()
            .ok(200);
    });

    let (browser, pass) = sign_in(server, &open.poll.community, 0);
    meter.measure("public_show_owner_home", "with a request", |_| {
        browser.request("GET", "home").header("Yepiao-Secret", &pass).send().ok(200);
    });
}

/// Measures a poll's read routes as the chair, falling back to a teller.
fn measure_poll_reads(
    meter: &Meter<'_>,
    open: &Open<'_>,
    teller: &str,
    circumstances: &'static str,
) {
    meter.settle();
    let people =
        [open.poll.chair.login.as_str(), teller].map(|login| open.server.sign_in(login, PASSWORD));

    for operation in
        list_measured_reads().iter().filter(|operation| operation.known.path.contains("{poll}"))
    {
        let path = operation
            .known
            .path
            .replace("{community}", &open.poll.community)
            .replace("{poll}", &open.poll.poll);
        let path = path.replace("{file}", "opening.json") + operation.query;
        if let Some(person) =
            people.iter().find(|person| is_wanted(&operation.id) && person.get(&path).status == 200)
        {
            measure_read(meter, operation, circumstances, || person.request("GET", &path));
        }
    }

    // The staff console requests this after most actions.
    let tasks = format!("/api/v1/communities/{}/tasks", open.poll.community);
    meter.measure("communities_list_tasks", circumstances, |_| drop(people[0].get(&tasks).ok(200)));

    let notices = people[0].get(&format!("{}/notices", open.poll.path)).ok(200);
    let notice = notices["items"][0]["id"].as_str().unwrap_or("none");
    for operation in
        list_whole_reads().iter().filter(|operation| operation.known.path.contains("{poll}"))
    {
        let path = operation
            .known
            .path
            .replace("{community}", &open.poll.community)
            .replace("{poll}", &open.poll.poll);
        let path = path.replace("{sheet}", "details").replace("{notice}", notice);
        for person in &people {
            meter.measure_whole_read(&operation.id, circumstances, || {
                match operation.known.method {
                    "GET" => person.get(&path).status == 200,
                    _ => person.post(&path, &json!({})).status == 200,
                }
            });
        }
    }
}

pub(super) fn measure_poll(server: &Server, meter: &Meter<'_>, flats: usize) {
    let items = json!([{
        "type": "matter",
        "subject": "use_of_fund",
        "title": "维修屋顶",
        "text": "重做防水。",
        "amount": 1_000_000
    }]);
    let mut open = Open::of(
        server,
        Announced::asking(server, &format!("{HEADINGS}{}", write_rows(flats)), &items),
    );
    let teller = open.poll.appoints("teller");
    for _ in 0..(flats / FLATS_PER_ITEM).div_ceil(100) {
        teller.post(&format!("{}/papers", open.poll.path), &json!({ "count": 100 })).ok(201);
    }
    meter.settle();

    meter.measure("voting_ask_challenge", "", |_| drop(open.nonce()));
    meter.measure("voting_begin", "", |index| drop(open.page(&open.voters[REQUESTS + index])));
    let voters = &open.voters[..REQUESTS];
    let pages: Vec<_> = voters.iter().map(|voter| open.page(voter)).collect();
    meter.measure_step("voting_attest", |index| {
        drop(open.attest(&teller, &voters[index], &pages[index].pairing).ok(204));
    });
    meter.measure("voting_renew", "", |index| {
        drop(open.renew(&voters[index], &pages[index]).ok(200));
    });

    let ballots: Vec<(String, String)> = open.voters[2 * REQUESTS..3 * REQUESTS]
        .iter()
        .map(|voter| (open.token(&teller, voter), open.ballot(voter, 0, 1)))
        .collect();
    meter.measure_step("voting_cast_ballot", |index| {
        drop(open.cast(&ballots[index].0, &ballots[index].1, None).ok(201));
    });

    measure_requests(meter, &open);
    super::checks::measure_checks(meter, &open, &teller, flats);
    measure_poll_reads(meter, &open, &teller.login, "while voting");

    open.count_and_publish();
    measure_poll_reads(meter, &open, &teller.login, "after the result");
}
