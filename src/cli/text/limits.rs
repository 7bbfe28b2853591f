//! The limitations of verifying an archive alone, with advice for each.

use yepiao_election::language::Language;

/// A property that an archive cannot prove.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Limit {
    /// A ballot left out before it was chained leaves no trace in the file.
    OmittedBallots,
    /// An archive with wrong weights is still internally consistent.
    Weights,
    /// Public credentials are anonymous, so the archive cannot show who held them.
    Credentials,
    /// The decryption proof of version 1 hashes neither the ciphertext nor the factor (weak
    /// Fiat–Shamir).
    DecryptionProof,
    /// An archive counts electronic ballots by either people or area. The law requires both counts,
    /// including paper ballots.
    LegalOutcome,
    /// The verifier cannot prove its own correctness.
    ThisProgram,
}

/// All limitations, in report order.
pub(crate) const LIMITS: [Limit; 6] = [
    Limit::OmittedBallots,
    Limit::Weights,
    Limit::Credentials,
    Limit::DecryptionProof,
    Limit::LegalOutcome,
    Limit::ThisProgram,
];

impl Limit {
    /// A stable code for JSON output.
    pub(crate) const fn code(self) -> &'static str {
        match self {
            Self::OmittedBallots => "omitted_ballots",
            Self::Weights => "weights",
            Self::Credentials => "credentials",
            Self::DecryptionProof => "decryption_proof",
            Self::LegalOutcome => "legal_outcome",
            Self::ThisProgram => "this_program",
        }
    }

    /// Describes the limitation.
    pub(crate) const fn what(self, lang: Language) -> &'static str {
        match self {
            Self::OmittedBallots => {
                lang.pick("有没有人的选票被漏掉。", "Whether any ballot was left out.")
            }
            Self::Weights => lang.pick(
                "每票按多少计，是不是与业主名册一致。",
                "Whether the weights match the owner roll.",
            ),
            Self::Credentials => lang.pick(
                "投票通知单是不是都在本人手里。",
                "Whether each credential was held by its owner.",
            ),
            Self::DecryptionProof => lang.pick(
                "保管人与最后投票的人串通时，开出的数字是不是真的。",
                "Whether the totals are correct if a trustee colluded with the last voter.",
            ),
            Self::LegalOutcome => {
                lang.pick("表决在法律上有没有通过。", "Whether the proposal legally passed.")
            }
            Self::ThisProgram => {
                lang.pick("这个程序自己有没有算错。", "Whether this program itself is correct.")
            }
        }
    }

    /// Advice for this limitation. `compared` is true if the file was shown to extend an older
    /// copy.
    pub(crate) const fn remedy(self, compared: bool, lang: Language) -> &'static str {
        match self {
            Self::OmittedBallots if compared => lang.pick(
                "旧文件里的选票都在；在那以后投的，请投票人拿回执图片上的查票码到公开记录里查。",
                "Every ballot in the older copy is still here. Later voters can look up their \
                 receipts in the public log.",
            ),
            Self::OmittedBallots => lang.pick(
                "请加 --against，与您以前保存的旧文件比对；投票人请拿回执图片上的查票码到公开记录里查。",
                "Compare with an older copy that you saved (--against). Voters can look up their \
                 receipts in the public log.",
            ),
            Self::Weights => lang.pick(
                "请把上面的合计与公示的业主名册核对。",
                "Compare the sums above with the published roll."
            ),
            Self::Credentials => lang.pick(
                "请看公布的参加名单：没投却在名单上，请马上提出。",
                "Check the participation list, and object if you are on it but did not vote.",
            ),
            Self::DecryptionProof => lang.pick(
                "整套选举档案里有更强的开票证明，请一并检查。",
                "The full election record contains a stronger decryption proof, so verify that \
                 too.",
            ),
            Self::LegalOutcome => lang.pick(
                "那要看人数、面积两份文件，还要加上纸质选票；请看整套选举档案里的计票证书。",
                "That depends on both archives (people and area) and the paper ballots. See the \
                 certificate in the full record.",
            ),
            Self::ThisProgram => lang.pick(
                "请用别人写的 belenios-tool 再查一遍：先用 election verify 查这份文件，再用 election verify-ballot 逐张查选票，两样都要。",
                "Cross-check with the independent belenios-tool. Run both election verify on \
                 this file and election verify-ballot on each ballot.",
            ),
        }
    }
}
