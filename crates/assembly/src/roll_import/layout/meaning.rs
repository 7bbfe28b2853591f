//! Interprets column headings, including whose phone number or which kind of area they refer to.

use super::headings::{SUBSTRING_RANK, field_of, heading};
use crate::roll_import::field::Field;
use crate::roll_import::value::width::tight;

/// The meaning of a heading.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Meaning {
    /// A field and the heading's rank. The column with the lowest rank wins.
    Field(Field, usize),
    /// A person's name, ID, phone number or share.
    Person(Field, Who),
    Area(AreaKind),
    /// A phase or zone of the community (期, 区, 组团, 苑).
    Part,
    /// A broader location (小区, 区域), treated as a zone only if it distinguishes flats.
    Region,
    Floor,
    /// Whether the row is about an owner, a relative or a tenant.
    Relation,
    /// The owner's ID in a property management system.
    Key,
    Irrelevant,
    Unknown,
}

/// The person that a column describes, ordered from most to least likely to be the owner.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Who {
    /// The holder of the title certificate (产权人).
    Holder,
    /// 业主. Property companies also use this word for whoever lives there.
    Owner,
    /// The heading does not specify a person.
    Unnamed,
    /// A resident (住户).
    Resident,
    /// The heading has a word that is not known.
    Unclear,
    /// A contact person (联系人).
    Contact,
    /// A co-owner. Columns for the same person share a number.
    CoOwner(u32),
    /// A relative, a tenant, the housekeeper.
    Other,
}

/// The kind of area in a column, in order of legal precedence (建筑物区分所有权司法解释 8).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum AreaKind {
    Exclusive,
    Certified,
    Building,
    Total,
    Surveyed,
    Unnamed,
    Contract,
    Billed,
    Inner,
    /// A cellar, garage or attic that belongs to the unit.
    Annex,
    /// The unit's share of common areas (公摊).
    Shared,
}

const HOLDERS: &str =
    "权利人 产权人 所有权人 所有人 权属人 现业主 现房主 房产证 产权证 房本 holder";
const OWNERS: &str = "业主 房主 房东 户主 购房人 购房者 买受人 客户 产权单位 owner";
const CO_OWNERS: &str = "共有人 共有权人 共有产权人 共同产权人 共同所有人 共同买受人 共同购房人 联名业主 联名人 其他产权人 其他权利人 co-owner coowner";
const RESIDENTS: &str = "住户 居民 居住人 现住人 resident";
const OTHERS: &str = "配偶 家属 亲属 成员 子女 紧急 应急 租 使用人 同住 网格 管家 楼长 栋长 \
    单元长 物业 客服 中介 民警 顾问 销售 业务员 经办 负责人 法人 法定代表 代理 委托 受托 房客 \
    管员 管理员 干部 社工 经理 出卖 tenant spouse emergency agent";
/// Heading words that do not identify a person.
const NEUTRAL: &str = "统一社会信用代码 联系方式 身份证件 身份证 公民身份 证件 类型 号码 编号 \
    手机 电话 联系 联络 备用 常用 固定 座机 移动 家庭 住宅 办公 本人 其他 姓名 名字 名称 份额 \
    产权 号 第 一 二 三 四 mobile phone number name";
/// Substrings that mark a column as irrelevant to the roll.
const IRRELEVANT: &str = "日期 时间 费 价 金额 款 银行 车牌 微信 qq 邮 mail 人口 人数 性别 年龄 \
    民族 籍贯 户籍 户口 学历 职业 工作 政治 装修 入住 居住 电梯 户型 朝向 结构 土地 用地 签字 \
    签名 签收 通讯地址 通信地址 联系地址 家庭地址 家庭住址 现住 常住 送达 单位地址 证地址 证住址 \
    postal";

/// Whether the text contains any of the space-separated words.
fn contains_any(text: &str, words: &str) -> bool {
    words.split(' ').any(|word| text.contains(word))
}

fn equals_any(text: &str, words: &str) -> bool {
    words.split(' ').any(|word| text == word)
}

