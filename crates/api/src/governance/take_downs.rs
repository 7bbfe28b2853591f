//! Routes for taking down (撤下) public content, and for supervisors to read the retained copies.

use yepiao_assembly::board::EntryKind;
use yepiao_flows::governance::take_downs::copies::{self, Original, RetainedCopy};
use yepiao_flows::governance::take_downs::listing::{self, SubjectName};
use yepiao_flows::governance::take_downs::{self, Mark, Request, files, undo};
use yepiao_server::prelude::*;
use yepiao_server::views::agenda::{Annex, convert_all};
use yepiao_server::views::take_downs::TakeDownMark;
use yepiao_store::governance::take_down::{Ground, Scope, Subject};

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "notices", {
        take_text_down: Access::community(Permission::TakeDown),
        undo_take_down: Access::community(Permission::TakeDown),
        list_take_downs: Access::community(Permission::ReadTakenDown).read_only(),
        read_taken_down_text: Access::community(Permission::ReadTakenDown),
        download_taken_down_file: Access::community(Permission::ReadTakenDown),
        read_text_to_put_back: Access::community(Permission::TakeDown),
    });
}

/// Path parameters of a take-down.
#[path_params]
struct TakeDownPath {
    /// The take-down's id.
    take_down: TakeDownId,
}

/// Path parameters of an attachment that was taken down.
#[path_params]
struct TakenDownFilePath {
    /// The take-down's id.
    take_down: TakeDownId,
    /// SHA-256 of the file.
    sha256: String,
}

/// A request to take a public text down.
#[request]
struct NewTakeDown {
    /// `entry` is an entry of the board, `comment` a published comment on a draft, and `issue` a
    /// reply to an issue.
    subject: Subject,
    /// The id of the entry, list or petition. For a comment, the id of its list. For a reply, the
    /// number of its issue.
    #[schema(max_length = 100)]
    id: String,
    /// The number of the comment, or the position of the reply, from 1.
    number: Option<u32>,
    /// The parts to take down. The default is `text`, which includes the attachments. For an entry
    /// or a list, `files` takes down only the attachments. For a list, `everything` also takes down
    /// the title and questions.
    scope: Option<Scope>,
    /// The publicly visible reason.
    ground: Option<Ground>,
    /// A free-text explanation. Only supervisors can read it.
    #[serde(default)]
    #[schema(max_length = 500)]
    reason: String,
}

/// The result of a take-down.
#[response]
struct TakeDownDone {
    /// The attachments that are still accessible because another entry, list or poll also uses
    /// them.
    still_named: Vec<Annex>,
}

/// A take-down, without the text.
#[response]
struct TakeDownItem {
    id: String,
    subject: Subject,
    /// The id of the entry, list, petition or issue.
    subject_id: String,
    /// The subject's public title or summary. Empty for an entry whose text was taken down.
    title: String,
    /// The number of an entry or an issue.
    number: Option<i64>,
    /// The kind of an entry.
    kind: Option<EntryKind>,
    /// The number of a comment, or the position of a reply. 0 for the subject itself.
    part: i64,
    mark: TakeDownMark,
    /// When the copy is erased, unless erasure is on hold. Missing if there is no copy.
    erase_at: Option<Rfc3339>,
}

impl TakeDownItem {
    fn new(take_down: Mark, SubjectName { number, kind, title }: SubjectName) -> Self {
        let mark = TakeDownMark::from(&take_down);
        let row = take_down.row;
        let erase_at = row.erase_at.map(to_rfc3339);
        Self {
            id: row.id.into(),
            subject: row.subject,
            subject_id: row.subject_id,
            title,
            number,
            kind,
            part: row.part,
            mark,
            erase_at,
        }
    }
}

/// The text that undoing a take-down would restore.
#[response]
struct TextToPutBack {
    title: String,
    text: String,
    annexes: Vec<Annex>,
}

/// A text as it was before it was taken down.
#[response]
struct TakenDownText {
    title: String,
    text: String,
    annexes: Vec<Annex>,
    /// For an entry of the board, the JSON whose SHA-256 is the entry's `digest`.
    frozen: Option<String>,
    /// The name of the person who took it down.
    taken_by: String,
    /// The reason for the take-down. Empty if none was given.
    reason: String,
    /// Everybody who has read this copy, including the caller.
    readers: Vec<TakenDownReader>,
}

/// Somebody who has read a copy.
#[response]
struct TakenDownReader {
    name: String,
    /// When they last read it.
    at: Rfc3339,
}

