//! The name and description of each check, short enough for an 80-column line.
//! `election::audit::Check` explains why each one is needed.

use yepiao_election::audit::Check;
use yepiao_election::language::Language;

/// A check's display name.
pub(crate) const fn name(check: Check, lang: Language) -> &'static str {
    match check {
        Check::Bytes => lang.pick("文件", "File"),
        Check::Digests => lang.pick("内容", "Contents"),
        Check::Chain => lang.pick("前后相连", "Sequence"),
        Check::Grammar => lang.pick("先后次序", "Order of events"),
        Check::Election => lang.pick("选举设定", "Election"),
        Check::Trustees => lang.pick("钥匙保管人", "Trustees"),
        Check::ElectionKey => lang.pick("选举的钥匙", "Election key"),
        Check::Credentials => lang.pick("投票资格码", "Credentials"),
        Check::Ballots => lang.pick("选票", "Ballots"),
        Check::BallotCredentials => lang.pick("投票资格", "Right to vote"),
        Check::BallotCopies => lang.pick("复制的选票", "Copied ballots"),
        Check::EncryptedTally => lang.pick("加密的总数", "Encrypted sum"),
        Check::TallySize => lang.pick("参加的人数", "Turnout"),
        Check::Shares => lang.pick("保管人开票", "Decryption"),
        Check::Quorum => lang.pick("开票人数", "Enough trustees"),
        Check::Result => lang.pick("公布的结果", "Result"),
    }
}

/// Describes what the check guarantees if it passes.
pub(crate) fn meaning(check: Check, lang: Language) -> &'static str {
    lang.select(match check {
        Check::Bytes => ["文件完整，没有夹带别的东西", "complete, with nothing hidden in it"],
        Check::Digests => ["每份内容都与它的校验码相符", "every part matches its checksum"],
        Check::Chain => {
            ["每条记录都接着前一条，没有抽掉或插入", "no event was removed or inserted"]
        }
        Check::Grammar => {
            ["先设定，再投票、截止、相加、开票", "setup, votes, close, sum, decryption, result"]
        }
        Check::Election => {
            ["题目、选项和加密的钥匙都合规定", "the questions, answers and key are valid"]
        }
        Check::Trustees => {
            ["每位保管人都证明了自己持有钥匙", "each trustee proved they hold their key"]
        }
        Check::ElectionKey => {
            ["只由保管人的钥匙合成，别人打不开选票", "built only from the trustees' keys"]
        }
        Check::Credentials => [
            "没有重复的资格码，每票按多少计都写得明白",
            "no duplicates; every weight is a plain number",
        ],
        Check::Ballots => {
            ["每张都填得合规，并有投票资格码的签名", "every ballot is well formed and signed"]
        }
        Check::BallotCredentials => {
            ["每张选票的资格码都在名单上", "every ballot's credential is on the list"]
        }
        Check::BallotCopies => ["没有一张选票被原样放进两次", "no ballot appears twice"],
        Check::EncryptedTally => {
            ["重新加过，正是每人最后一张选票之和", "matches the sum of each voter's last ballot"]
        }
        Check::TallySize => {
            ["写明的人数和票数，与计入的选票相符", "the voter count and total weight are correct"]
        }
        Check::Shares => ["开票的保管人用的都是自己的钥匙", "every trustee used the right key"],
        Check::Quorum => ["开票的保管人够数", "the required number of trustees took part"],
        Check::Result => {
            ["重新核过，正是保管人开出的数字", "matches the totals the trustees decrypted"]
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_check_has_a_name_and_a_meaning_of_its_own() {
        for lang in [Language::Chinese, Language::English] {
            let mut names: Vec<_> = Check::ALL.iter().map(|check| name(*check, lang)).collect();
            let mut meanings: Vec<_> =
                Check::ALL.iter().map(|check| meaning(*check, lang)).collect();
            for texts in [&mut names, &mut meanings] {
                texts.sort_unstable();
                texts.dedup();
                assert_eq!(texts.len(), Check::ALL.len());
            }
        }
        for check in Check::ALL {
            assert!(
                !name(check, Language::Chinese).is_ascii()
                    && name(check, Language::English).is_ascii()
            );
            assert!(
                !meaning(check, Language::Chinese).is_ascii()
                    && meaning(check, Language::English).is_ascii()
            );
        }
    }
}
