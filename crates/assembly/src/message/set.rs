//! The sets of templates that an operator can have registered, and the texts of the third and
//! fourth set.
//!
//! The third set follows the same carrier rules as the second ([`super::text`]). It matches the web
//! app's wording and calls the convener 工作人员 (staff), since the convening body varies. A template
//! name is never reused for different text, so gateways cannot confuse sets. The fourth set adds
//! two [`Decision`]s, the [`Alert`]s and the [`StaffText`]s, and rewords the paper ballot message.

use yepiao_election::language;
use zeroize::Zeroizing;

use super::kind::Kind;
use super::template::Template;
use super::text::{COMMUNITY_PURPOSE, Category, Text, Values};

/// The templates that the operator has registered.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TemplateSet {
    First,
    Second,
    Third,
    /// The third set for operators whose carrier does not approve or deliver a link. Only the
    /// slip's message differs.
    ThirdWithoutLink,
    Fourth,
    FourthWithoutLink,
}

/// The outcome of an owner's submission. The first two sets have no templates for these.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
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
    /// An issue, comment or consultation objection has a new reply. Fourth set only.
    IssueAnswered,
    /// The staff have answered a request for a slip, for paper or for help. Only in the fourth set.
    RequestAnswered,
}

/// A staff action that an owner should check. Only the fourth set has texts for these.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Alert {
    /// The recipient's number is no longer registered to an owner on the roll.
    PhoneChanged,
}

/// A message to staff or the operator that is not tied to a community. Fourth set only.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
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
    /// Registration instructions in Chinese and English. The first set has none.
    pub rule: Option<language::Text>,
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
pub const PAPER_RECORDED: Text = Text::new(
    "paper_recorded",
    Category::Notice,
    "已收到您的纸质选票，以它为准，之前投过的电子选票不再计票。如果您没有交过纸质选票，请马上联系居委会。",
);
/// Replaces [`PAPER_RECORDED`], which owners misread as saying that someone had voted by phone in
/// their name.
const PAPER_ACCEPTED: Text = Text::new(
    "paper_accepted",
    Category::Notice,
    "已收到您的纸质选票，计票时以它为准。如果您没有交过纸质选票，请马上联系居委会。",
);
const VOTING_OPEN: Text = Text::new(
    "voting_open",
    Category::Notice,
    "业主大会正在投票，请在截止前用投票通知单或纸质选票投票。投不投、怎么投由您决定；已经投过的不用再投。",
);
const PHONE_REACHED: Text =
    Text::new("phone_reached", Category::Notice, "您的手机可以收到业主大会的短信通知，不用回复。");

/// The `purpose` values that the flows use for voting codes.
const VOTING_PURPOSES: [&str; 2] = ["业主大会投票", "打开您的电子选票"];

const NUMBER_RULE: language::Text = [
    "报为“通知”：变量只有一个，是不超过 6 位的数字；没有链接",
    "register as 通知 (notice): one variable of up to 6 digits, no link",
];

/// A template's Chinese title. Templates in the first two sets use their name instead.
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
        "paper_recorded" | "paper_accepted" => "收到纸质选票",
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

impl Decision {
    const ALL: [Self; 8] = [
        Self::ClaimConfirmed,
        Self::ClaimRejected,
        Self::NominationAccepted,
        Self::NominationRejected,
        Self::ObjectionAnswered,
        Self::LineEntered,
        Self::IssueAnswered,
        Self::RequestAnswered,
    ];

