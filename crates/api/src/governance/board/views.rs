//! The JSON types of the notice board.

use jiff::civil::Date;
use yepiao_assembly::board::{Accounts, Content, EntryKind, Origin, Remainder, Settlement};
use yepiao_assembly::notice::Window;
use yepiao_assembly::relay::Enterer;
use yepiao_flows::base::fields;
use yepiao_flows::governance::board::feed::{self, FeedItem, FeedSource};
use yepiao_flows::governance::board::{self, PostedEntry};
use yepiao_server::parse_cursor_key;
use yepiao_server::prelude::*;
use yepiao_server::views::agenda::{Annex, convert_all};
use yepiao_server::views::take_downs::TakeDownMark;
use yepiao_store::base::cursor::TimeCursor;
use yepiao_store::governance::board::EntryState;

/// Path parameters of an entry.
#[path_params]
pub(super) struct EntryPath {
    /// The community's id.
    pub(super) community: CommunityId,
    /// The entry's id.
    pub(super) entry: BoardEntryId,
}

/// Query parameters for listing the notice board.
#[paged]
#[query_params]
#[serde(deny_unknown_fields)]
pub(super) struct BoardQuery {
    /// Only entries of this kind. The notices of polls count as `notice`, and their results also as
    /// `decision`.
    kind: Option<String>,
}

impl BoardQuery {
    pub(super) fn load_page(
        &self,
        ctx: &mut Context<'_>,
        community: &CommunityId,
    ) -> Result<Page<BoardFeedItem>> {
        let (limit, [at, tie_breaker]) = self.page().parse()?;
        let kind = self
            .kind
            .as_deref()
            .map(|word| fields::parse_enum("kind", word))
            .transpose()
            .map_err(Error::from)?;
        let before = TimeCursor {
            at: Timestamp::from_millis(parse_cursor_key(&at, i64::MAX)?),
            id: &tie_breaker,
        };

        let max_items = usize::try_from(limit).unwrap_or(0);
        let items = feed::list_feed_page(ctx, community, kind, before, max_items)?;
        Ok(Page::new(
            items,
            limit,
            |line| [line.key.0.as_millis().to_string(), line.key.1.clone()],
            BoardFeedItem::from,
        ))
    }
}

/// An item on the notice board: either a board entry or a notice of one of the community's polls.
#[response(as = BoardLine)]
pub(super) struct BoardFeedItem {
    /// The entry's id. Missing for a poll's notice.
    id: Option<String>,
    /// For a poll's notice, the poll's id. Missing until the poll has a public page.
    poll: Option<String>,
    kind: EntryKind,
    state: EntryState,
    /// The title. Empty if the entry was taken down, unless the service generated it.
    title: String,
    /// For a poll's notice, the poll's title. Present with `poll`.
    poll_title: Option<String>,
    /// Whether this item announces or corrects a poll's result.
    poll_result: bool,
    /// Whether the entry reports a final cost above the approved amount.
    above_vote: bool,
    digest: String,
    posted_at: Rfc3339,
    /// Whether a later correction replaces this item.
    corrected: bool,
    /// Present and true if this entry corrects an earlier one, which often has the same title.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    correction: bool,
    /// Who wrote the entry. Missing for a poll's notice.
    origin: Option<Origin>,
    /// The role of the person who entered the item on behalf of another body (代录).
    relayed_by: Option<Enterer>,
    /// Whether this is a manually written entry that resembles the result of a vote.
    typed_result: bool,
    /// The signing body. Present only for a manually written entry that has `relayed_by`.
    signer: Option<String>,
}

impl From<FeedItem> for BoardFeedItem {
    fn from(item: FeedItem) -> Self {
        let source = item.source;

        let origin = if let FeedSource::Entry(row) = &source { Some(row.origin) } else { None };
        let typed_result = matches!(&source, FeedSource::Entry(row) if row.resembles_result());
        let correction = matches!(&source, FeedSource::Entry(row) if row.corrects.is_some());
        let (id, poll, state, digest) = match source {
            FeedSource::Entry(row) => (Some(row.id), None, row.state, row.digest),
            FeedSource::Notice { digest, poll } => (None, poll, EntryState::Posted, digest),
        };
        Self {
            id: id.map(String::from),
            poll: poll.map(String::from),
            kind: item.kind,
            state,
            title: item.title,
            poll_title: item.poll_title,
            poll_result: item.is_poll_result,
            above_vote: item.is_above_vote,
            digest,
            posted_at: to_rfc3339(item.key.0),
            corrected: item.is_corrected,
            correction,
            origin,
            relayed_by: item.relayed_by,
            typed_result,
            signer: item.signer,
        }
    }
}

