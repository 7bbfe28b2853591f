//! Reads stored notices and their postings, on which the legal periods depend. Notices are written
//! in `reports`, because they also state facts about the voting and the result.

mod current;
pub mod meaning;

pub(crate) use current::{
    CurrentNotice, current_publication, find_current_notice, load_meeting_notices,
};

use yepiao_assembly::nomination::review::Person;
use yepiao_assembly::notice::posting::{self, PostingSummary};
use yepiao_assembly::notice::{self, Kind};
use yepiao_assembly::relay::{Body, Enterer, list_signers};
use yepiao_store::accounts::community;
use yepiao_store::voting::{notice as rows, poll as poll_rows, poll_origin};

use crate::accounts::relay;
use crate::voting::convening::prelude::*;

/// A notice with its parsed columns.
#[derive(Debug)]
pub struct Notice {
    pub row: rows::Notice,
    /// The notice's text, which is either a draft or frozen.
    pub text: notice::Notice,
    /// The places where the notice must be posted, without those that were dropped.
    pub places: Vec<String>,
    /// Digests of the frozen notices that correct this notice.
    pub corrected_by: Vec<String>,
    pub(crate) meaning: meaning::NoticeMeaning,
}

impl Notice {
    pub(crate) fn from_row(ctx: &mut Context<'_>, row: rows::Notice) -> Result<Self> {
        let corrected_by = match &row.digest {
            Some(digest) => rows::corrections(ctx.conn, digest)?,
            None => Vec::new(),
        };
        Ok(Self { corrected_by, ..Self::parse_row(row)? })
    }

    /// Parses a notice without loading its corrections, which are stored in other rows.
    pub(crate) fn parse_row(row: rows::Notice) -> Result<Self> {
        let text = column::from_json("notices.text", &row.text)?;
        let meaning: meaning::NoticeMeaning = column::from_json("notices.meaning", &row.meaning)?;

        let mut places: Vec<String> = column::from_json("notices.places", &row.places)?;
        places.retain(|place| meaning.dropped_places.iter().all(|entry| entry.place != *place));

        Ok(Self { row, text, places, corrected_by: Vec::new(), meaning })
    }

    /// Returns the text of one part, or an empty string if the notice has no such part.
    pub(crate) fn part_text(&self, part: notice::Part) -> &str {
        self.text.parts.iter().find(|entry| entry.part == part).map_or("", |entry| &entry.text)
    }

    /// The "entered on behalf" mark (代录) on the signature. It is not part of the frozen text.
    pub fn find_mark(&self, ctx: &mut Context<'_>) -> Result<Option<Enterer>> {
        if self.row.digest.is_none() {
            // Only a chair can freeze a draft, so preview the mark that a chair would get.
            let has_seat = |mark| matches!(mark, Enterer::Director | Enterer::CommitteeMember);
            let mark = self.decide_mark(ctx, &self.row.created_by)?;
            return Ok(
                mark.map(|mark| if has_seat(mark) { Enterer::Director } else { Enterer::Chair })
            );
        }
        if self.row.relayed_by.is_some() {
            return Ok(self.row.relayed_by);
        }

        // Version 0.3.0 stored no mark.
        let signers = list_signers(&self.text, &self.load_community(ctx)?.name);
        Ok(signers.into_iter().find_map(|body| Enterer::Staff.mark_for(body, false)))
    }

    /// Returns the "entered on behalf" mark that the notice would get if this account froze it.
    pub(crate) fn decide_mark(
        &self,
        ctx: &mut Context<'_>,
        account: &AccountId,
    ) -> Result<Option<Enterer>> {
        let community = self.load_community(ctx)?;
        let origin = poll_origin::get(ctx.conn, &self.row.poll_id)?;
        for body in list_signers(&self.text, &community.name) {
            let poll_mark = origin.relayed_by.filter(|_| body == Body::from(origin.convener));
            if let Some(mark) =
                relay::find_in_poll(ctx, &community.id, account, body)?.or(poll_mark)
            {
                return Ok(Some(mark));
            }
        }
        Ok(None)
    }

    fn load_community(&self, ctx: &mut Context<'_>) -> Result<Community> {
        let poll = poll_rows::by_id(ctx.conn, &self.row.poll_id)?.ok_or(Error::NotFound)?;
        community::by_id(ctx.conn, &poll.community_id)?.ok_or(Error::NotFound)
    }

    /// Returns the text for printing, with any "entered on behalf" mark after the signature.
    pub fn to_marked_text(&self, ctx: &mut Context<'_>) -> Result<notice::Notice> {
        let mut text = self.text.clone();
        let remark = Enterer::remark(self.find_mark(ctx)?);
        for part in text.parts.iter_mut().filter(|part| part.part == notice::Part::Signature) {
            part.text.push_str(&remark);
        }
        Ok(text)
    }

