//! The service over HTTP, told as stories. Each story runs on SQLite and on PostgreSQL, beside all
//! others.
//!
//! PostgreSQL: `TEST_DATABASE_URL` if set (each story makes a database of its own there), else a
//! temporary cluster of the system's `initdb` and `pg_ctl`. The runs on PostgreSQL are ignored
//! unless `--ignored` or `--include-ignored` is given.

#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::arithmetic_side_effects,
    reason = "a test may panic"
)]

mod accounts;
#[path = "../election/interop/archive.rs"]
#[expect(dead_code, reason = "other tests cut archives as well")]
mod archive;
mod base;
mod builders;
mod governance;
mod owners;
mod prelude;
mod simulation;
mod support;
#[path = "../election/interop/tool.rs"]
#[expect(dead_code, reason = "other tests ask more of it")]
mod tool;
mod upkeep;
mod voting;

// As in the program.
#[cfg(not(all(windows, target_env = "gnu")))]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

// `tests/all timed` compiles the tests of a release without optimisation. Cargo watches this
// variable, so a benchmark never reuses that build.
const _: Option<&str> = option_env!("YEPIAO_UNOPTIMISED_TESTS");

/// Runs each of these functions of a [`support::server::Server`] as two tests, one on each engine.
/// Those behind `with pages:` need the built pages, and those behind `at scale:` are left to CI.
#[macro_export]
macro_rules! stories {
    (with pages: $($name:ident),+ $(,)?) => {
        $(
            $crate::stories!(
                @one $name,
                #[ignore = "needs the pages"] "needs the pages; needs PostgreSQL"
            );
        )+
    };
    (at scale: $($name:ident),+ $(,)?) => {
        $($crate::stories!(@one $name, #[ignore = "tests scale"] "tests scale; needs PostgreSQL");)+
    };
    ($($name:ident),+ $(,)?) => {
        $($crate::stories!(@one $name, "needs PostgreSQL");)+
    };
    (@one $name:ident, $(#[$on_sqlite:meta])? $on_postgres:literal) => {
        mod $name {
            #[test]
            $(#[$on_sqlite])?
            fn sqlite() {
                super::$name(&$crate::support::server::Server::on_sqlite());
            }

            #[test]
            #[ignore = $on_postgres]
            fn postgres() {
                super::$name(&$crate::support::server::Server::on_postgres());
            }
        }
    };
}
