//! Warnings that could change how a reader interprets an evidence file that has no fault. The text
//! report and `--json` both print this list, and `docs/spec/evidence.md` lists its codes.

use yepiao_election::evidence::audit::{CheckedList, Evidence, Omission};
use yepiao_election::evidence::count::{Status, Totals, Way};
use yepiao_election::evidence::disclosure::{EarlierChanges, ElectorateChanges, Ending};
use yepiao_election::evidence::list::{LineLeaf, Purpose};
use yepiao_election::evidence::marks::LineCounts;
use yepiao_election::language::{Language, Text};
use yepiao_election::weight::{SquareMetres, Weight};

use crate::cli::verify::sheet::name_verdict;

pub(super) struct Warning {
    pub(super) code: &'static str,
    /// The number of cases, if the warning reports a single number.
    pub(super) count: Option<u64>,
    pub(super) text: Text<String>,
}

impl Warning {
    fn new(code: &'static str, text: Text<impl Into<String>>) -> Self {
        Self { code, count: None, text: text.map(Into::into) }
    }

    /// Reports a count unless it is zero.
    fn counting(code: &'static str, count: impl TryInto<u64>, [zh, en]: Text) -> Option<Self> {
        let count = count.try_into().unwrap_or(u64::MAX);
        let text = [format!("有 {count} {zh}"), format!("{en}: {count}.")];
        (count > 0).then_some(Self { code, count: Some(count), text })
    }
}

pub(super) fn list_warnings(evidence: &Evidence) -> Vec<Warning> {
    let mut warnings: Vec<Warning> =
        evidence.list_omissions().into_iter().map(describe_omission).collect();
    let Some(list) = &evidence.list else { return warnings };

    if let Some(totals) = &list.end.totals {
        warnings.extend(list_other_verdicts(list));
        warnings.extend(if list.opening.purpose == Purpose::Petition {
            describe_signatures(list)
        } else {
            describe_responses(list)
        });
        if let Some(disclosure) = list.disclosure {
            warnings.extend(describe_roll_changes(disclosure.electorate));
            warnings.extend(describe_earlier_changes(disclosure.earlier));
        }
        warnings.extend(describe_voters(list, totals));
        warnings.extend(describe_ending(list));
    }

    warnings.extend(describe_restores(list));
    warnings
}

fn describe_omission(omission: Omission) -> Warning {
    let (code, text) = match omission {
        Omission::Entry => (
            "entry_omitted",
            [
                "文件里没有公告的正文，无法核对当时公布的内容。",
                "The file omits the post's text, so what was published cannot be checked.",
            ],
        ),
        Omission::Wording => (
            "wording_omitted",
            [
                "文件里没有题目和选项的原文，无法核对当时问的是什么。",
                "The file omits the questions and options, so what was asked cannot be checked.",
            ],
        ),
        Omission::List => (
            "list_omitted",
            [
                "文件里只有结果公告，没有答复的记录，无法核对公告里的数字。",
                "The file has the posted result but no responses, so its figures cannot be checked.",
            ],
        ),
        Omission::Attachments => (
            "attachments_omitted",
            [
                "公告写明的附件没有全在文件里，缺的无法核对。",
                "The file omits attachments that the post names, so they cannot be checked.",
            ],
        ),
    };
    Warning::new(code, text)
}

/// The verdicts that the vote would have had without the staff's changes.
pub(super) fn list_other_verdicts(list: &CheckedList) -> Vec<Warning> {
    let by_own_lines = match list.conduct {
        Some(conduct) => conduct.verdict_by_own_lines,
        None => list.disclosure.and_then(|disclosure| disclosure.verdict_by_own_lines),
    };
    let as_published = list.disclosure.and_then(|disclosure| disclosure.verdict_as_published);
    let conditions = [
        (
            "depends_on_staff_entries",
            by_own_lines,
            [
                "如果以业主自己用原手机号作的答复为准",
                "If the responses from the owners' original phone numbers had counted",
            ],
        ),
        (
            "depends_on_roll_changes",
            as_published,
            ["如果按发布时的名册计算", "With the roll as it was at publication"],
        ),
    ];

    let mut warnings = Vec::new();
    for (code, verdict, [zh, en]) in conditions {
        let Some(verdict) = verdict else { continue };
        let text = [
            format!("{zh}，结果是“{}”。", name_verdict(verdict, Language::Chinese)),
            format!("{en}, the result would be: {}.", name_verdict(verdict, Language::English)),
        ];
        warnings.push(Warning::new(code, text));
    }
    warnings
}