impl Meaning {
    pub(super) fn of(text: &str) -> Self {
        let bare = heading(text);
        // Long text is a sentence, not a heading.
        if bare.is_empty() || bare.chars().count() > 20 {
            return Self::Unknown;
        }

        let known = field_of(&bare);
        let exact = known.filter(|(_, rank)| *rank < SUBSTRING_RANK).map(|(field, _)| field);
        let whole = with_note(&bare, text);
        // `业主（代理人）` may be the table's only owner column.
        let is_either = Who::named(&whole) == Some(Who::Other)
            && matches!(
                Who::named(&bare.replace("业主代表", "业主")),
                Some(Who::Holder | Who::Owner)
            );

        match known {
            _ if is_either
                && person_field(&bare) == Some(Field::Name)
                && exact.is_none_or(|field| field == Field::Name) =>
            {
                Self::Person(Field::Name, Who::Unclear)
            }
            // Only the unit shows that a heading such as `阁楼(㎡)` is an area.
            None if contains_any(&tight(text), "㎡ 平方 m2 m²")
                && area_kind(&bare) == AreaKind::Annex =>
            {
                Self::Area(AreaKind::Annex)
            }
            _ if exact == Some(Field::Area) => Self::Area(area_kind(&whole)),
            Some((
                field @ (Field::Name
                | Field::IdKind
                | Field::IdNumber
                | Field::Phone
                | Field::Share),
                _,
            )) if exact.is_some() => Self::Person(
                field,
                Who::named(&whole).unwrap_or(if bare == "名称" {
                    Who::Unclear
                } else {
                    Who::Unnamed
                }),
            ),
            Some((field, rank)) if exact.is_some() && field != Field::Ignored => {
                Self::Field(field, rank)
            }
            Some((field @ (Field::Guardian | Field::Representative | Field::AreaBasis), rank)) => {
                Self::Field(field, rank)
            }
            _ => Self::of_structure(&bare)
                .unwrap_or_else(|| Self::from_substring(&bare, &whole, known)),
        }
    }

    /// Recognises columns that are not fields but affect how rows are parsed.
    fn of_structure(bare: &str) -> Option<Self> {
        let core = ["所属", "所在", "房屋", "名称", "编号"]
            .iter()
            .fold(bare.to_owned(), |core, word| core.replace(word, ""));
        let people = "业主 客户 住户 人员 成员 居民 产权人 权利人";

        if equals_any(
            &core,
            "期 期数 期别 期号 期次 分期 项目分期 开发期 区 分区 期区 组团 组团号 苑 苑名 苑区 园区 地块 phase zone",
        ) {
            Some(Self::Part)
        } else if equals_any(&core, "小区 项目 楼盘 区域 片区 管理区 标段 弄") {
            Some(Self::Region)
        } else if equals_any(&core, "层 楼层 层号 层次 层数 楼层号 floor") {
            Some(Self::Floor)
        } else if contains_any(bare, "证 码") && !contains_any(bare, "编码 业主代码 客户代码")
        {
            None
        } else if contains_any(bare, "关系 身份 角色 是否业主 是否为业主 是否产权人 relation")
            || (contains_any(bare, people) && contains_any(bare, "类型 类别 性质"))
        {
            Some(Self::Relation)
        } else {
            (contains_any(bare, people)
                && contains_any(bare, "编号 编码 代码 序号 id 客户号 业主号"))
            .then_some(Self::Key)
        }
    }

    fn from_substring(bare: &str, whole: &str, known: Option<(Field, usize)>) -> Self {
        if contains_any(bare, "面积 建面 套内 公摊 分摊 平米 平方 area")
            && !contains_any(
                &bare.replace("计价", ""),
                "价 率 比 系数 差 土地 宗地 占地 用地 电费 水费",
            )
        {
            // A balcony is part of the building area already, and gardens and gifts are not
            // registered.
            let is_extra =
                contains_any(whole.split('含').next().unwrap_or(whole), "花园 院 露台 阳台 赠");
            return if is_extra { Self::Irrelevant } else { Self::Area(area_kind(whole)) };
        }

        if let Some(field) = person_field(bare) {
            let rest =
                NEUTRAL.split(' ').fold(bare.to_owned(), |rest, word| rest.replace(word, ""));
            let unnamed =
                if rest.contains(char::is_alphabetic) { Who::Unclear } else { Who::Unnamed };
            return Self::Person(field, Who::named(whole).unwrap_or(unnamed));
        }

        match known {
            _ if contains_any(bare, IRRELEVANT) => Self::Irrelevant,
            _ if bare.ends_with("坐落") => Self::Field(Field::Address, SUBSTRING_RANK),
            _ if contains_any(bare, "栋 幢 座 楼号 楼- 楼/")
                && contains_any(bare, "室 房号 房间 户 门牌") =>
            {
                Self::Field(Field::Address, SUBSTRING_RANK)
            }
            Some((Field::Ignored | Field::Area, _)) => Self::Irrelevant,
            Some((Field::Name | Field::IdNumber, _)) | None => Self::Unknown,
            Some((field, rank)) => Self::Field(field, rank),
        }
    }

    /// The field that the column can be, if the table has no better one.
    pub(super) const fn field(self) -> Option<Field> {
        match self {
            Self::Person(_, Who::Other | Who::CoOwner(_)) | Self::Area(AreaKind::Shared) => None,
            Self::Field(field, _) | Self::Person(field, _) => Some(field),
            Self::Area(_) => Some(Field::Area),
            _ => None,
        }
    }

