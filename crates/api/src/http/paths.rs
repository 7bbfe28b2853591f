//! Path parameters that many routes share.

use serde::Deserialize;

/// Path parameters of a community.
#[derive(Debug, Clone, Deserialize, utoipa::IntoParams)]
pub struct CommunityPath {
    /// The community's id.
    pub community: String,
}

/// Path parameters of a subdistrict office or a district.
#[derive(Debug, Clone, Deserialize, utoipa::IntoParams)]
pub struct OfficePath {
    /// The office's id.
    pub office: String,
}

/// Path parameters of a poll.
#[derive(Debug, Clone, Deserialize, utoipa::IntoParams)]
pub struct PollPath {
    /// The community's id.
    pub community: String,
    /// The poll's id.
    pub poll: String,
}

/// Path parameters of a public poll.
#[derive(Debug, Clone, Deserialize, utoipa::IntoParams)]
pub struct PublicPollPath {
    /// The poll's id.
    pub poll: String,
}
