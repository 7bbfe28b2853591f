//! Warns if the law of the community's place might not accept a poll.

use yepiao_assembly::duties::PhoneVotes;
use yepiao_assembly::finding::Finding;
use yepiao_assembly::place::BallotLaw;

use crate::voting::convening::prelude::*;
use crate::voting::guidance::review::{Concern, WarnedStep};
use crate::voting::results::disclosure::caveats;

pub(super) fn find_place_concerns(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Concern>> {
    let phase = poll.phase();
    let mut findings = Vec::new();

    if phase < Phase::Announced {
        findings.extend(find_phone_finding(poll));
        findings.extend(find_ballot_finding(poll));
    }
    if phase < Phase::Announced || phase == Phase::Counted {
        let place = poll.find_unsupported_place(ctx)?;
        findings.extend(place.map(Finding::UnsupportedPlace));
    }
    if matches!(phase, Phase::Counted | Phase::Published) && poll.has_signed_ballots() {
        let source = poll.find_duty_to_post_choices();
        findings.extend(source.map(|source| Finding::ChoicesToPost(source.to_owned())));
    }
    if (Phase::Counted..=Phase::Filed).contains(&phase) {
        findings.extend(caveats::find_unfinished(ctx, poll)?.map(Finding::Caveat));
    }

    let step = match phase {
        Phase::Draft => None,
        // A warning that was shown before the roll was published returns only for the announcement.
        _ if phase < Phase::Announced => Some(WarnedStep::Announce),
        Phase::Final | Phase::Filed => Some(WarnedStep::File),
        _ => None,
    };
    let to_concern = |finding| Concern { finding, step, due: None, is_overdue: false };
    Ok(findings.into_iter().map(to_concern).collect())
}

fn find_phone_finding(poll: &Poll) -> Option<Finding> {
    if poll.is_paper_only() {
        return None;
    }

    match PhoneVotes::new(poll.rules.rules()) {
        PhoneVotes::Doubted { source } => Some(Finding::OfficialPlatform(source)),
        // Staff hear this once, while they can still change the voting method.
        PhoneVotes::Warned { source } => {
            (poll.phase() == Phase::Draft).then_some(Finding::PlatformPrescribed(source))
        }
        PhoneVotes::Refused { .. } => Some(Finding::PlatformNotCounted),
        PhoneVotes::Taken | PhoneVotes::Unavailable => None,
    }
}

fn find_ballot_finding(poll: &Poll) -> Option<Finding> {
    let place = poll.place().filter(|_| !poll.has_signed_ballots())?;
    let source = match place.ballot.value {
        BallotLaw::Signed => place.cite(&place.ballot),
        // Choices can be posted only from signed ballots.
        BallotLaw::Secret => poll.find_duty_to_post_choices()?.to_owned(),
    };
    Some(Finding::NamedVotes(source))
}
