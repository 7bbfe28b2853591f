//! Lists every kind of personal data with its purpose, audience and retention period. The staff
//! pages and `/privacy` show this table, and `docs/reference/privacy.md` and
//! `docs/manual/security.md` have copies.

use yepiao_election::language::Text;

use crate::base::expiry::{
    CLAIM_RETENTION_DAYS, IMPORT_RETENTION_DAYS, ISSUE_RETENTION_YEARS, LIST_RETENTION_YEARS,
    MAX_TERM_YEARS, PETITION_RETENTION_DAYS, PHOTO_RETENTION_DAYS, RECORD_PUBLIC_DAYS,
    ROLL_RETENTION_YEARS, SIGN_IN_RETENTION_DAYS,
};
use crate::owners::identity_checks::RETENTION_YEARS as CHECK_RETENTION_YEARS;

/// The national rules' `retention_years`: how long data are kept after a result or after a
/// committee's term.
const DEFAULT_YEARS: i64 = 3;

/// A kind of personal data, in Chinese and English.
pub struct DataKind {
    pub description: Text,
    pub purpose: Text,
    pub audience: Text,
    pub until: RetentionLimit,
}

impl DataKind {
    pub fn is_public(&self) -> bool {
        self.audience == AUDIENCE_PUBLIC
    }
}

/// How long data are kept.
#[derive(Clone, Copy)]
pub enum RetentionLimit {
    RollPeriod,
    VotingEnd,
    ResultFinal,
    PublicRecord,
    LongestTerm,
    PollRetention,
    List,
    Petition,
    TakeDown,
    OldRoll,
    NextCommittee,
    Import,
    Claim,
    IdPhoto,
    IdentityCheck,
    Issue,
    WithinADay,
    SignIn,
    CommunityDeleted,
}

impl RetentionLimit {
    /// Describes the retention limit in Chinese and English, including its actual duration.
    pub fn descriptions(self) -> Text<String> {
        match self {
            Self::RollPeriod => {
                ["名册公示期满".into(), "the roll's display period ends".into()]
            }
            Self::VotingEnd => ["投票截止".into(), "voting ends".into()],
            Self::ResultFinal => {
                ["结果生效或表决取消".into(), "the result is final or the poll cancelled".into()]
            }
            Self::PublicRecord => [
                format!("结果生效或表决取消后 {RECORD_PUBLIC_DAYS} 天"),
                format!(
                    "{RECORD_PUBLIC_DAYS} days after the result is final or the poll cancelled"
                ),
            ],
            Self::LongestTerm => [
                format!(
                    "结果生效后 {MAX_TERM_YEARS} 年（最长任期）；表决取消后 {RECORD_PUBLIC_DAYS} 天"
                ),
                format!(
                    "{MAX_TERM_YEARS} years after the result is final (the longest term); {RECORD_PUBLIC_DAYS} days after a cancellation"
                ),
            ],
            Self::PollRetention => {
                let committee_years = MAX_TERM_YEARS.saturating_add(DEFAULT_YEARS);
                [
                    format!(
                        "结果生效或表决取消后 {DEFAULT_YEARS} 年；选举业委会的 {committee_years} 年。当地或表决规则规定得更长的，按规定"
                    ),
                    format!(
                        "{DEFAULT_YEARS} years after the result is final or the poll cancelled ({committee_years} for a committee election), unless local law or the poll's rules require longer"
                    ),
                ]
            }
            Self::List => [
                format!("结束后 {LIST_RETENTION_YEARS} 年；记名表决，当地规定得更长的，按规定"),
                format!("{LIST_RETENTION_YEARS} years after the consultation ends, or longer for a recorded vote if local law requires it"),
            ],
            Self::Petition => [
                format!(
                    "递交后 {LIST_RETENTION_YEARS} 年；没有递交的，放弃或到期后 {PETITION_RETENTION_DAYS} 天"
                ),
                format!(
                    "{LIST_RETENTION_YEARS} years after it is submitted, or {PETITION_RETENTION_DAYS} days after it is abandoned or expires"
                ),
            ],
            Self::TakeDown => [
                format!("撤下后 {LIST_RETENTION_YEARS} 年"),
                format!("{LIST_RETENTION_YEARS} years after it is taken down"),
            ],
            Self::OldRoll => [
                format!("被新版替换满 {ROLL_RETENTION_YEARS} 年，并且用过它的表决都已到期"),
                format!(
                    "{ROLL_RETENTION_YEARS} years after it was replaced, or longer while the polls that used it are kept"
                ),
            ],
            Self::NextCommittee => ["下一届业委会产生".into(), "the next committee takes office".into()],
            Self::Import => [
                format!("导入完成或放弃；没人处理的，最迟 {IMPORT_RETENTION_DAYS} 天"),
                format!(
                    "the import is completed or discarded; {IMPORT_RETENTION_DAYS} days at most"
                ),
            ],
            Self::Claim => [
                format!("处理后 {CLAIM_RETENTION_DAYS} 天；撤回的当即删除"),
                format!("{CLAIM_RETENTION_DAYS} days after the decision; at once if withdrawn"),
            ],
            Self::IdPhoto => [
                format!("核对后 {PHOTO_RETENTION_DAYS} 天；用来打开过选票的，那次表决结束后 {CLAIM_RETENTION_DAYS} 天；打开选票前撤回的，当即删除"),
                format!("{PHOTO_RETENTION_DAYS} days after the review or, if it opened a ballot, {CLAIM_RETENTION_DAYS} days after that poll is final; at once if withdrawn before that"),
            ],
            Self::IdentityCheck => [
                format!("核验后 {CHECK_RETENTION_YEARS} 年；没有核验的申请，一天以内"),
                format!("{CHECK_RETENTION_YEARS} years after the check; unconfirmed requests within a day"),
            ],
            Self::Issue => [
                format!("最后一次办理后 {ISSUE_RETENTION_YEARS} 年"),
                format!("{ISSUE_RETENTION_YEARS} years after it was last handled"),
            ],
            Self::WithinADay => [
                "短信：发出或作废时，其中号码为查询是否送到最多再留一天；其余的：一天以后".into(),
                "an SMS is sent or abandoned (its number is kept up to a day longer for the delivery report); everything else is kept for a day".into(),
            ],
            Self::SignIn => [
                format!("{SIGN_IN_RETENTION_DAYS} 天以后"),
                format!("{SIGN_IN_RETENTION_DAYS} days have passed"),
            ],
            Self::CommunityDeleted => [
                "小区不再使用，由运营方整个删除".into(),
                "the community leaves and the operator erases it".into(),
            ],
        }
    }
}

