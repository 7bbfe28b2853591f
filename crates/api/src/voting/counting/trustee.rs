//! Routes through which trustees submit signatures and decryption shares.
//!
//! Trustees check the full record first. They authenticate with the link from the key ceremony,
//! whose secret is sent in the request body and never in a path.

use yepiao_flows::voting::results::counting::{self, TrusteeCountView};
use yepiao_server::http::body::LARGE_BODY_LIMIT;
use yepiao_server::prelude::*;

use crate::voting::counting::progress::CountProgress;

/// A trustee's signature.
#[request(as = SignatureGiven)]
struct SignatureBody {
    /// The part of the link after `#`.
    #[schema(max_length = 100)]
    secret: Zeroizing<String>,
    /// The output of `yepiao trustee sign`, byte for byte.
    signature: String,
}

/// A trustee's decryption shares.
#[request(as = ShareGiven)]
struct ShareBody {
    /// The part of the link after `#`.
    #[schema(max_length = 100)]
    secret: Zeroizing<String>,
    /// The output of `yepiao trustee decrypt`, byte for byte.
    share: String,
}

/// The count as a trustee sees it.
#[response(as = CountOfTrustee)]
struct TrusteeCount {
    /// The trustee's number, starting at 1.
    place: i64,
    name: String,
    /// The path of the full record, which the trustee has to check first. Send the link's secret
    /// as `Yepiao-Secret`.
    record: &'static str,
    count: CountProgress,
}

impl From<TrusteeCountView> for TrusteeCount {
    fn from(progress: TrusteeCountView) -> Self {
        Self {
            place: progress.trustee.place,
            name: progress.trustee.name,
            record: "/api/v1/public/trustee/record",
            count: progress.progress.into(),
        }
    }
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "counting", {
        submit_signature: Public,
        submit_share: Public,
    });
}

/// Submit a signature of the closing statement.
///
/// It is checked before it is stored, and can never be changed. Submitting it again has no effect.
#[route(POST, "/api/v1/public/trustee/signature")]
#[operation_id = "sign"]
#[responds(200, "The updated progress", TrusteeCount)]
async fn submit_signature(call: Call, body: Body<SignatureBody>) -> Answer {
    call.check_attempt_limit()?;
    let SignatureBody { secret, signature } = call.read_body(&body)?;
    let progress = call
        .write_anonymous_value(move |ctx| Ok(counting::submit_signature(ctx, &secret, &signature)?))
        .await?;
    call.to_response(reply::json(200, &TrusteeCount::from(progress)))
}

/// Submit the decryption shares of both sums with their proofs.
///
/// This is possible once enough trustees have signed the closing statement. The shares are checked
/// before they are stored, and can never be changed. Submitting them again has no effect.
#[route(POST, "/api/v1/public/trustee/share")]
#[operation_id = "share"]
#[responds(200, "The updated progress", TrusteeCount)]
async fn submit_share(call: Call, body: Body<ShareBody, LARGE_BODY_LIMIT>) -> Answer {
    call.check_attempt_limit()?;
    let ShareBody { secret, share } = call.read_body(&body)?;
    let progress = call
        .write_anonymous_value(move |ctx| Ok(counting::submit_shares(ctx, &secret, &share)?))
        .await?;
    call.to_response(reply::json(200, &TrusteeCount::from(progress)))
}
