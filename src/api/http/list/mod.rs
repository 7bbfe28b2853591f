//! Lists for the staff. A list describes its rows once ([`ListRow`]); searching, filtering, sorting, counting and spreadsheet
//! export are derived from that description.
//!
//! A plain request reads one page from the database. A request that uses one of these features reads all rows and filters them in
//! this module, because the names that people search for are encrypted in the database.

mod query;
mod read;
mod workbook;

use actix_web::HttpResponse;
pub(in crate::api) use query::ListQuery;
pub(in crate::api) use read::{ListReader, ListResult, ListRows};
use serde::Serialize;
use utoipa::ToSchema;
pub(in crate::api) use workbook::build_table_xlsx;
use zeroize::Zeroizing;

use crate::api::Result;
use crate::api::http::call::{Answer, Call, PendingAnswer};
use crate::api::http::page::encode_cursor;
use crate::api::http::problem::requested_language;
use crate::api::http::reply;
use crate::assembly::search::Search;
use crate::election::language::Text;
use crate::flows::accounts::access::Caller;
use crate::flows::accounts::audit::{self, Action};
use crate::flows::{Context, Error, ResultExt as _};
use crate::store::Millis;

pub(in crate::api) const XLSX_MEDIA_TYPE: &str = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

/// A row of a list. Also describes how the list can be searched, sorted and exported.
pub(in crate::api) trait ListRow: Send + Sized + 'static {
    /// The list's name, used in the audit log and as the file name.
    const NAME: &'static str;
    /// The name of the spreadsheet; at most 31 characters.
    const TITLE: Text;
    /// The states that a row can have.
    const STATES: &'static [(&'static str, Text)] = &[];
    /// The states that still need action. The filter `open` selects them all.
    const OPEN: &'static [&'static str] = &[];
    /// The available sort orders. The first is the order in which the database returns pages.
    const ORDERS: &'static [Order<Self>];
    /// The columns of the spreadsheet. They match those on the web page.
    const COLUMNS: &'static [Column<Self>];
    /// Additional query parameters, which the route reads itself.
    const FILTERS: &'static [&'static str] = &[];

    /// The pagination key, used to continue after this row. Unique for each row.
    fn key(&self) -> Vec<String>;

    fn state(&self) -> &str {
        ""
    }

    /// Whether the filter for a state shows this row. A list whose states overlap decides that itself.
    fn is_in_state(&self, state: &str) -> bool {
        self.state() == state
    }

    /// Whether the row's visible fields match the search.
    fn matches(&self, search: &Search) -> bool;

    /// The unmasked names in this row, if the caller may see them.
    fn names(&self, _: &Context<'_>) -> Result<Vec<Zeroizing<String>>, Error> {
        Ok(Vec::new())
    }

    /// The state's label as a spreadsheet cell.
    fn state_cell(&self) -> Cell {
        label_cell(Self::STATES, self.state())
    }
}

/// A sort order of a list, with the name used in the `order` query parameter.
pub(in crate::api) enum Order<R> {
    /// The order in which the database returns pages.
    Natural(&'static str),
    /// Sorts by a string key in ascending order.
    Asc(&'static str, fn(&R) -> String),
    /// Sorts by a string key in descending order.
    Desc(&'static str, fn(&R) -> String),
}

impl<R> Order<R> {
    const fn name(&self) -> &'static str {
        match self {
            Self::Natural(name) | Self::Asc(name, _) | Self::Desc(name, _) => name,
        }
    }

    /// A row's sort value and its pagination key.
    fn sort_position(&self, row: &R) -> (String, Vec<String>)
    where
        R: ListRow,
    {
        let text = match self {
            Self::Natural(_) => String::new(),
            Self::Asc(_, text) | Self::Desc(_, text) => text(row),
        };
        (text, row.key())
    }
}

/// Pads a number with zeros, so that string order matches numeric order.
pub(in crate::api) fn pad_for_sorting(number: impl TryInto<u64>) -> String {
    format!("{:020}", number.try_into().unwrap_or_default())
}

/// A spreadsheet column: its heading, and a function that builds the cell from a row.
pub(in crate::api) struct Column<R>(pub(in crate::api) Text, pub(in crate::api) fn(&R) -> Cell);

/// A cell of a spreadsheet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::api) enum Cell {
    Empty,
    /// A string that is stored as text, even if it looks like a number or a formula.
    Text(String),
    /// A fixed label in Chinese and English.
    Label(Text),
    Number(i64),
    /// An area in 0.01 m².
    Area(u64),
    /// An amount in fen, shown in yuan.
    Money(u64),
    Time(Millis),
}

impl Cell {
    pub(in crate::api) fn text(text: &str) -> Self {
        Self::Text(text.to_owned())
    }

