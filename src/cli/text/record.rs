//! The wording for the checks, the poll's stage and the conclusion in a record's report.

use yepiao_election::audit::Report;
use yepiao_election::language::Language;
use yepiao_election::record::{Edition, RecordCheck, RecordReport, RecordStage};

use super::outcome::{describe_failures, is_failure};

/// A check's display name.
pub(crate) fn record_check(check: RecordCheck, edition: Edition, lang: Language) -> &'static str {
    lang.select(match check {
        RecordCheck::Pair if matches!(edition, Edition::Public) => ["选票档案", "Archive"],
        RecordCheck::Container => ["压缩包", "Zip"],
        RecordCheck::Files => ["文件齐全", "Files"],
        RecordCheck::Manifest => ["文件清单", "Manifest"],
        RecordCheck::Rules => ["规则", "Rules"],
        RecordCheck::Roll => ["业主名册", "Owners' roll"],
        RecordCheck::Package => ["公告内容", "Announcement"],
        RecordCheck::Opening => ["投票前约定", "Setup"],
        RecordCheck::Threshold => ["保管人门限", "Threshold"],
        RecordCheck::Log => ["公开记录", "Log"],
        RecordCheck::Checkpoint => ["防改码", "Checkpoint"],
        RecordCheck::Cast => ["收到的选票", "Ballots cast"],
        RecordCheck::Pair => ["两份档案", "Both archives"],
        RecordCheck::Rebuilt => ["重新生成", "Rebuilt"],
        RecordCheck::Annex => ["投票渠道", "Channels"],
        RecordCheck::Paper => ["纸质选票", "Paper"],
        RecordCheck::Turnout => ["参加情况", "Turnout"],
        RecordCheck::Closing => ["保管人签字", "Signatures"],
        RecordCheck::Strong => ["解密证明", "Decryption"],
        RecordCheck::Outcome => ["表决结果", "Outcome"],
        RecordCheck::Certificate => ["结果证书", "Certificate"],
    })
}

/// Describes what the check guarantees if it passes.
pub(crate) fn record_meaning(check: RecordCheck, edition: Edition, lang: Language) -> &'static str {
    let is_public = matches!(edition, Edition::Public);
    lang.select(match check {
        RecordCheck::Pair if is_public => {
            ["公开档案只有人数这一份", "a public record has only the one by people"]
        }
        RecordCheck::Turnout if is_public => {
            ["人数算得对，面积都在名册上", "people are correct; areas are on the roll"]
        }
        RecordCheck::Closing if is_public => {
            ["保管人签字解密的正是这个人数合计", "the trustees signed this total by people"]
        }
        RecordCheck::Outcome if is_public => {
            ["人数重新算过，与面积的结论不矛盾", "people recounted; they fit the verdict"]
        }
        RecordCheck::Container => {
            ["只装着档案的文件，没有夹带", "contains only the record's files"]
        }
        RecordCheck::Files => ["该有的文件都在，没有多余的", "no file is missing or unexpected"],
        RecordCheck::Manifest => {
            ["每个文件都与清单上的文件校验码相符", "every file matches its checksum"]
        }
        RecordCheck::Rules => ["就是事先定下的那套规则", "match the rules locked before voting"],
        RecordCheck::Roll => {
            ["就是公示的名册，人数和面积都对得上", "as published; people and areas agree"]
        }
        RecordCheck::Package => ["选票上问的就是公告的事项", "the ballot matches the announcement"],
        RecordCheck::Opening => {
            ["名单、面积、钥匙都在投票前定死", "lists, areas and keys locked in advance"]
        }
        RecordCheck::Threshold => {
            ["要过半数的保管人一起才能解密", "decryption needs a majority of trustees"]
        }
        RecordCheck::Log => {
            ["每条都合规则，截止后没有再添选票", "valid entries; no ballots after closing"]
        }
        RecordCheck::Checkpoint => {
            ["公布的防改码就是这份记录的", "the signed checkpoint matches the log"]
        }
        RecordCheck::Cast => ["记录里的每一张选票都在", "every logged ballot is present"],
        RecordCheck::Pair => ["人数、面积两份里的选票完全相同", "both contain the same ballots"],
        RecordCheck::Rebuilt => {
            ["由公开记录重新生成，一字不差", "rebuilt from the log, byte for byte"]
        }
        RecordCheck::Annex => ["每一票从哪个渠道来，都有据可查", "each vote's channel is recorded"],
        RecordCheck::Paper => {
            ["票数平衡，没有人投了两次", "totals add up; nobody is counted twice"]
        }
        RecordCheck::Turnout => ["参加的人数和面积算得对", "correct by both people and area"],
        RecordCheck::Closing => {
            ["保管人签字解密的正是这两个合计", "the trustees signed these exact totals"]
        }
        RecordCheck::Strong => {
            ["每位保管人都证明没有解密别的", "trustees decrypted the signed totals"]
        }
        RecordCheck::Outcome => ["按法律和规则重新算过", "recomputed under the law and the rules"],
        RecordCheck::Certificate => {
            ["由约定的钥匙签发，说的就是这份档案", "validly signed, and matches this record"]
        }
    })
}

