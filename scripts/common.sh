# shellcheck shell=bash
# What the scripts share. They source it from the root of the checkout.

# shellcheck disable=SC2034 # for the scripts that source this file
PREVIOUS_RELEASE=bf4516ea
EXIT_CUT_SHORT=5
# Older commits expect an initializer to clear its whole union, as GCC did before version 15.
# shellcheck disable=SC2034 # for the scripts that source this file
CFLAGS_OF_OLDER_COMMITS=-fzero-init-padding-bits=unions

# scripts/install puts the programs there that the system lacks.
TOOLS=$(cd "${BASH_SOURCE[0]%/*}/.." && pwd)/build/tools
[[ $PATH = "$TOOLS/bin:"* ]] || PATH=$TOOLS/bin:$PATH

step() { # title
    printf '\n== %s (%d:%02d)\n' "$1" $((SECONDS / 60)) $((SECONDS % 60))
}

# A number from 1 to N that follows from the hash of the input.
draw_from_input() { # N
    local hash
    hash=$(sha1sum)
    echo $((16#${hash:0:7} % $1 + 1))
}

is_in_shard() { # name I/N
    [ "$(draw_from_input "${2#*/}" <<<"$1")" = "${2%/*}" ]
}

# Objects are shared between build folders, and between copies of the sources. The depend mode
# spares a second run of the preprocessor for what is not in the cache.
use_ccache() { # root of the sources
    command -v ccache >/dev/null || return 0
    export CMAKE_C_COMPILER_LAUNCHER=${CMAKE_C_COMPILER_LAUNCHER-ccache}
    export CCACHE_BASEDIR=$1 CCACHE_NOHASHDIR=1 CCACHE_DEPEND=1
}

# Builds quietly, and shows the compiler's words only when it fails.
build() { # preset [target...]
    local preset=$1 log=build/$1.log
    shift
    mkdir -p build
    use_ccache "$PWD"
    if ! { cmake --preset "$preset" && cmake --build --preset "$preset" ${1:+--target} "$@"; } \
        >"$log" 2>&1; then
        grep -v '^\[[0-9]*/' "$log" | tail -n 40 >&2
        echo "The build failed: $log has all of its output." >&2
        exit 1
    fi
}

# A stalled machine cuts runs on real nodes short, and says nothing of the product. So the command
# is repeated while it exits with that code, for more than two minutes. No failure is repeated.
retry_after_stalls() { # what command...
    local pause code
    for pause in 0 1 5 15 40 80; do
        [ "$pause" = 0 ] || echo "The machine stalled. Trying again: $1"
        sleep "$pause"
        code=0
        "${@:2}" || code=$?
        [ "$code" = "$EXIT_CUT_SHORT" ] || return "$code"
    done
    echo "SKIPPED: $1 (the machine stalled)"
}

is_listening() { # port
    grep -qE "^ *[0-9]+: [0-9A-F]+:$(printf %04X "$1") [0-9A-F:]+ 0A " /proc/net/tcp{,6} 2>/dev/null
}

# What the sweeps run on many seeds. The other folders of scenarios/ have steps of their own.
scenario_files() {
    # shellcheck disable=SC2046 # the list has folders and patterns
    find $(cat scenarios/sweep.txt) -name '*.yaml' | LC_ALL=C sort
}

# The Debian mirror that apt uses here, unless DEBIAN_MIRROR names another.
debian_mirror() {
    # shellcheck disable=SC2016 # apt expands it
    echo "${DEBIAN_MIRROR:-$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' \
        'Identifier: Packages' | sed -n 1p)}"
}

need_micromamba() { # for what
    command -v micromamba >/dev/null && return
    echo "$1 comes from conda-forge: install micromamba first" >&2
    exit 1
}

# A bare Debian with this machine's micromamba, which reaches the network as this machine does.
make_bare_debian() { # suite folder
    debootstrap --variant=minbase "$1" "$2" "$(debian_mirror)"
    install "$(command -v micromamba)" "$2/usr/bin"
    cp /etc/hosts "$2/etc/hosts"
    [ ! -d /usr/local/share/ca-certificates ] ||
        cp -rL /usr/local/share/ca-certificates "$2/usr/local/share"
}

from_conda() { # prefix package...
    need_micromamba "${*:2}"
    rm -rf "$1" # An interrupted attempt may have left a part.
    micromamba create -y -q -p "$1" --override-channels -c conda-forge "${@:2}"
}

# Installs Chromium and playwright-core, and lets Node.js find the latter.
use_browser() {
    scripts/install page
    mkdir -p build/page
    export NODE_PATH=$TOOLS/playwright-core/node_modules
}
