//! A realistically messy roll of thirteen voters. It has an ID number mangled by a spreadsheet, a
//! missing area, a deceased owner, a duplicate flat, an unsold flat with a placeholder for its
//! owner, and one owner of sixteen flats.

use serde_json::{Value, json};

use crate::builders::nominations::id_number;
use crate::builders::rolls::set_owners;
use crate::support::server::{Person, Server};

/// The developer's registered name and unified social credit code.
const DEVELOPER: (&str, &str) = ("长春市湖光示范房地产开发有限公司", "91990104MA5HE8CLD9");
/// The number of flats that the landlord owns.
const LANDLORD_FLATS: u64 = 16;
/// The correct data of the single-flat owners. Flat 106 has the phone number that `Server::accept_invitation`
/// gives to all staff.
pub(crate) const OWNERS: [Owner; 11] = [
    Owner { building: "1", room: "101", area: 8050, name: "张三", phone: "13900000001" },
    Owner { building: "1", room: "102", area: 8150, name: "李四", phone: "13900000002" },
    Owner { building: "1", room: "103", area: 8250, name: "王小明", phone: "13900000003" },
    Owner { building: "1", room: "104", area: 8350, name: "欧阳春", phone: "13900000004" },
    Owner { building: "1", room: "105", area: 8450, name: "丁一", phone: "13900000005" },
    Owner { building: "1", room: "106", area: 8550, name: "赵六", phone: "13804312345" },
    Owner { building: "1", room: "107", area: 8650, name: "孙七", phone: "" },
    Owner { building: "2", room: "101", area: 7500, name: "钱八", phone: "13900000008" },
    Owner { building: "2", room: "102", area: 7600, name: "陈九", phone: "13900000009" },
    Owner { building: "2", room: "103", area: 7700, name: "冯十", phone: "13900000010" },
    Owner { building: "2", room: "104", area: 7800, name: "褚林", phone: "13900000011" },
];
/// The owner of sixteen flats, with their combined area.
pub(crate) const LANDLORD: Owner = Owner {
    building: "3",
    room: "101",
    area: LANDLORD_FLATS * 2000,
    name: "吴兰",
    phone: "13900000016",
};
/// The developer's three unsold flats.
pub(crate) const UNSOLD: Owner =
    Owner { building: "4", room: "101", area: 3 * 7000, name: DEVELOPER.0, phone: "" };

/// A voter and the address of their first flat.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Owner {
    pub(crate) building: &'static str,
    pub(crate) room: &'static str,
    /// The area of all their flats, in units of 0.01 m².
    pub(crate) area: u64,
    pub(crate) name: &'static str,
    pub(crate) phone: &'static str,
}

/// Returns the community's total area, in units of 0.01 m².
pub(crate) fn area() -> u64 {
    OWNERS.iter().chain([&LANDLORD, &UNSOLD]).map(|owner| owner.area).sum()
}

fn square_metres(area: u64) -> String {
    format!("{}.{:02}", area / 100, area % 100)
}

/// Builds the roll as a CSV file, with its errors.
fn messy_roll() -> String {
    let mut text =
        "楼栋,单元,房号,专有面积,权利人姓名,证件类型,证件号码,手机号,建设单位持有\n".to_owned();
    let mut row = |building: &str,
                   room: &str,
                   area: &str,
                   name: &str,
                   kind: &str,
                   number: &str,
                   phone: &str,
                   unsold: &str| {
        text.push_str(&format!(
            "{building},1,{room},{area},{name},{kind},{number},{phone},{unsold}\n"
        ));
    };

    let id = "居民身份证";
    for (at, Owner { building, room, area, name, phone }) in OWNERS.iter().enumerate() {
        let area = square_metres(*area);
        let number = id_number(at + 1);
        match *name {
            // A spreadsheet converted this ID number to scientific notation.
            "李四" => row(building, room, &area, name, id, "9.90104E+17", phone, ""),
            "丁一" => row(building, room, "", name, id, &number, phone, ""),
            "陈九" => row(building, room, &area, "陈九（已故）", id, &number, phone, ""),
            "褚林" => {
                row(building, room, &area, name, id, &number, phone, "");
                row(building, room, &area, "卫前", id, &id_number(99), "", "");
            }
            _ => row(building, room, &area, name, id, &number, phone, ""),
        }
    }

    for flat in 0..LANDLORD_FLATS {
        let room = format!("{}{:02}", 1 + flat / 4, 1 + flat % 4);
        row("3", &room, "20.00", LANDLORD.name, id, &id_number(50), LANDLORD.phone, "");
    }

    row("4", "101", "70.00", "未售", "", "", "", "");
    for room in ["102", "103"] {
        row("4", room, "70.00", DEVELOPER.0, "统一社会信用代码", DEVELOPER.1, "", "未售");
    }
    text
}

