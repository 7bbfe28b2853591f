//! Listing and revoking a community's identity checks.

use yepiao_assembly::search::Search;
use yepiao_election::roll::masked_name;
use yepiao_enums::TextEnum as _;
use yepiao_flows::owners::identity_checks::{self, Check, CheckState, RevocationScope};
use yepiao_flows::voting::balloting::casting::ballot_access;
use yepiao_flows::voting::balloting::enrolments::review;
use yepiao_server::prelude::*;
use yepiao_server::render::workbook::Cell;
use yepiao_server::views::identity_checks::AdvanceCheck;
use yepiao_store::owners::identity_check;

use crate::list::{Column, ListPage, ListQuery, ListRow, Order, label_cell, send_list};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "voting", {
        list_checks: Access::community(Permission::SeeClaims).read_only(),
        revoke_checks: Access::community(Permission::RevokeChecks),
    });
}

const METHOD_LABELS: &[(&str, Text)] = &[
    ("in_person", ["当面", "In person"]),
    ("video", ["视频", "By video"]),
    ("call", ["电话", "By phone"]),
    ("photo", ["照片", "By photo"]),
];

impl ListRow for Check {
    const NAME: &'static str = "identity-checks";
    const TITLE: Text = ["核验记录", "Identity checks"];
    const STATES: &'static [(&'static str, Text)] = &[
        ("valid", ["有效", "Valid"]),
        ("ended", ["已失效", "No longer valid"]),
        ("hindered", ["不能用来投票", "Opens no ballot"]),
    ];
    const ORDERS: &'static [Order<Self>] =
        &[Order::Natural("newest"), Order::Asc("unit", |check| check.owner.unit.sort_key())];
    const COLUMNS: &'static [Column<Self>] = &[
        Column(["房号", "Flat"], |check| Cell::Text(check.owner.unit.to_string())),
        Column(["业主", "Owner"], |check| Cell::Text(masked_name(&check.owner.name, None))),
        Column(["核验人", "Checked by"], |check| Cell::text(&check.witness_name)),
        Column(["时间", "Time"], |check| Cell::Time(check.row.checked_at)),
        Column(["情况", "Status"], Self::state_cell),
        Column(["方式", "Method"], |check| label_cell(METHOD_LABELS, check.row.method.as_str())),
    ];

    fn key(&self) -> Vec<String> {
        vec![self.row.number.to_string()]
    }

    fn state(&self) -> &str {
        if self.state != CheckState::Valid {
            "ended"
        } else if self.ballots.iter().any(|ballot| !ballot.is_later && ballot.hindrance.is_some()) {
            "hindered"
        } else {
            "valid"
        }
    }

    fn matches(&self, search: &Search) -> bool {
        search.is_unit(&self.owner.unit) || search.is_in(&self.witness_name)
    }
}

/// An identity check and the owner who was checked.
#[response]
struct CheckedOwner {
    unit: Address,
    /// The owner's masked name.
    name: String,
    check: AdvanceCheck,
}

impl From<Check> for CheckedOwner {
    fn from(check: Check) -> Self {
        Self {
            unit: check.owner.unit.clone().into(),
            name: masked_name(&check.owner.name, None),
            check: check.into(),
        }
    }
}

/// The checks to revoke.
#[request]
struct CheckRevocation {
    /// The id of a check.
    #[schema(max_length = 64)]
    check: IdentityCheckId,
    /// Also revokes every other check by the same witness.
    all_by_witness: Option<bool>,
}

/// The result of a revocation.
#[response]
struct RevokedChecks {
    /// The number of checks that were revoked.
    count: usize,
}

/// List the community's identity checks.
///
/// Only the chair, members and supervisors may do this.
#[route(GET, "/api/v1/communities/{community}/identity-checks")]
#[responds(200, "A page, newest first", ListPage<CheckedOwner>)]
fn list_checks(call: StaffCall, query: QueryParams<ListQuery<Check>>) -> PendingAnswer {
    send_list(call, query.into_inner(), CheckedOwner::from, move |ctx, access, list| {
        let community = access.community();
        let total =
            identity_check::count_between(ctx.conn, community, Timestamp::EPOCH, Timestamp::MAX)?;
        list.read_with_total(ctx, access, Some(total), |ctx, access, [after], rows| {
            // The key is empty on the first page.
            let before = after.parse::<i64>().unwrap_or(i64::MAX);
            let mut checks = identity_checks::page(ctx, access, before, rows)?;
            ballot_access::add_to_checks(ctx, access.community(), &mut checks)?;
            Ok(checks)
        })
    })
}

/// Revoke an identity check, or all checks by one witness.
///
/// Only the chair and supervisors may do this.
/// The owners are signed out and their voting sessions end. Ballots
/// that have been cast stay counted unless you void them.
#[route(POST, "/api/v1/communities/{community}/identity-checks/revoke")]
#[responds(200, "Revoked", RevokedChecks)]
fn revoke_checks(call: StaffCall, body: Body<CheckRevocation>) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let CheckRevocation { check, all_by_witness } = body.read()?;
        let scope = if all_by_witness == Some(true) {
            RevocationScope::SameWitness
        } else {
            RevocationScope::ThisCheck
        };

        let count = review::revoke(ctx, access, &check, scope)?;
        reply::json(200, &RevokedChecks { count })
    })
}
