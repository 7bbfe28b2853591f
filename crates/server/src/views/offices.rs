//! Subdistrict offices and districts.

use yepiao_macros::response;
use yepiao_store::accounts::office::{Office, OfficeKind};

/// A subdistrict office 街道 or a district 区.
#[response(as = SupervisingOffice)]
pub struct OfficeView {
    id: String,
    kind: OfficeKind,
    name: String,
    /// The id of a subdistrict office's district.
    district: Option<String>,
    /// The address at which owners can visit the office.
    address: Option<String>,
}

impl From<&Office> for OfficeView {
    fn from(office: &Office) -> Self {
        let address = Some(office.address.clone()).filter(|address| !address.is_empty());
        Self {
            id: office.id.to_string(),
            kind: office.kind,
            name: office.name.clone(),
            district: office.district_id.clone().map(String::from),
            address,
        }
    }
}
