//! Saves the word replacements that staff chose in a roll file, so that the community's next import
//! does not ask again.

use yepiao_assembly::roll_import::{Estate, Field, WordMeaning};
use yepiao_store::owners::roll_word::{self, WordReplacement};

use crate::accounts::prelude::*;

/// Maximum number of saved word replacements per community. Further replacements apply only to the
/// current file.
const MAX_REPLACEMENTS: usize = 200;

/// Lists the saved word replacements, oldest first.
pub fn list(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<Vec<WordReplacement>> {
    Ok(roll_word::all(ctx.conn, access.community())?)
}

/// Saves a word replacement under the id of the decision that created it.
pub(super) fn save(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    import: &ImportId,
    decision: &str,
    replacement: &WordMeaning,
) -> Result<()> {
    if list(ctx, access)?.len() >= MAX_REPLACEMENTS {
        return Ok(());
    }

    let word = WordReplacement {
        id: decision.to_owned(),
        community_id: access.community().to_owned(),
        import_id: import.to_owned(),
        field: replacement.column.key().to_owned(),
        word: replacement.word.clone(),
        meaning: replacement.meaning.clone(),
    };
    Ok(roll_word::add(ctx.conn, &word)?)
}

/// Deletes a word replacement, so that open and later imports ask about the word again. Returns
/// whether it existed.
pub fn delete(ctx: &mut Context<'_>, access: &CommunityAccess, id: &str) -> Result<bool> {
    let existed = roll_word::delete(ctx.conn, access.community(), id)?;
    if existed {
        audit::record_in_community(ctx, access, Action::WordForgotten, id, &[])?;
    }
    Ok(existed)
}

/// Loads the saved word replacements and other data that help to interpret an import. Skips
/// replacements that were chosen in this import, because the import already holds them as decisions
/// that can be undone row by row.
pub(super) fn load_import_hints(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    import: &ImportId,
) -> Result<Estate> {
    let parse_row = |row: WordReplacement| {
        let column = Field::named(&row.field)
            .or_inconsistent(access.community(), "has a remembered word for an unknown column")?;
        Ok(WordMeaning { column, word: row.word, meaning: row.meaning })
    };

    let earlier_rows = list(ctx, access)?.into_iter().filter(|row| row.import_id != *import);
    let words = earlier_rows.map(parse_row).collect::<Result<_>>()?;
    Ok(Estate { words, flats: super::flats::list_all(ctx, access.community())? })
}