    /// SHA-256 of the frozen text.
    pub(crate) fn digest(&self) -> Result<Option<Digest>> {
        let digest = self.row.digest.as_deref().map(str::parse);
        Ok(digest.transpose().or_internal("invalid digest")?)
    }
}

/// A page of a poll's notices, oldest first.
pub fn page(ctx: &mut Context<'_>, poll: &Poll, after: &str, limit: i64) -> Result<Vec<Notice>> {
    let page_rows = rows::page(ctx.conn, &poll.row.id, false, after, limit)?;
    page_rows.into_iter().map(|row| Notice::from_row(ctx, row)).collect()
}

pub(crate) fn find_newest_frozen(
    ctx: &mut Context<'_>,
    poll: &Poll,
    kind: Kind,
) -> Result<Option<Notice>> {
    let mut notices = page(ctx, poll, "", i64::MAX)?;
    notices.retain(|notice| notice.text.kind == kind && notice.row.frozen_at.is_some());
    Ok(notices.into_iter().max_by_key(|notice| notice.row.frozen_at))
}

pub fn load(ctx: &mut Context<'_>, poll: &Poll, id: &NoticeId) -> Result<Notice> {
    let row = rows::by_id(ctx.conn, &poll.row.id, id)?.ok_or(Error::NotFound)?;
    Notice::from_row(ctx, row)
}

/// Summarises where and for how long a notice was posted up to the time `until`. Returns `None` for
/// a draft.
pub fn posting_summary(
    ctx: &mut Context<'_>,
    notice: &Notice,
    until: Timestamp,
) -> Result<Option<PostingSummary>> {
    let Some(digest) = notice.digest()? else { return Ok(None) };
    summarize_postings(load_postings(ctx, notice)?, digest, &notice.places, until).map(Some)
}

pub(crate) fn load_postings(ctx: &mut Context<'_>, notice: &Notice) -> Result<Vec<rows::Posting>> {
    Ok(rows::postings(ctx.conn, &notice.row.id, "", i64::MAX)?)
}

/// Summarises where and for how long a notice was posted. `entries` must hold all of its postings,
/// oldest first.
fn summarize_postings(
    entries: Vec<rows::Posting>,
    digest: Digest,
    places: &[String],
    until: Timestamp,
) -> Result<PostingSummary> {
    let to_posting = |row: rows::Posting| {
        let photo = row.photo_digest.parse().or_internal("invalid digest")?;
        Ok(posting::Posting {
            notice: digest,
            seen: row.seen,
            photo,
            by: Person(row.recorded_by.into()),
            place: row.place,
            at: row.at.as_millis(),
        })
    };
    let postings = entries.into_iter().map(to_posting).collect::<Result<Vec<_>>>()?;
    Ok(posting::hung(&postings, digest, places, until.as_millis()))
}

/// The first and last day for nominations, from the newest frozen call for candidates.
pub(crate) fn find_nomination_dates(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<Option<(Date, Date)>> {
    let latest_call = find_newest_frozen(ctx, poll, Kind::CallForCandidates)?;
    Ok(latest_call.and_then(|notice| notice.text.window).map(|window| (window.from, window.until)))
}

/// Returns when the meeting notice was first on display in all of its places. Photos that were
/// uploaded after voting began are ignored, because anybody can give them an earlier date.
pub(crate) fn find_meeting_posting(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<Option<Timestamp>> {
    let begins = poll.begins_at().unwrap_or(Timestamp::MAX);
    let mut notices = page(ctx, poll, "", i64::MAX)?;
    notices.retain(|notice| notice.text.kind == Kind::Meeting);

    let mut times = Vec::new();
    for notice in &notices {
        let Some(digest) = notice.digest()? else { continue };
        let mut postings = load_postings(ctx, notice)?;
        postings.retain(|posting| posting.recorded_at <= begins && posting.at < begins);

        // Dropping a place afterwards must not hide that it never had the notice.
        let places = notice.list_places_at(begins);
        times.extend(summarize_postings(postings, digest, &places, ctx.now)?.since);
    }
    Ok(times.into_iter().min().map(Timestamp::from_millis))
}

/// Returns the posting locations of the poll's newest notice, falling back to the polls that it was
/// copied from.
pub(crate) fn find_latest_places(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<Option<Vec<String>>> {
    let row = polls::find_in_lineage(ctx, poll, |ctx, id| {
        // One building's notice boards do not reach the whole community, and a poll for one
        // building need not be posted everywhere.
        let has_same_scope = polls::load_as_system(ctx, id)?.scope == poll.scope;
        Ok(rows::latest(ctx.conn, id)?.filter(|_| has_same_scope))
    })?;
    Ok(row.map(Notice::parse_row).transpose()?.map(|notice| notice.places))
}
