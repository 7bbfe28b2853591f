//! Drafts a notice: fills in everything that follows from the poll, and marks with [`GAP`] what a
//! person has to add.
//!
//! Disputes turn on how votes are counted, what not voting means, the deadline for objections and
//! what exactly was published. These sentences are generated from the rule set and the package,
//! because a copy of last year's notice would be out of date. Staff may edit every word before the
//! notice is frozen. Notices are in Chinese, because they are posted in China.

use jiff::civil::Date;
use yepiao_crypto::hash::Digest;
use yepiao_election::outcome::{Language, Subject};
use yepiao_election::package::{Agenda, AgendaItem, AgendaMatter, Candidate, CommitteeItem, Scope};
use yepiao_election::rules::{Calendar, Rules};

use super::choice::{describe_run_off, has_choice, introduce_run_off};
use super::known::{OwnerAccess, listed, or_gap};
use super::period::{describe_late_posting, provisional_last_day};
use super::words::{
    describe_counting, describe_counting_by_number, describe_minimum_size, describe_ranking,
};
use super::{Kind, Known, Notice, Part, PartText, Window, silence_words};
use crate::ballot_kind::{BallotKind, WHO_SEES_EXACT_AREAS, describe_who_sees_choices};
use crate::course::Course;
use crate::nomination::shown_building;
use crate::notice::basis::cite;

/// A placeholder for staff to fill in. A notice that still has one cannot be frozen.
pub const GAP: &str = "【请填写】";

/// Who can stand (指导规则 31), and what the nomination form asks.
const CONDITIONS: &str = "报名条件：本小区业主，年满 18 周岁，有完全民事行为能力；遵守法律和管理规约，热心公益，有必要的工作时间。\n\
    报名时须如实说明：是否在本小区的物业企业任职，是否欠缴物业费或维修资金，有无违法搭建、失信或刑事记录。";

/// The facts that a draft is made from.
#[derive(Debug, Clone, Copy)]
pub struct Facts<'f> {
    /// The poll's id.
    pub poll: &'f str,
    /// The package, as announced or as it would be announced now, with the community's name and the
    /// published candidates.
    pub package: &'f Agenda,
    /// The state of the poll.
    pub course: &'f Course,
    /// The poll's rules.
    pub rules: &'f Rules,
    /// SHA-256 of the masked roll as published.
    pub masked: Option<Digest>,
    /// The public site's address, without `https://`.
    pub host: &'f str,
    /// The current time, in UTC milliseconds.
    pub now: i64,
    /// The frozen notice that is corrected, with its title and day.
    pub corrected: Option<(Digest, &'f str, Date)>,
}

/// Drafts a notice. Returns `None` if the poll has not reached the stage that the notice announces.
pub fn draft(kind: Kind, facts: &Facts<'_>, known: &Known) -> Option<Notice> {
    let names = names(kind, facts)?;
    let window = window(kind, facts);
    let text = |part| PartText { part, text: draft_part(kind, part, facts, known, window) };
    let corrects = facts.corrected.filter(|_| kind == Kind::Correction).map(|(digest, ..)| digest);
    if corrects.is_some() != (kind == Kind::Correction) {
        return None;
    }

    let parts = kind.parts().into_iter().map(text).collect();
    Some(Notice { version: 1, poll: facts.poll.to_owned(), kind, window, parts, names, corrects })
}

/// The digests that this kind of notice must include, or `None` if its document does not exist yet.
pub fn names(kind: Kind, facts: &Facts<'_>) -> Option<Vec<Digest>> {
    let course = facts.course;
    Some(match kind {
        Kind::Roll => {
            course.roll()?;
            vec![facts.masked?]
        }
        Kind::Candidates => vec![course.candidates()?.digest],
        Kind::Meeting => vec![course.announced()?.package],
        Kind::VotingOpens | Kind::Reminder | Kind::Counting => {
            course.announced()?;
            Vec::new()
        }
        Kind::Extension => {
            course.extended()?;
            Vec::new()
        }
        Kind::Result => vec![course.result()?.digest],
        Kind::FirstCommitteeMeeting | Kind::Filing => {
            course.result()?;
            Vec::new()
        }
        Kind::GroupFormed
        | Kind::DraftRules
        | Kind::CandidateMethod
        | Kind::CallForCandidates
        | Kind::Correction => Vec::new(),
    })
}

