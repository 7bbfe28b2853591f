//! Counts a closing list against both the final roll and the roll at publication, and works out
//! which differences the result must disclose.

use yepiao_assembly::list::disclosure::{
    DAYS_BEFORE_PUBLICATION, Disclosure, EarlierChanges, ElectorateChanges, Ending,
};
use yepiao_assembly::list::{self, Line, LineCounts, Totals};
use yepiao_election::outcome::MatterVerdict;
use yepiao_store::owners::roll;

use crate::base::expiry::add_days;
use crate::governance::lists::lines::{self, OpenedLine, RankedLine};
use crate::governance::lists::voters::{Electorate, ListVoter};
use crate::governance::lists::{NamedList, steps};
use crate::owners::phone_changes;
use crate::{Context, Error, Refusal, Result};

/// A list's responses, counted against one version of the roll.
pub(super) struct Count {
    pub(super) electorate: Electorate,
    pub(super) lines: Vec<RankedLine>,
    totals: Totals,
}

impl Count {
    fn new(list: &NamedList, electorate: Electorate, opened: Vec<OpenedLine>) -> Result<Self> {
        let lines = lines::rank_responses(list, &electorate, opened);
        Ok(Self { totals: lines::count_totals(list, &electorate, &lines)?, electorate, lines })
    }
}

/// A list's counts against the final roll and the roll at publication.
pub(super) struct Tally {
    pub(super) at_end: Count,
    /// `None` if the roll has not changed.
    as_published: Option<Count>,
}

impl Tally {
    pub(super) fn load(ctx: &mut Context<'_>, list: &NamedList) -> Result<Self> {
        let electorate = Electorate::for_list(ctx, list)?;
        let published = electorate.load_published(ctx, list)?;
        let opened = lines::load_decrypted_responses(ctx, list)?;
        let as_published =
            published.map(|published| Count::new(list, published, opened.clone())).transpose()?;
        Ok(Self { at_end: Count::new(list, electorate, opened)?, as_published })
    }

    /// Whether every voter has responded. Removing non-responders from the roll does not make this
    /// true.
    pub(super) fn has_everybody_answered(&self) -> bool {
        let has_removed_non_responders = |published: &Count| {
            published.totals.silent.people > 0
                && self.at_end.electorate.is_smaller_than(&published.electorate)
        };
        self.at_end.totals.silent.people == 0
            && !self.as_published.as_ref().is_some_and(has_removed_non_responders)
    }

    /// Returns the totals with more responses, so that removing owners from the roll cannot hide
    /// any.
    pub(super) fn totals_with_most_responses(&self) -> &Totals {
        let published = self.as_published.as_ref().map(|count| &count.totals);
        published
            .filter(|totals| totals.answered.people > self.at_end.totals.answered.people)
            .unwrap_or(&self.at_end.totals)
    }

    pub(super) fn disclose(
        &self,
        ctx: &mut Context<'_>,
        list: &NamedList,
        ending: Ending,
    ) -> Result<Disclosure> {
        let Count { electorate, lines: ranked_lines, totals } = &self.at_end;
        let all_lines: Vec<Line<'_>> = ranked_lines.iter().map(RankedLine::to_line).collect();
        let verdict = steps::decide(list, totals)?;
        let find_other_verdict = |other: &Totals| -> Result<Option<MatterVerdict>> {
            Ok(steps::decide(list, other)?
                .filter(|other| ending != Ending::Cancelled && Some(*other) != verdict))
        };

        let published = self.as_published.as_ref().unwrap_or(&self.at_end);
        Ok(Disclosure {
            ending,
            electorate: compare_electorates(ctx, list, &published.electorate, electorate)?,
            earlier: find_earlier_changes(ctx, list, &published.electorate)?,
            lines: LineCounts::for_purpose(list.row.purpose, &all_lines),
            verdict_as_published: find_other_verdict(&published.totals)?,
            verdict_by_own_lines: find_other_verdict(&lines::add_up(
                list,
                electorate,
                &list::prefer_own_lines(&all_lines),
            )?)?,
        })
    }
}

fn find_earlier_changes(
    ctx: &mut Context<'_>,
    list: &NamedList,
    published: &Electorate,
) -> Result<EarlierChanges> {
    let community = &list.row.community_id;
    let published_at = list.row.published_at.unwrap_or(ctx.now);
    let since = add_days(published_at, DAYS_BEFORE_PUBLICATION.saturating_neg());
    let changed_holders =
        phone_changes::list_changed_during(ctx, community, &(since..published_at))?;
    let has_new_phone_number =
        |voter: &&ListVoter| voter.holders.iter().any(|holder| changed_holders.contains(holder));
    let numbers = published.voters.iter().filter(has_new_phone_number).count();

    let version = match roll::find_latest_before(ctx.conn, community, since)? {
        None => roll::by_number(ctx.conn, community, 1)?,
        found => found,
    };
    let version = version.filter(|version| Some(&version.id) != published.roll_id.as_ref());
    let (removed, added) = match version
        .map(|version| Electorate::load(ctx, community, &version.id, &list.content.scope))
    {
        Some(Ok(earlier)) => (
            earlier.find_missing_in(published)?.0.people,
            published.find_missing_in(&earlier)?.0.people,
        ),
        None => (0, 0),
        Some(Err(Error::Refused(Refusal::Erased))) => {
            return Ok(EarlierChanges {
                numbers,
                is_roll_erased: true,
                ..EarlierChanges::default()
            });
        }
        Some(Err(error)) => return Err(error),
    };

    Ok(EarlierChanges { removed, added, numbers, is_roll_erased: false })
}

fn compare_electorates(
    ctx: &mut Context<'_>,
    list: &NamedList,
    published: &Electorate,
    at_end: &Electorate,
) -> Result<ElectorateChanges> {
    let community = &list.row.community_id;
    let since = list.row.published_at.unwrap_or(ctx.now);
    let changed_holders = phone_changes::list_changes_since(ctx, community, since)?;
    let numbers_changed = at_end
        .voters
        .iter()
        .filter(|voter| voter.holders.iter().any(|holder| changed_holders.contains_key(holder)))
        .count();

    let mut find_number = |electorate: &Electorate| -> Result<i64> {
        let Some(id) = &electorate.roll_id else { return Ok(0) };
        let version = roll::by_id(ctx.conn, community, id)?;
        Ok(version.map_or(0, |version| version.number))
    };
    let roll_versions = find_number(at_end)?.abs_diff(find_number(published)?);

    let (removed, renamed) = published.find_missing_in(at_end)?;
    let (added, _) = at_end.find_missing_in(published)?;
    Ok(ElectorateChanges {
        published: published.total,
        removed,
        added,
        renamed,
        numbers_changed,
        roll_versions,
    })
}
