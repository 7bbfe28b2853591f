//! Identifies the people behind the accounts that act in a poll.

use yepiao_store::voting::team;

use crate::accounts::history::History;
use crate::accounts::two_people::{Meeting, Person, Span};
use crate::voting::convening::prelude::*;

impl Poll {
    pub(crate) fn meeting(&self) -> Meeting<'_> {
        let notice_at = self.announcement().map_or(Timestamp::MAX, |meeting| meeting.at);
        let row = &self.row;
        let community = &row.community_id;
        Meeting { community, poll: &row.id, created_at: row.created_at, notice_at }
    }

    /// Loads the person behind an account that is acting now.
    pub(crate) fn identify(&self, ctx: &mut Context<'_>, account: &AccountId) -> Result<Person> {
        let now = ctx.now;
        self.identify_at(ctx, account, now)
    }

    /// Loads the person behind an earlier act, with the name and links that they had then.
    pub(crate) fn identify_at(
        &self,
        ctx: &mut Context<'_>,
        account: &AccountId,
        at: Timestamp,
    ) -> Result<Person> {
        self.identify_during(ctx, account, Span::instant(at))
    }

    /// Loads the person behind an act whose exact time is not known.
    pub(crate) fn identify_during(
        &self,
        ctx: &mut Context<'_>,
        account: &AccountId,
        span: Span,
    ) -> Result<Person> {
        let history = History::load(ctx, account)?;
        let name = self.load_posted_name(ctx, &history, span.until)?;
        Person::trace(ctx, self.meeting(), history, name, span)
    }

    /// Returns the name under which an account acts. It does not change after the meeting notice.
    pub(crate) fn load_posted_name(
        &self,
        ctx: &mut Context<'_>,
        history: &History,
        at: Timestamp,
    ) -> Result<String> {
        let meeting = self.meeting();
        if let Some(name) = meeting.find_marked_name(history, at) {
            return Ok(name);
        }

        let mut members = team::list(ctx.conn, &self.row.id)?.into_iter();
        Ok(match members.find(|member| member.account_id.as_ref() == Some(&history.account.id)) {
            Some(member) => member.name,
            None => history.name_at(at.min(meeting.notice_at)).to_owned(),
        })
    }
}
