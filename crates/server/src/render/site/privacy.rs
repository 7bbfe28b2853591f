//! The privacy notice (个人信息处理规则) at `/privacy`.
//!
//! Article 17 of the Personal Information Protection Law (个人信息保护法) requires it to state who
//! processes the data and how to contact them, which data is processed, why, how and for how long,
//! and how people can exercise their rights. It must be public and easy to read and save, so it is
//! plain HTML. The data categories and retention periods come from the table that controls erasure.

use maud::{DOCTYPE, Html, html};
use yepiao_election::language::{Language, Text};
use yepiao_flows::base::expiry::ERASURE_NOTICE_DAYS;
use yepiao_flows::upkeep::retention::table::{DATA_KINDS, DataKind};

use crate::render::site::{Site, privacy_path};

pub(crate) const STYLE: &str = include_str!("privacy.css");
pub(crate) const STYLE_PATH: &str = "/privacy.css";

/// The companies that get personal data from the service.
#[derive(Debug, Clone, Copy)]
pub struct Recipients {
    /// Who sends the SMS; `None` if none leave the service.
    pub(crate) sms_provider: Option<Text>,
    pub(crate) has_real_name_service: bool,
}

const TITLE: Text = ["个人信息处理规则", "How we handle your personal data"];

const SUMMARY: [Text; 6] = [
    [
        "您的信息只用来办业主大会和小区的共同事务：核对业主身份、征询意见、表决、计票和备案。",
        "Your data is used only for the owners' assembly and community business: verifying owners, consulting them, voting, counting and filing the result.",
    ],
    [
        "房号、面积、姓，以及哪一户参加了投票，会公开一段时间，让大家核对。",
        "Flat numbers, areas, surnames and which homes took part are public for a time, so that everybody can check them.",
    ],
    [
        "工作人员能看到您家投没投，名单上没有您的选择。",
        "Staff can see whether your home has voted. The list does not show your choice.",
    ],
    ["您的手机号和证件号码不公开。", "Your phone number and ID number are not published."],
    [
        "电子选票先在您的手机上加密，再送出。不公布单张选票。负责计票和监督的人能看到精确的面积合计，可能推算出个别住户的选择。",
        "An electronic ballot is encrypted on your phone before it is sent. Individual ballots are not published. Those who count and supervise see exact area totals, which can reveal a household's choice.",
    ],
    [
        "会议公告写明记名投票的，选票上有您的房号和签名，计票人会看到您的选择；有的地方还规定张贴每户的选择。",
        "If the meeting notice announces signed ballots, yours shows your flat and signature, and the tellers see your choices. Some places also require each flat's choices to be posted.",
    ],
];

const ORGANISERS: Text = [
    "每次表决由您小区的筹备组、业委会或居委会组织，名册由他们提供和更正。他们的电话印在投票通知单和会议公告上。",
    "Each vote is organised by your community's preparatory group, owners' committee or residents' committee, which supplies and corrects the roll. Its phone number is on your slip and on the meeting notice.",
];

const OPERATOR_UNKNOWN: Text = [
    "还没有填写，请问小区的工作人员或居委会",
    "Not stated yet. Ask your community's staff or the residents' committee",
];