fn describe_responses(list: &CheckedList) -> Vec<Warning> {
    let posted = list.disclosure.map(|disclosure| disclosure.lines);
    let Some(lines) = list.conduct.map(|conduct| conduct.lines).or(posted) else {
        let text = [
            "这个文件看不出有多少答复由工作人员登记或取代，须核验完整版。",
            "This file does not show how many responses the staff entered or replaced. Verify the \
             full file.",
        ];
        return vec![Warning::new("methods_unknown", text)];
    };

    let LineCounts { phone, door, paper, mandate, .. } = lines;
    let methods = [
        format!(
            "计入的答复：手机 {phone} 户；工作人员登记的：上门 {door} 户、纸质 {paper} 户、委托 {mandate} 户。"
        ),
        format!(
            "Counted responses by phone: {phone}. Entered by staff: {door} at the door, {paper} on paper, {mandate} by proxy."
        ),
    ];
    let warnings = [
        Some(Warning::new("methods", methods)),
        Warning::counting(
            "replaced_by_staff",
            lines.own_replaced,
            ["户的手机答复被工作人员的登记取代。", "Phone responses that staff replaced"],
        ),
        Warning::counting(
            "changed_by_staff",
            lines.entered_replaced,
            ["户的登记后来被工作人员改过。", "Entries that staff changed later"],
        ),
        Warning::counting(
            "entered_late",
            lines.entered_late,
            ["户是截止以后补录的。", "Responses entered after the deadline"],
        ),
        Warning::counting(
            "from_changed_numbers",
            lines.from_changed_numbers,
            ["户用新改的手机号答复。", "Responses from recently changed phone numbers"],
        ),
        Warning::counting(
            "held_back",
            lines.held_back,
            ["户改号以后的答复没有计入。", "Uncounted responses from changed phone numbers"],
        ),
    ];
    warnings.into_iter().flatten().collect()
}

fn describe_signatures(list: &CheckedList) -> Vec<Warning> {
    let Some(statuses) = &list.statuses else { return Vec::new() };
    let counts = |line: &&LineLeaf| statuses.get(&line.number) == Some(&Status::Counts);
    let signatures: Vec<&LineLeaf> = list.lines.iter().filter(counts).collect();

    let all = signatures.len();
    let by_phone = signatures.iter().filter(|line| line.way == Way::Phone).count();
    let entered = all.saturating_sub(by_phone);
    let methods = [
        format!("{all} 个签名中，{entered} 个由发起人登记，{by_phone} 个是业主用手机签的。"),
        format!(
            "The initiator entered {entered} of the {all} signatures, and {by_phone} came from owners' phones."
        ),
    ];
    let without_roll = [
        "没有对照业主名册：房号和面积是自己填的，也算不出比例。",
        "There was no roll: the flats and areas are self-declared, and their share of all owners \
         is unknown.",
    ];

    let notes = signatures.iter().filter_map(|line| line.petition.as_ref());
    let warnings = [
        Some(Warning::new("methods", methods)),
        Warning::counting(
            "from_changed_numbers",
            notes.clone().filter(|note| note.is_from_changed_number).count(),
            ["个签名来自新改的手机号。", "Signatures from recently changed phone numbers"],
        ),
        Warning::counting(
            "entered_again",
            notes.filter(|note| note.is_entered_again).count(),
            ["个签名是撤回以后重新登记的。", "Signatures entered again after a withdrawal"],
        ),
        (!list.has_roll).then(|| Warning::new("no_roll", without_roll)),
    ];
    warnings.into_iter().flatten().collect()
}

