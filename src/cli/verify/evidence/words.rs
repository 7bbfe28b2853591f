//! Messages for faults, outcomes and limitations. Each limitation has a title and an explanation.

use yepiao_election::evidence::audit::{Check, EvidenceError};
use yepiao_election::evidence::count::Status;
use yepiao_election::evidence::kept::{Claim, Kept, Outcome};
use yepiao_election::language::Text;

pub(super) const OWN_WORD: Text<[&str; 2]> = [
    [
        "是否本人答复",
        "当时就伪造的答复，这里查不出来，仍然只是工作人员的说法。须查签名原件，或问业主本人。",
    ],
    [
        "Who responded",
        "A response forged when it was entered cannot be detected. Check the signed forms, or \
         ask the owner.",
    ],
];
pub(super) const OTHER_LINES: Text<[&str; 2]> = [
    ["是否漏了答复", "结束以前被改动或删去的答复，只有用那位业主留存的回执才查得出来。"],
    [
        "Lost responses",
        "If a response was changed or removed before closing, only its owner's receipt may \
         reveal that.",
    ],
];
pub(super) const NOT_RECOUNTED: Text<[&str; 2]> = [
    ["合计是否算对", "公开版里没有各户的答复，不能重算。须请有权查看的人核验完整版。"],
    [
        "The totals",
        "The public version omits the answers, so it cannot be recounted. Ask someone with \
         access to the full version.",
    ],
];
pub(super) const ROLL: Text<[&str; 2]> = [
    ["名册、程序是否无误", "须查不动产登记，以及公告、送达的原始材料。"],
    [
        "Roll and procedure",
        "See the land register, and the original notices and proofs of delivery.",
    ],
];
pub(super) const TRUTH: Text<[&str; 2]> = [
    ["公告说的是否属实", "这里只核对公告有没有改过，不核对它说得对不对。"],
    ["Accuracy", "This shows whether the post was changed, not whether it is true."],
];
pub(super) const OTHER_BOARD: Text<[&str; 2]> = [
    [
        "是否整个重写过",
        "管系统的人能重写公告栏再签名。只有以前印出的公告或留存的防改码才查得出来。",
    ],
    [
        "A rewritten board",
        "The operator could rewrite and re-sign the board. Only a printed notice or saved \
         checkpoint would reveal that.",
    ],
];
pub(super) const LATER_BOARD: Text<[&str; 2]> = [
    ["以后的是否重写过", "留存的防改码只管到它的那一号。以后的公告，须用更晚印出的公告核对。"],
    [
        "Later posts",
        "A checkpoint only covers posts up to its own number. Use a newer notice to check later \
         posts.",
    ],
];
pub(super) const KEY: Text<[&str; 2]> = [
    ["是否出自本小区", "谁都能做一份自己签名的文件。须把下面的小区印记与楼道海报上的比对。"],
    [
        "Who signed it",
        "Anybody can sign a file. Compare the community's fingerprint below with the poster in \
         the stairwell.",
    ],
];

/// The caveat for a receipt that was found in a public evidence file.
pub(super) const MAYBE_REPLACED: Text = [
    "公开版看不出它是否计入：后来改过或撤回的，这一份就不算，请用最新的回执再查。",
    "The public version does not show whether this response counts. If you later changed or \
     withdrew it, check your latest receipt instead.",
];

pub(super) fn describe_fault(error: &EvidenceError) -> Text<String> {
    let [line_zh, line_en] = error.number.map_or_else(
        || ["有答复".to_owned(), "A response".to_owned()],
        |n| [format!("第 {n} 号答复"), format!("Response {n}")],
    );
    let of_line = |[zh, en]: Text| [format!("{line_zh}{zh}"), format!("{line_en} {en}")];
    let text = match error.check {
        Check::LineAdded => return of_line(["是多出来的", "was added"]),
        Check::LineDropped => return of_line(["不见了", "was removed"]),
        Check::LineReordered => return of_line(["的次序被调换了", "was reordered"]),
        Check::LineChanged => return of_line(["被改过", "was changed"]),
        Check::ImpossibleLine => {
            return of_line(["的时间或内容不合规则", "has an impossible date or content"]);
        }
        Check::ImpossibleOpening => {
            ["题目、选项或期限前后矛盾", "The questions, options or dates contradict each other"]
        }
        Check::ImpossibleEnd => [
            "结束的时间或方式不合规则",
            "The consultation cannot have ended at this time or in this way",
        ],
        Check::ImpossibleElectorate => [
            "业主名单有重复、超出范围，或与答复对不上",
            "The voter list has duplicates, includes ineligible flats or contradicts the responses",
        ],
        Check::ImpossibleTime => [
            "文件的生成时间比内容还早：时间被改过，或服务器的时钟不准",
            "The file is dated before its contents, so it was backdated or the server’s clock was wrong",
        ],
        Check::TableContradicts => {
            ["汇总表与各户的答复对不上", "The table contradicts the responses"]
        }
        Check::EntryContradicts => [
            "公告写的与文件里的数字或日期对不上",
            "The posted notice contradicts the figures or dates in the file",
        ],
        Check::FalseRestore => [
            "系统自称从备份恢复过，但与文件里的记录矛盾",
            "The file contradicts the service’s report that a backup was restored",
        ],
        Check::Container => {
            ["压缩包损坏了，或者夹带了别的内容", "The zip is damaged or contains hidden data"]
        }
        Check::FileUnknown => ["多了不该有的文件", "There is an unexpected file"],
        Check::FileDoubled => ["同一个文件有两份", "A file appears twice"],
        Check::FileMissing => ["少了该有的文件", "A file is missing"],
        Check::FileChanged => {
            ["文件与签过名的清单不符", "A file does not match the signed manifest"]
        }
        Check::Malformed => [
            "文件的格式不对，也可能是本程序太旧",
            "A file has an invalid format, or this verifier is too old",
        ],
        Check::Signature => ["电子签名不对", "A signature is invalid"],
        Check::BoardRewritten => [
            "公告栏的记录与它的防改码不符",
            "The board was rewritten: it does not match its checkpoint",
        ],
        Check::EntryDropped => ["公告栏上有公告不见了", "A post is missing from the board"],
        Check::EntryRewritten => ["这份公告被改过", "The post was altered"],
        Check::OtherAttachment => {
            ["所附的文件不是公告写明的那一份", "An attachment does not match the post"]
        }
        Check::OtherEnd => [
            "签了名的合计不是这份签名册或这份公告的",
            "The signed tally belongs to a different consultation or post",
        ],
        Check::TextChanged => {
            ["签名册的正文、问题或期限被改过", "The text, the questions or the dates were changed"]
        }
        Check::OtherElectorate => {
            ["业主名单不是结束时的那一份", "The voter list differs from the signed one"]
        }
        Check::OtherTable => ["汇总表不是结束时的那一份", "The table differs from the signed one"],
        Check::OtherTotals => {
            ["公布的合计与重算的不一致", "The signed totals do not match the recount"]
        }
        Check::OtherVerdict => {
            ["公布的结论与合计不符", "The signed outcome does not match the totals"]
        }
        Check::OtherStamp => {
            ["时间戳不是为这份内容盖的", "A time stamp is unreadable or covers different content"]
        }
    };
    text.map(str::to_owned)
}

