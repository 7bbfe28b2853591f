//! Everything that distinguishes one election from another, and its form as text:
//!
//! ```text
//! # A comment.
//! setting paper laptop no-sms service-key national unsupervised first no-sequel
//! marks 12345 12345 12346 - 12345 12346 12345 0 12345 - -
//! before announce: sale 108
//! before state-box until record-opening: box-entered-late
//! later before totals: count-alone
//! at voting: errand remind-stairwell
//! ```
//!
//! `marks` has a word for each flat from 101 onwards. Its digits are the candidates for whom the
//! owner votes. `0` is a blank ballot, and `-` is an owner who does not vote. A line that begins
//! with `later` waits for the second poll, and one with `later later` for the third.

use std::fmt::{self, Display};

use super::client::Stage;
use super::disturbances::{self, Disturbance, Nature};
use super::errands::{self, Errand};
use super::names::{Named as _, named_enum};
use super::step::Step;

named_enum! { Channel { Paper = "paper", Phones = "phones", Mixed = "mixed", } }
named_enum! { Host { Laptop = "laptop", Server = "server", } }
named_enum! { Contact { NamesOnly = "no-sms", Sms = "sms", } }
named_enum! { KeyHolder { Service = "service-key", Trustees = "trustees", } }
named_enum! { Oversight { Nobody = "unsupervised", Supervisor = "supervised", } }
named_enum! { Reserve { Nobody = "no-alternates", Alternates = "alternates", } }
named_enum! { SecondItem { Proposal = "proposal", Choice = "choice", } }

named_enum! { Ownership { Sole = "sole-owners", Shared = "co-owners", } }
named_enum! { Ballot { Secret = "secret", Signed = "signed", } }
named_enum! { Size { Five = "five-seats", Seven = "seven-seats", } }

named_enum! {
    Rules {
        National = "national",
        Changchun = "jilin-changchun",
        Jilin = "jilin",
        Hangzhou = "zhejiang-hangzhou",
        /// Only paper is allowed, and a committee needs a winner for every seat.
        Dongguan = "guangdong-dongguan",
    }
}

named_enum! {
    Occasion {
        First = "first",
        /// One of five members has resigned.
        ByElection = "by-election",
        /// A full committee of five gets two more members.
        Enlargement = "enlargement",
    }
}

named_enum! {
    /// What becomes of a further poll, if one is needed.
    Sequel {
        /// Staff only create its draft, which saves time.
        Drafted = "no-sequel",
        Attended = "attended-sequel",
        Deserted = "deserted-sequel",
        /// Two candidates get the same votes for the last seat.
        Tied = "tied-sequel",
    }
}

#[derive(Clone, Copy)]
pub(super) struct Setting {
    pub(super) channel: Channel,
    pub(super) host: Host,
    pub(super) contact: Contact,
    pub(super) key_holder: KeyHolder,
    pub(super) rules: Rules,
    pub(super) oversight: Oversight,
    pub(super) occasion: Occasion,
    /// For the second, third and fourth poll.
    pub(super) sequels: [Sequel; 3],
    pub(super) reserve: Reserve,
    pub(super) second_item: SecondItem,
    pub(super) ballot: Ballot,
    /// The size of a first committee.
    pub(super) size: Size,
    pub(super) ownership: Ownership,
}

impl Setting {
    pub(super) fn has_paper(self) -> bool {
        self.channel != Channel::Phones
    }

    pub(super) fn has_phones(self) -> bool {
        self.channel != Channel::Paper
    }

    pub(super) fn has_sms(self) -> bool {
        self.contact == Contact::Sms
    }

    pub(super) fn has_co_owners(self) -> bool {
        self.ownership == Ownership::Shared
    }

    /// What becomes of the poll at this position, which is not the first.
    pub(super) fn find_sequel(self, position: usize) -> Sequel {
        self.sequels.get(position - 1).copied().unwrap_or(Sequel::Drafted)
    }

    pub(super) fn seats(self) -> usize {
        match (self.occasion, self.size) {
            (Occasion::First, Size::Five) => 5,
            (Occasion::First, Size::Seven) => 7,
            (Occasion::ByElection, _) => 1,
            (Occasion::Enlargement, _) => 2,
        }
    }

    /// There are at most two, because a plan names each candidate with one digit.
    pub(super) fn count_alternates(self) -> usize {
        if self.reserve == Reserve::Alternates { (self.seats() / 2).min(2) } else { 0 }
    }

    fn parse(line: &str) -> Self {
        let mut words = line.split(' ');
        let mut next = || words.next().expect("a setting has at least eight words");

        let mut setting = Self {
            channel: Channel::parse(next()),
            host: Host::parse(next()),
            contact: Contact::parse(next()),
            key_holder: KeyHolder::parse(next()),
            rules: Rules::parse(next()),
            oversight: Oversight::parse(next()),
            occasion: Occasion::parse(next()),
            sequels: [Sequel::parse(next()), Sequel::Drafted, Sequel::Drafted],
            reserve: words.next().map_or(Reserve::Nobody, Reserve::parse),
            second_item: words.next().map_or(SecondItem::Proposal, SecondItem::parse),
            ballot: words.next().map_or(Ballot::Secret, Ballot::parse),
            size: words.next().map_or(Size::Five, Size::parse),
            ownership: words.next().map_or(Ownership::Sole, Ownership::parse),
        };

        for (sequel, word) in setting.sequels[1..].iter_mut().zip(words) {
            *sequel = Sequel::parse(word);
        }
        setting
    }

