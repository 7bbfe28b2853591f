//! The error codes that are specific to each operation of an election.

type ErrorCodes = &'static [&'static str];

// Errors from checks that several operations share.
const STEP: ErrorCodes = &["wrong_state", "term_ended", "own_recall"];
const PERIOD: ErrorCodes =
    &["notice_not_posted", "period_runs", "reason_missing", "reason_text", "calendar"];
const ROLL: ErrorCodes = &[
    "roll_counts_otherwise",
    "official_totals_missing",
    "roll_incomplete",
    "namesakes_unanswered",
    "overlaps_undecided",
    "extent_empty",
    "poll_too_large",
    "gaps_unfilled",
];
const STORAGE: ErrorCodes = &["storage_quota", "disk_full"];
const UPLOAD: ErrorCodes = &["file_kind", "file_unreadable", "picture_too_large", "files_full"];
const SEND_CODE: ErrorCodes = &["code_too_soon", "phone_busy", "sms_budget_spent"];
const CHECK_CODE: ErrorCodes = &["code_wrong", "code_worthless"];
const OPEN_POLL: ErrorCodes = &["not_open_yet", "poll_cancelled", "erased"];
const CAST_SESSION: ErrorCodes = &["cast_session_ended", "slip_void"];
const WITNESS: ErrorCodes = &[
    "not_serving",
    "other_building",
    "same_hand",
    "witness_password_reset",
    "staff_namesake",
    "level_not_allowed",
    "slip_unknown",
    "slip_void",
    "nobody_waits",
    "code_wrong",
    "owner_unknown",
    "owner_deceased",
    "owner_change_pending",
];
const RECORD: ErrorCodes =
    &["record_not_public", "erased", "owner_pass_ended", "owner_code_needed", "former_owner"];
const RULING: ErrorCodes = &["ruling_not_possible", "ruling_conflict", "own_doubt", "not_serving"];
const TRUSTEE: ErrorCodes = &["trustee_link_worthless", "wrong_state", "message_given"];

