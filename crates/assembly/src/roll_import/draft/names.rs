//! Checks a row's names once they are read: whether they could be misread, and who has died.

use super::Draft;
use crate::roll_import::cells::Cells;
use crate::roll_import::code::RowCode;
use crate::roll_import::doubt::Topic;
use crate::roll_import::field::Field;
use crate::roll_import::layout::Mark;
use crate::roll_import::sheet::Markup;
use crate::roll_import::value::name_breaks::OtherReading;
use crate::roll_import::value::{owner, width};

/// Words that may precede "has died" in a remark about the listed owner.
const OWNER_SUBJECTS: [&str; 8] =
    ["", "业主", "户主", "房主", "产权人", "权利人", "本人", "业主本人"];

impl Draft {
    pub(super) fn check_name(&mut self, cells: &Cells<'_>, other_reading: Option<OtherReading>) {
        // An answer may replace the name, which would dismiss any open question about the owner.
        let has_owner_question = self
            .problems
            .iter()
            .any(|wait| matches!(wait.column, Some(Field::Name | Field::Remark)));
        if has_owner_question || cells.is_typed(Field::Name) {
            return;
        }

        let has_picture = cells.list_name_cells().any(|cell| cell.markup == Some(Markup::Picture));
        let (topic, other_names) = match other_reading {
            _ if has_picture => (Topic::NamePicture, Vec::new()),
            Some(other) => (other.topic, other.names),
            None => return,
        };

        let code = RowCode::TwoOwnersUnclear;
        if self.confirmed.contains(&code) {
            self.used.push(code);
            return;
        }

        self.doubts.name_topic = Some(topic);
        self.doubts.other_names = other_names;
        self.flag_for_review(code, Field::Name, &cells.text(Field::Name));
    }

    /// An owner who is marked as deceased cannot vote, so nobody is marked if the file leaves it
    /// unclear who has died.
    pub(super) fn find_deceased(&mut self, cells: &Cells<'_>) {
        if !self.confirmed.contains(&RowCode::OwnerDeceased) {
            return;
        }

        let written: Vec<&str> = cells.list_name_cells().map(|cell| cell.text.as_str()).collect();
        let written = written.join("、");
        let statements = [written.clone(), cells.text(Field::Name), cells.all(Field::Remark)];
        let subjects = owner::list_subjects_of_death(&statements.join("、"));

        let is_about_sole_owner = self.owners.len() == 1
            && (cells.mark() == Some(Mark::Deceased)
                || subjects.iter().any(|subject| OWNER_SUBJECTS.contains(&subject.as_str())));

        for owner in &self.owners {
            let name = width::tight(&owner.name);
            let is_named = subjects.iter().any(|subject| {
                subject.strip_suffix(&name).is_some_and(|title| OWNER_SUBJECTS.contains(&title))
            });
            let is_from_file = width::tight(&written).contains(&name);

            if is_named || (is_about_sole_owner && is_from_file) {
                self.deceased.push(owner.name.clone());
            }
        }
    }
}