    fn list_words(self) -> [&'static str; 15] {
        [
            self.channel.name(),
            self.host.name(),
            self.contact.name(),
            self.key_holder.name(),
            self.rules.name(),
            self.oversight.name(),
            self.occasion.name(),
            self.sequels[0].name(),
            self.reserve.name(),
            self.second_item.name(),
            self.ballot.name(),
            self.size.name(),
            self.ownership.name(),
            self.sequels[1].name(),
            self.sequels[2].name(),
        ]
    }
}

/// The candidates for whom an owner votes, counted from 1, or `None` if the owner stays at home.
pub(super) type Intention = Option<Vec<usize>>;

fn parse_intention(word: &str) -> Intention {
    let digits = word.bytes().map(|digit| usize::from(digit - b'0'));

    (word != "-").then(|| digits.filter(|digit| *digit > 0).collect())
}

fn write_intention(intention: &Intention) -> String {
    match intention.as_deref() {
        None => "-".to_owned(),
        Some([]) => "0".to_owned(),
        Some(candidates) => candidates.iter().map(usize::to_string).collect(),
    }
}

#[derive(Clone, Copy)]
pub(super) struct Entry {
    /// The position of the first poll in which it can happen.
    pub(super) poll: usize,
    pub(super) before: Step,
    /// The step before which the disturbance ends or the mistake is corrected.
    pub(super) until: Option<Step>,
    pub(super) disturbance: &'static Disturbance,
    /// A flat or a number of hours, for example. Zero if the disturbance takes no value.
    pub(super) value: usize,
}

impl Entry {
    fn parse(line: &str) -> Self {
        let poll = line.matches("later ").count();
        let line = line.trim_start_matches("later ");
        let (steps, action) = line.split_once(": ").expect("a colon follows the step");
        let mut steps = steps.trim_start_matches("before ").split(" until ").map(Step::parse);
        let (name, value) = action.split_once(' ').unwrap_or((action, "0"));

        Self {
            poll,
            before: steps.next().unwrap(),
            until: steps.next(),
            disturbance: disturbances::find(name),
            value: value.parse().unwrap(),
        }
    }
}

impl Display for Entry {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let prefix = "later ".repeat(self.poll);
        write!(formatter, "{prefix}before {}", self.before.name())?;
        if let Some(until) = self.until {
            write!(formatter, " until {}", until.name())?;
        }

        write!(formatter, ": {}", self.disturbance.name)?;
        if self.value > 0 {
            write!(formatter, " {}", self.value)?;
        }
        Ok(())
    }
}

#[derive(Clone)]
pub(super) struct Plan {
    pub(super) setting: Setting,
    pub(super) intentions: Vec<Intention>,
    pub(super) entries: Vec<Entry>,
    pub(super) errands: Vec<(Stage, &'static Errand)>,
}

impl Plan {
    /// Semicolons separate lines too, so that a plan fits into a command.
    pub(super) fn parse(text: &str) -> Self {
        let lines = text.lines().filter(|line| !line.starts_with('#'));
        let mut lines = lines.flat_map(|line| line.split(';')).map(str::trim);
        let mut read = |keyword| lines.next().and_then(|line| line.strip_prefix(keyword));

        let setting = Setting::parse(read("setting ").expect("a plan begins with its setting"));
        let marks = read("marks ").expect("the marks follow the setting");
        let intentions = marks.split(' ').map(parse_intention).collect();
        let mut plan = Self { setting, intentions, entries: Vec::new(), errands: Vec::new() };

        for line in lines.filter(|line| !line.is_empty()) {
            match line.split_once(' ') {
                Some(("before" | "later", _)) => plan.entries.push(Entry::parse(line)),
                Some(("at", rest)) => plan.errands.push(parse_errand(rest)),
                _ => panic!("`{line}` is neither a disturbance nor an errand"),
            }
        }
        plan
    }

    /// Whether nobody makes a mistake and nothing goes wrong.
    pub(super) fn is_faultless(&self) -> bool {
        self.entries.iter().all(|entry| entry.disturbance.nature == Nature::Ordinary)
    }
}

fn parse_errand(line: &str) -> (Stage, &'static Errand) {
    let (stage, name) = line.split_once(": errand ").expect("an errand follows the stage");
    let errand = errands::all().find(|known| known.name == name);

    (Stage::parse(stage), errand.unwrap_or_else(|| panic!("`{name}` is not an errand")))
}

impl Display for Plan {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let marks: Vec<String> = self.intentions.iter().map(write_intention).collect();
        writeln!(formatter, "setting {}", self.setting.list_words().join(" "))?;
        writeln!(formatter, "marks {}", marks.join(" "))?;

        for entry in &self.entries {
            writeln!(formatter, "{entry}")?;
        }
        for (stage, errand) in &self.errands {
            writeln!(formatter, "at {}: errand {}", stage.name(), errand.name)?;
        }
        Ok(())
    }
}
