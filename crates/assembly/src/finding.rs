//! Warnings about a step of a poll. They do not block the step.

use jiff::civil::Date;
use yepiao_election::language::Text;
use yepiao_election::outcome::Language;
use yepiao_election::package::Warning;
use yepiao_election::rules::Holiday;

use crate::caveat::Caveat;
use crate::english::english_date;
use crate::notice::Kind;
use crate::plan::MIN_VOTING_DAYS;
use crate::unsupported_place::UnsupportedPlace;

/// The maximum number of titles, names or locations listed in one sentence.
const MAX_NAMED: usize = 3;

/// A warning for staff to read before they continue.
#[derive(Debug, Clone, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Finding {
    /// Matters with these titles have no text.
    TextMissing(Vec<String>),
    /// The items with these titles still contain the template's editing hint.
    TextUnadapted(Vec<String>),
    /// Another active poll in the community has the same title.
    SameTitle,
    /// A notice is due and not frozen.
    NoticeUnwritten(Kind),
    /// A notice has no photo from these places.
    NoticeUnposted(Kind, Vec<String>),
    /// A notice was posted so late that its period, ending on `last_day`, overlaps the next phase.
    PeriodsOverlap { kind: Kind, last_day: Date, can_be_mended: bool },
    /// Owners can put themselves forward until the end of this day.
    NominationRuns(Date),
    /// Several candidates have each of these names.
    Namesakes(Vec<String>),
    /// The number of candidates does not suit the number of seats.
    Candidates(Warning),
    /// The seats and alternates have changed since the call for candidates stated these.
    SeatsChanged(String),
    /// A by-election would give the committee more members than the rules allow.
    #[strum(serialize = "committee_size")]
    TooManyMembers { size: u16, max: u16 },
    /// A by-election would enlarge the committee to this even number of members.
    #[strum(serialize = "committee_size")]
    EvenMembers(u16),
    /// The meeting notice would have to be posted everywhere by this day.
    PostingTight(Date),
    /// Voting would last only this many calendar days.
    VotingShort(i64),
    /// Voting would end after this deadline for the preparatory group.
    GroupLimit(Date),
    /// Voting would start after the petition's deadline. `earliest` allows no spare days for
    /// posting.
    PetitionLimit { limit: Date, earliest: Date },
    /// These trustees have the same name as a candidate.
    #[strum(serialize = "candidate_trustee")]
    CandidateTrustees(Vec<String>),
    /// An independent authority cannot make credentials for the service's address.
    NoHttps,
    /// The signature of the SMS is not filed with all carriers.
    SmsSignature,
    /// This many voters have no recorded delivery.
    Undelivered(usize),
    /// This many voters have no recorded delivery and did not vote. Reported after the count, when
    /// deliveries can no longer be added.
    Unreached(usize),
    /// One trustee holds the whole key.
    SingleTrustee,
    /// There are several trustees, but losing any one of them would prevent the count.
    NoSpareTrustee,
    /// The list of the new committee's officers has not been uploaded.
    OfficersMissing,
    /// This many duplicate names on the roll have not been resolved as one person or several.
    NamesakesUnanswered(usize),
    /// This secondary source says that online voting must use the government's platform.
    OfficialPlatform(String),
    /// This article prescribes the government's platform, but the poll takes phone votes anyway.
    #[strum(serialize = "official_platform")]
    PlatformPrescribed(String),
    /// Owners may vote on the official platform, whose votes the result cannot include.
    PlatformNotCounted,
    /// These articles require signed ballots, but the poll's are secret.
    NamedVotes(String),
    /// This article requires each flat's choice to be posted with the result.
    ChoicesToPost(String),
    /// A planned period overlaps a holiday during which many owners are away.
    LongHoliday(Activity, Holiday),
    /// The plan extends into this year, whose holidays are unknown.
    HolidaysMissing(i16),
    /// The community is in a place whose rules Yepiao does not implement.
    UnsupportedPlace(UnsupportedPlace),
    /// Local law keeps the result from being the last word.
    Caveat(Caveat),
}

