//! The program `yepiao`.

// Checking ballots in batches takes and gives back megabytes at a time; the system's allocator
// returns them to the kernel and has every page cleared again, which cost some 5 % there. No pages
// of 2 MiB (`no_thp`): what little stands in each of them took 50 MB more.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

// Empty without git or a repository. Tags are excluded, so that this is always a commit. `--dirty`
// is not used: it rewrites git's index, which the macro watches, and the next `cargo` command would
// link the program again.
const COMMIT: &str =
    git_version::git_version!(args = ["--always", "--abbrev=8", "--exclude=*"], fallback = "");

fn main() -> std::process::ExitCode {
    yepiao::cli::main_with_commit(std::env::args_os(), COMMIT)
}
