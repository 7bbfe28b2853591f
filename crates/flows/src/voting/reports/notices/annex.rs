//! Attachments: the documents that a notice refers to and that are printed with it. A document is
//! omitted if the poll has a newer version of it, or if its publication period is over.

use std::sync::Arc;

use yepiao_assembly::notice::Kind;
use yepiao_election::certificate::public::{PublicDecision, PublicItem, describe_ranking};
use yepiao_election::language::Language;
use yepiao_election::outcome::Subject;
use yepiao_election::package::AgendaItem;
use yepiao_election::record::Edition;
use yepiao_election::strike::Strike;

use crate::owners::masked_lists::MaskedList;
use crate::voting::convening::notice_records::Notice;
use crate::voting::convening::polls::signed_result::{ItemTotals, Verdict};
use crate::voting::convening::prelude::*;
use crate::voting::convening::shares::{self, ShareTable};
use crate::voting::reports::filing::figures::{self, CertifiedTotals};
use crate::voting::results::{counting, disclosure, exact_figures, headline, ties};

/// The reader for whom the attachments are loaded.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Audience {
    /// The public. It can see the roll only during the roll's publication period.
    Public,
    /// Staff who may see the roll. They can get it at any time, because its publication period
    /// restarts if it is posted late.
    Staff,
    /// The filing office. It gets the roll as a detailed table (明细表).
    Office,
}

/// A document that a notice refers to.
pub enum Annex {
    Roll(Arc<MaskedList>, Digest),
    /// The current drafts of the owners' rules, with their titles.
    Drafts(Vec<(String, String)>),
    /// The texts of all items, with their titles.
    Items(Vec<(String, String)>),
    /// The list of the poll's attached files.
    Files,
    /// The poll's candidates, with the digest of their list.
    Candidates(Digest),
    /// A sample paper ballot, with no voter filled in.
    SampleBallot,
    /// Each unit's share of the costs.
    Shares(Arc<ShareTable>),
    Result(Box<ResultFigures>),
    /// The voters who took part.
    Participants(Arc<MaskedList>),
}

/// A poll's result, including the ties that were later decided by a random draw.
pub struct ResultFigures {
    pub figures: CertifiedTotals,
    /// Labels of the candidates who won a seat by drawing lots.
    pub elected_by_lot: Vec<String>,
    /// Labels of the candidates who became alternates by drawing lots.
    pub alternates_by_lot: Vec<String>,
    /// The candidates who withdrew or were removed.
    pub strikes: Vec<Strike>,
    /// Explains an order of candidates that the public head counts do not.
    pub ranking_remark: Option<&'static str>,
    /// The reason for a warning, in a few Chinese words.
    pub headline_warning: Option<String>,
}

impl ResultFigures {
    /// Describes in a few words what the candidate at `position` has won.
    pub fn label_candidate(&self, item: &ItemTotals, position: usize) -> &'static str {
        if let Some(strike) = self.strikes.iter().find(|strike| strike.candidate == position) {
            return strike.cause.describe(Language::Chinese);
        }

        let outcome = &item.readings.by_rule;
        let is_among = |names: &[String], candidate: usize| {
            item.options.get(candidate).is_some_and(|option| names.contains(&option.name))
        };
        let has_won_draw = |candidate: &usize| {
            is_among(&self.elected_by_lot, *candidate)
                || is_among(&self.alternates_by_lot, *candidate)
        };
        let open_tie = outcome.ties.iter().find(|tie| {
            tie.candidates.contains(&position) && !tie.candidates.iter().any(has_won_draw)
        });
        let is_elected = outcome.elected.contains(&position);
        let is_alternate = outcome.alternates.contains(&position);

        match open_tie {
            Some(tie) if tie.seats > 0 => "得票相同，席位待定",
            Some(_) if is_alternate => "候补，次序待定",
            Some(_) => "得票相同，候补待定",
            None if item.is_annulled() => "已撤销",
            None if is_elected && outcome.verdict == Verdict::TooFewElected => "过半，不就任",
            None if is_elected => "当选",
            None if is_among(&self.elected_by_lot, position) => "抽签当选",
            None if is_alternate || is_among(&self.alternates_by_lot, position) => "候补",
            None => "未当选",
        }
    }
}

/// Reads the result as it may be posted.
pub fn read_result(ctx: &mut Context<'_>, poll: &Poll) -> Result<ResultFigures> {
    let figures = figures::read(ctx, poll)?;
    complete_result(ctx, poll, figures)
}

/// Reads the result with its exact areas, if the caller may see them.
pub fn read_exact_result(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<ResultFigures> {
    exact_figures::check_may_see_totals(ctx, access, poll)?;
    let figures = figures::read_edition(ctx, poll, Edition::Full)?;
    complete_result(ctx, poll, figures)
}

fn complete_result(
    ctx: &mut Context<'_>,
    poll: &Poll,
    mut figures: CertifiedTotals,
) -> Result<ResultFigures> {
    let (ties, _) = ties::read_tie_break(ctx, &poll.row.id)?.unwrap_or_default();
    let elected_by_lot = ties.iter().flat_map(|tie| tie.seats.clone()).collect();
    figures.disclosure.warnings.extend(super::result_changes::describe(ctx, poll)?);
    let headline_warning = if figures.disclosure.has_warning() {
        let disclosure = disclosure::load(ctx, poll)?;
        headline::describe_warning(ctx, poll, &disclosure)?.map(|[zh, _]| zh)
    } else {
        None
    };

    let strikes = counting::list_effective_strikes(ctx, poll)?;
    let ranking_remark = counting::certified_result(ctx, &poll.row.id)?
        .public_decision(ctx)?
        .and_then(|decision| explain_ranking(&decision, poll, &strikes));

    Ok(ResultFigures {
        figures,
        elected_by_lot,
        alternates_by_lot: ties.into_iter().flat_map(|tie| tie.alternates).collect(),
        strikes,
        ranking_remark,
        headline_warning,
    })
}

fn explain_ranking(
    decision: &PublicDecision,
    poll: &Poll,
    strikes: &[Strike],
) -> Option<&'static str> {
    let struck: Vec<usize> = strikes.iter().map(|strike| strike.candidate).collect();
    decision.items.iter().find_map(|item| {
        let PublicItem::Committee(election) = item else { return None };
        let ranking = poll.rules.rules().ranking.value;
        describe_ranking(&election.options, &election.readings.by_rule, ranking, &struck)
            .map(|[zh, _]| zh)
    })
}

