//! Retention of personal data. [`table`] lists which data are kept, why, for whom and how long.
//! [`record`] decides who may read a poll's record. [`erasure`] announces and erases expired data,
//! unless there is a [`hold`]. [`community`] erases a whole community.

pub mod community;
pub mod erasure;
pub mod hold;
mod id_photos;
pub mod record;
pub mod table;
mod unused_annexes;
