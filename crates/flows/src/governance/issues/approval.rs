//! Holds back the property company's replies until staff approve them.
//!
//! The company can often tell who reported an issue, but its reply cannot be checked for details
//! that the reporter withheld, because an error would confirm a guess. Such a reply is encrypted
//! and erased together with the reporter's details, and is checked when staff approve it.

use yepiao_store::governance::issue::{self, Issue};

use crate::accounts::prelude::*;
use crate::base::statement::{self, Objector};
use crate::base::token;
use crate::governance::issues::{HandlingRecord, PERSON_COLUMN, handle};

/// The texts that await approval, by the reply's position from 1.
pub type HeldReplies = BTreeMap<i64, String>;

/// The encrypted JSON in the column `issues.person`.
#[derive(Serialize, Deserialize)]
struct PrivateRecord {
    #[serde(flatten)]
    reporter: Objector,
    #[serde(default)]
    held_replies: HeldReplies,
}

fn open_private(ctx: &Context<'_>, row: &Issue) -> Result<PrivateRecord> {
    Ok(ctx.vault.open_json(StorageLocation(PERSON_COLUMN, &row.id), &row.person)?)
}

pub(super) fn open_held(ctx: &Context<'_>, row: &Issue) -> Result<HeldReplies> {
    Ok(open_private(ctx, row)?.held_replies)
}

/// Returns the held replies if `secret` is the one that the reporter got, and otherwise none.
pub fn open_for_reporter(ctx: &Context<'_>, row: &Issue, secret: &str) -> Result<HeldReplies> {
    if row.secret_digest == token::sha256_hex(secret) {
        open_held(ctx, row)
    } else {
        Ok(HeldReplies::new())
    }
}

/// Sets or removes a reply's text, whether it is public or held, and returns the previous text. The
/// caller must save the row.
pub(super) fn replace_text(
    ctx: &mut Context<'_>,
    row: &mut Issue,
    position: i64,
    text: Option<String>,
) -> Result<Option<String>> {
    let mut handling_record = HandlingRecord::parse(row)?;
    let reply = handling_record.find_reply(position)?;
    if !reply.needs_approval {
        let previous = std::mem::replace(&mut reply.text, text);
        row.handling = handling_record.to_json()?;
        return Ok(previous);
    }

    let mut private = open_private(ctx, row)?;
    let previous = match text {
        Some(text) => private.held_replies.insert(position, text),
        None => private.held_replies.remove(&position),
    };
    row.person = ctx.vault.seal_json(ctx.rng, StorageLocation(PERSON_COLUMN, &row.id), &private)?;
    issue::set_person(ctx.conn, &row.id, &row.person)?;

    handling_record.held = private.held_replies.into_keys().collect();
    row.handling = handling_record.to_json()?;
    Ok(previous)
}

/// Publishes a held reply to a locked issue. Nothing changes if it is public or was taken down.
pub fn approve_reply(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    mut row: Issue,
    position: i64,
) -> Result<()> {
    HandlingRecord::parse(&row)?.find_reply(position)?;
    let mut private = open_private(ctx, &row)?;
    let Some(text) = private.held_replies.remove(&position) else { return Ok(()) };
    if statement::check_answer(&private.reporter.to_person(), "text", &text).is_err() {
        return Err(Refusal::ReplyNamesReporter.into());
    }

    replace_text(ctx, &mut row, position, None)?;
    let mut handling_record = HandlingRecord::parse(&row)?;
    let reply = handling_record.find_reply(position)?;
    reply.needs_approval = false;
    reply.text = Some(text);
    row.handling = handling_record.to_json()?;

    let details = [("reply", position.into())];
    handle::save_and_log(ctx, &access.into(), row, Action::IssueReplyApproved, &details)?;
    Ok(())
}
