//! Takes a public text down (撤下): an entry of the board, a list's text, a comment, a petition's
//! text or a reply to an issue.
//!
//! The text is removed from its row, so no page, feed or printout can show it. Supervisors can
//! still read an encrypted copy ([`copies`]) and the attachments ([`files`]). The time, the role
//! and the grounds are public. Figures and results are never removed. A mistake can be
//! [undone](undo).

pub mod copies;
pub mod files;
mod hide;
pub mod listing;
pub mod undo;

use yepiao_assembly::relay::Enterer;
use yepiao_election::package::Annex;
use yepiao_store::governance::issue::Issue;
use yepiao_store::governance::take_down::{self, Ground, Scope, Subject, TakeDownRow};

use crate::accounts::prelude::*;
use crate::accounts::{committee, relay};
use crate::base::expiry::{LIST_RETENTION_YEARS, add_years};
use crate::governance::lists::NamedList;
use crate::governance::lists::comments::CommentAnswer;
use crate::governance::take_downs::copies::Original;

const MAX_REASON_LEN: usize = 500;

/// A request to take a text down.
pub struct Request {
    pub subject: Subject,
    /// The id of the entry, list or petition, or the number of the issue.
    pub id: String,
    /// The number of the comment or reply.
    pub part: i64,
    pub scope: Scope,
    pub ground: Option<Ground>,
    /// An optional explanation that only supervisors can read.
    pub reason: String,
}

/// The person who performs a take-down, and their reasons.
struct Moderator<'a> {
    access: &'a CommunityAccess,
    role: Enterer,
    ground: Option<Ground>,
    reason: String,
}

/// Identifies a public text by its kind, row id, and comment or reply number (0 if not applicable).
struct TextLocation<'a>(Subject, &'a str, i64);

impl<'a> Moderator<'a> {
    fn new(
        ctx: &mut Context<'_>,
        access: &'a CommunityAccess,
        ground: Option<Ground>,
        reason: String,
    ) -> Result<Self> {
        Ok(Self {
            access,
            role: relay::find_role(ctx, access.community(), &access.caller().account)?,
            ground,
            reason,
        })
    }

    /// Whether the caller is a supervisor or the operator, and not on the committee.
    const fn is_independent(&self) -> bool {
        matches!(self.role, Enterer::Supervisor | Enterer::Operator)
    }

    /// Stores the copy of a text. The caller must hold the lock that guards the text.
    fn save_copy(
        &self,
        ctx: &mut Context<'_>,
        location: &TextLocation<'_>,
        scope: Scope,
        original: Original,
    ) -> Result<()> {
        let &TextLocation(subject, id, part) = location;
        let digests: Vec<String> =
            original.annexes.iter().map(|annex| annex.sha256.to_string()).collect();
        let row = TakeDownRow {
            id: ctx.new_id(),
            community_id: self.access.community().to_owned(),
            subject,
            subject_id: id.to_owned(),
            part,
            number: take_down::list_by_subject(ctx.conn, id)?
                .last()
                .map_or(0, |newest| newest.number)
                .saturating_add(1),
            scope,
            ground: self.ground,
            taken_by: self.role,
            account_id: Some(self.access.caller().account.clone()),
            taken_at: ctx.now,
            files: digests.join(" "),
            erase_at: Some(add_years(ctx.now, LIST_RETENTION_YEARS)),
            undone_at: None,
            undone_by: None,
        };
        take_down::add(ctx.conn, &row)?;
        let copy =
            copies::RetainedCopy { original, reason: self.reason.clone(), readers: Vec::new() };
        copies::seal(ctx, &row.id, &copy)
    }

    /// Writes the audit entry for a list or a comment. Board entries and replies have their own
    /// audit actions.
    fn log(&self, ctx: &mut Context<'_>, location: &TextLocation<'_>, scope: Scope) -> Result<()> {
        let &TextLocation(subject, id, part) = location;
        let details = [
            ("subject", subject.as_str().into()),
            ("number", part.into()),
            ("scope", scope.as_str().into()),
        ];
        audit::record_in_community(ctx, self.access, Action::TextTakenDown, id, &details)
    }
}

/// Takes a text down, and returns the attachments removed with it. Repeating this has no effect.
pub fn take_down(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    request: &Request,
) -> Result<Vec<Annex>> {
    committee::check_not_under_recall(ctx, access)?;
    let reason = fields::text_or_empty("reason", &request.reason, MAX_REASON_LEN)?;
    let moderator = Moderator::new(ctx, access, request.ground, reason)?;

    let id = request.id.as_str();
    match (request.subject, request.scope) {
        (Subject::Entry, Scope::Files | Scope::Text) => {
            hide::hide_entry(ctx, &moderator, &BoardEntryId::new(id), request.scope)
        }
        (Subject::List, Scope::Files | Scope::Text | Scope::Everything) => {
            hide::hide_list(ctx, &moderator, &NamedListId::new(id), request.scope)
        }
        (Subject::Comment, Scope::Text) => {
            hide::hide_comment(ctx, &moderator, &NamedListId::new(id), request.part)
                .map(|()| Vec::new())
        }
        (Subject::Petition, Scope::Text) => {
            hide::hide_petition(ctx, &moderator, &NamedListId::new(id)).map(|()| Vec::new())
        }
        (Subject::Issue, Scope::Text) => {
            hide::hide_reply(ctx, &moderator, id, request.part).map(|()| Vec::new())
        }
        _ => Err(Refusal::Field { field: "scope", reason: FieldError::Unknown }.into()),
    }
}

