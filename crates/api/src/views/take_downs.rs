//! The public notice that a text was taken down.

use std::collections::HashMap;

use serde::Serialize;
use utoipa::ToSchema;
use yepiao_assembly::relay::Enterer;
use yepiao_flows::governance::take_downs::{self, Mark};
use yepiao_flows::{Context, Result};
use yepiao_store::governance::take_down::{Ground, Scope};

use crate::to_rfc3339;

/// Says that a text was taken down (撤下) or replaced. Supervisors can read the original.
#[derive(Serialize, ToSchema)]
pub struct TakeDownMark {
    /// The take-down's id.
    id: String,
    #[schema(format = DateTime)]
    at: String,
    /// The role that did it. `staff` if that was not recorded.
    by: Enterer,
    /// `files`: only the annexes. `text`: the text and the annexes. `everything`: a list's title
    /// and questions too. `replaced`: a new text stands in its place.
    scope: Scope,
    /// Missing if none was given.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    ground: Option<Ground>,
    /// Whether it was undone, so that the text is public again.
    undone: bool,
    /// The last time that a take-down of this text was undone.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    put_back: Option<PutBack>,
    /// The roles that can undo it now. A supervisor or operator who is also chair or member counts
    /// as that.
    undoable_by: Vec<Enterer>,
    /// When `chair` and `member` leave `undoable_by`. Missing if they are not in it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, format = DateTime)]
    staff_undo_until: Option<String>,
}

/// When a text was put back (恢复), and in which role.
#[derive(Serialize, ToSchema)]
struct PutBack {
    #[schema(format = DateTime)]
    at: String,
    by: Enterer,
}

impl From<&Mark> for TakeDownMark {
    fn from(mark: &Mark) -> Self {
        let Mark { row, last_undoing, undoers } = mark;
        Self {
            id: row.id.clone(),
            at: to_rfc3339(row.taken_at),
            by: row.taken_by,
            scope: row.scope,
            ground: row.ground,
            undone: row.undone_at.is_some(),
            put_back: last_undoing.map(|(at, by)| PutBack { at: to_rfc3339(at), by }),
            undoable_by: undoers.clone(),
            staff_undo_until: mark.find_staff_limit().map(to_rfc3339),
        }
    }
}

impl TakeDownMark {
    /// The mark of an entry, a list or a petition.
    pub fn of_subject(ctx: &mut Context<'_>, id: &str) -> Result<Option<Self>> {
        Ok(Self::of_parts(ctx, id)?.remove(&0))
    }

    /// The marks of a list's comments, by their numbers.
    pub fn of_parts(ctx: &mut Context<'_>, id: &str) -> Result<HashMap<i64, Self>> {
        Ok(take_downs::load_marks(ctx, id)?
            .iter()
            .map(|(part, mark)| (*part, Self::from(mark)))
            .collect())
    }
}
