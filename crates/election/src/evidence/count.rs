//! Decides which responses (lines) count, and computes their totals and the verdict of a recorded
//! vote. The service and the verifier share this code.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::outcome::{Matter, MatterVerdict, MatterVotes, OutcomeFault, Subject, Turnout};
use crate::rules::BlankBallots;
use crate::weight::Weight;

/// How a response was submitted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Way {
    /// The owner used their own phone, after entering an SMS code or being checked in person.
    Phone,
    /// The owner signed on a canvasser's screen.
    Door,
    /// The owner signed a sheet.
    Paper,
    /// A proxy signed with the owner's written authorisation.
    Mandate,
}

impl Way {
    /// The Chinese label used in tables.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Phone => "手机",
            Self::Door => "上门",
            Self::Paper => "纸质",
            Self::Mandate => "委托",
        }
    }
}

/// The positions of the options that an owner chose. It is stored as `null`, a number or an array.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Answer {
    Skipped,
    One(usize),
    /// At least two, in ascending order, so that the same choice always compares equal.
    Several(Vec<usize>),
}

impl Answer {
    pub fn new(mut options: Vec<usize>) -> Self {
        options.sort_unstable();
        options.dedup();
        match *options.as_slice() {
            [] => Self::Skipped,
            [option] => Self::One(option),
            _ => Self::Several(options),
        }
    }

    pub fn options(&self) -> &[usize] {
        match self {
            Self::Skipped => &[],
            Self::One(option) => std::slice::from_ref(option),
            Self::Several(options) => options,
        }
    }
}

/// Who a response belongs to, according to the roll used for the count.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Signer<'l> {
    /// The voter at this position of the roll.
    Voter(usize),
    /// Someone who is no longer on the roll, identified by their former key.
    Gone(&'l str),
}

/// The origin of a response.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Source<'l> {
    /// The response reached the service as soon as it was made: from an owner's phone, or in a
    /// petition.
    Direct {
        /// An opaque identifier for the phone number, if it is known.
        phone: Option<&'l str>,
        /// Whether the staff gave the voter this number after the list was published.
        is_number_changed: bool,
    },
    /// Staff entered the response and the time at which it was signed.
    Entered {
        way: Way,
        /// Whether it arrived after the deadline.
        is_late: bool,
    },
}

impl Source<'_> {
    pub const fn is_number_changed(self) -> bool {
        matches!(self, Self::Direct { is_number_changed: true, .. })
    }

    pub const fn is_direct(self) -> bool {
        matches!(self, Self::Direct { .. })
    }
}

/// The fields of a response that counting needs.
#[derive(Debug, Clone, Copy)]
pub struct Line<'l> {
    pub signer: Signer<'l>,
    /// When the owner signed, which can be long before the response was entered.
    pub signed_at: i64,
    /// The order of arrival, which breaks ties between responses signed at the same time.
    pub number: i64,
    /// The answer to each question. `None` for a withdrawal.
    pub answers: Option<&'l [Answer]>,
    pub source: Source<'l>,
}

impl Line<'_> {
    /// Whether a later response corrects this one. The date itself may be the mistake, so a
    /// corrected response is given the earliest possible time.
    pub const fn is_mistyped(&self) -> bool {
        self.signed_at == i64::MIN
    }
}

/// Whether a response counts, and if not, why.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Status {
    Counts,
    /// Superseded by another response from the same voter.
    Replaced,
    /// The voter's latest response, which withdraws their earlier ones.
    Withdrawal,
    /// It would count, but the signer is no longer a voter.
    Lapsed,
}

/// The totals of a list. They are part of its signed tally, so their JSON must not change.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Totals {
    pub entitled: Weight,
    pub answered: Weight,
    /// The voters with no counted response.
    pub silent: Weight,
    /// How many signers are no longer voters.
    pub lapsed: u64,
    pub questions: Vec<QuestionTotals>,
    /// The verdict. Only a closed recorded vote has one.
    pub verdict: Option<MatterVerdict>,
}

/// The totals of one question.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuestionTotals {
    /// An owner who chose several options counts fully in each.
    pub options: Vec<Weight>,
    /// The respondents who skipped this question.
    pub skipped: Weight,
}

/// One signer's responses.
pub struct SignerLines<'l> {
    /// The effective response, with its position among all responses.
    pub last: Option<(usize, Line<'l>)>,
    /// The eligible responses, including `last`.
    pub admitted: Vec<Line<'l>>,
    /// Whether a response from a changed phone number was ignored because the voter had already
    /// responded from another number.
    pub has_held_back: bool,
    /// When `last` was signed.
    latest: i64,
}

