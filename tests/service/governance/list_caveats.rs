//! Tests the warning on a recorded vote that counted phone responses despite local law.

use crate::builders::ListCommunity;
use crate::prelude::*;

const WARNING: &str = "有业主在本系统用手机投了票";

fn publish_vote(community: &ListCommunity<'_>, title: &str) -> String {
    let list = community.draft(&json!({
        "purpose": "signed_vote",
        "subject": "property_company",
        "title": title,
        "text": "续聘三年。",
        "days": 10
    }));
    community.step(&list, "publish").ok(200);
    list
}

fn only_phone_responses_to_a_vote_published_in_changchun_get_a_warning(server: &Server) {
    let mut community = ListCommunity::new(server);
    let earlier = publish_vote(&community, "以前的表决");

    let path = format!("/api/v1/communities/{}", community.id);
    let details = json!({ "name": "湖光小区", "address": "湖光路1号", "rules": "jilin-changchun" });
    community.chair.put(&path, &community.chair.get(&path).etag(), &details).ok(200);
    let by_phone = publish_vote(&community, "用手机的表决");
    let at_door = publish_vote(&community, "上门的表决");

    community.wait_days(17);
    let pass = community.pass("3", 101, 101);
    let answer = json!({ "answers": [0] });
    for list in [&earlier, &by_phone] {
        community.answer(list, &pass, &answer).ok(200);
    }
    let line = community.line(&at_door, "3", 101, &answer);
    community.enter(&community.chair, &at_door, &line).ok(200);

    community.wait_days(10);
    for (list, is_warned) in [(earlier, false), (by_phone, true), (at_door, false)] {
        community.step(&list, "close").ok(200);

        let public = server.get(&community.public(&list)).ok(200);
        assert_eq!(public["place_warning"].to_string().contains(WARNING), is_warned, "{public}");
        let notice = community.chair.get(&community.path(&format!("{list}/sheets/notice"))).text;
        assert_eq!(notice.contains(WARNING), is_warned, "{notice}");
    }
}

stories!(only_phone_responses_to_a_vote_published_in_changchun_get_a_warning);
