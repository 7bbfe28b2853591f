//! Batch decisions: for all pending rows with the same problem, for an offered answer, or for all
//! rows answered in an uploaded workbook.
//!
//! One decision is stored per row, so the preview needs no special case. Their ids share a prefix.
//! Undoing by prefix reverts the whole batch; undoing by full id reverts one row. Earlier decisions
//! are kept and apply again after an undo.

use serde_json::Value;
use yepiao_assembly::roll_import::{
    self, Cause, Decision, Preview, RowCode, RowPosition, WordMeaning,
};

use crate::accounts::prelude::*;
use crate::base::limits::MAX_IMPORT_DECISIONS;
use crate::owners::rolls::decide::{DecisionOrigin, NewDecision, check_capacity, save_decisions};
use crate::owners::rolls::import::{ImportDraft, RecordedDecision};

/// The reason that is recorded when answers in an uploaded workbook change a row or leave it out.
const WORKBOOK_REASON: &str = "按补填的名单";

/// Maximum length of an answer; the same limit as for a decision about one row.
const MAX_ANSWER_LEN: usize = 200;

/// A new decision for all rows that have the same problem.
pub struct NewBatchDecision {
    pub cause: String,
    /// The actions to apply to each row, in the order given.
    pub actions: Vec<roll_import::Action>,
    /// If set, the decision applies only to these rows.
    pub selected_rows: Option<BTreeSet<RowPosition>>,
    /// The reason for the decision. It is required if rows are left out.
    pub reason: String,
}

/// The suggested answer that staff selected for a question.
pub struct ChosenOffer {
    pub cause: String,
    /// The row that identifies the question.
    pub at: RowPosition,
    pub offer: String,
    /// Whether to apply the answer to all similar questions with the same cause.
    pub alike: bool,
    /// If empty, the offer's own reason is recorded.
    pub reason: String,
}

/// Decisions about many rows, ready to be stored.
pub struct CheckedBatch {
    version: i64,
    decisions: Vec<RecordedDecision>,
    /// The common prefix of the ids of the decisions in this batch.
    id: String,
    rows: BTreeSet<RowPosition>,
    /// Number of rows that the batch was meant to resolve, but that still need a decision.
    pending_count: usize,
    /// The word replacement to save for the next file.
    replacement: Option<WordMeaning>,
}

impl CheckedBatch {
    /// The batch id, which is used to undo the whole batch.
    pub fn id(&self) -> &str {
        &self.id
    }

    /// Number of rows decided.
    pub fn row_count(&self) -> usize {
        self.rows.len()
    }

    /// Number of rows that the batch was meant to resolve, but that still need a decision.
    pub const fn pending_count(&self) -> usize {
        self.pending_count
    }
}

/// Author, time and reason of decisions.
struct DecisionMeta {
    id: String,
    by: AccountId,
    at: Timestamp,
    reason: String,
}

/// Validates a decision for all rows that have the same problem. Rows that it does not resolve stay
/// unchanged; if it resolves none, returns [`Refusal::DecidesNothing`]. This is slow, so it runs
/// without a database connection.
pub fn check_batch_decision(
    draft: &ImportDraft,
    new: NewBatchDecision,
    DecisionOrigin { id, by, at }: DecisionOrigin,
) -> Result<CheckedBatch, Refusal> {
    let NewBatchDecision { cause, actions, selected_rows: only_rows, reason } = new;
    let cause = find_cause(&draft.preview()?, &cause)?;

    let mut checked_reason = String::new();
    let mut valid_actions = Vec::new();
    for action in actions {
        let placeholder = RowPosition { table: 0, line: 1 };
        let new =
            NewDecision { decision: Decision { at: placeholder, action }, reason: reason.clone() }
                .validate()?;
        checked_reason = new.reason;
        valid_actions.push(new.decision.action);
    }

    let is_selected = |at: &RowPosition| only_rows.as_ref().is_none_or(|rows| rows.contains(at));
    let mut requested = Vec::new();
    for at in cause.rows.iter().copied().filter(is_selected) {
        requested.extend(valid_actions.iter().cloned().map(|action| Decision { at, action }));
    }

    let meta = DecisionMeta { id, by, at, reason: checked_reason };
    let is_similar = |other: &&Cause| other.code == cause.code && other.column == cause.column;
    let batch = check_batch(draft, requested, meta, |preview| {
        preview.causes().iter().filter(is_similar).flat_map(|cause| cause.rows.clone()).collect()
    })?;
    // If the decision covers only selected rows, it is not saved as a word replacement.
    let replacement = cause.word_meaning(&valid_actions).filter(|_| only_rows.is_none());
    Ok(CheckedBatch { replacement, ..batch })
}

