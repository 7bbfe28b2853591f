//! All encrypted columns, listed for key rotation. Stored replies are left out, because they are
//! deleted after a day.

use crate::base::prelude::*;
use crate::base::schema::{
    accounts, authenticators, check_requests, claims, door_photos, door_visits, erasure_holds,
    file_contents, identity_checks, issues, late_owners, list_lines, list_shares, list_tables,
    mandates, meetings, memos, messages, nominations, objections, papers, petition_phones,
    petition_tallies, petitions, poll_keys, poll_voters, roll_contacts, roll_imports,
    roll_overlaps, roll_units, rolls, sign_ins, slips, sms_reports, take_downs, terms,
    voter_requests, webhooks,
};
use crate::{Connection, Result};

/// Ids and encrypted values.
type SealedValues = Vec<(String, String)>;

/// An encrypted column that is read and written in batches.
#[derive(Clone, Copy)]
pub struct Column {
    /// The column's name, as `table.column`. The vault identifies a value by this name and the
    /// row's id.
    pub name: &'static str,
    /// Maximum number of values that are loaded into memory at once.
    pub batch_size: i64,
    page: fn(&mut Connection, &str, i64) -> Result<SealedValues>,
    replace: fn(&mut Connection, &str, &str, &str) -> Result<()>,
}

impl Column {
    /// Returns the next batch of ids and encrypted values, starting after the id `after`.
    pub fn page(self, conn: &mut Connection, after: &str) -> Result<SealedValues> {
        (self.page)(conn, after, self.batch_size)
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
        (self.replace)(conn, id, old_ciphertext, new_ciphertext)
    }
}

macro_rules! column {
    (
        $table:ident.$column:ident $(, $null_filter:ident)?
    ) => { column!(200, $table.$column $(, $null_filter)?) };
    ($batch:literal, $table:ident.$column:ident $(, $null_filter:ident)?) => {
        Column {
            name: concat!(stringify!($table), ".", stringify!($column)),
            batch_size: $batch,
            page: |conn, after, limit| {
                let rows = $table::table.filter($table::id.gt(after)).order($table::id).limit(limit);
                $(let rows = rows.filter($table::$column.$null_filter());)?
                Ok(
                    rows.select((
                        $table::id,
                        column!(@select $table.$column $($null_filter)?)
                    )).load(conn)?
                )
            },
            replace: |conn, id, old, new| {
                let row = $table::table.find(id).filter($table::$column.eq(old));
                diesel::update(row).set($table::$column.eq(new)).execute(conn)?;
                Ok(())
            },
        }
    };
    (@select $table:ident.$column:ident) => { $table::$column };
    (
        @select $table:ident.$column:ident $null_filter:ident
    ) => { $table::$column.assume_not_null() };
}

/// All encrypted columns. Nullable ones are marked with `is_not_null`.
pub const COLUMNS: &[Column] = &[
    column!(accounts.phone, is_not_null),
    column!(authenticators.sealed),
    column!(sign_ins.origin),
    column!(messages.phone, is_not_null),
    column!(messages.parameters, is_not_null),
    column!(sms_reports.phone, is_not_null),
    column!(rolls.reason, is_not_null),
    column!(rolls.salt),
    column!(rolls.checksum, is_not_null),
    column!(roll_units.content),
    column!(roll_contacts.phones),
    column!(terms.content),
    column!(1, roll_imports.cells, is_not_null),
    column!(roll_imports.decisions, is_not_null),
    column!(roll_overlaps.reason),
    column!(poll_voters.credential, is_not_null),
    column!(poll_voters.phone, is_not_null),
    column!(slips.serial),
    column!(voter_requests.callbacks, is_not_null),
    column!(door_visits.recipient, is_not_null),
    column!(2, door_photos.sealed),
    column!(papers.serial),
    column!(mandates.terms),
    column!(list_lines.content),
    column!(list_lines.evidence),
    column!(list_shares.payers, is_not_null),
    column!(1, list_tables.sealed),
    column!(1, petitions.directory, is_not_null),
    column!(petition_phones.sealed),
    column!(petition_tallies.sealed),
    column!(memos.content),
    column!(meetings.minutes, is_not_null),
    column!(2, file_contents.sealed),
    column!(claims.person, is_not_null),
    column!(late_owners.content, is_not_null),
    column!(nominations.content, is_not_null),
    column!(check_requests.person),
    column!(identity_checks.person),
    column!(poll_keys.seed),
    column!(objections.person),
    column!(objections.text),
    column!(issues.person),
    column!(issues.text),
    column!(20, take_downs.sealed, is_not_null),
    column!(erasure_holds.reason),
    column!(webhooks.sealed),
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
