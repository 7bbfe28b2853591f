//! Registrations that enrol an owner's phone for voting.
//!
//! Every ballot needs two proofs from two people. One is a staff member's approval, which is stored
//! as an identity check. The other is the slip, which that approver never handled, or else a
//! colleague's live approval ([`link`]). A photo alone therefore never opens a ballot.

pub mod link;
pub mod own;
pub mod queue;
pub mod review;
pub mod standing;
