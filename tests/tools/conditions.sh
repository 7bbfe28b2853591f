# shellcheck shell=bash disable=SC2154 # steps.sh sets the variables.
# Finds out which of the tests' conditions this machine meets. Sourced by parts.sh.
#
# With CI set, a missing tool is a failure if .ci/install takes it from Debian, PyPI or crates.io. Otherwise its tests are skipped.
#   TEST_DATABASE_URL                      a PostgreSQL server; by default the tests start a temporary cluster
#   BELENIOS_TOOL_30, BELENIOS_TOOL_33     the independent verifiers; by default those of .ci/install, or belenios-tool on the PATH

# meet CONDITION: records that this condition holds. The reason of an ignored test is a list of conditions, such as
# "needs PostgreSQL; needs openssl".
meet() { echo "$1" >> "$scratch/conditions"; }

# find_belenios VARIABLE SUITE VERSION: sets the variable to a belenios-tool whose version matches that pattern.
find_belenios() {
  local program
  for program in "${!1:-}" "$PWD/target/tools/belenios-$2/belenios-tool" "$(command -v belenios-tool)"; do
    "$program" --version 2> /dev/null | grep -q "^$3" && export "$1=$program" && return
  done
  return 1
}

find_postgres() {
  [ -n "${TEST_DATABASE_URL:-}" ] || meet "needs TEST_DATABASE_URL unset"
  if command -v initdb || compgen -G '/usr/lib/postgresql/*/bin/initdb'; then
    meet "needs initdb"
  elif [ -z "${TEST_DATABASE_URL:-}" ]; then
    report_missing PostgreSQL "there is no PostgreSQL (Debian: apt-get install postgresql)"
    return
  fi
  meet "needs PostgreSQL"
}

# The mounts are private, and end with the command.
find_mount_rights() {
  local mount=(--mount mount -t tmpfs none "$scratch")
  if unshare "${mount[@]}" 2> /dev/null; then
    meet "needs root"
  elif ! unshare --user --map-current-user --keep-caps "${mount[@]}" 2> /dev/null; then
    return
  fi
  meet "needs the right to mount a disk"
}

require_tools() {
  local tool
  for tool in git jq oathtool openssl; do
    command -v "$tool" || { report_missing tools "there is no $tool"; return; }
  done
  [ -n "${BELENIOS_TOOL_30:-}" ] || report_missing belenios-tool "there is no belenios-tool 3.0 (tests/tools/get-belenios-tool)"
}

install_sms_sdks() {
  command -v "$python" > /dev/null || { report_missing "SMS providers' SDKs" "there is no python3"; return; }
  "$python" tests/tools/sms-mock --install && meet "needs the SMS providers' SDKs"
}

# These checks install nothing, so the README's command can afford them.
find_basic_conditions() {
  meet "tests scale"
  [ "${YEPIAO_PAGES:-}" = none ] || meet "needs the pages"
  ! command -v git > /dev/null || meet "needs git"
  ! git ls-files --error-unmatch Cargo.toml > /dev/null 2>&1 || meet "needs a git checkout"
  ! command -v jq > /dev/null || meet "needs jq"
  ! command -v oathtool > /dev/null || meet "needs oathtool"
  ! command -v openssl > /dev/null || meet "needs openssl"
  ! grep -qsw avx512ifma /proc/cpuinfo || meet "needs AVX-512 IFMA"

  find_belenios BELENIOS_TOOL_30 trixie '3\.0'
  find_belenios BELENIOS_TOOL_33 sid '3\.[1-9]'
  [ -z "${BELENIOS_TOOL_30:-}${BELENIOS_TOOL_33:-}" ] || meet "needs belenios-tool"
  [ -z "${BELENIOS_TOOL_33:-}" ] || meet "needs belenios-tool 3.1 or later"
}

find_tools() {
  [ ! -e "$scratch/has-tools" ] || return 0
  touch "$scratch/has-tools"

  step "PostgreSQL is installed" find_postgres
  step "belenios-tool, git, jq, oathtool and openssl are installed" require_tools
  step "SMS providers' SDKs" install_sms_sdks
  find_mount_rights
}
