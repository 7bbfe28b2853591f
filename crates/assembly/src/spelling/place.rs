//! Normalises buildings, stairwells and rooms, so that `3号楼`, `3#` and `三栋` are the same building.

use super::date;
use super::numeral::{self, arabic};
use super::width::tight;

/// Suffixes of a building number, longest first.
const BUILDING: [&str; 20] = [
    "号楼栋",
    "#号楼",
    "号楼",
    "楼栋",
    "楼座",
    "栋楼",
    "幢楼",
    "#楼",
    "#栋",
    "#幢",
    "#座",
    "号栋",
    "号幢",
    "号座",
    "栋",
    "幢",
    "座",
    "楼",
    "号",
    "#",
];
/// Suffixes of a stairwell number.
const STAIR: [&str; 10] =
    ["号单元", "#单元", "单元门", "单元", "号门", "门栋", "门", "梯", "单", "#"];
/// Suffixes of a room number.
const ROOM: [&str; 5] = ["号房", "室", "号", "房", "户"];

/// Suffixes of community names, which precede the building. 期 and 区 are excluded because they
/// distinguish buildings with the same number.
pub(super) const COMMUNITY_SUFFIXES: [&str; 7] =
    ["小区", "花园", "家园", "新村", "社区", "公馆", "苑"];

/// The room of a unit that is a whole building.
pub(crate) const WHOLE_BUILDING: &str = "整栋";

/// Words for a shop that may precede or follow its number.
const SHOP: [&str; 6] = ["门市", "商铺", "店铺", "店面", "底商", "网点"];

/// Whether the text refers to a whole house that counts as one unit.
pub(crate) fn is_villa(text: &str) -> bool {
    !text.is_ascii()
        && ["墅", "独栋", "联排", "双拼", "合院"].iter().any(|word| text.contains(word))
}

/// Whether the text is a ditto mark or means "same as above".
pub(crate) fn is_ditto(text: &str) -> bool {
    matches!(
        tight(text).as_str(),
        "〃" | "″" | "\"" | "”" | "“" | "''" | "々" | "仝" | "同上" | "同前"
    )
}

