# shellcheck shell=bash disable=SC2154 # steps.sh sets the variables.
# Checks that read the sources and need no built program. Sourced by parts.sh.
#
# Clippy and rustdoc need no pages. The `bench` feature gives them their own run of build.rs, so the program's pages stay built.

check_format() { cargo fmt --check --all && cargo fmt --check --manifest-path fuzz/Cargo.toml; }

# The benchmarks are run by hand, but they must compile.
lint_rust() {
  YEPIAO_PAGES=none plain cargo clippy --locked --workspace --all-targets --features bench -- -D warnings
}

check_dependencies() {
  command -v cargo-deny > /dev/null || { report_missing dependencies "there is no cargo-deny (cargo install cargo-deny --locked)"; return; }
  plain cargo deny --locked --workspace check bans licenses sources
}

# Apart from the others, because the database is on a host that is not a registry's.
check_advisories() {
  command -v cargo-deny > /dev/null || { echo "SKIPPED advisories: there is no cargo-deny" >&2; return 3; }
  if ! timeout 120 cargo deny --locked fetch db > "$scratch/fetch" 2>&1; then
    tail -n 3 "$scratch/fetch" >&2
    echo "SKIPPED advisories: the database of advisories cannot be fetched from here (known vulnerabilities were NOT looked for)" >&2
    return 3
  fi
  plain cargo deny --locked --workspace check --disable-fetch advisories
}

lint_workflows() {
  command -v actionlint > /dev/null || { echo "SKIPPED workflows: there is no actionlint (conda-forge has it)" >&2; return 3; }
  plain actionlint .github/workflows/*.yml
}

check_alert_rules() {
  command -v promtool > /dev/null || { report_missing "rules for Prometheus" "there is no promtool (Debian: promtool, or prometheus)"; return; }
  plain promtool check rules packaging/prometheus/rules.yml && plain promtool test rules packaging/prometheus/rules-test.yml
}

# Private items are included, because auditors read them.
check_rustdoc() {
  YEPIAO_PAGES=none RUSTDOCFLAGS="-D warnings -A rustdoc::private_intra_doc_links" plain \
    cargo doc --locked --features bench --workspace --no-deps --document-private-items
}
