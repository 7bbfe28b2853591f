//! The preparatory group's review of claims. Each access to personal data is logged.

use yepiao_assembly::roll_import::typed;
use yepiao_assembly::search::Search;
use yepiao_assembly::spelling::name;
use yepiao_election::roll::{AreaBasis, UnitUse};
use yepiao_flows::owners::claims::{self, DocumentData, PersonalData, RollChange};
use yepiao_flows::owners::rolls::{Owner, UnitContent};
use yepiao_flows::voting::balloting::enrolments::review::{self, Approval, EnrolmentReview};
use yepiao_flows::voting::balloting::late_owners;
use yepiao_server::HandlerError;
use yepiao_server::prelude::*;
use yepiao_server::render::workbook::Cell;
use yepiao_server::views::claims::SecondReview;
use yepiao_server::views::identity_checks::AdvanceCheck;
use yepiao_server::views::unusual_values::UnusualValue;
use yepiao_server::views::voters::Claim;
use yepiao_store::owners::claim;
use yepiao_store::owners::enrolment::Way;

use crate::list::{Column, ListPage, ListQuery, ListRow, Order, label_cell, send_list};
use crate::owners::claims::StoredFile;
use crate::owners::claims::state::RegistrationStage;

/// Path parameters of a claim.
#[path_params]
pub(super) struct ClaimPath {
    /// The claim's id.
    pub(super) claim: ClaimId,
}

/// Path parameters of a claim's document.
#[path_params]
struct ClaimFilePath {
    /// The claim's id.
    claim: ClaimId,
    /// The document's id.
    file: FileId,
}

/// A person whom the roll lists as a right holder of the unit.
#[response]
struct RollHolder {
    name: String,
    /// The last four characters of the ID number.
    last_four: Option<String>,
    share: Option<String>,
    certificate: String,
}

/// A claim with its personal data and the unit's entry on the roll.
#[response]
struct ClaimDetails {
    claim: Claim,
    /// The claimant's personal data. Missing after the data has been erased.
    claimant: Option<Claimant>,
    files: Vec<StoredFile>,
    /// The newest version of the roll; missing if there is none. Send it as `base` when confirming
    /// the claim.
    base: Option<String>,
    /// The unit's right holders; missing if the unit is not on the roll.
    on_roll: Option<Vec<RollHolder>>,
    /// Whether one of the right holders has the claimant's name, ignoring differences in script and
    /// case.
    is_name_on_roll: bool,
    /// Whether the roll has only a placeholder for the unit's owner.
    is_owner_unknown: bool,
    /// Whether the claim is confirmed, and rejecting it with `undo` would revert its change.
    #[schema(required = false)]
    can_undo: bool,
    /// Present after the confirmation if the claimant needs a second person's approval to vote.
    second_review: Option<SecondReview>,
    /// Whether the claimant verified their phone number with an SMS code. This does not prove their
    /// identity.
    is_phone_proven: bool,
    /// The unit's area on the roll, in 0.01 m².
    area_centi_m2: Option<u64>,
    /// Present if the claim enrols a phone.
    enrolment: Option<EnrolmentDetails>,
}

/// What a reviewer needs to enrol a phone.
#[response]
struct EnrolmentDetails {
    way: Way,
    stage: RegistrationStage,
    /// The ID card with the note. Download it like the claim's files.
    photo: Option<StoredFile>,
    /// Why you may not see the photo. `photo` and `code` are then missing.
    photo_hidden: Option<BilingualText>,
    /// The six digits that the note must show.
    code: Option<Zeroizing<String>>,
    /// Whether approving the photo lets the owner vote. It does not if she has no slip, or if the
    /// next poll accepts no photos.
    is_photo_enough: bool,
    /// Whether another phone is enrolled for this owner.
    is_repeat: bool,
    /// The photo with which that phone was enrolled.
    earlier_photo: Option<StoredFile>,
    /// The only number on which a call counts as a live check. If it is missing, use video.
    number_to_call: Option<Zeroizing<String>>,
    /// Why you may not do the live check that it is waiting for.
    live_barred: Option<BilingualText>,
    live_approvals: usize,
    /// Its approvals, newest first.
    checks: Vec<AdvanceCheck>,
}

impl EnrolmentDetails {
    fn new(review: EnrolmentReview) -> Option<Self> {
        let EnrolmentReview { standing, photo, photo_refusal, .. } = review;
        let hidden = photo_refusal.filter(|_| photo.is_some());

        Some(Self {
            way: standing.enrolment.way?,
            stage: standing.stage().into(),
            photo: photo.filter(|_| hidden.is_none()).map(StoredFile::from),
            photo_hidden: hidden.map(|refusal| refusal.describe().text.into()),
            live_barred: review.live_refusal.map(|refusal| refusal.describe().text.into()),
            code: review.code,
            is_photo_enough: review.is_photo_enough,
            is_repeat: review.is_repeat,
            earlier_photo: review.earlier_photo.map(|photo| photo.file.into()),
            number_to_call: review.number_to_call,
            live_approvals: standing.count_live_approvals(),
            checks: standing.checks.into_iter().map(AdvanceCheck::from).collect(),
        })
    }
}

