# shellcheck shell=bash
# Ends a command that makes no progress. Sourced by steps.sh; tests/checks/watchdog tests it.
#
# Progress is output. Using the processor is not, because a page that hangs may spin. Silence does not count in two cases:
# - while a compiler runs anywhere below the sourcing script. It is silent for many minutes, and other steps wait for its lock.
# - while the command waits for a core. Steps of low priority get little of one, so what counts is the time that they got.
#
# Without `ps` a process is taken to have no descendants, and no command is ended.
has_ps() { command -v ps > /dev/null; }

# threads_below PID: "PID STATE CPU-SECONDS NAME" for each thread of that process and its descendants.
threads_below() {
  ps -eLo pid=,ppid=,state=,cputimes=,comm= | awk -v root="$1" '
    { parent[$1] = $2; pid[NR] = $1; line[NR] = $1 " " $3 " " $4 " " $5 }
    END {
      for (n = 1; n <= NR; n++) {
        at = pid[n]
        while (at != root && (at in parent)) at = parent[at]
        if (at == root) print line[n]
      }
    }'
}

is_compiling() { threads_below $$ | awk '$2 != "Z" && $4 ~ /^(rustc|rustdoc|clippy-driver|cc1|cc1plus)$/ { found = 1 } END { exit !found }'; }

# end_tree PID: ends it with its descendants; by force those that are still there after five seconds.
end_tree() {
  local pids turn
  has_ps || { kill "$1" 2> /dev/null; return; }
  mapfile -t pids < <(threads_below "$1" | cut -d ' ' -f 1 | sort -u)
  kill "${pids[@]}" 2> /dev/null
  for ((turn = 0; turn < 25; turn++)); do
    ps -o state= -p "${pids[*]}" 2> /dev/null | grep -qv Z || return 0
    sleep 0.2
  done
  kill -KILL "${pids[@]}" 2> /dev/null
}

# keep_watch SECONDS FOLDER: looks at the process in FOLDER/pid and at FOLDER/output until it is itself ended, or ends that process.
keep_watch() {
  local limit=$1 folder=$2 pause=$(($1 < 60 ? 1 : 5)) quiet=0 size=0 cpu=0 new_size new_cpu runnable doing
  while sleep "$pause"; do
    has_ps || continue
    new_size=$(stat -c %s "$folder/output")
    read -r new_cpu runnable < <(threads_below "$(< "$folder/pid")" | awk '{ cpu += $3; r += $2 == "R" } END { print cpu + 0, r + 0 }')
    if [ "$new_size" -ne "$size" ] || is_compiling; then
      quiet=0
    elif [ "$runnable" -eq 0 ] || [ $((new_cpu - cpu)) -ge "$pause" ]; then
      quiet=$((quiet + pause))
    elif [ "$new_cpu" -gt "$cpu" ]; then
      quiet=$((quiet + new_cpu - cpu))
    fi
    size=$new_size cpu=$new_cpu
    [ "$quiet" -ge "$limit" ] || continue
    if [ "$runnable" -eq 0 ]; then doing=waiting; else doing=computing; fi
    echo "no output for $limit s while $doing; its last line: $(grep -av '^\s*$' "$folder/output" | tail -n 1)" > "$folder/stalled"
    end_tree "$(< "$folder/pid")"
    return
  done
}

# watched SECONDS FOLDER COMMAND…: runs the command, which may be a function, and shows its output. If it is ended after SECONDS
# without progress, the exit code is 124 and FOLDER/stalled says why.
watched() {
  local limit=$1 folder=$2 code=0 watcher shower
  shift 2
  : > "$folder/output"
  keep_watch "$limit" "$folder" > /dev/null 2>&1 &
  watcher=$!
  # Through a file, because a pipe would stay open for as long as any process that the command has left behind.
  tail -n +1 -s 0.1 -f --pid="$watcher" "$folder/output" &
  shower=$!
  # In the foreground, where Ctrl-C reaches it. The shell's own "Terminated" is dropped.
  { (echo "$BASHPID" > "$folder/pid"; "$@") >> "$folder/output" 2>&1; } 2> /dev/null || code=$?
  if [ -e "$folder/stalled" ]; then code=124; else end_tree "$watcher"; fi
  wait "$watcher" "$shower" 2> /dev/null
  return "$code"
}
