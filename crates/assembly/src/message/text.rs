//! SMS templates that meet current carrier rules, with a single purpose and short variables.
//!
//! The rules are published by Alibaba Cloud, Tencent Cloud and Huawei Cloud (see
//! `docs/operate/sms.md`). A verification template (验证码) states its purpose, has the code as its
//! only variable, and has no link or contact details. A notice template (通知) does not mention
//! codes, has links only in its fixed text, and limits variables to six letters and digits.
//!
//! [`Kind::words`] has the first release's templates, which stay in use until the operator switches
//! sets.

use std::collections::BTreeMap;

use zeroize::Zeroizing;

use super::kind::Kind;
use super::template::{Template, TemplateFault};

/// The values of a template, by name.
pub type Values = BTreeMap<String, Zeroizing<String>>;

/// The purpose shown in codes for actions on the community's page.
pub const COMMUNITY_PURPOSE: &str = "业主签名、表决或提意见";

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
    kind: Option<Kind>,
    /// What a code is for, as in the value `purpose` of [`Kind::Code`].
    purpose: &'static str,
    body: &'static str,
}

const fn code(name: &'static str, purpose: &'static str) -> Text {
    let body =
        "验证码 {code}，用于{purpose}，10 分钟内有效。请不要告诉任何人，工作人员不会向您要验证码。";
    Text { name, category: Category::Code, kind: Some(Kind::Code), purpose, body }
}

const fn notice(name: &'static str, category: Category, kind: Kind, body: &'static str) -> Text {
    Text { name, category, kind: Some(kind), purpose: "", body }
}

impl Text {
    /// Creates a template for the third or fourth set, which have their own selection logic.
    #[cfg(feature = "service")]
    pub(super) const fn new(name: &'static str, category: Category, body: &'static str) -> Self {
        Self { name, category, kind: None, purpose: "", body }
    }

    /// 催票: the reminder to vote. It was added after [`Kind`], so the first and the second set
    /// share this text.
    pub const REMINDER: Self = Self {
        name: "vote_reminder",
        category: Category::Notice,
        kind: None,
        purpose: "",
        body: "业主大会正在投票，请在截止前用票单或纸质票投票。投不投、怎么投由您决定；已经投过的不用再投。",
    };

    /// The code for downloading a record. It was added after [`Self::ALL`], whose length is fixed.
    pub const RECORD_CODE: Self = code("code_record", "下载选举档案");

    /// The code of an owner who signs, answers or raises a matter.
    pub const COMMUNITY_CODE: Self = code("code_estate", COMMUNITY_PURPOSE);

    /// The texts for every [`Kind`].
    pub const ALL: [Self; 10] = [
        code("code_vote", "业主大会投票"),
        code("code_slip", "打开您的电子选票"),
        code("code_nomination", "候选人自荐"),
        code("code_consent", "同意被推荐"),
        notice(
            "slip_number",
            Category::Link,
            Kind::SlipSent,
            "您的业主大会票单编号，前四位 {first}，后四位 {second}。投票期间请打开 {host}/r ，输入编号投票，也可以用纸质票。请不要把编号告诉任何人。",
        ),
        notice(
            "slip_cancelled",
            Category::Values,
            Kind::SlipVoided,
            "您的票单已作废，编号前四位 {first}，后四位 {second}。要投票请向筹备组领新票单或纸质票；不知道原因，请问居委会。",
        ),
        notice(
            "vote_received",
            Category::Notice,
            Kind::BallotReceived,
            "已收到您的电子选票。如果不是您本人投的，请马上联系业主大会筹备组。",
        ),
        notice(
            "vote_cancelled",
            Category::Notice,
            Kind::BallotVoided,
            "您的电子选票已被筹备组作废，不再计票，您可以重新投票。如果您不知道原因，请马上联系居委会。",
        ),
        notice(
            "paper_vote_received",
            Category::Notice,
            Kind::PaperReceived,
            "已收到您的纸质选票，以它为准，之前投过的电子选票不再计票。如果您没有交过纸质选票，请马上联系居委会。",
        ),
        notice(
            "phone_confirmed",
            Category::Notice,
            Kind::Trial,
            "您的手机可以收到业主大会的短信通知，不用回复。",
        ),
    ];

