//! The templates that an operator registers with the carriers.
//!
//! They follow the carriers' rules ([`super::text`]), match the web app's wording, and call the
//! convener 工作人员 (staff), since the convening body varies. Carriers approve a text word for word,
//! so a changed text needs a new name.

use strum::VariantArray;
use yepiao_election::language;
use zeroize::Zeroizing;

use super::kind::Kind;
use super::text::{Category, Text, Values};

/// The templates that the operator has registered.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TemplateSet {
    WithLink,
    /// For operators whose carrier does not approve or deliver a link. Only the slip's message
    /// differs.
    WithoutLink,
}

/// The outcome of an owner's submission.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, VariantArray)]
#[serde(rename_all = "snake_case")]
pub enum Decision {
    ClaimConfirmed,
    ClaimRejected,
    NominationAccepted,
    NominationRejected,
    /// An objection was answered. The `number` variable identifies it.
    ObjectionAnswered,
    /// Somebody entered a consultation response on the owner's behalf.
    LineEntered,
    /// An issue, comment or consultation objection has a new reply.
    IssueAnswered,
    /// The staff have answered a request for a slip, for paper or for help.
    RequestAnswered,
}

/// A staff action that an owner should check.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, VariantArray)]
#[serde(rename_all = "snake_case")]
pub enum Alert {
    /// The recipient's number is no longer registered to an owner on the roll.
    PhoneChanged,
}

/// A message to staff or the operator that is not tied to a community.
#[derive(Debug, Clone, Copy, PartialEq, Eq, VariantArray)]
pub enum StaffText {
    /// A one-time `code` for signing in or changing the account's phone number.
    Code,
    /// A password reset link was created for the recipient's account.
    ResetLinkMade,
    /// A health check failed. The text omits the details, because some providers allow no variables
    /// in a notice.
    Trouble,
}

/// The purpose of an owner's code. Providers approve each purpose's template separately.
#[derive(Debug, Clone, Copy)]
pub enum CodeUse {
    Voting,
    /// A nomination, or the download of a record.
    Nomination,
    /// Consultations, petitions and issues.
    Community,
}

/// A template in the form submitted for carrier review.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Registration {
    pub name: &'static str,
    /// The complete text, with the signature in front and variables written `{name}`.
    pub words: String,
    /// The names of the variables, in the order of the text.
    pub variables: Vec<String>,
    pub is_code: bool,
    /// Registration instructions in Chinese and English.
    pub rule: language::Text,
}

const VOTING_CODE: Text = Text::new(
    "otp_vote",
    Category::Code,
    "验证码 {code}，用于业主大会投票，10 分钟内有效。请不要告诉任何人，工作人员不会向您要验证码。",
);
const OWNER_CODE: Text = Text::new(
    "otp_owner",
    Category::Code,
    "验证码 {code}，用于候选人报名或下载选举档案，10 分钟内有效。请不要告诉任何人，工作人员不会向您要验证码。",
);
const COMMUNITY_CODE: Text = Text::new(
    "otp_estate",
    Category::Code,
    "验证码 {code}，用于业主签名、表决或提意见，10 分钟内有效。请不要告诉任何人，工作人员不会向您要验证码。",
);
const SLIP_WITH_LINK: Text = Text::new(
    "slip_with_link",
    Category::Link,
    "您的业主大会投票通知单编号，前四位 {first}，后四位 {second}。投票期间请打开 {host}/r ，输入编号投票，也可以用纸质选票。请不要把编号告诉任何人。",
);
const SLIP_WITHOUT_LINK: Text = Text::new(
    "slip_without_link",
    Category::Values,
    "您的业主大会投票通知单编号，前四位 {first}，后四位 {second}。投票期间请打开业主大会的公开页，输入编号投票，也可以用纸质选票。请不要把编号告诉任何人。",
);
const SLIP_VOID: Text = Text::new(
    "slip_void",
    Category::Values,
    "您的投票通知单已作废，编号前四位 {first}，后四位 {second}。要投票，请向工作人员领新通知单或纸质选票。",
);
const BALLOT_RECORDED: Text = Text::new(
    "ballot_recorded",
    Category::Notice,
    "已收到您在业主大会投出的电子选票。如果不是您本人投的，请马上打会议公告上的电话。",
);
const BALLOT_VOID: Text = Text::new(
    "ballot_void",
    Category::Notice,
    "您的电子选票已被工作人员作废，不再计票，您可以重新投票。如果您不知道原因，请马上联系居委会。",
);
const PAPER_ACCEPTED: Text = Text::new(
    "paper_accepted",
    Category::Notice,
    "已收到您的纸质选票，计票时以它为准。如果您没有交过纸质选票，请马上联系居委会。",
);
/// 催票: the reminder to vote.
pub const VOTING_OPEN: Text = Text::new(
    "voting_open",
    Category::Notice,
    "业主大会正在投票，请在截止前用投票通知单或纸质选票投票。投不投、怎么投由您决定；已经投过的不用再投。",
);
const PHONE_REACHED: Text =
    Text::new("phone_reached", Category::Notice, "您的手机可以收到业主大会的短信通知，不用回复。");

