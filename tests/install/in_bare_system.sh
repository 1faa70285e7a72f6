#!/usr/bin/env bash
# The part of scripts/checks/check-packages that runs in the bare system, where the packages are
# installed.
set -euo pipefail
trap 'echo "in_bare_system.sh:$LINENO: failed: $BASH_COMMAND" >&2' ERR
[ -d /packages ] || { echo "this purges packages: run scripts/checks/check-packages" >&2; exit 2; }
export LC_ALL=C DEBIAN_FRONTEND=noninteractive
mount -t proc proc /proc
ip link set lo up

# No systemd runs here, so the node is started with the unit's command and user.
start_node() {
    read -ra command < <(sed -n 's/^ExecStart=//p' /lib/systemd/system/dunlin.service)
    setpriv --reuid dunlin --regid dunlin --clear-groups --no-new-privs "${command[@]}" 2>>/log &
    node=$!
    for _ in $(seq 600); do
        ! dunlin cluster health >/dev/null 2>&1 || return 0
        sleep 0.1
    done
    cat /log
    return 1
}

stop_node() {
    kill "$node"
    wait "$node"
}

data() {
    find /var/lib/dunlin -type f -exec sha256sum {} + | sort
}

complaints=$(systemd-analyze verify --man=no dunlin.service dunlin@n1.service dunlin.target 2>&1)
[ -z "$complaints" ] || { echo "$complaints"; exit 1; }
systemd-analyze security --offline=true --threshold=20 dunlin.service | tail -n 1
[ ! -e /etc/systemd/system/multi-user.target.wants/dunlin.service ]
[ "$(stat -c '%U %G %a' /etc/dunlin)" = "root dunlin 750" ]
[ "$(stat -c '%U %G %a' /var/lib/dunlin)" = "dunlin dunlin 750" ]
ls /usr/share/man/man1/dunlin{,-sim}.1.gz /usr/share/zsh/vendor-completions/_dunlin >/dev/null
ls /usr/share/dunlin/{prometheus/alerts,kubernetes/dunlin}.yaml >/dev/null

dunlin-sim run /usr/share/dunlin/scenarios/partition_heals.yaml --quiet
runuser -u dunlin -- dunlin serve --config /etc/dunlin/dunlin.yaml --found
start_node
dunlin put cart:17 apples >/dev/null 2>&1
stop_node

before=$(data)
[ -n "$before" ]
apt-get -o Dpkg::Use-Pty=0 remove -y dunlin >/dev/null
[[ $(data) = "$before" && -e /etc/dunlin/dunlin.yaml && ! -e /usr/bin/dunlin ]]
apt-get -o Dpkg::Use-Pty=0 purge -y dunlin dunlin-sim 'libdunlin-store*' >/dev/null
[[ $(data) = "$before" && ! -e /etc/dunlin ]]

dpkg -i /packages/dunlin_*.deb >/dev/null
start_node
[ "$(dunlin get cart:17 2>/dev/null)" = apples ]
stop_node
echo "packages: they install, serve, and keep the data when they are purged"