/// A claimant's personal data.
#[convert(from = PersonalData)]
#[response]
struct Claimant {
    name: Zeroizing<String>,
    /// Empty if the claimant gave no number.
    phone: Zeroizing<String>,
    note: Option<Zeroizing<String>>,
    /// The answer that was given to the claimant.
    answer: Option<Zeroizing<String>>,
}

/// A request to reject a claim.
#[request]
struct Rejection {
    /// `not_proven`, `unreadable`, `other_holder`, `unit_unknown`, `repeated` or
    /// `nothing_to_change`. The last one reveals that the claimant is on the roll, so use it only
    /// for claimants who proved their identity.
    #[schema(example = "not_proven")]
    reason: String,
    /// The answer for the claimant.
    #[schema(min_length = 1, max_length = 500)]
    answer: Option<String>,
    /// Set this to reject a claim that was confirmed by mistake. The claimant is removed from the
    /// roll and any replaced owners return. A unit that the claim added is removed, or stays with
    /// an unknown owner if the official totals need it.
    undo: Option<bool>,
}

/// A request to confirm a claim. It also says how the roll changes.
#[request]
struct Confirmation {
    /// The version of the roll on which the decision is based: the `base` that was shown with the
    /// claim. You need it only with `becomes`. Omit it if there is no roll yet. `new_unit` then starts one, which needs
    /// `PUT …/roll/official-totals` before any vote.
    #[schema(max_length = 40)]
    base: Option<RollId>,
    /// How the roll changes. `contact` changes only the phone number, `joins` adds a right holder,
    /// `replaces` replaces one or all right holders, and `new_unit` adds a unit. `identifies`
    /// names an owner who was unknown, which requires an uploaded file or `certificate`. Omit it to
    /// approve the photo of an owner who is already listed.
    #[schema(example = "joins")]
    becomes: Option<String>,
    /// For `replaces`: the name of the holder to replace. If omitted, all holders are replaced.
    #[schema(max_length = 60)]
    instead_of: Option<Zeroizing<String>>,
    /// The ID number as written on the document. Only a keyed digest and the last four characters
    /// are stored.
    #[schema(max_length = 40)]
    id_number: Option<Zeroizing<String>>,
    /// The owner's share of the unit (份额).
    #[schema(max_length = 60)]
    share: Option<String>,
    /// The number of the ownership certificate (权证号).
    #[schema(max_length = 60)]
    certificate: Option<String>,
    /// The owner's guardian (监护人).
    #[schema(max_length = 60)]
    guardian: Option<String>,
    /// The unit to add, if `becomes` is `new_unit`.
    unit: Option<NewUnit>,
    /// The codes of errors to overrule, because the values are right although they are unusual.
    #[serde(default)]
    confirm: Vec<UnusualValue>,
    /// The answer for the claimant.
    #[schema(min_length = 1, max_length = 500)]
    answer: Option<String>,
}

/// A unit to be added to the roll.
#[request]
struct NewUnit {
    /// `residential`, `shop`, `parking` or `storage`.
    #[serde(rename = "use")]
    purpose: UnitUse,
    /// Area in 0.01 m².
    #[schema(minimum = 1, maximum = 1_000_000_000)]
    area_centi_m2: u64,
    /// Where the area comes from: the property `register`, a `survey` or the sales `contract`.
    area_basis: AreaBasis,
}

/// Labels for the legal bases of claims.
const BASIS_LABELS: &[(&str, Text)] = &[
    ("certificate", ["不动产权证书（房产证）", "Title deed"]),
    ("contract", ["购房合同", "Contract of sale"]),
    ("judgment", ["法院判决或仲裁裁决", "Judgment or award"]),
    ("inheritance", ["继承", "Inheritance"]),
    ("construction", ["合法建造", "Lawful construction"]),
    ("handover", ["已交房、还没办证", "Handed over, not yet registered"]),
];

