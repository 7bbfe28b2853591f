//! Accounts for the ballots that were not counted or are disputed, and for shortened legal periods,
//! and says whether they could change a result (protocol.md Part I, 20).
//!
//! The service and the verifier both use [`Disclosure`], so that they always say the same.

mod addendum;
mod facts;
mod incident;
mod item;
mod levels;
mod lost_entries;
mod returned;
mod revision;
mod sentences;
mod statement;
mod sums;
mod warnings;

pub use addendum::{Addendum, Omitted};
pub use facts::{Doubt, Facts, Period, ShortPeriod, Stands};
pub use incident::{Incident, IncidentKind};
pub use item::Margin;
pub use levels::{Level, Line, Remark};
pub use lost_entries::LostEntries;
pub use returned::Returned;
use serde::ser::SerializeStruct as _;
use serde::{Deserialize, Serialize, Serializer};
pub use statement::Statement;
pub use warnings::{EarlyEnd, PlaceWarning};

use self::item::Item;
use self::sums::Sums;
use crate::certificate::{Decision, DecisionItem};
use crate::channels::turnout::Participation;
use crate::head_counts::{Edition, InHeadCounts};
use crate::json::JsonFault;
use crate::rules::{Ranking, Rules};
use crate::ruling::{Ruling, annulled_items};
use crate::strike::Strike;
use crate::weight::Weight;

/// The doubts about a result, and their possible effect on each item.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Disclosure {
    /// False for an older record, which states no facts and shows only voided and lost ballots.
    pub stated: bool,
    /// In the public edition, the facts and margins give every voter an area of 1, which is never
    /// shown or serialised.
    pub edition: Edition,
    pub facts: Facts,
    /// One entry for each agenda item.
    pub items: Vec<ItemDisclosure>,
    /// The whole disclosure in words.
    pub lines: Vec<Line>,
}

/// The possible effect of the doubts on one item.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct ItemDisclosure {
    /// Whether all doubts together could change the outcome.
    pub could_change: bool,
    /// Whether the [blocking doubts](Doubt::is_blocking), lost entries, excluded boxes and upheld
    /// omissions alone could change it.
    pub contested: bool,
    /// Whether a shortened period may have kept enough owners from voting to change it.
    pub non_voters_could_change: bool,
    /// Whether it depends on the rule for counting blank and invalid ballots as turnout.
    pub depends_on_invalid: bool,
    pub annulled: bool,
    pub margin: Margin,
}

/// The part of an [`ItemDisclosure`] that cannot be worked out without exact areas.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Effect {
    could_change: bool,
    contested: bool,
    non_voters_could_change: bool,
}

impl ItemDisclosure {
    pub(crate) const fn effect(&self) -> Effect {
        let Self { could_change, contested, non_voters_could_change, .. } = *self;
        Effect { could_change, contested, non_voters_could_change }
    }
}

/// The service's word on what some facts, in head counts, mean for each item.
#[derive(Debug, Clone)]
pub(crate) struct Attested {
    pub(crate) facts: Facts,
    pub(crate) effects: Vec<Effect>,
}

/// A current result, with everything that determined it apart from the votes.
pub(crate) struct Subject<'a> {
    pub(crate) decision: &'a Decision,
    pub(crate) ranking: Ranking,
    pub(crate) strikes: &'a [Strike],
    pub(crate) rulings: &'a [Ruling],
    /// Whether the facts come from a record, which cannot know about later objections.
    pub(crate) is_record: bool,
    /// Present if the decision and the facts have only head counts.
    pub(crate) attested: Option<&'a Attested>,
}

impl Disclosure {
    /// Weighs the facts against `decision`, which must be the result after all `rulings`.
    pub fn of(
        decision: &Decision,
        rules: &Rules,
        strikes: &[Strike],
        facts: Facts,
        rulings: &[Ruling],
    ) -> Self {
        let ranking = rules.ranking.value;
        let subject =
            Subject { decision, ranking, strikes, rulings, is_record: false, attested: None };
        Self::weigh(&subject, Some(facts), &Facts::default())
    }

    /// Returns the public edition of what [`Self::of`] returned for the same arguments. Add any
    /// further lines afterwards.
    pub fn in_head_counts(
        &self,
        decision: &Decision,
        rules: &Rules,
        strikes: &[Strike],
        rulings: &[Ruling],
    ) -> Result<Self, JsonFault> {
        let attested = Attested::of(self)?;
        let subject = Subject {
            decision: &InHeadCounts::of(decision)?.into_unit_areas(),
            ranking: rules.ranking.value,
            strikes,
            rulings,
            is_record: false,
            attested: Some(&attested),
        };
        Ok(Self::weigh(&subject, Some(attested.facts.clone()), &Facts::default()))
    }

    /// Weighs what the service `stated` together with what a record has `proven`.
    pub(crate) fn weigh(subject: &Subject<'_>, stated: Option<Facts>, proven: &Facts) -> Self {
        let is_stated = stated.is_some();
        let mut facts = stated.unwrap_or_default();
        facts.include(proven);

        let mut items = weigh_items(subject, &facts);
        if let Some(attested) = subject.attested {
            attested.apply(&mut items, &facts, subject.decision);
        }

        let edition = if subject.attested.is_some() { Edition::Public } else { Edition::Full };
        let mut disclosure = Self { stated: is_stated, edition, facts, items, lines: Vec::new() };
        disclosure.lines = sentences::describe(&disclosure, subject);
        disclosure
    }

