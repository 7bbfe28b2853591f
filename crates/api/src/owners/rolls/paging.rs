//! Pagination of lists whose rows have no key, so that the cursor is a position.

use yepiao_server::parse_cursor_key;
use yepiao_server::prelude::*;

/// The positions that a client asked for.
pub(super) struct PageRange {
    pub(super) offset: usize,
    fetch_limit: i64,
}

impl PageRange {
    pub(super) fn parse(query: &PageQuery) -> Result<Self> {
        let (fetch_limit, [after]) = query.parse()?;
        Ok(Self { offset: parse_cursor_key(&after, 0)?, fetch_limit })
    }

    pub(super) fn max_rows(&self) -> usize {
        usize::try_from(self.fetch_limit).unwrap_or(0)
    }

    /// Builds the page from the rows that begin at the offset.
    pub(super) fn to_page<R, T>(
        &self,
        rows: impl IntoIterator<Item = R>,
        mut to_view: impl FnMut(R) -> T,
    ) -> Page<T> {
        let records = (self.offset..usize::MAX).zip(rows).take(self.max_rows()).collect();
        let key = |(position, _): &(usize, R)| [position.saturating_add(1).to_string()];
        Page::new(records, self.fetch_limit, key, |(_, row)| to_view(row))
    }
}
