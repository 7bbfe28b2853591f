//! The owner's steps that depend on the running polls.

use yepiao_election::channels::approval::Link;
use yepiao_store::base::file::File;
use yepiao_store::owners::claim::Claim;
use yepiao_store::owners::enrolment::{self, Way};

use crate::base::files::SanitisedFile;
use crate::base::prelude::*;
use crate::owners::claims::{self, photo};
use crate::owners::identity_checks::Check;
use crate::owners::pass::{self, IssuedPass};
use crate::voting::balloting::check_offer::{self, CheckOffer};
use crate::voting::balloting::enrolments::standing::{self, Standing};

/// Refuses a way that could not lead to a ballot now.
pub fn check_way(ctx: &mut Context<'_>, community: &CommunityId, way: Way) -> Result<()> {
    if way == Way::Photo && !check_offer::takes_photos(ctx, community)? {
        return Err(Refusal::PhotosNotOffered.into());
    }

    let is_refused = |offer: CheckOffer| offer.poll.is_some() && !offer.gives_links;
    if way == Way::NoSlip && check_offer::find(ctx, community)?.is_some_and(is_refused) {
        return Err(Refusal::LinksNotOffered.into());
    }
    Ok(())
}

pub fn change_way(ctx: &mut Context<'_>, claim: &Claim, way: Way) -> Result<()> {
    check_way(ctx, &claim.community_id, way)?;
    claims::change_way(ctx, claim, way)
}

/// Makes the refusals of [`send_photo`] that are known before the picture is decoded.
pub fn check_accepts_photo(ctx: &mut Context<'_>, claim: &Claim) -> Result<()> {
    check_way(ctx, &claim.community_id, Way::Photo)?;
    photo::check_accepted(ctx, claim)
}

pub fn send_photo(ctx: &mut Context<'_>, claim: &Claim, picture: &SanitisedFile) -> Result<File> {
    check_way(ctx, &claim.community_id, Way::Photo)?;
    photo::replace(ctx, claim, picture)
}

/// Returns the approval that opens My Home. A photo is easy to forge, so it does this only once the
/// phone has also scanned the flat's slip.
pub fn find_check_for_home<'s>(
    ctx: &mut Context<'_>,
    standing: &'s Standing,
) -> Result<Result<&'s Check, Refusal>> {
    let valid = standing.checks.iter().filter(|check| check.is_valid());
    let Some(check) = valid.max_by_key(|check| (check.row.method.is_live(), check.row.number))
    else {
        return Ok(Err(Refusal::CheckMissing));
    };

    let opened = enrolment::list_opened_ballots(ctx.conn, &[&standing.claim.id])?;
    let moves = standing.enrolment.moves;
    let has_slip = opened.iter().any(|ballot| ballot.link == Link::Slip && ballot.moves == moves);
    Ok(if check.row.method.is_live() || has_slip { Ok(check) } else { Err(Refusal::HomeNeedsSlip) })
}

/// Signs the enrolled phone in to My Home.
pub fn issue_pass(ctx: &mut Context<'_>, claim: &Claim) -> Result<IssuedPass> {
    let standing = standing::load(ctx, claim)?;
    let owner = find_check_for_home(ctx, &standing)??.owner.clone();
    pass::issue_remembered_pass(ctx, &claim.community_id, owner)
}
