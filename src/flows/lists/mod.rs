//! Named lists 签名册: owners answer under their names, without keys or slips. Only totals are published.
//!
//! A petition is a list too, but it is often against the staff. So [`load`], [`lock`] and the public functions do not find one, and
//! [`trace`] leaves no trace of it.

pub(crate) mod comments;
pub(crate) mod draft;
pub(crate) mod entry;
pub(crate) mod lines;
pub(crate) mod own;
pub(crate) mod scans;
pub(crate) mod shares;
pub(crate) mod steps;
pub(crate) mod table;
pub(crate) mod trace;
pub(crate) mod voters;

use std::collections::HashSet;

use serde::{Deserialize, Serialize};

use crate::assembly::list::{Content, Purpose, State, Totals};
use crate::crypto::hash::Digest;
use crate::election::weight::Weight;
use crate::flows::{CommunityAccess, Context, Error, Result, annexes, column, communities, expiry};
use crate::store::Millis;
use crate::store::file::File;
use crate::store::list_share;
use crate::store::named_list::{self, ListRow, StoredState};

const CONTENT_COLUMN: &str = "named_lists.content";
const FIGURES_COLUMN: &str = "named_lists.figures";
/// How many of the newest lists are shown.
const MAX_LISTED: usize = 200;

/// The public numbers of a list.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Figures {
    /// Who may answer.
    pub(crate) entitled: Option<Weight>,
    /// Set when the list is closed. Running totals by area would show who answered what.
    pub(crate) totals: Option<Totals>,
    /// SHA-256 of the file of the table.
    pub(crate) digest: Option<Digest>,
}

/// A list with its JSON columns read.
pub(crate) struct NamedList {
    pub(crate) row: ListRow,
    pub(crate) content: Content,
    pub(crate) figures: Figures,
}

impl NamedList {
    pub(crate) fn read(row: ListRow) -> Result<Self> {
        let figures: Option<Figures> = row.figures.as_deref().map(|text| column::from_json(FIGURES_COLUMN, text)).transpose()?;
        Ok(Self { content: column::from_json(CONTENT_COLUMN, &row.content)?, figures: figures.unwrap_or_default(), row })
    }

    pub(crate) fn state(&self, now: Millis) -> State {
        match self.row.state {
            StoredState::Draft => State::Draft,
            StoredState::Published if self.row.opens_at.is_some_and(|at| at <= now) => State::Open,
            StoredState::Published => State::Published,
            StoredState::Closed => State::Closed,
            StoredState::Cancelled => State::Cancelled,
        }
    }

    /// Whether an owner can answer now.
    pub(crate) fn takes_lines(&self, now: Millis) -> bool {
        self.state(now) == State::Open && self.row.closes_at.is_some_and(|at| now < at)
    }

    /// Stores the changes as the next version. The list must be locked.
    pub(crate) fn save(&mut self, ctx: &mut Context<'_>) -> Result<()> {
        self.row.version = self.row.version.saturating_add(1);
        self.row.content = column::to_json(CONTENT_COLUMN, &self.content)?;
        self.row.figures = Some(column::to_json(FIGURES_COLUMN, &self.figures)?);
        Ok(named_list::save(ctx.conn, &self.row)?)
    }

    /// Refuses if the names were erased.
    pub(crate) fn check_not_erased(&self, ctx: &mut Context<'_>) -> Result<()> {
        expiry::check_not_erased(ctx, &self.row.id)
    }
}

/// Stores a new draft. The caller has checked its content.
pub(crate) fn insert(
    ctx: &mut Context<'_>,
    community: &str,
    purpose: Purpose,
    content: Content,
    created_by: Option<&str>,
) -> Result<NamedList> {
    let row = ListRow {
        id: ctx.new_id(),
        community_id: community.to_owned(),
        version: 1,
        purpose,
        state: StoredState::Draft,
        content: column::to_json(CONTENT_COLUMN, &content)?,
        roll_id: None,
        opens_at: None,
        closes_at: None,
        created_by: created_by.map(str::to_owned),
        created_at: ctx.now,
        published_at: None,
        ended_at: None,
        figures: None,
        cancel_reason: None,
    };
    named_list::add(ctx.conn, &row)?;
    Ok(NamedList { row, content, figures: Figures::default() })
}

