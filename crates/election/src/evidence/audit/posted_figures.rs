//! Extracts the figures that appear only in the posted result. Parsing can be lenient, because the
//! caller regenerates the text from them and compares it with the signed original.

use crate::evidence::disclosure::{
    Disclosure, EarlierChanges, ElectorateChanges, Ending, HeadCount, MIN_ANSWERS_SHOWN,
};
use crate::evidence::list::{End, EndState, Opening};
use crate::evidence::marks::LineCounts;
use crate::evidence::result::name_verdict;
use crate::outcome::MatterVerdict;
use crate::weight::Weight;

/// The text of a posted result.
pub(super) struct PostedText<'t>(pub(super) &'t str);

impl PostedText<'_> {
    /// Lines that quote a question or an option are skipped, since the staff wrote those.
    fn find_sentence(&self, phrase: &str) -> Option<&str> {
        self.0.split('\n').skip(1).find(|line| !line.starts_with('“') && line.contains(phrase))
    }

    /// The numbers in the sentence with this phrase, or zeros. Areas are in 0.01 m².
    fn read_numbers<const N: usize>(&self, phrase: &str) -> [u64; N] {
        let sentence = self.find_sentence(phrase).unwrap_or_default().replace('.', "");
        let mut numbers = sentence
            .split(|character: char| !character.is_ascii_digit())
            .filter_map(|digits| digits.parse::<u64>().ok())
            .filter(|number| *number <= crate::weight::MAX);
        std::array::from_fn(|_| numbers.next().unwrap_or(0))
    }

    fn read_count(&self, phrase: &str) -> usize {
        let [count] = self.read_numbers(phrase);
        to_count(count)
    }

    fn read_verdict(&self, phrase: &str) -> Option<MatterVerdict> {
        let sentence = self.find_sentence(phrase)?;
        let verdicts = [
            MatterVerdict::Carried,
            MatterVerdict::Rejected,
            MatterVerdict::NoDecision,
            MatterVerdict::TooFewTookPart,
        ];
        verdicts.into_iter().find(|verdict| {
            let [name, _] = name_verdict(*verdict);
            sentence.ends_with(&format!("“{name}”。"))
        })
    }

    pub(super) fn read_head_count(&self) -> HeadCount {
        let [entitled, answered, favour, against, abstain] = self.read_numbers("取消时，");
        let options = (answered >= MIN_ANSWERS_SHOWN).then(|| vec![favour, against, abstain]);
        HeadCount { entitled, answered, options }
    }

    pub(super) fn read_disclosure(&self, opening: &Opening, end: &End) -> Disclosure {
        let ending = match end.state {
            EndState::Cancelled => Ending::Cancelled,
            EndState::Closed if end.ended_at < opening.closes_at => Ending::Early,
            EndState::Closed if self.find_sentence("补录期满").is_some() => Ending::ByItself,
            EndState::Closed => Ending::DuringLateEntry,
        };
        let entitled = end.totals.as_ref().map_or(Weight::ZERO, |totals| totals.entitled);

        Disclosure {
            ending,
            electorate: self.read_electorate(entitled),
            earlier: self.read_earlier_changes(),
            lines: self.read_line_counts(),
            verdict_as_published: self.read_verdict("按发布时的名册计算"),
            verdict_by_own_lines: self.read_verdict("请注意：如果不算"),
        }
    }

    fn read_electorate(&self, entitled: Weight) -> ElectorateChanges {
        let [roll_versions] = self.read_numbers("进行期间名册更正过");
        let unchanged = ElectorateChanges {
            published: entitled,
            removed: Weight::ZERO,
            added: Weight::ZERO,
            renamed: self.read_count("改了姓名或共有人"),
            numbers_changed: self.read_count("由工作人员更改或补登"),
            roll_versions,
        };

        match self.read_numbers::<6>("发布时共有业主") {
            [_, _, 0, 0, 0, 0] => unchanged,
            [people, area, removed_people, removed_area, added_people, added_area] => {
                ElectorateChanges {
                    published: Weight { people, area },
                    removed: Weight { people: removed_people, area: removed_area },
                    added: Weight { people: added_people, area: added_area },
                    roll_versions: 1,
                    ..unchanged
                }
            }
        }
    }

    fn read_earlier_changes(&self) -> EarlierChanges {
        let erased = "已过保存期限";
        if self.find_sentence(erased).is_some() {
            let [_days, numbers] = self.read_numbers(erased);
            let numbers = to_count(numbers);
            return EarlierChanges { removed: 0, added: 0, numbers, is_roll_erased: true };
        }

        let [_days, removed, added, numbers] = self.read_numbers("天内，名册减少");
        EarlierChanges { removed, added, numbers: to_count(numbers), is_roll_erased: false }
    }

    fn read_line_counts(&self) -> LineCounts {
        let [phone, door, paper, mandate] = self.read_numbers::<4>("答复的方式").map(to_count);
        let entered_corrected = self.read_count("录入时写错");

        LineCounts {
            phone,
            door,
            paper,
            mandate,
            entered_late: self.read_count("是截止以后补录的"),
            own_replaced: self.read_count("答复或撤回取代"),
            // `read_numbers` limits both terms to `MAX`, so their sum fits.
            entered_replaced: self.read_count("先后登记了").saturating_add(entered_corrected),
            entered_corrected,
            from_changed_numbers: self.read_count("撤回答复的也算在内"),
            held_back: self.read_count("已用原手机号答复"),
        }
    }
}

fn to_count(number: u64) -> usize {
    usize::try_from(number).unwrap_or(0)
}
