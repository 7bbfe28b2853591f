//! The owner roll (业主名册): imports, versions and units.

mod card;
mod causes;
mod columns;
mod decisions;
mod flat;
mod import_changes;
mod imports;
mod json_rows;
mod names;
mod namesakes;
mod offers;
mod official_totals;
mod paging;
mod questions;
mod rows;
mod stairs;
mod template;
pub(super) mod units;
mod versions;
mod views;
mod voters;
mod words;

use yepiao_server::Router;

pub(crate) fn routes(router: &mut Router) {
    template::routes(router);
    imports::routes(router);
    json_rows::routes(router);
    rows::routes(router);
    decisions::routes(router);
    causes::routes(router);
    offers::routes(router);
    columns::routes(router);
    questions::routes(router);
    import_changes::routes(router);
    versions::routes(router);
    namesakes::routes(router);
    official_totals::routes(router);
    units::routes(router);
    flat::routes(router);
    stairs::routes(router);
    card::routes(router);
    voters::routes(router);
    words::routes(router);
}
