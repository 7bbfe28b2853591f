//! A neighbouring community that already has a committee.

use std::collections::BTreeSet;

use jiff::ToSpan as _;
use serde_json::{Value, json};

use super::roll::FILE;
use crate::cli::CommandError;
use crate::cli::demo::script::api::{Person, list, text};
use crate::cli::demo::script::roll;
use crate::cli::demo::script::staff::{self, Community, HUGUANG, StaffMember, member};
use crate::cli::demo::script::stage::{Stage, day};

const NANHU: Community = Community {
    name: ["南湖示范小区", "Nanhu Estate"],
    address: ["吉林省示范市南湖大路", "Nanhu Road, Demo City, Jilin"],
    ..HUGUANG
};

const DIRECTOR: StaffMember = member(
    "chair",
    "zhuren",
    ["唐文静", "Tang Wenjing"],
    ["南湖示范小区业委会主任", "chair of the committee next door"],
    10,
);
const DEPUTY: StaffMember = member(
    "member",
    "fuzhuren",
    ["许国庆", "Xu Guoqing"],
    ["南湖示范小区业委会副主任", "deputy director of the committee next door"],
    11,
);
pub(super) const STAFF: [StaffMember; 2] = [DIRECTOR, DEPUTY];

/// The committee, whose members own the first flats on the roll.
pub(super) const MEMBERS: [(&str, &str); 5] = [
    (DIRECTOR.name[0], "director"),
    (DEPUTY.name[0], "deputy"),
    ("曹丽华", "member"),
    ("邓小军", "member"),
    ("彭玉兰", "member"),
];

/// The number of floors in building 2.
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

/// Reuses people from the main community's roll. Building 1 is a copy of its first stairwell.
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

fn write_roll() -> String {
    let mut lines = vec!["楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号".to_owned()];
    for owner in list_owners() {
        let phone = owner.phone();
        let Owner { building, stair, room, area, name, id_number } = owner;
        lines.push(format!("{building},{stair},{room},{area},{name},{id_number},{phone}"));
    }

    lines.join("\n")
}

/// Creates the community with its roll and committee. Returns a stage whose chair is the director.
pub(super) fn set_up_community(main: &Stage, password: &str) -> Result<Stage, CommandError> {
    let mut stage = Stage::new(main.url.clone(), main.lang);
    stage.chair = Person::new(&stage.client, &DIRECTOR);

    staff::create_community(&mut stage, &NANHU, &STAFF, password)?;
    roll::import(&stage, &write_roll())?;
    record_term(&stage)?;

    Ok(stage)
}

fn record_term(stage: &Stage) -> Result<(), CommandError> {
    let director = &stage.chair;
    let terms = stage.in_community("terms");
    let ends_on = day(stage.now()?).saturating_add(5.months());
    let term = json!({
        "starts_on": ends_on.saturating_sub(5.years()).tomorrow().unwrap_or_default().to_string(),
        "ends_on": ends_on.to_string(),
        "seats": MEMBERS.len(),
        "members": MEMBERS.map(|(name, office)| json!({ "name": name, "office": office })),
    });
    let term = director.post(&terms, &term)?;

    let seat = list(&term, "members").first().map_or_default(|member| text(member, "id"));
    let link =
        json!({ "name": stage.write(DIRECTOR.name), "account": director.fetch_account_id()? });
    let path = format!("{terms}/{}/members/{seat}", text(&term, "id"));
    director.send("PUT", &path, "\"1\"", &link)?;

    Ok(())
}
