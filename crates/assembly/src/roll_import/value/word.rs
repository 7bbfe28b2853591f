//! Parses cells with fixed choices: use, area basis and developer holding.

use yepiao_election::roll::{AreaBasis, DeveloperHolding, UnitUse};

use super::width::tight;

/// Words that say how a unit was acquired or who lives there, not what it is.
const TENURES: [&str; 40] = [
    "福利",
    "自建",
    "解困",
    "两限",
    "人才",
    "空房",
    "国有",
    "集体",
    "商业贷款",
    "商品房",
    "商品",
    "经济适用",
    "经适",
    "房改",
    "安置",
    "回迁",
    "还建",
    "动迁",
    "集资",
    "限价",
    "保障",
    "公房",
    "私房",
    "私产",
    "私有",
    "公产",
    "产权",
    "二手",
    "自住",
    "自用",
    "自有",
    "入住",
    "租",
    "空置",
    "空关",
    "闲置",
    "装修",
    "毛坯",
    "个人",
    "出让",
];

/// Words for housing types and floor plans.
const HOMES: [&str; 29] = [
    "梯房",
    "小高",
    "户型",
    "住",
    "居",
    "公寓",
    "墅",
    "高层",
    "多层",
    "低层",
    "洋房",
    "叠",
    "联排",
    "排屋",
    "双拼",
    "独栋",
    "合院",
    "复式",
    "跃层",
    "错层",
    "平层",
    "板楼",
    "塔楼",
    "单间",
    "loft",
    "residential",
    "home",
    "flat",
    "apartment",
];

/// Space-separated words that may follow the use in a title or heading.
const LIST_WORDS: &str = "业主 产权 权属 所有 花名册 名册 名单 名称 清册 清单 登记 明细 信息 资料 \
    情况 台账 台帐 一览 汇总 统计 销售 购买 认购 已售 部分 建筑 面积 编号 编码 用房 网点 门面 \
    副本 车位 地下 负 一 二 三 层 期 人 表 号 室 间 房 楼 区 类";

/// Parses a unit's use. Returns `Ok(None)` if the cell states no use, and `Err` if it is
/// unrecognised.
pub(in crate::roll_import) fn purpose(text: &str) -> Result<Option<UnitUse>, ()> {
    if text == "住宅" {
        return Ok(Some(UnitUse::Residential));
    }

    let whole = tight(text).to_lowercase();
    if !whole.contains(char::is_alphabetic) {
        return if whole.contains(char::is_numeric) { Err(()) } else { Ok(None) };
    }

    // The register writes the land's use before the building's, and `住宅(含车库)` is a home.
    let building = whole.rsplit_once("用地/").map_or(whole.as_str(), |(_, building)| building);
    let front = building.split(['含', '带', '+']).next();
    let whole = front.filter(|front| front.chars().count() >= 2).unwrap_or(building).to_owned();
    let text = TENURES
        .iter()
        .filter(|word| whole.contains(**word))
        .fold(whole.clone(), |text, word| text.replace(word, ""));

    // A floor plan such as 三室两厅 or 3房2厅 implies a home.
    let is_plan = text
        .trim_start_matches(['大', '小'])
        .strip_prefix(|first| "一二两三四五六123456".contains(first))
        .is_some_and(|rest| rest.starts_with(['室', '房']));
    let has = |words: &[&str]| words.iter().any(|word| text.contains(word));
    if has(&["车位", "车库", "停车", "泊位", "parking", "garage"]) {
        Ok(Some(UnitUse::Parking))
    } else if has(&["储", "仓", "地下室", "杂物", "storage"]) {
        Ok(Some(UnitUse::Storage))
    } else if has(&[
        "商",
        "店",
        "铺",
        "门市",
        "门面",
        "办公",
        "写字",
        "经营",
        "营业",
        "底商",
        "网点",
        "非住",
        "非居",
        "shop",
        "office",
        "commercial",
        "公寓式酒店",
    ]) {
        Ok(Some(UnitUse::Shop))
    } else if is_plan || has(&HOMES) {
        Ok(Some(UnitUse::Residential))
    } else if text != whole {
        Ok(None)
    } else {
        Err(())
    }
}

