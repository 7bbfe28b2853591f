//! Marks the responses where staff influenced what counts for a voter.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::count::{Line, Signer, SignerLines, Source, Status, Way, group_by_signer, rank};
use super::list::Purpose;

/// What a reader has to know about a line.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LineMark {
    /// It came from a number that the staff gave the voter after the list was published, or shortly
    /// before a petition.
    ChangedNumber,
    /// It stands although another line came from a changed number.
    KeptOverChangedNumber,
    /// The staff entered it in place of a line from the owner's phone.
    ReplacesOwnLine,
    /// The staff entered it in place of another entered line, which says something else.
    ReplacesEnteredLine,
    /// The staff entered it after the deadline.
    EnteredLate,
    /// A petition's initiator entered it again, after a changed number had withdrawn it.
    EnteredAgain,
    /// It came from a browser that remembers the owner, without a new code.
    Remembered,
}

impl LineMark {
    /// Its name in a table.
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

/// The marks of each line, in the same order.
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
    /// Those of `entered_replaced` that the staff declared to be corrections of a typing mistake.
    /// Nothing proves that.
    #[serde(default)]
    pub entered_corrected: usize,
    pub from_changed_numbers: usize,
    pub held_back: usize,
}

impl LineCounts {
    /// The counts that a result discloses. A comment replaces nothing.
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

        let find_way = |line: &Line<'_>| match line.source {
            Source::Direct { .. } => Way::Phone,
            Source::Entered { way, .. } => way,
        };
        let count_way = |way: Way| {
            lines
                .iter()
                .zip(&statuses)
                .filter(|(line, status)| **status == Status::Counts && find_way(line) == way)
                .count()
        };

        // Withdrawals are included, because they too can take an owner's answer away.
        let count_mark = |wanted: LineMark| {
            let standing = marks
                .iter()
                .zip(&statuses)
                .filter(|(_, status)| matches!(status, Status::Counts | Status::Withdrawal));
            standing.filter(|(marks, _)| marks.contains(&wanted)).count()
        };

        // This mark also counts on a lapsed line, so that changing the roll afterwards cannot hide
        // it.
        let own_replaced =
            marks.iter().filter(|marks| marks.contains(&LineMark::ReplacesOwnLine)).count();

        // One differing line that was not declared mistyped keeps the voter out of this count.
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
            phone: count_way(Way::Phone),
            door: count_way(Way::Door),
            paper: count_way(Way::Paper),
            mandate: count_way(Way::Mandate),
            entered_late: count_mark(LineMark::EnteredLate),
            own_replaced,
            entered_replaced: count_mark(LineMark::ReplacesEnteredLine),
            entered_corrected: group_by_signer(lines).values().filter(is_corrected).count(),
            from_changed_numbers: count_mark(LineMark::ChangedNumber),
            held_back: count_mark(LineMark::KeptOverChangedNumber),
        }
    }
}

/// The lines without those from changed numbers, and without those that the staff entered for
/// owners who answered themselves.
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
