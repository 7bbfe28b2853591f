//! Review of nominations (资格审查). Each access to personal data is logged.

use yepiao_assembly::nomination::review::{Reason, Review, Verdict};
use yepiao_assembly::role::Role as Office;
use yepiao_assembly::search::Search;
use yepiao_flows::accounts::audit::Action;
use yepiao_flows::owners::claims::Approval;
use yepiao_flows::voting::convening::nominations::{self, Content, ReviewInput};
use yepiao_flows::voting::convening::polls;
use yepiao_server::prelude::*;
use yepiao_server::render::workbook::Cell;
use yepiao_store::accounts::membership::Role;
use yepiao_store::voting::nomination::Nomination as Row;

use crate::list::{Column, ListPage, ListQuery, ListRow, Order, label_cell, send_list_as};
use crate::voting::nominations::form::SubmittedForm;
use crate::voting::nominations::{Nomination, NominationPath, change_nomination};

/// Path parameters of a nomination's photo.
#[path_params]
struct PhotoPath {
    /// The poll's id.
    poll: PollId,
    /// The nomination's id.
    nomination: NominationId,
    /// The photo's id.
    photo: FileId,
}

/// A new review.
#[request]
struct NewReview {
    /// `accept` or `reject`.
    verdict: NewVerdict,
    /// Reasons for a rejection: `not_an_owner`, `no_full_capacity`, `serves_property_company`,
    /// `owes_property_fee`, `owes_maintenance_fund`, `illegal_building`, `dishonest_or_convicted`,
    /// `untrue_statement`, `conflict_of_office`, `objection_upheld` or `local_rule`.
    #[serde(default)]
    #[schema(max_items = 11)]
    reasons: Vec<String>,
    /// The reviewer's findings. Required for `untrue_statement`, `objection_upheld` and
    /// `local_rule`.
    #[serde(default)]
    #[schema(max_length = 1000)]
    note: String,
    /// Whether you have seen the nominee in person with an identity document, and they confirmed
    /// that the form is theirs. Required for an unchecked form, and to accept anyone who has not
    /// been identified by a code or by two staff members.
    #[serde(default)]
    saw_document: bool,
}

/// The result of a review.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum NewVerdict {
    Accept,
    Reject,
}

/// A review.
#[response(as = ReviewMade)]
struct ReviewView {
    /// The reviewer's account.
    by: String,
    at: Rfc3339,
    /// While the nomination is undecided, the chair and members see this only once they have given
    /// their own review. Until then, `reasons` and `note` are empty too.
    accepts: Option<bool>,
    /// Reasons for a rejection.
    reasons: Vec<Reason>,
    note: String,
}

impl ReviewView {
    fn without_verdict(review: &Review) -> Self {
        Self {
            by: review.by.0.clone(),
            at: to_rfc3339(Timestamp::from_millis(review.at)),
            accepts: None,
            reasons: Vec::new(),
            note: String::new(),
        }
    }

    fn with_verdict(review: &Review) -> Self {
        let reasons = match &review.verdict {
            Verdict::Accept => Vec::new(),
            Verdict::Reject(reasons) => reasons.clone(),
        };
        Self {
            accepts: Some(review.verdict == Verdict::Accept),
            reasons,
            note: review.note.clone(),
            ..Self::without_verdict(review)
        }
    }
}

/// A stored photo.
#[response]
struct StoredPhoto {
    id: String,
    /// SHA-256 of the photo.
    digest: String,
}

/// The owner registration that supplied the phone number with which the nominee was verified.
#[convert(from = Approval)]
#[response]
struct NomineeRegistration {
    /// The name of the staff member who approved it.
    #[maps_to(by)]
    approved_by: String,
    /// When it was approved, which is at most 90 days before the nomination.
    #[maps_to(at)]
    approved_at: Rfc3339,
}

