//! Recognises Han names by surname, so that two names in one cell are not mistaken for one.

use super::owner::is_han;

/// Surnames that are frequent, and rare in given names.
const FREQUENT: &str = "王李张刘陈赵黄吴徐孙胡朱郭郑罗谢宋唐韩冯邓曹彭董袁潘蒋蔡杜吕魏沈姚卢崔";
/// Other common surnames, excluding those that often start ethnic minority names (阿, 巴, 乌, 买).
const USUAL: &str = "杨周马何林高梁许曾肖田于余叶程苏丁任姜钟谭陆汪范金石廖贾夏韦付傅方白邹孟熊秦邱江尹薛闫阎段雷侯龙史陶黎贺顾毛郝龚邵万钱严覃武戴莫孔向汤常温康施文牛樊葛邢安齐易乔伍庞颜倪庄聂章鲁岳翟殷詹申欧耿关兰焦俞左柳甘祝包宁尚符舒阮柯纪梅童凌毕单季裴霍涂成苗谷盛曲翁冉骆蓝路游辛靳管柴蒙鲍华喻祁蒲房滕屈饶解牟尤时穆农卓古吉缪简车项连芦褚娄窦戚岑景党宫费卜冷晏席卫米柏宗瞿桂全佟应臧闵苟邬边卞姬师仇栾隋商刁沙荣巫寇郎甄丛仲虞敖巩明佘池查麻苑迟邝封谈匡鞠惠荆乐冀郁胥南班储栗燕楚鄢劳奚皮萧狄贝计元湛禹伏茅廉酆昌花凤云水平";
const DOUBLE: [&str; 12] = [
    "欧阳", "司马", "诸葛", "上官", "司徒", "东方", "皇甫", "尉迟", "公孙", "令狐", "慕容", "夏侯",
];

/// Whether a text is a usual surname and a given name of one or two characters.
pub(in crate::roll_import) fn is_full_name(text: &str) -> bool {
    let double = DOUBLE.iter().find_map(|surname| text.strip_prefix(surname));
    let given = double
        .or_else(|| text.strip_prefix(|first| FREQUENT.contains(first) || USUAL.contains(first)));
    given.is_some_and(|given| (1..=2).contains(&given.chars().count()) && given.chars().all(is_han))
}

/// Whether a text is a surname of two characters.
pub(super) fn is_double(text: &str) -> bool {
    DOUBLE.contains(&text)
}

/// The names in `戴卫东孟长青` or `戴卫东·孟长青`. `None` if the text is likely one name.
pub(super) fn split_names(text: &str) -> Option<Vec<&str>> {
    if text.contains('·') {
        return text.split('·').map(|name| is_full_name(name).then_some(name)).collect();
    }
    let length = text.chars().count();
    if !(4..=12).contains(&length) || is_full_name(text) {
        return None;
    }
    // Four characters may be both parents' surnames and a given name.
    split_concatenated(text).filter(|names| {
        length > 4
            || names.last().is_some_and(|last| last.starts_with(|first| FREQUENT.contains(first)))
    })
}

fn split_concatenated(text: &str) -> Option<Vec<&str>> {
    if is_full_name(text) {
        return Some(vec![text]);
    }
    [3, 2, 4].into_iter().find_map(|length| {
        let (first, rest) = text
            .split_at_checked(text.char_indices().nth(length)?.0)
            .filter(|(first, _)| is_full_name(first))?;
        Some([vec![first], split_concatenated(rest)?].concat())
    })
}