/// A fast path, since most cells are plain numbers.
fn is_plain_number(text: &str) -> bool {
    !text.starts_with('0') && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Normalises a building's name, using digits if it is a number.
pub(crate) fn building(text: &str) -> String {
    if is_plain_number(text) {
        return text.to_owned();
    }
    let text = tight(text);
    if is_ditto(&text) {
        return String::new();
    }

    let splits = COMMUNITY_SUFFIXES.iter().filter_map(|end| text.rsplit_once(end));
    let tail = splits.map(|(_, rest)| rest).min_by_key(|rest| rest.len());
    // Strip the community from `湖光小区3栋`, but leave a name such as 3苑 intact.
    match tail.map(|tail| (tail, normalise(tail, &BUILDING))) {
        Some((tail, number)) if tail != number && is_number(&number) => number,
        _ => normalise(&text, &BUILDING),
    }
}

/// Building and stairwell written into one cell: `3栋2单元`.
pub(crate) fn building_and_stair(text: &str) -> Option<[String; 2]> {
    let text = tight(text).to_uppercase();
    let (front, rest) =
        ["号楼", "栋", "幢", "座", "#"].iter().find_map(|mark| text.split_once(mark))?;
    let building_text = format!("{front}栋");
    let stair_text = rest.trim_start_matches(['楼', '-']);
    let building = building(&building_text);
    let stair = stair(stair_text);
    (stair_text.ends_with("单元") && is_number(&building) && is_number(&stair))
        .then_some([building, stair])
}

/// Stairwell and room written into one cell: `2单元501`.
pub(crate) fn stair_and_room(text: &str) -> Option<[String; 2]> {
    let text = tight(text).to_uppercase();
    let (stair_text, room_text) = text.split_once("单元")?;
    let stair = stair(stair_text);
    let room = room(room_text.trim_start_matches('-'));
    (is_number(&stair) && is_number(&room)).then_some([stair, room])
}

/// Normalises a stairwell. Returns an empty string if there is none.
pub(crate) fn stair(text: &str) -> String {
    if is_plain_number(text) {
        return text.to_owned();
    }
    match normalise(text, &STAIR) {
        text if matches!(text.as_str(), "无" | "-" | "/" | "0") || is_ditto(&text) => {
            String::new()
        }
        text => text,
    }
}

/// Normalises a room number, keeping leading zeros because `0101` may be its official form.
pub(crate) fn room(text: &str) -> String {
    if is_plain_number(text) {
        return text.to_owned();
    }

    let text = tight(text).to_uppercase();
    let bare = ROOM.iter().find_map(|suffix| {
        let bare = text.strip_suffix(suffix)?;
        bare.ends_with(|last: char| last.is_ascii_alphanumeric()).then_some(bare)
    });
    let bare = bare.unwrap_or(&text);
    if is_ditto(&text)
        || bare.chars().all(|character| "-/.无".contains(character))
        || date::month_and_day(bare).is_some()
    {
        return String::new();
    }

    // Exporters may write `101.0`, and people may spell out `三〇一`.
    let bare = strip_zero_decimals(bare).unwrap_or(bare);
    let words = bare.chars().count() >= 3
        && bare.chars().all(|character| "零一二三四五六七八九".contains(character));
    arabic(bare).filter(|_| words).unwrap_or_else(|| bare.to_owned())
}

/// Whether a character can be part of a building's number.
pub(crate) fn is_numeral(character: char) -> bool {
    character.is_ascii_alphanumeric() || "零一二三四五六七八九十百".contains(character)
}

/// Splits off a trailing number, so `湖光小区3` gives `湖光小区` and `3`.
pub(crate) fn split_number(text: &str) -> (&str, &str) {
    let front = text.trim_end_matches(is_numeral);
    (front, text.strip_prefix(front).unwrap_or_default())
}

/// Finds a building such as `3号楼` or `楼栋:3` in a title, with the text before and after it. `3楼` is
/// a floor and does not match.
pub(crate) fn building_in(text: &str) -> Option<(&str, String, &str)> {
    let marks = ["号楼", "号栋", "号幢", "#", "栋", "幢", "座"]
        .into_iter()
        .flat_map(|mark| text.match_indices(mark));
    let marked = marks.filter_map(|(at, mark)| {
        let (front, number) = split_number(text.get(..at)?);
        Some((front, number, text.get(at..)?.strip_prefix(mark)?.trim_start_matches('楼')))
    });
    let labelled = ["楼栋:", "楼号:", "栋号:", "幢号:"].into_iter().filter_map(|label| {
        let (front, following) = text.split_once(label)?;
        let rest = following.trim_start_matches(is_numeral);
        Some((front, following.strip_suffix(rest)?, rest))
    });

    let (front, number, rest) = marked.chain(labelled).find(|(_, number, _)| !number.is_empty())?;
    Some((front, building(number), rest))
}

/// Whether the text is a flat number such as `708` or `12A`, rather than a stairwell.
pub(crate) fn is_flat_number(text: &str) -> bool {
    let text = room(&stair(text));
    text.is_ascii() && (text.len() >= 3 || matches!(text.as_bytes(), [b'0'..=b'9', b'A'..=b'Z']))
}

/// Whether a room is only a door on its floor: `02`, `B`, `东户`.
pub(crate) fn is_door_number(room: &str) -> bool {
    (1..=2).contains(&room.chars().count())
}

/// `3层` and `2` → `302`.
pub(crate) fn room_on_floor(floor: &str, door: &str) -> String {
    let floor = tight(floor);
    let below = ["负", "-", "地下"].iter().find_map(|word| floor.strip_prefix(word));
    let number = normalise(below.unwrap_or(&floor), &["层", "楼", "f"]);
    let zero = if matches!(door.as_bytes(), [b'0'..=b'9']) { "0" } else { "" };
    format!("{}{number}{zero}{door}", if below.is_some() { "B" } else { "" })
}

/// `301.0` → `301`.
fn strip_zero_decimals(text: &str) -> Option<&str> {
    let digits = text.strip_suffix(".0").or_else(|| text.strip_suffix(".00"))?;
    (!digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit())).then_some(digits)
}