    /// The text for a message, with its values. `None` for a code whose purpose this version does
    /// not know.
    pub fn of(kind: Kind, values: &Values) -> Option<(Self, Values)> {
        let value = |name: &str| values.get(name).map_or("", |value| value.as_str());
        let text = Self::ALL
            .into_iter()
            .chain([Self::RECORD_CODE, Self::COMMUNITY_CODE])
            .find(|text| text.kind == Some(kind) && text.purpose == value("purpose"))?;

        let pairs: Vec<(&str, &str)> = match text.category {
            Category::Code => vec![("code", value("code"))],
            Category::Notice => Vec::new(),
            Category::Values | Category::Link => {
                let (first, second) = value("serial").split_once('-')?;
                vec![("first", first), ("second", second)]
            }
        };
        Some((
            text,
            pairs
                .into_iter()
                .map(|(name, value)| (name.to_owned(), Zeroizing::new(value.to_owned())))
                .collect(),
        ))
    }

    /// Builds the template. `signature` is the text in 【】, and `host` is the service's address
    /// without `https://`.
    pub fn template(self, signature: &str, host: &str) -> Result<Template, TemplateFault> {
        Template::parse(&self.words(signature, host))
    }

    /// The template's text, for the carrier's review.
    pub fn words(self, signature: &str, host: &str) -> String {
        format!(
            "【{signature}】{}",
            self.body.replace("{purpose}", self.purpose).replace("{host}", host)
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SIGNATURE: &str = "长春市朝阳区湖光业主大会";
    const HOST: &str = "vote.example.cn";

    fn values(pairs: &[(&str, &str)]) -> Values {
        pairs
            .iter()
            .map(|(name, value)| ((*name).to_owned(), Zeroizing::new((*value).to_owned())))
            .collect()
    }

    fn sent(kind: Kind, pairs: &[(&str, &str)]) -> (&'static str, String) {
        let (text, values) = Text::of(kind, &values(pairs)).unwrap();
        assert!(values.values().all(
            |value| value.len() <= 6 && value.bytes().all(|byte| byte.is_ascii_alphanumeric())
        ));
        let message = text.template(SIGNATURE, HOST).unwrap().render(&values).unwrap();
        (text.name, message.text().to_owned())
    }

    #[test]
    fn every_template_follows_its_categorys_rules() {
        for text in
            Text::ALL.into_iter().chain([Text::REMINDER, Text::RECORD_CODE, Text::COMMUNITY_CODE])
        {
            let words = text.words(SIGNATURE, HOST);
            let template = text.template(SIGNATURE, HOST).unwrap();
            let is_code = text.category == Category::Code;
            let is_link = text.category == Category::Link;

            assert_eq!(
                ["验证码", "注册码", "校验码", "动态码"].iter().any(|word| words.contains(word)),
                is_code,
                "{words}"
            );
            assert_eq!(words.contains(HOST), is_link, "{words}");
            assert!(!(is_code && (words.contains("联系") || words.contains("电话"))), "{words}");

            let expected: &[&str] = match text.category {
                Category::Code => &["code"],
                Category::Notice => &[],
                Category::Values | Category::Link => &["first", "second"],
            };
            assert_eq!(template.variables(), expected, "{words}");
            // Carriers reject a second signature, and adjacent variables.
            assert_eq!((words.matches('【').count(), words.contains("}{")), (1, false), "{words}");
            assert!(words.chars().count() <= 500 && !words.contains("测试"), "{words}");
            assert_eq!(
                Text::ALL
                    .iter()
                    .chain(&[Text::REMINDER, Text::RECORD_CODE, Text::COMMUNITY_CODE])
                    .filter(|other| other.name == text.name)
                    .count(),
                1,
                "{words}"
            );
            assert_eq!(Kind::of(text.name), None, "a name of the first release means its text");
        }
    }

    #[test]
    fn every_message_kind_has_a_template() {
        let code = sent(Kind::Code, &[("code", "402917"), ("purpose", "业主大会投票")]);
        assert_eq!(code.0, "code_vote");
        assert!(
            code.1.starts_with(
                "【长春市朝阳区湖光业主大会】验证码 402917，用于业主大会投票，10 分钟内有效。"
            ),
            "{}",
            code.1
        );

        let slip = sent(Kind::SlipSent, &[("serial", "K7P4-92XD")]);
        assert!(
            slip.0 == "slip_number" && slip.1.contains("前四位 K7P4，后四位 92XD。"),
            "{}",
            slip.1
        );

        assert_eq!(sent(Kind::SlipVoided, &[("serial", "K7P4-92XD")]).0, "slip_cancelled");
        for kind in [Kind::BallotReceived, Kind::BallotVoided, Kind::PaperReceived, Kind::Trial] {
            sent(kind, &[]);
        }
        assert_eq!(Text::of(Kind::Code, &values(&[("code", "402917"), ("purpose", "别的")])), None);
    }
}
