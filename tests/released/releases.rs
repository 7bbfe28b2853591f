//! The releases and the facts about their stored polls that the tests need.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use super::pack;

pub(crate) struct Release {
    /// The folder beside this file.
    pub(crate) commit: &'static str,
    /// The major and minor version.
    pub(crate) version: (u8, u8),
    /// The files of `poll.tar.zst`, by name.
    pub(crate) files: LazyLock<BTreeMap<String, Vec<u8>>>,
    /// The states that have a saved database, each with a time just after it was saved. From 0.5.0
    /// on, the archive contains these times instead.
    times: &'static [(&'static str, &'static str)],
    pub(crate) voters: usize,
    /// The turnout in the `open` snapshot.
    pub(crate) early_turnout: u64,
    /// The final turnout.
    pub(crate) turnout: u64,
    /// The slip indices of two voters who have not voted in the `open` snapshot.
    pub(crate) absent: [usize; 2],
    /// Whether it signed boards and lists. Such a release also issued cookies and API tokens.
    pub(crate) has_evidence: bool,
}

pub(crate) static E0D8F23: Release = Release {
    commit: "e0d8f23",
    version: (0, 1),
    files: LazyLock::new(|| pack::files(include_bytes!("e0d8f23/poll.tar.zst"))),
    times: &[
        ("roll_published", "2026-06-01T01:00:23Z"),
        ("open", "2026-07-13T01:00:14Z"),
        ("published", "2026-07-24T01:00:50Z"),
    ],
    voters: 1133,
    early_turnout: 39,
    turnout: 922,
    absent: [800, 801],
    has_evidence: false,
};

pub(crate) static B8D6329: Release = Release {
    commit: "b8d6329",
    version: (0, 2),
    files: LazyLock::new(|| pack::files(include_bytes!("b8d6329/poll.tar.zst"))),
    times: &[
        ("roll_published", "2026-06-01T01:00:10Z"),
        ("open", "2026-07-08T01:01:20Z"),
        ("published", "2026-07-16T01:01:20Z"),
        ("filed", "2026-07-25T01:01:20Z"),
    ],
    voters: 24,
    early_turnout: 3,
    turnout: 18,
    absent: [22, 23],
    has_evidence: false,
};

/// The `C` prefix is needed because an identifier cannot start with a digit.
pub(crate) static C2E1700F8: Release = Release {
    commit: "2e1700f8",
    version: (0, 3),
    files: LazyLock::new(|| pack::files(include_bytes!("2e1700f8/poll.tar.zst"))),
    times: &[
        ("roll_published", "2026-06-01T01:00:08Z"),
        ("open", "2026-07-08T01:01:19Z"),
        ("published", "2026-07-16T01:01:28Z"),
        ("filed", "2026-07-25T01:01:29Z"),
        ("estate", "2026-08-11T01:01:32Z"),
    ],
    voters: 24,
    early_turnout: 3,
    turnout: 18,
    absent: [22, 23],
    has_evidence: false,
};

pub(crate) static C77508635: Release = Release {
    commit: "77508635",
    version: (0, 4),
    files: LazyLock::new(|| pack::files(include_bytes!("77508635/poll.tar.zst"))),
    times: &[
        ("roll_published", "2026-06-01T01:00:08Z"),
        ("open", "2026-07-08T01:01:18Z"),
        ("published", "2026-07-16T01:01:25Z"),
        ("filed", "2026-07-25T01:01:26Z"),
        ("estate", "2026-08-11T01:01:32Z"),
    ],
    voters: 24,
    early_turnout: 3,
    turnout: 18,
    absent: [22, 23],
    has_evidence: true,
};

/// A second poll of 0.4.0, saved at the stages that the first one lacks.
pub(crate) static C77508635_STAGES: Release = Release {
    commit: "77508635",
    version: (0, 4),
    files: LazyLock::new(|| {
        let mut files = BTreeMap::clone(&C77508635.files);
        files.extend(pack::files(include_bytes!("77508635/stages.tar.zst")));
        files
    }),
    times: &[
        ("draft", "2026-06-01T01:00:20Z"),
        ("roll_published", "2026-06-01T01:00:20Z"),
        ("nominating", "2026-06-11T01:00:20Z"),
        ("candidates_published", "2026-06-11T01:00:20Z"),
        ("announced", "2026-06-21T01:00:20Z"),
        ("closed", "2026-07-16T01:01:20Z"),
        ("counted", "2026-07-16T01:01:20Z"),
        ("final", "2026-07-25T01:01:20Z"),
    ],
    voters: 24,
    early_turnout: 3,
    turnout: 18,
    absent: [22, 23],
    has_evidence: true,
};

pub(crate) static CA8683CD: Release = Release {
    commit: "ca8683cd",
    version: (0, 5),
    files: LazyLock::new(|| pack::files(include_bytes!("ca8683cd/poll.tar.zst"))),
    times: &[],
    voters: 24,
    early_turnout: 3,
    turnout: 18,
    absent: [22, 23],
    has_evidence: true,
};

pub(crate) static D4BFE4E6: Release = Release {
    commit: "d4bfe4e6",
    version: (0, 6),
    files: LazyLock::new(|| pack::files(include_bytes!("d4bfe4e6/poll.tar.zst"))),
    times: &[],
    voters: 24,
    early_turnout: 3,
    turnout: 18,
    absent: [22, 23],
    has_evidence: true,
};

/// The paper counts of 0.6.0, continued with a wrong clock.
pub(crate) static D4BFE4E6_MISDATED: Release = Release {
    commit: "d4bfe4e6",
    version: (0, 6),
    files: LazyLock::new(|| {
        let mut files = BTreeMap::clone(&D4BFE4E6.files);
        files.extend(pack::files(include_bytes!("d4bfe4e6/misdated.tar.zst")));
        files
    }),
    times: &[],
    voters: 24,
    early_turnout: 3,
    turnout: 18,
    absent: [22, 23],
    has_evidence: true,
};

pub(crate) static C4C015CE7: Release = Release {
    commit: "4c015ce7",
    version: (0, 7),
    files: LazyLock::new(|| pack::files(include_bytes!("4c015ce7/poll.tar.zst"))),
    times: &[],
    voters: 24,
    early_turnout: 3,
    turnout: 18,
    absent: [22, 23],
    has_evidence: true,
};

pub(crate) static RELEASES: [&Release; 7] =
    [&E0D8F23, &B8D6329, &C2E1700F8, &C77508635, &CA8683CD, &D4BFE4E6, &C4C015CE7];

impl Release {
    /// Returns the time on the test clock just after this state's database was saved.
    pub(crate) fn time(&self, state: &str) -> &str {
        match self.times.iter().find(|(known, _)| *known == state) {
            Some((_, time)) => time,
            None => std::str::from_utf8(&self.files[&format!("{state}.time")]).unwrap(),
        }
    }

    /// Reads a file from the release's `output` folder.
    pub(crate) fn output(&self, name: &str) -> String {
        std::fs::read_to_string(format!(
            "{}/tests/released/{}/output/{name}",
            env!("CARGO_MANIFEST_DIR"),
            self.commit
        ))
        .unwrap()
    }
}
