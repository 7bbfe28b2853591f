//! Names the roles that may call a staff route, for its description and its hints.

use yepiao_election::language::Text;
use yepiao_flows::accounts::roles::{self, Permission, Role};
use yepiao_store::TextEnum as _;

use super::Policy;

pub(super) const OPERATOR: &str = "operator";
pub(super) const OFFICE_STAFF: &str = "office_staff";
pub(super) const PROPERTY_COMPANY: &str = "property_company";

/// Who may call a route.
#[derive(Clone, Copy)]
pub enum Callers {
    AnyAccount,
    /// Everyone with this permission in the community.
    With(Permission),
    /// Everyone with this permission, and one other kind of account.
    WithOr(Permission, &'static str),
    Supervisors,
    /// These kinds of account, whatever their roles in a community.
    Only(&'static [&'static str]),
}

impl Callers {
    pub const OPERATORS: Self = Self::Only(&[OPERATOR]);

    pub const fn with_or_operator(permission: Permission) -> Self {
        Self::WithOr(permission, OPERATOR)
    }
}

/// Further permissions that give access to part of what a route covers.
#[derive(Clone, Copy)]
pub(super) struct Exception {
    pub(super) condition: &'static str,
    pub(super) permissions: &'static [Permission],
}

impl Policy {
    /// The Markdown paragraphs for the operation's description.
    pub(in crate::http) fn describe(&self) -> String {
        let roles = describe_callers(self.callers, self.exception);
        let verdict = if self.accepts_read_only_tokens { "accepted" } else { "not accepted" };
        let limited =
            self.scope.map(|scope| format!("\n\n**Limited tokens:** `{}`.", scope.as_str()));
        let limited = limited.unwrap_or_default();

        format!("**Roles:** {roles}.\n\n**Read-only tokens:** {verdict}.{limited}")
    }

    /// The hint for a caller who lacks permission. `None` if the route needs no particular role.
    pub(in crate::http) fn build_hint(&self) -> Option<Text<String>> {
        let roles = format_names(&list_callers(self.callers)?);
        Some([
            format!("这个接口需要以下角色之一：{roles}。其他条件和例外见接口说明。"),
            format!(
                "This call needs one of these roles: {roles}. See its description for conditions \
                 and exceptions."
            ),
        ])
    }
}

/// The names of the callers' roles. `None` if any account may call.
fn list_callers(callers: Callers) -> Option<Vec<&'static str>> {
    Some(match callers {
        Callers::AnyAccount => return None,
        Callers::With(permission) => list_holders(&[permission]),
        Callers::WithOr(permission, other) => [list_holders(&[permission]), vec![other]].concat(),
        Callers::Supervisors => vec![Role::Supervisor.as_str(), OFFICE_STAFF],
        Callers::Only(names) => names.to_vec(),
    })
}

fn describe_callers(callers: Callers, exception: Option<Exception>) -> String {
    let Some(names) = list_callers(callers) else { return "any staff account".to_owned() };
    let Some(exception) = exception else { return format_names(&names) };

    let mut others = list_holders(exception.permissions);
    others.retain(|name| !names.contains(name));
    format!("{}. {}, also {}", format_names(&names), exception.condition, format_names(&others))
}

/// The names of the roles that have any of these permissions.
fn list_holders(permissions: &[Permission]) -> Vec<&'static str> {
    let mut names: Vec<&'static str> = Role::ALL
        .iter()
        .filter(|&&role| {
            permissions.iter().any(|&permission| roles::has_permission(role, permission))
        })
        .map(|role| role.as_str())
        .collect();

    if permissions.iter().copied().any(roles::office_staff_has_permission) {
        names.push(OFFICE_STAFF);
    }
    if permissions.iter().copied().any(roles::operator_has_permission) {
        names.push(OPERATOR);
    }
    names
}

fn format_names(names: &[&str]) -> String {
    format!("`{}`", names.join("`, `"))
}
