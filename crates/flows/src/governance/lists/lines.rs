//! Stores a list's responses (lines), and checks them against the roll to decide which ones count.

use yepiao_assembly::list::{
    self, Answer, Line, LineMark, Purpose, Signer, Source, Status, Totals, Way,
};
use yepiao_store::accounts::account;
use yepiao_store::governance::named_list::{self, CommentRow, LineRow};

use crate::accounts::prelude::*;
use crate::base::files::room;
use crate::base::limits::MAX_LINES_PER_VOTER;
use crate::governance::lists::voters::{Electorate, ListVoter};
use crate::governance::lists::{NamedList, leaves, steps, trace};
use crate::owners::rolls::lookup;

const LINE_COLUMN: &str = "list_lines.content";
const EVIDENCE_COLUMN: &str = "list_lines.evidence";
const MAX_COMMENT_LEN: usize = 1_000;

/// A free-text comment by an owner.
#[derive(Clone, Serialize, Deserialize)]
pub struct OwnerComment {
    /// The number of the draft's paragraph, from 1. `None` if the comment is about the whole text.
    pub paragraph: Option<u32>,
    pub text: String,
}

/// An owner's response: answers, a comment, or a withdrawal.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Response {
    /// One answer for each question.
    pub answers: Vec<Answer>,
    pub comment: Option<OwnerComment>,
    pub is_withdrawal: bool,
}

/// The proof that a response entered by somebody else really comes from the owner.
#[derive(Default, Serialize, Deserialize)]
pub struct Evidence {
    /// The signature drawn on the screen, as an SVG path in a 600 × 300 box.
    pub signature: Option<String>,
    /// The id of the scan of the signed sheet or the proxy authorisation.
    pub scan: Option<FileId>,
    /// The name of the proxy who signed for the owner.
    pub agent: Option<String>,
}

/// The right holder who sent a response from a phone.
#[derive(Clone, Serialize, Deserialize)]
pub struct Sender {
    /// The right holder's lookup key.
    pub(super) holder: OwnerId,
    pub(super) name: String,
    /// A keyed digest of the phone number.
    pub(super) phone: String,
    /// Whether the phone number gained access to these flats only after the consultation was
    /// published.
    pub(super) is_number_changed: bool,
    /// Whether the owner responded from a remembered browser, without entering a code.
    #[serde(default)]
    pub(super) is_remembered: bool,
    /// The browser in which the owner was checked in person, if they did not sign in with a code.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) device: Option<IdentityCheckId>,
}

/// The details entered for a petition signature, with flags that indicate how reliable it is.
#[derive(Clone, Serialize, Deserialize)]
pub struct PetitionNote {
    /// The flat as the initiator or the signer typed it.
    pub unit: UnitAddress,
    /// The name as it was typed.
    pub name: String,
    /// The response came from a phone number that staff changed shortly before the petition.
    pub is_from_changed_number: bool,
    /// Whether the initiator re-entered the signature after a recently changed number withdrew it.
    pub is_entered_again: bool,
    /// Whether the signer was checked in person instead of entering a code.
    #[serde(default)]
    pub is_checked: bool,
}

/// The input for a new line (one response of one voter).
pub struct NewLine {
    /// A random id from the client, as 32 hexadecimal digits. It makes retries safe.
    pub id: String,
    pub way: Way,
    /// When the owner signed.
    pub at: Timestamp,
    pub statement: Response,
    pub evidence: Evidence,
    /// The staff account that entered the response.
    pub entered_by: Option<AccountId>,
    /// The number of the same voter's earlier response, if this response corrects a typing error in
    /// it.
    pub corrects: Option<i64>,
    pub sender: Option<Sender>,
    pub petition_note: Option<PetitionNote>,
}

