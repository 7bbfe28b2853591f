//! Tests which SMS templates a service uses, and what it does with the settings of sets 1 to 3.

use crate::builders::Desk;
use crate::builders::sms::list_sms_messages;
use crate::prelude::*;
use crate::support::gateway::Gateway;
use crate::support::sms_mock::add_keys;
use crate::support::wait::wait_for_some;

/// Returns what `doctor` prints about the templates, and what the service logs, with these options.
fn read_doctor_and_log(options: &[&str]) -> [String; 2] {
    let server = Server::spawn(None);
    let secrets = server.folder().join("secrets.toml");
    add_keys(&secrets);
    let server = server.restarted_with(options);

    let place = ["--database", server.database(), "--secrets-file", secrets.to_str().unwrap()];
    let doctor = program(&[&["doctor"], place.as_slice(), options].concat()).out;
    let findings = doctor.lines().filter(|line| line.starts_with("BAD   message templates"));
    [findings.collect(), server.stop_and_read_log()]
}

#[test]
fn a_paper_voter_is_not_told_that_a_phone_vote_is_void() {
    let server = Server::on_sqlite();
    let desk = Desk::new(&server, 2, &[], 2);
    desk.votes(0);
    server.wait_until(12);

    let text =
        wait_for_some("the confirmation", || list_sms_messages(&server, "13804310000").pop());
    assert!(text.contains("已收到您的纸质选票") && !text.contains("电子选票"), "{text}");
}

#[test]
fn a_service_with_the_ids_of_a_retired_set_starts_and_names_the_missing_templates() {
    let provider = Gateway::new();
    for (set, ids) in [
        (["--sms-templates", ""], "code=SMS_1,trial=SMS_2"),
        (["--sms-templates", "2"], "code_vote=SMS_1"),
        (["--sms-templates", "3-no-link"], "slip_without_link=SMS_1,paper_recorded=SMS_2"),
    ] {
        let options = [
            set,
            ["--sms-provider", "aliyun"],
            ["--sms-endpoint", provider.origin()],
            ["--sms-template-ids", ids],
        ];

        for output in read_doctor_and_log(options.as_flattened()) {
            assert!(output.contains("paper_accepted, phone_changed"), "{output}");
            assert_eq!(output.contains("slip_with"), !set[1].ends_with("no-link"), "{output}");
        }
    }
}

#[test]
fn the_operator_of_a_gateway_is_told_only_if_the_settings_name_a_retired_set() {
    let gateway = Gateway::new();
    for (set, is_told) in [("1", true), ("4", false)] {
        for output in read_doctor_and_log(&["--sms-url", &gateway.url, "--sms-templates", set]) {
            assert_eq!(output.contains("then set --sms-templates to 4"), is_told, "{output}");
        }
    }
}
