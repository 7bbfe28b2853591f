# shellcheck shell=bash
# Defines the parts that tests/run, tests/checks/ci and tests/all run. select-tests assigns the Rust and browser tests to them.
#   CHROMIUM        the browser; by default chromium-headless-shell or chromium on the PATH
#   PYTHON          for schemathesis and the SMS mock; by default python3
#   FUZZ_SECONDS    for each fuzz target; by default 15 with CI set, and otherwise 10
python=${PYTHON:-python3}
FUZZ_SECONDS=${FUZZ_SECONDS:-$([ -n "${CI:-}" ] && echo 15 || echo 10)}

. tests/tools/steps.sh
. tests/tools/conditions.sh
. tests/tools/linters.sh
. tests/tools/rust.sh
. tests/tools/web.sh
find_basic_conditions

# Without its pages, an owner who scans a slip could not vote.
fetch_pages() {
  local page server address
  "$YEPIAO_PROGRAM" secrets --test --out "$scratch/pages.toml" && mkfifo "$scratch/says" || return 1
  "$YEPIAO_PROGRAM" --lang en serve --listen 127.0.0.1:0 --log warn --database "sqlite:$scratch/pages.db" --secrets-file "$scratch/pages.toml" 2> "$scratch/says" &
  server=$!
  read -r -t 60 address < <(sed -n -u 's/^listening on //p' "$scratch/says")
  for page in v/111111111111111111111a p/111111111111111111111a verify trustee yepiao-{verify,trustee,credentials}.html; do
    curl --silent --show-error --fail --output /dev/null "$address/$page" || { kill "$server"; return 1; }
  done
  kill "$server" && wait "$server"
}

run_python_check() { TMPDIR=$databases "$python" "$@"; }

fuzz() { FUZZ_SKIP_CODE=3 fuzz/run "$FUZZ_SECONDS"; }

check_pages() {
  give_node_room
  give_way 10
  step "unit tests of the web app" web test
}

check_quickly() {
  build_program
  begin check_pages
  run_rust_tests quick
  finish check_pages
}

check_sources() {
  give_node_room
  step "selection of tests" tests/checks/selected
  step "watchdog" tests/checks/watchdog
  step "format" check_format
  step "format of the web app" web format
  step "types of the web app" web check
  step "lint of the web app" web lint
  step "lint of the scripts" "$python" tests/checks/scripts
  step "lint of the API description" "$python" tests/checks/openapi
  step "workflows" lint_workflows
  step "rules for Prometheus" check_alert_rules
  step "compose file" "$python" tests/checks/compose
  step "dependencies" check_dependencies
  step "advisories" check_advisories
}

check_rust_sources() { step "clippy" lint_rust; }

check_clients() {
  build_program
  step "walk through the API" plain run_python_check docs/reference/api-walk.py
  step "commands in the API docs" run_python_check tests/checks/api-docs
  step "programs in the docs of 0.7.0" run_python_check tests/checks/released-programs
  step "generated client" run_python_check tests/checks/generated-client
  step "TypeScript client" run_python_check tests/checks/typescript-client
  step "election behind nginx" run_python_check tests/checks/nginx
  step "embedded pages" fetch_pages
  step "schemathesis: core" run_python_check tests/checks/schemathesis --core
}

check_packages() {
  local package=
  local -x YEPIAO_PROGRAM=$built/release/yepiao
  build_release
  step "walk through the release's API" plain run_python_check docs/reference/api-walk.py
  step "smoke test of the release" plain run_python_check tests/checks/smoke "$YEPIAO_PROGRAM"

  # Where no release can be made, tests/checks/package makes a package for this machine.
  ! step "files of the release" tests/checks/packaged || package=$(realpath "$built"/dist/*_amd64.deb)
  step "Debian package" env YEPIAO_PACKAGE="$package" tests/checks/package
  step "production" tests/checks/production
}

check_fuzz_targets() {
  command -v cargo-fuzz > /dev/null ||
    step "fuzz targets compile" plain cargo check --manifest-path fuzz/Cargo.toml --target-dir target/fuzz
  step "fuzzing" fuzz
}

check_times() {
  local -x YEPIAO_PROGRAM=$built/release/yepiao
  local profile=release
  find_tools
  meet "measures time"
  meet "needs a release build"
  run_rust_tests timed
  run_browser_tests timed
}

# Over 500 elections, the release build saves more time than it takes to compile.
simulate_elections() {
  local -x YEPIAO_PROGRAM=$built/release/yepiao
  find_tools
  build_release
  run_rust_tests simulation
}

# run_part NAME: runs a part, an area or a file of browser tests.
run_part() {
  case $1 in
    build) build_tests all ;;
    quick) check_quickly ;;
    lint)
      check_sources
      check_rust_sources
      ;;
    clients) check_clients ;;
    packages) check_packages ;;
    fuzz) check_fuzz_targets ;;
    timed) check_times ;;
    simulation) simulate_elections ;;
    sqlite-core)
      find_tools
      run_rust_tests "$1"
      step "examples in rustdoc, if there are any" plain cargo_test --doc
      ;;
    sqlite | slow | postgres* | archives)
      find_tools
      run_rust_tests "$1"
      ;;
    browser-core)
      run_browser_tests "$1"
      step "sizes of the pages" web sizes
      ;;
    browser-* | *.test.ts) run_browser_tests "$1" ;;
    schemathesis)
      build_program
      step "schemathesis" run_python_check tests/checks/schemathesis
      ;;
    compose)
      build_program
      step "containers" tests/checks/containers/run
      ;;
    windows)
      build_program
      step "Windows program under Wine" tests/checks/wine/run
      ;;
    type-check)
      step "types for macOS" tests/checks/type-check aarch64-apple-darwin
      step "types for Windows" tests/checks/type-check x86_64-pc-windows-msvc
      ;;
    library)
      step "standalone verifier" tests/checks/verifier
      step "rustdoc" check_rustdoc
      ;;
    *)
      find_tools
      run_rust_tests "$1"
      run_browser_tests "$1"
      ;;
  esac
}
