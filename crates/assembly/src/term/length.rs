//! Reads the length of a term out of a community's rules of procedure.

const NUMERALS: [(&str, u8); 5] =
    [("一1１", 1), ("二两2２", 2), ("三3３", 3), ("四4４", 4), ("五5５", 5)];

/// Parses the years from a phrase such as 每届任期三年. Returns `None` if there is none or several
/// conflict.
pub fn read_years(text: &str) -> Option<u8> {
    let mut named = text.split("任期").skip(1).filter_map(|rest| {
        let mut letters =
            rest.chars().filter(|letter| !letter.is_whitespace() && !"为是：:".contains(*letter));
        let numeral = letters.next().filter(|_| letters.next() == Some('年'))?;
        NUMERALS.iter().find(|(spellings, _)| spellings.contains(numeral)).map(|(_, years)| *years)
    });
    let first = named.next()?;
    named.all(|years| years == first).then_some(first)
}