/// Returns the decisions that resolve a row that needs review.
fn decisions_for(row: &Value) -> Vec<Value> {
    let fix = |column: &str, text: &str| json!({ "action": "fix", "column": column, "text": text });
    let index_of = |name: &str| OWNERS.iter().position(|owner| owner.name == name).unwrap();
    let has_name = |name: &str| {
        row["names"].as_array().unwrap().iter().any(|known| known.as_str().unwrap().contains(name))
    };

    match row["reasons"][0]["code"].as_str().unwrap() {
        "id_lost_digits" => vec![fix("id_number", &id_number(index_of("李四") + 1))],
        "area_missing" => vec![fix("area", &square_metres(OWNERS[index_of("丁一")].area))],
        "owner_deceased" => vec![json!({ "action": "confirm", "code": "owner_deceased" })],
        "owner_placeholder" => vec![
            fix("name", DEVELOPER.0),
            fix("id_number", DEVELOPER.1),
            fix("id_kind", "统一社会信用代码"),
            fix("developer", "未售"),
        ],
        // Dropping this row also resolves its duplicate.
        "unit_twice" if has_name("卫") => {
            vec![json!({ "action": "leave_out", "reason": "已过户" })]
        }
        "unit_twice" => Vec::new(),
        other => panic!("{other}: {row}"),
    }
}

/// A community with its preparatory group and roll version.
pub(crate) struct MessyCommunity<'s> {
    pub(crate) id: String,
    pub(crate) chair: Person<'s>,
    pub(crate) members: [Person<'s>; 2],
    pub(crate) version: String,
}

impl<'s> MessyCommunity<'s> {
    /// Corrects the file's claim that 陈九 has died, so that every owner can vote.
    pub(crate) fn with_everyone_alive(server: &'s Server) -> Self {
        let community = Self::new(server);
        let owners = json!([{ "name": "陈九", "is_deceased": false }]);
        set_owners(&community.chair, &community.id, "2-1-102", &owners);

        let versions = format!("/api/v1/communities/{}/roll/versions", community.id);
        let newest = community.chair.get(&versions).ok(200)["items"][0]["id"].take();
        Self { version: newest.as_str().unwrap().to_owned(), ..community }
    }

    /// Creates the community and imports its roll, resolving every row that needs review.
    pub(crate) fn new(server: &'s Server) -> Self {
        let operator = server.operator();
        // The national rules allow a tie to be broken by a second vote.
        let community = operator.create_community_with_rules("湖光小区", "national");
        let chair = operator.add_staff(&community, "chair");
        let members =
            [chair.add_staff(&community, "member"), chair.add_staff(&community, "member")];

        let import = chair.upload_roll(&community, messy_roll().as_bytes());
        let shown = chair.get(&import);
        let waiting =
            chair.get(&format!("{import}/rows?state=waiting&limit=200")).ok(200)["items"].clone();
        assert_eq!(shown.ok(200)["preview"]["waiting"], 6, "{waiting}");
        let take = |etag: &str| {
            chair
                .request("POST", &format!("{import}/take"))
                .header("If-Match", etag)
                .json(&json!({}))
                .send()
        };
        take(&shown.etag()).problem(409, "rows_wait");

        let mut etag = shown.etag();
        for row in waiting.as_array().unwrap() {
            for mut decision in decisions_for(row) {
                decision["line"] = row["line"].clone();
                let request =
                    chair.request("POST", &format!("{import}/decisions")).header("If-Match", &etag);
                let decided = request.json(&decision).send();
                decided.ok(201);
                etag = decided.etag();
            }
        }

        let version = take(&etag).ok(201)["version"].clone();
        assert_eq!(
            version["without_parking"],
            json!({ "people": 13, "area_centi_m2": area() }),
            "{version}"
        );
        let version = version["id"].as_str().unwrap().to_owned();
        Self { id: community, chair, members, version }
    }
}

/// Finds an owner by name.
pub(crate) fn owner(name: &str) -> &'static Owner {
    OWNERS.iter().find(|owner| owner.name == name).unwrap()
}

pub(crate) fn weight(voters: &[&Owner]) -> Value {
    json!({ "people": voters.len(), "area": voters.iter().map(|voter| voter.area).sum::<u64>() })
}
