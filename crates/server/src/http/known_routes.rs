//! Answers requests that match no route, and suggests the routes that the caller may have meant.
//!
//! The answer depends only on the request and the public OpenAPI document. It quotes the document's
//! paths and never the caller's, which may hold a secret.

use actix_web::HttpRequest;
use actix_web::dev::ResourceDef;
use actix_web::http::Method;
use utoipa::openapi::{OpenApi, PathItem};

use crate::prelude::*;

/// No route has more segments. Anybody can cause a search, so the rest of a path is ignored.
const MAX_SEGMENTS: usize = 12;
const MAX_SUGGESTIONS: usize = 3;

// The costs of the mistakes that turn a route into a request.
const TYPO: u32 = 2;
const MISPLACED_ID: u32 = 3;
const WRONG_METHOD: u32 = 4;
const MISPLACED_WORD: u32 = 5;
/// The last word says what the caller wants, and the others only say where she expects it.
const MISSED_LAST_WORD: u32 = 6;
/// How much more than the best suggestion another one may cost.
const MARGIN: u32 = 1;

/// Words that other APIs use, with the route that does their job here. Spelling cannot find these.
const SYNONYMS: [(&[&str], &str); 4] = [
    (&["login", "signin"], "POST /api/v1/sessions"),
    (&["owners"], "POST /api/v1/communities/{community}/roll/import-rows"),
    (&["vote", "votes"], "POST /api/v1/public/polls/{poll}/ballots"),
    (&["tally"], "GET /api/v1/public/polls/{poll}/result"),
];

/// The documented routes.
pub struct KnownRoutes {
    paths: Vec<KnownPath>,
    /// The distinct fixed segments of all paths, so that each is compared with a request only once.
    words: Vec<String>,
}

struct KnownPath {
    template: String,
    pattern: ResourceDef,
    methods: Vec<Method>,
    /// Each segment's index in [`KnownRoutes::words`], or `None` for a parameter.
    segments: Vec<Option<usize>>,
}

/// A segment of a request's path.
struct Segment {
    /// The cost of reading it as each of [`KnownRoutes::words`] that it resembles, by index.
    readings: Vec<(usize, u32)>,
}

impl Segment {
    fn new(text: &str, words: &[String]) -> Self {
        let readings = words.iter().enumerate();
        let readings = readings.filter_map(|(index, word)| Some((index, compare(text, word)?)));
        Self { readings: readings.collect() }
    }

    /// A segment that resembles no word is probably an ID.
    fn is_word(&self) -> bool {
        !self.readings.is_empty()
    }

    fn find_reading(&self, word: usize) -> Option<u32> {
        self.readings.iter().find(|(index, _)| *index == word).map(|(_, cost)| *cost)
    }

    /// The cost of standing for a segment of a route, if it can.
    fn match_cost(&self, known: Option<usize>) -> Option<u32> {
        match known {
            Some(word) => self.find_reading(word),
            None => Some(if self.is_word() { MISPLACED_WORD } else { 0 }),
        }
    }
}

/// Returns the cost of writing `text` for `word`, or `None` if they differ too much.
fn compare(text: &str, word: &str) -> Option<u32> {
    if text == word {
        return Some(0);
    }

    // Comparing the lengths first skips most IDs.
    let max_typos = word.len().div_euclid(4);
    let is_mistyped = text.len().abs_diff(word.len()) <= max_typos
        && strsim::osa_distance(text, word) <= max_typos;

    // `open-voting` for `open`, or `publish` for `publish-roll`.
    let extends =
        |long: &str, short: &str| long.strip_prefix(short).is_some_and(|end| end.starts_with('-'));
    (is_mistyped || extends(text, word) || extends(word, text)).then_some(TYPO)
}

/// Splits a path, without the prefix that nearly all routes share.
fn split(path: &str) -> impl Iterator<Item = &str> {
    let segments = path.splitn(MAX_SEGMENTS.saturating_mul(2), '/');
    segments.filter(|segment| !["", "api", "v1"].contains(segment)).take(MAX_SEGMENTS)
}

const fn gap_cost(is_word: bool) -> u32 {
    if is_word { MISPLACED_WORD } else { MISPLACED_ID }
}

impl KnownPath {
    /// The edit distance by segments. `strsim` has neither weights nor wildcards.
    fn measure(&self, request: &[Segment]) -> u32 {
        // Before each round, `costs[n]` is the distance of the route so far from `request[..=n]`.
        let mut costs = [0_u32; MAX_SEGMENTS];
        let mut total = 0_u32;
        for (cost, segment) in costs.iter_mut().zip(request) {
            total = total.saturating_add(gap_cost(segment.is_word()));
            *cost = total;
        }

        let mut from_empty = 0_u32;
        for known in &self.segments {
            let omission = gap_cost(known.is_some());
            let mut diagonal = from_empty;
            from_empty = from_empty.saturating_add(omission);
            total = from_empty;

            for (cost, segment) in costs.iter_mut().zip(request) {
                let matched =
                    diagonal.saturating_add(segment.match_cost(*known).unwrap_or(u32::MAX));
                let added = total.saturating_add(gap_cost(segment.is_word()));
                total = matched.min(added).min(cost.saturating_add(omission));
                diagonal = std::mem::replace(cost, total);
            }
        }

        let misses_last_word =
            request.iter().rfind(|segment| segment.is_word()).is_some_and(|last| {
                self.segments.iter().flatten().all(|word| last.find_reading(*word).is_none())
            });
        total.saturating_add(if misses_last_word { MISSED_LAST_WORD } else { 0 })
    }

