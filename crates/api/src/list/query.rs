//! The query parameters of a list.

use std::collections::BTreeMap;
use std::marker::PhantomData;

use serde::de::{Deserialize, Deserializer, Error as _};
use utoipa::openapi::path::{Parameter, ParameterBuilder, ParameterIn};
use utoipa::openapi::schema::{ObjectBuilder, Type};
use utoipa::openapi::{KnownFormat, Required, SchemaFormat};
use yepiao_assembly::search::Search;
use yepiao_crypto::hash::Digest;
use yepiao_server::http::handler_error::HandlerError;
use yepiao_server::http::page::PageQuery;
use yepiao_server::http::problem::Code;
use yepiao_server::prelude::*;

use crate::list::{ListRow, Order};

/// The parameters of every list.
const COMMON_PARAMS: [&str; 6] = ["q", "state", "order", "count", "cursor", "limit"];
/// The parameters that affect neither the filter nor the order.
const PAGING_PARAMS: [&str; 3] = ["count", "cursor", "limit"];
/// Maximum length of a search, in characters.
const MAX_SEARCH_LEN: usize = 100;

/// The filter, sort and pagination parameters for a list of `R`.
pub(crate) struct ListQuery<R> {
    params: BTreeMap<String, String>,
    row: PhantomData<fn() -> R>,
}

/// The filter and the sort order of a list.
pub(super) struct Selection<R: 'static> {
    pub(super) search: Option<Search>,
    /// The states to include; `None` for all.
    pub(super) states: Option<Vec<&'static str>>,
    pub(super) order: &'static Order<R>,
    /// Whether the client wants the number of all matching rows.
    pub(super) wants_count: bool,
}

impl<R> Selection<R> {
    /// Whether this selects all rows in their default order.
    pub(super) const fn is_default(&self) -> bool {
        self.search.is_none() && self.states.is_none() && matches!(self.order, Order::Natural(_))
    }
}

impl<'de, R: ListRow> Deserialize<'de> for ListQuery<R> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut params = BTreeMap::new();
        for (name, value) in Vec::<(String, String)>::deserialize(deserializer)? {
            let is_known =
                COMMON_PARAMS.contains(&name.as_str()) || R::FILTERS.contains(&name.as_str());
            if !is_known || params.insert(name, value).is_some() {
                return Err(D::Error::custom("a parameter that is unknown or repeated"));
            }
        }
        Ok(Self { params, row: PhantomData })
    }
}

/// Builds the error for an invalid query parameter.
pub(super) fn invalid_param(name: &str, code: &'static str, message: Text<String>) -> HandlerError {
    Error::field(format!("/{name}"), code, message).into()
}

/// Builds an error that lists the allowed values.
fn unknown_value_error<'n>(name: &str, allowed: impl Iterator<Item = &'n str>) -> HandlerError {
    let allowed: Vec<&str> = allowed.collect();
    let messages = [
        format!("{name} 只能是：{}", allowed.join("、")),
        format!("{name} must be one of: {}", allowed.join(", ")),
    ];
    invalid_param(name, "unknown", messages)
}

impl<R: ListRow> ListQuery<R> {
    pub(super) fn text(&self, name: &str) -> Option<&str> {
        self.params.get(name).map(|value| value.trim()).filter(|value| !value.is_empty())
    }

    /// The pagination parameters.
    pub(super) fn page_query(&self) -> PageQuery {
        PageQuery::new(self.params.get("cursor").cloned(), self.params.get("limit").cloned())
    }