const AUDIENCE_PUBLIC: Text = ["所有人", "everybody"];
const AUDIENCE_SERVICE: Text = ["只有系统自己", "the system only"];
const AUDIENCE_STAFF: Text = ["有职责的工作人员", "authorised staff"];
const PURPOSE_EVIDENCE: Text = ["有争议时作证据", "evidence in a dispute"];

/// All kinds of personal data, ordered from most to least public.
pub const DATA_KINDS: &[DataKind] = &[
    DataKind {
        description: ["名册公示：房号、面积、姓", "the published roll: flat, area, surname"],
        purpose: ["让业主核对", "lets owners check it"],
        audience: AUDIENCE_PUBLIC,
        until: RetentionLimit::RollPeriod,
    },
    DataKind {
        description: [
            "公示后更正的房屋：房号、更正前后的面积和姓",
            "corrections to the roll: flat, old and new area and surname",
        ],
        purpose: ["让业主核对更正", "lets owners check the correction"],
        audience: AUDIENCE_PUBLIC,
        until: RetentionLimit::VotingEnd,
    },
    DataKind {
        description: ["参加名单：房号、面积、姓", "who took part: flat, area, surname"],
        purpose: ["发现冒名投票", "reveals votes cast in someone else's name"],
        audience: AUDIENCE_PUBLIC,
        until: RetentionLimit::ResultFinal,
    },
    DataKind {
        description: [
            "公开档案：房号、面积、姓、加密的选票、经手纸票的人；记名投票还有精确面积和核验人",
            "the public record: flat, area, surname, encrypted ballots, who handled paper ballots and, in a named vote, exact areas and who checked each voter",
        ],
        purpose: ["人人可以核对选票和人数", "lets anyone check the ballots and head counts"],
        audience: AUDIENCE_PUBLIC,
        until: RetentionLimit::PublicRecord,
    },
    DataKind {
        description: [
            "不再公开的档案，以及无记名投票的完整档案（有精确面积和核验人姓名）",
            "the record once it is no longer public, and a secret ballot's full record, with exact areas and who checked each voter",
        ],
        purpose: PURPOSE_EVIDENCE,
        audience: [
            "小区的工作人员、验证过身份的业主；完整档案只给负责计票和监督的人；每次下载都留下记录",
            "community staff and verified owners; for the full record, only those who count and supervise (each download is logged)",
        ],
        until: RetentionLimit::PollRetention,
    },
    DataKind {
        description: [
            "候选人的照片、楼栋、年龄段、政治面貌、职业、简历、设想",
            "candidates' photo, building, age band, party, occupation, résumé and plans",
        ],
        purpose: ["业主了解候选人", "tells owners about the candidates"],
        audience: AUDIENCE_PUBLIC,
        until: RetentionLimit::LongestTerm,
    },
    DataKind {
        description: [
            "业委会成员的姓名、职务、任期和变动",
            "committee members: name, position, term and changes",
        ],
        purpose: ["业主知道谁代表自己", "tells owners who represents them"],
        audience: AUDIENCE_PUBLIC,
        until: RetentionLimit::CommunityDeleted,
    },
    DataKind {
        description: ["业委会成员住的楼栋", "each committee member's building"],
        purpose: ["业主知道找谁", "tells owners who to contact"],
        audience: AUDIENCE_PUBLIC,
        until: RetentionLimit::NextCommittee,
    },
    DataKind {
        description: [
            "公告、召集人的联系方式、异议人的姓",
            "notices, the convener's contact, objectors' surnames",
        ],
        purpose: ["依法公告", "publication is required by law"],
        audience: AUDIENCE_PUBLIC,
        until: RetentionLimit::PollRetention,
    },
    DataKind {
        description: [
            "会议公告的附件：合同、预算、照片",
            "attachments of an announced poll: contracts, budgets, photos",
        ],
        purpose: ["业主知道表决的是什么", "tells owners what they are voting on"],
        audience: AUDIENCE_PUBLIC,
        until: RetentionLimit::PollRetention,
    },
    DataKind {
        description: [
            "维修结算的分摊：房号、面积、金额",
            "final cost shares for a repair: flat, area, amount",
        ],
        purpose: ["各户核对自己的分摊", "lets owners check their share"],
        audience: AUDIENCE_PUBLIC,
        until: RetentionLimit::PollRetention,
    },
    DataKind {
        description: [
            "公告栏的公告和附件；误登个人信息的，可以要求随时撤下",
            "notice board posts and attachments (personal data posted by mistake is removed on request)",
        ],
        purpose: ["依法公开", "publication is required by law"],
        audience: AUDIENCE_PUBLIC,
        until: RetentionLimit::CommunityDeleted,
    },
    DataKind {
        description: [
            "结果和结果证书，候选人、保管人、计票人的姓名，异议的答复，公开记录的摘要",
            "result and certificate; names of candidates, trustees and tellers; answers to objections; the log's hashes",
        ],
        purpose: ["证明业主大会的决定", "proves what the owners decided"],
        audience: AUDIENCE_PUBLIC,
        until: RetentionLimit::CommunityDeleted,
    },
    DataKind {
        description: [
            "一次表决的材料：投票人名单、送达记录和签名、票箱打勾记录、照片、委托书、报名表、异议原文、扫描件、会议记录",
            "a poll's documents: list of voters, deliveries and signatures, ticks at ballot boxes, photos, proxies, nominations, objections, scans, minutes",
        ],
        purpose: PURPOSE_EVIDENCE,
        audience: AUDIENCE_STAFF,
        until: RetentionLimit::PollRetention,
    },
    DataKind {
        description: [
            "意见调查、草案意见、记名表决：房号、姓名、答复、意见原文、签名、扫描件、各户分摊",
            "surveys, comments on drafts and recorded votes: flat, name, answers, comments as written, signatures, scans, shares",
        ],
        purpose: ["统计结果，有争议时作证据", "calculating totals, and evidence in a dispute"],
        audience: [
            "筹备组或业委会、街道和社区，每次查看都留下记录；汇总表可以交给主管部门",
            "the chair, members and supervisors (each access is logged); the summary table may be given to the authorities",
        ],
        until: RetentionLimit::List,
    },
    DataKind {
        description: [
            "业委会会议记录：谁出席、谁同意、列席的人、签字的扫描件",
            "committee minutes: attendance, votes, guests, signed scans",
        ],
        purpose: ["证明业委会的决定", "proves what the committee resolved"],
        audience: [
            "有职责的工作人员；出席和缺席的委员名单随决定公告",
            "authorised staff; attendance is published with the resolutions",
        ],
        until: RetentionLimit::CommunityDeleted,
    },
    DataKind {
        description: [
            "联名：房号、姓名、面积、签名，发起时另存的手机号",
            "petitions: flat, name, area, signature, and phone numbers held when the petition started",
        ],
        purpose: ["证明有足够的业主提议", "shows that enough owners support it"],
        audience: [
            "发起人、街道和社区；手机号：只有系统自己",
            "the initiator and supervisors; only the system can read phone numbers",
        ],
        until: RetentionLimit::Petition,
    },
    DataKind {
        description: [
            "从公开的页面上撤下的文字和附件，撤下的理由",
            "texts and files that were taken down from the public pages, and the reason",
        ],
        purpose: PURPOSE_EVIDENCE,
        audience: [
            "街道和社区，以及有权恢复它的人；每次查看都留下记录",
            "supervisors and anyone who can restore it (each access is logged)",
        ],
        until: RetentionLimit::TakeDown,
    },
    DataKind {
        description: [
            "人在外地的业主申请投票时留的电话和邮寄地址",
            "the callback number and postal address of an owner who is away",
        ],
        purpose: [
            "回电话核对身份，寄选票，告知办理结果",
            "lets staff confirm the owner's identity and tell them the outcome",
        ],
        audience: [
            "送通知单的工作人员，每次查看都留下记录",
            "staff who deliver slips (each access is logged)",
        ],
        until: RetentionLimit::ResultFinal,
    },
    DataKind {
        description: [
            "投票资格码、为一次表决另存的手机号",
            "voting credentials, and a poll's copy of phone numbers",
        ],
        purpose: ["印通知单、发验证码", "printing slips and sending codes"],
        audience: [
            "资格码：小区的负责人；手机号：只有系统自己",
            "the chair can see credentials; only the system can read phone numbers",
        ],
        until: RetentionLimit::ResultFinal,
    },
    DataKind {
        description: [
            "最新的名册：姓名、房号、面积、手机号、证件号码的末四位和摘要",
            "the newest roll: name, flat, area, phone, last four characters and keyed hash of the ID number",
        ],
        purpose: ["下一次表决要用", "needed for the next vote"],
        audience: AUDIENCE_STAFF,
        until: RetentionLimit::CommunityDeleted,
    },
    DataKind {
        description: [
            "业委会成员的房号、证件号码的摘要、共有人的姓名",
            "a committee member's flat, keyed hash of the ID number, and co-owners' names",
        ],
        purpose: ["发现委员不再是业主", "shows when a member is no longer an owner"],
        audience: AUDIENCE_STAFF,
        until: RetentionLimit::NextCommittee,
    },
    DataKind {
        description: [
            "旧版名册、原业主的手机号",
            "older versions of the roll, and former owners' phones",
        ],
        purpose: PURPOSE_EVIDENCE,
        audience: AUDIENCE_STAFF,
        until: RetentionLimit::OldRoll,
    },
    DataKind {
        description: [
            "上传的名册文件，含完整的证件号码",
            "an uploaded roll file, with full ID numbers",
        ],
        purpose: ["导入名册", "importing the roll"],
        audience: AUDIENCE_STAFF,
        until: RetentionLimit::Import,
    },
    DataKind {
        description: [
            "业主登记：姓名、手机号、证明材料",
            "owner registrations: name, phone, documents",
        ],
        purpose: ["更正名册，有争议时作证据", "corrects the roll; evidence in a dispute"],
        audience: AUDIENCE_STAFF,
        until: RetentionLimit::Claim,
    },
    DataKind {
        description: [
            "登记用的身份证照片（敏感个人信息，单独征得同意；不做人脸比对，不交给其他机构）",
            "the ID photo in a registration (sensitive, so it needs separate consent; no face is matched, and no outside service sees it)",
        ],
        purpose: [
            "核对是不是业主本人；也可以改为当面或视频核对，或者用纸质选票",
            "confirms who is registering; you can be checked in person or by video instead, or vote on paper",
        ],
        audience: [
            "等待核对或被退回时，以及有人用同一业主的名义再次登记时：核对的人；其余时候只有监督人员；每次查看都留下记录",
            "reviewers while it is waiting or rejected, or when the same owner registers again; otherwise only supervisors (each view is logged)",
        ],
        until: RetentionLimit::IdPhoto,
    },
    DataKind {
        description: [
            "身份核验：房号、姓名、核验人、方式、时间",
            "identity checks: flat, name, approver, method, time",
        ],
        purpose: ["不用短信也能投票，有争议时作证据", "voting without SMS; evidence in a dispute"],
        audience: ["本人、有职责的工作人员", "the owner and authorised staff"],
        until: RetentionLimit::IdentityCheck,
    },
    DataKind {
        description: [
            "议事厅的问题、对记名表决等的异议：姓名、房号、联系方式、原文和补充、照片，以及供本人在“我家”找到它的摘要",
            "an issue, or an objection to a consultation: name, flat, contact, text, additions, photos, a keyed hash for “My Home”",
        ],
        purpose: [
            "办理和答复；只公开摘要和答复",
            "handling and answering it (only the summary and replies are public)",
        ],
        audience: [
            "有职责的工作人员；交给物业的问题，办结前物业能看到原文、照片和本人同意的几项",
            "authorised staff; while the property company handles an issue, it can see the text, photos and any details you agreed to share",
        ],
        until: RetentionLimit::Issue,
    },
    DataKind {
        description: [
            "短信的号码和内容、验证码、为防止重复提交而暂存的答复",
            "number and text of an SMS, codes, replies kept for repeated requests",
        ],
        purpose: ["发短信、防止重复", "sending messages and preventing duplicates"],
        audience: AUDIENCE_SERVICE,
        until: RetentionLimit::WithinADay,
    },
    DataKind {
        description: [
            "工作人员的登录记录：时间、网络地址、浏览器",
            "staff sign-ins: time, network address, browser",
        ],
        purpose: [
            "发现冒用账号；依法留存网络日志",
            "detecting account misuse; the law requires network logs",
        ],
        audience: ["本人、系统管理员", "the account holder and operators"],
        until: RetentionLimit::SignIn,
    },
    DataKind {
        description: [
            "工作人员的姓名、手机号、操作记录",
            "staff names and phone numbers, and the audit log",
        ],
        purpose: ["查得到谁做了什么", "shows who did what"],
        audience: AUDIENCE_STAFF,
        until: RetentionLimit::CommunityDeleted,
    },
];

