//! The JSON representations of notices.

use yepiao_assembly::notice;
use yepiao_assembly::notice::Kind as NoticeKind;
use yepiao_assembly::notice::posting::PostingSummary;
use yepiao_assembly::relay::Enterer;
use yepiao_flows::InvalidField;
use yepiao_flows::voting::convening::notice_records::{self, meaning};
use yepiao_flows::voting::convening::polls;
use yepiao_flows::voting::reports::notices;
use yepiao_server::prelude::*;
use yepiao_server::views::{NoticePart, to_notice_parts};

/// A range of days in local time, including the first and the last day.
#[response(as = Days)]
pub(super) struct DateRange {
    /// The first day, for example `2026-04-20`.
    #[schema(format = Date)]
    from: String,
    /// The last day. The period ends at 24:00 on that day.
    #[schema(format = Date)]
    until: String,
}

/// A notice in a list.
#[response(as = NoticeInList)]
pub(super) struct NoticeListItem {
    id: String,
    /// The kind of notice.
    kind: NoticeKind,
    /// Whether posting this notice counts as delivering ballots to the flats that it lists (公告送达).
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    delivery: bool,
    title: String,
    /// SHA-256 of the frozen notice, hexadecimal; missing for a draft.
    digest: Option<String>,
    frozen_at: Option<Rfc3339>,
}

/// A reason why a draft cannot be frozen yet.
#[response(as = Missing)]
struct DraftProblem {
    /// A JSON pointer (RFC 6901) to the affected field in the request that updates the draft.
    pointer: String,
    /// A stable, machine-readable code.
    code: String,
    /// The text in Chinese.
    text: String,
    /// The text in English.
    english: String,
}

impl From<InvalidField> for DraftProblem {
    fn from(invalid: InvalidField) -> Self {
        let [text, english] = invalid.messages;
        Self { pointer: invalid.pointer, code: invalid.code.into(), text, english }
    }
}

/// Where a frozen notice has been posted so far.
#[response(as = Hung)]
pub(super) struct PostingStatus {
    /// The time from which the notice has been on display at all required locations. Omitted if it
    /// is missing from any of them.
    since: Option<Rfc3339>,
    /// The places for which no photo of the posted notice has been uploaded.
    missing: Vec<String>,
    /// Places where the notice disappeared or was taken down, and has not been seen since.
    interrupted: Vec<String>,
}

impl From<PostingSummary> for PostingStatus {
    fn from(summary: PostingSummary) -> Self {
        Self {
            since: summary.since.map(Timestamp::from_millis).map(to_rfc3339),
            missing: summary.missing,
            interrupted: summary.interrupted,
        }
    }
}

/// A place where a frozen notice no longer has to be posted.
#[convert(from = &meaning::DroppedPlace)]
#[response]
struct DroppedPlace {
    place: String,
    /// The chair's reason.
    reason: String,
    at: Rfc3339,
}

/// A notice.
#[response]
pub(super) struct Notice {
    id: String,
    poll: String,
    kind: NoticeKind,
    /// Whether posting this notice counts as delivering ballots to the flats that it lists (公告送达).
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    delivery: bool,
    window: Option<DateRange>,
    parts: Vec<NoticePart>,
    /// The digests of the documents that the notice publishes, in the form in which they are
    /// printed on the notice. They are computed when the draft is created, and again when it is
    /// frozen.
    names: Vec<String>,
    /// Digest of the notice that this one corrects.
    corrects: Option<String>,
    /// Digests of the frozen notices that correct this one.
    corrected_by: Vec<String>,
    /// The places where the notice has to be posted.
    places: Vec<String>,
    /// The place that gets the copy with all attachments. Present only for frozen notices.
    main_place: Option<String>,
    /// The places that the chair dropped after the notice was frozen.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    dropped_places: Vec<DroppedPlace>,
    /// SHA-256 of the frozen notice, hexadecimal; missing for a draft.
    digest: Option<String>,
    created_at: Rfc3339,
    frozen_at: Option<Rfc3339>,
    /// What has to be completed before the draft can be frozen.
    missing: Vec<DraftProblem>,
    /// Warnings about periods that are too short, in Chinese and English.
    warnings: Vec<String>,
    /// Where the notice has been posted so far. Present only for frozen notices.
    hung: Option<PostingStatus>,
    /// Present if staff entered the notice on behalf of another organisation (代录).
    relayed_by: Option<Enterer>,
}

