//! Tests of casting, from the slip to the receipt: sessions, ballots, the public log and turnout.

mod advance_checks;
mod checkpoints;
mod city;
mod codes_only;
mod crash;
mod deliveries;
mod disturbed;
mod doors;
mod failover;
mod faults;
mod full_disk;
mod homes_cost;
mod lanes;
mod large_community;
mod log;
mod lone_insider;
mod many_polls;
mod moved;
mod official;
mod organiser;
mod phones;
mod rate;
mod remote;
mod remote_end;
mod request_states;
mod requests;
mod restore;
mod sessions;
mod short_code;
#[cfg(unix)]
mod silence;
mod size;
mod turnout;
mod vote;
mod without_ids;
