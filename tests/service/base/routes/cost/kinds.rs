//! Classifies each route, by operation ID, according to how its cost grows with the community.

/// Single-owner requests and first pages of lists. Ten times the data may take at most twice as
/// long.
pub(super) const MEASURED: &str = "
    audit_list claims_list claims_state claims_submit communities_list communities_show communities_show_retention
    counting_certificate counting_how_far counting_keys counting_list counting_outcome counting_show_exact_result
    events_list_events
    imports_list imports_list_words issues_list_issues issues_list_public_issues issues_raise_issue issues_show_issue
    issues_show_public_issue lists_add_own_line lists_enter_line lists_list_lists lists_list_public_lists lists_list_scans
    lists_show_list lists_show_own_line lists_show_public_list lists_show_public_list_shares
    log_checkpoint log_consistency log_entries log_inclusion me_list_work meetings_list_meetings messages_list
    nominations_list nominations_list_forms nominations_submit_form notices_list notices_list_board notices_list_take_downs
    notices_show_board_defaults notices_show_entry objections_list offices_list_overview offices_show_summary
    papers_list papers_list_mandates petitions_create_signer_pass petitions_enter_signature petitions_list_own_petitions
    petitions_list_petitions petitions_list_public_petitions petitions_print_petition_form petitions_request_opening_code
    petitions_request_signer_code petitions_show_own_signature petitions_show_petition petitions_sign_petition
    petitions_strike_signature petitions_withdraw_signature polls_list polls_show
    public_create_owner_pass public_download_entry_annex public_download_frozen_entry public_file public_holders public_list
    public_list_estates public_list_places public_list_polls public_list_public_board public_notices public_package
    public_public_list public_public_rules public_raise public_request_owner_code public_roll public_roll_corrections public_show
    public_remove_owner_phone public_resume_owners public_show_owner_home
    public_show_committee public_show_estate public_show_public_entry public_steps_taken
    rolls_changes rolls_list rolls_list_overlaps rolls_voters slips_list_homes terms_list_terms
    public_show_sms_state staff_show_account_warnings system_list_estate_usage system_list_sign_ins system_show_checks
    system_show_usage
    units_buildings units_card units_list units_put_flat units_show_flat
    voting_ask_challenge voting_attest voting_begin voting_cast_ballot voting_public voting_renew
    voting_show_check_offer voting_request_check voting_look_up_owner voting_confirm_owner voting_collect_check
    voting_use_check voting_list_checks
    voting_create_own_request voting_show_own_request";

/// Routes that read everything for the same reason.
pub(super) struct Reading {
    /// Routes that can be repeated and are measured.
    pub(super) measured: &'static str,
    /// Routes that are not measured because they can run only once per object.
    pub(super) once: &'static str,
    /// Routes that are not measured because the benchmark does not create the data they need.
    pub(super) without_data: &'static str,
}