/// The personal data of a nomination.
#[response]
struct Nominee {
    form: SubmittedForm,
    phone: Option<Zeroizing<String>>,
    /// Whether the nominee's identity was verified with a code sent to the phone number on the
    /// roll.
    identified_by_code: bool,
    /// When staff last added or changed the nominee's phone number on the roll. Present only if
    /// that was after the nomination or up to 90 days before it, in which case someone else may
    /// have received the code. A number that the nominee registered has `registration` instead.
    phone_changed_at: Option<Rfc3339>,
    /// Present if the nominee registered as an owner shortly before the nomination.
    registration: Option<NomineeRegistration>,
    /// Accounts of the staff members who checked an identity document.
    identified_by: Vec<String>,
    /// Whether the nominee sent the form online without a code.
    is_sent_without_code: bool,
    /// The reviewer's reason for dismissing the form. Missing unless it was dismissed.
    dismissal: Option<String>,
    /// The account that first recorded the nominee's written withdrawal. Two staff members must
    /// record it if the form was sent without a code.
    withdrawal_seen_by: Option<String>,
    reviews: Vec<ReviewView>,
    /// Why the chair removed the nominee. Missing unless they were removed.
    removal: Option<nominations::RemovalCause>,
}

impl Nominee {
    fn new(
        content: Content,
        phone_changed_at: Option<Timestamp>,
        registration: Option<Approval>,
        hides_verdicts: bool,
    ) -> Self {
        let to_view =
            if hides_verdicts { ReviewView::without_verdict } else { ReviewView::with_verdict };

        Self {
            form: content.nomination.form().into(),
            phone: content.phone,
            removal: content.removal,
            is_sent_without_code: content.is_sent_without_code,
            dismissal: content.dismissal,
            withdrawal_seen_by: content.withdrawal_seen_by.map(String::from),
            identified_by_code: content.identified.by_code,
            phone_changed_at: phone_changed_at.map(to_rfc3339),
            registration: registration.map(NomineeRegistration::from),
            identified_by: content.identified.by_document.into_iter().map(String::from).collect(),
            reviews: content.nomination.reviews().iter().map(to_view).collect(),
        }
    }
}

/// A nomination with its personal data.
#[response]
struct NominationDetails {
    nomination: Nomination,
    /// The nominee's personal data. Missing after it has been erased.
    nominee: Option<Nominee>,
    photos: Vec<StoredPhoto>,
    /// The staff roles that the nominee holds and must give up. Staff accounts are matched by phone
    /// number and by their seat on the committee.
    #[schema(value_type = Vec<String>)]
    offices: Vec<Office>,
    /// The roles of staff members with the same name as the nominee. The reviewer should check if
    /// it is the same person.
    same_name: Vec<Role>,
    /// The nominee's history on the current committee, if relevant. `sitting` means that they
    /// already hold a seat and cannot stand in this by-election. `recalled` and `sold_flat` give
    /// the reason why they left.
    seat: Option<nominations::SeatRemark>,
    /// How this nomination conflicts with the latest roll or the committee, if it does.
    doubt: Option<nominations::RollDoubt>,
    /// How an unchecked form compares with the roll. Missing once it is a nomination.
    form_state: Option<nominations::FormState>,
    /// Present and `true` if the same owner has another nomination or unchecked form. One of them
    /// may be forged, so ask the owner which is theirs.
    has_other_submission: Option<bool>,
}

/// The query parameter for including the nominees' names in a list.
#[query_params]
struct NamesQuery {
    /// Whether to include the nominees' names. Access to the names is recorded in the audit log.
    #[serde(default)]
    names: bool,
}

/// One page of nominations, with a pointer to the forms that are not nominations yet.
// The fields of `ListPage` are repeated, so that the schema is a plain object like that of every
// other list, not an `allOf`.
#[response]
struct NominationPage {
    /// The items, in the requested order.
    #[schema(inline)]
    items: Vec<Nomination>,
    /// The `cursor` for the next page; use it with the same filter and order. Missing on the last
    /// page.
    next: Option<String>,
    /// The total number of matching rows, if `count=true` was sent.
    count: Option<usize>,
    /// How many forms that were sent without a code are waiting for their first ID check. They are
    /// not among the `items`, and the filters do not apply to them.
    unchecked_forms: i64,
    /// The path at which those forms are listed.
    unchecked_forms_path: String,
}

struct NominationRow {
    row: Row,
    /// The nominee's name, if the request asked for names.
    name: Option<Zeroizing<String>>,
    own_review: Option<nominations::OwnReview>,
}