fn find_cause(preview: &Preview, id: &str) -> Result<Cause, Refusal> {
    preview.causes().into_iter().find(|cause| cause.id == id).ok_or(Refusal::DecidesNothing)
}

/// How many more decisions an import can hold.
pub fn remaining_capacity(draft: &ImportDraft) -> usize {
    MAX_IMPORT_DECISIONS.saturating_sub(draft.decisions.len())
}

/// Turns an offered answer into its decisions. Slow, so it is called without a database connection.
pub fn check_offer(
    draft: &ImportDraft,
    chosen: &ChosenOffer,
    DecisionOrigin { id, by, at }: DecisionOrigin,
) -> Result<CheckedBatch, Refusal> {
    let preview = draft.preview()?;
    let cause = find_cause(&preview, &chosen.cause)?;
    let questions = preview.list_questions(&cause);
    let question = questions.iter().find(|question| question.at == chosen.at);
    let question = question.ok_or(Refusal::DecidesNothing)?;
    let offer = question.offers.iter().find(|offer| offer.id == chosen.offer);
    let offer = offer.ok_or(Refusal::DecidesNothing)?;

    let alike = if chosen.alike {
        question.list_alike(offer, &questions, remaining_capacity(draft))
    } else {
        Vec::new()
    };
    let offers = [offer].into_iter().chain(alike.iter().map(|(_, offer)| *offer));
    let requested = offers.flat_map(|offer| offer.decisions.iter().cloned()).collect();

    let reason = match chosen.reason.trim() {
        "" => offer.reason.to_owned(),
        reason => fields::line("reason", reason, 500)?,
    };
    let batch =
        check_batch(draft, requested, DecisionMeta { id, by, at, reason }, |_| BTreeSet::new())?;

    // Save a word replacement only if the answer covers all rows.
    let actions: Vec<roll_import::Action> =
        offer.decisions.iter().map(|decision| decision.action.clone()).collect();
    let is_for_all = alike.len().saturating_add(1) == questions.len();
    Ok(CheckedBatch { replacement: cause.word_meaning(&actions).filter(|_| is_for_all), ..batch })
}

/// Validates the answers in an uploaded workbook. Slow, so it is called without a database
/// connection.
pub fn check_answers(
    draft: &ImportDraft,
    bytes: &[u8],
    DecisionOrigin { id, by, at }: DecisionOrigin,
) -> Result<CheckedBatch, Refusal> {
    let workbook = roll_import::read(bytes).map_err(Refusal::RollFile)?;
    let answers = roll_import::answers(&workbook, &draft.file_digest).map_err(Refusal::Answers)?;

    let preview = draft.preview()?;
    let mut codes_by_row: BTreeMap<RowPosition, Vec<RowCode>> = BTreeMap::new();
    for waiting_row in &preview.waiting {
        codes_by_row.entry(waiting_row.at).or_default().push(waiting_row.code);
    }

    // If staff have already resolved a row with a manual correction, the workbook's answer must not
    // overwrite it.
    let manual_fixes: BTreeSet<(RowPosition, roll_import::Field)> =
        draft.decisions.iter().filter_map(manual_fix_target).collect();

    let mut requested = Vec::new();
    for answer in answers {
        let at = answer.at;
        let codes = codes_by_row.get(&at);
        if answer.verdict == Some(false) {
            requested.push(Decision { at, action: roll_import::Action::LeaveOut });
            continue;
        }
        for (column, text) in answer.texts {
            let is_accepted = text.chars().count() <= MAX_ANSWER_LEN
                && (codes.is_some() || !manual_fixes.contains(&(at, column)));
            let action = roll_import::Action::Fix { column, text };
            requested.extend(is_accepted.then_some(Decision { at, action }));
        }

        let confirmed = codes.into_iter().flatten().copied().filter(|code| code.may_be_confirmed());
        if answer.verdict == Some(true) {
            let actions = confirmed.map(|code| roll_import::Action::Confirm { code });
            requested.extend(actions.map(|action| Decision { at, action }));
        }
    }

    let meta = DecisionMeta { id, by, at, reason: WORKBOOK_REASON.into() };
    check_batch(draft, requested, meta, |_| BTreeSet::new())
}

fn manual_fix_target(recorded: &RecordedDecision) -> Option<(RowPosition, roll_import::Field)> {
    match &recorded.decision.action {
        roll_import::Action::Fix { column, .. } if recorded.batch_id().is_none() => {
            Some((recorded.decision.at, *column))
        }
        _ => None,
    }
}

