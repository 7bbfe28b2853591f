//! Lets an owner with a pass respond to a list and see their own response.

use std::collections::HashSet;

use crate::assembly::list::{Purpose, Way};
use crate::election::roll::UnitAddress;
use crate::flows::governance::lists::comments::{self, Comment};
use crate::flows::governance::lists::lines::{self, Evidence, NewLine, RankedLine, Response};
use crate::flows::governance::lists::voters::Electorate;
use crate::flows::governance::lists::{self, NamedList};
use crate::flows::owners::pass::Owner;
use crate::flows::{Context, Refusal, Result};

/// One voter's flats, latest response and comments in a list.
pub(crate) struct Participation {
    pub(crate) units: Vec<UnitAddress>,
    pub(crate) area: u64,
    /// The voter's latest line, whoever entered it. Always `None` for a list that collects comments.
    pub(crate) last: Option<RankedLine>,
    pub(crate) comments: Vec<Comment>,
}

pub(crate) fn load_participation(ctx: &mut Context<'_>, list: &NamedList, owner: &Owner) -> Result<Participation> {
    let electorate = Electorate::for_list(ctx, list)?;
    build_participation(ctx, list, &electorate, owner)
}

/// Appends the owner's line to a public list. `id` is the random id from the owner's phone.
pub(crate) fn submit_response(
    ctx: &mut Context<'_>,
    list: &NamedList,
    owner: &Owner,
    id: String,
    statement: Response,
) -> Result<Participation> {
    // Loading the roll is slow, so do it before taking the lock.
    let electorate = Electorate::for_list(ctx, list)?;
    let (_, voter) = electorate.find_owner(owner).ok_or(Refusal::NotOnList)?;
    let list = &lists::lock_unchecked(ctx, &list.row.community_id, &list.row.id)?;
    let new_line =
        NewLine { id, way: Way::Phone, at: ctx.now, statement, evidence: Evidence::default(), entered_by: None, corrects: None };
    lines::append_line(ctx, list, voter, new_line)?;
    build_participation(ctx, list, &electorate, owner)
}

fn build_participation(ctx: &mut Context<'_>, list: &NamedList, electorate: &Electorate, owner: &Owner) -> Result<Participation> {
    let (position, voter) = electorate.find_owner(owner).ok_or(Refusal::NotOnList)?;
    let mut own_lines = lines::load_ranked_lines(ctx, list, electorate)?;
    own_lines.retain(|line| line.voter == Some(position));
    let numbers: HashSet<i64> = own_lines.iter().map(|line| line.row.number).collect();
    let mut comments = comments::load_originals(ctx, list)?;
    comments.retain(|comment| numbers.contains(&comment.row.number));
    let last_line = own_lines.into_iter().find(RankedLine::is_latest).filter(|_| list.row.purpose != Purpose::Comments);
    Ok(Participation { units: voter.units.clone(), area: voter.area, last: last_line, comments })
}