impl ListRow for NominationRow {
    const NAME: &'static str = "nominations";
    const TITLE: Text = ["报名", "Nominations"];
    const STATES: &'static [(&'static str, Text)] = &[
        ("awaits_consent", ["等本人同意", "Awaiting nominee's consent"]),
        ("in_review", ["正在审查", "In review"]),
        ("accepted", ["通过审查", "Accepted"]),
        ("rejected", ["没有通过审查", "Not accepted"]),
        ("withdrawn", ["已经退出", "Withdrawn"]),
    ];
    const OPEN: &'static [&'static str] = &["awaits_consent", "in_review"];
    const ORDERS: &'static [Order<Self>] =
        &[Order::Natural("oldest"), Order::Desc("newest", |item| item.row.id.to_string())];
    const FILTERS: &'static [&'static str] = &["names"];
    const COLUMNS: &'static [Column<Self>] = &[
        Column(["编号", "Number"], |item| Cell::text(&item.row.number)),
        Column(["情况", "Status"], Self::state_cell),
        Column(["怎么报名的", "Nomination type"], |item| {
            label_cell(ORIGIN_LABELS, item.row.origin.as_str())
        }),
        Column(["报名时间", "Received"], |item| Cell::Time(item.row.created_at)),
    ];

    fn key(&self) -> Vec<String> {
        vec![self.row.id.to_string()]
    }

    fn state(&self) -> &str {
        self.row.standing.as_str()
    }

    fn matches(&self, search: &Search) -> bool {
        search.is_number(&self.row.number)
    }

    fn names(&self, ctx: &Context<'_>) -> Result<Vec<Zeroizing<String>>, Error> {
        Ok(nominations::nominee_name(ctx, &self.row)?.into_iter().collect())
    }
}

/// Display names of the origins of a nomination.
const ORIGIN_LABELS: &[(&str, Text)] = &[
    ("self_nominated", ["自荐", "Self-nominated"]),
    ("owners", ["业主推荐", "By other owners"]),
    ("body", ["居委会、街道推荐", "By a public body"]),
];

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "nominations", {
        list_nominations: Access::community(Permission::SeeNominations),
        show_nomination: Access::community(Permission::SeeNominations).read_only(),
        look_at_nomination: Access::community(Permission::SeeNominations),
        show_photo: Access::community(Permission::SeeNominations),
        review_nomination: Access::community(Permission::ReviewNominations),
        reopen_review: Access::community(Permission::ReviewNominations),
    });
}

/// List a poll's nominations.
///
/// A form that was sent without an SMS code appears here only after its first ID check. Until then,
/// it is counted in `unchecked_forms` and listed by `GET …/nominations/forms`.
///
/// The list contains no personal data unless names are requested. Only the preparatory group and
/// supervisors may get it.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/nominations")]
#[operation_id = "list"]
#[responds(200, "A page, oldest first", inline(NominationPage))]
async fn list_nominations(
    call: StaffCall,
    path: PathParams<PollPath>,
    options: QueryParams<NamesQuery>,
    query: QueryParams<ListQuery<NominationRow>>,
) -> Answer {
    // The forms are counted first, so that one which is reviewed meanwhile cannot be missed.
    let poll_id = path.poll.clone();
    let forms = call.query_value(move |ctx, access| {
        let poll = polls::load(ctx, access, &poll_id)?;
        let forms_path =
            format!("/api/v1/communities/{}/polls/{poll_id}/nominations/forms", access.community());
        Ok((nominations::count_forms(ctx, &poll)?.waiting, forms_path))
    });
    let (unchecked_forms, unchecked_forms_path) = forms.await?;

    let to_view =
        |NominationRow { row, name, own_review }| Nomination { name, own_review, ..row.into() };
    let to_page = |page: ListPage<NominationRow>| {
        let ListPage { items, next, count } = page.map(to_view);
        NominationPage { items, next, count, unchecked_forms, unchecked_forms_path }
    };

    send_list_as(call, query.into_inner(), to_page, move |ctx, access, list| {
        let selection = list.read(ctx, access, |ctx, access, [after], rows| {
            let items =
                nominations::page(ctx, access, &path.poll, &after, rows)?.into_iter().map(|row| {
                    let nominee =
                        if options.names { nominations::nominee(ctx, &row)? } else { None };
                    let own_review = nominations::find_own_review(ctx, access, &row)?;
                    Ok(NominationRow { row, name: nominee.map(|(name, _)| name), own_review })
                });
            items.collect()
        })?;
        Ok(selection.with_audit(Action::LookedAtNominees, |item| item.name.is_some()))
    })
    .await
}

