//! Prints and delivers the voting slips.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::api::{Person, list, number, text};
use super::stage::Stage;
use crate::cli::CommandError;

/// A printed voting slip. The demo stores only the fields that a visitor needs.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Slip {
    /// The voter's number in the roll.
    #[serde(skip)]
    pub(crate) number: u64,
    /// The voter's area in 0.01 m².
    #[serde(skip)]
    pub(crate) area: u64,
    #[serde(skip)]
    pub(crate) building: String,
    #[serde(skip)]
    pub(crate) stair: String,
    /// The voter's flat, such as `3-2-101`.
    pub(crate) room: String,
    /// The owner's masked name.
    pub(crate) name: String,
    /// The serial number, such as `ABCD-EFGH`.
    pub(crate) serial: String,
    /// The link in the QR code.
    pub(crate) link: String,
}

impl Slip {
    fn read(printed: &Value) -> Self {
        Self {
            number: number(printed, "number"),
            area: number(printed, "area"),
            building: text(printed, "building"),
            stair: text(printed, "stair"),
            room: text(printed, "room"),
            name: text(printed, "name"),
            serial: text(printed, "serial"),
            link: text(printed, "link"),
        }
    }

    /// Whether the voter is a person and can use an SMS code. Company names are not masked, and
    /// their documents must be checked by staff.
    pub(crate) fn is_personal(&self) -> bool {
        self.name.contains('*')
    }

    /// The link without its origin: `/v/POLL#…`.
    pub(crate) fn path(&self) -> &str {
        self.link.rfind("/v/").and_then(|start| self.link.get(start..)).unwrap_or_default()
    }

    /// Returns a copy of the slip whose link points to `origin`.
    pub(crate) fn at(&self, origin: &str) -> Self {
        Self { link: format!("{origin}{}", self.path()), ..self.clone() }
    }
}

/// Prints the slip of the voter with this number, or all slips. Leaves out any without a link.
pub(crate) fn print(stage: &Stage, voter: Option<u64>) -> Result<Vec<Slip>, CommandError> {
    let printed = stage.chair.post(&stage.in_poll("slips/print"), &json!({ "number": voter }))?;
    let slips = list(&printed, "slips").iter().map(Slip::read);

    Ok(slips.filter(|slip| !slip.link.is_empty()).collect())
}

pub(crate) fn deliver(
    stage: &Stage,
    member: &Person,
    slip: &Slip,
    method: &str,
) -> Result<(), CommandError> {
    let delivery = json!({ "serial": slip.serial, "how": method });

    member.post(&stage.in_poll("slips/deliveries"), &delivery)?;
    Ok(())
}
