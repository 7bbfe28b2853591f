//! Distinguishes candidates who share a name. The ballot adds their buildings, and if those match
//! too, more of the address is published instead.

use yepiao_election::roll::UnitAddress;

use super::Form;

/// The maximum length of a candidate's building in a package, in characters.
const MAX_LEN: usize = 60;

/// The possible building labels, least specific first: `1栋`, `1栋2单元`, `1栋2单元501室`. The last one
/// uses the nomination number, for namesakes who share a flat.
fn descriptions(form: &Form, number: &str) -> [String; 4] {
    let UnitAddress { building, stair, room } = &form.unit;
    let with_stair = match stair.as_str() {
        "" => building.clone(),
        _ if stair.ends_with("单元") => format!("{building}{stair}"),
        _ => format!("{building}{stair}单元"),
    };
    let suffix = if room.ends_with(|last: char| last.is_ascii_alphanumeric()) && room.is_ascii() {
        "室"
    } else {
        ""
    };
    let with_room = format!("{with_stair}{room}{suffix}");

    let building_only = form.building();
    [building_only.to_owned(), with_stair, with_room, format!("{building_only} {number}")]
}

/// The building text to publish for each pair of form and nomination number. It reveals only as
/// much of the address as is needed to distinguish namesakes.
pub fn distinct_buildings(forms: &[(&Form, &str)]) -> Vec<String> {
    let choose = |&(form, number): &(&Form, &str)| {
        let namesakes = forms
            .iter()
            .filter(|(other, _)| other.name == form.name && other.building() == form.building());
        let all: Vec<[String; 4]> =
            namesakes.map(|(other, number)| descriptions(other, number)).collect();

        // The label of a namesake shows the building, so it has to be a real one.
        let needs_room = form.unit.building.is_empty()
            && forms.iter().filter(|(other, _)| other.name == form.name).count() > 1;
        let is_enough = |level: usize| {
            let texts: std::collections::BTreeSet<&String> =
                all.iter().filter_map(|texts| texts.get(level)).collect();
            texts.len() == all.len()
                && texts.iter().all(|text| (1..=MAX_LEN).contains(&text.chars().count()))
        };

        let [building_only, with_stair, with_room, numbered] = descriptions(form, number);
        [building_only, with_stair, with_room]
            .into_iter()
            .enumerate()
            .skip(needs_room.into())
            .find(|(level, _)| is_enough(*level))
            .map_or(numbered, |(_, text)| text)
    };

    forms.iter().map(choose).collect()
}
