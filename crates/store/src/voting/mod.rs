//! Queries for a poll, from its draft to the filed result.

pub mod ballot;
pub mod box_tick;
pub mod candidate_draw;
pub mod candidate_order;
pub mod candidate_strike;
pub mod cast_session;
pub mod count;
pub mod envelope;
pub mod exact_facts;
pub mod home;
pub mod late_owner;
pub mod log;
pub mod lost_receipt;
pub mod mandate;
pub mod memo;
pub mod nomination;
pub mod notice;
pub mod objection;
pub mod opening;
pub mod paper;
pub mod poll;
pub mod poll_agenda;
pub mod poll_contact;
pub mod poll_key;
pub mod poll_origin;
pub mod poll_staff;
pub mod poll_step;
pub mod published;
pub mod release;
pub mod reminder;
pub mod restoration;
pub mod ruling;
pub mod slip;
pub mod slip_delivery;
pub mod slip_origin;
pub mod team;
pub mod tie_lot;
pub mod time_stamp;
pub mod timer;
pub mod trustee;
pub mod unreached;
pub mod visit;
pub mod voter;
pub mod voter_request;

/// The rows of table `T` whose column `C` holds one poll's id.
type InPoll<'p, T, C> = diesel::dsl::Filter<T, diesel::dsl::Eq<C, &'p crate::ids::PollId>>;