#[cfg(test)]
mod tests {
    use yepiao_election::rules::{BuiltIn, RuleSet};

    use super::*;

    #[test]
    fn default_years_match_the_national_rules() {
        let years = RuleSet::parse(BuiltIn::National.text().as_bytes())
            .unwrap()
            .rules()
            .retention_years
            .value;
        assert_eq!([years.after_result, years.after_term].map(i64::from), [DEFAULT_YEARS; 2]);
    }

    #[test]
    fn the_documented_retention_tables_match_the_code() {
        let page = concat!(
            include_str!("../../../../../docs/manual/security.md"),
            include_str!("../../../../../docs/reference/privacy.md")
        );

        for (language, header_row) in
            ["| 内容 | 为什么 | 给谁看 | 到什么时候 |", "| what | why | who sees it | until |"]
                .into_iter()
                .enumerate()
        {
            let cells = |kind: &DataKind| {
                [
                    kind.description[language],
                    kind.purpose[language],
                    kind.audience[language],
                    &kind.until.descriptions()[language],
                ]
                .join(" | ")
            };
            let expected_rows: Vec<String> = DATA_KINDS.iter().map(cells).collect();

            let rows = page
                .lines()
                .skip_while(|line| *line != header_row)
                .skip(2)
                .take_while(|line| line.starts_with('|'));
            let actual: Vec<&str> = rows
                .map(|row| row.trim_start_matches("| ").split(" <!-- test: ").next().unwrap())
                .collect();
            assert_eq!(actual, expected_rows);
        }
    }
}