/// The encrypted part of a response. It copies the voter's names and flats from the roll, so that
/// the response stays readable after a flat is sold.
#[derive(Clone, Serialize, Deserialize)]
pub struct LineContent {
    pub units: Vec<UnitAddress>,
    pub names: Vec<String>,
    pub area: u64,
    pub way: Way,
    pub statement: Response,
    pub(super) corrects: Option<i64>,
    /// The lookup keys of the right holders.
    #[serde(default)]
    pub(super) holders: Vec<OwnerId>,
    /// Prevents guessing the response from its public hash. Responses from earlier releases have no
    /// salt.
    #[serde(default)]
    pub(super) salt: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) sender: Option<Sender>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub petition_note: Option<PetitionNote>,
}

impl LineContent {
    /// The lookup keys and names of those who may have signed: the sender if that is known,
    /// otherwise all right holders.
    pub(super) fn signers(&self) -> (&[OwnerId], &[String]) {
        match &self.sender {
            Some(sender) => {
                (std::slice::from_ref(&sender.holder), std::slice::from_ref(&sender.name))
            }
            None => (self.holders.as_slice(), self.names.as_slice()),
        }
    }

    fn is_number_changed(&self) -> bool {
        self.sender.as_ref().is_some_and(|sender| sender.is_number_changed)
    }

    fn list_petition_marks(&self) -> impl Iterator<Item = LineMark> {
        self.petition_note.iter().flat_map(|note| {
            let changed = note.is_from_changed_number.then_some(LineMark::ChangedNumber);
            changed.into_iter().chain(note.is_entered_again.then_some(LineMark::EnteredAgain))
        })
    }
}

/// A decrypted response, matched to a voter, with its status: counted, replaced or lapsed.
#[derive(Clone)]
pub struct RankedLine {
    pub row: LineRow,
    pub content: LineContent,
    /// The signer's index in the electorate. `None` if the signer is no longer a voter.
    pub voter: Option<usize>,
    pub status: Status,
    pub marks: Vec<LineMark>,
    /// Whether staff have marked this response as a data entry error and corrected it.
    pub is_mistyped: bool,
    is_late: bool,
}

impl RankedLine {
    pub(super) fn to_line(&self) -> Line<'_> {
        let statement = &self.content.statement;
        let source = if self.row.entered_by.is_some() {
            Source::Entered { way: self.content.way, is_late: self.is_late }
        } else {
            let phone = self.content.sender.as_ref().map(|sender| sender.phone.as_str());
            Source::Direct { phone, is_number_changed: self.content.is_number_changed() }
        };
        Line {
            signer: self.voter.map_or(Signer::Gone(&self.row.voter), Signer::Voter),
            // The date itself may be the typing error, so treat this response as older than all the
            // voter's other responses.
            signed_at: if self.is_mistyped { i64::MIN } else { self.row.signed_at.as_millis() },
            number: self.row.number,
            answers: (!statement.is_withdrawal).then_some(statement.answers.as_slice()),
            source,
        }
    }

    /// Whether this is the voter's latest response.
    pub(crate) fn is_latest(&self) -> bool {
        self.status != Status::Replaced
    }
}

/// The id of a stored response, and whether this call created it.
pub struct AppendOutcome {
    pub id: ListLineId,
    pub is_new: bool,
}

