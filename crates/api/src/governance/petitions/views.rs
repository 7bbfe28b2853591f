//! The JSON types of petitions.

use yepiao_assembly::duties::{Measure, Threshold};
use yepiao_assembly::list::Way;
use yepiao_assembly::petition::{PetitionKind, round_area};
use yepiao_election::rules::Ruled;
use yepiao_election::weight::Weight;
use yepiao_flows::Result;
use yepiao_flows::governance::lists::table;
use yepiao_flows::governance::petitions::answer::load_answer;
use yepiao_flows::governance::petitions::tally::SignatureTally;
use yepiao_flows::governance::petitions::{
    Petition, PetitionState, disclosure, evidence, initiator, signatures, supervision,
};
use yepiao_server::prelude::*;
use yepiao_server::views::PeopleAndArea;
use yepiao_server::views::agenda::convert_all;
use yepiao_server::views::law::{Citation, DueDay};
use yepiao_server::views::offices::OfficeView;
use yepiao_server::views::receipts::ListSignedEnd;
use yepiao_server::views::sms::SmsUnavailable;
use yepiao_server::views::take_downs::TakeDownMark;

/// The reply to a request for a code. It does not reveal whether a code was sent.
#[response]
pub(super) struct PetitionChallenge {
    /// Send this value back together with the SMS code.
    pub(super) challenge: Zeroizing<String>,
    pub(super) sms_unavailable: Option<SmsUnavailable>,
}

/// The pass of a signer or of an initiator.
#[response]
pub(super) struct PetitionPass {
    /// Send this value in the header `Yepiao-Secret`.
    secret: Zeroizing<String>,
    expires_at: Rfc3339,
}

impl PetitionPass {
    pub(super) fn new(secret: Zeroizing<String>, until: Timestamp) -> Self {
        Self { secret, expires_at: to_rfc3339(until) }
    }
}

/// The support that a petition needs.
#[response]
pub(super) struct PetitionThreshold {
    /// The required percentage. Missing if the law requires a fixed number of owners instead.
    percent: Option<u8>,
    /// The measure that must reach the threshold: people only, both people and area, or either one.
    of: Measure,
    /// The minimum number of signers. Missing while the total number of owners is unknown.
    people: Option<u64>,
    /// The minimum area in 0.01 m². Missing if area does not count.
    area: Option<u64>,
    citation: Citation,
}

impl PetitionThreshold {
    pub(super) fn new(rule: &Ruled<Threshold>, entitled_weight: Option<Weight>) -> Self {
        let citation = Citation::new(rule);
        match rule.value {
            Threshold::Owners { owners } => Self {
                percent: None,
                of: Measure::People,
                people: Some(owners.into()),
                area: None,
                citation,
            },
            Threshold::Share { percent, of } => {
                let (people, area) =
                    entitled_weight.map(|totals| rule.value.needed(totals)).unzip();
                Self { percent: Some(percent), of, people, area: area.flatten(), citation }
            }
        }
    }
}

/// The role of the person who views a petition. It decides which totals are shown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ViewerRole {
    Anybody,
    Initiator,
    Supervisor,
}

/// A petition (联名), without the signers' names.
#[response(as = Petition)]
pub(super) struct PetitionView {
    id: String,
    kind: PetitionKind,
    /// The text that the initiator wrote.
    text: String,
    /// Present if a supervisor or the operator took the text down.
    taken_down: Option<TakeDownMark>,
    state: PetitionState,
    opened_at: Rfc3339,
    /// When the petition expires, unless it is submitted earlier.
    closes_at: Rfc3339,
    /// False if the community had no roll when the petition began. All figures are then
    /// self-declared and unverified (未核对).
    has_roll: bool,
    /// The number and area of all owners when the petition began.
    entitled: PeopleAndArea,
    threshold: PetitionThreshold,
    /// The number of signers. For a petition without a roll, it is present only together with
    /// `signed`. Otherwise anybody could sign for a flat and see from the count whether that flat
    /// had already signed.
    signers: Option<u64>,
    /// The number and area of the signers. Until the petition is submitted, only the initiator and
    /// supervisors get it, because changes in the total area would reveal who signed.
    signed: Option<PeopleAndArea>,
    /// Whether the area in `signed` is only a lower bound: it is rounded down to a whole percent of
    /// the total, or withheld. Only the initiator and supervisors get the exact area.
    area_is_rounded: bool,
    /// Whether the area in `signed` excludes areas that are known only from the roll. These are
    /// hidden from everybody except supervisors until the petition reaches a threshold and is
    /// submitted. Otherwise an initiator could look up any neighbour's area.
    area_is_withheld: bool,
    /// Whether the threshold is reached. Present only together with `signed`. A threshold whose
    /// `citation.basis` is not `L` does not keep the petition from being submitted.
    reached: Option<bool>,
    handed_in_at: Option<Rfc3339>,
    due: Option<DueDay>,
    /// SHA-256 of the table that was submitted.
    digest: Option<String>,
    /// The signed tally. Present once the petition is submitted, unless that happened before
    /// version 0.4.0.
    signed_end: Option<ListSignedEnd>,
    /// Whether owners get an SMS when the initiator enters a signature for them.
    tells_owner: bool,
    /// The id of the newest public poll held in response to the petition, unless that poll was
    /// cancelled.
    answering_poll: Option<String>,
    /// The id of the newest cancelled poll for this petition. Present only if there is no
    /// `answering_poll`.
    cancelled_poll: Option<String>,
    /// The first voting day of `answering_poll`, once it is announced. Missing while the start is
    /// delayed.
    #[schema(format = Date)]
    voting_day: Option<String>,
    /// The number of days from `due` to `voting_day`, or to today if there is no `voting_day`.
    /// Missing if the vote is not late, or if there is no `voting_day` and a supervisor has marked
    /// the duty as done.
    days_late: Option<i64>,
}

