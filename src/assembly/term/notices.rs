//! The texts that tell the owners of a committee and its changes. Each is a title and one paragraph a line.

use crate::assembly::duties::Law;
use crate::assembly::notice::draft::spoken;
use crate::assembly::term::{Event, EventKind, Member, Office, Term};

fn join_names<'m>(members: impl Iterator<Item = &'m Member>) -> String {
    members.map(|member| member.name.as_str()).collect::<Vec<_>>().join("、")
}

fn list_members(term: &Term) -> String {
    let with_office = |office: Office| (office.title(), join_names(term.sitting().filter(|member| member.office == office)));
    let offices = [Office::Director, Office::Deputy, Office::Member].map(with_office);
    let groups = offices.into_iter().chain([("候补委员（按递补顺序）", join_names(term.alternates()))]);
    groups.filter(|(_, names)| !names.is_empty()).map(|(title, names)| format!("{title}：{names}")).collect::<Vec<_>>().join("\n")
}

pub(crate) fn describe_members(term: &Term) -> (String, String) {
    let (from, until) = (spoken(term.starts_on), spoken(term.ends_on));
    let text = format!("本届业主委员会任期自{from}至{until}，设委员 {} 名。成员和分工如下。\n{}", term.seats, list_members(term));
    ("业主委员会成员和分工公告".to_owned(), text)
}

fn describe_change(name: &str, event: &Event) -> String {
    let change = match event.kind {
        EventKind::Resigned => "辞职，资格终止",
        EventKind::SoldFlat => "不再是本小区业主，资格终止",
        // Illness and death are nobody else's business.
        EventKind::Incapacity => "因故不能继续履职，资格终止",
        EventKind::Recalled => "经业主大会表决罢免，资格终止",
        EventKind::SteppedIn => "按候补顺序递补为委员",
        EventKind::Elected => "经业主大会表决当选委员",
    };
    format!("{name}自{}起{change}", spoken(event.day))
}

/// The notice of an event that `term` already includes.
pub(crate) fn describe_event(term: &Term, law: &Law, name: &str, event: &Event) -> (String, String) {
    let (sitting, seats) = (term.sitting().count(), term.seats);
    let shortage = if term.has_too_few(law) { "在任委员人数不足，需要重新选举业主委员会。" } else { "" };
    let change = describe_change(name, event);
    let text = format!("{change}。\n业主委员会设委员 {seats} 名，现有 {sitting} 名。{shortage}\n{}", list_members(term));
    (format!("业主委员会成员变动公告（{name}）"), text)
}

/// The notice that takes an event back.
pub(crate) fn describe_withdrawal(term: &Term, name: &str, event: &Event) -> (String, String) {
    let text = format!("此前公告的“{}”有误，现予撤销。现任成员如下。\n{}", describe_change(name, event), list_members(term));
    (format!("更正：业主委员会成员变动公告（{name}）"), text)
}
