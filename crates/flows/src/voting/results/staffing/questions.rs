//! Asks staff to confirm facts about a colleague that the service cannot check by itself.

use yepiao_store::accounts::event::{self, Event, EventKind};
use yepiao_store::accounts::program_token;

use crate::accounts::history::{self, History};
use crate::accounts::offices;
use crate::accounts::two_people::{LinkCause, Person, TwoPeople};
use crate::voting::balloting::team::{canvassers, list_accounts, list_workers};
use crate::voting::convening::nominations::{self, NomineeNames};
use crate::voting::convening::prelude::*;
use crate::voting::results::rulings;
use crate::voting::results::staffing::lock_outs;

text_enum! {
    pub enum StaffQuestionKind {
        /// Did you watch the holder choose their password after it was reset?
        Reset,
        /// Did you watch the holder, who joined after the meeting notice, choose their password?
        Invitation,
        /// Is the holder a different person from the nominee with the same name?
        Namesake,
        /// May the chair reset the password before the result is final?
        AllowReset,
        /// May the chair remove this colleague before the result is final?
        AllowRemoval,
    }
}

pub struct StaffQuestion {
    pub kind: StaffQuestionKind,
    pub about: Person,
    /// The link or nomination that raised the question.
    pub(crate) subject: Option<String>,
    /// When the reset link or invitation was used.
    pub since: Option<Timestamp>,
    /// When a posted notice lets the account work without a confirmation.
    pub announced_from: Option<Timestamp>,
    /// Whether the question currently prevents any step other than a ruling.
    pub is_blocking: bool,
    pub confirmers: Vec<Person>,
}

impl StaffQuestion {
    fn new(kind: StaffQuestionKind, about: Person) -> Self {
        Self {
            kind,
            about,
            subject: None,
            since: None,
            announced_from: None,
            is_blocking: false,
            confirmers: Vec::new(),
        }
    }

    /// The id includes the subject, so that nobody confirms a newer reset than the one they saw.
    pub fn id(&self) -> String {
        let subject = self.subject.as_deref().unwrap_or_default();
        format!("{}.{}.{subject}", self.kind.as_str(), self.about.account())
    }

    pub fn find_confirmer(&self, account: &AccountId) -> Option<&Person> {
        self.confirmers.iter().find(|person| person.account() == account)
    }
}