/// Loads a list of any purpose, and checks no right.
pub(crate) fn load_any(ctx: &mut Context<'_>, community: &str, id: &str) -> Result<NamedList> {
    NamedList::read(named_list::by_id(ctx.conn, community, id)?.ok_or(Error::NotFound)?)
}

/// Like [`load_any`], and locks the list until the transaction ends.
pub(crate) fn lock_any(ctx: &mut Context<'_>, community: &str, id: &str) -> Result<NamedList> {
    named_list::lock(ctx.conn, community, id)?;
    load_any(ctx, community, id)
}

fn is_for_staff(row: &ListRow) -> bool {
    row.purpose != Purpose::Petition
}

fn is_public(row: &ListRow) -> bool {
    is_for_staff(row) && row.published_at.is_some()
}

fn keep_if(list: NamedList, is_visible: fn(&ListRow) -> bool) -> Result<NamedList> {
    if is_visible(&list.row) { Ok(list) } else { Err(Error::NotFound) }
}

/// Loads a list for the staff.
pub(crate) fn load(ctx: &mut Context<'_>, access: &CommunityAccess, id: &str) -> Result<NamedList> {
    keep_if(load_any(ctx, access.community(), id)?, is_for_staff)
}

/// Like [`load`], and locks the list until the transaction ends.
pub(crate) fn lock(ctx: &mut Context<'_>, access: &CommunityAccess, id: &str) -> Result<NamedList> {
    keep_if(lock_any(ctx, access.community(), id)?, is_for_staff)
}

/// Loads a list that everybody may see.
pub(crate) fn load_public(ctx: &mut Context<'_>, community: &str, id: &str) -> Result<NamedList> {
    communities::load_public(ctx, community)?;
    keep_if(load_any(ctx, community, id)?, is_public)
}

fn list_newest(ctx: &mut Context<'_>, community: &str, is_visible: fn(&ListRow) -> bool) -> Result<Vec<NamedList>> {
    named_list::list_by_community(ctx.conn, community)?
        .into_iter()
        .filter(is_visible)
        .take(MAX_LISTED)
        .map(NamedList::read)
        .collect()
}

/// The staff's lists, newest first.
pub(crate) fn list(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<Vec<NamedList>> {
    list_newest(ctx, access.community(), is_for_staff)
}

/// The lists that everybody may see, newest first.
pub(crate) fn list_public(ctx: &mut Context<'_>, community: &str) -> Result<Vec<NamedList>> {
    communities::load_public(ctx, community)?;
    list_newest(ctx, community, is_public)
}

/// Returns the title and the file of an annex of a public list.
pub(crate) fn find_public_annex(ctx: &mut Context<'_>, community: &str, id: &str, digest: &str) -> Result<(String, File)> {
    let list = load_public(ctx, community, id)?;
    let annex = list.content.annexes.iter().find(|annex| annex.sha256.to_string() == digest).ok_or(Error::NotFound)?;
    list.check_not_erased(ctx)?;
    Ok((annex.title.clone(), annexes::find_file(ctx, community, digest)?.ok_or(Error::NotFound)?))
}

/// The digests of the annexes that lists name, without those of the lists in `erased`.
pub(crate) fn list_annex_digests(ctx: &mut Context<'_>, community: &str, erased: &HashSet<String>) -> Result<HashSet<String>> {
    let mut digests = HashSet::new();
    for row in named_list::list_by_community(ctx.conn, community)?.into_iter().filter(|row| !erased.contains(&row.id)) {
        digests.extend(NamedList::read(row)?.content.annexes.iter().map(|annex| annex.sha256.to_string()));
    }
    Ok(digests)
}

/// Erases the names, signatures and scans of a list. Its text, its totals and the published comments stay.
pub(crate) fn erase(ctx: &mut Context<'_>, community: &str, id: &str) -> Result<()> {
    named_list::lock(ctx.conn, community, id)?;
    list_share::erase_payers(ctx.conn, id)?;
    scans::delete_all(ctx, id)?;
    Ok(named_list::erase_names(ctx.conn, id)?)
}