    pub const fn is_in_third_set(self) -> bool {
        !matches!(self, Self::IssueAnswered | Self::RequestAnswered)
    }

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
    const ALL: [Self; 1] = [Self::PhoneChanged];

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
    const ALL: [Self; 3] = [Self::Code, Self::ResetLinkMade, Self::Trouble];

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
    /// The accepted values of `--sms-templates`.
    pub const WORDS: [&'static str; 6] = ["1", "2", "3", "3-no-link", "4", "4-no-link"];

    pub fn parse(word: &str) -> Option<Self> {
        let sets = [
            Self::First,
            Self::Second,
            Self::Third,
            Self::ThirdWithoutLink,
            Self::Fourth,
            Self::FourthWithoutLink,
        ];
        Self::WORDS.into_iter().zip(sets).find_map(|(name, set)| (name == word).then_some(set))
    }

    /// Whether it has the texts of the third set.
    pub const fn includes_third(self) -> bool {
        !matches!(self, Self::First | Self::Second)
    }

    /// Whether this is the fourth set, with or without the link.
    pub const fn is_fourth(self) -> bool {
        matches!(self, Self::Fourth | Self::FourthWithoutLink)
    }

    pub const fn includes_decision(self, decision: Decision) -> bool {
        if decision.is_in_third_set() { self.includes_third() } else { self.is_fourth() }
    }

    /// Whether the message with a slip's serial says where to enter it.
    pub const fn has_link(self) -> bool {
        !matches!(self, Self::ThirdWithoutLink | Self::FourthWithoutLink)
    }

    /// Every template that the service can send with this set. `host` is the service's address
    /// without `https://`.
    pub fn registrations(self, signature: &str, host: &str) -> Vec<Registration> {
        let register = |name, words: String, is_code, rule| Registration {
            name,
            variables: variables(&words),
            words,
            is_code,
            rule,
        };
        let register_text = |text: Text| {
            let rule = if text == Decision::ObjectionAnswered.text() {
                NUMBER_RULE
            } else {
                text.category.rule()
            };
            register(
                text.name,
                text.words(signature, host),
                text.category == Category::Code,
                Some(rule),
            )
        };

        match self {
            Self::First => Kind::ALL
                .into_iter()
                .map(|kind| {
                    register(kind.word(), kind.words(signature, host), kind == Kind::Code, None)
                })
                .chain([register_text(Text::REMINDER)])
                .collect(),
            Self::Second => Text::ALL
                .into_iter()
                .chain([Text::RECORD_CODE, Text::REMINDER, Text::COMMUNITY_CODE])
                .map(register_text)
                .collect(),
            Self::Third | Self::ThirdWithoutLink | Self::Fourth | Self::FourthWithoutLink => [
                VOTING_CODE,
                OWNER_CODE,
                COMMUNITY_CODE,
                self.slip(),
                SLIP_VOID,
                BALLOT_RECORDED,
                BALLOT_VOID,
                self.paper(),
                VOTING_OPEN,
                PHONE_REACHED,
            ]
            .into_iter()
            .chain(
                Decision::ALL
                    .into_iter()
                    .filter(|decision| self.includes_decision(*decision))
                    .map(Decision::text),
            )
            .chain(Alert::ALL.into_iter().filter(|_| self.is_fourth()).map(Alert::text))
            .chain(StaffText::ALL.into_iter().filter(|_| self.is_fourth()).map(StaffText::text))
            .map(register_text)
            .collect(),
        }
    }

    const fn slip(self) -> Text {
        if self.has_link() { SLIP_WITH_LINK } else { SLIP_WITHOUT_LINK }
    }

    const fn paper(self) -> Text {
        if self.is_fourth() { PAPER_ACCEPTED } else { PAPER_RECORDED }
    }

    /// The reminder to vote.
    pub const fn reminder(self) -> Text {
        if self.includes_third() { VOTING_OPEN } else { Text::REMINDER }
    }

    /// The names of the templates that carry the codes of this use.
    pub fn code_templates(self, code_use: CodeUse) -> &'static [&'static str] {
        match (self, code_use) {
            (Self::First, _) => &["code"],
            (Self::Second, CodeUse::Voting) => &["code_vote", "code_slip"],
            (Self::Second, CodeUse::Nomination) => {
                &["code_nomination", "code_consent", "code_record"]
            }
            (Self::Second, CodeUse::Community) => &[Text::COMMUNITY_CODE.name],
            (_, CodeUse::Voting) => &[VOTING_CODE.name],
            (_, CodeUse::Nomination) => &[OWNER_CODE.name],
            (_, CodeUse::Community) => &[COMMUNITY_CODE.name],
        }
    }

    /// The name, template and values of a message that was queued with `values`. `None` if these do
    /// not fit the kind.
    pub fn select(
        self,
        kind: Kind,
        values: &Values,
        signature: &str,
        host: &str,
    ) -> Option<(&'static str, Template, Values)> {
        let (text, values) = match self {
            Self::First => {
                return Some((kind.word(), kind.template(signature, host).ok()?, values.clone()));
            }
            Self::Second => Text::of(kind, values)?,
            Self::Third | Self::ThirdWithoutLink | Self::Fourth | Self::FourthWithoutLink => {
                self.select_third(kind, values)?
            }
        };
        Some((text.name, text.template(signature, host).ok()?, values))
    }

    fn select_third(self, kind: Kind, values: &Values) -> Option<(Text, Values)> {
        let value = |name: &str| values.get(name).map(|value| value.as_str());
        let halves = || {
            value("serial")?
                .split_once('-')
                .map(|(first, second)| vec![("first", first), ("second", second)])
        };

        let (text, pairs) = match kind {
            Kind::Code if VOTING_PURPOSES.contains(&value("purpose")?) => {
                (VOTING_CODE, vec![("code", value("code")?)])
            }
            Kind::Code if value("purpose")? == COMMUNITY_PURPOSE => {
                (COMMUNITY_CODE, vec![("code", value("code")?)])
            }
            Kind::Code => (OWNER_CODE, vec![("code", value("code")?)]),
            Kind::SlipSent => (self.slip(), halves()?),
            Kind::SlipVoided => (SLIP_VOID, halves()?),
            Kind::BallotReceived => (BALLOT_RECORDED, Vec::new()),
            Kind::BallotVoided => (BALLOT_VOID, Vec::new()),
            Kind::PaperReceived => (self.paper(), Vec::new()),
            Kind::Trial => (PHONE_REACHED, Vec::new()),
        };

        Some((
            text,
            pairs
                .into_iter()
                .map(|(name, value)| (name.to_owned(), Zeroizing::new(value.to_owned())))
                .collect(),
        ))
    }
}