/// The templates of sets 1 to 3 that set 4 lacks. A settings file may still list their ids.
const RETIRED_TEMPLATES: &str = "code trial slip_sent slip_voided ballot_received ballot_voided \
    paper_received vote_reminder code_vote code_slip code_nomination code_consent code_record \
    code_estate slip_number slip_cancelled vote_received vote_cancelled paper_vote_received \
    phone_confirmed paper_recorded";

const NUMBER_RULE: language::Text = [
    "报为“通知”：变量只有一个，是不超过 6 位的数字；没有链接",
    "register as 通知 (notice): one variable of up to 6 digits, no link",
];

pub fn is_retired_template(name: &str) -> bool {
    RETIRED_TEMPLATES.split(' ').any(|retired| retired == name)
}

/// A template's Chinese title, or its name if it has none.
pub fn template_title(name: &str) -> &str {
    match name {
        "otp_vote" => "投票验证码",
        "otp_owner" => "报名验证码",
        "otp_estate" => "签名验证码",
        "line_entered" => "已代为登记",
        "slip_with_link" | "slip_without_link" => "通知单编号",
        "slip_void" => "通知单作废",
        "ballot_recorded" => "收到电子选票",
        "ballot_void" => "电子选票作废",
        "paper_accepted" => "收到纸质选票",
        "voting_open" => "提醒投票",
        "phone_reached" => "测试通知",
        "claim_confirmed" => "登记已确认",
        "claim_rejected" => "登记未通过",
        "nomination_accepted" => "报名已通过",
        "nomination_rejected" => "报名未通过",
        "objection_answered" => "异议已答复",
        "issue_answered" => "问题已答复",
        "request_answered" => "申请已答复",
        "phone_changed" => "手机号已更改",
        "otp_staff" => "工作人员验证码",
        "reset_link_made" => "重设密码提醒",
        "service_trouble" => "系统故障提醒",
        other => other,
    }
}

impl CodeUse {
    /// The `purpose` that is queued with the code.
    pub const fn purpose(self) -> &'static str {
        match self {
            Self::Voting => "业主大会投票",
            Self::Nomination => "候选人自荐",
            Self::Community => "业主签名、表决或提意见",
        }
    }

    /// Reads a queued code's `purpose`. A stored queue can also hold finer ones.
    fn from_purpose(purpose: &str) -> Self {
        if purpose == Self::Voting.purpose() || purpose == "打开您的电子选票" {
            Self::Voting
        } else if purpose == Self::Community.purpose() {
            Self::Community
        } else {
            Self::Nomination
        }
    }

    pub const fn text(self) -> Text {
        match self {
            Self::Voting => VOTING_CODE,
            Self::Nomination => OWNER_CODE,
            Self::Community => COMMUNITY_CODE,
        }
    }
}

