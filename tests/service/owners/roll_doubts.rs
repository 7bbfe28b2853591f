//! An import asks about struck-out rows, and once about each kind of doubtful name.

use crate::builders::rolls::build_roll_without_ids;
use crate::prelude::*;

const FILE: &str = "楼栋,房号,业主,面积
1,101,\"Lee, David\",80
1,102,\"Berg, Anna\",80
1,103,\"万科\n置业有限公司\",80
1,104,\"金地\n长春商贸有限公司\",80
1,105,李大卫 Dave Lee,80
";

struct Import<'s> {
    chair: Person<'s>,
    community: String,
    path: String,
}

impl<'s> Import<'s> {
    fn start(server: &'s Server, query: &str, file: &str) -> Self {
        let (id, chair) = create_community(server);
        let community = format!("/api/v1/communities/{id}");

        let request = chair.request("POST", &format!("{community}/roll/imports{query}"));
        let created = request.raw("application/octet-stream", file.as_bytes()).send().ok(201);
        let path = format!("{community}/roll/imports/{}", created["id"].as_str().unwrap());
        Self { chair, community, path }
    }

    fn get(&self, path: &str) -> Value {
        self.chair.get(&format!("{}{path}", self.path)).ok(200)
    }

    fn post(&self, path: &str, version: u32, body: &Value) -> Value {
        let request = self.chair.request("POST", &format!("{}{path}", self.path));
        request.header("If-Match", &format!("\"{version}\"")).json(body).send().ok(201)
    }

    /// Completes the import and returns the number of voters.
    fn complete(&self, version: u32) -> Value {
        self.post("/take", version, &json!({}))["version"]["without_parking"]["people"].clone()
    }
}

fn a_struck_out_row_needs_a_decision(server: &Server) {
    let page = "<table><tr><td>房号<td>业主<td>面积<td>身份证\
        <tr><td>101<td><s>张三</s><td>80<td>990104194702218134\
        <tr><td>102<td>李四<td>70<td>990104196705178472</table>";
    let import = Import::start(server, "", page);

    let take = import.chair.request("POST", &format!("{}/take", import.path));
    take.header("If-Match", "\"1\"").json(&json!({})).send().problem(409, "rows_wait");
    assert_eq!(import.get("/causes")["causes"][0]["topic"], "outdated");
}

fn switches_that_are_always_on_are_accepted_and_ignored(server: &Server) {
    let query = "?ask_doubts=true&accept_without_ids=true";
    let import = Import::start(server, query, &build_roll_without_ids(2));

    import.get("/changes?keep_corrections=true");
    import.post("/take", 1, &json!({ "keep_corrections": true, "require_heirs": true }));
}

fn one_answer_settles_all_names_of_a_doubtful_kind(server: &Server) {
    let import = Import::start(server, "", FILE);

    for (version, topic, answer, names) in [
        (1, "name_comma", "apart", json!([["Lee", "David"], ["Berg", "Anna"]])),
        (2, "name_lines", "whole", json!([["万科置业有限公司"], ["金地长春商贸有限公司"]])),
    ] {
        let cause = &import.get("/causes")["causes"][0];
        assert_eq!(cause["topic"], topic);

        let line = &cause["example"]["line"];
        let body = json!({ "cause": cause["id"], "line": line, "answer": answer, "alike": true });
        let batch = import.post("/causes/answers", version, &body);

        let id = batch["id"].as_str().unwrap();
        let rows = &import.get(&format!("/decisions?names=true&of={id}"))["items"];
        assert_eq!(json!([rows[0]["names"], rows[1]["names"]]), names);
    }
    assert_eq!(import.complete(3), 5);
}

fn a_bilingual_name_is_found_by_either_half(server: &Server) {
    let import = Import::start(server, "", "楼栋,房号,业主,面积\n1,105,李大卫 Dave Lee,80\n");
    import.complete(1);

    // The first query is 李大卫.
    for query in ["%E6%9D%8E%E5%A4%A7%E5%8D%AB", "dave%20lee"] {
        let found = import.chair.get(&format!("{}/roll/units?q={query}", import.community)).ok(200);
        assert_eq!(found["items"].as_array().unwrap().len(), 1, "{query}");
    }
}

fn an_oversized_roll_is_refused_with_the_limit_that_it_exceeds(server: &Server) {
    let import = Import::start(server, "", FILE);
    let file = "1,1\n".repeat(100_001);

    let request = import.chair.request("POST", &format!("{}/roll/imports", import.community));
    let answer = request.raw("application/octet-stream", file.as_bytes()).send();

    answer.problem(413, "roll_file_too_large");
    assert!(answer.text.contains("10 万行") && !answer.text.contains("MiB"), "{}", answer.text);
}

#[test]
#[ignore = "tests scale"]
fn one_file_without_id_numbers_gives_fifty_thousand_voters() {
    let server = Server::spawn_with(None, &["--log", "warn"]);
    let import = Import::start(&server, "", &build_roll_without_ids(50_000));

    assert_eq!(import.complete(1), 50_000);
}

stories!(
    a_struck_out_row_needs_a_decision,
    switches_that_are_always_on_are_accepted_and_ignored,
    one_answer_settles_all_names_of_a_doubtful_kind,
    a_bilingual_name_is_found_by_either_half,
    an_oversized_roll_is_refused_with_the_limit_that_it_exceeds,
);
