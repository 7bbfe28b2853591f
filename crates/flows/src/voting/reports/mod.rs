//! The fourth stage: the notices for owners and the filing for the office, which report on the
//! earlier stages.

pub mod filing;
pub mod folders;
pub mod notices;
