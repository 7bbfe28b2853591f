//! Builds a list's Merkle tree leaves from its rows. Hashes are not stored while the list is open,
//! so a row that was tampered with no longer matches the owner's receipt.

use rand_core::Rng as _;
use yepiao_assembly::list::{Content, Question};
use yepiao_election::evidence::list::{
    LineComment, LineLeaf, LinePetition, LineSender, Opening, QuestionShape, QuestionWording,
    Wording,
};
use yepiao_store::governance::named_list::LineRow;

use crate::base::prelude::*;
use crate::governance::lists::lines::{Evidence, LineContent, OwnerComment, PetitionNote, Sender};
use crate::governance::lists::{NamedList, scans};

pub(super) fn generate_salt(ctx: &mut Context<'_>) -> String {
    let mut salt = [0_u8; 16];
    ctx.rng.fill_bytes(&mut salt);
    hex::encode(salt)
}

pub(super) fn to_wording(content: &Content) -> Wording {
    let to_question = |question: &Question| QuestionWording {
        text: question.text.clone(),
        options: question.options.clone(),
    };
    Wording {
        title: content.title.clone(),
        text: content.text.clone(),
        questions: content.questions.iter().map(to_question).collect(),
        annexes: content.annexes.clone(),
    }
}

pub(super) fn digest_wording(content: &Content) -> Result<Digest> {
    Ok(to_wording(content).digest().or_internal("a wording that cannot be hashed")?)
}

/// Leaf 0 of a published list.
pub(super) fn build_opening(NamedList { row, content, figures }: &NamedList) -> Result<Opening> {
    let (opens_at, closes_at) = row
        .opens_at
        .zip(row.closes_at)
        .or_inconsistent(&row.id, "has no opening and closing times")?;
    let to_shape = |question: &Question| QuestionShape {
        options: question.options.len(),
        allows_several: question.allows_several,
    };
    Ok(Opening {
        list: row.id.to_string(),
        purpose: row.purpose,
        subject: content.subject,
        scope: content.scope.clone(),
        questions: content.questions.iter().map(to_shape).collect(),
        opens_at: opens_at.as_millis(),
        closes_at: closes_at.as_millis(),
        text: figures.published_wording.map_or_else(|| digest_wording(content), Ok)?,
    })
}

pub(super) fn hash_opening(opening: &Opening) -> Result<Digest> {
    Ok(opening.hash().or_internal("an opening that cannot be hashed")?)
}

pub(super) fn hash_response(leaf: &LineLeaf) -> Result<Digest> {
    Ok(leaf.hash().or_corrupt("list_lines.content")?)
}

/// Builds one leaf for each response, in ascending order of number. `evidence_by_line` is keyed by
/// response id.
pub(super) fn build_leaves<'l>(
    ctx: &mut Context<'_>,
    list: &NamedList,
    lines: impl IntoIterator<Item = (&'l LineRow, &'l LineContent)>,
    evidence_by_line: &HashMap<ListLineId, Evidence>,
) -> Result<Vec<LineLeaf>> {
    let has_scans = evidence_by_line.values().any(|evidence| evidence.scan.is_some());
    let files = if has_scans { scans::list_scans(ctx, list)? } else { Vec::new() };
    let scan_digests: HashMap<&FileId, Digest> =
        files.iter().filter_map(|file| Some((&file.id, file.digest.parse().ok()?))).collect();

    let mut leaves = BTreeMap::new();
    for (row, content) in lines {
        // Responses from earlier releases have no salt. Derive one from the response's random id,
        // so that no row has to be rewritten.
        let salt = content
            .salt
            .clone()
            .unwrap_or_else(|| ctx.vault.keyed_digest("list_line_salt", &[&row.id]));
        let evidence = evidence_by_line.get(&row.id);
        let scan = evidence.and_then(|evidence| scan_digests.get(evidence.scan.as_ref()?)).copied();
        leaves.insert(row.number, to_leaf(row, content.clone(), salt, evidence, scan));
    }

    Ok(leaves.into_values().collect())
}

fn to_leaf(
    row: &LineRow,
    content: LineContent,
    salt: String,
    evidence: Option<&Evidence>,
    scan: Option<Digest>,
) -> LineLeaf {
    let LineContent {
        units,
        names,
        area,
        way,
        statement,
        corrects,
        holders,
        sender,
        petition_note,
        salt: _,
    } = content;
    LineLeaf {
        number: row.number,
        salt,
        voter: row.voter.clone(),
        units,
        names,
        holders: holders.into_iter().map(String::from).collect(),
        area,
        answers: statement.answers.iter().map(|answer| answer.options().to_vec()).collect(),
        comment: statement
            .comment
            .map(|OwnerComment { paragraph, text }| LineComment { paragraph, text }),
        is_withdrawal: statement.is_withdrawal,
        way,
        signed_at: row.signed_at.as_millis(),
        recorded_at: row.recorded_at.as_millis(),
        entered_by: row.entered_by.clone().map(String::from),
        corrects,
        sender: sender.map(|Sender { holder, name, phone, is_number_changed, .. }| LineSender {
            holder: holder.into(),
            name,
            phone,
            is_number_changed,
        }),
        agent: evidence.and_then(|evidence| evidence.agent.clone()),
        scan,
        signature: evidence
            .and_then(|evidence| evidence.signature.as_ref())
            .map(|path| Digest::of(path.as_bytes())),
        petition: petition_note.map(
            |PetitionNote { unit, name, is_from_changed_number, is_entered_again, .. }| {
                LinePetition { unit, name, is_from_changed_number, is_entered_again }
            },
        ),
    }
}
