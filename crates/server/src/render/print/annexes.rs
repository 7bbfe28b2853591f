//! The attachments that are posted next to a notice: the roll by building, the full texts, and the
//! candidates.

use std::collections::BTreeMap;
use std::fmt::Display;

use maud::{Html, html};
use yepiao_assembly::list::table::label_unit;
use yepiao_assembly::nomination::shown_building;
use yepiao_crypto::hash::Digest;
use yepiao_election::package::{Candidate, CommitteeItem, Part};
use yepiao_election::roll::{MaskedUnit, MaskedVoter, UnitUse};
use yepiao_election::weight::{SquareMetres, sum_parts};

use crate::render::print::frame::{Frame, Sheet};
use crate::render::print::{render_table, shorten_digest};

pub(super) const STYLE: &str = include_str!("styles/annexes.css");

/// Number of homes per table. Each page has two tables.
pub(super) const ROWS_PER_TABLE: usize = 30;
/// Buildings with fewer homes than this share a page. Otherwise each detached house would need its
/// own page.
const MIN_HOMES_FOR_OWN_PAGE: usize = 6;
/// Maximum length of a name that fits on one line in the large font. Company names can exceed it,
/// as they are not masked.
const LARGE_FONT_MAX_NAME_LEN: usize = 6;
/// Three candidates are printed side by side only if résumé and plans have at most this many
/// characters.
const MAX_NARROW_TEXT_LEN: usize = 150;
const CARDS_PER_ROW: usize = 3;

const CHECK_PARTICIPATION: &str =
    "没有投票却在名单上，或者投了票却不在名单上的，请在公示期内提出。";

/// Maps the digest of a candidate's photo to its source: a URL, or the picture itself as a `data:`
/// URL.
pub type PhotoUrls = BTreeMap<String, String>;

pub(super) fn describe_digest(name: &str, digest: impl Display) -> String {
    format!("{name}校验码 {}", shorten_digest(digest))
}

/// Renders a candidate's photo. If only other candidates have photos, the first character of the
/// name is used as a placeholder.
pub(super) fn render_portrait(candidate: &Candidate, photos: &PhotoUrls) -> Html {
    html! {
        @if let Some(source) = candidate.photo.and_then(|digest| photos.get(&digest.to_string())) {
            img.face src=(source) alt="";
        } @else if !photos.is_empty() {
            span.face.initial aria-hidden="true" {
                @if let Some(initial) = candidate.name.chars().next() { (initial) }
            }
        }
    }
}

/// Renders a candidate's name. A suffix that distinguishes equal names gets its own line, so that
/// it is not split.
pub(super) fn render_label(label: &str) -> Html {
    let (name, suffix) = label.split_at(label.find('（').unwrap_or(label.len()));
    html! { (name) @if !suffix.is_empty() { small.addition { (suffix) } } }
}

/// A row of the roll, with a home and its owner's masked name.
type HomeRow<'r> = (&'r MaskedUnit, &'r str);

/// Lists the homes in the order of their addresses, either all or those of one building.
fn list_homes<'r>(voters: &'r [MaskedVoter], building: Option<&str>) -> Vec<HomeRow<'r>> {
    let mut homes: Vec<HomeRow<'_>> = voters
        .iter()
        .flat_map(|voter| voter.units.iter().map(|unit| (unit, voter.name.as_str())))
        .filter(|(unit, _)| building.is_none_or(|building| unit.address.building == building))
        .collect();
    homes.sort_by_cached_key(|(unit, _)| unit.address.sort_key());
    homes
}

