//! Turns a seed into a plan.

use chacha20::ChaCha20Rng;
use rand_core::{Rng as _, SeedableRng as _};

use super::disturbances::{self, Disturbance, FRAUDS, IN_OFFICE, Nature, Span};
use super::errands;
use super::names::Named;
use super::plan::{
    Ballot, Channel, Entry, Host, Intention, KeyHolder, Occasion, Ownership, Plan, Reserve, Rules,
    SecondItem, Sequel, Setting, Size,
};
use super::step::Step;
use super::voters::mark_for_tie;
use super::world::{BYSTANDER, FIRST_ROOM};

const MOST_DISTURBANCES: usize = 10;
const MOST_LATER_FRAUDS: usize = 3;
const MOST_ERRANDS: usize = 12;

/// What befalls each poll of a series and its winners. Left to chance, these would hardly ever meet.
const UPSETS: &[(&str, Span)] = &[
    ("resignation", IN_OFFICE),
    ("walkout", IN_OFFICE),
    ("sale", IN_OFFICE),
    ("sale-to-co-owner", IN_OFFICE),
    ("co-owner-bought-out", IN_OFFICE),
    ("wrong-owner", IN_OFFICE),
    ("own-by-election", IN_OFFICE),
    ("postponed-tie", Step::TakeOffice..=Step::TakeOffice),
    ("miscount", Step::Totals..=Step::Totals),
    ("order", Step::PublishResult..=Step::Rest),
    ("order", Step::Rest..=Step::Rest),
];
const MOST_UPSETS: usize = 3;

struct Dice(ChaCha20Rng);

impl Dice {
    fn below(&mut self, limit: usize) -> usize {
        usize::try_from(self.0.next_u32()).unwrap() % limit
    }

    fn one_in(&mut self, count: usize) -> bool {
        self.below(count) == 0
    }

    fn pick<T: Copy>(&mut self, options: &[T]) -> T {
        options[self.below(options.len())]
    }

    fn any<T: Named>(&mut self) -> T {
        self.pick(T::ALL)
    }

    /// Returns `usual` half of the time, and otherwise any variant.
    fn favour<T: Named>(&mut self, usual: T) -> T {
        if self.one_in(2) { usual } else { self.any() }
    }
}

pub(super) fn draw_plan(seed: u64) -> Plan {
    let mut dice = Dice(ChaCha20Rng::seed_from_u64(seed));
    // A series has up to four polls, so it has few other disturbances.
    let is_series = seed % 4 == 3;
    let setting = if is_series { draw_series(&mut dice) } else { draw_setting(&mut dice) };
    let is_tied = dice.one_in(if is_series { 2 } else { 5 });
    let intentions = draw_intentions(&mut dice, setting, is_tied);

    let is_faultless = seed.is_multiple_of(3);
    let possible: Vec<&Disturbance> = disturbances::all()
        .filter(|disturbance| (disturbance.is_possible)(setting))
        .filter(|disturbance| !is_faultless || disturbance.nature == Nature::Ordinary)
        .collect();
    let count = 1 + dice.below(if is_series { 2 } else { MOST_DISTURBANCES });
    let mut entries: Vec<Entry> = (0..count).map(|_| draw_entry(&mut dice, &possible)).collect();

    // Left to chance, hardly any alternate would move up, and no insider would meet a second poll.
    for _ in 0..dice.below(2 * setting.count_alternates() + 1) {
        entries.push(draw_entry(&mut dice, &[disturbances::find("resignation")]));
    }
    if is_series {
        entries.extend(draw_upsets(&mut dice, setting, &possible));
    } else if !is_faultless && setting.sequels[0] != Sequel::Drafted {
        let frauds: Vec<_> = FRAUDS.iter().filter(|fraud| (fraud.is_possible)(setting)).collect();
        for _ in 0..dice.below(MOST_LATER_FRAUDS + 1) {
            entries.push(Entry { poll: 1, ..draw_entry(&mut dice, &frauds) });
        }
    }
    entries.sort_by_key(|entry| (entry.poll, entry.before));

    let mut errands: Vec<_> = errands::all().collect();
    errands.sort_by_cached_key(|_| dice.0.next_u32());
    errands.truncate(dice.below(MOST_ERRANDS + 1));
    let errands = errands.into_iter().map(|errand| (dice.pick(errand.stages), errand)).collect();

    Plan { setting, intentions, entries, errands }
}

fn draw_setting(dice: &mut Dice) -> Setting {
    let rules = dice.any();
    let channel = match rules {
        Rules::Dongguan => Channel::Paper,
        _ => dice.pick(&[Channel::Paper, Channel::Paper, Channel::Mixed, Channel::Phones]),
    };
    let (host, key_holder) = match channel {
        Channel::Paper => (dice.favour(Host::Laptop), dice.favour(KeyHolder::Service)),
        Channel::Phones | Channel::Mixed => (Host::Server, KeyHolder::Trustees),
    };

    Setting {
        channel,
        host,
        contact: dice.any(),
        key_holder,
        rules,
        oversight: dice.any(),
        occasion: dice.favour(Occasion::First),
        sequels: [dice.favour(Sequel::Drafted), Sequel::Drafted, Sequel::Drafted],
        reserve: dice.favour(Reserve::Nobody),
        second_item: dice.favour(SecondItem::Proposal),
        ballot: if channel == Channel::Paper { dice.any() } else { Ballot::Secret },
        size: dice.favour(Size::Five),
        ownership: dice.favour(Ownership::Sole),
    }
}

