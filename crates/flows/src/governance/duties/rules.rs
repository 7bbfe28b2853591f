//! Reads the rules of procedure (议事规则) and management covenant (管理规约) that the owners have adopted
//! in polls.

use yepiao_assembly::term::length::read_years;
use yepiao_election::outcome::Subject;
use yepiao_election::package::AgendaItem;
use yepiao_store::governance::duty;

use crate::base::prelude::*;
use crate::governance::duties::facts;

const TITLES: [(Subject, &str); 2] =
    [(Subject::RulesOfProcedure, "业主大会议事规则"), (Subject::ManagementRules, "管理规约")];

struct AdoptedText {
    subject: Subject,
    text: String,
    counted_at: Timestamp,
}

/// Lists the texts of the proposals that passed in polls on the rules, oldest first.
fn list_adopted_texts(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Vec<AdoptedText>> {
    let rows = duty::list_polls_on_rules(ctx.conn, community)?;
    let mut texts = Vec::new();
    for (_, poll) in facts::load_polls(ctx, rows)? {
        let Some(result) = &poll.result else { continue };
        for (_, item, _) in poll.list_passed_items() {
            if let AgendaItem::Matter(matter) = item {
                texts.push(AdoptedText {
                    subject: matter.subject,
                    text: matter.text.clone(),
                    counted_at: result.counted_at,
                });
            }
        }
    }

    texts.sort_by_key(|text| text.counted_at);
    Ok(texts)
}

/// Returns the term length in years from the newest rules of procedure that specify one and were
/// adopted by `at`.
pub(crate) fn find_term_years(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    at: Timestamp,
) -> Result<Option<u8>> {
    let texts = list_adopted_texts(ctx, community)?;
    let rules = texts.iter().rev().filter(|document| {
        document.subject == Subject::RulesOfProcedure && document.counted_at <= at
    });
    Ok(rules.map(|document| document.text.as_str()).find_map(read_years))
}

/// Drafts the title and text of a board entry for rules that have been adopted but not yet posted.
pub fn find_unposted_rules(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<Option<(String, String)>> {
    let posted_at = duty::list_rules_postings(ctx.conn, &[community])?.pop().and_then(|(_, at)| at);
    let mut adopted = list_adopted_texts(ctx, community)?;
    adopted.retain(|document| {
        posted_at < Some(document.counted_at) && !document.text.trim().is_empty()
    });

    let mut titles = Vec::new();
    let mut texts = Vec::new();
    for (subject, title) in TITLES {
        for document in adopted.iter().filter(|document| document.subject == subject) {
            let body = document.text.strip_prefix(&format!("{title}（草案）"));
            texts.push(body.map_or_else(|| document.text.clone(), |body| format!("{title}{body}")));
            titles.push(title);
        }
    }

    titles.dedup();
    Ok((!texts.is_empty()).then(|| (titles.join("、"), texts.join("\n\n"))))
}
