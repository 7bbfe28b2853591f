//! Creates polls and changes their questions until the announcement.

use yepiao_assembly::convener::Convener;
use yepiao_assembly::course::Course;
use yepiao_assembly::meaning::PollMeaning;
use yepiao_assembly::pasted::{clean_document, clean_line, clean_text};
use yepiao_election::credential::base58_character;
use yepiao_election::package::{
    AgendaFault, AgendaItem, AgendaMatter, Annex, ChoiceItem, CommitteeItem, CommitteeVote, Offer,
    Part, Scope,
};
use yepiao_election::rules::widen_rules;
use yepiao_store::governance::term;
use yepiao_store::voting::poll::{self, Poll as Row};

use crate::accounts::audit::{self, Action as Entry};
use crate::accounts::{committee, communities, community_rules, rehearsal};
use crate::base::prelude::*;
use crate::voting::convening::annexes;
use crate::voting::convening::polls::{
    CommunityAccess, Context, Error, InternalError, LockedPoll, Poll, Refusal, save, term_guards,
};

/// Maximum length of a title in a package, in characters.
const MAX_TITLE_LEN: usize = 200;

/// A poll's texts and items, as entered.
#[derive(Debug, Clone)]
pub struct PollContent {
    /// The convener, or `None` to leave it unchanged.
    pub convener: Option<Convener>,
    pub title: String,
    /// Description; may be empty.
    pub text: String,
    /// The questions, in order.
    pub items: Vec<NewItem>,
    /// Structured metadata for the poll and its items. Omitted values are left unchanged.
    pub meaning: PollMeaning,
    /// The buildings and stairwells that vote. Empty if the whole community votes.
    pub scope: Vec<Part>,
    pub annexes: Vec<Annex>,
    /// The id of the petition that the poll responds to, or `None` to leave it unchanged.
    pub petition: Option<NamedListId>,
}

/// One question.
#[derive(Debug, Clone)]
pub enum NewItem {
    /// The election of a committee.
    Committee {
        /// The question as printed on the ballot.
        title: String,
        /// The full text; may be empty.
        text: String,
        /// Whether all seats are up for election or only some.
        scope: Scope,
        seats: u16,
        alternates: u16,
    },
    /// A yes-or-no proposal.
    Matter(AgendaMatter),
    /// A choice between several options.
    Choice(ChoiceItem),
}

impl NewItem {
    /// Converts the question to an agenda item, removing stray characters from pasted text.
    fn into_item(self, vote: CommitteeVote) -> AgendaItem {
        match self {
            Self::Committee { title, text, scope, seats, alternates } => {
                let title = clean_line(&title);
                let text = clean_document(&text);
                AgendaItem::Committee(CommitteeItem {
                    title,
                    text,
                    scope,
                    seats,
                    alternates,
                    vote,
                    candidates: Vec::new(),
                })
            }
            Self::Matter(matter) => AgendaItem::Matter(AgendaMatter {
                title: clean_line(&matter.title),
                text: clean_document(&matter.text),
                annexes: clean_attachments(matter.annexes),
                ..matter
            }),
            Self::Choice(choice) => AgendaItem::Choice(ChoiceItem {
                title: clean_line(&choice.title),
                text: clean_document(&choice.text),
                annexes: clean_attachments(choice.annexes),
                columns: choice.columns.iter().map(|column| clean_line(column)).collect(),
                offers: choice.offers.into_iter().map(clean_offer).collect(),
                ..choice
            }),
        }
    }
}

fn clean_offer(offer: Offer) -> Offer {
    Offer {
        name: clean_line(&offer.name),
        cells: offer.cells.iter().map(|cell| clean_text(cell)).collect(),
        annexes: clean_attachments(offer.annexes),
        ..offer
    }
}

fn clean_attachments(annexes: Vec<Annex>) -> Vec<Annex> {
    annexes.into_iter().map(|annex| Annex { title: clean_line(&annex.title), ..annex }).collect()
}