    /// Whose `field` the column holds.
    pub(super) fn person(self, field: Field) -> Option<Who> {
        if let Self::Person(own, who) = self { (own == field).then_some(who) } else { None }
    }
}

/// Appends a bracketed note to the heading if it is a qualifier (`电话（租户）`) rather than an
/// explanation (`面积（含公摊）`).
fn with_note(bare: &str, text: &str) -> String {
    let text = tight(text);
    let notes = text.split('(').skip(1).filter_map(|rest| Some(rest.split_once(')')?.0));
    notes
        .filter(|note| {
            *note == "不含公摊"
                || (note.chars().count() <= 5 && !contains_any(note, "含 包括 + 非 不 填 位 法人"))
        })
        .fold(bare.to_owned(), |all, note| all + note)
}

fn area_kind(heading: &str) -> AreaKind {
    let kinds = [
        ("地下 储 车位 车库 棚 阁楼 附 杂 仓 柴 夹层 小房 下房", AreaKind::Annex),
        ("不含公摊 套内 室内 使用 实用 净 inner", AreaKind::Inner),
        ("含公摊", AreaKind::Building),
        ("公摊 分摊 共有 公用 共用", AreaKind::Shared),
        ("专有 exclusive", AreaKind::Exclusive),
        ("产权 登记 证 房本", AreaKind::Certified),
        ("实测 测绘", AreaKind::Surveyed),
        ("合同 预测 预售 销售", AreaKind::Contract),
        ("费 价 暖 热", AreaKind::Billed),
        ("总 合计 小计 total", AreaKind::Total),
        ("建 房屋", AreaKind::Building),
    ];
    kinds
        .into_iter()
        .find(|(words, _)| contains_any(heading, words))
        .map_or(AreaKind::Unnamed, |(_, kind)| kind)
}

fn person_field(bare: &str) -> Option<Field> {
    let fields = [
        ("手机 电话 联系方式 联系号码 座机 phone mobile", Field::Phone),
        ("证件类 证件种", Field::IdKind),
        ("身份证 证件 信用代码 公民身份 idnumber", Field::IdNumber),
        ("份额", Field::Share),
        ("姓名 名字", Field::Name),
    ];

    let stem = bare.trim_end_matches(|character: char| {
        character.is_ascii_digit() || "一二三四名称".contains(character)
    });
    let people = [
        HOLDERS,
        OWNERS,
        CO_OWNERS,
        RESIDENTS,
        "联系人 使用人 承租人 租户 租客 配偶 家属 成员 管家 网格员 管员 干部 房客 长 顾问 经办人 负责人 代表人",
    ];
    let is_person =
        people.iter().flat_map(|words| words.split(' ')).any(|word| stem.ends_with(word))
            && !stem.ends_with(['证', '本']);

    let field =
        fields.into_iter().find(|(words, _)| contains_any(bare, words)).map(|(_, field)| field);
    field.or(is_person.then_some(Field::Name)).filter(|_| !contains_any(bare, "址 是否 有效期"))
}

impl Who {
    /// The person mentioned in a heading, if any.
    pub(super) fn named(heading: &str) -> Option<Self> {
        // Combined headings such as `产权人及共有人` and `业主/租户` are classified by their first part.
        let mut alternatives = heading.split(['/', '、', '及', '或', '和']);
        let first = alternatives.next().unwrap_or_default().replace("居民身份", "");
        // In `物业所有人` the word means the property, not its managers.
        let first = if contains_any(&first, HOLDERS) { first.replace("物业", "") } else { first };

        let digit = |character: char| {
            character.to_digit(10).or_else(|| {
                (1..).zip("一二三四".chars()).find(|(_, own)| *own == character).map(|(n, _)| n)
            })
        };
        let number = first.chars().find_map(digit).unwrap_or(1);

        [
            (contains_any(&first, CO_OWNERS), Self::CoOwner(number.saturating_add(10))),
            (
                contains_any(&first, OTHERS)
                    || contains_any(&first, "监护 代表")
                    || first.starts_with(['原', '前']),
                Self::Other,
            ),
            (contains_any(&first, "联系人 联络人"), Self::Contact),
            (contains_any(&first, RESIDENTS), Self::Resident),
            (number > 1, Self::CoOwner(number)),
            (contains_any(&first, HOLDERS), Self::Holder),
            (contains_any(&first, OWNERS), Self::Owner),
        ]
        .into_iter()
        .find_map(|(fits, who)| fits.then_some(who))
    }
}