/// Lists the open questions about a poll's staff, each with the people who can answer it.
pub fn list_questions(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<StaffQuestion>> {
    let accounts = list_staff_accounts(ctx, poll)?;
    let mut questions = list_identity_questions(ctx, poll, &accounts)?;

    if lock_outs::is_panel_protected(ctx, poll)? {
        let colleagues = rulings::list_impartial(ctx, poll)?;
        questions.extend(list_lock_out_questions(ctx, poll, colleagues)?);
    }
    Ok(questions)
}

/// Lists the questions whose answer can still change the result's remarks or somebody's work.
pub(crate) fn list_due_questions(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<StaffQuestion>> {
    let accounts = if rulings::is_pending(ctx, poll)? {
        list_staff_accounts(ctx, poll)?
    } else if poll.phase() < Phase::Counted {
        list_workers(ctx, poll)?
    } else {
        return Ok(Vec::new());
    };

    let mut due = Vec::new();
    for question in list_identity_questions(ctx, poll, &accounts)? {
        if !can_wait(ctx, poll, &question)? {
            due.push(question);
        }
    }
    Ok(due)
}

/// Whether the question is about a late canvasser whose work no approval or ballot depends on.
fn can_wait(ctx: &mut Context<'_>, poll: &Poll, question: &StaffQuestion) -> Result<bool> {
    if question.kind != StaffQuestionKind::Invitation {
        return Ok(false);
    }

    let history = History::load(ctx, question.about.account())?;
    for link in poll.meeting().list_links(&history).iter().filter(|link| link.until.is_none()) {
        if !canvassers::is_harmless(ctx, poll, &history, link)? {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Lists the questions about who is behind these accounts.
fn list_identity_questions(
    ctx: &mut Context<'_>,
    poll: &Poll,
    accounts: &BTreeSet<AccountId>,
) -> Result<Vec<StaffQuestion>> {
    let nominees = NomineeNames::load(ctx, poll)?;
    let mut questions = Vec::new();
    for account in accounts {
        questions.extend(find_link_question(ctx, poll, account)?);
        questions.extend(find_namesake_question(ctx, poll, &nominees, account)?);
    }
    if questions.is_empty() {
        return Ok(questions);
    }

    let colleagues = rulings::list_impartial(ctx, poll)?;
    for question in &mut questions {
        question.confirmers = list_unlinked(&colleagues, &question.about);
    }
    Ok(questions)
}

fn list_unlinked(people: &[Person], other: &Person) -> Vec<Person> {
    people.iter().filter(|person| !person.is_linked_to(other)).cloned().collect()
}

fn list_staff_accounts(ctx: &mut Context<'_>, poll: &Poll) -> Result<BTreeSet<AccountId>> {
    let mut accounts = list_accounts(ctx, poll, |role| role != Role::Auditor)?;
    accounts.extend(offices::list_supervising_staff(ctx, &poll.row.community_id)?);
    Ok(accounts)
}

/// Asks about the account's newest link, because confirming it also ends the earlier ones.
fn find_link_question(
    ctx: &mut Context<'_>,
    poll: &Poll,
    account: &AccountId,
) -> Result<Option<StaffQuestion>> {
    let mut links = poll.meeting().list_links(&History::load(ctx, account)?);
    links.retain(|link| link.until.is_none());
    let Some(newest) = links.last() else { return Ok(None) };

    let kind = match newest.cause {
        LinkCause::Reset => StaffQuestionKind::Reset,
        LinkCause::Invitation => StaffQuestionKind::Invitation,
    };
    let meeting = poll.meeting();
    let announced_from = match newest.cause {
        LinkCause::Reset if meeting.was_announced_since(newest.from) => Some(meeting.notice_at),
        LinkCause::Reset => newest.disclosed_from,
        LinkCause::Invitation => None,
    };

    let about = poll.identify(ctx, account)?;
    Ok(Some(StaffQuestion {
        subject: Some(newest.id.clone()),
        since: Some(newest.from),
        announced_from,
        is_blocking: poll.phase() < Phase::Counted
            && links.iter().any(|link| !link.is_disclosed(ctx.now)),
        ..StaffQuestion::new(kind, about)
    }))
}

fn find_namesake_question(
    ctx: &mut Context<'_>,
    poll: &Poll,
    nominees: &NomineeNames,
    account: &AccountId,
) -> Result<Option<StaffQuestion>> {
    let namesakes = nominees.list_unconfirmed(ctx, poll, account)?;
    let Some(nominee) = namesakes.first() else { return Ok(None) };
    // There is nothing to ask if a phone number or a seat shows that this is the nominee.
    if nominations::is_nominee(ctx, poll, account)? {
        return Ok(None);
    }

    Ok(Some(StaffQuestion {
        subject: Some(nominee.nomination.to_string()),
        is_blocking: !poll.has_ended() && nominees.bars(ctx, poll, account)?,
        ..StaffQuestion::new(StaffQuestionKind::Namesake, poll.identify(ctx, account)?)
    }))
}

/// Offers the chair's colleagues the choice of letting her reset or remove one of them.
fn list_lock_out_questions(
    ctx: &mut Context<'_>,
    poll: &Poll,
    mut colleagues: Vec<Person>,
) -> Result<Vec<StaffQuestion>> {
    let chairs = list_accounts(ctx, poll, |role| role == Role::Chair)?;
    for chair in &chairs {
        colleagues = list_unlinked(&colleagues, &poll.identify(ctx, chair)?);
    }

    let mut questions = Vec::new();
    let accounts = list_accounts(ctx, poll, |role| matches!(role, Role::Member | Role::Teller))?;
    for account in accounts.difference(&chairs) {
        let about = poll.identify(ctx, account)?;
        for kind in [StaffQuestionKind::AllowReset, StaffQuestionKind::AllowRemoval] {
            let confirmers = list_unlinked(&colleagues, &about);
            questions.push(StaffQuestion { confirmers, ..StaffQuestion::new(kind, about.clone()) });
        }
    }
    Ok(questions)
}

/// Answers a question with yes.
pub fn confirm_question(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    id: &str,
) -> Result<()> {
    let question = list_questions(ctx, poll)?
        .into_iter()
        .find(|question| question.id() == id)
        .ok_or(Refusal::StaffQuestionClosed)?;
    let confirmer = question.find_confirmer(&access.caller().account).ok_or(Refusal::SamePerson)?;
    let people = TwoPeople::for_ruling(question.about.clone(), confirmer.clone())?;
    let account = people.first().account();

    let kind = match question.kind {
        StaffQuestionKind::Reset | StaffQuestionKind::Invitation => {
            // Whoever had the account until now may have created a token that would outlive this.
            program_token::revoke_all(ctx.conn, account, ctx.now)?;
            EventKind::HolderConfirmed
        }
        StaffQuestionKind::Namesake => EventKind::NamesakeConfirmed,
        StaffQuestionKind::AllowReset => EventKind::ResetAllowed,
        StaffQuestionKind::AllowRemoval => EventKind::RemovalAllowed,
    };
    let event = Event {
        // If the clock was put back, an answer dated before its question would have no effect.
        at: question.since.map_or(ctx.now, |since| since.max(ctx.now)),
        community_id: Some(poll.row.community_id.clone()),
        by_id: Some(people.second().account().to_owned()),
        as_of: poll.meeting().notice_at.min(ctx.now),
        subject: question.subject.clone(),
        ..history::new_event(ctx, kind, account)
    };
    event::add(ctx.conn, &event)?;

    let details = [("account", account.as_str().into()), ("kind", question.kind.as_str().into())];
    audit::record_in_community(ctx, access, Action::ColleagueConfirmed, &poll.row.id, &details)
}
