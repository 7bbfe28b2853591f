//! The sentences that tell staff what a place allows, with the articles behind them.

use std::collections::BTreeMap;

use serde::Deserialize;
use yepiao_election::language::Text;

/// A local regulation.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LawText {
    pub title: Text<String>,
    /// The day of the version that the rules follow, as in `2024-03-29`.
    pub date: String,
    pub check: Check,
}

/// How far a text was compared with our rules.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Check {
    /// The articles were read in a public copy of this version.
    Copy,
    /// The articles come from another source, or from another version.
    Unchecked,
}

/// An article, or several, of one of the place's texts.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Article {
    /// The key of the text.
    pub text: String,
    pub numbers: Vec<u16>,
}

/// One of the three lines that describe a place.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Advice<T> {
    pub value: T,
    /// Full sentences, or two empty strings if there is nothing to say.
    says: Text<String>,
    #[serde(default)]
    pub articles: Vec<Article>,
}

impl<T> Advice<T> {
    pub fn is_empty(&self) -> bool {
        self.says.iter().all(String::is_empty)
    }

    pub(super) fn explain(&self, texts: &BTreeMap<String, LawText>) -> Text<String> {
        if self.articles.is_empty() {
            return self.says.clone();
        }

        let [zh, en] = &self.says;
        let [source_zh, source_en] = self.cite(texts);
        [format!("{zh}依据：{source_zh}。"), format!("{en} Source: {source_en}.")]
    }

    pub(super) fn cite(&self, texts: &BTreeMap<String, LawText>) -> Text<String> {
        let cite = |article: &Article| Some(texts.get(&article.text)?.cite(&article.numbers));
        let (zh, en): (Vec<String>, Vec<String>) =
            self.articles.iter().filter_map(cite).map(Into::into).unzip();
        [zh.join("，"), en.join("; ")]
    }
}

impl LawText {
    fn cite(&self, numbers: &[u16]) -> Text<String> {
        let [title_zh, title_en] = &self.title;
        let date = &self.date;
        let noun = if numbers.len() == 1 { "article" } else { "articles" };
        let numbers: Vec<String> = numbers.iter().map(u16::to_string).collect();
        [
            format!("《{title_zh}》第 {} 条（{date} 文本）", numbers.join("、")),
            format!("{title_en}, {noun} {} (text of {date})", numbers.join(", ")),
        ]
    }

    fn describe_version(&self) -> Text<String> {
        let date = &self.date;
        match self.check {
            Check::Copy => [format!("{date} 文本"), format!("text of {date}")],
            Check::Unchecked => [
                format!("{date} 文本，没有核对到原文"),
                format!("text of {date}, not checked against the original"),
            ],
        }
    }
}

pub(super) fn describe_texts(texts: &BTreeMap<String, LawText>, is_applied: bool) -> Text<String> {
    if texts.is_empty() {
        return [
            "没有读过当地的规定，本系统按全国规定办。当地有没有别的要求，请问街道。".to_owned(),
            "No local regulation was read, so the national rules apply. Ask the subdistrict office \
             about local requirements."
                .to_owned(),
        ];
    }

    let name = |text: &LawText| {
        let [title_zh, title_en] = &text.title;
        let [version_zh, version_en] = text.describe_version();
        (format!("《{title_zh}》（{version_zh}）"), format!("{title_en} ({version_en})"))
    };
    let (zh, en): (Vec<_>, Vec<_>) = texts.values().map(name).unzip();
    if !is_applied {
        return [
            format!("本系统按全国规定办，不按{}办。", zh.join("、")),
            format!(
                "Yepiao applies the national rules here, and does not follow: {}.",
                en.join("; ")
            ),
        ];
    }

    [
        format!(
            "本系统依据{}。以后有没有修改，所在的市、区有没有别的要求，请问街道。",
            zh.join("、")
        ),
        format!(
            "Yepiao follows: {}. Ask the subdistrict office about later changes, and about the \
             rules of your city and district.",
            en.join("; ")
        ),
    ]
}
