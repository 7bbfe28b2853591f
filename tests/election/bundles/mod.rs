//! Records made, and records forged: each fault has a name and is pinned to the checks that must
//! refuse it. Whatever stands above the fault (manifest, and where the attacker has the service's
//! keys, head of the log and certificate) is made anew to fit.

mod choice;
mod cli;
mod container;
mod count;
mod envelopes;
mod honest;
mod later;
mod log;
mod lost;
mod remarks;
mod setup;
mod story;
mod struck;
mod world;
mod zip;
