//! Tells candidates of one name apart. The ballot adds a candidate's building to such a name, so
//! where that is the same too, more of the address is published in its place.

use yepiao_election::roll::UnitAddress;

use super::Form;

/// Characters of a candidate's building in a package, at most.
const MAX_LEN: usize = 60;

/// What may be published as the building, from the least to the most: `1栋`, `1栋2单元`,
/// `1栋2单元501室`, and for namesakes in one flat the building with the nomination's number.
fn descriptions(form: &Form, number: &str) -> [String; 4] {
    let UnitAddress { building, stair, room } = &form.unit;
    let with_stair = match stair.as_str() {
        "" => building.clone(),
        _ if stair.ends_with("单元") => format!("{building}{stair}"),
        _ => format!("{building}{stair}单元"),
    };
    let word = if room.ends_with(|last: char| last.is_ascii_alphanumeric()) && room.is_ascii() {
        "室"
    } else {
        ""
    };
    let with_room = format!("{with_stair}{room}{word}");
    let least = form.building();
    [least.to_owned(), with_stair, with_room, format!("{least} {number}")]
}

/// The building to publish for each form and its nomination's number: no more of the address than
/// tells all namesakes of a building apart.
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
        let [least, with_stair, with_room, numbered] = descriptions(form, number);
        [least, with_stair, with_room]
            .into_iter()
            .enumerate()
            .skip(needs_room.into())
            .find(|(level, _)| is_enough(*level))
            .map_or(numbered, |(_, text)| text)
    };
    forms.iter().map(choose).collect()
}