/// Infers a unit's use from its building and room names.
pub(in crate::roll_import) fn purpose_of_place(building: &str, room: &str) -> UnitUse {
    // Ignore the community's name, or the 商 in 招商花园3栋 would suggest a shop.
    let zoned = super::part::split(building).filter(|(part, _)| purpose_of_title(part).is_none());
    let named = [zoned.as_ref().map_or(building, |(_, rest)| rest), room]
        .into_iter()
        .filter_map(|text| purpose(text).ok().flatten());
    match named.min_by_key(|found| *found == UnitUse::Residential) {
        Some(found) => found,
        None if building.contains("地库") || building.contains("地下") => UnitUse::Parking,
        None => UnitUse::Residential,
    }
}

/// The use that a title or heading names, if it names only one.
pub(in crate::roll_import) fn purpose_of_title(text: &str) -> Option<UnitUse> {
    let uses: [(UnitUse, &[&str]); 4] = [
        (UnitUse::Residential, &["住宅", "住房", "房屋", "别墅", "高层", "多层", "洋房"]),
        (
            UnitUse::Shop,
            &["商铺", "店铺", "铺位", "铺号", "商业", "门市", "门面", "底商", "商户", "网点"],
        ),
        (UnitUse::Parking, &["车位", "车库", "地库"]),
        (UnitUse::Storage, &["储藏", "储物", "杂物", "地下室"]),
    ];

    let text = text.replace("非住宅", "商铺");
    // `名册(含车位)` includes homes, and `商业局家属院` is a community's name.
    let is_mixed = text.contains(['含', '及', '和', '与', '/', '、', '不', '除'])
        || text.contains("包括")
        || text.contains("业主商");
    let subject = ["小区", "花园", "广场", "大厦", "宿舍", "家属", "公司"]
        .iter()
        .fold(text.as_str(), |subject, end| subject.rsplit(end).next().unwrap_or(subject));

    let mut named = uses.into_iter().filter_map(|(purpose, words)| {
        Some((purpose, words.iter().find_map(|word| subject.rsplit_once(word))?.1))
    });
    let (purpose, rest) = named.next().filter(|_| named.next().is_none() && !is_mixed)?;

    // In `车库改造表决业主名册` the garage is what the owners vote on, not what is listed.
    let rest = rest.split(['(', ':', '共']).next().unwrap_or(rest);
    let rest = LIST_WORDS.split(' ').fold(rest.to_owned(), |rest, word| rest.replace(word, ""));
    (!rest.contains(super::owner::is_han)).then_some(purpose)
}

pub(in crate::roll_import) use super::place::is_villa;

/// The template's label for a use.
pub(in crate::roll_import) const fn purpose_label(purpose: UnitUse) -> &'static str {
    match purpose {
        UnitUse::Residential => "住宅",
        UnitUse::Shop => "商铺",
        UnitUse::Parking => "车位",
        UnitUse::Storage => "储藏",
    }
}

/// The template's label for an area basis.
pub(in crate::roll_import) const fn basis_label(basis: AreaBasis) -> &'static str {
    match basis {
        AreaBasis::Register => "登记",
        AreaBasis::Survey => "实测",
        AreaBasis::Contract => "合同",
    }
}

/// Parses the area basis (面积依据).
pub(in crate::roll_import) fn basis(text: &str) -> Result<Option<AreaBasis>, ()> {
    let text = tight(text).to_lowercase();
    let has = |words: &[&str]| words.iter().any(|word| text.contains(word));
    if text.is_empty() {
        Ok(None)
    } else if has(&["登记", "产权", "证载", "房产证", "不动产", "register"]) {
        Ok(Some(AreaBasis::Register))
    } else if has(&["实测", "测绘", "测量", "survey"]) {
        Ok(Some(AreaBasis::Survey))
    } else if has(&["合同", "预测", "协议", "contract"]) {
        Ok(Some(AreaBasis::Contract))
    } else {
        Err(())
    }
}

