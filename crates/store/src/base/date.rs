//! Calendar dates, which the database stores as text.

use std::fmt;
use std::io::Write as _;

use diesel::backend::Backend;
use diesel::deserialize::{self, FromSql, FromSqlRow};
use diesel::expression::AsExpression;
use diesel::pg::Pg;
use diesel::serialize::{self, IsNull, Output, ToSql};
use diesel::sql_types::Text;
use diesel::sqlite::Sqlite;
use jiff::civil::Date;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::base::connection::MultiBackend;

/// A date without a time zone, written as `YYYY-MM-DD`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, AsExpression, FromSqlRow)]
#[diesel(sql_type = Text)]
pub struct StoredDate(Date);

impl From<Date> for StoredDate {
    fn from(date: Date) -> Self {
        Self(date)
    }
}

impl From<StoredDate> for Date {
    fn from(date: StoredDate) -> Self {
        date.0
    }
}

impl Serialize for StoredDate {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for StoredDate {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer)?.parse().map(Self).map_err(serde::de::Error::custom)
    }
}

impl fmt::Display for StoredDate {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

// `MultiBackend` can bind only borrowed values, so each engine formats the date itself.
impl ToSql<Text, MultiBackend> for StoredDate {
    fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, MultiBackend>) -> serialize::Result {
        out.set_value((Text, self));
        Ok(IsNull::No)
    }
}

impl ToSql<Text, Sqlite> for StoredDate {
    fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, Sqlite>) -> serialize::Result {
        out.set_value(self.to_string());
        Ok(IsNull::No)
    }
}

impl ToSql<Text, Pg> for StoredDate {
    fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, Pg>) -> serialize::Result {
        write!(out, "{self}")?;
        Ok(IsNull::No)
    }
}

impl<DB: Backend> FromSql<Text, DB> for StoredDate
where
    String: FromSql<Text, DB>,
{
    fn from_sql(value: DB::RawValue<'_>) -> deserialize::Result<Self> {
        // Releases up to 0.5.0 stored `group_formed_on` as the client sent it, so this must accept
        // every format that `Date` can parse.
        let text = String::from_sql(value)?;
        let date = text.parse().map_err(|error| format!("invalid stored date: {error}"))?;
        Ok(Self(date))
    }
}

#[cfg(test)]
mod tests {
    use diesel::IntoSql as _;
    use diesel::sql_types::Text;
    use jiff::civil::date;

    use super::StoredDate;
    use crate::Connection;
    use crate::base::prelude::*;

    fn read(text: &str) -> QueryResult<StoredDate> {
        let mut conn = Connection::open("sqlite::memory:").unwrap();
        diesel::RunQueryDsl::get_result(diesel::select(text.into_sql::<Text>()), &mut conn)
    }

    #[test]
    fn a_date_is_written_in_iso_format() {
        let mut conn = Connection::open("sqlite::memory:").unwrap();
        let day = StoredDate::from(date(2027, 3, 1));

        let text: String = diesel::select(day.into_sql::<Text>()).get_result(&mut conn).unwrap();

        assert_eq!(text, "2027-03-01");
    }

    #[test]
    fn the_formats_that_older_releases_stored_are_read() {
        for text in [
            "2027-03-01",
            "20270301",
            "+002027-03-01",
            "2027-03-01 09:30",
            "2027-03-01T00:30:00+08:00[Asia/Shanghai]",
        ] {
            assert_eq!(read(text).unwrap(), StoredDate::from(date(2027, 3, 1)), "{text}");
        }
    }

    #[test]
    fn an_invalid_date_is_an_error() {
        for text in ["", "2027-02-30"] {
            assert!(matches!(read(text), Err(diesel::result::Error::DeserializationError(_))));
        }
    }
}
