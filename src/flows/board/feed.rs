//! What hangs on an estate's board, newest first: its own entries, and the frozen notices of its polls.

use std::collections::HashSet;

use crate::assembly::board::EntryKind;
use crate::assembly::notice::{Kind, Part};
use crate::flows::{Context, Error, Result, notices};
use crate::store::board::{self, Row};
use crate::store::{Millis, notice};

/// A line of the board.
pub(crate) struct Line {
    /// Orders the lines: the time of posting, and a text that settles ties.
    pub(crate) key: (Millis, String),
    pub(crate) title: String,
    pub(crate) is_corrected: bool,
    pub(crate) source: Source,
}

pub(crate) enum Source {
    Entry(Box<Row>),
    /// A poll's notice. It names its poll once that has a public page.
    Notice {
        digest: String,
        poll: Option<String>,
    },
}

/// Returns the lines that are older than the key `before`. The notices of polls count as of the kind `notice`.
pub(crate) fn page(
    ctx: &mut Context<'_>,
    community: &str,
    kind: Option<EntryKind>,
    before: &(Millis, String),
    limit: usize,
) -> Result<Vec<Line>> {
    let rows = board::list(ctx.conn, community)?;
    let corrected: HashSet<String> = rows.iter().filter_map(|row| row.corrects.clone()).collect();
    let to_line = |row: Row| Line {
        key: (row.posted_at, format!("{:010}", row.number)),
        title: row.title.clone(),
        is_corrected: corrected.contains(&row.id),
        source: Source::Entry(Box::new(row)),
    };
    let mut lines: Vec<Line> = rows.into_iter().filter(|row| kind.is_none_or(|kind| kind == row.kind)).map(to_line).collect();
    if matches!(kind, None | Some(EntryKind::Notice)) {
        for frozen in notice::list_frozen(ctx.conn, community)? {
            let source = Source::Notice { digest: frozen.digest, poll: frozen.public_since.map(|_| frozen.poll_id) };
            lines.push(Line { key: (frozen.frozen_at, frozen.id), title: String::new(), is_corrected: false, source });
        }
    }
    lines.retain(|line| line.key < *before);
    lines.sort_by(|one, other| other.key.cmp(&one.key));
    lines.truncate(limit);
    // Only the notices on this page are read.
    for line in &mut lines {
        if let Source::Notice { digest, .. } = &line.source {
            let notice = match notices::load_public(ctx, digest) {
                // The notice of the candidates is public only as long as their details are.
                Err(Error::Refused(_)) => {
                    let [name, _] = Kind::Candidates.names();
                    line.title = name.into();
                    continue;
                }
                loaded => loaded?,
            };
            line.is_corrected = !notice.corrected_by.is_empty();
            line.title = notice.text.parts.into_iter().filter(|part| part.part == Part::Title).map(|part| part.text).collect();
        }
    }
    Ok(lines)
}
