//! The imports that most handlers need.

pub use serde::{Deserialize, Serialize};
pub use utoipa::ToSchema;
pub use yepiao_flows::{Context, Error, Permission, Refusal};
pub use yepiao_macros::{convert, paged, path_params, query_params, request, response, route};
pub use yepiao_store::ids::*;
pub use zeroize::Zeroizing;

pub use crate::http::reply;
pub use crate::{
    Access, Answer, Body, Call, Code, CommunityPath, NO_BODY, Page, PageQuery, PathParams,
    PendingAnswer, PollPath, Public, PublicPollPath, QueryParams, Result, Rfc3339, Router,
    StaffCall, add_routes, to_rfc3339,
};