fn normalise(text: &str, suffixes: &[&str]) -> String {
    let text = simplify_number(&tight(text).to_uppercase());
    let before = |rest: &&str| rest.starts_with(|first: char| first.is_ascii_digit());
    let numbered = ["NO.", "NO", "#", "№", "单元"]
        .iter()
        .filter_map(|prefix| text.strip_prefix(prefix))
        .find(before);
    let text = numbered.or(text.strip_prefix('第')).unwrap_or(&text);
    let text = strip_zero_decimals(text).unwrap_or(text);

    let lower = text.to_lowercase();
    let bare = suffixes.iter().find_map(|suffix| {
        let length = lower.strip_suffix(suffix)?.len();
        let bare = text.get(..length)?;
        is_number(bare).then_some(bare)
    });
    let bare = bare.unwrap_or(text);

    let digits = arabic(bare).unwrap_or_else(|| bare.to_owned());
    match digits.trim_start_matches('0') {
        trimmed if !trimmed.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit()) => {
            trimmed.to_owned()
        }
        _ => digits,
    }
}

/// Converts financial numerals and removes brackets around a number: `叁栋`, `(3)栋`.
fn simplify_number(text: &str) -> String {
    let text: String = text.chars().map(numeral::to_common).collect();
    match text.strip_prefix(['(', '[']).and_then(|rest| rest.split_once([')', ']'])) {
        Some((number, rest)) if is_number(number) => format!("{number}{rest}"),
        _ => text,
    }
}

/// Whether the text is an alphanumeric label, a Chinese number, a heavenly stem or a compass point.
fn is_number(text: &str) -> bool {
    let latin = text.chars().all(|character| character.is_ascii_alphanumeric() || character == '-');
    let stem = text.chars().count() == 1
        && text.chars().all(|character| "甲乙丙丁戊己庚辛壬癸东南西北".contains(character));
    !text.is_empty() && (latin || stem || arabic(text).is_some())
}

/// Splits an address such as `3号楼2单元501室`, `3-2-501` or `湖光小区3栋501`. Returns `None` if it is
/// ambiguous.
pub(crate) fn address(text: &str) -> Option<[String; 3]> {
    if is_plain_number(text) {
        return None;
    }

    let text = tight(text).to_uppercase();
    let dashed: Vec<&str> = text.split(['-', '_', '/']).collect();
    match dashed.as_slice() {
        [building_text, stair_text, room_text]
            if dashed.iter().all(|part| is_number(&building(part))) =>
        {
            return Some([building(building_text), stair(stair_text), room(room_text)]);
        }
        [building_text, room_text]
            if !text.contains('/') && dashed.iter().all(|part| is_number(&building(part))) =>
        {
            return Some([building(building_text), String::new(), room(room_text)]);
        }
        _ => {}
    }

    let (front, rest) =
        ["号楼", "栋", "幢", "座", "#"].iter().find_map(|mark| text.split_once(mark))?;
    let rest = rest.trim_start_matches(['楼', '-']);
    // Take only the number, because the community's name may precede it.
    let number = Some(split_number(front).1).filter(|number| !number.is_empty())?;
    let (stair_text, room_text) =
        ["单元", "门", "-"].iter().find_map(|mark| rest.split_once(mark)).unwrap_or(("", rest));

    // The floor is redundant in `5楼506`, but needed in `5楼6号`.
    let floor = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let following = ['楼', '层']
        .into_iter()
        .find_map(|mark| room_text.split_once(mark))
        .filter(|(number, _)| floor(number));
    let room_text = room(following.map_or(room_text, |(_, room)| room).trim_start_matches('-'));
    let certain = !room_text.is_empty()
        && room_text.chars().all(|character| character.is_ascii_alphanumeric());
    let room_text = following
        .filter(|_| is_door_number(&room_text))
        .map(|(floor, _)| room_on_floor(floor, &room_text))
        .unwrap_or(room_text);

    // Beijing addresses put the floor before the stairwell: `5层2单元501`.
    let stair_text = stair_text
        .split_once('层')
        .filter(|(number, _)| floor(number) && room_text.starts_with(number))
        .map_or(stair_text, |(_, stair)| stair);

    // `东1栋` and `西1栋` are two buildings.
    let name = if matches!(split_number(front).0, "东" | "南" | "西" | "北") {
        format!("{front}栋")
    } else {
        building(number)
    };
    if certain {
        return Some([name, stair(stair_text), room_text]);
    }

    let (stair_text, shop) = rest.split_once("单元").unwrap_or(("", rest));
    is_shop(shop).then(|| [name, stair(stair_text), room(shop)])
}

