//! The JSON type for what an agenda item means.

use yepiao_assembly::duties::CompanyDecision;
use yepiao_assembly::fund::ShareBasis;
use yepiao_assembly::meaning;

use crate::prelude::*;

/// The effect of an agenda item, independent of its wording. Fields that do not apply to the item's
/// subject are ignored.
#[response]
#[derive(Clone, Copy, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ItemMeaning {
    /// For `property_company`: what is decided if the item passes, which determines the committee's
    /// duties. `plan` settles only how a company will be chosen. The default is `hire` for a
    /// choice. For a matter it is `other`, which leaves the follow-up to the committee.
    company_decision: Option<CompanyDecision>,
    /// For `use_of_fund`, `raising_of_fund` and `rebuilding`: how the cost is divided. `agreement`
    /// requires an attachment, and no shares are calculated. This field is required if the item has
    /// attachments, and is `area` by default otherwise.
    share_basis: Option<ShareBasis>,
}

impl ItemMeaning {
    /// Returns `None` if neither field is set.
    pub(super) fn new(meaning: &meaning::ItemMeaning) -> Option<Self> {
        let meaning::ItemMeaning { company_decision, share_basis, .. } = *meaning;
        (company_decision.is_some() || share_basis.is_some())
            .then_some(Self { company_decision, share_basis })
    }
}

impl From<ItemMeaning> for meaning::ItemMeaning {
    fn from(ItemMeaning { company_decision, share_basis }: ItemMeaning) -> Self {
        Self { company_decision, share_basis, recalled_member: None }
    }
}
