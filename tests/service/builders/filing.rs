//! Documents for the filing of a result.

use super::Open;
use crate::support::pictures::PAPER;

const FOLDERS: [&str; 5] = ["minutes", "summary", "covenant", "members", "pledges"];

pub(crate) fn build_scan(folder: &str, edition: &str) -> Vec<u8> {
    PAPER.replace("trailer", &format!("% {folder} {edition}\ntrailer")).into_bytes()
}

pub(crate) fn upload_documents(open: &Open<'_>, edition: &str) {
    for folder in FOLDERS {
        let path = format!("{}/documents/{folder}", open.poll.path);
        let request = open.poll.chair.request("POST", &path);
        request.raw("application/pdf", &build_scan(folder, edition)).send().ok(201);
    }
}

/// Lists the folders that have only outdated files, and checks that the checklist agrees.
pub(crate) fn list_outdated(open: &Open<'_>) -> Vec<&'static str> {
    let read = |rest: &str| open.poll.chair.get(&format!("{}/{rest}", open.poll.path)).ok(200);
    let filing = read("filing");
    let checklist = filing["checklist"].as_array().unwrap();

    let mut outdated = Vec::new();
    for folder in FOLDERS {
        let listed = read(&format!("documents/{folder}"));
        let files = listed["documents"].as_array().unwrap();
        assert!(!files.is_empty(), "outdated files are kept");

        let is_outdated = files.iter().all(|file| file["outdated"] == true);
        let line = checklist.iter().find(|line| line["key"] == folder).unwrap();
        assert_eq!(line["missing"], is_outdated, "{line}");

        let counts = ["files", "outdated_files"].map(|field| line[field].as_u64().unwrap_or(0));
        assert_eq!(counts[0] + counts[1], u64::try_from(files.len()).unwrap(), "{line}");
        outdated.extend(is_outdated.then_some(folder));
    }
    outdated
}
