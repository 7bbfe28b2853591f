//! Tracks the notice for the poll's current publication: where it is posted, and which places have
//! no photo of it yet. The legal publication period depends on this.

use yepiao_assembly::course::{LegalPeriod, NoticeRecord, NoticeRecords};
use yepiao_assembly::notice::{self, Kind};
use yepiao_store::voting::notice as rows;

use crate::voting::convening::notice_records::{Notice, posting_summary, summarize_postings};
use crate::voting::convening::prelude::*;

const MAX_LISTED_PLACES: usize = 5;

/// The notice for the poll's current publication period.
#[derive(Debug)]
pub struct CurrentNotice {
    kind: Kind,
    /// When the notice became posted at all required places. `None` if it is not posted everywhere
    /// yet.
    posted_since: Option<Timestamp>,
    /// The places that have no photo of the notice yet. `None` if there is no frozen notice for the
    /// current version.
    missing_places: Option<Vec<String>>,
    /// Whether a notice for an earlier version of the publication has been posted and photographed.
    earlier_version_posted: bool,
}

/// Returns the notice kind for the poll's current publication, and the digest that the notice must
/// contain.
pub(crate) fn current_publication(poll: &Poll) -> Option<(Kind, Digest)> {
    let course = &poll.course;
    Some(match poll.phase() {
        Phase::RollPublished => (Kind::Roll, poll.row.masked_digest.as_deref()?.parse().ok()?),
        Phase::CandidatesPublished => (Kind::Candidates, course.candidates()?.digest),
        Phase::Announced => (Kind::Meeting, course.announced()?.package),
        Phase::Published => (Kind::Result, course.result()?.digest),
        _ => return None,
    })
}

/// Finds the notice for the poll's current publication. If there are several, picks the one that
/// has been posted the longest. If none is posted everywhere, picks the one that still has to be
/// posted at the fewest places.
pub(crate) fn find_current_notice(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<Option<CurrentNotice>> {
    let Some((kind, digest)) = current_publication(poll) else { return Ok(None) };
    let mut current = CurrentNotice::new(kind);
    let frozen = rows::page(ctx.conn, &poll.row.id, true, "", i64::MAX)?;
    for row in frozen.into_iter().filter(|row| row.kind == kind) {
        let notice = Notice::from_row(ctx, row)?;
        let Some(summary) = posting_summary(ctx, &notice, ctx.now)? else { continue };
        current.add(&notice, digest, summary);
    }
    Ok(Some(current))
}

/// Loads the meeting notices of the announced polls in two queries.
pub(crate) fn load_meeting_notices(ctx: &mut Context<'_>, polls: &mut [Poll]) -> Result<()> {
    let announced = polls.iter().filter(|poll| poll.phase() == Phase::Announced);
    let ids: Vec<&PollId> = announced.map(|poll| &poll.row.id).collect();
    let (notice_rows, posting_rows) =
        rows::list_frozen_with_postings(ctx.conn, &ids, Kind::Meeting)?;

    let mut postings: HashMap<NoticeId, Vec<rows::Posting>> = HashMap::new();
    for row in posting_rows {
        postings.entry(row.notice_id.clone()).or_default().push(row);
    }
    let notices = notice_rows.into_iter().map(Notice::parse_row).collect::<Result<Vec<_>>>()?;

    for poll in polls {
        let Some((Kind::Meeting, package)) = current_publication(poll) else { continue };
        let mut current = CurrentNotice::new(Kind::Meeting);
        for notice in notices.iter().filter(|notice| notice.row.poll_id == poll.row.id) {
            let Some(digest) = notice.digest()? else { continue };
            let entries = postings.remove(&notice.row.id).unwrap_or_default();
            let summary = summarize_postings(entries, digest, &notice.places, ctx.now)?;
            current.add(notice, package, summary);
        }
        poll.notice = Some(current);
    }
    Ok(())
}

impl CurrentNotice {
    const fn new(kind: Kind) -> Self {
        Self { kind, posted_since: None, missing_places: None, earlier_version_posted: false }
    }

    pub(crate) const fn is_frozen(&self) -> bool {
        self.missing_places.is_some()
    }

    /// Merges in a frozen notice's posting status. The notice is current if it refers to
    /// `publication`.
    fn add(
        &mut self,
        notice: &Notice,
        publication: Digest,
        summary: notice::posting::PostingSummary,
    ) {
        if !notice.text.names.contains(&publication) {
            self.earlier_version_posted |= summary.missing.len() < notice.places.len();
            return;
        }

        let since = summary.since.map(Timestamp::from_millis);
        self.posted_since = self.posted_since.into_iter().chain(since).min();
        if self.missing_places.as_ref().is_none_or(|missing| summary.missing.len() < missing.len())
        {
            self.missing_places = Some(summary.missing);
        }
    }

    /// Whether an earlier version of the notice is still posted at some location.
    ///
    /// Returns false for a first version that is only partly posted, because its notice period
    /// starts with the online publication. Polls created with the first release rely on this.
    pub(crate) fn is_replacement_pending(&self) -> bool {
        self.earlier_version_posted && self.posted_since.is_none()
    }

    /// Whether this notice belongs to `period` and is not yet posted at all places.
    pub fn lacks_photos(&self, period: LegalPeriod) -> bool {
        self.posted_since.is_none() && self.kind.period() == Some(period)
    }

    /// Returns the notice's status for the poll's state machine. If the preparatory group has not
    /// posted a notice of this kind, the legal period starts with the online publication.
    pub(crate) fn to_notice_records(&self) -> NoticeRecords {
        let record = match self.posted_since {
            Some(since) => Some(NoticeRecord::HangsSince(since.as_millis())),
            None => self.is_replacement_pending().then_some(NoticeRecord::Incomplete),
        };
        let period = self.kind.period().unwrap_or(LegalPeriod::Notice);
        record.map(|record| (period, record)).into_iter().collect()
    }

    /// Explains in Chinese and English why the notice is not considered posted everywhere. Returns
    /// `None` if it is fully posted.
    pub(crate) fn describe_posting_gap(&self) -> Option<Text<String>> {
        if self.posted_since.is_some() {
            return None;
        }

        let [chinese, english] = self.kind.names();
        let Some(missing) = &self.missing_places else {
            return Some([
                format!("《{chinese}》还没有定稿和张贴；改过以后要重新张贴。"),
                format!(
                    "The current version of this notice has not been finalised and posted: {english}. It must be posted again after any change."
                ),
            ]);
        };

        let places: Vec<&str> =
            missing.iter().take(MAX_LISTED_PLACES).map(String::as_str).collect();
        let omitted_count = missing.len().saturating_sub(MAX_LISTED_PLACES);
        let [more_zh, more_en] = if omitted_count > 0 {
            [format!("等 {} 处", missing.len()), format!(" and {omitted_count} more")]
        } else {
            Default::default()
        };
        Some([
            format!("《{chinese}》还没有这些地方的张贴照片：{}{more_zh}。", places.join("、")),
            format!(
                "Photos of the notice ({english}) are missing from: {}{more_en}.",
                places.join(", ")
            ),
        ])
    }
}