/// Uses paper and the service's key, which is quickest and makes no difference to the seats.
fn draw_series(dice: &mut Dice) -> Setting {
    use Sequel::{Attended, Deserted, Drafted, Tied};

    Setting {
        channel: Channel::Paper,
        key_holder: KeyHolder::Service,
        second_item: SecondItem::Proposal,
        sequels: [
            dice.pick(&[Attended, Attended, Tied, Tied, Deserted]),
            dice.pick(&[Attended, Attended, Attended, Tied, Deserted]),
            dice.pick(&[Attended, Drafted, Drafted]),
        ],
        ownership: dice.any(),
        ..draw_setting(dice)
    }
}

fn draw_upsets(dice: &mut Dice, setting: Setting, possible: &[&Disturbance]) -> Vec<Entry> {
    let is_possible = |name: &str| possible.iter().any(|one| one.name == name);
    let upsets: Vec<_> = UPSETS.iter().filter(|(name, _)| is_possible(name)).collect();
    let mut entries = Vec::new();

    for poll in 0..setting.sequels.len() {
        for _ in 0..=dice.below(MOST_UPSETS) {
            let (name, span) = dice.pick(&upsets);
            let mut entry = Entry { poll, ..draw_within(dice, disturbances::find(name), span) };
            match *name {
                "order" => entry.value = dice.below(poll + 1),
                // The first owners are the most likely to be members.
                "sale" | "wrong-owner" => entry.value = FIRST_ROOM + dice.below(6),
                _ => {}
            }
            entries.push(entry);
        }
    }
    entries
}

/// Keeps the quorum, which is eight owners, and the last seat close, so that one ballot matters.
fn draw_intentions(dice: &mut Dice, setting: Setting, is_tied: bool) -> Vec<Intention> {
    let seats = setting.seats();
    if is_tied && seats == 2 {
        return (FIRST_ROOM..BYSTANDER).map(|room| Some(mark_for_tie(room, seats))).collect();
    }

    let alternates = setting.count_alternates();
    let turnout = dice.pick(&[7, 8, 8, 9, 9, 9, 9, 10, 10, 11]);
    let supporters = turnout / 2 + dice.pick(&[0, 1, 1, 1, 1, 1, 2, 2]);
    let is_tied = is_tied && seats > 2;
    // Only a re-vote for two seats can end in another tie.
    let open_seats = if is_tied { 1 + dice.below(2) } else { 1 };

    let mut intentions = vec![None; BYSTANDER - FIRST_ROOM];
    for (voter, intention) in intentions.iter_mut().take(turnout).enumerate() {
        let mut marks: Vec<usize> = (1..=seats - open_seats).collect();
        match (voter < supporters, is_tied) {
            (true, true) => {
                marks.remove(voter % marks.len());
                marks.extend(seats + 1 - open_seats..=seats + 1);
            }
            // An alternate needs a majority too, so the votes have to be spread.
            (_, false) if alternates > 0 => {
                marks.extend(seats..=seats + alternates);
                for _ in 0..alternates {
                    marks.remove(dice.below(marks.len()));
                }
            }
            (true, false) => marks.push(seats),
            (false, true) => {}
            (false, false) if dice.one_in(6) => marks.clear(),
            (false, false) => marks.push(seats + 1),
        }
        *intention = Some(marks);
    }

    intentions.sort_by_cached_key(|_| dice.0.next_u32());
    intentions
}

fn draw_entry(dice: &mut Dice, possible: &[&'static Disturbance]) -> Entry {
    let disturbance = dice.pick(possible);
    let span = &disturbance.spans[dice.below(disturbance.spans.len())];

    draw_within(dice, disturbance, span)
}

fn draw_within(dice: &mut Dice, disturbance: &'static Disturbance, span: &Span) -> Entry {
    let mut steps: Vec<Step> = Step::ALL.to_vec();

    steps.retain(|step| span.contains(step));
    let before = dice.pick(&steps);

    let until = disturbance.ending.as_ref().and_then(|ending| {
        let span = ending.span.as_ref().unwrap_or(span);
        let mut steps = Step::ALL.to_vec();
        steps.retain(|step| span.contains(step) && *step >= before);

        let is_left_open = ending.is_optional && dice.one_in(2);
        (!is_left_open).then(|| dice.pick(&steps))
    });

    Entry { poll: 0, before, until, disturbance, value: dice.pick(disturbance.values) }
}
