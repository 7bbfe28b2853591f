//! Reads and rechains archives independently of our own reader and writer, so that the tests cannot
//! share their bugs. Input is only validated enough to avoid panics.

use std::ops::Range;

use serde_json::Value;
use sha2::{Digest as _, Sha256};

struct Member {
    name: String,
    header: Range<usize>,
    body: Range<usize>,
    end: usize,
}

/// An event and the member indices of the payload objects that precede it.
struct Step {
    event: Value,
    objects: Range<usize>,
}

fn members(archive: &[u8]) -> Result<Vec<Member>, String> {
    let mut members = Vec::new();
    let mut at: usize = 0;
    while at < archive.len() {
        let cut = || format!("cut off at byte {at}");
        let header = archive.get(at..at + 512).ok_or_else(cut)?;
        let name: Vec<u8> = header[..100].iter().copied().take_while(|b| *b != 0).collect();
        let name = String::from_utf8(name).map_err(|e| e.to_string())?;
        let size = str::from_utf8(&header[124..135]).map_err(|e| e.to_string())?;
        let size = usize::from_str_radix(size, 8).map_err(|e| format!("size of {name}: {e}"))?;

        // The size has 11 octal digits and is below 2^33, so these sums cannot overflow.
        let body = at + 512..at + 512 + size;
        let end = body.start + size.next_multiple_of(512);
        if end > archive.len() {
            return Err(cut());
        }
        members.push(Member { name, header: at..at + 512, body, end });
        at = end;
    }
    Ok(members)
}

fn steps(archive: &[u8], members: &[Member]) -> Result<Vec<Step>, String> {
    let mut steps = Vec::new();
    let mut first = 1; // Skip the BELENIOS header.
    for (i, member) in members.iter().enumerate() {
        if member.name.ends_with(".event.json") {
            let event = serde_json::from_slice(&archive[member.body.clone()])
                .map_err(|e| format!("{}: {e}", member.name))?;
            steps.push(Step { event, objects: first..i });
            first = i + 1;
        }
    }
    Ok(steps)
}

fn kind(event: &Value) -> &str {
    event["type"].as_str().unwrap_or_default()
}

/// The longest prefix of the archive that contains only events of the given `kinds`.
fn up_to<'a>(archive: &'a [u8], kinds: &[&str]) -> Result<&'a [u8], String> {
    let members = members(archive)?;
    let steps = steps(archive, &members)?;
    let last = steps.iter().take_while(|step| kinds.contains(&kind(&step.event))).last();
    last.map(|step| &archive[..members[step.objects.end].end])
        .ok_or_else(|| "no Setup event".to_owned())
}

/// Truncates the archive after its Setup event.
pub(crate) fn setup_only(archive: &[u8]) -> Result<&[u8], String> {
    up_to(archive, &["Setup"])
}

/// Truncates the archive after its last ballot.
pub(crate) fn up_to_last_ballot(archive: &[u8]) -> Result<&[u8], String> {
    up_to(archive, &["Setup", "Ballot"])
}

/// The payload objects of every event of this type, in order of the archive.
fn payloads<'a>(archive: &'a [u8], of: &str) -> Result<Vec<Vec<&'a [u8]>>, String> {
    let members = members(archive)?;
    let steps = steps(archive, &members)?;
    let wanted = steps.into_iter().filter(|step| kind(&step.event) == of);
    Ok(wanted
        .map(|step| members[step.objects].iter().map(|m| &archive[m.body.clone()]).collect())
        .collect())
}

/// The bytes of every ballot, in order of the archive.
pub(crate) fn ballots(archive: &[u8]) -> Result<Vec<&[u8]>, String> {
    Ok(payloads(archive, "Ballot")?.into_iter().flatten().collect())
}

/// Returns the encrypted tally and its size summary, if the archive has them.
pub(crate) fn encrypted_tally(archive: &[u8]) -> Result<Option<Vec<&[u8]>>, String> {
    Ok(payloads(archive, "EncryptedTally")?.pop())
}

/// The published result, if there is one.
pub(crate) fn result(archive: &[u8]) -> Result<Option<&[u8]>, String> {
    Ok(payloads(archive, "Result")?.into_iter().flatten().next())
}

fn hex_sha256(bytes: &[u8]) -> String {
    hex::encode(Sha256::digest(bytes))
}

/// Copies the header `model` with a new name, size and checksum.
fn header(model: &[u8], name: &str, size: usize) -> Vec<u8> {
    let mut header = model.to_vec();
    header[..100].fill(0);
    header[..name.len()].copy_from_slice(name.as_bytes());
    header[124..135].copy_from_slice(format!("{size:011o}").as_bytes());
    header[148..156].fill(b' ');
    let sum: u32 = header.iter().copied().map(u32::from).sum();
    header[148..155].copy_from_slice(format!("{sum:06o}\0").as_bytes());
    header
}

/// Applies `change` to each event's type and payload, then updates names, hashes, parents and tar
/// headers, so that only the payload can cause a rejection. Events with several objects (Setup,
/// EncryptedTally, PartialDecryption) are left unchanged.
pub(crate) fn rechain(
    archive: &[u8],
    mut change: impl FnMut(&str, &[u8]) -> Vec<u8>,
) -> Result<Vec<u8>, String> {
    let members = members(archive)?;
    let mut out = archive[..members.first().ok_or("empty")?.end].to_vec();
    let mut push = |member: &Member, name: &str, body: &[u8]| {
        out.extend(header(&archive[member.header.clone()], name, body.len()));
        out.extend(body);
        out.resize(out.len().next_multiple_of(512), 0);
    };

    let mut parent: Option<String> = None;
    for step in steps(archive, &members)? {
        let event = &members[step.objects.end];
        let mut text =
            str::from_utf8(&archive[event.body.clone()]).map_err(|e| e.to_string())?.to_owned();

        let single = step.objects.len() == 1;
        for member in &members[step.objects.clone()] {
            let body = &archive[member.body.clone()];
            let body = if single { change(kind(&step.event), body) } else { body.to_vec() };
            let digest = hex_sha256(&body);
            push(member, &format!("{digest}.data.json"), &body);
            if single {
                // Edit the text directly, because serialising again would change the required field
                // order.
                text = text.replace(step.event["payload"].as_str().ok_or("no payload")?, &digest);
            }
        }

        if let (Some(old), Some(new)) = (step.event["parent"].as_str(), &parent) {
            text = text.replace(old, new);
        }
        let digest = hex_sha256(text.as_bytes());
        push(event, &format!("{digest}.event.json"), text.as_bytes());
        parent = Some(digest);
    }
    Ok(out)
}
