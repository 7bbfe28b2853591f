//! Finds the documents and submissions that describe a result which has since changed.
//!
//! Nothing is marked when the result changes. Instead, the result that was in force at the time of
//! an upload is compared with the current one, so revoking an annulment makes the earlier documents
//! valid again.

use yepiao_assembly::filing::{MEMBERS_FOLDER, ResultPart, list_keys};
use yepiao_election::ruling::{Remedy, Ruling as Correction};
use yepiao_store::base::file::File;
use yepiao_store::voting::tie_lot;

use crate::voting::convening::chronology::{self, Position};
use crate::voting::convening::documents;
use crate::voting::convening::memos::Memo;
use crate::voting::convening::polls::signed_result::{
    ItemKind, SignedResult, Total, parse_payload,
};
use crate::voting::convening::prelude::*;
use crate::voting::reports::filing::{OfficeEvent, OfficeExchange};
use crate::voting::results::{counting, rulings};

#[derive(PartialEq, Eq)]
struct ItemFigures {
    kind: ItemKind,
    totals: Vec<Total>,
    /// The winners by the figures, even if the item is annulled.
    elected: BTreeSet<usize>,
    is_annulled: bool,
}

/// What one certificate says.
#[derive(Default, PartialEq, Eq)]
struct Figures(Vec<ItemFigures>);

impl Figures {
    fn parse(certificate: &str) -> Result<Self> {
        let result: SignedResult = parse_payload(certificate)?;

        let mut items = Vec::new();
        for (position, item) in result.items.iter().enumerate() {
            let votes = item.options.iter().map(|option| option.votes.both);
            let ballots = &item.turnout.both;
            items.push(ItemFigures {
                kind: item.kind,
                totals: votes.chain([ballots.blank, ballots.invalid]).collect(),
                elected: item.readings.by_rule.elected.iter().copied().collect(),
                is_annulled: result.annulled.contains(&position),
            });
        }
        Ok(Self(items))
    }

    fn election(&self) -> Option<&ItemFigures> {
        self.0.iter().find(|item| item.kind == ItemKind::Committee)
    }

    fn winners(&self) -> Option<&BTreeSet<usize>> {
        self.election().map(|item| &item.elected)
    }

    fn agrees_with(&self, other: &Self, part: ResultPart) -> bool {
        match part {
            ResultPart::Everything => self == other,
            ResultPart::Election => self.election() == other.election(),
            ResultPart::Winners => self.winners() == other.winners(),
        }
    }
}

/// A result that a correction has replaced.
struct Superseded {
    figures: Figures,
    until: Position,
    corrected_at: Timestamp,
}

/// The changes to a poll's result since its count.
#[derive(Default)]
pub struct Revisions {
    /// Oldest first.
    superseded: Vec<Superseded>,
    current: Figures,
    /// When a tie was broken by lot.
    drawn: Option<Position>,
    /// When each file or exchange with the office was last recorded, by its id.
    recorded: HashMap<String, Position>,
}

impl Revisions {
    pub fn load(ctx: &mut Context<'_>, poll: &Poll) -> Result<Self> {
        let id = &poll.row.id;
        let corrections = counting::list_corrections(ctx, id)?;
        if corrections.is_empty() && tie_lot::find(ctx.conn, id)?.is_none() {
            return Ok(Self::default());
        }

        Ok(Self {
            superseded: list_superseded(ctx, poll, &corrections)?,
            current: Figures::parse(&counting::certified_result(ctx, id)?.certificate)?,
            drawn: chronology::find_last(ctx, poll, Action::DrawSeeded)?,
            recorded: chronology::list_additions(ctx, poll)?.into_iter().collect(),
        })
    }

    /// Whether this part of the result has changed since a file or an exchange was recorded.
    fn has_changed_since(&self, id: &str, part: ResultPart) -> bool {
        let Some(&position) = self.recorded.get(id) else { return false };
        if part == ResultPart::Election && self.drawn.is_some_and(|drawn| position < drawn) {
            return true;
        }

        let result_then = self.superseded.iter().find(|result| position < result.until);
        result_then.is_some_and(|result| !result.figures.agrees_with(&self.current, part))
    }

    pub fn is_file_outdated(&self, folder: &str, file: &File) -> bool {
        let mut parts = list_keys(folder).filter_map(ResultPart::stated_in);
        parts.any(|part| self.has_changed_since(&file.id, part))
    }

    /// Whether the office received or accepted a result that has since been corrected.
    pub fn is_exchange_outdated(&self, exchange: &Memo<OfficeExchange>) -> bool {
        matches!(exchange.content.event, OfficeEvent::HandedIn | OfficeEvent::Accepted)
            && self.has_changed_since(&exchange.id, ResultPart::Everything)
    }

    /// Returns when a recount changed who is elected, if one did.
    pub(crate) fn find_change_of_winners(&self) -> Option<Timestamp> {
        self.superseded
            .iter()
            .rfind(|result| !result.figures.agrees_with(&self.current, ResultPart::Winners))
            .map(|result| result.corrected_at)
    }

    /// Whether the current winners have signed a member list. It shows that they have met, even if
    /// its figures are outdated.
    pub(crate) fn has_list_by_winners(&self, ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
        let mut lists = Vec::new();
        for folder in documents::list_folders_of(ctx, poll, MEMBERS_FOLDER)? {
            lists.extend(documents::list_all(ctx, poll, &folder)?);
        }
        Ok(lists.iter().any(|file| !self.has_changed_since(&file.id, ResultPart::Winners)))
    }
}

fn list_superseded(
    ctx: &mut Context<'_>,
    poll: &Poll,
    corrections: &[Correction],
) -> Result<Vec<Superseded>> {
    let rulings = rulings::list_public(ctx, poll)?;
    let confirmations = chronology::list_confirmations(ctx, poll)?;
    let find_confirmation = |index: usize| {
        let ruling = rulings.iter().find(|ruling| ruling.correction == Some(index))?;
        confirmations.get(&ruling.number).copied()
    };

    let mut superseded = Vec::new();
    for (index, correction) in corrections.iter().enumerate() {
        // A recount takes effect when its sheet is sealed, and a poll has only one recount.
        let until = if matches!(correction.remedy, Remedy::Recount { .. }) {
            chronology::find_last(ctx, poll, Action::PaperSheetSealed)?
        } else {
            find_confirmation(index)
        };

        superseded.push(Superseded {
            figures: Figures::parse(&correction.superseded)?,
            until: until.unwrap_or_default(),
            corrected_at: Timestamp::try_from(correction.time)?,
        });
    }
    Ok(superseded)
}
