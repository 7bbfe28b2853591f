//! Starts a roll import from JSON rows instead of a file.

use actix_web::web;
use yepiao_assembly::pasted::clean_line;
use yepiao_assembly::roll_import::{Field, RowCode, Waiting};
use yepiao_election::roll::UnitUse;
use yepiao_flows::accounts::program_tokens::Scope;
use yepiao_flows::owners::rolls::complete::ReplaceOptions;
use yepiao_flows::owners::rolls::upload;
use yepiao_flows::{Explanation, InvalidField};
use yepiao_server::HandlerError;
use yepiao_server::http::body::parse_json;
use yepiao_server::prelude::*;
use yepiao_store::TextEnum as _;

use super::imports::{RollImport, start_import};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "imports", {
        import_rows: Access::community(Permission::ImportRoll).open_to(Scope::Roll),
    });
}

/// The owners of a community.
#[request]
struct OwnerRows {
    /// One row for each owner of each unit.
    #[schema(min_items = 1, max_items = 99999)]
    rows: Vec<OwnerRow>,
    /// Whether to make the rows the next version of the roll in this call. They then need no
    /// `id_number`, and an owner without one keeps the number that the roll has.
    #[serde(default)]
    #[schema(default = false)]
    take: bool,
    /// With `take`, whether units that the rows omit stay on the roll unchanged.
    #[serde(default)]
    #[schema(default = false)]
    keep_others: bool,
    /// With `take`, the maximum number of units that may be removed because the rows omit them.
    #[serde(default)]
    #[schema(default = 0, maximum = 100000)]
    most_removed: usize,
}

/// One owner of one unit. For co-owners, repeat the unit and give each owner a `share`.
#[request]
struct OwnerRow {
    /// The building (楼栋).
    #[schema(min_length = 1, example = "1")]
    building: String,
    /// The stairwell (单元), if the unit is in one.
    stair: Option<String>,
    /// The room number (房号).
    #[schema(min_length = 1, example = "101")]
    room: String,
    /// The default is `residential`, unless the address indicates another use.
    #[serde(rename = "use")]
    purpose: Option<UnitUse>,
    /// The area of the whole unit, in 0.01 m².
    #[schema(example = 7050)]
    area_centi_m2: u32,
    /// Where the area comes from: `register`, `survey` or `contract`.
    area_basis: Option<String>,
    /// The number of the title deed.
    certificate: Option<String>,
    /// The owner's name. Rows without one need a single decision for all of them: the answer
    /// `owner_unknown` with `alike`. They never remove a name that the roll has.
    name: Option<String>,
    /// The kind of ID document in Chinese, such as `护照`. ID cards and companies do not need it.
    id_kind: Option<String>,
    /// The number of the ID document. Unless you set `take`, a row without one needs review.
    id_number: Option<String>,
    /// The owner's mobile number.
    /// Seven or eight digits are kept as a landline, which receives no SMS. Unreadable numbers are
    /// left out, and listed by `GET …/imports/{import}/corrections`.
    phone: Option<String>,
    /// A co-owner's share, such as `50%`.
    share: Option<String>,
    /// `unsold` or `undelivered`, if the developer holds the unit.
    developer: Option<String>,
    /// The name of the co-owner who votes for the unit.
    representative: Option<String>,
    /// The name of a minor's guardian.
    guardian: Option<String>,
    /// A remark, which is checked like one in a spreadsheet.
    remark: Option<String>,
}

impl OwnerRow {
    fn into_cells(self) -> Vec<(Field, String)> {
        let area = self.area_centi_m2;
        let square_metres = format!("{}.{:02}", area.div_euclid(100), area.rem_euclid(100));

        let cells = [
            (Field::Building, Some(self.building)),
            (Field::Stair, self.stair),
            (Field::Room, Some(self.room)),
            (Field::Use, self.purpose.map(|purpose| purpose.as_str().to_owned())),
            (Field::Area, Some(square_metres)),
            (Field::AreaBasis, self.area_basis),
            (Field::Certificate, self.certificate),
            (Field::Name, self.name),
            (Field::IdKind, self.id_kind),
            (Field::IdNumber, self.id_number),
            (Field::Phone, self.phone),
            (Field::Share, self.share),
            (Field::Developer, self.developer),
            (Field::Representative, self.representative),
            (Field::Guardian, self.guardian),
            (Field::Remark, self.remark),
        ];
        cells.into_iter().filter_map(|(field, value)| Some((field, value?))).collect()
    }
}