impl ListRow for claim::Claim {
    const NAME: &'static str = "claims";
    const TITLE: Text = ["业主登记", "Owner registrations"];
    const STATES: &'static [(&'static str, Text)] = &[
        ("open", ["等待审核", "Awaiting review"]),
        ("confirmed", ["已经确认", "Confirmed"]),
        ("rejected", ["没有通过", "Rejected"]),
        ("withdrawn", ["本人撤回", "Withdrawn"]),
    ];
    const ORDERS: &'static [Order<Self>] = &[
        Order::Natural("oldest"),
        Order::Desc("newest", |claim| claim.id.to_string()),
        Order::Asc("address", |claim| claims::address(claim).sort_key()),
    ];
    const COLUMNS: &'static [Column<Self>] = &[
        Column(["楼栋", "Building"], |claim| Cell::text(&claim.building)),
        Column(["单元", "Stairwell"], |claim| Cell::text(&claim.stair)),
        Column(["房号", "Flat"], |claim| Cell::text(&claim.room)),
        Column(["登记时间", "Filed"], |claim| Cell::Time(claim.created_at)),
        Column(["凭什么", "Basis"], |claim| label_cell(BASIS_LABELS, claim.basis.as_str())),
        Column(["情况", "Status"], Self::state_cell),
        Column(["处理时间", "Decided"], |claim| {
            Cell::from_option(claim.decided_at, Cell::Time)
        }),
        Column(["登记号", "Number"], |claim| Cell::text(&claim.number)),
    ];

    fn key(&self) -> Vec<String> {
        vec![self.id.to_string()]
    }

    fn state(&self) -> &str {
        self.state.as_str()
    }

    fn matches(&self, search: &Search) -> bool {
        search.is_unit(&claims::address(self)) || search.is_number(&self.number)
    }

    fn names(&self, ctx: &Context<'_>) -> Result<Vec<Zeroizing<String>>, Error> {
        Ok(claims::claimant_name(ctx, self)?.into_iter().collect())
    }
}

impl Confirmation {
    fn to_roll_change(&self, becomes: &str) -> Result<RollChange, Refusal> {
        let missing = |field| Refusal::Field { field, reason: FieldError::Empty };
        let document = DocumentData {
            id_number: self.id_number.clone(),
            share: self.share.clone(),
            certificate: self.certificate.clone(),
            guardian: self.guardian.clone(),
            confirmed: self.confirm.iter().copied().map(Into::into).collect(),
        };

        Ok(match becomes {
            "contact" => RollChange::UpdateContact,
            "joins" => RollChange::AddOwner(document),
            "identifies" => RollChange::IdentifyOwner(document),
            "replaces" => {
                RollChange::ReplaceOwner { replaced_name: self.instead_of.clone(), document }
            }
            "new_unit" => {
                let unit = self.unit.as_ref().ok_or(missing("unit"))?;
                RollChange::NewUnit {
                    purpose: unit.purpose,
                    area: unit.area_centi_m2,
                    area_basis: unit.area_basis,
                    document,
                }
            }
            _ => return Err(Refusal::Field { field: "becomes", reason: FieldError::Unknown }),
        })
    }
}

fn to_roll_holder(owner: &Owner) -> RollHolder {
    RollHolder {
        name: owner.name.clone(),
        last_four: owner.last_four().map(str::to_owned),
        share: owner.share.clone(),
        certificate: owner.certificate.clone(),
    }
}

fn claim_reply(row: claim::Claim) -> Result<Reply, HandlerError> {
    let version = row.version;
    Ok(reply::with_version(reply::json(200, &Claim::from(row))?, version))
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "claims", {
        list_claims: Access::community(Permission::SeeClaims).read_only(),
        show_claim: Access::community(Permission::SeeClaims).read_only(),
        look_at_claim: Access::community(Permission::SeeClaims),
        download_file: Access::community(Permission::SeeClaims),
        confirm_claim: Access::community(Permission::ReviewClaims),
        reject_claim: Access::community(Permission::ReviewClaims),
    });
}

/// List claims without personal data.
///
/// Only the preparatory group and supervisors may do this.
#[route(GET, "/api/v1/communities/{community}/claims")]
#[operation_id = "list"]
#[responds(200, "A page, oldest first", ListPage<Claim>)]
fn list_claims(call: StaffCall, query: QueryParams<ListQuery<claim::Claim>>) -> PendingAnswer {
    send_list(call, query.into_inner(), Claim::from, move |ctx, access, reader| {
        reader.read(ctx, access, |ctx, access, [after], limit| {
            Ok(claims::page(ctx, access, &after, limit)?)
        })
    })
}

/// Get a registration without personal data.
///
/// This is not logged. To review it, call `POST …/look` and decide with that response's `ETag`, so
/// that the decision fails if the owner changes anything that the reviewer has seen.
#[route(GET, "/api/v1/communities/{community}/claims/{claim}")]
#[operation_id = "get"]
#[responds(200, "The registration", Claim, headers("ETag"))]
fn show_claim(call: StaffCall, path: PathParams<ClaimPath>) -> PendingAnswer {
    call.query(move |ctx, access| claim_reply(claims::get(ctx, access, &path.claim)?))
}

