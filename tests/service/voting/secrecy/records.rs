//! Who gets which edition of the record and the certificate.

use std::io::Cursor;

use yepiao::crypto::hash::Digest;
use yepiao::election::certificate::public::PublicCertificate;
use yepiao::election::record::{Edition, Record, RecordStage, audit};

use crate::builders::counting::read_from_record;
use crate::builders::rulings::{add_members, order, sign_in_members};
use crate::builders::{create_client, supervise, wait_days};
use crate::prelude::*;
use crate::support::database::count_rows;

/// Returns a poll in which three owners have voted by phone, once the trustees can sign.
fn close_poll(server: &Server) -> (Open<'_>, Person<'_>) {
    let mut open = Open::new(server, 3);
    let teller = open.poll.appoints("teller");
    open.vote_in_favour(&teller, 3);
    open.ends(None);

    let teller = server.sign_in(&teller.login, PASSWORD);
    (open, teller)
}

fn publish(server: &Server) -> (Open<'_>, Person<'_>) {
    let (mut open, teller) = close_poll(server);
    open.opens();
    open.step("publish-result").ok(200);
    (open, teller)
}

#[track_caller]
fn find_edition(record: Answer) -> Edition {
    assert_eq!(record.status, 200, "{}", record.text);

    let report = audit(&Record::open(Cursor::new(record.bytes)).unwrap(), &mut |_| {}).report;
    assert!(report.is_valid());
    report.edition
}

fn count_logged(open: &Open<'_>, action: &str) -> usize {
    let audit = open.poll.read_audit().ok(200);
    audit["items"].as_array().unwrap().iter().filter(|entry| entry["action"] == action).count()
}

/// Even the chair gets the public edition on the public routes.
#[track_caller]
fn assert_public_routes_have_no_areas(open: &Open<'_>) {
    let chair = &open.poll.chair;
    for path in ["record", "record?original=true"].map(|route| open.path(route)) {
        assert_eq!(find_edition(open.server.get(&path)), Edition::Public);
        assert_eq!(find_edition(chair.get(&path)), Edition::Public);
    }
    for path in ["area.bel", "opening/area.json", "certificate.jws?exact=true"]
        .map(|route| open.path(route))
    {
        open.server.get(&path).problem(403, "full_record_only");
        chair.get(&path).problem(403, "full_record_only");
    }
    assert_eq!(open.server.request("HEAD", &open.path("area.bel")).send().status, 403);
}

fn the_public_routes_serve_the_public_edition_at_every_stage(server: &Server) {
    let (mut open, teller) = close_poll(server);
    assert_public_routes_have_no_areas(&open);

    open.opens();
    assert_public_routes_have_no_areas(&open);

    open.step("publish-result").ok(200);
    open.rule([&teller, &open.sign_in_operator()], &order(0));
    assert_public_routes_have_no_areas(&open);
    assert_eq!(open.record(RecordStage::Counted).report.edition, Edition::Full);
}

fn a_new_poll_announces_how_owners_vote(server: &Server) {
    let poll = Announced::new(server);
    let public = format!("/api/v1/public/polls/{}", poll.poll);

    let package = server.get(&format!("{public}/package.json")).ok(200);
    let fields = ["version", "paper_only", "ballot", "participation_visible"];
    assert_eq!(json!(fields.map(|field| &package[field])), json!([3, false, "secret", true]));
    assert!(server.get(&format!("{public}/rules.toml")).text.contains("\nschema = 2\n"));
}

fn a_cancelled_poll_has_both_editions(server: &Server) {
    let open = Open::new(server, 3);
    server.get(&open.path("opening/area.json")).problem(403, "full_record_only");
    open.vote_in_favour(&open.poll.appoints("teller"), 1);
    open.poll.step("cancel", &json!({ "reason": "名册有误" }));

    assert_public_routes_have_no_areas(&open);
    assert_eq!(open.record(RecordStage::Cancelled).report.edition, Edition::Full);
    open.trustees[0].download_record(server).problem(410, "trustee_access_ended");
}

fn only_those_who_check_the_count_download_exact_files(server: &Server) {
    let (open, teller) = publish(server);
    let Announced { chair, community, path, .. } = &open.poll;
    let paths = [open.full_record_path(), format!("{path}/certificate.jws")];

    let auditor = chair.add_staff(community, "auditor");
    let office = server.sign_in(&supervise(server, community).login, PASSWORD);
    let token = create_client(&auditor, json!({}));
    let readers = [chair, &open.add_supervisor(), &office, &auditor, &token];
    for reader in readers {
        let [record, certificate] = paths.each_ref().map(|path| reader.get(path));
        assert_eq!(record.header("cache-control"), Some("no-store"));
        assert_eq!(certificate.header("cache-control"), Some("no-store"));
        assert_eq!((find_edition(record), certificate.status), (Edition::Full, 200));
    }

    add_members(server, &open.poll);
    let [member, _] = sign_in_members(server);
    let canvasser = chair.add_staff(community, "canvasser");
    for path in &paths {
        for other in [&member, &canvasser, &teller, &open.sign_in_operator()] {
            other.get(path).problem(403, "forbidden");
        }
        assert_eq!(server.get(path).status, 401);
    }
    assert_eq!(count_logged(&open, "looked.full_record"), readers.len() * paths.len());
}

