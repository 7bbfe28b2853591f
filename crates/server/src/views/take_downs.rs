//! The public notice that a text was taken down.

use std::collections::HashMap;

use yepiao_assembly::relay::Enterer;
use yepiao_flows::Result;
use yepiao_flows::governance::take_downs::{self, Mark};
use yepiao_store::governance::take_down::{Ground, Scope};

use crate::prelude::*;

/// A notice that a text was taken down (撤下) or replaced. Supervisors can read the original.
#[response]
pub struct TakeDownMark {
    /// The take-down's id.
    id: String,
    at: Rfc3339,
    /// The role that took the text down, or `staff` if the role was not recorded.
    by: Enterer,
    /// `files`: only the attachments. `text`: the text and the attachments. `everything`: also a
    /// consultation's title and questions. `replaced`: the text was replaced with a new one.
    scope: Scope,
    /// The reason for the take-down, if one was given.
    ground: Option<Ground>,
    /// Whether it was undone, so that the text is public again.
    undone: bool,
    /// The last time that a take-down of this text was undone.
    put_back: Option<PutBack>,
    /// The roles that can currently undo the take-down. A supervisor or operator who is also the
    /// chair or a member is treated as the chair or a member.
    undoable_by: Vec<Enterer>,
    /// When `chair` and `member` lose the right to undo the take-down. Missing if they are not in
    /// `undoable_by`.
    staff_undo_until: Option<Rfc3339>,
}

/// When a text was restored (恢复), and by which role.
#[response]
struct PutBack {
    at: Rfc3339,
    by: Enterer,
}

impl From<&Mark> for TakeDownMark {
    fn from(mark: &Mark) -> Self {
        let Mark { row, last_undoing, undoers } = mark;
        Self {
            id: row.id.to_string(),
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
    /// Loads the take-down notice for a notice board entry, consultation or petition.
    pub fn of_subject(ctx: &mut Context<'_>, id: &str) -> Result<Option<Self>> {
        Ok(Self::of_parts(ctx, id)?.remove(&0))
    }

    /// Loads the take-down notices for a consultation's comments, keyed by comment number.
    pub fn of_parts(ctx: &mut Context<'_>, id: &str) -> Result<HashMap<i64, Self>> {
        Ok(take_downs::load_marks(ctx, id)?
            .iter()
            .map(|(part, mark)| (*part, Self::from(mark)))
            .collect())
    }
}
