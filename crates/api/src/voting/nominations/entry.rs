//! Nominations that were submitted on paper and are recorded by staff.

use actix_web::web::Payload;
use yepiao_assembly::nomination::Origin;
use yepiao_flows::base::files::Kind;
use yepiao_flows::voting::convening::nominations::{self, PaperNomination};
use yepiao_server::prelude::*;
use yepiao_server::views::rolls::Unit;

use crate::voting::nominations::form::{DraftNominationForm, NominationForm};
use crate::voting::nominations::{
    CreatedNomination, NominationPath, change_nomination, nomination_reply,
};

/// The origin of a nomination.
#[derive(Deserialize, ToSchema)]
#[serde(tag = "type", rename_all = "snake_case", deny_unknown_fields)]
enum NominationOrigin {
    /// A self-nomination (自荐) on paper. The staff member who records it has seen the nominee and
    /// an identity document.
    SelfNominated {},
    /// Recommended by other owners (业主推荐).
    Owners {
        /// The recommending voters' numbers on the published roll, in ascending order.
        #[schema(max_items = 1000)]
        voters: Vec<u32>,
    },
    /// Recommended by a neighbourhood committee or subdistrict office (居委会、街道推荐).
    Body {
        /// The name of the committee or office.
        #[schema(min_length = 1, max_length = 60)]
        name: String,
    },
}

impl From<NominationOrigin> for Origin {
    fn from(origin: NominationOrigin) -> Self {
        match origin {
            NominationOrigin::SelfNominated {} => Self::SelfNominated,
            NominationOrigin::Owners { voters } => Self::Owners { voters },
            NominationOrigin::Body { name } => Self::Body { name },
        }
    }
}

/// A nomination that was submitted on paper.
#[request]
struct NewNomination {
    origin: NominationOrigin,
    unit: Unit,
    /// The name as written on the roll.
    #[schema(min_length = 1, max_length = 60)]
    name: Zeroizing<String>,
    /// The ID number. It is used only to distinguish people with the same name in one unit, and is
    /// not stored.
    #[schema(max_length = 40)]
    id_number: Option<Zeroizing<String>>,
    /// The nominee's phone number. Defaults to the number on the roll.
    #[schema(max_length = 20)]
    phone: Option<Zeroizing<String>>,
    /// A self-nomination needs `statements`, `pledged` and `publishable`. A recommended nominee
    /// adds them when she agrees to stand.
    form: DraftNominationForm,
}

/// A check of the nominee's identity document.
#[request(as = DocumentSeen)]
struct IdentityCheck {
    /// The form that the nominee signed. It is used if the nominee has not yet accepted a
    /// recommendation.
    form: Option<NominationForm>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "nominations", {
        record_nomination: Access::community(Permission::ReviewNominations),
        record_identity: Access::community(Permission::ReviewNominations),
        record_photo: Access::community(Permission::ReviewNominations),
        record_withdrawal: Access::community(Permission::ReviewNominations),
    });
}

/// Record a nomination that was submitted on paper.
///
/// Only the preparatory group may do this. A recommendation needs the nominee's consent. Give the
/// nominee the returned secret.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/nominations")]
#[operation_id = "record"]
#[responds(201, "Number and secret for the nominee", CreatedNomination)]
fn record_nomination(call: StaffCall, body: Body<NewNomination>) -> PendingAnswer {
    call.write_with_poll(body.raw_bytes(), move |ctx, access, poll| {
        let NewNomination { origin, unit, name, id_number, phone, form } = body.read()?;
        let entry = PaperNomination {
            unit: unit.into(),
            name,
            id_number,
            phone,
            origin: origin.into(),
            form: form.into(),
        };
        let created = nominations::record_nomination(ctx, access, &poll.row.id, &entry)?;
        reply::json(201, &CreatedNomination::from(created))
    })
}

/// Record that a staff member checked the nominee's identity document.
///
/// If the nominee was not verified by an SMS code, two staff members have to record this check.
/// They can do so before reviews begin. The first check turns an unchecked form into a nomination.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/identify")]
#[operation_id = "identify"]
#[header("If-Match", "The last version you read, in quotation marks")]
#[responds(200, "The nomination", super::Nomination, headers("ETag"))]
fn record_identity(
    call: StaffCall,
    path: PathParams<NominationPath>,
    body: Body<IdentityCheck>,
) -> PendingAnswer {
    change_nomination(call, path, body.raw_bytes(), move |ctx, access, target| {
        let form = body.read()?.form.map(Into::into);
        Ok(nominations::record_id_check(ctx, access, target, form.as_ref())?)
    })
}

/// Upload the photo for a nomination that was submitted on paper.
///
/// The body is the file: JPEG, PNG or WebP, at most 10 MiB.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/photo")]
#[header("If-Match", "The last version you read, in quotation marks")]
#[accepts("The photo")]
#[responds(200, "Changed", super::Nomination, headers("ETag"))]
async fn record_photo(
    call: StaffCall,
    path: PathParams<NominationPath>,
    payload: Payload,
) -> Answer {
    let path_copy = path.clone();
    let version = call.if_match_version();
    let version = call
        .query_value(move |ctx, access| {
            let version = version?;
            nominations::check_unchanged(ctx, access, path_copy.to_target(version))?;
            Ok(version)
        })
        .await?;

    let upload = call.receive_upload(payload, Kind::Nomination).await?;
    call.write(NO_BODY, move |ctx, access| {
        let target = path.to_target(version);
        nomination_reply(nominations::replace_photo(ctx, access, target, &upload)?)
    })
    .await
}

/// Record a withdrawal that was submitted on paper.
///
/// This is not possible if the nominee was verified by an SMS code. If they submitted the form
/// online without a code, the withdrawal takes effect when a second staff member records it.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/withdraw")]
#[header("If-Match", "The last version you read, in quotation marks")]
#[responds(200, "The nomination", super::Nomination, headers("ETag"))]
fn record_withdrawal(call: StaffCall, path: PathParams<NominationPath>) -> PendingAnswer {
    change_nomination(call, path, NO_BODY, move |ctx, access, target| {
        Ok(nominations::record_paper_withdrawal(ctx, access, target)?)
    })
}
