//! Saved replacements for unknown cell values, which a community's imports apply automatically.

use yepiao_flows::accounts::roles::Permission;
use yepiao_flows::owners::rolls::words;
use yepiao_server::prelude::*;
use yepiao_server::views::agenda::convert_all;
use yepiao_store::owners::roll_word;

/// Path parameters of a saved word replacement.
#[path_params]
struct ReplacementPath {
    /// The replacement's id.
    word: String,
}

/// A community's saved word replacements, at most 200.
#[response(as = RollWords)]
struct WordReplacementList {
    words: Vec<WordReplacement>,
}

/// A saved replacement: imports read the cell text `word` as `meaning`.
#[convert(from = roll_word::WordReplacement)]
#[response(as = RollWord)]
struct WordReplacement {
    id: String,
    /// The import in which the replacement was defined.
    #[maps_to(import_id)]
    import: String,
    /// The column: `use`, `developer` or `id_number`. For `id_number`, the word `****` stands for
    /// all masked ID numbers.
    #[maps_to(field)]
    column: String,
    #[schema(example = "110")]
    word: String,
    /// The text that replaces the word.
    #[schema(example = "住宅")]
    meaning: String,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "imports", {
        list_words: Access::community(Permission::SeeImports).read_only(),
        delete_replacement: Access::community(Permission::ImportRoll),
    });
}

/// List the saved word replacements for imports.
///
/// If all rows with the same problem contain the same word, the decision about these rows is saved
/// as a replacement. It is then also applied to the community's other files.
#[route(GET, "/api/v1/communities/{community}/roll/words")]
#[responds(200, "All words, oldest first", WordReplacementList)]
fn list_words(call: StaffCall) -> PendingAnswer {
    call.query(move |ctx, access| {
        reply::json(200, &WordReplacementList { words: convert_all(words::list(ctx, access)?) })
    })
}

/// Delete a saved word replacement.
///
/// Unfinished and future imports then need a new decision about the word. Only the chair and
/// members may do this.
#[route(DELETE, "/api/v1/communities/{community}/roll/words/{word}")]
#[operation_id = "forget_word"]
#[responds(204, "Deleted")]
fn delete_replacement(call: StaffCall, path: PathParams<ReplacementPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        if words::delete(ctx, access, &path.word)? {
            Ok(reply::no_content())
        } else {
            Err(Code::NotFound.into())
        }
    })
}
