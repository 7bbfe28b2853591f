//! Reads the rows of a list that match a query.

use std::cmp::Ordering;
use std::ops::ControlFlow;

use yepiao_flows::accounts::audit::Action;
use yepiao_flows::accounts::communities;
use yepiao_flows::base::cache::LoadSlots;
use yepiao_server::http::problem::Code;
use yepiao_server::prelude::*;

use crate::list::query::{ListQuery, Selection, invalid_param};
use crate::list::{ListRow, Order, pad_for_sorting};

/// Number of rows per batch when a whole list is searched.
const BATCH_SIZE: usize = 2000;
/// Maximum number of rows in a spreadsheet. No community has this many flats, but an audit log can
/// have more entries.
const MAX_EXPORT_ROWS: usize = 100_000;

/// Limits how many whole lists are in memory for sorting or export.
static WHOLE_LISTS: LoadSlots = LoadSlots::new(2);

/// Reads the rows that match a query.
pub(crate) struct ListReader<R> {
    query: ListQuery<R>,
    /// Whether this is a spreadsheet export, which needs all rows.
    is_export: bool,
}

/// The rows of a page or a spreadsheet.
pub(crate) struct ListRows<R> {
    pub(super) rows: Vec<R>,
    /// The parts of the next page's cursor.
    pub(super) next: Option<Vec<String>>,
    /// The number of all matching rows, if it was requested.
    pub(super) count: Option<usize>,
    has_searched_names: bool,
}

/// The rows of a community's list, with the details needed for the audit log.
pub(crate) struct ListResult<R> {
    pub(super) found: ListRows<R>,
    /// The audit action to record, if full names were searched or shown.
    pub(super) audit_action: Option<Action>,
    /// UTC offset of the community in minutes.
    pub(super) utc_offset: i32,
}

impl<R> ListResult<R> {
    /// Records this action in the audit log if any row shows personal data.
    pub(crate) fn with_audit(mut self, action: Action, is_personal: impl Fn(&R) -> bool) -> Self {
        if self.found.rows.iter().any(is_personal) {
            self.audit_action = Some(action);
        }
        self
    }
}

/// A row's position in a sort order: its sort value, then its pagination key.
type SortPosition = (String, Vec<String>);

/// Compares two positions. Rows with the same sort value stay in their default order.
fn compare_positions<R>(order: &Order<R>, a: &SortPosition, b: &SortPosition) -> Ordering {
    let key = |position: &SortPosition| -> Vec<String> {
        position
            .1
            .iter()
            .map(|part| part.parse::<u64>().map_or_else(|_| part.clone(), pad_for_sorting))
            .collect()
    };

    let text_order = a.0.cmp(&b.0);
    let text_order =
        if matches!(order, Order::Desc(..)) { text_order.reverse() } else { text_order };
    text_order.then_with(|| key(a).cmp(&key(b)))
}

/// Iterates over the matching rows, page by page.
struct RowScanner<'c, R: 'static, P> {
    selection: &'c Selection<R>,
    fetch_page: P,
    has_searched_names: bool,
}

