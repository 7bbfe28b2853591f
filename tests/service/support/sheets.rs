//! Checks that every printable page that a test fetches uses the shared frame, which also covers
//! printouts that are added later.

use crate::support::server::Answer;

pub(crate) const REHEARSAL_MARK: &str = "【彩排，不作数】";

/// Ignores responses that are not printable pages.
pub(crate) fn assert_framed(path: &str, answer: &Answer) {
    let is_html = answer.header("content-type").is_some_and(|media| media.starts_with("text/html"));
    if answer.status != 200
        || !path.starts_with("/api/v1/")
        || !is_html
        || !answer.text.contains("<body")
    {
        return;
    }

    let count = |part: &str| answer.text.matches(part).count();
    let letterheads = count("<div class=\"letterhead\"><p class=\"issuer");
    assert!(count(".letterhead .rule") > 0, "{path} lacks the frame's style");
    assert!(
        letterheads >= count("<h1"),
        "{path} has a title without a letterhead: render it with `Frame`"
    );

    if answer.text.contains(REHEARSAL_MARK) {
        assert_eq!(
            count(&format!("{REHEARSAL_MARK}</b></p></div>")),
            letterheads,
            "{path} has a sheet without the rehearsal's mark"
        );
    }
}