const PROCESSING: [Text; 8] = [
    [
        "信息来自工作人员导入的业主名册、送达和收票的记录，以及您自己填写、上传的内容。",
        "The data comes from the roll that staff import, their records of deliveries and paper \
         ballots, and what you type or upload.",
    ],
    [
        "名册上的姓名、手机号和您上传的材料，加密保存在本网站的服务器上。工作人员查看，会留下记录。",
        "Names and phone numbers on the roll, and documents that you upload, are stored encrypted on this site's server. Staff access to them is logged.",
    ],
    [
        "意见调查、草案意见和记名表决不保密：筹备组或业委会的人和街道、社区能看到您的姓名和答复，汇总表可以交给主管部门。公开的只有合计、各楼层的费用分摊和答复过的草案意见，都不写姓名；从分摊，或者人少时从面积合计，可能推算出个别住户的选择。",
        "Surveys, comments on drafts and recorded votes are not secret: the chair, the members \
         and the supervisors see your name with your answer, and the summary table may be given \
         to the authorities. Only totals, answered comments and each floor's share of a cost are \
         published, without names. Cost shares may reveal what a home chose, and so may area \
         totals when few homes take part.",
    ],
    [
        "联名的名单，只有发起人和街道、社区的监督人能看到，业委会和物业看不到。递交以后只公布合计。",
        "Only a petition's initiator and the supervisors can see who signed it. The committee and \
         the property company do not. Once it is submitted, only totals are published.",
    ],
    [
        "证件号码是敏感信息，只用来分清同名的业主、核对身份。名册导入以后，只留末四位和一段用来比对的摘要。",
        "An ID number is sensitive. It is used only to verify your identity and to tell apart owners with the same name. After the import, only its last four characters and a keyed hash are kept.",
    ],
    [
        "没填完的内容、回执和查询用的编号，会存在您自己的浏览器里。本网站没有广告，也不跟踪您。",
        "Unfinished forms, receipts and reference numbers are stored in your own browser. This site has no advertising and does not track you.",
    ],
    [
        "勾选“记住这部手机”，浏览器会把您的房号和姓名在 Cookie 里存 180 天，在“我家”退出就删除。发起联名的浏览器，把这份联名的编号存 210 天。",
        "If you tick “Remember this phone”, your browser keeps your flat and name in a cookie for 180 days, or until you sign out in “My Home”. If you start a petition, your browser stores its ID for 210 days.",
    ],
    [
        "不想用手机，可以向工作人员要纸质选票，一样有效。",
        "If you would rather not use a phone, ask staff for a paper ballot. It counts the same.",
    ],
];

const AUTHORITIES: Text = [
    "街道、社区指导和监督表决，可以查看表决的材料，并收到备案材料。",
    "The subdistrict office and residents' committee supervise the vote. They can see its documents and receive the filing.",
];
const PROPERTY_COMPANY: Text = [
    "物业看不到名册。您在议事厅提的问题交给物业办时，物业能看到原文和照片；姓名、房号、联系方式，您同意哪项才给哪项。",
    "The property company cannot see the roll. If it is assigned an issue that you raised, it can see your text and photos. It sees your name, flat or contact details only if you agree.",
];
const SMS_RECIPIENT: Text = [
    "：给您发短信时，得到您的手机号和短信内容。",
    " gets your phone number and the text whenever you are sent an SMS.",
];
const REAL_NAME_RECIPIENT: Text = [
    "您选择官方实名认证时，是在认证机构的页面上核验。本网站只收到您的姓名和证件号码的末四位。",
    "If you choose the real-name service, it verifies your identity on its own page. This site \
     gets only your name and the last four characters of your ID number.",
];

/// Each right, and how to use it.
const RIGHTS: [[Text; 2]; 5] = [
    [
        ["查看、复制", "See and copy"],
        [
            "带上身份证件，找小区的工作人员或运营单位。",
            "Bring an ID document to your community's staff or to the operator.",
        ],
    ],
    [
        ["更正", "Correct"],
        [
            "名册有错，请在小区的公开页上办业主登记或提出异议，也可以找工作人员。",
            "If the roll is wrong, register or object on your community's public page, or ask a \
             staff member.",
        ],
    ],
    [
        ["撤回", "Withdraw"],
        [
            "还没处理的业主登记，可以在登记时用的页面上撤回，内容立即删除。候选人报名也可以撤回；已经公示的，保留到下面写的期限。",
            "You can withdraw a pending registration on the page where you submitted it, and it \
             will be erased immediately. You can also withdraw a nomination. A nomination that \
             has already been published is kept for the period listed below.",
        ],
    ],
    [
        ["删除", "Erase"],
        [
            "到了下面写的期限，系统会删除。要求提前删除，请找运营单位；作为表决证据的材料，要保存到期满。",
            "The service erases data at the end of the periods below. To request earlier erasure, \
             contact the operator. Evidence of a vote is kept until its retention period ends.",
        ],
    ],
    [
        ["询问、投诉", "Questions and complaints"],
        [
            "您可以要求运营单位解释这些规则。要求被拒绝的，可以向网信部门投诉，或向人民法院起诉。",
            "You can ask the operator to explain these rules. If a request is refused, you can complain to the cyberspace administration or go to court.",
        ],
    ],
];