impl PetitionView {
    pub(super) fn new(
        ctx: &mut Context<'_>,
        petition: &Petition,
        viewer: ViewerRole,
    ) -> Result<Self> {
        let Petition { row, list, rules } = petition;
        let entitled_weight = petition.entitled();
        let shows_sum = viewer != ViewerRole::Anybody || row.handed_in_at.is_some();
        let shows_signers = shows_sum || petition.has_roll();
        let sum =
            if shows_signers { signatures::count_signers(ctx, petition)? } else { Weight::ZERO };
        let signed_weight = shows_sum.then_some(sum);

        let area_is_withheld =
            viewer != ViewerRole::Supervisor && disclosure::is_roll_withheld(petition);
        let (area, area_is_rounded) = match viewer {
            ViewerRole::Anybody if area_is_withheld => (0, true),
            ViewerRole::Anybody => (round_area(sum.area, entitled_weight.area), true),
            ViewerRole::Initiator if area_is_withheld => {
                let SignatureTally { signed, known_by_roll, .. } =
                    SignatureTally::load(ctx, petition)?;
                (signed.area.saturating_sub(known_by_roll.area), known_by_roll.people > 0)
            }
            ViewerRole::Initiator | ViewerRole::Supervisor => (sum.area, false),
        };

        let due = petition.find_due_day(ctx)?;
        let answer = load_answer(ctx, petition, due.as_ref().map(|due| due.value))?;

        Ok(Self {
            id: row.id.to_string(),
            kind: row.kind,
            text: list.content.text.clone(),
            taken_down: TakeDownMark::of_subject(ctx, &row.id)?,
            state: petition.state(ctx.now),
            opened_at: to_rfc3339(list.row.created_at),
            closes_at: to_rfc3339(list.row.closes_at.unwrap_or(list.row.created_at)),
            has_roll: petition.has_roll(),
            entitled: entitled_weight.into(),
            threshold: PetitionThreshold::new(&rules.threshold, Some(entitled_weight)),
            signers: shows_signers.then_some(sum.people),
            signed: signed_weight.map(|signed_weight| Weight { area, ..signed_weight }.into()),
            area_is_rounded,
            area_is_withheld,
            reached: signed_weight
                .map(|signed_weight| petition.reaches_threshold(signed_weight, entitled_weight)),
            handed_in_at: row.handed_in_at.map(to_rfc3339),
            due: due.map(|due| DueDay::new(due.value, &due)),
            digest: list.figures.digest.map(|digest| digest.to_string()),
            signed_end: list.figures.end.map(ListSignedEnd::from),
            tells_owner: initiator::can_notify_owners(ctx, petition)?,
            answering_poll: answer.poll.map(String::from),
            cancelled_poll: answer.cancelled_poll.map(String::from),
            voting_day: answer.voting_day.map(|day| day.to_string()),
            days_late: answer.days_late,
        })
    }

    pub(super) fn list(
        ctx: &mut Context<'_>,
        petitions: &[Petition],
        viewer: ViewerRole,
    ) -> Result<Vec<Self>> {
        petitions.iter().map(|petition| Self::new(ctx, petition, viewer)).collect()
    }
}

/// A valid signature.
#[response]
struct PetitionSignature {
    id: String,
    /// All of the voter's flats, or only the flat that was entered if the petition's
    /// `area_is_withheld` is true.
    units: Vec<Address>,
    /// The names of all right holders, or only the name that was entered if the petition's
    /// `area_is_withheld` is true.
    name: String,
    /// The area in 0.01 m². 0 if it is withheld.
    area: u64,
    way: Way,
    /// When the owner signed.
    at: Rfc3339,
    /// Whether the initiator may remove this signature.
    may_strike: bool,
    /// Whether the newest roll lists this name for this flat. Only supervisors get it, and only
    /// when `check` is present.
    on_roll: Option<bool>,
    /// Whether it was made by phone, with a phone number that staff changed in the 90 days before
    /// the petition.
    from_changed_number: bool,
    /// Whether the initiator re-entered the signature after it was withdrawn from a recently
    /// changed phone number.
    entered_again: bool,
    /// True if the signer was checked in person instead of entering an SMS code.
    checked_in_person: Option<bool>,
}

