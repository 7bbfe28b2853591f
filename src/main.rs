//! The `yepiao` binary.

// Batch verification allocates and frees megabytes at a time. The system allocator returns that
// memory to the kernel, which zeroes it again and slows verification by about 5%. Transparent huge
// pages are disabled (`no_thp`), because they stayed mostly empty and used an extra 50 MB.
//
// MinGW ignores the pragmas with which mimalloc hooks the end of a thread, so each thread would leak
// its heap.
#[cfg(not(all(windows, target_env = "gnu")))]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

// The commit hash, or an empty string if git or the repository is unavailable. Tags are excluded.
// `--dirty` is avoided because it rewrites git's index, which the macro watches, so the next
// `cargo` command would relink the binary.
const COMMIT: &str =
    git_version::git_version!(args = ["--always", "--abbrev=8", "--exclude=*"], fallback = "");

fn main() -> std::process::ExitCode {
    yepiao::cli::main_with_commit(std::env::args_os(), COMMIT)
}
