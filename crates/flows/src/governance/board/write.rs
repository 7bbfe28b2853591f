//! Posts entries on the board.

use yepiao_assembly::board::{Accounts, Content, EntryKind, Origin, Settlement};
use yepiao_assembly::convener::Convener;
use yepiao_assembly::notice::Window;
use yepiao_assembly::notice::draft::spoken;
use yepiao_assembly::pasted::{clean_document, clean_line};
use yepiao_assembly::relay::Enterer;
use yepiao_assembly::roll_import::typed;
use yepiao_assembly::spelling::mention::Person;
use yepiao_election::package::Annex;
use yepiao_store::accounts::community;
use yepiao_store::governance::board::{self, BoardEntryRow, EntryState};
use yepiao_store::governance::{board_mark, number_floor};

use crate::accounts::prelude::*;
use crate::accounts::relay;
use crate::base::fields::invalid_field;
use crate::base::limits::MAX_BOARD_ENTRIES_PER_DAY;
use crate::governance::board::{
    CONTENT_COLUMN, PollNews, PostedEntry, list_current_entries, list_financial_accounts, log,
    poll_news,
};
use crate::voting::convening::time_stamps::{self, Subject};
use crate::voting::convening::{annexes, polls};
use crate::voting::results::approved_costs;

/// Maximum length of a title, in characters.
const MAX_TITLE_LEN: usize = 200;
const MAX_TEXT_LEN: usize = 20_000;

/// The input for a new board entry.
pub struct NewEntry {
    pub kind: EntryKind,
    pub title: String,
    /// The text, with one paragraph per line. Greeting, signature and date are added.
    pub text: String,
    pub signer: Convener,
    pub origin: Origin,
    /// For a result, the role that published its list on behalf of another body (代录). For other
    /// entries, this is derived from the posting account.
    pub relayed_by: Option<Enterer>,
    pub period: Option<Window>,
    pub annexes: Vec<Annex>,
    /// The digests of the documents that the entry refers to. They are printed below the text.
    pub names: Vec<Digest>,
    /// A route on the community's page that shows more details, without the leading `#/`.
    pub link: Option<String>,
    /// The id of the entry that this one replaces.
    pub corrects: Option<BoardEntryId>,
    pub accounts: Option<Accounts>,
    pub final_sum: Option<FinalCost>,
    /// The poll cancellations and delays that the entry announces. If `None`, they are inferred
    /// from its text.
    pub poll_news: Option<Vec<PollNews>>,
}

/// The final cost of a project that a poll's item approved, in fen (0.01 yuan).
pub struct FinalCost {
    pub poll: PollId,
    pub item: u16,
    pub amount: u64,
    /// Whether staff confirm a sum above the approved one, which could otherwise be a typing
    /// mistake.
    pub may_exceed_vote: bool,
}

impl NewEntry {
    /// Creates a text-only entry, signed by the owners' committee.
    pub fn new(kind: EntryKind, title: impl Into<String>, text: impl Into<String>) -> Self {
        Self {
            kind,
            title: title.into(),
            text: text.into(),
            signer: Convener::OwnersCommittee,
            origin: Origin::Typed,
            relayed_by: None,
            period: None,
            annexes: Vec::new(),
            names: Vec::new(),
            link: None,
            corrects: None,
            accounts: None,
            final_sum: None,
            poll_news: None,
        }
    }
}

