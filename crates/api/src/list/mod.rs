//! Lists for the staff. A list describes its rows once ([`ListRow`]); searching, filtering,
//! sorting, counting and spreadsheet export are derived from that description.
//!
//! A plain request reads one page from the database. A request that uses one of these features
//! reads all rows and filters them in this module, because the names that people search for are
//! encrypted in the database.

mod query;
mod read;

use actix_web::HttpResponse;
pub(crate) use query::ListQuery;
pub(crate) use read::{ListReader, ListResult, ListRows};
use yepiao_assembly::search::Search;
use yepiao_flows::ResultExt as _;
use yepiao_flows::accounts::audit::{self, Action};
use yepiao_server::http::call::{Answer, Call, PendingAnswer};
use yepiao_server::http::page::encode_cursor;
use yepiao_server::http::problem::requested_language;
use yepiao_server::prelude::*;
use yepiao_server::render::workbook::{Cell, XLSX_MEDIA_TYPE, build_table_xlsx};

/// A row of a list. Also describes how the list can be searched, sorted and exported.
pub(crate) trait ListRow: Send + Sized + 'static {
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

    /// Whether this row matches the given state filter. Override this if a row can be in several
    /// states at once.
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
pub(crate) enum Order<R> {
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
pub(crate) fn pad_for_sorting(number: impl TryInto<u64>) -> String {
    format!("{:020}", number.try_into().unwrap_or_default())
}

/// A spreadsheet column: its heading, and a function that builds the cell from a row.
pub(crate) struct Column<R>(pub(crate) Text, pub(crate) fn(&R) -> Cell);

/// The cell with the label of a code, or with the code itself if it has no label.
pub(crate) fn label_cell(labels: &[(&str, Text)], code: &str) -> Cell {
    labels
        .iter()
        .find(|(key, _)| *key == code)
        .map_or_else(|| Cell::text(code), |(_, label)| Cell::Label(*label))
}

/// One page of a list for staff.
#[response]
pub(crate) struct ListPage<T> {
    /// The items, in the requested order.
    pub(crate) items: Vec<T>,
    /// The `cursor` for the next page; use it with the same filter and order. Missing on the last
    /// page.
    pub(crate) next: Option<String>,
    /// The total number of matching rows, if `count=true` was sent.
    pub(crate) count: Option<usize>,
}

impl<R> ListPage<R> {
    pub(crate) fn map<T>(self, to_view: impl Fn(R) -> T) -> ListPage<T> {
        let Self { items, next, count } = self;
        ListPage { items: items.into_iter().map(to_view).collect(), next, count }
    }
}

/// Responds with a page of a list or, if the caller accepts a spreadsheet, with all matching rows
/// as `.xlsx`. `job` runs the [`ListReader`]; `to_view` converts a row to its JSON form.
///
/// The audit log records each export, each search that matches the masked part of names, and each
/// page with full names.
pub(crate) fn send_list<R: ListRow, T: Serialize + 'static>(
    call: StaffCall,
    query: ListQuery<R>,
    to_view: impl Fn(R) -> T + 'static,
    job: impl Fn(&mut Context<'_>, &CommunityAccess, &ListReader<R>) -> Result<ListResult<R>>
    + Send
    + 'static,
) -> PendingAnswer {
    Box::pin(send_list_as(call, query, |page| page.map(to_view), job))
}

/// Like [`send_list`], for a page with more fields than [`ListPage`].
pub(crate) async fn send_list_as<R: ListRow, P: Serialize>(
    call: StaffCall,
    query: ListQuery<R>,
    to_page: impl FnOnce(ListPage<R>) -> P,
    job: impl Fn(&mut Context<'_>, &CommunityAccess, &ListReader<R>) -> Result<ListResult<R>>
    + Send
    + 'static,
) -> Answer {
    let is_export = accepts_workbook(&call);
    let reader = ListReader::new(query, is_export);
    let filter = reader.audit_filter();
    let ListResult { found, audit_action, utc_offset } =
        call.query_value(move |ctx, access| job(ctx, access, &reader)).await?;

    if let Some(action) = is_export.then_some(Action::ListExported).or(audit_action) {
        let poll = call.path_param("poll").map(str::to_owned);
        let row_count = found.count.unwrap_or(found.rows.len());
        call.write_value(move |ctx, access| {
            let object_id = poll.as_deref().unwrap_or(access.community());
            let mut details = vec![("list", R::NAME.into()), ("rows", row_count.into())];
            details.extend(filter.iter().map(|(name, value)| (*name, value.as_str().into())));
            Ok(audit::record_in_community(ctx, access, action, object_id, &details)?)
        })
        .await?;
    }

    send_rows(&call, found, to_page, utc_offset).await
}

/// Like [`send_list`], but for lists with no personal data or timestamps. Nothing is written to the
/// audit log.
pub(crate) fn send_impersonal_list<G: 'static, R: ListRow, T: Serialize + 'static>(
    call: StaffCall<G>,
    query: ListQuery<R>,
    to_view: impl Fn(R) -> T + 'static,
    job: impl Fn(&mut Context<'_>, &G, &ListReader<R>) -> Result<ListRows<R>> + Send + 'static,
) -> PendingAnswer {
    let reader = ListReader::new(query, accepts_workbook(&call));
    Box::pin(async move {
        let found = call.query_value(move |ctx, access| job(ctx, access, &reader)).await?;
        send_rows(&call, found, |page| page.map(to_view), 0).await
    })
}

async fn send_rows<R: ListRow, P: Serialize>(
    call: &Call,
    found: ListRows<R>,
    to_page: impl FnOnce(ListPage<R>) -> P,
    utc_offset: i32,
) -> Answer {
    let ListRows { rows, next, count, .. } = found;
    if !accepts_workbook(call) {
        let page = ListPage { items: rows, next: next.as_deref().map(encode_cursor), count };
        return call.to_response(reply::json(200, &to_page(page)));
    }
    send_workbook(call, rows, utc_offset).await
}

/// Whether the caller asks for a spreadsheet.
pub(crate) fn accepts_workbook(call: &Call) -> bool {
    let accepted_types =
        call.header("accept").unwrap_or("").split(',').filter_map(|media| media.split(';').next());
    accepted_types.map(str::trim).any(|media| media.eq_ignore_ascii_case(XLSX_MEDIA_TYPE))
}

/// Sends these rows as an `.xlsx` file. Times are shown with the UTC offset `utc_offset`, in
/// minutes.
pub(crate) async fn send_workbook<R: ListRow>(
    call: &Call,
    rows: Vec<R>,
    utc_offset: i32,
) -> Answer {
    let language = requested_language(call.header("accept-language"));
    let build = move || {
        let headings: Vec<&str> =
            R::COLUMNS.iter().map(|Column(heading, _)| language.select(*heading)).collect();
        let rows = rows
            .into_iter()
            .map(|row| R::COLUMNS.iter().map(|Column(_, cell)| cell(&row)).collect());
        build_table_xlsx(language.select(R::TITLE), &headings, rows, language, utc_offset)
    };

    let result = call.run_computation(build).await?;
    let bytes = result.or_corrupt("a workbook").map_err(|fault| call.problem(fault.into()))?;
    Ok::<HttpResponse, _>(reply::file(XLSX_MEDIA_TYPE, &format!("{}.xlsx", R::NAME), &bytes))
}
