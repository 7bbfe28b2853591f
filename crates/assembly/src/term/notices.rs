//! Notices about the committee and its membership changes. Each has a title and one paragraph per
//! line.

use jiff::civil::Date;

use crate::duties::Law;
use crate::notice::draft::spoken;
use crate::term::proposal::{Change, Settings};
use crate::term::{Event, EventKind, Member, Office, Term};

const UNCONFIRMED: &str = "本届的任期或成员有业主委员会自行登记的内容，未经街道确认。";

fn join_names<'m>(members: impl Iterator<Item = &'m Member>) -> String {
    members.map(|member| member.name.as_str()).collect::<Vec<_>>().join("、")
}

fn list_members(term: &Term) -> String {
    let with_office = |office: Office| {
        (office.title(), join_names(term.sitting().filter(|member| member.office == office)))
    };
    let offices = [Office::Director, Office::Deputy, Office::Member].map(with_office);
    let groups =
        offices.into_iter().chain([("候补委员（按递补顺序）", join_names(term.alternates()))]);
    let lines = groups
        .filter(|(_, names)| !names.is_empty())
        .map(|(title, names)| format!("{title}：{names}"));
    lines.chain(term.is_unconfirmed.then(|| UNCONFIRMED.to_owned())).collect::<Vec<_>>().join("\n")
}

pub fn describe_members(term: &Term) -> (String, String) {
    let from = spoken(term.starts_on);
    let until = spoken(term.ends_on());
    let seats = term.seats();
    let sitting = term.sitting().count();
    let vacancy = if sitting < usize::from(seats) {
        format!("，现有 {sitting} 名")
    } else {
        String::new()
    };

    let text = format!(
        "本届业主委员会任期自{from}至{until}，设委员 {seats} 名{vacancy}。成员和分工如下。\n{}",
        list_members(term)
    );
    ("业主委员会成员和分工公告".to_owned(), text)
}

fn describe_change(name: &str, event: &Event) -> String {
    let change = match event.kind {
        EventKind::Resigned => "辞职，资格终止",
        EventKind::SoldFlat => "不再是本小区业主，资格终止",
        // The wording is deliberately vague, because illness and death are private.
        EventKind::Incapacity => "因故不能继续履职，资格终止",
        EventKind::Recalled => "经业主大会表决罢免，资格终止",
        EventKind::SteppedIn => "按候补顺序递补为委员",
        EventKind::Elected => "经业主大会表决当选委员",
    };
    format!("{name}自{}起{change}", spoken(event.day))
}

/// The notice of an event that `term` already includes.
pub fn describe_event(
    term: &Term,
    law: &Law,
    name: &str,
    event: &Event,
    today: Date,
) -> (String, String) {
    let sitting = term.sitting().count();
    let seats = term.seats();
    let shortage = if term.has_too_few(law) {
        "在任委员人数不足，需要重新选举业主委员会。"
    } else {
        ""
    };

    let change = describe_change(name, event);
    // Meetings held before a backdated change was posted still list the previous members.
    let is_backdated = event.day < today && event.poll.is_none();
    let meetings = if is_backdated {
        "公告当天以前的业主委员会会议，仍按原来的委员计算。"
    } else {
        ""
    };

    let text = format!(
        "{change}。{meetings}\n业主委员会设委员 {seats} 名，现有 {sitting} 名。{shortage}\n{}",
        list_members(term)
    );
    (format!("业主委员会成员变动公告（{name}）"), text)
}

fn find_name<'t>(term: &'t Term, id: &str) -> &'t str {
    term.find_member(id).map_or("", |member| &member.name)
}

fn describe_settings(term: &Term, settings: &Settings) -> String {
    let period = |from, until| format!("{}至{}", spoken(from), spoken(until));
    let old = period(term.starts_on, term.ends_on());
    let new = period(settings.starts_on, settings.ends_on);
    let dates = if old == new {
        format!("任期不变：{old}。")
    } else {
        format!("任期由{old}，改为{new}。")
    };

    let director = settings.director.as_deref().map_or("空缺", |id| find_name(term, id));
    let deputies: Vec<&str> = settings.deputies.iter().map(|id| find_name(term, id)).collect();
    let deputies = if deputies.is_empty() { "无".to_owned() } else { deputies.join("、") };
    let old_director = term.director().map_or("空缺", |member| &member.name);

    format!("{dates}\n主任：{director}（现在是{old_director}）\n副主任：{deputies}")
}

/// Describes a proposed change to `term` for the second approver.
pub fn describe_proposal(term: &Term, change: &Change) -> String {
    match change {
        Change::NewTerm(new_term) => describe_members(new_term).1,
        Change::Settings(settings) => describe_settings(term, settings),
        Change::Details(details) => {
            let name = find_name(term, &details.member);
            let renaming =
                (name != details.name).then(|| format!("把{name}改为{}。", details.name));
            let linking =
                details.account.is_some().then(|| format!("把{name}的席位交给下面的账号。"));
            renaming.into_iter().chain(linking).collect()
        }
        Change::Event(event) => {
            format!("{}。", describe_change(find_name(term, &event.member), event))
        }
        Change::NewMember(member, event) => format!("{}。", describe_change(&member.name, event)),
        Change::Undo(id) => {
            let event = term.events().iter().find(|event| event.id == *id);
            let change = event.map(|event| describe_change(find_name(term, &event.member), event));
            change.map_or_else(
                || "撤销一项已经不在的变动。".to_owned(),
                |change| format!("撤销“{change}”。"),
            )
        }
        Change::InForce => describe_members(term).1,
    }
}

/// Writes the notice that retracts an event.
pub fn describe_withdrawal(term: &Term, name: &str, event: &Event) -> (String, String) {
    let text = format!(
        "此前公告的“{}”有误，现予撤销。现任成员如下。\n{}",
        describe_change(name, event),
        list_members(term)
    );
    (format!("更正：业主委员会成员变动公告（{name}）"), text)
}
