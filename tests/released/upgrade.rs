//! Upgrades a release's database to the current version.

use crate::service::{Service, program, yepiao};
use crate::stored::{self, Stored};

/// Migrates the database, asserts that nothing was lost and starts the service.
pub(crate) fn opened(stored: &Stored) -> Service {
    opened_with(stored, &[])
}

/// Like [`opened`], but passes extra flags to `yepiao serve`.
pub(crate) fn opened_with(stored: &Stored, flags: &[&str]) -> Service {
    let before = stored.content();
    let database = ["--database", stored.database()];
    yepiao(stored.folder(), &[&["migrate"], database.as_slice()].concat());
    let lost = stored.lost(&before);
    assert!(lost.is_empty(), "lost by the migrations:\n{}", lost.join("\n"));

    let more = ["--secrets-file", "secrets.toml", "--public-url", stored::ORIGIN];
    let seen = program(stored.folder(), &[&["doctor"], database.as_slice(), &more].concat())
        .output()
        .unwrap();
    let seen = String::from_utf8(seen.stdout).unwrap();
    assert_eq!(seen.matches("good  audit log").count(), 2, "{seen}");
    // Queued messages look overdue because the poll's clock is months behind the system clock.
    let bad: Vec<&str> = seen
        .lines()
        .filter(|line| line.starts_with("BAD") && !line.contains("messages waiting"))
        .collect();
    assert!(bad.is_empty(), "{seen}");
    Service::start(stored, flags)
}
