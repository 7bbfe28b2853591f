//! Warnings that could change how a reader interprets the result in a valid evidence file.

use yepiao_election::evidence::audit::CheckedList;
use yepiao_election::evidence::count::{Status, Way};
use yepiao_election::evidence::disclosure::{Disclosure, EarlierChanges};
use yepiao_election::evidence::list::{LineLeaf, Purpose};
use yepiao_election::evidence::marks::LineCounts;
use yepiao_election::language::{Language, Text};
use yepiao_election::weight::SquareMetres;

use crate::cli::verify::sheet::{describe_counts, name_verdict};

pub(super) fn list_warnings(list: &CheckedList, lang: Language) -> Vec<String> {
    let Some(totals) = &list.end.totals else { return Vec::new() };
    let is_petition = list.opening.purpose == Purpose::Petition;

    let mut warnings = list_other_verdicts(list, lang);
    warnings.extend(if is_petition {
        describe_signatures(list, lang)
    } else {
        describe_responses(list, lang)
    });
    if let Some(disclosure) = &list.disclosure {
        warnings
            .extend(describe_roll_changes(disclosure).into_iter().map(|text| lang.select(text)));
    }

    let to_count = |number: u64| usize::try_from(number).unwrap_or(usize::MAX);
    let counts = [
        (
            list.conduct.map_or(0, |conduct| conduct.changed_voters),
            [
                "户计票时的房屋、姓名或面积与答复时不同。",
                "Voters whose flats, names or area changed after they responded",
            ],
        ),
        (
            to_count(totals.answered.people).saturating_sub(list.hashes.len()),
            [
                "人没有单独的答复却被计入，请查名册的更正。",
                "Voters counted without a response of their own",
            ],
        ),
        (
            to_count(totals.lapsed),
            [
                "人答复以后不在名册上了，没有计入。",
                "Responses not counted because the owner left the roll",
            ],
        ),
    ];
    warnings.extend(describe_counts(&counts, lang));

    if !is_petition && list.end.ended_at < list.opening.closes_at {
        let text = lang.pick(
            "工作人员在截止时间以前就结束了。",
            "Staff closed the consultation before the deadline.",
        );
        warnings.push(text.to_owned());
    }
    warnings
}

/// The verdicts that the vote would have had without the staff's changes.
pub(super) fn list_other_verdicts(list: &CheckedList, lang: Language) -> Vec<String> {
    let by_own_lines = match list.conduct {
        Some(conduct) => conduct.verdict_by_own_lines,
        None => list.disclosure.and_then(|disclosure| disclosure.verdict_by_own_lines),
    };
    let as_published = list.disclosure.and_then(|disclosure| disclosure.verdict_as_published);
    let conditions = [
        (
            by_own_lines,
            [
                "如果以业主自己用原手机号作的答复为准",
                "If the responses from the owners' original phone numbers had counted",
            ],
        ),
        (as_published, ["如果按发布时的名册计算", "With the roll as it was at publication"]),
    ];

    let mut sentences = Vec::new();
    for (verdict, [zh, en]) in conditions {
        let Some(name) = verdict.map(|verdict| name_verdict(verdict, lang)) else { continue };
        sentences.push(lang.select([
            format!("{zh}，结果是“{name}”。"),
            format!("{en}, the result would be: {name}."),
        ]));
    }
    sentences
}

fn describe_responses(list: &CheckedList, lang: Language) -> Vec<String> {
    let posted = list.disclosure.map(|disclosure| disclosure.lines);
    let Some(lines) = list.conduct.map(|conduct| conduct.lines).or(posted) else {
        let text = lang.pick(
            "这个文件看不出有多少答复由工作人员登记或取代，须核验完整版。",
            "This file does not show how many responses the staff entered or replaced. Verify the \
             full file.",
        );
        return vec![text.to_owned()];
    };

    let LineCounts { phone, door, paper, mandate, .. } = lines;
    let ways = lang.select([
        format!("计入的答复：手机 {phone} 户；工作人员登记的：上门 {door} 户、纸质 {paper} 户、委托 {mandate} 户。"),
        format!("Counted responses by phone: {phone}. Entered by staff: {door} at the door, {paper} on paper, {mandate} by proxy."),
    ]);
    let counts = [
        (
            lines.own_replaced,
            ["户的手机答复被工作人员的登记取代。", "Phone responses that staff replaced"],
        ),
        (
            lines.entered_replaced,
            ["户的登记后来被工作人员改过。", "Entries that staff changed later"],
        ),
        (lines.entered_late, ["户是截止以后补录的。", "Responses entered after the deadline"]),
        (
            lines.from_changed_numbers,
            ["户用新改的手机号答复。", "Responses from recently changed phone numbers"],
        ),
        (
            lines.held_back,
            ["户改号以后的答复没有计入。", "Uncounted responses from changed phone numbers"],
        ),
    ];
    [vec![ways], describe_counts(&counts, lang)].concat()
}

fn describe_signatures(list: &CheckedList, lang: Language) -> Vec<String> {
    let Some(statuses) = &list.statuses else { return Vec::new() };
    let signatures: Vec<&LineLeaf> = list
        .lines
        .iter()
        .filter(|line| statuses.get(&line.number) == Some(&Status::Counts))
        .collect();

    let all = signatures.len();
    let by_phone = signatures.iter().filter(|line| line.way == Way::Phone).count();
    let entered = all.saturating_sub(by_phone);
    let mut warnings = vec![lang.select([
        format!("{all} 个签名中，{entered} 个由发起人登记，{by_phone} 个是业主用手机签的。"),
        format!("The initiator entered {entered} of the {all} signatures, and {by_phone} came from owners' phones."),
    ])];

    let notes = signatures.iter().filter_map(|line| line.petition.as_ref());
    let counts = [
        (
            notes.clone().filter(|note| note.is_from_changed_number).count(),
            ["个签名来自新改的手机号。", "Signatures from recently changed phone numbers"],
        ),
        (
            notes.filter(|note| note.is_entered_again).count(),
            ["个签名是撤回以后重新登记的。", "Signatures entered again after a withdrawal"],
        ),
    ];
    warnings.extend(describe_counts(&counts, lang));

    if !list.has_roll {
        let text = lang.pick(
            "没有对照业主名册：房号和面积是自己填的，也算不出比例。",
            "There was no roll: the flats and areas are self-declared, and their share of all \
             owners is unknown.",
        );
        warnings.push(text.to_owned());
    }
    warnings
}

fn describe_roll_changes(disclosure: &Disclosure) -> Vec<Text<String>> {
    let mut changes = Vec::new();

    let electorate = disclosure.electorate;
    let removed = electorate.removed.people;
    let added = electorate.added.people;
    if removed > 0 || added > 0 {
        let removed_area = SquareMetres(electorate.removed.area);
        let added_area = SquareMetres(electorate.added.area);
        changes.push([
            format!("发布以后，名册减少 {removed} 人（{removed_area} ㎡），增加 {added} 人（{added_area} ㎡）。"),
            format!("Owners removed from the roll after publication: {removed} ({removed_area} m²). Added: {added} ({added_area} m²)."),
        ]);
    }

    let EarlierChanges { removed, added, numbers, .. } = disclosure.earlier;
    if removed > 0 || added > 0 || numbers > 0 {
        changes.push([
            format!("发布前不久，名册减少 {removed} 人，增加 {added} 人，{numbers} 户改了手机号。"),
            format!("Owners removed shortly before publication: {removed}. Added: {added}. Phone numbers changed: {numbers}."),
        ]);
    }
    changes
}