/// Checks the combined effect of decisions and drops those that have no effect. Also drops
/// decisions about the rows that `find_unresolved_rows` finds in the resulting preview.
fn check_batch(
    draft: &ImportDraft,
    requested: Vec<Decision>,
    DecisionMeta { id, by, at, reason }: DecisionMeta,
    find_unresolved_rows: impl FnOnce(&Preview) -> BTreeSet<RowPosition>,
) -> Result<CheckedBatch, Refusal> {
    let old_count = draft.decisions.len();
    check_capacity(&draft.decisions, &requested, &reason)?;

    let requested_rows: BTreeSet<RowPosition> =
        requested.iter().map(|decision| decision.at).collect();
    let numbers: BTreeMap<RowPosition, usize> = requested_rows.iter().copied().zip(1..).collect();
    let record = |decision: Decision| {
        let number = numbers.get(&decision.at).copied().unwrap_or(0);
        let id = format!("{id}.{number}");
        RecordedDecision { id, by: by.clone(), at, reason: reason.clone(), decision }
    };
    let mut decisions = draft.decisions.clone();
    decisions.extend(requested.into_iter().map(record));

    let preview = draft.preview_with(&draft.mapping, decisions.iter())?;
    let unresolved_rows = find_unresolved_rows(&preview);
    let unused: BTreeSet<usize> = preview.unused.iter().copied().collect();
    let mut position = 0_usize;
    decisions.retain(|recorded| {
        let index = position;
        position = position.saturating_add(1);
        index < old_count
            || !(unused.contains(&index) || unresolved_rows.contains(&recorded.decision.at))
    });

    let rows: BTreeSet<RowPosition> =
        decisions.iter().skip(old_count).map(|recorded| recorded.decision.at).collect();
    if rows.is_empty() {
        return Err(Refusal::DecidesNothing);
    }

    let waiting_rows: BTreeSet<RowPosition> = preview.waiting.iter().map(|row| row.at).collect();
    let pending_count = requested_rows.intersection(&waiting_rows).count();
    let version = draft.version;
    Ok(CheckedBatch { version, decisions, id, rows, pending_count, replacement: None })
}

/// Stores checked decisions. Refused if the import was changed since `version`.
pub fn save(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ImportId,
    version: i64,
    batch: &CheckedBatch,
) -> Result<()> {
    if batch.version != version {
        return Err(Refusal::Stale.into());
    }

    save_decisions(ctx, id, version, &batch.decisions)?;
    if let Some(word) = &batch.replacement {
        super::words::save(ctx, access, id, &batch.id, word)?;
    }

    let added: Vec<&RecordedDecision> =
        batch.decisions.iter().filter(|recorded| recorded.matches_id(&batch.id)).collect();
    audit::record_in_community(ctx, access, Action::RowsDecided, id, &audit_details(&added))
}

/// Audit log details of a batch: its rows and kinds of decision, without the text that the user
/// entered.
pub(super) fn audit_details(recorded: &[&RecordedDecision]) -> Vec<(&'static str, Value)> {
    let kinds: BTreeSet<String> =
        recorded.iter().map(|recorded| action_label(&recorded.decision.action)).collect();
    let rows: BTreeSet<RowPosition> =
        recorded.iter().map(|recorded| recorded.decision.at).collect();
    vec![
        ("rows", rows.len().into()),
        ("lines", format_row_ranges(&rows).into()),
        ("actions", kinds.into_iter().collect::<Vec<_>>().join(",").into()),
    ]
}

fn action_label(action: &roll_import::Action) -> String {
    match action {
        roll_import::Action::Fix { column, .. } => format!("fix:{}", column.key()),
        roll_import::Action::LeaveOut => "leave_out".into(),
        roll_import::Action::Confirm { code } => {
            let code = serde_json::to_value(code).unwrap_or_default();
            format!("confirm:{}", code.as_str().unwrap_or_default())
        }
    }
}

/// Formats rows as ranges, such as `2-781,900`. After the first worksheet, ranges start with the
/// worksheet index: `1:5`.
fn format_row_ranges(rows: &BTreeSet<RowPosition>) -> String {
    let mut ranges: Vec<(usize, u32, u32)> = Vec::new();
    for RowPosition { table, line } in rows.iter().copied() {
        match ranges.last_mut() {
            Some((range_table, _, last))
                if *range_table == table && last.checked_add(1) == Some(line) =>
            {
                *last = line;
            }
            _ => ranges.push((table, line, line)),
        }
    }

    let range = |(table, first, last): (usize, u32, u32)| {
        let sheet = if table == 0 { String::new() } else { format!("{table}:") };
        if first == last { format!("{sheet}{first}") } else { format!("{sheet}{first}-{last}") }
    };
    ranges.into_iter().map(range).collect::<Vec<_>>().join(",")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn consecutive_rows_are_formatted_as_ranges() {
        let at = |table, line| RowPosition { table, line };
        let rows = [at(0, 2), at(0, 3), at(0, 4), at(0, 9), at(1, 10), at(1, 11)];
        assert_eq!(format_row_ranges(&rows.into()), "2-4,9,1:10-11");
    }
}
