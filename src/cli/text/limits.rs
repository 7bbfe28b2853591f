//! What an archive or a record alone cannot prove, with advice for each limitation.

use yepiao_election::language::Text;

pub(crate) struct Limit {
    /// A stable code for JSON output.
    pub(crate) code: &'static str,
    pub(crate) what: Text,
    pub(crate) remedy: Text,
}

/// Public credentials are anonymous, so no file can show who held them.
const CREDENTIALS: Limit = Limit {
    code: "credentials",
    what: ["投票通知单是不是都在本人手里。", "Whether each credential was held by its owner."],
    remedy: [
        "请看公布的参加名单：没投却在名单上，请马上提出。",
        "Check the participation list, and object if you are on it but did not vote.",
    ],
};

const THIS_PROGRAM: Text = ["这个程序自己有没有算错。", "Whether this program itself is correct."];

/// An archive's limitations, in report order. `is_compared` is true if the file was shown to extend
/// an older copy.
pub(crate) const fn list_archive_limits(is_compared: bool) -> [Limit; 6] {
    [
        Limit {
            code: "omitted_ballots",
            what: ["有没有人的选票被漏掉。", "Whether any ballot was left out."],
            remedy: if is_compared {
                [
                    "旧文件里的选票都在；在那以后投的，请投票人拿回执图片上的查票码到公开记录里查。",
                    "Every ballot in the older copy is still here. Later voters can look up their \
                     receipts in the public log.",
                ]
            } else {
                [
                    "请加 --against，与您以前保存的旧文件比对；投票人请拿回执图片上的查票码到公开记录里查。",
                    "Compare with an older copy that you saved (--against). Voters can look up \
                     their receipts in the public log.",
                ]
            },
        },
        Limit {
            code: "weights",
            what: [
                "每票按多少计，是不是与业主名册一致。",
                "Whether the weights match the owner roll.",
            ],
            remedy: [
                "请把上面的合计与公示的业主名册核对。",
                "Compare the sums above with the published roll.",
            ],
        },
        CREDENTIALS,
        // The decryption proof of version 1 hashes neither the ciphertext nor the factor (weak
        // Fiat–Shamir).
        Limit {
            code: "decryption_proof",
            what: [
                "保管人与最后投票的人串通时，开出的数字是不是真的。",
                "Whether the totals are correct if a trustee colluded with the last voter.",
            ],
            remedy: [
                "整套选举档案里有更强的开票证明，请一并检查。",
                "The full election record contains a stronger decryption proof, so verify that \
                 too.",
            ],
        },
        Limit {
            code: "legal_outcome",
            what: ["表决在法律上有没有通过。", "Whether the proposal legally passed."],
            remedy: [
                "那要看人数、面积两份文件，还要加上纸质选票；请看整套选举档案里的计票证书。",
                "That depends on both archives (people and area) and the paper ballots. See the \
                 certificate in the full record.",
            ],
        },
        Limit {
            code: "this_program",
            what: THIS_PROGRAM,
            remedy: [
                "请用别人写的 belenios-tool 再查一遍：先用 election verify 查这份文件，再用 election verify-ballot 逐张查选票，两样都要。",
                "Cross-check with the independent belenios-tool. Run both election verify on \
                 this file and election verify-ballot on each ballot.",
            ],
        },
    ]
}

/// A record's limitations, in report order.
pub(crate) const RECORD_LIMITS: [Limit; 5] = [
    Limit {
        code: "omitted_ballots",
        what: ["有没有选票根本没进公开记录。", "Whether any ballot failed to reach the log."],
        remedy: [
            "投票人请加 --receipt 核对自己的回执；公告栏上的防改码请加 --checkpoint 核对。",
            "Voters can check their receipts (--receipt), and anyone can check a checkpoint \
             from the notice board (--checkpoint).",
        ],
    },
    Limit {
        code: "roll",
        what: ["名册上的人和面积对不对。", "Whether the owners and areas on the roll are correct."],
        remedy: ["请与公示的业主名册核对。", "Compare with the posted roll."],
    },
    CREDENTIALS,
    Limit {
        code: "devices",
        what: [
            "投票人的手机有没有被动过手脚。",
            "Whether a voter's device encrypted what the voter chose.",
        ],
        remedy: [
            "投票时的“先检查加密”和纸质选票可以防。",
            "Each voter can check the encryption before casting, or vote on paper.",
        ],
    },
    Limit {
        code: "this_program",
        what: THIS_PROGRAM,
        remedy: [
            "请用别人写的 belenios-tool 再查一遍，做法见档案里的 README.zh.txt。",
            "Cross-check with the independent belenios-tool. See README.en.txt in the record \
             for instructions.",
        ],
    },
];
