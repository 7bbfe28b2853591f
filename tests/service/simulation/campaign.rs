//! Runs many plans, goes on after failures and groups them.

use std::collections::BTreeMap;
use std::io::{self, Write as _};
use std::ops::Range;
use std::path::Path;
use std::sync::Mutex;
use std::{fs, thread};

use super::coverage::Coverage;
use super::draw::draw_plan;
use super::machine::Engine;
use super::plan::Plan;
use super::read_option;
use super::trial::{shrink, try_plan};

#[derive(Default)]
pub(super) struct Campaign {
    pub(super) coverage: Mutex<Coverage>,
    /// Whether to report progress even while the test's output is captured.
    is_long: bool,
    /// The labels of the plans that failed, by headline.
    failures: Mutex<BTreeMap<String, Vec<String>>>,
}

impl Campaign {
    pub(super) fn long() -> Self {
        Self { is_long: true, ..Self::default() }
    }

    pub(super) fn run_seeds(&self, seeds: Range<u64>, choose_engine: fn(u64) -> Engine) {
        run_on_every_core(seeds, |seed| self.run_seed(seed, choose_engine(seed)));
    }

    pub(super) fn run_seed(&self, seed: u64, engine: Engine) {
        self.run(&format!("seed {seed}"), draw_plan(seed), engine);
    }

    /// Runs a saved plan, or all those in a folder.
    pub(super) fn run_saved(&self, path: &Path, engine: Engine) {
        if path.is_file() {
            let plan = Plan::parse(&fs::read_to_string(path).unwrap());
            return self.run(&path.file_name().unwrap().to_string_lossy(), plan, engine);
        }

        let mut paths: Vec<_> =
            fs::read_dir(path).unwrap().map(|one| one.unwrap().path()).collect();
        paths.sort();
        run_on_every_core(paths.into_iter(), |path| self.run_saved(&path, engine));
    }

    pub(super) fn run(&self, label: &str, mut plan: Plan, engine: Engine) {
        let trial = try_plan(&plan, engine);
        self.coverage.lock().unwrap().add(&trial.calls, &trial.happened);
        if let Some(history) = &trial.history {
            history.save(label, &plan, trial.verdict.as_ref().err());
        }
        let Err(mut failure) = trial.verdict else { return self.say(&format!("{label}: ok")) };

        // Shrinking costs an election for each line, so only the first of a group gets it.
        let group_size = self.add_failure(failure.headline(), label);
        let may_shrink = read_option("YEPIAO_SHRINK").as_deref() != Some("0");
        if group_size == 1 && may_shrink && trial.history.is_none() {
            (plan, failure) = shrink(plan, failure, engine);
        }

        let command = write_replay_command(&plan, engine);
        self.say(&format!("{label}: {failure}\n\n{plan}\nReplay: {command}\n"));
    }

    /// Returns how many plans have now failed with this headline.
    fn add_failure(&self, headline: String, label: &str) -> usize {
        let mut failures = self.failures.lock().unwrap();
        let group = failures.entry(headline).or_default();

        group.push(label.to_owned());
        group.len()
    }

    pub(super) fn say(&self, message: &str) {
        if self.is_long {
            writeln!(io::stderr().lock(), "{message}").unwrap();
        } else {
            println!("{message}");
        }
    }

    #[track_caller]
    pub(super) fn assert_passed(&self) {
        let describe =
            |(headline, labels): (_, &Vec<_>)| format!("{headline} ({})", labels.join(", "));
        let groups: Vec<String> = self.failures.lock().unwrap().iter().map(describe).collect();

        assert!(groups.is_empty(), "{}", groups.join("\n"));
    }
}

fn run_on_every_core<T>(elections: impl Iterator<Item = T> + Send, run: impl Fn(T) + Sync) {
    let waiting = Mutex::new(elections);
    let take_next = || waiting.lock().unwrap().next();

    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().unwrap().get() {
            scope.spawn(|| std::iter::from_fn(take_next).for_each(&run));
        }
    });
}

fn write_replay_command(plan: &Plan, engine: Engine) -> String {
    let line = plan.to_string().trim().replace('\n', "; ");
    let database = match engine {
        Engine::Sqlite => "",
        Engine::Postgres => "YEPIAO_POSTGRES_EVERY=1 ",
    };

    format!(
        "{database}YEPIAO_PLAN='{line}' cargo test --test service simulation::long_run -- --ignored"
    )
}
