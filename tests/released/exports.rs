//! Checks that the headings of every export are recorded.

use super::documents::RELEASED_DOCUMENTS;
use super::releases::RELEASES;
use super::spreadsheets::{Table, XLSX};

fn matches_route(path: &str, route: &str) -> bool {
    let mut segments = path.split('/').zip(route.split('/'));
    path.split('/').count() == route.split('/').count()
        && segments.all(|(segment, pattern)| segment == pattern || pattern.starts_with('{'))
}

#[test]
fn every_export_of_the_latest_release_has_recorded_headings() {
    let recorded = RELEASES.last().unwrap().output("headings.tsv");
    let tables: Vec<Table<'_>> = recorded.lines().skip(1).map(Table::parse).collect();

    let mut routes = RELEASED_DOCUMENTS.last().unwrap()["paths"].as_object().unwrap().clone();
    routes.retain(|_, operations| {
        let content = &operations["get"]["responses"]["200"]["content"];
        content.get(XLSX).is_some() || content.get("text/csv").is_some()
    });
    assert!(!routes.is_empty());

    for route in routes.keys() {
        assert!(
            tables.iter().any(|table| matches_route(table.path, route)),
            "add {route} to `prepare_exports` in tests/released/make-poll"
        );
    }
}