/// The date range that the notice covers, if known.
pub fn window(kind: Kind, facts: &Facts<'_>) -> Option<Window> {
    let calendar = &facts.rules.calendar.value;
    let today = calendar.date_at(facts.now).ok()?;
    let course = facts.course;
    let days = |from: i64, until: i64| {
        // The end time is exclusive.
        Some(Window {
            from: calendar.date_at(from).ok()?,
            until: calendar.date_at(until.saturating_sub(1)).ok()?,
        })
    };

    match kind {
        Kind::Meeting => days(course.announced()?.opens, course.ends()?),
        Kind::VotingOpens | Kind::Reminder => days(course.begins()?, course.ends()?),
        Kind::Extension => days(course.announced()?.closes, course.extended()?.until),
        Kind::Roll | Kind::Candidates | Kind::Result => Some(Window {
            from: today,
            until: provisional_last_day(kind, today, facts.rules).ok()??,
        }),
        Kind::Counting => {
            let day = calendar.date_at(course.ends()?).ok()?;
            Some(Window { from: day, until: day })
        }
        Kind::DraftRules
        | Kind::CandidateMethod
        | Kind::CallForCandidates
        | Kind::FirstCommitteeMeeting => Some(Window { from: today, until: today }),
        Kind::GroupFormed | Kind::Filing | Kind::Correction => None,
    }
}

fn draft_part(
    kind: Kind,
    part: Part,
    facts: &Facts<'_>,
    known: &Known,
    window: Option<Window>,
) -> String {
    let community = &facts.package.community;
    match part {
        Part::Title => format!("{community}{}", kind.names()[0]),
        Part::Salutation => "全体业主：".into(),
        Part::LegalBasis => cite(kind, facts.rules, known),
        Part::Matter => describe_subject(kind, facts, known),
        Part::TimeWindow => describe_time(kind, facts, window),
        Part::PlaceAndWay => describe_location(kind, facts, known),
        Part::CountingRules if kind == Kind::Meeting => {
            let ranking = find_election(facts.package).map(|item| {
                describe_ranking(facts.rules)
                    + &describe_minimum_size(item, facts.rules, known.formation)
            });
            let ranking = ranking.unwrap_or_default();
            // The part on how to vote says who sees a signed ballot.
            let secrecy =
                if known.ballot == BallotKind::Secret { WHO_SEES_EXACT_AREAS } else { "" };
            let counting = describe_counting_by_number(facts.package);
            let run_off = describe_run_off(facts.package, facts.rules);
            format!("{counting}{ranking}{run_off}{secrecy}")
        }
        Part::CountingRules if kind == Kind::Result => {
            let least = find_election(facts.package)
                .map(|item| describe_minimum_size(item, facts.rules, known.formation));
            describe_counting_by_number(facts.package) + &least.unwrap_or_default()
        }
        Part::CountingRules => describe_counting(facts.package),
        Part::EffectOfSilence => {
            silence_words(Language::Chinese, facts.rules.non_response.value).into()
        }
        Part::Objections => describe_how_to_object(kind, facts, known, window),
        Part::Annexes if kind == Kind::Meeting && has_choice(facts.package) => {
            format!("方案对比表、{}", list_attachments(kind, facts.package))
        }
        Part::Annexes => list_attachments(kind, facts.package),
        Part::Signature => known.convener.signature(community),
        Part::Date => {
            facts.rules.calendar.value.date_at(facts.now).map_or_else(|_| GAP.into(), spoken)
        }
    }
}

