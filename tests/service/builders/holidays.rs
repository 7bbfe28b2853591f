//! Tables of public holidays.

use serde_json::{Value, json};

pub(crate) const HOLIDAYS: &str = "/api/v1/system/holidays";

/// Returns fictional holidays for `year`.
pub(crate) fn fictional_holidays(year: i64) -> Value {
    let days = |name: &str, month: u8, last: u8| {
        json!({
            "name": name,
            "from": format!("{year}-{month:02}-01"),
            "to": format!("{year}-{month:02}-{last:02}")
        })
    };
    json!({
        "year": year,
        "holidays": [days("元旦", 1, 3), days("劳动节", 5, 5), days("国庆节", 10, 7)],
        "working_weekends": []
    })
}
