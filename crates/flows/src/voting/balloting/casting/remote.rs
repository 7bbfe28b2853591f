//! Voting for owners who live elsewhere. The service generates and stores their credential, and
//! releases it (hands it out) to somebody who has the serial that was sent by SMS.
//!
//! The serial of a slip sent by SMS ([`crate::voting::balloting::opening::remote`]) replaces the
//! proof of possession. Without the serial, no message is sent and no attempt is counted. Serials
//! of printed slips are not looked up, so they get exactly the same response as serials that do not
//! exist.
//!
//! The link does not name the poll, because the link is part of a message template that the carrier
//! reviewed, and only a short code may vary in it ([`yepiao_assembly::message::template`]). The
//! serial identifies both the slip and the poll.
//!
//! The last four characters of the ID number are also required, because the serial and the code
//! both arrive by SMS. Otherwise anyone who relays or intercepts both in time could vote in the
//! voter's name, unlike with a printed slip. The characters are checked after a correct code, at
//! most ten times a day. They prove little, so the level stays `sms`: a carrier that knows its
//! customers' ID numbers, or a relative with the phone, has the serial, the code and the
//! characters. The person who uploaded the roll knows the characters too, but does not get the
//! code.
//!
//! No second code is needed, because the release returns a single-use secret that is valid for this
//! slip for [`RELEASE_TTL`]. A session that starts with it and the usual proof of possession
//! counts as confirmed by SMS, and is renewed like any other.
//!
//! The owner is not notified of a repeated release. They already get two SMS on the same phone: the
//! code, which states its purpose, and the confirmation of the ballot. An owner who receives
//! neither would not receive a third message.

use yepiao_election::rules::Identification;
use yepiao_election::serial::Serial;
use yepiao_store::owners::code;
use yepiao_store::voting::release::{self, CredentialSecret};
use yepiao_store::voting::voter::{self, Voter};

use crate::base::token;
use crate::owners::codes::{self, CodeScope, Purpose, SentCode};
use crate::voting::balloting::casting::factor::{self, ID_DIGITS_LIMIT};
use crate::voting::balloting::casting::{check_voting_runs, holders, id_digits};
use crate::voting::balloting::opening::{slips, voters};
use crate::voting::convening::prelude::*;

/// After a credential is released, a session can be started without another code for this long.
/// This equals the lifetime of a code.
const RELEASE_TTL: TimeDelta = TimeDelta::minutes(10);

pub struct ReleasedCredential {
    pub poll: PollId,
    /// The secret credential. In the link on a printed slip, this is the text between `#` and the
    /// serial.
    pub credential: Zeroizing<String>,
    /// A single-use secret that proves the code was entered. The page sends it back when it starts
    /// the session.
    pub release_token: Zeroizing<String>,
}

/// What the voter enters to receive the credential.
pub struct ReleaseInput<'t> {
    /// The id that was returned when the code was requested.
    pub challenge: &'t str,
    /// The code from the SMS.
    pub code: &'t str,
    /// The last four characters of the ID number.
    pub last_four: &'t str,
}

/// A slip sent by SMS, in an open poll.
struct SentSlip {
    slip: SlipId,
    poll: Poll,
    community: CommunityId,
    voter: Voter,
}

fn find(ctx: &mut Context<'_>, serial: &str) -> Result<SentSlip> {
    let serial = Serial::parse(serial).map_err(|_| Refusal::SlipNotSent)?;
    let slip = slips::find_by_sms_serial(ctx, &serial)?.ok_or(Refusal::SlipNotSent)?;
    let (poll, community) = polls::load_public(ctx, &slip.poll_id)?;

    // It is safe to say why the slip cannot be used, because only a caller who has the serial gets
    // this far.
    if slip.void_at.is_some() {
        return Err(Refusal::SlipVoid.into());
    }
    check_voting_runs(&poll)?;

    factor::check_level_allowed(&poll.rules, Identification::Sms)?;
    let voter = voter::get(ctx.conn, &slip.poll_id, slip.number)?;
    holders::check_level_usable(ctx, &community.id, &voter, Identification::Sms)?;
    Ok(SentSlip { slip: slip.id, poll, community: community.id, voter })
}

/// The id of the slip with this serial, if it can be used now.
pub fn find_slip_id(ctx: &mut Context<'_>, serial: &str) -> Result<SlipId> {
    Ok(find(ctx, serial)?.slip)
}

impl SentSlip {
    /// Binds codes to the slip, so that codes sent for an old slip do not apply to its replacement.
    fn code_scope(&self) -> CodeScope<'_> {
        CodeScope { community: &self.community, purpose: Purpose::Release, subject: &self.slip }
    }
}

/// Sends a code to the phone number on the frozen voter list. Also returns the masked number, e.g.
/// `138****5678`.
pub fn send_code(ctx: &mut Context<'_>, serial: &str) -> Result<(SentCode, String)> {
    let sent_slip = find(ctx, serial)?;
    let phone = voters::phone(ctx, &sent_slip.voter)?.ok_or(Refusal::VoterHasNoPhone)?;
    Ok((codes::send(ctx, sent_slip.code_scope(), Some(&phone))?, factor::mask_phone(&phone)))
}

/// Hands out the credential if the code and the last four characters of the ID number are correct,
/// and records this in the audit log. A refusal is returned inside `Ok`, so that the transaction
/// commits and the attempt is counted.
pub fn release(
    ctx: &mut Context<'_>,
    serial: &str,
    entry: &ReleaseInput<'_>,
) -> Result<Result<ReleasedCredential, Refusal>> {
    let sent_slip = find(ctx, serial)?;
    let extra_check = |ctx: &mut Context<'_>| check_last_four(ctx, &sent_slip, entry.last_four);
    let scope = sent_slip.code_scope();
    if let Err(refusal) =
        codes::check_with_condition(ctx, scope, entry.challenge, entry.code, extra_check)?
    {
        return Ok(Err(refusal));
    }

    let credential = voters::credential(ctx, &sent_slip.voter)?
        .or_inconsistent(&sent_slip.voter.poll_id, "is open but has no credentials")?;
    let secret = token::generate(ctx.rng);
    let row = CredentialSecret {
        id: token::sha256_hex(&secret),
        slip_id: sent_slip.slip.clone(),
        expires_at: ctx.now + RELEASE_TTL,
    };
    release::add(ctx.conn, &row, ctx.now)?;

    let poll = sent_slip.poll.row.id;
    let details = [("voter", sent_slip.voter.number.into())];
    audit::record(ctx, &sent_slip.community, None, Action::CredentialReleased, &poll, &details)?;
    Ok(Ok(ReleasedCredential { poll, credential, release_token: secret }))
}

/// Checks the last four characters of the ID number against the voter's right holders, and counts
/// the attempt.
fn check_last_four(
    ctx: &mut Context<'_>,
    sent_slip: &SentSlip,
    last_four: &str,
) -> Result<Result<(), Refusal>> {
    let key = ctx.vault.keyed_digest("release_digits", &[&sent_slip.slip]);
    if let Some(until) = code::consume_rate_limit(ctx.conn, &key, ctx.now, ID_DIGITS_LIMIT)? {
        return Ok(Err(Refusal::Locked { until }));
    }
    let is_match =
        id_digits::matches_last_four(ctx, &sent_slip.community, &sent_slip.voter, last_four)?;
    Ok(if is_match { Ok(()) } else { Err(Refusal::LastFourWrong) })
}
