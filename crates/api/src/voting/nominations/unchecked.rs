//! Routes for nomination forms that are sent without a code and wait for a reviewer.

use yepiao_assembly::search::Search;
use yepiao_flows::accounts::audit::Action;
use yepiao_flows::owners::claimed_identity::ClaimedIdentity;
use yepiao_flows::voting::convening::nominations::{self, FormState, ListedForm, SentForm};
use yepiao_server::prelude::*;
use yepiao_server::render::workbook::Cell;
use yepiao_server::state::limits::Submission;
use yepiao_server::views::rolls::Unit;

use crate::list::{Column, ListPage, ListQuery, ListRow, Order, pad_for_sorting, send_list};
use crate::voting::nominations::form::NominationForm;
use crate::voting::nominations::{
    CreatedNomination, Nomination, NominationPath, change_nomination,
};

/// A self-nomination without proof of identity.
#[request]
pub(super) struct NewUncheckedForm {
    unit: Unit,
    /// The name as written on the roll.
    #[schema(min_length = 1, max_length = 60, example = "王小明")]
    name: Zeroizing<String>,
    /// A number that the reviewers can call. It may be a landline, or start with `+`.
    #[schema(max_length = 20)]
    phone: Option<Zeroizing<String>>,
    form: NominationForm,
}

impl From<NewUncheckedForm> for SentForm {
    fn from(NewUncheckedForm { unit, name, phone, form }: NewUncheckedForm) -> Self {
        Self { identity: ClaimedIdentity { unit: unit.into(), name }, phone, answers: form.into() }
    }
}

/// An online form whose sender has not yet shown ID to a reviewer.
#[response]
struct UncheckedForm {
    nomination: Nomination,
    /// The flat as the sender entered it.
    address: Address,
    /// The result of comparing the form with the roll.
    ///
    /// - `ready`: the name and flat are on the roll.
    /// - `bulk`: they are on the roll, but many forms came from the same IP address.
    /// - `unmatched`: they are not on the roll.
    /// - `duplicate`: this owner already has a nomination.
    /// - `dismissed`: a reviewer has dismissed the form.
    state: FormState,
}

impl From<ListedForm> for UncheckedForm {
    fn from(form: ListedForm) -> Self {
        Self {
            nomination: Nomination { name: Some(form.name), ..form.row.into() },
            address: form.unit.into(),
            state: form.state,
        }
    }
}

/// The reason for dismissing a form.
#[request]
struct FormDismissal {
    /// The sender reads this and may be a stranger, so do not say what the roll contains.
    #[schema(min_length = 1, max_length = 200)]
    reason: String,
}

impl ListRow for ListedForm {
    const NAME: &'static str = "nomination_forms";
    const TITLE: Text = ["网上报名表", "Nomination forms"];
    /// The `priority` order follows this list.
    const STATES: &'static [(&'static str, Text)] = &[
        ("ready", ["等待核对本人", "Waiting for an ID check"]),
        ("bulk", ["同一网络交了很多份", "One of many forms from the same network"]),
        ("unmatched", ["和名册对不上", "Does not match the roll"]),
        ("duplicate", ["这位业主已有报名", "Already nominated"]),
        ("dismissed", ["已退回", "Dismissed"]),
    ];
    const OPEN: &'static [&'static str] = &["ready", "bulk", "unmatched", "duplicate"];
    const ORDERS: &'static [Order<Self>] = &[
        Order::Natural("oldest"),
        Order::Asc("priority", |form| {
            let rank = Self::STATES.iter().position(|(state, _)| *state == form.state.as_str());
            pad_for_sorting(rank.unwrap_or_default())
        }),
    ];
    const COLUMNS: &'static [Column<Self>] = &[
        Column(["编号", "Number"], |form| Cell::text(&form.row.number)),
        Column(["情况", "Status"], Self::state_cell),
        Column(["报名时间", "Received"], |form| Cell::Time(form.row.created_at)),
    ];

    fn key(&self) -> Vec<String> {
        vec![self.row.id.to_string()]
    }

    fn state(&self) -> &str {
        self.state.as_str()
    }

    fn matches(&self, search: &Search) -> bool {
        search.is_number(&self.row.number)
    }

    fn names(&self, _: &Context<'_>) -> Result<Vec<Zeroizing<String>>, Error> {
        Ok(vec![self.name.clone()])
    }
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "nominations", {
        submit_form: Public,
        list_forms: Access::community(Permission::SeeNominations),
        dismiss_form: Access::community(Permission::ReviewNominations),
    });
}

/// Submit a self-nomination without a code.
///
/// Forms are accepted after the roll is published and until the candidates are published. The
/// response does not reveal who is on the roll. The sender then shows the reference number and an
/// identity document to two reviewers. The secret lets them read, change and withdraw the form like
/// any other nomination.
///
/// Until its first ID check, staff find the form with `GET …/nominations/forms`.
#[route(POST, "/api/v1/public/polls/{poll}/nominations/forms")]
#[responds(201, "Number and secret", CreatedNomination)]
async fn submit_form(
    call: Call,
    path: PathParams<PublicPollPath>,
    body: Body<NewUncheckedForm>,
) -> Answer {
    call.check_attempt_limit()?;
    let submitter = call.count_submission(Submission::NominationForm);

    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let sent = SentForm::from(body.read()?);
        let created = nominations::submit_form(ctx, &path.poll, &sent, submitter)?;
        Ok(Ok(reply::json(201, &CreatedNomination::from(created))?))
    })
    .await
}

/// List the forms whose senders have not been checked.
///
/// Open and review a form like a nomination. Its first review or ID check moves it to the list of
/// nominations. Access to the names is recorded in the audit log.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/nominations/forms")]
#[responds(200, "A page, oldest first", ListPage<UncheckedForm>)]
fn list_forms(
    call: StaffCall,
    path: PathParams<PollPath>,
    query: QueryParams<ListQuery<ListedForm>>,
) -> PendingAnswer {
    send_list(call, query.into_inner(), UncheckedForm::from, move |ctx, access, list| {
        let selection = list.read(ctx, access, |ctx, access, [after], rows| {
            Ok(nominations::list_forms(ctx, access, &path.poll, &after, rows)?)
        })?;
        Ok(selection.with_audit(Action::LookedAtNominees, |_| true))
    })
}

/// Dismiss an unchecked form.
///
/// The sender can see the reason, and the published candidate list shows how many forms were
/// dismissed. Any reviewer can still review the form later.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/dismiss")]
#[header("If-Match", "The last version you read, in quotation marks")]
#[responds(200, "The dismissed form", Nomination, headers("ETag"))]
fn dismiss_form(
    call: StaffCall,
    path: PathParams<NominationPath>,
    body: Body<FormDismissal>,
) -> PendingAnswer {
    change_nomination(call, path, body.raw_bytes(), move |ctx, access, target| {
        let FormDismissal { reason } = body.read()?;
        Ok(nominations::dismiss_form(ctx, access, target, &reason)?)
    })
}
