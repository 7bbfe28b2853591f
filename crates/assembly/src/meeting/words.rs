//! Generates meeting notices and minutes. Notices have one paragraph per line.

use jiff::civil::Date;

use crate::meeting::powers::suggests_owners_matter;
use crate::meeting::{Attendee, Minutes, Plan, Resolution, Verdict};
use crate::notice::draft::spoken;

pub const LIMIT_OF_POWERS: &str = "业主委员会只在职责范围内作决定。\
    选聘和解聘物业、使用和筹集维修资金、改建重建、改变共有部分的用途或者用它经营、制定和修改议事规则和管理规约、选举和更换委员，\
    只能由业主共同决定（《民法典》第 278 条）。";

pub fn title(day: Date) -> String {
    format!("{}业主委员会会议", spoken(day))
}

pub fn announce(day: Date, plan: &Plan) -> String {
    let mut lines = vec![format!(
        "业主委员会定于{} {} 在{}召开会议，议程如下：",
        spoken(day),
        plan.time,
        plan.place
    )];
    lines.extend(number_agenda(plan));
    lines.push("业主对议程有意见和建议的，请在会前向业主委员会提出。".to_owned());
    lines.join("\n")
}

pub fn number_agenda(plan: &Plan) -> Vec<String> {
    (1_usize..).zip(&plan.agenda).map(|(number, item)| format!("{number}. {item}")).collect()
}

pub fn call_off(day: Date, plan: &Plan, reason: &str) -> String {
    format!(
        "原定于{} {} 在{}召开的业主委员会会议取消。\n原因：{reason}",
        spoken(day),
        plan.time,
        plan.place
    )
}

/// Why a member who left on `day` is still counted.
pub fn explain_departure(minutes: &Minutes, member: &Attendee, day: Date) -> String {
    // A departure that is entered afterwards must not overturn a resolution, so it is only pointed
    // out.
    let warning = if member.is_present {
        "这里的出席和表决人数把他算在内；不算他，结果可能不同。"
    } else if minutes.resolutions.iter().any(|resolution| resolution.agreed.contains(&member.id)) {
        "这里的同意人数把他算在内；不算他，结果可能不同。"
    } else {
        ""
    };
    format!(
        "{}已于{}离任，但开会以前还没有登记，所以仍算在全体委员里。{warning}",
        member.name,
        spoken(day)
    )
}

/// Writes the notice of a meeting's resolutions. `find_departure` returns a member's departure
/// date.
pub fn report(
    day: Date,
    plan: &Plan,
    minutes: &Minutes,
    find_departure: impl Fn(&Attendee) -> Option<Date>,
) -> String {
    let mut lines = vec![format!(
        "业主委员会于{}在{}召开会议。{}",
        spoken(day),
        plan.place,
        describe_attendance(minutes)
    )];

    lines.push(format!("出席：{}。", list_names(minutes, |member| member.is_present)));
    let is_absent = |member: &Attendee| !member.is_present && find_departure(member).is_none();
    if minutes.members.iter().any(is_absent) {
        lines.push(format!("缺席：{}。", list_names(minutes, is_absent)));
    }
    for member in &minutes.members {
        if let Some(day) = find_departure(member) {
            lines.push(explain_departure(minutes, member, day));
        }
    }

    for (number, resolution) in (1_usize..).zip(&minutes.resolutions) {
        lines.push(format!("{number}. {}", resolution.text));
        lines.push(format!("表决结果：{}", describe_verdict(minutes, resolution)));
    }
    if !minutes.has_passed_any() {
        lines.push("本次会议没有作出决定。".to_owned());
    }

    lines.push("业主可以向业主委员会查阅会议记录。".to_owned());
    lines.join("\n")
}

