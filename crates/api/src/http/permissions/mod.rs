//! Who may call each staff operation, and whether it accepts read-only API tokens.
//!
//! The table names the permission that an operation's handler checks, and the roles with that
//! permission come from [`roles`]. An integration test compares the result with the server's
//! responses.

mod table;

use yepiao_election::language::Text;
use yepiao_flows::accounts::roles::{self, Permission, Role};
use yepiao_store::TextEnum as _;

use self::table::{EXCEPTIONS, GROUPS};

const OPERATOR: &str = "operator";
const OFFICE_STAFF: &str = "office_staff";
const PROPERTY_COMPANY: &str = "property_company";

#[derive(Clone, Copy)]
enum Callers {
    AnyAccount,
    /// Everyone with this permission in the community.
    With(Permission),
    /// Everyone with this permission, and one other kind of account.
    WithOr(Permission, &'static str),
    Supervisors,
    /// These kinds of account, whatever their roles in a community.
    Only(&'static [&'static str]),
}

/// Operations with the same callers, by their IDs.
struct Group {
    callers: Callers,
    /// The operations that accept read-only tokens.
    read_only: &'static [&'static str],
    /// The operations that need full access.
    full: &'static [&'static str],
}

/// Further permissions that give access to part of what these operations cover.
struct Exception {
    operations: &'static [&'static str],
    condition: &'static str,
    permissions: &'static [Permission],
}

/// An operation that is missing from the table does not accept them.
pub(super) fn accepts_read_only_tokens(operation: &str) -> bool {
    GROUPS.iter().any(|group| group.read_only.contains(&operation))
}

/// The Markdown paragraphs for an operation's description. `None` if it is not in the table.
pub(super) fn describe(operation: &str) -> Option<String> {
    let roles = describe_callers(find_callers(operation)?, operation);
    let verdict = if accepts_read_only_tokens(operation) { "accepted" } else { "not accepted" };
    Some(format!("**Roles:** {roles}.\n\n**Read-only tokens:** {verdict}."))
}

/// The hint for a caller who lacks permission. `None` if the operation needs no particular role.
pub(super) fn build_hint(operation: &str) -> Option<Text<String>> {
    let roles = format_names(&list_callers(find_callers(operation)?)?);
    Some([
        format!("这个接口需要以下角色之一：{roles}。其他条件和例外见接口说明。"),
        format!(
            "This call needs one of these roles: {roles}. See its description for conditions and \
             exceptions."
        ),
    ])
}

fn find_callers(operation: &str) -> Option<Callers> {
    GROUPS
        .iter()
        .find(|group| group.read_only.contains(&operation) || group.full.contains(&operation))
        .map(|group| group.callers)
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

fn describe_callers(callers: Callers, operation: &str) -> String {
    let Some(names) = list_callers(callers) else { return "any staff account".to_owned() };

    let exception = EXCEPTIONS.iter().find(|exception| exception.operations.contains(&operation));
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