/// Space-separated words for the delivery of a flat to its buyer.
const HANDED_OVER: &str = "交付 交房 交楼 交屋 移交 交接 钥匙 领匙 接房 接收 收楼 收房 验房 入伙 进户 入户 delivered handedover";
/// Words that imply a sale, such as signing a contract or moving in.
const SOLD: &str = "签 备案 结清 付清 认购 成交 按揭 全款 回款 办证 领证 出证 发证 下证 拿证 办结 过户 入住 迁入 回迁 装修 自住 居住";

/// Matches a pending delivery, such as `未领钥匙` or `待交房`.
fn is_awaiting_delivery(text: &str) -> bool {
    let mut rests = text
        .split(['未', '待', '没'])
        .skip(1)
        .map(|rest| rest.trim_start_matches(['有', '领', '取', '拿', '办', '理']));
    !text.contains("未售")
        && rests.any(|rest| HANDED_OVER.split(' ').any(|word| rest.starts_with(word)))
}

/// Parses whether the developer still holds the unit (建设单位持有).
pub(in crate::roll_import) fn developer(text: &str) -> Result<Option<DeveloperHolding>, ()> {
    let text = tight(text).to_lowercase();
    let has = |words: &[&str]| words.iter().any(|word| text.contains(word));
    if text.is_empty()
        || matches!(text.as_str(), "否" | "无" | "-" | "/" | "no" | "n" | "×" | "sold" | "0")
    {
        Ok(None)
    } else if has(&["未交", "未收", "没交", "undelivered"]) || is_awaiting_delivery(&text) {
        Ok(Some(DeveloperHolding::Undelivered))
    } else if has(&[
        "未售",
        "未出售",
        "未销售",
        "可售",
        "待售",
        "在售",
        "尾盘",
        "建设单位",
        "开发商",
        "自持",
        "unsold",
    ]) || matches!(text.as_str(), "是" | "yes" | "y" | "√" | "✓" | "1")
    {
        Ok(Some(DeveloperHolding::Unsold))
    } else if has(&["已售", "已交", "售出", "已出售", "已销", "已卖", "已签"])
        || (!has(&["未", "待", "退", "没"])
            && HANDED_OVER.split(' ').chain(SOLD.split(' ')).any(|word| text.contains(word)))
    {
        Ok(None)
    } else {
        Err(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recognises_synonyms_for_use_area_basis_and_sale_status() {
        for (text, found) in [
            ("住宅", UnitUse::Residential),
            ("成套住宅", UnitUse::Residential),
            ("商铺", UnitUse::Shop),
            ("商业", UnitUse::Shop),
            ("门市", UnitUse::Shop),
            ("车 位", UnitUse::Parking),
            ("地下车库", UnitUse::Parking),
            ("储藏室", UnitUse::Storage),
            ("储藏", UnitUse::Storage),
        ] {
            assert_eq!(purpose(text), Ok(Some(found)), "{text}");
        }
        assert_eq!(purpose("某某"), Err(()));
        assert_eq!(purpose_of_place("地库", "B001"), UnitUse::Parking);
        assert_eq!(purpose_of_place("3", "501"), UnitUse::Residential);

        assert_eq!(basis("不动产登记簿"), Ok(Some(AreaBasis::Register)));
        assert_eq!(basis("实测"), Ok(Some(AreaBasis::Survey)));
        assert_eq!(basis("买卖合同"), Ok(Some(AreaBasis::Contract)));

        for (text, found) in [
            ("未售", Some(DeveloperHolding::Unsold)),
            ("是", Some(DeveloperHolding::Unsold)),
            ("未交付", Some(DeveloperHolding::Undelivered)),
            ("已售", None),
            ("已售未交付", Some(DeveloperHolding::Undelivered)),
            ("否", None),
        ] {
            assert_eq!(developer(text), Ok(found), "{text}");
        }
    }
}