/// A range of dates in the community's time zone. Both ends are included.
#[convert(from = Window)]
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct BoardPeriod {
    #[schema(format = Date, example = "2027-01-01")]
    #[maps_to(from.to_string())]
    from: String,
    #[schema(format = Date, example = "2027-03-31")]
    #[maps_to(until.to_string())]
    until: String,
}

impl BoardPeriod {
    pub(super) fn parse(&self) -> Result<Window, Error> {
        let parse_day = |pointer: &str, text: &str| {
            let day = text.parse::<Date>().ok().filter(|day| (1980..=2200).contains(&day.year()));
            let messages =
                ["请填完整的日期，如 2027-03-31", "Enter a full date, such as 2027-03-31"];
            day.ok_or_else(|| Error::field(pointer, "not_a_day", messages))
        };

        Ok(Window {
            from: parse_day("/period/from", &self.from)?,
            until: parse_day("/period/until", &self.until)?,
        })
    }
}

/// The accounts of the common income (公共收益) for one period, in fen (0.01 yuan): `opening` +
/// `income` − `spent` = `closing`.
#[convert(into = Accounts)]
#[convert(from = Accounts)]
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct BoardAccounts {
    /// The opening balance, which is negative for a deficit.
    opening: i64,
    income: u64,
    spent: u64,
    /// The closing balance, which is negative for a deficit.
    closing: i64,
}

/// The financial accounts of the latest period.
#[response]
pub(super) struct LastAccounts {
    /// The id of the board entry that published these accounts.
    entry: String,
    period: BoardPeriod,
    accounts: BoardAccounts,
    /// Whether the entry is a correction whose figures differ from the original.
    changed: bool,
    /// The id of the earliest entry whose opening balance differs from the previous period's
    /// closing balance. Until it is corrected, the balances in `accounts` may be wrong.
    mismatched_entry: Option<String>,
}

impl LastAccounts {
    pub(super) fn find(
        ctx: &mut Context<'_>,
        community: &CommunityId,
    ) -> Result<Option<Self>, Error> {
        let Some((entry, (period, accounts))) = board::find_last_accounts(ctx, community)? else {
            return Ok(None);
        };
        let posted = board::load_entry(ctx, community, &entry)?;
        let changed = board::find_first_figures(ctx, &posted)?.is_some();
        let mismatched = board::find_mismatched_accounts(ctx, community)?;
        Ok(Some(Self {
            entry: entry.into(),
            period: period.into(),
            accounts: accounts.into(),
            changed,
            mismatched_entry: mismatched.map(|accounts| accounts.entry.into()),
        }))
    }
}

/// The final cost of a project that the owners approved. Amounts are in fen (0.01 yuan).
#[convert(from = Settlement)]
#[response]
struct BoardSettlement {
    poll: String,
    /// The index of the item on the poll's agenda, from 0.
    item: u16,
    /// The title of the agenda item, or the name of the winning bid.
    name: String,
    voted_sum: u64,
    final_sum: u64,
}

/// The content of a board entry.
#[response]
struct BoardContent {
    title: String,
    /// The text, with one paragraph per line.
    text: String,
    /// The signing body, followed by 代录 if somebody else posted the entry on its behalf.
    signature: String,
    /// The posting date, formatted for printing.
    date: String,
    period: Option<BoardPeriod>,
    /// Empty once the files are taken down.
    annexes: Vec<Annex>,
    /// The digests of the documents that the entry refers to.
    names: Vec<String>,
    /// A route on the community's page that shows more details, without the leading `#/`.
    link: Option<String>,
    accounts: Option<BoardAccounts>,
    /// The closing balance of the previous period. Present only if it differs from `opening`,
    /// because that period was corrected or posted later.
    previous_closing: Option<i64>,
    settlement: Option<BoardSettlement>,
}

