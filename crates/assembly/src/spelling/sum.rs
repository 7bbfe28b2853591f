//! Extracts a cost from text. Ambiguous text gives no result, because a wrong amount in a form is
//! worse than an empty field.

use super::fold::fold;
use super::numeral;

/// The maximum amount accepted, in fen.
const MAX_FEN: u64 = 1_000_000_000_000;
/// In a clause with one of these words, a sum is not the whole cost.
const PARTIAL: [&str; 17] = [
    "每", "补", "维保", "保养", "单价", "押金", "定金", "首付", "首期", "其中", "另", "电费",
    "年费", "均", "一户", "/", "奖",
];
/// Units that mark a number as something other than money.
const NON_MONEY_UNITS: [char; 8] = ['平', '㎡', 'm', '人', '户', '次', '度', '米'];
/// Between two numbers, these make a range or a calculation.
const LINKS: [char; 9] = ['-', '~', '至', '到', '或', '+', '×', '*', '加'];

/// Parses a normalised amount such as `12,000.50` or `1.2万` into fen. Must match
/// `src/web/src/desk/items/amount.ts`.
fn read_figure(text: &str) -> Option<u64> {
    let (figure, places) = [("万", 6), ("w", 6), ("亿", 10), ("", 2)]
        .into_iter()
        .find_map(|(unit, places)| Some((text.strip_suffix(unit)?, places)))?;
    let (whole, decimals) = figure.split_once('.').unwrap_or((figure, ""));
    let is_grouped = whole.split_once(',').is_none_or(|(first, rest)| {
        (1..=3).contains(&first.len()) && rest.split(',').all(|group| group.len() == 3)
    });

    let decimals = decimals.trim_end_matches('0');
    let digits = format!("{}{decimals:0<places$}", whole.replace(',', ""));
    let is_plain = !whole.is_empty()
        && is_grouped
        && decimals.len() <= places
        && digits.bytes().all(|byte| byte.is_ascii_digit());
    digits.parse().ok().filter(|fen| is_plain && (1..=MAX_FEN).contains(fen))
}

fn is_figure(character: char) -> bool {
    character.is_ascii_digit()
        || numeral::read_numeral(character).is_some()
        || "万亿".contains(character)
}

/// The clauses of a text, folded and without blanks. A comma between digits stays in its clause.
fn list_clauses(text: &str) -> Vec<String> {
    let text = fold(&text.replace(['\n', '。', '，'], ";")).replace(' ', "");
    let mut clauses: Vec<String> = Vec::new();
    for part in text.split([';', '!', '?']) {
        match clauses.last_mut() {
            // A Chinese keyboard writes 480，000 and 1。2万.
            Some(last)
                if last.ends_with(|last: char| last.is_ascii_digit())
                    && part.starts_with(|first: char| first.is_ascii_digit()) =>
            {
                last.push(',');
                last.push_str(part);
            }
            _ => clauses.push(part.to_owned()),
        }
    }
    clauses
}

/// Lists a clause's amounts, with `None` for each ambiguous one.
fn list_sums(clause: &str) -> Vec<Option<u64>> {
    let mut sums = Vec::new();
    let mut rest = clause;
    while let Some((front, start)) = rest.find(is_figure).and_then(|at| rest.split_at_checked(at)) {
        let following =
            start.trim_start_matches(|next| is_figure(next) || ".,w多余几".contains(next));
        let figure = start.strip_suffix(following).unwrap_or(start).trim_end_matches(['.', ',']);

        let has_digit = figure.contains(|digit: char| digit.is_ascii_digit());
        let has_currency = following.starts_with(['元', '圆'])
            || following.starts_with("块钱")
            || (has_digit && following.starts_with('块'))
            || front.ends_with(['¥', '￥']);
        // 万一 and 千万 are ordinary words, not amounts.
        let has_unit =
            figure.contains(['万', '亿', 'w']) && !figure.starts_with(['万', '亿', '千']);
        // Longer numbers, and numbers after a dash, are phone numbers.
        let is_large = (5..=7).contains(&figure.bytes().filter(u8::is_ascii_digit).count())
            && !front.ends_with('-')
            && figure.split('.').count() < 3;

        if has_currency || ((has_unit || is_large) && !following.starts_with(NON_MONEY_UNITS)) {
            let is_in_doubt = !(has_currency || has_unit)
                || front.ends_with(LINKS)
                || following.starts_with(LINKS)
                || following
                    .trim_start_matches(['元', '圆', '块'])
                    .starts_with(|next: char| next.is_ascii_digit())
                || PARTIAL.iter().any(|word| clause.contains(word));
            sums.push(read_figure(figure).filter(|_| !is_in_doubt));
        }
        rest = following;
    }
    sums
}

/// Returns the total cost in fen, if the text gives exactly one in digits.
pub fn find_only_sum(text: &str) -> Option<u64> {
    let mut sums = list_clauses(text).into_iter().flat_map(|clause| list_sums(&clause));
    let first = sums.next()?;
    first.filter(|_| sums.all(|sum| sum == first))
}
