//! The disclosure as it appears on notices, posters and filed sheets.

use yepiao_assembly::unsupported_place::UnsupportedPlace;

use crate::accounts::communities;
use crate::voting::polls::Poll;
use crate::voting::rulings::{self, Awaited, Ruling, RulingKind};
use crate::{Context, Result};

#[derive(Default)]
pub struct PrintedDisclosure {
    /// The Chinese sentences, one paragraph each.
    pub lines: Vec<String>,
    /// Whether the result must not be presented as simply valid.
    pub has_warning: bool,
}

/// Returns the disclosure's sentences, followed by what only the service knows about rulings and
/// local rules.
pub fn load_printed(ctx: &mut Context<'_>, poll: &Poll) -> Result<PrintedDisclosure> {
    let disclosure = super::load(ctx, poll)?;
    let awaited = rulings::find_awaited(ctx, poll)?;
    let place = communities::find_unsupported_place(ctx, &poll.row.community_id)?;
    let has_warning =
        awaited.is_some() || place.is_some() || disclosure.lines.iter().any(|line| line.warning);

    let mut lines: Vec<String> = disclosure.lines.into_iter().map(|line| line.zh).collect();
    lines.extend(rulings::list_public(ctx, poll)?.iter().filter_map(describe_unsigned_ruling));
    lines.extend(awaited.map(|awaited| describe_wait(awaited).to_owned()));
    lines.extend(place.map(UnsupportedPlace::qualify_result).map(|[zh, _]| zh));
    Ok(PrintedDisclosure { lines, has_warning })
}

const fn describe_wait(awaited: Awaited) -> &'static str {
    match awaited {
        Awaited::Ruling => "在两人共同作出处理决定以前，这个结果不生效。",
        Awaited::Recount => "纸质选票正在重新计票，计完以前，这个结果不生效。",
    }
}

/// Describes a ruling that is not in the record, and therefore not in the disclosure's own lines.
fn describe_unsigned_ruling(ruling: &Ruling) -> Option<String> {
    let proposer = ruling.proposed_by.name();
    let Some(confirmation) = &ruling.confirmation else {
        let order = ruling.proposal.order.as_ref()?;
        return Some(format!(
            "{proposer}登记了{}的撤销文书（{}），还没有核实，结果暂时不变。",
            order.issuer, order.number
        ));
    };

    let decision = match ruling.proposal.kind {
        RulingKind::Publish => "公布结果",
        RulingKind::Finalize => "让结果生效",
        _ => return None,
    };
    let confirmer = confirmation.by.name();
    Some(format!("{proposer}、{confirmer}决定{decision}，理由：{}", ruling.proposal.reason))
}
