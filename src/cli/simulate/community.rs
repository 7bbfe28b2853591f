//! The simulated community: its flats, owners, rules and agenda.

use chacha20::ChaCha20Rng;
use yepiao_crypto::hash::Digest;
use yepiao_election::outcome::Subject;
use yepiao_election::package::{
    Agenda, AgendaItem, AgendaMatter, Candidate, CommitteeItem, Scope, Secrecy,
};
use yepiao_election::roll::{
    AreaBasis, Counting, HolderRow, Identity, IdentityKind, Roll, RollFault, UnitAddress, UnitUse,
};
use yepiao_election::rules::{BuiltIn, RuleSet};

use super::Plan;
use super::source::{Source, below};

/// The poll's title.
pub(super) const NAME: &str = "湖光示范小区业主大会";

const SURNAMES: [&str; 12] =
    ["王", "李", "张", "刘", "陈", "杨", "赵", "黄", "周", "吴", "徐", "孙"];
const GIVEN: [&str; 10] =
    ["建国", "秀英", "志强", "桂兰", "海燕", "国庆", "晓明", "玉梅", "文静", "永红"];
const MATTERS: [(&str, Subject); 5] = [
    ("是否同意《管理规约》", Subject::ManagementRules),
    ("是否同意《业主大会议事规则》", Subject::RulesOfProcedure),
    ("是否同意选聘物业服务企业", Subject::PropertyCompany),
    ("是否同意使用维修资金更换电梯", Subject::UseOfFund),
    ("是否同意利用共有部分经营的方案", Subject::CommonParts),
];

/// The number of flats in a building.
const FLATS_PER_BUILDING: u32 = 120;
/// The number of flats in a stairwell, at four per floor.
const FLATS_PER_STAIRWELL: u32 = 40;

/// The national rule set, modified to allow revoting if the plan needs it.
pub(super) fn rules(plan: &Plan) -> String {
    let text = BuiltIn::National.text();
    if plan.revotes == 0 {
        return text.to_owned();
    }
    let changed = [
        ("id = \"national\"", "id = \"simulated\""),
        (
            "[revote]\nvalue = \"no\"\nbasis = \"A\"\n",
            "[revote]\nvalue = \"until_close\"\nbasis = \"A\"\n",
        ),
    ];
    changed.into_iter().fold(text.to_owned(), |text, (from, to)| text.replacen(from, to, 1))
}

/// Builds a roll with one flat and one owner per voter.
pub(super) fn roll(
    voters: u32,
    source: &Source,
    counting: Counting,
) -> Result<Roll, Vec<RollFault>> {
    let row = |i: u32| {
        let in_building = i.checked_rem(FLATS_PER_BUILDING).unwrap_or_default();
        let in_stair = in_building.checked_rem(FLATS_PER_STAIRWELL).unwrap_or_default();
        let floor = in_stair.div_euclid(4).saturating_add(1);
        let room = floor.saturating_mul(100).saturating_add(in_stair.rem_euclid(4));
        let from_one = |number: u32| number.saturating_add(1).to_string();

        HolderRow {
            address: UnitAddress {
                building: from_one(i.div_euclid(FLATS_PER_BUILDING)),
                stair: from_one(in_building.div_euclid(FLATS_PER_STAIRWELL)),
                room: room.saturating_add(1).to_string(),
            },
            purpose: UnitUse::Residential,
            area: flat_area(&mut source.of("area", i)),
            area_basis: AreaBasis::Register,
            certificate: String::new(),
            name: generate_name(i),
            // This format cannot collide with a real ID number.
            identity: Some(Identity { kind: IdentityKind::Person, number: format!("模拟{i}") }),
            share: None,
            developer: None,
            representative: None,
            guardian: None,
        }
    };
    Roll::build(&(0..voters).map(row).collect::<Vec<_>>(), counting)
}

/// The agenda items.
fn build_agenda_items(plan: &Plan, rules: &RuleSet) -> Vec<AgendaItem> {
    let candidate = |i: u32| Candidate {
        name: format!("{} 号 {}", i.saturating_add(1), generate_name(i)),
        building: format!("{} 栋", i.rem_euclid(5).saturating_add(1)),
        age_band: "50-59".to_owned(),
        political_status: None,
        occupation: None,
        resume: "模拟的候选人，没有这个人。".to_owned(),
        plans: "没有。".to_owned(),
        photo: None,
    };

    let seats = u16::try_from(plan.seats).unwrap_or(u16::MAX);
    // A full committee has an odd number of seats from 5 to 11. Any other number is treated as a
    // by-election.
    let is_whole = matches!(plan.seats, 5 | 7 | 9 | 11);
    let committee = (plan.candidates > 0).then(|| {
        AgendaItem::Committee(CommitteeItem {
            title: format!("选举业主委员会委员（最多选 {} 人）", plan.seats),
            text: String::new(),
            scope: if is_whole { Scope::Whole } else { Scope::Vacancies },
            seats,
            alternates: seats,
            vote: rules.rules().candidate_vote.value,
            candidates: (0..plan.candidates).map(candidate).collect(),
        })
    });

    let matter = |i: u32| {
        let known = usize::try_from(i).ok().and_then(|i| MATTERS.get(i)).copied();
        AgendaItem::Matter(AgendaMatter {
            title: known.map_or_else(
                || format!("是否同意事项 {}", i.saturating_add(1)),
                |(text, _)| text.to_owned(),
            ),
            subject: known.map_or(Subject::OtherMajor, |(_, subject)| subject),
            text: "模拟的事项，没有全文。".to_owned(),
            amount: None,
            annexes: Vec::new(),
        })
    };

    committee.into_iter().chain((0..plan.matters).map(matter)).collect()
}

/// The announced package.
pub(super) fn package(plan: &Plan, rules: &RuleSet, roll: Digest) -> Agenda {
    Agenda {
        version: 3,
        community: "湖光示范小区".to_owned(),
        title: NAME.to_owned(),
        text: "模拟表决，不是真实的选举".to_owned(),
        items: build_agenda_items(plan, rules),
        rules: rules.digest(),
        roll,
        extent: Vec::new(),
        annexes: Vec::new(),
        follows: None,
        paper_only: Some(false),
        ballot: Some(Secrecy::Secret),
        participation_visible: Some(false),
    }
}

fn generate_name(i: u32) -> String {
    let pick = |list: &[&'static str], step: u32| {
        let index = usize::try_from(i.wrapping_mul(step)).unwrap_or_default();
        list.get(index.checked_rem(list.len()).unwrap_or_default()).copied().unwrap_or_default()
    };
    format!("{}{}", pick(&SURNAMES, 5), pick(&GIVEN, 3))
}

/// A random area: usually a flat of 45 to 160 m², sometimes a shop, and rarely a holding of up to
/// 2,000 m².
fn flat_area(rng: &mut ChaCha20Rng) -> u64 {
    match below(rng, 100) {
        0 => below(rng, 180_001).saturating_add(20_000),
        1..5 => below(rng, 8_000).saturating_add(1_500),
        _ => below(rng, 11_500).saturating_add(4_500),
    }
}
