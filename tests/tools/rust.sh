# shellcheck shell=bash disable=SC2154 # steps.sh sets the variables.
# Builds the program and runs its Rust tests. Sourced by parts.sh.

# The quick profile is the build of the README's first command. A part that sets this to `release` does not need that build at all.
profile=quick

compile_program() { plain cargo build --locked "$@" --message-format json-render-diagnostics > "$scratch/build.json"; }

build_program() { "build_$profile"; }

build_quick() { once "building the program" compile_program; }

# test_workspace ARGUMENT…: integration tests often wait, so twice as many as there are cores run at once. The routes have no unit tests,
# but `--lib` would compile them a second time anyway.
test_workspace() {
  local cores
  cores=$(nproc 2> /dev/null || getconf _NPROCESSORS_ONLN)
  TMPDIR=$databases RUST_TEST_THREADS=${RUST_TEST_THREADS:-$((cores * 2))} \
    cargo test --locked --workspace --exclude yepiao-api --no-fail-fast "$@"
}

cargo_test_quick() { test_workspace "$@"; }

cargo_test() { "cargo_test_$profile" "$@"; }

compile_tests() { # LIST TARGET…
  local list=$1
  shift
  touch "$scratch/before-compiling"
  plain cargo_test --no-run "$@" || return

  # This guards the build time, so it is checked only where CI would notice.
  if is_linux && [ -n "$(find "$built"/*/build/yepiao* -name 'libyepiao*.rlib' -newer "$scratch/before-compiling")" ]; then
    echo "A library was compiled again for the tests. If a dev-dependency turns on a feature of a dependency, name that feature under" \
      "[dependencies] in Cargo.toml." >&2
    return 1
  fi

  # `--list` omits the reasons for ignoring tests. `--bench` prints them, and runs no test either.
  cargo_test "$@" -- --bench 2>&1 | tests/tools/list-tests > "$scratch/list-$list"
}

# build_tests quick|timed|all: the quick and timed parts need only the suites from which select-tests takes their tests.
build_tests() {
  local targets=(--tests)
  [ "$1" = all ] || read -ra targets < <(tests/tools/select-tests "--$1-targets")

  build_program
  once "building the tests: $1" compile_tests "$1" "${targets[@]}"
}

# Writes the variables that link the program against glibc 2.28.
fetch_old_glibc() {
  [ "$(uname -sm)" = "Linux x86_64" ] || { echo "SKIPPED glibc 2.28: this machine is not Linux on x86-64" >&2; return 3; }
  packaging/with-old-glibc x86_64 bash -c 'declare -p YEPIAO_SYSROOT CC_SHELL_ESCAPED_FLAGS CFLAGS_x86_64_unknown_linux_gnu' > "$scratch/old-glibc"
}

# as_packaged COMMAND…: runs cargo with the settings of packaging/release, where this machine can use them.
as_packaged() {
  # shellcheck disable=SC1091 # fetch_old_glibc writes this file.
  [ ! -s "$scratch/old-glibc" ] || . "$scratch/old-glibc"
  "$@"
}

build_release() {
  [ -e "$scratch/old-glibc" ] || step "glibc 2.28" fetch_old_glibc
  once "building the release" as_packaged compile_program --release
}

# These tests measure time, so they run one by one.
cargo_test_release() {
  RUST_TEST_THREADS=1 YEPIAO_UNOPTIMISED_TESTS=1 RUSTC_WRAPPER=${RUSTC_WRAPPER:-$PWD/tests/tools/rustc-for-tests} \
    as_packaged test_workspace --release "$@"
}

# count_tests COMMAND…: counts the results of cargo's test runner. A run that fails without a failed test, because it did not compile or
# was killed, counts as one failure. So does a run without any test.
count_tests() {
  local code=0 passed failed output
  output=$(mktemp "$scratch/tests-XXXXXX")
  "$@" 2>&1 | tee "$output" || code=$?
  read -r passed failed < <(awk '/^test result: / { passed += $4; failed += $6 } END { print passed + 0, failed + 0 }' "$output")

  # `step` counts the first failure.
  count "$passed" $((failed > 0 ? failed - 1 : 0))
  [ "$code" -eq 0 ] && [ "$failed" -eq 0 ] && [ "$passed" -gt 0 ]
}

# run_named_tests FILE TARGET…: runs the tests that the file names. A command line on Windows holds only 32,767 characters, so outside
# Linux they run in batches.
run_named_tests() {
  local file=$1 length=30000 code=0 batch
  shift
  ! is_linux || length=1000000

  tests/tools/batch-tests "$length" < "$file" > "$file-batches" || return 1
  while read -ra batch <&3; do
    cargo_test "$@" -- --include-ignored --exact "${batch[@]}" 3<&- || code=1
  done 3< "$file-batches"
  return "$code"
}

# run_rust_tests NAME: runs the tests of a part or an area, and counts those whose conditions are not met as skipped.
run_rust_tests() {
  local selected=$scratch/selected-$1 list=all names=$scratch/names-$1 targets
  case $1 in quick | timed) list=$1 ;; esac
  build_tests "$list"

  tests/tools/select-tests "$1" < "$scratch/list-$list" > "$selected" || { step "Rust tests belong to a part" false; return; }
  [ -s "$selected" ] || { step "Rust tests of $1 exist" false; return; }

  read -ra targets <<< "$(cut -f 1 "$selected" | sort -u | sed 's/^/--test=/; s/^--test=unit$/--lib/' | tr '\n' ' ')"
  tests/tools/runnable-tests "$scratch/conditions" "$scratch/skipped" < "$selected" > "$names"
  [ -s "$names" ] || return 0

  step "Rust tests: $1" count_tests run_named_tests "$names" "${targets[@]}"
}
