//! Writes a consultation's posted result, which has totals but no names. Verifiers compare it with
//! the signed tally, so the Chinese must not be reworded.

use super::count::Totals;
use super::disclosure::{Disclosure, HeadCount};
use super::list::Purpose;
use super::question::Question;
use super::scope::shorten_label;
use crate::language::Text;
use crate::outcome::{Majority, MatterVerdict, Subject};
use crate::package::Part;
use crate::weight::{SquareMetres, Weight};

/// The details of a list that its result quotes.
pub struct Topic<'t> {
    pub purpose: Purpose,
    pub subject: Option<Subject>,
    pub scope: &'t [Part],
    pub title: &'t str,
    pub questions: &'t [Question],
}

/// The title and text of a closed list's entry on the community's board. Lists closed by an older
/// version have no disclosure.
pub fn write_result(
    topic: &Topic<'_>,
    totals: &Totals,
    disclosure: Option<&Disclosure>,
) -> (String, String) {
    let name = match topic.purpose {
        Purpose::Opinion => "意见调查",
        Purpose::Comments => "草案意见",
        Purpose::Petition => "联名",
        Purpose::SignedVote => "记名表决",
    };
    let scope =
        if topic.scope.is_empty() { "全小区".to_owned() } else { shorten_label(topic.scope) };
    let entitled = format_chinese(totals.entitled);
    let answered = format_chinese(totals.answered);
    let silent = format_chinese(totals.silent);
    let mut lines = vec![format!(
        "这次{name}已经结束。{scope}共有业主 {entitled}；答复的 {answered}；没有答复的 {silent}。"
    )];

    for (question, sums) in topic.questions.iter().zip(&totals.questions) {
        let options = question
            .options
            .iter()
            .zip(&sums.options)
            .map(|(option, sum)| format!("“{option}” {}", format_chinese(*sum)));
        let skipped =
            (sums.skipped.people > 0).then(|| format!("没有选的 {}", format_chinese(sums.skipped)));
        lines.push(format!("“{}”：", question.label()));
        lines.extend(options.chain(skipped));
    }
    if topic.questions.iter().any(|question| question.allows_several) {
        lines.push(
            "可多选的题，一位业主选了几项就在每一项里各算一次，各项相加可能多于答复的人数和面积。"
                .to_owned(),
        );
    }

    if totals.lapsed > 0 {
        lines.push(format!("另有 {} 人答复以后不再是名册上的业主，没有计入。", totals.lapsed));
    }

    match topic.subject.zip(totals.verdict) {
        Some((subject, verdict)) => lines.push(write_verdict(subject.majority(), verdict)),
        None => lines.push("这不是表决，不产生决定。".to_owned()),
    }
    if let Some(disclosure) = disclosure {
        lines.push("以下情况由系统自动列出，每次都公布，供业主核对：".to_owned());
        lines.extend(write_disclosure(disclosure));
    }
    if topic.purpose == Purpose::Comments {
        lines.push("意见答复以后，和答复一起在小区页面上公布，不写姓名。".to_owned());
    }

    (format!("{name}结果：{}", topic.title), lines.join("\n"))
}

/// Writes the title and text of the board entry for a recorded vote that was cancelled after owners
/// had voted.
pub fn write_cancellation(
    title: &str,
    head_count: &HeadCount,
    disclosure: &Disclosure,
) -> (String, String) {
    let [count, _] = head_count.describe();
    let mut lines =
        vec!["这次记名表决已经取消，不产生决定。取消的理由见小区页面。".to_owned(), count];
    lines.extend(write_disclosure(disclosure));
    (format!("记名表决取消：{title}"), lines.join("\n"))
}

/// The sentences of a disclosure in Chinese.
pub fn write_disclosure(disclosure: &Disclosure) -> Vec<String> {
    disclosure.describe().into_iter().map(|remark| remark.text).map(|[zh, _]| zh).collect()
}

fn format_chinese(weight: Weight) -> String {
    format!("{} 人、{} 平方米", weight.people, SquareMetres(weight.area))
}

pub(super) fn spell(weight: Weight) -> Text<String> {
    let noun = if weight.people == 1 { "owner" } else { "owners" };
    [
        format_chinese(weight),
        format!("{} {noun} with {} m²", weight.people, SquareMetres(weight.area)),
    ]
}

pub const fn name_verdict(verdict: MatterVerdict) -> Text {
    match verdict {
        MatterVerdict::Carried => ["表决通过", "passed"],
        MatterVerdict::Rejected => ["表决未通过", "failed"],
        MatterVerdict::NoDecision => ["未形成有效决定", "no decision"],
        MatterVerdict::TooFewTookPart => ["未达参与比例，未形成有效决定", "too few took part"],
    }
}

fn write_verdict(majority: Majority, verdict: MatterVerdict) -> String {
    let needed = match majority {
        Majority::Ordinary => "过半数",
        Majority::Special => "四分之三以上",
    };
    let [outcome, _] = name_verdict(verdict);
    format!(
        "按《民法典》第 278 条，人数和面积都要有三分之二以上参与，其中{needed}同意。结果：{outcome}。\n\
         异议另行处理，不因表决而消除；即使通过，要办的审批手续仍然要办。"
    )
}
