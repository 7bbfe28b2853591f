//! Checks that both API descriptions match the routes exactly.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::support::document::{document, operations};

#[test]
fn openapi_yaml_is_up_to_date() {
    for (path, current, options) in [
        ("openapi.yaml", yepiao_api::election_openapi(), " --election"),
        ("crates/api/all-operations.yaml", yepiao_api::openapi(), ""),
    ] {
        let file = std::fs::read_to_string(format!("{}/{path}", env!("CARGO_MANIFEST_DIR")));
        assert!(
            file.unwrap() == current.unwrap(),
            "{path} is old: cargo run -- openapi{options} > {path}"
        );
    }
}

const ELECTION_API: &str = include_str!("../../../openapi.yaml");

#[test]
fn the_election_api_is_short_and_in_the_order_of_an_election() {
    let lines = ELECTION_API.lines().count();
    assert!(lines <= 8000, "openapi.yaml has {lines} lines");

    let landmarks = [
        "sessions_open",
        "claims_submit",
        "claims_confirm",
        "nominations_submit_form",
        "nominations_publish",
        "slips_code",
        "voting_cast_ballot",
        "counting_certificate",
    ];
    let positions = landmarks.map(|id| ELECTION_API.find(&format!("operationId: {id}\n")).unwrap());
    assert!(positions.is_sorted(), "{positions:?}");
}

#[test]
fn every_election_operation_has_an_example_and_its_errors() {
    let election: Value = serde_norway::from_str(ELECTION_API).unwrap();
    let full = document();

    for (path, method, operation) in operations(&election) {
        let id = &operation["operationId"];
        let request = &operation["requestBody"]["content"]["application/json"];
        assert!(
            request.is_null() || !request["example"].is_null(),
            "{id}: no example of a request"
        );

        let responses = operation["responses"].as_object().unwrap();
        let has_example = responses.values().any(|response| {
            let mut media = response["content"].as_object().into_iter().flatten();
            media.any(|(_, content)| !content["example"].is_null())
        });
        let has_only_request = !request.is_null() && responses.contains_key("204");
        let has_command = !operation["x-codeSamples"].is_null();
        assert!(has_example || has_only_request || has_command, "{id}: no example");

        // Only the errors that the default response describes may be left out.
        let all = full["paths"][&path][method.to_lowercase()]["responses"].as_object().unwrap();
        for (status, response) in all {
            let is_general = !response["$ref"].is_null()
                && election["components"]["responses"]["OtherError"]["description"]
                    .as_str()
                    .is_some_and(|text| text.contains(&format!("- {status}: ")));
            assert!(is_general || responses.contains_key(status), "{id}: no {status}");
        }
    }
}

#[test]
fn the_election_api_has_the_same_schemas_as_the_full_description() {
    let election: Value = serde_norway::from_str(ELECTION_API).unwrap();
    let full = document();
    let without_line_breaks = |schema: &Value| schema.to_string().replace("\\n", " ");

    for (name, schema) in election["components"]["schemas"].as_object().unwrap() {
        let original = &full["components"]["schemas"][name];
        assert_eq!(without_line_breaks(schema), without_line_breaks(original), "{name}");
        assert!(!name.contains("Map") && !name.contains('_'), "{name} is the name of a Rust type");
    }
}

#[test]
fn every_operation_is_described() {
    let document = document();
    let operations = operations(&document);
    assert!(operations.len() > 15);
    let tags: BTreeSet<&str> = document["tags"]
        .as_array()
        .unwrap()
        .iter()
        .map(|tag| tag["name"].as_str().unwrap())
        .collect();

    let mut names = BTreeSet::new();
    for (path, method, operation) in &operations {
        let place = format!("{method} {path}");
        assert!(
            operation["summary"].as_str().is_some_and(|text| text.ends_with('.')),
            "{place}: a summary"
        );
        let name = operation["operationId"].as_str().unwrap();
        assert!(names.insert(name), "{place}: the name {name} is another's");
        let tag = operation["tags"][0].as_str().unwrap();
        assert!(tags.contains(tag), "{place}: the tag {tag} is not explained");

        let parameters = operation["parameters"].as_array().cloned().unwrap_or_default();
        let named = |wanted: &str| parameters.iter().any(|parameter| parameter["name"] == wanted);
        for placeholder in path.split('{').skip(1).map(|rest| rest.split('}').next().unwrap()) {
            assert!(named(placeholder), "{place}: {placeholder} is not described");
        }
        for (status, applies) in [
            ("default", true),
            ("400", !operation["requestBody"].is_null()),
            ("401", operation["security"].is_null()),
            ("404", path.contains('{')),
            ("412", named("If-Match")),
            ("429", true),
        ] {
            let response = &operation["responses"][status];
            let target = response["$ref"].as_str().and_then(|to| document.pointer(&to[1..]));
            let schema =
                &target.unwrap_or(response)["content"]["application/problem+json"]["schema"];
            assert!(
                !applies || schema["$ref"] == "#/components/schemas/Problem",
                "{place} {status}"
            );
        }

        let json = !operation["requestBody"]["content"]["application/json"].is_null();
        let submitted = json
            && path.starts_with("/api/v1/public/")
            && !KEYLESS.iter().any(|part| path.contains(part));
        let changes = method == "POST" && !UNCHANGING.iter().any(|end| path.ends_with(end));
        let takes_key = changes && (operation["security"].is_null() || submitted);
        assert_eq!(named("Idempotency-Key"), takes_key, "{place}");
    }
}

#[test]
fn the_webhook_is_described_with_its_body_headers_and_410() {
    let document = document();
    let webhook = &document["webhooks"]["event"]["post"];

    let body = webhook["requestBody"]["content"]["application/json"]["schema"]["$ref"].as_str();
    let event = document.pointer(&body.unwrap()[1..]).unwrap();
    assert!(event["properties"]["timestamp"].is_object(), "{event}");

    let parameters = webhook["parameters"].as_array().unwrap().iter();
    let headers = parameters.filter(|one| one["in"] == "header" && one["required"] == true);
    let names: Vec<&Value> = headers.map(|header| &header["name"]).collect();
    assert_eq!(names, ["webhook-id", "webhook-timestamp", "webhook-signature"]);
    assert!(webhook["responses"]["410"]["description"].is_string());
}

/// Viewers hide a tag that is in no group.
#[test]
fn every_tag_is_used_and_in_one_group() {
    let document = document();
    let tags: Vec<&Value> =
        document["tags"].as_array().unwrap().iter().map(|tag| &tag["name"]).collect();
    let groups = document["x-tagGroups"].as_array().unwrap();
    let grouped: Vec<&Value> =
        groups.iter().flat_map(|group| group["tags"].as_array().unwrap()).collect();
    assert_eq!(grouped, tags);

    let used: BTreeSet<String> = operations(&document)
        .iter()
        .map(|(_, _, operation)| operation["tags"][0].to_string())
        .collect();
    assert_eq!(used.len(), tags.len());
}

/// Staff POST routes that change nothing, and so take no idempotency key. Phone numbers and postal
/// addresses must not be stored with a reply.
const UNCHANGING: [&str; 4] =
    ["/preview", "/homes/{number}/call", "/voter-requests/{request}/look", "/papers/forms"];

/// Public POST routes that take no idempotency key. They are safe to repeat, and responses with
/// tokens must not be stored for a day.
const KEYLESS: [&str; 9] = [
    "/ballot-links",
    "/owner/check-requests",
    "/trustee/",
    "/cast-sessions",
    "/sent-slips/",
    "/ballots",
    "/lost-receipts",
    "/voter-requests",
    "/record/",
];