impl Decision {
    pub const fn text(self) -> Text {
        match self {
            Self::ClaimConfirmed => Text::new(
                "claim_confirmed",
                Category::Notice,
                "您的业主登记已经确认。工作人员的答复，可以在登记时用的页面上查看。",
            ),
            Self::ClaimRejected => Text::new(
                "claim_rejected",
                Category::Notice,
                "您的业主登记没有通过。理由可以在登记时用的页面上查看，也可以问工作人员。",
            ),
            Self::NominationAccepted => Text::new(
                "nomination_accepted",
                Category::Notice,
                "您在业主大会的候选人报名已通过资格审查。候选人名单以公示为准。",
            ),
            Self::NominationRejected => Text::new(
                "nomination_rejected",
                Category::Notice,
                "您在业主大会的候选人报名没有通过资格审查。理由可以在报名时用的页面上查看，也可以问工作人员。",
            ),
            Self::LineEntered => Text::new(
                "line_entered",
                Category::Notice,
                "您家对小区事务的意见、表决或联名签名，已由他人代为登记。如果您家没有人签过名，请马上联系街道或居委会。",
            ),
            Self::ObjectionAnswered => Text::new(
                "objection_answered",
                Category::Values,
                "您提出的第 {number} 号异议已有答复，请到业主大会的公开页查看。",
            ),
            // These two omit the reference number, because some providers allow no variables in a
            // notice.
            Self::IssueAnswered => Text::new(
                "issue_answered",
                Category::Notice,
                "您向小区提的问题、意见或异议有了新的答复。请打开小区主页，点“我家”或“议事”查看。",
            ),
            Self::RequestAnswered => Text::new(
                "request_answered",
                Category::Notice,
                "您申请的投票通知单、纸质选票或其他帮助有了答复。请在申请的页面或小区主页的“我家”查看。",
            ),
        }
    }
}

impl Alert {
    pub const fn text(self) -> Text {
        match self {
            Self::PhoneChanged => Text::new(
                "phone_changed",
                Category::Notice,
                "业主名册上您家的手机号已被工作人员更改或删除。如不是您家申请的，房屋也没有转让，请马上联系街道或居委会。",
            ),
        }
    }
}

impl StaffText {
    pub const fn text(self) -> Text {
        match self {
            Self::Code => Text::new(
                "otp_staff",
                Category::Code,
                "验证码 {code}，用于登录工作台或更改账号的安全设置，10 分钟内有效。请不要告诉任何人。",
            ),
            Self::ResetLinkMade => Text::new(
                "reset_link_made",
                Category::Notice,
                "有人为您的工作台账号办理了重设密码。如果不是您要求的，请马上联系街道、居委会或系统管理员。",
            ),
            Self::Trouble => Text::new(
                "service_trouble",
                Category::Notice,
                "您管理的业主表决系统出了问题。请登录工作台，在“系统”页查看原因和办法。",
            ),
        }
    }
}

impl TemplateSet {
    /// Reads `--sms-templates`. A settings file may still name one of sets 1 to 3. It gets set 4,
    /// so that an upgrade does not stop the service.
    pub fn parse(word: &str) -> Option<Self> {
        match word {
            "" | "4" | "3" | "2" | "1" => Some(Self::WithLink),
            "4-no-link" | "3-no-link" => Some(Self::WithoutLink),
            _ => None,
        }
    }

    /// The value of `--sms-templates`.
    pub const fn word(self) -> &'static str {
        match self {
            Self::WithLink => "4",
            Self::WithoutLink => "4-no-link",
        }
    }

    /// Every template that the service can send with this set. `host` is the service's address
    /// without `https://`.
    pub fn registrations(self, signature: &str, host: &str) -> Vec<Registration> {
        let register = |text: Text| {
            let words = text.words(signature, host);
            let has_number = text == Decision::ObjectionAnswered.text();
            Registration {
                name: text.name,
                variables: variables(&words),
                words,
                is_code: text.category == Category::Code,
                rule: if has_number { NUMBER_RULE } else { text.category.rule() },
            }
        };

        let texts = [
            VOTING_CODE,
            OWNER_CODE,
            COMMUNITY_CODE,
            self.slip(),
            SLIP_VOID,
            BALLOT_RECORDED,
            BALLOT_VOID,
            PAPER_ACCEPTED,
            VOTING_OPEN,
            PHONE_REACHED,
        ];
        texts
            .into_iter()
            .chain(Decision::VARIANTS.iter().copied().map(Decision::text))
            .chain(Alert::VARIANTS.iter().copied().map(Alert::text))
            .chain(StaffText::VARIANTS.iter().copied().map(StaffText::text))
            .map(register)
            .collect()
    }

    const fn slip(self) -> Text {
        match self {
            Self::WithLink => SLIP_WITH_LINK,
            Self::WithoutLink => SLIP_WITHOUT_LINK,
        }
    }

    /// The text and its values for a message that was queued with `values`. `None` if these do not
    /// fit the kind.
    pub fn select(self, kind: Kind, values: &Values) -> Option<(Text, Values)> {
        let value = |name: &str| values.get(name).map(|value| value.as_str());
        let halves = || {
            value("serial")?
                .split_once('-')
                .map(|(first, second)| vec![("first", first), ("second", second)])
        };

        let (text, pairs) = match kind {
            Kind::Code => {
                (CodeUse::from_purpose(value("purpose")?).text(), vec![("code", value("code")?)])
            }
            Kind::SlipSent => (self.slip(), halves()?),
            Kind::SlipVoided => (SLIP_VOID, halves()?),
            Kind::BallotReceived => (BALLOT_RECORDED, Vec::new()),
            Kind::BallotVoided => (BALLOT_VOID, Vec::new()),
            Kind::PaperReceived => (PAPER_ACCEPTED, Vec::new()),
            Kind::Trial => (PHONE_REACHED, Vec::new()),
        };

        let to_owned =
            |(name, value): (&str, &str)| (name.to_owned(), Zeroizing::new(value.to_owned()));
        Some((text, pairs.into_iter().map(to_owned).collect()))
    }
}