/// Each operation's ID, shared errors and specific errors. Every operation of the election API must
/// be here, and others may be.
#[rustfmt::skip]
const OPERATIONS: &[(&str, &[ErrorCodes], ErrorCodes)] = &[
    // Sign in and set up a community.
    ("invitations_accept", &[], &[
        "invitation_worthless", "invitation_of_other_kind", "login_taken", "conflict_of_interest",
    ]),
    ("invitations_join_in", &[], &[
        "invitation_worthless", "invitation_of_other_kind", "role_held", "conflict_of_interest",
        "team_member_twice",
    ]),
    ("sessions_open", &[CHECK_CODE], &[
        "sign_in_failed", "locked", "sign_in_code_required", "phone_required", "token_revoked",
        "token_expired", "token_read_only", "token_limited",
        "authenticator_code_required", "authenticator_code_wrong",
    ]),
    ("me_create_token", &[CHECK_CODE], &[
        "sign_in_failed", "locked", "too_many_tokens", "sign_in_code_required",
        "authenticator_code_required", "authenticator_code_wrong",
    ]),
    ("me_revoke_token", &[], &[]),
    ("communities_found", &[], &[]),
    ("communities_list", &[], &[]),
    ("staff_invite_somebody", &[], &[
        "not_superior", "conflict_of_interest", "buildings_for_canvassers", "no_caretaker_needed",
        "own_recall",
    ]),

    // Register the owners.
    ("imports_begin_with_rows", &[STORAGE], &[
        "too_many_imports", "roll_file_too_large", "rows_wait", "units_vanish", "roll_contradicts",
        "roll_in_use", "member_flat", "flat_outdated", "flat_similar", "roll_moved",
    ]),
    ("imports_begin", &[STORAGE], &[
        "too_many_imports", "roll_file_empty", "roll_file_password", "roll_file_xls",
        "roll_file_other_workbook", "roll_file_unknown", "roll_file_too_large", "roll_file_damaged",
        "roll_file_no_columns", "roll_file_masked",
    ]),
    ("imports_corrections", &[], &["import_ended"]),
    ("imports_causes", &[], &["import_ended"]),
    ("imports_decide_cause", &[], &[
        "import_ended", "decides_nothing", "too_many_decisions", "decisions_too_long",
    ]),
    ("imports_accept", &[], &[
        "rows_wait", "import_ended", "roll_empty", "roll_moved", "roll_contradicts", "units_vanish",
        "roll_in_use", "member_flat", "flat_outdated", "flat_similar", "phase_unclear",
    ]),
    ("claims_submit", &[], &["claims_full", "owner_pass_ended", "photos_not_offered"]),
    ("claims_attach", &[UPLOAD, STORAGE], &[
        "claim_unknown", "claim_decided", "claim_files_full", "upload_quota", "owner_pass_ended",
        "registration_key_needed", "registration_moved",
    ]),
    ("claims_send_photo", &[UPLOAD, STORAGE], &[
        "claim_unknown", "claim_decided", "claims_full", "registration_key_needed",
        "registration_moved",
    ]),
    ("claims_state", &[], &["claim_unknown", "owner_pass_ended"]),
    ("claims_list", &[], &[]),
    ("claims_get", &[], &[]),
    ("claims_look", &[], &[]),
    ("claims_paper", &[], &["reviewer_barred"]),
    ("claims_reject", &[], &["claim_decided", "reviewer_barred"]),
    ("claims_confirm", &[], &[
        "claim_decided", "roll_contradicts", "title_document_missing", "photo_missing", "same_hand",
        "chair_prints_slips", "reviewer_barred",
    ]),
    ("units_list", &[], &[]),
    ("units_correct", &[], &["stale", "roll_contradicts"]),
    ("public_roll_corrections", &[], &["roll_taken_down"]),

    // Call the election.
    ("polls_begin", &[], &["own_recall"]),
    ("polls_show", &[], &[]),
    ("polls_road", &[], &[]),
    ("polls_name_team", &[], &[
        "wrong_state", "opening_prepared", "trustees_began", "team_member_twice", "name_twice",
        "conflict_of_interest", "candidate_serves",
    ]),
    ("polls_publish_roll", &[STEP, ROLL], &[
        "rows_waiting", "same_as_published", "place_unsupported", "package_unsound",
    ]),
    ("notices_begin", &[], &["no_such_notice", "notice_too_early", "not_counted", "not_published"]),
    ("notices_change", &[], &["notice_frozen"]),
    ("notices_freeze", &[], &["notice_frozen", "notice_twice", "gaps_unfilled"]),
    ("notices_post", &[UPLOAD, STORAGE], &["notice_not_frozen", "not_serving"]),

    // Nominate the candidates.
    ("polls_open_nomination", &[STEP, PERIOD], &[
        "nothing_to_elect", "objections_unanswered", "roll_not_frozen",
    ]),
    ("nominations_ask", &[SEND_CODE], &["nomination_closed", "nothing_to_elect", "only_the_tied"]),
    ("nominations_nominate", &[CHECK_CODE], &[
        "nomination_closed", "nothing_to_elect", "only_the_tied", "nominated_already",
        "candidate_touches_ballots", "candidate_in_group",
    ]),
    ("nominations_submit_form", &[], &[
        "nomination_closed", "nothing_to_elect", "only_the_tied", "forms_full",
    ]),
    ("nominations_list", &[], &[]),
    ("nominations_list_forms", &[], &[]),
    ("nominations_get", &[], &[]),
    ("nominations_look", &[], &["nomination_withdrawn"]),
    ("nominations_review", &[], &[
        "nomination_closed", "nomination_withdrawn", "no_consent", "not_identified", "not_in_group",
        "nominated_already", "nominee_mismatch", "candidate_in_group",
        "reviews_not_begun", "accounts_linked", "staff_namesake",
        "reviewed_twice", "reviewer_partial", "review_decided", "reasons", "note", "sitting_member",
        "nominee_in_doubt",
    ]),
    ("nominations_publish", &[STEP], &[
        "nothing_to_elect", "nominations_open", "nominations_undecided", "no_candidates",
        "same_as_published", "draw_missing", "order_in_doubt", "order_wrong", "package_unsound",
        "candidate_in_group", "nominee_in_doubt",
    ]),
    ("public_published", &[], &["candidates_taken_down"]),

    // Prepare the voting.
    ("polls_announce", &[STEP, PERIOD, ROLL], &[
        "ends_before_beginning", "too_late", "vote_window", "objections_unanswered", "newer_roll",
        "overlaps_undecided",
        "not_nominated", "candidates_changed", "nothing_asked", "not_small", "too_few_offers",
        "package_unsound", "nominee_in_doubt",
    ]),
    ("trustees_name", &[], &[
        "wrong_state", "opening_prepared", "trustees_began", "name_twice", "threshold",
    ]),
    ("trustees_create_own_link", &[], &[]),
    ("trustees_look", &[], &["trustee_link_worthless"]),
    ("trustees_hand_in", &[TRUSTEE], &["step_too_early", "opening_prepared"]),
    ("voters_freeze", &[], &["wrong_state", "voters_frozen"]),
    ("opening_prepare", &[], &[
        "wrong_state", "opening_prepared", "trustees_missing",
        "points_missing", "extension_not_allowed", "no_web_origin",
    ]),
    ("polls_open_voting", &[PERIOD], &[
        "wrong_state", "no_opening", "too_early", "too_late", "vote_window",
    ]),
    ("slips_print", &[], &["wrong_state", "voters_not_frozen", "no_slips", "slip_sent"]),
    ("slips_code", &[], &[
        "wrong_state", "voters_not_frozen", "no_slips", "slip_sent", "made_by_authority",
        "no_web_origin",
    ]),

    // Vote.
    ("public_show", &[], &[]),
    ("public_file", &[RECORD], &[]),
    ("voting_ask_challenge", &[OPEN_POLL], &[]),
    ("voting_begin", &[OPEN_POLL], &[
        "challenge_worthless", "not_proven", "slip_unknown", "slip_void",
    ]),
    ("voting_use_check", &[OPEN_POLL, CAST_SESSION], &[
        "checks_not_offered", "check_missing", "second_approval_needed",
    ]),
    ("voting_refer", &[OPEN_POLL, CAST_SESSION], &[
        "level_not_allowed", "locked", "recognised_already",
    ]),
    ("voting_send_code", &[OPEN_POLL, CAST_SESSION, SEND_CODE], &[
        "voter_has_no_phone", "level_not_allowed", "witness_only", "owner_unknown",
        "owner_deceased", "owner_change_pending",
    ]),
    ("voting_confirm", &[OPEN_POLL, CAST_SESSION, CHECK_CODE], &[
        "locked", "level_not_allowed", "witness_only", "another_person", "owner_unknown",
        "owner_deceased", "owner_change_pending",
    ]),
    ("voting_look_up_voter", &[OPEN_POLL, WITNESS], &[]),
    ("voting_attest", &[OPEN_POLL, WITNESS], &[]),
    ("voting_renew", &[OPEN_POLL, CAST_SESSION], &[
        "challenge_worthless", "not_proven", "not_recognised",
    ]),
    ("voting_cast_ballot", &[OPEN_POLL, CAST_SESSION], &[
        "ballot_false", "ballot_of_another", "cast_in_flight", "not_recognised", "voted_already",
        "voted_on_paper", "voting_ended", "voting_elsewhere", "restored",
    ]),
    ("voting_public", &[OPEN_POLL], &[]),
    ("voting_by_stair", &[], &["not_open_yet", "poll_cancelled"]),
    ("log_checkpoint", &[OPEN_POLL], &[]),
    ("log_inclusion", &[OPEN_POLL], &["not_in_log"]),

    // Count and verify.
    ("counting_how_far", &[], &[]),
    ("counting_download_trustee_record", &[], &[
        "trustee_link_worthless", "trustee_access_ended", "record_not_ready", "restored",
    ]),
    ("counting_sign", &[TRUSTEE], &["record_not_ready"]),
    ("counting_share", &[TRUSTEE], &["record_not_ready", "too_few_signed", "shares_complete"]),
    ("polls_publish_result", &[], &["wrong_state", "objections_unanswered"]),
    ("counting_outcome", &[], &["not_counted"]),
    ("counting_certificate", &[], &["not_counted", "full_record_only"]),
    ("counting_keys", &[], &[]),
    ("counting_record", &[RECORD], &["record_not_ready", "poll_cancelled", "restored"]),

    // Correct the result.
    ("rulings_show_rulings", &[], &[]),
    ("rulings_propose_ruling", &[RULING], &[]),
    ("rulings_upload_order", &[UPLOAD, STORAGE], &["ruling_not_possible", "not_own_proposal"]),
    ("rulings_confirm_ruling", &[RULING], &[
        "supervisor_must_rule", "order_scan_missing", "same_person", "accounts_linked",
    ]),
];

/// Returns an operation's error codes, or `None` if they are not listed.
pub(super) fn find(operation_id: &str) -> Option<Vec<&'static str>> {
    let (_, shared, own) = OPERATIONS.iter().find(|(id, ..)| *id == operation_id)?;
    Some([own.to_vec(), shared.concat()].concat())
}
