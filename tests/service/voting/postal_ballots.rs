//! Tests of printing a paper ballot for an owner who asked to get it by post.

use crate::builders::Desk;
use crate::prelude::*;
use crate::support::database::{count_rows, read_text};

const ADDRESS: &str = "海南省海口市椰林路 5 号 王芳";

fn a_ballot_prints_with_a_postal_address_once_staff_have_approved_it(server: &Server) {
    let desk = Desk::new(server, 3, &[], 4);
    let poll = &desk.open.poll;
    let contact = json!({ "name": "王书记", "phone": "0431-88880000", "place": "社区服务站" });
    let version = poll.chair.get(&poll.path).etag();
    poll.chair.put(&format!("{}/contact", poll.path), &version, &contact).ok(200);

    let unit = json!({ "building": "1", "stair": "1", "room": "101" });
    let request =
        json!({ "unit": unit, "way": "post", "phone": "13900002468", "address": ADDRESS });
    let own_requests = format!("/api/v1/public/polls/{}/voter-requests/own", poll.poll);
    assert!(server.post(&own_requests, &request).status < 300);

    let voters = [0, 1].map(|voter| json!({ "number": desk.open.voters[voter].number }));
    let issued = desk.does(0, "issue", &json!({ "voters": voters, "handed": false })).ok(200);
    let print = || {
        let request = desk.tellers[0].request("POST", &desk.path("forms?lists=true"));
        let page = request.header("Idempotency-Key", "print").json(&json!({})).send();
        assert_eq!(page.status, 200, "{}", page.text);
        page.text
    };
    let stored_replies = count_rows(server, "answers");
    assert!(!print().contains("椰林路"), "anybody could have left this address");

    let id = read_text(server, "id", "voter_requests");
    let approval = json!({ "address": ADDRESS, "method": "video" });
    poll.chair
        .post(&format!("{}/voter-requests/{id}/approve-address", poll.path), &approval)
        .ok(204);

    let page = print();
    let sections: Vec<&str> = page.split("<section").collect();
    let [_, cover, postal, signatures, other] = sections[..] else { panic!("{page}") };
    assert!(cover.contains(ADDRESS) && page.matches("椰林路").count() == 1, "{page}");
    for part in ["长春市朝阳区湖光路 湖光小区", "社区服务站", &format!("/p/{}", poll.poll)]
    {
        assert!(cover.contains(part), "{part} is not in {cover}");
    }
    assert!(postal.contains("以前寄到") && !postal.contains("票箱"), "{postal}");
    assert!(other.contains("投进票箱"), "{other}");
    assert!(signatures.contains("签收表") && !signatures.contains("101"), "{signatures}");

    assert_eq!(count_rows(server, "answers"), stored_replies);
    let audit = poll.chair.get(&format!("/api/v1/communities/{}/audit?limit=200", poll.community));
    assert!(audit.text.contains("looked.callbacks") && !audit.text.contains("椰林路"));

    desk.does(0, "hand-over", &json!({ "serial": issued["papers"][0]["serial"] })).ok(200);
    let register = poll.chair.get(&format!("{}/doors/register", poll.path)).text;
    assert!(register.contains("送到该户 1 户") && !register.contains("本人"), "{register}");
}

stories!(a_ballot_prints_with_a_postal_address_once_staff_have_approved_it);