fn describe_subject(kind: Kind, facts: &Facts<'_>, known: &Known) -> String {
    let package = facts.package;
    let convener = known.convener.name();
    match kind {
        Kind::GroupFormed => {
            let [chairs, members] = known.group.each_ref().map(|names| listed(names));
            let place = or_gap(&known.place);
            let phone = or_gap(&known.phone);
            let day = known.formed.map_or_else(|| GAP.into(), spoken);
            format!(
                "业主大会筹备组已于{day}成立。组长：{chairs}；成员：{members}。联系地点：{place}；电话：{phone}。"
            )
        }
        Kind::Roll => format!(
            "业主名册（房号、面积、姓名首字）现予公示，用来确定“{}”中谁有表决权、有多少面积。\
             请在附件里核对自己家的一行；有错的、漏登的，请在公示期内提出。",
            package.title
        ),
        Kind::DraftRules => format!("{}（草案）现公开征求意见，全文见附件。", list_drafts(package)),
        Kind::CandidateMethod => format!("业主委员会候选人的产生办法如下：{GAP}"),
        Kind::CallForCandidates => {
            let Some(item) = find_election(package) else { return GAP.into() };
            let reason =
                if item.scope == Scope::Vacancies { "有空缺，现在补选，" } else { "" };
            let copied = if known.has_copied_nominations {
                "上一次的报名仍然有效，不用重报；不再参选的，请退出。"
            } else {
                ""
            };
            format!(
                "业主委员会委员{reason}{}。业主可以自荐，也可以由其他业主推荐并经本人同意。{copied}\n{CONDITIONS}{convener}据此审查。",
                format_seats(item)
            )
        }
        Kind::Candidates => {
            format!(
                "业主委员会候选人名单如下，次序就是选票上的次序。{}见附件。\n{}",
                describe_profiles(package),
                candidates(package)
            )
        }
        Kind::Meeting => {
            let run_off = introduce_run_off(package, &known.first_round, known.is_paper_only);
            let title = &package.title;
            let items = list_agenda_items(package);
            let repeat = known.explain_repeat(package.items.len());
            format!(
                "{run_off}{repeat}召开业主大会“{title}”，采用书面征求意见的形式，表决下列事项。没有公告的事项不表决。\n{items}"
            )
        }
        Kind::VotingOpens => format!("业主大会“{}”现在开始投票。", package.title),
        Kind::Reminder => {
            format!("业主大会“{}”正在投票。还没有投票的业主，请在截止前投票。", package.title)
        }
        Kind::Extension => format!(
            "业主大会“{}”的投票时间延长。已经投出的选票有效，不用再投。开箱、计票相应推后。",
            package.title
        ),
        Kind::Counting => {
            let others = known
                .min_tellers
                .filter(|min| usize::from(*min) > known.tellers.len())
                .map_or_else(String::new, |min| format!("等，按当地规定不少于 {min} 名业主"));
            format!(
                "业主大会“{}”投票截止后公开开箱、计票，欢迎业主到场监督。计票人：{}{others}。",
                package.title,
                listed(&known.tellers)
            )
        }
        Kind::Result => {
            format!("业主大会“{}”的表决结果如下：{}", package.title, or_gap(&known.result))
        }
        Kind::FirstCommitteeMeeting => {
            format!("业主委员会召开首次会议，推选主任、副主任。会议内容：{GAP}")
        }
        Kind::Filing => {
            let day = known
                .filed
                .and_then(|at| facts.rules.calendar.value.date_at(at).ok())
                .map_or_else(|| GAP.into(), spoken);
            let committee =
                if find_election(package).is_some() { "和业主委员会" } else { "" };
            format!("业主大会的决定{committee}已于{day}向{GAP}备案。")
        }
        Kind::Correction => facts.corrected.map_or_else(
            || GAP.into(),
            |(_, title, day)| format!("{}的《{title}》更正如下，其余内容不变：{GAP}", spoken(day)),
        ),
    }
}

fn describe_time(kind: Kind, facts: &Facts<'_>, window: Option<Window>) -> String {
    let calendar = &facts.rules.calendar.value;
    let course = facts.course;
    let format_range = |from: Option<i64>, until: Option<i64>| {
        let times = from.zip(until).and_then(|(from, until)| {
            Some((beginning(calendar, from)?, format_end_time(calendar, until)?))
        });
        times.map_or_else(|| GAP.to_owned(), |(from, until)| format!("{from} 至 {until}"))
    };

    let format_end = |at: Option<i64>| {
        at.and_then(|at| format_end_time(calendar, at)).unwrap_or_else(|| GAP.into())
    };
    let announced = course.announced();

    match kind {
        Kind::Meeting | Kind::VotingOpens | Kind::Reminder => {
            let from = if kind == Kind::Meeting {
                announced.map(|meeting| meeting.opens)
            } else {
                course.begins()
            };
            format!("投票时间：{}。", format_range(from, course.ends()))
        }
        Kind::Extension => format!(
            "原定 {} 截止，延长到 {}。",
            format_end(announced.map(|meeting| meeting.closes)),
            format_end(course.extended().map(|extended| extended.until)),
        ),
        Kind::Roll | Kind::Candidates | Kind::Result => {
            let Some(window) = window else { return format!("公示期：{GAP}。") };
            let late_posting = describe_late_posting(kind, facts.rules);
            format!(
                "公示期：{} 至 {} 24:00。{late_posting}",
                spoken(window.from),
                spoken(window.until)
            )
        }
        Kind::Counting => {
            let ends = format_end(course.ends());
            // Counting starts when voting ends. If that is at midnight, staff must enter a later
            // time.
            let is_midnight =
                course.ends().is_some_and(|at| matches!(calendar.end_at(at), Ok((_, 1440))));
            let opening = if is_midnight { GAP } else { "截止后随即开箱" };
            format!("投票 {ends} 截止，开箱时间：{opening}。")
        }
        _ => GAP.into(),
    }
}