/// Matches shop numbers such as `门市1` and `1号商铺`.
fn is_shop(text: &str) -> bool {
    let mut numbers =
        SHOP.iter().filter_map(|word| text.strip_prefix(word).or_else(|| text.strip_suffix(word)));
    numbers.any(|number| is_number(number.trim_end_matches(['号', '室'])))
}

/// Building, stairwell, floor and room, where the room repeats the floor: `1-1-2-201`.
pub(crate) fn address_with_floor(text: &str) -> Option<[String; 3]> {
    let [building_text, stair_text, floor, room_text] =
        <[&str; 4]>::try_from(text.split('-').collect::<Vec<_>>()).ok()?;
    let door = room_text.trim_start_matches('0').strip_prefix(floor.trim_start_matches('0'))?;
    let is_certain =
        door.len() == 2 && [building_text, stair_text, floor, room_text].into_iter().all(is_number);
    is_certain.then(|| [building(building_text), stair(stair_text), room(room_text)])
}

/// A parking space with its level: `负一层` and `25` → `B125`, `A025` → `B1-A025`.
pub(crate) fn room_on_level(level: &str, room: &str) -> String {
    if is_door_number(room) {
        room_on_floor(level, room)
    } else {
        room_on_floor(level, &format!("-{room}"))
    }
}

/// Whether a floor is below the ground.
pub(crate) fn is_below_ground(floor: &str) -> bool {
    let floor = tight(floor);
    floor.chars().count() > 1 && floor.starts_with(['负', '-', '地', 'B', 'b'])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn normalises_every_spelling_of_a_building() {
        for text in [
            "3",
            "3号楼",
            "3#",
            "三栋",
            "3栋",
            "３＃",
            "3幢",
            "第3栋",
            "三号楼",
            "03",
            "3#楼",
            "3 号楼",
            "3座",
        ] {
            assert_eq!(building(text), "3", "{text}");
        }
        for (text, name) in [
            ("十二号楼", "12"),
            ("二十栋", "20"),
            ("一百零三号楼", "103"),
            ("a座", "A"),
            ("B1栋", "B1"),
            ("商业", "商业"),
            ("地库", "地库"),
            ("甲栋", "甲"),
            ("会所楼", "会所楼"),
            ("", ""),
        ] {
            assert_eq!(building(text), name, "{text}");
        }
    }

    #[test]
    fn normalises_stairwells_and_rooms() {
        for text in ["2", "2单元", "二单元", "02", "２单元", "2门"] {
            assert_eq!(stair(text), "2", "{text}");
        }
        assert_eq!(stair("/"), "");
        for (text, name) in [
            ("３０２", "302"),
            ("302室", "302"),
            ("0101", "0101"),
            ("b001", "B001"),
            ("1号", "1"),
            ("-", ""),
            ("车库", "车库"),
        ] {
            assert_eq!(room(text), name, "{text}");
        }
    }

    #[test]
    fn splits_an_address_written_in_one_cell() {
        let three = |a: &str, b: &str, c: &str| Some([a.to_owned(), b.to_owned(), c.to_owned()]);
        for text in [
            "3号楼2单元501室",
            "3-2-501",
            "3#2单元501",
            "湖光小区三栋二单元501室",
            "3栋2-501",
            "3#2-501",
            "3栋2单元5楼501",
            "3栋2单元5层501室",
        ] {
            assert_eq!(address(text), three("3", "2", "501"), "{text}");
        }
        assert_eq!(address("3-501"), three("3", "", "501"));
        assert_eq!(address("3栋501"), three("3", "", "501"));
        assert_eq!(address("湖光路88号3号楼5层2单元501"), three("3", "2", "501"));
        assert_eq!(address("湖光小区1栋门市1"), three("1", "", "门市1"));
        assert_eq!(address("1栋1号商铺"), three("1", "", "1号商铺"));
        assert_eq!(address("220102001001GB00001F00010000"), None);
        assert_eq!(address("501"), None);
        assert_eq!(address("人民大街"), None);
    }
}
