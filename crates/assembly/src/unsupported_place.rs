//! Places whose local rules Yepiao does not implement. Their communities use the national rules,
//! with a warning.

use yepiao_election::language::Text;
use yepiao_enums::text_enum;

text_enum! {
    /// A place whose rules are known to differ from the national ones, but have no rule set.
    pub enum UnsupportedPlace {
        Guangzhou,
        Hangzhou,
        Nanjing,
        Shenzhen,
        Sichuan,
        Wuhan,
    }
}

impl UnsupportedPlace {
    pub const fn names(self) -> Text<&'static str> {
        match self {
            Self::Guangzhou => ["广州", "Guangzhou"],
            Self::Hangzhou => ["杭州", "Hangzhou"],
            Self::Nanjing => ["南京", "Nanjing"],
            Self::Shenzhen => ["深圳", "Shenzhen"],
            Self::Sichuan => ["四川", "Sichuan"],
            Self::Wuhan => ["武汉", "Wuhan"],
        }
    }

    const fn difference(self) -> Text<&'static str> {
        match self {
            Self::Guangzhou => [
                "当地优先用市里的系统，还要公布每一户的选择",
                "The city's voting system has priority, and each home's choice must be published",
            ],
            // 《杭州市物业管理条例》, articles 20 and 27.
            Self::Hangzhou => [
                "当地一般要电子投票；当选的委员要超过应选人数的一半，业委会才成立，所以结果可能不同",
                "Voting should normally be electronic, and a committee is formed only if more than \
                 half of its seats are filled, which can change the outcome",
            ],
            Self::Nanjing => [
                "当地优先用市里的系统，首次会议还要公布每一户的选择",
                "The city's voting system has priority, and a first assembly must publish each \
                 home's choice",
            ],
            Self::Shenzhen => [
                "当地的网上表决必须用市里的系统，票数的算法也不一样，所以结果可能不同",
                "Online voting must use the city's system, and votes are counted differently, \
                 which can change the outcome",
            ],
            Self::Sichuan => [
                "当地领了票就算参加表决，所以结果可能不同",
                "Everyone who receives a ballot there counts as taking part, which can change the \
                 outcome",
            ],
            // 《武汉市物业管理条例》, article 29.
            Self::Wuhan => [
                "当地要求电子投票，业主提出要求才用纸质选票，具体规则由市里另定",
                "Voting must be electronic unless an owner asks for paper, and the city sets the \
                 detailed rules",
            ],
        }
    }

    /// Says how the local rules differ, without a final full stop.
    pub fn describe(self) -> Text<String> {
        let [name_zh, name_en] = self.names();
        let [zh, en] = self.difference();
        [
            format!("本系统没有按{name_zh}的地方规定办理和计票。{zh}"),
            format!("Yepiao does not apply the local rules of {name_en}. {en}"),
        ]
    }
}