fn describe_location(kind: Kind, facts: &Facts<'_>, known: &Known) -> String {
    let host = facts.host;
    let office = or_gap(&known.place);
    let phone = or_gap(&known.phone);
    let is_offline = known.access == OwnerAccess::Offline;
    let lacks_sms = known.access == OwnerAccess::WithoutSms;

    match kind {
        Kind::Roll | Kind::Candidates if is_offline => {
            format!("附件随本公告张贴，也可以到{office}查看。")
        }
        Kind::Roll | Kind::Candidates => {
            format!("附件随本公告张贴，也可以扫下方的二维码查看，网址 {host} 。")
        }
        Kind::DraftRules => format!("全文随本公告张贴，也可以到{office}查看。"),
        Kind::CallForCandidates if is_offline => format!(
            "请带身份证到{office}填写报名表。咨询电话：{phone}。过了报名时间的，公布候选人以前仍可补报。"
        ),
        Kind::CallForCandidates if lacks_sms => format!(
            "可以扫下方的二维码报名，网址 {host} ；也可以到{office}填写报名表。\
             报名以后，请带回执和身份证，由两位工作人员当面核对。\
             咨询电话：{phone}。过了报名时间的，公布候选人以前仍可补报。"
        ),
        Kind::CallForCandidates => {
            format!(
                "可以扫下方的二维码报名，网址 {host} ；也可以到{office}填写报名表。咨询电话：{phone}。过了报名时间的，公布候选人以前仍可补报。"
            )
        }
        _ if kind.is_about_voting() && known.is_paper_only => describe_paper_voting(known),
        _ if kind.is_about_voting() && !facts.rules.takes_electronic_votes() => format!(
            "网上表决请用政府指定的平台。也可以投纸质选票，投票箱在：{}。行动不便的，请打电话 {}，工作人员上门帮助。",
            listed(&known.boxes),
            or_gap(&known.phone),
        ),
        _ if kind.is_about_voting() && is_offline => describe_paper_voting(known),
        Kind::Meeting | Kind::VotingOpens | Kind::Reminder | Kind::Extension => format!(
            "用手机扫投票通知单上的二维码投票，网址 {host} 。{}也可以投纸质选票，投票箱在：{}。\
             不会用手机或者行动不便的，请打电话 {}，工作人员上门帮助。",
            if lacks_sms {
                "本次不发短信，请备好身份证，由工作人员当面核验。"
            } else {
                ""
            },
            listed(&known.boxes),
            or_gap(&known.phone),
        ),
        _ => format!("地点：{GAP}。"),
    }
}

fn describe_paper_voting(known: &Known) -> String {
    let (how, who_sees) = match known.ballot {
        BallotKind::Secret => ("填好后装进信封，封口并签名", ""),
        BallotKind::Signed => ("填好后在票上签名", describe_who_sees_choices(known.posts_choices)),
    };

    format!(
        "本次用纸质选票投票。选票由工作人员送到各户，也可以到{}领取。{how}，投入投票箱。{who_sees}\
         投票箱在：{}。行动不便的，请打电话 {}，工作人员上门帮助。",
        or_gap(&known.place),
        listed(&known.boxes),
        or_gap(&known.phone),
    )
}

fn describe_how_to_object(
    kind: Kind,
    facts: &Facts<'_>,
    known: &Known,
    window: Option<Window>,
) -> String {
    let opens = facts
        .course
        .announced()
        .and_then(|meeting| format_end_time(&facts.rules.calendar.value, meeting.opens));
    let until = match (kind, window, opens) {
        (Kind::Roll | Kind::Candidates | Kind::Result, Some(window), _) => {
            format!("{} 24:00 ", spoken(window.until))
        }
        // An unanswered objection to the notice prevents voting from opening.
        (Kind::Meeting, _, Some(opens)) => format!("投票开始（{opens}）"),
        _ => GAP.into(),
    };
    let later = if matches!(kind, Kind::Roll | Kind::Candidates) {
        "（晚贴出的，到公示期满）"
    } else {
        ""
    };

    let [name, place, phone] = [&known.name, &known.place, &known.phone].map(|text| or_gap(text));
    let convener = known.convener.name();
    // Online objections are accepted only for documents published by a poll step.
    let is_online = kind.names_digest() && known.access != OwnerAccess::Offline;
    let online = if is_online { "，或者在网上提出" } else { "" };

    format!(
        "有异议的，请在{until}前{later}向{convener}书面提出{online}。受理人：{name}；地点：{place}；电话：{phone}。每一条异议都会答复。"
    )
}

