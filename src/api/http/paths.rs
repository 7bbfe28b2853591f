//! Path parameters that many routes share.

use serde::Deserialize;

/// Path parameters of a community.
#[derive(Debug, Clone, Deserialize, utoipa::IntoParams)]
pub(in crate::api) struct CommunityPath {
    /// The community's id.
    pub(in crate::api) community: String,
}

/// Path parameters of a street office or a district.
#[derive(Debug, Clone, Deserialize, utoipa::IntoParams)]
pub(in crate::api) struct OfficePath {
    /// The office's id.
    pub(in crate::api) office: String,
}

/// Path parameters of a poll.
#[derive(Debug, Clone, Deserialize, utoipa::IntoParams)]
pub(in crate::api) struct PollPath {
    /// The community's id.
    pub(in crate::api) community: String,
    /// The poll's id.
    pub(in crate::api) poll: String,
}

/// Path parameters of a public poll.
#[derive(Debug, Clone, Deserialize, utoipa::IntoParams)]
pub(in crate::api) struct PublicPollPath {
    /// The poll's id.
    pub(in crate::api) poll: String,
}
