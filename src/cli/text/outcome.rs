//! The wording for the election's stage, the check results and the conclusion in an archive's
//! report.

use yepiao_election::audit::{Report, Stage, Status};
use yepiao_election::language::{Language, Text};

use super::record::redownload_advice;

/// The symbol for a check's outcome, always shown together with its [`word`].
pub(crate) const fn sign(status: Status) -> &'static str {
    match status {
        Status::Passed => "✓",
        Status::Failed => "✗",
        Status::NotReached => "–",
        Status::Impossible => "?",
    }
}

pub(crate) const fn is_failure(status: Status) -> bool {
    matches!(status, Status::Failed | Status::Impossible)
}

/// Says how many checks of a `file` or `record` have failed.
pub(super) fn describe_failures([zh, en]: Text, count: usize, lang: Language) -> String {
    let checks = if count == 1 { "check" } else { "checks" };
    lang.select([
        format!("这份{zh}有问题：{count} 项检查没有通过，里面的数字不能采信。"),
        format!("This {en} is not valid: {count} {checks} failed. Do not rely on its numbers."),
    ])
}

/// A check's outcome in a word.
pub(crate) const fn word(status: Status, lang: Language) -> &'static str {
    match status {
        Status::Passed => lang.pick("通过", "passed"),
        Status::Failed => lang.pick("不通过", "FAILED"),
        Status::NotReached => lang.pick("未到此步", "not yet"),
        Status::Impossible => lang.pick("无法检查", "unchecked"),
    }
}

/// Describes the stage that the election had reached.
pub(crate) fn stage(stage: Stage, lang: Language) -> &'static str {
    lang.select(match stage {
        Stage::Nothing => ["读不出这是哪一次选举", "the file contains no readable election"],
        Stage::Open => ["投票中，还没有截止", "voting is open"],
        Stage::Closed => ["投票已截止，还没有计票", "voting has ended; counting has not started"],
        Stage::Tallied => {
            ["选票已加在一起，还没有开票", "the ballots are tallied but not yet decrypted"]
        }
        Stage::Decrypting => [
            "保管人正在开票，还没有公布结果",
            "the trustees are decrypting; no result is published yet",
        ],
        Stage::Result => ["结果已公布", "the result is published"],
    })
}

/// The conclusion, worded for a non-technical reader. The Chinese avoids 有效 ("valid"), which is the
/// legal term for a valid vote.
pub(crate) fn conclusion(report: &Report, lang: Language) -> String {
    if report.stage == Stage::Nothing {
        let text = lang.pick(
            "这份文件已损坏，读不出选举的内容，什么也不能证明。请重新下载。",
            "This file is damaged and contains no readable election, so it proves nothing. \
             Download it again.",
        );
        return text.to_owned();
    }
    if !report.is_valid() {
        let bad = report.checks.iter().filter(|ran| is_failure(ran.status)).count();
        let first = describe_failures(["文件", "file"], bad, lang);
        return format!("{first}{}", redownload_advice(lang));
    }
    let text = match report.stage {
        Stage::Nothing | Stage::Open => lang.pick(
            "到此为止的各项检查都通过；投票还没有截止，没有结果。",
            "This file is valid so far; voting is still open and there is no result.",
        ),
        Stage::Closed | Stage::Tallied | Stage::Decrypting => lang.pick(
            "到此为止的各项检查都通过；投票已经截止，结果还没有公布。",
            "This file is valid so far; voting has ended and no result is published yet.",
        ),
        Stage::Result => lang.pick(
            "各项检查都通过；除以上几点外，上面的数字就是文件里选票的正确计票结果。",
            "This file is valid: apart from the points listed above, its result is the correct \
             count of its ballots.",
        ),
    };
    text.to_owned()
}
