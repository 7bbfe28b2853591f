//! The imports that most handlers and views need.

pub use std::sync::Arc;

pub use serde::{Deserialize, Serialize};
pub use utoipa::ToSchema;
pub use yepiao_assembly::course::Phase;
pub use yepiao_election::language::Text;
pub use yepiao_flows::accounts::idempotency::Reply;
pub use yepiao_flows::{CommunityAccess, Context, Error, FieldError, Permission, Refusal};
pub use yepiao_macros::{convert, paged, path_params, query_params, request, response, route};
pub use yepiao_store::ids::*;
pub use yepiao_store::{TimeDelta, Timestamp};
pub use zeroize::Zeroizing;

pub use crate::http::problem::Problem;
pub use crate::http::reply;
pub use crate::views::polls::BilingualText;
pub use crate::views::rolls::Address;
pub use crate::{
    Access, Answer, Body, Call, Code, CommunityPath, NO_BODY, Page, PageQuery, PathParams,
    PendingAnswer, PollPath, Public, PublicPollPath, QueryParams, Result, Rfc3339, Router, Service,
    StaffCall, add_routes, to_rfc3339,
};
