//! Checks the board's leaves against its checkpoint, and the entry against its leaf.

use std::io::{Read, Seek};

use serde_json::Value;

use super::files::Files;
use super::times::{UTC_OFFSETS, to_local_date};
use super::{Check, CheckedBoard, Entry, EvidenceError};
use crate::evidence::board::{BoardHead, BoardLeaf};
use crate::evidence::file::{self, CHECKPOINT, ENTRY, LEAVES};
use crate::evidence::parse_json;
use crate::jcs::from_jcs;

pub(super) fn check_board<R: Read + Seek>(
    files: &Files<'_, R>,
    number: i64,
) -> Result<CheckedBoard, EvidenceError> {
    let checkpoint = files.read_note(CHECKPOINT)?;
    let leaves: Vec<BoardLeaf> = files.read_lines(LEAVES, parse_json)?;
    let head = BoardHead::from_leaves(files.key.name(), &leaves);
    Check::BoardRewritten
        .require(head.is_ok_and(|head| head.to_string() == checkpoint.text()), LEAVES)?;

    let (proved_from, first_number) =
        check_numbers(&leaves).ok_or_else(|| Check::EntryDropped.in_file(LEAVES))?;
    let Some(BoardLeaf::Entry { kind, posted_at, digest, .. }) =
        leaves.iter().find(|leaf| leaf.entry_number() == Some(number)).cloned()
    else {
        return Err(Check::EntryDropped.in_file(LEAVES));
    };

    let mut entry = match files.digest(ENTRY) {
        None => None,
        Some(found) if found != digest => {
            return Err(Check::EntryRewritten.at_number(ENTRY, number));
        }
        Some(_) => Some(read_entry(files, number, &kind)?),
    };

    let attachments: Vec<String> =
        files.names().filter(|name| file::is_attachment(name)).map(str::to_owned).collect();
    for name in &attachments {
        let is_named = entry
            .as_ref()
            .zip(files.digest(name))
            .is_some_and(|(entry, digest)| entry.names.contains(&digest));
        Check::OtherAttachment.require(is_named, name)?;
    }

    if let Some(entry) = &mut entry {
        let is_consistent = has_matching_date(entry, posted_at) && is_balanced(&entry.accounts);
        Check::EntryContradicts.require(is_consistent, ENTRY)?;

        let attached: Vec<_> = attachments.iter().filter_map(|name| files.digest(name)).collect();
        entry.has_every_attachment = entry.names.iter().all(|digest| attached.contains(digest));
    }

    Ok(CheckedBoard {
        leaves,
        proved_from,
        number,
        kind,
        posted_at,
        digest,
        is_joined: number < first_number,
        entry,
        attachments,
    })
}

/// Returns the start leaf's time and next number, if later entries are numbered consecutively.
/// Entries from before the start may have gaps, because older versions did not log restores.
fn check_numbers(leaves: &[BoardLeaf]) -> Option<(i64, i64)> {
    let (&BoardLeaf::Start { at, next: first_number }, later_leaves) = leaves.split_first()? else {
        return None;
    };

    let mut expected = first_number;
    let mut highest = 0;
    let mut is_restored = false;
    for leaf in later_leaves {
        match *leaf {
            BoardLeaf::Entry { number, .. } if number <= highest => return None,
            BoardLeaf::Entry { number, .. } if number < first_number && !is_restored => {
                highest = number;
            }
            BoardLeaf::Entry { number, .. } if number == expected => {
                highest = number;
                expected = number.saturating_add(1);
            }
            BoardLeaf::Restore { next, .. } if next >= expected => {
                expected = next;
                is_restored = true;
            }
            BoardLeaf::Start { .. } | BoardLeaf::Entry { .. } | BoardLeaf::Restore { .. } => {
                return None;
            }
        }
    }
    Some((at, first_number))
}

fn read_entry<R: Read + Seek>(
    files: &Files<'_, R>,
    number: i64,
    kind: &str,
) -> Result<Entry, EvidenceError> {
    // Later versions may add fields, so check canonical form without the entry's schema.
    let json = from_jcs::<Value>(&files.read(ENTRY)?).ok().filter(Value::is_object);
    let entry: Entry = json
        .and_then(|json| serde_json::from_value(json).ok())
        .ok_or_else(|| Check::Malformed.in_file(ENTRY))?;

    if entry.number == number
        && entry.kind == kind
        && files.key.name().ends_with(&format!("/{}", entry.community))
    {
        Ok(entry)
    } else {
        Err(Check::EntryRewritten.at_number(ENTRY, number))
    }
}

fn has_matching_date(entry: &Entry, posted_at: i64) -> bool {
    UTC_OFFSETS
        .into_iter()
        .filter_map(|offset| to_local_date(posted_at, offset))
        .any(|date| entry.date == format!("{}年{}月{}日", date.year(), date.month(), date.day()))
}

/// Whether an entry's financial accounts add up, if it has any.
fn is_balanced(accounts: &Value) -> bool {
    let amounts = ["opening", "income", "spent", "closing"]
        .map(|name| accounts.get(name).and_then(Value::as_i64).map(i128::from));
    match amounts {
        [Some(opening), Some(income), Some(spent), Some(closing)] => {
            // These sums are exact, because the amounts were widened.
            opening.saturating_add(income) == closing.saturating_add(spent)
        }
        _ => accounts.is_null(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::is_balanced;

    #[test]
    fn accounts_must_balance_even_if_both_sides_overflow() {
        let mut accounts =
            json!({ "opening": i64::MAX, "income": 5, "spent": 5, "closing": i64::MAX });
        assert!(is_balanced(&accounts));
        accounts["spent"] = 6.into();
        assert!(!is_balanced(&accounts));
    }
}