impl<'l> SignerLines<'l> {
    /// Adds a response. Responses must be added in order of arrival.
    fn add(&mut self, position: usize, line: Line<'l>) {
        if let Source::Direct { phone, is_number_changed: true } = line.source
            && self.admitted.iter().any(|earlier| {
                matches!(
                    earlier.source,
                    Source::Direct { phone: other, .. } if other != phone
                )
            })
        {
            self.has_held_back = true;
            return;
        }

        // A direct response is always newer than those received before it, even if the servers'
        // clocks disagree.
        if line.source.is_direct() || line.signed_at >= self.latest {
            self.last = Some((position, line));
            self.latest = self.latest.max(line.signed_at);
        }
        self.admitted.push(line);
    }
}

/// Finds each signer's effective response: the one that was signed last.
pub fn group_by_signer<'l>(lines: &[Line<'l>]) -> BTreeMap<Signer<'l>, SignerLines<'l>> {
    let mut by_arrival: Vec<(usize, Line<'l>)> = lines.iter().copied().enumerate().collect();
    by_arrival.sort_by_key(|(_, line)| line.number);

    let mut groups = BTreeMap::new();
    for (position, line) in by_arrival {
        let empty = || SignerLines {
            last: None,
            admitted: Vec::new(),
            has_held_back: false,
            latest: i64::MIN,
        };
        groups.entry(line.signer).or_insert_with(empty).add(position, line);
    }
    groups
}

/// Returns the status of each response, in input order. Each voter's latest response counts.
pub fn rank(lines: &[Line<'_>]) -> Vec<Status> {
    let effective: BTreeSet<usize> = group_by_signer(lines)
        .values()
        .filter_map(|group| group.last)
        .map(|(position, _)| position)
        .collect();

    let find_status = |(position, line): (usize, &Line<'_>)| match (line.answers, line.signer) {
        _ if !effective.contains(&position) => Status::Replaced,
        (None, _) => Status::Withdrawal,
        (Some(_), Signer::Gone(_)) => Status::Lapsed,
        (Some(_), Signer::Voter(_)) => Status::Counts,
    };
    lines.iter().enumerate().map(find_status).collect()
}

/// Totals the counted responses, given each question's number of options and each voter's area.
pub fn add_up(
    option_counts: impl Iterator<Item = usize>,
    areas: &[u64],
    lines: &[Line<'_>],
) -> Result<Totals, OutcomeFault> {
    let empty = |option_count| QuestionTotals {
        options: vec![Weight::ZERO; option_count],
        skipped: Weight::ZERO,
    };
    let questions = option_counts.map(empty).collect();
    let mut totals = Totals { questions, ..Totals::default() };

    let mut answers_by_voter = BTreeMap::new();
    for (line, status) in lines.iter().zip(rank(lines)) {
        match (status, line.signer, line.answers) {
            (Status::Counts, Signer::Voter(voter), Some(answers)) => {
                answers_by_voter.extend([(voter, answers)]);
            }
            (Status::Lapsed, ..) => totals.lapsed = totals.lapsed.saturating_add(1),
            _ => {}
        }
    }

    for (voter, &area) in areas.iter().enumerate() {
        let add = |sum: &mut Weight| {
            sum.plus(Weight { people: 1, area }).map(|new| *sum = new).ok_or(OutcomeFault::TooLarge)
        };
        add(&mut totals.entitled)?;
        let Some(answers) = answers_by_voter.get(&voter) else {
            add(&mut totals.silent)?;
            continue;
        };

        add(&mut totals.answered)?;
        for (index, QuestionTotals { options, skipped }) in totals.questions.iter_mut().enumerate()
        {
            let chosen = answers.get(index).map_or_default(Answer::options);
            if chosen.is_empty() {
                add(skipped)?;
            }
            for (_, sum) in
                options.iter_mut().enumerate().filter(|(option, _)| chosen.contains(option))
            {
                add(sum)?;
            }
        }
    }
    Ok(totals)
}

/// Decides a recorded vote, whose only question has the options for, against and abstain.
pub fn decide(subject: Subject, totals: &Totals) -> Result<MatterVerdict, OutcomeFault> {
    let Some(&[favour, against, abstain]) =
        totals.questions.first().map(|question| question.options.as_slice())
    else {
        return Err(OutcomeFault::OptionsDiffer);
    };

    // All voters in scope may have left the roll, and zero out of zero must not count as two
    // thirds.
    if totals.answered == Weight::ZERO {
        return Ok(MatterVerdict::TooFewTookPart);
    }

    // Blank responses are rejected on submission, so the rule for blank ballots makes no
    // difference.
    let turnout = Turnout {
        total: totals.entitled,
        valid: totals.answered,
        blank: Weight::ZERO,
        invalid: Weight::ZERO,
    };
    let votes = MatterVotes { turnout, favour, against, abstain };
    let matter = Matter::decide(subject.majority(), votes, BlankBallots::Participates)?;
    Ok(matter.readings.by_rule.verdict)
}
