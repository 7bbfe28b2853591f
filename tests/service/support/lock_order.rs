//! Checks that every transaction of a service in this process takes its locks in the same order.
//!
//! Two transactions can deadlock on PostgreSQL if they lock the same rows in a different order. The
//! statements are the same on SQLite, so any test can find such a fault without having to race.

use std::backtrace::Backtrace;
use std::fmt::Display;
use std::io::Write as _;
use std::sync::{Mutex, Once};

use diesel::connection::{Instrumentation, InstrumentationEvent, set_default_instrumentation};

/// The tables whose rows serve as locks, in the order in which they must be locked.
const TABLES: [&str; 3] = ["communities", "polls", "chains"];

static VIOLATIONS: Mutex<Vec<String>> = Mutex::new(Vec::new());

/// The locks of a connection's current transaction, as positions in [`TABLES`].
#[derive(Default)]
struct HeldLocks(Vec<usize>);

impl HeldLocks {
    fn record(&mut self, statement: &dyn Display) -> Result<(), String> {
        let Some(rank) = find_locked_table(statement) else { return Ok(()) };

        // Whoever holds a poll also holds its community, so the community's holder never waits for
        // a poll.
        let holds_community = self.0.contains(&0);
        if holds_community || self.0.contains(&rank) {
            return Ok(());
        }

        let later = self.0.iter().copied().find(|held| *held > rank);
        self.0.push(rank);

        match later {
            Some(later) => Err(format!("{} was locked after {}", TABLES[rank], TABLES[later])),
            None => Ok(()),
        }
    }
}

impl Instrumentation for HeldLocks {
    fn on_connection_event(&mut self, event: InstrumentationEvent<'_>) {
        match event {
            InstrumentationEvent::CommitTransaction { .. }
            | InstrumentationEvent::RollbackTransaction { .. } => self.0.clear(),
            InstrumentationEvent::StartQuery { query, .. } => {
                super::queries::record(&query);
                super::plans::record(&query);
                if let Err(violation) = self.record(&query) {
                    let report = format!("{violation}\n{}", Backtrace::force_capture());
                    VIOLATIONS.lock().unwrap().push(report);
                }
            }
            _ => {}
        }
    }
}

fn find_locked_table(statement: &dyn Display) -> Option<usize> {
    // Formatting stops when the buffer is full, so large bound values are never printed.
    let mut start = [0; 24];
    let _ = write!(start.as_mut_slice(), "{statement}");

    // Diesel quotes a table's name, and each database has its own quotation mark.
    let name = &start.strip_prefix(b"UPDATE ")?[1..];
    let name = name.split(|byte| matches!(byte, b'"' | b'`')).next()?;
    TABLES.iter().position(|table| table.as_bytes() == name)
}

/// Watches every connection that this process opens from now on.
pub(crate) fn watch() {
    static INSTALL: Once = Once::new();

    INSTALL.call_once(|| {
        set_default_instrumentation(|| Some(Box::new(HeldLocks::default()))).unwrap();
    });
}

/// Fails if a transaction has broken the order. Tests run in parallel, so it may have been another
/// test's transaction. The backtrace names the flow.
pub(crate) fn assert_no_violations() {
    let violations = std::mem::take(&mut *VIOLATIONS.lock().unwrap());

    assert!(violations.is_empty(), "{}", violations[0]);
}

#[test]
fn locking_a_community_after_an_audit_chain_is_reported() {
    use diesel::Connection as _;
    use yepiao_store::accounts::{audit, community};
    use yepiao_store::ids::CommunityId;

    let folder = tempfile::tempdir().unwrap();
    let database = crate::support::sqlite::create_sqlite_database(folder.path());
    let mut connection = yepiao_store::Connection::open(&database).unwrap();

    let (sender, receiver) = std::sync::mpsc::channel();
    let mut held = HeldLocks::default();
    connection.set_instrumentation(move |event: InstrumentationEvent<'_>| {
        if let InstrumentationEvent::StartQuery { query, .. } = event {
            sender.send(held.record(&query)).unwrap();
        }
    });

    audit::reserve_next_number(&mut connection, "any").unwrap();
    community::lock(&mut connection, &CommunityId::new("any")).unwrap();

    let violations: Vec<_> = receiver.try_iter().filter_map(Result::err).collect();
    assert_eq!(violations, ["communities was locked after chains"]);
}