/// Get a nomination without personal data.
///
/// This is not logged. To review it, call `POST …/look` and decide with that response's `ETag`, so
/// that the review fails if the nominee changes anything that the reviewer has seen.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}")]
#[operation_id = "get"]
#[responds(200, "The nomination", Nomination, headers("ETag"))]
fn show_nomination(call: StaffCall, path: PathParams<NominationPath>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let row = nominations::get(ctx, access, &path.poll, &path.nomination)?;
        let own_review = nominations::find_own_review(ctx, access, &row)?;

        let version = row.version;
        let view = Nomination { own_review, ..row.into() };
        Ok(reply::with_version(reply::json(200, &view)?, version))
    })
}

/// Get a nomination with its personal data.
///
/// The access is recorded in the audit log.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/look")]
#[operation_id = "look"]
#[responds(200, "The nomination", NominationDetails, headers("ETag"))]
fn look_at_nomination(call: StaffCall, path: PathParams<NominationPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        let details = nominations::get_details(ctx, access, &path.poll, &path.nomination)?;
        let version = details.stored.row.version;

        let photos = details
            .photos
            .into_iter()
            .map(|file| StoredPhoto { id: file.id.into(), digest: file.digest });
        let view = NominationDetails {
            nomination: details.stored.row.into(),
            nominee: details.stored.content.map(|content| {
                Nominee::new(
                    content,
                    details.phone_changed_at,
                    details.registration,
                    details.hides_verdicts,
                )
            }),
            photos: photos.collect(),
            offices: details.offices,
            same_name: details.same_name_roles,
            seat: details.seat,
            doubt: details.doubt,
            form_state: details.form_state,
            has_other_submission: details.has_other_submission.then_some(true),
        };
        Ok(reply::with_version(reply::json(200, &view)?, version))
    })
}

/// Download a nominee's photo.
///
/// The access is recorded in the audit log.
#[route(
    GET,
    "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/photos/{photo}"
)]
#[operation_id = "look_at_photo"]
#[responds(200, "The photo", "image/jpeg", headers("Content-Disposition"))]
async fn show_photo(call: StaffCall, path: PathParams<PhotoPath>) -> Answer {
    let (row, bytes) = call
        .write_value(move |ctx, access| {
            Ok(nominations::get_photo(ctx, access, &path.poll, &path.nomination, &path.photo)?)
        })
        .await?;
    Ok(reply::file(row.media.as_str(), &row.id, &bytes))
}

/// Review a nomination.
///
/// The nomination is decided when two reviews have the same verdict. If the first two disagree, a
/// third review decides. Only members of the preparatory group may review, and only if they are not
/// candidates and did not recommend the nominee.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/reviews")]
#[operation_id = "review"]
#[header("If-Match", "The last version you read, in quotation marks")]
#[responds(200, "The reviewed nomination", Nomination, headers("ETag"))]
fn review_nomination(
    call: StaffCall,
    path: PathParams<NominationPath>,
    body: Body<NewReview>,
) -> PendingAnswer {
    change_nomination(call, path, body.raw_bytes(), move |ctx, access, target| {
        let NewReview { verdict, reasons, note, saw_document } = body.read()?;
        let accepts = verdict == NewVerdict::Accept;
        let review = ReviewInput { accepts, reasons: &reasons, note: &note, saw_document };
        Ok(nominations::review(ctx, access, target, review)?)
    })
}

/// Reset a nomination's reviews.
///
/// Use this after an objection or when there are new facts. The nomination is then reviewed again,
/// even if the chair had removed the nominee.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/reopen")]
#[operation_id = "reopen"]
#[header("If-Match", "The last version you read, in quotation marks")]
#[responds(200, "The reopened nomination", Nomination, headers("ETag"))]
fn reopen_review(call: StaffCall, path: PathParams<NominationPath>) -> PendingAnswer {
    change_nomination(call, path, NO_BODY, move |ctx, access, target| {
        Ok(nominations::reset_reviews(ctx, access, target)?)
    })
}
