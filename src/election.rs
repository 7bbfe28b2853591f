//! Everything that the record of an election proves, and the audit that checks it.
//!
//! Time and randomness are parameters, and nothing here uses files or the network. To check a whole
//! record, start with [`record::audit()`].

pub use yepiao_election::{
    archive, audit, ballot, ballot_box, certificate, channels, count, credential, envelope, jcs,
    json, jws, log, outcome, package, pair, paper, parameters, participants, possession, record,
    roll, rules, serial, shape, strike, strong, tally, text, trustees, weight,
};