impl<R: ListRow, P> RowScanner<'_, R, P> {
    fn matches(&mut self, ctx: &Context<'_>, row: &R) -> Result<bool, Error> {
        if let Some(states) = &self.selection.states
            && !states.iter().any(|state| row.is_in_state(state))
        {
            return Ok(false);
        }

        let Some(search) = &self.selection.search else { return Ok(true) };
        if row.matches(search) {
            return Ok(true);
        }
        if !search.is_for_name() {
            return Ok(false);
        }

        let names = row.names(ctx)?;
        self.has_searched_names |= !names.is_empty() && search.unmasks_names();
        Ok(names.iter().any(|name| search.is_name(name)))
    }

    /// Calls `f` for each matching row after a key, until `f` returns `Break`.
    fn for_each<const N: usize>(
        &mut self,
        ctx: &mut Context<'_>,
        mut after: [String; N],
        mut batch_size: usize,
        mut f: impl FnMut(R) -> ControlFlow<()>,
    ) -> Result<()>
    where
        P: FnMut(&mut Context<'_>, [String; N], i64) -> Result<Vec<R>>,
    {
        loop {
            let rows =
                (self.fetch_page)(ctx, after, i64::try_from(batch_size).unwrap_or(i64::MAX))?;
            let is_last = rows.len() < batch_size;
            after = key_to_array(rows.last().map(ListRow::key))?;

            for row in rows {
                if self.matches(ctx, &row)? && f(row).is_break() {
                    return Ok(());
                }
            }

            if is_last {
                return Ok(());
            }
            batch_size = batch_size.saturating_mul(8).min(BATCH_SIZE);
        }
    }

    /// Returns up to `max` matching rows, in the requested order.
    fn collect_sorted_rows<const N: usize>(
        &mut self,
        ctx: &mut Context<'_>,
        max: usize,
    ) -> Result<Vec<(SortPosition, R)>>
    where
        P: FnMut(&mut Context<'_>, [String; N], i64) -> Result<Vec<R>>,
    {
        let _slot = WHOLE_LISTS.wait();
        let order = self.selection.order;
        let mut rows = Vec::new();
        self.for_each(ctx, key_to_array(None)?, BATCH_SIZE, |row| {
            rows.push((order.sort_position(&row), row));
            continue_if(rows.len() < max)
        })?;

        if !matches!(order, Order::Natural(_)) {
            rows.sort_by(|(a, _), (b, _)| compare_positions(order, a, b));
        }
        Ok(rows)
    }

    /// Reads up to `limit` rows after a key, in the default order. Also returns the total number of
    /// matches if requested.
    fn read_default_page<const N: usize>(
        &mut self,
        ctx: &mut Context<'_>,
        after: Option<[String; N]>,
        limit: usize,
        must_count: bool,
    ) -> Result<(Vec<(SortPosition, R)>, usize)>
    where
        P: FnMut(&mut Context<'_>, [String; N], i64) -> Result<Vec<R>>,
    {
        let selection = self.selection;
        let mut rows = Vec::new();
        let mut count = 0_usize;

        // For the first page, the rows are counted while they are read.
        let count_while_reading = must_count && after.is_none();
        if must_count && !count_while_reading {
            self.for_each(ctx, key_to_array(None)?, BATCH_SIZE, |_| {
                count = count.saturating_add(1);
                continue_if(true)
            })?;
        }

        // The first batch may be enough even for a search, because the database applies some
        // searches itself.
        let batch_size = if count_while_reading { BATCH_SIZE } else { limit };
        self.for_each(ctx, after.map_or_else(|| key_to_array(None), Ok)?, batch_size, |row| {
            if count_while_reading {
                count = count.saturating_add(1);
            }
            if rows.len() < limit {
                rows.push((selection.order.sort_position(&row), row));
            }
            continue_if(count_while_reading || rows.len() < limit)
        })?;
        Ok((rows, count))
    }
}

const fn continue_if(condition: bool) -> ControlFlow<()> {
    if condition { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
}

/// Converts a key to an array. `None` gives empty strings, which sort before the first row.
fn key_to_array<const N: usize>(key: Option<Vec<String>>) -> Result<[String; N], Code> {
    let Some(key) = key else { return Ok(std::array::from_fn(|_| String::new())) };
    key.try_into().map_err(|_| Code::BadCursor)
}

impl<R: ListRow> ListReader<R> {
    pub(super) const fn new(query: ListQuery<R>, is_export: bool) -> Self {
        Self { query, is_export }
    }

    /// The filter as recorded in the audit log.
    pub(super) fn audit_filter(&self) -> Vec<(&'static str, String)> {
        self.query.audit_filter()
    }

    /// Whether the query searches for a name, so that [`ListRow::names`] may be called.
    pub(crate) fn is_name_search(&self) -> bool {
        self.query
            .parse_selection()
            .is_ok_and(|selection| selection.search.is_some_and(|search| search.is_for_name()))
    }

    /// Returns the search text, for lists that are searched in the database.
    pub(crate) fn search_text(&self) -> Option<&str> {
        self.query.text("q")
    }

    /// Like [`Self::read_rows`], for a list of one community.
    pub(crate) fn read<const N: usize>(
        &self,
        ctx: &mut Context<'_>,
        access: &CommunityAccess,
        fetch: impl FnMut(&mut Context<'_>, &CommunityAccess, [String; N], i64) -> Result<Vec<R>>,
    ) -> Result<ListResult<R>> {
        self.read_with_total(ctx, access, None, fetch)
    }

    /// Like [`Self::read`], but takes the total number of rows, so that counting them does not
    /// require a scan.
    pub(crate) fn read_with_total<const N: usize>(
        &self,
        ctx: &mut Context<'_>,
        access: &CommunityAccess,
        total: Option<i64>,
        mut fetch: impl FnMut(&mut Context<'_>, &CommunityAccess, [String; N], i64) -> Result<Vec<R>>,
    ) -> Result<ListResult<R>> {
        let total = total.and_then(|total| usize::try_from(total).ok());
        let found = self.read_rows_with_total::<N>(ctx, total, |ctx, after, limit| {
            fetch(ctx, access, after, limit)
        })?;

        let utc_offset =
            if self.is_export { communities::load_utc_offset(ctx, access)? } else { 0 };
        Ok(ListResult {
            audit_action: found.has_searched_names.then_some(Action::LookedForName),
            found,
            utc_offset,
        })
    }

    /// Reads the rows. `fetch` returns rows in their default order, starting after a key
    /// ([`ListRow::key`]). Its last parameter is the row limit; it returns fewer rows only at the
    /// end of the list.
    pub(crate) fn read_rows<const N: usize>(
        &self,
        ctx: &mut Context<'_>,
        fetch: impl FnMut(&mut Context<'_>, [String; N], i64) -> Result<Vec<R>>,
    ) -> Result<ListRows<R>> {
        self.read_rows_with_total::<N>(ctx, None, fetch)
    }

    /// Like [`Self::read_rows`], but takes the total number of rows if it is already known.
    pub(crate) fn read_rows_with_total<const N: usize>(
        &self,
        ctx: &mut Context<'_>,
        total: Option<usize>,
        fetch: impl FnMut(&mut Context<'_>, [String; N], i64) -> Result<Vec<R>>,
    ) -> Result<ListRows<R>> {
        let selection = self.query.parse_selection()?;
        let total = total.filter(|_| selection.is_default());
        let page = self.query.page_query();
        // Fetch one extra row to find out whether there is another page.
        let limit = usize::try_from(page.fetch_limit()?).unwrap_or(usize::MAX);
        // For an unfiltered list in its default order, the cursor holds only the key, as it did
        // before filters were added.
        let fingerprint = (!selection.is_default()).then(|| self.query.fingerprint());
        let after = self.query.decode_cursor::<N>(&page, fingerprint.as_deref())?;

        let mut scanner =
            RowScanner { selection: &selection, fetch_page: fetch, has_searched_names: false };
        let (mut rows, count) = if self.is_export {
            let rows = scanner.collect_sorted_rows::<N>(ctx, MAX_EXPORT_ROWS.saturating_add(1))?;
            if rows.len() > MAX_EXPORT_ROWS {
                let message = [
                    format!("超过 {MAX_EXPORT_ROWS} 行，请先查找或筛选"),
                    format!("There are more than {MAX_EXPORT_ROWS} rows. Search or filter first"),
                ];
                return Err(invalid_param("q", "too_many_rows", message));
            }
            let count = rows.len();
            (rows, count)
        } else if matches!(selection.order, Order::Natural(_)) {
            let must_count = selection.wants_count && total.is_none();
            let (rows, count) =
                scanner.read_default_page(ctx, after.map(|(_, key)| key), limit, must_count)?;
            (rows, total.unwrap_or(count))
        } else {
            let mut rows = scanner.collect_sorted_rows::<N>(ctx, usize::MAX)?;
            let count = rows.len();
            if let Some((text, key)) = after {
                let after = (text, key.to_vec());
                let start = rows.partition_point(|(position, _)| {
                    compare_positions(selection.order, position, &after) != Ordering::Greater
                });
                rows.drain(..start);
            }
            rows.truncate(limit);
            (rows, count)
        };

        let mut next = None;
        if !self.is_export && rows.len() >= limit {
            rows.truncate(limit.saturating_sub(1));
            next = rows.last().map(|((text, key), _)| match fingerprint {
                Some(fingerprint) => {
                    [fingerprint, text.clone()].into_iter().chain(key.iter().cloned()).collect()
                }
                None => key.clone(),
            });
        }

        let rows = rows.into_iter().map(|(_, row)| row).collect();
        Ok(ListRows {
            rows,
            next,
            count: selection.wants_count.then_some(count),
            has_searched_names: scanner.has_searched_names,
        })
    }
}