/// A period of a poll that needs the owners' attention.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Activity {
    RollDisplay,
    RollDisplayAndNominations,
    CandidateDisplay,
    Voting,
}

impl Activity {
    const fn names(self) -> Text<&'static str> {
        match self {
            Self::RollDisplay => ["名册公示", "The display of the roll"],
            Self::RollDisplayAndNominations => [
                "名册公示和候选人报名",
                "The period for checking the roll and nominating candidates",
            ],
            Self::CandidateDisplay => ["候选人公示", "The display of the candidates"],
            Self::Voting => ["投票", "Voting"],
        }
    }
}

fn describe_holiday_overlap(activity: Activity, holiday: &Holiday) -> Text<String> {
    let [zh, en] = activity.names();
    let name = holiday.name.as_str();
    let english_name = match name {
        "春节" => "Spring Festival",
        "劳动节" => "Labour Day",
        "国庆节" => "National Day",
        _ => "public",
    };

    [
        format!(
            "{zh}赶上{name}假期（{}至{}），不少业主可能不在家",
            format_day(holiday.from),
            format_day(holiday.to)
        ),
        format!(
            "{en} overlaps the {english_name} holiday ({} to {}), when many owners may be away",
            english_date(holiday.from),
            english_date(holiday.to)
        ),
    ]
}

fn format_day(day: Date) -> String {
    format!("{}月{}日", day.month(), day.day())
}

/// Quotes user input to set it apart from the message.
fn quote_all(texts: &[String]) -> Vec<String> {
    texts.iter().map(|text| format!("“{text}”")).collect()
}

/// Lists the first few names and counts the rest.
fn summarise_names(names: &[String], unit: &str) -> Text<String> {
    let named = names.get(..MAX_NAMED).unwrap_or(names);
    match names.len().saturating_sub(named.len()) {
        0 => [named.join("、"), named.join(", ")],
        more => [
            format!("{}等 {} {unit}", named.join("、"), names.len()),
            format!("{} and {more} more", named.join(", ")),
        ],
    }
}