/// Lists the variable names in braces. This avoids full parsing, so it works even with an invalid
/// signature.
pub fn variables(words: &str) -> Vec<String> {
    words.split('{').skip(1).filter_map(|rest| Some(rest.split_once('}')?.0.to_owned())).collect()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    const SIGNATURE: &str = "长春市朝阳区湖光社区居委";
    const HOST: &str = "vote.example.cn";

    #[test]
    fn newer_template_sets_meet_carrier_rules_and_omit_the_convener() {
        for set in [
            TemplateSet::Third,
            TemplateSet::ThirdWithoutLink,
            TemplateSet::Fourth,
            TemplateSet::FourthWithoutLink,
        ] {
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
                for word in ["筹备组", "业委会", "业主委员会", "票单", "纸质票", "测试", "}{"]
                {
                    assert!(!words.contains(word), "{words}");
                }
            }
        }

        assert!(
            TemplateSet::ThirdWithoutLink
                .registrations(SIGNATURE, HOST)
                .iter()
                .all(|template| !template.words.contains(HOST))
        );
    }

    #[test]
    fn template_set_4_extends_set_3_and_replaces_one_template() {
        for (third, fourth) in [
            (TemplateSet::Third, TemplateSet::Fourth),
            (TemplateSet::ThirdWithoutLink, TemplateSet::FourthWithoutLink),
        ] {
            let third = third.registrations(SIGNATURE, HOST);
            let fourth = fourth.registrations(SIGNATURE, HOST);
            let subtract = |all: &[Registration], others: &[Registration]| -> Vec<&str> {
                all.iter()
                    .filter(|template| !others.contains(template))
                    .map(|template| template.name)
                    .collect()
            };

            assert_eq!(subtract(&third, &fourth), ["paper_recorded"]);
            let added = subtract(&fourth, &third);
            let expected = [
                "paper_accepted",
                "issue_answered",
                "request_answered",
                "phone_changed",
                "otp_staff",
                "reset_link_made",
                "service_trouble",
            ];
            assert_eq!((third.len(), added), (16, expected.to_vec()));
        }
    }

    #[test]
    fn a_template_name_has_the_same_text_in_every_set() {
        let sets = TemplateSet::WORDS.map(|word| TemplateSet::parse(word).unwrap());
        let all: Vec<Registration> =
            sets.into_iter().flat_map(|set| set.registrations(SIGNATURE, HOST)).collect();
        let names: BTreeSet<&str> = all.iter().map(|template| template.name).collect();
        let texts: BTreeSet<(&str, &str)> =
            all.iter().map(|template| (template.name, template.words.as_str())).collect();
        assert_eq!(names.len(), texts.len());
    }

    #[test]
    fn messages_only_use_templates_from_the_selected_set() {
        for set in TemplateSet::WORDS.map(|word| TemplateSet::parse(word).unwrap()) {
            let names: Vec<&str> =
                set.registrations(SIGNATURE, HOST).iter().map(|template| template.name).collect();
            for kind in Kind::ALL {
                let pairs: &[(&str, &str)] = match kind {
                    Kind::Code => &[("code", "402917"), ("purpose", "业主大会投票")],
                    Kind::SlipSent | Kind::SlipVoided => &[("serial", "K7P4-92XD")],
                    Kind::Trial
                    | Kind::BallotReceived
                    | Kind::BallotVoided
                    | Kind::PaperReceived => &[],
                };
                let values: Values = pairs
                    .iter()
                    .map(|(name, value)| ((*name).to_owned(), Zeroizing::new((*value).to_owned())))
                    .collect();
                let (name, template, values) = set.select(kind, &values, SIGNATURE, HOST).unwrap();
                assert!(
                    names.contains(&name) && template.render(&values).is_ok(),
                    "{set:?} {kind:?}"
                );
            }

            assert!(names.contains(&set.reminder().name));
            for code_use in [CodeUse::Voting, CodeUse::Nomination, CodeUse::Community] {
                assert!(
                    set.code_templates(code_use).iter().all(|name| names.contains(name)),
                    "{set:?} {code_use:?}"
                );
            }
        }
    }
}
