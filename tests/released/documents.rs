//! The commands, errors and OpenAPI document of each release.

use std::sync::LazyLock;

use serde_json::Value;

pub(crate) struct Release {
    pub(crate) commit: &'static str,
    pub(crate) commands: &'static str,
    pub(crate) command_count: usize,
    pub(crate) problems: &'static str,
    openapi: &'static [u8],
}

pub(crate) const RELEASES: [Release; 6] = [
    Release {
        commit: "e0d8f23",
        commands: include_str!("e0d8f23/commands.tsv"),
        command_count: 30,
        problems: include_str!("e0d8f23/problems.tsv"),
        openapi: include_bytes!("e0d8f23/openapi.yaml.zst"),
    },
    Release {
        commit: "b8d6329",
        commands: include_str!("b8d6329/commands.tsv"),
        command_count: 32,
        problems: include_str!("b8d6329/problems.tsv"),
        openapi: include_bytes!("b8d6329/openapi.yaml.zst"),
    },
    Release {
        commit: "2e1700f8",
        commands: include_str!("2e1700f8/commands.tsv"),
        command_count: 36,
        problems: include_str!("2e1700f8/problems.tsv"),
        openapi: include_bytes!("2e1700f8/openapi.yaml.zst"),
    },
    Release {
        commit: "77508635",
        commands: include_str!("77508635/commands.tsv"),
        command_count: 40,
        problems: include_str!("77508635/problems.tsv"),
        openapi: include_bytes!("77508635/openapi.yaml.zst"),
    },
    Release {
        commit: "ca8683cd",
        commands: include_str!("ca8683cd/commands.tsv"),
        command_count: 42,
        problems: include_str!("ca8683cd/problems.tsv"),
        openapi: include_bytes!("ca8683cd/openapi.yaml.zst"),
    },
    Release {
        commit: "d4bfe4e6",
        commands: include_str!("d4bfe4e6/commands.tsv"),
        command_count: 44,
        problems: include_str!("d4bfe4e6/problems.tsv"),
        openapi: include_bytes!("d4bfe4e6/openapi.yaml.zst"),
    },
];

/// Today's OpenAPI document.
pub(crate) static CURRENT_DOCUMENT: LazyLock<Value> =
    LazyLock::new(|| serde_norway::from_str(&yepiao::api::openapi().unwrap()).unwrap());

/// The OpenAPI documents of [`RELEASES`], in the same order.
pub(crate) static RELEASED_DOCUMENTS: LazyLock<Vec<Value>> = LazyLock::new(|| {
    let parse = |release: &Release| {
        let yaml = ruzstd::decoding::StreamingDecoder::new(release.openapi).unwrap();
        serde_norway::from_reader(yaml).unwrap()
    };
    RELEASES.iter().map(parse).collect()
});