/// The routes that must read everything. Ten times the data may cost twelve times the time.
pub(super) const READS_EVERYTHING: &[Reading] = &[
    // Ends every check by one witness.
    Reading { measured: "", once: "voting_revoke_checks", without_data: "" },
    // Checks or counts every recent registration.
    Reading { measured: "", once: "", without_data: "claims_show_queue public_count_registrations" },
    // The whole record, or a whole archive.
    Reading {
        measured: "counting_record counting_people counting_download_full_record",
        once: "",
        // One needs signed ballots, and the other a trustee's link.
        without_data: "counting_area counting_download_trustee_record",
    },
    // Shows or counts every signature. Opening copies every phone number, so that the staff cannot
    // change one afterwards.
    Reading {
        measured: "petitions_show_own_petition petitions_read_petition petitions_print_own_petition petitions_print_petition
            petitions_download_petition_evidence",
        once: "petitions_open_petition petitions_hand_in_petition",
        // Needs a petition that has reached its threshold.
        without_data: "petitions_download_own_evidence",
    },
    // Lists every response or comment. Canvassers download all households for offline use.
    Reading {
        measured: "lists_list_households lists_list_lines lists_list_comments lists_list_public_comments
            lists_download_public_evidence lists_download_full_evidence",
        once: "",
        without_data: "",
    },
    // Computes the board's tree from one short row for each entry. A stored tree would hide a row
    // that was changed.
    Reading {
        measured: "notices_post_entry notices_print_entry public_print_public_entry public_show_board_checkpoint
            public_show_board_log public_download_entry_evidence",
        once: "",
        // Needs a meeting whose resolutions are posted.
        without_data: "meetings_download_meeting_evidence",
    },
    // Reads an uploaded roll.
    Reading {
        measured: "imports_begin imports_see imports_causes imports_changes imports_columns imports_corrections imports_decisions
            imports_questions imports_list_rows imports_look imports_show_import_question",
        once: "imports_answer imports_decide_cause imports_map imports_take imports_undo imports_answer_import_question",
        // Needs the roll as JSON.
        without_data: "imports_begin_with_rows",
    },
    // Makes, checks or compares a version of the roll, whose digest covers every unit.
    Reading {
        measured: "units_effects rolls_effects rolls_show polls_preview_step polls_road polls_show_handover rolls_list_namesakes",
        once: "imports_accept rolls_restore rolls_decide_overlap communities_rehearse polls_begin
            polls_change polls_publish_roll polls_announce polls_begin_next_vote polls_begin_again polls_begin_revote
            polls_create_run_off nominations_record lists_create_list lists_update_list lists_publish_list lists_save_list_shares
            notices_begin notices_freeze terms_create_term terms_update_term terms_add_member terms_update_member
            terms_confirm_term_proposal terms_begin_poll rolls_answer_namesakes claims_review_late_owner
            claims_review_owner_change",
        without_data: "",
    },
    // Makes or checks something for every voter or paper.
    Reading {
        measured: "slips_print slips_sheet papers_show_hand_outs papers_show_envelope_review",
        once: "voters_freeze voters_import opening_prepare polls_open_voting papers_print papers_forms
            papers_record_hand_out papers_choose_envelope papers_begin_anew papers_seal papers_tally voting_remind_stair slips_draft_delivery_notice",
        // Needs a credential authority.
        without_data: "voters_export",
    },
    // Counts all votes.
    Reading {
        measured: "",
        once: "lists_close_list lists_cancel_list counting_share counting_sign polls_publish_result
            polls_publish_result_before_answers polls_make_final polls_file rulings_confirm_ruling",
        without_data: "",
    },
    // Sums up every flat.
    Reading {
        measured: "lists_show_progress lists_show_list_shares units_roll_stairs slips_by_stair slips_summarise_homes voting_by_stair
            voting_count_by_day voters_show papers_show papers_show_boxes filing_show_filing communities_list_tasks
            voting_print_tick_list",
        once: "",
        // Needs a paper ballot count, or ballot boxes.
        without_data: "papers_list_areas papers_totals voting_enter_ticks voting_list_unmatched_ticks",
    },
    // Prints or exports a table.
    Reading {
        measured: "lists_show_table lists_download_table lists_export_list_table lists_print_list_sheet slips_print_lists
            slips_print_register polls_print_shares polls_export_shares filing_print_sheet filing_download_bundle notices_sheet",
        once: "",
        // These need a paper ballot count, and a roll that is still on display.
        without_data: "papers_print_sheet public_notice_print",
    },
    // Reads one response while a list is open, and the final hashes once it has closed. Needs a
    // receipt.
    Reading { measured: "", once: "", without_data: "lists_show_receipt_status" },
    // Erases a community, or searches everything published for a text or file.
    Reading {
        measured: "",
        once: "communities_end_rehearsal notices_take_text_down notices_undo_take_down",
        without_data: "",
    },
];

