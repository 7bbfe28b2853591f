//! What proves a meeting's resolutions: their notice names the minutes and the scans, and the full
//! `evidence.zip` has them.

use serde_json::{Value, json};
use yepiao_assembly::meeting::{Attendee, Minutes, Resolution};
use yepiao_crypto::hash::Digest;
use yepiao_election::evidence::file::Contents;

use crate::accounts::audit::{self, Action};
use crate::base::column;
use crate::governance::board::{self, evidence};
use crate::governance::meetings::minutes::{list_scans, open_scan};
use crate::governance::meetings::{MINUTES_COLUMN, Meeting, load_meeting};
use crate::{CommunityAccess, Context, Refusal, Result, ResultExt as _};

/// The file is packed in memory, and a meeting can have 400 MiB of scans. Those beyond this are
/// downloaded one by one.
const MAX_SCAN_BYTES: i64 = 64 << 20;

/// The minutes as they are hashed. Posted notices name this text, so it must stay the same when
/// [`Minutes`] gets another field. The salt keeps readers of the notice from testing a guess at who
/// voted how.
fn write_minutes(ctx: &Context<'_>, meeting: &Meeting, minutes: &Minutes) -> Result<String> {
    let to_member = |Attendee { id, name, office, is_present, .. }: &Attendee| -> Value {
        json!({ "id": id, "name": name, "office": office, "is_present": is_present })
    };
    let to_resolution =
        |Resolution { text, agreed, opposed, is_owners_matter }: &Resolution| -> Value {
            json!({
                "text": text,
                "agreed": agreed,
                "opposed": opposed,
                "is_owners_matter": is_owners_matter
            })
        };

    let plan = &meeting.plan;
    let needed = minutes.needed;
    let document = json!({
        "format": "yepiao/minutes/v1",
        "salt": ctx.vault.keyed_digest("minutes-salt", &[&meeting.row.id]),
        "day": meeting.row.day,
        "time": plan.time,
        "place": plan.place,
        "agenda": plan.agenda,
        "seats": minutes.seats,
        "needed": {
            "present": needed.present,
            "agreed": needed.agreed,
            "agreed_of_seats": needed.agreed_of_seats
        },
        "members": minutes.members.iter().map(to_member).collect::<Vec<_>>(),
        "guests": minutes.guests,
        "discussion": minutes.discussion,
        "resolutions": minutes.resolutions.iter().map(to_resolution).collect::<Vec<_>>(),
    });
    Ok(column::to_jcs(MINUTES_COLUMN, &document)?)
}

/// The digests that the notice of the resolutions names: that of the minutes, then those of the
/// scans.
pub(super) fn list_digests(
    ctx: &mut Context<'_>,
    meeting: &Meeting,
    minutes: &Minutes,
) -> Result<Vec<Digest>> {
    let mut digests = vec![Digest::of(write_minutes(ctx, meeting, minutes)?.as_bytes())];
    for scan in list_scans(ctx, meeting)? {
        digests.push(scan.digest.parse::<Digest>().or_corrupt("files.digest")?);
    }
    Ok(digests)
}

/// Packs the notice of a meeting's resolutions with the minutes and scans that it references. A
/// notice that was posted by an earlier release, or was taken down, references none.
pub fn pack_and_log_access(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &str,
) -> Result<Vec<u8>> {
    let community = access.community();
    let meeting = load_meeting(ctx, access, id)?;
    let (entry, minutes) = meeting
        .row
        .notice_entry
        .as_deref()
        .zip(meeting.minutes.as_ref())
        .ok_or(Refusal::MeetingState)?;

    let mut files = evidence::load_board_files(ctx, community, entry)?;
    let names = board::load_entry(ctx, community, entry)?
        .content
        .map(|content| content.names)
        .unwrap_or_default();
    if !names.is_empty() {
        files
            .attachments
            .push(("minutes.json".to_owned(), write_minutes(ctx, &meeting, minutes)?.into_bytes()));
    }

    let mut scan_bytes = 0_i64;
    for (number, scan) in (1_usize..).zip(list_scans(ctx, &meeting)?) {
        scan_bytes = scan_bytes.saturating_add(scan.bytes);
        // A scan can be added after the notice was posted.
        if scan_bytes <= MAX_SCAN_BYTES && names.iter().any(|name| name.to_string() == scan.digest)
        {
            let (_, bytes) = open_scan(ctx, &meeting, &scan.id)?;
            files
                .attachments
                .push((format!("scan-{number}.{}", scan.media.extension()), bytes.to_vec()));
        }
    }

    audit::record_in_community(ctx, access, Action::LookedAtMinutes, id, &[])?;
    evidence::pack(ctx, community, Contents { board: Some(files), list: None })
}
