//! Queries for the work between polls: the committee, its meetings, the board, issues, lists and
//! petitions.

pub mod board;
pub mod board_mark;
pub mod duty;
pub mod duty_tick;
pub mod issue;
pub mod list_end;
pub mod list_share;
pub mod meeting;
pub mod named_list;
pub mod number_floor;
pub mod petition;
pub mod take_down;
pub mod term;
