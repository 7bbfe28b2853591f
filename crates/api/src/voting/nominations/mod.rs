//! Routes for nominations (自荐、推荐). Nominees use [`nominee`], and staff use [`entry`] and
//! [`review`]. The list of candidates is in [`candidates`] and [`public`].

mod candidates;
mod entry;
mod form;
mod nominee;
mod public;
mod review;
mod rulings;
mod unchecked;

use actix_web::web::Bytes;
use yepiao_flows::accounts::access::CommunityAccess;
use yepiao_flows::voting::convening::nominations::{self, StoredNomination, Target};
use yepiao_flows::voting::convening::polls;
use yepiao_server::prelude::*;
use yepiao_store::voting::nomination::{Nomination as Row, NominationStatus, OriginKind};

pub(crate) fn routes(router: &mut Router) {
    nominee::routes(router);
    unchecked::routes(router);
    entry::routes(router);
    review::routes(router);
    rulings::routes(router);
    candidates::routes(router);
    public::routes(router);
}

/// Path parameters of a nomination.
#[path_params]
struct NominationPath {
    /// The poll's id.
    poll: PollId,
    /// The nomination's id.
    nomination: NominationId,
}

impl NominationPath {
    const fn to_target(&self, version: i64) -> Target<'_> {
        Target { poll: &self.poll, id: &self.nomination, version }
    }
}

/// A nomination. It has no personal data unless the list is requested with names.
#[response]
struct Nomination {
    id: String,
    /// The reference number that was given to the nominee.
    number: String,
    origin: OriginKind,
    standing: NominationStatus,
    created_at: Rfc3339,
    /// The current version. Put it in quotation marks when you send it in `If-Match`.
    version: i64,
    /// The nominee's name. Present only in lists requested with `names=true`, and only until the
    /// data is erased.
    name: Option<Zeroizing<String>>,
    /// Whether you have reviewed the current form: `given`, `not_given`, or `barred` if you are the
    /// nominee or recommended them. Present only in responses to `GET`, and only until the data is
    /// erased.
    own_review: Option<nominations::OwnReview>,
}

impl From<Row> for Nomination {
    fn from(row: Row) -> Self {
        Self {
            id: row.id.into(),
            number: row.number,
            origin: row.origin,
            standing: row.standing,
            created_at: to_rfc3339(row.created_at),
            version: row.version,
            name: None,
            own_review: None,
        }
    }
}

/// Number and secret of a new nomination. They cannot be shown again.
#[convert(from = nominations::NominationCredentials)]
#[response(as = NominationMade)]
struct CreatedNomination {
    /// The nomination's id.
    id: String,
    /// A reference number of 8 characters, of which the last is a check character. It gives no
    /// access to the nomination.
    #[schema(example = "K7P4-92XD")]
    #[maps_to(number.grouped())]
    number: String,
    /// The secret that gives access to the nomination. Send it in the header `Yepiao-Secret`. Only
    /// the nominee should have it.
    secret: Zeroizing<String>,
}

/// Builds the response to an update, which contains the nomination and its new version.
fn nomination_reply(stored: StoredNomination) -> Result<Reply> {
    let version = stored.row.version;
    Ok(reply::with_version(reply::json(200, &Nomination::from(stored.row))?, version))
}

/// Changes the nomination at the version in `If-Match`, and responds with the changed nomination.
fn change_nomination(
    call: StaffCall,
    path: PathParams<NominationPath>,
    body: Bytes,
    change: impl Fn(&mut Context<'_>, &CommunityAccess, Target<'_>) -> Result<StoredNomination>
    + Send
    + 'static,
) -> PendingAnswer {
    let version = call.if_match_version();
    call.write(body, move |ctx, access| {
        polls::load(ctx, access, &path.poll)?;
        nomination_reply(change(ctx, access, path.to_target(version?))?)
    })
}
