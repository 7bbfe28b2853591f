//! A file that has no ID numbers is imported without asking for them.

use crate::builders::nominations::id_number;
use crate::prelude::*;

const FILE: &str = "楼栋,房号,业主,面积\n1,101,张三,80\n1,102,李四、王芳,80\n";

struct Estate<'s> {
    chair: Person<'s>,
    imports: String,
}

impl<'s> Estate<'s> {
    fn new(server: &'s Server) -> Self {
        let (id, chair) = create_community(server);
        Self { chair, imports: format!("/api/v1/communities/{id}/roll/imports") }
    }

    /// Returns the new import's path.
    fn upload(&self, file: &str) -> String {
        let request = self.chair.request("POST", &self.imports);
        let created = request.raw("application/octet-stream", file.as_bytes()).send().ok(201);
        format!("{}/{}", self.imports, created["id"].as_str().unwrap())
    }

    fn count_missing_ids(&self, import: &str) -> u64 {
        let causes = self.chair.get(&format!("{import}/causes")).ok(200);
        let mut causes = causes["causes"].as_array().unwrap().iter();
        let missing = causes.find(|cause| cause["code"] == "id_missing");
        missing.map_or(0, |cause| cause["rows"].as_u64().unwrap())
    }

    fn predict(&self, import: &str) -> Value {
        self.chair.get(&format!("{import}/changes")).ok(200)["effects"].clone()
    }

    fn complete(&self, import: &str, status: u16) -> Value {
        let request = self.chair.request("POST", &format!("{import}/take"));
        request.header("If-Match", "\"1\"").json(&json!({})).send().ok(status)
    }
}

fn write_file(heading: &str, [first, second]: [&str; 2]) -> String {
    format!("楼栋,房号,业主,面积,{heading}\n1,101,张三,80,{first}\n1,102,李四,80,{second}\n")
}

fn a_file_without_ids_is_imported_twice_without_a_question(server: &Server) {
    let estate = Estate::new(server);

    let first = estate.upload(FILE);
    let notes = estate.chair.get(&first).ok(200)["preview"]["notes"].to_string();
    assert!(notes.contains("numbers_absent"), "{notes}");
    assert_eq!(estate.complete(&first, 201)["version"]["without_parking"]["people"], 2);

    let second = estate.upload(FILE);
    assert_eq!(estate.predict(&second), json!({ "lapsing_lines": 0, "changed_phones": 0 }));
    assert_eq!(estate.complete(&second, 200)["changed"], false);
}

fn an_id_column_raises_questions_only_if_it_has_a_number(server: &Server) {
    let estate = Estate::new(server);

    let empty = estate.upload(&write_file("身份证号", ["", "无"]));
    assert_eq!(estate.count_missing_ids(&empty), 0);

    let partial = estate.upload(&write_file("身份证号", [&id_number(1), ""]));
    assert_eq!(estate.count_missing_ids(&partial), 1);
}

fn ignoring_a_column_of_id_numbers_raises_the_question(server: &Server) {
    let estate = Estate::new(server);

    for (cells, missing) in [([id_number(1), id_number(2)], 2), (["甲".into(), "乙".into()], 0)] {
        let import = estate.upload(&write_file("其他", [&cells[0], &cells[1]]));
        let mapping = json!({ "columns": { "其他": "ignored" } });
        estate.chair.put(&format!("{import}/columns"), "\"1\"", &mapping).ok(204);

        assert_eq!(estate.count_missing_ids(&import), missing);
    }
}

fn a_file_without_ids_keeps_those_of_the_remaining_owners(server: &Server) {
    let estate = Estate::new(server);
    let with_ids = write_file("身份证号", [&id_number(1), &id_number(2)]);
    estate.complete(&estate.upload(&with_ids), 201);

    let import = estate.upload(&FILE.replace("、王芳", ""));

    assert_eq!(estate.complete(&import, 200)["changed"], false);
}

fn the_preview_counts_the_id_numbers_that_a_file_would_drop(server: &Server) {
    let estate = Estate::new(server);
    let with_ids = write_file("身份证号", [&id_number(1), &id_number(2)]);
    estate.complete(&estate.upload(&with_ids), 201);

    let import = estate.upload(&write_file("身份证号", ["", &id_number(2)]));
    let decision = json!({ "line": 2, "action": "confirm", "code": "id_missing" });
    let request = estate.chair.request("POST", &format!("{import}/decisions"));
    request.header("If-Match", "\"1\"").json(&decision).send().ok(201);

    assert_eq!(estate.predict(&import)["lost_id_numbers"], 1);
}

stories!(
    a_file_without_ids_is_imported_twice_without_a_question,
    an_id_column_raises_questions_only_if_it_has_a_number,
    ignoring_a_column_of_id_numbers_raises_the_question,
    a_file_without_ids_keeps_those_of_the_remaining_owners,
    the_preview_counts_the_id_numbers_that_a_file_would_drop,
);
