//! Reports slips whose links point to a previous public URL.

use yepiao_flows::voting::balloting::opening::slip_origins;
use yepiao_store::Connection;

use crate::background::checks::database::CHECK_DATABASE_ADVICE;
use crate::background::checks::finding::Subject;
use crate::background::checks::{Finding, Setup, Topic};

pub(super) fn check(conn: &mut Connection, setup: &Setup<'_>) -> Vec<Finding> {
    let subject = Subject(Topic::Site, ["通知单上的网址", "address on slips"]);
    let current = setup.public_url;
    let former = match slip_origins::find_outdated_origins(conn, current) {
        Ok(former) => former,
        Err(error) => return vec![subject.failed(&error, CHECK_DATABASE_ADVICE)],
    };

    // These are only notes, because nothing is wrong while the old address still leads here.
    let mut findings = Vec::new();
    for (origin, polls) in former {
        let polls = Vec::from_iter(polls).join(", ");
        findings.push(subject.note(
            [
                format!("已经发出的通知单上是 {origin}，现在的网址是 {current}。"),
                format!("slips were issued for {origin}, but the public URL is now {current}. "),
            ],
            [
                format!("投票截止以前，请让旧网址仍能打开本系统，或者跳转到新网址；否则要重新打印、发放通知单。涉及的表决：{polls}"),
                format!("Keep serving or redirecting the old address until voting ends, or print and deliver the slips again. Affected polls: {polls}"),
            ],
        ));
    }
    findings
}
