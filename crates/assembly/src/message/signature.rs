//! Which signatures (短信签名) carriers refuse to register.
//!
//! Alibaba Cloud (`CreateSmsSign`) and Tencent Cloud (`AddSmsSign`) take an organisation's name,
//! its abbreviation or a trademark. Only the provider knows whether a name is one of these, so a
//! signature without a fault here can still be refused.

use std::ops::RangeInclusive;

use yepiao_election::language::Text;

const LENGTH: RangeInclusive<usize> = 2..=12;
/// Generic names that do not identify the sender. The first is the default `--sms-signature`.
const GENERIC: [&str; 8] =
    ["业主大会", "业主委员会", "业委会", "筹备组", "居委会", "街道办", "物业", "业票"];

/// Why carriers refuse a signature.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SignatureFault {
    Length,
    Symbols,
    Test,
    Generic,
}

impl SignatureFault {
    /// What is wrong and what to do, in Chinese and English.
    pub const fn advice(self) -> Text {
        match self {
            Self::Length => [
                "短信签名要有 2 到 12 个字。请写在短信公司登记的单位全称或简称",
                "a signature has 2 to 12 characters. Write the organisation's name or abbreviation as the provider registered it",
            ],
            Self::Symbols => [
                "短信签名里不能有括号、空格或其他符号。请只写【】里面的字，和在短信公司登记的一样",
                "a signature has no brackets, spaces or other signs. Write only what stands inside 【】, as the provider registered it",
            ],
            Self::Test => [
                "带“测试”或 test 的短信签名，运营商不批准。请用居委会、街道办事处等单位的全称或简称申请",
                "carriers refuse a signature with 测试 or \"test\". Register the name of the residents' committee, the subdistrict office or another organisation",
            ],
            Self::Generic => [
                "这个短信签名看不出是哪个单位，运营商不批准。请用居委会、街道办事处等单位的全称或简称申请，再写进设置",
                "carriers refuse this signature, because it names no organisation. Register the name of the residents' committee, the subdistrict office or another organisation, and set it",
            ],
        }
    }
}

/// The reason for which carriers are known to refuse this signature.
pub fn find_fault(signature: &str) -> Option<SignatureFault> {
    if !signature.chars().all(char::is_alphanumeric) {
        Some(SignatureFault::Symbols)
    } else if !LENGTH.contains(&signature.chars().count()) {
        Some(SignatureFault::Length)
    } else if signature.contains("测试") || signature.to_ascii_lowercase().contains("test") {
        Some(SignatureFault::Test)
    } else if GENERIC.contains(&signature) {
        Some(SignatureFault::Generic)
    } else {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_sms_signature_must_be_an_organisation_name() {
        for (signature, fault) in [
            ("湖光社区", None),
            ("长春市朝阳区湖西街道办", None),
            ("湖光(业委会)", Some(SignatureFault::Symbols)),
            ("湖光（业委会）", Some(SignatureFault::Symbols)),
            ("【湖光社区】", Some(SignatureFault::Symbols)),
            ("湖", Some(SignatureFault::Length)),
            ("长春市朝阳区湖西街道办事处", Some(SignatureFault::Length)),
            ("测试", Some(SignatureFault::Test)),
            ("湖光Test", Some(SignatureFault::Test)),
            ("业主大会", Some(SignatureFault::Generic)),
        ] {
            assert_eq!(find_fault(signature), fault, "{signature}");
        }
    }
}
