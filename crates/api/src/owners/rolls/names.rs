//! Masks owners' names in the lists of an import. Users who may import the roll can request the
//! full names.

use yepiao_assembly::roll_import::{Field, Preview, discreet, discreet_name};
use yepiao_flows::accounts::access;
use yepiao_flows::accounts::roles::Permission;
use yepiao_flows::owners::rolls::import::{self, ImportDraft};
use yepiao_server::prelude::*;

use crate::owners::rolls::imports::ImportPath;
use crate::owners::rolls::rows::load_preview;

/// Masks the names in one response, and counts the names that it leaves unmasked.
pub(super) struct NameMasker {
    show_full_names: bool,
    revealed_count: usize,
}

impl NameMasker {
    /// Returns an owner's name, masked unless full names were requested.
    pub(super) fn owner_name(&mut self, name: &str) -> String {
        self.mask_or_reveal(name, discreet_name(name))
    }

    /// Returns a cell's text with personal data masked. Names are unmasked on request; all other
    /// data is always masked.
    pub(super) fn cell_text(&mut self, column: Option<Field>, text: &str) -> String {
        let masked = discreet(column, text);
        if matches!(column, Some(Field::Name | Field::Representative | Field::Guardian)) {
            self.mask_or_reveal(text, masked)
        } else {
            masked
        }
    }

    /// Returns a row's remarks. They may name anybody, so they are hidden unless full names were
    /// requested.
    pub(super) fn remark_text(&mut self, text: &str) -> String {
        self.mask_or_reveal(text, discreet(Some(Field::Remark), text))
    }

    fn mask_or_reveal(&mut self, full_name: &str, masked: String) -> String {
        if !self.show_full_names || full_name == masked {
            return masked;
        }
        self.revealed_count = self.revealed_count.saturating_add(1);
        full_name.to_owned()
    }
}

/// Sends the response that `render` builds from an unfinished import. If the response contains
/// unmasked names, an audit log entry is written first.
pub(super) async fn respond_with_names(
    call: &StaffCall,
    path: ImportPath,
    wants_full_names: bool,
    render: impl FnOnce(&ImportDraft, Preview, &mut NameMasker) -> Result<Reply> + Send + 'static,
) -> Answer {
    let (draft, preview) = load_preview(call, path.clone()).await?;

    let may_import =
        call.query_value(|_, access| Ok(access.has_permission(Permission::ImportRoll)));

    let mut names =
        NameMasker { show_full_names: wants_full_names && may_import.await?, revealed_count: 0 };
    let (reply, revealed) = call
        .run_computation(move || (render(&draft, preview, &mut names), names.revealed_count))
        .await?;

    if reply.is_ok() && revealed > 0 {
        call.write_value(move |ctx, reader| {
            let access =
                &access::authorize(ctx, reader.caller(), &path.community, Permission::ImportRoll)?;
            Ok(import::record_names_export(ctx, access, &path.import, revealed)?)
        })
        .await?;
    }
    call.to_response(reply)
}
