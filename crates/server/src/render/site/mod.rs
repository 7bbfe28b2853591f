//! The information that Chinese law requires on a website: filing numbers in the footer, and a
//! privacy notice ([`privacy`]).
//!
//! The footer is added on the server. This makes it visible to the authorities' crawlers, which do
//! not run scripts, and keeps the offline pages' digests independent of these settings.

pub mod privacy;

use maud::{Html, html};
use yepiao_election::language::{Language, Text};

/// The ministry's ICP register. Article 13 of 非经营性互联网信息服务备案管理办法 requires the ICP number to be
/// centred in the home page's footer, with a link to this register.
const ICP_REGISTER: &str = "https://beian.miit.gov.cn/";
/// The police register of websites (公安联网备案). The filing number's digits are appended to this URL.
const POLICE_REGISTER: &str = "https://beian.mps.gov.cn/#/query/webSearch?code=";
const POLICE_NUMBER_DIGITS: usize = 14;

/// The URL path of the privacy notice.
pub(crate) const fn privacy_path(language: Language) -> &'static str {
    language.pick("/privacy", "/privacy/en")
}

/// Who runs the website, and under which numbers it is filed.
#[derive(Debug, Clone, Default)]
pub struct Site {
    /// The name of the organisation or person.
    pub operator: Option<String>,
    /// How owners reach the operator about their data.
    pub contact: Option<String>,
    /// The ICP filing number, such as `吉ICP备2026000001号-1`.
    pub icp: Option<String>,
    /// The police filing number, such as `吉公网安备22010402000001号`.
    pub police_number: Option<String>,
}

impl Site {
    /// Lists missing or malformed settings with advice, in Chinese and English. These do not
    /// prevent the service from starting.
    pub fn findings(&self) -> Vec<Text> {
        let mut findings = Vec::new();
        if self.operator.is_none() || self.contact.is_none() {
            findings.push([
                "没有填运营单位或联系方式。法律要求告诉业主是谁在处理个人信息；请在设置里填上（YEPIAO_OPERATOR 和 YEPIAO_OPERATOR_CONTACT）",
                "the operator's name or contact is not set. The law requires you to tell owners who processes their data. Set YEPIAO_OPERATOR and YEPIAO_OPERATOR_CONTACT",
            ]);
        }

        match &self.icp {
            None => findings.push([
                "没有填 ICP 备案号。在中国大陆开办的网站要把它写在首页底部；请在设置里填上（YEPIAO_ICP）",
                "no ICP number is set. A website in mainland China has to show it at the foot of its home page. Set YEPIAO_ICP",
            ]),
            Some(number) if !is_icp_number(number) => findings.push([
                "ICP 备案号的写法不对。请照备案通知写全，例如 吉ICP备2026000001号-1",
                "this does not look like an ICP number. Write it in full, such as 吉ICP备2026000001号-1",
            ]),
            Some(_) => {}
        }

        if self.police_number.as_deref().is_some_and(|number| !is_police_number(number)) {
            findings.push([
                "公安备案号的写法不对。请写全，中间是 14 位数字，例如 吉公网安备22010402000001号",
                "this does not look like a police filing number. Write it in full, with its 14 digits, such as 吉公网安备22010402000001号",
            ]);
        }
        findings
    }

    /// Renders the footer in both languages. CSS shows the one that matches the page's language.
    pub(crate) fn render_footers(&self, help_path: &str) -> String {
        [Language::Chinese, Language::English]
            .map(|language| self.render_footer(language, help_path).into_string())
            .concat()
    }

    /// Links open a new tab, so that nobody loses what they have typed or chosen.
    fn render_footer(&self, language: Language, help_path: &str) -> Html {
        let filings = [
            self.icp.as_ref().map(|number| (number, ICP_REGISTER.to_owned())),
            self.police_number
                .as_ref()
                .map(|number| (number, format!("{POLICE_REGISTER}{}", digits(number)))),
        ];

        // Some pages have a `footer` of their own, and screen readers expect only one.
        html! {
            div.site-foot lang=(language.tag()) role="region" aria-label=(
                language.select(["网站信息", "About this site"])
            ) {
                div {
                    a href=(privacy_path(language)) target="_blank" {
                        (language.select(["个人信息保护", "Privacy"]))
                    }
                    a href=(help_path) target="_blank" { (language.select(["使用说明", "Manual (in Chinese)"])) }
                }
                @for (number, register) in filings.into_iter().flatten() {
                    a lang="zh-CN" href=(register) target="_blank" rel="noreferrer" { (number) }
                }
            }
        }
    }
}

fn digits(text: &str) -> String {
    text.chars().filter(char::is_ascii_digit).collect()
}

/// Checks for a province abbreviation followed by `ICP备` and digits. Commercial licences use `ICP证`
/// or `B2-` instead.
fn is_icp_number(text: &str) -> bool {
    let mut chars = text.chars();
    let has_province = chars.next().is_some_and(|c| !c.is_ascii());
    let serial =
        ["ICP备", "ICP证", "B2-"].iter().find_map(|kind| chars.as_str().strip_prefix(*kind));
    has_province && serial.is_some_and(|serial| digits(serial).len() >= 6)
}

fn is_police_number(text: &str) -> bool {
    text.contains("公网安备") && digits(text).len() == POLICE_NUMBER_DIGITS
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn icp_and_police_numbers_are_recognised_by_their_format() {
        for number in
            ["吉ICP备2026000001号-1", "京ICP备12345678号", "京ICP证030173号", "粤B2-20090059"]
        {
            assert!(is_icp_number(number), "{number}");
        }
        for number in
            ["", "2026000001", "ICP备2026000001号", "吉ICP备号", "吉公网安备22010402000001号"]
        {
            assert!(!is_icp_number(number), "{number}");
        }

        assert!(is_police_number("吉公网安备 22010402000001号"));
        assert!(!is_police_number("22010402000001") && !is_police_number("吉公网安备2201040200号"));
    }
}