impl BoardContent {
    fn new(content: Content, state: EntryState, previous_closing: Option<i64>) -> Self {
        Self {
            previous_closing,
            annexes: if state == EntryState::Posted {
                convert_all(&content.annexes)
            } else {
                Vec::new()
            },
            names: content.names.iter().map(ToString::to_string).collect(),
            title: content.title,
            text: content.text,
            signature: content.signature,
            date: content.date,
            period: content.period.map(Into::into),
            link: content.link,
            accounts: content.accounts.map(Into::into),
            settlement: content.settlement.map(Into::into),
        }
    }
}

/// The figures of an entry, without any text written by staff.
#[response]
struct BoardFigures {
    /// The title. Empty unless the service generated it.
    title: String,
    /// The totals of a consultation, or the votes of a meeting. Otherwise empty.
    text: String,
    period: Option<BoardPeriod>,
    /// A route on the community's page that shows more details, without the leading `#/`.
    link: Option<String>,
    accounts: Option<BoardAccounts>,
    /// The closing balance of the previous period, if it differs from `opening`.
    previous_closing: Option<i64>,
    settlement: Option<BoardSettlement>,
}

impl BoardFigures {
    fn new(
        Remainder { title, text, link, period, accounts, settlement }: Remainder,
        previous_closing: Option<i64>,
    ) -> Self {
        let period = period.map(Into::into);
        let accounts = accounts.map(Into::into);
        let settlement = settlement.map(Into::into);
        Self { title, text, period, link, accounts, previous_closing, settlement }
    }
}

/// An entry of the community's board (公告栏).
#[response]
pub(super) struct BoardEntry {
    id: String,
    /// The entry's number. Each community counts from 1, and skips numbers only after a restore.
    number: i64,
    kind: EntryKind,
    state: EntryState,
    /// SHA-256 of the entry's content as it was posted.
    digest: String,
    posted_at: Rfc3339,
    taken_down_at: Option<Rfc3339>,
    /// The id of the entry that this one replaces.
    corrects: Option<String>,
    /// The id of the entry that replaces this one.
    corrected_by: Option<String>,
    /// Missing if the entry was taken down.
    content: Option<BoardContent>,
    /// Whether staff wrote the entry (`typed`) or the service generated it. A `result` or `setting`
    /// entry cannot be corrected or taken down.
    origin: Origin,
    /// The role of the person who posted the entry on behalf of another body (代录).
    relayed_by: Option<Enterer>,
    /// Whether this is a manually written entry that resembles the result of a vote.
    typed_result: bool,
    /// Present if the entry or its files were taken down.
    taken_down: Option<TakeDownMark>,
    /// The parts of the entry that stay public after a take-down.
    remainder: Option<BoardFigures>,
    /// The originally posted accounts or final cost, if this correction changes the figures.
    first_figures: Option<BoardFigures>,
}

impl BoardEntry {
    pub(super) fn new(ctx: &mut Context<'_>, entry: PostedEntry) -> Result<Self, Error> {
        let previous_closing = board::find_mismatched_closing_balance(ctx, &entry)?;
        let first_figures =
            board::find_first_figures(ctx, &entry)?.map(|figures| BoardFigures::new(figures, None));
        let remainder = entry.figures()?.filter(|_| entry.content.is_none());

        let PostedEntry { row, content, corrected_by } = entry;
        Ok(Self {
            typed_result: row.resembles_result(),
            content: content.map(|content| BoardContent::new(content, row.state, previous_closing)),
            origin: row.origin,
            relayed_by: row.relayed_by,
            taken_down: TakeDownMark::of_subject(ctx, &row.id)?,
            remainder: remainder.map(|figures| BoardFigures::new(figures, previous_closing)),
            first_figures,
            id: row.id.into(),
            number: row.number,
            kind: row.kind,
            state: row.state,
            digest: row.digest,
            posted_at: to_rfc3339(row.posted_at),
            taken_down_at: row.taken_down_at.map(to_rfc3339),
            corrects: row.corrects.map(String::from),
            corrected_by: corrected_by.map(String::from),
        })
    }
}