impl Finding {
    /// The stable code.
    pub fn code(&self) -> &'static str {
        match self {
            Self::Candidates(warning) => warning.code(),
            Self::Caveat(caveat) => caveat.code(),
            _ => self.into(),
        }
    }

    /// The notice that the warning concerns, if any.
    pub const fn notice(&self) -> Option<Kind> {
        match self {
            Self::NoticeUnwritten(kind)
            | Self::NoticeUnposted(kind, _)
            | Self::PeriodsOverlap { kind, .. } => Some(*kind),
            _ => None,
        }
    }

    /// Describes the problem in Chinese and English, without a full stop.
    pub fn words(&self) -> Text<String> {
        let [notice, notice_en] = self.notice().map_or(["", ""], Kind::names);
        match self {
            Self::TextMissing(titles) => {
                let [zh, en] = summarise_names(&quote_all(titles), "个事项");
                [format!("{zh}还没有全文"), format!("These items have no full text yet: {en}")]
            }
            Self::TextUnadapted(titles) => {
                let [zh, en] = summarise_names(&quote_all(titles), "个事项");
                [
                    format!("{zh}的全文里还留着范本的提示"),
                    format!("These items still contain the template's placeholder text: {en}"),
                ]
            }
            Self::NoticeUnwritten(_) => [
                format!("《{notice}》还没有定稿和张贴"),
                format!("This notice still has to be finished and posted: {notice_en}"),
            ],
            Self::NoticeUnposted(_, places) => {
                let [zh, _] = summarise_names(places, "处");
                let [_, en] = summarise_names(&quote_all(places), "");
                [
                    format!("《{notice}》还缺张贴照片：{zh}"),
                    format!("A notice ({notice_en}) still needs photos from these posting locations: \
                         {en}"),
                ]
            }
            Self::PeriodsOverlap { kind: Kind::Meeting, last_day, .. } => [
                format!("《{notice}》的公告期到 {}才满，与投票时间重叠", format_day(*last_day)),
                format!(
                    "The meeting notice period runs until {last_day}, which overlaps with voting", last_day = english_date(*last_day)
                ),
            ],
            Self::PeriodsOverlap { last_day, .. } => [
                format!(
                    "《{notice}》的公示期到 {}才满，没有等满就进行了下一步",
                    format_day(*last_day)
                ),
                format!(
                    "A notice ({notice_en}) had to stay up until {last_day}, but the next step was taken earlier", last_day = english_date(*last_day)
                ),
            ],
            Self::NominationRuns(day) => [
                format!("报名到 {} 24:00 才截止", format_day(*day)),
                format!("Nominations are open until the end of {day}", day = english_date(*day)),
            ],
            Self::Namesakes(names) => {
                let [zh, _] = summarise_names(names, "个姓名");
                let [_, en] = summarise_names(&quote_all(names), "");
                [format!("有候选人同名：{zh}"), format!("Candidates share a name: {en}")]
            }
            Self::Candidates(warning) => [Language::Chinese, Language::English]
                .map(|language| warning.words(language).trim_end_matches(['。', '.']).to_owned()),
            Self::TooManyMembers { size, max } => [
                format!("补选以后委员会有 {size} 人，超过了 {max} 人的上限"),
                format!("The committee would have {size} members, but at most {max} are allowed"),
            ],
            Self::EvenMembers(size) => [
                format!("补选以后委员会增加到 {size} 人，不是单数"),
                format!("The committee would grow to {size} members, which is not an odd number"),
            ],
            Self::SeatsChanged(promised) => [
                format!("《候选人报名通知》写的是“{promised}”，现在的名额不一样了"),
                format!("The number of seats differs from the call for candidates: “{promised}”"),
            ],
            Self::PostingTight(day) => [
                format!("留给张贴的时间太少：会议公告最晚 {}就要全部贴好", format_day(*day)),
                format!(
                    "Time is short: the meeting notice must be posted everywhere by {day}", day = english_date(*day)
                ),
            ],
            Self::VotingShort(days) => {
                let unit = if *days == 1 { "day" } else { "days" };
                [
                    format!("投票只有 {days} 天，很难达到三分之二"),
                    format!(
                        "Voting lasts only {days} {unit}, so a turnout of two thirds will be hard to reach"
                    ),
                ]
            }
            Self::GroupLimit(day) => [
                format!("投票要到筹备期限（{}）以后才截止", format_day(*day)),
                format!("Voting would end after the preparatory group's deadline, {day}", day = english_date(*day)),
            ],
            Self::PetitionLimit { limit: day, .. } => [
                format!("照现在的日期，投票会晚于业主联名的期限（{}）", format_day(*day)),
                format!(
                    "With these dates, voting would begin after {day}, the deadline for the owners' petition", day = english_date(*day)
                ),
            ],
            Self::CandidateTrustees(names) => {
                let [zh, _] = summarise_names(names, "位");
                let [_, en] = summarise_names(&quote_all(names), "");
                [
                    format!("钥匙保管人{zh}和候选人同名"),
                    format!("Trustees with the same name as a candidate: {en}"),
                ]
            }
            Self::SameTitle => [
                "本小区另一次正在进行的表决也叫这个名字",
                "Another current vote in this community has the same title",
            ]
            .map(str::to_owned),
            Self::NoHttps => [
                "现在还不能请独立的制作方：本系统的网址不是 https 开头的加密网址".to_owned(),
                "The service has no https address, so an independent authority cannot make the credentials".to_owned(),
            ],
            Self::SmsSignature => [
                "短信签名在运营商的报备还没有办好，业主可能收不到投票的验证码".to_owned(),
                "The SMS sender name is not registered with all carriers, so owners may not get their codes".to_owned(),
            ],
            Self::NamesakesUnanswered(count) => [
                format!("名册上有 {count} 组同名业主还没有核对"),
                format!("Names on the roll that may be one owner counted twice: {count}"),
            ],
            Self::OfficialPlatform(source) => [
                format!("据一份第二手资料，网上表决要用政府的平台，在这里用手机投的票可能不被认可。依据：{source}"),
                format!(
                    "Phone votes may not be accepted here. An unofficial source requires the government's platform: {source}"
                ),
            ],
            Self::LongHoliday(activity, holiday) => describe_holiday_overlap(*activity, holiday),
            Self::HolidaysMissing(year) => [
                format!("这次表决要办到 {year} 年，系统里还没有那一年的放假安排"),
                format!("This poll will run into {year}, whose public holidays have not been entered"),
            ],
            Self::UnsupportedPlace(place) => place.describe(),
            Self::Caveat(caveat) => caveat.describe(),
            Self::PlatformPrescribed(source) => [
                format!("当地规定网上表决要用政府的平台，在这里用手机投的票可能不被认可。依据：{source}"),
                format!(
                    "Local law requires the government's platform for online votes, so phone votes \
                     cast here may not be accepted. Source: {source}"
                ),
            ],
            Self::PlatformNotCounted => [
                "会议公告会请业主到政府的平台投票，可是本系统只数纸质选票，得不出完整的结果",
                "The meeting notice will send owners to the government's platform, but Yepiao \
                 counts only paper ballots, so its result will be incomplete",
            ]
            .map(str::to_owned),
            Self::NamedVotes(source) => [
                format!("当地要求记名（实名）投票，街道可能不认可保密的选票。依据：{source}"),
                format!(
                    "Local law requires ballots that show who voted, so the subdistrict office may \
                     reject secret ballots. Source: {source}"
                ),
            ],
            Self::ChoicesToPost(source) => [
                format!("当地要求和结果一起公布每一户的选择。依据：{source}"),
                format!(
                    "Local law requires each flat's choice to be posted with the result. Source: \
                     {source}"
                ),
            ],
            Self::Undelivered(count) => [
                format!("{count} 户没有送达记录"),
                format!("Homes with no record of delivery: {count}"),
            ],
            Self::Unreached(count) => [
                format!("{count} 户没有送达记录，也没有参加表决"),
                format!("Homes that did not vote and have no record of delivery: {count}"),
            ],
            Self::SingleTrustee => [
                "只有一位钥匙保管人：他一个人就能打开每一张手机票；他丢了钥匙，手机票就无法计票",
                "There is only one trustee, who could read every phone ballot. If their key is lost, no phone ballot can be counted",
            ]
            .map(str::to_owned),
            Self::NoSpareTrustee => [
                "有的钥匙保管人不能缺席：他来不了或者丢了钥匙，手机票就无法计票",
                "The phone ballots may be impossible to count if just one trustee is absent or loses their key",
            ]
            .map(str::to_owned),
            Self::OfficersMissing => [
                "还没有上传写明主任、副主任的委员名单",
                "The list of committee members, naming the director and deputy director, has not been \
                 uploaded",
            ]
            .map(str::to_owned),
        }
    }

    /// The consequences and recommended action, in Chinese and English.
    pub fn advice(&self) -> Option<Text<String>> {
        let advice = match self {
            Self::TextMissing(_) => [
                "业主只能看到标题；发布会议公告以后不能再补",
                "Owners see only the title, and no text can be added after the announcement",
            ],
            Self::TextUnadapted(_) => [
                "请按本小区的情况改好，删去开头【】里的那一行；发布会议公告以后不能再改",
                "Adapt the text and delete the line in brackets at its top. It cannot be changed after the announcement",
            ],
            Self::NoticeUnwritten(_) | Self::NoticeUnposted(..) => [
                "每个位置都有照片，才能证明公告贴过",
                "Take a photo at each location, as proof that the notice was posted",
            ],
            Self::PeriodsOverlap { can_be_mended: true, .. } => [
                "请负责人在“进度”里决定：等期满再开始，写明理由照常开始，或者取消后重新公告",
                "The chair can choose under “Progress” to wait for the notice period to end, publish a reason and start anyway, or cancel and announce again",
            ],
            Self::PeriodsOverlap { .. } => [
                "请在会议记录里写明原因，备案时向街道说明",
                "Record the reason in the minutes, and explain it to the subdistrict office",
            ],
            Self::NominationRuns(_) => [
                "现在公布候选人，别的业主就不能再报名",
                "Once the candidates are published, no more can be nominated",
            ],
            Self::Namesakes(_) => [
                "请核对不是同一个人报了两次，并看看选票上是否分得清",
                "Check that nobody was nominated twice, and that voters can tell them apart on the ballot",
            ],
            Self::Candidates(_) => return None,
            Self::TooManyMembers { .. } => [
                "请减少应选人数；有人已经离任的，先到“业委会”登记。否则多出的当选人只能列为候补",
                "Reduce the seats, or record any departures under “Committee”. Otherwise the surplus winners become alternates",
            ],
            Self::EvenMembers(_) => [
                "委员人数应当是单数。请修改应选人数；有人已经离任的，先到“业委会”登记",
                "Change the number of seats, or record any departures under “Committee”",
            ],
            Self::SeatsChanged(_) => [
                "请改回去，或者打开那份通知，写更正公告",
                "Change the number of seats back, or open the call for candidates and publish a \
                 correction",
            ],
            Self::PostingTight(_) => [
                "晚了，投票就不能按时开始。来得及贴好的，可以照这个日期；来不及的，请把开始日期往后推",
                "Otherwise voting cannot start on time. If you cannot post the notice by then, \
                 choose a later start date",
            ],
            Self::VotingShort(_) => {
                return Some([
                    format!("建议至少 {MIN_VOTING_DAYS} 天，留出第二次上门的时间"),
                    format!(
                        "Allow at least {MIN_VOTING_DAYS} days, so that staff can visit each home \
                         twice"
                    ),
                ]);
            }
            Self::SameTitle => [
                "通知单、选票和公告都靠名字区分，请在“修改事项”里改一个名字",
                "Owners need the title to tell slips, ballots and notices apart. Change it under “Change the questions”",
            ],
            Self::PetitionLimit { earliest, .. } => {
                return Some([
                    format!(
                        "发布当天就把公告贴好的，开始日期最早可以填{}。业主和街道都能看到比期限晚了多少天",
                        format_day(*earliest)
                    ),
                    format!(
                        "If the notice is posted on the day of the announcement, voting can begin as early as {earliest}. Owners and the subdistrict office can see the delay",
                        earliest = english_date(*earliest)
                    ),
                ]);
            }
            Self::CandidateTrustees(_) => [
                "是同一个人的，请重新指定：候选人不应保管开票的钥匙。全部锁定以后不能再换",
                "If it is the same person, choose someone else, because a candidate should not hold a key. Trustees cannot be changed after “Lock the setup”",
            ],
            Self::GroupLimit(_) => {
                ["请先问街道能否延长筹备期限", "Ask the subdistrict office for more time first"]
            }
            Self::NoHttps => [
                "资格码由本系统制作的，不受影响。要请独立的制作方，先让系统管理员换好网址，再锁定名册",
                "This service can still generate the QR codes. To use an independent credential \
                 authority, ask the operator for an https address before you lock the voter list",
            ],
            Self::SmsSignature => [
                "请今天就告诉系统管理员。报备要 5 到 10 个工作日，投票开始的日期请留出这段时间",
                "Tell the operator today. Registering to send SMS takes 5 to 10 working days, so \
                 leave that much time before voting starts",
            ],
            Self::OfficialPlatform(_) => [
                "请先问街道。不能用手机投票的，在公示名册以前改为只用纸质选票",
                "Ask the subdistrict office first. If phone votes are not allowed, switch to paper \
                 ballots only before you publish the roll",
            ],
            Self::PlatformPrescribed(_) => [
                "建议在公示名册以前改为只用纸质选票。仍要用手机投票的，结果公告上会写明这一点",
                "We suggest switching to paper ballots only before you publish the roll. If owners \
                 vote by phone, the result notice will repeat this warning",
            ],
            Self::PlatformNotCounted => [
                "建议改为只用纸质选票；名册已经公示的，要先退回草稿",
                "We suggest switching to paper ballots only. If the roll is published, return to \
                 the draft first",
            ],
            Self::ChoicesToPost(_) => [
                "本系统不记谁选了什么。请照着签了名的选票，按房号另抄一份名单，和结果公告一起张贴",
                "Yepiao does not record who chose what. List the choices by flat from the signed \
                 ballots, and post that list with the result notice",
            ],
            Self::LongHoliday(Activity::Voting, _) => [
                "参加的不到三分之二，表决就无效。请在假期以外留够上门的日子，或者改到节后；有筹备期限或联名期限的，改期以前先问街道",
                "The poll needs a turnout of two thirds. Leave enough days outside the holiday to \
                 visit homes, or vote after it. Ask the subdistrict office before you miss a deadline",
            ],
            Self::LongHoliday(..) => [
                "来得及的，建议节后再做这一步；现在就做的，请另外打电话或者在业主群里通知",
                "If you have time, take this step after the holiday. Otherwise, also tell the \
                 owners by phone or in their group chat",
            ],
            Self::HolidaysMissing(_) => [
                "请先让系统管理员在“系统”页录入（国务院一般在前一年 11 月公布）。公示名册以后才录入的，这次表决用不上：那一年的期限算不出来，要写明理由才能往下办",
                "Ask the operator to enter them on the System page first. They are usually \
                 announced in November. Holidays entered after you publish the roll do not apply \
                 to this poll, so you would need a public reason to end each legal period in that year",
            ],
            Self::Caveat(caveat) => caveat.advice(),
            Self::UnsupportedPlace(_) => [
                "请先问街道认不认可这样表决。结果公告上也会写明这一点",
                "Ask the subdistrict office first whether it will accept this poll. The result \
                 notice will include this warning",
            ],
            Self::NamedVotes(_) => [
                "建议到“表决事项”改为记名选票；名册已经公示的，要先退回草稿。不改的，请先问街道",
                "We suggest signed paper ballots. If the roll is published, return to the draft \
                 first. To keep secret ballots, ask the subdistrict office",
            ],
            Self::NamesakesUnanswered(_) => [
                "一个人有几套房也只算一人，多算了可能使表决结果出错。请到名册的“同名业主”里核对",
                "An owner of several flats counts as one person, so the result could be wrong. \
                 Check these names under Namesakes on the roll",
            ],
            Self::Undelivered(_) => [
                "送到的请在计票完成以前登记，以后不能再补；送不到的，只有在投票截止以前才能公告送达",
                "Record deliveries before the count is done. For homes you cannot reach, post a public notice before voting ends",
            ],
            Self::Unreached(_) => [
                "计票以后不能再补登。有签收存根的请留好，备案时向街道说明",
                "Deliveries cannot be recorded after the count. Keep the signed stubs, and \
                 explain the missing records to the subdistrict office",
            ],
            Self::SingleTrustee | Self::NoSpareTrustee => [
                "建议重新指定三位，其中两位到场就能开票；全部锁定以后不能再换",
                "Appoint three trustees, any two of whom can decrypt the totals. They cannot be \
                 changed after “Lock the setup”",
            ],
            // The first meeting has its own task, which gives its date.
            Self::OfficersMissing => [
                "请当选的委员开首次会议；再到“备案”打印“当选名单”，分工空着的请手填，签字后上传",
                "The new members choose a director and a deputy director at their first meeting. Mark \
                 both on the list under “Filing”, and upload a signed copy",
            ],
        };
        Some(advice.map(str::to_owned))
    }
}
