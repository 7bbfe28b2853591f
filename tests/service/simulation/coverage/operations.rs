//! Accounts for every operation in the API whose method is not GET.

use std::sync::LazyLock;

/// Operations that change state. Each must succeed in the long run.
const STATE_CHANGING: &str = "
    claims_attach claims_change_way claims_confirm claims_create_claimant_pass
    claims_create_registered_pass claims_detach claims_forget_registration claims_move_registration
    claims_reject claims_request_claimant_code claims_review_late_owner claims_review_owner_change
    claims_send_photo claims_submit claims_withdraw
    communities_change communities_end_rehearsal communities_found communities_lift_hold
    communities_place_hold communities_rehearse
    counting_share counting_sign
    filing_add_document filing_record_dealing filing_remove_dealing filing_remove_document
    filing_write_minutes
    imports_accept imports_answer imports_answer_import_question imports_begin
    imports_begin_with_rows imports_decide_cause imports_discard imports_forget_word imports_map
    imports_take imports_undo
    invitations_accept invitations_join_in invitations_reset
    me_add_authenticator me_change_password me_create_token me_end_other_sessions
    me_remove_authenticator me_revoke_token me_update_profile
    nominations_agree nominations_amend nominations_announce nominations_ask nominations_ask_consent
    nominations_correct_form
    nominations_dismiss_form nominations_enter_seed nominations_identify nominations_match_nominee
    nominations_nominate nominations_photo nominations_publish nominations_record
    nominations_record_photo nominations_record_withdrawal nominations_remove_nominee
    nominations_reopen nominations_review nominations_strike nominations_submit_form
    nominations_submit_own_nomination nominations_withdraw
    notices_begin notices_change notices_discard notices_freeze notices_post notices_post_entry
    notices_drop_place notices_restore_place
    notices_take_text_down notices_undo_take_down
    objections_answer_many objections_answer_one
    opening_extend opening_prepare
    papers_begin_anew papers_choose_envelope papers_confirm_box papers_create_draft_key
    papers_describe_draft
    papers_hand_over papers_issue papers_keep_scan
    papers_print papers_receive papers_record_box_opening
    papers_record_hand_out papers_record_mandate papers_reverse_rejection papers_seal papers_tally
    papers_withdraw_mandate
    polls_announce polls_announce_lot polls_begin polls_begin_again polls_begin_next_vote
    polls_begin_revote polls_cancel polls_change polls_choose_rules polls_confirm_staff_question
    polls_dismiss polls_enter_seed polls_file polls_go_back polls_name polls_name_team
    polls_open_nomination polls_open_voting polls_publish_result polls_publish_result_before_answers
    polls_publish_roll polls_renew_team_invitation polls_save_estate_rules polls_set
    polls_create_run_off polls_upload_annex
    public_add_to_objection public_create_owner_pass public_raise public_remove_owner_phone
    public_request_owner_code public_sign_owner_out
    rolls_answer_namesakes rolls_restore
    rulings_confirm_ruling rulings_propose_ruling rulings_upload_order rulings_withdraw_ruling
    sessions_close sessions_open
    slips_deliver slips_deliver_to_homes slips_draft_delivery_notice slips_record_visit
    slips_reissue slips_send
    slips_set_photo_rule slips_take_back slips_void slips_withdraw_visit
    staff_assign staff_invite_somebody staff_remove staff_remove_company_staff staff_reset
    staff_withdraw
    system_confirm_clock system_send_test_message system_set_limit
    terms_add_member terms_begin_poll terms_confirm_term_proposal terms_create_term terms_hand_over
    terms_invite_member terms_record_event terms_reject_term_proposal terms_update_member
    terms_update_term terms_withdraw_event
    trustees_create_own_link trustees_hand_in trustees_name trustees_relink
    units_correct units_delete_flat units_put_flat
    voters_freeze
    voting_ask_challenge voting_ask_for_code voting_attest voting_begin voting_cast_ballot
    voting_collect_check voting_confirm voting_confirm_owner
    voting_create_own_request voting_decline_owner voting_deliver_links voting_enter_ticks
    voting_approve_address voting_finish_request
    voting_release voting_remind_stair voting_renew voting_request_by_address voting_request_check
    voting_request_reminder voting_revoke_checks voting_send_code
    voting_hand_in_receipt voting_take_out voting_use_check
";

/// Operations that only show or print something. They must succeed too, but do not count towards
/// [`MIN_STATE_CHANGING`].
const READ_ONLY: &str = "
    claims_list_owner_changes claims_look imports_look invitations_look_at_link
    nominations_look notices_preview_entry objections_look objections_look_at_ballots papers_forms
    papers_look_up_envelope polls_preview_step rolls_list_namesakes slips_code slips_print slips_sheet staff_contact
    trustees_look units_effects units_look voting_look_up_owner
    slips_look_up_numbers voting_look_up_voter voting_show_callbacks
";

const MIN_STATE_CHANGING: usize = 140;

struct Exemption {
    /// Operation IDs or tags.
    names: &'static str,
    reason: &'static str,
}

