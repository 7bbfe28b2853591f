//! Edits the text of a rule set without reformatting it, because its digest covers every byte.
//!
//! A poll uses schema 1 whenever that gives the same result, so that released verifiers can check
//! it. [`narrow`] turns whatever needs schema 2 into comments, and [`widen`] restores it.

/// The most seats that schema 1 allows.
pub(crate) const SCHEMA_1_MAX_SEATS: u16 = 11;

/// Starts a line that [`narrow`] has commented out.
const SET_ASIDE: &str = "# Not needed for this poll: ";

/// The `formation` rule that schema 1 implies.
const DEFAULT_FORMATION: &str = "[formation]
value = \"minimum\"
basis = \"A\"
source = \"当选人数达到委员人数的下限，业主委员会就成立\"

";

/// The section that follows `formation`.
const AFTER_FORMATION: &str = "\n[alternates]\n";

/// The tables of a place's file that are not rules of a poll.
const OTHER_TABLES: [&str; 2] = ["about", "law"];

/// Everything before the first rule.
pub(crate) fn head(text: &str) -> &str {
    text.split_once("\n[").map_or(text, |(head, _)| head)
}

/// Replaces the section `[key]`, including its contents.
pub(crate) fn replaced(text: &str, key: &str, section: &str) -> String {
    let mut result = String::with_capacity(text.len());
    let head = format!("[{key}]");
    let subsection_prefix = format!("[{key}.");
    let mut inside = false;
    let mut written = false;

    for line in text.lines() {
        if line.starts_with('[') {
            inside = line.trim_end() == head || line.starts_with(&subsection_prefix);
            if inside && !written {
                result.push_str(section);
                written = true;
            }
        }
        // Preserve the comments and blank lines before the next section.
        if !inside || line.is_empty() || line.starts_with('#') {
            result.push_str(line);
            result.push('\n');
        }
    }
    result
}

/// Builds a place's rule set in schema 1. `files` has the province's file before the city's.
pub(crate) fn merge(national: &str, files: &[&str]) -> String {
    let mut text = widen(national);
    for section in files.iter().flat_map(|file| file.split("\n[").skip(1)) {
        let key = section.split_once(']').map_or(section, |(key, _)| key);
        let table = key.split_once('.').map_or(key, |(table, _)| table);
        if !OTHER_TABLES.contains(&table) {
            text = replaced(&text, key, &format!("[{section}"));
        }
    }

    let Some((own, inherited)) = files.split_last() else { return narrow(&text) };
    // A corrected province must change the head of its cities too. See `update_rules`.
    let inherited_sources = inherited.iter().filter_map(|file| file.lines().next());
    let lines: Vec<&str> = inherited_sources.chain([head(own)]).collect();
    narrow(&text.replacen(head(&text), &lines.join("\n"), 1))
}

/// Rewrites a rule set in schema 2, with the full range of seats and the `formation` rule.
pub fn widen(text: &str) -> String {
    let mut result = String::with_capacity(text.len());
    let mut section = "";
    let mut lines = text.lines();

    while let Some(line) = lines.next() {
        let restored = line.strip_prefix(SET_ASIDE);
        let line = restored.unwrap_or(line);
        if line.starts_with('[') {
            section = line;
        }
        if restored.is_some() && section == "[seats]" {
            // The next line has the narrower range.
            lines.next();
        }

        result.push_str(if line == "schema = 1" { "schema = 2" } else { line });
        result.push('\n');
    }

    if result.contains("\n[formation]\n") {
        return result;
    }
    result.replacen(AFTER_FORMATION, &format!("\n{DEFAULT_FORMATION}[alternates]\n"), 1)
}

/// Rewrites a rule set in schema 1. The result is invalid if it requires more than 11 seats.
pub(crate) fn narrow(text: &str) -> String {
    let mut lines = Vec::new();
    let mut section = "";
    let text = text.replacen(DEFAULT_FORMATION, "", 1);

    for line in text.lines() {
        if line.starts_with('[') {
            section = line;
        }

        if line == "schema = 2" {
            lines.push("schema = 1".to_owned());
        } else if section == "[formation]" && !line.is_empty() {
            lines.push(format!("{SET_ASIDE}{line}"));
        } else if let Some(limited) = limit_seats(line).filter(|_| section == "[seats]") {
            lines.push(format!("{SET_ASIDE}{line}"));
            lines.push(limited);
        } else {
            lines.push(line.to_owned());
        }
    }
    lines.join("\n") + "\n"
}

/// Lowers the maximum in the value of `seats`, or returns `None` if schema 1 allows it.
fn limit_seats(line: &str) -> Option<String> {
    let (before, rest) = line.strip_prefix("value = ")?.split_once("max = ")?;
    let (digits, after) = rest.split_at(rest.find(|sign: char| !sign.is_ascii_digit())?);
    let is_too_high = digits.parse::<u16>().ok()? > SCHEMA_1_MAX_SEATS;
    is_too_high.then(|| format!("value = {before}max = {SCHEMA_1_MAX_SEATS}{after}"))
}