/// The attachments of a notice of this poll, in the order in which they are printed.
pub fn list_annexes(
    ctx: &mut Context<'_>,
    poll: &Poll,
    notice: &Notice,
    reader: Audience,
) -> Result<Vec<Annex>> {
    let is_referenced = |digest: &Digest| notice.text.names.contains(digest);
    let hides_candidates = reader == Audience::Public && polls::hides_candidate_details(ctx, poll)?;
    let candidates = poll.course.candidates().map(|list| list.digest).filter(|_| !hides_candidates);

    Ok(match notice.text.kind {
        Kind::Roll => {
            let Some(digest) = poll
                .row
                .masked_digest
                .as_deref()
                .and_then(|digest| digest.parse::<Digest>().ok())
                .filter(is_referenced)
            else {
                return Ok(Vec::new());
            };
            let masked_roll = read_roll(ctx, poll, reader)?;
            masked_roll.map(|list| Annex::Roll(list, digest)).into_iter().collect()
        }
        Kind::DraftRules => {
            vec![Annex::Drafts(poll.items.iter().filter_map(find_rules_draft).collect())]
        }
        Kind::Candidates => {
            candidates.filter(is_referenced).map(Annex::Candidates).into_iter().collect()
        }
        Kind::Meeting
            if poll.announcement().is_some_and(|meeting| is_referenced(&meeting.package)) =>
        {
            let sample = (!hides_candidates).then_some(Annex::SampleBallot);
            let texts =
                Annex::Items(list_item_texts(&polls::package(ctx, poll)?.text, &poll.items));
            let shares = read_shares(ctx, poll, reader)?.map(Annex::Shares);
            [Some(texts), Some(Annex::Files), shares, candidates.map(Annex::Candidates), sample]
                .into_iter()
                .flatten()
                .collect()
        }
        Kind::Result
            if poll.course.result().is_some_and(|result| is_referenced(&result.digest)) =>
        {
            let mut annexes = vec![Annex::Result(Box::new(read_result(ctx, poll)?))];
            // The filing bundle has a more detailed table of its own.
            if notice.meaning.lists_participants && reader != Audience::Office {
                annexes.extend(super::participation::read(ctx, poll)?.map(Annex::Participants));
            }
            annexes
        }
        _ => Vec::new(),
    })
}

fn read_roll(
    ctx: &mut Context<'_>,
    poll: &Poll,
    reader: Audience,
) -> Result<Option<Arc<MaskedList>>> {
    let result = match (reader, &poll.row.roll_version_id) {
        (Audience::Public, _) => {
            polls::load_original_roll(ctx, &poll.row.id).map(|(_, _, roll)| roll.list)
        }
        (Audience::Staff, Some(version)) => {
            rolls::open_part(ctx, &poll.row.community_id, version, &poll.scope)
                .map(|stored| rolls::unknown::label_voters(&stored.roll, stored.masked))
                .map(|roll| Arc::new(MaskedList::new(&roll)))
        }
        (Audience::Staff, None) | (Audience::Office, _) => return Ok(None),
    };
    match result {
        // The roll is no longer public or was erased, so the notice is returned without it.
        Err(Error::Refused(_) | Error::NotFound) => Ok(None),
        result => result.map(Some),
    }
}

fn read_shares(
    ctx: &mut Context<'_>,
    poll: &Poll,
    reader: Audience,
) -> Result<Option<Arc<ShareTable>>> {
    let result = match reader {
        Audience::Public => shares::find_public_table(ctx, poll),
        Audience::Staff => shares::find_table(ctx, poll),
        // The filing bundle has the table as a sheet of its own.
        Audience::Office => Ok(None),
    };
    match result {
        // The roll was erased, so the notice is returned without the table.
        Err(Error::Refused(_)) => Ok(None),
        result => result,
    }
}

fn find_rules_draft(item: &AgendaItem) -> Option<(String, String)> {
    let AgendaItem::Matter(matter) = item else { return None };
    let title = match matter.subject {
        Subject::RulesOfProcedure => "业主大会议事规则（草案）",
        Subject::ManagementRules => "管理规约（草案）",
        _ => return None,
    };
    Some((title.to_owned(), matter.text.clone()))
}

/// The poll's description and each item's text, with titles numbered as on the ballot.
fn list_item_texts(description: &str, items: &[AgendaItem]) -> Vec<(String, String)> {
    let texts = (1_u32..)
        .zip(items)
        .map(|(number, item)| (format!("{number}. {}", item.title()), item.text().to_owned()));
    (!description.is_empty())
        .then(|| ("会议说明".to_owned(), description.to_owned()))
        .into_iter()
        .chain(texts)
        .collect()
}