/// Describes the cases in which data is retained for longer than the listed periods.
fn describe_exceptions() -> Text<String> {
    [
        format!(
            "表决的材料到期后，系统先通知工作人员，至少再过 {ERASURE_NOTICE_DAYS} 天才删除。有诉讼或投诉时，可以暂停删除。备份里的信息，随旧备份一起删除。公开期间别人已经保存的内容，本网站收不回来。"
        ),
        format!(
            "When a poll's documents expire, the service notifies the staff and erases them at least {ERASURE_NOTICE_DAYS} days later. Erasure can be put on hold during a lawsuit or a complaint. Data in a backup is erased when that backup is deleted. This site cannot delete copies that others saved while it was public."
        ),
    ]
}

/// Renders the notice as a complete page.
pub fn render(site: &Site, recipients: Recipients, language: Language) -> String {
    let localise = |text: Text| language.select(text);
    let other_language = language.select([Language::English, Language::Chinese]);
    let setting = |value: Option<&str>| match value {
        Some(value) => html! { dd lang="zh-CN" { b { (value) } } },
        None => html! { dd { (localise(OPERATOR_UNKNOWN)) } },
    };

    let page = html! {
        (DOCTYPE)
        html lang=(language.tag()) {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta name="color-scheme" content="light";
                title { (localise(TITLE)) (localise([" · 业票", " · Yepiao"])) }
                link rel="stylesheet" href=(STYLE_PATH);
            }
            body {
                header {
                    a href="/" { (localise(["业票首页", "Home"])) }
                    a href=(privacy_path(other_language)) lang=(other_language.tag()) { (localise(["English", "中文"])) }
                }
                main {
                    h1 { (localise(TITLE)) }
                    div.panel { ul { @for text in SUMMARY { li { (localise(text)) } } } }

                    h2 { (localise(["谁在处理您的信息", "Who handles your data"])) }
                    dl {
                        dt { (localise(["本网站的运营单位", "The operator of this site"])) }
                        (setting(site.operator.as_deref()))
                        dt { (localise(["联系方式", "Contact"])) }
                        (setting(site.contact.as_deref()))
                    }
                    p { (localise(ORGANISERS)) }

                    h2 { (localise(["怎样处理", "How it is handled"])) }
                    ul { @for text in PROCESSING { li { (localise(text)) } } }

                    h2 { (localise(["还有谁会得到", "Who else receives it"])) }
                    ul {
                        @if let Some(provider) = recipients.sms_provider {
                            li { b { (localise(provider)) } (localise(SMS_RECIPIENT)) }
                        }
                        @if recipients.has_real_name_service { li { (localise(REAL_NAME_RECIPIENT)) } }
                        li { (localise(AUTHORITIES)) }
                        li { (localise(PROPERTY_COMPANY)) }
                    }

                    h2 { (localise(["您的权利，怎样办理", "Your rights, and how to use them"])) }
                    @for [right, how] in RIGHTS { h3 { (localise(right)) } p { (localise(how)) } }

                    h2 { (localise(["哪些信息公开，公开多久", "What is public, and for how long"])) }
                    @for kind in DATA_KINDS.iter().filter(|kind| kind.is_public()) {
                        (render_kind(kind, language))
                    }

                    h2 {
                        (localise([
                            "哪些信息不公开，保存多久",
                            "What is not public, and how long it is kept"
                        ]))
                    }
                    @for kind in DATA_KINDS.iter().filter(|kind| !kind.is_public()) {
                        (render_kind(kind, language))
                    }
                    p { (language.select(describe_exceptions())) }
                }
                (site.render_footer(language, "/help/owners"))
            }
        }
    };
    page.into_string()
}

fn render_kind(kind: &DataKind, language: Language) -> Html {
    html! {
        div.kind {
            h3 { (language.select(kind.description)) }
            dl {
                dt { (language.select(["为什么", "Why"])) }
                dd { (language.select(kind.purpose)) }
                @if !kind.is_public() {
                    dt { (language.select(["给谁看", "Who can see it"])) }
                    dd { (language.select(kind.audience)) }
                }
                dt { (language.select(["到何时", "Until"])) }
                dd { (language.select(kind.until.descriptions())) }
            }
        }
    }
}
