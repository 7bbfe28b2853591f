//! The contents of the election API, which is the top-level `openapi.yaml`.

use serde_json::{Value, json};

pub(super) const DESCRIPTION: &str = "\
Verifiable voting for homeowners' assemblies. This is the election API, in the order of an election:
access, owners, candidates, voting and tally.

A community (小区) is a residential development, and a poll is one vote of its owners. A claim is an
owner's registration. The roll lists the flats and their owners, and a slip carries a voter's QR link.
Staff send a bearer token. Owners and auditors call the routes under `/api/v1/public`, without an account.
If you are unsure what to call next, ask the poll's `road`.

Times are RFC 3339 in UTC, IDs are opaque strings, and [errors](/problems) follow RFC 9457. Lists come
in pages: send `next` as `cursor` to get the next page. Send an object's ETag in `If-Match` to change it.
The examples come from a real run with invented owners. Their long lists and strings are shortened.

The [full description](/api/docs?all) uses the same names, and adds notices, paper ballots, objections,
the committee's work and the rest. `yepiao openapi` prints it.";

/// The steps of an election, with the IDs of their operations in the order in which they are used.
#[rustfmt::skip]
pub(super) const STEPS: [(&str, &[&str]); 5] = [
    ("Access", &[
        "invitations_accept", "sessions_open", "me_create_token", "me_revoke_token",
        "communities_list", "communities_found", "staff_invite_somebody", "invitations_join_in",
    ]),
    ("Owners", &[
        "imports_begin_with_rows", "imports_begin", "imports_accept", "units_list",
        "claims_submit", "claims_send_photo", "claims_attach", "claims_state",
        "claims_list", "claims_get", "claims_look", "claims_paper", "claims_confirm",
        "claims_reject",
    ]),
    ("Candidates", &[
        "polls_begin", "polls_show", "polls_road", "polls_name_team", "polls_publish_roll",
        "polls_open_nomination", "nominations_submit_form", "nominations_ask",
        "nominations_nominate", "nominations_list_forms", "nominations_list", "nominations_get",
        "nominations_look", "nominations_review", "nominations_publish", "public_published",
    ]),
    ("Voting", &[
        "polls_announce", "trustees_name", "trustees_create_own_link", "trustees_look",
        "trustees_hand_in", "opening_prepare", "polls_open_voting", "slips_print", "slips_code",
        "public_show", "public_file", "voting_ask_challenge", "voting_begin",
        "voting_use_check", "voting_send_code", "voting_confirm", "voting_look_up_voter",
        "voting_attest", "voting_refer",
        "voting_renew", "voting_cast_ballot", "log_checkpoint", "log_inclusion", "voting_public",
    ]),
    ("Tally", &[
        "counting_how_far", "counting_download_trustee_record", "counting_sign", "counting_share",
        "polls_publish_result", "counting_outcome", "counting_certificate", "counting_keys",
        "counting_record",
    ]),
];

pub(in crate::http) fn includes(operation_id: &str) -> bool {
    STEPS.iter().any(|(_, ids)| ids.contains(&operation_id))
}

/// The value of `x-steps`, from which `/api/docs` builds its menu. Tags cannot do this, because
/// generated clients name their modules after them.
pub(super) fn steps() -> Value {
    STEPS.iter().map(|(title, ids)| json!({ "title": title, "operations": ids })).collect()
}