const EXEMPTIONS: &[Exemption] = &[
    Exemption {
        names: "issues lists meetings petitions",
        reason: "These belong to the community's life between elections.",
    },
    Exemption {
        names: "offices communities_create_in_office",
        reason: "The world has one community, whose supervisor belongs to no subdistrict office.",
    },
    Exemption {
        names: "voters_export voters_import",
        reason: "The world has no separate credential authority.",
    },
    Exemption {
        names: "messages_report voting_refer voting_report",
        reason: "These need an external SMS gateway or real-name service.",
    },
    Exemption {
        names: "events",
        reason: "Webhooks need an external receiver. An invariant checks the feed that they post.",
    },
    Exemption {
        names: "sessions_send_sign_in_code me_send_own_code system_switch_second_factor",
        reason: "The simulated staff sign in with a password only.",
    },
    Exemption {
        names: "public_request_owner_code_again",
        reason: "The world loses no SMS, so nobody asks for a code again.",
    },
    Exemption { names: "rolls_save_official_totals", reason: "The world begins with an import." },
    Exemption { names: "rolls_decide_overlap", reason: "The world has no co-owners." },
    Exemption {
        names: "sessions_refresh",
        reason: "The client keeps no cookies, and signs in again when its token expires.",
    },
    Exemption {
        names: "messages_try_out",
        reason: "The simulated chair's account has no phone number.",
    },
    Exemption {
        names: "system_enter_holidays",
        reason: "The elections take place in a year whose holidays are built in.",
    },
    Exemption {
        names: "polls_make_final",
        reason: "With the holidays known, a result becomes final automatically. No simulated \
            chair shortens the objection period.",
    },
];

#[derive(Clone, Copy, Default)]
struct Operation {
    id: &'static str,
    tag: &'static str,
    method: &'static str,
    template: &'static str,
}

impl Operation {
    fn matches(&self, method: &str, path: &str) -> bool {
        let mut segments = self.template.split('/').zip(path.split('/'));

        self.method.eq_ignore_ascii_case(method)
            && self.template.split('/').count() == path.split('/').count()
            && segments.all(|(expected, found)| expected == found || expected.starts_with('{'))
    }
}

static OPERATIONS: LazyLock<Vec<Operation>> = LazyLock::new(read_operations);

/// The document is generated, so its indentation is regular enough to do without a YAML parser.
fn read_operations() -> Vec<Operation> {
    let document = include_str!("../../../../crates/api/all-operations.yaml");
    let (routes, _webhooks) = document.split_once("\nwebhooks:").unwrap();
    let mut lines = routes.lines();
    let mut operations = Vec::new();
    let mut current = Operation::default();

    while let Some(line) = lines.next() {
        let content = line.trim_start();
        let indent = line.len() - content.len();

        match (indent, content.split_once(':')) {
            (2, Some((template, ""))) => current.template = template.trim_matches('"'),
            (4, Some((method, ""))) => current.method = method,
            (6, Some(("tags", ""))) => current.tag = lines.next().unwrap().trim_matches([' ', '-']),
            (6, Some(("operationId", id))) if current.method != "get" => {
                operations.push(Operation { id: id.trim(), ..current });
            }
            _ => {}
        }
    }

    operations
}

/// Returns a request's operation ID, or `None` for a GET request or a test hook.
pub(super) fn find_id(method: &str, path_and_query: &str) -> Option<&'static str> {
    let path = path_and_query.split('?').next()?;
    let matching = OPERATIONS.iter().filter(|operation| operation.matches(method, path));

    // As in the router, a literal segment wins over a parameter.
    let best = matching.min_by_key(|operation| operation.template.matches('{').count())?;
    Some(best.id)
}

pub(super) fn state_changing() -> impl Iterator<Item = &'static str> {
    STATE_CHANGING.split_whitespace()
}

pub(super) fn simulated() -> impl Iterator<Item = &'static str> {
    state_changing().chain(READ_ONLY.split_whitespace())
}

#[test]
fn every_operation_is_simulated_or_exempt() {
    let exempt = EXEMPTIONS.iter().flat_map(|exemption| exemption.names.split_whitespace());
    let names: Vec<_> = simulated().chain(exempt).collect();

    for Operation { id, tag, .. } in OPERATIONS.iter() {
        let entries = names.iter().filter(|name| [id, tag].contains(name)).count();
        assert_eq!(entries, 1, "list {id} once in {}, as simulated or as exempt", file!());
    }

    for name in names {
        let exists = OPERATIONS.iter().any(|known| [known.id, known.tag].contains(&name));
        assert!(exists, "The API has no operation or tag called {name}");
    }

    assert!(EXEMPTIONS.iter().all(|exemption| !exemption.reason.is_empty()));
    assert!(state_changing().count() >= MIN_STATE_CHANGING);
}

#[test]
fn every_path_maps_to_its_own_operation() {
    for operation in OPERATIONS.iter() {
        let path = operation.template.replace(['{', '}'], "_");
        assert_eq!(find_id(operation.method, &path), Some(operation.id));
    }
}
