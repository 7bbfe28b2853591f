# shellcheck shell=bash
# inside.sh DOWNLOADS STORAGE CGROUP COMMAND…: the part of with-engine that runs in the new namespaces.
set -euo pipefail
[ $$ -eq 1 ] || { echo "Only with-engine may run this script." >&2; exit 2; }
here=$(dirname "$0") downloads=$1 storage=$2 parent=$3
shift 3
# shellcheck source=common.sh
. "$here/common.sh"

unset "${!DOCKER_@}" "${!BUILDX_@}" "${!BUILDKIT_@}" {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY
export PATH=$downloads/engine/usr/bin:$downloads/engine/usr/sbin:$PATH
export DOCKER_HOST=unix:///run/yepiao-engine.sock DOCKER_CONFIG=$storage/client
export APT_MIRROR=http://172.17.0.1:8000

# start_daemon SOCKET COMMAND…
start_daemon() {
  "${@:2}" > "$storage/$2.log" 2>&1 &
  until [ -S "$1" ]; do
    kill -0 $! 2> /dev/null || return 1
    sleep 0.2
  done
}

start_engine() {
  # The `opt` plugin would create a folder in the host's /opt.
  printf 'version = 2\ndisabled_plugins = ["io.containerd.grpc.v1.cri", "io.containerd.internal.v1.opt"]\n' > "$storage/containerd.toml"
  # Docker 26 needs these settings to forward IPv6 as later versions do by default.
  echo '{ "experimental": true, "ip6tables": true }' > "$storage/daemon.json"

  start_daemon /run/yepiao-containerd.sock containerd --address /run/yepiao-containerd.sock \
    --config "$storage/containerd.toml" --root "$storage/containerd" || return 1
  start_daemon /run/yepiao-engine.sock dockerd --host "$DOCKER_HOST" --containerd /run/yepiao-containerd.sock \
    --config-file "$storage/daemon.json" --data-root "$storage/docker" --bip 172.17.0.1/16 \
    --exec-opt native.cgroupdriver=cgroupfs --cgroup-parent "$parent" || return 1
  docker version --format 'Docker {{.Server.Version}} is running.'
}

# Reads the contents of /proc/PID/cgroup from standard input.
is_below_parent() { awk -F : -v parent="$parent/" 'index($3, parent) != 1 { print; outside = 1 } END { exit outside || !NR }'; }

check_cgroups() {
  docker run --rm --pull never yepiao-debian cat /proc/self/cgroup | is_below_parent || skip "containers cannot run inside our cgroup"

  printf 'FROM yepiao-debian\nRUN cat /proc/self/cgroup > /cgroup\n' | docker build --quiet --tag yepiao-probe - || skip "images cannot be built"
  docker run --rm --pull never yepiao-probe cat /cgroup | is_below_parent || skip "build steps cannot run inside our cgroup"
}

build_stand_ins() {
  local image
  cp -r "$here/images" "$storage"
  cp "$downloads/conda/bin/caddy" "$storage/images"
  strip -o "$storage/images/yepiao" "$YEPIAO_PROGRAM"
  docker import "$downloads/postgres.tar" yepiao-postgres

  # Each stand-in takes the name that the Compose file asks for.
  sed -n 's|.*IMAGE_MIRROR.*}/||p' "$here/../../../../docker-compose.yml" | while read -r image; do
    docker build --quiet --target "${image%:*}" --tag "$image" "$storage/images"
  done
}

mount -t tmpfs tmpfs /run || skip "the engine cannot have its own /run"
ip link set lo up || skip "the engine cannot have its own network"
mkdir -p "$DOCKER_CONFIG/cli-plugins"
ln -s "$downloads"/conda/bin/docker-{compose,buildx} "$DOCKER_CONFIG/cli-plugins"

start_engine || { tail "$storage"/*.log >&2; skip "the engine does not start"; }
python3 -m http.server --directory "$downloads/mirror" 8000 > "$storage/mirror.log" 2>&1 &

docker import "$downloads/debian.tar" yepiao-debian || skip "images cannot be stored"
check_cgroups
build_stand_ins

TMPDIR=$storage "$@"
