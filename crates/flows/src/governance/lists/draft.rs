//! Drafts of named lists. The staff can change or delete a list until it is published.

use yepiao_assembly::convener::Convener;
use yepiao_assembly::english::english_part;
use yepiao_assembly::list::{Content, Purpose, Question};
use yepiao_assembly::pasted::clean_document;
use yepiao_election::outcome::Subject;
use yepiao_election::package::ask::FAVOUR_AGAINST_ABSTAIN;
use yepiao_election::package::{Part, may_have_extent};
use yepiao_store::accounts::community;
use yepiao_store::governance::named_list::{self, StoredListState};

use crate::base::limits::MAX_UNFINISHED_LISTS;
use crate::governance::lists::voters::Electorate;
use crate::governance::lists::{self, NamedList, trace};
use crate::voting::convening::annexes;
use crate::voting::convening::prelude::*;

const MAX_TITLE_LEN: usize = 100;
/// Enough for the rules of procedure (议事规则) or the management covenant (管理规约) of a large
/// community.
const MAX_TEXT_LEN: usize = 30_000;
const MAX_QUESTIONS: usize = 10;
const MAX_QUESTION_LEN: usize = 200;
const MAX_OPTIONS: usize = 9;
const MAX_OPTION_LEN: usize = 60;
const MAX_SCOPE_PARTS: usize = 200;
const MAX_DAYS: u16 = 90;

