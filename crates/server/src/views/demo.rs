//! The accounts that a visitor of the demo can switch to.

use serde::Serialize;

/// A demo account with one of its roles.
#[derive(Serialize)]
pub struct DemoPerson {
    login: String,
    name: String,
    role: String,
}

/// Removes duplicate roles of an account (e.g. from a rehearsal), and numbers people who have the
/// same name and role.
pub fn to_demo_people(mut rows: Vec<(String, String, String)>) -> Vec<DemoPerson> {
    let mut seen = std::collections::HashSet::new();
    rows.retain(|row| seen.insert(row.clone()));

    let to_person = |(login, name, role): &(String, String, String)| {
        let same_name_rows: Vec<_> =
            rows.iter().filter(|other| (&other.1, &other.2) == (name, role)).collect();
        let number = same_name_rows
            .iter()
            .zip(1_u32..)
            .find(|(other, _)| other.0 == *login)
            .filter(|_| same_name_rows.len() > 1);
        let name = number.map_or_else(|| name.clone(), |(_, number)| format!("{name} {number}"));
        DemoPerson { login: login.clone(), name, role: role.clone() }
    };

    rows.iter().map(to_person).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn demo_people_with_the_same_name_and_role_are_numbered() {
        let rows = [
            ("a", "王芳", "teller"),
            ("b", "王芳", "teller"),
            ("c", "王芳", "member"),
            ("a", "王芳", "teller"),
        ];
        let people = to_demo_people(
            rows.iter().map(|row| (row.0.into(), row.1.into(), row.2.into())).collect(),
        );
        assert_eq!(
            people.iter().map(|person| person.name.as_str()).collect::<Vec<_>>(),
            ["王芳 1", "王芳 2", "王芳"]
        );
    }
}
