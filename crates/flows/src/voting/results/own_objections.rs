//! Lets an owner read their own objections to polls, add to them and withdraw them.
//!
//! A withdrawn objection needs no answer, so it no longer blocks its poll. It stays in the public
//! list, and staff may still answer it. An objection to a ballot cannot be withdrawn, because a
//! forged vote affects all owners and there should be no incentive to pressure the objector.

use std::cmp::Reverse;

use yepiao_store::owners::raiser::StatementKind;
use yepiao_store::voting::objection::{self, Objection, ObjectionTopic};
use yepiao_store::voting::poll;

use crate::base::statement::Statement;
use crate::owners::pass::Owner;
use crate::owners::raisers::{self, Addition};
use crate::voting::convening::prelude::*;
use crate::voting::results::objections;

/// An objection with the objector's own words.
pub struct OwnObjection {
    pub row: Objection,
    pub poll_title: String,
    pub statement: Statement,
}

/// The owner's objections to the community's polls, newest first.
pub fn list_own(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
) -> Result<Vec<OwnObjection>> {
    let mut own = Vec::new();
    for id in raisers::list_own_ids(ctx, community, owner, StatementKind::Objection)? {
        let Some(row) = objection::by_id(ctx.conn, &ObjectionId::new(id))? else { continue };
        let poll_title = poll::by_id(ctx.conn, &row.poll_id)?.ok_or(Error::NotFound)?.title;
        let statement = objections::open_statement(ctx, &row)?;
        own.push(OwnObjection { statement, poll_title, row });
    }
    own.sort_by_key(|objection| Reverse((objection.row.at, objection.row.number)));
    Ok(own)
}

/// Adds text to an unanswered objection, or withdraws it. `pass` must be the objector's owner
/// token.
pub fn add_to_objection(
    ctx: &mut Context<'_>,
    poll: &PollId,
    pass: &str,
    number: i64,
    addition: &Addition,
) -> Result<()> {
    let (unlocked_poll, community) = polls::load_public(ctx, poll)?;
    let owner = addition.authenticate(ctx, &community.id, pass)?;

    // Answers take the same lock.
    let poll = polls::lock_as_system(ctx, &unlocked_poll.row.id)?;
    let mut row = objections::find(ctx, &poll, number)?;
    raisers::check_is_own(ctx, &community.id, &owner, &row.id)?;
    if row.answered_at.is_some() {
        return Err(Refusal::StatementClosed.into());
    }
    if addition.withdraws && row.about == ObjectionTopic::Ballot {
        return Err(Refusal::ObjectionStands.into());
    }

    let mut statement = objections::open_statement(ctx, &row)?;
    addition.append_to(ctx, &community.id, &owner, &mut statement)?;
    // Check the token again, because on PostgreSQL the phone number can be changed back between two
    // statements.
    addition.authenticate(ctx, &community.id, pass)?;

    let [_, text] = statement.seal(ctx, objections::locations(&row.id))?;
    row.text = text;
    let action = if addition.withdraws {
        // The table requires an answer whenever `answered_at` is set.
        row.answered_at = Some(ctx.now);
        row.answer = Some(String::new());
        Action::ObjectionWithdrawn
    } else {
        Action::ObjectionAddedTo
    };

    objection::save_addition(ctx.conn, &row)?;
    audit::record(ctx, &community.id, None, action, &poll.row.id, &[("number", number.into())])
}
