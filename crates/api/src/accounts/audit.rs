//! The audit log of a community.

use serde_json::value::RawValue;
use yepiao_assembly::search::Search;
use yepiao_flows::accounts::roles::Permission;
use yepiao_flows::upkeep::audit_list::{self, AuditRecord};
use yepiao_server::parse_cursor_key;
use yepiao_server::prelude::*;
use yepiao_server::render::workbook::Cell;
use yepiao_server::views::audit_labels;

use crate::list::{Column, ListPage, ListQuery, ListRow, Order, pad_for_sorting, send_list};

/// An entry of the audit log. Each entry contains the digest of the previous one.
#[response]
struct AuditEntry {
    /// The sequence number of the entry. Numbers start at 0 and have no gaps.
    seq: i64,
    at: Rfc3339,
    /// The account that performed the action. Missing for actions of the command line or the
    /// service itself.
    account: Option<String>,
    /// The account's name. Present only if the request has `names=true`.
    name: Option<String>,
    /// The name of the action. Names that begin with `looked.` record access to personal data.
    action: String,
    /// A human-readable label of the action.
    words: BilingualText,
    /// The id of the affected object.
    object: String,
    /// The affected flat, such as `3-2-501`. Present only if the entry records that somebody viewed
    /// owners, claims or nominations or changed a flat's phone number, and only if the caller may
    /// see that data.
    room: Option<String>,
    /// The parts of `room`.
    address: Option<Address>,
    /// The nominee's masked name. Present only if the caller may see nominations and the
    /// nomination's form is not yet erased.
    nominee: Option<String>,
    /// Details without personal data.
    #[schema(value_type = Object)]
    details: Box<RawValue>,
    /// SHA-256 of the previous entry; empty for the first one.
    previous: String,
    /// SHA-256 of this entry.
    digest: String,
}

/// Query option to include account names.
#[query_params]
struct NamesQuery {
    /// Whether each entry includes the name of the account that acted. The log itself stores no
    /// names.
    #[serde(default)]
    names: bool,
}

impl AuditEntry {
    fn new(
        AuditRecord { entry, account_name: name, unit, nominee_name: nominee }: AuditRecord,
        include_name: bool,
    ) -> Self {
        let words = audit_labels::label(&entry)
            .unwrap_or([entry.action.as_str(); 2])
            .map(str::to_owned)
            .into();
        // The details are always a JSON object; the log's digests protect them from changes.
        let details = RawValue::from_string(entry.details).unwrap_or_default();
        Self {
            seq: entry.seq,
            at: to_rfc3339(entry.at),
            account: entry.account_id.map(String::from),
            name: name.filter(|_| include_name),
            words,
            action: entry.action,
            object: entry.object,
            room: unit.as_ref().map(ToString::to_string),
            address: unit.map(Address::from),
            nominee,
            details,
            previous: entry.previous,
            digest: entry.digest,
        }
    }
}

impl ListRow for AuditRecord {
    const NAME: &'static str = "audit";
    const TITLE: Text = ["操作记录", "Audit log"];
    const STATES: &'static [(&'static str, Text)] = &[
        ("look", ["查看个人信息", "Personal data access"]),
        ("change", ["其他操作", "Other actions"]),
    ];
    const ORDERS: &'static [Order<Self>] = &[
        Order::Natural("oldest"),
        Order::Desc("newest", |record| pad_for_sorting(record.entry.seq)),
    ];
    const FILTERS: &'static [&'static str] = &["names"];
    const COLUMNS: &'static [Column<Self>] = &[
        Column(["序号", "Number"], |record| Cell::Number(record.entry.seq)),
        Column(["时间", "Time"], |record| Cell::Time(record.entry.at)),
        Column(["谁", "Who"], |record| {
            Cell::from_option(record.account_name.as_deref(), Cell::text)
        }),
        Column(["做了什么", "Action"], |record| {
            audit_labels::label(&record.entry)
                .map_or_else(|| Cell::text(&record.entry.action), Cell::Label)
        }),
        Column(["房号", "Flat"], |record| {
            Cell::from_option(record.unit.as_ref(), |unit| Cell::Text(unit.to_string()))
        }),
        Column(["细节", "Details"], |record| Cell::text(&record.entry.details)),
        Column(["报名人", "Nominee"], |record| {
            Cell::from_option(record.nominee_name.as_deref(), Cell::text)
        }),
    ];

    fn key(&self) -> Vec<String> {
        vec![self.entry.seq.saturating_add(1).to_string()]
    }

    fn state(&self) -> &str {
        if self.entry.action.starts_with("looked.") || self.entry.action == "list.exported" {
            "look"
        } else {
            "change"
        }
    }

    fn matches(&self, search: &Search) -> bool {
        let labels = audit_labels::label(&self.entry).unwrap_or([self.entry.action.as_str(); 2]);
        self.unit.as_ref().is_some_and(|unit| search.is_unit(unit))
            || self.account_name.as_ref().is_some_and(|name| search.is_in(name))
            || labels.iter().any(|label| search.is_in(label))
    }
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "audit", {
        list_audit_entries: Access::community(Permission::ReadAudit).read_only(),
    });
}

/// List the entries of the audit log.
///
/// Only the chair, supervisors and auditors may do this.
#[route(GET, "/api/v1/communities/{community}/audit")]
#[operation_id = "list"]
#[responds(200, "A page, oldest first", ListPage<AuditEntry>)]
fn list_audit_entries(
    call: StaffCall,
    options: QueryParams<NamesQuery>,
    query: QueryParams<ListQuery<AuditRecord>>,
) -> PendingAnswer {
    let include_names = options.names;
    send_list(
        call,
        query.into_inner(),
        move |record| AuditEntry::new(record, include_names),
        move |ctx, access, reader| {
            let total = audit_list::count(ctx, access)?;
            reader.read_with_total(ctx, access, Some(total), |ctx, access, [after], limit| {
                let from: i64 = parse_cursor_key(&after, 0)?;
                Ok(audit_list::page(ctx, access, from, limit)?)
            })
        },
    )
}
