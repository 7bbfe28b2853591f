//! The demo's built-in roll. All owners are fictional.

use std::collections::BTreeMap;

/// The roll as a CSV file, in the format that a property company would supply.
pub(super) const FILE: &str = include_str!("../assets/roll.csv");

/// Maps each flat (`3-2-101`) to its phone number, if it has exactly one and no other flat shares
/// it. Codes sent to a shared number could not be told apart.
pub(super) fn phones() -> BTreeMap<String, &'static str> {
    let mut phones: BTreeMap<String, Vec<&'static str>> = BTreeMap::new();
    for line in FILE.lines().skip(1) {
        // No cell of this file is quoted.
        let cells: Vec<&str> = line.split(',').collect();
        let [building, stair, room, _, _, _, _, _, _, _, phone, ..] = cells.as_slice() else {
            continue;
        };
        if !phone.is_empty() {
            phones.entry(format!("{building}-{stair}-{room}")).or_default().push(phone);
        }
    }

    let mut shared: BTreeMap<&str, usize> = BTreeMap::new();
    for phone in phones.values().flatten() {
        let count = shared.entry(phone).or_default();
        *count = count.saturating_add(1);
    }

    let alone = |phones: Vec<&'static str>| <[&str; 1]>::try_from(phones).ok().map(|[phone]| phone);
    let own = phones.into_iter().filter_map(|(home, phones)| Some((home, alone(phones)?)));
    own.filter(|(_, phone)| shared.get(phone) == Some(&1)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn phones_are_read_from_a_file_without_quotes() {
        assert!(!FILE.contains('"'));
        assert_eq!(phones().get("1-1-101"), Some(&"19900008133"));
    }

    #[test]
    fn flats_above_each_other_have_the_same_area() {
        let mut areas = BTreeMap::new();
        for line in FILE.lines().filter(|line| line.contains(",住宅,")) {
            let cells: Vec<&str> = line.split(',').collect();
            assert_eq!(
                *areas.entry((cells[0], cells[1], &cells[2][1..])).or_insert(cells[4]),
                cells[4],
                "{line}"
            );
        }
        assert_eq!(areas.len(), 130);
    }
}