/// Appends a response to a locked list. Sending an existing response again succeeds and changes
/// nothing, even after the list has ended.
pub(crate) fn append_response(
    ctx: &mut Context<'_>,
    list: &NamedList,
    voter: &ListVoter,
    new_line: NewLine,
) -> Result<AppendOutcome> {
    let NewLine { id, way, at, statement, evidence, entered_by, corrects, sender, petition_note } =
        new_line;
    if id.len() != 32 || !id.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f')) {
        return Err(Refusal::Field { field: "id", reason: FieldError::Characters }.into());
    }

    let list_id = &list.row.id;
    let id = ListLineId::new(ctx.vault.keyed_digest("list_line", &[list_id, &voter.key, &id]));
    if named_list::has_response(ctx.conn, &id)? {
        return Ok(AppendOutcome { id, is_new: false });
    }

    steps::check_is_open(list, ctx.now)?;
    if let Some(signature) = &evidence.signature {
        room::check_disk(ctx, signature.len())?;
    }
    let signed_at = at.min(ctx.now).max(list.row.opens_at.unwrap_or(Timestamp::MIN));
    if !list.accepts_responses(signed_at) {
        return Err(Refusal::ListEnded.into());
    }

    let content = LineContent {
        units: voter.units.clone(),
        names: voter.names.clone(),
        area: voter.area,
        way,
        statement: validate_response(list, statement)?,
        corrects,
        holders: voter.holders.clone(),
        salt: Some(leaves::generate_salt(ctx)),
        sender,
        petition_note,
    };
    check_response_limit(ctx, list_id, &voter.key, entered_by.is_some(), &content)?;

    let number = named_list::count_lines(ctx.conn, list_id)?.saturating_add(1);
    if list.row.purpose == Purpose::Comments {
        let comment = CommentRow {
            id: id.clone(),
            list_id: list_id.clone(),
            community_id: list.row.community_id.clone(),
            number,
            paragraph: content
                .statement
                .comment
                .as_ref()
                .and_then(|comment| comment.paragraph)
                .map(i64::from),
            created_at: ctx.now,
            answer: None,
        };
        named_list::add_comment(ctx.conn, &comment)?;
    }

    let content = ctx.vault.seal_json(ctx.rng, StorageLocation(LINE_COLUMN, &id), &content)?;
    let evidence =
        ctx.vault.seal_json(ctx.rng, StorageLocation(EVIDENCE_COLUMN, &id), &evidence)?;
    let list_id = list_id.clone();
    let voter = voter.key.clone();
    let recorded_at = ctx.now;
    let row = LineRow { id, list_id, number, voter, content, entered_by, signed_at, recorded_at };
    named_list::add_response(ctx.conn, &row, &evidence)?;
    Ok(AppendOutcome { id: row.id, is_new: true })
}

/// Enforces the limit on responses per voter. Responses from staff, from changed numbers and from
/// the owner are counted separately, so that nobody else can use up the owner's allowance.
fn check_response_limit(
    ctx: &mut Context<'_>,
    list: &NamedListId,
    voter: &str,
    is_entered: bool,
    content: &LineContent,
) -> Result<()> {
    let mut count = 0_usize;
    for row in named_list::list_responses_by_voters(ctx.conn, list, &[voter])? {
        if row.entered_by.is_some() == is_entered
            && decrypt_content(ctx, &row)?.is_number_changed() == content.is_number_changed()
        {
            count = count.saturating_add(1);
        }
    }
    if count < MAX_LINES_PER_VOTER { Ok(()) } else { Err(Refusal::TooManyLines.into()) }
}

