//! The table of contents of the OpenAPI document: its tags, grouped by what people do and in the
//! order of a vote.
//!
//! A tag's name is the prefix of its operation ids, so it must never change. Its title and
//! description can be edited.

use serde_json::{Value, json};
use utoipa::openapi::OpenApi;
use utoipa::openapi::extensions::Extensions;
use utoipa::openapi::tag::TagBuilder;

/// Name, title and description.
type Tag = (&'static str, &'static str, &'static str);

#[rustfmt::skip]
const GROUPS: [(&str, &[Tag]); 11] = [
    ("Sign in", &[
        (
            "invitations",
            "Invitations",
            "Accept an invitation to get an account, or reset a password."
        ),
        ("sessions", "Sessions", "Sign in to get an access token, refresh it, and sign out."),
        (
            "me",
            "My account",
            "Read and change your own account, and list your pending tasks."
        ),
    ]),
    ("Set up a community", &[
        (
            "communities",
            "Communities",
            "Create a community (小区), start a rehearsal, and see how long its data is kept."
        ),
        ("staff", "Staff", "Invite the staff of a community and give them roles."),
    ]),
    ("Register owners", &[
        (
            "imports",
            "Roll imports",
            "Upload a spreadsheet, resolve its flagged rows, and make it the owner roll 业主名册."
        ),
        (
            "claims",
            "Self-registration",
            "Owners can register (业主登记) if their entry in the roll is missing or wrong. Staff confirm or reject each registration."
        ),
        ("units", "Units", "Look up and correct the flats and other units of the newest roll."),
        (
            "rolls",
            "Roll versions",
            "Compare and restore versions of the roll, and list the voters of each."
        ),
    ]),
    ("Call a vote", &[
        (
            "polls",
            "Polls",
            "Draft a poll 表决, choose its rules, and take it through its states, from publishing the roll to filing."
        ),
        (
            "nominations",
            "Nominations",
            "Owners nominate themselves or others 自荐、推荐. Staff review them and publish the candidates."
        ),
        (
            "notices",
            "Notices",
            "Write notices 公告, record where they were posted, and manage the community's notice board."
        ),
    ]),
    ("Prepare for voting", &[
        (
            "voters",
            "Voter list",
            "Freeze the voter list of a poll, and have its credentials generated."
        ),
        (
            "trustees",
            "Trustees",
            "Appoint the trustees 钥匙保管人, who generate the poll's key together."
        ),
        (
            "opening",
            "Opening",
            "Sign the opening record, which locks the poll's settings before voting starts, or extend the voting period."
        ),
        (
            "slips",
            "Slips and QR links",
            "Print, deliver and replace the slips 投票通知单 that carry each voter's QR link."
        ),
    ]),
    ("Vote", &[
        (
            "voting",
            "Online voting",
            "Authenticate with a slip, confirm the voter's identity, cast an encrypted ballot and get its receipt. Follow the turnout."
        ),
        (
            "papers",
            "Paper ballots and proxies",
            "Issue, collect and count paper ballots 纸质选票, and record proxies."
        ),
    ]),
    ("Count and verify", &[
        (
            "counting",
            "Count and result",
            "Trustees sign and decrypt the totals (计票). Anyone can download the signed result and the record that proves it."
        ),
        ("log", "Public log", "Read the log of a poll, and get proofs that a ballot is in it."),
        (
            "objections",
            "Objections",
            "Read and answer objections 异议 to what a poll has published."
        ),
        (
            "rulings",
            "Rulings",
            "Settle doubts about a result: let it stand, recount the paper ballots or annul an item."
        ),
        (
            "filing",
            "Filing",
            "Prepare the filing 备案 with the subdistrict office, and record its answer."
        ),
    ]),
    ("Follow as an owner", &[
        (
            "public",
            "Public pages",
            "Read what communities and polls publish, raise an objection, or get an owner token. No account is needed."
        ),
    ]),
    ("Govern between votes", &[
        (
            "terms",
            "Committee terms",
            "Record the terms 任期 of the owners' committee: members, changes and the handover."
        ),
        (
            "meetings",
            "Meetings and duties",
            "Hold meetings of the committee 业委会会议, and track its legal duties."
        ),
        (
            "lists",
            "Surveys and recorded votes",
            "Run consultations 签名册: opinion surveys, comments on drafts, and recorded votes."
        ),
        (
            "petitions",
            "Petitions",
            "Owners open, sign and hand in petitions 联名 without the committee."
        ),
        ("issues", "Issues", "Owners raise issues 议事厅 or object to a consultation. Staff reply."),
    ]),
    ("Supervise", &[
        (
            "offices",
            "Subdistrict offices",
            "Manage subdistrict offices 街道 and districts 区, whose staff supervise many communities."
        ),
        ("audit", "Audit log", "Read what the staff of a community did."),
        ("events", "Events", "Follow a community from another system, by its feed or by webhooks."),
    ]),
    ("Run the service", &[
        ("health", "Health", "Check that the service is running, and read its metrics."),
        ("system", "System checks", "Operators check the installation and send a test message."),
        (
            "messages",
            "Text messages",
            "Track SMS delivery, and receive delivery reports from gateways."
        ),
    ]),
];

/// OpenAPI 3.1 has no titles or groups of tags, so these go into the two extensions that most
/// viewers read.
pub(super) fn set_tags(document: &mut OpenApi) {
    let mut tags = Vec::new();
    let mut groups = Vec::new();
    for (group_title, members) in GROUPS {
        let mut names = Vec::new();
        for &(name, title, description) in members {
            let title = Extensions::from_iter([("x-displayName", title)]);
            let tag = TagBuilder::new().name(name).description(Some(description));
            tags.push(tag.extensions(Some(title)).build());
            names.push(name);
        }
        groups.push(json!({ "name": group_title, "tags": names }));
    }

    document.tags = Some(tags);
    document.extensions = Some(Extensions::from_iter([("x-tagGroups", Value::Array(groups))]));
}
