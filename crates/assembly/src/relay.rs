//! Marks text entered in another body's name with 代录 ("entered on behalf of").

use yepiao_enums::text_enum;

use crate::convener::Convener;
use crate::notice::{Notice, Part};

text_enum! {
    /// The role in which somebody entered or took down a public text.
    pub enum Enterer {
        Chair,
        Member,
        Supervisor,
        Operator,
        /// One of the community's staff, whose role was not recorded.
        Staff,
        /// The chair or a member, who is the committee's 主任.
        Director,
        /// The chair or a member, who has another seat on the committee.
        CommitteeMember,
    }
}

/// A body in whose name a text is published.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Body {
    /// The subdistrict office, residents' committee or Party branch.
    Authority,
    Committee,
    /// An interim body (筹备组, 换届小组 or 物业管理委员会). Community staff speak for it while no committee is
    /// in office.
    StandIn,
    PropertyCompany,
    /// Any other body named in a signature.
    Other,
}

impl From<Convener> for Body {
    fn from(convener: Convener) -> Self {
        match convener {
            Convener::StreetOffice | Convener::ResidentsCommittee => Self::Authority,
            Convener::OwnersCommittee => Self::Committee,
            Convener::PreparatoryGroup | Convener::RenewalGroup | Convener::ManagementBoard => {
                Self::StandIn
            }
        }
    }
}

impl Enterer {
    /// Returns this role if it does not speak for `body`, so that its text must be marked.
    pub fn mark_for(self, body: Body, has_committee: bool) -> Option<Self> {
        let is_own_body = match self {
            Self::Chair | Self::Member | Self::Staff | Self::Director | Self::CommitteeMember => {
                body == Body::Committee || (body == Body::StandIn && !has_committee)
            }
            Self::Supervisor => body == Body::Authority,
            Self::Operator => false,
        };
        (!is_own_body).then_some(self)
    }

    /// The default mark for text published by community staff whose role is unknown.
    pub fn assume(convener: Convener) -> Option<Self> {
        Self::Staff.mark_for(convener.into(), false)
    }

    /// The role's public name. A bare 成员 after 街道办事处 would suggest a member of that office.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Chair => "小区工作人员（负责人）",
            Self::Member => "小区工作人员（成员）",
            Self::Supervisor => "街道社区监督",
            Self::Operator => "系统管理员",
            Self::Staff => "小区工作人员",
            Self::Director => "业委会主任",
            Self::CommitteeMember => "业委会委员",
        }
    }

    /// The suffix printed after the body's name, or an empty string if there is no mark.
    pub fn remark(mark: Option<Self>) -> String {
        mark.map_or_default(|role| format!("［{}代录］", role.name()))
    }

    /// Splits a signature that ends with a [`Self::remark`] into the body's name and the words of
    /// the mark.
    pub fn split_remark(signature: &str) -> Option<(&str, &str)> {
        signature.strip_suffix('］')?.rsplit_once('［').filter(|(_, mark)| mark.ends_with("代录"))
    }
}

/// The names of the community's own bodies. If a signature contains several, as in 业主委员会换届小组, the
/// first in this list wins. Whoever runs a poll signs for the assembly.
const OWN_BODIES: [(&str, Option<Body>); 8] = [
    ("筹备组", Some(Body::StandIn)),
    ("筹备小组", Some(Body::StandIn)),
    ("换届小组", Some(Body::StandIn)),
    ("改选小组", Some(Body::StandIn)),
    ("物业管理委员会", Some(Body::StandIn)),
    ("业主委员会", Some(Body::Committee)),
    ("业委会", Some(Body::Committee)),
    ("业主大会", None),
];
/// Words that may accompany the name of a community body.
const ADDITIONS: [&str; 8] = ["会议", "首次", "换届", "选举", "工作组", "盖章", "号楼", "单元"];

/// Whether a character numbers a meeting, a term or a building.
fn is_numbering(character: char) -> bool {
    character.is_numeric() || "第届次期栋一二三四五六七八九十".contains(character)
}

/// Identifies the bodies named in a notice's free-text signature.
pub fn list_signers(notice: &Notice, community: &str) -> Vec<Body> {
    let signatures = notice.parts.iter().filter(|part| part.part == Part::Signature);
    signatures.flat_map(|part| read_signature(&part.text, community)).collect()
}

/// Outside bodies have too many names to list, so any unrecognised word counts as one.
fn read_signature(signature: &str, community: &str) -> Vec<Body> {
    let own_names = OWN_BODIES.map(|(name, _)| name);
    let signature = signature.replace(community, "");
    let strip = |word: &str, known: &[&str]| {
        known.iter().fold(word.to_owned(), |rest, known| rest.replace(known, ""))
    };
    let is_addition = |word: &str| strip(word, &ADDITIONS).chars().all(is_numbering);
    let words: Vec<&str> = signature
        .split(|character: char| !character.is_alphanumeric())
        .filter(|word| !is_addition(word))
        .collect();

    let is_own = |word: &&str| {
        let start = own_names.iter().filter_map(|name| word.find(name)).min();
        let Some((before, bodies)) = start.and_then(|start| word.split_at_checked(start)) else {
            return false;
        };
        let place = before.trim_end_matches("首次").trim_end_matches(is_numbering);
        is_addition(&strip(bodies, &own_names))
            && (is_addition(before)
                || community.contains(place)
                || (words.len() == 1 && is_place(place)))
    };

    if words.is_empty() || !words.iter().all(is_own) {
        return vec![Body::Other];
    }

    words
        .iter()
        .filter_map(|word| OWN_BODIES.iter().find(|(name, _)| word.contains(name))?.1)
        .collect()
}

/// Whether the text before a body's name is a location, such as a district or the community's
/// former name.
fn is_place(words: &str) -> bool {
    const ENDINGS: [&str; 14] = [
        "市",
        "区",
        "县",
        "镇",
        "街道",
        "村",
        "园",
        "苑",
        "城",
        "庭",
        "湾",
        "里",
        "家属院",
        "宿舍",
    ];
    const BODIES: [&str; 13] =
        ["局", "处", "所", "会", "委", "办", "部", "队", "政府", "中心", "公司", "物业", "法院"];
    ENDINGS.iter().any(|ending| words.ends_with(ending))
        && !BODIES.iter().any(|body| words.contains(body))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_community_name_is_not_mistaken_for_an_outside_body() {
        for (community, signature, body) in [
            ("阳光社区", "阳光社区业主委员会", Body::Committee),
            ("市政府家属院", "市政府家属院业主大会筹备组", Body::StandIn),
            ("铁路办事处宿舍", "铁路办事处宿舍业主委员会换届小组", Body::StandIn),
            ("万科·金融中心（一期）", "万科·金融中心（一期）物业管理委员会", Body::StandIn),
            ("湖光小区", "市政府家属院业主大会筹备组", Body::Other),
        ] {
            assert_eq!(read_signature(signature, community), [body], "{signature}");
        }
    }

    #[test]
    fn each_role_speaks_only_for_its_own_body() {
        let marked = |role: Enterer, has_committee| {
            [Body::Authority, Body::Committee, Body::StandIn, Body::PropertyCompany]
                .map(|body| role.mark_for(body, has_committee).is_some())
        };
        assert_eq!(marked(Enterer::Member, false), [true, false, false, true]);
        assert_eq!(marked(Enterer::Chair, true), [true, false, true, true]);
        assert_eq!(marked(Enterer::Supervisor, false), [false, true, true, true]);
        assert_eq!(marked(Enterer::Operator, false), [true; 4]);
    }
}