/// Get a claim with its personal data and the unit's entry on the roll.
///
/// The access is recorded in the audit log.
#[route(POST, "/api/v1/communities/{community}/claims/{claim}/look")]
#[operation_id = "look"]
#[responds(200, "The claim", ClaimDetails, headers("ETag"))]
fn look_at_claim(call: StaffCall, path: PathParams<ClaimPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        let (details, enrolment) = review::look(ctx, access, &path.claim)?;
        let version = details.claim.version;

        let names: Vec<String> = details
            .unit
            .iter()
            .flat_map(|unit| &unit.owners)
            .map(|owner| typed::name(&owner.name))
            .collect();
        let is_name_on_roll = details
            .person
            .as_ref()
            .is_some_and(|person| name::find(&typed::name(&person.name), &names).is_some());

        let reviews = late_owners::list_reviews(ctx, &details.claim)?;
        let view = ClaimDetails {
            second_review: reviews
                .first()
                .map(|row| SecondReview::new(row, &access.caller().account)),
            is_owner_unknown: details.unit.as_ref().is_some_and(UnitContent::is_owner_unknown),
            is_name_on_roll,
            can_undo: details.can_undo,
            is_phone_proven: details.person.as_ref().is_some_and(|person| person.is_phone_proven),
            claim: details.claim.into(),
            claimant: details.person.map(Claimant::from),
            files: details.files.into_iter().map(StoredFile::from).collect(),
            base: details.roll_version.map(String::from),
            on_roll: details
                .unit
                .as_ref()
                .map(|UnitContent { owners, .. }| owners.iter().map(to_roll_holder).collect()),
            area_centi_m2: details.unit.map(|unit| unit.area),
            enrolment: EnrolmentDetails::new(enrolment),
        };
        Ok(reply::with_version(reply::json(200, &view)?, version))
    })
}

/// Download a claimant's photo or document.
///
/// The access is recorded in the audit log.
#[route(GET, "/api/v1/communities/{community}/claims/{claim}/files/{file}")]
#[operation_id = "paper"]
#[responds(200, "The file", "application/octet-stream", headers("Content-Disposition"))]
async fn download_file(call: StaffCall, path: PathParams<ClaimFilePath>) -> Answer {
    let (row, bytes) = call
        .write_value(move |ctx, access| {
            Ok(review::open_file(ctx, access, &path.claim, &path.file)?)
        })
        .await?;
    Ok(reply::file(row.media.as_str(), &row.id, &bytes))
}

/// Confirm a claim.
///
/// If it has a photo, this enrols its phone for 180 days. Compare the photo with the name, the code
/// and the roll's ID characters first. Only the preparatory group may change the roll.
#[route(POST, "/api/v1/communities/{community}/claims/{claim}/confirm")]
#[operation_id = "confirm"]
#[header("If-Match", "The latest version, in quotation marks")]
#[responds(200, "Confirmed", Claim, headers("ETag"))]
fn confirm_claim(
    call: StaffCall,
    path: PathParams<ClaimPath>,
    body: Body<Confirmation>,
) -> PendingAnswer {
    let version = call.if_match_version();
    call.write(body.raw_bytes(), move |ctx, access| {
        let version = version?;
        let request = body.read()?;

        let change = request.becomes.as_deref().map(|becomes| request.to_roll_change(becomes));
        let approval = Approval {
            version,
            base: request.base.as_ref(),
            change: change.transpose()?,
            answer: request.answer.as_deref(),
        };
        claim_reply(review::approve(ctx, access, &path.claim, &approval)?)
    })
}

/// Reject a claim with a reason.
///
/// If it enrols a phone, its owner can retake the photo, and a colleague can still approve it.
/// Supervisors may reject only such claims.
#[route(POST, "/api/v1/communities/{community}/claims/{claim}/reject")]
#[operation_id = "reject"]
#[header("If-Match", "The latest version, in quotation marks")]
#[responds(200, "Rejected", Claim, headers("ETag"))]
fn reject_claim(
    call: StaffCall,
    path: PathParams<ClaimPath>,
    body: Body<Rejection>,
) -> PendingAnswer {
    let version = call.if_match_version();
    call.write(body.raw_bytes(), move |ctx, access| {
        let version = version?;
        let Rejection { reason, answer, undo } = body.read()?;

        let rejection = review::Rejection {
            version,
            reason: &reason,
            answer: answer.as_deref(),
            undo: undo == Some(true),
        };
        claim_reply(review::reject(ctx, access, &path.claim, &rejection)?)
    })
}
