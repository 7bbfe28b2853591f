//! Announces the meeting (会议公告): freezes the roll, questions and rules, and sets the voting
//! dates.

use yepiao_assembly::course::{CheckedPackage, CourseRefusal};
use yepiao_election::package::{Agenda, AgendaFault, AgendaProblem, PackageProblem};
use yepiao_store::voting::objection::ObjectionTopic;
use yepiao_store::voting::published::{self, AnnouncedPackage};

use crate::base::prelude::*;
use crate::owners::rolls::complete;
use crate::owners::sms_signature;
use crate::voting::convening::nominations;
use crate::voting::convening::polls::{
    Action, CommunityAccess, Context, Error, InternalError, LockedPoll, Poll, Refusal, RollOutline,
    WaiverReasons, apply, offers, roll, roll_check, steps,
};

/// When the owners vote.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Meeting {
    /// The start of voting.
    pub opens: Timestamp,
    /// The end of voting (exclusive).
    pub closes: Timestamp,
}

/// Announces the meeting, using the roll's newest corrections, and draws the order of options. The
/// roll, questions and rules are then fixed, and the community's open roll imports are discarded.
/// See [`roll::apply_corrections`] for `keep_version`.
pub fn announce(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    meeting: Meeting,
    keep_version: Option<&RollId>,
    reasons: WaiverReasons,
) -> Result<()> {
    nominations::check_candidates(ctx, poll)?;
    roll::apply_corrections(ctx, access, poll, keep_version)?;
    let outline =
        roll::open(ctx, poll)?.map(|roll| roll_check::check(ctx, poll, &roll)).transpose()?;
    offers::draw_offer_order(poll, ctx.now)?;
    poll.widen_rules()?;
    poll.fix_ballot_kind()?;

    let (action, package) = prepare_announcement(ctx, poll, outline.as_ref(), meeting)?;
    apply(ctx, access, poll, action, reasons)?;

    let bytes = package.to_bytes().or_corrupt("announced_packages.package")?;
    let row = AnnouncedPackage {
        poll_id: poll.row.id.clone(),
        digest: Digest::of(&bytes).to_string(),
        package: String::from_utf8(bytes).or_corrupt("announced_packages.package")?,
    };
    published::save_package(ctx.conn, &row)?;

    nominations::delete_form_photos(ctx, poll)?;
    sms_signature::request_check(ctx)?;
    complete::discard_open_imports(ctx, access)
}

/// Builds the action that announces the meeting, including all data that the state machine checks.
pub(crate) fn prepare_announcement(
    ctx: &mut Context<'_>,
    poll: &Poll,
    roll: Option<&RollOutline>,
    meeting: Meeting,
) -> Result<(Action, Agenda)> {
    let package = build_package(ctx, poll, roll)?;
    if poll.row.candidates.is_some() && nominations::differs_from_published(ctx, poll)? {
        return Err(Refusal::CandidatesChanged.into());
    }
    let checked = CheckedPackage::of(&package, &poll.rules)
        .map_err(|fault| package_error(&fault))?
        .with_max_voting_days(poll.find_max_voting_days());

    let Meeting { opens, closes } = meeting;
    let objections =
        steps::count_unanswered(ctx, poll, &[ObjectionTopic::Roll, ObjectionTopic::Candidates])?;
    let frozen_roll = roll.map(|roll| roll.digest);
    let [opens, closes] = [opens.as_millis(), closes.as_millis()];
    Ok((Action::Announce { package: checked, frozen_roll, objections, opens, closes }, package))
}

/// The package that would be announced now.
fn build_package(ctx: &mut Context<'_>, poll: &Poll, roll: Option<&RollOutline>) -> Result<Agenda> {
    if poll.items.is_empty() {
        return Err(Refusal::NothingAsked.into());
    }

    let package = super::package(ctx, poll)?;
    if let Some(roll) = roll {
        package
            .check_households(&poll.rules, roll.households)
            .map_err(|fault| package_error(&fault))?;
        if roll.overflows_record(poll, &package.questions()) {
            return Err(Refusal::PollTooLarge.into());
        }
    }
    Ok(package)
}

/// Converts a package fault to an error. Texts and seats were validated when entered, so the fault
/// must be in data added later.
fn package_error(fault: &AgendaFault) -> Error {
    let AgendaFault::At { problem, .. } = fault else {
        return InternalError::Bug("a poll's package cannot be written as JSON").into();
    };
    match problem {
        // The election has no candidates.
        AgendaProblem::Package(PackageProblem::Count { count: 0, .. }) => {
            Refusal::Course(CourseRefusal::NotNominated).into()
        }
        AgendaProblem::Package(PackageProblem::NotSmall { .. }) => Refusal::NotSmall.into(),
        AgendaProblem::Offers => Refusal::TooFewOffers.into(),
        _ => Refusal::PackageUnsound.into(),
    }
}

/// The announced `package.json`, byte for byte, with its digest.
pub fn load_announced_package(ctx: &mut Context<'_>, poll: &Poll) -> Result<AnnouncedPackage> {
    published::package(ctx.conn, &poll.row.id)?.ok_or(Error::NotFound)
}
