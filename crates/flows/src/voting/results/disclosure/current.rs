//! Computes a poll's current facts from those at the count and the later events.

use yepiao_assembly::caveat::Caveat;
use yepiao_election::disclosure::{
    Addendum, Doubt, EarlyEnd, Facts, Incident, PlaceWarning, ShortPeriod,
};

use crate::base::prelude::*;
use crate::voting::balloting::findings::Upheld;
use crate::voting::results::disclosure::answers;
use crate::voting::results::rulings::{self, Ruling};

/// The facts about the voting and the count, which the tally sheet fixes.
#[derive(Clone, Default)]
pub(super) struct AtCount {
    incidents: Vec<Incident>,
    addenda: Vec<Addendum>,
    /// Once signed, these stay even if staff move the community to another place.
    place_warnings: Vec<PlaceWarning>,
}

/// Everything that can still change after the count, as it is now.
#[derive(Default)]
pub(super) struct LaterEvents {
    pub(super) erasable: ErasableEvents,
    /// The owners whom a newer roll shows to have been left out.
    pub(super) omission: Option<Addendum>,
    pub(super) unproven_notice: Option<Addendum>,
    /// The log entries that restores have lost.
    pub(super) loss: Option<Addendum>,
    pub(super) upheld: Vec<Upheld>,
    pub(super) rulings: Vec<Ruling>,
    pub(super) caveats: Vec<Caveat>,
}

/// The events that depend on erasable data. They are also slow to find.
#[derive(Default)]
pub(super) struct ErasableEvents {
    pub(super) doubts: BTreeMap<Doubt, Weight>,
    pub(super) periods: Vec<ShortPeriod>,
    /// The number of rejected objections that nobody could review.
    pub(super) rejected_alone: u32,
    pub(super) early_end: Option<EarlyEnd>,
}

impl AtCount {
    /// Every statement of a poll's facts repeats these, so any of them will do.
    pub(super) fn of(stated: &Facts) -> Self {
        let is_fixed = |addendum: &&Addendum| {
            !matches!(
                addendum,
                Addendum::RejectedAlone { .. }
                    | Addendum::OwnersOmitted { .. }
                    | Addendum::NoticeUnproven { .. }
                    | Addendum::EntriesLost { .. }
                    | Addendum::ObjectionsUpheld { .. }
            )
        };
        let is_lasting = |warning: &&PlaceWarning| warning.code != Caveat::RULES_NOT_ADOPTED;
        Self {
            place_warnings: stated.place_warnings.iter().filter(is_lasting).cloned().collect(),
            incidents: stated.incidents.clone(),
            addenda: stated.addenda.iter().filter(is_fixed).cloned().collect(),
        }
    }
}

impl ErasableEvents {
    /// Returns the events as they were when these facts were logged.
    pub(super) fn recall(logged: &Facts) -> Self {
        let rejected_alone = logged.addenda.iter().find_map(|addendum| match addendum {
            Addendum::RejectedAlone { count } => Some(*count),
            _ => None,
        });
        Self {
            doubts: logged.doubts.clone(),
            periods: logged.periods.clone(),
            rejected_alone: rejected_alone.unwrap_or(0),
            early_end: logged.early_end,
        }
    }
}

pub(super) fn compute(at_count: AtCount, later: LaterEvents) -> Result<Facts> {
    let LaterEvents { erasable, omission, unproven_notice, loss, upheld, rulings, caveats } = later;
    let ErasableEvents { doubts, periods, rejected_alone: count, early_end } = erasable;

    let omitted = Addendum::weigh_omitted(omission.as_slice()).upheld;
    // Stored logs have this order. Another would look like a change, and revise their records.
    let later_addenda = [
        (count > 0).then_some(Addendum::RejectedAlone { count }),
        omission,
        unproven_notice,
        loss,
        answers::find_remainder(&upheld, omitted)?,
    ];

    let unruled = Facts {
        doubts,
        periods,
        incidents: at_count.incidents,
        addenda: at_count.addenda.into_iter().chain(later_addenda.into_iter().flatten()).collect(),
        early_end,
        place_warnings: list_place_warnings(at_count.place_warnings, &caveats),
        ..Facts::default()
    };
    rulings::apply_to_facts(unruled, &rulings, &upheld)
}

fn list_place_warnings(mut warnings: Vec<PlaceWarning>, caveats: &[Caveat]) -> Vec<PlaceWarning> {
    for caveat in caveats {
        if warnings.iter().all(|warning| warning.code != caveat.code()) {
            let [zh, en] = caveat.explain();
            warnings.push(PlaceWarning { code: caveat.code().to_owned(), zh, en });
        }
    }

    // This one can lapse, so it has a fixed place whenever the others were added.
    warnings.sort_by_key(|warning| warning.code != Caveat::RULES_NOT_ADOPTED);
    warnings
}

