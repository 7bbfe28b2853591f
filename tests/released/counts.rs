//! Tests of a release's miscounted paper poll and its corrected record.

use super::json_output::check_output;
use super::paper_counts::finish_count;
use super::poll::Poll;
use super::releases::D4BFE4E6;
use super::service::Service;
use super::stored::unpacked;

#[test]
fn verify_json_output_for_a_corrected_record_matches_the_release() {
    let folder = unpacked(&D4BFE4E6);

    check_output(&D4BFE4E6, folder.path(), "verify counts/recounted.zip", 0, "verify-recount.json");
}

#[test]
fn a_count_can_be_finished_on_a_new_laptop_from_a_released_backup() {
    let folder = unpacked(&D4BFE4E6);
    let service = Service::restore_on_laptop(folder.path());

    finish_count(&Poll::new(&service, folder.path()));
}