fn validate_response(
    list: &NamedList,
    Response { mut answers, comment, is_withdrawal }: Response,
) -> Result<Response> {
    let purpose = list.row.purpose;
    let questions = &list.content.questions;
    if is_withdrawal {
        if purpose == Purpose::Comments {
            let messages = [
                "提过的意见不能撤回，可以再补充一条",
                "A comment cannot be withdrawn. Add another one",
            ];
            return Err(fields::invalid_field("withdraw", "unknown", messages));
        }
        return Ok(Response { is_withdrawal, ..Response::default() });
    }

    let is_unknown = |(index, answer): (usize, &Answer)| {
        questions.get(index).is_none_or(|question| {
            answer.options().iter().any(|option| *option >= question.options.len())
        })
    };
    if answers.iter().enumerate().any(is_unknown) {
        return Err(Refusal::Field { field: "answers", reason: FieldError::Unknown }.into());
    }

    let has_too_many = |(question, answer): (&list::Question, &Answer)| {
        !question.allows_several && answer.options().len() > 1
    };
    if let Some(index) = questions.iter().zip(&answers).position(has_too_many) {
        let number = index.saturating_add(1);
        let messages = [
            format!("第 {number} 题只能选一项"),
            format!("Choose only one option for question {number}"),
        ];
        return Err(Error::field(format!("/choices/{index}"), "out_of_range", messages));
    }
    answers.resize(questions.len(), Answer::Skipped);

    let comment = match comment.filter(|comment| !fields::is_blank(&comment.text)) {
        Some(OwnerComment { paragraph, text }) => {
            let paragraphs =
                if purpose == Purpose::Comments { list.content.paragraphs().count() } else { 0 };
            if paragraph.is_some_and(|number| {
                !usize::try_from(number).is_ok_and(|number| (1..=paragraphs).contains(&number))
            }) {
                return Err(Refusal::Field {
                    field: "comment/paragraph",
                    reason: FieldError::Unknown,
                }
                .into());
            }
            Some(OwnerComment {
                paragraph,
                text: fields::text("comment/text", &text, MAX_COMMENT_LEN)?,
            })
        }
        None => None,
    };

    let has_answer = answers.iter().any(|answer| *answer != Answer::Skipped);
    let is_empty = match purpose {
        Purpose::Comments if comment.is_none() => {
            return Err(Refusal::Field { field: "comment/text", reason: FieldError::Empty }.into());
        }
        Purpose::Comments | Purpose::Petition => false,
        Purpose::Opinion => !has_answer && comment.is_none(),
        Purpose::SignedVote => !has_answer,
    };
    if is_empty {
        let messages = ["还没有选，请选一项", "Please choose an answer"];
        return Err(fields::invalid_field("answers", "empty", messages));
    }

    Ok(Response { answers, comment, is_withdrawal })
}

pub(super) fn decrypt_content(ctx: &Context<'_>, row: &LineRow) -> Result<LineContent> {
    Ok(ctx.vault.open_json(StorageLocation(LINE_COLUMN, &row.id), &row.content)?)
}

/// A decrypted response that is not matched to a voter yet.
pub(super) type OpenedLine = (LineRow, LineContent);

fn decrypt_responses(ctx: &Context<'_>, rows: Vec<LineRow>) -> Result<Vec<OpenedLine>> {
    rows.into_iter().map(|row| decrypt_content(ctx, &row).map(|content| (row, content))).collect()
}

/// Decrypts all responses of a list, in order of arrival. The caller must have checked the
/// permission.
pub(super) fn load_decrypted_responses(
    ctx: &mut Context<'_>,
    list: &NamedList,
) -> Result<Vec<OpenedLine>> {
    let rows = named_list::list_responses_in_order(ctx.conn, &list.row.id)?;
    decrypt_responses(ctx, rows)
}

/// Loads all of a list's responses and ranks them with [`rank_responses`].
pub(crate) fn load_ranked_responses(
    ctx: &mut Context<'_>,
    list: &NamedList,
    electorate: &Electorate,
) -> Result<Vec<RankedLine>> {
    Ok(rank_responses(list, electorate, load_decrypted_responses(ctx, list)?))
}

/// Loads and ranks the responses stored under one voter key. This is only sufficient for petitions,
/// where keys never change.
pub(crate) fn load_responses_by_key(
    ctx: &mut Context<'_>,
    list: &NamedList,
    key: &str,
) -> Result<Vec<RankedLine>> {
    let rows = named_list::list_responses_by_voters(ctx.conn, &list.row.id, &[key])?;
    let no_roll = Electorate::new(None, Vec::new(), Weight::ZERO);
    Ok(rank_responses(list, &no_roll, decrypt_responses(ctx, rows)?))
}

