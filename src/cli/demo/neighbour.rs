//! A neighbouring community whose committee's term is about to end. Visitors register, stand for
//! election and vote for themselves here.

use std::collections::BTreeSet;

use jiff::ToSpan as _;
use serde_json::{Value, json};

use super::between::today;
use super::days::PLACE;
use super::folder::Neighbour;
use super::people::{DEPUTY, NEIGHBOUR, Person, STAFF, list, text};
use super::roll::FILE;
use super::skip::neighbours::complete_form;
use super::stage::Stage;
use super::timeline::{self, create_community, import_roll};
use crate::cli::CommandError;

/// The committee, whose members own the first flats on the roll.
pub(super) const MEMBERS: [(&str, &str); 5] = [
    (NEIGHBOUR.name, "director"),
    (DEPUTY.name, "deputy"),
    ("曹丽华", "member"),
    ("邓小军", "member"),
    ("彭玉兰", "member"),
];

/// The visitor's rivals: name, sex, year of birth, occupation and résumé.
const RIVALS: [(&str, &str, u16, &str, &str); 5] = [
    ("刘杰", "male", 1985, "电工", "常帮邻居修电路。"),
    ("汤祥", "male", 1953, "退休工程师", "在小区住了二十年。"),
    ("钱涛思", "female", 1978, "会计师", "帮业委会核对过三年的账。"),
    ("罗玉芳", "female", 1969, "中学教师", "每年组织邻里节。"),
    ("叶东雪", "female", 1984, "律师", "义务调解邻里纠纷。"),
];

/// The number of floors in building 2. It houses enough owners that the election's totals do not
/// reveal anyone's choices.
const TOWER_FLOORS: u8 = 28;
/// The areas of the flats on each landing of building 2.
const TOWER_AREAS: [&str; 4] = ["97.89", "81.33", "81.33", "97.89"];

pub(super) struct Owner {
    building: &'static str,
    stair: &'static str,
    room: String,
    area: &'static str,
    name: &'static str,
    id_number: &'static str,
}

impl Owner {
    /// Reads a line of the main community's roll, unless its owner is a company.
    fn parse(line: &'static str) -> Option<Self> {
        let cells: Vec<&str> = line.split(',').collect();
        let &[building, stair, room, _, area, _, _, name, "居民身份证", id_number, ..] =
            cells.as_slice()
        else {
            return None;
        };

        Some(Self { building, stair, room: room.to_owned(), area, name, id_number })
    }

    fn unit(&self) -> Value {
        json!({ "building": self.building, "stair": self.stair, "room": self.room })
    }

    pub(super) fn identity(&self) -> Value {
        json!({ "unit": self.unit(), "name": self.name })
    }

    pub(super) fn phone(&self) -> String {
        let prefix = if self.building == "1" { "199000" } else { "199002" };
        format!("{prefix}{}{:0>4}", self.stair, self.room)
    }
}

/// Reuses people from the main community's roll. Building 1 is a copy of its first stairwell
/// without flat 501, which the tour suggests to the visitor.
pub(super) fn list_owners() -> Vec<Owner> {
    let mut names = BTreeSet::new();
    let (mut owners, others): (Vec<Owner>, Vec<Owner>) = FILE
        .lines()
        .filter_map(Owner::parse)
        .filter(|owner| names.insert(owner.name))
        .partition(|owner| owner.building == "1" && owner.stair == "1");

    for (owner, (name, _)) in owners.iter_mut().zip(MEMBERS) {
        owner.name = name;
    }

    let mut others = others.into_iter();
    for stair in ["1", "2"] {
        for floor in 1..=TOWER_FLOORS {
            for ((area, door), person) in TOWER_AREAS.into_iter().zip(1_u8..).zip(&mut others) {
                let room = format!("{floor}{door:02}");
                owners.push(Owner { building: "2", stair, room, area, ..person });
            }
        }
    }

    owners
}

pub(super) fn is_rival(candidate: &str) -> bool {
    RIVALS.iter().any(|(name, ..)| *name == candidate)
}

