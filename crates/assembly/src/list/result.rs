//! The published result of a consultation. Its wording is part of the evidence format.

use yepiao_election::evidence::result::{self, Topic};
pub use yepiao_election::evidence::result::{name_verdict, write_cancellation, write_disclosure};

use super::disclosure::Disclosure;
use super::{Content, Purpose, Totals};

/// Returns the title and text of a closed consultation's board entry.
pub fn write_result(
    purpose: Purpose,
    content: &Content,
    totals: &Totals,
    disclosure: Option<&Disclosure>,
) -> (String, String) {
    let Content { subject, scope, title, questions, .. } = content;
    let topic = Topic { purpose, subject: *subject, scope, title, questions };
    result::write_result(&topic, totals, disclosure)
}