/// Validates an entry and posts it on the board. The caller must have checked permissions.
/// `account` is used for the audit log and the "entered on behalf of" remark (代录).
pub fn post_entry(
    ctx: &mut Context<'_>,
    community_id: &CommunityId,
    account: Option<&AccountId>,
    mut entry: NewEntry,
) -> Result<PostedEntry> {
    for annex in &mut entry.annexes {
        annex.title = clean_line(&annex.title);
    }

    let title = fields::line("title", &entry.title, MAX_TITLE_LEN);
    let may_be_empty =
        !entry.annexes.is_empty() || entry.accounts.is_some() || entry.final_sum.is_some();
    let check_text = if may_be_empty { fields::text_or_empty } else { fields::text };
    let text = check_text("text", &entry.text, MAX_TEXT_LEN);
    fields::accept_all!(title, text);
    if entry.period.is_some_and(|period| period.until < period.from) {
        let messages = ["截止日期不能早于开始日期", "The end date cannot be before the start date"];
        return Err(invalid_field("period/until", "period_order", messages));
    }

    community::lock(ctx.conn, community_id)?;
    let community = community::by_id(ctx.conn, community_id)?.ok_or(Error::NotFound)?;
    let today = communities::local_date(&community, ctx.now)?;

    let corrects = entry
        .corrects
        .as_ref()
        .map(|id| check_correction(ctx, community_id, id, &entry))
        .transpose()?;
    check_accounts(ctx, community_id, &entry, today)?;
    let settlement = entry
        .final_sum
        .as_ref()
        .map(|sum| build_settlement(ctx, community_id, &entry, sum))
        .transpose()?;
    annexes::validate_attachments(ctx, community_id, &entry.annexes, "/annexes")?;

    let number = number_floor::last_entry(ctx.conn, community_id)?
        .max(board::last_number(ctx.conn, community_id)?)
        .saturating_add(1);
    let relayed_by = match account.filter(|_| entry.origin != Origin::Result) {
        Some(account) => relay::find(ctx, community_id, account, entry.signer.into())?,
        None => entry.relayed_by,
    };

    let content = Content {
        version: 1,
        community: community_id.to_string(),
        number: u32::try_from(number)?,
        kind: entry.kind,
        title: title.clone(),
        text: clean_document(&text),
        signature: format!(
            "{}{}",
            relay::resolve_signer_name(ctx, &community, entry.signer)?,
            Enterer::remark(relayed_by)
        ),
        date: spoken(today),
        period: entry.period,
        annexes: entry.annexes,
        names: entry.names,
        link: entry.link,
        corrects,
        accounts: entry.accounts,
        settlement,
    };

    let content_json = column::to_jcs(CONTENT_COLUMN, &content)?;
    let row = BoardEntryRow {
        id: ctx.new_id(),
        community_id: community_id.to_owned(),
        number,
        kind: entry.kind,
        state: EntryState::Posted,
        title,
        digest: Digest::of(content_json.as_bytes()).to_string(),
        corrects: entry.corrects,
        posted_at: ctx.now,
        taken_down_at: None,
        origin: entry.origin,
        relayed_by,
        remainder: None,
        poll_news: entry
            .poll_news
            .map(|news| poll_news::to_column(ctx, community_id, &news))
            .transpose()?,
    };

    // `yepiao restore` may have marked the database while this service was running.
    board_mark::date_in_community(ctx.conn, community_id, ctx.now)?;
    board::add(ctx.conn, &row, &content_json)?;
    request_time_stamp(ctx, community_id)?;
    let details = [("digest", row.digest.as_str().into())];
    audit::record(ctx, community_id, account, Action::BoardPosted, &row.id, &details)?;
    Ok(PostedEntry { row, content: Some(content), corrected_by: None })
}

fn request_time_stamp(ctx: &mut Context<'_>, community: &CommunityId) -> Result<()> {
    let board_log = log::load_log(ctx, community)?;
    let checkpoint = board_log.sign_head(&log::derive_signer(ctx.vault, community)?)?;
    let subject = Subject::Board { size: u64::try_from(board_log.leaves.len())? };
    time_stamps::request(ctx, community, subject, checkpoint.text())
}

/// Posts an entry for a staff member, unless the daily limit is reached.
pub fn post_staff_entry(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    entry: NewEntry,
) -> Result<PostedEntry> {
    let since = ctx.now - TimeDelta::days(1);
    if usize::try_from(board::count_posted_after(ctx.conn, access.community(), since)?)?
        >= MAX_BOARD_ENTRIES_PER_DAY
    {
        return Err(Refusal::BoardDayFull.into());
    }
    check_no_id_number("title", &entry.title)?;
    check_no_id_number("text", &entry.text)?;

    post_entry(ctx, access.community(), Some(&access.caller().account), entry)
}

/// A notice may have to give an office's phone or bank account, but never anybody's ID number.
fn check_no_id_number(field: &str, text: &str) -> Result<()> {
    let found = Person::default().find_in(text);
    if found.into_iter().filter_map(|(_, bytes)| text.get(bytes)).any(typed::is_id_card) {
        let messages = [
            "这里有身份证号码，不能公开。请删掉，或者把中间几位改成星号",
            "This contains an ID card number. Remove it, or replace its middle digits with asterisks",
        ];
        return Err(invalid_field(field, "id_number", messages));
    }

    Ok(())
}