pub fn describe_attendance(minutes: &Minutes) -> String {
    let members = minutes.members.len();
    let present = minutes.count_present();
    let needed = minutes.needed;
    let all = if members < minutes.seats {
        format!("业主委员会设 {} 个席位，现有委员 {members} 人", minutes.seats)
    } else {
        format!("全体委员 {members} 人")
    };

    if minutes.is_quorate() {
        format!(
            "{all}，出席 {present} 人，达到开会所需的 {} 人；一项决定须有 {} 人同意。",
            needed.present, needed.agreed
        )
    } else if members < needed.present {
        format!(
            "{all}，出席 {present} 人。在任委员不足 {} 人，不能作出决定，需要重新选举业主委员会。",
            needed.present
        )
    } else {
        format!("{all}，出席 {present} 人，不足开会所需的 {} 人，不能作出决定。", needed.present)
    }
}

/// Describes a resolution's vote count and outcome. Absent members who agreed are named, so that
/// they and the owners can check it.
pub fn describe_verdict(minutes: &Minutes, resolution: &Resolution) -> String {
    let mut text = describe_count(minutes, resolution);
    let agreed_in_absence =
        |member: &Attendee| !member.is_present && resolution.agreed.contains(&member.id);
    if minutes.members.iter().any(agreed_in_absence) {
        text = format!(
            "{text}没有到会、以书面或者委托方式同意的：{}。",
            list_names(minutes, agreed_in_absence)
        );
    }

    let has_passed =
        matches!(minutes.decide(resolution), Verdict::Passed | Verdict::PassedWithSeatsEmpty);
    if has_passed && resolution.is_owners_matter {
        text.push_str("这是业主共同决定的事项（《民法典》第 278 条），业主大会同意以前不生效。");
    } else if has_passed && suggests_owners_matter(&resolution.text) {
        text.push_str(
            "提示：从文字看，这一项可能要由业主共同决定（《民法典》第 278 条）；业主委员会没有提请业主大会表决。"
        );
    }
    text
}

fn describe_count(minutes: &Minutes, resolution: &Resolution) -> String {
    let mut votes = format!("{} 人同意", resolution.agreed.len());
    let needed = minutes.needed;
    let mut shortfall = "不足";
    if let Some(opposed) = &resolution.opposed {
        let abstained =
            minutes.members.iter().filter(|member| resolution.has_abstained(member)).count();
        votes = format!("{votes}、{} 人反对、{abstained} 人弃权", opposed.len());
        shortfall = "同意的不足";
    }

    let outcome = if resolution.is_owners_matter { "提请业主大会表决" } else { "通过" };
    match minutes.decide(resolution) {
        Verdict::Passed => format!("{votes}，{outcome}。"),
        Verdict::PassedWithSeatsEmpty => format!(
            "{votes}，按现有委员 {} 人计算{outcome}；如按 {} 个席位计算，须有 {} 人同意。",
            minutes.members.len(),
            minutes.seats,
            needed.agreed_of_seats
        ),
        Verdict::NotPassed => format!("{votes}，{shortfall} {} 人，未通过。", needed.agreed),
        Verdict::TooFewPresent => "出席人数不足，未通过。".to_owned(),
    }
}

/// Lists each member's vote. This appears only in the minutes.
pub fn list_votes(minutes: &Minutes, resolution: &Resolution) -> String {
    let agreed = format!(
        "同意的委员：{}",
        list_names(minutes, |member| resolution.agreed.contains(&member.id))
    );
    let Some(opposed) = &resolution.opposed else { return agreed };
    let opposed = list_names(minutes, |member| opposed.contains(&member.id));
    format!(
        "{agreed}；反对的委员：{opposed}；弃权的委员：{}",
        list_names(minutes, |member| resolution.has_abstained(member))
    )
}

pub fn list_names(minutes: &Minutes, is_meant: impl Fn(&Attendee) -> bool) -> String {
    let meant = minutes.members.iter().filter(|member| is_meant(member));
    let names: Vec<&str> = meant.map(|member| member.name.as_str()).collect();
    if names.is_empty() { "无".to_owned() } else { names.join("、") }
}
