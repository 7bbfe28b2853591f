//! Counts the paper ballots and logs the totals as a signed sheet.
//!
//! To keep choices secret, tellers enter totals and never single ballots. Two tellers each submit
//! totals, and the service shows them only once they match.
//!
//! Tellers have no keys. Both sign the printed sheet by hand; one uploads the scan, the other
//! checks it and seals the sheet ([`sheet()`]). The service then signs `paper.json` with the poll's
//! key for that file, which names both tellers and includes the scan's digest.

mod count;
pub mod counters;
pub mod drafts;
pub mod recount;
mod sheet;
mod state;

pub use count::{
    CountRestart, CountStep, Tally, find_own_step, list_areas, restart_count, submit_tally,
};
pub(crate) use count::{find_method, read_voter_areas};
pub(crate) use recount::has_counted_papers;
pub(crate) use sheet::load_logged_sheet;
pub use sheet::{SheetData, find_earlier_scan, is_ready, save_scan, scan, seal, sheet, totals};
pub use state::{PaperProgress, state};
pub use yepiao_store::voting::paper::CountMethod;
