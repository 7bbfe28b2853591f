//! Ties (得票相同): reads the unresolved ties between candidates from a certificate. A draw or a
//! re-vote resolves them. A run-off resolves an undecided choice among options.

mod lot;
mod revote;
mod run_off;
mod second_round;

pub use lot::{
    TieDrawState, TieResult, announce_lot, find_awaited_draw, get_tie_draw, read_tie_break,
    set_tie_draw_seed,
};
pub(crate) use lot::{awaits_alternate_draw, awaits_seed};
pub use revote::create_revote;
pub(crate) use revote::{awaits_tie_break, is_outdated_revote, is_tie_abandoned};
pub(crate) use run_off::awaits_run_off;
pub use run_off::create_run_off;
