//! Identifies the member whom a recall (罢免) is about.

use yepiao_assembly::meaning::PollMeaning;
use yepiao_assembly::term::{Member, Term};
use yepiao_election::outcome::Subject;
use yepiao_election::package::AgendaItem;

/// An agenda item that proposes to recall a member.
pub(crate) struct RecallItem<'p> {
    pub(crate) position: usize,
    title: &'p str,
    /// `None` if an earlier release stored the item, or if it has not been saved yet.
    member_id: Option<&'p str>,
}

impl RecallItem<'_> {
    /// Whether this item recalls `member`. Comparing ids protects a later member with the same
    /// name. The title must also match, because owners see only the title, and nobody may lose a
    /// seat through a ballot that names somebody else.
    pub(crate) fn is_about(&self, term: &Term, member: &Member) -> bool {
        // Entering the committee again gives everybody a new id, which must not end a recall.
        let member_id = self.member_id.filter(|id| term.find_member(id).is_some());
        member_id.is_none_or(|id| id == member.id) && self.title == member.recall_title()
    }

    pub(crate) fn find_sitting<'t>(&self, term: &'t Term) -> Option<&'t Member> {
        term.sitting().find(|member| self.is_about(term, member))
    }
}

pub(crate) fn list_recalls<'p>(
    items: &'p [AgendaItem],
    meaning: &'p PollMeaning,
) -> Vec<RecallItem<'p>> {
    let mut recalls = Vec::new();
    for (position, item) in items.iter().enumerate() {
        if let AgendaItem::Matter(matter) = item
            && matter.subject == Subject::Committee
        {
            let member_id = meaning.of_item(position).recalled_member.as_deref();
            recalls.push(RecallItem { position, title: &matter.title, member_id });
        }
    }
    recalls
}
