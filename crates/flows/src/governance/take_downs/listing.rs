//! Lists take-downs for supervisors. The list uses only information that is still public, because
//! every access to a copy has to be logged.

use yepiao_assembly::board::EntryKind;
use yepiao_store::governance::take_down::{self, Subject, TakeDownRow};
use yepiao_store::governance::{board, issue, named_list};

use crate::accounts::prelude::*;
use crate::governance::lists::NamedList;
use crate::governance::take_downs::{Mark, copies, undo};

/// The public name of an entry, a list, a petition or an issue.
#[derive(Clone, Default)]
pub struct SubjectName {
    /// The number of an entry or an issue.
    pub number: Option<i64>,
    pub kind: Option<EntryKind>,
    /// The title, or an empty string if it is not public.
    pub title: String,
}

/// One page of the take-downs that a supervisor may see, newest first. `before` is empty for the
/// first page.
pub fn list_page(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    before: &str,
    limit: i64,
) -> Result<Vec<(Mark, SubjectName)>> {
    let rows = copies::list_page(ctx, access, before, limit)?;
    let names = load_names(ctx, &rows)?;
    let subject_ids: Vec<&str> = rows.iter().map(|row| row.subject_id.as_str()).collect();
    let active = take_down::list_in_effect(ctx.conn, &subject_ids)?;

    let to_item = |row: TakeDownRow| {
        let is_newer = |other: &TakeDownRow| {
            other.subject_id == row.subject_id
                && other.part == row.part
                && other.number > row.number
        };
        let undoers = if active.iter().any(is_newer) {
            Vec::new()
        } else {
            undo::list_who_may_undo(&row, ctx.now)
        };
        let name = names.get(&row.subject_id).cloned().unwrap_or_default();
        (Mark { last_undoing: row.undone_at.zip(row.undone_by), undoers, row }, name)
    };
    Ok(rows.into_iter().map(to_item).collect())
}

fn load_names(ctx: &mut Context<'_>, rows: &[TakeDownRow]) -> Result<HashMap<String, SubjectName>> {
    let mut names = HashMap::new();
    let entries = list_subject_ids(rows, &[Subject::Entry]);
    for entry in board::list_by_ids(ctx.conn, &Vec::from_iter(&entries))? {
        names.insert(
            entry.id.into(),
            SubjectName { number: Some(entry.number), kind: Some(entry.kind), title: entry.title },
        );
    }

    let lists = list_subject_ids(rows, &[Subject::List, Subject::Comment, Subject::Petition]);
    for row in named_list::list_by_ids(ctx.conn, &Vec::from_iter(&lists))? {
        let list = NamedList::from_row(row)?;
        names.insert(
            list.row.id.into(),
            SubjectName { title: list.content.title, ..SubjectName::default() },
        );
    }

    let issues = list_subject_ids(rows, &[Subject::Issue]);
    for issue in issue::list_by_ids(ctx.conn, &Vec::from_iter(&issues))? {
        let name = SubjectName {
            number: Some(issue.number),
            kind: None,
            title: issue.summary.unwrap_or_default(),
        };
        names.insert(issue.id.into(), name);
    }

    Ok(names)
}

fn list_subject_ids<T: Id>(rows: &[TakeDownRow], subjects: &[Subject]) -> Vec<T> {
    rows.iter()
        .filter(|row| subjects.contains(&row.subject))
        .map(|row| T::from_text(row.subject_id.clone()))
        .collect()
}
