//! Starts a roll import from JSON rows instead of a file.

use actix_web::web;
use serde::Deserialize;
use utoipa::ToSchema;
use yepiao_assembly::roll_import::Field;
use yepiao_election::roll::UnitUse;
use yepiao_flows::Permission;
use yepiao_flows::accounts::program_tokens::Scope;
use yepiao_flows::owners::rolls::upload;
use yepiao_server::http::body::parse_json;
use yepiao_server::{
    Access, Answer, Code, CommunityPath, HandlerError, PathParams, Result, Router, StaffCall,
    add_routes,
};
use yepiao_store::TextEnum as _;

use super::imports::{RollImport, start_import};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "imports", {
        import_rows: Access::community(Permission::ImportRoll).open_to(Scope::Roll),
    });
}

/// The owners of a community.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct OwnerRows {
    /// One row for each owner of each unit.
    #[schema(min_items = 1, max_items = 99999)]
    rows: Vec<OwnerRow>,
}

/// One owner of one unit. For co-owners, repeat the unit and give each owner a `share`.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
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
    /// The number of the ID document. A row without one needs review.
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

fn read_rows(body: &[u8]) -> Result<upload::File> {
    let OwnerRows { rows } = parse_json(body)?;
    if rows.is_empty() {
        return Err(HandlerError::malformed(
            "/rows",
            ["至少要有一行", "Expected at least one row"],
        ));
    }

    // The importer would complete a blank address from the row above, as it does for merged cells.
    for (index, row) in rows.iter().enumerate() {
        for (field, value) in [("building", &row.building), ("room", &row.room)] {
            if value.trim().is_empty() {
                let pointer = format!("/rows/{index}/{field}");
                return Err(HandlerError::malformed(&pointer, ["不能为空", "Must not be empty"]));
            }
        }
    }

    let rows: Vec<_> = rows.into_iter().map(OwnerRow::into_cells).collect();
    Ok(upload::from_rows(body, &rows)?)
}

/// Send owners as JSON rows and start an import.
///
/// The rows go through the same checks as a spreadsheet, and the body may be as large: 16 MiB.
/// Reports refer to `rows[0]` as line 2, as if line 1 held the headings. The roll does not change
/// yet: finish with `POST …/imports/{import}/take`. Only the chair and members may do this.
///
/// Some rows need a decision first, such as those without an ID number. List the problems with
/// `GET …/imports/{import}/causes`, and resolve each with `POST …/causes/decisions`.
#[utoipa::path(
    post,
    path = "/api/v1/communities/{community}/roll/import-rows",
    operation_id = "begin_with_rows",
    request_body = OwnerRows,
    responses((
        status = 201,
        description = "The import",
        body = RollImport,
        headers(("Location" = String), ("ETag" = String))
    ))
)]
async fn import_rows(
    call: StaffCall,
    path: PathParams<CommunityPath>,
    payload: web::Payload,
) -> Answer {
    let media_type = call.header("content-type").and_then(|value| value.split(';').next());
    let is_json =
        media_type.is_some_and(|name| name.trim().eq_ignore_ascii_case("application/json"));

    let read = move |body: &[u8]| if is_json { read_rows(body) } else { Err(Code::NotJson.into()) };
    start_import(call, path, payload, read).await
}
