//! Declares which credential each operation takes.
//!
//! Staff routes inherit `session` from the document. A route that is declared `Public` needs no
//! staff account, and this module works out what it needs instead.

use utoipa::openapi::path::Operation;
use utoipa::openapi::security::{
    ApiKey, ApiKeyValue, HttpAuthScheme, HttpBuilder, SecurityRequirement, SecurityScheme,
};
use utoipa::openapi::{Components, OpenApi, RefOr, Required, Schema};

use super::{append_paragraph, find_parameter, operation_id};
use crate::http::session::COOKIE_NAME;

const SESSION: &str = "session";
const VOTING_TOKEN: &str = "voting_token";
const SECRET: &str = "secret";
const SIGNATURE: &str = "signature";
const REFRESH_COOKIE: &str = "refresh_cookie";

const SECRET_HEADER: &str = "Yepiao-Secret";
const SIGNATURE_HEADER: &str = "Yepiao-Signature";

/// Fields that hold a credential. OpenAPI has no security scheme for one that is sent in the body.
const BODY_CREDENTIALS: [&str; 5] = ["secret", "key", "session", "proof", "password"];

/// Adds the security schemes, and makes a staff session the default.
pub(super) fn add_schemes(document: &mut OpenApi) {
    let bearer = |description: &str| {
        let builder = HttpBuilder::new().scheme(HttpAuthScheme::Bearer);
        SecurityScheme::Http(builder.description(Some(description)).build())
    };
    let header = |name: &str, description: &str| {
        SecurityScheme::ApiKey(ApiKey::Header(ApiKeyValue::with_description(name, description)))
    };

    let session = bearer(
        "An API token from `POST /api/v1/me/tokens`, or an `access_token` from \
         `POST /api/v1/sessions`. Each operation lists the roles that may call it. `office_staff` \
         are the staff of the community's subdistrict or district office. Tellers and canvassers \
         may also need to be appointed to the poll. A token with `scopes` can call only the \
         operations that name one of them under “Limited tokens”.",
    );
    let voting_token = bearer(
        "A voter's `access_token` from `POST …/cast-sessions/confirm` or `…/cast-sessions/token`. \
         It is valid for one voter in one poll.",
    );
    let secret = header(
        SECRET_HEADER,
        "An owner token (`pass`), or the secret of a registration, nomination or issue. Each \
         operation says which one it takes.",
    );
    let signature = header(
        SIGNATURE_HEADER,
        "A gateway's signature of the request, sent with `Yepiao-Key` and `Yepiao-Timestamp`.",
    );
    let refresh_cookie = SecurityScheme::ApiKey(ApiKey::Cookie(ApiKeyValue::with_description(
        COOKIE_NAME,
        "The cookie from the last sign-in or refresh.",
    )));

    let components = document.components.get_or_insert_default();
    components.add_security_scheme(SESSION, session);
    components.add_security_scheme(VOTING_TOKEN, voting_token);
    components.add_security_scheme(SECRET, secret);
    components.add_security_scheme(SIGNATURE, signature);
    components.add_security_scheme(REFRESH_COOKIE, refresh_cookie);
    document.security = Some(vec![require(SESSION)]);
}

/// Declares the credentials of an operation that needs no staff account.
pub(super) fn declare(operation: &mut Operation, components: &Components) {
    if operation.security.is_none() {
        return;
    }

    operation.security = Some(list_alternatives(operation));
    if let Some(field) = find_body_credential(operation, components) {
        append_paragraph(operation, &format!("**Authentication:** `{field}` in the request body."));
    }
}

fn require(scheme: &str) -> SecurityRequirement {
    SecurityRequirement::new::<_, [&str; 0], &str>(scheme, [])
}

fn list_alternatives(operation: &Operation) -> Vec<SecurityRequirement> {
    let anonymous = SecurityRequirement::default();
    match operation_id(operation) {
        "voting_cast_ballot" => vec![require(VOTING_TOKEN)],
        "sessions_refresh" => vec![require(REFRESH_COOKIE)],
        "claims_submit" => vec![anonymous, require(SECRET)],
        // A poll's record is public at first, and is later restricted to its staff and owners.
        "counting_record" | "counting_people" | "counting_area" | "log_entries" | "public_file" => {
            vec![anonymous, require(SESSION), require(SECRET)]
        }
        _ if find_parameter(operation, SIGNATURE_HEADER).is_some() => vec![require(SIGNATURE)],
        _ => match find_parameter(operation, SECRET_HEADER).map(|header| &header.required) {
            Some(Required::True) => vec![require(SECRET)],
            Some(Required::False) => vec![anonymous, require(SECRET)],
            None => vec![anonymous],
        },
    }
}

fn find_body_credential(operation: &Operation, components: &Components) -> Option<&'static str> {
    let RefOr::T(body) = operation.request_body.as_ref()? else { return None };
    let RefOr::T(content) = body.content.get("application/json")? else { return None };
    let RefOr::Ref(reference) = content.schema.as_ref()? else { return None };
    let name = reference.ref_location.strip_prefix("#/components/schemas/")?;
    let RefOr::T(Schema::Object(schema)) = components.schemas.get(name)? else { return None };

    BODY_CREDENTIALS.into_iter().find(|field| schema.required.iter().any(|name| name == field))
}
