//! Keeps the unfilled gaps of a template, such as `【请填写：公司名称】`, from the public. A draft
//! may have them. The hints of model texts are removed instead.

use serde_json::Value;
use yepiao_assembly::course::Phase;
use yepiao_assembly::pasted::{MODEL_HINT_START, clean_document};
use yepiao_election::package::AgendaItem;
use yepiao_store::voting::poll::Poll as Row;

use crate::base::column;
use crate::voting::polls::{Error, Poll};
use crate::{InvalidField, Refusal, Result};

/// How a gap begins. What belongs there follows, up to the closing bracket.
pub(crate) const GAP_START: &str = "【请填写：";
/// Maximum length of a gap's name in a message, in characters.
const MAX_NAME_LEN: usize = 20;

/// Removes a model's hint from questions that an earlier release has stored with it. Announced
/// texts keep their bytes.
pub(super) fn remove_stored_hints(row: &mut Row, phase: Phase) -> Result<()> {
    if phase >= Phase::Announced || !row.items.contains(MODEL_HINT_START) {
        return Ok(());
    }
    let mut items: Vec<AgendaItem> = column::from_json("polls.items", &row.items)?;
    for item in &mut items {
        let text = match item {
            AgendaItem::Committee(item) => &mut item.text,
            AgendaItem::Matter(item) => &mut item.text,
            AgendaItem::Choice(item) => &mut item.text,
        };
        *text = clean_document(text);
    }
    row.items = column::to_json("polls.items", &items)?;
    Ok(())
}

/// Refuses a poll that has a gap, before a step that shows its texts.
pub(crate) fn check_no_gaps(poll: &Poll) -> Result<()> {
    if find_gaps(poll)?.is_empty() { Ok(()) } else { Err(Refusal::GapsUnfilled.into()) }
}

/// Returns an error for each text of the poll that has a gap.
fn find_gaps(poll: &Poll) -> Result<Vec<InvalidField>> {
    let mut gaps = Vec::new();
    gaps.extend(find_gap("/title", &poll.row.title));
    gaps.extend(find_gap("/text", &poll.row.text));
    collect_gaps("/items", &column::from_json::<Value>("polls.items", &poll.row.items)?, &mut gaps);
    Ok(gaps)
}

/// Refuses gaps in a poll that is public, because its texts are shown as soon as they are saved.
pub(super) fn check_public_texts(poll: &Poll) -> Result<()> {
    let gaps = if poll.row.public_since.is_some() { find_gaps(poll)? } else { Vec::new() };
    if gaps.is_empty() { Ok(()) } else { Err(Error::InvalidFields(gaps)) }
}

fn collect_gaps(pointer: &str, value: &Value, gaps: &mut Vec<InvalidField>) {
    match value {
        Value::String(text) => gaps.extend(find_gap(pointer, text)),
        Value::Array(values) => {
            for (index, value) in values.iter().enumerate() {
                collect_gaps(&format!("{pointer}/{index}"), value, gaps);
            }
        }
        Value::Object(fields) => {
            for (name, value) in fields {
                collect_gaps(&format!("{pointer}/{name}"), value, gaps);
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

fn find_gap(pointer: &str, text: &str) -> Option<InvalidField> {
    let (_, rest) = text.split_once(GAP_START)?;
    let name: String =
        rest.chars().take_while(|character| *character != '】').take(MAX_NAME_LEN).collect();
    let messages = [
        format!("“{name}”还没有填写。这次表决已经公开，请填好再保存"),
        format!("“{name}” is not filled in. This vote is public, so fill it in before you save"),
    ];
    Some(InvalidField { pointer: pointer.to_owned(), code: "gap", messages })
}
