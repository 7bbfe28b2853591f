//! SMS templates that meet current carrier rules, with a single purpose and short variables.
//!
//! The rules are published by Alibaba Cloud, Tencent Cloud and Huawei Cloud (see
//! `docs/operate/sms.md`). A verification template (验证码) states its purpose, has the code as its
//! only variable, and has no link or contact details. A notice template (通知) does not mention
//! codes, has links only in its fixed text, and limits variables to six letters and digits.

use std::collections::BTreeMap;

use zeroize::Zeroizing;

use super::template::{Template, TemplateFault};

/// The values of a template, by name.
pub type Values = BTreeMap<String, Zeroizing<String>>;

/// The category under which a template is registered.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Category {
    /// 验证码: a code.
    Code,
    /// 通知: a notice without a value or a link.
    Notice,
    /// A notice with values.
    Values,
    /// A notice with values and the service's address.
    Link,
}

impl Category {
    /// The carriers' rule that the text follows, in Chinese and English.
    pub const fn rule(self) -> [&'static str; 2] {
        match self {
            Self::Code => [
                "报为“验证码”：写明用途，变量只有一个，是 6 位数字；没有链接，没有联系方式",
                "register as 验证码 (code): states its purpose, has one 6-digit variable, and has no \
                 link or contact details",
            ],
            Self::Notice => [
                "报为“通知”：没有变量，没有链接，不提验证码",
                "register as 通知 (notice): no variable, no link, no mention of codes",
            ],
            Self::Values => [
                "报为“通知”：变量各为 4 位字母和数字，中间有文字；没有链接，不提验证码",
                "register as 通知 (notice): 4-character alphanumeric variables separated by text, \
                 no link, no mention of codes",
            ],
            Self::Link => [
                "报为“通知”：变量各为 4 位字母和数字，中间有文字；链接固定，域名须已备案；不提验证码",
                "register as 通知 (notice): 4-character alphanumeric variables separated by text, a \
                 fixed link whose domain has an ICP number, no mention of codes",
            ],
        }
    }
}

/// A text that a carrier reviews once.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Text {
    /// The stable name that identifies the approved template to a gateway.
    pub name: &'static str,
    /// The registration category.
    pub category: Category,
    body: &'static str,
}

impl Text {
    #[cfg(feature = "service")]
    pub(super) const fn new(name: &'static str, category: Category, body: &'static str) -> Self {
        Self { name, category, body }
    }

    /// Builds the template. `signature` is the text in 【】, and `host` is the service's address
    /// without `https://`.
    pub fn template(self, signature: &str, host: &str) -> Result<Template, TemplateFault> {
        Template::parse(&self.words(signature, host))
    }

    /// The template's text, for the carrier's review.
    pub fn words(self, signature: &str, host: &str) -> String {
        format!("【{signature}】{}", self.body.replace("{host}", host))
    }
}
