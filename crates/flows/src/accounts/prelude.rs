//! The imports of a flow that staff call: those of `base`, with access and the audit log.

pub(crate) use yepiao_store::accounts::community::Community;

pub(crate) use crate::CommunityAccess;
pub(crate) use crate::accounts::audit::{self, Action};
pub(crate) use crate::accounts::communities;
pub(crate) use crate::accounts::roles::Role;
pub(crate) use crate::base::prelude::*;
