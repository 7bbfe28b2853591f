//! Announces the meeting (会议公告): freezes the roll, questions and rules, and sets the voting
//! dates.

use yepiao_assembly::course::{CheckedPackage, CourseRefusal};
use yepiao_election::package::{Agenda, AgendaFault, AgendaProblem, PackageProblem};
use yepiao_store::Timestamp;
use yepiao_store::ids::RollId;
use yepiao_store::voting::objection::ObjectionTopic;
use yepiao_store::voting::published::{self, AnnouncedPackage};

use crate::accounts::communities;
use crate::owners::rolls::{StoredRoll, complete};
use crate::owners::sms_signature;
use crate::voting::nominations;
use crate::voting::polls::{
    Action, CommunityAccess, Context, Error, InternalError, LockedPoll, Poll, Refusal,
    WaiverReasons, apply, offers, roll, steps,
};
use crate::{Result, ResultExt as _};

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
    roll::check_again(ctx, poll)?;
    offers::draw_offer_order(poll, ctx.now)?;
    poll.widen_rules()?;
    poll.fix_ballot_kind()?;

    let (action, package) = prepare_announcement(ctx, access, poll, meeting)?;
    apply(ctx, access, poll, action, reasons)?;

    let bytes = package.to_bytes().or_corrupt("announced_packages.package")?;
    let row = AnnouncedPackage {
        poll_id: poll.row.id.clone(),
        digest: yepiao_crypto::hash::Digest::of(&bytes).to_string(),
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
    access: &CommunityAccess,
    poll: &Poll,
    meeting: Meeting,
) -> Result<(Action, Agenda)> {
    let stored_roll = roll::open(ctx, poll)?;
    let package = build_package(ctx, access, poll, stored_roll.as_ref())?;
    if poll.row.candidates.is_some() && nominations::differs_from_published(ctx, poll)? {
        return Err(Refusal::CandidatesChanged.into());
    }
    let checked = CheckedPackage::from_agenda(&package, &poll.rules)
        .map_err(|fault| package_error(&fault))?;

    let Meeting { opens, closes } = meeting;
    let objections =
        steps::count_unanswered(ctx, poll, &[ObjectionTopic::Roll, ObjectionTopic::Candidates])?;
    let frozen_roll = stored_roll.map(|stored_roll| stored_roll.digest);
    Ok((
        Action::Announce {
            package: checked,
            frozen_roll,
            objections,
            opens: opens.as_millis(),
            closes: closes.as_millis(),
        },
        package,
    ))
}

/// The package that would be announced now.
fn build_package(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    stored_roll: Option<&StoredRoll>,
) -> Result<Agenda> {
    if poll.items.is_empty() {
        return Err(Refusal::NothingAsked.into());
    }

    let package = poll.draft_package(&communities::get(ctx, access)?);
    if let Some(stored_roll) = stored_roll {
        package
            .check_households(&poll.rules, stored_roll.masked.households())
            .map_err(|fault| package_error(&fault))?;
        roll::check_record_capacity(&package.questions(), stored_roll, poll)?;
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