/// Describes the stage that the poll had reached.
pub(crate) fn record_stage(stage: RecordStage, lang: Language) -> &'static str {
    lang.select(match stage {
        RecordStage::Closed => {
            ["投票已截止，等钥匙保管人签字", "voting has ended; the trustees have not signed yet"]
        }
        RecordStage::Cancelled => ["已取消，不会有结果", "cancelled: there will be no result"],
        RecordStage::Signed => {
            ["保管人已签字，还没有解密", "the trustees have signed; nothing is decrypted yet"]
        }
        RecordStage::Decrypting => {
            ["保管人正在解密，还没有结果", "the trustees are decrypting; there is no result yet"]
        }
        RecordStage::Counted => ["已计票，有结果", "counted"],
    })
}

/// The stage's stable code for JSON output.
pub(crate) const fn record_stage_code(stage: RecordStage) -> &'static str {
    match stage {
        RecordStage::Closed => "closed",
        RecordStage::Cancelled => "cancelled",
        RecordStage::Signed => "signed",
        RecordStage::Decrypting => "decrypting",
        RecordStage::Counted => "counted",
    }
}

/// Advice for an invalid file. Forwarded copies often differ from the published one.
pub(super) const fn redownload_advice(lang: Language) -> &'static str {
    lang.pick(
        "请先从公布的网址重新下载，再查一次；如果还是这样，请留着它，提出异议。",
        " Download it again from where it was published and retry. If it still fails, keep the \
         file and raise an objection.",
    )
}

/// The conclusion on the record itself, worded for a non-technical reader.
pub(crate) fn record_conclusion(report: &RecordReport, lang: Language) -> String {
    let in_archive =
        |archive: &Report| archive.checks.iter().filter(|ran| is_failure(ran.status)).count();
    let record_failures = report.checks.iter().filter(|ran| is_failure(ran.status)).count();
    let bad = report.archives.iter().map(in_archive).fold(record_failures, usize::saturating_add);
    if report.is_damaged() {
        let text = lang.pick(
            "这份文件可能在下载或保存时损坏了：请重新下载，再查一次。如果还是这样，就是有人改过这份档案：里面的数字不能采信，请留着它，提出异议。",
            "This file may be damaged. Download it again and retry. If it still fails, someone \
             has altered the record: do not rely on its numbers, keep the file and raise an \
             objection.",
        );
        return text.to_owned();
    }
    if !report.is_valid() {
        let first = describe_failures(["档案", "record"], bad, lang);
        // Newer versions add fields to these files, which must not make an honest record look
        // forged.
        let extensible = [RecordCheck::Manifest, RecordCheck::Rules, RecordCheck::Package];
        let may_be_newer = extensible
            .into_iter()
            .filter_map(|check| report.of(check))
            .any(|ran| is_failure(ran.status));
        let update = lang.pick(
            "也可能是本程序太旧，请换最新版。",
            " This verifier may also be too old, so try the latest version.",
        );
        let update = if may_be_newer { update } else { "" };
        return format!("{first}{update}{}", redownload_advice(lang));
    }
    let text = match report.stage {
        RecordStage::Counted => lang.pick(
            "各项检查都通过；除以上几点外，上面的结果就是按公开记录里的选票、纸质选票和法律算出来的结果。",
            "This record is valid: apart from the points listed above, the result matches its \
             online and paper ballots under the legal counting rules.",
        ),
        RecordStage::Cancelled => lang.pick(
            "各项检查都通过；表决已取消，没有结果。",
            "This record is valid; the poll was cancelled and has no result.",
        ),
        RecordStage::Closed | RecordStage::Signed | RecordStage::Decrypting => lang.pick(
            "到此为止的各项检查都通过；投票已经截止，还没有结果。",
            "This record is valid so far; voting has ended and there is no result yet.",
        ),
    };
    text.to_owned()
}
