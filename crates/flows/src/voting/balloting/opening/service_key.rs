//! Lets the service act as the only trustee of a paper-only poll.
//!
//! The record format needs a trustee even when there is nothing to decrypt. A person in that role
//! protects no ballot, but can block the result by losing or withholding the key.
//!
//! The key is made only while the opening is prepared. The poll has been announced by then, so its
//! voting method can no longer change, and later polls never inherit a key.

use yepiao_election::disclosure::{Incident, IncidentKind};
use yepiao_election::json;
use yepiao_election::participants::custody::Custody;
use yepiao_store::voting::poll_key::{self, Purpose};

use crate::voting::balloting::opening::trustees::{self, TrusteeNames};
use crate::voting::convening::log;
use crate::voting::convening::prelude::*;

/// The name under which the service is listed as a trustee.
const NAME: &str = "本系统";
/// The only step of an individual trustee's key ceremony.
const PUBLIC_KEY_STEP: i64 = 1;

/// Appoints the service and makes its key. Trustees who have not begun their keys are replaced.
pub(super) fn create(ctx: &mut Context<'_>, access: &CommunityAccess, poll: &Poll) -> Result<()> {
    if !poll.is_paper_only() {
        let messages = [
            "这次可以用手机投票，钥匙不能交给本系统；请指定钥匙保管人",
            "The service cannot hold the key to electronic ballots. Appoint trustees instead",
        ];
        return Err(Error::field("/service_key", "not_paper_only", messages));
    }

    let names = TrusteeNames {
        single_key_holders: vec![NAME.to_owned()],
        members: Vec::new(),
        threshold: 0,
        restart: false,
    };
    let links = trustees::appoint(ctx, access, poll, &names)?;
    let link = links.first().or_inconsistent(poll, "has a trustee without a link")?;

    let custody = Custody::single(NAME, ctx.rng);
    let secret = custody.to_json().or_corrupt("poll_keys.seed")?;
    log::save_secret(ctx, &poll.row.id, Purpose::Trustee, &secret)?;

    let public_key = custody
        .single_item(ctx.rng)
        .or_inconsistent(poll, "has a service key without a public part")?;
    let bytes = json::to_canonical(&public_key).or_corrupt("trustee_messages.message")?;
    let message = String::from_utf8(bytes).or_corrupt("trustee_messages.message")?;
    trustees::submit_message(ctx, &link.secret, PUBLIC_KEY_STEP, &message)?;
    Ok(())
}

/// Whether the service is this poll's trustee.
pub fn is_held(ctx: &mut Context<'_>, poll: &PollId) -> Result<bool> {
    Ok(poll_key::find(ctx.conn, poll, Purpose::Trustee)?.is_some())
}

pub(crate) fn load(ctx: &mut Context<'_>, poll: &PollId) -> Result<Custody> {
    let secret = log::load_secret(ctx, poll, Purpose::Trustee)?;
    Ok(Custody::parse(&secret).or_corrupt("poll_keys.seed")?)
}

pub(crate) fn list_incidents(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Incident>> {
    let incident = is_held(ctx, &poll.row.id)?.then(|| Incident::new(IncidentKind::ServiceTrustee));
    Ok(Vec::from_iter(incident))
}
