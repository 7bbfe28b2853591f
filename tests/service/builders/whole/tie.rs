//! The votes that leave two candidates tied for the last seat.

use super::community::{LANDLORD, Owner, UNSOLD, owner};
use super::votes::Choice;

/// The two candidates who tie for the last seat.
pub(crate) const TIED: [&str; 2] = ["丁一", "钱八"];
/// Five of the nine voters, who each choose both tied candidates and three others.
pub(crate) const BACKERS_OF_TIED: [(&str, [&str; 5]); 5] = [
    ("吴兰", ["丁一", "钱八", "张三", "李四", "王小明"]),
    ("", ["丁一", "钱八", "张三", "李四", "欧阳春"]),
    ("张三", ["丁一", "钱八", "张三", "王小明", "欧阳春"]),
    ("李四", ["丁一", "钱八", "李四", "王小明", "欧阳春"]),
    ("王小明", ["丁一", "钱八", "张三", "李四", "王小明"]),
];
/// The choice of the other four voters.
pub(crate) const OTHERS_CHOICE: Choice<'static> =
    Choice { elects: &["张三", "李四", "王小明", "欧阳春"], favours: true };

/// Finds a voter by name. An empty name means the developer.
pub(crate) fn voter_of(who: &str) -> Owner {
    match who {
        "" => UNSOLD,
        "吴兰" => LANDLORD,
        who => *owner(who),
    }
}

/// Returns a voter's choice. Only the developer, whose name is empty here, opposes the proposal.
pub(crate) fn choice(who: &str) -> Choice<'static> {
    let (who, elects) = BACKERS_OF_TIED.iter().find(|(known, _)| *known == who).unwrap();
    Choice { elects, favours: !who.is_empty() }
}