/// Checks that the entry `id` can be corrected, and returns its number.
fn check_correction(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &BoardEntryId,
    entry: &NewEntry,
) -> Result<u32> {
    let Some(corrected_entry) =
        board::by_id(ctx.conn, community, id)?.filter(|row| row.kind == entry.kind)
    else {
        let messages = [
            "公告栏上没有这一类的这份公告；更正不能改变类别",
            "The original notice was not found in this category. A correction must use the same category",
        ];
        return Err(invalid_field("corrects", "entry_unknown", messages));
    };

    // A notice about the committee is corrected by correcting the term.
    if corrected_entry.origin.is_permanent()
        || (corrected_entry.origin == Origin::Term && entry.origin == Origin::Typed)
    {
        return Err(Refusal::ResultStays.into());
    }
    if board::find_correction(ctx.conn, id)?.is_some() {
        let messages = [
            "这份公告已经更正过，请更正最新的那一份",
            "This notice has already been corrected. Correct the latest version instead",
        ];
        return Err(invalid_field("corrects", "corrected_already", messages));
    }

    Ok(u32::try_from(corrected_entry.number)?)
}

fn check_accounts(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    entry: &NewEntry,
    today: Date,
) -> Result<()> {
    if entry.accounts.is_some() != (entry.kind == EntryKind::Accounts) {
        let messages = [
            "公共收益的账目要填四个数，别的公告不填",
            "Enter all four figures for a financial report. Leave them out for other notices",
        ];
        return Err(invalid_field("accounts", "accounts_kind", messages));
    }

    let Some(accounts) = entry.accounts else { return Ok(()) };
    let Some(period) = entry.period else {
        let messages = ["请填这一期的起止日期", "Give the first and the last day of the period"];
        return Err(invalid_field("period/from", "empty", messages));
    };

    let others = list_financial_accounts(ctx, community)?
        .into_iter()
        .filter(|(id, _)| entry.corrects.as_ref() != Some(id));
    let others: Vec<_> = others.map(|(_, accounts)| accounts).collect();
    accounts
        .check(period, &others, today)
        .map_err(|fault| Error::field(fault.pointer(), "accounts_wrong", fault.words()))?;

    if entry.annexes.is_empty() {
        let messages =
            ["请附上收支明细（PDF 或照片）", "Attach the detailed accounts (PDF or photo)"];
        return Err(invalid_field("annexes", "empty", messages));
    }
    Ok(())
}

/// Checks a project's final cost against the approved amount. Only one final cost is allowed per
/// project, so that an overrun cannot be hidden by splitting it across entries.
fn build_settlement(
    ctx: &mut Context<'_>,
    community_id: &CommunityId,
    entry: &NewEntry,
    sum: &FinalCost,
) -> Result<Settlement> {
    let poll = match polls::load_public(ctx, &sum.poll) {
        Ok((poll, community)) if community.id == *community_id && entry.kind == EntryKind::Fund => {
            poll
        }
        Ok(_) | Err(Error::NotFound) => return Err(Refusal::CostNotCarried.into()),
        Err(error) => return Err(error),
    };
    let cost = approved_costs::find_approved_cost(ctx, &poll, sum.item.into())?
        .ok_or(Refusal::CostNotCarried)?;

    let split = if sum.may_exceed_vote {
        approved_costs::split_any_final_sum
    } else {
        approved_costs::split_final_sum
    };
    split(ctx, &poll, sum.item.into(), sum.amount)?;

    let is_same_project =
        |other: &Settlement| other.poll == sum.poll.as_str() && other.item == sum.item;
    let fund_entries = list_current_entries(ctx, community_id, EntryKind::Fund)?;
    if fund_entries.iter().any(|(id, other)| {
        entry.corrects.as_ref() != Some(id)
            && other.settlement.as_ref().is_some_and(is_same_project)
    }) {
        let messages = [
            "这一项的结算已经公示过。要改，请更正那一份",
            "The final cost of this work has already been posted. To change it, correct that notice",
        ];
        return Err(invalid_field("final_sum", "settled_already", messages));
    }

    Ok(Settlement {
        poll: sum.poll.to_string(),
        item: sum.item,
        name: cost.name,
        voted_sum: cost.amount,
        final_sum: sum.amount,
    })
}
