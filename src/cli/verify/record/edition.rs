//! Decides which areas a report shows, and says which edition of a record was checked.

use yepiao_election::certificate::public::AreaCheck;
use yepiao_election::language::{Language, Text};
use yepiao_election::package::Secrecy;
use yepiao_election::record::{AuditedRecord, Edition, RecordFormat};

use super::Checked;
use super::remarks::is_paper_only;

/// What a public record shows about an item whose head counts leave the outcome open.
pub(super) const ATTESTED: Text = [
    "人数已核对。面积是否过半及按面积的排名，须用完整档案核对。",
    "The head count is verified. Checking the area majority and ranking needs the full record.",
];

/// Whether the record has exact areas that its poll does not publish.
pub(super) fn is_restricted(record: &AuditedRecord) -> bool {
    record.report.format == RecordFormat::TwoEditions
        && record.report.edition == Edition::Full
        && is_secret(record)
}

/// A package before version 3 does not say, but the log's facts do.
fn is_secret(record: &AuditedRecord) -> bool {
    let announced = record.agenda.as_ref().and_then(|agenda| agenda.ballot);
    announced.map_or(!record.has_signed_ballots(), |ballot| ballot == Secrecy::Secret)
}

/// Returns `None` for older formats, which have only one edition.
pub(super) fn name(record: &AuditedRecord, lang: Language) -> Option<&'static str> {
    let name = match record.report.edition {
        Edition::Public => lang.pick("公开档案", "public record"),
        Edition::Full => lang.pick("完整档案", "full record"),
    };
    (record.report.format == RecordFormat::TwoEditions).then_some(name)
}

/// Says what a valid record with a result proves about the areas.
pub(super) fn describe_area_check(record: &AuditedRecord, lang: Language) -> Option<&'static str> {
    let checks = &record.public.as_ref()?.area_checks;
    match record.report.edition {
        Edition::Full => Some(lang.pick(
            "精确面积已经核对，与结论一致。",
            "The exact areas were checked, and agree with the outcome.",
        )),
        Edition::Public => {
            checks.iter().all(|check| *check == AreaCheck::Implied).then_some(lang.pick(
                "人数已足以证明面积的结论：面积不论是范围里的哪个数，结果都一样。",
                "The head counts already prove the outcome by area: no area within the ranges \
                 would change it.",
            ))
        }
    }
}

/// Says that a report must not be passed on. This belongs before its first exact area.
pub(super) fn describe_restriction(checked: &Checked, lang: Language) -> Option<&'static str> {
    (is_restricted(&checked.record) && checked.figures == Edition::Full).then_some(lang.pick(
        "这份报告有精确面积，可能推算出个别住户的选择：不得张贴，不要转发。",
        "Do not post or forward this report. Its exact areas can reveal a household's choice.",
    ))
}

/// Tells the person who runs the command how to see the areas that the report withholds.
pub(super) fn suggest_exact(checked: &Checked, lang: Language) -> Option<&'static str> {
    (is_restricted(&checked.record) && checked.figures == Edition::Public)
        .then_some(lang.pick("加 --exact 可看精确面积。", "Add --exact to see the exact areas."))
}

/// Says which areas the report has, and what they can reveal about a secret ballot.
pub(super) fn describe_secrecy(checked: &Checked, lang: Language) -> Option<&'static str> {
    let record = &checked.record;
    let text = match (record.report.format, record.report.edition, checked.figures) {
        // Such a poll has no trustees.
        (_, Edition::Public, _) if is_paper_only(&record.report) => [
            "为防止推算出各户的选择，不公布各选项的精确面积，只列按人数推算的范围。有疑问的，可以请街道核对。",
            "Exact areas are not published, because they could reveal a household's choice. The \
             ranges follow from the head counts. The subdistrict office can check the areas for you.",
        ],
        (_, Edition::Public, _) => [
            "为防止推算出各户的选择，不公布各选项的精确面积，只列按人数推算的范围。有疑问的，可以请街道或钥匙保管人核对。",
            "Exact areas are not published, because they could reveal a household's choice. The \
             ranges follow from the head counts. The subdistrict office or a trustee can check the \
             areas for you.",
        ],
        _ if !is_secret(record) => return None,
        (RecordFormat::TwoEditions, Edition::Full, Edition::Public) => [
            "为防止推算出各户的选择，这里只列按人数推算的范围。完整档案不要转发。",
            "Only the ranges that the head counts imply are shown, so as not to reveal a \
             household's choice. Do not forward the full record.",
        ],
        // Such a report starts with `describe_restriction`.
        (RecordFormat::TwoEditions, Edition::Full, Edition::Full) => return None,
        (RecordFormat::Single, Edition::Full, _) => [
            "不公布单张选票。但按面积公布的合计可能推算出个别住户的选择；选同一项的人少，或用同一种方式（纸质或手机）投票的人少时，尤其如此。",
            "Individual ballots are not published, but totals by area can reveal a household's \
             choice, especially if few voters chose the same option or used the same method (paper \
             or phone).",
        ],
    };
    Some(lang.select(text))
}