/// Lists the governing documents that the poll votes on.
fn list_drafts(package: &Agenda) -> String {
    let name = |item: &AgendaItem| match item {
        AgendaItem::Matter(AgendaMatter { subject: Subject::RulesOfProcedure, .. }) => {
            Some("业主大会议事规则".to_owned())
        }
        AgendaItem::Matter(AgendaMatter { subject: Subject::ManagementRules, .. }) => {
            Some("管理规约".to_owned())
        }
        _ => None,
    };
    listed(&package.items.iter().filter_map(name).collect::<Vec<_>>())
}

fn list_attachments(kind: Kind, package: &Agenda) -> String {
    match kind {
        Kind::Roll => "业主名册（公示版，按楼栋分页）".into(),
        Kind::Candidates => format!("候选人的{}", describe_profiles(package)),
        Kind::Meeting => {
            let files = match package.all_annexes().count() {
                0 => String::new(),
                count => format!("附件目录（{count} 份）、"),
            };
            format!(
                "表决事项全文、{files}{}选票样张",
                if find_election(package).is_some() { "候选人简历、" } else { "" }
            )
        }
        Kind::Result => "表决结果公告（图表）".into(),
        Kind::DraftRules => "草案全文".into(),
        _ => GAP.into(),
    }
}

fn find_election(package: &Agenda) -> Option<&CommitteeItem> {
    package.items.iter().find_map(|item| match item {
        AgendaItem::Committee(item) => Some(item),
        AgendaItem::Matter(_) | AgendaItem::Choice(_) => None,
    })
}

/// Describes the contents of the candidates' attachment.
fn describe_profiles(package: &Agenda) -> &'static str {
    let has_photos = find_election(package)
        .is_some_and(|item| item.candidates.iter().any(|candidate| candidate.photo.is_some()));
    if has_photos { "照片和简历" } else { "简历" }
}

/// Formats the seats and alternates, as in `应选 5 人，候补不超过 2 人`.
pub fn format_seats(&CommitteeItem { seats, alternates, .. }: &CommitteeItem) -> String {
    if alternates == 0 {
        format!("应选 {seats} 人")
    } else {
        format!("应选 {seats} 人，候补不超过 {alternates} 人")
    }
}

pub(super) fn candidates(package: &Agenda) -> String {
    let all = package.items.iter().flat_map(|item| match item {
        AgendaItem::Committee(item) => item.candidates.iter().zip(item.labels()).collect(),
        AgendaItem::Matter(_) | AgendaItem::Choice(_) => Vec::new(),
    });
    let line = |(index, (candidate, label)): (usize, (&Candidate, String))| {
        let job = candidate.occupation.as_deref().map_or_default(|job| format!("，{job}"));
        let building =
            shown_building(candidate, &label).map_or_default(|building| format!("，{building}"));
        format!("{}. {label}{building}，{} 岁{job}", index.saturating_add(1), candidate.age_band)
    };
    all.enumerate().map(line).collect::<Vec<_>>().join("\n")
}

fn list_agenda_items(package: &Agenda) -> String {
    let line = |(index, item): (usize, &AgendaItem)| {
        let number = index.saturating_add(1);
        match item {
            AgendaItem::Committee(item) => {
                let candidates = item.labels().join("、");
                format!("{number}. {}，{}。候选人：{candidates}。", item.title, format_seats(item))
            }
            AgendaItem::Matter(item) => format!("{number}. {}", item.title),
            AgendaItem::Choice(item) => {
                let names: Vec<&str> =
                    item.offers.iter().map(|offer| offer.name.as_str()).collect();
                format!(
                    "{number}. {}。可选：{}、都不同意、弃权，只选一项。方案的次序由抽签决定。",
                    item.title,
                    names.join("、")
                )
            }
        }
    };
    package.items.iter().enumerate().map(line).collect::<Vec<_>>().join("\n")
}

/// Formats a date as `2026年4月20日`.
pub fn spoken(date: Date) -> String {
    format!("{}年{}月{}日", date.year(), date.month(), date.day())
}

/// Formats a start time as `2026年4月20日 08:00`. Midnight is 00:00 of the new day.
pub fn beginning(calendar: &Calendar, at: i64) -> Option<String> {
    match calendar.end_at(at).ok()? {
        (day, 1440) => Some(format!("{} 00:00", spoken(day.tomorrow().ok()?))),
        _ => format_end_time(calendar, at),
    }
}

/// Formats an end time. Midnight is 24:00 of the day that is ending.
fn format_end_time(calendar: &Calendar, at: i64) -> Option<String> {
    calendar.end_in_words(at).ok().map(|[chinese, _]| chinese)
}
