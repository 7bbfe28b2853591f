# shellcheck shell=bash disable=SC2154 # steps.sh sets the variables.
# Runs the web app's npm scripts and browser tests. Sourced by parts.sh.

# Cargo's build has already installed the packages, and copying them is quicker than running npm again.
copy_built_web_packages() {
  local folder
  [ ! -e src/web/node_modules ] || return 1
  for folder in "$built"/debug/build/yepiao/*/out/web; do
    [ -e "$folder/node_modules/.package-lock.json" ] || continue
    cmp -s {"$folder",src/web}/package-lock.json || continue
    cmp -s {"$folder",src/web}/package.json || continue
    cp -a "$folder/node_modules" src/web/ && touch src/web/node_modules/.package-lock.json
    return
  done
  return 1
}

# Some checks read the pages from src/web/dist. They must see the same files that the program embeds.
copy_built_pages() {
  local pages
  pages=$(sed -n 's/.*\["YEPIAO_BUILT_PAGES","\([^"]*\)"\].*/\1/p' "$scratch/build.json")
  [ -d "$pages" ] || { echo "The program was built without its pages. Unset YEPIAO_PAGES." >&2; return 1; }
  [ ! "$pages" -ef src/web/dist ] || return 0

  rm -rf src/web/dist && cp -r "$pages" src/web/dist
}

install_web_packages() {
  # npm writes this file last. `npm ci` also refuses a package.json that the lock file does not fit.
  local installed=src/web/node_modules/.package-lock.json
  [ "$installed" -nt src/web/package-lock.json ] && [ "$installed" -nt src/web/package.json ] && return
  copy_built_web_packages && return
  plain npm ci --prefix src/web --include=dev --prefer-offline --ignore-scripts --no-audit --no-fund --loglevel=error
}

# web SCRIPT [ARGUMENT…]: one of the npm scripts of the pages.
web() {
  local code=0 said
  said=$(mktemp "$scratch/web-XXXXXX")
  command -v npm > /dev/null || { report_missing "the pages' $1" "there is no npm"; return; }
  # Lanes must not install at the same time.
  ({ ! is_linux || flock 9; } && install_web_packages) 9> "$scratch/npm-lock" || return 1
  npm run --silent --prefix src/web "$1" -- "${@:2}" 2>&1 | tee "$said" || code=1
  # Vitest marks a skipped test with an arrow. Playwright's lines come from skip-reporter.ts.
  sed $'s/\033\\[[0-9;]*m//g' "$said" |
    sed -n 's/^SKIPPED //p; s/://g; s/^ *↓ \(.*\)/\1: measures by hand, or lacks a program/p' >> "$scratch/skipped"
  return "$code"
}

# TypeScript makes many short-lived objects; with more room for them, Node.js collects garbage less often.
give_node_room() { export NODE_OPTIONS="--max-semi-space-size=128 ${NODE_OPTIONS:-}"; }

# browse ARGUMENT…: the pages in a browser; the arguments are Playwright's.
browse() {
  local chromium
  chromium=$(command -v "${CHROMIUM:-chromium-headless-shell}" || command -v "${CHROMIUM:-chromium}") ||
    { report_missing "the pages in a browser" "there is no chromium (Debian: apt-get install chromium-headless-shell fonts-noto-cjk)"; return; }
  CHROMIUM=$chromium FORCE_COLOR=0 web browser-only "$@"
}

# run_browser_tests NAME: runs the browser tests of a part or an area, or a single file.
run_browser_tests() {
  local files
  mapfile -t files < <(tests/tools/list-browser-tests | tests/tools/select-tests "$1" | cut -f 2)
  [ ${#files[@]} -gt 0 ] || { step "browser tests of $1 exist" false; return; }

  build_program
  once "pages for the browser" copy_built_pages
  # The tests often wait, so two files run at a time.
  step "browser tests: $1" browse --workers 2 "${files[@]/#/test/browser/}"
}
