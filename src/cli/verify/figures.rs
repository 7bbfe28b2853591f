//! The table of results in a report.

use yepiao_election::area_bounds::AreaRange;
use yepiao_election::certificate::public::Votes;
use yepiao_election::head_counts::HeadCount;
use yepiao_election::language::Language;
use yepiao_election::outcome::least_participation;
use yepiao_election::package::{Part, extent_label};
use yepiao_election::weight::{SquareMetres, Weight};

use super::sheet::shorten;
use crate::cli::terminal::{pad, width, wrap_hanging};

/// The maximum width of a row's label on a terminal.
const LABEL_COLUMNS: usize = 26;
const PEOPLE_COLUMNS: usize = 13;
const AREA_COLUMNS: usize = 18;

/// A number of voters, and as much of their area as the report may show.
#[derive(Clone, Copy)]
pub(super) struct Figure {
    pub(super) people: u64,
    area: Area,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Area {
    Exact(u64),
    Between(u64, u64),
    Withheld,
}

impl Figure {
    /// The area in m², without the unit.
    pub(super) fn format_area(self) -> Option<String> {
        match self.area {
            Area::Between(least, most) if least != most => {
                Some(format!("{}–{}", SquareMetres(least), SquareMetres(most)))
            }
            Area::Exact(area) | Area::Between(area, _) => Some(SquareMetres(area).to_string()),
            Area::Withheld => None,
        }
    }

    /// Orders figures by people, and then by any exact area.
    pub(super) const fn size(self) -> impl Ord {
        (self.people, self.area)
    }
}

impl From<Weight> for Figure {
    fn from(Weight { people, area }: Weight) -> Self {
        Self { people, area: Area::Exact(area) }
    }
}

impl From<Votes> for Figure {
    fn from(Votes { people, area_range: AreaRange { least, most } }: Votes) -> Self {
        Self { people, area: Area::Between(least, most) }
    }
}

impl From<HeadCount> for Figure {
    fn from(HeadCount { people }: HeadCount) -> Self {
        Self { people, area: Area::Withheld }
    }
}

pub(super) struct Row {
    /// The number and title of the item, in its first row.
    pub(super) item: Option<String>,
    pub(super) label: String,
    pub(super) part: Figure,
    /// The denominator for the percentages, if known.
    pub(super) whole: Option<Weight>,
    pub(super) conclusion: &'static str,
}

impl Row {
    pub(super) fn new(label: &str, part: impl Into<Figure>, whole: Option<Weight>) -> Self {
        Self { item: None, label: label.to_owned(), part: part.into(), whole, conclusion: "" }
    }

    pub(super) fn for_turnout(took_part: Weight, entitled: Weight, lang: Language) -> Self {
        let label = lang.pick("参与表决（须达到三分之二）", "Took part (2/3 needed)");
        let is_reached = took_part.people > 0 && least_participation(entitled).within(took_part);
        let conclusion =
            if is_reached { ["达到", "reached"] } else { ["未达到", "not reached"] };
        Self { conclusion: lang.select(conclusion), ..Self::new(label, took_part, Some(entitled)) }
    }

    /// Assigns the row to an agenda item. Only the item's first row has a `title`.
    pub(super) fn in_item(self, number: usize, title: Option<&str>) -> Self {
        Self {
            item: title.map(|title| format!("{number}. {}", shorten(title))),
            label: format!("\u{3000}{}", self.label),
            ..self
        }
    }

    /// The people and the area. Each exact figure has its percentage.
    pub(super) fn format_cells(&self) -> [String; 2] {
        let whole = self.whole.unwrap_or(Weight::ZERO);
        let people = self.part.people;
        let area_share = match self.part.area {
            Area::Exact(area) => format_share(area, whole.area),
            Area::Between(..) | Area::Withheld => String::new(),
        };
        [
            format!("{people}{}", format_share(people, whole.people)),
            format!("{}{area_share}", self.part.format_area().unwrap_or_default()),
        ]
    }

    pub(super) fn full_label(&self, lang: Language) -> String {
        match &self.item {
            Some(item) => format!("{item}{}{}", lang.pick("：", ": "), self.label.trim_start()),
            None => self.label.clone(),
        }
    }

    pub(super) fn to_text(&self) -> String {
        let mut text = self.item.as_ref().map_or_default(|item| wrap_hanging("", item));
        let mut label = self.label.as_str();
        if width(label) > LABEL_COLUMNS {
            text.push_str(&wrap_hanging("", label));
            label = "";
        }

        let [people, area] = self.format_cells();
        let label = pad(label, LABEL_COLUMNS);
        let line =
            format!("{label} {people:>PEOPLE_COLUMNS$} {area:>AREA_COLUMNS$}  {}", self.conclusion);
        format!("{text}{}\n", line.trim_end())
    }
}

/// The headings above the columns of [`Row::to_text`].
pub(super) fn write_column_headings(lang: Language) -> String {
    // `format!` pads by characters, but a Chinese character takes two columns.
    let align = |text: &str, columns: usize| {
        format!("{}{text}", " ".repeat(columns.saturating_sub(width(text))))
    };

    let people = align(lang.pick("人数", "People"), PEOPLE_COLUMNS);
    let area = align(lang.pick("面积（㎡）", "Area (m²)"), AREA_COLUMNS);
    format!("{} {people} {area}\n", pad("", LABEL_COLUMNS))
}

/// Rounds down, except that a share which reaches a legal threshold never seems to miss it.
fn format_share(part: u64, whole: u64) -> String {
    let Some(tenths) = part.saturating_mul(1000).checked_div(whole) else { return String::new() };
    let least = match () {
        () if part.saturating_mul(3) >= whole.saturating_mul(2) => 667,
        () if part.saturating_mul(2) > whole => 501,
        () => 0,
    };

    let tenths = tenths.max(least);
    format!(" ({}.{}%)", tenths.div_euclid(10), tenths.rem_euclid(10))
}

/// Describes who was eligible to respond.
pub(super) fn describe_electorate(scope: &[Part], entitled: Weight, lang: Language) -> String {
    let label = shorten(&extent_label(scope));
    let [zh, en] = if scope.is_empty() {
        ["全体业主".to_owned(), "All owners".to_owned()]
    } else {
        [format!("{label}的业主"), format!("Owners of {label}")]
    };

    let people = entitled.people;
    let area = SquareMetres(entitled.area);
    lang.select([format!("{zh} {people} 人，{area} ㎡"), format!("{en}: {people}, with {area} m²")])
}
