# shellcheck shell=bash

skip() { # REASON
  echo "SKIPPED containers: $1" >&2
  exit 3
}