/// Take a public text down.
///
/// The text is hidden immediately. The time, the caller's role and the `ground` are public.
/// Supervisors can read the text for three years, or longer during a legal hold. Figures and
/// results stay public.
///
/// The chair, members, supervisors and the operator may do this. A petition's text, a list's title
/// and a notice about the committee's members need a supervisor or operator who is not on the
/// committee.
#[route(POST, "/api/v1/communities/{community}/take-downs")]
#[responds(200, "Taken down", TakeDownDone)]
fn take_text_down(call: StaffCall, body: Body<NewTakeDown>) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let NewTakeDown { subject, id, number, scope, ground, reason } = body.read()?;
        let part = number.map_or(0, i64::from);
        let scope = scope.unwrap_or(Scope::Text);

        let request = Request { subject, id, part, scope, ground, reason };
        let annexes = take_downs::take_down(ctx, access, &request)?;

        let still_named = files::list_still_referenced(ctx, access.community(), annexes)?;
        reply::json(200, &TakeDownDone { still_named: convert_all(&still_named) })
    })
}

/// Undo a take-down.
///
/// The text and its attachments become public again, with a note of who restored them and when. The
/// chair and members may undo their own and each other's take-downs within 7 days. A supervisor who
/// is not on the committee may undo any take-down except an operator's. Operators may undo only
/// take-downs by an operator. Other attempts return `403`.
///
/// If a text has several take-downs, undo the newest first, or the status is `409`. Once the copy
/// is erased, the status is `410`.
#[route(POST, "/api/v1/communities/{community}/take-downs/{take_down}/undo")]
#[responds(204, "Restored")]
fn undo_take_down(call: StaffCall, path: PathParams<TakeDownPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        undo::undo(ctx, access, &path.take_down)?;
        Ok(reply::no_content())
    })
}

/// Read the text that undoing a take-down would restore.
///
/// The same restrictions apply as for undoing the take-down. If it is already undone, the status is
/// `409`. The access is recorded with the copy and, except for petitions, in the audit log.
#[route(GET, "/api/v1/communities/{community}/take-downs/{take_down}/text")]
#[responds(200, "The text", TextToPutBack)]
async fn read_text_to_put_back(call: StaffCall, path: PathParams<TakeDownPath>) -> Answer {
    let reply_future = call.write_value(move |ctx, access| {
        let Original { title, text, annexes, .. } =
            undo::load_text_and_log_access(ctx, access, &path.take_down)?;
        reply::json(200, &TextToPutBack { title, text, annexes: convert_all(&annexes) })
    });
    Ok(reply::send(reply_future.await?))
}

/// List take-downs, as a supervisor.
#[route(GET, "/api/v1/communities/{community}/take-downs")]
#[responds(200, "A page, newest first", Page<TakeDownItem>)]
fn list_take_downs(call: StaffCall, query: QueryParams<PageQuery>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let (limit, [before]) = query.parse()?;
        let rows = listing::list_page(ctx, access, &before, limit)?;
        let page = Page::new(
            rows,
            limit,
            |(mark, _)| [mark.row.id.to_string()],
            |(mark, name)| TakeDownItem::new(mark, name),
        );
        reply::json(200, &page)
    })
}

/// Read a text that was taken down, as a supervisor.
///
/// The access is recorded with the copy, and in the audit log unless the text is a petition's. Once
/// the copy is erased, the status is `410`.
#[route(GET, "/api/v1/communities/{community}/take-downs/{take_down}")]
#[responds(200, "The copy", TakenDownText)]
async fn read_taken_down_text(call: StaffCall, path: PathParams<TakeDownPath>) -> Answer {
    let reply_future = call.write_value(move |ctx, access| {
        let (row, RetainedCopy { original, reason, readers: readings }) =
            copies::load_and_log_access(ctx, access, &path.take_down)?;

        let mut readers = Vec::new();
        for (account, at) in readings {
            let name = copies::load_name(ctx, &account)?;
            readers.push(TakenDownReader { name, at: to_rfc3339(at) });
        }

        let taken_by = row
            .account_id
            .map(|account| copies::load_name(ctx, &account))
            .transpose()?
            .unwrap_or_default();
        let Original { title, text, annexes, frozen, .. } = original;
        let view = TakenDownText {
            title,
            text,
            annexes: convert_all(&annexes),
            frozen,
            taken_by,
            reason,
            readers,
        };
        reply::json(200, &view)
    });
    Ok(reply::send(reply_future.await?))
}

/// Download an attachment that was taken down, as a supervisor.
///
/// The access is recorded in the audit log.
#[route(GET, "/api/v1/communities/{community}/take-downs/{take_down}/annexes/{sha256}")]
#[responds(200, "The file", "image/jpeg", "application/pdf")]
async fn download_taken_down_file(call: StaffCall, path: PathParams<TakenDownFilePath>) -> Answer {
    let pending = call.write_value(move |ctx, access| {
        Ok(copies::load_file_and_log_access(ctx, access, &path.take_down, &path.sha256)?)
    });
    let (file, bytes) = pending.await?;
    Ok(reply::file(file.media.as_str(), &format!("annex.{}", file.media.extension()), &bytes))
}