    /// Builds a cell from `value` with `f`, or an empty cell if `value` is `None`.
    pub(in crate::api) fn from_option<T>(value: Option<T>, f: impl FnOnce(T) -> Self) -> Self {
        value.map_or(Self::Empty, f)
    }
}

/// The cell with the label of a code, or with the code itself if it has no label.
pub(in crate::api) fn label_cell(labels: &[(&str, Text)], code: &str) -> Cell {
    labels.iter().find(|(key, _)| *key == code).map_or_else(|| Cell::text(code), |(_, label)| Cell::Label(*label))
}

/// One page of a list for staff.
#[derive(Serialize, ToSchema)]
pub(in crate::api) struct ListPage<T> {
    /// The items, in the requested order.
    items: Vec<T>,
    /// The `cursor` for the next page; use it with the same filter and order. Missing on the last page.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    next: Option<String>,
    /// The number of all matching rows, if `count=true` was sent.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    count: Option<usize>,
}

impl Call {
    /// Responds with a page of a list or, if the caller accepts a spreadsheet, with all matching rows as `.xlsx`. `job` checks
    /// the caller's permission and runs the [`ListReader`]; `to_view` converts a row to its JSON form.
    ///
    /// The audit log records each export, each search that matches the masked part of names, and each page with full names.
    pub(in crate::api) fn list<R: ListRow, T: Serialize + 'static>(
        self,
        query: ListQuery<R>,
        to_view: impl Fn(R) -> T + 'static,
        job: impl Fn(&mut Context<'_>, &Caller, &ListReader<R>) -> Result<ListResult<R>> + Send + 'static,
    ) -> PendingAnswer {
        Box::pin(self.respond_with_list(query, to_view, job))
    }

    async fn respond_with_list<R: ListRow, T: Serialize>(
        self,
        query: ListQuery<R>,
        to_view: impl Fn(R) -> T,
        job: impl Fn(&mut Context<'_>, &Caller, &ListReader<R>) -> Result<ListResult<R>> + Send + 'static,
    ) -> Answer {
        let is_export = self.accepts_workbook();
        let reader = ListReader::new(query, is_export);
        let filter = reader.audit_filter();
        let ListResult { access, found, audit_action, utc_offset } =
            self.query_signed_in_value(move |ctx, caller| job(ctx, caller, &reader)).await?;
        if let Some(action) = is_export.then_some(Action::ListExported).or(audit_action) {
            let object_id = self.path_param("poll").unwrap_or(access.community()).to_owned();
            let row_count = found.count.unwrap_or(found.rows.len());
            self.write_signed_in_value(move |ctx, _| {
                let mut details = vec![("list", R::NAME.into()), ("rows", row_count.into())];
                details.extend(filter.iter().map(|(name, value)| (*name, value.as_str().into())));
                Ok(audit::record_in_community(ctx, &access, action, &object_id, &details)?)
            })
            .await?;
        }
        self.send_rows(found, to_view, utc_offset).await
    }

    /// Like [`Self::list`], for a list without personal data and without times. No audit log records it.
    pub(in crate::api) fn list_impersonal<R: ListRow, T: Serialize + 'static>(
        self,
        query: ListQuery<R>,
        to_view: impl Fn(R) -> T + 'static,
        job: impl Fn(&mut Context<'_>, &Caller, &ListReader<R>) -> Result<ListRows<R>> + Send + 'static,
    ) -> PendingAnswer {
        let reader = ListReader::new(query, self.accepts_workbook());
        Box::pin(async move {
            let found = self.query_signed_in_value(move |ctx, caller| job(ctx, caller, &reader)).await?;
            self.send_rows(found, to_view, 0).await
        })
    }

    async fn send_rows<R: ListRow, T: Serialize>(&self, found: ListRows<R>, to_view: impl Fn(R) -> T, utc_offset: i32) -> Answer {
        let ListRows { rows, next, count, .. } = found;
        if !self.accepts_workbook() {
            let page =
                ListPage { items: rows.into_iter().map(to_view).collect(), next: next.as_deref().map(encode_cursor), count };
            return self.to_response(reply::json(200, &page));
        }
        self.send_workbook(rows, utc_offset).await
    }

    /// Whether the caller asks for a spreadsheet.
    pub(in crate::api) fn accepts_workbook(&self) -> bool {
        let accepted_types = self.header("accept").unwrap_or("").split(',').filter_map(|media| media.split(';').next());
        accepted_types.map(str::trim).any(|media| media.eq_ignore_ascii_case(XLSX_MEDIA_TYPE))
    }

    /// Sends these rows as an `.xlsx` file. Times are shown with the UTC offset `utc_offset`, in minutes.
    pub(in crate::api) async fn send_workbook<R: ListRow>(&self, rows: Vec<R>, utc_offset: i32) -> Answer {
        let language = requested_language(self.header("accept-language"));
        let result = self.run_computation(move || workbook::build_xlsx(rows, language, utc_offset)).await?;
        let bytes = result.or_corrupt("a workbook").map_err(|fault| self.problem(fault.into()))?;
        Ok::<HttpResponse, _>(reply::file(XLSX_MEDIA_TYPE, &format!("{}.xlsx", R::NAME), &bytes))
    }
}
