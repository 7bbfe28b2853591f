//! Authorisations for proxies (委托), guardians (监护) and assisted voting at home (帮扶).

use yepiao_assembly::search::Search;
use yepiao_election::roll::masked_name;
use yepiao_flows::voting::balloting::mandates::{self, Mandate, MandateState, Terms};
use yepiao_flows::voting::convening::polls;
use yepiao_server::prelude::*;
use yepiao_server::render::workbook::Cell;
use yepiao_server::state::clock::parse_time_field;
use yepiao_server::views::MANDATE_KIND_LABELS;
use yepiao_store::voting::mandate::MandateKind;

use crate::list::{
    Column, ListPage, ListQuery, ListRow, Order, label_cell, pad_for_sorting, send_list,
};

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "papers", {
        list_mandates: Access::poll(Permission::SeeMandates).read_only(),
        record_mandate: Access::poll(Permission::HandOverPapers),
        withdraw_mandate: Access::poll(Permission::HandOverPapers),
    });
}

/// Path parameters of an authorisation.
#[path_params]
struct MandatePath {
    /// The authorisation's id.
    mandate: MandateId,
}

/// The person who acts for a voter. `number` is the voter's number on the roll. ID card numbers are
/// stored only as keyed digests.
#[derive(Deserialize, ToSchema)]
#[serde(tag = "kind", rename_all = "snake_case", deny_unknown_fields)]
enum NewMandate {
    /// A person whom the owner has authorised in writing to vote for them.
    Proxy {
        number: i64,
        #[schema(max_length = 40)]
        agent: String,
        #[schema(max_length = 40)]
        id_number: String,
        /// Whether the agent works for the property management company.
        property_staff: bool,
        /// The positions of the items on which the agent may vote, starting at 0. The other items
        /// count as blank votes.
        items: Vec<usize>,
        /// Whether the agent has to follow the owner's instructions. If `false`, the agent may
        /// choose freely.
        instructed: bool,
        /// When the authorisation expires. The envelope with the paper ballot has to arrive before
        /// this time.
        #[schema(format = DateTime)]
        until: String,
    },
    /// The guardian of an owner who lacks full legal capacity.
    Guardian {
        number: i64,
        #[schema(max_length = 40)]
        agent: String,
        #[schema(max_length = 40)]
        id_number: String,
    },
    /// The owner votes at home, on paper or electronically, in the presence of two witnesses.
    Help {
        number: i64,
        /// The witnesses' names. They appear in the public record.
        #[schema(min_items = 2, max_items = 2)]
        witnesses: Vec<String>,
        /// Whether one of the witnesses works for the property company.
        property_staff: bool,
    },
}

impl TryFrom<NewMandate> for mandates::NewMandate {
    type Error = Refusal;

    fn try_from(new: NewMandate) -> Result<Self, Refusal> {
        Ok(match new {
            NewMandate::Proxy {
                number,
                agent,
                id_number,
                property_staff,
                items,
                instructed,
                until,
            } => {
                let until = parse_time_field("until", &until)?;
                let terms = Terms::Proxy { agent, items, instructed, until };
                Self { number, terms, id_number, property_staff }
            }
            NewMandate::Guardian { number, agent, id_number } => {
                Self { number, terms: Terms::Guardian { agent }, id_number, property_staff: false }
            }
            NewMandate::Help { number, witnesses, property_staff } => Self {
                number,
                terms: Terms::Help { witnesses },
                id_number: String::new(),
                property_staff,
            },
        })
    }
}

/// An authorisation to vote for or assist an owner. Names are masked here, and appear in full in
/// the scanned documents.
#[response(as = MandateShown)]
struct MandateView {
    id: String,
    kind: MandateKind,
    state: MandateState,
    /// The voter's number on the roll.
    number: i64,
    room: String,
    /// The same flat as `room`, as a structured address.
    address: Address,
    owner: String,
    /// The voter's area in 0.01 m².
    area: u64,
    /// The name of the agent, or the names of the witnesses.
    names: String,
    authority: Option<ProxyAuthority>,
    /// The folder that holds the authorisation's scans, at `…/documents/{folder}`.
    folder: String,
    recorded_at: Rfc3339,
}

/// The scope and expiry of a proxy's authority.
#[response]
struct ProxyAuthority {
    /// The positions of the items on which the agent may vote, starting at 0.
    items: Vec<usize>,
    instructed: bool,
    until: Rfc3339,
}

fn mask_names(mandate: &Mandate) -> String {
    mandate.terms.names().iter().map(|name| masked_name(name, None)).collect::<Vec<_>>().join("、")
}