    /// The allowed values of `state`: the list's states, `open` if some of them need action, and
    /// `all`.
    fn states() -> impl Iterator<Item = &'static str> {
        let open_state = (!R::OPEN.is_empty()).then_some("open");
        open_state.into_iter().chain(R::STATES.iter().map(|(name, _)| *name)).chain(["all"])
    }

    /// Parses the filter and the order.
    pub(super) fn parse_selection(&self) -> Result<Selection<R>> {
        let search = self.text("q");
        if search.is_some_and(|text| text.chars().count() > MAX_SEARCH_LEN) {
            let message = [
                format!("q 最多 {MAX_SEARCH_LEN} 个字"),
                format!("q can have at most {MAX_SEARCH_LEN} characters"),
            ];
            return Err(invalid_param("q", "too_long", message));
        }

        let states = match self.text("state") {
            None | Some("all") => None,
            Some("open") if !R::OPEN.is_empty() => Some(R::OPEN.to_vec()),
            Some(name) => match R::STATES.iter().find(|(known, _)| *known == name) {
                Some((known, _)) => Some(vec![*known]),
                None => return Err(unknown_value_error("state", Self::states())),
            },
        };

        let order = match self.text("order") {
            None => R::ORDERS.first(),
            Some(name) => R::ORDERS.iter().find(|order| order.name() == name),
        };
        let order =
            order.ok_or_else(|| unknown_value_error("order", R::ORDERS.iter().map(Order::name)))?;

        let count = match self.text("count") {
            None | Some("false") => false,
            Some("true") => true,
            Some(_) => return Err(unknown_value_error("count", ["true", "false"].into_iter())),
        };
        Ok(Selection { search: search.map(Search::new), states, order, wants_count: count })
    }

    /// A digest of the filter and the order, so that a cursor cannot be used with a different
    /// query.
    pub(super) fn fingerprint(&self) -> String {
        let parts: Vec<_> = self
            .params
            .iter()
            .filter(|(name, _)| !PAGING_PARAMS.contains(&name.as_str()))
            .collect();
        let mut digest =
            Digest::of(serde_json::to_string(&parts).unwrap_or_default().as_bytes()).to_string();
        digest.truncate(16);
        digest
    }

    /// Decodes the cursor into the sort value and key of the previous page's last row.
    /// `fingerprint` identifies the filter and the order; it is `None` for an unfiltered list in
    /// its default order.
    pub(super) fn decode_cursor<const N: usize>(
        &self,
        page: &PageQuery,
        fingerprint: Option<&str>,
    ) -> Result<Option<(String, [String; N])>> {
        let Some(parts) = page.cursor_parts()? else { return Ok(None) };
        let has_fingerprint = parts.len() == N.saturating_add(2);
        let mut parts = parts.into_iter();

        if has_fingerprint != fingerprint.is_some()
            || (has_fingerprint && parts.next().as_deref() != fingerprint)
        {
            let messages = [
                "这个 cursor 属于另一种筛选或排序，请从第一页开始",
                "The cursor belongs to another filter or order. Begin with the first page",
            ];
            return Err(invalid_param("cursor", "of_another_list", messages.map(str::to_owned)));
        }

        let text = if has_fingerprint { parts.next() } else { None };
        let key: Vec<String> = parts.collect();
        Ok(Some((text.unwrap_or_default(), key.try_into().map_err(|_| Code::BadCursor)?)))
    }

    /// The filter as recorded in the audit log. The search text is left out, because it can be a
    /// name or an address.
    pub(super) fn audit_filter(&self) -> Vec<(&'static str, String)> {
        let names = ["state", "order"].into_iter().chain(R::FILTERS.iter().copied());
        let mut filter: Vec<_> = names
            .filter_map(|name| Some((name, self.text(name)?.chars().take(40).collect())))
            .collect();
        if self.text("q").is_some() {
            filter.push(("searched", "true".to_owned()));
        }
        filter
    }
}

impl<R: ListRow> utoipa::IntoParams for ListQuery<R> {
    fn into_params(_: impl Fn() -> Option<ParameterIn>) -> Vec<Parameter> {
        let string_schema = || ObjectBuilder::new().schema_type(Type::String);
        let format_names = |names: &mut dyn Iterator<Item = &str>| {
            names.map(|name| format!("`{name}`")).collect::<Vec<_>>().join(", ")
        };

        let default_order = R::ORDERS.first().map_or("", Order::name);
        let search = "The text to search for: an address in any format (`3-2-501`, `3栋2单元501`, `501`), the beginning of a name, or a number.";
        let state = format!("Only rows in this state: {}.", format_names(&mut Self::states()));
        let order = format!(
            "The sort order: {}. The default is `{default_order}`.",
            format_names(&mut R::ORDERS.iter().map(Order::name))
        );
        let int64 = SchemaFormat::KnownFormat(KnownFormat::Int64);
        let limit = ObjectBuilder::new()
            .schema_type(Type::Integer)
            .format(Some(int64))
            .minimum(Some(1))
            .maximum(Some(200));

        let mut parameters = vec![
            ("q", search.to_owned(), string_schema().max_length(Some(MAX_SEARCH_LEN))),
            ("state", state, string_schema()),
            ("order", order, string_schema()),
            (
                "count",
                "Whether to include the total number of matching rows.".to_owned(),
                ObjectBuilder::new().schema_type(Type::Boolean),
            ),
            (
                "cursor",
                "The previous page's `next` value. Keep the same filter and order. Omit it for the first page.".to_owned(),
                string_schema().max_length(Some(4000)),
            ),
            ("limit", "The page size, from 1 to 200. Defaults to 50.".to_owned(), limit),
        ];
        parameters.retain(|(name, ..)| *name != "state" || !R::STATES.is_empty());

        let params = parameters.into_iter().map(|(name, description, schema)| {
            let parameter = ParameterBuilder::new()
                .name(name)
                .parameter_in(ParameterIn::Query)
                .required(Required::False);
            parameter.description(Some(description)).schema(Some(schema.build())).build()
        });
        params.collect()
    }
}