/// Builds the row for a new poll that has these rules and no questions yet.
fn new_poll_row(ctx: &mut Context<'_>, community_id: CommunityId, rules: String) -> Result<Row> {
    // The id consists of 22 random Base58 characters.
    let id: String = (0..22).map(|_| char::from(base58_character(ctx.rng))).collect();
    let course = Course::draft(ctx.now.as_millis());
    Ok(Row {
        id: PollId::new(id),
        community_id,
        version: 1,
        title: String::new(),
        text: String::new(),
        items: "[]".into(),
        meaning: "{}".into(),
        candidates: None,
        rules,
        course: super::serialize_course(&course)?,
        state: course.phase(),
        public_since: None,
        roll_version_id: None,
        masked_digest: None,
        next_step: 0,
        created_at: ctx.now,
    })
}

/// Builds the row for a new poll with these items, and the texts and rules of `source`. Holidays
/// that were announced since are added.
pub(crate) fn copy_poll_row(
    ctx: &mut Context<'_>,
    source: &Poll,
    items: &[AgendaItem],
) -> Result<Row> {
    let rules = widen_rules(&super::add_missing_holidays(ctx, &source.row.rules)?);
    Ok(Row {
        title: source.row.title.clone(),
        text: source.row.text.clone(),
        items: column::to_json("polls.items", &items)?,
        meaning: source.row.meaning.clone(),
        ..new_poll_row(ctx, source.row.community_id.clone(), rules)?
    })
}

/// Appends `suffix` to a title, which is shortened if both would not fit.
pub(crate) fn add_title_suffix(title: &str, suffix: &str) -> String {
    let kept_len = MAX_TITLE_LEN.saturating_sub(suffix.chars().count());
    title.chars().take(kept_len).chain(suffix.chars()).collect()
}

/// Creates a poll under the community's saved rules. If there are none, it uses the rules of
/// `last`, whose signed ballots it also keeps.
pub fn create(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    content: PollContent,
    last: Option<&Poll>,
) -> Result<LockedPoll> {
    let community = communities::get(ctx, access)?;
    let last_rules = last.map(|last| last.row.rules.as_str());
    let rules = community_rules::load_starting_rules(ctx, &community, last_rules)?.text;

    let convener = match content.convener {
        Some(convener) => Some(convener),
        None => super::origin::find_term_convener(ctx, &community.id)?,
    };
    let row = new_poll_row(ctx, community.id.clone(), rules)?;
    let petition = content.petition.clone();
    let mut poll = Poll::from_row(row)?;
    let inherited = last.filter(|last| last.has_signed_ballots()).map(Poll::method);
    poll.set_method(inherited.unwrap_or_else(|| poll.find_default_method(ctx)));
    poll.meaning.is_first_meeting =
        Some(is_first_meeting(ctx, &community.id, convener.unwrap_or_default())?);
    set_content(ctx, access, &mut poll, content)?;

    let mut poll = LockedPoll::insert(ctx, poll)?;
    super::origin::set_convener(ctx, access, &mut poll, convener)?;
    super::link_petition(ctx, &mut poll, petition)?;
    super::agenda::save_agenda(ctx, &poll)?;

    let details = [("rules", poll.rules.digest().to_string().into())];
    audit::record_in_community(ctx, access, Entry::PollBegun, &poll.row.id, &details)?;
    Ok(poll)
}

/// Whether a new poll is the community's first meeting (首次业主大会会议).
fn is_first_meeting(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    convener: Convener,
) -> Result<bool> {
    if !term::page(ctx.conn, community, i64::MAX, 1)?.is_empty() {
        return Ok(false);
    }
    // A preparatory group may need several attempts at the first meeting.
    if convener == Convener::PreparatoryGroup {
        return Ok(true);
    }

    let earlier = poll::page(ctx.conn, community, true, TimeCursor::START, i64::MAX)?;
    Ok(earlier.iter().all(|row| matches!(row.state, Phase::Draft | Phase::Cancelled)))
}

