//! Pagination of lists with `limit` and an opaque `cursor`.

use std::str::FromStr;

pub use actix_web::web::Path as PathParams;
pub use actix_web::web::Query as QueryParams;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;

use crate::prelude::*;

const DEFAULT_LIMIT: i64 = 50;
pub const MAX_LIMIT: i64 = 200;
/// Maximum cursor length in bytes. The longest cursors contain a unit's sort key.
const MAX_CURSOR_LEN: usize = 4000;

/// Pagination parameters of a list.
#[query_params]
#[serde(deny_unknown_fields)]
pub struct PageQuery {
    /// The `next` value from the previous page. Omit it for the first page.
    #[param(max_length = 4000)]
    cursor: Option<String>,
    /// Maximum number of items on the page: 1 to 200, by default 50.
    #[param(value_type = Option<i64>, minimum = 1, maximum = 200)]
    limit: Option<String>,
}

/// Pagination parameters of a list that can be searched by name.
#[paged]
#[query_params]
#[serde(deny_unknown_fields)]
pub struct SearchQuery {
    /// Words to search for.
    #[param(max_length = 100)]
    pub q: Option<String>,
}

/// A page of a list.
#[response]
pub struct Page<T> {
    /// The items, in a fixed order.
    items: Vec<T>,
    /// `cursor` for the next page; missing on the last page.
    next: Option<String>,
}

impl PageQuery {
    /// Builds the pagination parameters for a route whose query also has other parameters.
    pub const fn new(cursor: Option<String>, limit: Option<String>) -> Self {
        Self { cursor, limit }
    }

    /// Returns the [limit](Self::fetch_limit) and the [key](Self::after_key).
    pub fn parse<const N: usize>(&self) -> Result<(i64, [String; N]), Code> {
        Ok((self.fetch_limit()?, self.after_key()?))
    }

    /// Like [`Self::parse`], for a key that is one number. The first page has the key `start`.
    pub fn parse_numbered<K: FromStr>(&self, start: K) -> Result<(i64, K), Code> {
        let (limit, [key]) = self.parse()?;
        Ok((limit, parse_cursor_key(&key, start)?))
    }

    /// Number of rows to read: one more than are shown, to find out whether there is another page.
    pub fn fetch_limit(&self) -> Result<i64, Code> {
        let limit = match &self.limit {
            None => DEFAULT_LIMIT,
            Some(text) => text
                .parse()
                .ok()
                .filter(|limit| (1..=MAX_LIMIT).contains(limit))
                .ok_or(Code::BadCursor)?,
        };
        Ok(limit.saturating_add(1))
    }

    /// The pagination key of the previous page's last row, as `N` strings; empty strings for the
    /// first page.
    pub fn after_key<const N: usize>(&self) -> Result<[String; N], Code> {
        let Some(parts) = self.cursor_parts()? else {
            return Ok(std::array::from_fn(|_| String::new()));
        };
        parts.try_into().map_err(|_| Code::BadCursor)
    }

    /// The decoded parts of the cursor; `None` for the first page.
    pub fn cursor_parts(&self) -> Result<Option<Vec<String>>, Code> {
        // A script's first request often has an empty variable here.
        let cursor = self.cursor.as_ref().filter(|cursor| !cursor.is_empty());
        let Some(cursor) = cursor else { return Ok(None) };
        if cursor.len() > MAX_CURSOR_LEN {
            return Err(Code::BadCursor);
        }

        let bytes = BASE64.decode(cursor).map_err(|_| Code::BadCursor)?;
        let parts: Vec<String> = serde_json::from_slice(&bytes).map_err(|_| Code::BadCursor)?;
        // No valid key contains a null character, and PostgreSQL would fail on it.
        if parts.iter().any(|part| part.contains('\0')) {
            return Err(Code::BadCursor);
        }
        Ok(Some(parts))
    }
}

/// Parses a number from a cursor. Returns `default` if the text is empty, as it is on the first
/// page.
pub fn parse_cursor_key<T: FromStr>(text: &str, default: T) -> Result<T, Code> {
    if text.is_empty() { Ok(default) } else { text.parse().map_err(|_| Code::BadCursor) }
}

pub fn encode_cursor(parts: &[String]) -> String {
    BASE64.encode(serde_json::to_string(parts).unwrap_or_default())
}

impl<T> Page<T> {
    /// Builds a page from at most `fetch_limit` rows. `key` gives the key after which the next page
    /// begins.
    pub fn new<R, const N: usize>(
        mut fetched: Vec<R>,
        fetch_limit: i64,
        key: impl Fn(&R) -> [String; N],
        to_view: impl FnMut(R) -> T,
    ) -> Self {
        let page_size = usize::try_from(fetch_limit.saturating_sub(1)).unwrap_or(0);
        let has_more = fetched.len() > page_size;
        fetched.truncate(page_size);

        let next = fetched.last().filter(|_| has_more).map(|last| encode_cursor(&key(last)));
        Self { items: fetched.into_iter().map(to_view).collect(), next }
    }

    /// Returns the items and the next page's cursor, for responses with a different structure.
    pub fn into_parts(self) -> (Vec<T>, Option<String>) {
        (self.items, self.next)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn query(cursor: Option<&str>, limit: Option<&str>) -> PageQuery {
        PageQuery { cursor: cursor.map(str::to_owned), limit: limit.map(str::to_owned) }
    }

    #[test]
    fn every_page_except_the_last_has_a_cursor() {
        let all: Vec<u8> = (0..5).collect();
        let first: Page<u8> = Page::new(all[..3].to_vec(), 3, |n| [n.to_string()], |n| n);
        assert_eq!(first.items, [0, 1]);

        let next = query(first.next.as_deref(), None);
        assert_eq!(next.after_key::<1>().unwrap(), ["1"]);
        assert!(next.after_key::<2>().is_err());

        let last: Page<u8> = Page::new(all[3..].to_vec(), 3, |n| [n.to_string()], |n| n);
        assert_eq!((last.items.as_slice(), last.next), ([3, 4].as_slice(), None));
    }

    #[test]
    fn invalid_cursors_and_limits_are_rejected() {
        for cursor in ["%%%", "AAAA", "WzFd", &"A".repeat(4001), &BASE64.encode("[\"a\\u0000\"]")] {
            assert_eq!(
                query(Some(cursor), None).after_key::<1>(),
                Err(Code::BadCursor),
                "{cursor}"
            );
        }
        for limit in ["0", "201", "-1", "x", ""] {
            assert_eq!(query(None, Some(limit)).fetch_limit(), Err(Code::BadCursor), "{limit}");
        }
    }
}
