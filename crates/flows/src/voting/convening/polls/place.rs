//! How a poll follows the law of its place.

use yepiao_assembly::convener::Convener;
use yepiao_assembly::duties::PhoneVotes;
use yepiao_assembly::place::{Place, PostsChoices, Tellers};
use yepiao_assembly::unsupported_place::UnsupportedPlace;
use yepiao_store::accounts::community;
use yepiao_store::voting::poll as rows;

use crate::accounts::community_rules;
use crate::accounts::prelude::*;
use crate::voting::convening::polls::{LockedPoll, Poll, lock_as_system, save, term_guards};

impl Poll {
    /// The place whose rules the poll uses.
    pub fn place(&self) -> Option<&'static Place> {
        Place::find(&self.rules.rules().id)
    }

    /// Returns the community's place if the poll does not apply its local rules.
    pub(crate) fn find_unsupported_place(
        &self,
        ctx: &mut Context<'_>,
    ) -> Result<Option<UnsupportedPlace>> {
        let community =
            community::by_id(ctx.conn, &self.row.community_id)?.ok_or(Error::NotFound)?;

        // A poll keeps the national rules when its community moves on to those of its own city.
        let is_left_behind = self.rules.rules().id == "national";
        let former = Place::find(&community.rules).and_then(|place| place.unsupported_place);
        Ok(community.unsupported_place.or(former.filter(|_| is_left_behind)))
    }

    /// Whether the poll is the community's first meeting, to which some local articles are limited.
    pub fn is_first_meeting(&self) -> bool {
        // The convener may have been corrected since the poll was created.
        let has_committee =
            matches!(self.origin.convener, Convener::OwnersCommittee | Convener::RenewalGroup);
        self.meaning.is_first_meeting == Some(true) && !has_committee
    }

    /// Cites the article that prescribes the official platform, if the poll takes phone votes
    /// despite it. Polls that left the draft before Yepiao gave this warning have none.
    pub fn find_platform_warning(&self) -> Option<String> {
        let PhoneVotes::Warned { source } = PhoneVotes::new(self.rules.rules()) else {
            return None;
        };

        let is_warned = self.phase() == Phase::Draft || self.meaning.is_warned_of_platform;
        (is_warned && !self.is_paper_only()).then_some(source)
    }

    /// Returns how many owners must count the paper ballots, if local law says so.
    pub fn find_required_tellers(&self) -> Option<Tellers> {
        Some(self.place()?.tellers.as_ref()?.value)
    }

    /// Cites the article that requires each flat's choice to be posted with the result.
    pub fn find_duty_to_post_choices(&self) -> Option<&'static str> {
        let rule = self.place()?.posts_choices.as_ref()?;
        let applies = match rule.value {
            PostsChoices::Always => true,
            PostsChoices::FirstMeeting => self.is_first_meeting(),
        };
        applies.then_some(rule.source.as_str())
    }

    /// Returns how many days voting may last with its extension, if local law says so.
    pub(super) fn find_max_voting_days(&self) -> Option<u16> {
        if self.phase() != Phase::Draft {
            return self.meaning.max_voting_days;
        }

        let limits = self.place()?.max_voting_days.as_ref()?.value;
        Some(if self.is_paper_only() { limits.paper_only } else { limits.with_phones })
    }

    /// Returns the latest time to which an announced poll could be extended, or `None` if its rules
    /// or local law leave no room for an extension.
    pub(crate) fn find_latest_lawful_end(&self) -> Option<Timestamp> {
        let meeting = self.announcement()?;
        let extra_days = self.rules.rules().extension.value.days(self.election().is_some())?;

        let mut limit = meeting.closes + TimeDelta::days(extra_days.into());
        if let Some(total_days) = self.find_max_voting_days() {
            limit = limit.min(meeting.opens + TimeDelta::days(total_days.into()));
        }
        (limit > meeting.closes).then_some(limit)
    }

    /// Records what local law says about the voting method, which is fixed as the poll leaves the
    /// draft. Later corrections of the place then leave the poll alone.
    pub(super) fn record_local_law(&mut self) -> Result<()> {
        if self.phase() == Phase::Draft {
            self.meaning.is_warned_of_platform = self.find_platform_warning().is_some();
            self.meaning.max_voting_days = self.find_max_voting_days();
            self.row.meaning = column::to_json("polls.meaning", &self.meaning)?;
        }
        Ok(())
    }
}

/// Gives the community's drafts the rules of its new place. Without this, correcting a wrong place
/// would leave the first election under the wrong law.
pub(crate) fn move_drafts(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<()> {
    for id in rows::ids_in_phases(ctx.conn, access.community(), &[Phase::Draft])? {
        let mut poll = lock_as_system(ctx, &id)?;
        match term_guards::check_impartial(ctx, access, &poll) {
            // A member may not change the rules of their own recall.
            Err(Error::Refused(_)) => continue,
            checked => checked?,
        }
        follow_place(ctx, access, &mut poll)?;
    }
    Ok(())
}

/// Gives a draft the rules of its community's place, unless it has them already. Its voting method
/// follows too, unless staff have chosen another.
pub(crate) fn follow_place(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
) -> Result<()> {
    let place = communities::get(ctx, access)?.rules;
    // A second round must be decided under the rules of the first.
    if poll.phase() != Phase::Draft
        || poll.first_round().is_some()
        || poll.rules.rules().id == place
    {
        return Ok(());
    }

    // A change of place does not let phones reach the service.
    let stays_on_paper = poll.is_paper_only() && !ctx.has_public_address;
    let adapt = |mut method: super::VotingMethod| {
        method.is_paper_only = method.is_paper_only.map(|is_paper| is_paper || stays_on_paper);
        method
    };

    let has_default_method = poll.method() == adapt(poll.find_default_method(ctx));
    poll.row.rules = community_rules::move_rules(ctx, &poll.row.rules, &place)?;
    poll.widen_rules()?;
    poll.set_voting_method();
    if has_default_method {
        let method = adapt(poll.find_default_method(ctx));
        poll.set_method(method);
        poll.row.meaning = column::to_json("polls.meaning", &poll.meaning)?;
    }
    save(ctx, poll)?;

    let details = [("rules", poll.rules.digest().to_string().into()), ("place", place.into())];
    audit::record_in_community(ctx, access, Action::RulesChosen, &poll.row.id, &details)
}