/// Changes texts or questions. Refused once the meeting is announced.
pub fn update(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    content: PollContent,
) -> Result<()> {
    poll.check_phase(..Phase::Announced)?;

    super::origin::set_convener(ctx, access, poll, content.convener)?;
    super::link_petition(ctx, poll, content.petition.clone())?;
    set_content(ctx, access, poll, content)?;
    super::gaps::check_public_texts(poll)?;

    save(ctx, poll)?;
    super::agenda::save_agenda(ctx, poll)?;
    let details = [("version", poll.row.version.into())];
    audit::record_in_community(ctx, access, Entry::PollChanged, &poll.row.id, &details)
}

/// Validates texts and questions against the poll's rules and stores them in `poll`. Also checks
/// that they fit on a ballot, so that a problem is found before the day of the announcement.
fn set_content(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut Poll,
    content: PollContent,
) -> Result<()> {
    let vote = poll.rules.rules().candidate_vote.value;
    let items: Vec<AgendaItem> =
        content.items.into_iter().map(|item| item.into_item(vote)).collect();
    if poll.run_off_of().is_some()
        && (!differ_only_in_wording(&items, &poll.items) || content.scope != poll.scope)
    {
        return Err(Refusal::RunOffFixed.into());
    }
    if poll.revote_of().is_some() && !differ_only_in_wording(&items, &poll.items) {
        return Err(Refusal::RevoteFixed.into());
    }

    poll.meaning = super::meaning::merge(poll, &items, &content.meaning)?;
    poll.items = items;
    poll.widen_rules()?;

    let elections =
        poll.items.iter().enumerate().filter(|(_, item)| matches!(item, AgendaItem::Committee(_)));
    if let Some((second, _)) = elections.into_iter().nth(1) {
        let messages = ["一次表决只能有一个选举事项", "a poll can include only one election"];
        return Err(Error::field(format!("/items/{second}"), "second_election", messages));
    }

    term_guards::link_recalls(ctx, poll)?;
    term_guards::check_not_recalled(ctx, poll, &access.caller().account)?;
    let recalls = committee::list_recalls(&poll.items, &poll.meaning);
    committee::note_recall_drafts(ctx, access, &poll.row.id, &recalls)?;

    let is_new_scope = content.scope != poll.scope;
    poll.scope = content.scope;
    poll.annexes = clean_attachments(content.annexes);
    poll.row.items = column::to_json("polls.items", &poll.items)?;
    poll.row.meaning = column::to_json("polls.meaning", &poll.meaning)?;

    let community = communities::get(ctx, access)?;
    let is_rehearsal = community.rehearsal_of.is_some();
    let title = clean_line(&content.title);
    let title =
        if is_rehearsal { rehearsal::add_title_prefix(&title, MAX_TITLE_LEN) } else { title };
    poll.row.title = title;
    poll.row.text = clean_document(&content.text);

    poll.draft_package(&community).check_draft(&poll.rules).map_err(to_field_error)?;
    annexes::check_uploaded(ctx, poll)?;
    if is_new_scope {
        super::scope::check_new_scope(ctx, poll)?;
    }

    poll.restore_candidates()
}

/// Whether the questions are the same, apart from their wording.
fn differ_only_in_wording(new_items: &[AgendaItem], old_items: &[AgendaItem]) -> bool {
    let is_same = |pair: (&AgendaItem, &AgendaItem)| match pair {
        (AgendaItem::Committee(new), AgendaItem::Committee(old)) => {
            (new.scope, new.seats, new.alternates) == (old.scope, old.seats, old.alternates)
        }
        (AgendaItem::Choice(new), AgendaItem::Choice(old)) => {
            (new.subject, &new.columns, &new.offers) == (old.subject, &old.columns, &old.offers)
        }
        _ => false,
    };
    new_items.len() == old_items.len() && new_items.iter().zip(old_items).all(is_same)
}

/// Converts a package fault to a field error with a JSON pointer into the request.
pub(super) fn to_field_error(fault: AgendaFault) -> Error {
    let AgendaFault::At { path, problem } = fault else {
        return InternalError::Bug("a poll's package cannot be written as JSON").into();
    };
    let pointer = if path == "." {
        String::new()
    } else {
        format!("/{}", path.replace('[', "/").replace(']', "").replace('.', "/"))
    };
    Error::field(pointer, problem.code(), problem.words())
}
