//! Lets staff and trustees download the files that have exact areas, and logs each download.

use crate::voting::balloting::opening::trustees;
use crate::voting::convening::prelude::*;
use crate::voting::results::counting::{Version, current_record_stage, load_result};

/// Checks that a poll of the caller's community has a record, and logs its download.
pub fn admit_staff(ctx: &mut Context<'_>, access: &CommunityAccess, id: &PollId) -> Result<()> {
    polls::load(ctx, access, id)?;
    current_record_stage(ctx, id, Version::Current)?;

    let details = [("file", "full-record.zip".into())];
    audit::record_in_community(ctx, access, Action::FullRecordDownloaded, id, &details)
}

/// Returns the poll whose full record the holder of a trustee's link may download, and logs that.
pub fn admit_trustee(ctx: &mut Context<'_>, secret: &str) -> Result<PollId> {
    let seat = trustees::find_by_link(ctx, secret)?.seat;
    let id = seat.poll_id;
    let poll = polls::load_as_system(ctx, &id)?;
    if poll.has_ended() {
        return Err(Refusal::TrusteeAccessEnded.into());
    }
    current_record_stage(ctx, &id, Version::Current)?;

    let action = Action::FullRecordDownloadedByTrustee;
    audit::record(ctx, &poll.row.community_id, None, action, &id, &[("place", seat.place.into())])?;
    Ok(id)
}

/// Returns the signed certificate with its exact areas, and logs the download.
pub fn read_certificate(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &PollId,
    version: Version,
) -> Result<String> {
    polls::load(ctx, access, id)?;
    let certificate = load_result(ctx, id, version)?.certificate;

    let details = [("file", "certificate.jws".into())];
    audit::record_in_community(ctx, access, Action::FullRecordDownloaded, id, &details)?;
    Ok(certificate)
}
