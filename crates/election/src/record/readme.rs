//! The README files that explain how to verify a record.
//!
//! Never edit these texts: the service writes a record again for each download, and its digest is
//! on the posted result.

use crate::language::Text;

/// The original text of [`super::files::README_ZH`].
pub const README_ZH: &str = include_str!("readme.zh.txt");
/// The original text of [`super::files::README_EN`].
pub const README_EN: &str = include_str!("readme.en.txt");

/// The READMEs of version 4, which are the same in both editions.
pub const EDITION_READMES: Text =
    [include_str!("edition/readme.zh.txt"), include_str!("edition/readme.en.txt")];

/// The note added to the top of each README for a version 2 package, which older verifiers would
/// report as invalid.
#[cfg(feature = "service")]
pub const VERSION_2_NOTES: Text = [
    "请用新版的业票核对。本档案的 package.json 是版本 2，旧版的程序和以前保存的核验页读不懂它：它们给不出结果，\n\
     还会误说“档案有问题”。新版的核验页在下载本档案的网站上，网址以 /verify 结尾。\n\n",
    "Check this record with a recent Yepiao. Its package.json has version 2. Older programs and saved pages cannot read that:\n\
     they give no result, and wrongly call the record not valid. The site that has this record has a recent page, at /verify.\n\n",
];

/// The Chinese and English READMEs for later records up to version 3. They correct the original claim that a record
/// reveals nobody's choice.
pub fn revised_readmes() -> Text<String> {
    [
        README_ZH.replace(
            "选票是加密的，本档案里没有任何人的选择。",
            "选票是加密的，不打开单张选票。但按面积公布的合计可能推算出个别住户的选择；\n\
             选同一项的人少，或用同一种方式（纸质或手机）投票的人少时，尤其如此。",
        ),
        README_EN.replace(
            "Ballots are encrypted: nobody's choice is in this record.",
            "Ballots are encrypted, and none is opened. But totals by area can show what a home chose,\n\
             above all if few chose the same or few voted the same way (paper or phone).",
        ),
    ]
}
