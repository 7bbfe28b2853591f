//! Reads the rows of a dump.
//!
//! `pg_restore` prints them in the text format of `COPY`
//! (<https://www.postgresql.org/docs/current/sql-copy.html>). The dump's SQL is never run, so a
//! dump does not depend on the roles, schema or server version that it came from.

use std::io::{self, BufRead, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};

use serde_json::{Map, Value};

use crate::base::postgres::dump::{DumpError, check_status};

const PROGRAM: &str = "pg_restore";
/// Rows are passed on in batches of about this size, because a table may not fit into memory.
const BATCH_BYTES: usize = 1 << 21;

/// Some rows of one table. Every table yields at least one batch, even if it is empty.
pub(crate) struct Batch<'b> {
    pub(crate) schema: &'b str,
    pub(crate) table: &'b str,
    columns: &'b [&'b str],
    lines: &'b [String],
}

impl Batch<'_> {
    /// Converts the rows to a JSON array of objects, whose values are strings or null.
    pub(crate) fn to_json(&self) -> Result<String, DumpError> {
        let mut rows = Vec::new();
        for line in self.lines {
            let values: Vec<Value> = line.split('\t').map(parse_value).collect();
            if values.len() != self.columns.len() {
                return Err(DumpError::Malformed(self.table.to_owned()));
            }

            let names = self.columns.iter().map(|name| (*name).to_owned());
            rows.push(Value::Object(names.zip(values).collect::<Map<_, _>>()));
        }

        Ok(Value::Array(rows).to_string())
    }
}

/// Passes every row of a dump to `visit`. Damage may show only at the end of the file, so the
/// caller must discard the rows if this fails.
pub(crate) fn read_rows(
    file: &Path,
    visit: &mut dyn FnMut(&Batch<'_>) -> Result<(), DumpError>,
) -> Result<(), DumpError> {
    let cannot_run = |cause| DumpError::CannotRun { program: PROGRAM, cause };
    let mut command = Command::new(PROGRAM);
    command.args(["--data-only", "--file=-", "--"]).arg(file);
    command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());

    let mut child = command.spawn().map_err(cannot_run)?;
    let script = child.stdout.take().ok_or_else(|| cannot_run(io::ErrorKind::BrokenPipe.into()))?;

    std::thread::scope(|scope| {
        // Another thread collects the error messages, so that neither pipe can fill up.
        let waiter = scope.spawn(move || child.wait_with_output());

        // Returning early closes the pipe, which ends the program.
        let parsed = parse_script(BufReader::new(script), visit);
        let output = waiter.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic));

        parsed?;
        check_status(PROGRAM, &output.map_err(cannot_run)?)
    })
}

fn parse_script(
    script: impl BufRead,
    visit: &mut dyn FnMut(&Batch<'_>) -> Result<(), DumpError>,
) -> Result<(), DumpError> {
    let mut script = script.lines();
    while let Some(header) = script.next() {
        let header = header.map_err(DumpError::Unreadable)?.replace('"', "");
        let Some((schema, table, columns)) = parse_header(&header) else { continue };

        let mut lines = Vec::new();
        let mut bytes = 0_usize;
        loop {
            let line = script.next().ok_or_else(|| DumpError::Malformed(table.to_owned()))?;
            let line = line.map_err(DumpError::Unreadable)?;
            if line == "\\." {
                break;
            }

            bytes = bytes.saturating_add(line.len());
            lines.push(line);
            if bytes >= BATCH_BYTES {
                visit(&Batch { schema, table, columns: &columns, lines: &lines })?;
                lines.clear();
                bytes = 0;
            }
        }

        visit(&Batch { schema, table, columns: &columns, lines: &lines })?;
    }

    Ok(())
}

/// Splits `COPY schema.table (column, …) FROM stdin;`.
fn parse_header(line: &str) -> Option<(&str, &str, Vec<&str>)> {
    let target = line.strip_prefix("COPY ")?.strip_suffix(") FROM stdin;")?;
    let (name, columns) = target.split_once(" (")?;
    let (schema, table) = name.rsplit_once('.')?;

    Some((schema, table, columns.split(", ").collect()))
}

/// Decodes one field. `COPY` never writes the octal and hexadecimal escapes that it accepts.
fn parse_value(field: &str) -> Value {
    if field == "\\N" {
        return Value::Null;
    }

    let mut text = String::with_capacity(field.len());
    let mut rest = field;
    while let Some((plain, escaped)) = rest.split_once('\\') {
        let mut characters = escaped.chars();
        text.push_str(plain);
        text.extend(characters.next().map(|character| match character {
            'b' => '\u{8}',
            'f' => '\u{c}',
            'n' => '\n',
            'r' => '\r',
            't' => '\t',
            'v' => '\u{b}',
            other => other,
        }));
        rest = characters.as_str();
    }
    text.push_str(rest);

    Value::String(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(rows: &str) -> Result<Vec<String>, DumpError> {
        let script = format!("SET a = 0;\nCOPY \"my.schema\".t (a, \"end\") FROM stdin;\n{rows}");
        let mut batches = Vec::new();
        parse_script(script.as_bytes(), &mut |batch| {
            assert_eq!((batch.schema, batch.table), ("my.schema", "t"));
            batches.push(batch.to_json()?);
            Ok(())
        })?;

        Ok(batches)
    }

    #[test]
    fn null_differs_from_text_that_looks_like_it() {
        assert_eq!(parse("\\N\t\\\\N\n\\.\n").unwrap(), [r#"[{"a":null,"end":"\\N"}]"#]);
    }

    #[test]
    fn short_rows_and_unfinished_tables_are_rejected() {
        for rows in ["1\n\\.\n", "1\t2\t3\n\\.\n", "1\t2\n"] {
            assert!(matches!(parse(rows), Err(DumpError::Malformed(_))), "{rows}");
        }
    }

    #[test]
    fn a_large_table_is_split_without_losing_rows() {
        let row = format!("1\t{}\n", "x".repeat(BATCH_BYTES / 2));
        let batches = parse(&format!("{}\\.\n", row.repeat(3))).unwrap();

        let counts: Vec<usize> = batches.iter().map(|json| json.matches('{').count()).collect();
        assert_eq!(counts, [2, 1]);
    }
}