/// A withdrawal from a phone number that staff changed in the 90 days before the petition. It may
/// not have come from the owner.
#[response]
struct DoubtfulWithdrawal {
    /// The flat that was entered.
    unit: Address,
    /// The name that was entered.
    name: String,
}

/// A recount against the newest roll, for a petition that began without a roll.
#[response(as = PetitionCheck)]
struct PetitionRecount {
    signed: PeopleAndArea,
    entitled: PeopleAndArea,
    reached: bool,
}

/// A supervisor who has read the signers' names.
#[response]
struct PetitionReader {
    name: String,
    /// When the supervisor last read the names.
    at: Rfc3339,
}

/// A petition with the signers' names.
#[response]
pub(super) struct PetitionDetails {
    petition: PetitionView,
    /// The valid signatures, in order of arrival.
    signatures: Vec<PetitionSignature>,
    /// The initiator can enter these signatures again, after asking the owners.
    doubtful_withdrawals: Vec<DoubtfulWithdrawal>,
    /// The recount against the newest roll. The initiator gets it only after submitting the
    /// petition, because it could otherwise be used to find out who is on the roll.
    check: Option<PetitionRecount>,
    readers: Vec<PetitionReader>,
    /// Whether the community has a supervisor, who can see the petition in the staff console.
    has_supervisor: bool,
    /// The office to submit the signatures to. Missing if the community has no subdistrict office.
    street_office: Option<OfficeView>,
    /// The table that was submitted, as CSV. The petition's `digest` is the SHA-256 of its UTF-8
    /// bytes. The initiator does not get it if a signature's area is withheld.
    csv: Option<String>,
    /// Whether the caller can download `evidence.zip`.
    has_evidence: bool,
}

impl PetitionDetails {
    pub(super) fn new(
        ctx: &mut Context<'_>,
        petition: &Petition,
        viewer: ViewerRole,
    ) -> Result<Self> {
        let mut lines = signatures::list_valid_signatures(ctx, petition)?;
        let is_handed_in = petition.row.handed_in_at.is_some();
        let is_supervisor = viewer == ViewerRole::Supervisor;
        let is_reduced = !is_supervisor && disclosure::reduce_for_initiator(petition, &mut lines);
        let check = if is_supervisor || is_handed_in {
            supervision::check_against_roll(ctx, petition, &lines)?
        } else {
            None
        };

        let on_roll_flags = check.as_ref().filter(|_| is_supervisor).map(|check| &check.is_on_roll);
        let signatures = lines.into_iter().enumerate().map(|(position, line)| PetitionSignature {
            may_strike: initiator::may_remove_signature(petition, &line),
            from_changed_number: signatures::is_from_changed_number(&line),
            entered_again: signatures::is_entered_again(&line),
            checked_in_person: signatures::is_checked(&line).then_some(true),
            id: line.row.id.into(),
            units: convert_all(line.content.units),
            name: line.content.names.join("、"),
            area: line.content.area,
            way: line.content.way,
            at: to_rfc3339(line.row.signed_at),
            on_roll: on_roll_flags.and_then(|on_roll_flags| on_roll_flags.get(position)).copied(),
        });
        let signatures = signatures.collect();

        let to_view = |check: supervision::RollComparison| PetitionRecount {
            signed: check.signed.into(),
            entitled: check.entitled.into(),
            reached: petition.reaches_threshold(check.signed, check.entitled),
        };
        let withdrawals = signatures::list_doubtful_withdrawals(ctx, petition)?.into_iter();
        let withdrawal_notes = withdrawals.filter_map(|line| line.content.petition_note);
        let readers = initiator::list_readers(ctx, petition)?.into_iter();

        Ok(Self {
            petition: PetitionView::new(ctx, petition, viewer)?,
            signatures,
            doubtful_withdrawals: withdrawal_notes
                .map(|note| DoubtfulWithdrawal { unit: note.unit.into(), name: note.name })
                .collect(),
            check: check.map(to_view),
            readers: readers
                .map(|(name, at)| PetitionReader { name, at: to_rfc3339(at) })
                .collect(),
            has_supervisor: supervision::has_supervisor(ctx, petition)?,
            street_office: initiator::find_street_office(ctx, petition)?
                .as_ref()
                .map(OfficeView::from),
            csv: if is_handed_in && !is_reduced {
                Some(table::load_table(ctx, &petition.list)?.csv)
            } else {
                None
            },
            has_evidence: petition.list.figures.end.is_some()
                && (is_supervisor || evidence::is_open_to_initiator(ctx, petition)?),
        })
    }
}
