//! Valid and forged records. Each test names a fault and the checks that must detect it. The
//! manifest is regenerated to match, as are the checkpoint and certificate if the attacker has the
//! service's keys.

mod agendas;
mod choice;
mod cli;
mod container;
mod corrected;
mod count;
mod disclosed;
mod editions;
mod entries;
mod envelopes;
mod honest;
mod later;
mod log;
mod lost;
mod remarks;
mod scenario;
mod setup;
mod struck;
mod workspace;
mod world;
mod zip;
