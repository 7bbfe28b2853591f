//! Tests of a release's miscounted paper poll and its corrected record.

use super::json_output::check_output;
use super::paper_counts::finish_count;
use super::poll::Poll;
use super::releases::{C4C015CE7, D4BFE4E6};
use super::service::Service;
use super::stored::unpacked;

#[test]
fn verify_json_output_for_a_corrected_record_matches_the_release() {
    for release in [&D4BFE4E6, &C4C015CE7] {
        let folder = unpacked(release);

        check_output(
            release,
            folder.path(),
            "verify counts/recounted.zip",
            0,
            "verify-recount.json",
        );
    }
}

#[test]
fn a_count_can_be_finished_on_a_new_laptop_from_a_released_backup() {
    for release in [&D4BFE4E6, &C4C015CE7] {
        let folder = unpacked(release);
        let service = Service::restore_on_laptop(folder.path());

        finish_count(&Poll::new(&service, folder.path()));
    }
}
