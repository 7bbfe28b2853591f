//! Path parameters that many routes share.

use serde::Deserialize;
use yepiao_store::ids::{CommunityId, OfficeId, PollId};

/// Path parameters of a community.
#[derive(Debug, Clone, Deserialize, utoipa::IntoParams)]
pub struct CommunityPath {
    /// The community's id.
    #[param(value_type = String)]
    pub community: CommunityId,
}

/// Path parameters of a subdistrict office or a district.
#[derive(Debug, Clone, Deserialize, utoipa::IntoParams)]
pub struct OfficePath {
    /// The office's id.
    #[param(value_type = String)]
    pub office: OfficeId,
}

/// Path parameters of a poll.
#[derive(Debug, Clone, Deserialize, utoipa::IntoParams)]
pub struct PollPath {
    /// The community's id.
    #[param(value_type = String)]
    pub community: CommunityId,
    /// The poll's id.
    #[param(value_type = String)]
    pub poll: PollId,
}

/// Path parameters of a public poll.
#[derive(Debug, Clone, Deserialize, utoipa::IntoParams)]
pub struct PublicPollPath {
    /// The poll's id.
    #[param(value_type = String)]
    pub poll: PollId,
}
