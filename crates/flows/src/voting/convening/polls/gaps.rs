//! Prevents unfilled template placeholders, such as `【请填写：公司名称】`, from being published. Drafts may
//! contain them. Editing hints in model texts are simply removed.

use serde_json::Value;
use yepiao_assembly::pasted::{MODEL_HINT_START, clean_document};
use yepiao_election::package::AgendaItem;
use yepiao_store::voting::poll::Poll as Row;

use crate::InvalidField;
use crate::base::prelude::*;
use crate::voting::convening::polls::{Error, Poll};

/// The prefix of a placeholder. It is followed by the placeholder's name and a closing bracket.
pub(crate) const GAP_START: &str = "【请填写：";
/// Maximum length of a placeholder's name in an error message, in characters.
const MAX_NAME_LEN: usize = 20;

/// Removes template hints that an earlier release stored in a poll's questions. Texts that have
/// been announced are never changed.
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

/// Fails if the poll has unfilled placeholders. Call this before any step that publishes its texts.
pub(crate) fn check_no_gaps(poll: &Poll) -> Result<()> {
    if find_placeholders(poll)?.is_empty() { Ok(()) } else { Err(Refusal::GapsUnfilled.into()) }
}

/// Returns an error for each of the poll's texts that contains a placeholder.
fn find_placeholders(poll: &Poll) -> Result<Vec<InvalidField>> {
    let mut errors = Vec::new();
    errors.extend(find_placeholder("/title", &poll.row.title));
    errors.extend(find_placeholder("/text", &poll.row.text));
    let items = column::from_json::<Value>("polls.items", &poll.row.items)?;
    collect_placeholders("/items", &items, &mut errors);
    Ok(errors)
}

/// Rejects placeholders in a public poll, whose texts are shown as soon as they are saved.
pub(super) fn check_public_texts(poll: &Poll) -> Result<()> {
    let errors =
        if poll.row.public_since.is_some() { find_placeholders(poll)? } else { Vec::new() };
    if errors.is_empty() { Ok(()) } else { Err(Error::InvalidFields(errors)) }
}

fn collect_placeholders(pointer: &str, value: &Value, errors: &mut Vec<InvalidField>) {
    match value {
        Value::String(text) => errors.extend(find_placeholder(pointer, text)),
        Value::Array(values) => {
            for (index, value) in values.iter().enumerate() {
                collect_placeholders(&format!("{pointer}/{index}"), value, errors);
            }
        }
        Value::Object(fields) => {
            for (name, value) in fields {
                collect_placeholders(&format!("{pointer}/{name}"), value, errors);
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

fn find_placeholder(pointer: &str, text: &str) -> Option<InvalidField> {
    let (_, rest) = text.split_once(GAP_START)?;
    let name: String =
        rest.chars().take_while(|character| *character != '】').take(MAX_NAME_LEN).collect();
    let messages = [
        format!("“{name}”还没有填写。这次表决已经公开，请填好再保存"),
        format!("“{name}” is not filled in. This poll is public, so fill it in before you save"),
    ];
    Some(InvalidField { pointer: pointer.to_owned(), code: "gap", messages })
}