/// Lists the variable names in braces. This avoids full parsing, so it works even with an invalid
/// signature.
pub fn variables(words: &str) -> Vec<String> {
    words.split('{').skip(1).filter_map(|rest| Some(rest.split_once('}')?.0.to_owned())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::message::template::Template;

    const SIGNATURE: &str = "长春市朝阳区湖光社区居委";
    const HOST: &str = "vote.example.cn";
    const SETS: [TemplateSet; 2] = [TemplateSet::WithLink, TemplateSet::WithoutLink];

    #[test]
    fn templates_meet_carrier_rules_and_omit_the_convener() {
        for set in SETS {
            for Registration { name, words, variables, is_code, .. } in
                set.registrations(SIGNATURE, HOST)
            {
                assert_eq!(Template::parse(&words).unwrap().variables(), variables, "{words}");
                assert_eq!(words.contains("验证码"), is_code, "{words}");
                assert!(
                    !is_code
                        || (variables == ["code"]
                            && !words.contains("联系")
                            && !words.contains("电话")),
                    "{words}"
                );
                assert_eq!(words.contains(HOST), name == "slip_with_link", "{words}");
                assert!(!is_retired_template(name), "{name} has meant another text");
                for word in ["筹备组", "业委会", "业主委员会", "票单", "纸质票", "测试", "}{"]
                {
                    assert!(!words.contains(word), "{words}");
                }
            }
        }

        let linkless = TemplateSet::WithoutLink.registrations(SIGNATURE, HOST);
        assert!(linkless.iter().all(|template| !template.words.contains(HOST)));
    }

    #[test]
    fn every_stored_message_gets_a_registered_template() {
        let code = |purpose| vec![("code", "402917"), ("purpose", purpose)];
        let serial = || vec![("serial", "K7P4-92XD")];
        let messages = [
            (Kind::Code, code("业主大会投票"), "otp_vote"),
            (Kind::Code, code("打开您的电子选票"), "otp_vote"),
            (Kind::Code, code("候选人自荐"), "otp_owner"),
            (Kind::Code, code("同意被推荐"), "otp_owner"),
            (Kind::Code, code("下载选举档案"), "otp_owner"),
            (Kind::Code, code("业主签名、表决或提意见"), "otp_estate"),
            (Kind::SlipSent, serial(), "slip_with"),
            (Kind::SlipVoided, serial(), "slip_void"),
            (Kind::BallotReceived, vec![], "ballot_recorded"),
            (Kind::BallotVoided, vec![], "ballot_void"),
            (Kind::PaperReceived, vec![], "paper_accepted"),
            (Kind::Trial, vec![], "phone_reached"),
        ];

        for set in SETS {
            let registered = set.registrations(SIGNATURE, HOST);
            for (kind, pairs, expected) in &messages {
                let values: Values = pairs
                    .iter()
                    .map(|(name, value)| ((*name).to_owned(), Zeroizing::new((*value).to_owned())))
                    .collect();
                let (text, values) = set.select(*kind, &values).unwrap();

                assert!(text.name.starts_with(expected), "{text:?}");
                assert!(registered.iter().any(|template| template.name == text.name), "{text:?}");
                text.template(SIGNATURE, HOST).unwrap().render(&values).unwrap();
            }
        }
    }
}
