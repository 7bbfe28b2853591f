//! Guesses from its words whether a resolution is about a matter that only the owners can decide
//! (民法典 278).

/// A text suggests an owners' matter if it has one of `acts` and one of `objects`.
#[derive(Debug, Clone, Copy)]
pub struct Cue {
    pub acts: &'static [&'static str],
    pub objects: &'static [&'static str],
}

/// Keyword cues, in the article's order. A match is only a hint, because most resolutions mention
/// the company or common property.
pub const CUES: [Cue; 7] = [
    Cue {
        acts: &["制定", "修改", "修订", "废止"], objects: &["议事规则", "管理规约"]
    },
    Cue {
        acts: &["罢免", "增补", "补选", "更换委员", "撤换", "延长任期", "任期延长"],
        objects: &["委员", "业委会", "任期"],
    },
    Cue {
        acts: &[
            "聘用",
            "选聘",
            "解聘",
            "续聘",
            "改聘",
            "另聘",
            "辞退",
            "续签",
            "解除",
            "换物业",
            "换掉",
            "接管",
        ],
        objects: &["物业"],
    },
    Cue {
        acts: &["使用", "动用", "筹集", "续筹", "补交", "列支", "支出", "申请"],
        objects: &["维修资金", "维修基金"],
    },
    Cue {
        acts: &["改建", "重建", "加装", "扩建"],
        objects: &["楼", "栋", "电梯", "车棚", "车库", "车位", "大门", "围墙", "用房", "设施"],
    },
    Cue {
        acts: &["出租", "租给", "经营", "改为", "改成", "改作", "改变用途"],
        objects: &[
            "共有",
            "公共",
            "绿地",
            "草坪",
            "车位",
            "停车场",
            "架空层",
            "外墙",
            "广告",
            "用房",
            "会所",
        ],
    },
    Cue {
        acts: &["上调", "下调", "调整", "提高", "降低", "涨"],
        objects: &["物业费", "物业服务费", "物业管理费"],
    },
];

/// Whether a resolution's wording suggests a matter reserved for the owners.
pub fn suggests_owners_matter(text: &str) -> bool {
    let has_any = |words: &[&str]| words.iter().any(|word| text.contains(word));
    CUES.iter().any(|cue| has_any(cue.acts) && has_any(cue.objects))
}
