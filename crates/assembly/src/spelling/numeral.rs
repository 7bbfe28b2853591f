//! Chinese numerals.

const COMMON: &str = "一二三四五六七八九十百";
/// Financial numerals, in the same order as [`COMMON`].
const FORMAL: &str = "壹贰叁肆伍陆柒捌玖拾佰";

/// Converts a financial numeral such as 叁 to 三. Other characters are unchanged.
pub(super) fn to_common(character: char) -> char {
    let mut pairs = FORMAL.chars().zip(COMMON.chars());
    pairs.find(|(formal, _)| *formal == character).map_or(character, |(_, common)| common)
}

pub(super) fn is_common(character: char) -> bool {
    character == '零' || COMMON.contains(character)
}

/// Converts any Chinese numeral to its common form, including 幺, the spoken form of 1.
pub(super) fn read_numeral(character: char) -> Option<char> {
    match character {
        '幺' => Some('一'),
        '两' => Some('二'),
        '千' | '仟' => Some('千'),
        _ => Some(to_common(character)).filter(|common| is_common(*common)),
    }
}

/// Like [`arabic`], but accepts all numeral styles and room numbers such as `十二零一` (1201).
pub(super) fn read_number(text: &str) -> Option<String> {
    let text: String = text.chars().map(read_numeral).collect::<Option<_>>()?;
    if let Some((thousands, rest)) = text.split_once('千') {
        return Some(format!("{}{:0>3}", arabic(thousands)?, arabic(rest).unwrap_or_default()));
    }
    match text.split_once('零') {
        Some((floor, door)) if floor.contains('十') && !floor.contains('百') => {
            Some(format!("{}0{}", arabic(floor)?, arabic(door)?))
        }
        _ => arabic(&text),
    }
}

/// `十二` → `12`; `一〇一` → `101`.
pub(super) fn arabic(text: &str) -> Option<String> {
    let digit = |character: char| {
        "零一二三四五六七八九".chars().position(|known| known == character).or(match character {
            '两' => Some(2),
            _ => None,
        })
    };

    if text.is_empty() {
        return None;
    }
    if text.chars().all(|character| digit(character).is_some()) {
        return Some(text.chars().filter_map(digit).map(|digit| digit.to_string()).collect());
    }

    let mut sum = 0_usize;
    let mut last = None;
    for character in text.chars() {
        match (digit(character), character) {
            (Some(0), _) => {}
            (Some(digit), _) if last.is_none() => last = Some(digit),
            (None, '十') => sum = sum.checked_add(last.take().unwrap_or(1).checked_mul(10)?)?,
            (None, '百') => sum = sum.checked_add(last.take()?.checked_mul(100)?)?,
            _ => return None,
        }
    }
    Some(sum.checked_add(last.unwrap_or(0))?.to_string())
}