/// The routes for which the size cannot matter, and why.
pub(super) const CONSTANT: &[(&str, &str)] = &[
    (
        "reads no community",
        "log_keys health_live health_ready health_metrics public_shown imports_template system_send_test_message
         messages_try_out messages_report notices_preview_entry system_set_limit system_show_second_factor
         system_switch_second_factor system_show_holidays system_enter_holidays system_show_clock
         system_confirm_clock",
    ),
    (
        "reads accounts, roles and invitations, of which a community or an office has a few dozen",
        "sessions_open sessions_close sessions_refresh me_show me_change_password me_show_profile me_update_profile
         sessions_send_sign_in_code me_send_own_code me_end_other_sessions me_show_security me_list_own_sign_ins
         me_add_authenticator me_remove_authenticator
         me_list_own_tokens me_create_token me_revoke_token system_list_tokens
         invitations_accept invitations_join_in invitations_look_at_link invitations_reset
         staff_list staff_contact staff_reset staff_remove staff_assign staff_invitations staff_invite_somebody staff_withdraw
         staff_list_company_staff staff_remove_company_staff polls_serving polls_name polls_dismiss
         offices_list_offices offices_create_office offices_show_office offices_update_office offices_list_offices_above
         offices_assign_office offices_leave_office offices_list_office_invitations offices_create_office_invitation
         offices_withdraw_office_invitation offices_list_office_staff offices_remove_office_staff
         offices_create_office_reset_link",
    ),
    (
        "reads the settings or the steps of one community or poll",
        "communities_found communities_create_in_office communities_change communities_place_hold communities_lift_hold
         rolls_show_official_totals rolls_save_official_totals
         polls_show_estate_rules polls_save_estate_rules polls_rules_shown polls_choose_rules public_rules_text polls_set
         polls_cancel claims_list_owner_changes polls_go_back polls_open_nomination polls_announce_lot polls_enter_seed public_public_lot
         opening_show opening_extend slips_set_photo_rule voting_list_reminders notices_print_stair_poster papers_show_layout
         polls_show_staff_questions polls_confirm_staff_question
         polls_name_team polls_show_team polls_renew_team_invitation trustees_create_own_link
         trustees_show trustees_name trustees_relink trustees_hand_in trustees_look
         rulings_show_rulings rulings_propose_ruling rulings_withdraw_ruling papers_create_draft_key papers_describe_draft
         filing_record_dealing filing_remove_dealing filing_write_minutes papers_record_box_opening papers_confirm_box",
    ),
    (
        "reads or writes one file, or the few of one folder",
        "polls_upload_annex polls_download_annex public_download_public_annex lists_download_list_annex lists_upload_scan
         lists_download_scan claims_paper claims_send_photo claims_attach claims_detach issues_add_issue_photo issues_download_issue_photo
         filing_list_documents filing_add_document filing_download_document filing_remove_document papers_show_scan
         papers_keep_scan slips_show_visit_photo notices_show_photo notices_download_taken_down_file
         rulings_upload_order rulings_download_order",
    ),
    (
        "changes one flat, as `benches/sale` does",
        "claims_confirm units_correct units_delete_flat",
    ),
    (
        "finds one row by its key",
        "claims_request_claimant_code claims_create_claimant_pass
         claims_change_way claims_move_registration claims_forget_registration claims_list_registrations
         claims_create_registered_pass claims_get nominations_get
         claims_look claims_reject claims_withdraw units_look imports_discard imports_forget_word
         issues_assign_issue issues_link_issue issues_look_at_issue issues_reply_to_issue
         issues_add_to_issue issues_approve_issue_reply issues_list_own_issues public_add_to_objection public_list_own_objections
         lists_delete_list lists_answer_comment objections_answer_one objections_answer_many objections_look
         notices_show notices_change notices_discard notices_postings notices_post notices_read_taken_down_text
         notices_read_text_to_put_back notices_drop_place notices_restore_place
         public_notice public_notice_frozen
         petitions_request_initiator_code petitions_create_initiator_pass petitions_abandon_petition
         petitions_resume_initiator petitions_forget_initiator
         counting_show_time_stamps counting_download_opening_stamp counting_download_certificate_stamp
         counting_download_exact_certificate",
    ),
    (
        "finds one voter by flat, slip, paper or credential, each of which has an index or is kept in memory",
        "public_request_owner_code_again
         public_sign_owner_out
         voting_send_code voting_confirm voting_refer voting_report voting_request_reminder
         voting_request_by_address voting_finish_request voting_ask_for_code voting_release voting_take_out
         voting_show_callbacks voting_approve_address voting_deliver_links voting_look_up_voter voting_decline_owner
         voting_find_receipt voting_find_trackers voting_hand_in_receipt
         slips_reissue slips_code slips_send slips_void slips_deliver slips_take_back slips_record_visit slips_withdraw_visit
         slips_deliver_to_homes slips_look_up_numbers
         papers_issue papers_hand_over papers_receive papers_look_up_envelope papers_reverse_rejection
         papers_record_mandate papers_withdraw_mandate counting_download_extract objections_look_at_ballots",
    ),
    (
        "takes a page from a table of shares that is kept in memory, like the public roll",
        "polls_list_shares public_shares public_list_final_shares",
    ),
    (
        "reads the few candidates of one poll, and single flats",
        "nominations_propose nominations_announce nominations_enter_seed nominations_strike nominations_publish
         nominations_identify nominations_look nominations_record_photo nominations_look_at_photo nominations_reopen
         nominations_review nominations_record_withdrawal nominations_show nominations_amend nominations_agree
         nominations_ask_consent nominations_photo nominations_withdraw nominations_nominate nominations_ask
         nominations_show_own_nomination nominations_submit_own_nomination nominations_remove_nominee nominations_match_nominee
         nominations_dismiss_form nominations_correct_form public_published public_lots public_published_photo",
    ),
    ("reads the flats of one building, by a range of an index", "public_list_flats"),
    (
        "reads the few webhooks of one community",
        "events_create_webhook events_list_webhooks events_retry_webhook events_delete_webhook",
    ),
    (
        "reads one committee and its meetings",
        "meetings_tick_duty meetings_untick_duty meetings_create_meeting meetings_show_meeting_attendance meetings_show_meeting
         meetings_update_meeting meetings_discard_meeting meetings_post_meeting_agenda meetings_cancel_meeting
         meetings_print_meeting_minutes meetings_record_meeting meetings_post_meeting_resolutions meetings_add_meeting_scan
         meetings_download_meeting_scan meetings_remove_meeting_scan terms_list_term_proposals terms_reject_term_proposal
         terms_record_event terms_withdraw_event terms_hand_over terms_print_hand_over terms_list_own_hand_overs
         terms_invite_member",
    ),
];
