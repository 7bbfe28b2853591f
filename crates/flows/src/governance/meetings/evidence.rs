//! Evidence for a meeting's resolutions. The public notice lists digests of the minutes and scans,
//! and the full `evidence.zip` contains the files.

use serde_json::{Value, json};
use yepiao_assembly::meeting::{Attendee, Minutes, Resolution};
use yepiao_election::evidence::file::Contents;

use crate::accounts::prelude::*;
use crate::governance::board::{self, evidence};
use crate::governance::meetings::minutes::{list_scans, open_scan};
use crate::governance::meetings::{MINUTES_COLUMN, Meeting, load_meeting};

/// Maximum size of the scans in an evidence file, which is packed in memory. A meeting can have 400
/// MiB of scans, so the rest must be downloaded individually.
const MAX_SCAN_BYTES: i64 = 64 << 20;

/// Serializes the minutes for hashing. Posted notices contain the digest, so the output must not
/// change when [`Minutes`] gains a field. The salt prevents readers from checking guesses about how
/// members voted.
fn serialize_minutes(ctx: &Context<'_>, meeting: &Meeting, minutes: &Minutes) -> Result<String> {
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
        "day": meeting.day.to_string(),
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

/// Returns the digests to list in the notice of resolutions, with the minutes first and then the
/// scans.
pub(super) fn list_digests(
    ctx: &mut Context<'_>,
    meeting: &Meeting,
    minutes: &Minutes,
) -> Result<Vec<Digest>> {
    let mut digests = vec![Digest::of(serialize_minutes(ctx, meeting, minutes)?.as_bytes())];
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
    id: &MeetingId,
) -> Result<Vec<u8>> {
    let community = access.community();
    let meeting = load_meeting(ctx, access, id)?;
    let (entry, minutes) = meeting
        .row
        .notice_entry
        .as_ref()
        .zip(meeting.minutes.as_ref())
        .ok_or(Refusal::MeetingState)?;

    let mut files = evidence::load_board_files(ctx, community, entry)?;
    let digests_in_notice =
        board::load_entry(ctx, community, entry)?.content.map_or_default(|content| content.names);
    if !digests_in_notice.is_empty() {
        files.attachments.push((
            "minutes.json".to_owned(),
            serialize_minutes(ctx, &meeting, minutes)?.into_bytes(),
        ));
    }

    let mut scan_bytes = 0_i64;
    for (number, scan) in (1_usize..).zip(list_scans(ctx, &meeting)?) {
        scan_bytes = scan_bytes.saturating_add(scan.bytes);
        // A scan can be added after the notice was posted.
        if scan_bytes <= MAX_SCAN_BYTES
            && digests_in_notice.iter().any(|name| name.to_string() == scan.digest)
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