/// Renders the published roll. Each building starts on a new page.
pub(crate) fn render_roll(
    frame: &Frame,
    voters: &[MaskedVoter],
    digest: Digest,
    scope: &[Part],
) -> Html {
    let homes = list_homes(voters, None);
    let buildings = homes.chunk_by(|(a, _), (b, _)| a.address.building == b.address.building);
    let (large, small): (Vec<&[HomeRow<'_>]>, Vec<_>) =
        buildings.partition(|homes| homes.len() >= MIN_HOMES_FOR_OWN_PAGE);
    let totals_text = describe_roll_totals(voters, scope);

    html! {
        @for homes in &large {
            @let label = homes.first().map_or_default(|(unit, _)| building_label(&unit.address.building));
            (render_building(frame, &label, homes, &totals_text, digest))
        }
        @let label = if large.is_empty() { "" } else { "其他楼栋" };
        (render_building(frame, label, &small.concat(), &totals_text, digest))
    }
}

fn describe_roll_totals(voters: &[MaskedVoter], scope: &[Part]) -> String {
    let area = sum_parts(voters.iter().map(|voter| voter.area));
    let place = if scope.is_empty() { "全小区" } else { "表决范围内" };
    format!("{place}业主 {} 人，计入表决的面积 {} ㎡。", voters.len(), SquareMetres(area))
}

/// Renders the participation list in the order of the addresses.
pub(super) fn render_participants(frame: &Frame, voters: &[MaskedVoter]) -> Html {
    let totals_text = format!("共 {} 位业主参加。", voters.len());
    render_participant_pages(frame, "参加名单", &list_homes(voters, None), &totals_text)
}

/// Renders one building's part of the participation list. If nobody there took part, it says so.
pub(super) fn render_participants_in(
    frame: &Frame,
    voters: &[MaskedVoter],
    building: &str,
) -> Html {
    let homes = list_homes(voters, Some(building));
    let title = format!("参加名单　{}", building_label(building));
    let totals_text =
        format!("共 {} 位业主参加，本楼有 {} 套房屋在名单上。", voters.len(), homes.len());

    if homes.is_empty() {
        let body = html! { p { (CHECK_PARTICIPATION) } p { (totals_text) } };
        return frame.render_plain("annex", &title, body);
    }
    render_participant_pages(frame, &title, &homes, &totals_text)
}

fn render_participant_pages(
    frame: &Frame,
    title: &str,
    homes: &[HomeRow<'_>],
    totals_text: &str,
) -> Html {
    let pages = homes.chunks(ROWS_PER_TABLE.saturating_mul(2));
    let count = pages.len();

    let render_page = |number: usize, page: &[HomeRow<'_>]| {
        let body = html! {
            p { (CHECK_PARTICIPATION) }
            p { (totals_text) "本表分 " (count) " 张，这是第 " (number) " 张。" }
            (render_two_tables(page, render_homes))
        };
        frame.render_plain("annex tables", title, body)
    };

    html! { @for (number, page) in (1_usize..).zip(pages) { (render_page(number, page)) } }
}

/// Renders one building's part of the published roll.
pub(super) fn render_roll_of(
    frame: &Frame,
    voters: &[MaskedVoter],
    digest: Digest,
    scope: &[Part],
    building: &str,
) -> Html {
    let homes = list_homes(voters, Some(building));
    let totals_text = describe_roll_totals(voters, scope);
    render_building(frame, &building_label(building), &homes, &totals_text, digest)
}

/// Formats a building as `3栋`. Buildings with a name instead of a number get no suffix.
fn building_label(building: &str) -> String {
    Part { building: building.to_owned(), stair: None }.label()
}

fn render_building(
    frame: &Frame,
    building: &str,
    homes: &[HomeRow<'_>],
    totals_text: &str,
    digest: Digest,
) -> Html {
    let pages = homes.chunks(ROWS_PER_TABLE.saturating_mul(2));
    let count = pages.len();
    let area = sum_parts(homes.iter().filter(|(unit, _)| unit.counts).map(|(unit, _)| unit.area));
    let title = format!("业主名册　{building}");
    let title = title.trim_end();

    let render_page = |number: usize, page: &[HomeRow<'_>]| {
        let body = html! {
            p {
                "请核对自己家的房号、姓名首字和面积。" @if count > 1 {
                    "本表分 " (count) " 张，这是第 " (number) " 张。"
                }
            }
            p {
                (totals_text) @if !building.is_empty() {
                    "本表 " (homes.len()) " 行，计入 " (SquareMetres(area)) " ㎡。"
                }
            }
            (render_two_tables(page, render_homes))
        };
        let imprint = vec![describe_digest("名册", digest)];
        frame.render(&Sheet { class: "annex tables", title, body, imprint, ..Sheet::default() })
    };

    html! { @for (number, page) in (1_usize..).zip(pages) { (render_page(number, page)) } }
}

/// Returns the suffix that is printed after the address of a non-residential unit.
pub(super) const fn unit_use_label(purpose: UnitUse) -> &'static str {
    match purpose {
        UnitUse::Residential => "",
        UnitUse::Shop => " 商铺",
        UnitUse::Parking => " 车位",
        UnitUse::Storage => " 储藏室",
    }
}

/// Divides a page's rows between two tables that stand side by side.
pub(super) fn render_two_tables<T>(rows: &[T], render: impl Fn(&[T]) -> Html) -> Html {
    html! { div.homes { @for half in rows.chunks(rows.len().div_ceil(2).max(1)) { (render(half)) } } }
}

fn render_homes(homes: &[HomeRow<'_>]) -> Html {
    let rows = homes.iter().map(|(unit, name)| {
        let is_long = name.chars().count() > LARGE_FONT_MAX_NAME_LEN;
        html! {
            td {
                (label_unit(&unit.address))
                small { (unit_use_label(unit.purpose)) @if !unit.counts { " 不计入" } }
            }
            td class=[is_long.then_some("long")] { (name) }
            td.n { (SquareMetres(unit.area)) }
        }
    });
    render_table(&["房号", "业主", "面积㎡"], rows)
}

/// Renders the full texts, each below its title. Renders nothing if there are none.
pub(crate) fn render_texts(frame: &Frame, title: &str, texts: &[(String, String)]) -> Html {
    if texts.is_empty() {
        return html! {};
    }

    let body = html! {
        @for (title, text) in texts {
            h2 { (title) }
            p.full { @if text.is_empty() { "（没有另附文字）" } @else { (text) } }
        }
    };
    frame.render_plain("annex texts", title, body)
}

/// Renders the candidates with the details that they agreed to publish. Names are as on the ballot.
pub(crate) fn render_candidates(
    frame: &Frame,
    election: &CommitteeItem,
    photos: &PhotoUrls,
    digest: Digest,
) -> Html {
    let needs_wide_cards = election.candidates.iter().any(|candidate| {
        candidate.resume.chars().chain(candidate.plans.chars()).count() > MAX_NARROW_TEXT_LEN
    });

    let cards: Vec<Html> = (1_u32..)
        .zip(election.candidates.iter().zip(election.labels()))
        .map(|(number, (candidate, label))| render_card(number, candidate, &label, photos))
        .collect();

    // Each row is a block of its own. Chromium moves a single large grid to a new page as a whole,
    // which leaves the title and the signature on pages by themselves.
    let mut rows = cards.chunks(if needs_wide_cards { 1 } else { CARDS_PER_ROW }).map(|row| {
        html! { div.candidates.wide[needs_wide_cards] { @for card in row { (card) } } }
    });
    let ending = rows.next_back().unwrap_or_default();
    let body = html! { @for row in rows { (row) } };

    let counts =
        format!("共 {} 人，应选 {} 人，次序和选票相同", election.candidates.len(), election.seats);
    let imprint = vec![counts, describe_digest("名单", digest)];
    let title = "业主委员会候选人";
    frame.render(&Sheet { class: "annex", title, body, ending, signers: &[], imprint })
}

fn render_card(number: u32, candidate: &Candidate, label: &str, photos: &PhotoUrls) -> Html {
    html! {
        article {
            header {
                (render_portrait(candidate, photos))
                div {
                    p { b { (number) " 号" } }
                    h2 { (render_label(label)) }
                    p {
                        @if let Some(building) = shown_building(candidate, label) { (building) "　" }
                        span.keep { (candidate.age_band) " 岁" }
                    }
                    @if let Some(status) = &candidate.political_status { p { (status) } }
                }
            }
            @if let Some(occupation) = &candidate.occupation { p { b { (occupation) } } }
            p { (candidate.resume) }
            @if !candidate.plans.is_empty() { p.plans { b { "履职设想：" } (candidate.plans) } }
        }
    }
}

#[cfg(test)]
mod tests {
    use yepiao_election::roll::UnitAddress;

    use super::*;
    use crate::render::print::{Document, PAGE_NUMBER_STYLE, snapshot};

    #[test]
    fn large_buildings_start_a_new_page_and_small_buildings_share_a_page() {
        let voter = |(building, room): (&str, usize)| {
            let address = UnitAddress {
                building: building.into(),
                stair: "1".into(),
                room: room.to_string(),
            };
            let unit =
                MaskedUnit { address, purpose: UnitUse::Residential, area: 8_956, counts: true };
            MaskedVoter {
                number: 1,
                name: if room % 9 == 0 {
                    "长春市湖光房地产开发有限公司"
                } else {
                    "王**"
                }
                .into(),
                area: 8_956,
                units: vec![unit],
            }
        };

        let sizes = [("10", 6), ("2", 2 * ROWS_PER_TABLE + 1), ("别墅<甲>", 1), ("别墅乙", 1)];
        let voters: Vec<_> = sizes
            .into_iter()
            .flat_map(|(name, homes)| (0..homes).map(move |index| (name, 101 + index)))
            .map(voter)
            .collect();

        let frame = Frame::example("#/roll", "扫码查自己家");
        let roll = render_roll(&frame, &voters, Digest::of(b"roll"), &[]).into_string();
        let titles: Vec<&str> = roll
            .split("<h1>业主名册　")
            .skip(1)
            .map(|rest| rest.split_once('<').unwrap().0)
            .collect();

        assert_eq!(titles, ["2栋", "2栋", "10栋", "其他楼栋"]);
        assert_eq!((roll.matches("89.56").count(), roll.contains("<甲>")), (voters.len(), false));
        assert!(
            roll.contains(
                "全小区业主 69 人，计入表决的面积 6179.64 ㎡。本表 6 行，计入 537.36 ㎡。"
            )
        );
        assert!(roll.contains("<td>10栋1单元101<"));
        snapshot::assert_snapshot(
            "roll.html",
            &Document::new(
                &frame.letterhead,
                "业主名册",
                &[PAGE_NUMBER_STYLE, STYLE],
                Html::from_already_escaped(roll),
            )
            .to_html(),
        );
    }
}
