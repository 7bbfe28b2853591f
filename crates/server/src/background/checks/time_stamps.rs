//! Checks whether the timestamp authority responds. It uses the results of recent requests, because
//! a test request would cost money.

use yepiao_store::voting::time_stamp;
use yepiao_store::{self as store, Connection, TimeDelta, Timestamp};

use crate::background::checks::database::CHECK_DATABASE_ADVICE;
use crate::background::checks::finding::Subject;
use crate::background::checks::{Finding, Level, Setup, Topic};

const SUBJECT: Subject<'static> = Subject(Topic::Clock, ["时间戳", "time stamps"]);

/// Returns `None` if no timestamp authority is configured.
pub(super) fn check(conn: &mut Connection, setup: &Setup<'_>) -> Option<Finding> {
    match &setup.stamp_authority {
        Ok(None) => None,
        Ok(Some(_)) => Some(
            describe_queue(conn, setup.now)
                .unwrap_or_else(|error| SUBJECT.failed(&error, CHECK_DATABASE_ADVICE)),
        ),
        Err([zh, en]) => Some(SUBJECT.explained(Level::Bad, [zh, en])),
    }
}

/// Warns if the operator has allowed the password to be sent over HTTP.
pub(super) fn check_password(setup: &Setup<'_>) -> Option<Finding> {
    let Ok(Some(authority)) = &setup.stamp_authority else { return None };

    authority.exposes_password().then(|| {
        Subject(Topic::Clock, ["时间戳机构的密码", "timestamp password"]).note(
            ["不加密地发出，网络上的人能看到。", "it is sent unencrypted. "],
            [
                "请向机构要 https:// 的网址，这个密码不要用在别处",
                "Ask the authority for an https:// URL, and do not use this password anywhere else",
            ],
        ).worded(["密码没有加密就发出，网络上的人能看到", "The password is sent unencrypted"])
    })
}

fn describe_queue(conn: &mut Connection, now: Timestamp) -> store::Result<Finding> {
    let count = time_stamp::count_waiting(conn)?;
    let Some((since, failure)) = time_stamp::find_oldest_failure(conn)? else {
        return Ok(SUBJECT
            .good([
                format!("没有失败的申请，{count} 个在排队"),
                format!("no request has failed, {count} waiting"),
            ])
            .in_english(format!("No request has failed, and the queue holds {count}")));
    };

    Ok(SUBJECT.finding(
        // Only failed checks alert the operator, and a short outage needs no action.
        if now - since < TimeDelta::days(1) { Level::Note } else { Level::Bad },
        [
            format!("时间戳机构没有签发（{failure}），{count} 个在排队。"),
            format!("the authority gave none ({failure}), {count} waiting. "),
        ],
        [
            "表决和公告不受影响，系统会自己重试。请核对网址（--tsa-url）和在机构的余额",
            "Nothing is held up, and requests are retried automatically. Check the address (--tsa-url) and your account there",
        ],
    ).in_english(format!("The authority did not issue a timestamp ({failure}), and the queue holds {count}")))
}
