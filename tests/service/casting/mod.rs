//! From the slip to the receipt: sessions, ballots, the public log, who took part.

mod checkpoints;
mod codes_only;
mod crash;
mod deliveries;
mod disturbed;
mod doors;
mod failover;
mod faults;
mod full_disk;
mod large_estate;
mod log;
mod many_polls;
mod official;
pub(crate) mod organiser;
mod phones;
mod rate;
pub(crate) mod remote;
mod remote_end;
mod requests;
mod restore;
mod sessions;
mod short_code;
mod silence;
pub(crate) mod size;
mod turnout;
mod vote;
pub(crate) mod world;