pub(super) const fn describe_outcome(kept: &Kept, outcome: Outcome) -> Text {
    match (outcome, &kept.claim) {
        (Outcome::Included, Claim::Receipt(_)) => ["原样在签名册里", "is in the file, unchanged"],
        (Outcome::Included, Claim::Checkpoint(_)) => {
            ["公告栏到这里为止没有改过", "the board is unchanged"]
        }
        (Outcome::Unrelated, Claim::Receipt(_)) => [
            "不在这个文件里，写的是另一份签名册的编号。请确认没有拿错文件。如果确实是同一件事，记录可能被换过，请向街道、社区提出",
            "is not in this file, and names a different consultation. Check that you have the right file. If you do, the records may have been replaced, so tell the subdistrict office",
        ],
        (Outcome::Unrelated, Claim::Checkpoint(_)) => [
            "这个文件里没有公告栏；请换用一份公告的证据文件",
            "this file does not include the board; use a post's evidence file",
        ],
        (Outcome::Lost, Claim::Receipt(_)) => [
            "不在签名册里，没有计入。系统自称是恢复备份时丢的，这个说法无法证实，也可能是被人改了或删了。请留好它，交给街道、社区查明",
            "is missing and was not counted. The service blames a restore from a backup. That cannot be confirmed, and it may have been changed or deleted instead. Keep your copy, and ask the subdistrict office to investigate",
        ],
        (Outcome::Lost, Claim::Checkpoint(_)) => [
            "与现在的公告栏对不上。系统自称是恢复备份时丢的，这个说法无法证实，也可能是被人改了或删了。请留好它，交给街道、社区查明",
            "does not match the board. The service blames a restore from a backup. That cannot be confirmed, and it may have been changed or deleted instead. Keep your copy, and ask the subdistrict office to investigate",
        ],
        (Outcome::Newer, _) => [
            "不在这个文件里，文件自称生成得更早。请重新下载证据文件再查。如果还是这样，公告栏可能被改过，请向街道、社区提出",
            "is not in this file, which claims to be older. Download the file again. If you get the same answer, the board may have been altered, so tell the subdistrict office",
        ],
        (Outcome::OtherKey, _) => [
            "上面的小区印记与这个文件的不同：两者不是出自同一个小区",
            "was signed with a different key, so it is not from the same community as this file",
        ],
        (Outcome::FalseNote, _) => [
            "电子签名不对；请用最初保存的那一份",
            "has an invalid signature; use the copy you originally saved",
        ],
        (Outcome::ReceiptFork, _) => [
            "系统为它签过回执，但签名册里的不一样，或者没有了：事后被改过",
            "the service signed this receipt, but the response was later changed or removed",
        ],
        (Outcome::CheckpointFork, _) => [
            "系统当时签的公告栏与现在的不一样：事后被改过",
            "the board was changed after the service signed this checkpoint",
        ],
    }
}

pub(super) const fn describe_status(status: Status) -> Text {
    match status {
        Status::Counts => ["计入了结果", "it counts"],
        Status::Replaced => [
            "没有计入：以这一户的另一份答复为准",
            "it does not count: another response from this household applies instead",
        ],
        Status::Withdrawal => {
            ["这一户因此算作没有答复", "so this household counts as not responding"]
        }
        Status::Lapsed => [
            "没有计入：答复的人已不在名册上",
            "it does not count: the signer is no longer on the roll",
        ],
    }
}
