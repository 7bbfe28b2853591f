//! Messages for errors in creating ballots, hints and archives.

use yepiao_election::ballot::hints::HintsFault;
use yepiao_election::ballot::make::SealFault;
use yepiao_election::pair::PairFault;

use super::{Chinese, nth};

impl Chinese for SealFault {
    fn zh(&self) -> String {
        match self {
            Self::QuestionCount { found, expected } => {
                format!("答了 {found} 题，应是 {expected} 题")
            }
            Self::AnswerCount { question, found, expected } => {
                format!("第 {} 题有 {expected} 个选项，这里有 {found} 个", nth(*question))
            }
            Self::BlankNotAllowed { question } => format!("第 {} 题不能投空白票", nth(*question)),
            Self::OutOfRange { question, min, max } => {
                format!("第 {} 题最少选 {min} 个，最多选 {max} 个", nth(*question))
            }
            Self::Json(fault) => fault.zh(),
        }
    }
}

impl Chinese for HintsFault {
    fn zh(&self) -> String {
        match self {
            Self::Text => "不是规定的写法".to_owned(),
            Self::Count { found, expected } => format!("有 {found} 个，应是 {expected} 个"),
            Self::Point(index) => format!("第 {} 个不是曲线上的点", nth(*index)),
            Self::Ciphertexts => "与选票的密文对不上".to_owned(),
            Self::Proofs => "与选票的证明对不上".to_owned(),
        }
    }
}

impl Chinese for PairFault {
    fn zh(&self) -> String {
        match self {
            Self::Write(fault) => format!("不能继续写（程序原话：{fault}）"),
            Self::Json(fault) => fault.zh(),
            Self::Parameters(fault) => fault.zh(),
            Self::Setup => "保管人或投票资格码名单不合规定".to_owned(),
            Self::NotListed(credential) => format!("投票资格码 {credential} 不在名单上"),
            Self::Unchecked => "这不是核对过的那张选票".to_owned(),
            Self::Copy => "同一张选票又来了一次".to_owned(),
            Self::Uneven => "有一份档案没有写成，两份已不一致，不能继续".to_owned(),
            Self::Trustee(owner) => format!("现在不能收第 {owner} 位保管人的开票份额"),
            Self::Share(fault) => fault.zh(),
            Self::Quorum(fault) => fault.zh(),
            Self::TooLarge => "合计太大，解不出来".to_owned(),
        }
    }
}
