//! Masks names for public lists.

use super::row::IdentityKind;

/// Masks a name, so that 王小明 becomes `王**`. There are always two stars, to hide its length.
/// Organisations are not masked, because 个人信息保护法 4 protects only individuals.
pub fn masked_name(name: &str, kind: Option<IdentityKind>) -> String {
    if kind == Some(IdentityKind::Organisation) {
        return name.to_owned();
    }
    let first: String = name.trim().chars().take(1).collect();
    format!("{first}**")
}