fn the_chair_of_another_community_gets_no_exact_file(server: &Server) {
    let (open, _) = publish(server);
    let operator = open.sign_in_operator();
    let community = operator.create_community("南湖小区");
    let stranger = operator.add_staff(&community, "chair");

    for file in ["record", "certificate.jws"] {
        let path = format!("/api/v1/communities/{community}/polls/{}/{file}", open.poll.poll);
        stranger.get(&path).problem(404, "not_found");
    }
}

fn trustees_download_the_full_record_until_the_result_is_final(server: &Server) {
    let (open, _) = publish(server);
    let before = count_logged(&open, "looked.full_record_by_trustee");

    let record = open.trustees[1].download_record(server);
    assert_eq!(record.header("cache-control"), Some("no-store"));
    assert_eq!(find_edition(record), Edition::Full);
    assert_eq!(count_logged(&open, "looked.full_record_by_trustee"), before + 1);

    let download = || server.request("GET", "/api/v1/public/trustee/record");
    download().header("Yepiao-Secret", "unknown").send().problem(410, "trustee_link_worthless");
    // A client that forgot the header does not need a new link.
    download().send().problem(400, "bad_request");

    open.try_finalize().ok(200);
    open.trustees[1].download_record(server).problem(410, "trustee_access_ended");
}

fn a_share_from_an_older_program_is_refused_with_advice(server: &Server) {
    let (mut open, _) = close_poll(server);
    let closed = open.to_decrypt(RecordStage::Closed);
    for trustee in [0, 2] {
        open.trustees[trustee].submit_signature(server, &closed).ok(200);
    }

    let signed = open.to_decrypt(RecordStage::Signed);
    let share = open.trustees[0].compute_share(&signed, signed.closing.as_ref().unwrap());
    let (older, _) = share.split_once(r#","strong_people""#).unwrap();

    let refused = open.trustees[0].gives(server, &format!("{older}}}"));
    assert_eq!(refused.problem(422, "field_invalid")["errors"][0]["code"], "old_program");
    open.trustees[0].gives(server, &share).ok(200);
}

fn the_result_code_is_that_of_the_public_certificate(server: &Server) {
    let (open, teller) = publish(server);
    let first_code = open.public_result()["certificate_digest"].take();
    open.rule([&teller, &open.sign_in_operator()], &order(0));

    for query in ["", "?original=true"] {
        let fetch = |route: &str| server.get(&open.path(&format!("{route}{query}")));
        let certificate = fetch("certificate.jws").text;
        let code = Digest::of(certificate.as_bytes()).to_string();
        assert_eq!(fetch("result").ok(200)["certificate_digest"], code);
        assert_eq!(first_code == code, !query.is_empty());
        assert!(
            read_from_record(&fetch("record").bytes, "certificate.jws") == certificate.as_bytes()
        );

        let exact = open.poll.chair.get(&format!("{}/certificate.jws{query}", open.poll.path));
        assert_eq!(PublicCertificate::read(&certificate).unwrap().exact, Digest::of(&exact.bytes));
    }
    assert_eq!(open.public_result()["supersedes"], first_code);
}

fn erasure_ends_the_exact_downloads_and_keeps_the_public_result(server: &Server) {
    let (open, _) = publish(server);
    open.try_finalize().ok(200);
    let read_result =
        || ["result", "certificate.jws"].map(|name| server.get(&open.path(name)).text);
    let before = read_result();
    assert!(count_rows(server, "exact_facts") > 1);

    let mut chair = server.sign_in(&open.poll.chair.login, PASSWORD);
    wait_days(server, &mut chair, 3 * 365);
    wait_for("the erasure is announced", || {
        count_rows(server, "erasures WHERE kind = 'poll'") == 1
    });
    wait_days(server, &mut chair, 35);
    wait_for("the erasure", || count_rows(server, "ballots") == 0);

    assert_eq!(read_result(), before);
    assert_eq!(count_rows(server, "exact_facts"), 1);
    for file in ["record", "certificate.jws"] {
        chair.get(&format!("{}/{file}", open.poll.path)).problem(410, "erased");
    }
    // A correction would need the voters' areas.
    open.try_propose(&chair, &order(0)).problem(410, "erased");
}

stories!(
    the_public_routes_serve_the_public_edition_at_every_stage,
    a_new_poll_announces_how_owners_vote,
    a_cancelled_poll_has_both_editions,
    only_those_who_check_the_count_download_exact_files,
    the_chair_of_another_community_gets_no_exact_file,
    trustees_download_the_full_record_until_the_result_is_final,
    a_share_from_an_older_program_is_refused_with_advice,
    the_result_code_is_that_of_the_public_certificate,
    erasure_ends_the_exact_downloads_and_keeps_the_public_result,
);