/// Loads one voter's responses, with the same status and marks as a full ranking would give them.
pub(super) fn load_responses_by_voter(
    ctx: &mut Context<'_>,
    list: &NamedList,
    electorate: &Electorate,
    position: usize,
) -> Result<Vec<RankedLine>> {
    let Some(voter) = electorate.voters.get(position) else { return Ok(Vec::new()) };

    // The developer's key depends on which companies have unsold units, so it cannot be derived
    // from any one unit.
    let community = &list.row.community_id;
    let opened = if voter.holders.is_empty()
        || lookup::may_have_been_developer(ctx, community, &voter.units, &voter.names)?
    {
        load_decrypted_responses(ctx, list)?
    } else {
        let own_lines = decrypt_responses_for_units(ctx, list, voter, &voter.units)?;
        // If a response covers two flats that now belong to different voters, it may have been
        // corrected in the other voter's name.
        let mut units: Vec<UnitAddress> =
            own_lines.iter().flat_map(|(_, content)| &content.units).cloned().collect();
        units.retain(|unit| !voter.units.contains(unit));
        if units.is_empty() {
            own_lines
        } else {
            decrypt_responses_for_units(ctx, list, voter, &[units, voter.units.clone()].concat())?
        }
    };

    let mut lines = rank_responses(list, electorate, opened);
    lines.retain(|line| line.voter == Some(position));
    Ok(lines)
}

/// Decrypts the responses of the voter and of all past and present owners of these units.
fn decrypt_responses_for_units(
    ctx: &mut Context<'_>,
    list: &NamedList,
    voter: &ListVoter,
    units: &[UnitAddress],
) -> Result<Vec<OpenedLine>> {
    let community = &list.row.community_id;
    let history = lookup::list_history(ctx, community, units)?;
    let mut keys: BTreeSet<String> =
        history.iter().map(|unit| unit.derive_voter_key(ctx.vault, community)).collect();
    keys.insert(voter.key.clone());

    let keys: Vec<_> = keys.iter().map(String::as_str).collect();
    let rows = named_list::list_responses_by_voters(ctx.conn, &list.row.id, &keys)?;
    decrypt_responses(ctx, rows)
}

/// Assigns a status and marks to responses, which must be in order of arrival. A response that
/// belongs to two voters is returned twice.
pub(super) fn rank_responses(
    list: &NamedList,
    electorate: &Electorate,
    opened: Vec<OpenedLine>,
) -> Vec<RankedLine> {
    let mut lines = Vec::new();
    for (row, content) in opened {
        let (holders, names) = content.signers();
        let mut voters = electorate.find_signers(&row.voter, &content.units, holders, names);
        let voter = voters.pop_last();
        let is_late = list.row.closes_at.is_some_and(|at| at <= row.recorded_at);
        let line = RankedLine {
            row,
            content,
            voter,
            status: Status::Replaced,
            marks: Vec::new(),
            is_mistyped: false,
            is_late,
        };
        lines.extend(
            voters.into_iter().map(|other| RankedLine { voter: Some(other), ..line.clone() }),
        );
        lines.push(line);
    }

    let mistyped_numbers: HashSet<i64> =
        lines.iter().filter_map(|line| line.content.corrects).collect();
    for line in &mut lines {
        line.is_mistyped = mistyped_numbers.contains(&line.row.number);
    }

    let plain_lines: Vec<Line<'_>> = lines.iter().map(RankedLine::to_line).collect();
    let statuses = list::rank(&plain_lines);
    let marks = list::mark(&plain_lines);
    for ((line, status), mut marks) in lines.iter_mut().zip(statuses).zip(marks) {
        // Comments never replace each other.
        if list.row.purpose == Purpose::Comments {
            marks.retain(|mark| matches!(mark, LineMark::ChangedNumber | LineMark::EnteredLate));
        }
        marks.extend(line.content.list_petition_marks());
        let had_no_code = |sender: &Sender| sender.is_remembered || sender.device.is_some();
        if line.content.sender.as_ref().is_some_and(had_no_code) {
            marks.push(LineMark::Remembered);
        }
        line.status = status;
        line.marks = marks;
    }

    lines
}

/// Adds up the responses that count. The totals have no verdict.
pub(crate) fn count_totals(
    list: &NamedList,
    electorate: &Electorate,
    lines: &[RankedLine],
) -> Result<Totals> {
    add_up(list, electorate, &lines.iter().map(RankedLine::to_line).collect::<Vec<_>>())
}