/// Archives a comment's published answer before it is replaced. Otherwise staff could remove an
/// answer without a trace by answering again.
pub(crate) fn keep_replaced_answer(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &NamedList,
    number: i64,
    earlier: &CommentAnswer,
    answer: &CommentAnswer,
) -> Result<()> {
    if (earlier.is_adopted, &earlier.text, &earlier.reason)
        == (answer.is_adopted, &answer.text, &answer.reason)
    {
        return Ok(());
    }

    let location = TextLocation(Subject::Comment, &list.row.id, number);
    let moderator = Moderator::new(ctx, access, None, String::new())?;
    moderator.save_copy(ctx, &location, Scope::Replaced, hide::copy_answer(number, earlier))
}

/// Archives a locked issue's current summary if it differs from `summary`.
pub(super) fn keep_replaced_summary(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    issue: &Issue,
    summary: &str,
) -> Result<()> {
    let Some(earlier) = issue.summary.as_deref().filter(|earlier| *earlier != summary) else {
        return Ok(());
    };
    let original =
        Original::of_text(format!("议事厅第 {} 号的摘要", issue.number), earlier.to_owned());
    let moderator = Moderator::new(ctx, access, None, String::new())?;
    moderator.save_copy(ctx, &TextLocation(Subject::Issue, &issue.id, 0), Scope::Replaced, original)
}

/// The public take-down status of one text.
pub struct Mark {
    /// The newest take-down still in effect, which covers at least as much as any earlier one. If
    /// all were undone, this is the newest of them.
    pub row: TakeDownRow,
    /// When a take-down of this text was last undone, and in which role.
    pub last_undoing: Option<(Timestamp, Enterer)>,
    /// The roles that can currently undo the take-down.
    pub undoers: Vec<Enterer>,
}

impl Mark {
    /// Returns the deadline for the chair and members to undo the take-down, or `None` if they
    /// cannot.
    pub fn find_staff_limit(&self) -> Option<Timestamp> {
        self.undoers.contains(&Enterer::Chair).then(|| undo::find_staff_limit(&self.row))
    }
}

/// Loads take-down statuses, keyed by comment or reply number. Key 0 refers to the subject itself.
pub fn load_marks(ctx: &mut Context<'_>, subject_id: &str) -> Result<HashMap<i64, Mark>> {
    let mut marks: HashMap<i64, Mark> = HashMap::new();
    for row in take_down::list_by_subject(ctx.conn, subject_id)? {
        let part = row.part;
        let earlier = marks.remove(&row.part);
        let undoings = earlier
            .as_ref()
            .and_then(|mark| mark.last_undoing)
            .into_iter()
            .chain(row.undone_at.zip(row.undone_by));
        let last_undoing = undoings.max_by_key(|(at, _)| *at);

        let active = earlier
            .map(|mark| mark.row)
            .filter(|earlier| earlier.undone_at.is_none() && row.undone_at.is_some());
        let row = active.unwrap_or(row);
        marks.insert(
            part,
            Mark { undoers: undo::list_who_may_undo(&row, ctx.now), row, last_undoing },
        );
    }

    Ok(marks)
}

/// The take-downs of one text that are not undone, oldest first.
fn list_in_effect(ctx: &mut Context<'_>, subject_id: &str, part: i64) -> Result<Vec<TakeDownRow>> {
    let mut rows = take_down::list_by_subject(ctx.conn, subject_id)?;
    rows.retain(|row| row.part == part && row.undone_at.is_none());
    Ok(rows)
}

/// Returns the notes to add to a list's result if any of its content is or was taken down.
pub(crate) fn list_remarks_on_result(
    ctx: &mut Context<'_>,
    list: &NamedListId,
) -> Result<Vec<String>> {
    let Some(Mark { row, last_undoing, .. }) = load_marks(ctx, list)?.remove(&0) else {
        return Ok(Vec::new());
    };

    let what = match row.scope {
        Scope::Files => "附件",
        Scope::Text | Scope::Replaced => "正文",
        Scope::Everything => "标题和正文",
    };
    let active = row.undone_at.is_none().then(|| {
        format!("{what}在公布以后由{}撤下，街道和社区可以查看原文。", row.taken_by.name())
    });
    let undone =
        last_undoing.map(|(_, by)| format!("公布的内容曾经撤下过，后来由{}恢复。", by.name()));
    Ok(undone.into_iter().chain(active).collect())
}
