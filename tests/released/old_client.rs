//! A client of an earlier release sends back what it read over HTTP.

use serde_json::{Value, json};

use crate::poll::Poll;
use crate::releases::C77508635;
use crate::service::{DAY, Service, yepiao};
use crate::stored::Stored;

/// The fields of a nomination's form that were read-only in 0.3.0.
const READ_ONLY: [&str; 3] = ["name", "photo", "unit"];

#[test]
fn sends_back_a_nomination_form() {
    let stored = Stored::on_sqlite(&C77508635, "roll_published");
    yepiao(stored.folder(), &["migrate", "--database", stored.database()]);
    let service = Service::start(&stored, &[]);
    service.wait(10 * DAY);

    let poll = Poll::new(&service, stored.folder());
    poll.chair.change("POST", &poll.path("open-nomination"), &json!({}));
    let nomination = json!({
        "name": "丁文华",
        "unit": { "building": "1", "stair": "1", "room": "101" },
        "origin": { "type": "body", "name": "社区党组织" },
        "form": {
            "sex": "female",
            "birth": { "year": 1960, "month": 1 },
            "plans": "公共收益每季度公布。",
            "statements": {
                "serves_property_company": false,
                "owes_property_fee": false,
                "owes_maintenance_fund": false,
                "illegal_building": false,
                "dishonest_or_convicted": false,
            },
            "pledged": true,
            "publishable": true,
        },
    });
    let created = poll.chair.post(&poll.path("nominations"), &nomination);
    let path = poll.path(&format!("nominations/{}", created["id"].as_str().unwrap()));
    let look = || poll.chair.request("POST", &format!("{path}/look"), &[], b"");

    let (before, etag) = look();
    let mut expected = before["nominee"]["form"].clone();
    expected["resume"] = "2016年入住。".into();
    let mut form = expected.clone();
    form.as_object_mut().unwrap().retain(|field, _| !READ_ONLY.contains(&field.as_str()));

    let identify = |form: &Value| {
        let headers = [("If-Match", etag.as_deref().unwrap())];
        let body = json!({ "form": form }).to_string();
        poll.chair.try_send("POST", &format!("{path}/identify"), &headers, body.as_bytes())
    };

    let mut misspelt = form.clone();
    misspelt["adress"] = form["address"].clone();
    assert_eq!(identify(&misspelt).status_code, 400);

    // The ignored field must not move the nominee to another flat.
    form["address"]["room"] = "602".into();
    let response = identify(&form);
    assert_eq!(response.status_code, 200, "{}", response.as_str().unwrap());

    let (after, _) = look();
    assert_eq!(after["nominee"]["form"], expected);
}