pub(super) fn add_up(
    list: &NamedList,
    electorate: &Electorate,
    lines: &[Line<'_>],
) -> Result<Totals> {
    let areas: Vec<u64> = electorate.voters.iter().map(|voter| voter.area).collect();
    Ok(list::count(&list.content.questions, &areas, lines)
        .or_internal("a roll that is too large to count")?)
}

/// Returns the list's current totals, without a verdict.
pub fn load_current_totals(ctx: &mut Context<'_>, list: &NamedList) -> Result<Totals> {
    if let Some(totals) = &list.figures.totals {
        return Ok(Totals { verdict: None, ..totals.clone() });
    }

    let electorate = Electorate::for_list(ctx, list)?;
    let ranked_lines = load_ranked_responses(ctx, list, &electorate)?;
    count_totals(list, &electorate, &ranked_lines)
}

/// Returns the evidence of each response, by response id. The caller must have checked the
/// permission.
pub fn load_evidence(
    ctx: &mut Context<'_>,
    list: &NamedList,
) -> Result<HashMap<ListLineId, Evidence>> {
    let rows = named_list::list_evidence(ctx.conn, &list.row.id)?;
    decrypt_evidence(ctx, rows)
}

/// Like [`load_evidence`], for the few responses with these ids.
pub(super) fn load_response_evidence(
    ctx: &mut Context<'_>,
    ids: &[&ListLineId],
) -> Result<HashMap<ListLineId, Evidence>> {
    let rows = named_list::list_response_evidence(ctx.conn, ids)?;
    decrypt_evidence(ctx, rows)
}

fn decrypt_evidence(
    ctx: &Context<'_>,
    rows: Vec<(ListLineId, String)>,
) -> Result<HashMap<ListLineId, Evidence>> {
    let mut evidence_by_line = HashMap::new();
    for (id, sealed_evidence) in rows {
        let evidence =
            ctx.vault.open_json(StorageLocation(EVIDENCE_COLUMN, &id), &sealed_evidence)?;
        evidence_by_line.insert(id, evidence);
    }
    Ok(evidence_by_line)
}

/// A response with the details that staff can see.
pub struct LineDetails {
    pub line: RankedLine,
    /// The voter's current key.
    pub voter_key: String,
    pub evidence: Evidence,
    /// The name of the staff member who entered the response.
    pub entered_by_name: Option<String>,
}

/// Returns all responses with names and evidence, and records the access in the audit log.
pub fn load_and_log_access(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &NamedList,
) -> Result<Vec<LineDetails>> {
    let electorate = Electorate::for_list(ctx, list)?;
    let lines = load_ranked_responses(ctx, list, &electorate)?;

    let mut accounts: Vec<&AccountId> =
        lines.iter().filter_map(|line| line.row.entered_by.as_ref()).collect();
    accounts.sort_unstable();
    accounts.dedup();
    let names: HashMap<AccountId, String> =
        account::names(ctx.conn, &accounts)?.into_iter().collect();

    let mut evidence_by_line = load_evidence(ctx, list)?;
    let mut details: Vec<LineDetails> = Vec::new();
    for mut line in lines {
        // A response that belongs to two voters is shown once.
        if let Some(shown) =
            details.last_mut().filter(|shown| shown.line.row.number == line.row.number)
        {
            if line.is_latest() {
                shown.line.status = line.status;
                shown.line.marks = line.marks;
            }
            continue;
        }

        // A comment does not replace an earlier one.
        if list.row.purpose == Purpose::Comments {
            line.status = if line.voter.is_some() { Status::Counts } else { Status::Lapsed };
        }

        let evidence = evidence_by_line.remove(&line.row.id).unwrap_or_default();
        let voter_key = line
            .voter
            .and_then(|voter| electorate.voters.get(voter))
            .map_or(&line.row.voter, |voter| &voter.key)
            .clone();
        let entered_by_name =
            line.row.entered_by.as_ref().and_then(|account| names.get(account)).cloned();
        details.push(LineDetails { line, voter_key, evidence, entered_by_name });
    }

    trace::log_action(ctx, access, list, Action::LookedAtLines, &[("what", "lines".into())])?;
    Ok(details)
}