    fn format_allow_header(&self) -> String {
        let names = self.methods.iter().map(|method| match method.as_str() {
            "GET" => "GET, HEAD",
            name => name,
        });
        names.collect::<Vec<_>>().join(", ")
    }
}

fn list_methods(item: &PathItem) -> Vec<Method> {
    let slots = [
        (Method::GET, &item.get),
        (Method::PUT, &item.put),
        (Method::POST, &item.post),
        (Method::DELETE, &item.delete),
        (Method::PATCH, &item.patch),
    ];
    slots.into_iter().filter(|(_, slot)| slot.is_some()).map(|(method, _)| method).collect()
}

impl KnownRoutes {
    pub fn new(document: &OpenApi) -> Self {
        let mut words: Vec<String> = Vec::new();
        let mut find_or_add = |word: &str| {
            words.iter().position(|known| known == word).unwrap_or_else(|| {
                let index = words.len();
                words.push(word.to_owned());
                index
            })
        };

        let paths = document.paths.paths.iter().map(|(template, item)| KnownPath {
            template: template.clone(),
            pattern: ResourceDef::new(template.as_str()),
            methods: list_methods(item),
            segments: split(template)
                .map(|segment| (!segment.starts_with('{')).then(|| find_or_add(segment)))
                .collect(),
        });
        let paths = paths.collect();
        Self { paths, words }
    }

    /// Returns the 405 for a request, or `None` if its path has no route at all.
    pub fn refuse_method(&self, request: &HttpRequest) -> Option<Problem> {
        let path = self.paths.iter().find(|path| path.pattern.is_match(request.path()))?;

        let problem = Problem::new(request, Code::MethodNotAllowed);
        let hint = self.build_hint(request);
        Some(problem.with_allow_header(path.format_allow_header()).with_hint(hint))
    }

    /// Returns the 404 for a path without a route.
    pub fn refuse_path(&self, request: &HttpRequest) -> Problem {
        Problem::new(request, Code::NotFound).with_hint(self.build_hint(request))
    }

    fn build_hint(&self, request: &HttpRequest) -> Text<String> {
        let path = request.path();
        if path.contains("/polls/") && path.ends_with("/close") {
            return [
                "投票按公告的时间自动结束，不能提前结束。",
                "Voting closes by itself at the announced time, and never earlier.",
            ]
            .map(str::to_owned);
        }

        let last = split(path).last().unwrap_or_default();
        // Tellers have a tally of their own, which spelling finds.
        let is_paper_count =
            path.contains("/papers/") || (last == "tally" && request.method() != Method::GET);
        let nearest = match SYNONYMS.iter().find(|(words, _)| words.contains(&last)) {
            Some((_, route)) if !is_paper_count => {
                vec![format!("`{route}`")]
            }
            _ => self.list_nearest(request.method(), path),
        };
        if nearest.is_empty() {
            return ["接口见 /api/docs。", "The routes are in /api/docs."].map(str::to_owned);
        }
        [
            format!("您要找的是不是 {}？接口见 /api/docs。", nearest.join(" 或 ")),
            format!("Did you mean {}? The routes are in /api/docs.", nearest.join(" or ")),
        ]
    }

    /// Returns the nearest routes in backticks, best first, or none if the path has no known word.
    fn list_nearest(&self, method: &Method, path: &str) -> Vec<String> {
        let request: Vec<Segment> =
            split(path).map(|text| Segment::new(text, &self.words)).collect();
        if !request.iter().any(Segment::is_word) {
            return Vec::new();
        }

        let mut routes = Vec::new();
        for path in &self.paths {
            let distance = path.measure(&request);
            routes.extend(path.methods.iter().map(|own| {
                let penalty = if own == method { 0 } else { WRONG_METHOD };
                (distance.saturating_add(penalty), own, &path.template)
            }));
        }

        let best = routes.iter().map(|(cost, ..)| *cost).min().unwrap_or_default();
        routes.retain(|(cost, ..)| *cost <= best.saturating_add(MARGIN));
        routes.sort_by_key(|(cost, ..)| *cost);
        let nearest = routes.iter().take(MAX_SUGGESTIONS);
        nearest.map(|(_, method, template)| format!("`{method} {template}`")).collect()
    }
}
