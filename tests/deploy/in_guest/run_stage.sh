#!/usr/bin/env bash
# What the guest runs at each boot: the function that /payload/stage names. Also what stages share.
set -Eeuo pipefail
[ -f /payload/stage ] || { echo "only for the guest of scripts/checks/check-deploy" >&2; exit 2; }
export LC_ALL=C DEBIAN_FRONTEND=noninteractive HOME=/root
export TERM=dumb
stty -F /dev/hvc0 -opost

on_error() { # where
    [ "$BASH_SUBSHELL" = 0 ] || return 0
    journalctl --no-pager --quiet --lines 40 --boot
    echo "$1: failed: $2"
}
trap 'on_error "${BASH_SOURCE[0]##*/}:$LINENO" "$BASH_COMMAND"' ERR

ok() { # what has been shown
    echo "ok: $*"
}

same() { # found expected
    [ "$1" = "$2" ] || { echo "found '$1', not '$2'"; return 1; }
}

exits_with() { # code command...
    local code=0
    "${@:2}" || code=$?
    same "exit code $code" "exit code $1"
}

eventually() { # command...
    local deadline=$((SECONDS + 300))
    until "$@" >/tmp/attempt 2>&1; do
        [ $SECONDS -lt $deadline ] || { cat /tmp/attempt; echo "in vain: $*"; return 1; }
        sleep 1
    done
}

property() { # unit name
    systemctl show --value --property "$2" "$1"
}

# Between releases both packages have the same version, so apt would see nothing to do by itself.
install_package() { # new|previous [name]
    apt-get install -qq -y --no-install-recommends --reinstall --allow-downgrades \
        -o Dpkg::Use-Pty=0 "/payload/$1/${2:-dunlin}"_*.deb
}

change_package() { # new|previous, a unit that runs
    install_package "$1"
    same "$(property "$2" NeedDaemonReload)" no
    same "$(property "$2" ExecReload | awk '{ print $2 }')" \
        "$(sed -n 's/^ExecReload=\([^ ]*\).*/path=\1/p' /lib/systemd/system/dunlin.service)"
}

# One machine plays all hosts, 10.0.0.1 to 10.0.0.8.
add_addresses() {
    printf 'address add 10.0.0.%s/32 dev lo\n' {1..8} | ip -batch -
}

# Options of redis-cli, for logging in.
login=()

ask() { # host [command...]; without one, those of the input
    redis-cli -h "$1" -p 7000 --no-auth-warning "${login[@]}" "${@:2}"
}

write_keys() { # host count
    same "$(seq "$2" | sed 's/.*/SET key& value&/' | ask "$1" | grep -cx OK)" "$2"
}

has_keys() { # host count
    diff <(seq "$2" | sed 's/^/GET key/' | ask "$1") <(seq "$2" | sed 's/^/value/')
}

read -r file stage </payload/stage
echo "$file $stage begins, $(cut -d " " -f 1 /proc/uptime) s after power-on"
mkdir -p /root/shop
cd /root/shop
add_addresses
# shellcheck source=/dev/null
source "/payload/in_guest/$file.sh"
"$stage"
echo "stage passed"