impl From<Mandate> for MandateView {
    fn from(mandate: Mandate) -> Self {
        let names = mask_names(&mandate);
        let Mandate { row, terms, unit, owner, area, folder, state, .. } = mandate;
        let authority = match terms {
            Terms::Proxy { items, instructed, until, .. } => {
                Some(ProxyAuthority { items, instructed, until: to_rfc3339(until) })
            }
            Terms::Guardian { .. } | Terms::Help { .. } => None,
        };

        Self {
            id: row.id.into(),
            kind: row.kind,
            state,
            number: row.number,
            room: unit.to_string(),
            address: unit.into(),
            owner,
            area,
            names,
            authority,
            folder,
            recorded_at: to_rfc3339(row.recorded_at),
        }
    }
}

impl ListRow for Mandate {
    const NAME: &'static str = "mandates";
    const TITLE: Text = ["委托与帮扶", "Proxies and assisted votes"];
    const STATES: &'static [(&'static str, Text)] = &[
        ("scan_missing", ["缺扫描件", "Scan missing"]),
        ("in_force", ["有效", "In force"]),
        ("expired", ["已过期", "Expired"]),
        ("used", ["已投票", "Voted"]),
        ("withdrawn", ["已撤回", "Withdrawn"]),
    ];
    const OPEN: &'static [&'static str] = &["scan_missing"];
    const ORDERS: &'static [Order<Self>] =
        &[Order::Natural("oldest"), Order::Asc("voter", |item| pad_for_sorting(item.row.number))];
    const COLUMNS: &'static [Column<Self>] = &[
        Column(["房号", "Flat"], |item| Cell::Text(item.unit.to_string())),
        Column(["业主", "Owner"], |item| Cell::text(&item.owner)),
        Column(["面积（㎡）", "Area (m²)"], |item| Cell::Area(item.area)),
        Column(["类别", "Kind"], |item| label_cell(MANDATE_KIND_LABELS, item.row.kind.as_str())),
        Column(["代理人或见证人", "Proxy or witnesses"], |item| {
            Cell::Text(mask_names(item))
        }),
        Column(["情况", "Status"], Self::state_cell),
        Column(["登记时间", "Recorded"], |item| Cell::Time(item.row.recorded_at)),
    ];

    fn key(&self) -> Vec<String> {
        vec![self.row.id.to_string()]
    }

    fn state(&self) -> &str {
        self.state.as_str()
    }

    fn matches(&self, search: &Search) -> bool {
        search.is_unit(&self.unit)
    }

    fn names(&self, _: &Context<'_>) -> Result<Vec<Zeroizing<String>>, Error> {
        Ok(self.terms.names().iter().cloned().map(Zeroizing::new).collect())
    }
}

/// List the authorisations for proxies, guardians and assisted voting.
///
/// Canvassers see only their own buildings. Auditors have no access.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/mandates")]
#[responds(200, "A page, oldest first", ListPage<MandateView>)]
fn list_mandates(
    call: StaffCall,
    path: PathParams<PollPath>,
    query: QueryParams<ListQuery<Mandate>>,
) -> PendingAnswer {
    send_list(call, query.into_inner(), MandateView::from, move |ctx, access, list| {
        let poll = polls::load(ctx, access, &path.poll)?;
        list.read(ctx, access, |ctx, access, [after], rows| {
            Ok(mandates::list(ctx, access, &poll, &after, rows)?)
        })
    })
}

/// Record a proxy, a guardian or assisted voting at home.
///
/// The poll's tellers and canvassers may do this until voting ends. The rule set limits proxies and
/// can forbid some people to act as a proxy. An envelope returned under the authorisation is
/// accepted once a scan of the authorisation is uploaded.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/mandates")]
#[responds(201, "Recorded", MandateView)]
fn record_mandate(call: StaffCall, body: Body<NewMandate>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let mandate = mandates::record(ctx, access, &poll, body.read()?.try_into()?)?;
        reply::json(201, &MandateView::from(mandate))
    })
}

/// Withdraw the authorisation for a proxy, a guardian or assisted voting.
///
/// The poll's tellers and canvassers may do this until the authorisation has been used to vote. The
/// authorisation stays in the list.
#[route(DELETE, "/api/v1/communities/{community}/polls/{poll}/mandates/{mandate}")]
#[responds(204, "Withdrawn")]
fn withdraw_mandate(call: StaffCall, path: PathParams<MandatePath>) -> PendingAnswer {
    call.write_with_lock(NO_BODY, move |ctx, access, poll| {
        mandates::withdraw(ctx, access, &poll, &path.mandate)?;
        Ok(reply::no_content())
    })
}