#[cfg(test)]
mod tests {
    use yepiao_assembly::caveat::MissingRules;
    use yepiao_store::Timestamp;
    use yepiao_store::voting::objection::ObjectionTopic;

    use super::*;

    const ONE_FLAT: Weight = Weight { people: 1, area: 8000 };
    const OMISSION: Addendum = Addendum::OwnersOmitted { omitted: ONE_FLAT, upheld: ONE_FLAT };

    fn at_count() -> AtCount {
        AtCount { addenda: vec![Addendum::TicksUnmatched { count: 2 }], ..AtCount::default() }
    }

    fn uphold(about: ObjectionTopic) -> Upheld {
        Upheld {
            number: 1,
            about,
            summary: String::new(),
            raised_at: Timestamp::EPOCH,
            answered_at: Timestamp::EPOCH,
            voters: Vec::new(),
            miscount: false,
            disputed: ONE_FLAT,
        }
    }

    fn eventful() -> LaterEvents {
        LaterEvents {
            erasable: ErasableEvents {
                doubts: BTreeMap::from([(Doubt::Challenged, ONE_FLAT)]),
                periods: Vec::new(),
                rejected_alone: 3,
                early_end: Some(EarlyEnd { confirmed: 1, reopened: false }),
            },
            omission: Some(OMISSION),
            unproven_notice: Some(Addendum::NoticeUnproven { reason: "下雨".into() }),
            loss: Some(Addendum::EntriesLost { count: 2, votes: 1, changes: 0 }),
            upheld: vec![uphold(ObjectionTopic::Ballot)],
            ..LaterEvents::default()
        }
    }

    #[test]
    fn later_addenda_follow_those_of_the_count_in_the_stored_order() {
        let addenda = compute(at_count(), eventful()).unwrap().addenda;

        assert!(matches!(
            addenda.as_slice(),
            [
                Addendum::TicksUnmatched { count: 2 },
                Addendum::RejectedAlone { count: 3 },
                Addendum::OwnersOmitted { .. },
                Addendum::NoticeUnproven { .. },
                Addendum::EntriesLost { .. },
                Addendum::ObjectionsUpheld { count: 1, weight: ONE_FLAT },
            ]
        ));
    }

    #[test]
    fn logged_facts_give_the_same_facts_again() {
        let logged = compute(at_count(), eventful()).unwrap();

        let later = LaterEvents { erasable: ErasableEvents::recall(&logged), ..eventful() };
        assert_eq!(compute(AtCount::of(&logged), later).unwrap(), logged);
    }

    #[test]
    fn events_that_no_longer_apply_leave_no_trace() {
        let logged = compute(at_count(), eventful()).unwrap();

        let facts = compute(AtCount::of(&logged), LaterEvents::default()).unwrap();
        assert_eq!(facts, Facts { addenda: at_count().addenda, ..Facts::default() });
    }

    #[test]
    fn an_omitted_owner_who_objected_is_weighed_once() {
        let upheld = vec![uphold(ObjectionTopic::Roll)];
        let later = LaterEvents { omission: Some(OMISSION), upheld, ..LaterEvents::default() };

        assert_eq!(compute(AtCount::default(), later).unwrap().addenda, [OMISSION]);
    }

    #[test]
    fn a_place_warning_stays_unless_a_later_vote_adopts_the_rules() {
        let missing = MissingRules::Both;
        let caveats = vec![
            Caveat::RulesNotAdopted { missing, source: "第 1 条".into() },
            Caveat::PhoneVotes { source: "第 2 条".into() },
        ];
        let list_codes = |facts: Facts| -> Vec<String> {
            facts.place_warnings.into_iter().map(|warning| warning.code).collect()
        };

        let later = LaterEvents { caveats, ..LaterEvents::default() };
        let logged = compute(AtCount::default(), later).unwrap();
        let without_caveats = compute(AtCount::of(&logged), LaterEvents::default()).unwrap();

        assert_eq!(list_codes(logged), ["rules_not_adopted", "official_platform"]);
        assert_eq!(list_codes(without_caveats), ["official_platform"]);
    }

    #[test]
    fn an_admitted_miscount_is_stated() {
        let upheld = vec![Upheld { miscount: true, ..uphold(ObjectionTopic::Ballot) }];
        let later = LaterEvents { upheld, ..LaterEvents::default() };

        let facts = compute(AtCount::default(), later).unwrap();
        assert_eq!(facts, Facts { miscount: true, ..Facts::default() });
    }
}
