//! All encrypted columns, listed for key rotation. Stored replies are left out, because they are
//! deleted after a day.

use diesel::sql_types::{BigInt, Text};

use crate::base::catalog::quote_identifier;
use crate::base::prelude::*;

#[derive(QueryableByName)]
struct SealedRow {
    #[diesel(sql_type = Text)]
    id: String,
    #[diesel(sql_type = Text)]
    value: String,
}

/// An encrypted column that is read and written in batches.
#[derive(Clone, Copy)]
pub struct Column {
    /// The column's name, as `table.column`. The vault identifies a value by this name and the
    /// row's id.
    pub name: &'static str,
    /// Maximum number of values that are loaded into memory at once.
    pub batch_size: i64,
}

impl Column {
    const fn new(name: &'static str) -> Self {
        Self { name, batch_size: 200 }
    }

    /// Returns the table name and the quoted column name. Both are constants, so they are safe in
    /// SQL.
    pub(super) fn split_name(self) -> (&'static str, String) {
        let (table, name) = self.name.split_once('.').unwrap_or_default();
        (table, quote_identifier(name))
    }

    /// Returns the next batch of ids and encrypted values, starting after the id `after`.
    pub fn page(self, conn: &mut Connection, after: &str) -> Result<Vec<(String, String)>> {
        let (table, name) = self.split_name();
        let sql = format!(
            "SELECT id, {name} AS value FROM {table} WHERE id > $1 AND {name} IS NOT NULL \
             ORDER BY id LIMIT $2"
        );
        let query = diesel::sql_query(sql).bind::<Text, _>(after);
        let rows: Vec<SealedRow> = query.bind::<BigInt, _>(self.batch_size).load(conn)?;

        Ok(rows.into_iter().map(|row| (row.id, row.value)).collect())
    }

    /// Replaces an encrypted value with its re-encrypted form, unless the stored value has changed
    /// in the meantime.
    pub fn replace(
        self,
        conn: &mut Connection,
        id: &str,
        old_ciphertext: &str,
        new_ciphertext: &str,
    ) -> Result<()> {
        let (table, name) = self.split_name();
        let sql = format!("UPDATE {table} SET {name} = $1 WHERE id = $2 AND {name} = $3");
        let query = diesel::sql_query(sql).bind::<Text, _>(new_ciphertext).bind::<Text, _>(id);
        query.bind::<Text, _>(old_ciphertext).run(conn)
    }
}

pub const COLUMNS: &[Column] = &[
    Column::new("accounts.phone"),
    Column::new("authenticators.sealed"),
    Column::new("sign_ins.origin"),
    Column::new("messages.phone"),
    Column::new("messages.parameters"),
    Column::new("sms_reports.phone"),
    Column::new("rolls.reason"),
    Column::new("rolls.salt"),
    Column::new("rolls.checksum"),
    Column::new("roll_units.content"),
    Column::new("roll_contacts.phones"),
    Column::new("terms.content"),
    Column { name: "roll_imports.cells", batch_size: 1 },
    Column::new("roll_imports.decisions"),
    Column::new("roll_overlaps.reason"),
    Column::new("poll_voters.credential"),
    Column::new("poll_voters.phone"),
    Column::new("slips.serial"),
    Column::new("voter_requests.callbacks"),
    Column::new("door_visits.recipient"),
    Column { name: "door_photos.sealed", batch_size: 2 },
    Column::new("papers.serial"),
    Column::new("mandates.terms"),
    Column::new("list_lines.content"),
    Column::new("list_lines.evidence"),
    Column::new("list_shares.payers"),
    Column { name: "list_tables.sealed", batch_size: 1 },
    Column { name: "petitions.directory", batch_size: 1 },
    Column::new("petition_phones.sealed"),
    Column::new("petition_tallies.sealed"),
    Column::new("memos.content"),
    Column::new("meetings.minutes"),
    Column { name: "file_contents.sealed", batch_size: 2 },
    Column::new("claims.person"),
    Column::new("late_owners.content"),
    Column::new("nominations.content"),
    Column::new("check_requests.person"),
    Column::new("identity_checks.person"),
    Column::new("poll_keys.seed"),
    Column::new("objections.person"),
    Column::new("objections.text"),
    Column::new("issues.person"),
    Column::new("issues.text"),
    Column { name: "take_downs.sealed", batch_size: 20 },
    Column::new("erasure_holds.reason"),
    Column::new("webhooks.sealed"),
];

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;
    use std::path::Path;

    use super::*;

    /// Appends the text of every Rust file under `folder` to `texts`.
    fn read_sources(folder: &Path, texts: &mut Vec<String>) {
        for entry in std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
            if entry.is_dir() {
                read_sources(&entry, texts);
            } else if entry.extension().is_some_and(|extension| extension == "rs") {
                texts.push(std::fs::read_to_string(&entry).unwrap());
            }
        }
    }

    #[test]
    fn every_listed_column_exists() {
        let conn = &mut Connection::open("sqlite::memory:").unwrap();
        crate::migrate(conn).unwrap();

        for column in COLUMNS {
            assert_eq!(column.page(conn, "").unwrap(), []);
            // SQLite rejects an unknown column here, but reads it as a string in a query.
            column.replace(conn, "id", "old", "new").unwrap();
        }
    }

    /// A column that is missing from `COLUMNS` is not re-encrypted, so it becomes unreadable when
    /// its old key is deleted.
    #[test]
    fn every_encrypted_column_is_listed() {
        let mut texts = Vec::new();
        read_sources(Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../flows/src")), &mut texts);
        // Skip test code, which uses made-up storage locations.
        let texts: Vec<&str> =
            texts.iter().filter_map(|text| text.split("\n#[cfg(test)]").next()).collect();

        let mut used_columns = BTreeSet::new();
        for text in &texts {
            for (at, _) in text.match_indices("StorageLocation(") {
                let rest: &str = text.get(at..).unwrap_or_default();
                used_columns.insert(
                    rest.trim_start_matches("StorageLocation(")
                        .split([',', ')'])
                        .next()
                        .unwrap_or_default()
                        .trim(),
                );
            }
        }

        let mut locations = BTreeSet::new();
        for name in used_columns {
            if let Some(literal) = name.strip_prefix('"') {
                locations.insert(literal.trim_end_matches('"'));
            }
            let name = if name == "ACCOUNT_PHONE" { "PHONE" } else { name };
            for text in &texts {
                let declared_name = text
                    .split(&format!("const {name}: &str = \""))
                    .nth(1)
                    .and_then(|rest| rest.split('"').next());
                locations.extend(declared_name.filter(|_| text.contains("StorageLocation(")));
            }
        }

        let known_columns: BTreeSet<&str> = COLUMNS.iter().map(|column| column.name).collect();
        // Stored replies are deleted after a day.
        locations.remove("answers.answer");
        assert_eq!(locations, known_columns);
    }
}
