//! The settings file, which is read by both a shell and systemd. Setting a variable leaves all
//! other lines unchanged.

/// The lines of the file.
pub(super) struct SettingsFile(Vec<String>);

/// Parses a `NAME=value` line into its name and value.
fn parse_line(line: &str) -> Option<(&str, &str)> {
    let (name, rest) = line.trim().split_once('=')?;
    let is_name =
        !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
    let quoted_value = ['\'', '"']
        .into_iter()
        .find_map(|quote| Some(rest.strip_prefix(quote)?.split_once(quote)?.0));
    is_name.then(|| (name, quoted_value.unwrap_or(rest)))
}

impl SettingsFile {
    pub(super) fn parse(text: &str) -> Self {
        Self(text.lines().map(str::to_owned).collect())
    }

    pub(super) fn variables(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().filter_map(|line| parse_line(line))
    }

    /// Returns a variable's value, or an empty string if it is unset. If it is set more than once,
    /// the last value wins.
    pub(super) fn get(&self, name: &str) -> &str {
        let assignments = self.variables().filter(|(variable_name, _)| *variable_name == name);
        assignments.last().map_or("", |(_, value)| value)
    }

    /// Like [`Self::get`], but returns `default` if the value is empty.
    pub(super) fn get_or<'s>(&'s self, name: &str, default: &'s str) -> &'s str {
        Some(self.get(name)).filter(|value| !value.is_empty()).unwrap_or(default)
    }

    /// Sets a variable: on its existing line, else below its commented-out example, else at the
    /// end. An empty value removes the variable. The value must not contain a single quote or a
    /// line break.
    pub(super) fn set(&mut self, name: &str, value: &str) {
        if self.get(name) == value {
            return;
        }

        let sets_variable =
            |line: &str| parse_line(line).is_some_and(|(variable_name, _)| variable_name == name);
        let example =
            self.0.iter().position(|line| line.strip_prefix('#').is_some_and(sets_variable));
        let existing = self.0.iter().position(|line| sets_variable(line));
        let place = existing.or(example.map(|index| index.saturating_add(1)));

        self.0.retain(|line| !sets_variable(line));
        if !value.is_empty() {
            self.0.insert(place.unwrap_or(self.0.len()), format!("{name}='{value}'"));
        }
    }

    pub(super) fn to_text(&self) -> String {
        self.0.iter().flat_map(|line| [line.as_str(), "\n"]).collect()
    }
}
