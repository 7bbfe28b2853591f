//! Marks the responses where staff influenced what counts for a voter.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::count::{Line, Signer, SignerLines, Source, Status, Way, group_by_signer, rank};
use super::list::Purpose;

/// A flag on a response that readers should know about.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LineMark {
    /// The response came from a phone number that staff assigned after publication, or shortly
    /// before a petition.
    ChangedNumber,
    /// The response still counts, although a later one came from a changed number.
    KeptOverChangedNumber,
    /// Staff entered the response, replacing one from the owner's phone.
    ReplacesOwnLine,
    /// Staff entered the response, replacing a different one that they had entered earlier.
    ReplacesEnteredLine,
    /// The staff entered it after the deadline.
    EnteredLate,
    /// A petition's initiator entered it again, after a changed number had withdrawn it.
    EnteredAgain,
    /// No code was entered, because the owner was remembered or had been checked in person.
    Remembered,
}

impl LineMark {
    /// The Chinese label used in tables.
    pub const fn name(self) -> &'static str {
        match self {
            Self::ChangedNumber => "号码改过",
            Self::KeptOverChangedNumber => "改号后另有答复，未计入",
            Self::ReplacesOwnLine => "取代了手机答复",
            Self::ReplacesEnteredLine => "改过登记",
            Self::EnteredLate => "截止后补录",
            Self::EnteredAgain => "撤回后重新登记",
            Self::Remembered => "未另收验证码",
        }
    }
}

/// Returns the marks for each response, in input order.
pub fn mark(lines: &[Line<'_>]) -> Vec<Vec<LineMark>> {
    let own_marks = |line: &Line<'_>| match line.source {
        Source::Direct { is_number_changed: true, .. } => vec![LineMark::ChangedNumber],
        Source::Entered { is_late: true, .. } => vec![LineMark::EnteredLate],
        Source::Direct { .. } | Source::Entered { .. } => Vec::new(),
    };
    let mut marks: Vec<Vec<LineMark>> = lines.iter().map(own_marks).collect();

    for group in group_by_signer(lines).values() {
        let Some((position, last)) = group.last else { continue };
        let Some(line_marks) = marks.get_mut(position) else { continue };
        if group.has_held_back {
            line_marks.push(LineMark::KeptOverChangedNumber);
        }

        if last.source.is_direct() {
            continue;
        }
        if group.admitted.iter().any(|line| line.source.is_direct()) {
            line_marks.push(LineMark::ReplacesOwnLine);
        } else if group.admitted.iter().any(|line| line.answers != last.answers) {
            line_marks.push(LineMark::ReplacesEnteredLine);
        }
    }
    marks
}

/// The number of counted responses per submission method, and of voters whose last response has
/// each mark.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LineCounts {
    pub phone: usize,
    pub door: usize,
    pub paper: usize,
    pub mandate: usize,
    pub entered_late: usize,
    pub own_replaced: usize,
    pub entered_replaced: usize,
    /// How many of `entered_replaced` were data entry corrections, according to staff. This cannot
    /// be verified.
    #[serde(default)]
    pub entered_corrected: usize,
    pub from_changed_numbers: usize,
    pub held_back: usize,
}

impl LineCounts {
    /// Computes the counts that a result discloses. Comments never replace each other.
    pub fn for_purpose(purpose: Purpose, lines: &[Line<'_>]) -> Self {
        let counts = Self::new(lines);
        if purpose == Purpose::Comments {
            Self { own_replaced: 0, entered_replaced: 0, held_back: 0, ..counts }
        } else {
            counts
        }
    }

    pub fn new(lines: &[Line<'_>]) -> Self {
        let statuses = rank(lines);
        let marks = mark(lines);

        let method_of = |line: &Line<'_>| match line.source {
            Source::Direct { .. } => Way::Phone,
            Source::Entered { way, .. } => way,
        };
        let count_method = |way: Way| {
            lines
                .iter()
                .zip(&statuses)
                .filter(|(line, status)| **status == Status::Counts && method_of(line) == way)
                .count()
        };

        // Withdrawals are included, because they too can take an owner's answer away.
        let count_mark = |wanted: LineMark| {
            let effective = marks
                .iter()
                .zip(&statuses)
                .filter(|(_, status)| matches!(status, Status::Counts | Status::Withdrawal));
            effective.filter(|(marks, _)| marks.contains(&wanted)).count()
        };

        // This mark also counts on a lapsed line, so that changing the roll afterwards cannot hide
        // it.
        let own_replaced =
            marks.iter().filter(|marks| marks.contains(&LineMark::ReplacesOwnLine)).count();

        // A voter counts as corrected only if every conflicting response was declared a data entry
        // mistake.
        let is_corrected = |group: &&SignerLines<'_>| {
            group.last.is_some_and(|(position, last)| {
                matches!(last.signer, Signer::Voter(_))
                    && marks
                        .get(position)
                        .is_some_and(|marks| marks.contains(&LineMark::ReplacesEnteredLine))
                    && group
                        .admitted
                        .iter()
                        .all(|line| line.answers == last.answers || line.is_mistyped())
            })
        };

        Self {
            phone: count_method(Way::Phone),
            door: count_method(Way::Door),
            paper: count_method(Way::Paper),
            mandate: count_method(Way::Mandate),
            entered_late: count_mark(LineMark::EnteredLate),
            own_replaced,
            entered_replaced: count_mark(LineMark::ReplacesEnteredLine),
            entered_corrected: group_by_signer(lines).values().filter(is_corrected).count(),
            from_changed_numbers: count_mark(LineMark::ChangedNumber),
            held_back: count_mark(LineMark::KeptOverChangedNumber),
        }
    }
}

/// Removes responses from changed phone numbers, and those that staff entered for owners who
/// responded themselves.
pub fn prefer_own_lines<'l>(lines: &[Line<'l>]) -> Vec<Line<'l>> {
    let is_own = |line: &Line<'l>| line.source.is_direct() && !line.source.is_number_changed();
    let with_own_line: BTreeSet<Signer<'l>> =
        lines.iter().filter(|line| is_own(line)).map(|line| line.signer).collect();
    lines
        .iter()
        .filter(|line| {
            is_own(line) || !(line.source.is_direct() || with_own_line.contains(&line.signer))
        })
        .copied()
        .collect()
}