/// The committee asks the owners while it is in office.
pub fn find_default_convener(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Convener> {
    let convener = polls::find_term_convener(ctx, community)?;
    Ok(convener.filter(|body| *body == Convener::OwnersCommittee).unwrap_or_default())
}

pub fn create_draft(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    purpose: Purpose,
    input: Content,
) -> Result<NamedList> {
    community::lock(ctx.conn, access.community())?;
    let rows = named_list::list_by_community(ctx.conn, access.community())?;
    if rows.iter().filter(|row| lists::is_visible_to_staff(row) && row.ended_at.is_none()).count()
        >= MAX_UNFINISHED_LISTS
    {
        return Err(Refusal::TooManyLists.into());
    }

    let content = validate_content(ctx, access.community(), purpose, input)?;
    let author = Some(&access.caller().account);
    let list = lists::insert_draft(ctx, access.community(), purpose, content, author)?;
    trace::log_action(ctx, access, &list, Action::ListDrafted, &[])?;
    Ok(list)
}

/// Replaces the content of a draft. The caller must hold the lock on the list.
pub fn update_draft(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &mut NamedList,
    purpose: Purpose,
    mut input: Content,
) -> Result<()> {
    check_is_draft(list)?;

    // A client that does not know this field must not erase it.
    if input.title == list.content.title {
        input.company_decision = input.company_decision.or(list.content.company_decision);
    }

    list.content = validate_content(ctx, access.community(), purpose, input)?;
    list.row.purpose = purpose;
    list.save(ctx)?;
    trace::log_action(ctx, access, list, Action::ListChanged, &[])
}

/// Deletes a locked draft.
pub fn delete_draft(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &NamedList,
) -> Result<()> {
    check_is_draft(list)?;
    named_list::remove(ctx.conn, &list.row.id)?;
    trace::log_action(ctx, access, list, Action::ListDiscarded, &[])
}

pub(super) fn check_is_draft(list: &NamedList) -> Result<(), Refusal> {
    if list.row.state == StoredListState::Draft { Ok(()) } else { Err(Refusal::ListFrozen) }
}

fn validate_content(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    purpose: Purpose,
    input: Content,
) -> Result<Content> {
    let Content {
        title,
        text,
        scope,
        annexes,
        questions,
        subject,
        company_decision,
        convener,
        days,
    } = input;

    let title = fields::line("title", &title, MAX_TITLE_LEN);
    let text = if purpose == Purpose::Opinion {
        fields::text_or_empty("text", &text, MAX_TEXT_LEN)
    } else {
        fields::text("text", &text, MAX_TEXT_LEN)
    };
    fields::accept_all!(title, text);
    if !(1..=MAX_DAYS).contains(&days) {
        let messages = [format!("请填 1 到 {MAX_DAYS} 天"), format!("Enter 1 to {MAX_DAYS} days")];
        return Err(Error::field("/days", "out_of_range", messages));
    }

    let (questions, subject) = match purpose {
        Purpose::Opinion => (validate_questions(&questions)?, None),
        Purpose::Comments => (Vec::new(), None),
        Purpose::SignedVote => {
            let options = FAVOUR_AGAINST_ABSTAIN.map(str::to_owned).into();
            let question = Question { text: title.clone(), options, allows_several: false };
            (
                vec![question],
                Some(validate_subject(subject.unwrap_or(Subject::Rebuilding), &scope)?),
            )
        }
        Purpose::Petition => {
            let messages = [
                "联名由业主自己在小区页面上发起",
                "Only owners can start a petition, from the community page",
            ];
            return Err(fields::invalid_field("purpose", "unknown", messages));
        }
    };

    if scope.len() > MAX_SCOPE_PARTS {
        return Err(Refusal::Field { field: "extent", reason: FieldError::Long }.into());
    }
    if !scope.is_empty() {
        let version = rolls::latest(ctx, community)?.ok_or(Refusal::NoRoll)?;
        check_scope(&scope, &Electorate::load(ctx, community, &version.id, &scope)?)?;
    }
    annexes::validate_attachments(ctx, community, &annexes, "/annexes")?;

    Ok(Content {
        title,
        text: clean_document(&text),
        scope,
        annexes,
        questions,
        subject,
        company_decision: company_decision.filter(|_| subject == Some(Subject::PropertyCompany)),
        convener,
        days,
    })
}

/// Refuses a scope that includes a building or stairwell with no voters.
pub(super) fn check_scope(scope: &[Part], electorate: &Electorate) -> Result<()> {
    let is_empty = |part: &Part| {
        !electorate.voters.iter().flat_map(|voter| &voter.units).any(|unit| part.covers(unit))
    };
    let Some((position, part)) = scope.iter().enumerate().find(|(_, part)| is_empty(part)) else {
        return Ok(());
    };

    let label: String = part.label().chars().take(MAX_TITLE_LEN).collect();
    let label_en: String = english_part(part).chars().take(MAX_TITLE_LEN).collect();
    let messages = [
        format!("名册上的“{label}”没有有表决权的房屋；请照名册上的写法选楼栋和单元"),
        format!(
            "No units in {label_en} can vote. Enter the building and stairwell as they appear on the roll"
        ),
    ];
    Err(Error::field(format!("/extent/{position}"), "no_unit", messages))
}

fn validate_subject(subject: Subject, scope: &[Part]) -> Result<Subject> {
    let messages = if subject == Subject::Committee {
        [
            "选举和罢免业委会成员不能在这里办，请新建一次表决",
            "Committee members can be elected or recalled only in a poll",
        ]
    } else if !scope.is_empty() && !may_have_extent(subject) {
        [
            "这件事要全体业主决定，不能只问部分楼栋或单元",
            "This must be decided by all owners, not just one building or stairwell",
        ]
    } else {
        return Ok(subject);
    };
    Err(fields::invalid_field("subject", "unknown", messages))
}

fn validate_questions(questions: &[Question]) -> Result<Vec<Question>> {
    if !(1..=MAX_QUESTIONS).contains(&questions.len()) {
        let messages = [
            format!("要有 1 到 {MAX_QUESTIONS} 个问题"),
            format!("Ask 1 to {MAX_QUESTIONS} questions"),
        ];
        return Err(Error::field("/questions", "out_of_range", messages));
    }

    let mut valid = Vec::new();
    for (index, question) in questions.iter().enumerate() {
        let pointer = format!("/questions/{index}");
        let text = fields::line_at(format!("{pointer}/text"), &question.text, MAX_QUESTION_LEN)?;
        if !(2..=MAX_OPTIONS).contains(&question.options.len()) {
            let messages = [
                format!("每个问题要有 2 到 {MAX_OPTIONS} 个选项"),
                format!("Each question needs 2 to {MAX_OPTIONS} options"),
            ];
            return Err(Error::field(format!("{pointer}/options"), "out_of_range", messages));
        }

        let mut options = Vec::new();
        for (position, option) in question.options.iter().enumerate() {
            let pointer = format!("{pointer}/options/{position}");
            let option = fields::line_at(pointer.clone(), option, MAX_OPTION_LEN)?;
            if options.contains(&option) {
                return Err(Error::field(
                    pointer,
                    FieldError::Taken.code(),
                    FieldError::Taken.messages(),
                ));
            }
            options.push(option);
        }

        valid.push(Question { text, options, allows_several: question.allows_several });
    }

    Ok(valid)
}
