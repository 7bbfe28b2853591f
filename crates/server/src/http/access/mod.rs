//! Declares who may call a route.
//!
//! [`add_routes!`](crate::add_routes) takes one declaration for each handler. The check inside the
//! transaction, the API description and the hint in a `403` all come from it.

mod roles;

use std::any::Any;

pub use roles::Callers;
use roles::{Exception, OFFICE_STAFF, OPERATOR, PROPERTY_COMPANY};
use yepiao_flows::accounts::access::{self, Caller, IssueAccess, OfficeAccess};
use yepiao_flows::accounts::program_tokens::Scope;
use yepiao_flows::voting::results::paper_count::recount;
use yepiao_flows::{InternalError, Result};

use crate::prelude::*;

/// Declares a route that needs no staff account. Its handler checks any other credential.
#[derive(Clone, Copy)]
pub struct Public;

/// Declares a route for staff. `G` is the proof of access that its handler receives.
pub struct Access<G> {
    policy: Policy,
    /// Only the checks of a community read this.
    permission: Permission,
    check: Check<G>,
}

type Check<G> = fn(&mut Context<'_>, &Caller, &Target, Permission) -> Result<G>;

/// The part of a staff route's declaration that does not depend on its handler.
#[derive(Clone, Copy)]
pub struct Policy {
    callers: Callers,
    exception: Option<Exception>,
    pub(super) accepts_read_only_tokens: bool,
    /// The scope that a limited API token needs. `None` refuses all limited tokens.
    pub(super) scope: Option<Scope>,
    pub(super) is_dry_run: bool,
}

/// The path parameters that say what the caller wants to access.
#[derive(Clone, Default, Deserialize)]
pub(super) struct Target {
    community: Option<CommunityId>,
    poll: Option<PollId>,
    office: Option<OfficeId>,
}

impl Target {
    pub(super) fn require_poll(&self) -> Result<&PollId> {
        require(&self.poll)
    }
}

fn require<T>(parameter: &Option<T>) -> Result<&T> {
    let bug = InternalError::Bug("a route's path lacks the parameter that its access needs");
    Ok(parameter.as_ref().ok_or(bug)?)
}

impl Access<Caller> {
    /// Admits every staff account.
    pub fn account() -> Self {
        Self::new(Callers::AnyAccount, |_, caller, _, _| Ok(caller.clone()))
    }

    pub fn operator() -> Self {
        Self::new(Callers::Only(&[OPERATOR]), |_, caller, _, _| {
            access::require_operator(caller)?;
            Ok(caller.clone())
        })
    }
}

impl Access<CommunityAccess> {
    /// Admits everyone with this permission in the community.
    pub fn community(permission: Permission) -> Self {
        Self::with(permission, |ctx, caller, target, permission| {
            access::authorize(ctx, caller, require(&target.community)?, permission)
        })
    }

    /// Like [`Self::community`], but uses the caller's roles in the poll. A poll's routes need this
    /// if tellers or canvassers may call them.
    pub fn poll(permission: Permission) -> Self {
        Self::with(permission, |ctx, caller, target, permission| {
            let community = require(&target.community)?;
            access::authorize_poll(ctx, caller, community, target.require_poll()?, permission)
        })
    }

    /// Admits the poll's tellers, or during a recount the people who rule on it.
    pub fn counters() -> Self {
        Self::with(Permission::HandlePapers, |ctx, caller, target, _| {
            let community = require(&target.community)?;
            recount::authorize_counting(ctx, caller, community, target.require_poll()?)
        })
    }

    pub fn operator_in_community() -> Self {
        Self::new(Callers::Only(&[OPERATOR]), |ctx, caller, target, _| {
            let community = require(&target.community)?;
            let access = access::authorize(ctx, caller, community, Permission::See)?;
            access::require_operator(caller)?;
            Ok(access)
        })
    }

    fn with(permission: Permission, check: Check<CommunityAccess>) -> Self {
        Self { permission, ..Self::new(Callers::With(permission), check) }
    }
}

impl Access<IssueAccess> {
    /// Admits the staff who handle issues, and the property company.
    pub fn issues() -> Self {
        let callers = Callers::WithOr(Permission::HandleIssues, PROPERTY_COMPANY);
        Self::new(callers, |ctx, caller, target, _| {
            access::authorize_issues(ctx, caller, require(&target.community)?)
        })
    }
}

impl Access<OfficeAccess> {
    /// Admits the staff of the office or its district, and operators.
    pub fn office() -> Self {
        Self::new(Callers::Only(&[OFFICE_STAFF, OPERATOR]), |ctx, caller, target, _| {
            access::authorize_office(ctx, caller, require(&target.office)?)
        })
    }

    /// Leaves out operators, who may not see polls.
    pub fn office_staff() -> Self {
        Self::new(Callers::Only(&[OFFICE_STAFF]), |ctx, caller, target, _| {
            let access = access::authorize_office(ctx, caller, require(&target.office)?)?;
            access.require_staff()?;
            Ok(access)
        })
    }

    pub fn operator_in_office() -> Self {
        Self::new(Callers::Only(&[OPERATOR]), |ctx, caller, target, _| {
            access::require_operator(caller)?;
            access::authorize_office(ctx, caller, require(&target.office)?)
        })
    }
}

impl<G> Access<G> {
    fn new(callers: Callers, check: Check<G>) -> Self {
        let policy = Policy {
            callers,
            exception: None,
            accepts_read_only_tokens: false,
            scope: None,
            is_dry_run: false,
        };
        Self { policy, permission: Permission::See, check }
    }

    /// Accepts read-only API tokens. Use it only for a `GET` that returns no slips, serials,
    /// credentials, invitations, sign-in details, printouts or personal data whose access is logged.
    #[must_use]
    pub const fn read_only(mut self) -> Self {
        self.policy.accepts_read_only_tokens = true;
        self
    }

    /// Accepts API tokens that are limited to this scope. Their holders are not staff, so do not use
    /// it for a route that reviews anything or shows unmasked personal data.
    #[must_use]
    pub const fn open_to(mut self, scope: Scope) -> Self {
        self.policy.scope = Some(scope);
        self
    }

    /// Marks a `POST` that changes nothing, and so needs no `Idempotency-Key`.
    #[must_use]
    pub const fn changing_nothing(mut self) -> Self {
        self.policy.is_dry_run = true;
        self
    }

    /// Names who usually gets through a further check that depends on the data. The handler or
    /// its flow must make that check, because this only changes the description and the hint.
    #[must_use]
    pub const fn described_as(mut self, callers: Callers) -> Self {
        self.policy.callers = callers;
        self
    }

    /// Names further permissions that the flow accepts under `condition`.
    #[must_use]
    pub const fn except(
        mut self,
        condition: &'static str,
        permissions: &'static [Permission],
    ) -> Self {
        self.policy.exception = Some(Exception { condition, permissions });
        self
    }

    pub(super) fn admit(
        &self,
        ctx: &mut Context<'_>,
        caller: &Caller,
        target: &Target,
    ) -> Result<G> {
        (self.check)(ctx, caller, target, self.permission)
    }
}

impl<G> Clone for Access<G> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<G> Copy for Access<G> {}

/// [`Public`] or an [`Access`].
pub trait Declaration: Any {
    /// `None` for a public route.
    fn find_policy(&self) -> Option<Policy>;
}

impl Declaration for Public {
    fn find_policy(&self) -> Option<Policy> {
        None
    }
}

impl<G: 'static> Declaration for Access<G> {
    fn find_policy(&self) -> Option<Policy> {
        Some(self.policy)
    }
}

/// A declaration that fits a handler with these arguments. The first is a [`Call`] for a public
/// route, and otherwise the matching [`StaffCall`].
pub trait Declares<Arguments>: Declaration {}

macro_rules! declare_arguments {
    ($($argument:ident),*) => {
        impl<$($argument),*> Declares<(Call, $($argument,)*)> for Public {}
        impl<G: 'static, $($argument),*> Declares<(StaffCall<G>, $($argument,)*)> for Access<G> {}
    };
}

declare_arguments!();
declare_arguments!(A);
declare_arguments!(A, B);
declare_arguments!(A, B, C);
declare_arguments!(A, B, C, D);