fn write_roll() -> String {
    let mut lines = vec!["楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号".to_owned()];
    for owner in list_owners() {
        let phone = owner.phone();
        let Owner { building, stair, room, area, name, id_number } = owner;
        lines.push(format!("{building},{stair},{room},{area},{name},{id_number},{phone}"));
    }

    lines.join("\n")
}

/// The neighbouring community's staff. The director is both the chair and the second reviewer. The
/// remaining roles are filled by the main community's staff when they are needed.
pub(super) fn staff<'c>(main: &Stage<'c>, neighbour: &Neighbour) -> Stage<'c> {
    let [operator, _, _, _, others @ ..] = &STAFF;
    let offices = [operator, &NEIGHBOUR, &DEPUTY, &NEIGHBOUR].into_iter().chain(others);

    let mut stage = Stage::new(main.client, main.lang, false);
    stage.people = offices.map(|office| Person::new(main.client, office)).collect();
    stage.community.clone_from(&neighbour.community);
    stage.poll.clone_from(&neighbour.poll);

    stage
}

/// Creates the community and publishes the roll for its next election.
pub(super) fn set_up_community(
    main: &Stage<'_>,
    password: &str,
) -> Result<Neighbour, CommandError> {
    let community = create_community(main, "南湖示范小区", "吉林省示范市南湖大路", PLACE)?;
    let mut stage = staff(main, &Neighbour { community, ..Neighbour::default() });
    for office in [&NEIGHBOUR, &DEPUTY] {
        let link = text(&stage.invitation(office)?, "link");
        Person::join(stage.client, office, password, &link)?;
    }

    let version = import_roll(&stage, stage.chair()?, &stage.community, &write_roll())?;
    record_term(&stage)?;

    let agenda = json!({
        "title": "南湖示范小区业主委员会换届选举",
        "convener": "renewal_group",
        "items": [{
            "type": "committee",
            "title": "选举业主委员会委员",
            "scope": "whole",
            "seats": MEMBERS.len()
        }]
    });
    let poll = stage.chair()?.post(&format!("{}/polls", stage.community), &agenda)?;
    stage.poll = text(&poll, "id");

    timeline::set_contact(&stage)?;
    stage.step("publish-roll", &json!({ "roll_version": version }))?;
    timeline::notice(&stage, "roll", &[])?;

    Ok(Neighbour { community: stage.community, poll: stage.poll, ..Neighbour::default() })
}

fn record_term(stage: &Stage<'_>) -> Result<(), CommandError> {
    let director = stage.chair()?;
    let terms = format!("{}/terms", stage.community);
    let ends_on = today(stage)?.saturating_add(5.months());
    let term = json!({
        "starts_on": ends_on.saturating_sub(5.years()).tomorrow().unwrap_or_default().to_string(),
        "ends_on": ends_on.to_string(),
        "seats": MEMBERS.len(),
        "members": MEMBERS.map(|(name, office)| json!({ "name": name, "office": office })),
    });
    let term = director.post(&terms, &term)?;

    let seat = list(&term, "members").first().map(|member| text(member, "id")).unwrap_or_default();
    let (account, _) = director.get("api/v1/me")?;
    let link = json!({ "name": NEIGHBOUR.name, "account": text(&account, "id") });
    let path = format!("{terms}/{}/members/{seat}", text(&term, "id"));
    director.send("PUT", &path, "\"1\"", &link)?;

    Ok(())
}

/// Opens nominations today, so that they are still open after the main community's count.
pub(super) fn open_nominations(stage: &Stage<'_>) -> Result<(), CommandError> {
    stage.step("open-nomination", &json!({}))?;
    timeline::notice(stage, "call_for_candidates", &[])?;

    let nominees: Vec<Value> = list_owners().iter().filter_map(to_nominee).collect();
    timeline::nominations(stage, &nominees, &[])?;

    Ok(())
}

fn to_nominee(owner: &Owner) -> Option<Value> {
    let (name, sex, year, occupation, resume) =
        RIVALS.into_iter().find(|(name, ..)| *name == owner.name)?;
    let form = complete_form(json!({
        "sex": sex,
        "birth": { "year": year, "month": 6 },
        "occupation": occupation,
        "resume": resume,
    }));

    Some(json!({ "unit": owner.unit(), "name": name, "phone": owner.phone(), "form": form }))
}