fn read_rows(body: &[u8]) -> Result<(upload::File, Option<ReplaceOptions>)> {
    let OwnerRows { rows, take, keep_others, most_removed } = parse_json(body)?;
    if !take && (keep_others || most_removed > 0) {
        let expected = [
            "填了 keep_others 或 most_removed 时应为 true",
            "Must be true if you set keep_others or most_removed",
        ];
        return Err(HandlerError::malformed("/take", expected));
    }
    if rows.is_empty() {
        let expected = ["至少要有一行", "Expected at least one row"];
        return Err(HandlerError::malformed("/rows", expected));
    }

    // The importer would complete a blank address from the row above, as it does for merged cells.
    for (index, row) in rows.iter().enumerate() {
        for (field, value) in [("building", &row.building), ("room", &row.room)] {
            if clean_line(value).is_empty() {
                let pointer = format!("/rows/{index}/{field}");
                return Err(HandlerError::malformed(&pointer, ["不能为空", "Must not be empty"]));
            }
        }
    }

    let rows: Vec<_> = rows.into_iter().map(OwnerRow::into_cells).collect();
    let mut file = upload::from_rows(body, &rows)?;
    if !take {
        return Ok((file, None));
    }

    file.accept_blank_ids();
    let options = ReplaceOptions {
        keep_other_units: keep_others,
        max_removed_units: most_removed,
        ..ReplaceOptions::default()
    };
    Ok((file, Some(options)))
}

/// The error for rows that were sent with `take` but need review. `import` is the import's path.
pub(super) fn explain_waiting_rows(waiting: &[Waiting], import: &str) -> Error {
    const MAX_LISTED: usize = 100;
    const FIRST_LINE: u32 = 2;

    let to_field = |row: &Waiting| {
        let pointer = match (row.at.line.checked_sub(FIRST_LINE), row.column) {
            (None, _) => "/rows".to_owned(),
            (Some(index), None | Some(Field::Address | Field::Ignored)) => format!("/rows/{index}"),
            (Some(index), Some(Field::Area)) => format!("/rows/{index}/area_centi_m2"),
            (Some(index), Some(field)) => format!("/rows/{index}/{}", field.key()),
        };
        InvalidField {
            pointer,
            code: row.code.into(),
            messages: describe_problem(row.code).map(str::to_owned),
        }
    };
    let messages = [
        format!("名册没有改动。请改正 errors 里的行再提交，或者到 {import} 逐项处理"),
        format!(
            "The roll has not changed. Correct the rows in “errors” and send all rows again, or \
             review them at {import}"
        ),
    ];
    let fields = waiting.iter().take(MAX_LISTED).map(to_field).collect();
    Error::Explained(Refusal::RowsWait, Box::new(Explanation { messages, latest: None, fields }))
}

/// Describes a row's problem in terms of its JSON fields, without repeating their values.
const fn describe_problem(code: RowCode) -> Text {
    match code {
        RowCode::IdLostDigits | RowCode::IdMissing => {
            ["id_number 不完整", "id_number is incomplete"]
        }
        RowCode::IdCheckDigit => {
            ["id_number 的位数或校验码不对", "id_number has the wrong length or check digit"]
        }
        RowCode::AreaMissing | RowCode::AreaNotPositive => {
            ["area_centi_m2 要大于零", "area_centi_m2 must be greater than zero"]
        }
        RowCode::AreaImplausible => [
            "area_centi_m2 不像这种用途的面积；单位是 0.01 平方米",
            "area_centi_m2 is unusual for this use. Its unit is 0.01 m²",
        ],
        RowCode::UnitTwice => [
            "同一套房有几行；共有的请各填 share，面积要相同",
            "This unit has several rows. Give co-owners the same area and a share each",
        ],
        RowCode::UnitMissing => [
            "building、stair 或 room 不像地址",
            "building, stair or room is not a plausible address",
        ],
        RowCode::OwnerPlaceholder => [
            "name 不是姓名，或者 remark 说这一行已经失效",
            "name is not a name, or remark says that the row is outdated",
        ],
        RowCode::OwnerMissing => ["没有 name", "name is missing"],
        RowCode::OwnerDeceased => ["写着业主已去世", "The owner is marked as deceased"],
        RowCode::MinorWithoutGuardian => {
            ["业主不满 18 岁，要填 guardian", "The owner is younger than 18 and needs a guardian"]
        }
        RowCode::TwoOwnersUnclear => [
            "name 与 id_number 对不上；请每人一行",
            "name and id_number do not match. Send one row for each owner",
        ],
        RowCode::ColumnUnknown => ["有一个值认不出", "One of the values was not recognised"],
    }
}

/// Import owners from JSON rows.
///
/// With `take`, the rows become the next version of the roll, whose id is the response's `roll`. If
/// some need review, you get `rows_wait`, and the import stays open at the URL in `Location`.
/// Without `take`, rows that lack an ID number need review too, and the roll does not change until
/// you call `POST …/imports/{import}/take`.
///
/// The rows go through the same checks as a spreadsheet, and the body may be as large: 16 MiB.
/// Reports refer to `rows[0]` as line 2, as if line 1 held the headings. Only the chair and members
/// may do this.
#[route(POST, "/api/v1/communities/{community}/roll/import-rows")]
#[operation_id = "begin_with_rows"]
#[accepts(OwnerRows)]
#[responds(201, "The import", RollImport, headers("Location", "ETag"))]
async fn import_rows(call: StaffCall, payload: web::Payload) -> Answer {
    let media_type = call.header("content-type").and_then(|value| value.split(';').next());
    let is_json =
        media_type.is_some_and(|name| name.trim().eq_ignore_ascii_case("application/json"));

    let read = move |body: &[u8]| if is_json { read_rows(body) } else { Err(Code::NotJson.into()) };
    start_import(call, payload, read).await
}