fn to_date_range(window: notice::Window) -> DateRange {
    DateRange { from: window.from.to_string(), until: window.until.to_string() }
}

fn title(text: &notice::Notice) -> String {
    text.parts
        .iter()
        .find(|part| part.part == notice::Part::Title)
        .map_or_default(|part| part.text.clone())
}

impl From<notice_records::Notice> for NoticeListItem {
    fn from(notice: notice_records::Notice) -> Self {
        Self {
            title: title(&notice.text),
            delivery: notice.is_delivery(),
            id: notice.row.id.into(),
            kind: notice.row.kind,
            digest: notice.row.digest,
            frozen_at: notice.row.frozen_at.map(to_rfc3339),
        }
    }
}

impl Notice {
    /// Converts a notice, and adds its problems and its posting status.
    pub(super) fn new(
        ctx: &mut Context<'_>,
        poll: &polls::Poll,
        notice: notice_records::Notice,
    ) -> Result<Self> {
        let missing = notices::list_draft_faults(ctx, poll, &notice)?
            .into_iter()
            .map(DraftProblem::from)
            .collect();
        let warnings = notices::warnings(ctx, poll, &notice)
            .iter()
            .flat_map(notice::period::PeriodFault::words)
            .collect();
        let now = ctx.now;
        let posting_status =
            notice_records::posting_summary(ctx, &notice, now)?.map(PostingStatus::from);
        let boards = notices::plan_boards(ctx, poll, &notice)?.filter(|_| posting_status.is_some());

        Ok(Self {
            main_place: boards.map(|boards| boards.main),
            relayed_by: notice.find_mark(ctx)?,
            dropped_places: notice.dropped_places().iter().map(DroppedPlace::from).collect(),
            delivery: notice.is_delivery(),
            id: notice.row.id.into(),
            poll: notice.row.poll_id.into(),
            kind: notice.row.kind,
            window: notice.text.window.map(to_date_range),
            parts: to_notice_parts(notice.text.parts),
            names: notice.text.names.iter().map(ToString::to_string).collect(),
            corrects: notice.row.corrects,
            corrected_by: notice.corrected_by,
            places: notice.places,
            digest: notice.row.digest,
            created_at: to_rfc3339(notice.row.created_at),
            frozen_at: notice.row.frozen_at.map(to_rfc3339),
            missing,
            warnings,
            hung: posting_status,
        })
    }
}

/// The public view of a frozen notice.
#[response]
pub(super) struct PublicNotice {
    /// SHA-256 of the exact bytes at `…/frozen`, hexadecimal.
    digest: String,
    poll: String,
    kind: NoticeKind,
    window: Option<DateRange>,
    parts: Vec<NoticePart>,
    /// Digests of the documents that the notice publishes.
    names: Vec<String>,
    corrects: Option<String>,
    corrected_by: Vec<String>,
    frozen_at: Rfc3339,
    /// The places where the notice has to be posted.
    places: Vec<String>,
    /// The places that the chair dropped after the notice was frozen.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    dropped_places: Vec<DroppedPlace>,
    hung: PostingStatus,
    /// Present if the community's staff signed the notice on behalf of another organisation, or
    /// jointly with one (代录).
    relayed_by: Option<Enterer>,
}

impl PublicNotice {
    pub(super) fn new(ctx: &mut Context<'_>, notice: notice_records::Notice) -> Result<Self> {
        let now = ctx.now;
        let posting_status =
            notice_records::posting_summary(ctx, &notice, now)?.ok_or(Error::NotFound)?;
        Ok(Self {
            relayed_by: notice.find_mark(ctx)?,
            dropped_places: notice.dropped_places().iter().map(DroppedPlace::from).collect(),
            digest: notice.row.digest.unwrap_or_default(),
            poll: notice.row.poll_id.into(),
            kind: notice.row.kind,
            window: notice.text.window.map(to_date_range),
            parts: to_notice_parts(notice.text.parts),
            names: notice.text.names.iter().map(ToString::to_string).collect(),
            corrects: notice.row.corrects,
            corrected_by: notice.corrected_by,
            frozen_at: to_rfc3339(notice.row.frozen_at.unwrap_or_default()),
            places: notice.places,
            hung: posting_status.into(),
        })
    }
}
