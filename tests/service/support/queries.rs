//! Counts the queries of a service in this process, to test a request's cost without timing it.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::sync::Mutex;

/// How many queries have mentioned each watched id. The ids keep parallel tests apart.
static MENTIONS: Mutex<BTreeMap<String, usize>> = Mutex::new(BTreeMap::new());

pub(super) fn record(query: &dyn Display) {
    let mut text = None;
    for (id, count) in &mut *MENTIONS.lock().unwrap() {
        if text.get_or_insert_with(|| query.to_string()).contains(id.as_str()) {
            *count += 1;
        }
    }
}

/// Counts the queries about these ids. The cheapest of three runs counts, because background jobs
/// make queries too.
pub(crate) fn count(ids: &[&str], request: impl Fn()) -> usize {
    let count_once = |_| -> usize {
        MENTIONS.lock().unwrap().extend(ids.iter().map(|id| ((*id).to_owned(), 0)));
        request();
        ids.iter().filter_map(|id| MENTIONS.lock().unwrap().remove(*id)).sum()
    };
    (0..3).map(count_once).min().unwrap()
}
