//! Error messages about partial decryptions, the trustee quorum and the result.

use yepiao_election::tally::{QuorumFault, ResultFault, ShareFault};

use super::{Chinese, nth};

impl Chinese for ShareFault {
    fn zh(&self) -> String {
        match self {
            Self::Shape => "数据的份数与题目和选项不符".to_owned(),
            Self::Factor { question, answer, fault } => {
                format!("第 {} 题第 {} 份数据：{}", nth(*question), nth(*answer), fault.zh())
            }
            Self::Differs { question, answer } => {
                format!("第 {} 题第 {} 份数据与其他保管人的对不上", nth(*question), nth(*answer))
            }
            Self::Proof { question, answer } => {
                let question = nth(*question);
                let answer = nth(*answer);
                format!("第 {question} 题第 {answer} 份数据的证明是假的，不是用本人钥匙开的")
            }
        }
    }
}

impl Chinese for QuorumFault {
    fn zh(&self) -> String {
        match self {
            Self::Missing(owner) => format!("保管人 {owner} 必须参加开票，没有交出有效的份额"),
            Self::BelowThreshold { first, last, present, threshold } => {
                format!(
                    "保管人 {first} 至 {last} 中只有 {present} 位交出了有效的份额，至少要 {threshold} 位"
                )
            }
        }
    }
}

impl Chinese for ResultFault {
    fn zh(&self) -> String {
        match self {
            Self::Shape => "公布的数字的个数与选项不符".to_owned(),
            Self::Number { question, answer } => {
                format!("第 {} 题第 {} 个数字，不是保管人开出的数字", nth(*question), nth(*answer))
            }
        }
    }
}
