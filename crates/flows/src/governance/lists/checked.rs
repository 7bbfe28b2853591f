//! Responses from owners who were checked in person instead of entering a code.
//!
//! The signed result has a fixed wording, which counts them as responses by phone. The signed table
//! marks each one, and the result's page and printouts add the sentence from this module.

use yepiao_assembly::list::Status;

use crate::base::prelude::*;
use crate::governance::lists::lines::RankedLine;
use crate::owners::pass::Owner;

/// How many voters' final responses relied on an in-person check.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
pub struct CheckedResponses {
    voters: usize,
    /// How many of those voters also had a response that staff entered.
    replacing: usize,
}

impl CheckedResponses {
    pub(super) fn count(lines: &[RankedLine]) -> Self {
        let checked: HashSet<usize> = lines
            .iter()
            .filter(|line| line.status != Status::Replaced && find_device(line).is_some())
            .filter_map(|line| line.voter)
            .collect();
        let entered: HashSet<usize> = lines
            .iter()
            .filter(|line| line.row.entered_by.is_some())
            .filter_map(|line| line.voter)
            .collect();

        Self { voters: checked.len(), replacing: checked.intersection(&entered).count() }
    }

    /// Returns `None` if there were no such responses.
    pub fn describe(self) -> Option<Text<String>> {
        let Self { voters, replacing } = self;
        if voters == 0 {
            return None;
        }

        let mut zh =
            format!("有 {voters} 户经工作人员当面核验后用手机答复或撤回，没有用短信验证。");
        let mut en = format!(
            "Owners who responded or withdrew by phone after an in-person ID check, without an SMS \
             code: {voters}."
        );
        if replacing > 0 {
            zh.push_str(&format!("其中 {replacing} 户另有工作人员登记的答复。"));
            en.push_str(&format!(" Staff also entered a response for {replacing} of them."));
        }
        Some([zh, en])
    }
}

fn find_device(line: &RankedLine) -> Option<&IdentityCheckId> {
    line.content.sender.as_ref()?.device.as_ref()
}

/// Refuses a checked owner if the voter has already responded from another phone. The owner can
/// still sign a paper, and the signed result then discloses the replacement.
pub(super) fn check_may_replace(owner: &Owner, earlier: &[RankedLine]) -> Result<()> {
    let mut from_phones = earlier.iter().filter(|line| line.row.entered_by.is_none());
    if from_phones.all(|line| owner.may_undo(find_device(line))) {
        Ok(())
    } else {
        Err(Refusal::AnsweredOnOtherPhone.into())
    }
}