    /// Whether the result may only become final through a ruling. The caller decides whether an
    /// earlier ruling that the result stands still applies.
    pub fn needs_ruling(&self) -> bool {
        self.items.iter().any(|item| !item.annulled && (item.contested || self.facts.miscount))
    }

    /// Appends further remarks, and stops calling the result clean if it no longer is.
    pub fn add_lines(&mut self, lines: Vec<Line>) {
        let was_clean = self.is_clean();
        self.lines.extend(lines);
        if was_clean && !self.is_clean() {
            self.lines.remove(0);
        }
    }

    /// The highest level of any line.
    pub fn level(&self) -> Level {
        self.lines.iter().map(|line| line.level).max().unwrap_or_default()
    }

    /// Whether the facts are stated and give no warning or note. The first line then says so.
    pub fn is_clean(&self) -> bool {
        self.stated && self.level() == Level::Fact
    }
}

impl Serialize for Disclosure {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut object = serializer.serialize_struct("Disclosure", 7)?;
        object.serialize_field("stated", &self.stated)?;
        object.serialize_field("clean", &self.is_clean())?;
        object.serialize_field("level", &self.level())?;
        object.serialize_field("facts", &self.edition.show(&self.facts))?;
        object.serialize_field("addenda", &self.edition.show(&self.facts.addenda))?;
        if let Some(early_end) = &self.facts.early_end {
            object.serialize_field("early_end", early_end)?;
        }
        if !self.facts.place_warnings.is_empty() {
            object.serialize_field("place_warnings", &self.facts.place_warnings)?;
        }
        object.serialize_field("items", &self.edition.show(&self.items))?;
        object.serialize_field("lines", &self.lines)?;
        object.end()
    }
}

impl Attested {
    pub(crate) fn of(exact: &Disclosure) -> Result<Self, JsonFault> {
        let effects = exact.items.iter().map(ItemDisclosure::effect).collect();
        Ok(Self { facts: exact.facts.with_unit_areas()?, effects })
    }

    /// Adds the service's effects to those that the head counts prove. Head counts cannot show that
    /// an outcome is safe from anything that the service left out.
    fn apply(&self, items: &mut [ItemDisclosure], facts: &Facts, decision: &Decision) {
        let Participation { entitled, took_part, .. } = decision.participation;
        let weigh = |facts: &Facts| (Sums::all(facts, entitled), facts.weigh_omitted().all);
        let has_more_doubts = weigh(facts) != weigh(&self.facts);
        let are_non_voters_unweighed = took_part != entitled
            && may_have_lowered_turnout(facts)
            && (has_more_doubts || !may_have_lowered_turnout(&self.facts));

        for ((item, effect), result) in items.iter_mut().zip(&self.effects).zip(&decision.items) {
            item.margin.rival = item.margin.rival.map(|rival| find_next(result).unwrap_or(rival));
            item.could_change |= effect.could_change || has_more_doubts;
            item.contested |= effect.contested;
            item.non_voters_could_change |=
                effect.non_voters_could_change || are_non_voters_unweighed;
        }
    }
}

/// Finds the candidate who is next in line for a seat, which head counts alone may not show.
fn find_next(result: &DecisionItem) -> Option<usize> {
    let DecisionItem::Committee(election) = result else { return None };
    let reading = &election.readings.by_rule;
    let tied = reading.ties.iter().filter(|tie| tie.seats > 0).flat_map(|tie| &tie.candidates);
    tied.chain(&reading.alternates).next().copied()
}

fn weigh_items(subject: &Subject<'_>, facts: &Facts) -> Vec<ItemDisclosure> {
    let participation = subject.decision.participation;
    let non_voters = participation.entitled.less(participation.took_part);
    let all = Sums::all(facts, participation.entitled);
    let blocking = Sums::blocking(facts, participation.entitled);
    let with_non_voters = Sums { uncounted: non_voters, ..all };
    let omitted = facts.weigh_omitted();
    let annulled = annulled_items(subject.rulings);

    let weigh_item = |(position, result)| {
        let item = Item::new(subject, position, result);
        let could_change = |sums: Sums, omitted: Weight| match subject.attested {
            None => item.could_change(sums.to_disputed(non_voters), omitted),
            Some(_) => item.could_lose_by_people(sums.to_disputed(non_voters), omitted),
        };

        ItemDisclosure {
            could_change: could_change(all, omitted.all),
            contested: could_change(blocking, omitted.upheld),
            non_voters_could_change: may_have_lowered_turnout(facts)
                && non_voters != Weight::ZERO
                && could_change(with_non_voters, omitted.all),
            depends_on_invalid: item.depends_on_invalid(),
            annulled: annulled.contains(&position),
            margin: item.margin(),
        }
    };
    subject.decision.items.iter().enumerate().map(weigh_item).collect()
}

/// Whether a period was shortened before voting ended.
fn may_have_lowered_turnout(facts: &Facts) -> bool {
    facts.periods.iter().any(|short| short.period != Period::ResultComment)
}
