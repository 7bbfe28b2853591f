//! Queries for the work between polls: the committee, its meetings, the board, issues, lists and petitions.

pub(crate) mod board;
pub(crate) mod board_mark;
pub(crate) mod duty;
pub(crate) mod duty_tick;
pub(crate) mod issue;
pub(crate) mod list_end;
pub(crate) mod list_share;
pub(crate) mod meeting;
pub(crate) mod named_list;
pub(crate) mod number_floor;
pub(crate) mod petition;
pub(crate) mod take_down;
pub(crate) mod term;