fn describe_roll_changes(changes: ElectorateChanges) -> Vec<Warning> {
    let ElectorateChanges { published: _, removed, added, renamed, numbers_changed, roll_versions } =
        changes;

    let correction = if removed == Weight::ZERO && added == Weight::ZERO {
        let text = [
            "次名册更正是发布以后作的，最后的人数和面积没有变。",
            "Roll corrections after publication that left the totals unchanged",
        ];
        Warning::counting("roll_corrected", roll_versions, text)
    } else {
        let removed_area = SquareMetres(removed.area);
        let added_area = SquareMetres(added.area);
        let removed = removed.people;
        let added = added.people;
        let text = [
            format!(
                "发布以后，名册减少 {removed} 人（{removed_area} ㎡），增加 {added} 人（{added_area} ㎡）。"
            ),
            format!(
                "Owners removed from the roll after publication: {removed} ({removed_area} m²). Added: {added} ({added_area} m²)."
            ),
        ];
        Some(Warning::new("roll_changed", text))
    };

    let names_text = [
        "户在发布以后改了姓名或共有人。",
        "Voters whose names or co-owners changed after publication",
    ];
    let numbers_text =
        ["户的手机号在发布以后被更改或补登。", "Voters whose phone number staff changed or added"];
    let warnings = [
        correction,
        Warning::counting("names_changed", renamed, names_text),
        Warning::counting("numbers_changed", numbers_changed, numbers_text),
    ];
    warnings.into_iter().flatten().collect()
}

fn describe_earlier_changes(changes: EarlierChanges) -> Option<Warning> {
    let EarlierChanges { removed, added, numbers, is_roll_erased } = changes;
    if is_roll_erased {
        let text = [
            format!("发布前不久的名册已删除，无法核对增减；{numbers} 户改了手机号。"),
            format!(
                "The roll from shortly before publication was erased, so its changes are unknown. Phone numbers changed: {numbers}."
            ),
        ];
        return Some(Warning::new("earlier_roll_erased", text));
    }

    let text = [
        format!("发布前不久，名册减少 {removed} 人，增加 {added} 人，{numbers} 户改了手机号。"),
        format!(
            "Owners removed shortly before publication: {removed}. Added: {added}. Phone numbers changed: {numbers}."
        ),
    ];
    (removed > 0 || added > 0 || numbers > 0).then(|| Warning::new("earlier_roll_changed", text))
}

fn describe_voters(list: &CheckedList, totals: &Totals) -> Vec<Warning> {
    let responses = u64::try_from(list.hashes.len()).unwrap_or(u64::MAX);
    let changed = list.conduct.map_or(0, |conduct| conduct.changed_voters);
    let without_response = totals.answered.people.saturating_sub(responses);

    let changed_text = [
        "户计票时的房屋、姓名或面积与答复时不同。",
        "Voters whose flats, names or area changed after they responded",
    ];
    let without_response_text = [
        "人没有单独的答复却被计入，请查名册的更正。",
        "Voters counted without a response of their own",
    ];
    let lapsed_text = [
        "人答复以后不在名册上了，没有计入。",
        "Responses not counted because the owner left the roll",
    ];
    let warnings = [
        Warning::counting("voters_changed", changed, changed_text),
        Warning::counting("voters_without_response", without_response, without_response_text),
        Warning::counting("lapsed", totals.lapsed, lapsed_text),
    ];
    warnings.into_iter().flatten().collect()
}

fn describe_ending(list: &CheckedList) -> Option<Warning> {
    if list.opening.purpose != Purpose::Petition && list.end.ended_at < list.opening.closes_at {
        let text = [
            "工作人员在截止时间以前就结束了。",
            "Staff closed the consultation before the deadline.",
        ];
        return Some(Warning::new("closed_early", text));
    }

    let text = [
        "工作人员没有等满两天的补录期就结束了。",
        "Staff did not wait the two days allowed for late entries.",
    ];
    let is_cut_short = list.disclosure?.ending == Ending::DuringLateEntry;
    is_cut_short.then(|| Warning::new("late_entry_cut_short", text))
}

fn describe_restores(list: &CheckedList) -> Option<Warning> {
    let count = u64::try_from(list.end.restores.len()).unwrap_or(u64::MAX);
    let text = [
        format!("系统自称进行期间从备份恢复过 {count} 次，可能少了答复。这个说法无法证实。"),
        format!(
            "Backup restores that the service reported during the response period: {count}. That cannot be confirmed, and responses may be missing."
        ),
    ];
    (count > 0).then_some(Warning { code: "restored", count: Some(count), text })
}
